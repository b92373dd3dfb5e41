//! The data hall, in which one large training run meets a day of failures.

use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_settings::table;

use super::{Definition, Picture, SceneRun};

pub(super) static DEFINITION: Definition = Definition {
    picture: Picture::Screenshot,
    display_keys: "speed=600",
    ..Definition::new(
        "llama3",
        "Llama 3's 16,384 GPUs",
        "One failure stops the whole run.",
        SceneRun::Generated { plan: ClusterPlan::llama3, adjustable: &[&table::CHECKPOINT, &table::SPARES] },
    )
};
