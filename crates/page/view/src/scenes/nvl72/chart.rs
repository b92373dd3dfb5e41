//! The strip of the NVL72 scene: the job's wait and run with each placement, on one time axis.

use switchyard_actions::words::{counted, minute};
use switchyard_drawing::{Bar, BarStyle, Canvas, Color, Dash, Label, Rect, point};
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::{Stretch, StretchKind};

use super::trials::{Trial, minutes};
use crate::scenes::{StripChart, StripPlaces};

/// The axis is at least this long, so that all job sizes share one scale.
const SHORTEST: SimDuration = SimDuration::from_secs(106 * 60);

#[derive(Debug)]
pub(super) struct RaceChart {
    pub now: SimTime,
    pub names: [&'static str; 2],
    /// The row of the run that is shown. The other one is a prediction.
    pub chosen: usize,
    pub results: Option<[Trial; 2]>,
}

impl StripChart for RaceChart {
    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        let (bounds, size) = (canvas.bounds, canvas.font + 1.0);
        let (names, ends) = if canvas.is_narrow() { (68.0, 42.0) } else { (88.0, 104.0) };
        let plot =
            Rect::between(bounds.left + names, bounds.top + 20.0, bounds.right() - ends, bounds.bottom());
        let stretches = || self.results.iter().flatten().flat_map(|trial| &trial.stretches);
        let begin = stretches().next().map_or(self.now, |first| first.from);
        let end = stretches().map(|stretch| stretch.until).fold(begin + SHORTEST, SimTime::max);
        let x = |at: SimTime| {
            plot.left + plot.width * at.since(begin).as_secs_f64() / end.since(begin).as_secs_f64()
        };
        let pitch = plot.height / 2.0;
        for (index, name) in self.names.into_iter().enumerate() {
            let row = Rect::new(plot.left, plot.top + pitch * index as f64, plot.width, pitch)
                .inset(0.0, 0.12 * pitch);
            let (y, color) =
                (row.center().y, if index == self.chosen { Color::Ink } else { Color::Baseline });
            canvas.label("name", Label::start(bounds.left, y).size(size).bold(name, color));
            let Some(trial) = self.results.as_ref().map(|both| &both[index]) else {
                canvas.rect("row", row, 3.0).fill(Color::Muted, 0.1);
                continue;
            };
            for stretch in visible(trial) {
                let rect = Rect::between(x(stretch.from), row.top, x(stretch.until), row.bottom());
                let bar = match stretch.kind {
                    StretchKind::Pending => Bar::new(rect, Color::Muted, BarStyle::Planned),
                    StretchKind::Lost => Bar::new(rect, Color::Failed, BarStyle::Hatched),
                    _ if index == self.chosen => Bar::new(rect, color, BarStyle::Solid),
                    _ => Bar::new(rect, color, BarStyle::Pale),
                };
                draw_bar(canvas, &bar, &labels(trial, stretch));
            }
            if let Some(at) = trial.end {
                let (time, label) =
                    (minute(at, self.now), Label::start(x(at) + 7.0, y).size(size).shrinking());
                let text = if canvas.is_narrow() { time } else { format!("Ends at {time}") };
                canvas.label("end", label.bold(&text, color));
            }
        }
        let vertical = |at| [point(x(at), plot.top - 2.0), point(x(at), plot.bottom())];
        let above = |at| Label::middle(x(at), bounds.top + 8.0).size(size - 1.0).nudged();
        if self.results.is_some() && (begin..end).contains(&self.now) {
            canvas.line("now", &vertical(self.now)).stroke(Color::Now, 2.0, 1.0);
            canvas.label(
                "now",
                above(self.now).bold(&format!("Now, {}", minute(self.now, self.now)), Color::Leader),
            );
        }
        if let Some([one, two]) = &self.results
            && let (Some(first), true) = (one.end.min(two.end), one.total() != two.total())
        {
            let text = match one.end < two.end {
                true if one.wait() == 0 => "One rack wins",
                true => "Waiting wins",
                false => "Splitting wins",
            };
            canvas.line("first", &vertical(first)).stroke(Color::Good, 1.5, 1.0).dash(Dash::Dashed);
            canvas.label("first", above(first).bold(text, Color::Good));
        }
        StripPlaces { plot, ..StripPlaces::default() }
    }

    fn description(&self) -> String {
        let mut text = "Your job with each placement.".to_owned();
        for (trial, name) in self.results.iter().flatten().zip(self.names) {
            text += &format!(" {name}:");
            visible(trial).for_each(|stretch| text += &format!(" {}.", labels(trial, stretch)[0]));
        }
        text
    }
}

/// The stretches that are long enough to draw. Even a job that starts at once is pending for a moment.
fn visible(trial: &Trial) -> impl Iterator<Item = &Stretch> {
    trial.stretches.iter().filter(|stretch| minutes(stretch.until.since(stretch.from)) > 0)
}

/// Alternative labels for a stretch, from the longest to the shortest.
fn labels(trial: &Trial, stretch: &Stretch) -> [String; 3] {
    let length = format!("{} min", minutes(stretch.until.since(stretch.from)));
    let (verb, rest) = match stretch.kind {
        StretchKind::Pending if trial.end.is_none() => return ["Waits"; 3].map(str::to_owned),
        StretchKind::Pending => ("Waits", "for room".to_owned()),
        StretchKind::Lost => ("Loses", "of work".to_owned()),
        _ if trial.racks == 1 => ("Runs", "on NVLink alone".to_owned()),
        _ => ("Runs", format!("across {}", counted(trial.racks as u64, "rack"))),
    };
    [format!("{verb} {length} {rest}"), format!("{verb} {length}"), length]
}

fn draw_bar(canvas: &mut Canvas, bar: &Bar, texts: &[String]) {
    bar.draw(canvas, "stretch");
    if bar.style == BarStyle::Pale {
        canvas.rect("edge", bar.rect, 3.0).stroke(bar.color, 1.75, 1.0);
    }
    let (center, size) = (bar.rect.center(), canvas.font + 1.0);
    let label = |text: &String| {
        let label =
            Label::middle(center.x, center.y).size(size).shrinking().within(bar.rect.inset(3.0, -2.0));
        match bar.style {
            BarStyle::Solid => label.bold(text, bar.color.contrasting()),
            BarStyle::Hatched => label.bold(text, bar.color).halo(),
            _ => label.bold(text, bar.color),
        }
    };
    canvas.first_label("stretch", texts.iter().map(label).collect());
}
