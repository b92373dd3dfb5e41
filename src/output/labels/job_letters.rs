//! Finds the nodes and the pending jobs of Jobs by hand on the page, so that they can be labeled.

use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::Projection;
use switchyard_controls::scenes::jobs::TableSession;
use switchyard_exercises::names::Names;
use switchyard_panels::JobLetter;
use switchyard_view::captions::{Anchor, anchor_bounds};
use switchyard_view::layout::lane::lane_blocks;
use switchyard_view::scene_state::SceneState;

use super::labeling::on_screen;
use crate::driver::Simulation;

pub(super) fn job_letters(scene: &SceneState, projection: &Projection) -> Vec<JobLetter> {
    let nodes = scene.racks.iter().flat_map(|rack| &rack.nodes).filter_map(|node| {
        Some(JobLetter {
            seen: on_screen(&anchor_bounds(scene, Anchor::Thing(Thing::Node(node.id)))?, projection)?,
            job: node.slots.first()?.run.map(|run| run.job),
            node: Some(scene.node_name(node.id)),
        })
    });
    let pending = lane_blocks(scene).into_iter().filter_map(|block| {
        Some(JobLetter { seen: on_screen(&block.bounds(), projection)?, job: Some(block.job), node: None })
    });
    nodes.chain(pending).collect()
}

pub(super) fn job_names(simulation: &Simulation) -> Names {
    let names = simulation.scene().and_then(|scene| Some(&scene.session_as::<TableSession>()?.table.names));
    names.cloned().unwrap_or_default()
}
