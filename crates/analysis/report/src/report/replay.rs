//! One replay as a report: its summary, and its charts.

use switchyard_drawing::svg;
use switchyard_engine::file_names::FileNames;
use switchyard_format::html::{Table, escaped};

use super::{Source, document};
use crate::brief::Brief;
use crate::html::Tag;
use crate::notebook::Plots;

/// Renders a replay's report.
pub fn replay_page(
    title: &str,
    brief: &Brief,
    plots: &Plots<'_>,
    source: &Source,
    names: &FileNames,
) -> String {
    let mut rows = [vec![vec!["Metric".to_owned(), "Value".to_owned()]], brief.rows.clone()].concat();
    // HTML would ignore the spaces that indent a row.
    rows.iter_mut().flatten().for_each(|text| *text = text.replace("  ", "\u{2003}"));
    let mut body = vec![
        Tag("h1").with(title),
        format!("<p class=\"sub\">{}</p>", escaped(&[&brief.above[..], &brief.below].concat().join(" "))),
        format!("<div class=\"panel\">{}</div>", Table::of_text(&rows)),
    ];
    for (title, canvas) in ["timeline", "gantt", "waits"].into_iter().filter_map(|chart| plots.draw(chart)) {
        body.push(format!(
            "{}\n<figure class=\"panel\">{}</figure>",
            Tag("h2").with(title),
            svg::inline(title, canvas)
        ));
    }
    if !brief.cautions.is_empty() {
        let notes: String = brief.cautions.iter().map(|note| Tag("li").with(note)).collect();
        body.push(format!("<h2>Notes</h2>\n<ul>{notes}</ul>"));
    }
    document(title, &body, source, names)
}
