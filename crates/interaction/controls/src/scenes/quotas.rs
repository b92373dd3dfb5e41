//! Teams that lend each other their Kubernetes quotas.

use switchyard_settings::cluster_plan::ClusterPlan;

use super::{Definition, SceneRun};

pub(super) static DEFINITION: Definition = Definition {
    // The language team has lent two thirds of its quota by then, and waits for it for the next 40 minutes.
    card_keys: "t=228min&speed=10",
    ..Definition::new(
        "quotas",
        "Kubernetes quotas",
        "Lend idle GPUs, then reclaim them.",
        SceneRun::Generated { plan: ClusterPlan::quotas, adjustable: &[] },
    )
};
