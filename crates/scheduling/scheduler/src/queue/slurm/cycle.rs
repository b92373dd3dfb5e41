//! A backfill cycle: plans the jobs in order, each as early as it can start without moving those before it, and starts those
//! that can start now.

use std::collections::BTreeMap;
use std::mem::discriminant;
use std::ops::Range;
use std::sync::Arc;

use switchyard_model::{
    JobId, JobSpec, NodeId, Placement, Resources, Shape, SharedSort, SimDuration, SimTime,
};

use super::SlurmParams;
use super::arrays::Arrays;
use super::caps::Caps;
use super::heterogeneous::{Components, Ready, siblings};
use super::licenses::Licenses;
use super::memo::{Found, Memo};
use super::partitions::Partitions;
use super::preemptive_plan::PreemptivePlan;
use super::timeline::{Slot, Timeline, stay};
use crate::cluster::Pending;
use crate::pass::Pass;
use crate::pass::explain::PassOutcome;
use crate::pass::ranking::Entry;
use crate::queue::easy::earliest_start::{EarliestStart, ReservedNodes};
use crate::releases::Releases;
use crate::{PlacementRule, Work};

/// The maximum number of unstartable jobs to compare against. More would cost as much as it saves.
const COMPARED_MAX: usize = 32;

const MINUTE: SimDuration = SimDuration::from_secs(60);

/// The result of a backfill cycle: the jobs that it started and the reservations that it made.
#[derive(Clone, Debug, Default)]
pub(super) struct Outcome {
    /// The queue entries of the jobs that the backfill cycle started.
    pub(super) started: Vec<Entry>,
    /// The planned slots of the tested jobs, if reasons were requested.
    pub(super) planned: BTreeMap<JobId, Slot>,
    /// The nodes reserved for pending jobs.
    promises: Vec<ReservedNodes>,
    licenses: Licenses,
}

/// The jobs that a cycle considers.
pub(super) struct Queue<'a> {
    /// The jobs that the cycle may test, in queue order.
    pub(super) entries: &'a [Entry],
    /// Whether only starts matter, so that the cycle can end once no remaining job could start.
    pub(super) hasty: bool,
}

/// Runs one backfill cycle.
pub(super) fn cycle<'a>(
    pass: &mut Pass<'a>,
    queue: &Queue<'_>,
    params: &SlurmParams,
    timeline: &mut impl Timeline,
    memo: &mut Memo,
    preemption: &mut PreemptivePlan<'_>,
) -> Outcome {
    timeline.begin(pass);
    let mut outcome = Outcome::default();
    let mut caps = Caps::new(params, Partitions::of_site(pass.cluster.site()));
    let mut begun: Vec<JobId> = pass.starts.iter().map(|(_, start)| start.job).collect();
    begun.shared_sort();
    let mut arrays = Arrays::default();
    let mut components = Components::default();
    let mut too_large = Vec::new();
    let mut tested = 0;
    let mut last = queue.entries.len();
    for (place, entry) in queue.entries.iter().enumerate() {
        if queue.hasty && timeline.tightened() {
            last =
                last_hope(pass, queue.entries, place..last, timeline, &mut too_large).max(preemption.reach);
        }
        if place >= last || tested >= params.bf_max_job_test {
            break;
        }
        if pass.throttle.cycle_limit.is_some_and(|limit| memo.work() + timeline.work() > limit) {
            pass.work.has_cut_a_cycle = true;
            break;
        }
        if begun.binary_search(&entry.key.job).is_ok() || arrays.is_closed(entry) {
            continue;
        }
        let Some(queued) = pass.job_of(entry).filter(|job| job.not_before <= pass.now) else { continue };
        if siblings(pass, queued).iter().any(|other| pass.ineligibility(other).is_some()) {
            continue;
        }
        for job in queued.alternatives() {
            let shortest = if pass.lowers_limits { job.shortest() } else { job };
            if pass.ineligibility(shortest).is_some() || !caps.admit(&job.spec) {
                continue;
            }
            tested += 1;
            let per_array = pass.policy.discipline.slurm_params().unwrap_or_default().bf_max_job_array_resv;
            let mut reserves =
                params.reserves(&pass.policy.order, entry.key) && (entry.array.is_none() || per_array > 0);
            let mut verdict = test(pass, shortest, reserves, params, timeline, memo, &outcome);
            if !matches!(verdict, Verdict::Fits(_))
                && let Some(slot) = preemption.plan(pass, (shortest, entry.key), &outcome.promises)
                && slot.at <= pass.now + params.window()
                && !matches!(&verdict, Verdict::Waits(without) if without.at < slot.at)
            {
                memo.limit(slot.at);
                verdict = Verdict::Waits(slot);
            }
            let mut slot = match verdict {
                Verdict::Fits(placement) => {
                    let nodes = placement.nodes().collect();
                    let ready = components.complete(pass, Ready { entry: *entry, job, placement });
                    if !ready.is_empty() {
                        ready.into_iter().for_each(|ready| start(pass, ready, timeline, &mut outcome));
                        break;
                    }
                    // This component of a heterogeneous job has to wait for the others, so reserve its nodes for the
                    // rest of the cycle.
                    reserves = true;
                    Some(Slot { at: pass.now, nodes })
                }
                Verdict::Waits(slot) => Some(slot),
                Verdict::PassedOver => None,
            };
            if let Some(slot) = slot.as_ref().filter(|_| pass.explains) {
                let known = outcome.planned.entry(job.spec.id).or_insert_with(|| slot.clone());
                if slot.at < known.at {
                    known.clone_from(slot);
                }
            }
            match slot.take_if(|_| reserves) {
                Some(slot) => {
                    reserve(pass, shortest, slot, params, timeline, memo, &mut outcome);
                    arrays.count(entry, per_array);
                }
                None => arrays.close(entry),
            }
        }
        if params.bf_max_job_start > 0 && outcome.started.len() >= params.bf_max_job_start as usize {
            break;
        }
    }
    pass.room.cancel_reservations(None);
    pass.work.timers += queue.entries.len() as u64 * Work::CYCLE_ENTRY + memo.work() + timeline.work();
    outcome
}

/// The index after the last job in `places` that could still start now. Further reservations can only lower
/// it. `too_large` caches some of the jobs that can't.
fn last_hope<'a>(
    pass: &Pass<'a>,
    entries: &[Entry],
    places: Range<usize>,
    timeline: &impl Timeline,
    too_large: &mut Vec<&'a Pending>,
) -> usize {
    let (longest, free) = (timeline.longest(), pass.room.free());
    let has_variants = pass.cluster.options_seen().variants;
    let could_start = |entry: &Entry| {
        if has_variants && let Some(job) = pass.job_of(entry).filter(|job| job.has_variants()) {
            return job.alternatives().iter().any(|job| timeline.could_start(job.shortest(), pass.room));
        }
        if entry.limit > longest || !free.covers(&entry.total) {
            return false;
        }
        let Some(job) = pass.job_of(entry).filter(|job| job.not_before <= pass.now) else { return false };
        if pass.room.is_too_long(job)
            || too_large.iter().rev().take(COMPARED_MAX).any(|other| needs_no_less(job, other))
        {
            return false;
        }
        let could = timeline.could_start(job, pass.room);
        too_large.extend((!could).then_some(job));
        could
    };
    let within = entries.get(places.clone()).unwrap_or_default();
    within.iter().rposition(could_start).map_or(places.start, |place| places.start + place + 1)
}

/// Whether `job` needs at least as much as `other`, so that it can't fit if `other` doesn't.
fn needs_no_less(job: &Pending, other: &Pending) -> bool {
    let ((parts, each), (other_parts, other_each)) = (job.request.shape.parts(), other.request.shape.parts());
    Arc::ptr_eq(&job.machines, &other.machines)
        && parts >= other_parts
        && each.covers(other_each)
        && discriminant(&job.request.shape) == discriminant(&other.request.shape)
        && job.spec.limit >= other.spec.limit
        && job.time_left() >= other.time_left()
        && job.reservation() == other.reservation()
        && job.is_exclusive() == other.is_exclusive()
}

/// The result of testing one job in a backfill cycle.
enum Verdict {
    /// The job can start now with this placement.
    Fits(Placement),
    Waits(Slot),
    PassedOver,
}

fn test(
    pass: &Pass<'_>,
    job: &Pending,
    reserves: bool,
    params: &SlurmParams,
    timeline: &mut impl Timeline,
    memo: &mut Memo,
    outcome: &Outcome,
) -> Verdict {
    if !job.licenses().is_empty() && !params.bf_licenses && !pass.licenses().covers(job.licenses()) {
        return Verdict::PassedOver;
    }
    let search = || {
        let mut stands = SimTime::MAX;
        let slot = earliest(pass, job, params, timeline, outcome, &mut stands);
        let per_node =
            if is_detailed(pass, job) { Work::NODE_IN_DETAILED_SEARCH } else { Work::NODE_IN_SEARCH };
        Found { slot, stands, work: Work::SEARCH + per_node * pass.room.nodes().len() as u64 }
    };
    let Some(slot) = memo.slot((job.spec.id, reserves), pass.now, search) else { return Verdict::PassedOver };
    memo.limit(slot.at);
    if slot.at > pass.now {
        return Verdict::Waits(slot);
    }
    match place(pass, job, &slot, timeline) {
        Ok(placement) => Verdict::Fits(placement),
        // A limit blocks the job for an unpredictable time, so it gets no reservation.
        Err(PassOutcome::Held(_)) => Verdict::PassedOver,
        // As in Slurm, the selected nodes are reserved, whatever keeps the job from starting on them now.
        Err(_) => Verdict::Waits(slot),
    }
}

fn start<'a>(pass: &mut Pass<'a>, ready: Ready<'a>, timeline: &mut impl Timeline, outcome: &mut Outcome) {
    let Ready { entry, job, placement } = ready;
    let lowered = lowered_limit(pass, job, &placement, outcome);
    timeline.hold(&placement, pass.now + lowered.unwrap_or_else(|| stay(job)));
    pass.start(job, placement, true);
    pass.revised.extend(lowered.map(|limit| Arc::new(JobSpec { limit, ..JobSpec::clone(&job.spec) })));
    outcome.planned.remove(&job.spec.id);
    outcome.started.push(entry);
}

/// The time limit of a job with `--time-min` that starts now, if a reservation cuts it short. Slurm counts whole minutes.
fn lowered_limit(
    pass: &Pass<'_>,
    job: &Pending,
    placement: &Placement,
    outcome: &Outcome,
) -> Option<SimDuration> {
    let least =
        Some(job.shortest().spec.limit).filter(|least| pass.lowers_limits && *least < job.spec.limit)?;
    let promises =
        outcome.promises.iter().filter(|promise| placement.nodes().any(|node| promise.nodes.contains(&node)));
    let windows =
        pass.cluster.kept().iter().enumerate().filter_map(|(index, window)| match job.reservation() {
            Some(own) if own == index => Some(window.deadline),
            _ => placement.nodes().any(|node| window.nodes.contains(node)).then_some(window.start),
        });
    let next = promises.map(|promise| promise.from).chain(windows).filter(|at| *at > pass.now).min()?;
    let minutes = next.since(pass.now).as_micros() / MINUTE.as_micros();
    (next < pass.now + job.spec.limit).then_some(MINUTE.saturating_mul(minutes).max(least))
}

fn reserve(
    pass: &mut Pass<'_>,
    job: &Pending,
    slot: Slot,
    params: &SlurmParams,
    timeline: &mut impl Timeline,
    memo: &mut Memo,
    outcome: &mut Outcome,
) {
    let (from, to) = params.plan_on.stretch(job, slot.at, params.resolution());
    memo.limit(from);
    timeline.reserve(&slot.nodes, from, to);
    pass.room.reserve_nodes(job, &slot.nodes, (from, to));
    outcome.promises.push(ReservedNodes { nodes: slot.nodes, from, to });
    if params.bf_licenses {
        outcome.licenses.keep(job.licenses(), from, to);
    }
}

/// The job's earliest slot within the backfill window, given earlier reservations. Lowers `stands` to when the result expires.
fn earliest(
    pass: &Pass<'_>,
    job: &Pending,
    params: &SlurmParams,
    timeline: &mut impl Timeline,
    outcome: &Outcome,
    stands: &mut SimTime,
) -> Option<Slot> {
    let mut until = pass.now + params.window();
    if let Some(own) = job.reservation().and_then(|place| pass.cluster.kept().get(place)) {
        until = until.min(SimTime::ZERO + own.deadline.since(SimTime::ZERO + job.spec.limit));
    }
    let mut from = pass.now;
    loop {
        let slot = if pass.room.bookings.is_some() {
            let (at, placement) = pass.room.earliest_booking(job, from)?;
            Slot { at, nodes: placement.nodes().collect() }
        } else if asks_for_more(pass, job) {
            let releases = Releases::of(pass);
            let found = EarliestStart::beside(&outcome.promises, job, pass.room, &releases, from)?;
            let nodes = found.choose()?.into_iter().map(|(node, _)| node).collect();
            Slot { at: found.at, nodes }
        } else {
            let slot = timeline.earliest(job, from, until, params.plan_on);
            *stands = timeline.stands_until().min(*stands);
            slot?
        };
        if slot.at > until {
            *stands = (pass.now + slot.at.since(until)).min(*stands);
            return None;
        }
        if !params.bf_licenses || job.licenses().is_empty() {
            return Some(slot);
        }
        *stands = slot.at.min(*stands);
        from = outcome.licenses.earliest(pass, job, slot.at)?;
        if from <= slot.at {
            return Some(slot);
        }
    }
}

/// Whether planning the job takes more than each node's free CPU, GPU and memory counts, as with named resources or a node limit.
pub(super) fn is_detailed(pass: &Pass<'_>, job: &Pending) -> bool {
    pass.room.bookings.is_some() || asks_for_more(pass, job)
}

/// Whether the job restricts how its tasks are spread, with a maximum node count or a request for one NVSwitch domain.
fn asks_for_more(pass: &Pass<'_>, job: &Pending) -> bool {
    // A topology that restricts the job also keeps it within its node limit.
    let few = job.max_nodes().is_some() && pass.room.topology.restricting(job).is_none();
    job.wants_one_domain() || few && matches!(job.request.shape, Shape::Tasks { .. })
}

/// Places the job by the policy's rule on nodes that are free for its whole limit, or says why it can't.
fn place(
    pass: &Pass<'_>,
    job: &Pending,
    slot: &Slot,
    timeline: &impl Timeline,
) -> Result<Placement, PassOutcome> {
    if pass.room.bookings.is_some() && pass.room.topology.layout().is_some() {
        // The bookings already exclude reserved nodes, and choosing again among the chosen nodes alone could fail.
        return pass.attempt(job, None);
    }
    let as_planned = pass.policy.rule() == PlacementRule::FirstFit
        || asks_for_more(pass, job)
        || pass.room.bookings.is_some();
    let nodes = (0..).map(NodeId).zip(pass.room.nodes());
    let is_open = |node| if as_planned { slot.nodes.contains(&node) } else { timeline.is_open(job, node) };
    let cap: Vec<Resources> =
        nodes.map(|(node, state)| if is_open(node) { state.free } else { Resources::default() }).collect();
    pass.attempt(job, Some(&cap))
}
