//! What backfilled jobs that run beyond the shadow time must leave for the blocked first job.

use switchyard_model::{NodeId, Placement, Resources, SimTime};

use super::aggregate::{EasyAggregate, without_memory};
use super::count::EasyCount;
use super::earliest_start::{EarliestStart, ReservedLicenses};
use super::machine::NodeReservation;
use crate::Pending;
use crate::consumables::{Consumables, LicenseNeed};
use crate::pass::Pass;
use crate::pass::free_capacity::FreeCapacity;
use crate::queue::Discipline;
use crate::releases::Releases;

/// The shadow time of one blocked job, and what must be free for it then.
#[derive(Clone, Debug)]
pub(crate) struct BackfillConstraint {
    variant: Variant,
    /// The licenses that the blocked job needs.
    needs: Vec<LicenseNeed>,
    extra: Consumables,
    /// When the blocked job ends if it starts at its shadow time.
    until: SimTime,
}

#[derive(Clone, Debug)]
enum Variant {
    Count(EasyCount),
    Machine(NodeReservation),
    Aggregate(EasyAggregate),
}

impl BackfillConstraint {
    /// Creates the constraint that protects the blocked job `head`. `None` if backfill is off, or if the job won't fit
    /// even after the running jobs end. `license_reservations` belong to blocked jobs earlier in the queue.
    pub(crate) fn for_head(
        pass: &Pass<'_>,
        head: &Pending,
        license_reservations: &[ReservedLicenses],
    ) -> Option<BackfillConstraint> {
        let (request, room, now) = (&head.request, &*pass.room, pass.now);
        let variant = match pass.policy.discipline {
            Discipline::Strict => return None,
            Discipline::EasyCount if head.is_unrestricted() => {
                EasyCount::for_head(request, room, &Releases::of(pass), now).map(Variant::Count)
            }
            Discipline::EasyAggregate if head.is_unrestricted() => {
                EasyAggregate::for_head(request, room, &Releases::of(pass), now).map(Variant::Aggregate)
            }
            _ => return BackfillConstraint::on_own_nodes(pass, head, license_reservations),
        };
        // Sums over all nodes are enough unless the head could run into an advance reservation.
        let by_sums = variant.map(|variant| BackfillConstraint::new(variant, head, Consumables::default()));
        if room.has_reservation_before(by_sums.as_ref().map_or(SimTime::MAX, |constraint| constraint.until)) {
            return BackfillConstraint::on_own_nodes(pass, head, license_reservations);
        }
        by_sums
    }

    /// Creates the constraint for a blocked job that is limited to some nodes, needs licenses, or reserves specific nodes.
    fn on_own_nodes(
        pass: &Pass<'_>,
        head: &Pending,
        license_reservations: &[ReservedLicenses],
    ) -> Option<BackfillConstraint> {
        let request = &head.request;
        let has_node_limit = head.max_nodes().is_some();
        let on_nodes = head.is_exclusive() || head.wants_one_domain() || has_node_limit;
        let earliest = |by_sum| EarliestStart::find(pass, head, by_sum, license_reservations);
        let (variant, earliest_start) = match pass.policy.discipline {
            Discipline::EasyCount if !on_nodes => {
                let earliest_start = earliest(Some(request.total))?;
                (Variant::Count(EasyCount::for_head_at(request, &earliest_start)), earliest_start)
            }
            Discipline::EasyAggregate if !on_nodes => {
                let earliest_start = earliest(Some(without_memory(request.total)))?;
                (Variant::Aggregate(EasyAggregate::for_head_at(head, &earliest_start)), earliest_start)
            }
            _ => {
                let earliest_start = earliest(None)?;
                (Variant::Machine(NodeReservation::for_head(&earliest_start)?), earliest_start)
            }
        };
        let mut extra = earliest_start.licenses;
        extra.take(head.licenses());
        license_reservations
            .iter()
            .filter(|reserved_licenses| reserved_licenses.until > earliest_start.at)
            .for_each(|reserved_licenses| extra.take(&reserved_licenses.needs));
        Some(BackfillConstraint::new(variant, head, extra))
    }

    fn new(variant: Variant, head: &Pending, extra: Consumables) -> BackfillConstraint {
        let constraint =
            BackfillConstraint { variant, needs: head.licenses().to_vec(), extra, until: SimTime::ZERO };
        BackfillConstraint { until: constraint.shadow() + head.spec.limit, ..constraint }
    }

    /// The licenses reserved for the blocked job.
    pub(crate) fn reserved_licenses(&self) -> ReservedLicenses {
        ReservedLicenses { needs: self.needs.clone(), until: self.until }
    }

    /// Whether specific nodes are reserved for the blocked job.
    pub(crate) const fn is_on_nodes(&self) -> bool {
        matches!(self.variant, Variant::Machine(_))
    }

    /// Whether [`allows`](Self::allows) can refuse one placement of the job and accept another. That can't be so if the
    /// reservation names nodes, because the job is then placed around them.
    pub(crate) fn depends_on_choice_of_nodes(&self, job: &Pending) -> bool {
        !self.is_on_nodes() && (job.is_exclusive() || self.spare(&Resources::default()).is_none())
    }

    /// The resources reserved on each node, if the reservation names nodes.
    pub(crate) fn reserved(&self) -> Option<Vec<(NodeId, Resources)>> {
        match &self.variant {
            Variant::Machine(constraint) => Some(constraint.reserved.clone()),
            Variant::Count(_) | Variant::Aggregate(_) => None,
        }
    }

    /// The shadow time: the earliest time at which the blocked job can start.
    pub(crate) const fn shadow(&self) -> SimTime {
        match &self.variant {
            Variant::Count(constraint) => constraint.shadow,
            Variant::Machine(constraint) => constraint.shadow,
            Variant::Aggregate(constraint) => constraint.shadow,
        }
    }

    /// How much of `free` a job that runs past the shadow time may use. `None` if cluster totals don't decide
    /// that.
    pub(crate) fn spare(&self, free: &Resources) -> Option<Resources> {
        match &self.variant {
            Variant::Count(constraint) => constraint.spare(),
            Variant::Machine(_) => None,
            Variant::Aggregate(constraint) => constraint.spare(free),
        }
    }

    /// What a job that runs past the shadow time may use of each node, if the reservation names nodes.
    pub(crate) fn cap(&self, job: &Pending, room: &FreeCapacity) -> Option<Vec<Resources>> {
        match &self.variant {
            Variant::Count(_) | Variant::Aggregate(_) => None,
            Variant::Machine(constraint) => Some(constraint.cap(job, room)),
        }
    }

    /// Whether a job that runs past the shadow time may have this placement.
    pub(crate) fn allows(&self, job: &Pending, placement: &Placement, room: &FreeCapacity) -> bool {
        let room_left = match &self.variant {
            Variant::Count(constraint) => constraint.allows(placement),
            Variant::Machine(constraint) => constraint.allows(placement),
            Variant::Aggregate(constraint) => constraint.allows(placement, room),
        };
        room_left && self.licenses_of(job).all(|need| need.count <= self.extra.of(need.kind))
    }

    /// Records the start of a job that runs past the shadow time.
    pub(crate) fn take(&mut self, job: &Pending, placement: &Placement) {
        match &mut self.variant {
            Variant::Count(constraint) => constraint.take(placement),
            Variant::Machine(constraint) => constraint.take(placement),
            Variant::Aggregate(_) => {}
        }
        let taken: Vec<LicenseNeed> = self.licenses_of(job).collect();
        self.extra.take(&taken);
    }

    /// The job's requests for licenses that the blocked first job also needs.
    fn licenses_of(&self, job: &Pending) -> impl Iterator<Item = LicenseNeed> {
        let of_head = |need: &LicenseNeed| self.needs.iter().any(|other| other.kind == need.kind);
        job.licenses().iter().copied().filter(of_head)
    }
}
