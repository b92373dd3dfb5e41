//! The small cluster of the first screen.

use switchyard_settings::cluster_plan::ClusterPlan;

use super::{Definition, Picture, SceneRun};

pub(super) static DEFINITION: Definition = Definition {
    picture: Picture::Screenshot,
    ..Definition::new(
        "cluster",
        "A small cluster",
        "Break it and watch it recover.",
        SceneRun::Generated { plan: ClusterPlan::first, adjustable: &[] },
    )
};
