//! Jobs as Kueue's Workloads and as the PodGroups of Volcano and KAI. Their events are the scheduler's own steps.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_actions::events::evictions::{who_evicted, why_evicted};
use switchyard_forecast::DumpedJob;
use switchyard_model::{JobId, SimTime};
use switchyard_queues::volcano::Phase;
use switchyard_queues::{Action, Job, Kind, Step, StepKind};
use switchyard_sim::{JobRecord, JobState, World};

use super::super::context::Context;
use super::queues::{Listing, Queues, Resource, gpu_amount, section};
use super::{age, namespace_and_name, table};

/// An event's time, type, reason and message.
type Event = (SimTime, &'static str, &'static str, String);

pub(super) type LocalCounts = BTreeMap<(String, String), [usize; 2]>;

/// A job that hasn't ended, from the simulated cluster or from a dump.
struct Workload {
    id: JobId,
    /// `job-7`, or `namespace/name` in a dump.
    name: String,
    queue: String,
    local_queue: String,
    created: SimTime,
    /// `None` while the scheduler doesn't know the job.
    priority: Option<i32>,
    pods: usize,
    min_pods: usize,
    running_pods: usize,
    gpus: f64,
    is_active: bool,
    /// Whether Volcano has let it into the queue.
    is_enqueued: bool,
    /// The flavor in which Kueue has reserved quota for it.
    flavor: Option<Arc<str>>,
    awaits_admission_checks: bool,
}

impl Workload {
    /// All workloads that haven't ended, sorted by ID.
    fn all(context: &Context<'_>, queues: &Queues<'_>) -> Vec<Workload> {
        let records = context.world.cluster_state().jobs().values();
        let active = records.filter(|record| !matches!(record.state, JobState::Finished(_)));
        if let Some(dump) = &queues.dump {
            let is_added = |id| context.live.is_some_and(|live| live.reported(id).is_none());
            let added =
                active.filter(|record| is_added(record.spec.id) && context.world.queue_scheduler().is_some());
            let added = added.map(|record| Workload::simulated(context.world, queues, record));
            return dump.jobs.iter().map(Workload::dumped).chain(added).collect();
        }
        active.map(|record| Workload::simulated(context.world, queues, record)).collect()
    }

    fn simulated(world: &World, queues: &Queues<'_>, record: &JobRecord) -> Workload {
        let spec = &record.spec;
        let job = world.queue_scheduler().and_then(|scheduler| scheduler.job(spec.id));
        let pods = job.map_or(spec.shape.parts().0 as usize, |job| job.pods.len());
        let queue = queues.of_account(&spec.account);
        Workload {
            id: spec.id,
            name: format!("job-{}", spec.id),
            queue: queue.to_owned(),
            local_queue: queues.local_queue(queue).to_owned(),
            awaits_admission_checks: false,
            created: spec.submit,
            priority: job.map(|job| job.priority),
            pods,
            min_pods: pods,
            running_pods: if record.state == JobState::Running { pods } else { 0 },
            gpus: f64::from(spec.shape.total().gpus),
            is_active: !record.held,
            is_enqueued: job.is_some_and(is_enqueued),
            flavor: world.cluster_state().admission(spec.id).map(|admission| Arc::clone(&admission.flavor)),
        }
    }

    fn dumped(DumpedJob { queued, gpus }: &DumpedJob) -> Workload {
        let job = &queued.job;
        Workload {
            id: job.id,
            name: queued.object_name.clone(),
            queue: job.queue.to_string(),
            local_queue: queued.local_queue.clone(),
            awaits_admission_checks: queued.awaits_admission_checks,
            created: job.created,
            priority: Some(job.priority),
            pods: job.pods.len(),
            min_pods: job.admission.as_ref().map_or(job.min_pods, |admission| admission.pods) as usize,
            running_pods: job.pods.iter().filter(|pod| pod.is_running()).count(),
            gpus: *gpus,
            is_active: !job.kueue.is_deactivated,
            is_enqueued: is_enqueued(job),
            flavor: job.admission.as_ref().map(|admission| Arc::clone(&admission.flavor)),
        }
    }

    const fn is_running(&self) -> bool {
        self.running_pods >= self.min_pods
    }

    /// The phase of a Volcano PodGroup.
    const fn phase(&self) -> &'static str {
        match (self.is_running(), self.is_enqueued) {
            (true, _) => "Running",
            (false, true) => "Inqueue",
            (false, false) => "Pending",
        }
    }

    const fn is_admitted(&self) -> bool {
        self.flavor.is_some() && !self.awaits_admission_checks
    }

    fn row(&self, kind: Kind, queues: &Queues<'_>) -> Vec<String> {
        let (name, age) = (self.name.clone(), age(queues.now.since(self.created)));
        match kind {
            Kind::Kueue => {
                let reserved = if self.flavor.is_some() { self.queue.clone() } else { String::new() };
                let admitted = if self.is_admitted() { "True" } else { "" }.to_owned();
                vec![name, self.local_queue.clone(), reserved, admitted, String::new(), age]
            }
            Kind::Kai => vec![name, age],
            _ => {
                let running =
                    if self.running_pods > 0 { self.running_pods.to_string() } else { String::new() };
                vec![
                    name,
                    self.phase().to_owned(),
                    self.min_pods.to_string(),
                    running,
                    age,
                    self.queue.clone(),
                ]
            }
        }
    }

    fn fields(&self, kind: Kind) -> String {
        let priority = ("Priority", self.priority.map(|value| value.to_string()).unwrap_or_default());
        let gpus = ("GPUs Requested", gpu_amount(self.gpus));
        let resource = if kind == Kind::Kueue { Resource::Workload } else { Resource::PodGroup };
        let mut page = resource.heading(kind, &self.name);
        if kind == Kind::Kueue {
            let (active, local) = (self.is_active.to_string(), self.local_queue.clone());
            let pods = ("Pod Count", self.pods.to_string());
            section(&mut page, "Spec", &[("Active", active), ("Queue Name", local), priority, pods, gpus]);
            let status = |is_true: bool| if is_true { "True" } else { "False" }.to_owned();
            let fields = [
                ("Quota Reserved", status(self.flavor.is_some())),
                ("Cluster Queue", self.flavor.as_ref().map(|_| self.queue.clone()).unwrap_or_default()),
                ("Flavor", self.flavor.as_deref().unwrap_or_default().to_owned()),
                ("Pods Ready", status(self.is_running())),
            ];
            section(&mut page, "Status", &fields);
        } else {
            let members = ("Min Member", self.min_pods.to_string());
            section(&mut page, "Spec", &[members, ("Queue", self.queue.clone()), priority, gpus]);
            if kind != Kind::Kai {
                section(&mut page, "Status", &[("Phase", self.phase().to_owned())]);
            }
        }
        page
    }
}

fn is_enqueued(job: &Job) -> bool {
    job.volcano.phase != Phase::Pending
}

/// The numbers of pending and admitted Workloads, by the namespace and name of their LocalQueue.
pub(super) fn counts_by_local_queue(context: &Context<'_>, queues: &Queues<'_>) -> LocalCounts {
    let mut counts = LocalCounts::new();
    for workload in Workload::all(context, queues) {
        let key = (namespace_and_name(&workload.name).0.to_owned(), workload.local_queue.clone());
        let [pending, admitted] = counts.entry(key).or_default();
        *pending += usize::from(workload.is_active && workload.flavor.is_none());
        *admitted += usize::from(workload.is_admitted());
    }
    counts
}

pub(super) fn list(context: &Context<'_>, kind: Kind, queues: &Queues<'_>, wide: bool) -> Listing {
    let heads = match kind {
        Kind::Kueue => "NAME,QUEUE,RESERVED IN,ADMITTED,FINISHED,AGE",
        Kind::Kai => "NAME,AGE",
        _ if wide => "NAME,STATUS,MINMEMBER,RUNNINGS,AGE,QUEUE",
        _ => "NAME,STATUS,MINMEMBER,RUNNINGS,AGE",
    };
    Listing { heads, rows: Workload::all(context, queues).iter().map(|one| one.row(kind, queues)).collect() }
}

/// One page for each workload that `is_wanted` accepts by name.
pub(super) fn describe(
    context: &Context<'_>,
    kind: Kind,
    queues: &Queues<'_>,
    is_wanted: &dyn Fn(&str) -> bool,
) -> Vec<String> {
    let pending = context.world.pending_steps();
    let page = |(index, workload): (usize, &Workload)| {
        let events = match queues.dump.as_ref().and_then(|dump| Some((dump, dump.jobs.get(index)?))) {
            Some((dump, job))
                if context.world.queue_scheduler().is_none() || job.queued.blocked.is_some() =>
            {
                dumped_events(job, &dump.chart.steps, queues.now)
            }
            _ => events(context, workload.id, &pending),
        };
        workload.fields(kind) + &event_table(queues.now, events)
    };
    Workload::all(context, queues)
        .iter()
        .enumerate()
        .filter(|(_, one)| is_wanted(&one.name))
        .map(page)
        .collect()
}

/// Why a job was pending when the dump was taken.
fn dumped_events(dumped: &DumpedJob, pending: &BTreeMap<JobId, Vec<Step>>, now: SimTime) -> Vec<Event> {
    match &dumped.queued.blocked {
        Some(reason) => vec![(now, "Warning", "Pending", reason.clone())],
        None => pending
            .get(&dumped.queued.job.id)
            .into_iter()
            .flatten()
            .map(|step| step_event(now, step))
            .collect(),
    }
}

/// The recent decisions about a job, and then why it is still pending.
fn events(context: &Context<'_>, id: JobId, pending: &BTreeMap<JobId, Vec<Step>>) -> Vec<Event> {
    let world = context.world;
    let mut events = Vec::new();
    for (at, decision) in world.queue_decisions() {
        if decision.job == id {
            events.extend(decision.steps.iter().map(|step| step_event(*at, step)));
        }
        if let Action::Evict(pods, cause) = &decision.action
            && pods.iter().any(|pod| pod.job == id)
        {
            let why = why_evicted(world, id, decision.job, *cause);
            events.push((
                *at,
                "Warning",
                "Evicted",
                format!("{}. {why}", who_evicted(world, id, decision.job)),
            ));
        }
    }
    if world.cluster_state().job(id).is_some_and(|record| record.state == JobState::Pending) {
        let is_looping = world.eviction_loop().is_some_and(|jobs| jobs.contains(&id));
        match (pending.get(&id).filter(|_| !is_looping), context.waiter(id)) {
            (Some(steps), _) => events.extend(steps.iter().map(|step| step_event(world.now(), step))),
            (None, Some(waiter)) => {
                let message = format!("{} {}", waiter.reason(), waiter.evidence());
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

fn event_table(now: SimTime, events: Vec<Event>) -> String {
    if events.is_empty() {
        return "Events:       <none>\n".to_owned();
    }
    let row = |(at, kind, reason, message): Event| {
        vec![kind.to_owned(), reason.to_owned(), age(now.since(at)), message]
    };
    let rule = ["----", "------", "---", "-------"].map(str::to_owned).to_vec();
    let rows: Vec<Vec<String>> = std::iter::once(rule).chain(events.into_iter().map(row)).collect();
    table("Type,Reason,Age,Message", &rows)
        .lines()
        .fold("Events:\n".to_owned(), |page, line| page + "  " + line + "\n")
}
