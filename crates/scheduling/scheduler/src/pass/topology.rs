//! What a pass knows of the topology: the layout, which jobs it can hold at all, and how long jobs wait for `--switches`.
//!
//! # Jobs that don't fit
//!
//! `sbatch` rejects a job whose node count is not a multiple of its segment size, or that would not fit even on the
//! idle cluster. In a replay, such a job never starts and doesn't block other jobs.
//!
//! Reservations and predicted starts follow the topology, so a pending job reserves nodes in a block that will
//! hold it. Preemption continues until the topology has room, not just until enough nodes are free. A job that
//! can't fit until nodes return to service doesn't block other jobs.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Placement, Shape, SimDuration, SimTime};

use super::Pass;
use super::bookings::Bookings;
use super::free_capacity::FreeCapacity;
use crate::cluster::{Pending, Segments};
use crate::place::{Layout, Need, idle_offers, offers};
use crate::{Cluster, PlacementRule, PlanOn, Policy, TopologyProblem, shortcuts};

/// A cache key that is equal for jobs that the topology treats alike: whether the job requests tasks, its node or task
/// count, the CPUs, GPUs and memory of each, its node set, its segments, its node limit, and its topology.
type Kind = (bool, u32, (u32, u32, u64), u32, Segments, Option<u32>, Option<usize>);

/// The topology as one scheduler sees it.
#[derive(Clone, Debug, Default)]
pub(crate) struct TopologyState {
    /// The cluster's blocks or switches, or `None` if the placement rule uses no topology plugin.
    layout: Option<Arc<Layout>>,
    /// Whether the discipline's own backfill planner respects the topology. Other disciplines have to plan on [`Bookings`].
    is_planned_for: bool,
    max_switch_wait: SimDuration,
    /// Whether a kind of job fits on the nodes in service when they are idle.
    fits_when_idle: BTreeMap<Kind, bool>,
}

impl TopologyState {
    pub(crate) fn new(policy: &Policy) -> Self {
        TopologyState {
            is_planned_for: policy
                .discipline
                .slurm_params()
                .is_some_and(|all| all.plan_on == PlanOn::WillRun),
            max_switch_wait: policy.max_switch_wait(),
            ..TopologyState::default()
        }
    }

    pub(super) fn rebuild(&mut self, rule: PlacementRule, cluster: &Cluster) {
        let layout = |topology| Arc::new(Layout::new(&topology, cluster));
        self.layout = rule.topology(cluster.fleet()).map(layout);
        self.service_changed();
    }

    /// Clears the cache of which jobs fit. Call it when nodes or GPUs go out of service or return.
    pub(crate) fn service_changed(&mut self) {
        self.fits_when_idle.clear();
    }

    pub(crate) const fn layout(&self) -> Option<&Arc<Layout>> {
        self.layout.as_ref()
    }

    /// The topology of a job's partition.
    fn layout_of(&self, job: &Pending) -> Option<&Layout> {
        Some(self.layout.as_ref()?.of(job))
    }

    /// The index of the job's topology, or `None` for the default one.
    pub(super) fn index_of(&self, job: &Pending) -> Option<usize> {
        self.layout.as_ref()?.index_of(job)
    }

    /// The job's topology, if that topology can keep the job pending even when enough nodes are free.
    pub(crate) fn restricting(&self, job: &Pending) -> Option<&Layout> {
        self.layout_of(job).filter(|layout| layout.restricts() && !job.wants_one_domain())
    }

    /// Whether the topology and the jobs' options can be honored only by planning on [`Bookings`].
    pub(super) fn needs_bookings(&self, cluster: &Cluster) -> bool {
        self.layout.as_ref().is_some_and(|layout| {
            let seen = cluster.options_seen();
            layout.all().any(Layout::restricts) && !self.is_planned_for
                || seen.exclusivity.topology
                || self.has_switch_waits(cluster)
        })
    }

    fn has_switch_waits(&self, cluster: &Cluster) -> bool {
        cluster.options_seen().switches
            && self.layout.as_ref().is_some_and(|layout| layout.all().any(|layout| layout.blocks().is_none()))
    }

    /// Whether the topology could hold the job if all running jobs ended.
    pub(super) fn fits_when_idle(&mut self, cluster: &Cluster, job: &Pending) -> bool {
        if job.request.parts() <= 1 || self.restricting(job).is_none() {
            return true;
        }
        let (parts, each) = job.request.shape.parts();
        let is_tasks = matches!(job.request.shape, Shape::Tasks { .. });
        let each = (each.cpus, each.gpus, each.memory_mib);
        let segments = job.options().segments;
        let kind = (is_tasks, parts, each, job.machines.id, segments, job.max_nodes(), self.index_of(job));
        let Some(layout) = self.layout.as_ref().map(|layout| layout.of(job)) else { return true };
        if !shortcuts::are_on() {
            self.fits_when_idle.clear();
        }
        *self.fits_when_idle.entry(kind).or_insert_with(|| {
            layout.refusal(cluster, job).is_none()
                && !layout.is_in_the_way(&Need::of(job), &idle_offers(cluster, job, true))
        })
    }

    /// The job's `--switches` count, and the time at which it stops waiting for so few leaf switches.
    pub(super) fn switch_limit(&self, job: &Pending) -> Option<(u32, SimTime)> {
        let (most, wait) = job.options().switches?;
        self.layout_of(job).filter(|layout| layout.blocks().is_none())?;
        Some((most, job.eligible() + wait.unwrap_or(SimDuration::MAX).min(self.max_switch_wait)))
    }

    /// Whether a job that starts `at` accepts the leaf switches of this placement.
    pub(crate) fn accepts(&self, job: &Pending, placement: &Placement, at: SimTime) -> bool {
        let limit = self.switch_limit(job).filter(|(_, until)| at < *until);
        limit
            .zip(self.layout_of(job))
            .is_none_or(|((most, _), layout)| layout.span(placement.nodes()) <= most)
    }

    /// The first moment after `now` at which a pending job stops waiting for its `--switches`.
    pub(crate) fn next_switch_timeout(&self, cluster: &Cluster, now: SimTime) -> Option<SimTime> {
        if !self.has_switch_waits(cluster) {
            return None;
        }
        cluster.pending().filter_map(|job| Some(self.switch_limit(job)?.1)).filter(|until| *until > now).min()
    }
}

impl FreeCapacity {
    /// Why the topology could not hold a job even if all running jobs ended.
    pub(super) fn lasting_topology_problem(
        &self,
        cluster: &Cluster,
        job: &Pending,
    ) -> Option<TopologyProblem> {
        let layout = self.topology.restricting(job)?;
        layout
            .refusal(cluster, job)
            .or_else(|| layout.fragmentation(job, &idle_offers(cluster, job, true), true))
    }

    /// Why the topology keeps a job from starting now, even though enough nodes are free.
    pub(super) fn topology_problem(&self, job: &Pending, now: SimTime) -> Option<TopologyProblem> {
        let layout = self.topology.layout_of(job)?;
        let limit = self.topology.switch_limit(job).filter(|(_, until)| now < *until);
        if limit.is_none() && self.topology.restricting(job).is_none()
            || !self.free().covers(&job.request.total)
        {
            return None;
        }
        let offers = offers(job, self.nodes().len(), |node| Some(self.usable_by(job, node)?.0));
        layout.fragmentation(job, &offers, false).or_else(|| {
            let (most, until) = limit?;
            let chosen = layout.choose(&Need::of(job), &offers)?;
            let nodes = chosen.iter().filter_map(|(index, _)| Some(offers.get(*index)?.node));
            let needed = layout.span(nodes);
            (needed > most).then_some(TopologyProblem::TooManySwitches { most, needed, until })
        })
    }
}

impl Pass<'_> {
    /// Runs `work`, with temporary `Bookings` if the topology restricts placements. Preemption and start time forecasts
    /// need them to respect the topology.
    pub(crate) fn with_topology(&mut self, work: impl FnOnce(&mut Self)) {
        if self.room.bookings.is_some()
            || self.room.topology.layout().is_none_or(|layout| !layout.all().any(Layout::restricts))
        {
            return work(self);
        }
        self.room.bookings =
            Some(Box::new(Bookings::of_running(self.cluster, self.room.topology.layout(), self.now)));
        for (job, start) in &self.starts {
            self.room.book(job, &start.placement, self.now, false);
        }
        work(self);
        self.room.bookings = None;
    }
}
