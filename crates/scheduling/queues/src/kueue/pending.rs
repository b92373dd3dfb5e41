//! The pending jobs of each queue. Jobs of the same shape are parked together, so a wake-up costs one attempt per shape.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{JobId, SimTime};

use super::demand::{Demand, SetDemand};
use crate::Job;
use crate::tree::QueueId;

/// A job's position in its queue: highest priority first, then oldest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    priority: Reverse<i32>,
    pub(super) since: SimTime,
    pub(super) id: JobId,
}

/// Everything about a job that decides whether it fits.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Shape {
    priority: i32,
    /// The requests of each pod set.
    requests: Vec<[i64; 4]>,
    min_pods: u32,
    /// Selectors, tolerations, named resources and topology requests. They have no order of their own, so they are compared as text.
    constraints: String,
}

impl Shape {
    fn of(job: &Job, demand: &Demand<'_>) -> Shape {
        let (mut requests, mut constraints) = (Vec::new(), Vec::new());
        for set @ SetDemand { pod, total, .. } in &demand.sets {
            requests.push([total.gpu_milli, total.cpu_milli, total.memory_bytes, total.pods]);
            let named = (&pod.extended, set.listed().map(|listed| &listed.requests));
            let nodes = (
                &pod.node_selector,
                &pod.required_nodes,
                &pod.volume_nodes,
                &pod.only_nodes,
                &pod.tolerations,
            );
            constraints.push((nodes, named, set.topology()));
        }
        Shape {
            priority: job.priority,
            requests,
            min_pods: job.min_pods,
            constraints: serde_json::to_string(&constraints).unwrap_or_default(),
        }
    }
}

#[derive(Clone, Debug, Default)]
struct Class {
    jobs: BTreeSet<Rank>,
    is_parked: bool,
}

#[derive(Clone, Debug, Default)]
struct Line {
    classes: BTreeMap<Arc<Shape>, Class>,
    /// The first job of each class that isn't parked.
    fronts: BTreeSet<Rank>,
    parked: Vec<Arc<Shape>>,
    /// A job that has preempted stays first until it is admitted.
    preemptor: Option<JobId>,
}

impl Line {
    fn change(&mut self, shape: &Arc<Shape>, change: &dyn Fn(&mut Class)) {
        let class = self.classes.entry(Arc::clone(shape)).or_default();
        if let Some(front) = class.jobs.first() {
            self.fronts.remove(front);
        }
        change(class);
        match class.jobs.first() {
            _ if class.is_parked => {}
            Some(&front) => _ = self.fronts.insert(front),
            None => _ = self.classes.remove(shape),
        }
    }
}

/// A pending job.
#[derive(Clone, Debug)]
pub(super) struct Entry {
    pub(super) queue: QueueId,
    pub(super) rank: Rank,
    /// Where its next search for a flavor starts.
    pub(super) next_flavor: usize,
    shape: Arc<Shape>,
}

#[derive(Clone, Debug)]
pub(super) struct Pending {
    lines: Vec<Line>,
    entries: BTreeMap<JobId, Entry>,
}

impl Pending {
    pub(super) fn new(queues: usize) -> Pending {
        Pending { lines: vec![Line::default(); queues], entries: BTreeMap::new() }
    }

    /// Adds a job to its queue, unless all its pods have ended.
    pub(super) fn insert(&mut self, job: &Job, queue: QueueId, since: SimTime) {
        let Some(demand) = Demand::of(job, u32::MAX) else { return };
        let rank = Rank { priority: Reverse(job.priority), since, id: job.id };
        let shape = Arc::new(Shape::of(job, &demand));
        self.lines[queue].change(&shape, &|class| _ = class.jobs.insert(rank));
        self.entries.insert(job.id, Entry { queue, rank, next_flavor: 0, shape });
    }

    pub(super) fn remove(&mut self, id: JobId) -> Option<Entry> {
        let entry = self.entries.remove(&id)?;
        let line = &mut self.lines[entry.queue];
        line.change(&entry.shape, &|class| _ = class.jobs.remove(&entry.rank));
        line.preemptor.take_if(|preemptor| *preemptor == id);
        Some(entry)
    }

    pub(super) fn get(&self, id: JobId) -> Option<&Entry> {
        self.entries.get(&id)
    }

    pub(super) fn is_parked(&self, entry: &Entry) -> bool {
        self.lines[entry.queue].classes.get(&entry.shape).is_some_and(|class| class.is_parked)
    }

    pub(super) fn has_parked(&self, queue: QueueId) -> bool {
        !self.lines[queue].parked.is_empty()
    }

    pub(super) fn is_preemptor(&self, entry: &Entry) -> bool {
        self.lines[entry.queue].preemptor == Some(entry.rank.id)
    }

    pub(super) fn head(&self, queue: QueueId) -> Option<&Entry> {
        let line = &self.lines[queue];
        let preemptor = line.preemptor.and_then(|id| self.get(id)).filter(|entry| !self.is_parked(entry));
        preemptor.or_else(|| self.get(line.fronts.first()?.id))
    }

    pub(super) fn heads(&self) -> impl Iterator<Item = &Entry> {
        (0..self.lines.len()).filter_map(|queue| self.head(queue))
    }

    pub(super) fn set_next_flavor(&mut self, id: JobId, position: usize) {
        self.entries.entry(id).and_modify(|entry| entry.next_flavor = position);
    }

    pub(super) fn set_preemptor(&mut self, id: JobId) {
        if let Some(entry) = self.entries.get(&id) {
            self.lines[entry.queue].preemptor = Some(id);
        }
    }

    /// Parks the job with all others of its shape, including those that arrive before the next wake-up.
    pub(super) fn park(&mut self, id: JobId) {
        if let Some(entry) = self.entries.get(&id) {
            let line = &mut self.lines[entry.queue];
            line.change(&entry.shape, &|class| class.is_parked = true);
            line.parked.push(Arc::clone(&entry.shape));
        }
    }

    pub(super) fn wake(&mut self, queue: QueueId) {
        let line = &mut self.lines[queue];
        for shape in std::mem::take(&mut line.parked) {
            line.change(&shape, &|class| class.is_parked = false);
        }
    }

    /// Takes over which jobs are parked and which have preempted.
    pub(super) fn inherit(&mut self, previous: &Pending) {
        for (&id, entry) in &previous.entries {
            if previous.is_parked(entry) {
                self.park(id);
            }
            if previous.is_preemptor(entry) {
                self.set_preemptor(id);
            }
        }
    }
}
