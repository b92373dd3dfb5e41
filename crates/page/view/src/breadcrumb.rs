//! The names of a location's levels, which the header lists.

use switchyard_actions::thing::Thing;
use switchyard_actions::words::thing_name;
use switchyard_controls::location::{Level, Location, Zoom};
use switchyard_sim::World;

use crate::layout::labels::pod_names;
use crate::scene_state::SceneState;

/// `Intent::OpenLevel` takes an index into this list.
pub fn breadcrumb(location: &Location, world: &World, scene: &SceneState) -> Vec<String> {
    let name = |level| match level {
        Level::Place => location.run_name().to_owned(),
        Level::Page(page) => page.title().to_owned(),
        Level::Workspace(workspace) => workspace.title().to_owned(),
        Level::Zoom(Zoom::Thing(thing)) | Level::Selection(thing) => thing_name(world, thing),
        Level::Zoom(Zoom::Pod(index))
            if let Some((name, _)) = pod_names(scene).into_iter().nth(index as usize) =>
        {
            name
        }
        Level::Zoom(Zoom::Pod(_) | Zoom::Free) => "Close-up".to_owned(),
        Level::Node(node) => thing_name(world, Thing::Node(node)),
        Level::Entry(entry) => format!("Entry {}", entry.index),
    };
    location.levels(world).into_iter().map(name).collect()
}
