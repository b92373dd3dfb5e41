//! Output helpers. Results go to standard output, and everything else to standard error.

pub(crate) mod compare_json;
pub(crate) mod compare_table;
pub(crate) mod events;
pub(crate) mod explanation;
pub(crate) mod explanation_json;
pub(crate) mod goodput;
pub(crate) mod incident_page;
pub(crate) mod incident_scores;
pub(crate) mod inspect_json;
pub(crate) mod inspect_page;
pub(crate) mod inspect_slurm;
pub(crate) mod ledger;
pub(crate) mod length;
pub(crate) mod metrics;
pub(crate) mod now_page;
pub(crate) mod pictures;
pub(crate) mod placements;
pub(crate) mod pods_json;
pub(crate) mod pods_table;
pub(crate) mod progress;
pub(crate) mod recorded;
pub(crate) mod replay_json;
pub(crate) mod replay_table;
pub(crate) mod run_page;
mod services;
pub(crate) mod teams;

use std::io::{self, ErrorKind, IsTerminal, Write};

pub(crate) use switchyard_format::seconds;
use switchyard_format::{name_value_table, wrap};
use switchyard_model::JobId;

use crate::failure::Failure;

/// Prints a message to standard error, wrapping lines on a terminal. Write errors are ignored.
pub(crate) fn say(text: &str) {
    let mut out = io::stderr().lock();
    let narrow = out.is_terminal();
    for line in visible(text).lines() {
        let _ = if narrow { writeln!(out, "{}", wrapped(line)) } else { writeln!(out, "{line}") };
    }
}

/// Escapes control characters as JSON does, so that names from files can't control the terminal.
pub(crate) fn visible(text: &str) -> String {
    let mut shown = String::with_capacity(text.len());
    for c in text.chars() {
        match c.is_control() && !matches!(c, '\n' | '\t') {
            true => shown.push_str(&format!("\\u{:04x}", u32::from(c))),
            false => shown.push(c),
        }
    }
    shown
}

/// Prints the result to standard output. A broken pipe is not an error.
pub(crate) fn result(page: &str) -> Result<(), Failure> {
    let mut out = io::stdout().lock();
    match writeln!(out, "{}", visible(page)).and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error.into()),
        _ => Ok(()),
    }
}

/// How wide tables and paragraphs are, so that they fit every terminal.
pub(crate) const WIDTH: usize = switchyard_report::brief::WIDTH;

/// Wraps text to `WIDTH` columns.
pub(crate) fn wrapped(text: &str) -> String {
    wrap(text, WIDTH).join("\n")
}

/// Puts a headline above the released tables. In a pipe it stays on one line, so that no line of it starts like a row.
pub(crate) fn with_headline(headline: &str, tables: &str) -> String {
    let headline = if io::stdout().is_terminal() { wrapped(headline) } else { headline.to_owned() };
    format!("{headline}\n\n{tables}")
}

/// Formats an indented list of names and descriptions, wrapped to `width`.
pub(crate) fn entries(rows: &[(&str, Vec<&str>)], width: usize) -> String {
    let names = rows.iter().map(|(name, _)| name.chars().count()).max().unwrap_or(0);
    let below = format!("\n{:1$}", "", names + 4);
    let entry = |(name, texts): &(&str, Vec<&str>)| {
        let texts = texts.iter().flat_map(|text| wrap(text, width.saturating_sub(names + 4)));
        format!("\n  {name:names$}  {}", texts.collect::<Vec<_>>().join(&below))
    };
    rows.iter().map(entry).collect()
}

/// Names and values in two columns, wrapped to fit a terminal.
pub(crate) fn table(rows: &[(&str, String)]) -> String {
    name_value_table(rows, WIDTH)
}

/// `figures` as indented JSON.
pub(crate) fn json(figures: &impl serde::Serialize) -> String {
    // Plain structs of numbers and strings always serialize.
    serde_json::to_string_pretty(figures).unwrap_or_default()
}

/// Maximum number of jobs or nodes listed. The rest are shown as a count.
const SHOWN: usize = 8;

/// `job 1`, `jobs 1, 2 and 4 more`.
pub(crate) fn jobs(ids: &[JobId]) -> String {
    format!("{} {}", if ids.len() == 1 { "job" } else { "jobs" }, list(ids.iter()))
}

/// `a, b, c and 4 more`.
pub(crate) fn list<T: ToString>(items: impl ExactSizeIterator<Item = T>) -> String {
    let more = items.len().saturating_sub(SHOWN);
    let shown = items.take(SHOWN).map(|item| item.to_string()).collect::<Vec<_>>().join(", ");
    if more == 0 { shown } else { format!("{shown} and {more} more") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_values_wrap_with_a_hanging_indent() {
        let long = "word ".repeat(20);
        let page = table(&[("a", "1".to_owned()), ("long", long.clone()), ("path", "x".repeat(99))]);
        let rows: Vec<&str> = page.lines().collect();
        assert_eq!(rows[..2], ["a     1", &format!("long  {}", "word ".repeat(15).trim_end())]);
        assert_eq!(rows[2], format!("      {}", "word ".repeat(5).trim_end()));
        assert_eq!((rows.len(), rows[3].len()), (4, 105));
    }
}
