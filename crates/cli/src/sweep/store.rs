//! A sweep's output file. Rows are appended as they finish, so that an interrupted sweep can resume, and
//! sorted at the end.

use std::collections::BTreeMap;
use std::fs::{File, TryLockError};
use std::io::{Read, Seek, SeekFrom, Write};
use std::path::Path;

use super::error::TableError;
use super::fill::Table;
use super::table::{self, Key};
use crate::failure::Failure;
use crate::output::{self, Output};
use crate::show;

/// The output file and its completed rows.
pub(crate) struct Store<'a> {
    output: &'a Output,
    file: File,
    header: String,
    rows: BTreeMap<usize, String>,
}

impl<'a> Store<'a> {
    /// Opens or creates the file. Keeps this sweep's existing rows and truncates an incomplete last line.
    pub(crate) fn open(output: &'a Output, expected: &Table<'_>) -> Result<Self, Failure> {
        let (path, failed) = (output.path(), |source| output.failed(source));
        let mut file = output.open_to_resume()?;
        // Not every file system has locks.
        if let Err(TryLockError::WouldBlock) = file.try_lock() {
            return Err(TableError::Locked { path: path.to_owned() }.into());
        }
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes).map_err(failed)?;
        let foreign =
            |problem: &str| TableError::Foreign { path: path.to_owned(), problem: problem.to_owned() };
        let (whole, torn) = output::split_torn_line(&bytes);
        let text = str::from_utf8(whole).map_err(|_| foreign("it is not a text file"))?;
        let lines: Vec<&str> = text.lines().collect();
        let header = &expected.full_header();
        let rows = match lines.split_first() {
            None if header.as_bytes().starts_with(torn) => {
                file.set_len(0).map_err(failed)?;
                file.rewind().map_err(failed)?;
                file.write_all(format!("{header}\n").as_bytes()).map_err(failed)?;
                BTreeMap::new()
            }
            None => return Err(foreign("it has no header row").into()),
            Some((first, _)) if *first != header => return Err(foreign(&difference(first, header)).into()),
            Some((_, rows)) => known(path, rows, expected)?,
        };
        if !lines.is_empty() && !torn.is_empty() {
            file.set_len(whole.len() as u64).map_err(failed)?;
            let line = lines.len() + 1;
            show::say(&format!(
                "{}, line {line}: the row is incomplete, so its run will be repeated.",
                path.display()
            ));
        }
        file.seek(SeekFrom::End(0)).map_err(failed)?;
        Ok(Store { output, file, header: header.to_owned(), rows })
    }

    /// Whether the run's row is there.
    pub(crate) fn has(&self, run: usize) -> bool {
        self.rows.contains_key(&run)
    }

    pub(crate) fn len(&self) -> usize {
        self.rows.len()
    }

    /// Appends a row to the file.
    pub(crate) fn add(&mut self, run: usize, row: String) -> Result<(), Failure> {
        let written = self.file.write_all(format!("{row}\n").as_bytes());
        written.map_err(|source| self.output.failed(source))?;
        self.rows.insert(run, row);
        Ok(())
    }

    /// Puts the rows in order, and returns the table.
    pub(crate) fn finish(self) -> Result<String, Failure> {
        let text = table::page(&self.header, self.rows.values());
        self.output.replace(&text).map(|()| text)
    }
}

/// Describes how a header differs from the expected one.
fn difference(found: &str, expected: &str) -> String {
    let columns = |line: &str| table::fields(line).unwrap_or_default();
    let (found, expected) = (columns(found), columns(expected));
    match found.iter().find(|column| !expected.contains(column)) {
        Some(column) => format!("it has an unexpected column \"{}\"", shortened(column)),
        None => match expected.iter().find(|column| !found.contains(column)) {
            Some(column) => format!("it has no column \"{column}\""),
            None => "its columns are in a different order".to_owned(),
        },
    }
}

fn shortened(text: &str) -> String {
    text.chars().take(40).collect()
}

/// Parses and validates existing rows, keyed by run number.
fn known(path: &Path, rows: &[&str], expected: &Table<'_>) -> Result<BTreeMap<usize, String>, TableError> {
    let width = table::fields(&expected.full_header()).map_or(0, |columns| columns.len());
    let mut known = BTreeMap::new();
    for (index, row) in rows.iter().enumerate() {
        let problem = |problem: String| TableError::Row {
            path: path.to_owned(),
            line: index + 2,
            problem,
            remedy: "delete this line, or choose a different file",
        };
        let fields = table::fields(row).unwrap_or_default();
        if fields.len() != width {
            return Err(problem(format!("expected {width} columns, found {}", fields.len())));
        }
        let Some(key) = Key::of(&fields) else {
            return Err(problem("this row does not belong to a sweep".to_owned()));
        };
        let foreign =
            |problem: &str| TableError::Foreign { path: path.to_owned(), problem: problem.to_owned() };
        if key.experiment != expected.experiment || key.runs != expected.runs {
            return Err(foreign(
                "its rows come from a sweep with different files, options, values or seeds, or from a different version",
            ));
        }
        if !expected.holds(key.run) {
            return Err(foreign("its rows come from a different shard"));
        }
        if known.insert(key.run, (*row).to_owned()).is_some() {
            return Err(problem(format!("run {} appears twice", key.run)));
        }
    }
    Ok(known)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::assert_matches;

    use super::*;
    use crate::output::Kind;

    fn expected() -> Table<'static> {
        Table {
            header: "experiment,run,runs,x".to_owned(),
            experiment: "e",
            runs: 3,
            shard: None,
            output: None,
            threads: 1,
        }
    }

    fn scratch(name: &str) -> Output {
        let path = std::env::temp_dir().join(format!("switchyard-{}-{name}", std::process::id()));
        let _ = std::fs::remove_file(&path);
        Output::new("--output", &path, Kind::ResumedSweep).unwrap()
    }

    fn text(path: &Path) -> String {
        std::fs::read_to_string(path).unwrap()
    }

    /// A new row must not be joined to an incomplete one, in case the sweep is interrupted again.
    /// This one ends in the first half of a letter.
    #[test]
    fn a_torn_row_is_cut_off_before_anything_is_added() {
        let output = scratch("torn.csv");
        let path = output.path();
        std::fs::write(path, b"experiment,run,runs,x\ne,2,3,c\ne,0,3,\xc3").unwrap();
        let mut store = Store::open(&output, &expected()).unwrap();
        assert_eq!([0, 1, 2].map(|run| store.has(run)), [false, false, true]);
        store.add(1, "e,1,3,b".to_owned()).unwrap();
        drop(store);
        assert_eq!(text(path), "experiment,run,runs,x\ne,2,3,c\ne,1,3,b\n");
        let mut store = Store::open(&output, &expected()).unwrap();
        store.add(0, "e,0,3,a".to_owned()).unwrap();
        store.finish().unwrap();
        assert_eq!(text(path), "experiment,run,runs,x\ne,0,3,a\ne,1,3,b\ne,2,3,c\n");
        std::fs::remove_file(path).unwrap();
    }

    #[test]
    fn two_sweeps_do_not_write_into_one_file() {
        let output = scratch("locked.csv");
        let path = output.path();
        let first = Store::open(&output, &expected()).unwrap();
        let second = Store::open(&output, &expected()).err().unwrap();
        assert_matches!(second, Failure::Table(TableError::Locked { .. }), "{second}");
        drop(first);
        assert!(Store::open(&output, &expected()).is_ok());
        std::fs::remove_file(path).unwrap();
    }
}
