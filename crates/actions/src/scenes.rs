//! The ready-made runs that the Scenes page offers.

use serde::{Deserialize, Serialize};
use switchyard_engine::run_source::RunSource;
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_settings::{Setting, table};

use crate::intent::Tab;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scene {
    Cluster,
    Llama3,
    Inference,
    Quotas,
    Scheduler,
}

impl Scene {
    pub const ALL: [Scene; 5] = [Self::Cluster, Self::Llama3, Self::Inference, Self::Quotas, Self::Scheduler];

    /// The scene that this run belongs to, if there is one.
    pub fn of(source: &RunSource, tab: Option<Tab>) -> Option<Scene> {
        let planned = source.plan().filter(|planned| planned.files.is_empty())?;
        let is_variant = |scene: &Scene| {
            let mut plan = scene.plan();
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

    /// Its name in links.
    pub const fn name(self) -> &'static str {
        match self {
            Scene::Cluster => "cluster",
            Scene::Llama3 => "llama3",
            Scene::Inference => "inference",
            Scene::Quotas => "quotas",
            Scene::Scheduler => "scheduler",
        }
    }

    pub const fn title(self) -> &'static str {
        match self {
            Scene::Cluster => "A small cluster",
            Scene::Llama3 => "Llama 3's 16,384 GPUs",
            Scene::Inference => "Inference beside training",
            Scene::Quotas => "Kubernetes quotas",
            Scene::Scheduler => "Write a scheduler",
        }
    }

    pub const fn about(self) -> &'static str {
        match self {
            Scene::Cluster => "Break 32 nodes and watch them recover.",
            Scene::Llama3 => "See one failed node stop a giant training job.",
            Scene::Inference => "Demand surges every morning. Can you keep up?",
            Scene::Quotas => "Lend idle GPUs to another team, then take them back.",
            Scene::Scheduler => "Change one line of code and try to beat Slurm.",
        }
    }

    pub fn plan(self) -> ClusterPlan {
        match self {
            Scene::Cluster | Scene::Scheduler => ClusterPlan::first(),
            Scene::Llama3 => ClusterPlan::llama3(),
            Scene::Inference => ClusterPlan::inference(),
            Scene::Quotas => ClusterPlan::quotas(),
        }
    }

    /// The link keys that choose its time, speed and view.
    pub const fn display_keys(self) -> &'static str {
        match self {
            Scene::Cluster => "",
            Scene::Llama3 => "speed=600",
            Scene::Inference => "t=5h&speed=600",
            Scene::Quotas => "tab=queues",
            Scene::Scheduler => "tab=script",
        }
    }

    pub fn link(self) -> String {
        format!("v=1&scene={}", self.name())
    }
}
