//! Stores a comparison's runs in the sweep table format, so that it can be sharded, resumed and merged.

use switchyard_report::legacy::figures::{Values, figures};
use switchyard_report::legacy::results::Results;

use crate::failure::Failure;
use crate::sweep::table::{self, Key};

/// The columns between a row's key and its metrics. Only run 0 has the notes, as a JSON array.
const COLUMNS: [&str; 5] = ["workload", "fleet", "configuration", "repeat", "notes"];

pub(crate) fn header() -> String {
    let keys: Vec<String> = figures().map(|figure| figure.key).collect();
    [table::KEY.join(","), COLUMNS.join(","), keys.join(",")].join(",")
}

pub(crate) fn is_table(head: &[u8]) -> bool {
    let beginning = [&table::KEY[..], &COLUMNS].concat().join(",");
    String::from_utf8_lossy(head).trim_start_matches('\u{feff}').starts_with(&beginning)
}

/// Formats a row. `texts` holds the values for `COLUMNS`.
pub(crate) fn row(key: &Key, texts: [String; COLUMNS.len()], values: &Values) -> String {
    let key = [key.experiment.clone(), key.run.to_string(), key.runs.to_string()];
    let values = values.iter().map(|value| value.map(|value| value.to_string()).unwrap_or_default());
    table::line(&key.into_iter().chain(texts).chain(values).collect::<Vec<_>>())
}

/// Parses a complete table. `file` is its name in error messages.
pub(crate) fn results(file: &str, text: &str) -> Result<Results, Failure> {
    let refused = |problem: String| Failure::in_file(file, problem);
    let mut lines = text.lines();
    match lines.next().and_then(|first| first.strip_prefix(&header())) {
        Some("") => {}
        Some(_) => {
            return Err(refused(
                "it is a single shard; combine the shards with `switchyard merge` first".to_owned(),
            ));
        }
        None => {
            return Err(refused(
                "its columns don't match what --output writes; rerun the comparison".to_owned(),
            ));
        }
    }
    let (mut about, mut all_notes) = (<(String, String)>::default(), Vec::new());
    let mut all: Vec<(String, Vec<Values>)> = Vec::new();
    let (mut found, mut runs) = (0, 1);
    for (number, line) in (2..).zip(lines).filter(|(_, line)| !line.trim().is_empty()) {
        let damaged = || refused(format!("line {number} is not a valid result row; rerun the comparison"));
        let fields = table::fields(line).ok_or_else(damaged)?;
        let [_, _, _, workload, fleet, name, _, notes, figures @ ..] = &fields[..] else {
            return Err(damaged());
        };
        let value = |text: &String| {
            if text.is_empty() {
                Some(None)
            } else {
                text.parse().ok().filter(|value: &f64| value.is_finite()).map(Some)
            }
        };
        let values: Vec<Option<f64>> =
            figures.iter().map(value).collect::<Option<_>>().ok_or_else(damaged)?;
        let values: Values = values.try_into().map_err(|_| damaged())?;
        (found, runs) = (found + 1, Key::of(&fields).ok_or_else(damaged)?.runs);
        about = (workload.clone(), fleet.clone());
        all_notes.extend(serde_json::from_str::<Vec<String>>(notes).unwrap_or_default());
        match all.iter_mut().find(|(known, _)| known == name) {
            Some((_, repeats)) => repeats.push(values),
            None => all.push((name.clone(), vec![values])),
        }
    }
    if found != runs {
        return Err(refused(format!(
            "it has only {found} of {runs} runs; rerun the command that wrote it to resume"
        )));
    }
    Ok(Results::new(about.0, about.1, all_notes, all))
}
