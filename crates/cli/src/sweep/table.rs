//! The table of a sweep as text: a header and one line for each run, in the order of the runs.

use switchyard_traces::csv_row;

/// The first columns of every table, which identify the sweep and the run.
pub(crate) const KEY: [&str; 3] = ["experiment", "run", "runs"];
/// The last column of a shard's table.
pub(crate) const SHARD: &str = "shard";

/// Whether a file that starts with `head` is a sweep's table, and not a shard.
pub(crate) fn is_whole_sweep(head: &str) -> bool {
    let columns: Vec<&str> = head.lines().next().unwrap_or_default().split(',').collect();
    columns.starts_with(&KEY) && columns.last() != Some(&SHARD)
}

/// Formats a CSV row without a newline. Line breaks in values become spaces, so that an incomplete row can be detected.
pub(crate) fn line(fields: &[String]) -> String {
    csv_row(fields).replace(['\n', '\r'], " ")
}

/// Parses a CSV line, or returns `None` if it is invalid.
pub(crate) fn fields(line: &str) -> Option<Vec<String>> {
    let mut reader = csv::ReaderBuilder::new().has_headers(false).flexible(true).from_reader(line.as_bytes());
    let record = reader.records().next()?.ok()?;
    Some(record.iter().map(str::to_owned).collect())
}

/// Splits text into complete lines and an unterminated remainder.
pub(crate) fn complete(text: &str) -> (Vec<&str>, &str) {
    let end = text.rfind('\n').map_or(0, |at| at + 1);
    let (whole, torn) = text.split_at(end);
    (whole.lines().collect(), torn)
}

/// Which run a row is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Key {
    pub(crate) experiment: String,
    pub(crate) run: usize,
    pub(crate) runs: usize,
}

impl Key {
    /// Parses the key from a row's first three fields.
    pub(crate) fn of(fields: &[String]) -> Option<Key> {
        let [experiment, run, runs, ..] = fields else { return None };
        let (run, runs) = (run.parse().ok()?, runs.parse().ok()?);
        (run < runs).then(|| Key { experiment: experiment.clone(), run, runs })
    }
}

/// The whole table.
pub(crate) fn page<'a>(header: &str, rows: impl Iterator<Item = &'a String>) -> String {
    let mut page = format!("{header}\n");
    for row in rows {
        page.push_str(row);
        page.push('\n');
    }
    page
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_is_one_line_and_round_trips() {
        let row = ["a", "1", "2", "x,y", "say \"so\"", "two\nlines", ""].map(str::to_owned);
        let said = line(&row);
        insta::assert_snapshot!(said, @r#"a,1,2,"x,y","say ""so""","two lines","#);
        let back = fields(&said).unwrap_or_default();
        assert_eq!((back.len(), back.get(4)), (7, row.get(4)));
        assert_eq!(Key::of(&back), Some(Key { experiment: "a".to_owned(), run: 1, runs: 2 }));
        assert_eq!(Key::of(&["a", "2", "2"].map(str::to_owned)), None);
    }

    #[test]
    fn text_after_the_last_newline_is_a_torn_row() {
        assert_eq!(complete("a\nb\nc"), (vec!["a", "b"], "c"));
        assert_eq!(complete("a\n"), (vec!["a"], ""));
        assert_eq!(complete("a"), (vec![], "a"));
    }
}
