//! Hands admitted pods to the model of kube-scheduler, and reports where it binds them.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_kube::{Decision, KubeScheduler, PodId, PodSpec, Profile};
use switchyard_model::SimTime;

use super::admitted::{Holder, Seat};
use super::claim::Assignment;
use super::demand::set_of;
use super::engine::Kueue;
use super::notes::{job_name, node_names, note};
use crate::cluster::Cluster;
use crate::decision::Log;
use crate::{Action, Binding, Draws, Job, PodKey, StepKind, Subject, Usage};
use switchyard_format::counted;

#[derive(Clone, Debug)]
struct Placed {
    id: PodId,
    is_bound: bool,
    /// Its node and spec, if it is bound without a topology having assigned it.
    unassigned: Option<(u32, Arc<PodSpec>)>,
}

/// kube-scheduler and the pods that it knows.
#[derive(Clone, Debug)]
pub(super) struct Placer {
    pub(super) kube: KubeScheduler,
    pods: BTreeMap<PodKey, Placed>,
    /// The key of each pod, by the index of its [`PodId`].
    keys: Vec<PodKey>,
    /// By node, the pods that no queue manages.
    other_pods: Vec<Vec<(PodId, Arc<PodSpec>)>>,
}

impl Placer {
    pub(super) fn new() -> Placer {
        // Only Kueue preempts, and attempts are treated as instantaneous.
        let profile = Profile { preemption: false, attempt_micros: 1, ..Profile::default() };
        let kube = KubeScheduler::new(profile, Vec::new());
        Placer { kube, pods: BTreeMap::new(), keys: Vec::new(), other_pods: Vec::new() }
    }

    fn insert(&mut self, key: PodKey, id: PodId) {
        self.keys.resize(self.keys.len().max(id.index() + 1), key);
        self.keys[id.index()] = key;
        self.pods.insert(key, Placed { id, is_bound: false, unassigned: None });
    }

    /// A bound pod starts terminating, and any other is no longer tried.
    pub(super) fn stop(&mut self, key: PodKey, now: SimTime) {
        match self.pods.get(&key) {
            Some(placed) if placed.is_bound => self.kube.mark_terminating(placed.id),
            Some(placed) => {
                self.kube.remove_pod(placed.id, now);
                self.pods.remove(&key);
            }
            None => {}
        }
    }
}

impl Kueue {
    pub(super) fn node_changed(&mut self, index: u32, cluster: &Cluster, now: SimTime) {
        let (Placer { kube, other_pods, .. }, state) = (&mut self.placer, &cluster.nodes[index as usize]);
        other_pods.resize(cluster.nodes.len(), Vec::new());
        let others = &mut other_pods[index as usize];
        let has_same_pods = others.iter().map(|(_, spec)| spec).eq(&state.other_pods);
        match kube.node(index) {
            Some(known) if *known == *state.node && has_same_pods => return,
            Some(_) => kube.update_node(index, (*state.node).clone(), now),
            None => kube.add_node((*state.node).clone(), now),
        }
        self.topologies.node_changed(cluster.nodes.len());
        let unassigned = &mut self.topologies.unassigned[index as usize];
        for (id, spec) in others.drain(..) {
            kube.remove_pod(id, now);
            unassigned.count(Usage::of_pod(spec.requests), &spec, -1);
        }
        for spec in &state.other_pods {
            others.push((kube.add_bound_pod(Arc::clone(spec), index, now, now), spec.clone()));
            unassigned.count(Usage::of_pod(spec.requests), spec, 1);
        }
        self.room_changed(now);
    }

    /// An admitted pod as kube-scheduler sees it.
    pub(super) fn confined(
        &self,
        job: &Job,
        flavors: &Assignment,
        pod: u32,
        node: Option<u32>,
    ) -> Arc<PodSpec> {
        let spec = Arc::clone(&job.pods[pod as usize].spec);
        flavors
            .of_set(set_of(job, pod))
            .fold(spec, |spec, flavor| self.rules.flavors[flavor].confine(&spec, node))
    }

    /// Brings kube-scheduler up to date with one pod of an admitted job.
    pub(super) fn sync_pod(&mut self, job: &Job, index: u32, holder: &Holder, now: SimTime) {
        let (key, pod) = (PodKey { job: job.id, index }, &job.pods[index as usize]);
        let Some(seat) = holder.seat(index) else { return };
        match &pod.bound {
            Some(binding) if !self.placer.pods.contains_key(&key) => {
                let id =
                    self.placer.kube.add_bound_pod(Arc::clone(&pod.spec), binding.node, binding.since, now);
                self.placer.insert(key, id);
                self.mark_bound(key, seat, binding.node);
            }
            Some(_) => {}
            None => {
                self.remove_pod(key, now);
                if !pod.has_ended && !holder.is_evicted() && job.stalled.is_none() {
                    let spec = self.confined(job, &holder.flavors, index, seat.node);
                    let id = self.placer.kube.add_pod(spec, now);
                    self.placer.insert(key, id);
                }
            }
        }
        if pod.is_terminating && pod.bound.is_some() {
            self.placer.stop(key, now);
        }
    }

    fn mark_bound(&mut self, key: PodKey, seat: &Seat, node: u32) {
        let unassigned = seat.node.is_none().then(|| (node, seat.spec.clone()));
        if unassigned.is_some() {
            self.topologies.unassigned[node as usize].count(seat.request, &seat.spec, 1);
        }
        self.placer
            .pods
            .entry(key)
            .and_modify(|placed| (placed.is_bound, placed.unassigned) = (true, unassigned));
    }

    pub(super) fn remove_pod(&mut self, key: PodKey, now: SimTime) {
        let Some(placed) = self.placer.pods.remove(&key) else { return };
        self.placer.kube.remove_pod(placed.id, now);
        if let Some((node, spec)) = placed.unassigned {
            self.topologies.unassigned[node as usize].count(Usage::of_pod(spec.requests), &spec, -1);
            self.room_changed(now);
        }
    }

    /// Lets kube-scheduler try every pod that is ready for an attempt.
    pub(super) fn bind_pods(
        &mut self,
        cluster: &mut Cluster,
        now: SimTime,
        draws: &mut dyn Draws,
        log: &mut Log,
    ) {
        let mut bound: Vec<(PodKey, Binding)> = Vec::new();
        let Placer { kube, keys, .. } = &mut self.placer;
        let mut choose =
            |pod: PodId, best: &[u32]| draws.pick(Subject::Node(keys[pod.index()], best), best.len());
        while let Some(attempt) = kube.attempt_now(&mut choose) {
            if let Decision::Bound { node } = attempt.decision {
                bound.push((keys[attempt.pod.index()], Binding::new(node, now)));
            }
        }
        for bindings in bound.chunk_by(|one, other| one.0.job == other.0.job) {
            let id = bindings[0].0.job;
            for (key, binding) in bindings {
                cluster.update_pod(*key, |pod| pod.bound = Some(binding.clone()));
                if let Some(seat) = self.admitted.get(id).and_then(|holder| holder.seat(key.index)).cloned() {
                    self.mark_bound(*key, &seat, binding.node);
                }
            }
            let holder = self.admitted.get(id).zip(cluster.jobs.get(&id));
            let unbound = holder.map_or(0, |(holder, entry)| holder.unbound(&entry.job).count());
            if unbound == 0 {
                self.timers.deadlines.remove(id);
            }
            note(log, StepKind::Start, id, &|| {
                let nodes: Vec<u32> = bindings.iter().map(|(_, binding)| binding.node).collect();
                let name = job_name(cluster, id);
                let text =
                    if unbound == 0 { format!("Start {name}.") } else { format!("Start part of {name}.") };
                (
                    text,
                    format!(
                        "kube-scheduler binds {} to {}.",
                        counted(nodes.len(), "pod"),
                        node_names(cluster, &nodes)
                    ),
                )
            });
            log.decide(id, Action::Bind(bindings.to_vec()));
        }
    }
}
