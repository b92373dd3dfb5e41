//! Draws the parts of the scene that have no animation. They share one system, because each system adds to the download.

use bevy::prelude::*;

use super::{CurrentScene, Drawing, control, floor, leases, network, power, services, wires};
use crate::render::Picture;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(Drawing).run_if(resource_changed::<CurrentScene>));
}

#[derive(Default)]
struct Fixtures {
    power: power::Cache,
    leases: leases::Cache,
    floor: floor::Cache,
    network: network::Cache,
    control: control::Cache,
    services: services::Cache,
    wires: wires::Cache,
}

fn draw(scene: Res<CurrentScene>, picture: ResMut<Picture>, mut fixtures: Local<Fixtures>) {
    let (scene, picture) = (&scene.0, picture.into_inner());
    power::draw(scene, picture, &mut fixtures.power);
    leases::draw(scene, picture, &mut fixtures.leases);
    floor::draw(scene, picture, &mut fixtures.floor);
    network::draw(scene, picture, &mut fixtures.network);
    control::draw(scene, picture, &mut fixtures.control);
    services::draw(scene, picture, &mut fixtures.services);
    wires::draw(scene, picture, &mut fixtures.wires);
}
