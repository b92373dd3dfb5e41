//! An inference service that shares its cluster with training jobs.

use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_settings::table;

use super::{Definition, SceneRun};

pub(super) static DEFINITION: Definition = Definition {
    display_keys: "t=5h&speed=600",
    ..Definition::new(
        "inference",
        "Inference beside training",
        "Keep up with the morning rush.",
        SceneRun::Generated { plan: ClusterPlan::inference, adjustable: &[&table::SERVICE] },
    )
};
