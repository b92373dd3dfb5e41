//! Does the runs of a table that are still missing, and keeps their rows.

use std::collections::BTreeMap;
use std::path::Path;

use switchyard_format::counted;
use switchyard_inputs::pool;

use super::shard::Shard;
use super::store::Store;
use super::table;
use crate::failure::Failure;
use crate::show::progress::Runs;
use crate::show::{self};
use crate::{interrupt, output};

pub(crate) struct Table<'a> {
    pub(crate) header: String,
    /// The digest that identifies the sweep.
    pub(crate) experiment: &'a str,
    pub(crate) runs: usize,
    pub(crate) shard: Option<Shard>,
    /// The output file. `-` means standard output.
    pub(crate) output: Option<&'a Path>,
    pub(crate) threads: usize,
}

impl Table<'_> {
    /// The header line. A shard's table has an extra last column that identifies the shard.
    pub(super) fn full_header(&self) -> String {
        self.header.clone() + &self.shard.map(|_| format!(",{}", table::SHARD)).unwrap_or_default()
    }

    pub(super) fn holds(&self, run: usize) -> bool {
        self.shard.is_none_or(|shard| shard.holds(run))
    }

    /// Performs the missing runs. `work` returns a run's row and a value to pass to `remark`. Returns the table,
    /// unless it was written to a resumable file.
    pub(crate) fn fill<T: Send>(
        &self,
        work: impl Fn(usize) -> Result<(String, T), Failure> + Sync,
        mut remark: impl FnMut(T),
    ) -> Result<Option<String>, Failure> {
        let Table { runs, shard, .. } = *self;
        let path = self.output.filter(|path| path.as_os_str() != "-");
        // A table in a pipe or a device can't be resumed.
        let kept = path.filter(|path| !path.exists() || path.is_file());
        let mut store = kept.map(|path| Store::open(path, self)).transpose()?;
        interrupt::announce(match kept {
            Some(path) => format!(
                "Interrupted. Completed runs are saved in {}; run the same command again to resume.",
                path.display()
            ),
            None => "Interrupted. No results were saved; use --output FILE.csv to make a sweep resumable."
                .to_owned(),
        });
        let is_missing =
            |run: &usize| self.holds(*run) && !store.as_ref().is_some_and(|store| store.has(*run));
        let tasks: Vec<usize> = (0..runs).filter(is_missing).collect();
        let (mut progress, mut rows) = (Runs::new(tasks.len()), BTreeMap::new());
        pool::each(self.threads, &tasks, work, |run, (mut row, said)| {
            progress.tick();
            remark(said);
            row.extend(shard.map(|shard| format!(",{shard}")));
            match &mut store {
                Some(store) => store.add(run, row)?,
                None => drop(rows.insert(run, row)),
            }
            Ok(())
        })?;
        progress.clear();
        if let Some((store, path)) = store.zip(kept) {
            let before = store.len() - tasks.len();
            let known = if before > 0 { format!(" ({before} already complete)") } else { String::new() };
            show::say(&format!("{}: {}{known}.", path.display(), counted(store.len(), "run")));
            return store.finish().map(|()| None);
        }
        let text = table::page(&self.full_header(), rows.values());
        path.map_or(Ok(()), |path| output::replace(path, &text))?;
        Ok(Some(text))
    }
}
