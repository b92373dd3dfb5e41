//! The summary panel of a report, for readers who have only a minute.

use switchyard_engine::comparison::Compared;
use switchyard_engine::metric::{Metric, MetricUnit};
use switchyard_engine::quantity::Quantity;
use switchyard_engine::verdict::Verdict;
use switchyard_format::capital;
use switchyard_format::html::{Table, escaped};
use switchyard_scheduler::metrics::Better;

use super::Report;

/// Whether the panel has a column for this quantity.
fn is_shown(quantity: &Quantity) -> bool {
    use Metric::*;
    matches!(quantity.metric(), Some(MeanWait | Slowdown | CpuUtilization | GpuUtilization | Stranded))
}

/// A row for each policy, and for each quantity a bar, the mean, and what it is against the first policy.
pub(super) fn panel(report: &Report<'_>) -> String {
    let Some(first) = report.names.first() else { return String::new() };
    let shown = || report.figures.iter().copied().filter(|compared| is_shown(&compared.quantity));
    let heads: String = shown().map(head).collect();
    let row = |(index, name): (usize, &str)| {
        let cells: String = shown().map(|compared| cell(report, compared, index)).collect();
        format!("<tr><th scope=\"row\">{}{}</th>{cells}</tr>", key(index), escaped(name))
    };
    let rows: String = report.names.iter().copied().enumerate().map(row).collect();
    let table = Table { class: Some("glance"), caption: None, headings: format!("<th></th>{heads}"), rows };
    format!(
        "<h2>Summary</h2>\n<div class=\"panel\">{table}</div>\n<p class=\"small\">Below each mean is the change from the baseline ({}).</p>",
        escaped(first)
    )
}

fn head(compared: &Compared) -> String {
    let better = compared.quantity.better.map_or("", Better::name);
    format!("<th>{}<small>{better} is better</small></th>", escaped(&capital(compared.quantity.title())))
}

pub(super) const fn class(verdict: Option<Verdict>) -> &'static str {
    match verdict {
        Some(Verdict::Better) => "good",
        Some(Verdict::Worse) => "bad",
        _ => "",
    }
}

/// The color of a policy.
pub(super) fn key(index: usize) -> String {
    format!("<span class=\"key\" style=\"background:var(--c{})\"></span>", index % 8)
}

fn cell(report: &Report<'_>, compared: &Compared, index: usize) -> String {
    let Some(row) = compared.rows.get(index) else { return "<td></td>".to_owned() };
    let means = compared.rows.iter().map(|row| row.sample.mean);
    // Scale percentages to 100%, and other metrics to the largest mean.
    let whole = if compared.unit == MetricUnit::Share { 1.0 } else { means.fold(0.0, f64::max) };
    let part = if whole > 0.0 { (row.sample.mean / whole * 100.0).clamp(0.0, 100.0) } else { 0.0 };
    let unit = match compared.unit {
        MetricUnit::Share => "%",
        MetricUnit::Ratio => "",
        unit => &format!(" {}", unit.name()),
    };
    format!(
        "<td><div class=\"track\"><div style=\"width:{part:.1}%;background:var(--c{})\"></div></div><b>{}</b>{unit}<small>{}</small></td>",
        index % 8,
        compared.unit.shown(row.sample.mean),
        change(report, compared, index)
    )
}

/// Describes how a quantity differs from the baseline, and how certain that is.
fn change(report: &Report<'_>, compared: &Compared, index: usize) -> String {
    let paired = compared.rows.get(index).and_then(|row| Some((row, row.paired.as_ref()?)));
    let (Some(base), Some((row, paired))) = (compared.rows.first(), paired) else {
        return "baseline".to_owned();
    };
    if let Some(mismatch) = row.mismatch() {
        return format!("not comparable: {}", mismatch.reason());
    }
    let n = report.runs;
    if paired.equal as usize == n {
        return "no change".to_owned();
    }
    let (better, worse) = (paired.better, paired.worse);
    // One run has no verdict, but its difference still has a direction.
    let class = class(row.verdict);
    if n > 1 && !row.is_clear() {
        let doubt = match row.verdict {
            Some(Verdict::TooFewRuns) => "too few runs to tell",
            Some(Verdict::Uneven) => "too uneven to be sure",
            _ => "no clear difference",
        };
        return format!("{doubt}: better in {better} of {n}, worse in {worse}");
    }
    let way = if paired.difference.mean < 0.0 { "lower" } else { "higher" };
    let size = match compared.unit {
        MetricUnit::Share => format!("{:.1} points", paired.difference.mean.abs() * 100.0),
        _ if base.sample.mean.abs() > 0.0 => {
            format!("{:.0}%", (paired.difference.mean / base.sample.mean).abs() * 100.0)
        }
        unit => unit.shown(paired.difference.mean.abs()),
    };
    let sure = if n > 1 { format!(", better in {better} of {n}") } else { String::new() };
    format!("<span class=\"{class}\">{size} {way}</span>{sure}")
}
