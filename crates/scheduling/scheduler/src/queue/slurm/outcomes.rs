//! Reports each pending job's reason, and what the last cycle planned for it.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{JobId, NodeId, Resources, SimTime};

use super::heterogeneous::siblings;
use super::partitions::Partitions;
use super::timeline::Slot;
use crate::Reservation;
use crate::cluster::Pending;
use crate::forecast::forecast;
use crate::pass::Pass;
use crate::pass::explain::PassOutcome;
use crate::pass::ranking::Entry;
use crate::request::parts_on;

/// Records an outcome for every pending job, and its planned start if it has one.
pub(super) fn explain(pass: &mut Pass<'_>, line: Option<&[Entry]>, planned: &BTreeMap<JobId, Slot>) {
    let partitions = Partitions::of_site(pass.cluster.site());
    let started: BTreeSet<JobId> = pass.starts.iter().map(|(_, start)| start.job).collect();
    let mut heads = Heads { partitions, first: vec![None; partitions.len()], blocked: Vec::new() };
    let entries: Vec<Entry> = match line {
        Some(line) => line.to_vec(),
        None => pass.ranking.entries().copied().collect(),
    };
    for entry in entries.iter().filter(|entry| !started.contains(&entry.key.job)) {
        let Some(job) = pass.job_of(entry) else { continue };
        let slot = planned.get(&entry.key.job).filter(|slot| slot.at > pass.now);
        if let Some(slot) = slot {
            let promise = promise(pass, job, slot);
            pass.reservations.push(promise);
        }
        let job = match job.alternatives() {
            [_] => job,
            several => {
                // A magnetic reservation is only a preference, so the reason is about the job's partitions.
                let mut ordinary = several.iter().filter(|other| other.reservation() == job.reservation());
                ordinary.find(|other| pass.ineligibility_with_reservations(other).is_none()).unwrap_or(job)
            }
        };
        if let Some(outcome) = pass.ineligibility_with_reservations(job) {
            pass.note(job, outcome);
            continue;
        }
        let outcome = outcome(pass, job, &mut heads, planned);
        pass.note(job, outcome);
    }
    if pass.reservations.is_empty() {
        // No cycle has planned any job yet, so estimate what one would do.
        forecast(pass);
    }
    let promised: Vec<(JobId, SimTime)> =
        pass.reservations.iter().map(|promise| (promise.job, promise.at)).collect();
    promised.into_iter().for_each(|(job, at)| pass.expect(job, at));
}

fn outcome(
    pass: &Pass<'_>,
    job: &Pending,
    heads: &mut Heads<'_>,
    planned: &BTreeMap<JobId, Slot>,
) -> PassOutcome {
    if job.not_before > pass.now || !pass.licenses().covers(job.licenses()) {
        return PassOutcome::NoRoom;
    }
    let has_room = match pass.attempt(job, None) {
        Err(PassOutcome::Held(hold)) => return PassOutcome::Held(hold),
        attempt => attempt.is_ok(),
    };
    if has_room
        && pass.policy.has_backfill()
        && let Some(other) = siblings(pass, job).into_iter().find(|other| pass.attempt(other, None).is_err())
    {
        return PassOutcome::Component(other.spec.id);
    }
    match heads.ahead_of(pass, job, has_room) {
        None => PassOutcome::NoRoom,
        Some(head) => match planned.get(&head) {
            Some(slot) if slot.at > pass.now => PassOutcome::WouldDelay { head, until: slot.at },
            _ => PassOutcome::BehindHead { head },
        },
    }
}

/// The first pending job of each partition, as far as the queue has been examined.
struct Heads<'a> {
    partitions: Partitions<'a>,
    first: Vec<Option<JobId>>,
    /// The partitions' first jobs that can't start, with their partitions, in queue order. The main scheduler keeps
    /// later jobs off those partitions' nodes.
    blocked: Vec<(usize, JobId)>,
}

impl Heads<'_> {
    /// The earlier pending job that blocks `job` even though `job` fits (`has_room`). Call it for each job in queue order.
    fn ahead_of(&mut self, pass: &Pass<'_>, job: &Pending, has_room: bool) -> Option<JobId> {
        let partition = self.partitions.of(&job.spec);
        let first = self.first.get_mut(partition)?;
        if first.is_some() {
            return first.filter(|_| has_room);
        }
        *first = Some(job.spec.id);
        let ahead = if has_room { self.in_another_partition(pass, job) } else { None };
        if !has_room || ahead.is_some() {
            self.blocked.push((partition, job.spec.id));
        }
        ahead
    }

    /// The first blocked job whose partition, together with the earlier ones, takes the nodes that `job` needs.
    fn in_another_partition(&self, pass: &Pass<'_>, job: &Pending) -> Option<JobId> {
        self.blocked.first()?;
        let mut cap: Vec<Resources> = pass.room.nodes().iter().map(|state| state.free).collect();
        self.blocked.iter().find_map(|&(partition, head)| {
            let Some(nodes) = self.partitions.nodes(partition) else { return Some(head) };
            let mut is_shared = false;
            for node in nodes.iter().filter(|node| job.machines.contains(**node)) {
                *cap.get_mut(node.index())? = Resources::default();
                is_shared = true;
            }
            (is_shared && pass.attempt(job, Some(&cap)).is_err()).then_some(head)
        })
    }
}

/// A job's reservation, with the running jobs that have to end first.
fn promise(pass: &Pass<'_>, job: &Pending, slot: &Slot) -> Reservation {
    let is_short = |node: &NodeId| parts_on(&job.request.shape, &pass.room.free_for(job, *node)) == 0;
    let short: BTreeSet<NodeId> = slot.nodes.iter().copied().filter(is_short).collect();
    let holds = |running: &&crate::Running| {
        running.expected_end <= slot.at.max(SimTime::ZERO)
            && running.placement.nodes().any(|node| short.contains(&node))
    };
    let waits_for = match short.is_empty() {
        true => Vec::new(),
        false => pass.cluster.running().filter(holds).map(|running| running.spec.id).collect(),
    };
    Reservation { job: job.spec.id, at: slot.at, nodes: slot.nodes.clone(), waits_for }
}
