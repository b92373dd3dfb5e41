//! Slurm's generic resources beyond a number of GPUs: several GPU models or MIG profiles on one node, shards, and others.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_model::{CollectTree, GpuSet, JobSpec, NamedResources, Placement};

use super::assumptions::Assumptions;
use super::gaps::{Affects, GapKind};
use super::nodes::Node;
use super::queue::{Queue, Row, State};
use super::request::{CPUS, GPUS};
use super::values::narrow;

/// The GPUs of each model on a node that has several. As in a [`Fleet`](switchyard_model::Fleet), the models take the lowest
/// numbers in order of name.
pub(super) fn slots_by_model(node: &Node) -> Vec<(&Arc<str>, GpuSet)> {
    let mut rest = GpuSet::first(narrow(node.capacity()[GPUS]));
    let next = |(model, count)| {
        let slots = rest.lowest(narrow(count)).unwrap_or(rest);
        rest = rest.minus(slots);
        (model, slots)
    };
    node.by_model.iter().map(next).collect()
}

/// All named resources of a node.
pub(super) fn of_node(node: &Node) -> NamedResources {
    let mut all = node.gres.clone();
    for (model, slots) in slots_by_model(node) {
        all.add(&format!("{}{model}", NamedResources::GPU_PREFIX), slots.len().into());
    }
    all
}

/// Hands the generic resources of the nodes to jobs.
#[derive(Debug, Default)]
pub(super) struct Ledger {
    /// The resources that some node has. Only those that can delay a pending job are simulated, because they slow it down.
    simulated: BTreeSet<Arc<str>>,
    /// What the running jobs hold of each node.
    held: Vec<NamedResources>,
    /// The whole GPUs that no running job holds on each node.
    free_gpus: Vec<u64>,
    /// The fewest shards of a running job that could be on any of several GPUs.
    fewest_shards: Option<u64>,
}

impl Ledger {
    /// Leaves each node only the resources that are simulated.
    pub(super) fn of<'a>(
        queue: &Queue<'_>,
        placements: impl Iterator<Item = &'a Placement>,
        nodes: &mut [Node],
        assumptions: &mut Assumptions,
    ) -> Ledger {
        let pending = queue.rows.iter().filter(|row| matches!(row.state, State::Waiting | State::Suspended));
        let mut wanted: BTreeSet<&str> =
            pending.flat_map(|row| row.request.others.iter().map(|(name, _)| &**name)).collect_tree();
        // A GPU whose shards are in use is closed to jobs that want all of it.
        wanted.insert(NamedResources::SHARD);
        let mut ledger = Ledger { held: vec![NamedResources::new(); nodes.len()], ..Ledger::default() };
        for node in nodes.iter_mut() {
            let (gpus, shards) = (node.capacity()[GPUS], node.gres.get(NamedResources::SHARD));
            let uneven = shards.checked_rem(gpus).unwrap_or(shards);
            if uneven > 0 {
                assumptions
                    .unmodeled(Affects::Node(&node.name), "shards that are divided unevenly among GPUs");
                node.gres.remove_all(&[(NamedResources::SHARD, uneven)].into_iter().collect());
            }
            node.gres = node.gres.iter().filter(|(name, _)| wanted.contains(&***name)).collect();
            ledger.simulated.extend(node.gres.iter().map(|(name, _)| Arc::clone(name)));
            ledger.free_gpus.push(gpus);
        }
        for share in placements.flat_map(|placement| &placement.0) {
            let free = &mut ledger.free_gpus[share.node.index()];
            *free = free.saturating_sub(share.gpus.len().into());
        }
        ledger
    }

    fn simulated_part(&self, row: &Row<'_>) -> NamedResources {
        row.request.others.iter().filter(|(name, _)| self.simulated.contains(*name)).collect()
    }

    /// Gives a running job its resources, unless its nodes lack them.
    pub(super) fn give(
        &mut self,
        (row, placement): (&Row<'_>, &Placement),
        spec: &mut JobSpec,
        nodes: &[Node],
        assumptions: &mut Assumptions,
    ) {
        let wanted = self.simulated_part(row);
        let lacks = |place: &usize| {
            let (node, mut total) = (&nodes[*place], self.held[*place].clone());
            total.add_all(&wanted);
            let per_gpu = node.gres.get(NamedResources::SHARD) / node.capacity()[GPUS].max(1);
            !node.gres.covers(&total)
                || wanted.get(NamedResources::SHARD) > per_gpu
                || total.get(NamedResources::SHARD) > per_gpu.saturating_mul(self.free_gpus[*place])
        };
        // An exclusive job holds everything on its nodes anyway.
        if wanted.is_empty() || spec.terms.exclusive {
            return;
        }
        if let Some(place) = placement.nodes().map(switchyard_model::NodeId::index).find(lacks) {
            let sentence = "Running jobs hold more generic resources (GRES) than their nodes can provide";
            assumptions.gap(GapKind::Allocation, Affects::Node(&nodes[place].name), sentence, "");
        } else if spec.add_resources(&wanted).is_ok() {
            let shards = wanted.get(NamedResources::SHARD);
            let has_choice = |place: usize| {
                let per_gpu =
                    nodes[place].gres.get(NamedResources::SHARD) / nodes[place].capacity()[GPUS].max(1);
                self.free_gpus[place] > 1
                    && self.held[place].get(NamedResources::SHARD) > 0
                    && shards <= per_gpu / 2
            };
            if shards > 0 && placement.nodes().any(|node| has_choice(node.index())) {
                self.fewest_shards = Some(self.fewest_shards.map_or(shards, |fewest| fewest.min(shards)));
            }
            placement.nodes().for_each(|node| self.held[node.index()].add_all(&wanted));
        }
    }

    /// Compares what the running jobs hold with what the nodes report.
    pub(super) fn check(&self, nodes: &[Node], assumptions: &mut Assumptions) {
        for (node, held) in nodes.iter().zip(&self.held) {
            let is_more = |(name, used): &(&Arc<str>, u64)| node.gres.get(name) > 0 && *used > held.get(name);
            let is_full = node.used[CPUS] >= Some(node.capacity()[CPUS]);
            if let Some((name, _)) = node.gres_used.iter().find(is_more).filter(|_| !is_full) {
                assumptions.gap(
                    GapKind::Allocation,
                    Affects::Node(&node.name),
                    &format!("Some nodes have more of the GRES \"{name}\" allocated than the listed jobs account for"),
                    "scontrol -a -d show job",
                );
            }
        }
    }

    /// Makes a pending job request its resources.
    pub(super) fn request(&self, row: &Row<'_>, spec: &mut JobSpec, assumptions: &mut Assumptions) {
        let job = Affects::Job(&row.label);
        for (name, _) in row.request.others.iter() {
            if !self.simulated.contains(name) {
                let sentence =
                    format!("The job requests the GRES \"{name}\", which no node in these files has");
                assumptions.missing(job, &sentence, "scontrol show node");
            } else if &**name == "mps" {
                assumptions.unmodeled(job, "how MPS jobs share a GPU");
            }
        }
        if self.fewest_shards.is_some_and(|fewest| fewest < row.request.others.get(NamedResources::SHARD)) {
            assumptions.unmodeled(job, "which GPU each running job's shards are on");
        }
        if row.request.models.len() > 1 {
            assumptions.unmodeled(
                job,
                "requests for several GPU models at once, so any of those models is accepted",
            );
        }
        let added = spec.add_resources(&self.simulated_part(row));
        debug_assert!(added.is_ok(), "only GPU models can conflict with a job's shape");
    }
}
