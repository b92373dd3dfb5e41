//! `switchyard merge`: combines a sweep's shards into the table that an unsharded sweep would write.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use switchyard_format::counted;

use crate::exit::Exit;
use crate::failure::Failure;
use crate::output::{Kind, Output};
use crate::sweep::error::TableError;
use crate::sweep::shard::Shard;
use crate::sweep::table::{self, Key};
use crate::{open, show};

/// Results go to standard output or to --output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct MergeArgs {
    /// All files written by `sweep --shard`, in any order
    #[arg(required = true, value_name = "SHARD.csv")]
    pub(crate) shards: Vec<PathBuf>,

    /// Write to this file instead of standard output
    #[arg(short, long, value_name = "FILE.csv")]
    pub(crate) output: Option<PathBuf>,
}

/// The rows so far.
#[derive(Default)]
struct Merged {
    /// The first file's path and header.
    first: Option<(PathBuf, String)>,
    /// The sweep ID and run count from the first row.
    sweep: Option<(String, usize)>,
    rows: BTreeMap<usize, (PathBuf, String)>,
    /// The shard counts seen in the inputs.
    parts: BTreeSet<usize>,
}

pub(crate) fn run(args: &MergeArgs) -> Result<Exit, Failure> {
    let files = open::expand_wildcards(&args.shards);
    let output = Output::or_stdout(args.output.as_deref(), Kind::Sweep)?;
    let mut merged = Merged::default();
    for path in &files {
        merged.take(path, &open::data_of(path)?)?;
    }
    merged.check()?;
    let header = merged.first.as_ref().map_or("", |(_, header)| header);
    let page = table::page(header, merged.rows.values().map(|(_, row)| row));
    match output {
        Some(file) => {
            file.replace(&page)?;
            show::say(&format!("{}: {}.", file.path().display(), counted(merged.rows.len(), "run")));
        }
        None => show::result(page.trim_end_matches('\n'))?,
    }
    Ok(Exit::Ok)
}

impl Merged {
    fn take(&mut self, path: &Path, text: &str) -> Result<(), TableError> {
        let no_shard = |problem| TableError::NoShard { path: path.to_owned(), problem };
        let (lines, torn) = table::complete(text);
        let Some((header, rows)) = lines.split_first() else {
            return Err(no_shard("it has no header row"));
        };
        if !header.starts_with(&format!("{},", table::KEY.join(","))) {
            return Err(no_shard("its first columns are not experiment, run and runs"));
        }
        let Some(columns) = header.strip_suffix(&format!(",{}", table::SHARD)) else {
            return Err(no_shard("it has no shard column, so it is already a complete table"));
        };
        let (first, known) = self.first.get_or_insert_with(|| (path.to_owned(), columns.to_owned()));
        if known != columns {
            return Err(TableError::OtherSweep { path: path.to_owned(), first: first.clone() });
        }
        let width = table::fields(header).map_or(0, |columns| columns.len());
        for (index, row) in rows.iter().enumerate() {
            self.row(path, index + 2, row, width)?;
        }
        let complete = torn.is_empty();
        if complete {
            Ok(())
        } else {
            Err(row_problem(path, lines.len() + 1, "the row is incomplete".to_owned()))
        }
    }

    fn row(&mut self, path: &Path, line: usize, row: &str, width: usize) -> Result<(), TableError> {
        let fields = table::fields(row).unwrap_or_default();
        if fields.len() != width {
            let problem = format!("expected {width} columns, found {}", fields.len());
            return Err(row_problem(path, line, problem));
        }
        let shard: Option<Shard> = fields.last().and_then(|shard| shard.parse().ok());
        let (Some(key), Some(shard)) = (Key::of(&fields), shard) else {
            return Err(row_problem(path, line, "this row does not belong to a shard".to_owned()));
        };
        if !shard.holds(key.run) {
            let problem = format!("run {} is not in shard {shard}", key.run);
            return Err(row_problem(path, line, problem));
        }
        let sweep = self.sweep.get_or_insert_with(|| (key.experiment.clone(), key.runs));
        if *sweep != (key.experiment.clone(), key.runs) {
            let first = self.first.as_ref().map(|(first, _)| first.clone()).unwrap_or_default();
            return Err(TableError::OtherSweep { path: path.to_owned(), first });
        }
        self.parts.insert(shard.of);
        let suffix = format!(",{shard}");
        let whole = row.strip_suffix(&suffix).unwrap_or(row).to_owned();
        match self.rows.insert(key.run, (path.to_owned(), whole)) {
            Some((first, _)) => Err(TableError::Double { run: key.run, first, second: path.to_owned() }),
            None => Ok(()),
        }
    }

    /// Checks that no run is missing.
    fn check(&self) -> Result<(), TableError> {
        let runs = self.sweep.as_ref().map_or(0, |(_, runs)| *runs);
        let missing: Vec<usize> = (0..runs).filter(|run| !self.rows.contains_key(run)).collect();
        if missing.is_empty() && runs > 0 {
            return Ok(());
        }
        let which = match (self.parts.len(), self.parts.first()) {
            (1, Some(&of)) => {
                let shards: BTreeSet<Shard> = missing.iter().map(|&run| Shard::of_run(run, of)).collect();
                list("shard", shards.iter())
            }
            (0, _) => "none of the files has any rows".to_owned(),
            _ => list("run", missing.iter()),
        };
        Err(TableError::Missing { missing: missing.len(), runs, which })
    }
}

fn row_problem(path: &Path, line: usize, problem: String) -> TableError {
    let remedy = "rerun this shard with the same output file";
    TableError::Row { path: path.to_owned(), line, problem, remedy }
}

/// `run 3`, `runs 1, 2 and 4 more`.
fn list(noun: &str, items: impl ExactSizeIterator<Item = impl ToString>) -> String {
    format!("{noun}{} {}", if items.len() == 1 { "" } else { "s" }, show::list(items))
}
