//! A job, explained.

use switchyard_model::{JobId, JobSpec, NodeId, Outcome, SimTime};
use switchyard_sim::{Command, JobRecord, JobState, Order, Reply, World};

use super::{FreeBars, InspectorView, Tone, act, command_act};
use crate::accounts::Accounts;
use crate::intent::Intent;
use crate::kubernetes;
use crate::mark::Mark;
use crate::policy::{EXPECTED, Expected};
use crate::queue::{Waiter, Waiters, Why};
use crate::scene_state::Thing;
use crate::topbar::relative;
use crate::words::{listed, moment, node_name, node_names, ordinal, shape, span, unit};

pub(super) fn view(world: &World, accounts: &Accounts, job: JobId) -> Option<InspectorView> {
    let mut view = InspectorView::new(world, Thing::Job(job));
    let Some(record) = world.cluster_state().job(job) else {
        return not_accepted_yet(world, accounts, job, view);
    };
    view.account = Some(accounts.number(&record.spec.account));
    match record.state {
        JobState::Pending => waits(world, record, job, &mut view),
        JobState::Running => runs(world, record, &mut view),
        JobState::Finished(outcome) => has_ended(world, record, outcome, &mut view),
    }
    about(&record.spec, world.now(), &mut view);
    if record.attempt > 1 || (record.attempt == 1 && record.state == JobState::Pending) {
        view.fact("attempts", format!("{} so far", record.attempt));
    }
    Some(view)
}

fn about(spec: &JobSpec, now: SimTime, view: &mut InspectorView) {
    view.fact("asks", format!("{}, {}", shape(&spec.shape), span(spec.limit)));
    let owners: Vec<&str> =
        [&*spec.account, &*spec.user].into_iter().filter(|name| !name.is_empty()).collect();
    if !owners.is_empty() {
        view.fact("team", owners.join(" · "));
    }
    view.fact("submitted", moment(spec.submit, now));
}

/// The workload has it, the cluster state has not.
fn not_accepted_yet(
    world: &World,
    accounts: &Accounts,
    job: JobId,
    mut view: InspectorView,
) -> Option<InspectorView> {
    let spec = &world.job(job)?.spec;
    view.account = Some(accounts.number(&spec.account));
    let reply = world.login().reply_to(job).map(|(reply, _)| reply);
    match reply {
        None => view.chip("not accepted yet", Tone::Plain, None),
        Some(Reply::Accepted) => view.chip("not recorded", Tone::Bad, None),
        Some(_) => view.chip("refused", Tone::Bad, None),
    }
    view.headline = if reply == Some(Reply::Accepted) {
        "Its user was told that it is accepted, but no agreed decision has it.".to_owned()
    } else if reply.is_some() {
        "Its user got an error: the job's script could not be saved.".to_owned()
    } else if spec.submit > world.now() {
        format!("Will be submitted at {}.", moment(spec.submit, world.now()))
    } else {
        "Submitted; the login host asks until a leader accepts it.".to_owned()
    };
    about(spec, world.now(), &mut view);
    Some(view)
}

fn waits(world: &World, record: &JobRecord, job: JobId, view: &mut InspectorView) {
    let queue = Waiters::of(world);
    let place = queue.place_of(job);
    let waiter = place.and_then(|place| queue.get(place));
    let code = waiter.as_ref().map_or("None", |waiter| waiter.code);
    let (why, planned) = waiter.map_or((Why::NotSeenYet, None), |Waiter { why, planned, .. }| (why, planned));
    let place = place.map_or(String::new(), |place| format!(", {}", ordinal(place as u64 + 1)));
    view.chip(format!("pending{place}"), Tone::Plain, None);
    let bound: Vec<NodeId> = world.cluster_state().bound_pods(job).iter().map(|pod| pod.share.node).collect();
    if !bound.is_empty() {
        view.chip("half-started", Tone::Warn, Some(Mark::HalfStarted));
        view.fact("pods on", node_names(world.fleet(), &bound));
        view.about(
            "If the other pods haven't come within the job's time limit, all are deleted and made again.",
        );
    }
    view.headline = why.sentence();
    view.evidence = why.evidence();
    view.bars = free_bars(world, record);
    let promised =
        world.plan().and_then(|plan| plan.head_reservation()).is_some_and(|first| first.job == job);
    if !promised {
        let expected = Expected::of(planned, &why);
        view.fact("expected", format!("start {}", expected.long(world.now())));
        view.about(expected.about());
    }
    if let Some(reservation) = world.plan().and_then(|plan| plan.head_reservation())
        && reservation.job == job
    {
        let at = planned.unwrap_or(reservation.at);
        view.fact("starts by", format!("{}, {}", moment(at, world.now()), relative(world.now(), at)));
        view.about(EXPECTED);
        view.fact("kept free", node_names(world.fleet(), &reservation.nodes));
        match reservation.waits_for.as_slice() {
            [] => {}
            [one] => {
                let words = format!("job {one}, which ends by then at the latest");
                view.link("waits for", words, Thing::Job(*one));
            }
            several => {
                let names: Vec<String> = several.iter().map(ToString::to_string).collect();
                view.fact("waits for", format!("jobs {}", listed(&names)));
            }
        }
    }
    view.fact("waits", span(world.now().since(record.spec.submit)));
    if !kubernetes::is_in_force(world) {
        view.fact("Slurm says", code);
    }
    let held = if record.held { Order::Release(job) } else { Order::Hold(job) };
    view.acts.push(command_act(world, Command::Order(held)));
    view.acts.push(command_act(world, Command::Order(Order::Cancel(job))));
}

fn free_bars(world: &World, record: &JobRecord) -> Option<FreeBars> {
    let cluster = world.leader()?.0.controller()?.cluster()?;
    let fleet = world.fleet();
    let units = |resources: &switchyard_model::Resources| crate::words::units_of(fleet, resources);
    let free = |state: &switchyard_scheduler::NodeState| if state.available { units(&state.free) } else { 0 };
    let mut free: Vec<u32> = cluster.nodes().iter().map(free).collect();
    for pod in world.cluster_state().half_started().flat_map(|(_, pods)| pods) {
        let free = free.get_mut(pod.share.node.index())?;
        *free = free.saturating_sub(units(&pod.share.resources()));
    }
    let need = units(record.spec.shape.parts().1);
    let last = NodeId(u32::try_from(free.len().checked_sub(1)?).ok()?);
    Some(FreeBars {
        about: format!("free {}s per node; line = {need} needed", unit(fleet)),
        need,
        ends: (node_name(fleet, NodeId(0)), node_name(fleet, last)),
        free,
    })
}

fn runs(world: &World, record: &JobRecord, view: &mut InspectorView) {
    let fleet = world.fleet();
    view.chip("running", Tone::Plain, None);
    if record.backfilled {
        view.chip("backfilled", Tone::Plain, Some(Mark::Backfilled));
    }
    let end = record.started_at + record.spec.limit;
    view.headline = format!("Ends by {}, {}.", moment(end, world.now()), relative(world.now(), end));
    view.evidence = "It may end before its limit; nobody knows when.".to_owned();
    if let Some(passed) = world.passed(record.spec.id, record.attempt) {
        let due = moment(passed.due, world.now());
        let why =
            if end <= passed.due { "must have ended by then" } else { "leaves free what that one needs" };
        view.evidence = format!("It passed job {}, which is due by {due}, and {why}.", passed.job);
        view.link("passed", format!("job {}", passed.job), Thing::Job(passed.job));
    }
    let nodes: Vec<NodeId> = record.placement.nodes().collect();
    match nodes.as_slice() {
        [one] => view.link("runs on", node_name(fleet, *one), Thing::Node(*one)),
        several => view.fact("runs on", node_names(fleet, several)),
    }
    let total = record.placement.total();
    let units = u64::from(crate::words::units_of(fleet, &total));
    view.fact("holds", crate::words::counted(units, unit(fleet)));
    view.fact(
        "runs since",
        format!("{}, {}", moment(record.started_at, world.now()), relative(world.now(), record.started_at)),
    );
    view.fact("waited", span(record.started_at.since(record.spec.submit)));
    view.acts.push(act(Intent::CutSelected, "Cut off its nodes"));
    view.acts.push(command_act(world, Command::Order(Order::Requeue(record.spec.id))));
    view.acts.push(command_act(world, Command::Order(Order::Cancel(record.spec.id))));
}

fn has_ended(world: &World, record: &JobRecord, outcome: Outcome, view: &mut InspectorView) {
    let (chip, headline) = match outcome {
        Outcome::Completed => ("completed", "It ran to its end."),
        Outcome::TimeLimit => ("timed out", "It was stopped at its time limit, unfinished."),
        Outcome::Failed => ("failed", "It ended with an error of its own."),
        Outcome::NodeFail => ("node failure", "A node under it was lost."),
        Outcome::Preempted => ("preempted", "It had to make room for another job."),
        Outcome::Cancelled => ("cancelled", "It was taken back."),
    };
    view.chip(chip, if outcome == Outcome::TimeLimit { Tone::Warn } else { Tone::Plain }, None);
    view.headline = headline.to_owned();
    view.fact("ended", moment(record.ended_at, world.now()));
    view.fact("ran", span(record.ended_at.since(record.started_at)));
    view.fact("waited", span(record.started_at.since(record.spec.submit)));
}
