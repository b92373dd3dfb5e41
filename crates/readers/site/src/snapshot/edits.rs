//! Changes to a snapshot, such as a canceled job or a drained node.
//!
//! An edit changes the records before partitions, access, holds and dependencies are derived from them. What the files
//! reveal about the cluster stays the same: its time, its nodes' sizes, the jobs' IDs and what running jobs hold.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{FleetSpec, JobId, NodeId, SimDuration};

use super::assumptions::Assumptions;
use super::input::{Input, Kind};
use super::nodes::{Node, Service};
use super::queue::{Queue, Row, State};
use super::reason_codes::ReasonKind;
use super::record::Record;
use super::{ClusterSnapshot, Result, SnapshotOptions, assemble};

/// The parsed files of a snapshot.
#[derive(Debug)]
pub struct SnapshotSource {
    pub(super) names: String,
    pub(super) input: Input,
    pub(super) configured: Option<FleetSpec>,
    pub(super) options: SnapshotOptions,
}

impl SnapshotSource {
    /// The snapshot as it would be right after these edits, without its history. Jobs and nodes keep their IDs.
    ///
    /// # Errors
    /// When the edited snapshot is too large.
    pub fn edited(&self, edits: &Edits) -> Result<ClusterSnapshot> {
        assemble::derive(self, edits, &mut Assumptions::default())
    }
}

/// What `scancel` and `scontrol` change at the time of a snapshot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Edits {
    /// The jobs to cancel.
    pub canceled: BTreeSet<JobId>,
    /// The jobs to update.
    pub jobs: BTreeMap<JobId, JobEdit>,
    /// Whether each of these nodes accepts jobs.
    pub in_service: BTreeMap<NodeId, bool>,
}

/// An update of one job. `None` leaves a value as it is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct JobEdit {
    /// Its time limit.
    pub limit: Option<SimDuration>,
    /// Its only partition.
    pub partition: Option<Arc<str>>,
    /// Whether it is held.
    pub is_held: Option<bool>,
}

impl JobEdit {
    fn applied_to(&self, row: &Row<'_>, input: &Input) -> Record {
        let mut record = row.record.clone();
        let reason = row.record.get("Reason");
        let kind = ReasonKind::of(reason);
        if let Some(secs) =
            self.limit.map(|limit| limit.as_micros() / 1_000_000).filter(|secs| row.limit != Some(*secs))
        {
            record.add("HasNewLimit", "1");
            record.set("TimeLimit", &format!("{}:{:02}:{:02}", secs / 3_600, secs / 60 % 60, secs % 60));
            if row.limit.is_none_or(|old| old < secs) {
                record.add("IsExtended", "1");
            }
        }
        if let Some(name) = self.partition.as_deref().filter(|name| *name != row.record.get("Partition")) {
            record.set("Partition", name);
            record.add("IsMoved", "1");
            // A minimum may come from the old partition's QOS, and these are checked again.
            let is_minimum = matches!(reason, "QOSMinGRES" | "QOSMinCpuNotSatisfied" | "QOSMinNode")
                && row.record.has("QOS")
                && input.all(Kind::Qos).iter().any(|qos| qos.has("MinTRES"));
            if is_minimum || matches!(kind, ReasonKind::Partition | ReasonKind::Access) {
                record.set("Reason", "");
            }
        }
        match self.is_held {
            Some(true) => record.set("Hold", "1"),
            // Slurm would hold an invalid job again at once.
            Some(false) if row.state == State::Waiting && kind != ReasonKind::Invalid => {
                record.set("Hold", "");
                record.set("JobState", "PENDING");
                if row.priority == Some(0) {
                    record.set("Priority", "1");
                }
                if kind == ReasonKind::Hold {
                    record.set("Reason", "");
                }
            }
            _ => {}
        }
        record
    }
}

impl Edits {
    /// The updated records, each with the indexes of its queue entries. An edit may cover only some tasks of an array.
    pub(super) fn records(&self, queue: &Queue<'_>, input: &Input) -> Vec<(Record, std::ops::Range<usize>)> {
        let (mut records, mut first) = (Vec::new(), 0);
        for entries in
            queue.entries.chunk_by(|a, b| a.row == b.row && self.jobs.get(&a.id) == self.jobs.get(&b.id))
        {
            if let Some(edit) = self.jobs.get(&entries[0].id) {
                records.push((
                    edit.applied_to(&queue.rows[entries[0].row], input),
                    first..first + entries.len(),
                ));
            }
            first += entries.len();
        }
        records
    }

    /// The queue with the updated [`records`](Self::records), or `None` if no job changes.
    pub(super) fn queue<'a>(
        &self,
        queue: &Queue<'a>,
        records: &'a [(Record, std::ops::Range<usize>)],
    ) -> Result<Option<Queue<'a>>> {
        if records.is_empty() && self.canceled.is_empty() {
            return Ok(None);
        }
        let mut queue = queue.clone();
        for (record, entries) in records {
            let mut row = Row::read(record, &mut Assumptions::default())?;
            for entry in &mut queue.entries[entries.clone()] {
                // The runtime may have been computed from the old limit and the time left.
                row.elapsed = queue.rows[entry.row].elapsed;
                entry.row = queue.rows.len();
            }
            queue.rows.push(row);
        }
        for entry in &mut queue.entries {
            entry.is_canceled = self.canceled.contains(&entry.id);
        }
        Ok(Some(queue))
    }

    pub(super) fn apply_to_nodes(&self, nodes: &mut [Node]) {
        for (id, &in_service) in &self.in_service {
            if let Some(node) = nodes.get_mut(id.index()) {
                node.service = if in_service { Service::Up } else { Service::Drained };
            }
        }
    }
}
