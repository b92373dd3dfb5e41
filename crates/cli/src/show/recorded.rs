//! Recorded waits next to replayed ones, as text.

use switchyard_format::{aligned, capital};
use switchyard_runs::recorded::{Check, Row};

use super::{WIDTH, wrapped};

/// A longer timeline is drawn as two lines of bars, followed by the periods that are furthest off.
const LISTED: usize = 8;
const WORST: usize = 3;
const BARS: [char; 8] = ['▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];

/// Puts the warning about a poor fit above `results`, and the breakdown below them.
pub(crate) fn around(results: &str, check: Option<&Check>) -> String {
    let Some(check) = check else { return results.to_owned() };
    let warning = check.warning().map(|warning| wrapped(&warning) + "\n\n").unwrap_or_default();
    let slices = check.slices_note().map(|note| wrapped(&note) + "\n\n").unwrap_or_default();
    format!("{warning}{results}\n\n{slices}{}", section(check))
}

pub(crate) fn section(check: &Check) -> String {
    let (period, timeline) = check.timeline();
    let is_long = timeline.len() > LISTED;
    let mut listed: Vec<&Row> = timeline.iter().collect();
    if is_long {
        listed.sort_by(|one, other| other.missed_secs().total_cmp(&one.missed_secs()));
        listed.truncate(WORST);
        listed.retain(|row| !row.matches());
    }
    let indented = |row: &Row| {
        let mut cells = row.cells();
        cells[0].insert_str(0, "  ");
        cells
    };
    let headings = ["Average wait"].into_iter().chain(Row::HEADINGS).map(str::to_owned).collect();
    let mut rows = vec![headings, check.overall.cells(), vec!["By job size".to_owned()]];
    rows.extend(check.sizes.iter().map(indented));
    if !listed.is_empty() {
        rows.push(vec![if is_long {
            format!("{}s furthest off", capital(period))
        } else {
            format!("By {period}")
        }]);
        rows.extend(listed.into_iter().map(indented));
    }

    let title = format!("Recorded and replayed waits under {}", check.policy);
    let title = match check.rating() {
        Some(fit) => wrapped(&format!("{title}: {} fit", fit.name())),
        None => format!("{}\n{}", wrapped(&title), wrapped(&check.headline())),
    };
    let mut parts = vec![title, aligned(&rows)];
    if is_long {
        parts.push(format!("By {period} ({})\n{}", check.periods_matched(), bars(timeline)));
    }
    parts.push(wrapped(&check.conclusion()));
    parts.extend(check.calibration_note().map(|note| wrapped(&note)));
    parts.extend(check.advice().map(wrapped));
    parts.join("\n\n")
}

/// The recorded and the replayed means on one scale. A bar covers several rows if they don't fit on a line.
fn bars(timeline: &[Row]) -> String {
    let per_bar = timeline.len().div_ceil(WIDTH - "  Recorded  ".len());
    let means = |wait: fn(&Row) -> f64| -> Vec<f64> {
        let mean = |rows: &[Row]| {
            let jobs: u64 = rows.iter().map(|row| row.jobs).sum();
            rows.iter().map(|row| wait(row) * row.jobs as f64).sum::<f64>() / jobs as f64
        };
        timeline.chunks(per_bar).map(mean).collect()
    };
    let (recorded, replayed) = (means(|row| row.recorded_s), means(|row| row.replayed_s.unwrap_or(0.0)));
    let top = recorded.iter().chain(&replayed).copied().fold(1.0, f64::max);
    let line = |means: &[f64]| -> String {
        means.iter().map(|mean| BARS[(mean / top * (BARS.len() - 1) as f64).round() as usize]).collect()
    };
    format!("  Recorded  {}\n  Replayed  {}", line(&recorded), line(&replayed))
}
