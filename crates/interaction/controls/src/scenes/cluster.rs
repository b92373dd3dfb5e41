//! The small cluster of the first screen.

use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_settings::table;

use super::{Definition, Picture, SceneRun};

pub(super) static DEFINITION: Definition = Definition {
    picture: Picture::Screenshot,
    card_keys: "workload=level",
    ..Definition::new(
        "cluster",
        "A small cluster",
        "Break it and watch it recover.",
        SceneRun::Generated { plan: ClusterPlan::small_cluster, adjustable: &[&table::MIX] },
    )
};
