//! Derives the situation from the world. The caption, the panels and the screen reader follow it in the same frame.
//!
//! The caption, its labels and the metrics describe the same instant, and update ten times per second. A sentence
//! leaves as soon as it stops being true, so unless the visitor has chosen a speed, the clock slows down until a
//! short-lived one has been read, at four words a second. Likewise, the run plays in real time while text in the caption is selected. After 30 simulated
//! minutes, a finished recovery gives way to whatever is still broken.
//!
//! The scene, the metrics and the captions all learn which GPUs are stuck from `World::stalls`.
//! `crates/page/view/src/staging.rs` decides which objects are in the scene and how they are arranged.

use bevy::prelude::*;
use switchyard_actions::switch::UsualLoad;
use switchyard_controls::scenes::Scene;
use switchyard_model::{Price, SimTime};
use switchyard_view::captions::{describe, scenario_caption};
use switchyard_view::scenes::Run;
use switchyard_view::situation::{Context, Situation};

use crate::driver::Simulation;
use crate::features::baseline::Baseline;
use crate::features::compare::Surveying;
use crate::features::files::Files;
use crate::features::forecast::Forecast;
use crate::features::labs::Labs;
use crate::state::display::Observed;
use crate::state::page::Page;
use crate::views::captions::Captions;
use crate::views::open_scene::SceneSlot;

/// While the run plays, the situation is derived this often, in seconds.
pub(crate) const EVERY: f64 = 0.1;

/// What a situation was derived from.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Inputs {
    /// The time and position of the run, the time of its baseline, and the work on its predictions. Only a change in these can wait for the next update.
    progress: (SimTime, u64, Option<SimTime>, u64),
    run: u64,
    scene: Option<Scene>,
    scene_revision: u64,
    /// The revisions of the files, the forecast and the surveys.
    results: [u32; 3],
    branch: usize,
    interventions: usize,
    leaders_term: Option<u64>,
    /// When the other run diverges, and whether the scene shows it.
    comparison: Option<(SimTime, bool)>,
    is_twin_behind: Option<bool>,
    is_playing: bool,
    is_hurried: bool,
    is_lab: bool,
    may_follow: bool,
    price: Option<Price>,
}

pub(crate) fn observe(
    (simulation, baseline, page): (Res<Simulation>, Res<Baseline>, Res<Page>),
    (time, captions, mut slot): (Res<Time<Real>>, Res<Captions>, NonSendMut<SceneSlot>),
    (files, forecast, surveying): (Res<Files>, Res<Forecast>, Res<Surveying>),
    (labs, mut lab_sides): (Res<Labs>, Local<Option<(String, String)>>),
    mut last: Local<Option<(Inputs, f64)>>,
    mut observed: ResMut<Observed>,
) {
    let (world, playback) = (simulation.world(), &simulation.playback);
    let (baseline, effects) = (baseline.view(), baseline.effects());
    let inputs = Inputs {
        progress: (
            world.now(),
            simulation.timeline().position(),
            baseline.map(|view| view.difference.at),
            slot.slices,
        ),
        run: simulation.run_id,
        scene: slot.viewer.scene,
        results: [files.revision, forecast.revision, surveying.revision],
        scene_revision: simulation.scene_revision(),
        branch: simulation.timeline().branch(),
        interventions: world.interventions().len(),
        leaders_term: world.leader().map(|(_, term)| term),
        comparison: baseline.map(|view| (view.since, view.swapped)),
        is_twin_behind: simulation.twin().map(|_| simulation.is_twin_behind()),
        is_playing: playback.is_playing(),
        is_hurried: playback.outruns_captions(),
        is_lab: page.is_in_lesson(),
        may_follow: !page.is_in_lesson() && !captions.has_looked_away,
        price: world.price(),
    };
    let sides = labs.view().and_then(|lab| lab.sides.as_ref());
    if lab_sides.as_ref() != sides {
        *lab_sides = sides.cloned();
    } else if let Some((before, at)) = *last {
        let can_wait =
            (playback.is_playing() || playback.goal().is_some()) && time.elapsed_secs_f64() - at < EVERY;
        if before == inputs || can_wait && before == (Inputs { progress: before.progress, ..inputs }) {
            return;
        }
    }
    *last = Some((inputs, time.elapsed_secs_f64()));
    let (scenario, previous) = (&simulation.source.scenario, simulation.previous.as_ref());
    let prepared = simulation.prepared();
    let context = Context {
        scenario,
        prepared: &prepared,
        baseline,
        effects,
        previous,
        speed: playback.speed(),
        is_hurried: inputs.is_hurried,
        is_lab: inputs.is_lab,
        load: UsualLoad::of(simulation.source.generated_load()),
    };
    let situation = Situation::of(world, context);
    // A dropped scenario speaks for itself until something happens in it, and again at its end.
    let of_the_file = simulation.is_scenario_file.then(|| scenario_caption(scenario, world)).flatten();
    let story = of_the_file.or_else(|| describe(world, &situation, context));
    observed.scene = match &files.scene {
        Some(files) => files.clone().view(),
        None => slot.viewer.view(
            Run { forecast: Some(&forecast.view), surveys: Some(&surveying.surveys), ..simulation.as_run() },
            &situation,
            story.as_ref(),
            inputs.may_follow,
        ),
    };
    if let Some(lab) = labs.view().filter(|_| files.scene.is_none()) {
        observed.scene.adapt_to_lab(lab, simulation.as_run());
    }
    observed.scene.is_precomputed |= simulation.excerpt().is_some();
    observed.story = observed.scene.caption.clone().or(story);
    observed.situation = Some(situation);
}
