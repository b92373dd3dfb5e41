//! The ready-made runs that the Scenes page offers.

use serde::{Deserialize, Serialize};
use switchyard_engine::run_source::RunSource;
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_settings::{Setting, table};

use crate::intent::Tab;
use crate::job_table::JobTable;
use crate::nvl72::RackJob;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scene {
    Cluster,
    Llama3,
    Inference,
    Raft,
    Quotas,
    Nvl72,
    Scheduler,
    Jobs,
}

impl Scene {
    pub const ALL: [Scene; 8] = [
        Self::Cluster,
        Self::Llama3,
        Self::Inference,
        Self::Raft,
        Self::Jobs,
        Self::Quotas,
        Self::Nvl72,
        Self::Scheduler,
    ];

    /// The scene that this run belongs to, if there is one.
    pub fn of(source: &RunSource, tab: Option<Tab>) -> Option<Scene> {
        if RackJob::of(source).is_some() {
            return Some(Scene::Nvl72);
        }
        if JobTable::of(source).is_some() {
            return Some(Scene::Jobs);
        }
        let planned = source.plan().filter(|planned| planned.files.is_empty())?;
        let is_variant = |scene: &Scene| {
            let Some(mut plan) = scene.plan() else { return false };
            for setting in scene
                .adjustable()
                .iter()
                .chain(&[&table::SEED, &table::PRICE])
                .filter(|setting| planned.plan.spec.has(setting))
            {
                let result = plan.set(setting, &planned.plan.get(setting));
                debug_assert!(result.is_ok(), "{result:?}");
            }
            plan.entries().eq(planned.plan.entries())
        };
        let scene = Self::ALL.into_iter().find(is_variant)?;
        Some(if scene == Scene::Cluster && tab == Some(Tab::Script) { Scene::Scheduler } else { scene })
    }

    /// The settings that its controls change. A run with other values for these, its seed or its price is still this scene.
    fn adjustable(self) -> Vec<&'static Setting> {
        match self {
            Scene::Llama3 => vec![&table::CHECKPOINT, &table::SPARES],
            Scene::Inference => vec![&table::SERVICE],
            _ => Vec::new(),
        }
    }

    /// The scene's name in links.
    pub const fn name(self) -> &'static str {
        match self {
            Scene::Cluster => "cluster",
            Scene::Llama3 => "llama3",
            Scene::Inference => "inference",
            Scene::Raft => "raft",
            Scene::Quotas => "quotas",
            Scene::Nvl72 => "nvl72",
            Scene::Scheduler => "scheduler",
            Scene::Jobs => "jobs",
        }
    }

    pub const fn title(self) -> &'static str {
        match self {
            Scene::Cluster => "A small cluster",
            Scene::Llama3 => "Llama 3's 16,384 GPUs",
            Scene::Inference => "Inference beside training",
            Scene::Raft => "Raft by hand",
            Scene::Quotas => "Kubernetes quotas",
            Scene::Nvl72 => "NVL72 racks",
            Scene::Scheduler => "Write a scheduler",
            Scene::Jobs => "Jobs by hand",
        }
    }

    pub const fn about(self) -> &'static str {
        match self {
            Scene::Cluster => "Break 32 nodes and watch them recover.",
            Scene::Llama3 => "See one failed node stop a giant training job.",
            Scene::Inference => "Demand surges every morning. Can you keep up?",
            Scene::Raft => "Deliver, drop or delay every message yourself.",
            Scene::Quotas => "Lend idle GPUs to another team, then take them back.",
            Scene::Nvl72 => "Wait for one fast rack, or start now on two?",
            Scene::Scheduler => "Change one line of code and try to beat Slurm.",
            Scene::Jobs => "Type a few jobs, and see how each policy runs them.",
        }
    }

    /// The scene's cluster settings, or `None` if its jobs aren't generated.
    pub fn plan(self) -> Option<ClusterPlan> {
        Some(match self {
            Scene::Cluster | Scene::Scheduler => ClusterPlan::first(),
            Scene::Llama3 => ClusterPlan::llama3(),
            Scene::Inference => ClusterPlan::inference(),
            Scene::Quotas => ClusterPlan::quotas(),
            Scene::Raft | Scene::Jobs | Scene::Nvl72 => return None,
        })
    }

    /// The link keys that choose its time, speed and view.
    pub const fn display_keys(self) -> &'static str {
        match self {
            Scene::Cluster | Scene::Quotas | Scene::Nvl72 => "",
            Scene::Llama3 => "speed=600",
            Scene::Inference => "t=5h&speed=600",
            Scene::Raft => "speed=1&paused=1",
            Scene::Scheduler => "tab=script",
            Scene::Jobs => "paused=1",
        }
    }

    /// The link on its card. Unlike the defaults in `display_keys`, its time may change between releases.
    pub fn link(self) -> String {
        let moment = match self {
            // The language team has lent two thirds of its quota by then, and waits for it for the next 40 minutes.
            Scene::Quotas => "&t=228min&speed=10",
            Scene::Jobs => "&t=28min",
            _ => "",
        };
        format!("v=1&scene={}{moment}", self.name())
    }
}
