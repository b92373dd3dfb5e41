//! A trace under kube-scheduler. This plays the controllers and the kubelets: it creates pods, and deletes them when they are done.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};
use std::sync::Arc;

use switchyard_kube::{Decision, GangEvent, Gangs, KubeScheduler, PodId, Profile};
use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_workload::kubernetes::PodTrace;

use super::schedule::{Ending, PodKey, Schedule, Stay};

/// From one pod of a gang to the next, and from a pod's end until the scheduler knows, as measured in replays on a real API server.
const CREATION_GAP: SimDuration = SimDuration::from_millis(9);
const DELETION_LAG: SimDuration = SimDuration::from_millis(20);
/// The default of `terminationGracePeriodSeconds`.
pub(super) const GRACE: SimDuration = SimDuration::from_secs(30);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Event {
    /// The stay at this place is over, unless that was moved.
    Release(usize, PodId),
    Create(PodKey),
}

/// Each pod runs for its job's duration from its own binding, whether the others run or not.
pub(super) fn independent(trace: &PodTrace, profile: Profile) -> Schedule {
    let mut scheduler = KubeScheduler::new(profile, trace.nodes.clone());
    trace.budgets.iter().for_each(|budget| scheduler.add_budget(budget.clone()));
    let (gap, lag) = (profile.scaled(CREATION_GAP), profile.scaled(DELETION_LAG));
    let submit = |key: PodKey| trace.jobs[key.job].job.spec.submit;
    let keys = (0..trace.jobs.len()).flat_map(|job| PodKey::of_job(trace, job));
    let creation =
        |key: PodKey| Reverse((submit(key) + gap.saturating_mul(key.pod as u64), Event::Create(key)));
    let mut events: BinaryHeap<_> = keys.map(creation).collect();
    let (mut pending, mut bound) =
        (BTreeMap::<PodId, (PodKey, SimTime)>::new(), BTreeMap::<PodId, usize>::new());
    let mut stays: Vec<Stay> = Vec::new();
    loop {
        let next = events.peek().map_or(SimTime::MAX, |Reverse((at, _))| *at);
        if let Some(attempt) = scheduler.attempt_before(next) {
            let at = attempt.at;
            match attempt.decision {
                Decision::Unschedulable => {}
                Decision::Bound { node } => {
                    let Some((pod, created)) = pending.remove(&attempt.pod) else { continue };
                    let end = at + trace.jobs[pod.job].duration;
                    bound.insert(attempt.pod, stays.len());
                    events.push(Reverse((end + lag, Event::Release(stays.len(), attempt.pod))));
                    stays.push(Stay {
                        pod,
                        node,
                        created,
                        bound: at,
                        end,
                        released: end + lag,
                        ending: Ending::Finished,
                    });
                }
                Decision::Preempts { victims, .. } => {
                    for (victim, place) in
                        victims.into_iter().filter_map(|victim| Some((victim, *bound.get(&victim)?)))
                    {
                        let Some(stay) = stays.get_mut(place).filter(|stay| stay.end > at + GRACE) else {
                            continue;
                        };
                        (stay.end, stay.released, stay.ending) = (at, at + GRACE, Ending::Evicted);
                        events.push(Reverse((stay.released, Event::Release(place, victim))));
                    }
                }
            }
            continue;
        }
        let Some(Reverse((now, event))) = events.pop() else { break };
        let (key, since) = match event {
            Event::Create(key) => (key, submit(key)),
            Event::Release(place, id) if bound.get(&id) == Some(&place) => {
                bound.remove(&id);
                scheduler.remove_pod(id, now);
                let Some(stay) = stays.get(place).filter(|stay| stay.ending == Ending::Evicted) else {
                    continue;
                };
                (stay.pod, stay.end)
            }
            Event::Release(..) => continue,
        };
        pending.insert(scheduler.add_pod(Arc::clone(&trace.jobs[key.job].pods[key.pod]), now), (key, since));
    }
    Schedule::until_last_release(stays, pending.into_values().collect())
}

/// Pods wait for the others of their job, as on the page. Nobody preempts.
pub(super) fn waiting(trace: &PodTrace, profile: Profile) -> Schedule {
    let mut gangs =
        Gangs::new(KubeScheduler::new(Profile { preemption: false, ..profile }, trace.nodes.clone()));
    let empty = gangs.scheduler().clone();
    let mut stays: Vec<Stay> = Vec::new();
    // Since when the pods of each incomplete job are pending, and the places of their stays.
    let mut open: BTreeMap<usize, (SimTime, Vec<usize>)> = BTreeMap::new();
    let mut ends: BinaryHeap<Reverse<(SimTime, usize)>> = BinaryHeap::new();
    let mut coming = trace.jobs.iter().enumerate().peekable();
    let close = |stays: &mut [Stay], places: &[usize], end: SimTime, ending: Ending| {
        places.iter().for_each(|&place| stays[place] = Stay { end, released: end, ending, ..stays[place] });
    };
    loop {
        let submit = coming.peek().map_or(SimTime::MAX, |(_, next)| next.job.spec.submit);
        let end = ends.peek().map_or(SimTime::MAX, |Reverse((at, _))| *at);
        if let Some((at, event)) = gangs.next_before(submit.min(end)) {
            let (GangEvent::Bound { job, .. } | GangEvent::Restarted { job }) = event;
            let job = job.0 as usize;
            let Some((created, places)) = open.get_mut(&job) else { continue };
            let GangEvent::Bound { pod, node, is_complete, .. } = event else {
                close(&mut stays, &std::mem::take(places), at, Ending::GaveUp);
                continue;
            };
            places.push(stays.len());
            stays.push(Stay {
                pod: PodKey { job, pod },
                node,
                created: *created,
                bound: at,
                end: at,
                released: at,
                ending: Ending::GaveUp,
            });
            if is_complete {
                let end = at + trace.jobs[job].duration;
                close(&mut stays, places, end, Ending::Finished);
                ends.push(Reverse((end, job)));
                open.remove(&job);
            }
        } else if end <= submit
            && let Some(Reverse((at, job))) = ends.pop()
        {
            gangs.remove(JobId(job as u64), at);
        } else if let Some((place, next)) = coming.next() {
            open.insert(place, (submit, Vec::new()));
            // A job that can never be complete would only block the others.
            if empty.has_room_for(next.pods.iter().map(|pod| &**pod)) {
                gangs.add(
                    JobId(place as u64),
                    next.pods.iter().map(|pod| (Arc::clone(pod), None)).collect(),
                    next.job.spec.limit,
                    submit,
                );
            }
        } else {
            break;
        }
    }
    let horizon = stays.iter().map(|stay| stay.released).max().unwrap_or_default();
    open.values().for_each(|(_, places)| close(&mut stays, places, horizon, Ending::GaveUp));
    let left = open.iter().flat_map(|(job, (since, _))| PodKey::of_job(trace, *job).map(|key| (key, *since)));
    Schedule::until_last_release(stays, left.collect())
}
