//! Replay pod by pod, for what a replay of whole jobs can't express: pods that work on their own, and the affinities, taints and
//! millicores of real pods.
//!
//! The loop here plays the controllers and the kubelets: it creates pods, runs them, and deletes them. A `PodScheduler` only decides.

mod first_fit;
mod first_fit_victims;
mod kube;
mod schedule;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

use switchyard_model::{Progress, SimDuration, SimTime};
use switchyard_scheduler::Discipline;
use switchyard_workload::kubernetes::PodTrace;

pub use schedule::{Ending, PodKey, PodSchedule, PodSpan};
pub(crate) use schedule::{as_jobs, next_tick};

/// The default of `terminationGracePeriodSeconds`.
const GRACE: SimDuration = SimDuration::from_secs(30);

/// The schedule of `trace`, or `None` if the discipline is neither kube-scheduler nor a first-fit baseline.
pub fn replay(trace: &PodTrace, discipline: &Discipline) -> Option<PodSchedule> {
    Some(match *discipline {
        Discipline::KubeScheduler(profile) => drive(trace, kube::Independent::new(trace, profile)),
        Discipline::Kubernetes(profile) => drive(trace, kube::Waiting::new(trace, profile)),
        Discipline::FirstFit(rules) => PodSchedule {
            tick: Some(first_fit::TICK),
            ..drive(trace, first_fit::Baseline::new(trace, rules))
        },
        _ => return None,
    })
}

trait PodScheduler: Sized {
    /// The time between the creation of one pod of a job and the next.
    fn creation_gap(&self) -> SimDuration {
        SimDuration::ZERO
    }

    fn add(&mut self, pod: PodKey, now: SimTime);

    /// The pod of the span at `place` has left its node. If it was evicted, the scheduler creates its replacement.
    fn remove(&mut self, place: usize, span: &PodSpan);

    /// Makes its next decision if that comes before `limit`, and returns whether it did.
    fn decide_before(&mut self, limit: SimTime, pods: &mut Pods<'_>) -> bool;

    /// The places of the spans whose pods are bound but have not been started.
    fn still_waiting(self) -> Vec<usize> {
        Vec::new()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Event {
    /// The span at `place` is over, unless an eviction has ended it earlier. At one instant, lower ranks come first.
    Release {
        rank: usize,
        place: usize,
    },
    Create(PodKey),
}

/// What has become of the pods so far.
struct Pods<'a> {
    trace: &'a PodTrace,
    events: BinaryHeap<Reverse<(SimTime, Event)>>,
    /// The pods that are not working yet, and since when.
    pending: BTreeMap<PodKey, SimTime>,
    spans: Vec<PodSpan>,
}

impl Pods<'_> {
    /// Puts a pod on a node, where it waits to be [started](Self::start). Returns the place of its span.
    fn bind(&mut self, pod: PodKey, node: u32, now: SimTime) -> usize {
        debug_assert!(self.pending.contains_key(&pod), "only pending pods are bound");
        let created = self.pending.get(&pod).copied().unwrap_or(now);
        self.spans.push(PodSpan::bound(pod, node, created, now));
        self.spans.len() - 1
    }

    /// The pod works from `now` on. Given its end, `release` says when the scheduler learns that its share is free.
    fn start(&mut self, place: usize, now: SimTime, rank: usize, release: impl FnOnce(SimTime) -> SimTime) {
        let span = &mut self.spans[place];
        span.end = Progress::new(now, self.trace.jobs[span.pod.job].duration).ends_at();
        (span.started, span.released, span.ending) = (now, release(span.end), Ending::Finished);
        self.pending.remove(&span.pod);
        self.events.push(Reverse((span.released, Event::Release { rank, place })));
    }

    /// The pod loses its work and is pending again. It holds its share for the grace period.
    fn evict(&mut self, place: usize, now: SimTime) {
        let span = &mut self.spans[place];
        (span.end, span.released, span.ending) = (now, now + GRACE, Ending::Evicted);
        self.pending.insert(span.pod, now);
        self.events.push(Reverse((span.released, Event::Release { rank: 0, place })));
    }
}

fn drive(trace: &PodTrace, mut scheduler: impl PodScheduler) -> PodSchedule {
    let submit = |pod: PodKey| trace.jobs[pod.job].job.spec.submit;
    let gap = scheduler.creation_gap();
    let creation =
        |pod: PodKey| Reverse((submit(pod) + gap.saturating_mul(pod.pod as u64), Event::Create(pod)));
    let events = (0..trace.jobs.len()).flat_map(|job| PodKey::of_job(trace, job)).map(creation).collect();
    let mut pods = Pods { trace, events, pending: BTreeMap::new(), spans: Vec::new() };
    let mut last = None;
    loop {
        let next = pods.events.peek().map_or(SimTime::MAX, |Reverse((at, _))| *at);
        if scheduler.decide_before(next, &mut pods) {
            continue;
        }
        let Some(Reverse((now, event))) = pods.events.pop() else { break };
        // A grace period can end just when the pod would have.
        if last.replace((now, event)) == Some((now, event)) {
            continue;
        }
        match event {
            Event::Create(pod) => {
                pods.pending.insert(pod, submit(pod));
                scheduler.add(pod, now);
            }
            Event::Release { place, .. } if pods.spans[place].released == now => {
                scheduler.remove(place, &pods.spans[place]);
            }
            Event::Release { .. } => {}
        }
    }
    let mut schedule = PodSchedule::new(pods.spans, pods.pending.into_iter().collect());
    for place in scheduler.still_waiting() {
        schedule.spans[place].give_up(schedule.horizon);
    }
    schedule
}
