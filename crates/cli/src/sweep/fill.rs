//! Does the runs of a table that are still missing, and keeps their rows.

use std::collections::BTreeMap;

use switchyard_format::counted;
use switchyard_inputs::pool;

use super::shard::Shard;
use super::store::Store;
use super::table;
use crate::failure::Failure;
use crate::interrupt;
use crate::output::Output;
use crate::show::progress::Runs;
use crate::show::{self};

pub(crate) struct Table<'a> {
    pub(crate) header: String,
    /// The digest that identifies the sweep.
    pub(crate) experiment: &'a str,
    pub(crate) runs: usize,
    pub(crate) shard: Option<Shard>,
    pub(crate) output: Option<&'a Output>,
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

    /// Performs the missing runs. `work` returns a run's row and a value to pass to `remark`. Returns the table.
    pub(crate) fn fill<T: Send>(
        &self,
        work: impl Fn(usize) -> Result<(String, T), Failure> + Sync,
        mut remark: impl FnMut(T),
    ) -> Result<String, Failure> {
        let Table { runs, shard, .. } = *self;
        // A table in a pipe or a device can't be resumed.
        let kept = self.output.filter(|file| !file.is_stream());
        let mut store = kept.map(|file| Store::open(file, self)).transpose()?;
        interrupt::announce(match kept.map(Output::path) {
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
        if let Some((store, path)) = store.zip(kept.map(Output::path)) {
            let before = store.len() - tasks.len();
            let known = if before > 0 { format!(" ({before} already complete)") } else { String::new() };
            show::say(&format!("{}: {}{known}.", path.display(), counted(store.len(), "run")));
            return store.finish();
        }
        let text = table::page(&self.full_header(), rows.values());
        self.output.map_or(Ok(()), |stream| stream.replace(&text))?;
        Ok(text)
    }
}
