//! What the replicas say to each other while time is too fast for single messages: lines from the leader that glow.

use bevy::prelude::*;
use switchyard_sim::Endpoint;
use switchyard_view::layout::control::LogLevels;
use switchyard_view::layout::paths::Way;
use switchyard_view::scene_state::{Replica, Role, SceneState};

use super::CurrentScene;
use super::draw_list::{CachedZone, Pen};
use crate::app::AppSystems;
use crate::theme::palette::MaterialId;

/// The light of a line that carries as much as it can.
const BRIGHTEST: f32 = 0.85;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(AppSystems::Mirror).run_if(resource_changed::<CurrentScene>));
}

/// A line with its light in sixteenths.
type Line = (Way, u8);

fn draw(scene: Res<CurrentScene>, mut zone: CachedZone<Vec<Line>>) {
    zone.show(lines(&scene.0), |draw_list, lines| {
        for (way, light) in lines {
            let points: Vec<Vec3> = (0..=14).map(|step| way.at(step as f32 / 14.0)).collect();
            let alpha = BRIGHTEST * f32::from(*light) / 16.0;
            draw_list.path(&points, Pen::new(MaterialId::CableBusy, 1.6).alpha(alpha));
        }
    });
}

/// From the leader to each of the others.
fn lines(scene: &SceneState) -> Vec<Line> {
    let Some(leader) = scene.replicas.iter().find(|replica| replica.role == Role::Leader) else {
        return Vec::new();
    };
    let levels = LogLevels::of(scene);
    let others =
        scene.replicas.iter().zip(&scene.replica_traffic).filter(|(replica, _)| replica.id != leader.id);
    let line = |(replica, light): (&Replica, &f32)| {
        let light = (light * 16.0).round() as u8;
        let way =
            Way::of_message(scene, &levels, Endpoint::Replica(leader.id), Endpoint::Replica(replica.id))?;
        (light > 0).then_some((way, light))
    };
    others.filter_map(line).collect()
}
