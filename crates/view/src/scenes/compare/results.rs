//! The part of the scene that comes from whole replays.

use switchyard_actions::scenes::compare::Pair;

use crate::scenes::{Run, SceneView};

pub(super) fn add_to(_: &mut SceneView, _: Run<'_>, _: &Pair) {}
