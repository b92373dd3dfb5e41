//! When the running jobs end at their limits, in order and node by node. Kept from cycle to cycle.

use std::collections::BTreeMap;

use switchyard_model::{JobId, NodeId, Placement, Resources, SimTime};

use super::bits;
use super::completing::Held;
use crate::pass::Pass;
use crate::pass::queue_tracker::Changes;

/// A job's end time, with fields that order simultaneous ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct End {
    pub(super) at: SimTime,
    kind: Kind,
    number: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Completing,
    Running,
    Preempted,
    Starting,
}

/// The expected ends of the running jobs.
#[derive(Clone, Debug, Default)]
pub(super) struct Ends {
    /// Each job end with its nodes, in time order.
    all: Vec<(End, Box<[NodeId]>)>,
    /// The resources released on each node, in time order.
    by_node: Vec<Vec<(End, Resources)>>,
    running: BTreeMap<JobId, End>,
    /// The ends of completing, preempted and just-started jobs, which are removed before the next backfill cycle.
    temporary: Vec<End>,
    /// The jobs that started or ended since the last backfill cycle. `None` forces all running jobs to be reread.
    changed: Option<Vec<JobId>>,
    /// A counter that increases whenever a job end is added or removed.
    version: u64,
    /// The version in which each node last changed.
    node_versions: Vec<u64>,
}

impl Ends {
    /// Records which jobs have changed. Call it in every pass.
    pub(super) fn note_changes(&mut self, changes: &Changes) {
        self.changed.take_if(|changed| changes.service || changed.len() > self.all.len());
        if let Some(changed) = &mut self.changed {
            changed.extend(changes.started.iter().chain(&changes.ended));
        }
    }

    /// Prepares for a cycle, treating the `completing` jobs as still running.
    pub(super) fn begin(&mut self, pass: &Pass<'_>, completing: &[Held]) {
        let changed = self.changed.take().filter(|_| pass.preemptions.is_empty()).unwrap_or_else(|| {
            let (nodes, version) = (pass.room.nodes().len(), self.version + 1);
            *self = Ends {
                by_node: vec![Vec::new(); nodes],
                version,
                node_versions: vec![version; nodes],
                ..Ends::default()
            };
            pass.cluster.running().map(|job| job.spec.id).collect()
        });
        while let Some(end) = self.temporary.pop() {
            self.remove(end);
        }
        for id in changed {
            if let Some(end) = self.running.remove(&id) {
                self.remove(end);
            }
            let Some(job) = pass.cluster.running_job(id) else { continue };
            let preemption = pass.preemptions.iter().find(|preemption| preemption.victim == id);
            match preemption.map(|preemption| pass.now + preemption.grace) {
                Some(at) if at < job.expected_end => {
                    self.insert_temporary(Kind::Preempted, &job.placement, at);
                }
                _ => {
                    let end = End { at: job.expected_end, kind: Kind::Running, number: id.0 };
                    self.running.insert(id, end);
                    self.insert(end, &job.placement);
                }
            }
        }
        self.changed = pass.preemptions.is_empty().then(Vec::new);
        for held in completing {
            self.insert_temporary(Kind::Completing, &held.placement, held.limit);
        }
        for (job, start) in &pass.starts {
            self.start(&start.placement, pass.now + job.spec.limit);
        }
    }

    /// Adds the end of a job that starts in this pass.
    pub(super) fn start(&mut self, placement: &Placement, until: SimTime) {
        self.insert_temporary(Kind::Starting, placement, until);
    }

    fn insert_temporary(&mut self, kind: Kind, placement: &Placement, at: SimTime) {
        let end = End { at, kind, number: self.temporary.len() as u64 };
        self.temporary.push(end);
        self.insert(end, placement);
    }

    fn insert(&mut self, end: End, placement: &Placement) {
        self.all.insert(self.place(end), (end, placement.nodes().collect()));
        for share in &placement.0 {
            self.touch(share.node);
            if let Some(ends) = self.by_node.get_mut(share.node.index()) {
                ends.insert(ends.partition_point(|(other, _)| *other < end), (end, share.resources()));
            }
        }
    }

    fn remove(&mut self, end: End) {
        let Ok(place) = self.all.binary_search_by_key(&end, |(other, _)| *other) else { return };
        for node in self.all.remove(place).1 {
            self.touch(node);
            if let Some(ends) = self.by_node.get_mut(node.index()) {
                ends.retain(|(other, _)| *other != end);
            }
        }
    }

    fn touch(&mut self, node: NodeId) {
        self.version += 1;
        if let Some(version) = self.node_versions.get_mut(node.index()) {
            *version = self.version;
        }
    }

    /// A counter for cache invalidation, which increases whenever a job end is added or removed.
    pub(super) const fn version(&self) -> u64 {
        self.version
    }

    /// Whether the job ends on `node` have changed after version `since`.
    pub(super) fn has_changed(&self, node: usize, since: u64) -> bool {
        self.node_versions.get(node).is_some_and(|version| *version > since)
    }

    fn place(&self, end: End) -> usize {
        self.all.partition_point(|(other, _)| *other < end)
    }

    /// The job end at index `place`, in time order.
    pub(super) fn get(&self, place: usize) -> Option<End> {
        self.all.get(place).map(|(end, _)| *end)
    }

    /// The number of job ends up to a time.
    pub(super) fn count_until(&self, time: SimTime) -> usize {
        self.all.partition_point(|(end, _)| end.at <= time)
    }

    /// The resources released on a node, in time order.
    pub(super) fn on(&self, node: usize) -> &[(End, Resources)] {
        self.by_node.get(node).map_or(&[], Vec::as_slice)
    }

    /// The index of the first job end on any of `nodes`, at or after index `from`.
    pub(super) fn next_among(&self, nodes: &[u64], from: usize) -> Option<usize> {
        // With many nodes, a short scan usually finds a matching job end. Otherwise look at each node's own list.
        let near = bits::len(nodes) as usize;
        let concerns =
            |(_, on): &(End, Box<[NodeId]>)| on.iter().any(|node| bits::contains(nodes, node.index()));
        if let Some(offset) = self.all.get(from..)?.iter().take(near).position(concerns) {
            return Some(from + offset);
        }
        let first = self.get(from + near)?;
        let next = |node| self.on(node).iter().map(|(end, _)| *end).find(|end| *end >= first);
        bits::iter(nodes).filter_map(next).min().map(|end| self.place(end))
    }

    /// The index of the last job end on any of `nodes`.
    pub(super) fn last_among(&self, nodes: &[u64]) -> Option<usize> {
        bits::iter(nodes).filter_map(|node| Some(self.on(node).last()?.0)).max().map(|end| self.place(end))
    }
}
