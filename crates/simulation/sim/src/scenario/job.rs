//! A job with the options of `sbatch`, as a scenario lists it or a command submits it.

use std::sync::Arc;

use serde::{Deserialize, Serialize, Serializer};
use switchyard_fabric::Profile;
use switchyard_model::{
    Dependency, FleetSpec, Job, JobConstraints, JobId, JobOptions, JobSpec, NamedResources, Outcome,
    PerMille, Resources, Shape, SimDuration, SimTime, Truth,
};

use super::file::is_default;
use crate::scenario_syntax::{self, perhaps_duration};

/// A job as it is written by hand, such as `{"at": "10 s", "nodes": 2, "runs": "1 min", "limit": "2 min"}`.
///
/// It takes whole nodes unless it asks for `tasks`, `gpus`, `cpus`, a `gpu_model`, or GPUs or shards among its `resources`.
/// CPUs and memory that it does not specify are in proportion to its GPUs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "listed_job"))]
#[serde(deny_unknown_fields)]
#[allow(missing_docs, reason = "some fields are described for the schema only")]
pub struct ListedJob {
    /// Its submission time. Default: 0.
    #[serde(default, with = "scenario_syntax::moment")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
    pub at: SimTime,
    /// The number of nodes. Either this or `tasks` is required.
    ///
    /// It is zero if the job has `tasks`.
    #[serde(default, deserialize_with = "at_least_one_node", skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(range(min = 1)))]
    pub nodes: u32,
    /// Its runtime at full speed.
    #[serde(with = "scenario_syntax::duration")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
    pub runs: SimDuration,
    /// Its time limit.
    #[serde(with = "scenario_syntax::duration")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
    pub limit: SimDuration,
    /// How it ends after its runtime: `failed`, `time_limit` or `cancelled`. By default, it completes.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(with = "String", extend("enum" = ["completed", "failed", "time_limit", "cancelled", "node_fail", "preempted"])))]
    pub outcome: Option<Outcome>,
    /// The user who submits it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub user: Arc<str>,
    /// Its account, which also names its queue.
    #[serde(default, skip_serializing_if = "is_default")]
    pub account: Arc<str>,
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(
        feature = "schemars",
        schemars(description = "One of the [site's](reference/sites.md) partitions.")
    )]
    pub partition: Option<Arc<str>>,
    /// Its QOS.
    #[serde(default, skip_serializing_if = "is_default")]
    pub qos: Option<Arc<str>>,
    /// The value of its priority class under Kubernetes, 0 to 1000; a `qos` overrides it. Multifactor priority reads it
    /// as the QOS factor, in thousandths. Default: 0.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(range(max = 1_000)))]
    pub priority: u16,
    /// The number of tasks, which may share nodes.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(range(min = 1)))]
    pub tasks: u32,
    /// GPUs per node or task.
    #[serde(default, skip_serializing_if = "is_default")]
    pub gpus: Option<u32>,
    /// CPUs per node or task. Default: in proportion to the GPUs.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(range(min = 1)))]
    pub cpus: Option<u32>,
    /// Memory per node or task. Default: in proportion to the GPUs.
    #[serde(default, skip_serializing_if = "is_default")]
    pub memory_mib: Option<u64>,
    /// The GPU model or MIG profile that it needs.
    #[serde(default, skip_serializing_if = "is_default")]
    pub gpu_model: Option<Arc<str>>,
    /// The named resources per node (Slurm: `--gres`).
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(
        feature = "schemars",
        schemars(description = "[Named resources](reference/sites.md#named-resources) per node.")
    )]
    pub resources: NamedResources,
    /// The features that its nodes must have.
    #[serde(default, skip_serializing_if = "is_default")]
    pub features: Vec<Arc<str>>,
    /// `true` keeps other jobs off its nodes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub exclusive: bool,
    /// A number that is subtracted from its priority.
    #[serde(default, skip_serializing_if = "is_default")]
    pub nice: i32,
    /// Its earliest start. Default: 0.
    #[serde(default, with = "scenario_syntax::moment", skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
    pub begin: SimTime,
    /// Dependencies, such as `[{"job": 1, "kind": "afterok"}]`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub after: Vec<Dependency>,
    /// The reservation that it runs in.
    #[serde(default, skip_serializing_if = "is_default")]
    pub reservation: Option<Arc<str>>,
    /// Its job profile, such as `data-parallel`, which decides how its speed depends on its placement.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(extend("examples" = ["data-parallel"]), description = "[How it communicates](models/hardware.md), such as `\"data-parallel\"`. Default: chosen by `profiles`."))]
    pub profile: Option<Arc<str>>,
    /// Slurm's `--segment`.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(
        feature = "schemars",
        schemars(
            range(min = 1),
            description = "Nodes per segment, as in Slurm's [`--segment`](models/slurm.md#job-options)."
        )
    )]
    pub segment: Option<u32>,
    /// The most leaf switches that it may span, as in `--switches`.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(range(min = 1)))]
    pub switches: Option<u32>,
    /// How long it waits for a placement within `switches`.
    #[serde(default, with = "perhaps_duration", skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
    pub switches_wait: Option<SimDuration>,
    /// Its own checkpoint interval, or 0 for none. Default: the interval in `reliability`.
    #[serde(default, with = "perhaps_duration", skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
    pub checkpoint: Option<SimDuration>,
    /// Its name on the page, up to 40 characters. Default: "Job 3".
    ///
    /// It doesn't affect the run.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(length(min = 1, max = 40)))]
    pub label: Option<Arc<str>>,
    /// `true` makes the first such job pink, and calls it "Your job" unless it has a label.
    #[serde(default, skip_serializing_if = "is_default")]
    pub yours: bool,
}

/// What is wrong with one key of a [`ListedJob`].
#[derive(Debug)]
pub(crate) struct JobError {
    pub(crate) key: &'static str,
    pub(crate) problem: String,
}

impl JobError {
    fn new(key: &'static str, problem: impl std::fmt::Display) -> Self {
        JobError { key, problem: format!("{problem}") }
    }
}

fn at_least_one_node<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<u32, D::Error> {
    match u32::deserialize(deserializer)? {
        0 => Err(serde::de::Error::custom("a job needs at least 1 node")),
        nodes => Ok(nodes),
    }
}

impl ListedJob {
    /// The size of a node when the scenario has no fleet.
    pub const NODE: Resources = Resources { cpus: 8, gpus: 8, memory_mib: 0 };

    /// The cluster of a scenario that lists jobs but no nodes.
    pub(crate) fn smallest_fleet(jobs: &[ListedJob]) -> FleetSpec {
        let nodes = jobs.iter().map(|job| job.nodes).max().unwrap_or(1).max(1);
        FleetSpec::uniform("by hand", nodes, ListedJob::NODE)
    }

    /// The job with this ID, on a cluster whose nodes have at least `node`.
    pub(crate) fn into_job(self, id: JobId, node: Resources) -> Result<Job, JobError> {
        let mut spec = JobSpec::new(id, self.at, self.limit, self.shape(node)?);
        if let Some(feature) = self.features.iter().find(|feature| !JobConstraints::is_feature_name(feature))
        {
            return Err(JobError::new("features", format!("\"{feature}\" is not a valid feature name")));
        }
        (spec.user, spec.account) = (self.user, self.account);
        if self.label.is_some_and(|label| !(1..=40).contains(&label.chars().count())) {
            return Err(JobError::new("label", "a label must have 1 to 40 characters"));
        }
        if self.priority > 1_000 {
            return Err(JobError::new("priority", "the priority must be between 0 and 1000"));
        }
        spec.qos = PerMille(self.priority);
        spec.terms = JobConstraints {
            partition: self.partition,
            qos: self.qos,
            nice: self.nice,
            begin: self.begin,
            after: self.after,
            exclusive: self.exclusive,
            features: self.features,
            gpu_models: self.gpu_model.into_iter().collect(),
            reservation: self.reservation,
            ..JobConstraints::default()
        };
        spec.add_resources(&self.resources).map_err(|error| JobError::new("resources", error))?;
        match self.segment {
            Some(0) => return Err(JobError::new("segment", "a segment needs at least 1 node")),
            Some(segment) if segment < self.nodes && !self.nodes.is_multiple_of(segment) => {
                let problem = format!(
                    "the job's node count ({}) is not a multiple of its segment size ({segment})",
                    self.nodes
                );
                return Err(JobError::new("segment", problem));
            }
            _ => {}
        }
        if self.switches == Some(0) || self.switches.is_none() && self.switches_wait.is_some() {
            return Err(JobError::new("switches", "the number of switches must be at least 1"));
        }
        let (segment, switches, switch_wait) = (self.segment, self.switches, self.switches_wait);
        spec.terms.options = JobOptions { segment, switches, switch_wait, ..JobOptions::NONE }.into();
        if self.checkpoint.is_some_and(|interval| !interval.is_zero() && interval < SimDuration::from_secs(1))
        {
            return Err(JobError::new(
                "checkpoint",
                "the checkpoint interval must be at least 1 second, or 0 for none",
            ));
        }
        let profile = self.profile.as_deref().map(str::parse::<Profile>).transpose();
        let profile = profile.map_err(|error| JobError::new("profile", error))?;
        let truth = Truth::new(self.runs).with_outcome(self.outcome.unwrap_or(Outcome::Completed));
        Ok(Job { spec: Arc::new(spec), truth: truth.with_profile(profile) })
    }

    fn shape(&self, node: Resources) -> Result<Shape, JobError> {
        let typed =
            self.resources.gpu_models().next().map(|(_, count)| u32::try_from(count).unwrap_or(u32::MAX));
        let gpus = self.gpus.or(typed).or(self.gpu_model.as_ref().map(|_| 1));
        let is_part = self.tasks > 0 || self.cpus.is_some() || self.resources.get(NamedResources::SHARD) > 0;
        let mut each = match gpus {
            None if !is_part => node,
            gpus => {
                let gpus = gpus.unwrap_or(0);
                let share =
                    |all: u64| (all / u64::from(node.gpus.max(1))).saturating_mul(gpus.min(node.gpus).into());
                Resources {
                    cpus: (share(node.cpus.into()) as u32).max(1),
                    gpus,
                    memory_mib: share(node.memory_mib),
                }
            }
        };
        each.cpus = self.cpus.unwrap_or(each.cpus);
        each.memory_mib = self.memory_mib.unwrap_or(each.memory_mib);
        match (self.nodes, self.tasks) {
            _ if each.cpus == 0 => Err(JobError::new("cpus", "a job needs at least 1 CPU")),
            (0, 0) => Err(JobError::new("nodes", "a job needs at least 1 node or task")),
            (nodes, 0) => Ok(Shape::Nodes { nodes, per_node: each }),
            (0, tasks) => Ok(Shape::Tasks { tasks, per_task: each }),
            _ => Err(JobError::new("tasks", "a job can have nodes or tasks, but not both")),
        }
    }
}

/// Writes a job that a command submits. It has no `at`, because the intervention has one.
pub(crate) fn without_time<S: Serializer>(job: &ListedJob, serializer: S) -> Result<S::Ok, S::Error> {
    let mut value = serde_json::to_value(job).map_err(serde::ser::Error::custom)?;
    if let Some(keys) = value.as_object_mut() {
        keys.remove("at");
    }
    // The digest covers this text, so it must not depend on whether serde_json keeps the order of keys.
    value.sort_all_objects();
    value.serialize(serializer)
}
