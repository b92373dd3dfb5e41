//! Applies embedding options and user preferences from `web/shell/guest.mjs`, without interfering with the host page.

use bevy::prelude::*;
use bevy_window::Window;
use switchyard_cluster3d::shapes::ReducedMotion;
use switchyard_panels::{Theme, take_overflows};

use crate::app::{BeforeSimulate, InputSource, PageVisible};
use crate::driver::Simulation;
use crate::driver::capture::Capture;
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::{EguiContext, EguiPostUpdateSet};
use crate::state::display::{CurrentSurroundings, Look};
use crate::state::extras::is_scripted;
use crate::state::messages::PlayRequested;
use crate::state::page::Page;

pub(super) fn plugin(app: &mut App) {
    app.insert_resource(CurrentSurroundings::default())
        .add_systems(PreStartup, apply_surroundings)
        .add_systems(First, apply_surroundings);
    app.add_systems(
        Update,
        hold_autoplay.in_set(BeforeSimulate::HoldAutoplay).run_if(not(resource_exists::<Capture>)),
    );
    app.add_systems(Startup, pause_bare_visit);
    app.add_systems(Update, end_initial_pause.in_set(InputSource::Scripts));
    app.add_systems(PostUpdate, tell_claims.in_set(EguiPostUpdateSet::PostProcessOutput));
}

fn apply_surroundings(
    browser: Res<Browser>,
    mut around: ResMut<CurrentSurroundings>,
    mut look: ResMut<Look>,
    mut reduced: ResMut<ReducedMotion>,
    mut seen: ResMut<PageVisible>,
    mut page: ResMut<Page>,
) {
    let now = browser.surroundings();
    let Some(CurrentSurroundings(before)) = around.replace_if_neq(CurrentSurroundings(now)) else { return };
    // Keep the user's chosen theme until the host or system theme changes.
    if now.light != before.light {
        look.0 = if now.light { Theme::Light } else { Theme::Dark };
    }
    (reduced.0, seen.0) = (now.reduced_motion, now.in_sight);
    (page.options.controls, page.options.hidden_actions) = (now.controls, now.hidden_actions);
}

/// With reduced motion, a visit without a link starts paused.
fn pause_bare_visit(around: Res<CurrentSurroundings>, mut simulation: ResMut<Simulation>) {
    if around.0.reduced_motion && !around.0.framed && !around.0.is_hero && !simulation.is_placeholder {
        simulation.playback.await_play(true);
    }
}

/// A script expects the page to be playing, so this happens before its first intent is carried out.
fn end_initial_pause(mut simulation: ResMut<Simulation>) {
    if simulation.playback.awaits_play() && (simulation.playback.is_playing() || is_scripted()) {
        simulation.playback.await_play(false);
    }
}

/// With reduced motion, keeps an embedded page paused until playback is requested.
fn hold_autoplay(
    around: Res<CurrentSurroundings>,
    mut requests: MessageReader<PlayRequested>,
    mut simulation: ResMut<Simulation>,
    mut was_asked: Local<bool>,
) {
    let holds = around.0.framed && around.0.reduced_motion;
    *was_asked = (requests.read().count() > 0 || *was_asked) && holds;
    let (playback, now) = (&simulation.playback, simulation.world().now());
    let hurries = playback.fast_forward_target().is_some_and(|at| at > now || playback.stop_at() == Some(at));
    if holds && !*was_asked && !hurries {
        simulation.playback.pause();
    }
}

fn tell_claims(
    browser: Res<Browser>,
    mut context: Single<&mut EguiContext>,
    window: Single<&Window>,
    page: Res<Page>,
    mut told: Local<(Vec<f32>, bool)>,
) {
    let scale = window.scale_factor() / window.resolution.base_scale_factor();
    let lists = take_overflows(context.get_mut()).into_iter().map(|length| length * scale);
    let claims = (lists.collect(), page.layers().pen.is_some());
    if *told != claims {
        *told = claims;
        browser.run(Command::ClaimInput { lists: &told.0, has_pen: told.1 });
    }
}
