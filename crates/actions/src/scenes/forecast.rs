//! When will my job start? It forecasts the run's snapshot, and offers a sample if the run isn't one.

use super::{Definition, Scene, SceneRun};
use crate::intent::Tab;

pub(super) static DEFINITION: Definition = Definition {
    display_keys: "tab=now",
    ..Definition::new(
        "forecast",
        "When will my job start?",
        "Get a forecast from a queue snapshot.",
        SceneRun::Any { default: Scene::Cluster, tab: Tab::Now },
    )
};
