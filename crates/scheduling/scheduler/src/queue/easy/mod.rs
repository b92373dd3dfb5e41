//! FCFS and EASY backfill (Lifka 1995).
//!
//! 1. Start jobs in queue order until one doesn't fit. That job is the *head*. FCFS stops here.
//! 2. Give the head a reservation at its *shadow time*, which is when it fits if all running jobs use their whole time limits.
//! 3. Go through the rest of the queue, and *backfill* each job that fits now and can't delay that reservation. Such a job
//!    either ends by the shadow time, or only uses what the head leaves free then.
//!
//! For example, a job holds three of four nodes until 10:00, and the head needs all four, so its shadow time is 10:00. At 9:00,
//! a one-node job is backfilled if its time limit is at most an hour. If the head needed only three nodes, that job could run
//! for any time.
//!
//! Jobs that can't compete for the same nodes have separate heads. The [parent module](super) says which jobs block others.
//! `constraint.rs` has the variants of the reservation, and `shortcuts.rs` walks the queue, skipping what can't start.

mod aggregate;
mod constraint;
mod count;
pub(super) mod earliest_start;
mod machine;
mod shortcuts;

use std::sync::Arc;

use switchyard_model::{JobId, Placement, SimTime};

use self::constraint::BackfillConstraint;
use self::earliest_start::ReservedLicenses;
use super::reserve::add_holders_of_licenses;
use super::{Discipline, reservation};
use crate::pass::Pass;
use crate::pass::explain::PassOutcome;
use crate::pass::free_capacity::Demand;
use crate::pass::ranking::Key;
use crate::releases::Releases;
use crate::{Machines, Pending, Reservation};

/// A job that has to wait.
#[derive(Clone, Debug)]
struct Waiter {
    key: Key,
    machines: Arc<Machines>,
    /// The index of the advance reservation that the job requests.
    advance_reservation: Option<usize>,
}

impl Waiter {
    fn new(key: Key, job: &Pending) -> Waiter {
        Waiter { key, machines: Arc::clone(&job.machines), advance_reservation: job.reservation() }
    }

    /// Whether `job` competes for this job's nodes. Jobs in different advance reservations never do.
    fn competes_with(&self, job: &Pending) -> bool {
        self.advance_reservation == job.reservation() && self.machines.meets(&job.machines)
    }

    fn waits_for_the_same_as(&self, other: &Waiter) -> bool {
        self.advance_reservation == other.advance_reservation && self.machines.id == other.machines.id
    }
}

/// The first pending job in the queue for its set of nodes.
#[derive(Clone, Debug)]
struct Head {
    waiter: Waiter,
    /// The capacity that backfilled jobs must leave for this job, or `None` if it has no reservation.
    constraint: Option<BackfillConstraint>,
}

/// The heads of the current pass, with their reservations. All of it is a cache that any pass can recompute.
#[derive(Clone, Debug, Default)]
pub(crate) struct EasyBackfill {
    /// The first blocked job for each set of nodes, in queue order. There is at most one if all jobs may use the same nodes.
    heads: Vec<Head>,
    /// The first pending job for each combination of node set and advance reservation that isn't represented in `heads`.
    others: Vec<Waiter>,
    /// Whether a job that was refused may get other nodes in the next pass, and be allowed to start on them.
    unsettled: bool,
    /// Whether a job would have delayed a head on the nodes that were chosen for it, but might not on others.
    has_refused_nodes: bool,
    /// The requests that would delay a reservation. They are forgotten when a job starts or becomes a head.
    rejections: Vec<(Demand, PassOutcome)>,
}

impl EasyBackfill {
    /// Starts an eligible job if that delays no head. Otherwise, it stays pending, and becomes a head if no earlier pending
    /// job competes for its nodes.
    fn consider_job<'p>(&mut self, key: Key, job: &'p Pending, pass: &mut Pass<'p>) {
        let before = self.heads.iter().map(|head| &head.waiter).chain(&self.others);
        let first_competitor =
            before.filter(|waiter| waiter.competes_with(job)).map(|waiter| waiter.key).min();
        let is_backfill = first_competitor.is_some();
        if let Some(head) = first_competitor
            && pass.policy.discipline == Discipline::Strict
        {
            self.wait_behind(key, job);
            return pass.note(job, PassOutcome::BehindHead { head: head.job });
        }
        match self.find_placement_cached(job, pass) {
            Ok(placement) => {
                self.update_constraints(job, &placement, pass);
                self.rejections.clear();
                self.unsettled |= self.has_refused_nodes;
                pass.start(job, placement, is_backfill);
            }
            Err(PassOutcome::NoRoom) if !is_backfill => {
                pass.note(job, PassOutcome::NoRoom);
                self.become_head(key, job, pass);
                self.rejections.clear();
            }
            Err(outcome) => {
                match outcome {
                    // A limit refused the nodes that were chosen.
                    PassOutcome::Held(_) => self.unsettled = true,
                    _ => self.wait_behind(key, job),
                }
                self.has_refused_nodes |= matches!(outcome, PassOutcome::WouldDelay { .. })
                    && self.constraints().any(|(_, constraint)| constraint.depends_on_choice_of_nodes(job));
                pass.note(job, outcome);
            }
        }
    }

    /// Reserves the earliest start for a job that doesn't fit now.
    fn become_head(&mut self, key: Key, job: &Pending, pass: &mut Pass<'_>) {
        let license_reservations: Vec<ReservedLicenses> =
            self.constraints().map(|(_, constraint)| constraint.reserved_licenses()).collect();
        let constraint = BackfillConstraint::for_head(pass, job, &license_reservations);
        // Without a predictable start, nothing can be reserved, so EASY lets any later job start. A restricted job then
        // leaves the reservation to the next one. An unrestricted job is still the head, and later jobs count as backfilled.
        if constraint.is_some() || pass.policy.discipline == Discipline::Strict || job.is_unrestricted() {
            self.heads.push(Head { waiter: Waiter::new(key, job), constraint });
        }
    }

    /// Finds a placement on which the job can run until `end` without delaying a reservation.
    fn find_placement(&self, job: &Pending, end: SimTime, pass: &Pass<'_>) -> Result<Placement, PassOutcome> {
        let mut placement = pass.attempt(job, None)?;
        // A job that ends by a head's shadow time can't delay that head, so only the others constrain it.
        let overlapped_heads = || self.constraints().filter(|(_, constraint)| end > constraint.shadow());
        let would_delay = |head, constraint: &BackfillConstraint| PassOutcome::WouldDelay {
            head,
            until: constraint.shadow(),
        };
        // If any of their reservations names nodes, place the job again on what all of those leave free on each node.
        let mut spares = overlapped_heads()
            .filter_map(|(head, constraint)| Some((head, constraint, constraint.cap(job, pass.room)?)));
        if let Some((head, constraint, mut spare)) = spares.next() {
            for (_, _, other) in spares {
                spare.iter_mut().zip(&other).for_each(|(free, other)| *free = free.min(other));
            }
            placement = pass.attempt(job, Some(&spare)).map_err(|_| would_delay(head, constraint))?;
        }
        match overlapped_heads().find(|(_, constraint)| !constraint.allows(job, &placement, pass.room)) {
            Some((head, constraint)) => Err(would_delay(head, constraint)),
            None => Ok(placement),
        }
    }

    fn constraints(&self) -> impl Iterator<Item = (JobId, &BackfillConstraint)> {
        self.heads.iter().filter_map(|head| Some((head.waiter.key.job, head.constraint.as_ref()?)))
    }

    /// A job that runs past a shadow time uses up part of what that head leaves free.
    fn update_constraints(&mut self, job: &Pending, placement: &Placement, pass: &Pass<'_>) {
        let end = pass.now + job.spec.limit;
        let constraints = self.heads.iter_mut().filter_map(|head| head.constraint.as_mut());
        constraints
            .filter(|constraint| end > constraint.shadow())
            .for_each(|constraint| constraint.take(job, placement));
    }

    /// Records a job that is waiting behind a blocked job, so that later jobs for the same nodes don't get a
    /// reservation ahead of it.
    fn wait_behind(&mut self, key: Key, job: &Pending) {
        let waiter = Waiter::new(key, job);
        let mut before = self.heads.iter().map(|head| &head.waiter).chain(&self.others);
        if !before.any(|other| other.waits_for_the_same_as(&waiter)) {
            self.others.push(waiter);
        }
    }

    /// Adds the blocked jobs' reservations to the plan. They list their nodes only if pending reasons were requested.
    fn add_reservations(&self, pass: &mut Pass<'_>) {
        if pass.explains {
            let reservations: Vec<_> =
                self.heads.iter().filter_map(|head| detailed_reservation(head, pass)).collect();
            pass.reservations.extend(reservations);
        } else {
            let bare =
                |(job, constraint): (_, &BackfillConstraint)| Reservation::bare(job, constraint.shadow());
            pass.reservations.extend(self.constraints().map(bare));
        }
    }
}

fn detailed_reservation(head: &Head, pass: &Pass<'_>) -> Option<Reservation> {
    let (constraint, job) = (head.constraint.as_ref()?, pass.job(head.waiter.key)?);
    let releases = Releases::of(pass);
    let mut reserved = reservation(job, constraint.shadow(), pass.room, &releases, constraint.reserved());
    add_holders_of_licenses(&mut reserved, job, &pass.licenses(), &releases);
    Some(reserved)
}
