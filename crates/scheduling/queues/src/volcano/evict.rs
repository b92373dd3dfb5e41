//! The preempt action, which evicts within a queue, and the reclaim action, which evicts from other queues.

use std::sync::Arc;

use switchyard_kube::PodSpec;
use switchyard_model::JobId;

use super::config::{Plugin, Tiers};
use super::heap::{Heap, shuffle};
use super::nodes::are_alike;
use super::resources::{REQUESTABLE, Resources, TOLERANCE, fits};
use super::session::{Session, Tally};
use crate::cluster::{JobEntry, NodeFilter};
use crate::transaction::{Checkpoint, Operation};
use crate::tree::QueueId;
use crate::{Action, Cause, Job, PodKey, Subject, Usage};

/// Where a pod looks for victims.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scope {
    OtherQueues,
    OwnQueue,
    OwnJob,
}

impl Scope {
    const fn cause(self) -> Cause {
        if matches!(self, Scope::OtherQueues) { Cause::Reclaim } else { Cause::Preempt }
    }
}

/// Why a pod didn't make room for itself.
#[derive(Clone, Copy, Debug)]
pub(super) enum Failure {
    NeverPreempts,
    AboveDeserved,
    Nominated,
    NoVictims,
}

/// The most that evictions could free on each node, so that a search can pass over the nodes where they can't help.
/// It is valid until an eviction or a pipelined pod is kept.
#[derive(Default)]
struct Prospects {
    /// The scope, queue and priority that it was computed for. Reclaim's is the same for all queues and priorities.
    computed_for: Option<(Scope, QueueId, i32)>,
    freeable: Vec<Usage>,
    /// The nodes that could have enough for each kind of pod that has been looked at.
    promising: Vec<(Arc<PodSpec>, Vec<u32>)>,
    /// A reusable buffer.
    candidates: Vec<PodKey>,
    /// Whether the search's first step has yet to be written. Most searches end before any step is worth keeping.
    owes_step: bool,
}

impl Session<'_> {
    pub(super) fn preempt(&mut self) {
        let mut starving = self.active_jobs(&self.cluster.waiting, |session, job, tally| {
            session.is_starving(tally) && job.volcano.network_topology.is_none()
        });
        let mut heaps = self.job_heaps(starving.clone());
        let mut prospects = Prospects::default();
        let mut queues = self.queue_heap(&|queue| !heaps[queue].is_empty());
        while let Some(queue) = self.next_queue(&mut queues) {
            while let Some(job) = self.next_job(&mut heaps[queue]) {
                self.evict_for_minimum(job, Scope::OwnQueue, &mut prospects);
            }
            // This also pipelines the pods that fit without a victim, even if they are only part of a gang.
            shuffle(&mut starving[queue], self.draws, |jobs| Subject::Job(jobs));
            for &job in &starving[queue] {
                for pod in self.pending_pods(job, false) {
                    let (checkpoint, steps) = (self.cluster.checkpoint(), self.log.step_count(job));
                    if self.make_room(pod, Scope::OwnJob, &mut prospects, true).is_err() {
                        break;
                    }
                    self.keep(job, Scope::OwnJob, checkpoint, steps);
                    prospects.computed_for = None;
                }
            }
        }
    }

    pub(super) fn reclaim(&mut self) {
        let starving =
            self.active_jobs(&self.cluster.waiting, |session, _, tally| session.is_starving(tally));
        if starving.iter().all(Vec::is_empty) {
            return;
        }
        let mut heaps = self.job_heaps(starving);
        let mut prospects = Prospects::default();
        let job_counts = &self.engine.job_counts;
        let mut queues = self.queue_heap(&|queue| job_counts[queue] > 0);
        while let Some(queue) = self.next_queue(&mut queues) {
            if self.is_overused(queue) {
                continue;
            }
            while let Some(job) = self.next_job(&mut heaps[queue]) {
                self.evict_for_minimum(job, Scope::OtherQueues, &mut prospects);
                // The extra entries find no jobs, but they move the other queues around in the heap.
                if !heaps[queue].is_empty() {
                    self.return_queue(&mut queues, queue);
                }
            }
        }
    }

    const fn is_starving(&self, tally: Tally) -> bool {
        tally.pending > 0 && (tally.missing() > 0 || !self.config.has_gangs)
    }

    fn job_heaps(&mut self, queues: Vec<Vec<JobId>>) -> Vec<Heap<JobId>> {
        let heap = |mut jobs: Vec<JobId>| {
            shuffle(&mut jobs, self.draws, |jobs| Subject::Job(jobs));
            Heap::new(jobs, &|one, other| self.rank(one) < self.rank(other))
        };
        queues.into_iter().map(heap).collect()
    }

    fn next_job(&self, jobs: &mut Heap<JobId>) -> Option<JobId> {
        jobs.pop(&|one, other| self.rank(one) < self.rank(other))
    }

    /// Makes room for pods until the job reaches its minimum, and undoes everything if it doesn't.
    fn evict_for_minimum(&mut self, job: JobId, scope: Scope, prospects: &mut Prospects) {
        let (checkpoint, steps) = (self.cluster.checkpoint(), self.log.step_count(job));
        let mut tally = Tally::of(self.entry(job));
        let (mut failure, mut is_untouched) = (None, true);
        prospects.owes_step = true;
        for pod in self.pending_pods(job, false) {
            if !self.is_starving(tally) {
                break;
            }
            match self.make_room(pod, scope, prospects, is_untouched) {
                Ok(()) => (tally.pipelined, is_untouched) = (tally.pipelined + 1, false),
                Err(reason) => {
                    failure = Some(reason);
                    // A failed reclaim changes nothing, so identical pods would fail too, unless the draws decided it.
                    if scope == Scope::OtherQueues
                        && self.job(job).volcano.is_uniform
                        && !self.was_unlucky.get()
                    {
                        break;
                    }
                }
            }
        }
        prospects.owes_step = false;
        if !is_untouched && self.may_hold(self.job(job), tally) {
            self.keep(job, scope, checkpoint, steps);
            self.block_holding(job);
            prospects.computed_for = None;
        } else {
            self.undo(checkpoint);
            self.log.truncate(job, steps);
            if let Some(failure) = failure {
                self.note_failure(job, scope, failure);
            }
        }
    }

    /// Logs the evictions since a checkpoint, or drops the job's steps after the first `steps` if there were none.
    fn keep(&mut self, job: JobId, scope: Scope, checkpoint: Checkpoint, steps: usize) {
        let victims = self.cluster.evicted_since(checkpoint);
        if victims.is_empty() {
            self.log.truncate(job, steps);
        } else {
            self.log.decide(job, Action::Evict(victims, scope.cause()));
        }
    }

    /// Pipelines a pod on the first node where evictions make room. `is_untouched` says that the job has nothing to undo.
    fn make_room(
        &mut self,
        pod: PodKey,
        scope: Scope,
        prospects: &mut Prospects,
        is_untouched: bool,
    ) -> Result<(), Failure> {
        if !self.pod(pod).spec.preempts {
            return Err(Failure::NeverPreempts);
        }
        if scope == Scope::OtherQueues {
            self.check_reclaimer(pod)?;
        } else {
            self.check_nomination(pod)?;
        }
        self.update_prospects(pod.job, scope, prospects);
        let spec = &self.pod(pod).spec;
        let known = prospects.promising.iter().find(|(other, _)| are_alike(spec, other));
        let is_known = known.is_some();
        let mut nodes =
            known.map_or_else(|| self.promising_nodes(spec, prospects), |(_, nodes)| nodes.clone());
        if is_untouched && !is_known {
            prospects.promising.push((spec.clone(), nodes.clone()));
        }

        // Preempt goes from the best score down. Reclaim doesn't score, so all nodes tie.
        let mut scores = Vec::new();
        if scope != Scope::OtherQueues {
            let mut scored: Vec<(f64, u32)> = self.scores(pod, &nodes, None).into_iter().zip(nodes).collect();
            scored.sort_by(|one, other| other.0.total_cmp(&one.0));
            (scores, nodes) = scored.into_iter().unzip();
        }
        for next in 0..nodes.len() {
            let ties = match scores.get(next) {
                Some(best) => scores[next..].partition_point(|score| score >= best),
                None => nodes.len() - next,
            };
            let drawn = self.draws.pick(Subject::VictimNode(pod, &nodes[next..next + ties]), ties);
            nodes.swap(next, next + drawn);
            if self.make_room_on(nodes[next], pod, scope, prospects) {
                return Ok(());
            }
        }
        Err(Failure::NoVictims)
    }

    fn check_reclaimer(&self, pod: PodKey) -> Result<(), Failure> {
        let (queue, usage) = (self.entry(pod.job).queue, self.request(pod));
        let is_allowed = if self.config.uses_capacity() {
            let (request, entitlement) = (Resources::from(usage), &self.entitlements[queue]);
            let after = self.held(queue) + request;
            let is_deserved = |&resource: &usize| {
                request[resource] > 0.0 && after[resource] < entitlement.deserved[resource] + TOLERANCE
            };
            self.blockage(queue).is_none()
                && after.excess(entitlement.limit, request).is_none()
                && REQUESTABLE.iter().any(is_deserved)
        } else {
            self.refusal(queue, &self.pod(pod).spec, 1).is_none()
        };
        if is_allowed { Ok(()) } else { Err(Failure::AboveDeserved) }
    }

    /// A nominated pod may preempt only if its node no longer suits it, or if nothing has looked for a node for it in this
    /// cycle and no victim of lower priority is still terminating there.
    fn check_nomination(&mut self, pod: PodKey) -> Result<(), Failure> {
        let Some(name) = self.nominated_node(pod) else { return Ok(()) };
        let mut nodes = (0..).zip(&self.cluster.nodes);
        let (index, node) = nodes.find(|(_, node)| node.node.name == *name).ok_or(Failure::Nominated)?;
        let is_victim = |other: &PodKey| {
            let Job { priority, volcano, .. } = self.job(other.job);
            *priority < self.job(pod.job).priority && volcano.evicted_pods.contains(&other.index)
        };
        let suits = NodeFilter::new(&self.pod(pod).spec).passes(index, node, None);
        if suits && (self.examined.contains(&pod) || node.pods.iter().any(is_victim)) {
            return Err(Failure::Nominated);
        }
        self.examined.insert(pod);
        Ok(())
    }

    const fn voters(&self, scope: Scope) -> &Tiers {
        if matches!(scope, Scope::OtherQueues) {
            &self.config.reclaim_voters
        } else {
            &self.config.preempt_voters
        }
    }

    pub(super) fn is_in_scope(&self, victim: &JobEntry, evictor: &JobEntry, scope: Scope) -> bool {
        let is_included = match scope {
            Scope::OtherQueues => {
                victim.queue != evictor.queue && self.engine.specs[victim.queue].is_reclaimable
            }
            Scope::OwnQueue => victim.queue == evictor.queue && victim.job.id != evictor.job.id,
            Scope::OwnJob => victim.job.id == evictor.job.id,
        };
        is_included && !victim.job.volcano.is_protected
    }

    fn update_prospects(&self, job: JobId, scope: Scope, prospects: &mut Prospects) {
        let own = self.entry(job);
        let key =
            if scope == Scope::OtherQueues { (scope, 0, 0) } else { (scope, own.queue, own.job.priority) };
        if prospects.computed_for.replace(key) == Some(key) && scope != Scope::OwnJob {
            return;
        }
        prospects.promising.clear();
        prospects.freeable.clear();
        prospects.freeable.resize(self.cluster.nodes.len(), Usage::default());
        let mut add = |entry: &JobEntry| {
            for pod in entry.job.pods.iter().filter(|pod| pod.is_running()) {
                if let Some(binding) = &pod.bound {
                    prospects.freeable[binding.node as usize] += Usage::of_pod(pod.spec.requests);
                }
            }
        };
        if scope == Scope::OwnJob {
            return add(own);
        }
        for entry in self.cluster.jobs.unordered().filter(|entry| entry.held.pods > 0) {
            let is_in_reach = match scope {
                Scope::OtherQueues => self.engine.specs[entry.queue].is_reclaimable,
                _ => entry.queue == own.queue,
            };
            if is_in_reach && self.could_name(self.voters(scope), entry, own.job.priority) {
                add(entry);
            }
        }
    }

    fn promising_nodes(&self, spec: &Arc<PodSpec>, prospects: &Prospects) -> Vec<u32> {
        let (request, filter) = (Usage::of_pod(spec.requests), NodeFilter::new(spec));
        let nodes = (0..).zip(self.cluster.nodes.iter().zip(&prospects.freeable));
        let promising = nodes.filter(|&(index, (node, freeable))| {
            fits(&request, &(node.future_idle() + *freeable)) && filter.passes(index, node, None)
        });
        promising.map(|(index, _)| index).collect()
    }

    /// Tries to make room for a pod by evicting others from one node.
    fn make_room_on(&mut self, node: u32, pod: PodKey, scope: Scope, prospects: &mut Prospects) -> bool {
        let Prospects { candidates, owes_step, .. } = prospects;
        let (own, request) = (self.entry(pod.job), self.request(pod));
        let (queue, state) = (own.queue, &self.cluster.nodes[node as usize]);
        let is_candidate = |other: &PodKey| {
            let entry = self.entry(other.job);
            self.is_in_scope(entry, own, scope)
                && entry.job.pods[other.index as usize].is_running()
                && !self.placed.contains_key(other)
        };
        candidates.clear();
        candidates.extend(state.pods.iter().copied().filter(is_candidate));
        let (free, priority) = (state.future_idle(), own.job.priority);
        if scope == Scope::OtherQueues && candidates.is_empty() {
            return false;
        }
        shuffle(candidates, self.draws, |pods| Subject::Victim(pod, pods));
        // The job's earlier pods have often brought the borrowing queues back to what they deserve.
        let could_name =
            |victim: &PodKey| self.could_name(self.voters(scope), self.entry(victim.job), priority);
        if scope == Scope::OtherQueues && !fits(&request, &free) && !candidates.iter().any(could_name) {
            return false;
        }
        let verdict = self.verdict(self.voters(scope), pod, candidates);
        if !fits(&request, &verdict.victims.iter().fold(free, |free, &victim| free + self.request(victim))) {
            let depends_on_order = |(_, plugin): &(PodKey, Plugin)| {
                matches!(plugin, Plugin::Gang | Plugin::Drf | Plugin::Proportion)
            };
            if verdict.spared.iter().any(depends_on_order) {
                self.was_unlucky.set(true);
            }
            return false;
        }

        if std::mem::take(owes_step) {
            self.note_search(pod.job, scope);
        }
        let (checkpoint, steps) = (self.cluster.checkpoint(), self.log.step_count(pod.job));
        self.note_node(pod, node, scope, verdict.victims.len());
        let mut victims = Heap::new(verdict.victims, &|one, other| self.victim_before(one, other, queue));
        while !self.has_room(node, pod, scope) {
            let Some(victim) = victims.pop(&|one, other| self.victim_before(one, other, queue)) else {
                self.undo(checkpoint);
                self.log.truncate(pod.job, steps);
                return false;
            };
            self.note_eviction(pod.job, victim, verdict.named_by);
            self.evict(victim, node);
        }
        let has_evicted = !self.cluster.changes_since(checkpoint).is_empty();
        self.assign(pod, node, Operation::Pipeline);
        if has_evicted {
            self.nominations.insert(pod, node);
            self.note_spared(pod, &verdict.spared, victims.items());
        } else {
            self.log.truncate(pod.job, steps);
        }
        self.note_pipelined(pod, node);
        true
    }

    /// Preempt goes on evicting until the queue allows the pod, too.
    fn has_room(&self, index: u32, pod: PodKey, scope: Scope) -> bool {
        let (node, request) = (&self.cluster.nodes[index as usize], self.request(pod));
        fits(&request, &node.future_idle())
            && NodeFilter::new(&self.pod(pod).spec).passes(index, node, Some(&node.held))
            && (scope == Scope::OtherQueues
                || self.refusal(self.entry(pod.job).queue, &self.pod(pod).spec, 1).is_none())
    }
}
