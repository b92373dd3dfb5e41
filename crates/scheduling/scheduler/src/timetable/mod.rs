//! The planned allocations over time, and the search for another job's earliest slot.
//!
//! If every pending job can use any free units, totals are exact: intervals that never exceed the cluster's
//! capacity always fit on it. If some job needs specific resources (whole nodes, several GPUs on one node, or
//! a partition's nodes), totals aren't enough, and each slot names its nodes.
//!
//! Licenses are planned too, and the nodes of advance reservations are closed to other jobs.

mod by_node;
mod search;

use std::ops::Range;

use switchyard_model::{NodeId, Placement, Resources, Shape, SimDuration, SimTime};

use crate::consumables::LicenseNeed;
use crate::profile::Profile;
use crate::{Cluster, Pending, Running};

pub(crate) use by_node::ByNode;

/// An overdue job is expected to end after this much more time.
const ANY_MOMENT: SimDuration = SimDuration::from_secs(1);

/// A planned start time and allocation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Slot {
    /// The planned start time.
    pub(crate) at: SimTime,
    /// The resources planned on each node, in node order. Empty if the timetable only tracks cluster totals.
    pub(crate) on: Vec<(NodeId, Resources)>,
}

/// A search for a job's slot.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SlotRequest<'a> {
    pub(crate) job: &'a Pending,
    /// The earliest allowed start.
    pub(crate) from: SimTime,
    /// The start must be earlier than this.
    pub(crate) before: SimTime,
}

/// The resources and licenses that a job reserves in the timetable.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Claim<'a> {
    /// The job's total resources. Reserving ignores this if the timetable tracks individual nodes.
    pub(crate) total: &'a Resources,
    /// The resources that the job holds on each node.
    pub(crate) on: &'a [(NodeId, Resources)],
    pub(crate) licenses: &'a [LicenseNeed],
}

/// A job's planned duration: its time limit, but at least one microsecond so that it occupies its slot.
pub(crate) fn planned_length(limit: SimDuration) -> SimDuration {
    limit.max(SimDuration::from_micros(1))
}

/// When a job that is running is expected to end, as seen from `now`.
pub(crate) fn planned_end(expected: SimTime, now: SimTime) -> SimTime {
    if expected > now { expected } else { now + ANY_MOMENT }
}

/// Whether cluster totals alone decide if `job` fits. That is so if each of its tasks or nodes needs just one CPU or
/// GPU, and can run anywhere.
pub(crate) fn needs_only_total_capacity(job: &Pending, cluster: &Cluster) -> bool {
    let units = match job.request.shape {
        Shape::Tasks { per_task, .. } => is_unit(&per_task),
        // If each node has only one unit, nodes are interchangeable units.
        Shape::Nodes { per_node, .. } => {
            is_unit(&per_node) && job.machines.kinds.iter().all(|(node, _)| node.times(&per_node) <= 1)
        }
    };
    let rules = job.rules.as_ref();
    let anywhere =
        rules.is_none_or(|rules| !rules.exclusive && !rules.one_domain && rules.max_nodes.is_none());
    units && anywhere && job.machines.only.is_none() && cluster.kept().is_empty()
}

/// Whether the request is exactly one CPU or exactly one GPU.
const fn is_unit(each: &Resources) -> bool {
    matches!((each.cpus, each.gpus, each.memory_mib), (1, 0, 0) | (0, 1, 0))
}

/// The resource amounts of a placement on each node, without GPU indexes.
pub(crate) fn amounts(placement: &Placement) -> Vec<(NodeId, Resources)> {
    placement.0.iter().map(|share| (share.node, share.resources())).collect()
}

/// Free capacity over time, after subtracting running jobs and backfill reservations.
#[derive(Clone, Debug, Default)]
pub(crate) struct Timetable {
    /// Total capacity of the nodes in service.
    sums: Profile,
    /// Per-node capacity, if reservations are for specific nodes.
    nodes: Option<ByNode>,
    /// The licenses of each kind, indexed like the site's list.
    licenses: Vec<Profile<u32>>,
    /// A reused buffer.
    scratch: Profile,
}

impl Timetable {
    /// Builds a timetable with only the running jobs, assuming that each runs until its time limit.
    pub(crate) fn of_running(cluster: &Cluster, by_node: bool, now: SimTime) -> Timetable {
        let licenses = cluster.licenses();
        let kinds = 0..cluster.site().licences.len();
        let mut table = Timetable {
            sums: Profile::new(now, cluster.free()),
            scratch: Profile::default(),
            nodes: by_node.then(|| ByNode::new(cluster, now)),
            licenses: kinds.map(|kind| Profile::new(now, licenses.of(kind))).collect(),
        };
        for job in cluster.running() {
            let until = planned_end(job.expected_end, now);
            table.sums.release(until, SimTime::MAX, &in_service(cluster, job));
            for need in job.licenses() {
                if let Some(kind) = table.licenses.get_mut(need.kind) {
                    kind.release(until, SimTime::MAX, &need.count);
                }
            }
            if let Some(nodes) = &mut table.nodes {
                nodes.release(until, SimTime::MAX, &amounts(&job.placement));
            }
        }
        table
    }

    pub(crate) const fn is_by_node(&self) -> bool {
        self.nodes.is_some()
    }

    pub(crate) const fn sums(&self) -> &Profile {
        &self.sums
    }

    /// The per-node profiles, if reservations are for specific nodes.
    pub(crate) const fn nodes(&self) -> Option<&ByNode> {
        self.nodes.as_ref()
    }

    /// The earliest slot that satisfies the request.
    pub(crate) fn earliest(&self, slot_request: &SlotRequest<'_>) -> Option<Slot> {
        let job = slot_request.job;
        let length = planned_length(job.spec.limit);
        let mut from = slot_request.from;
        loop {
            let claim = Claim { total: &job.request.total, on: &[], licenses: job.licenses() };
            let at = self.earliest_in_sum(&claim, length, from, slot_request.before, SimTime::MAX)?;
            let Some(nodes) = &self.nodes else { return Some(Slot { at, on: Vec::new() }) };
            let slot = nodes.earliest(&self.sums, &SlotRequest { from: at, ..*slot_request })?;
            from = self.earliest_licenses(job.licenses(), length, slot.at, SimTime::MAX)?;
            if from == slot.at {
                return Some(slot);
            }
        }
    }

    /// An allocation for `job` that starts exactly at `at`, if the job fits then.
    pub(crate) fn slot_at(&self, job: &Pending, at: SimTime) -> Option<Slot> {
        let before = SimTime::from_micros(at.as_micros().saturating_add(1));
        self.earliest(&SlotRequest { job, from: at, before })
    }

    /// The earliest time with enough total capacity and licenses, which is a lower bound for any slot.
    ///
    /// `own` is the start of the job's existing reservation, or `SimTime::MAX`. Capacity isn't checked after that,
    /// since the job already holds it.
    pub(crate) fn earliest_in_sum(
        &self,
        claim: &Claim<'_>,
        length: SimDuration,
        mut from: SimTime,
        before: SimTime,
        own: SimTime,
    ) -> Option<SimTime> {
        loop {
            let at = self.sums.earliest(claim.total, length, from, before, own)?;
            from = self.earliest_licenses(claim.licenses, length, at, own)?;
            if from == at {
                return Some(at);
            }
        }
    }

    fn earliest_licenses(
        &self,
        needs: &[LicenseNeed],
        length: SimDuration,
        from: SimTime,
        own: SimTime,
    ) -> Option<SimTime> {
        let mut at = from;
        loop {
            let before = at;
            for need in needs {
                let kind = self.licenses.get(need.kind)?;
                at = kind.earliest(&need.count, length, at, SimTime::MAX, own)?;
            }
            if at == before {
                return Some(at);
            }
        }
    }

    /// Reserves `claim` during [from, until).
    pub(crate) fn take(&mut self, from: SimTime, until: SimTime, claim: &Claim<'_>) {
        match &mut self.nodes {
            Some(nodes) => {
                nodes.reserve(from, until, claim.on);
                self.sums.reserve(from, until, &sum(claim.on));
            }
            None => self.sums.reserve(from, until, claim.total),
        }
        for need in claim.licenses {
            if let Some(kind) = self.licenses.get_mut(need.kind) {
                kind.reserve(from, until, &need.count);
            }
        }
    }

    /// Releases `claim` during [from, until).
    pub(crate) fn give(&mut self, from: SimTime, until: SimTime, claim: &Claim<'_>) {
        match &mut self.nodes {
            Some(nodes) => {
                nodes.release(from, until, claim.on);
                self.sums.release(from, until, &sum(claim.on));
            }
            None => self.sums.release(from, until, claim.total),
        }
        for need in claim.licenses {
            if let Some(kind) = self.licenses.get_mut(need.kind) {
                kind.release(from, until, &need.count);
            }
        }
    }

    /// Moves a reservation from `old` to the earlier time `new`. Step indexes refer to the totals, as in
    /// [`Profile::move_up`].
    pub(crate) fn move_up(
        &mut self,
        (old, new): (SimTime, SimTime),
        near: usize,
        length: SimDuration,
        claim: &Claim<'_>,
    ) -> Range<usize> {
        if self.nodes.is_none() && claim.licenses.is_empty() {
            return self.sums.move_up((old, new), near, length, claim.total, &mut self.scratch);
        }
        self.give(old, old + length, claim);
        self.take(new, new + length, claim);
        self.sums.places(old.max(new + length), old + length)
    }

    /// Drops everything before `now`.
    pub(crate) fn forget_before(&mut self, now: SimTime) {
        self.sums.forget_before(now);
        self.nodes.iter_mut().for_each(|nodes| nodes.forget_before(now));
        self.licenses.iter_mut().for_each(|kind| kind.forget_before(now));
    }
}

fn sum(on: &[(NodeId, Resources)]) -> Resources {
    on.iter().fold(Resources::default(), |sum, (_, amount)| sum.plus(amount))
}

/// What a running job holds on nodes in service.
#[inline]
pub(crate) fn in_service(cluster: &Cluster, job: &Running) -> Resources {
    if cluster.unavailable() == 0 {
        return job.held();
    }
    let up = job.placement.0.iter().filter(|share| cluster.is_available(share.node));
    up.fold(Resources::default(), |sum, share| sum.plus(&share.resources()))
}
