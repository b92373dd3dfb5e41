//! The allocate action, which places gangs, and the backfill action, which places pods that request nothing.

use std::collections::{BTreeMap, VecDeque};

use switchyard_model::{JobId, SharedSort};

use super::backlog::{Age, Backlog};
use super::config::Pass;
use super::hypernodes::HyperNodeId;
use super::nodes::{Choice, Vacancies, are_alike};
use super::order::Rank;
use super::session::{Session, Tally};
use crate::transaction::{Checkpoint, Operation};
use crate::tree::QueueId;
use crate::{Pod, PodKey, Usage};

/// A job's rank, and the younger jobs of its group, which get in line one at a time.
type Turn<'a> = (Rank, &'a [Age]);

impl<'a> Session<'a> {
    pub(super) fn allocate(&mut self) {
        let mut lines = self.lines();
        if lines.iter().all(Vec::is_empty) {
            return;
        }
        let mut vacancies = Vacancies::new(&self.cluster);
        // The pods that an elastic job has left to try.
        let mut untried: BTreeMap<JobId, VecDeque<PodKey>> = BTreeMap::new();
        // The rest of each group whose last job was hopeless. The queue stays first until one of its jobs takes a turn.
        let mut parked: Vec<&[Age]> = Vec::new();
        let mut queues = self.queue_heap(&|queue| !lines[queue].is_empty());
        while let Some(queue) = self.next_queue(&mut queues) {
            let line = &mut lines[queue];
            if self.is_overused(queue) {
                line.iter().for_each(|&((_, (_, job)), _)| self.block_overused(job, queue));
                continue;
            }
            let Some((rank @ (_, (_, job)), younger)) = line.pop() else {
                parked.clear();
                continue;
            };
            let is_hopeless = self.is_hopeless(job, queue, &mut vacancies);
            if is_hopeless && !self.is_overdue(self.job(job)) {
                parked.push(younger);
            } else {
                for jobs in parked.drain(..).chain([younger]) {
                    let passed = jobs.partition_point(|&(_, job)| self.rank(job) < rank);
                    if let [(_, next), younger @ ..] = &jobs[passed..] {
                        insert(line, (self.rank(*next), younger));
                    }
                }
            }
            if !is_hopeless {
                let mut pods = untried.remove(&job).unwrap_or_else(|| self.pending_pods(job, false).into());
                if self.take_turn(job, &mut pods, &vacancies) && !pods.is_empty() {
                    insert(line, (self.rank(job), &[]));
                    untried.insert(job, pods);
                }
            }
            self.return_queue(&mut queues, queue);
        }
    }

    /// The jobs of each queue, with the first to be served last.
    fn lines(&self) -> Vec<Vec<Turn<'a>>> {
        let Backlog { groups, others } = &self.engine.backlog;
        // In a hierarchy, even a hopeless turn can reorder the heap of queues. An earlier action may have changed a job.
        let uses_groups = !self.log.explains_pending
            && !self.config.has_hierarchy
            && self.nominations.is_empty()
            && self.cluster.changes_since(Checkpoint::default()).is_empty();
        let single = if uses_groups { others } else { &self.cluster.waiting };
        let mut lines = Vec::new();
        for jobs in self.active_jobs(single, |_, _, tally| tally.pending > 0) {
            lines.push(jobs.iter().map(|&job| (self.rank(job), &[][..])).collect::<Vec<Turn<'a>>>());
        }
        for (shape, jobs) in groups.iter().filter(|_| uses_groups) {
            lines[shape.queue].push((self.rank(jobs[0].1), &jobs[1..]));
        }
        lines.iter_mut().for_each(|line| line.shared_sort_by(|one, other| other.0.cmp(&one.0)));
        lines
    }

    /// Whether a job of identical pods is sure to end its turn with nothing. Counting is much faster than placing pods
    /// and undoing it, and most turns in a busy cluster end this way.
    fn is_hopeless(&mut self, id: JobId, queue: QueueId, vacancies: &mut Vacancies) -> bool {
        let entry = self.entry(id);
        let job = &entry.job;
        let Some(Pod { spec, .. }) = job.pods.first().filter(|_| job.volcano.is_uniform) else {
            return false;
        };
        // An attempt that fails still stops a nominated pod from preempting, and cancels this cycle's nomination.
        let has_nominations = (!job.volcano.nominated_nodes.is_empty() && self.config.has(Pass::Preempt))
            || self
                .nominations
                .range(PodKey { job: id, index: 0 }..)
                .next()
                .is_some_and(|(pod, _)| pod.job == id);
        if has_nominations || self.log.is_exhaustive {
            return false;
        }
        let tally = Tally::of(entry);
        let needed = if self.can_start(tally) || self.may_hold(job, tally) { 1 } else { tally.missing() };
        let request = Usage::of_pod(spec.requests) * needed.into();
        if let Some(refusal) = self.refusal(queue, spec, needed) {
            self.block_by_queue(id, refusal, request);
        } else if vacancies.may_fit(&self.cluster, spec, needed.into()) {
            return false;
        } else if self.log.explains_pending {
            let spec = spec.clone();
            let room = vacancies.count_room(&self.cluster, &spec, needed.into());
            self.block_by_nodes(id, &spec, room as u32, needed);
        }
        true
    }

    /// Places pods until the job reaches its minimum, or one more if it already has. Returns whether it may go on.
    fn take_turn(&mut self, job: JobId, pods: &mut VecDeque<PodKey>, vacancies: &Vacancies) -> bool {
        let checkpoint = self.cluster.checkpoint();
        let steps = self.log.step_count(job);
        self.note_turn(job);
        let choices = if self.network.is_some() && self.job(job).volcano.network_topology.is_some() {
            self.place_in_best_hypernode(job, pods, vacancies)
        } else {
            self.place(job, pods, None, vacancies)
        };
        let can_start = !choices.is_empty() && self.can_start(Tally::of(self.entry(job)));
        if can_start && choices.iter().any(|choice| choice.operation == Operation::Place) {
            self.note_choices(job, &choices);
            self.bind(job, checkpoint);
        } else {
            self.log.truncate(job, steps);
            if !choices.is_empty() {
                self.block_holding(job);
            }
        }
        can_start
    }

    /// Takes pods from the list and gives them nodes, within a HyperNode if there is one. If the job can neither start
    /// nor hold its places, everything is undone and the result is empty.
    pub(super) fn place(
        &mut self,
        job: JobId,
        pods: &mut VecDeque<PodKey>,
        within: Option<HyperNodeId>,
        vacancies: &Vacancies,
    ) -> Vec<Choice> {
        let checkpoint = self.cluster.checkpoint();
        let entry = self.entry(job);
        let (queue, is_elastic) = (entry.queue, entry.job.pods.len() > entry.job.min_pods as usize);
        let mut tally = Tally::of(entry);
        let needed = tally.missing().max(1);
        let within = within.zip(self.engine.hypernodes.as_ref());
        let mut near = within.and_then(|_| self.hypernode_of(job));
        let (mut choices, mut without_room) = (Vec::new(), None);
        while let Some(pod) = pods.pop_front() {
            let (spec, request) = (self.pod(pod).spec.clone(), self.request(pod));
            if let Some(refusal) = self.refusal(queue, &spec, 1) {
                self.block_by_queue(job, refusal, request);
                continue;
            }
            if self.nominated_node(pod).is_some() {
                self.examined.insert(pod);
            }
            if without_room.as_ref().is_some_and(|other| are_alike(&spec, other)) {
                continue;
            }
            let nodes = within.map_or(vacancies.nodes_for(&spec), |(id, tree)| &tree.all[id].nodes);
            let Some(choice) = self.choose_node(pod, nodes, near) else {
                self.block_by_nodes(job, &spec, choices.len() as u32, needed);
                without_room = Some(spec);
                if is_elastic {
                    continue;
                }
                break;
            };
            self.assign(pod, choice.node, choice.operation);
            choices.push(choice);
            *(if choice.operation == Operation::Place { &mut tally.ready } else { &mut tally.pipelined }) +=
                1;
            near = within.map(|(_, tree)| tree.join(near, tree.leaves[choice.node as usize]));
            if self.can_start(tally) {
                break;
            }
        }
        if !self.can_start(tally) && !self.may_hold(self.job(job), tally) {
            self.undo(checkpoint);
            choices.clear();
        }
        choices
    }

    pub(super) fn backfill(&mut self) {
        let others = &self.engine.backlog.others;
        let jobs = self
            .active_jobs(others, |session, _, tally| tally.best_effort > 0 && session.can_start(tally))
            .concat();
        if jobs.is_empty() {
            return;
        }
        let vacancies = Vacancies::new(&self.cluster);
        for (_, (_, job)) in self.ranked(&jobs).into_iter().rev() {
            let checkpoint = self.cluster.checkpoint();
            let mut choices = Vec::new();
            for pod in self.pending_pods(job, true) {
                let spec = self.pod(pod).spec.clone();
                match self.choose_node(pod, vacancies.nodes_for(&spec), None) {
                    Some(choice) if choice.operation == Operation::Place => {
                        self.assign(pod, choice.node, choice.operation);
                        choices.push(choice);
                    }
                    _ => self.block_by_nodes(job, &spec, 0, 1),
                }
            }
            if !choices.is_empty() {
                self.note_backfill(job, &choices);
                self.bind(job, checkpoint);
            }
        }
    }
}

fn insert<'a>(line: &mut Vec<Turn<'a>>, turn: Turn<'a>) {
    line.insert(line.partition_point(|other| other.0 > turn.0), turn);
}
