//! The settings of a PodGroup and its pods that only KAI reads.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_kube::Node;
use switchyard_model::{SimDuration, SimTime};

use crate::manifest::{Field, GPU, go_seconds};
use crate::{Binding, QueueError};

/// A node with this label offers its GPUs in ResourceSlices, so only pods with claims can use them. The value is ignored.
pub const DRA_LABEL: &str = "switchyard/dra-gpus";

/// The node label with the MiB of each GPU.
const GPU_MEMORY_LABEL: &str = "nvidia.com/gpu.memory";

/// The size that KAI assumes for a GPU without that label, which turns fractions into percentages.
pub(super) const UNLABELED_GPU_MIB: u32 = 100;

/// A pod can't share more GPUs than this.
const MAX_SHARED_GPUS: f64 = 1024.0;

/// A job's settings.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct JobOptions {
    /// The PodGroup's `preemptibility`. Without it, jobs with a priority below 100 are preemptible.
    pub preemptible: Option<bool>,
    /// The name of its priority class. KAI only uses it to recognize similar jobs.
    pub priority_class: Option<Arc<str>>,
    /// How long it waits before it may evict other jobs.
    pub preemption_delay: SimDuration,
    /// How long it may stay below its minimum, instead of the scheduler's default. [`SimDuration::MAX`] is forever.
    pub staleness_grace_period: Option<SimDuration>,
    /// The topology domain that its pods should share.
    pub topology: Option<TopologyConstraint>,
    /// The part of a GPU that each of its pods needs, unless the pod requests whole GPUs.
    pub shared_gpus: Option<SharedGpus>,
    /// Whether the job's pods get their whole GPUs through resource claims, so they only run on nodes with the [`DRA_LABEL`].
    pub uses_claims: bool,
}

/// A PodGroup's `topologyConstraint`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TopologyConstraint {
    /// The name of the Topology.
    pub topology: Arc<str>,
    /// The node label of the level that all pods must share.
    pub required: Option<Arc<str>>,
    /// The node label of the level that they should share if they can.
    pub preferred: Option<Arc<str>>,
}

/// A pod's request for a part of one or more GPUs.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct SharedGpus {
    /// How much of each GPU it needs.
    pub portion: Portion,
    /// The number of GPUs that the pod needs a portion of.
    pub devices: u32,
}

/// A part of one GPU.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub enum Portion {
    /// The `gpu-fraction` annotation.
    Fraction(f64),
    /// The `gpu-memory` annotation.
    MemoryMib(u32),
}

impl JobOptions {
    /// Reads a PodGroup and one of its pods, or its pod template. Either may be `null`.
    ///
    /// # Errors
    /// If a field has a value that KAI wouldn't accept.
    pub fn read(group: &Value, pod: &Value) -> Result<JobOptions, QueueError> {
        let (spec, pod) = (Field::of(group).get("spec"), Field::of(pod));
        let preemptibility = [("preemptible", true), ("non-preemptible", false)];
        let delay = spec.get("preemptionDelay");
        Ok(JobOptions {
            preemptible: spec.get("preemptibility").choice(&preemptibility)?,
            priority_class: spec.get("priorityClassName").text()?.map(Arc::from),
            preemption_delay: read_period(&delay)?.unwrap_or_default(),
            staleness_grace_period: read_seconds(&spec.get("stalenessGracePeriod"))?.map(grace_period),
            topology: TopologyConstraint::read(&spec.get("topologyConstraint"))?,
            shared_gpus: SharedGpus::read(&pod.get("metadata.annotations"))?,
            uses_claims: uses_gpu_claims(&pod.get("spec"))?,
        })
    }

    /// The binding of a pod that already runs on these shared GPUs, which are numbered within the node.
    pub fn binding(&self, index: u32, node: &Node, since: SimTime, shared_gpus: Vec<u32>) -> Binding {
        match self.shared_gpus {
            Some(request) if !shared_gpus.is_empty() => {
                let gpu_mib = gpu_memory_mib(node).unwrap_or(UNLABELED_GPU_MIB);
                request.binding(index, gpu_mib, since, shared_gpus)
            }
            _ => Binding::new(index, since),
        }
    }

    /// The shared GPUs that each pod requests, or 0 if that depends on the node.
    pub(crate) const fn requested_fraction(&self) -> f64 {
        match self.shared_gpus {
            Some(SharedGpus { portion: Portion::Fraction(fraction), devices }) => fraction * devices as f64,
            _ => 0.0,
        }
    }
}

impl TopologyConstraint {
    fn read(field: &Field<'_>) -> Result<Option<Self>, QueueError> {
        let text = |key: &str| Ok::<_, QueueError>(field.get(key).text()?.map(Arc::from));
        let (required, preferred) = (text("requiredTopologyLevel")?, text("preferredTopologyLevel")?);
        let has_level = required.is_some() || preferred.is_some();
        let topology = text("topology")?.filter(|_| has_level);
        Ok(topology.map(|topology| TopologyConstraint { topology, required, preferred }))
    }
}

impl SharedGpus {
    /// A request for this portion on each of `devices` GPUs.
    pub const fn new(portion: Portion, devices: u32) -> SharedGpus {
        SharedGpus { portion, devices }
    }

    fn read(annotations: &Field<'_>) -> Result<Option<Self>, QueueError> {
        let number = |key: &str, least: f64, most: f64| {
            let field = annotations.key(key);
            match field.number()? {
                Some(number) if !(least..=most).contains(&number) => {
                    Err(field.error(&format!("expected a number from {least} to {most}, found {number}")))
                }
                number => Ok(number),
            }
        };
        let fraction = number("gpu-fraction", 0.001, 1.0)?.map(Portion::Fraction);
        let memory = number("gpu-memory", 1.0, u32::MAX.into())?.map(|mib| Portion::MemoryMib(mib as u32));
        let devices =
            number("gpu-fraction-num-devices", 1.0, MAX_SHARED_GPUS)?.map_or(1, |count| count as u32);
        Ok(fraction.or(memory).map(|portion| SharedGpus { portion, devices }))
    }

    /// The MiB that it takes on each GPU of this size. A size of 0 would make the GPU look unused.
    pub(super) fn mib(self, gpu_mib: u32) -> u32 {
        match self.portion {
            Portion::Fraction(fraction) => (fraction * f64::from(gpu_mib)) as u32,
            Portion::MemoryMib(mib) => mib,
        }
        .max(1)
    }

    /// The thousandths of a GPU that it is charged while it runs on GPUs of this size.
    pub(super) fn charge(self, gpu_mib: u32) -> u32 {
        let each = match self.portion {
            Portion::Fraction(fraction) => (fraction * 1000.0).round(),
            Portion::MemoryMib(mib) => (f64::from(mib) / f64::from(gpu_mib) * 100.0).ceil() * 10.0,
        };
        (each as u32).saturating_mul(self.devices)
    }

    pub(super) fn binding(self, node: u32, gpu_mib: u32, since: SimTime, shared_gpus: Vec<u32>) -> Binding {
        let (shared_gpu_mib, shared_gpu_milli) = (self.mib(gpu_mib), self.charge(gpu_mib));
        Binding { node, since, shared_gpus, shared_gpu_mib, shared_gpu_milli }
    }
}

/// The size of a node's GPUs according to its label, which KAI rounds down to a multiple of 100.
pub(super) fn gpu_memory_mib(node: &Node) -> Option<u32> {
    let mib: u32 = node.labels.get(GPU_MEMORY_LABEL)?.trim().parse().ok()?;
    Some(mib / 100 * 100).filter(|&mib| mib > 0)
}

/// A pod that also requests `nvidia.com/gpu` has its claims for other devices.
fn uses_gpu_claims(spec: &Field<'_>) -> Result<bool, QueueError> {
    let requests_gpus = |container: &Field<'_>| {
        let resources = &container.value["resources"];
        ["requests", "limits"].iter().any(|list| !resources[list][GPU].is_null())
    };
    let has_claims = !spec.get("resourceClaims").items()?.is_empty();
    Ok(has_claims && !spec.get("containers").items()?.iter().any(requests_gpus))
}

/// A duration, in which a negative one counts as 0.
pub(super) fn read_period(field: &Field<'_>) -> Result<Option<SimDuration>, QueueError> {
    Ok(read_seconds(field)?.map(|seconds| SimDuration::from_secs_f64(seconds).unwrap_or_default()))
}

/// A negative grace period never ends.
pub(super) fn grace_period(seconds: f64) -> SimDuration {
    SimDuration::from_secs_f64(seconds).unwrap_or(SimDuration::MAX)
}

fn read_seconds(field: &Field<'_>) -> Result<Option<f64>, QueueError> {
    let Some(text) = field.text()? else { return Ok(None) };
    let invalid = || field.error(&format!("expected a duration such as 90s or 1h30m, found \"{text}\""));
    parse_seconds(text).map(Some).ok_or_else(invalid)
}

/// The seconds of a duration in Go's syntax, such as `1h30m` or `-1s`.
pub(super) fn parse_seconds(text: &str) -> Option<f64> {
    let (sign, rest) = text.trim().strip_prefix('-').map_or((1.0, text.trim()), |rest| (-1.0, rest));
    if rest == "0" {
        return Some(0.0);
    }
    if rest.is_empty() || rest.contains(['+', '-']) {
        return None;
    }
    Some(sign * go_seconds(rest, |_| true)?)
}
