//! The small cluster of the first screen.

use switchyard_settings::cluster_plan::ClusterPlan;

use super::{Definition, Picture, SceneRun};

pub(super) static DEFINITION: Definition = Definition {
    picture: Picture::Screenshot,
    ..Definition::new(
        "cluster",
        "A small cluster",
        "Break 32 nodes and watch them recover.",
        SceneRun::Generated { plan: ClusterPlan::first, adjustable: &[] },
    )
};
