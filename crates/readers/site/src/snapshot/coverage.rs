//! Finds the partitions of which the files show too little for a start time to mean anything.
//!
//! The reader fills in nodes, jobs and time limits so that any paste can be simulated and drawn. A forecast must not rest on them.

use std::collections::BTreeSet;

use switchyard_model::{CollectTree, Partition, Site};

use super::assumptions::Assumptions;
use super::gaps::{Affects, GapKind};
use super::input::{Input, Kind};
use super::nodes::{Load, Node, Service};
use super::queue::{Queue, Row, State};
use super::running::Allocation;
use super::site::{self, SeenPartition};
use super::values;

const ALL_JOBS: &str = "scontrol -a -d show job";
const ALL_JOBS_AND_NODES: &str = "scontrol -a -d show job; scontrol show node";

/// Whether the files say which nodes the cluster has. `sinfo -R` doesn't, because it lists only those that are out of service.
pub(super) fn lists_nodes(input: &Input) -> bool {
    let describes_a_node = |key: &str| matches!(key, "Partitions" | "CPUTot" | "CPUTotSum");
    let mut records = input.all(Kind::Node).iter();
    records.any(|record| !record.has("Reason") || record.pairs().any(|(key, _)| describes_a_node(key)))
}

/// What was read of a Slurm cluster.
pub(super) struct Coverage<'a> {
    pub(super) input: &'a Input,
    pub(super) queue: &'a Queue<'a>,
    pub(super) nodes: &'a [Node],
    pub(super) allocations: &'a [Allocation<'a>],
    pub(super) site: &'a Site,
    pub(super) partitions: &'a [SeenPartition],
    /// Whether a configuration supplied the nodes.
    pub(super) is_configured: bool,
}

/// Who uses a node.
#[derive(Clone, Copy, Default)]
struct Usage {
    by_listed_job: bool,
    by_unlisted_job: bool,
    /// Whether the files lack the time limit of a job on the node.
    without_limit: bool,
    /// Whether the files lack the time limits of both a job on the node and its partition.
    without_any_limit: bool,
}

fn is_one_user<'a>(rows: impl Iterator<Item = &'a Row<'a>>) -> bool {
    let users: BTreeSet<_> = rows.filter_map(|row| row.record.get("UserId").split('(').next()).collect_tree();
    users.len() == 1
}

impl Coverage<'_> {
    /// Records a gap for each partition of which the files show too little for a forecast.
    pub(super) fn check(&self, assumptions: &mut Assumptions) {
        if !self.is_configured && !lists_nodes(self.input) {
            let sentence = if self.input.all(Kind::Partition).iter().any(|record| record.has("OmitsNodes")) {
                "The sinfo table has no node names, so it doesn't show where jobs can run"
            } else {
                "These files don't list the cluster's nodes"
            };
            return assumptions.gap(GapKind::Incomplete, Affects::All, sentence, ALL_JOBS_AND_NODES);
        }
        let usage = self.usage();
        // The pending jobs of each partition. A cluster without partitions counts as one.
        let mut pending = vec![Vec::new(); self.site.partitions.len().max(1)];
        for row in self.pending() {
            let names = values::items(row.record.get("Partition"));
            for index in names.iter().filter_map(|name| site::find(&self.site.partitions, name)) {
                pending[index].push(row);
            }
            if names.is_empty() {
                pending.iter_mut().for_each(|rows| rows.push(row));
            }
        }
        let has_one_user = is_one_user(self.queue.rows.iter());
        // Slurm reports Priority only behind a job that waits for something else.
        let lacks_first_job = !self.input.is_bundle()
            && !self.pending().any(|row| {
                let reason = row.record.get("Reason");
                ["Resources", "ReqNode", "Nodes", "Licenses"].iter().any(|word| reason.starts_with(word))
            });
        for (index, rows) in pending.iter().enumerate().filter(|(_, rows)| !rows.is_empty()) {
            let partition = self.site.partitions.get(index);
            let members: Vec<(&Node, Usage)> = match partition.and_then(|one| one.nodes.as_ref()) {
                Some(nodes) => nodes.iter().map(|id| (&self.nodes[id.index()], usage[id.index()])).collect(),
                None => self.nodes.iter().zip(usage.iter().copied()).collect(),
            };
            let count = |test: fn(Usage) -> bool| members.iter().filter(|(_, usage)| test(*usage)).count();
            let (listed, unlisted) = (count(|one| one.by_listed_job), count(|one| one.by_unlisted_job));
            let reports = |reason: &str| rows.iter().any(|row| row.record.get("Reason") == reason);
            let is_load_unknown = members.iter().any(|(node, _)| node.service == Service::Up)
                && members.iter().all(|(node, _)| node.load == Load::Unknown && node.used == [None; 3]);
            let may_be_busy = is_load_unknown && (reports("Resources") || reports("Priority"));
            let (kind, sentence, command) = match () {
                () if partition.is_some_and(|one| self.lacks_nodes(one, &members)) => (
                    GapKind::Incomplete,
                    "These files don't list all the nodes of the job's partition",
                    ALL_JOBS_AND_NODES,
                ),
                () if unlisted > 0 && (has_one_user || unlisted >= listed) => (
                    GapKind::Incomplete,
                    "The job's partition is running jobs that these files don't list",
                    ALL_JOBS,
                ),
                () if lacks_first_job
                    && reports("Priority")
                    && (unlisted > 0 || is_one_user(self.pending()))
                    || rows.iter().any(|row| row.record.has("OnlyInSprio")) =>
                {
                    (GapKind::Incomplete, "These files don't describe the jobs ahead of it", ALL_JOBS)
                }
                () if may_be_busy && listed < members.len() && (has_one_user || listed == 0) => (
                    GapKind::Incomplete,
                    "These files don't show what the nodes of the job's partition are running",
                    ALL_JOBS_AND_NODES,
                ),
                () if count(|one| one.without_any_limit) > 0 => {
                    (GapKind::Incomplete, "These files don't list the running jobs' time limits", ALL_JOBS)
                }
                () if count(|one| one.without_limit) > 0 => (
                    GapKind::Missing,
                    "These files don't list the running jobs' time limits, so the partition's limit is used",
                    ALL_JOBS,
                ),
                () => continue,
            };
            let affects = partition.map_or(Affects::All, |one| Affects::Partition(&one.name));
            assumptions.gap(kind, affects, sentence, command);
        }
    }

    fn pending(&self) -> impl Iterator<Item = &Row<'_>> {
        self.queue.rows.iter().filter(|row| row.state == State::Waiting)
    }

    fn usage(&self) -> Vec<Usage> {
        let mut all = vec![Usage::default(); self.nodes.len()];
        for Allocation { row, shares, .. } in self.allocations {
            let unlimited = row.filter(|row| row.limit.is_none() && !row.record.has("EndTime"));
            let without_any_limit = unlimited.is_some_and(|row| {
                let index = site::find(&self.site.partitions, row.record.get("Partition"));
                let partition = index.map(|index| &self.site.partitions[index]);
                let longest = partition.and_then(|one| one.max_time.or(one.default_time));
                longest.is_none_or(|limit| limit.as_micros() / 1_000_000 <= row.elapsed.unwrap_or(0))
            });
            for share in shares {
                let usage = &mut all[share.node];
                usage.by_listed_job |= row.is_some();
                usage.by_unlisted_job |= row.is_none();
                usage.without_limit |= unlimited.is_some();
                usage.without_any_limit |= without_any_limit;
            }
        }
        all
    }

    /// Whether the list of nodes was filtered, as by `sinfo -p` or `scontrol show node NAME`.
    fn lacks_nodes(&self, partition: &Partition, members: &[(&Node, Usage)]) -> bool {
        if self.is_configured {
            return false;
        }
        let seen = self.partitions.iter().find(|seen| seen.record.get("PartitionName") == &*partition.name);
        let total = seen.and_then(|seen| seen.record.count("TotalNodes").ok().flatten());
        let is_described = |node: &&Node| node.listed && !node.partitions.is_empty();
        match partition.nodes {
            None => self.nodes.iter().any(|node| is_described(&node)),
            Some(_) => {
                total > Some(members.len() as u64)
                    || members.iter().any(|(node, usage)| !node.listed && usage.by_listed_job)
            }
        }
    }
}
