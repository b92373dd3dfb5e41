//! Plays the run, and passes it on to the scene's plugins.

// Bevy's derives don't find a dependency that is limited to one target.
use bevy::ecs as bevy_ecs;
use bevy::prelude::*;
use switchyard_actions::fragment::SimpleLink;
use switchyard_cluster3d::camera::{self, Aiming};
use switchyard_cluster3d::cues::Cues;
use switchyard_cluster3d::hero::Hero;
use switchyard_cluster3d::scene_builder::{MESSAGES_UP_TO, SceneBuilder};
use switchyard_cluster3d::shapes::{self, CurrentScene, Drawing};

use crate::run::Run;

/// Rebuilding the scene is the most expensive part of a frame, and animations go on without it.
const SCENE_EVERY_SECS: f32 = 0.15;
/// Below this speed, the replicas' timers move slowly enough to follow, so the scene is rebuilt in every frame.
const TIME_LAPSE: f64 = 5.0;

#[derive(Resource)]
pub(crate) struct Player {
    pub(crate) run: Run,
    /// Where the run starts over.
    start: SimpleLink,
    builder: SceneBuilder,
    /// The seconds of playback until the scene is rebuilt.
    scene_due_in: f32,
}

impl Player {
    pub(crate) fn new(run: Run, start: SimpleLink) -> Self {
        let mut builder = SceneBuilder::for_world(&run.world);
        builder.staging.is_hero = true;
        // The jobs that started before the link's moment don't fly.
        builder.scene(&run.world, false);
        Player { run, start, builder, scene_due_in: 0.0 }
    }

    /// The run, for a change that must show in the next frame.
    pub(crate) const fn change(&mut self) -> &mut Run {
        self.scene_due_in = 0.0;
        &mut self.run
    }
}

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((shapes::plugin, camera::plugin)).init_resource::<Hero>().init_resource::<Time<Real>>();
    app.configure_sets(Update, (Drawing, Aiming).chain());
    app.add_systems(Update, play.before(Drawing));
}

fn play(
    player: ResMut<Player>,
    mut hero: ResMut<Hero>,
    mut cues: ResMut<Cues>,
    mut scene: ResMut<CurrentScene>,
    time: Res<Time<Real>>,
) {
    let player = player.into_inner();
    hero.follow_run(cues.run, &player.run.world);
    if player.run.is_playing && hero.has_started {
        for thing in hero.play(&player.run.world, time.delta_secs()) {
            player.run.set_power(thing, true);
        }
        player.run.advance(time.delta_secs_f64());
        player.scene_due_in -=
            if player.run.pace < TIME_LAPSE { SCENE_EVERY_SECS } else { time.delta_secs() };
        if hero.take_restart(&player.run.world)
            && let Some(run) = Run::open(player.start.clone())
        {
            *player = Player::new(run, player.start.clone());
            cues.run += 1;
        }
    }
    let Player { run, builder, scene_due_in, .. } = player;
    cues.pace = run.is_playing.then_some(run.pace);
    if *scene_due_in > 0.0 {
        return builder.follow_traffic(&run.world);
    }
    *scene_due_in = SCENE_EVERY_SECS;
    scene.0 = builder.scene(&run.world, run.pace <= MESSAGES_UP_TO);
}
