//! Write a scheduler: a script editor beside the cluster that it schedules.

use super::{Definition, Scene, SceneRun};

pub(super) static DEFINITION: Definition = Definition {
    display_keys: "tab=script",
    ..Definition::new(
        "scheduler",
        "Write a scheduler",
        "Change one line and try to beat Slurm.",
        SceneRun::Any { default: Scene::Cluster },
    )
};
