//! The inspector view for a job.

use switchyard_actions::accounts::Accounts;
use switchyard_actions::inference::is_scaled_down;
use switchyard_actions::kubernetes;
use switchyard_actions::mark::Mark;
use switchyard_actions::policy::{Expected, is_snapshot, start_label};
use switchyard_actions::queue::{Waiter, Waiters, Why};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{
    counted, counted_are, deadline, grouped, listed, minute, moment, node_name, node_names, ordinal,
    relative, shape, span, unit, units_of,
};
use switchyard_controls::intent::Intent;
use switchyard_model::{JobId, JobSpec, NodeId, Outcome, SimDuration};
use switchyard_scheduler::Reason;
use switchyard_scheduler::queues::StepKind;
use switchyard_sim::{Command, JobRecord, JobState, Order, Reply, StretchKind, World};

use super::caption::{DETAIL_CHARS, HEADLINE_CHARS, fits};
use super::{FreeBars, InspectorView, Tone, act, command_act, model_replica};
use crate::captions::hours_unit;
use crate::jobs::{Stuck, waits_for_leases};

pub(super) fn view(world: &World, accounts: &Accounts, job: JobId) -> Option<InspectorView> {
    let mut view = InspectorView::new(world, Thing::Job(job));
    let Some(record) = world.cluster_state().job(job) else {
        return not_accepted_yet(world, accounts, job, view);
    };
    view.account = Some(accounts.color_of(&record.spec));
    match record.state {
        JobState::Pending => pending(world, record, job, &mut view),
        JobState::Running if world.is_model_replica(job) => model_replica::running(world, record, &mut view),
        JobState::Finished(Outcome::Cancelled) if is_scaled_down(world, job) => {
            model_replica::removed(world, record, &mut view);
        }
        JobState::Running => running(world, record, &mut view),
        JobState::Finished(outcome) => finished(world, record, outcome, &mut view),
    }
    lost_work(world, job, &mut view);
    about(world, &record.spec, &mut view);
    if record.attempt > 1 || (record.attempt == 1 && record.state == JobState::Pending) {
        view.fact("Attempts", record.attempt.to_string());
    }
    Some(view)
}

/// What interrupted attempts have cost. The caption always has room for this, even if the rest has to move to the evidence.
fn lost_work(world: &World, job: JobId, view: &mut InspectorView) {
    let lost = world.lost_by(job);
    if lost.as_micros() == 0 {
        return;
    }
    let tenths = (lost.as_hours_f64() * 10.0).round() as u64;
    let hours = match tenths {
        0 => "less than 0.1".to_owned(),
        1..1_000 => format!("{}.{}", tenths / 10, tenths % 10),
        _ => grouped((tenths + 5) / 10),
    };
    let amount = format!("{hours} {}", hours_unit(world, lost.as_hours_f64()));
    let sentence = format!("It lost {amount} of work when it was interrupted.");
    let both = format!("{} {sentence}", view.detail);
    if fits(&both, DETAIL_CHARS) {
        view.detail = both;
    } else {
        view.evidence = format!("{} {}", view.detail, view.evidence).trim_end().to_owned();
        view.detail = sentence;
    }
    view.fact("Lost work", amount);
    view.about("The time used by attempts that were requeued or preempted before they finished.");
}

fn about(world: &World, spec: &JobSpec, view: &mut InspectorView) {
    let (request, owner) = match world.is_model_replica(spec.id) {
        true => (shape(&spec.shape), "Service"),
        false => (format!("{} for {}", shape(&spec.shape), span(spec.limit)), "User"),
    };
    view.fact("Request", request);
    for (label, name) in [("Team", &spec.account), (owner, &spec.user)] {
        if !name.is_empty() {
            view.fact(label, &**name);
        }
    }
    view.fact("Submitted", moment(spec.submit, world.now()));
}

/// The job is in the workload, but not in the cluster state.
fn not_accepted_yet(
    world: &World,
    accounts: &Accounts,
    job: JobId,
    mut view: InspectorView,
) -> Option<InspectorView> {
    let spec = &world.job(job)?.spec;
    view.account = Some(accounts.color_of(spec));
    match world.login().reply_to(job).map(|(reply, _)| reply) {
        Some(Reply::Accepted) => {
            view.chip("not recorded", Tone::Bad, None);
            view.say("is missing from the log");
            view.detail =
                "The user was told that it was accepted, but no committed log entry contains it.".into();
        }
        Some(_) => {
            view.chip("rejected", Tone::Bad, None);
            view.say("was rejected");
            view.detail = "The submission failed because the job's script could not be saved.".into();
        }
        None if spec.submit > world.now() => {
            view.chip("not submitted yet", Tone::Plain, None);
            view.say(format!("will be submitted at {}", moment(spec.submit, world.now())));
            view.detail = format!("It will request {} for up to {}.", shape(&spec.shape), span(spec.limit));
        }
        None => {
            view.chip("not accepted yet", Tone::Plain, None);
            view.say("was submitted but has not been accepted yet");
            view.detail =
                "It joins the queue once the leader commits it. The login host retries until then.".into();
        }
    }
    about(world, spec, &mut view);
    Some(view)
}

fn pending(world: &World, record: &JobRecord, job: JobId, view: &mut InspectorView) {
    let now = world.now();
    let queue = Waiters::of(world);
    let place = queue.place_of(job);
    let waiter =
        place.and_then(|place| queue.get(place)).unwrap_or_else(|| queue.unplanned(job, Why::NotSeenYet));
    let (why, is_guaranteed) = (&waiter.why, waiter.is_bound);
    let position = place.map(|place| ordinal(place as u64 + 1));
    view.chip(
        position.map_or("pending".into(), |nth| format!("pending, {nth} in the queue")),
        Tone::Plain,
        None,
    );
    let bound: Vec<NodeId> = world.cluster_state().bound_pods(job).iter().map(|pod| pod.share.node).collect();
    if !bound.is_empty() {
        view.chip("partially scheduled", Tone::Warn, Some(Mark::HalfStarted));
        view.fact("Pods bound to", node_names(world.fleet(), &bound));
        view.about(
            "If the other pods are not scheduled within the job's time limit, all its pods are deleted and recreated.",
        );
    }
    view.detail = reason(&waiter);
    view.evidence = waiter.evidence();
    view.bars = free_bars(world, record);

    let reservation = world.plan().and_then(|plan| plan.head_reservation()).filter(|first| first.job == job);
    let reserved = reservation.map(|reservation| reservation.at).filter(|_| waiter.planned.is_none());
    let expected = match reserved {
        Some(at) if waiter.assessment.is_none() => Expected::of(Some(at), why),
        _ => waiter.expected(),
    };
    match expected {
        _ if *why == Why::Starting => view.say("is starting"),
        _ if record.held => view.say("is on hold"),
        _ if !bound.is_empty() => {
            view.say("is only partially scheduled");
            let pods = counted_are(bound.len() as u64, "pod");
            view.detail = format!("{pods} bound and idle, waiting for the rest.");
        }
        // A snapshot's forecast has the likely start, so the headline doesn't offer another time.
        _ if is_snapshot(world) => view.say(match why {
            Why::Reason(Reason::Queued { kind: StepKind::NoQuota, .. }) => "is waiting for quota".to_owned(),
            _ => format!("is {}", in_queue(place.filter(|_| world.queue_scheduler().is_none()))),
        }),
        Expected::At(at) if at > now => say_start(view, place, &deadline(at, now), is_guaranteed),
        Expected::At(_) => view.say("is about to start"),
        Expected::Unknown(_) => view.say(format!("is {}", in_queue(place))),
    }
    view.fact(start_label(is_guaranteed), expected.long(world.names(), now));
    view.about(expected.about());
    if let Some(reservation) = reservation {
        view.fact("Reserved nodes", node_names(world.fleet(), &reservation.nodes));
        match reservation.waits_for.as_slice() {
            [] => {}
            [one] => view.link("Waiting for", world.names().job_phrase(*one), Thing::Job(*one)),
            several => {
                let names: Vec<String> = several.iter().map(|job| world.job_name(*job)).collect();
                view.fact("Waiting for", format!("jobs {}", listed(&names)));
            }
        }
    }
    view.fact("Pending for", span(now.since(record.queued_at())));
    if !kubernetes::is_in_force(world) {
        view.fact("Slurm reason", waiter.code);
    }
    let held = if record.held { Order::Release(job) } else { Order::Hold(job) };
    view.acts.push(command_act(world, Command::Order(held)));
    view.acts.push(command_act(world, Command::Order(Order::Cancel(job))));
}

/// How long a job was pending before its last start. As in Slurm, a requeue starts the count again.
fn wait_time(world: &World, record: &JobRecord) -> SimDuration {
    let requeued = (record.attempt > 1).then(|| world.progress_strip(record.spec.id)).flatten();
    let Some(strip) = requeued else { return record.started_at.since(record.spec.submit) };
    let mut waits = strip.stretches.iter().filter(|stretch| stretch.kind == StretchKind::Pending);
    waits
        .find(|wait| wait.until == record.started_at)
        .map_or(SimDuration::ZERO, |wait| wait.until.since(wait.from))
}

fn in_queue(place: Option<usize>) -> String {
    match place {
        None => "pending".to_owned(),
        Some(0) => "first in the queue".to_owned(),
        Some(place) => format!("{} in the queue", ordinal(place as u64 + 1)),
    }
}

/// The time assumes that every job uses its whole limit, so most jobs start earlier. Says "will" only if the policy guarantees it.
fn say_start(view: &mut InspectorView, place: Option<usize>, at: &str, is_guaranteed: bool) {
    let short = format!("{} start by {at}", if is_guaranteed { "will" } else { "should" });
    let long = format!("is {} and {short}", in_queue(place));
    let has_room = fits(&format!("{} {long}.", view.title), HEADLINE_CHARS);
    view.say(if has_room { long } else { short });
}

/// Why a job is pending, as a sentence that can follow a headline about the job.
pub(super) fn reason(waiter: &Waiter) -> String {
    match &waiter.why {
        _ if waiter.assessment.is_some() => waiter.reason(),
        Why::Reason(Reason::Resources(short) | Reason::FragmentedResources(short))
            if short.ask.whole_nodes =>
        {
            let free = match short.fits {
                0 => "none are".to_owned(),
                1 => "1 is".to_owned(),
                free => format!("{} are", grouped(free.into())),
            };
            let nodes = counted(short.ask.shape.parts().0.into(), "node");
            let among = if short.among.is_some() { " among the nodes it can use" } else { "" };
            format!("It needs {nodes}, and {free} free{among}.")
        }
        Why::Starting => "It starts as soon as the decision is committed.".to_owned(),
        Why::NoLeader => "There is no leader to schedule it.".to_owned(),
        Why::Reason(Reason::Held) => "It will not start until an operator releases it.".to_owned(),
        Why::NotSeenYet => "It is waiting for the next scheduling pass.".to_owned(),
        Why::Reason(reason) => waiter.wording().sentence_with_subject(reason),
        Why::Gone | Why::LeaderCatchesUp => waiter.reason(),
    }
}

fn free_bars(world: &World, record: &JobRecord) -> Option<FreeBars> {
    let cluster = world.leader()?.0.controller()?.cluster()?;
    let fleet = world.fleet();
    let units = |resources: &switchyard_model::Resources| units_of(fleet, resources);
    let free = |state: &switchyard_scheduler::NodeState| if state.available { units(&state.free) } else { 0 };
    let mut free: Vec<u32> = cluster.nodes().iter().map(free).collect();
    for pod in world.cluster_state().half_started().flat_map(|(_, pods)| pods) {
        let free = free.get_mut(pod.share.node.index())?;
        *free = free.saturating_sub(units(&pod.share.resources()));
    }
    let need = units(record.spec.shape.parts().1);
    let last = NodeId(u32::try_from(free.len().checked_sub(1)?).ok()?);
    Some(FreeBars {
        about: format!("Free {}s per node (needs {need})", unit(fleet)),
        need,
        ends: (node_name(fleet, NodeId(0)), node_name(fleet, last)),
        free,
    })
}

fn running(world: &World, record: &JobRecord, view: &mut InspectorView) {
    let (fleet, now) = (world.fleet(), world.now());
    let stuck = Stuck::of_job(world, record.spec.id);
    match stuck {
        Some(_) => view.chip("stuck", Tone::Bad, None),
        None => view.chip("running", Tone::Plain, None),
    }
    if record.backfilled {
        view.chip("backfilled", Tone::Plain, Some(Mark::Backfilled));
    }
    let end = record.started_at + record.spec.limit;
    let progress = super::speed::progress(world, record.spec.id);
    let nodes: Vec<NodeId> = record.placement.nodes().collect();
    let units = counted(units_of(fleet, &record.placement.total()).into(), unit(fleet));
    if let Some(stuck) = stuck {
        view.say(format!("is stuck because {}", stuck.reason(world)));
        view.detail = match stuck.silent_node().filter(|_| waits_for_leases(world)) {
            Some(_) => {
                "A silent node might still be running, so the scheduler waits for its lease to expire.".into()
            }
            None => format!("It holds {units} without doing any work."),
        };
        view.repair = stuck.repair(world);
    } else {
        view.say(match progress {
            Some(_) => "is running".to_owned(),
            None => format!("is running and will end by {}", deadline(end, now)),
        });
        view.detail = format!(
            "It has been using {units} on {} since {}.",
            counted(nodes.len() as u64, "node"),
            minute(record.started_at, now)
        );
        view.evidence = "It may finish earlier. The scheduler only knows its time limit.".to_owned();
    }
    if let Some(passed) = world.passed(record.spec.id, record.attempt) {
        let due = moment(passed.due, now);
        let why =
            if end <= passed.due { "will end before then" } else { "uses none of the reserved resources" };
        view.evidence = format!(
            "It was backfilled ahead of {}, whose reservation was for {due}, because it {why}.",
            world.names().job_phrase(passed.job)
        );
        view.link("Ahead of", world.names().job_phrase(passed.job), Thing::Job(passed.job));
    }
    match nodes.as_slice() {
        [one] => view.link("Node", node_name(fleet, *one), Thing::Node(*one)),
        several => view.fact("Nodes", node_names(fleet, several)),
    }
    view.fact("Allocated", units);
    view.fact("Started", format!("{}, {}", moment(record.started_at, now), relative(now, record.started_at)));
    if progress.is_none() {
        view.fact("Ends by", format!("{}, {}", moment(end, now), relative(now, end)));
    }
    view.fact("Wait time", span(wait_time(world, record)));
    view.acts.push(act(Intent::CutSelected, "Isolate its nodes"));
    view.acts.push(command_act(world, Command::Order(Order::Requeue(record.spec.id))));
    view.acts.push(command_act(world, Command::Order(Order::Cancel(record.spec.id))));
}

fn finished(world: &World, record: &JobRecord, outcome: Outcome, view: &mut InspectorView) {
    let ran = span(record.ended_at.since(record.started_at));
    let (chip, verb, detail) = match outcome {
        Outcome::Completed => ("completed", "completed", format!("It ran for {ran}.")),
        Outcome::TimeLimit => {
            ("timed out", "timed out", format!("It was stopped after {ran}, before it could finish."))
        }
        Outcome::Failed => ("failed", "failed", format!("It exited with an error after {ran}.")),
        Outcome::NodeFail => {
            ("node failure", "failed", format!("It lost one of its nodes and was terminated after {ran}."))
        }
        Outcome::Preempted => (
            "preempted",
            "was preempted",
            format!("It was stopped after {ran} to make room for another job."),
        ),
        Outcome::Cancelled if record.attempt == 0 => {
            ("canceled", "was canceled", "It never started.".to_owned())
        }
        Outcome::Cancelled => ("canceled", "was canceled", "It started but did not finish.".to_owned()),
    };
    view.chip(chip, if outcome == Outcome::TimeLimit { Tone::Warn } else { Tone::Plain }, None);
    view.say(format!("{verb} at {}", minute(record.ended_at, world.now())));
    view.detail = detail;
    view.fact("Ended", moment(record.ended_at, world.now()));
    if record.attempt > 0 {
        view.fact("Runtime", ran);
        view.fact("Wait time", span(wait_time(world, record)));
    }
}
