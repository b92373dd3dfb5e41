//! Where a waiting job may run: its partition, its shape there, and the nodes that it accepts.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{JobSpec, Partition, SharedSort, SimDuration};

use super::Result;
use super::assumptions::Assumptions;
use super::gaps::Affects;
use super::nodes::{Node, Nodes, Service};
use super::queue::Row;
use super::request::{Amounts, CPUS, GPUS, MEMORY, amounts, resources};
use super::site;
use super::values;

/// The maximum number of distinct node sets that are modeled as features.
pub(super) const NODE_SETS_MAX: usize = 200;

/// The nodes of a partition and the jobs that run on them.
#[derive(Debug, Default)]
pub(super) struct Pool {
    sizes: Vec<Amounts>,
    /// The number of nodes of each size that are in service.
    counts: Vec<u64>,
    threads: u64,
    /// Whether jobs share the CPUs of its nodes.
    is_oversubscribed: bool,
    /// The memory of its smallest node, if Slurm is known to allocate memory.
    least_memory: Option<u64>,
    /// What its running jobs hold of a node.
    shares: Vec<Amounts>,
    /// The fewest CPUs and GPUs that are free on a node, or that a running job will free there.
    least_room: [Option<u64>; 2],
    /// How long the pool's jobs would keep all of its nodes busy, in seconds.
    backlog: f64,
}

impl Pool {
    fn of<'a>(nodes: impl Iterator<Item = &'a Node>) -> Pool {
        let (mut pool, mut sizes, mut threads) = (Pool::default(), BTreeMap::new(), None);
        for node in nodes {
            let [cpus, gpus, memory] = node.physical_capacity();
            pool.is_oversubscribed |= node.jobs_per_cpu.is_some();
            if node.allocates_memory {
                pool.least_memory = Some(pool.least_memory.map_or(memory, |least| least.min(memory)));
            }
            pool.add_room([cpus, gpus, memory]);
            pool.add_room(std::array::from_fn(|kind| {
                node.capacity()[kind].saturating_sub(node.used[kind].unwrap_or(0))
            }));
            // Equal nodes report slightly different memory.
            let place = *sizes.entry((cpus, gpus, memory >> 12)).or_insert(pool.sizes.len());
            if place == pool.sizes.len() {
                pool.sizes.push([cpus, gpus, memory]);
                pool.counts.push(0);
            }
            pool.sizes[place] = pool.sizes[place].max([cpus, gpus, memory]);
            pool.counts[place] += u64::from(node.service == Service::Up);
            threads = Some(node.threads.unwrap_or(1).min(threads.unwrap_or(u64::MAX)));
        }
        Pool { threads: threads.unwrap_or(1), ..pool }
    }

    fn add_room(&mut self, room: Amounts) {
        for (least, amount) in self.least_room.iter_mut().zip(room).filter(|(_, amount)| *amount > 0) {
            *least = Some(least.map_or(amount, |least| least.min(amount)));
        }
    }

    fn total(&self, each: impl Fn(Amounts) -> u64) -> u64 {
        self.sizes.iter().zip(&self.counts).map(|(&size, count)| each(size) * count).sum()
    }

    fn add_work(&mut self, spec: &JobSpec, length: SimDuration) {
        let part = |kind: usize| {
            amounts(&spec.shape.total())[kind] as f64 / self.total(|size| size[kind]).max(1) as f64
        };
        self.backlog += part(CPUS).max(part(GPUS)) * length.as_secs_f64();
    }
}

/// One pool for each partition, and a last one of all nodes.
pub(super) struct Pools<'a> {
    partitions: &'a [Partition],
    pools: Vec<Pool>,
}

impl<'a> Pools<'a> {
    pub(super) fn of(partitions: &'a [Partition], nodes: &[Node]) -> Pools<'a> {
        let members = partitions.iter().map(|partition| partition.nodes.as_ref()).chain([None]);
        let pools = members.map(|members| match members {
            Some(members) => Pool::of(members.iter().filter_map(|node| nodes.get(node.index()))),
            None => Pool::of(nodes.iter()),
        });
        Pools { partitions, pools: pools.collect() }
    }

    /// The pools that a job names, or else all; at least one.
    pub(super) fn named(&self, row: &Row<'_>) -> Vec<usize> {
        let names = values::items(row.record.get("Partition"));
        let mut places: Vec<usize> =
            names.iter().filter_map(|name| site::find(self.partitions, name)).collect();
        if places.is_empty() {
            places.extend(0..self.partitions.len().max(1));
        }
        places
    }

    pub(super) fn add_running(&mut self, place: usize, spec: &JobSpec, left: SimDuration) {
        let (pool, share) = (&mut self.pools[place], amounts(spec.shape.parts().1));
        let size = pool.sizes.iter().min().copied().unwrap_or_default();
        pool.add_work(spec, left);
        pool.add_room(share);
        pool.add_room(std::array::from_fn(|kind| size[kind].saturating_sub(share[kind])));
        pool.shares.push(share);
    }

    /// Keeps only the median of what running jobs hold.
    pub(super) fn finish_running(&mut self) {
        for Pool { shares, .. } in &mut self.pools {
            shares.shared_sort_by_key(|share| (share[GPUS], share[CPUS]));
            *shares = shares.get(shares.len() / 2).copied().into_iter().collect();
        }
    }

    /// Gives the job its shape in a pool, and tells whether the nodes in service could ever start it.
    pub(super) fn fit(
        &self,
        place: usize,
        row: &Row<'_>,
        spec: &mut JobSpec,
        one_task_per_core: bool,
    ) -> bool {
        let (pool, partition) = (&self.pools[place], self.partitions.get(place));
        let mut request = row.request.clone();
        let usual = pool.shares.first().copied().or(pool.sizes.iter().min().map(|size| [size[CPUS], 0, 0]));
        for kind in [CPUS, GPUS].into_iter().filter(|&kind| kind == CPUS || !row.record.has("TellsSomeGpus"))
        {
            request.total[kind] = request.total[kind].or(usual.map(|usual| usual[kind] * request.nodes));
        }
        if let Some(memory) = pool.least_memory.filter(|_| request.has_zero_memory) {
            (request.per_node[MEMORY], request.total[MEMORY]) = (Some(memory), Some(memory * request.nodes));
            request.loose_tasks = None;
        }
        request.tasks_per_core = request.tasks_per_core.or(one_task_per_core.then_some(1));
        request.add_idle_threads(pool.threads);
        if pool.is_oversubscribed {
            // A job's own tasks never share a CPU, and `FORCE` overrides `--exclusive`.
            request.loose_tasks = None;
            if std::mem::take(&mut spec.terms.exclusive) {
                request.per_node[CPUS] = pool.sizes.iter().map(|size| size[CPUS]).min();
            }
        }
        spec.shape = request.shape(&pool.sizes, pool.threads);
        spec.terms.partition = partition.map(|partition| Arc::clone(&partition.name));
        let (parts, each) = spec.shape.parts();
        let most = if matches!(spec.shape, switchyard_model::Shape::Nodes { .. }) { 1 } else { u32::MAX };
        pool.total(|size| resources(size).times(each).min(most).into()) >= parts.into()
            && partition.is_none_or(|partition| {
                !partition.down
                    && partition.max_time.is_none_or(|most| spec.limit <= most)
                    && partition.max_nodes.is_none_or(|most| request.nodes <= most.into())
            })
    }

    /// Whether Slurm could use a node that has less room than the equal shares of the job's shape need.
    pub(super) fn could_split_unevenly(&self, place: usize, row: &Row<'_>, spec: &JobSpec) -> bool {
        let (pool, request) = (&self.pools[place], &row.request);
        let switchyard_model::Shape::Nodes { nodes, per_node } = &spec.shape else { return false };
        [CPUS, GPUS].into_iter().filter(|&kind| request.may_be_uneven(kind)).any(|kind| {
            let each = amounts(per_node)[kind];
            let can_make_up =
                request.may_grow || *nodes > 1 && pool.sizes.iter().any(|size| size[kind] > each);
            can_make_up && pool.least_room[kind].is_some_and(|room| room < each)
        })
    }

    /// Picks a job's partition, preferring one that can run it, then a higher tier, Slurm's own plan, and a smaller backlog.
    pub(super) fn choose<'s>(&mut self, choices: &'s [Choice]) -> Option<&'s Choice> {
        let chosen = choices.iter().min_by_key(|one| {
            (!one.possible, Reverse(one.tier), !one.planned, self.pools[one.pool].backlog as u64)
        })?;
        self.pools[chosen.pool].add_work(&chosen.spec, chosen.spec.limit);
        Some(chosen)
    }
}

/// A waiting job as it would be in one of its partitions.
pub(super) struct Choice {
    pub(super) pool: usize,
    pub(super) spec: JobSpec,
    pub(super) possible: bool,
    /// The partition's `PriorityTier`. A job is ranked in the highest one that it names.
    pub(super) tier: u16,
    /// Whether Slurm's backfill has chosen nodes of this partition.
    pub(super) planned: bool,
}

type NodesByName = BTreeMap<String, Vec<usize>>;

fn nodes_with<'a>(groups: &'a NodesByName, name: &str) -> &'a [usize] {
    groups.get(name).map_or(&[], Vec::as_slice)
}

/// What nodes offer by name. The model has no lists of nodes in a job, so each such list becomes a feature.
#[derive(Default)]
pub(super) struct Offers {
    features: NodesByName,
    models: NodesByName,
    sets: usize,
}

impl Offers {
    pub(super) fn of(nodes: &[Node]) -> Offers {
        let mut offers = Offers::default();
        for (place, node) in nodes.iter().enumerate() {
            node.features
                .iter()
                .for_each(|feature| offers.features.entry(feature.to_string()).or_default().push(place));
            for model in &node.models {
                offers.models.entry(model.to_ascii_lowercase()).or_default().push(place);
            }
        }
        offers
    }

    /// Removes constraints that no node offers, and matches the nodes' spelling of GPU models.
    pub(super) fn fit(&self, spec: &mut JobSpec, label: &str, nodes: &[Node], assumptions: &mut Assumptions) {
        let terms = &mut spec.terms;
        let asked = terms.features.len() + terms.gpu_models.len();
        terms
            .features
            .retain(|choice| choice.split('|').any(|name| !nodes_with(&self.features, name).is_empty()));
        let known = |model: &Arc<str>| {
            let &node = nodes_with(&self.models, &model.to_ascii_lowercase()).first()?;
            nodes[node].models.iter().find(|known| known.eq_ignore_ascii_case(model)).cloned()
        };
        terms.gpu_models = terms.gpu_models.iter().filter_map(known).collect();
        if terms.features.len() + terms.gpu_models.len() < asked {
            assumptions.about_job(
                "Requests for features and GPU models that no node is known to have are ignored",
                label,
            );
            let sentence = "The job requests a feature or GPU model that no node in these files has";
            assumptions.missing(Affects::Job(label), sentence, "scontrol show node");
        }
    }

    /// Whether a partition has nodes with each of the job's features, and with one of its models.
    pub(super) fn within(&self, spec: &JobSpec, partition: Option<&Partition>) -> bool {
        let Some(members) = partition.and_then(|partition| partition.nodes.as_ref()) else { return true };
        let any = |nodes: &[usize]| {
            nodes.iter().any(|node| members.binary_search_by_key(node, |one| one.index()).is_ok())
        };
        let models = &spec.terms.gpu_models;
        spec.terms
            .features
            .iter()
            .all(|choice| choice.split('|').any(|name| any(nodes_with(&self.features, name))))
            && (models.is_empty()
                || models.iter().any(|model| any(nodes_with(&self.models, &model.to_ascii_lowercase()))))
    }

    /// Restricts a pending job's nodes by its required list, excluded list and selector.
    pub(super) fn restrict(
        &mut self,
        spec: &mut JobSpec,
        row: &Row<'_>,
        sets: &[Vec<String>],
        nodes: &mut Nodes,
        assumptions: &mut Assumptions,
    ) -> Result<()> {
        let record = row.record;
        let selector = if sets.is_empty() { "" } else { record.get("NodeSet") };
        let wishes =
            [("only", record.get("ReqNodeList")), ("not", record.get("ExcNodeList")), ("selector", selector)];
        for (kind, value) in wishes.into_iter().filter(|(_, value)| !value.is_empty()) {
            let feature: Arc<str> = format!("{kind}:{}", value.replace([',', '|'], "+")).into();
            if !self.features.contains_key(&*feature) && self.sets < NODE_SETS_MAX {
                self.sets += 1;
                let listed = match kind {
                    "selector" => {
                        let names =
                            value.parse().ok().and_then(|place: usize| sets.get(place)).into_iter().flatten();
                        names.filter_map(|name| nodes.index.get(name.as_str()).copied()).collect()
                    }
                    _ => nodes.named(value, record)?,
                };
                let mut accepted = vec![kind == "not"; nodes.all.len()];
                listed.into_iter().for_each(|node| accepted[node] = kind != "not");
                let members = self.features.entry(feature.to_string()).or_default();
                members.extend((0..accepted.len()).filter(|&node| accepted[node]));
                if members.len() < accepted.len() {
                    members.iter().for_each(|&node| nodes.all[node].features.push(Arc::clone(&feature)));
                }
            }
            let count = nodes_with(&self.features, &feature).len();
            if !self.features.contains_key(&*feature) || kind == "only" && (count as u64) < row.request.nodes
            {
                assumptions.about_job(
                    "Lists of required or excluded nodes that can't be honored are ignored",
                    &row.label,
                );
                if kind != "selector" {
                    assumptions
                        .unmodeled(Affects::Job(&row.label), "this job's list of required or excluded nodes");
                }
            } else if count < nodes.all.len() {
                spec.terms.features.push(feature);
            }
        }
        Ok(())
    }

    /// Whether the job asks for a set of nodes that is empty.
    pub(super) fn refuses_all(&self, spec: &JobSpec) -> bool {
        spec.terms
            .features
            .iter()
            .any(|choice| choice.split('|').all(|name| nodes_with(&self.features, name).is_empty()))
    }
}
