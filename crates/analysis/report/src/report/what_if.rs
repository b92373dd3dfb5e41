//! A what-if's answer as a report: the finding and its cost first, and the statistics behind them last.

use switchyard_engine::comparison::Comparison;
use switchyard_engine::what_if::{Anonymized, Answer, Bar, Curve, Metric};
use switchyard_format::described;
use switchyard_format::html::{Table, cells, escaped};
use switchyard_runs::recorded::Fit;

use super::{Source, all_figures, curves, document, forward, recorded, setup};
use crate::chart;
use crate::html::{Tag, term};

/// The report on an answer. In `comparison`, its two sides take the place of policies; a search that found nothing has none.
pub fn what_if_page(anonymized: &Anonymized, comparison: Option<&Comparison<'_>>, source: &Source) -> String {
    match comparison {
        Some(comparison) => forward::anonymized(comparison, &anonymized.anonymizer, |comparison| {
            page(anonymized, Some(comparison), source)
        }),
        None => page(anonymized, None, source),
    }
}

fn page(
    Anonymized { answer, anonymizer: names }: &Anonymized,
    comparison: Option<&Comparison<'_>>,
    source: &Source,
) -> String {
    let is_poor = answer.check.as_ref().is_some_and(|check| check.rating() == Some(Fit::Poor));
    let title = answer.finding().to_owned() + if is_poor { " The replay fits the trace poorly." } else { "" };
    let mut body = vec![Tag("h1").with(&title)];
    body.extend(answer.caveats.iter().map(|text| paragraph("caution", text)));
    body.push(paragraph("sub", &answer.detail));
    body.extend(answer.bottleneck.iter().map(|text| paragraph("caution", text)));
    if !answer.bars.is_empty() {
        body.push(format!("<h2>Before and after</h2>\n{}", summary(answer)));
    }
    body.extend(answer.recorded_sentence().map(|sentence| Tag("p").with(&sentence)));
    body.push(table(&answer.cause_rows()));
    if !answer.teams.is_empty() {
        body.push(format!("<h2>Teams</h2>\n{}", table(&answer.team_rows())));
    }
    body.extend(answer.curve.as_ref().map(search));
    body.extend(answer.check.as_ref().map(recorded::section));

    body.push("<h2>What this is based on</h2>".to_owned());
    body.extend(comparison.map(|comparison| {
        let (cluster, workload) = (described(&comparison.design.fleet), comparison.workloads());
        Tag("p")
            .with(&format!("These results are simulated. The baseline has {cluster}. Workload: {workload}."))
    }));
    body.push(Tag("p").with(&answer.method));
    body.push(format!(
        "<ul>{}</ul>",
        answer.notes.iter().map(|note| Tag("li").with(note)).collect::<String>()
    ));
    if let Some(comparison) = comparison {
        // The other charts show shares of one cluster, but the two sides can differ in size.
        let mut charts = chart::overlaid(comparison);
        charts.retain(|chart| chart.whole.is_none());
        body.extend([
            curves(comparison, &charts, "setting"),
            all_figures(comparison),
            setup(comparison, names),
        ]);
    }
    let terms: String = shown(answer).map(|bar| term(&bar.metric.title(), &bar.definition)).collect();
    if !terms.is_empty() {
        body.push(format!("<h2>Definitions</h2>\n<dl>{terms}</dl>"));
    }
    document(&title, &body, source, names)
}

fn paragraph(class: &str, text: &str) -> String {
    format!("<p class=\"{class}\">{}</p>", escaped(text))
}

/// The main metrics, and every other one that got worse.
fn shown(answer: &Answer) -> impl Iterator<Item = &Bar> {
    answer.bars.iter().chain(answer.worse.iter().filter(|bar| !answer.bars.contains(bar)))
}

fn summary(answer: &Answer) -> String {
    let row = |bar: &Bar| {
        let (texts, largest) = (bar.texts(), bar.values[0].max(bar.values[1]).max(f64::MIN_POSITIVE));
        let [before, after] = [(0, "muted"), (1, "ink")].map(|(side, color)| {
            format!(
                "<td><div class=\"track\"><div style=\"width:{:.0}%;background:var(--{color})\"></div></div><b>{}</b></td>",
                100.0 * bar.values[side] / largest,
                escaped(&texts[side])
            )
        });
        let (class, verdict) = match answer.worse.contains(bar) {
            _ if answer.stopped_runs != [0, 0] => ("", "Incomplete"),
            _ if answer.mismatch.is_some() => ("", "Not comparable"),
            true if bar.is_clear => ("bad", "Worse"),
            _ if !bar.differs() => ("", "The same"),
            _ if bar.is_noise => ("", "Within the noise"),
            // Slower jobs raise utilization too, so only its direction is given.
            _ if bar.is_clear && bar.is_better() && bar.metric != Metric::Utilization => ("good", "Better"),
            _ => ("", if bar.values[1] > bar.values[0] { "Higher" } else { "Lower" }),
        };
        let name = escaped(&bar.title());
        format!("<tr><th scope=\"row\">{name}</th>{before}{after}<td class=\"{class}\">{verdict}</td></tr>")
    };
    let headings = cells("th", ["", &answer.labels[0], &answer.labels[1], "Result"]);
    let table =
        Table { class: Some("glance"), caption: None, headings, rows: shown(answer).map(row).collect() };
    format!("<div class=\"panel\">{table}</div>")
}

fn search(curve: &Curve) -> String {
    let mut rows = vec![vec![curve.setting.clone(), curve.metric.title(), String::new()]];
    for (index, point) in curve.points.iter().enumerate() {
        let mark = if curve.chosen == Some(index) { "Chosen" } else { "" };
        rows.push(vec![point.label.clone(), curve.text(point), mark.to_owned()]);
    }
    format!("<h2>What the search tried</h2>\n{}", table(&rows))
}

/// An HTML table, with the first row as its headings.
fn table(rows: &[Vec<String>]) -> String {
    if rows.is_empty() {
        String::new()
    } else {
        format!("<div class=\"panel\">{}</div>", Table::of_text(rows))
    }
}
