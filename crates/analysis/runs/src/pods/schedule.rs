//! The result of a replay pod by pod, and its two views as a [`Run`], from which the usual metrics are computed.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_kube::{Amounts, PodSpec};
use switchyard_model::{
    CompactPlacement, FailureCause, GpuSet, Job, JobId, JobSpec, NodeId, NodeShare, Outcome, Placement,
    Resources, Shape, SharedSort, SimDuration, SimTime, Truth,
};
use switchyard_scheduler::metrics::ResourceTime;
use switchyard_scheduler::{Run, Span};
use switchyard_traces::kubernetes::PodTrace;

use super::FailureLog;

/// Identifies a pod by the index of its job in the trace, and its own index in that job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PodKey {
    pub job: usize,
    pub pod: usize,
}

impl PodKey {
    /// All pods of one job.
    pub fn of_job(trace: &PodTrace, job: usize) -> impl Iterator<Item = PodKey> + use<> {
        (0..trace.jobs[job].pods.len()).map(move |pod| PodKey { job, pod })
    }

    pub fn spec(self, trace: &PodTrace) -> &Arc<PodSpec> {
        &trace.jobs[self.job].pods[self.pod]
    }

    /// Its requests in whole CPUs, as Slurm gets them, so that a job counts as the same work under every policy.
    pub(crate) fn rounded_up(self, trace: &PodTrace) -> Resources {
        resources(self.spec(trace).requests, 999)
    }
}

/// Why a pod left its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Finished,
    /// It was preempted, and its work is lost.
    Evicted,
    /// It never worked, because the rest of its job was not bound in time.
    GaveUp,
    /// Its node failed, or under gang scheduling the node of another pod of its job.
    NodeFailed(FailureCause),
    /// It was still working when the replay was stopped.
    Stopped,
}

impl Ending {
    /// The outcome of the pod's attempt, or `None` if it never started or never ended.
    pub(super) const fn outcome(self) -> Option<Outcome> {
        match self {
            Ending::Finished => Some(Outcome::Completed),
            Ending::Evicted => Some(Outcome::Preempted),
            Ending::NodeFailed(_) => Some(Outcome::NodeFail),
            Ending::GaveUp | Ending::Stopped => None,
        }
    }

    /// Whether the pod's controller creates a replacement.
    pub(super) const fn is_interruption(self) -> bool {
        matches!(self, Ending::Evicted | Ending::NodeFailed(_))
    }

    /// Whether this was the pod's last attempt.
    const fn is_final(self) -> bool {
        matches!(self, Ending::Finished | Ending::Stopped)
    }
}

/// A pod's time on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PodSpan {
    pub pod: PodKey,
    pub node: u32,
    /// When the pod became pending.
    pub created: SimTime,
    pub bound: SimTime,
    /// When it began to work: at its binding, unless it waited for the rest of its job.
    pub started: SimTime,
    /// When it finished, was evicted or gave up.
    pub end: SimTime,
    /// When its resources were released.
    pub released: SimTime,
    pub ending: Ending,
}

impl PodSpan {
    /// A pod that has just been bound.
    pub const fn bound(pod: PodKey, node: u32, created: SimTime, now: SimTime) -> PodSpan {
        PodSpan {
            pod,
            node,
            created,
            bound: now,
            started: now,
            end: now,
            released: now,
            ending: Ending::GaveUp,
        }
    }

    pub(super) const fn give_up(&mut self, now: SimTime) {
        self.started = now;
        self.end = now;
        self.released = now;
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PodSchedule {
    /// Each pod's time on a node, in binding order.
    pub spans: Vec<PodSpan>,
    /// The pods that were still pending when the run stopped, and since when.
    pub left: Vec<(PodKey, SimTime)>,
    /// When the last pod was gone.
    pub horizon: SimTime,
    /// The scheduler's period, if it polls. It samples the cluster before it binds.
    pub tick: Option<SimDuration>,
    /// The effects of failures and checkpoints. Only in a replay with hardware, failures, checkpoints or a stop time.
    pub failures: Option<FailureLog>,
}

impl PodSchedule {
    pub fn new(spans: Vec<PodSpan>, left: Vec<(PodKey, SimTime)>) -> PodSchedule {
        let horizon = spans.iter().map(|span| span.released).max().unwrap_or_default();
        PodSchedule { spans, left, horizon, tick: None, failures: None }
    }

    /// For each pod that was left, a span that is pending to the end and holds nothing.
    pub fn left_pending(&self) -> impl Iterator<Item = PodSpan> {
        self.left.iter().map(|&(pod, since)| PodSpan::bound(pod, 0, since, self.horizon))
    }

    pub(super) fn by_job(&self, trace: &PodTrace) -> Vec<Vec<&PodSpan>> {
        let mut by_job = vec![Vec::new(); trace.jobs.len()];
        for span in &self.spans {
            by_job[span.pod.job].push(span);
        }
        by_job
    }

    /// The view for waits and slowdowns. A job is pending while any of its pods is, so an attempt starts whenever none is, and an
    /// eviction or a failure ends it. Unless the replay was stopped, jobs with a pod that never finished are left out.
    pub fn by_jobs(&self, trace: &PodTrace) -> Run {
        let is_stopped = self.failures.as_ref().is_some_and(|log| log.stopped.is_some());
        let unbound: Vec<PodSpan> =
            self.left.iter().map(|&(pod, since)| PodSpan::bound(pod, 0, since, SimTime::MAX)).collect();
        let mut by_job = self.by_job(trace);
        for span in &unbound {
            by_job[span.pod.job].push(span);
        }
        let mut attempts = Vec::new();
        for (job, mut spans) in trace.jobs.iter().zip(by_job) {
            let is_pending = spans.iter().filter(|span| span.ending.is_final()).count() < job.pods.len();
            if is_pending && !is_stopped {
                continue;
            }
            spans.shared_sort_by_key(|span| span.created);
            let Some(first) = spans.first() else { continue };
            let mut current = new_span(job.job.spec.id, first.created, first.bound);
            let mut latest: Vec<Option<&PodSpan>> = vec![None; job.pods.len()];
            for &span in &spans {
                if span.created > current.start {
                    let replaced =
                        spans.iter().find(|other| other.pod == span.pod && other.end == span.created);
                    let outcome =
                        replaced.and_then(|other| other.ending.outcome()).unwrap_or(Outcome::Preempted);
                    let placement = placement_of(trace, &latest);
                    attempts.push(Span { end: span.created, outcome, placement, ..current });
                    current.attempt += 1;
                    current.eligible = span.created;
                }
                current.start = current.start.max(span.bound);
                latest[span.pod.pod] = Some(span);
            }
            if is_pending {
                continue;
            }
            for span in latest.iter().flatten() {
                current.end = current.end.max(span.end);
                if span.ending == Ending::Stopped {
                    // This is how a replay of whole jobs marks the attempts that it was stopped in.
                    current.outcome = Outcome::Cancelled;
                }
            }
            attempts.push(Span { placement: placement_of(trace, &latest), ..current });
        }
        attempts.shared_sort_by_key(|span| span.start);
        run(trace, attempts)
    }

    /// The GPU time that pods held before the last pod of their job was bound.
    pub fn stranded(&self, trace: &PodTrace) -> ResourceTime {
        let mut sum = ResourceTime::default();
        for (job, spans) in trace.jobs.iter().zip(self.by_job(trace)) {
            let complete = completions(&spans, job.pods.len());
            for span in spans {
                let next = complete.get(complete.partition_point(|at| *at < span.bound));
                let until = next.map_or(span.end, |at| span.end.min(*at));
                sum += ResourceTime::of(span.pod.spec(trace).requests.gpus, until.since(span.bound));
            }
        }
        sum
    }
}

/// The times when a job became fully bound, in order.
fn completions(spans: &[&PodSpan], pods: usize) -> Vec<SimTime> {
    let lost = spans.iter().filter(|span| !span.ending.is_final()).map(|span| (span.end, -1));
    let mut changes: Vec<(SimTime, i64)> = spans.iter().map(|span| (span.bound, 1)).chain(lost).collect();
    changes.shared_sort();
    let mut placed = 0;
    changes.retain(|(_, change)| {
        placed += change;
        placed >= pods as i64
    });
    changes.into_iter().map(|(at, _)| at).collect()
}

/// The view for what is in use on each node: each span becomes a job of its own, which holds its share from `bound` to `released`.
pub fn as_jobs(trace: &PodTrace, pods: impl Iterator<Item = PodSpan>) -> (Run, Vec<Job>) {
    let (mut spans, mut jobs) = (Vec::new(), Vec::new());
    for (id, pod) in (0..).map(JobId).zip(pods) {
        // Rounded down, so that a node never holds more than it has.
        let per_node = resources(pod.pod.spec(trace).requests, 0);
        let spec = JobSpec::new(id, pod.created, SimDuration::ZERO, Shape::Nodes { nodes: 1, per_node });
        jobs.push(Job { spec: Arc::new(spec), truth: Truth::new(SimDuration::ZERO) });
        let is_evicted = pod.ending == Ending::Evicted;
        spans.push(Span {
            end: pod.released,
            placement: placement([(pod.node, per_node)]),
            outcome: pod.ending.outcome().unwrap_or(Outcome::Completed),
            preempted_at: is_evicted.then_some(pod.end),
            ..new_span(id, pod.created, pod.bound)
        });
    }
    (run(trace, spans), jobs)
}

/// Converts a pod's amounts to resources with whole CPUs, after adding `rounding` millicores.
fn resources(amounts: Amounts, rounding: u64) -> Resources {
    let narrow = |amount: u64| amount.try_into().unwrap_or(u32::MAX);
    let cpus = narrow(amounts.cpu_milli.saturating_add(rounding) / 1000);
    Resources { cpus, gpus: narrow(amounts.gpus), memory_mib: amounts.memory_bytes >> 20 }
}

/// What these pods of one job hold on each node.
fn placement_of(trace: &PodTrace, pods: &[Option<&PodSpan>]) -> CompactPlacement {
    let mut held: BTreeMap<u32, Resources> = BTreeMap::new();
    for span in pods.iter().flatten() {
        let sum = held.entry(span.node).or_default();
        *sum = sum.plus(&span.pod.rounded_up(trace));
    }
    placement(held)
}

/// Kubernetes counts GPUs and doesn't say which ones a pod gets, so every share has the first ones.
fn placement(held: impl IntoIterator<Item = (u32, Resources)>) -> CompactPlacement {
    let share = |(node, Resources { cpus, gpus, memory_mib })| NodeShare {
        node: NodeId(node),
        cpus,
        memory_mib,
        gpus: GpuSet::first(gpus),
    };
    CompactPlacement::from(&Placement(held.into_iter().map(share).collect()))
}

fn new_span(job: JobId, submit: SimTime, start: SimTime) -> Span {
    Span {
        job,
        attempt: 1,
        submit,
        eligible: submit,
        start,
        end: start,
        placement: placement([]),
        backfilled: false,
        outcome: Outcome::Completed,
        preempted_at: None,
    }
}

fn run(trace: &PodTrace, spans: Vec<Span>) -> Run {
    Run { policy: Arc::default(), capacity: trace.fleet.capacity(), spans, never_started: Vec::new() }
}

/// The first tick at or after a moment.
pub fn next_tick(at: SimTime, tick: SimDuration) -> SimTime {
    SimTime::from_micros(at.as_micros().div_ceil(tick.as_micros()).saturating_mul(tick.as_micros()))
}
