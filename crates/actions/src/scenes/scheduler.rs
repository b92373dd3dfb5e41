//! Write a scheduler: the small cluster, with the script editor open.

use super::{Definition, Scene, SceneRun};
use crate::intent::Tab;

pub(super) static DEFINITION: Definition = Definition {
    display_keys: "tab=script",
    ..Definition::new(
        "scheduler",
        "Write a scheduler",
        "Change one line and try to beat Slurm.",
        SceneRun::TabOf(Scene::Cluster, Tab::Script),
    )
};
