//! When will my job start? It forecasts the run's snapshot, and the page opens it on a sample.

use super::{Definition, Scene, SceneRun};
use crate::intent::{Intent, Tab};

pub(super) static DEFINITION: Definition = Definition {
    display_keys: "tab=now",
    open_on_files: |source| source.is_snapshot().then_some(Intent::OpenTab(Tab::Now)),
    ..Definition::new(
        "forecast",
        "When will my job start?",
        "Get a forecast from a queue snapshot.",
        SceneRun::Any { default: Scene::Cluster },
    )
};
