//! Works out what it would take to admit one job: its pod count, flavor, nodes and victims.

use switchyard_model::JobId;

use super::admitted::{Admitted, Seat};
use super::claim::{Assignment, Claim};
use super::config::Rules;
use super::demand::Demand;
use super::notes::{Notes, job_title};
use super::pending::{Entry, Rank};
use super::quota::Ledger;
use super::topology::{JobRooms, Topologies};
use super::victims::{Failure, Search, Victims};
use crate::cluster::Cluster;
use crate::decision::about;
use crate::tree::QueueId;
use crate::{Cause, StepKind};
use switchyard_format::counted;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    /// No flavor would take the job, even with preemption.
    NoFlavor,
    /// It needs victims but has none.
    NoVictims,
    Preempts,
    Fits,
}

/// What Kueue intends for a job, judged on the usage at one moment.
#[derive(Clone, Debug)]
pub(super) struct Plan {
    pub(super) queue: QueueId,
    pub(super) rank: Rank,
    pub(super) outcome: Outcome,
    pub(super) pods: u32,
    pub(super) flavors: Assignment,
    pub(super) claim: Claim,
    /// How far up the cohort tree the job has to borrow.
    pub(super) level: u32,
    /// The pods that a topology assigns to nodes, in the order of their indexes.
    pub(super) seats: Vec<Seat>,
    pub(super) victims: Vec<(JobId, Cause)>,
    /// Where the next search for a flavor starts if this plan comes to nothing.
    pub(super) next_flavor: usize,
    pub(super) notes: Notes,
}

impl Plan {
    pub(super) const fn id(&self) -> JobId {
        self.rank.id
    }

    pub(super) const fn is_viable(&self) -> bool {
        matches!(self.outcome, Outcome::Fits | Outcome::Preempts)
    }

    pub(super) fn note_waiting_for_victims(&mut self, cluster: &Cluster) {
        let id = self.id();
        self.notes.add(StepKind::Wait, id, &|| {
            let detail =
                "It will be admitted once the evicted jobs give up their quota, if it still fits.".to_owned();
            (about(job_title(cluster, id), "goes next."), detail)
        });
    }
}

/// Plans for one pending job.
pub(super) struct Planner<'a> {
    pub(super) rules: &'a Rules,
    pub(super) cluster: &'a Cluster,
    pub(super) admitted: &'a Admitted,
    pub(super) topologies: &'a Topologies,
    pub(super) ledger: &'a mut Ledger,
    pub(super) entry: &'a Entry,
    /// The only flavors to consider, when a job is evaluated again within a cycle.
    pub(super) only_flavors: Option<&'a Assignment>,
    pub(super) explains: bool,
    /// The latest search that only had to free quota. Planning leaves the ledger as it was, so its result stays valid.
    pub(super) searched: Option<Searched<'a>>,
}

/// A claim and its part that doesn't fit, and what the search for them found.
type Searched<'a> = ((Claim, Claim), Result<Victims<'a>, Failure>);

impl<'a> Planner<'a> {
    /// The plan for the whole job, or else for the largest part of it that can be admitted.
    pub(super) fn plan(&mut self) -> Option<Plan> {
        let job = &self.cluster.jobs.get(&self.entry.rank.id)?.job;
        let whole = Demand::of(job, u32::MAX)?;
        let mut plan = self.plan_for(&whole, Notes::new(self.explains));
        if plan.is_viable() {
            return Some(plan);
        }
        // A binary search for the fewest pods to leave out.
        let (mut low, mut high) = (0, (whole.pods + 1).saturating_sub(job.min_pods.max(1)));
        while low < high && job.min_pods < whole.pods {
            let middle = (low + high) / 2;
            let part = Demand::of(job, whole.pods - middle)?;
            let mut notes = Notes::new(self.explains);
            notes.add(StepKind::Check, job.id, &|| {
                let detail = format!(
                    "Not all {} pods fit, but it can run with as few as {}.",
                    whole.pods, job.min_pods
                );
                (format!("Try {} with only {}.", job.name, counted(part.pods as usize, "pod")), detail)
            });
            let trial = self.plan_for(&part, notes);
            if trial.is_viable() {
                (high, plan) = (middle, trial);
            } else {
                low = middle + 1;
                // If no size is viable, the smallest explains best what is missing.
                if !plan.is_viable() {
                    plan.notes = trial.notes;
                }
            }
        }
        Some(plan)
    }

    fn plan_for(&mut self, demand: &Demand<'a>, notes: Notes) -> Plan {
        let mut plan = Plan {
            queue: self.entry.queue,
            rank: self.entry.rank,
            outcome: Outcome::NoFlavor,
            pods: demand.pods,
            flavors: Assignment::default(),
            claim: Claim::default(),
            level: 0,
            seats: Vec::new(),
            victims: Vec::new(),
            next_flavor: 0,
            notes,
        };
        let Some(mut short) = self.choose_flavors(demand, &mut plan) else { return plan };
        let Planner { rules, cluster, topologies, .. } = *self;
        let mut rooms = topologies.rooms((rules, &plan.flavors), demand, cluster, false);
        let seats = || rooms.as_ref().map_or(Some(Vec::new()), |rooms| rooms.place().ok());
        if let Some(seats) = short.is_empty().then(seats).flatten() {
            (plan.outcome, plan.seats) = (Outcome::Fits, seats);
            return plan;
        }
        let lacking = short.items().next();
        if let Some(empty) = topologies.rooms((rules, &plan.flavors), demand, cluster, true) {
            match empty.place() {
                // Without victims, these are the nodes that it reserves.
                Ok(seats) => (plan.seats, short) = (seats, plan.claim.clone()),
                Err(left) => {
                    plan.notes.add(StepKind::NoRoom, plan.rank.id, &|| self.never_has_room(&left));
                    return plan;
                }
            }
        }
        if let Some(Err(left)) = rooms.as_ref().filter(|_| self.explains).map(JobRooms::place) {
            plan.notes.add(StepKind::Check, plan.rank.id, &|| self.lacks_room(&left));
        }
        match self.search(demand, (&plan.claim, &short), rooms.as_mut(), &mut plan.notes) {
            Ok(victims) => {
                if let Some(rooms) = &mut rooms {
                    victims.iter().for_each(|(victim, _)| rooms.book(&victim.seats, -1));
                    plan.seats = rooms.place().unwrap_or_default();
                }
                plan.victims = victims.into_iter().map(|(victim, cause)| (victim.id, cause)).collect();
                plan.outcome = Outcome::Preempts;
            }
            Err(failure) => {
                self.note_no_victims(demand, lacking, failure, &mut plan.notes);
                plan.outcome = Outcome::NoVictims;
            }
        }
        plan
    }

    pub(super) fn search(
        &mut self,
        demand: &Demand<'a>,
        (claim, short): (&Claim, &Claim),
        rooms: Option<&mut JobRooms<'_>>,
        notes: &mut Notes,
    ) -> Result<Victims<'a>, Failure> {
        let is_repeatable = rooms.is_none() && !self.explains;
        if let Some((_, result)) =
            self.searched.take_if(|(asked, _)| is_repeatable && (&asked.0, &asked.1) == (claim, short))
        {
            return result;
        }
        let Planner { rules, cluster, admitted, entry, .. } = *self;
        let (job, queue, since) = (demand.job, entry.queue, entry.rank.since);
        let result = Search {
            rules,
            cluster,
            admitted,
            ledger: self.ledger,
            rooms,
            notes,
            job,
            queue,
            since,
            claim,
            short,
        }
        .run();
        self.searched = is_repeatable.then(|| ((claim.clone(), short.clone()), result.clone()));
        result
    }
}
