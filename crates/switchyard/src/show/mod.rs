//! Results as text, HTML, charts and time series. All of it is made on demand, so programs that don't ask for it don't link it.
//!
//! # Charts and time series
//!
//! A live cluster has only the charts `utilization`, `queue` and `timeline`. Above 40 jobs, `gantt` has a row for
//! each node, and above 128 nodes or 2,000 bars, it shades how busy they were.
//!
//! `series` has a row for each change, with `time_s`, `duration_s`, `pending_jobs`, `running_jobs`, `busy_gpus`,
//! `gpu_utilization`, `busy_cpus` and `cpu_utilization`. Weight a mean by `duration_s`.

mod results;
mod series;

use switchyard_drawing::svg::{self, Theme};
use switchyard_format::{listed_up_to, wrap};
use switchyard_report::{brief, notebook};

pub(crate) use self::results::{AskedRuns, ComparedRuns, call, job_names};
use crate::{Error, Table, keywords};

/// More notes than this are only counted in text.
const MOST_NOTES: usize = 8;

mod sealed {
    use switchyard_report::brief::Brief;
    use switchyard_report::notebook::Plots;

    use crate::Error;

    /// What each kind of result has to show.
    pub trait Parts {
        /// The result's summary, with its notes as the cautions.
        fn brief(&self) -> Brief;

        fn plots(&self) -> Result<Plots<'_>, Error> {
            Ok(Plots::default())
        }

        fn page(&self) -> Result<String, Error> {
            Err(Error::setting("only a replay, a comparison and a What if have a report"))
        }
    }
}

/// Shows a result to people, in the words and numbers of the `switchyard` command.
///
/// The charts and time series of a comparison or a What if are those of its first workload. A What if replays that workload
/// once more for them, so its methods can fail like [`Simulation::what_if`](crate::Simulation::what_if).
///
/// ```
/// use switchyard::{Show, Simulation};
///
/// let replay = Simulation::new().set("generate", "yard:20:1").replay()?;
/// assert!(replay.to_text().starts_with("Under easy"));
/// assert!(replay.plot(Some("gantt"))?.svg.starts_with("<svg"));
/// # Ok::<(), switchyard::Error>(())
/// ```
pub trait Show: sealed::Parts {
    /// The answer, the main metrics and the notes, for a terminal.
    fn to_text(&self) -> String {
        let mut brief = without_repeats(self.brief());
        let mut notes = std::mem::take(&mut brief.cautions);
        if notes.len() > MOST_NOTES {
            let more = notes.drain(MOST_NOTES - 1..).count();
            notes.push(format!("The result's notes have {more} more."));
        }
        let item = |note: &String| {
            let lines: Vec<String> = note.lines().flat_map(|line| wrap(line, brief::WIDTH - 2)).collect();
            format!("\n- {}", lines.join("\n  "))
        };
        brief.text() + &notes.iter().map(item).collect::<String>()
    }

    /// The answer, metrics and notes with a chart, as HTML for a light or dark page such as a notebook. It has no
    /// scripts, IDs or style sheets.
    ///
    /// # Errors
    /// When the replay for a What if's chart fails.
    fn to_html(&self) -> Result<String, Error> {
        Ok(notebook::html(&without_repeats(self.brief()), &self.plots()?))
    }

    /// The names that [`plot`](Self::plot) takes for this result, starting with its default.
    ///
    /// # Errors
    /// As [`to_html`](Self::to_html).
    fn charts(&self) -> Result<Vec<&'static str>, Error> {
        Ok(self.plots()?.charts())
    }

    /// Draws `timeline`, `utilization`, `queue`, `gantt`, `nodes`, `waits` or `search`, or by default the chart of the HTML.
    ///
    /// # Errors
    /// When the result has no such chart.
    fn plot(&self, chart: Option<&str>) -> Result<Chart, Error> {
        let plots = self.plots()?;
        let names = plots.charts();
        let name = chart.or(names.first().copied()).unwrap_or_default();
        let Some(((title, alone), (_, inline))) = plots.draw(name).zip(plots.draw(name)) else {
            let names = listed_up_to(names.len(), names.iter().map(ToString::to_string).collect(), "or");
            let advice = if names.is_empty() { String::new() } else { format!(" \"{name}\"; use {names}") };
            return Err(Error::setting(format!("this result has no chart{advice}")));
        };
        Ok(Chart {
            title: title.to_owned(),
            svg: svg::picture(title, alone, Theme::Light),
            html: notebook::figure(title, inline),
        })
    }

    /// One row for each moment at which something changes: `time_s`, the `duration_s` until the next row, `pending_jobs`,
    /// `running_jobs`, and the busy GPUs and CPUs with their utilization. With several runs, `policy` says which one it is.
    ///
    /// # Errors
    /// As [`to_html`](Self::to_html).
    fn series(&self) -> Result<Table, Error> {
        Ok(series::table(&self.plots()?))
    }

    /// A self-contained HTML report. For a comparison or a What if, it is that of `switchyard compare --html`.
    ///
    /// # Errors
    /// When the result isn't a replay, a comparison or a What if.
    fn report(&self) -> Result<String, Error> {
        self.page()
    }
}

impl<T: sealed::Parts> Show for T {}

/// The result of [`Show::plot`].
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[non_exhaustive]
pub struct Chart {
    /// The chart's title.
    pub title: String,
    /// An SVG document with a white background.
    pub svg: String,
    /// An element for a light or dark page.
    pub html: String,
}

/// Replaces flags with keywords in the sentences, and leaves out the notes that repeat them.
fn without_repeats(mut brief: brief::Brief) -> brief::Brief {
    (brief.above, brief.below) = (keywords::in_notes(brief.above), keywords::in_notes(brief.below));
    let said = [&brief.above[..], &brief.below].concat().join(" ");
    brief.cautions.retain(|note| !said.contains(note.as_str()));
    brief
}
