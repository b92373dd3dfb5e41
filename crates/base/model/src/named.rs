//! Named resources: GPUs by model, MIG instances, shards, millicores, and any other countable resource of a node.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::{CollectTree, Fleet, GpuSet, JobSpec, NodeClass, NodeId, Resources, Shape};

/// A count for each name, sorted by name. Counts of zero are left out, and an empty value allocates nothing.
///
/// | name | a node has | a job requests, on each of its nodes |
/// |---|---|---|
/// | `gpu:MODEL` | this many of its GPUs are of that model or MIG profile | this many GPUs of that model |
/// | [`shard`](Self::SHARD) | this many, divided evenly among its GPUs | part of a GPU |
/// | [`millicpu`](Self::MILLICPU) | 1,000 for each CPU, implicitly | thousandths of a CPU, on top of its whole CPUs |
/// | any other | this many | this many |
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(
    feature = "schemars",
    derive(schemars::JsonSchema),
    schemars(inline, with = "BTreeMap<String, u64>")
)]
#[serde(from = "BTreeMap<Arc<str>, u64>", into = "BTreeMap<Arc<str>, u64>")]
pub struct NamedResources(Vec<(Arc<str>, u64)>);

impl NamedResources {
    /// The name for parts of a GPU.
    pub const SHARD: &str = "shard";
    /// The name for thousandths of a CPU.
    pub const MILLICPU: &str = "millicpu";
    /// The prefix of a GPU model or MIG profile, as in `gpu:a100`.
    pub const GPU_PREFIX: &str = "gpu:";

    /// No resources.
    pub const fn new() -> Self {
        NamedResources(Vec::new())
    }

    /// Whether every count is zero.
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The count for `name`, or zero.
    pub fn get(&self, name: &str) -> u64 {
        self.iter().find(|(own, _)| ***own == *name).map_or(0, |(_, count)| count)
    }

    /// The names and counts, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = (&Arc<str>, u64)> {
        self.0.iter().map(|(name, count)| (name, *count))
    }

    /// Adds to the count for `name`, saturating.
    pub fn add(&mut self, name: &str, count: u64) {
        match self.0.binary_search_by(|(own, _)| (**own).cmp(name)) {
            Ok(index) => self.0[index].1 = self.0[index].1.saturating_add(count),
            Err(index) if count > 0 => self.0.insert(index, (name.into(), count)),
            Err(_) => {}
        }
    }

    /// Adds all counts of `other`.
    pub fn add_all(&mut self, other: &NamedResources) {
        for (name, count) in other.iter() {
            self.add(name, count);
        }
    }

    /// Adds the resource that a feature of the form `gres/NAME=COUNT` stands for, as in older files and in the log.
    /// Returns whether the feature has that form.
    pub(crate) fn add_feature(&mut self, feature: &str) -> bool {
        let entry = || {
            let (name, count) = feature.strip_prefix("gres/")?.rsplit_once('=')?;
            Some((name, count.parse().ok()?))
        };
        let Some((name, count)) = entry() else { return false };
        self.add(name, count);
        true
    }

    /// Removes the resources whose name `keep` rejects.
    pub fn retain(&mut self, mut keep: impl FnMut(&str) -> bool) {
        self.0.retain(|(name, _)| keep(name));
    }

    /// Subtracts all counts of `other`, stopping at zero.
    pub fn remove_all(&mut self, other: &NamedResources) {
        self.0.retain_mut(|(name, count)| {
            *count = count.saturating_sub(other.get(name));
            *count > 0
        });
    }

    /// Whether every count is at least as large as the one in `need`.
    pub fn covers(&self, need: &NamedResources) -> bool {
        need.iter().all(|(name, count)| count <= self.get(name))
    }

    /// The `gpu:MODEL` entries, without the prefix.
    pub fn gpu_models(&self) -> impl Iterator<Item = (&str, u64)> {
        self.iter().filter_map(|(name, count)| Some((name.strip_prefix(Self::GPU_PREFIX)?, count)))
    }
}

impl<N: AsRef<str>> FromIterator<(N, u64)> for NamedResources {
    /// Counts with the same name are added up.
    fn from_iter<I: IntoIterator<Item = (N, u64)>>(entries: I) -> Self {
        let mut all = NamedResources::new();
        for (name, count) in entries {
            all.add(name.as_ref(), count);
        }
        all
    }
}

impl From<BTreeMap<Arc<str>, u64>> for NamedResources {
    fn from(map: BTreeMap<Arc<str>, u64>) -> Self {
        map.into_iter().collect()
    }
}

impl From<NamedResources> for BTreeMap<Arc<str>, u64> {
    fn from(resources: NamedResources) -> Self {
        resources.0.into_iter().collect_tree()
    }
}

/// The reason that the named resources of a node or job are invalid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "the messages say it")]
pub enum NamedResourceError {
    #[error("the gpu:MODEL counts add up to more than the node's GPUs; \"gpus\" is the total of all models")]
    MoreModelsThanGpus,
    #[error("the number of shards must be a multiple of the node's GPU count")]
    UnevenShards,
    #[error("a node has 1,000 millicpu for each of its CPUs; set \"cpus\" instead")]
    MillicpuOnNode,
    #[error("a job can request only one gpu:MODEL; to accept any of several, list them in \"gpu_models\"")]
    SeveralModels,
    #[error(
        "gpu:MODEL must equal the job's GPUs per node; for a job that requests tasks, use \"gpu_models\""
    )]
    GpuCount,
}

impl NodeClass {
    pub(crate) fn check_resources(&self) -> Result<(), NamedResourceError> {
        let (resources, gpus) = (&self.resources, u64::from(self.node.gpus));
        if resources.gpu_models().fold(0, |sum, (_, count)| count.saturating_add(sum)) > gpus {
            Err(NamedResourceError::MoreModelsThanGpus)
        } else if !resources.get(NamedResources::SHARD).is_multiple_of(gpus) {
            Err(NamedResourceError::UnevenShards)
        } else if resources.get(NamedResources::MILLICPU) > 0 {
            Err(NamedResourceError::MillicpuOnNode)
        } else {
            Ok(())
        }
    }
}

impl JobSpec {
    /// Requests more named resources on each of the job's nodes. `gpu:MODEL` sets its GPUs per node and its `gpu_models`.
    ///
    /// # Errors
    /// Returns an error, and leaves the job unchanged, if the request has several GPU models or contradicts the job's shape.
    pub fn add_resources(&mut self, resources: &NamedResources) -> Result<(), NamedResourceError> {
        let mut models = resources.gpu_models();
        if let Some((model, count)) = models.next() {
            if models.next().is_some() || self.terms.gpu_models.iter().any(|other| **other != *model) {
                return Err(NamedResourceError::SeveralModels);
            }
            let count = u32::try_from(count).unwrap_or(u32::MAX);
            match &mut self.shape {
                Shape::Nodes { per_node: each, .. } | Shape::Tasks { tasks: 1, per_task: each }
                    if each.gpus == 0 || each.gpus == count =>
                {
                    each.gpus = count;
                }
                _ => return Err(NamedResourceError::GpuCount),
            }
            self.terms.gpu_models = vec![model.into()];
        }
        for (name, count) in
            resources.iter().filter(|(name, _)| !name.starts_with(NamedResources::GPU_PREFIX))
        {
            self.terms.resources.add(name, count);
        }
        Ok(())
    }
}

impl Fleet {
    /// The named resources of a node.
    pub fn resources(&self, node: NodeId) -> &NamedResources {
        const NONE: &NamedResources = &NamedResources::new();
        self.node(node).and_then(|node| self.named.get(node.class as usize)).unwrap_or(NONE)
    }

    /// The GPUs of a node that are of one of these models, or all of its GPUs if `models` is empty.
    ///
    /// The `gpu:MODEL` entries take the lowest GPU numbers, in order of name. The other GPUs are of the node's `gpu_model`.
    pub fn gpus_of_models(&self, node: NodeId, models: &[Arc<str>]) -> GpuSet {
        let Some(node) = self.node(node) else { return GpuSet::default() };
        let wanted =
            |model: Option<&str>| models.is_empty() || models.iter().any(|own| Some(&**own) == model);
        let (mut rest, mut found) = (GpuSet::first(node.capacity.gpus), GpuSet::default());
        for (model, count) in self.resources(node.id).gpu_models() {
            let gpus = u32::try_from(count).ok().and_then(|count| rest.lowest(count)).unwrap_or(rest);
            rest = rest.minus(gpus);
            if wanted(Some(model)) {
                found = found.union(gpus);
            }
        }
        if wanted(node.gpu_model.as_deref()) { found.union(rest) } else { found }
    }

    /// The part of `free` that remains on a node whose jobs hold `held` in total. Shards and millicores occupy whole GPUs
    /// and CPUs, rounded up.
    ///
    /// # Errors
    /// Returns the name of the first resource that the node doesn't have enough of.
    pub fn free_beside<'a>(
        &self,
        node: NodeId,
        mut free: Resources,
        held: &'a NamedResources,
    ) -> Result<Resources, &'a Arc<str>> {
        for (name, count) in held.iter() {
            let capacity = self.resources(node).get(name);
            let (whole, parts_each) = match &**name {
                NamedResources::MILLICPU => (&mut free.cpus, 1000),
                _ if count > capacity => return Err(name),
                NamedResources::SHARD => (&mut free.gpus, self.shards_per_gpu(node).max(1)),
                _ => continue,
            };
            let occupied = u32::try_from(count.div_ceil(parts_each)).map_err(|_| name)?;
            *whole = whole.checked_sub(occupied).ok_or(name)?;
        }
        Ok(free)
    }

    /// The number of shards that each GPU of a node is divided into, or zero.
    pub fn shards_per_gpu(&self, node: NodeId) -> u64 {
        let gpus = self.node(node).map_or(0, |node| node.capacity.gpus);
        self.resources(node).get(NamedResources::SHARD).checked_div(gpus.into()).unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::assert_matches;

    use super::*;
    use crate::{FleetError, FleetSpec, JobId, SimDuration, SimTime};

    const NODE: Resources = Resources { cpus: 4, gpus: 4, memory_mib: 0 };

    fn named(entries: &[(&str, u64)]) -> NamedResources {
        entries.iter().copied().collect()
    }

    fn fleet(entries: &[(&str, u64)]) -> Result<Fleet, FleetError> {
        let mut class = NodeClass { gpu_model: Some("t4".into()), ..NodeClass::new("n", 1, NODE) };
        class.features.push("ib".into());
        class.resources.add_all(&named(entries));
        FleetSpec::of("test", vec![class]).build()
    }

    #[test]
    fn models_take_the_lowest_gpus_in_order_of_name() {
        let fleet = fleet(&[("gpu:v100", 1), ("gpu:a100", 2)]).unwrap();
        let of = |models: &[&str]| {
            let models: Vec<Arc<str>> = models.iter().map(|&model| model.into()).collect();
            fleet.gpus_of_models(NodeId(0), &models).0
        };
        assert_eq!([of(&["a100"]), of(&["v100"]), of(&["t4"])], [0b0011, 0b0100, 0b1000]);
        assert_eq!([of(&[]), of(&["t4", "a100"]), of(&["h100"])], [0b1111, 0b1011, 0]);
        assert_eq!(*fleet.nodes()[0].features, ["ib".into()]);
    }

    #[test]
    fn shards_and_millicores_occupy_whole_devices() {
        let fleet = fleet(&[("shard", 16), ("rdma/ib", 2)]).unwrap();
        let left = |held: &[(&str, u64)]| {
            let held = named(held);
            let free = fleet.free_beside(NodeId(0), NODE, &held);
            free.map(|free| (free.cpus, free.gpus)).map_err(ToString::to_string)
        };
        assert_eq!(left(&[("shard", 4), ("millicpu", 1001), ("rdma/ib", 2)]), Ok((2, 3)));
        assert_eq!(left(&[("shard", 4), ("shard", 1)]), Ok((4, 2)));
        for (name, count) in [("shard", 17), ("millicpu", 4001), ("rdma/ib", 3), ("fpga", 1)] {
            assert_eq!(left(&[(name, count)]), Err(name.to_owned()));
        }
    }

    #[test]
    fn impossible_nodes_are_rejected() {
        for entry in [("gpu:a100", 5), ("shard", 6), ("millicpu", 1)] {
            assert_matches!(fleet(&[entry]), Err(FleetError::NamedResources { .. }), "{entry:?}");
        }
    }

    #[test]
    fn a_request_by_model_becomes_gpus_and_a_model() {
        let shape = Shape::Nodes { nodes: 2, per_node: Resources::cpus(1) };
        let mut job = JobSpec::new(JobId(1), SimTime::ZERO, SimDuration::ZERO, shape);
        job.add_resources(&named(&[("gpu:a100", 2), ("rdma/ib", 1)])).unwrap();
        assert_eq!((job.shape.total().gpus, &job.terms.gpu_models), (4, &vec!["a100".into()]));
        assert_eq!((job.terms.resources.clone(), job.terms.features.len()), (named(&[("rdma/ib", 1)]), 0));
        assert_eq!(job.add_resources(&named(&[("gpu:t4", 2)])), Err(NamedResourceError::SeveralModels));
        assert_eq!(job.add_resources(&named(&[("gpu:a100", 1)])), Err(NamedResourceError::GpuCount));
    }
}
