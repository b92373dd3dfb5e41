//! What pods request and nodes have, and which of those resources have to be counted by name.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde_json::Value;
use switchyard_format::shown;
use switchyard_kube::{Amounts, CLAIM_PREFIX, Node, quantity};
use switchyard_model::{CollectTree, JobSpec, NamedResources, NodeClass};

use super::KubernetesError;
use crate::parse::json::{at, list, plain};

#[derive(Clone, Default)]
pub(super) struct Quantities {
    /// CPU, memory and GPUs. Accelerators of all kinds count as GPUs.
    pub(super) amounts: Amounts,
    /// Everything but CPU and memory, under its name in the API.
    pub(super) named: NamedResources,
}

impl Quantities {
    fn plus(mut self, other: &Quantities) -> Quantities {
        self.named.add_all(&other.named);
        Quantities { amounts: self.amounts.plus(other.amounts), ..self }
    }

    fn max(mut self, other: &Quantities) -> Quantities {
        self.named.remove_all(&other.named);
        self.named.add_all(&other.named);
        Quantities { amounts: self.amounts.max(other.amounts), ..self }
    }
}

pub(super) fn allocatable(node: &Value) -> Result<Quantities, KubernetesError> {
    quantities(at(node, "status.allocatable"), at(node, "status.capacity"))
}

/// What the scheduler counts: all containers and sidecars, or an init container if that needs more, and the overhead.
pub(super) fn requests(
    spec: &Value,
    of_container: fn(Amounts) -> Amounts,
) -> Result<Quantities, KubernetesError> {
    let of = |holder: &Value| {
        let given = quantities(at(holder, "resources.requests"), at(holder, "resources.limits"));
        given.map(|given| Quantities { amounts: of_container(given.amounts), ..given })
    };
    let mut lasting = Quantities::default();
    let mut peak = quantities(at(spec, "resources.requests"), &Value::Null)?;
    for container in list(spec, "initContainers") {
        let with_it = of(container)?.plus(&lasting);
        peak = peak.max(&with_it);
        if container["restartPolicy"] == "Always" {
            lasting = with_it;
        }
    }
    for container in list(spec, "containers") {
        lasting = lasting.plus(&of(container)?);
    }
    Ok(lasting.max(&peak).plus(&quantities(&spec["overhead"], &Value::Null)?))
}

/// What a running pod's containers hold. While it is being resized, that can be more than its spec requests.
pub(super) fn allocated(pod: &Value) -> Result<Amounts, KubernetesError> {
    list(pod, "status.containerStatuses").iter().try_fold(Amounts::default(), |sum, status| {
        let granted = quantities(&status["allocatedResources"], &Value::Null)?.amounts;
        let in_force = quantities(at(status, "resources.requests"), &Value::Null)?.amounts;
        Ok(sum.plus(granted.max(in_force)))
    })
}

/// The resources of `first`, and those that only `second` has.
fn quantities(first: &Value, second: &Value) -> Result<Quantities, KubernetesError> {
    let mut all = Quantities::default();
    let others = second.as_object().into_iter().flatten().filter(|(name, _)| first[name.as_str()].is_null());
    for (name, value) in first.as_object().into_iter().flatten().chain(others) {
        let value = value.as_u64().map_or_else(|| plain(value), |number| number.to_string());
        let amount = quantity(&value).ok_or_else(|| {
            let found = shown(&format!("{name}: {value}"));
            KubernetesError(format!("expected a quantity like 500m or 16Gi, found \"{found}\""))
        })?;
        let (count, mut more) = ((amount + 0.5) as u64, Amounts::default());
        match kind(name) {
            "cpu" => more.cpu_milli = (amount * 1000.0 + 0.5) as u64,
            "memory" => more.memory_bytes = count,
            // Kubernetes has no names with a colon, and here they would be taken for GPU models.
            _ if name == "pods" || name.contains(':') => {}
            _ => {
                more.gpus = if is_accelerator(name) { count } else { 0 };
                all.named.add(name, count);
            }
        }
        all.amounts = all.amounts.plus(more);
    }
    Ok(all)
}

/// The last part of a resource's name.
pub(super) fn kind(name: &str) -> &str {
    name.rsplit('/').next().unwrap_or_default()
}

/// Whether a resource counts whole devices or slices of them, each of which one pod uses as its GPU.
pub(super) fn is_accelerator(name: &str) -> bool {
    let is_known = matches!(
        kind(name),
        "gpu"
            | "gpu.shared"
            | "vgpu-number"
            | "i915"
            | "xe"
            | "gaudi"
            | "tpu"
            | "neuron"
            | "neurondevice"
            | "dcu"
    );
    let is_claimed = name.strip_prefix(CLAIM_PREFIX).is_some_and(|class| class.starts_with("gpu."));
    !is_gpu_share(name) && (is_known || is_claimed || kind(name).starts_with("mig-") || is_gpu_model(name))
}

/// Whether a resource is named after a GPU model, as in `nvidia.com/a100`. NVIDIA's network devices share that domain.
fn is_gpu_model(name: &str) -> bool {
    let Some(model) = name.strip_prefix("nvidia.com/").map(str::to_ascii_lowercase) else { return false };
    let is_network =
        ["rdma", "roce", "sriov", "mlnx", "mlx", "net", "nic", "hostdev", "switch", "cx", "ib", "eth", "bf"]
            .iter()
            .any(|word| {
                model.split(['-', '_', '.']).any(|part| part.starts_with(word) || part.ends_with(word))
            });
    let is_named = ["gpu", "titan", "tesla", "quadro", "rtx"].iter().any(|word| model.contains(word));
    !is_network && (is_named || model.contains(|letter: char| letter.is_ascii_digit()))
}

/// Whether a resource measures part of a GPU, in percent or memory. An extender or another scheduler picks the device.
pub(super) fn is_gpu_share(name: &str) -> bool {
    let parts = ["gpumem", "gpucores", "gpu-mem", "gpu-core", "vgpu-mem", "vgpu-core", "vcuda-", "qgpu-"];
    name.starts_with("koordinator.sh/gpu") || parts.iter().any(|part| kind(name).starts_with(part))
}

/// The named resources that can keep a pod off a node. Leaving out the others changes no schedule, and is faster.
#[derive(Debug, Default)]
pub struct Scarce(pub(crate) BTreeSet<Arc<str>>);

impl Scarce {
    /// A resource is scarce if some node has less of it than all pods request together. With only one kind of
    /// accelerator, counting GPUs is enough.
    pub fn among<'a>(nodes: &[&'a NamedResources], pods: impl Iterator<Item = &'a NamedResources>) -> Scarce {
        let requested: NamedResources = pods.flat_map(NamedResources::iter).collect();
        let names = nodes.iter().flat_map(|node| node.iter()).chain(requested.iter()).map(|(name, _)| name);
        let accelerators: BTreeSet<_> = names.filter(|name| is_accelerator(name)).collect_tree();
        let scarce = requested.iter().filter(|(name, count)| {
            if is_accelerator(name) {
                accelerators.len() > 1
            } else {
                nodes.iter().any(|node| node.get(name) < *count)
            }
        });
        Scarce(scarce.map(|(name, _)| Arc::clone(name)).collect_tree())
    }

    /// All extended resources of these nodes.
    pub fn offered_by(nodes: &[Node]) -> Scarce {
        let mut names = BTreeSet::new();
        for node in nodes {
            names.extend(node.extended.iter().map(|(name, _)| Arc::clone(name)));
        }
        Scarce(names)
    }

    /// Those of these resources that are counted neither by name nor as GPUs.
    pub fn ignored<'a>(&self, resources: &'a NamedResources) -> impl Iterator<Item = (&'a Arc<str>, u64)> {
        resources.iter().filter(|(name, _)| !self.0.contains(*name) && !is_accelerator(name))
    }

    /// The scarce ones among these resources.
    pub fn of(&self, resources: &NamedResources) -> NamedResources {
        resources.iter().filter(|(name, _)| self.0.contains(*name)).collect()
    }
}

/// Gives a class of nodes these Kubernetes resources. Each kind of accelerator becomes a GPU model.
pub fn add_to_class(class: &mut NodeClass, resources: &NamedResources) {
    let (mut named, mut gpus) = (NamedResources::new(), u64::from(class.node.gpus));
    for (name, count) in resources.iter() {
        if is_accelerator(name) {
            named.add(&format!("{}{name}", NamedResources::GPU_PREFIX), count.min(gpus));
            gpus = gpus.saturating_sub(count);
        } else {
            named.add(name, count);
        }
    }
    class.resources.add_all(&named);
}

/// Makes a job request these Kubernetes resources on each of its nodes. Its shape already counts the accelerators.
pub fn add_to_job(job: &mut JobSpec, resources: &NamedResources) {
    let (accelerators, others): (Vec<_>, Vec<_>) =
        resources.iter().partition(|(name, _)| is_accelerator(name));
    let added = job.add_resources(&others.into_iter().collect());
    debug_assert!(added.is_ok(), "only GPU models can be refused");
    job.terms.gpu_models.extend(accelerators.into_iter().map(|(name, _)| Arc::clone(name)));
}

/// The kubelet keeps a device that its plugin reports as unhealthy in the node's capacity, but not in its allocatable resources.
pub(super) fn unhealthy_devices(node: &Value) -> NamedResources {
    let count = |list: &str, name: &str| super::quotas::amount(name, &node["status"][list][name]);
    let names = node["status"]["capacity"].as_object().into_iter().flat_map(|capacity| capacity.keys());
    let lost = |name: &String| {
        Some((name.clone(), count("capacity", name)?.checked_sub(count("allocatable", name)?)?))
    };
    names.filter(|name| name.contains('/')).filter_map(lost).filter(|(_, count)| *count > 0).collect()
}
