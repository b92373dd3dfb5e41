//! The interface that each scheduler implements.

use std::any::Any;
use std::fmt::Debug;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_model::{JobId, SimTime};

use crate::cluster::{Cluster, JobEntry};
use crate::decision::Log;
use crate::tree::{QueueId, QueueTree};
use crate::{Draws, LimitKind, PodKey, QueueError, Team, Usage, kai, kueue, volcano};

/// A scheduler with queues.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// Kueue in front of kube-scheduler.
    Kueue,
    /// Volcano.
    Volcano,
    /// Volcano with a binpack plugin that counts GPUs.
    VolcanoBinpack,
    /// KAI Scheduler.
    Kai,
}

impl Kind {
    /// The name of its policy.
    pub const fn policy_name(self) -> &'static str {
        match self {
            Kind::Kueue => "kueue",
            Kind::Volcano => "volcano",
            Kind::VolcanoBinpack => "volcano-binpack",
            Kind::Kai => "kai",
        }
    }

    /// The name of the project, for sentences.
    pub const fn project(self) -> &'static str {
        match self {
            Kind::Kueue => "Kueue",
            Kind::Volcano | Kind::VolcanoBinpack => "Volcano",
            Kind::Kai => "KAI",
        }
    }

    /// The scheduler that defines the objects of an API group.
    pub fn of_api_group(group: &str) -> Option<Kind> {
        [(kueue::API_GROUP, Kind::Kueue), (volcano::API_GROUP, Kind::Volcano), (kai::API_GROUP, Kind::Kai)]
            .into_iter()
            .find_map(|(suffix, kind)| group.ends_with(suffix).then_some(kind))
    }

    pub(crate) fn build(self, setup: &Setup<'_>) -> Result<Built, QueueError> {
        match self {
            Kind::Kueue => kueue::build(setup),
            Kind::Volcano => volcano::build(setup, false),
            Kind::VolcanoBinpack => volcano::build(setup, true),
            Kind::Kai => kai::build(setup),
        }
    }
}

/// What an engine is built from.
pub(crate) struct Setup<'a> {
    /// Objects of any kind. Without a configuration among them, the scheduler's defaults apply.
    pub(crate) objects: &'a [Value],
    /// The teams. If there are any, they replace the queues in `objects`. The engine turns them into its own objects.
    pub(crate) teams: &'a [Team],
    /// See [`Queues::reclaim`](crate::Queues::reclaim).
    pub(crate) reclaim: Option<bool>,
    /// The total capacity of all nodes.
    pub(crate) capacity: Usage,
}

/// A configured engine.
pub(crate) struct Built {
    pub(crate) engine: Box<dyn Engine>,
    pub(crate) tree: QueueTree,
    /// The queue that takes every job, if neither teams nor objects declare any.
    pub(crate) default_queue: Option<QueueId>,
    /// Settings that could change decisions but aren't modeled, as noun phrases that name the object and field.
    pub(crate) unmodeled: Vec<String>,
}

/// Something that happened outside the scheduler. The cluster has already been changed.
pub(crate) enum Event<'a> {
    /// The job may already have an admission and bound pods, as in a dump or after a change of leader.
    JobAdded(JobId),
    JobRemoved(&'a JobEntry),
    /// A pod started terminating, ended, or was replaced by a pending one.
    PodChanged(PodKey),
    NodeChanged(u32),
}

/// A queue's GPUs, as in [`QueueStatus`](crate::QueueStatus).
pub(crate) struct Quota {
    pub(crate) quota: Option<f64>,
    pub(crate) limit: Option<f64>,
    pub(crate) used: f64,
    pub(crate) reclaims: bool,
}

/// One scheduler's rules, and whatever it keeps between cycles.
pub(crate) trait Engine: Any + Debug + Send + Sync {
    fn observe(&mut self, event: Event<'_>, cluster: &mut Cluster, now: SimTime);

    /// Runs one cycle.
    fn cycle(&mut self, cluster: &mut Cluster, now: SimTime, draws: &mut dyn Draws, log: &mut Log);

    /// Writes to the log why each pending job is pending. This runs on a copy, so it may change anything.
    fn explain_pending(&mut self, cluster: &mut Cluster, now: SimTime, draws: &mut dyn Draws, log: &mut Log) {
        self.cycle(cluster, now, draws, log);
    }

    /// When another cycle could decide something even if nothing else happens. This is `now` if it has more to do at once.
    fn wake_at(&self, cluster: &Cluster, now: SimTime) -> Option<SimTime>;

    /// One entry per queue of the tree.
    fn quotas(&self, cluster: &Cluster) -> Vec<Quota>;

    /// What restricts a queue on these nodes, besides the GPU limit in its [`Quota`].
    fn other_limits(&self, queue: QueueId, cluster: &Cluster) -> Vec<LimitKind>;

    /// Copies the state that isn't stored in the jobs from the previous engine, which this one replaces when the queues change.
    fn inherit(&mut self, _previous: &dyn Engine, _now: SimTime) {}

    fn clone_box(&self) -> Box<dyn Engine>;
}

impl dyn Engine {
    /// The concrete engine, for access to data that only one scheduler has, such as its shares.
    pub(crate) fn downcast<T: Engine>(&self) -> Option<&T> {
        (self as &dyn Any).downcast_ref()
    }
}

impl Clone for Box<dyn Engine> {
    fn clone(&self) -> Self {
        self.clone_box()
    }
}
