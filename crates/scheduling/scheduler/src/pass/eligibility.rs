//! Checks dependencies, holds, limits and reservations.

use switchyard_model::{Dependency, DependencyKind, JobId, NodeId, Resources};

use crate::Cluster;
use crate::cluster::{Met, Pending, Rules};
use crate::limits::{Excess, Holder, LimitScope, Measure, Used};
use crate::pass::Pass;
use crate::pass::explain::PassOutcome;
use crate::pass::free_capacity::{Demand, FreeCapacity, parts_if_empty};
use crate::pass::gates::least_usage;
use crate::shape_memo::ShapeMemo;

/// Why a job is ineligible to start, regardless of free capacity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ineligible {
    UnknownPartition,
    PartitionDown,
    PartitionTime,
    /// The job needs at least this many nodes, more than its partition allows.
    PartitionNodes {
        nodes: u32,
    },
    /// A QOS or association limit that the job exceeds, alone or together with running jobs.
    Limit {
        holder: Holder,
        scope: LimitScope,
        excess: Excess,
    },
    /// The license request at index `ask` exceeds what the site has.
    TooManyLicenses {
        ask: usize,
    },
    /// A dependency isn't satisfied yet, or never can be.
    Dependency {
        job: JobId,
        kind: DependencyKind,
        never: bool,
    },
    Begin,
    /// The job's array already has the maximum number of running tasks.
    Throttle {
        running: u32,
    },
    /// The requested advance reservation doesn't exist or has ended.
    ReservationGone,
    ReservationDenied,
    /// The job's time limit is longer than its advance reservation.
    ReservationTooShort,
    /// The job's time limit is longer than the time left in its advance reservation.
    ReservationClosing,
    ReservationAhead,
    /// The advance reservation at this index holds nodes that the job needs.
    Reserved {
        reservation: usize,
    },
}

impl Pass<'_> {
    /// Whether [`Pass::ineligibility`] may change its answer although neither the job nor the nodes in service do.
    pub(crate) fn eligibility_varies(&self, job: &Pending) -> bool {
        let varies = |rules: &Rules| {
            rules.after || rules.array.is_some() || rules.reservation.is_some() || !rules.caps.is_empty()
        };
        job.not_before > self.now || job.rules.as_deref().is_some_and(varies)
    }

    /// Why a job couldn't start now even if other jobs ended. Like [`Pass::ineligibility`], but also
    /// considers advance reservations on the nodes it needs.
    pub(crate) fn ineligibility_with_reservations(&mut self, job: &Pending) -> Option<PassOutcome> {
        self.ineligibility(job).or_else(|| {
            let reservation = kept_from(self.cluster, self.room, job, &mut self.unreserved)?;
            Some(PassOutcome::Held(Ineligible::Reserved { reservation }))
        })
    }

    /// Whether [`Pass::ineligibility_with_reservations`] has an answer.
    pub(crate) fn is_ineligible_or_kept_out(&mut self, job: &Pending) -> bool {
        let is_out = self.ineligibility(job).is_some()
            || is_kept_out(self.cluster, self.room, job, &mut self.unreserved);
        debug_assert_eq!(is_out, self.ineligibility_with_reservations(job).is_some());
        is_out
    }

    /// Why a job gets no planned start, such as a dependency, a limit or unavailable nodes. Such a job blocks no other job.
    pub(crate) fn ineligibility(&mut self, job: &Pending) -> Option<PassOutcome> {
        if !job.request.fits_fleet() {
            return Some(PassOutcome::NeverFits);
        }
        let held = match &job.rules {
            Some(rules) => self.held(job, rules),
            None => (job.not_before > self.now).then_some(Ineligible::Begin),
        };
        held.map(PassOutcome::Held).or_else(|| self.lacks_nodes(job)).or_else(|| {
            (!self.room.topology.fits_when_idle(self.cluster, job)).then_some(PassOutcome::NoSuitableTopology)
        })
    }

    fn held(&self, job: &Pending, rules: &Rules) -> Option<Ineligible> {
        if rules.never.is_some() {
            return rules.never;
        }
        if rules.down {
            return Some(Ineligible::PartitionDown);
        }
        if rules.after
            && let Some(hold) = self.has_to_wait(job)
        {
            return Some(hold);
        }
        if job.not_before > self.now {
            return Some(Ineligible::Begin);
        }
        if let Some(task) = rules.array {
            let running = self.cluster.held().tasks(task.array) + self.taken.tasks(task.array);
            if running >= task.throttle {
                return Some(Ineligible::Throttle { running });
            }
        }
        if let Some(hold) = self.outside_its_reservation(job, rules) {
            return Some(hold);
        }
        self.exceeds(rules, &least_usage(job))
    }

    /// The first unmet dependency, preferring one that can never be met.
    fn has_to_wait(&self, job: &Pending) -> Option<Ineligible> {
        let after = &job.spec.terms.after;
        let find = |met| after.iter().find(|dependency| self.cluster.met(dependency) == met);
        let hold =
            |&Dependency { job, kind }: &Dependency, never| Ineligible::Dependency { job, kind, never };
        let never = find(Met::Never).map(|dependency| hold(dependency, true));
        never.or_else(|| find(Met::NotYet).map(|dependency| hold(dependency, false)))
    }

    fn outside_its_reservation(&self, job: &Pending, rules: &Rules) -> Option<Ineligible> {
        let reservation = self.cluster.kept().get(rules.reservation?)?;
        if self.now < reservation.start {
            Some(Ineligible::ReservationAhead)
        } else if self.now >= reservation.deadline {
            Some(Ineligible::ReservationGone)
        } else {
            (self.now + job.time_left() > reservation.deadline).then_some(Ineligible::ReservationClosing)
        }
    }

    /// The limit that the request would exceed, alone or together with running jobs.
    pub(crate) fn exceeds(&self, rules: &Rules, asked: &Used<'_>) -> Option<Ineligible> {
        rules.caps.iter().find_map(|cap| {
            let excess = self.taken.exceeded(self.cluster, self.now, cap, asked)?;
            Some(Ineligible::Limit { holder: cap.holder, scope: cap.scope, excess })
        })
    }

    /// Restricts the per-node `cap` to the nodes that already count toward the job's limits on distinct nodes. `None`
    /// if the job has no such limit.
    pub(crate) fn counted_nodes(&self, rules: &Rules, cap: Option<&[Resources]>) -> Option<Vec<Resources>> {
        let limits =
            rules.caps.iter().filter(|one| one.measure == Measure::DistinctNodes && one.most.is_some());
        let sums = limits.filter_map(|one| one.sum);
        sums.clone().next()?;
        let is_counted = |node| {
            sums.clone().all(|sum| self.cluster.held().counts(sum, node) || self.taken.counts(sum, node))
        };
        let allowed = (0..).map(NodeId).zip(self.room.nodes()).map(|(node, state)| match cap {
            _ if !is_counted(node) => Resources::default(),
            Some(cap) => cap.get(node.index()).copied().unwrap_or_default(),
            None => state.free,
        });
        Some(allowed.collect())
    }

    /// Returns `NodesUnavailable` if the job wouldn't fit on the nodes in service even if they were idle.
    fn lacks_nodes(&mut self, job: &Pending) -> Option<PassOutcome> {
        let cluster = self.cluster;
        if cluster.is_whole() {
            return None;
        }
        let key = (job.request.shape, job.machines.id, job.wants_one_domain());
        let parts = self.in_service.get(&key, || parts_if_empty(cluster, job, |_| true));
        (parts < u64::from(job.request.parts())).then_some(PassOutcome::NodesUnavailable)
    }
}

/// The first advance reservation in the job's way, if the remaining nodes couldn't hold it even when idle.
pub(crate) fn kept_from(
    cluster: &Cluster,
    room: &FreeCapacity,
    job: &Pending,
    known: &mut ShapeMemo<u64, Demand>,
) -> Option<usize> {
    is_kept_out(cluster, room, job, known).then(|| room.reservations_in_the_way(job).min())?
}

fn is_kept_out(
    cluster: &Cluster,
    room: &FreeCapacity,
    job: &Pending,
    known: &mut ShapeMemo<u64, Demand>,
) -> bool {
    let count = || parts_if_empty(cluster, job, |node| !room.is_kept_from(job, node));
    room.is_too_long(job)
        || room.reservations_in_the_way(job).next().is_some()
            && known.get(&room.demand(job), count) < u64::from(job.request.parts())
}
