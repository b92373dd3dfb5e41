//! What a pod asks for, and what that counts as before and after it has a node.

use std::sync::Arc;

use switchyard_kube::PodSpec;

use super::amount::{Amount, ONE_GPU};
use super::nodes::{NodeFacts, NodeTable};
use super::options::{Portion, SharedGpus};
use crate::{Job, Pod, PodKey, Usage};

/// A pod that needs a node.
#[derive(Clone, Debug)]
pub(super) struct Request {
    pub(super) key: PodKey,
    pub(super) spec: Arc<PodSpec>,
    /// The pod's requests, without shared GPUs.
    pub(super) whole: Usage,
    pub(super) shared: Option<SharedGpus>,
    pub(super) uses_claims: bool,
}

impl Request {
    pub(super) fn new(job: &Job, key: PodKey, pod: &Pod) -> Request {
        let has_whole_gpus = pod.spec.requests.gpus > 0;
        Request {
            key,
            spec: pod.spec.clone(),
            whole: Usage::of_pod(pod.spec.requests),
            shared: job.kai.shared_gpus.filter(|shared| !has_whole_gpus && shared.devices > 0),
            uses_claims: job.kai.uses_claims && has_whole_gpus,
        }
    }

    pub(super) const fn needs_gpu(&self) -> bool {
        self.whole.gpu_milli > 0 || self.shared.is_some()
    }

    /// The pod's size before a node is chosen. A request for GPU memory counts as no GPU here.
    pub(super) fn nominal(&self) -> Amount {
        self.cost(None)
    }

    /// What it counts toward its queue while it is pending, if a GPU has this many MiB.
    pub(super) fn cost(&self, gpu_mib: Option<u32>) -> Amount {
        let whole = Amount::from(self.whole);
        let Some(shared) = self.shared else { return whole };
        let each = match shared.portion {
            Portion::Fraction(_) => return self.charge(shared, 0),
            Portion::MemoryMib(mib) => gpu_mib.map_or(0, |size| i64::from(mib) * ONE_GPU / i64::from(size)),
        };
        whole.with_gpu(each.saturating_mul(shared.devices.into()))
    }

    /// What it counts toward its queue once it runs on this node.
    pub(super) fn cost_on(&self, node: &NodeFacts) -> Amount {
        self.shared.map_or_else(|| self.whole.into(), |shared| self.charge(shared, node.gpu_mib()))
    }

    /// The least that it can take from any node. Fractions are rounded down to whole MiB, which may be percentages.
    pub(super) fn least(&self, nodes: &NodeTable) -> Amount {
        let cost = self.cost(nodes.largest_gpu_mib);
        let Some(shared) = self.shared else { return cost };
        cost.with_gpu((cost.gpu() - i64::from(shared.devices) * ONE_GPU / 50).max(1))
    }

    /// Whether the node offers GPUs in the way that it asks for them.
    pub(super) fn can_use_gpus_of(&self, node: &NodeFacts) -> bool {
        let needs_label = matches!(self.shared, Some(SharedGpus { portion: Portion::MemoryMib(_), .. }));
        !self.needs_gpu()
            || node.uses_dra == self.uses_claims && (!needs_label || node.labeled_gpu_mib.is_some())
    }

    fn charge(&self, shared: SharedGpus, gpu_mib: u32) -> Amount {
        Usage { gpu_milli: shared.charge(gpu_mib).into(), ..self.whole }.into()
    }
}

/// The smallest of some pods. It gives a quick upper bound on how many of them fit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Smallest {
    pub(super) size: Amount,
    /// How many pods are at least this large.
    pub(super) count: i64,
}

impl Smallest {
    /// If some of the pods need GPUs, the others are left out, since they would make the bound useless.
    pub(super) fn of(pods: &[Request], nodes: &NodeTable) -> Smallest {
        let needs_gpu = pods.iter().any(Request::needs_gpu);
        let counted = pods.iter().filter(|pod| pod.needs_gpu() == needs_gpu);
        let size = counted.clone().map(|pod| pod.least(nodes)).reduce(Amount::min).unwrap_or_default();
        Smallest { size, count: counted.count() as i64 }
    }
}
