//! Results for a notebook: a summary as HTML, and its charts.
//!
//! The HTML shares a page with other outputs, in a theme that is unknown here. It therefore has only inline styles, no IDs and no
//! scripts, and takes the color of its text from the page.

mod gantt;
mod plots;

pub use plots::{Plots, Side};
use switchyard_drawing::{Canvas, Color, svg};
use switchyard_format::counted;
use switchyard_format::html::escaped;

use crate::brief::{Brief, Headings};

/// More notes than this are folded.
const MOST_NOTES: usize = 3;
const RULE: &str = "1px solid rgba(128,128,128,.25)";

/// The sentences, the table beside or above the main chart, and the notes.
pub fn html(brief: &Brief, plots: &Plots<'_>) -> String {
    let name = plots.charts().first().copied().unwrap_or_default();
    let chart = plots.draw(name).map(|(title, canvas)| figure(title, canvas)).unwrap_or_default();
    // The colors of a schedule stand for jobs, so they must not also stand for the columns.
    let headings =
        if name == "gantt" && brief.headings != Headings::None { Headings::Columns } else { brief.headings };
    let (answer, rest) =
        brief.above.split_first().map_or_else(Default::default, |(answer, rest)| (&**answer, rest.join(" ")));
    // MathJax would take the text between two prices for a formula.
    format!(
        "<div class=\"tex2jax_ignore mathjax_ignore\" style=\"max-width:1120px;padding:6px 0;font-size:14px;line-height:1.5\">\
         <div style=\"max-width:58em;font-size:16px;font-weight:600\">{}</div><div style=\"max-width:58em\">{}</div>\
         <div style=\"display:flex;flex-wrap:wrap;align-items:flex-start;gap:14px 36px;margin:14px 0 10px\">{}{chart}</div>\
         <div style=\"max-width:66em;font-size:12.5px;opacity:.8\"><div>{}</div>{}</div></div>",
        escaped(answer),
        escaped(&rest),
        table(&brief.rows, headings),
        escaped(&brief.below.join(" ")),
        notes(&brief.cautions),
    )
}

/// A chart on its own. Jupyter removes SVG tags from an untrusted notebook, and the font size hides the labels that remain.
pub fn figure(title: &str, canvas: Canvas) -> String {
    let svg = svg::inline(title, canvas);
    format!(
        "<div class=\"tex2jax_ignore mathjax_ignore\" style=\"flex:1 1 540px;min-width:0;font-size:0\">{svg}</div>"
    )
}

fn notes(notes: &[String]) -> String {
    // What a script printed can have many lines.
    let style = "margin-top:3px;white-space:pre-line;max-height:18em;overflow-y:auto";
    let items: String =
        notes.iter().map(|note| format!("<div style=\"{style}\">{}</div>", escaped(note))).collect();
    if notes.len() <= MOST_NOTES {
        return items;
    }
    let title = counted(notes.len(), "note");
    format!(
        "<details style=\"margin-top:3px\"><summary style=\"cursor:pointer\">{title}</summary>{items}</details>"
    )
}

fn table(texts: &[Vec<String>], headings: Headings) -> String {
    let mut rows = String::new();
    for part in texts.split(Vec::is_empty) {
        let has_sentences = |column: usize| {
            part.iter().skip(1).filter_map(|row| row.get(column)).any(|text| text.ends_with('.'))
        };
        for (index, row) in part.iter().enumerate() {
            let headings = if index == 0 { headings } else { Headings::None };
            let cells = row
                .iter()
                .enumerate()
                .map(|(column, text)| cell(text, column, headings, has_sentences(column)));
            rows += &format!("<tr style=\"background:none\">{}</tr>", cells.collect::<String>());
        }
    }
    if rows.is_empty() {
        return rows;
    }
    format!(
        "<div style=\"max-width:100%;overflow-x:auto\"><table style=\"margin:0;border:0;border-collapse:collapse;\
         table-layout:auto;color:inherit;font-size:13px;font-variant-numeric:tabular-nums\">{rows}</table></div>"
    )
}

fn cell(text: &str, column: usize, headings: Headings, is_prose: bool) -> String {
    let place = match column {
        0 if text.starts_with(' ') => "text-align:left;padding:4px 0 4px 14px",
        0 => "text-align:left;padding:4px 0",
        _ if is_prose => "text-align:left;padding:4px 0 4px 20px",
        _ => "text-align:right;padding:4px 0 4px 20px",
    };
    let key = match (headings, column.checked_sub(1)) {
        (Headings::Policies | Headings::Sides, Some(index)) => {
            format!("<span style=\"color:{}\">\u{25cf}</span>\u{a0}", Color::Series(index).midtone())
        }
        _ => String::new(),
    };
    let tag = if headings == Headings::None { "td" } else { "th" };
    format!(
        "<{tag} style=\"{place};border:0;border-bottom:{RULE};white-space:nowrap\">{key}{}</{tag}>",
        escaped(text.trim_start())
    )
}
