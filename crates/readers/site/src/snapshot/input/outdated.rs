//! Leaves out a list of jobs if a later run of the same command is among the files.

use std::sync::Arc;

use super::text::BUNDLE;
use super::{Input, Kind};
use crate::snapshot::assumptions::Assumptions;
use crate::snapshot::clock::{SAME_MOMENT, stamp};
use crate::snapshot::queue::{Row, State};

pub(super) const REPLACED: &str = "Files with an older queue are replaced by the newer one";

/// Whether `text` is a complete snapshot, and one of `files` is a later one.
pub(super) fn is_older_snapshot(text: &str, files: &[(&str, &str)]) -> bool {
    let taken = |text: &str| -> Option<u64> {
        let header = text.strip_prefix(BUNDLE)?.lines().next()?;
        header.split_whitespace().find_map(|word| word.strip_prefix("Time=")?.parse().ok())
    };
    taken(text).is_some_and(|own| files.iter().any(|(_, other)| taken(other) > Some(own)))
}

/// What one file says about the queue.
struct Listed {
    file: Arc<str>,
    /// When it was written, and whether that is in local time.
    at: Option<(u64, bool)>,
    jobs: usize,
    /// Whether it has pending jobs, and others.
    has: [bool; 2],
}

impl Listed {
    /// A single job is only a detail. Pending and running jobs may also be listed separately.
    fn replaces(&self, older: &Listed) -> bool {
        let is_later = self.at.zip(older.at).is_some_and(|((at, form), (before, older_form))| {
            form == older_form && before + SAME_MOMENT < at
        });
        is_later && self.jobs > 1 && self.has.iter().zip(older.has).any(|(own, other)| *own && other)
    }
}

impl Input {
    pub(super) fn drop_outdated(&mut self, assumptions: &mut Assumptions) {
        let lists = self.lists();
        for older in &lists {
            let Some(newer) = lists.iter().rfind(|newer| newer.replaces(older)) else { continue };
            assumptions.about(REPLACED, &older.file);
            let has_nodes = |file| self.all(Kind::Node).iter().any(|node| Arc::ptr_eq(&node.file, file));
            let keeps_nodes = has_nodes(&older.file) && !has_nodes(&newer.file);
            let kinds = if keeps_nodes { &[Kind::Job][..] } else { &[Kind::Job, Kind::Node, Kind::Moment] };
            for &kind in kinds {
                self.records[kind as usize].retain(|record| !Arc::ptr_eq(&record.file, &older.file));
            }
        }
    }

    /// Empty unless several files list jobs.
    fn lists(&self) -> Vec<Listed> {
        let files: Vec<_> = self.all(Kind::Job).chunk_by(|a, b| Arc::ptr_eq(&a.file, &b.file)).collect();
        if files.len() < 2 || self.kubernetes {
            return Vec::new();
        }
        let listed = files.into_iter().map(|records| {
            let file = Arc::clone(&records[0].file);
            let moments = self.all(Kind::Moment).iter().filter(|moment| Arc::ptr_eq(&moment.file, &file));
            let mut at = moments.filter_map(|moment| stamp(moment, "Time").ok()?).max();
            let mut has = [false; 2];
            for row in records.iter().filter_map(|record| Row::read(record, &mut Assumptions::default()).ok())
            {
                has[usize::from(row.state != State::Waiting)] = true;
                let start =
                    stamp(row.record, "StartTime").ok().flatten().filter(|_| row.state == State::Running);
                at = at.max(start.zip(row.elapsed).map(|((start, form), elapsed)| (start + elapsed, form)));
            }
            Listed { file, at, jobs: records.len(), has }
        });
        listed.collect()
    }
}
