//! Jobs as Kueue's Workloads and as the PodGroups of Volcano and KAI. Their events are the scheduler's own steps.

use std::collections::BTreeMap;

use switchyard_actions::events::evictions::{who_evicted, why_evicted};
use switchyard_model::{JobId, SimTime};
use switchyard_queues::volcano::Phase;
use switchyard_queues::{Action, Kind, Step, StepKind};
use switchyard_sim::{JobRecord, JobState, World};

use super::super::context::Context;
use super::queues::{Listing, Queues, Resource, section};
use super::{age, table};

/// An event's time, type, reason and message.
type Event = (SimTime, &'static str, &'static str, String);

fn pod_count(world: &World, record: &JobRecord) -> usize {
    let job = world.queue_scheduler().and_then(|scheduler| scheduler.job(record.spec.id));
    job.map_or(record.spec.shape.parts().0 as usize, |job| job.pods.len())
}

/// The phase of a Volcano PodGroup.
fn phase(world: &World, record: &JobRecord) -> &'static str {
    let job = world.queue_scheduler().and_then(|scheduler| scheduler.job(record.spec.id));
    match record.state {
        JobState::Running => "Running",
        _ if job.is_some_and(|job| job.volcano.phase != Phase::Pending) => "Inqueue",
        _ => "Pending",
    }
}

/// The jobs that haven't ended, by ID.
pub(super) fn list(context: &Context<'_>, kind: Kind, queues: &Queues, wide: bool) -> Listing {
    let (world, state) = (context.world, context.world.cluster_state());
    let row = |record: &JobRecord| {
        let (name, queue) = (format!("job-{}", record.spec.id), queues.of_account(&record.spec.account));
        let age = age(world.now().since(record.spec.submit));
        match kind {
            Kind::Kueue => {
                let is_admitted = state.admission(record.spec.id).is_some();
                let [reserved, admitted] =
                    if is_admitted { [queue, "True"] } else { ["", ""] }.map(str::to_owned);
                vec![name, queues.local_queue(queue).to_owned(), reserved, admitted, String::new(), age]
            }
            Kind::Kai => vec![name, age],
            _ => {
                let pods = pod_count(world, record).to_string();
                let running = if record.state == JobState::Running { pods.clone() } else { String::new() };
                vec![name, phase(world, record).to_owned(), pods, running, age, queue.to_owned()]
            }
        }
    };
    let heads = match kind {
        Kind::Kueue => "NAME,QUEUE,RESERVED IN,ADMITTED,FINISHED,AGE",
        Kind::Kai => "NAME,AGE",
        _ if wide => "NAME,STATUS,MINMEMBER,RUNNINGS,AGE,QUEUE",
        _ => "NAME,STATUS,MINMEMBER,RUNNINGS,AGE",
    };
    let active = state.jobs().values().filter(|record| !matches!(record.state, JobState::Finished(_)));
    Listing { heads, rows: active.map(row).collect() }
}

/// One page for each of these names from [`list`].
pub(super) fn describe<'a>(
    context: &Context<'_>,
    kind: Kind,
    queues: &Queues,
    names: impl Iterator<Item = &'a str>,
) -> Vec<String> {
    let world = context.world;
    let steps = world.pending_steps();
    let page = |name: &str| {
        let record = world.cluster_state().job(JobId(name.strip_prefix("job-")?.parse().ok()?))?;
        Some(fields(world, kind, queues, record, name) + &event_table(world, events(context, record, &steps)))
    };
    names.filter_map(page).collect()
}

fn fields(world: &World, kind: Kind, queues: &Queues, record: &JobRecord, name: &str) -> String {
    let (id, queue) = (record.spec.id, queues.of_account(&record.spec.account));
    let job = world.queue_scheduler().and_then(|scheduler| scheduler.job(id));
    let priority = ("Priority", job.map(|job| job.priority.to_string()).unwrap_or_default());
    let pods = pod_count(world, record).to_string();
    let gpus = ("GPUs Requested", record.spec.shape.total().gpus.to_string());
    let resource = if kind == Kind::Kueue { Resource::Workload } else { Resource::PodGroup };
    let mut page = resource.heading(kind, name);
    if kind == Kind::Kueue {
        let local = queues.local_queue(queue).to_owned();
        let active = ("Active", (!record.held).to_string());
        section(&mut page, "Spec", &[active, ("Queue Name", local), priority, ("Pod Count", pods), gpus]);
        let admission = world.cluster_state().admission(id);
        let status = |is_true: bool| if is_true { "True" } else { "False" }.to_owned();
        let fields = [
            ("Quota Reserved", status(admission.is_some())),
            ("Cluster Queue", admission.map(|_| queue.to_owned()).unwrap_or_default()),
            ("Flavor", admission.map(|admission| admission.flavor.to_string()).unwrap_or_default()),
            ("Pods Ready", status(record.state == JobState::Running)),
        ];
        section(&mut page, "Status", &fields);
    } else {
        section(&mut page, "Spec", &[("Min Member", pods), ("Queue", queue.to_owned()), priority, gpus]);
        if kind != Kind::Kai {
            section(&mut page, "Status", &[("Phase", phase(world, record).to_owned())]);
        }
    }
    page
}

/// The recent decisions about a job, and then why it is still pending.
fn events(context: &Context<'_>, record: &JobRecord, pending: &BTreeMap<JobId, Vec<Step>>) -> Vec<Event> {
    let (world, id) = (context.world, record.spec.id);
    let mut events = Vec::new();
    for (at, decision) in world.queue_decisions() {
        if decision.job == id {
            events.extend(decision.steps.iter().map(|step| step_event(*at, step)));
        }
        if let Action::Evict(pods, cause) = &decision.action
            && pods.iter().any(|pod| pod.job == id)
        {
            let why = why_evicted(world, id, decision.job, *cause);
            events.push((*at, "Warning", "Evicted", format!("{}. {why}", who_evicted(id, decision.job))));
        }
    }
    if record.state == JobState::Pending {
        let is_looping = world.eviction_loop().is_some_and(|jobs| jobs.contains(&id));
        match (pending.get(&id).filter(|_| !is_looping), context.waiter(id)) {
            (Some(steps), _) => events.extend(steps.iter().map(|step| step_event(world.now(), step))),
            (None, Some(waiter)) => {
                let message = format!("{} {}", waiter.why.sentence(), waiter.why.evidence());
                events.push((world.now(), "Warning", "Pending", message));
            }
            (None, None) => {}
        }
    }
    events
}

fn step_event(at: SimTime, step: &Step) -> Event {
    let (kind, reason) = match step.kind {
        StepKind::Evict => ("Normal", "Preempting"),
        StepKind::Spare => ("Normal", "Spared"),
        StepKind::Start => ("Normal", "Scheduled"),
        StepKind::NoQuota => ("Warning", "NoQuota"),
        StepKind::NoRoom => ("Warning", "Unschedulable"),
        StepKind::Wait => ("Warning", "Pending"),
        _ => ("Normal", "Checked"),
    };
    (at, kind, reason, format!("{} {}", step.text, step.detail))
}

fn event_table(world: &World, events: Vec<Event>) -> String {
    if events.is_empty() {
        return "Events:       <none>\n".to_owned();
    }
    let row = |(at, kind, reason, message): Event| {
        vec![kind.to_owned(), reason.to_owned(), age(world.now().since(at)), message]
    };
    let rule = ["----", "------", "---", "-------"].map(str::to_owned).to_vec();
    let rows: Vec<Vec<String>> = std::iter::once(rule).chain(events.into_iter().map(row)).collect();
    table("Type,Reason,Age,Message", &rows)
        .lines()
        .fold("Events:\n".to_owned(), |page, line| page + "  " + line + "\n")
}
