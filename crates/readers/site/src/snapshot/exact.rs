//! Gives Kubernetes nodes and pods their exact resources. Records only have whole CPUs, GPUs and memory.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_kube::Amounts;
use switchyard_model::{CollectTree, Fleet, GpuSet, NamedResources, Shape};

use super::ClusterSnapshot;
use super::assumptions::Assumptions;
use super::nodes::Node;
use super::request::CPUS;
use super::running::OVERCOMMITTED;
use super::values::narrow;
use crate::kubernetes::{ListedNode, ListedPod, Scarce, add_to_job};

/// All of a node's allocatable CPU. It is counted if that isn't a whole number of CPUs, such as 7910m.
const MILLICORES: &str = "millicores";
const PODS: &str = "pods";

/// The exact resources of Kubernetes nodes and pods. Empty unless Kubernetes nodes are listed.
#[derive(Debug, Default)]
pub(super) struct Exact {
    nodes: BTreeMap<Arc<str>, NamedResources>,
    pods: BTreeMap<String, NamedResources>,
    /// What each job of Kueue, Volcano or KAI holds on each node.
    gangs: BTreeMap<String, BTreeMap<String, Amounts>>,
    scarce: Scarce,
}

impl Exact {
    pub(super) fn of<'a>(
        nodes: impl Iterator<Item = &'a ListedNode>,
        pods: impl Iterator<Item = &'a ListedPod>,
        gangs: BTreeMap<String, BTreeMap<String, Amounts>>,
    ) -> Exact {
        let with = |named: &NamedResources, cpu_milli, pods| {
            named
                .iter()
                .map(|(name, count)| (&**name, count))
                .chain([(MILLICORES, cpu_milli), (PODS, pods)])
                .collect()
        };
        let mut exact = Exact { gangs, ..Exact::default() };
        for ListedNode { node, named, .. } in nodes {
            exact.nodes.insert(
                Arc::clone(&node.name),
                with(named, node.allocatable.cpu_milli, node.max_pods.into()),
            );
        }
        for pod in pods.filter(|_| !exact.nodes.is_empty()) {
            exact.pods.insert(pod.label(), with(&pod.named, pod.spec.requests.cpu_milli, 1));
        }
        exact.scarce = Scarce::among(&exact.nodes.values().collect::<Vec<_>>(), exact.pods.values());
        if exact.nodes.values().map(|node| node.get(MILLICORES)).all(|milli| milli > 0 && milli % 1000 == 0) {
            exact.scarce.0.remove(MILLICORES);
        }
        exact
    }

    pub(super) fn apply_to_nodes(&self, nodes: &mut [Node]) {
        for node in nodes {
            if let Some(allocatable) = self.nodes.get(&node.name) {
                node.size[CPUS] = Some(allocatable.get(MILLICORES).div_ceil(1000).max(1));
                node.extended = self.scarce.of(allocatable);
            }
        }
    }

    /// Rounds the CPUs of running gangs down, so that they fit their nodes' real sizes, and notes what they take.
    fn apply_to_gangs(
        &self,
        snapshot: &mut ClusterSnapshot,
        fleet: &Fleet,
        free: &mut BTreeMap<Arc<str>, NamedResources>,
        taken_gpus: &mut [GpuSet],
    ) {
        let mut specs: BTreeMap<_, _> =
            snapshot.jobs.iter_mut().map(|job| (job.spec.id, &mut job.spec)).collect_tree();
        for running in &mut snapshot.initial.running {
            let gang = snapshot.reported.get(&running.job).and_then(|reported| self.gangs.get(&*reported.id));
            let Some((gang, spec)) = gang.zip(specs.get_mut(&running.job)) else { continue };
            for share in &mut running.placement.0 {
                let name = &fleet.nodes()[share.node.index()].name;
                if let Some((held, free)) = gang.get(&**name).zip(free.get_mut(name)) {
                    let cpus = held.cpu_milli.min(free.get(MILLICORES)) / 1000;
                    free.remove_all(&[(MILLICORES, cpus * 1000)].into_iter().collect());
                    share.cpus = narrow(cpus);
                }
                taken_gpus[share.node.index()] = taken_gpus[share.node.index()].union(share.gpus);
            }
            if let Shape::Nodes { nodes, per_node } = &mut Arc::make_mut(spec).shape {
                per_node.cpus = running.placement.total().cpus / (*nodes).max(1);
            }
        }
    }

    pub(super) fn apply_to_jobs(
        &self,
        snapshot: &mut ClusterSnapshot,
        fleet: &Fleet,
        assumptions: &mut Assumptions,
    ) {
        let (mut free, mut taken_gpus) = (self.nodes.clone(), vec![GpuSet::default(); fleet.nodes().len()]);
        self.apply_to_gangs(snapshot, fleet, &mut free, &mut taken_gpus);
        let mut shares: BTreeMap<_, _> = snapshot
            .initial
            .running
            .iter_mut()
            .filter_map(|one| Some((one.job, one.placement.0.first_mut()?)))
            .collect_tree();
        let offered: NamedResources = self.nodes.values().flat_map(NamedResources::iter).collect();
        for job in &mut snapshot.jobs {
            let Some(label) = snapshot.reported.get(&job.spec.id).map(|reported| &reported.id) else {
                continue;
            };
            let Some(mut requests) = self.pods.get(&**label).cloned() else { continue };
            let share = shares.get_mut(&job.spec.id);
            if let Some(share) = &share {
                // A node that isn't listed has a guessed size, and gets no other pods.
                let Some(free) = free.get_mut(&fleet.nodes()[share.node.index()].name) else { continue };
                if !free.covers(&requests) {
                    assumptions.about_job(OVERCOMMITTED, label);
                    requests =
                        requests.iter().map(|(name, count)| (name, count.min(free.get(name)))).collect();
                }
                free.remove_all(&requests);
            } else if let Some((name, _)) =
                self.scarce.of(&requests).iter().find(|(name, _)| offered.get(name) == 0)
            {
                // A replay would drop the request, as it does for a trace on another cluster.
                assumptions.about("Pods never start if they request a resource that no node has", name);
                if !snapshot.initial.held.contains(&job.spec.id) {
                    snapshot.initial.held.push(job.spec.id);
                }
                continue;
            }
            let (spec, millicores) = (Arc::make_mut(&mut job.spec), requests.get(MILLICORES));
            let (Shape::Nodes { per_node: each, .. } | Shape::Tasks { per_task: each, .. }) = &mut spec.shape;
            let cpus = narrow(millicores / 1000);
            each.cpus = cpus;
            let mut named = self.scarce.of(&requests);
            named.add(NamedResources::MILLICPU, millicores % 1000);
            add_to_job(spec, &named);
            if let Some(share) = share {
                let taken = &mut taken_gpus[share.node.index()];
                let of_model = fleet.gpus_of_models(share.node, &spec.terms.gpu_models).minus(*taken);
                share.cpus = cpus;
                share.gpus = of_model.lowest(share.gpus.len()).unwrap_or(of_model);
                *taken = taken.union(share.gpus);
            }
        }
    }
}
