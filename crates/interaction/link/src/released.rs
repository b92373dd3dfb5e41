//! Infers the scene of a run in a released format that doesn't name one.
//!
//! Such a run is a link that only lists its settings, or the same settings in a kept run, a scenario file or a form. These
//! lists are closed: the links of any other scene have a `scene` key.

use switchyard_controls::scenes::{OpenScene, Scene, jobs, nvl72};
use switchyard_runs::run_source::RunSource;

/// The scenes whose names are only shorthand for their settings. The page writes those settings instead.
const SHORTHANDS: [Scene; 6] =
    [Scene::Cluster, Scene::Llama3, Scene::Inference, Scene::Quotas, Scene::Forecast, Scene::Scheduler];

pub(super) fn is_shorthand(scene: Scene) -> bool {
    SHORTHANDS.contains(&scene)
}

/// The scene that a link to this run opens if it has no `scene` key.
pub fn implied_scene(source: &RunSource) -> Option<OpenScene> {
    nvl72::recognize(source)
        .or_else(|| jobs::recognize(source))
        .or_else(|| SHORTHANDS.into_iter().find(|scene| scene.generates(source))?.open())
}
