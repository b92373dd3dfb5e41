//! Rebuilds the scene state when the world changes, or what the visitor is looking at.

use bevy::prelude::*;
use switchyard_actions::coloring::Coloring;
use switchyard_actions::operations::chain::Chain;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::{FreeRect, Orbit, Projection};
use switchyard_cluster3d::cues::{FAST, is_hectic};
use switchyard_cluster3d::render::quality::SLOW_FRAME_SECS;
use switchyard_cluster3d::shapes::{CurrentScene, Hovered, ReducedMotion, Selected};
use switchyard_model::SimTime;
use switchyard_view::embed::Controls;
use switchyard_view::layout::chain::slide;
use switchyard_view::layout::control::glide;
use switchyard_view::layout::racks::has_far_racks;
use switchyard_view::scene_builder::Subject;
use switchyard_view::scenes::ScenePanel;
use switchyard_view::staging::{Attention, Staging, examined};

use crate::driver::Simulation;
use crate::driver::capture::Capture;
use crate::features::files::Files;
use crate::features::hero::Hero;
use crate::features::labs::Labs;
use crate::features::split::Split;
use crate::state::display::Observed;
use crate::state::page::Page;
use crate::views::captions::Captions;

/// How fast the replicas close in on their places, per second. They seem to arrive after about 0.6 s.
const GLIDE_RATE: f32 = 7.0;

/// The inputs of a scene state, used to detect changes.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Source {
    steps: u64,
    now: SimTime,
    interventions: usize,
    run: u64,
    branch: usize,
    colors: Coloring,
    subject: Subject,
    staging: Staging,
    messages: bool,
    is_twin_behind: bool,
}

/// From this speed on, election timers restart between any two frames, so only a lease's ring still moves smoothly.
const TIME_LAPSE: f64 = 30.0;

/// How many frames the scene is kept while time runs. Rebuilding it is expensive, and animations go on without that.
fn frames_per_scene(racks: usize, pace: f64, has_leases: bool, frame_secs: f64) -> u32 {
    match racks {
        257.. => 12,
        _ if has_far_racks(racks) || is_hectic(racks, pace) || pace > FAST => 4,
        _ if pace >= TIME_LAPSE && !has_leases && frame_secs < SLOW_FRAME_SECS => 4,
        _ => 1,
    }
}

/// Rebuilds the scene state when its inputs change.
pub(super) fn update_scene(
    mut simulation: ResMut<Simulation>,
    mut scene: ResMut<CurrentScene>,
    (page, selected, captions): (Res<Page>, Res<Selected>, Res<Captions>),
    (orbit, free, labs, observed): (Res<Orbit>, Res<FreeRect>, Res<Labs>, Res<Observed>),
    (clock, reduced, projection): (Res<Time<Real>>, Res<ReducedMotion>, Res<Projection>),
    (hero, capture): (Option<Res<Hero>>, Option<Res<Capture>>),
    (mut files, mut split, hovered): (ResMut<Files>, ResMut<Split>, Res<Hovered>),
    mut is_gliding: Local<bool>,
    mut settled: Local<Option<Source>>,
    mut frames: Local<u32>,
    mut shown: Local<Option<Source>>,
) {
    let is_twin_behind = simulation.is_twin_behind();
    let twin = simulation.twin().map(|twin| twin.time().world());
    let most_racks =
        twin.into_iter().chain([simulation.world()]).map(|world| world.fleet().racks().len()).max();
    let run = &{ simulation.run_id };
    let (time, playback, scene_builder) = simulation.for_scene();
    let (world, messages) = (time.world(), playback.shows_messages() && split.panes.is_none());
    // A caption about a leaf or a spine brings the network into view, just as selecting one does.
    let focus = &captions.shown().focus;
    let pointed_at =
        focus.subjects.iter().copied().find(|thing| thing.part().is_some() && thing.node().is_none());
    let thing = examined(world, &page);
    let subject =
        Subject { open: page.open_node(), thing: thing.or(pointed_at).filter(|_| split.panes.is_none()) };
    let things: Vec<_> = selected.thing().into_iter().chain(orbit.framed()).collect();
    let staging = Attention {
        focus,
        things: &things,
        lab: labs.view(),
        hides_scheduler: observed.scene.hides_scheduler,
        has_details: page.details().is_some(),
        has_all_controls: page.options.controls == Controls::Full,
        chain: observed.scene.chain,
        topic: captions.shown().topic,
        // A hero looks the same at every size, so that one still picture matches it.
        room: free.0.filter(|_| hero.is_none()).map_or(Vec2::MAX, |free| free.size()),
        is_portrait: hero.is_none() && projection.canvas.x < projection.canvas.y,
    }
    .staging();
    let staging = observed.scene.staging.unwrap_or(Staging { is_hero: hero.is_some(), ..staging });
    let staging = split.panes.map_or(staging, |[main, _]| {
        let pointed_at = if let Some(Thing::Job(job)) = hovered.0 { Some(job) } else { None };
        let pinned_job = pointed_at.or(staging.selected_job).or(focus.pinned_job);
        let least_racks = most_racks.unwrap_or(0);
        Staging { pane: Some(main.pane), hides_replicas: true, pinned_job, least_racks, ..Staging::default() }
    });
    let panel = observed.scene.panel.as_ref();
    let staging = panel.map_or(staging, |panel| panel.adjust(staging));
    if let Some((_, cluster)) = &mut files.preview {
        if let Some(preview) = cluster.changed_scene(staging) {
            scene.0 = preview;
        }
        (*settled, *shown) = (None, None);
        return;
    }
    scene_builder.awaited = panel.and_then(ScenePanel::awaited).cloned();
    (scene_builder.subject, scene_builder.staging) = (subject, staging);
    // The marks would give a lab's answers away, and the other pictures have subjects of their own.
    let marks_gap = !page.is_in_lesson()
        && panel.is_none()
        && staging.pane.is_none()
        && !staging.has_queue_beside
        && !staging.is_hero;
    let gap = observed.situation.as_ref().and_then(|situation| situation.gap.as_ref()).filter(|_| marks_gap);
    if scene_builder.gap.as_ref() != gap {
        (scene_builder.gap, *settled) = (gap.cloned(), None);
    }
    let source = Source {
        steps: world.steps(),
        now: world.now(),
        interventions: world.interventions().len(),
        run: *run,
        branch: time.branch(),
        colors: scene_builder.job_colors().by,
        subject,
        staging,
        messages,
        is_twin_behind,
    };
    if settled.as_ref() == Some(&source) {
        return;
    }
    *frames = frames.wrapping_add(1);
    let every = frames_per_scene(
        world.fleet().racks().len(),
        playback.pace(),
        !scene.0.leases.is_empty(),
        clock.delta_secs_f64(),
    );
    let is_due = capture.is_some() || frames.is_multiple_of(every);
    let before = shown.replace(source);
    // Anything else, such as an action or a new run, shows at once.
    let has_only_advanced = before.is_some_and(|before| {
        before.now <= source.now && Source { steps: source.steps, now: source.now, ..before } == source
    });
    if playback.is_playing() && has_only_advanced && !is_due && !*is_gliding && !messages {
        scene_builder.follow_traffic(world);
        return;
    }
    split.is_stale = true;
    let is_new = before.map_or(0, |before| before.run) != *run;
    let mut now = scene_builder.scene(world, messages);
    now.chain = staging.chain.map(|failure| Chain::of(world, failure)).unwrap_or_default();
    let share = 1.0 - (-GLIDE_RATE * clock.delta_secs()).exp();
    *is_gliding =
        !is_new && !reduced.0 && (glide(&mut now, &scene.0, share) || slide(&mut now, &scene.0, share));
    // Links keep fading for a few frames after the last message.
    *settled = (scene.0 == now && !*is_gliding).then_some(source);
    if scene.0 != now {
        scene.0 = now;
    }
}
