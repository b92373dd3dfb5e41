//! The section that charts each workload's wait under the baseline and under each other policy.

use switchyard_drawing::svg::{self, Theme};
use switchyard_drawing::{Color, PairedChart};
use switchyard_engine::comparison::Comparison;
use switchyard_engine::verdict::Pair;
use switchyard_format::html::escaped;

/// With more columns than this, the markers would overlap.
const MOST_PAIRS: usize = 80;

pub(super) fn section(comparison: &Comparison<'_>) -> String {
    let (replicates, names) = (&comparison.design.replicates, comparison.titles());
    let count = replicates.len();
    if count < 2 || names.len() < 2 {
        return String::new();
    }
    let figure = |policy: usize| {
        let wait = Pair::of_waits([&comparison.trials[0], &comparison.trials[policy]]);
        let [_, title] = wait.wait_titles(&format!("{count} workloads"));
        let pair = |index: usize| {
            let number = replicates[index].seed().unwrap_or(index as u64 + 1);
            let secs = |side: usize| *wait.sides[side].values.get(index)?;
            (number.to_string(), secs(0).zip(secs(1)).map(<[f64; 2]>::from))
        };
        let chart = PairedChart {
            title,
            metric: wait.metric.title(),
            pairs: (0..count.min(MOST_PAIRS)).map(pair).collect(),
            better: wait.verdict.is_comparable().then_some(Color::Good),
        };
        let mut canvas = svg::canvas(super::WIDTH.into(), 220.0);
        let room = canvas.bounds.inset(1.0, 4.0);
        chart.draw(&mut canvas, room);
        format!(
            "<figure class=\"panel\"><figcaption>{} (dots) compared with {} (rings)</figcaption>{}</figure>\n",
            escaped(&names[policy]),
            escaped(&names[0]),
            svg::picture(&chart.title, canvas, Theme::Auto)
        )
    };
    let cut =
        if count > MOST_PAIRS { format!(" Only the first {MOST_PAIRS} are drawn.") } else { String::new() };
    let figures: String = (1..names.len()).map(figure).collect();
    format!("<h2>Does it hold?</h2>\n<p>Each line joins two runs of the same workload.{cut}</p>\n{figures}")
}
