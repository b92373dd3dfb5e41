//! A comparison of configurations as tables for a terminal.

use switchyard_engine::verdict::{ENOUGH, Verdict};
use switchyard_format::counted;
use switchyard_report::legacy::configuration::Configuration;
use switchyard_report::legacy::figures::{figures, notation};
use switchyard_report::legacy::results::{Cell, RULES, Results};

use crate::show::{WIDTH, entries, visible, wrapped};

const GAP: usize = 1;

pub(crate) fn page(results: &Results) -> String {
    let names: Vec<String> = results.names.iter().map(|name| visible(name)).collect();
    let repeats = counted(results.repeats, "run");
    let mut parts = vec![wrapped(&visible(&format!(
        "{} on {}; mean ± standard deviation of {repeats}.",
        results.workload, results.fleet
    )))];
    parts.extend(tables(results, &names));
    let base = names.first().map_or("", String::as_str);
    if names.len() > 1 && results.repeats >= ENOUGH {
        parts.push(wrapped(&format!(
            "Compared with {base}: ✓ better, ✗ worse. If the runs vary too much to be conclusive: ↓ lower in every run, ↑ higher in every run, ? mixed."
        )));
    }
    let said: Vec<[String; 2]> = (0..)
        .zip(&names)
        .map(|(place, name)| {
            [
                Configuration::about(name) + ".",
                if place == 0 { "This is the baseline.".to_owned() } else { results.summary(place) },
            ]
        })
        .collect();
    let rows: Vec<(&str, Vec<&str>)> = names
        .iter()
        .zip(&said)
        .map(|(name, said)| (&**name, said.iter().map(String::as_str).collect()))
        .collect();
    parts.push(entries(&rows, WIDTH).trim_matches('\n').to_owned());
    parts.extend(results.cautions().iter().map(|words| wrapped(&visible(words))));
    parts.push(wrapped(&format!(
        "{RULES} Use --html or --json for metric definitions and confidence intervals."
    )));
    parts.join("\n\n")
}

/// Formats one column per metric, split into several tables if needed to fit the width.
fn tables(results: &Results, names: &[String]) -> Vec<String> {
    let width = |texts: &[String]| texts.iter().map(|text| text.chars().count()).max().unwrap_or(0);
    let heads = ["", ""].into_iter().chain(names.iter().map(String::as_str));
    let first: Vec<String> = heads.map(|name| format!("{name:0$}", width(names))).collect();
    let mut tables = vec![first.clone()];
    for figure in figures() {
        let cells: Vec<_> =
            (0..names.len()).map(|configuration| results.cell(configuration, &figure.key)).collect();
        if cells.iter().all(Option::is_none) {
            continue;
        }
        let is_judged = figure.better.is_some() && results.repeats >= ENOUGH;
        let texts = cells.iter().map(|cell| {
            let mark = cell.filter(|cell| is_judged && cell.difference.is_some()).map_or(' ', mark);
            format!("{} {mark}", cell.map_or("–".to_owned(), Cell::show))
        });
        let column: Vec<String> = [&figure.name, notation(figure.unit).0]
            .map(|head| format!("{head}  "))
            .into_iter()
            .chain(texts)
            .collect();
        let own = width(&column) + GAP;
        if tables.last().is_some_and(|lines| *lines != first && width(lines) + own > WIDTH) {
            tables.push(first.clone());
        }
        tables
            .last_mut()
            .into_iter()
            .flatten()
            .zip(column)
            .for_each(|(line, text)| *line += &format!("{text:>own$}"));
    }
    tables
        .iter()
        .map(|lines| lines.iter().map(|line| line.trim_end()).collect::<Vec<_>>().join("\n"))
        .collect()
}

fn mark(cell: Cell<'_>) -> char {
    match cell.row.verdict {
        Some(Verdict::Better) => '✓',
        Some(Verdict::Worse) => '✗',
        Some(_) => ' ',
        None if !cell.is_apart => '?',
        None if cell.difference < Some(0.0) => '↓',
        None => '↑',
    }
}
