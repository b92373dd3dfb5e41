//! The allocate action, which places gangs, and the backfill action, which places pods that request nothing.

use std::collections::{BTreeMap, VecDeque};

use switchyard_model::JobId;

use super::config::Pass;
use super::hypernodes::HyperNodeId;
use super::nodes::{Choice, Vacancies, are_alike};
use super::session::{Session, Tally};
use crate::transaction::Operation;
use crate::tree::QueueId;
use crate::{Pod, PodKey, Usage};

impl Session<'_> {
    pub(super) fn allocate(&mut self) {
        let jobs = self.active_jobs(|_, _, tally| tally.pending > 0);
        if jobs.iter().all(Vec::is_empty) {
            return;
        }
        let mut vacancies = Vacancies::new(&self.cluster);
        let mut jobs: Vec<_> = jobs.iter().map(|jobs| self.ranked(jobs)).collect();
        // The pods that an elastic job has left to try.
        let mut untried: BTreeMap<JobId, VecDeque<PodKey>> = BTreeMap::new();
        let mut queues = self.queue_heap(&|queue| !jobs[queue].is_empty());
        while let Some(queue) = self.next_queue(&mut queues) {
            if self.is_overused(queue) {
                jobs[queue].iter().for_each(|&(_, (_, job))| self.block_overused(job, queue));
                continue;
            }
            let Some((_, (_, job))) = jobs[queue].pop() else { continue };
            if !self.is_hopeless(job, queue, &mut vacancies) {
                let mut pods = untried.remove(&job).unwrap_or_else(|| self.pending_pods(job, false).into());
                if self.take_turn(job, &mut pods, &vacancies) && !pods.is_empty() {
                    let rank = self.rank(job);
                    let place = jobs[queue].partition_point(|other| *other > rank);
                    jobs[queue].insert(place, rank);
                    untried.insert(job, pods);
                }
            }
            self.return_queue(&mut queues, queue);
        }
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
        if has_nominations {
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
        let jobs =
            self.active_jobs(|session, _, tally| tally.best_effort > 0 && session.can_start(tally)).concat();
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
