//! Gangs on a scheduler without gang scheduling: jobs, such as distributed training, that can't start until all of their
//! pods are bound.
//!
//! Each pod holds its resources from the time it is bound, and the job starts when its last pod is bound. Partly bound jobs
//! can deadlock, so a job that is still incomplete at its deadline restarts: its pods are deleted and created again. Under
//! load, restarts alone can go on forever. After a few of them the job is therefore suspended, and gets new pods only when
//! they all fit. Suspended jobs resume one at a time.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{JobId, NamedResources, Resources, Shape, SimDuration, SimTime};

use crate::{Amounts, Decision, KubeScheduler, Node, PodId, PodSpec};

/// A job is suspended after this many restarts. After `RESTARTS_MAX` it stays suspended, so that every run ends.
const RESTARTS_UNTIL_SUSPENDED: u32 = 3;
const RESTARTS_MAX: u32 = 100;

/// Divides a job into pods, and returns the request of each.
///
/// A job that requests nodes gets one pod per node. A job that requests tasks gets pods that fill the smallest node. If such
/// pods would waste so much of the larger nodes that the job could never fit, it gets the largest pods that divide every
/// node evenly.
///
/// `nodes` lists each node size, with the number of nodes of that size.
pub fn pod_sizes(shape: Shape, nodes: &[(Resources, u32)]) -> impl Iterator<Item = Resources> + use<> {
    let (parts, &each) = shape.parts();
    let tasks =
        || nodes.iter().map(|(node, count)| (node.times(&each), *count)).filter(|(tasks, _)| *tasks > 0);
    let per_pod = match (shape, tasks().map(|(tasks, _)| tasks).min()) {
        (Shape::Tasks { .. }, Some(least)) => {
            let room = tasks().fold(0u64, |sum, (tasks, count)| {
                sum.saturating_add(u64::from(tasks / least) * u64::from(count))
            });
            if room >= parts.div_ceil(least).into() {
                least
            } else {
                tasks().fold(least, |all, (tasks, _)| gcd(all, tasks))
            }
        }
        _ => 1,
    };
    (0..parts.div_ceil(per_pod)).map(move |pod| each.scaled(per_pod.min(parts - pod * per_pod)))
}

/// The pod for one part of a job, which requests `size` and the job's `named` resources.
pub fn job_pod(size: Resources, named: &NamedResources) -> PodSpec {
    let millicores = Amounts { cpu_milli: named.get(NamedResources::MILLICPU), ..Amounts::default() };
    let mut pod = PodSpec::new(millicores.plus(size.into()));
    pod.extended.add_all(&extended_resources(named));
    pod
}

/// The named resources of a job or node that become extended resources: all but millicores and GPU models.
pub fn extended_resources(named: &NamedResources) -> NamedResources {
    let is_extended =
        |name: &str| name != NamedResources::MILLICPU && !name.starts_with(NamedResources::GPU_PREFIX);
    named.iter().filter(|(name, _)| is_extended(name)).collect()
}

const fn gcd(one: u32, other: u32) -> u32 {
    if other == 0 { one } else { gcd(other, one % other) }
}

/// A pod's node, and the time when it was bound.
type Binding = (u32, SimTime);

/// An event in the life of a gang.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum GangEvent {
    /// The job's pod with index `pod` was bound. `is_complete` is true if it was the last one.
    Bound { job: JobId, pod: usize, node: u32, is_complete: bool },
    /// The job missed its deadline, and its pods were deleted. It is then either given new pods or suspended.
    Restarted { job: JobId },
}

#[derive(Clone, Debug)]
struct Gang {
    pods: Vec<(Arc<PodSpec>, PodId)>,
    unbound: usize,
    patience: SimDuration,
    deadline: Option<SimTime>,
    restarts: u32,
}

/// A [`KubeScheduler`] that tracks which job each pod belongs to, and restarts jobs that stay partly bound for too long.
///
/// The pods must not preempt.
#[derive(Clone, Debug)]
pub struct Gangs {
    scheduler: KubeScheduler,
    gangs: BTreeMap<JobId, Gang>,
    /// Each pod's job and its index in that job, indexed by [`PodId::index`].
    owners: Vec<(JobId, usize)>,
    deadlines: BTreeSet<(SimTime, JobId)>,
    /// The pod IDs of suspended jobs are stale.
    suspended: BTreeMap<JobId, Gang>,
    /// The job that was resumed last, until it is complete or suspended again.
    resumed: Option<JobId>,
}

impl Gangs {
    /// Wraps a scheduler. There are no jobs yet.
    pub const fn new(scheduler: KubeScheduler) -> Gangs {
        Gangs {
            scheduler,
            gangs: BTreeMap::new(),
            owners: Vec::new(),
            deadlines: BTreeSet::new(),
            suspended: BTreeMap::new(),
            resumed: None,
        }
    }

    /// The wrapped scheduler.
    pub const fn scheduler(&self) -> &KubeScheduler {
        &self.scheduler
    }

    /// See [`KubeScheduler::update_node`].
    pub fn update_node(&mut self, place: u32, node: Node, now: SimTime) {
        self.scheduler.update_node(place, node, now);
        self.resume(now);
    }

    /// Whether the job is suspended, which means that it has no pods until they all fit.
    pub fn is_suspended(&self, job: JobId) -> bool {
        self.suspended.contains_key(&job)
    }

    /// Creates a job's pods, replacing any that it had. A pod that is already bound comes with its node and the time of its
    /// binding.
    ///
    /// The job restarts if it is still incomplete `patience` after its first pod was bound.
    pub fn add(
        &mut self,
        job: JobId,
        pods: Vec<(Arc<PodSpec>, Option<Binding>)>,
        patience: SimDuration,
        now: SimTime,
    ) {
        let was_there = self.delete(job, now).is_some();
        let unbound = pods.iter().filter(|(_, bound)| bound.is_none()).count();
        let first = pods.iter().filter_map(|(_, bound)| Some(bound.as_ref()?.1)).min();
        let deadline = first.filter(|_| unbound > 0).map(|first| now.max(first + patience));
        let mut gang = Gang { pods: Vec::new(), unbound, patience, deadline, restarts: 0 };
        for (spec, bound) in pods {
            let id = match bound {
                Some((node, since)) => self.scheduler.add_bound_pod(spec, node, since, now),
                None => self.scheduler.add_pod(spec, now),
            };
            self.owners.resize(self.owners.len().max(id.index() + 1), (job, 0));
            self.owners[id.index()] = (job, gang.pods.len());
            gang.pods.push((self.scheduler.pod(id).clone(), id));
        }
        self.deadlines.extend(deadline.map(|at| (at, job)));
        self.gangs.insert(job, gang);
        if was_there {
            self.resume(now);
        }
    }

    /// Deletes a job's pods.
    pub fn remove(&mut self, job: JobId, now: SimTime) {
        self.delete(job, now);
        self.resume(now);
    }

    fn delete(&mut self, job: JobId, now: SimTime) -> Option<Gang> {
        self.suspended.remove(&job);
        self.resumed.take_if(|resumed| *resumed == job);
        let gang = self.gangs.remove(&job)?;
        gang.deadline.into_iter().for_each(|at| _ = self.deadlines.remove(&(at, job)));
        gang.pods.iter().for_each(|(_, id)| self.scheduler.remove_pod(*id, now));
        Some(gang)
    }

    fn create_again(&mut self, job: JobId, gang: Gang, now: SimTime) {
        self.add(job, gang.pods.into_iter().map(|(spec, _)| (spec, None)).collect(), gang.patience, now);
        self.gangs.get_mut(&job).into_iter().for_each(|new| new.restarts = gang.restarts);
    }

    /// Resumes the first suspended job that fits.
    fn resume(&mut self, now: SimTime) {
        if self.resumed.is_some() {
            return;
        }
        let fits = |gang: &Gang| {
            gang.restarts < RESTARTS_MAX
                && self.scheduler.has_room_for(gang.pods.iter().map(|(pod, _)| &**pod))
        };
        let first = self.suspended.iter().find(|(_, gang)| fits(gang)).map(|(job, _)| *job);
        if let Some((job, gang)) = first.and_then(|job| self.suspended.remove_entry(&job)) {
            self.create_again(job, gang, now);
            self.resumed = Some(job);
        }
    }

    /// Advances to the next event before `limit`, and returns it with its time.
    pub fn next_before(&mut self, limit: SimTime) -> Option<(SimTime, GangEvent)> {
        let due = self.deadlines.first().copied().filter(|(at, _)| *at < limit);
        while let Some(attempt) = self.scheduler.attempt_before(due.map_or(limit, |(at, _)| at)) {
            if let Decision::Bound { node } = attempt.decision {
                return Some((attempt.at, self.bound(attempt.pod, node, attempt.at)?));
            }
        }
        let (at, job) = due?;
        let mut gang = self.delete(job, at)?;
        gang.restarts += 1;
        if gang.restarts < RESTARTS_UNTIL_SUSPENDED {
            self.create_again(job, gang, at);
        } else {
            self.suspended.insert(job, gang);
        }
        self.resume(at);
        Some((at, GangEvent::Restarted { job }))
    }

    /// The time of the next binding or deadline, assuming that the caller changes nothing before then.
    pub fn next_at(&self) -> Option<SimTime> {
        self.scheduler.next_binding().into_iter().chain(self.deadlines.first().map(|(at, _)| *at)).min()
    }

    fn bound(&mut self, id: PodId, node: u32, at: SimTime) -> Option<GangEvent> {
        let &(job, pod) = self.owners.get(id.index())?;
        let gang = self.gangs.get_mut(&job)?;
        gang.unbound -= 1;
        if gang.unbound == 0 {
            gang.deadline.take().into_iter().for_each(|at| _ = self.deadlines.remove(&(at, job)));
        } else if gang.deadline.is_none() {
            self.deadlines.insert((*gang.deadline.insert(at + gang.patience), job));
        }
        let is_complete = gang.unbound == 0;
        if self.resumed.take_if(|resumed| is_complete && *resumed == job).is_some() {
            self.resume(at);
        }
        Some(GangEvent::Bound { job, pod, node, is_complete })
    }
}
