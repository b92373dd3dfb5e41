//! Advances the world in each frame, within that frame's budget.

use bevy::prelude::*;
use switchyard_actions::timeline::{StopCondition, is_flooded};
use switchyard_cluster3d::slow_motion::next_fault;
use switchyard_sim::{Progress, World};

use crate::app::PageVisible;
use crate::driver::capture::Capture;
use crate::driver::{FrameCost, MemoryWatch, Simulation};
use crate::platform::clock::Instant;
use crate::state::messages::Notice;
use crate::state::page::Page;

/// The number of events between checks of the wall clock. Evictions can cause several long scheduling passes within a few events.
const SLICE: u64 = 16;
/// The smoothing window for the displayed speed, in seconds.
const SMOOTHING_SECS: f64 = 0.5;
/// The time limit per frame for stop condition searches, in a run from a link.
const SEARCH_SECS: f64 = 1.0;
const TOO_MUCH: &str =
    "This run was paused to avoid running out of memory. Repair the network, or start another run.";
/// A rerun gets at least this much of each frame.
const RERUN_SECS: f64 = 0.012;
/// It gets only this much of a frame that has already taken longer, such as the one that started it.
const MIN_RERUN_SECS: f64 = 0.001;

/// Advances the simulation for this frame.
pub(crate) fn advance(
    mut simulation: ResMut<Simulation>,
    page: Res<Page>,
    time: Res<Time<Real>>,
    seen: Res<PageVisible>,
    (mut cost, capture): (ResMut<FrameCost>, Option<Res<Capture>>),
    mut notices: MessageWriter<Notice>,
) {
    simulation.playback.searching_since = None;
    let (real_secs, memory) = (time.delta_secs_f64(), MemoryWatch::new());
    let is_guarded = simulation.is_linked || simulation.playback.goal().is_some();
    let is_too_much = |world: &World| is_guarded && (memory.is_exceeded() || is_flooded(world));
    if simulation.is_twin_behind()
        && simulation.playback.goal().is_none_or(|goal| goal >= simulation.world().now())
    {
        return;
    }
    // A twin needs about as long again.
    let share = if simulation.twin().is_some() { 0.5 } else { 1.0 };
    let is_twin_done = simulation.twin().is_none_or(|twin| twin.time().world().is_done());
    if let Some(goal) = simulation.playback.goal() {
        // A rerun already shows an estimate, so the page stays responsive while it catches up.
        let budget = if !simulation.is_catching_up() {
            share * cost.budget(true)
        } else if cost.elapsed_secs() > RERUN_SECS {
            MIN_RERUN_SECS
        } else {
            cost.budget(false).max(RERUN_SECS)
        };
        let began = Instant::now();
        while simulation.playback.goal().is_some() && began.elapsed().as_secs_f64() < budget {
            if simulation.timeline.approach(goal, None) {
                simulation.playback.seek = None;
            } else if is_too_much(simulation.world()) {
                (simulation.playback.seek, simulation.playback.is_playing) = (None, false);
                notices.write(Notice(TOO_MUCH.to_owned()));
            }
        }
        return cost.simulated(began.elapsed().as_secs_f64());
    }
    // While the scene is hidden, advance only to finish a seek.
    if (!seen.0 || page.holds_run())
        && simulation.playback.fast_forward_target().is_none_or(|at| at <= simulation.world().now())
    {
        return;
    }
    if !simulation.playback.is_playing {
        (simulation.playback.reached, simulation.playback.measured_pace) = (0.0, 0.0);
        return;
    }
    let Simulation { timeline: line, playback, source, is_linked, .. } = &mut *simulation;
    let before = line.world().now();
    let until = playback.target(line.world(), real_secs);
    // Replay a link's actions with the slow motion that the sender saw. Labs request it explicitly.
    let fault = next_fault(line).filter(|at| {
        *at <= until && *is_linked && playback.fast_forward_target().is_none() && !page.is_in_lesson()
    });
    let until = fault.unwrap_or(until);
    let speed = playback.pace;
    let budget = share * cost.budget(playback.fast_forward_target().is_some());
    let began = Instant::now();
    // Slow motion follows the wall clock, and has too few events to need a budget.
    let slice = match playback.limits.slow_motion() {
        Some(_) => u64::MAX,
        // A clip must be the same on a slow machine.
        None if capture.is_some() => u64::MAX,
        None => SLICE,
    };
    // The last instant is always finished. Otherwise the state at a stop would depend on the computer's speed.
    while line.run_until(until, slice, speed) == Progress::OutOfBudget
        && (began.elapsed().as_secs_f64() < budget || line.world().now() >= until)
    {}
    cost.simulated(began.elapsed().as_secs_f64());
    let world = line.world();
    if fault == Some(world.now()) {
        playback.slow_down(world);
    }
    if is_too_much(world) {
        playback.is_playing = false;
        notices.write(Notice(TOO_MUCH.to_owned()));
    }
    if speed > std::mem::replace(&mut playback.measured_pace, speed) {
        playback.reached = speed;
    } else if real_secs > 0.0 {
        let now = world.now().since(before).as_secs_f64() / real_secs;
        playback.reached += (now - playback.reached) * (real_secs / SMOOTHING_SECS).min(1.0);
        // A value above the requested speed is left over from a seek or an earlier, higher speed.
        playback.reached = playback.reached.min(speed);
    }
    if playback.stop_at.is_some_and(|stop| world.now() >= stop) {
        playback.stop_at = None;
        playback.is_playing = false;
    }
    playback.is_playing &= !(before < world.now() && playback.end == Some(world.now()));
    // Labs pause on their own, and a scenario may schedule actions after its last job.
    let has_goal = page.is_in_lesson() || world.now() < source.scenario.last_moment();
    if !playback.has_ended && !has_goal && !world.jobs().is_empty() && world.is_done() && is_twin_done {
        playback.has_ended = true;
        playback.is_playing = false;
    }
}

/// Runs until a stop condition is met, then pauses. Returns a message if it wasn't met.
pub(super) fn run_to(simulation: &mut Simulation, moment: StopCondition) -> Option<String> {
    simulation.playback.is_playing = false;
    let (began, mut gave_up) = (*simulation.playback.searching_since.get_or_insert_with(Instant::now), false);
    let came = simulation.timeline.run_to_unless(moment, &mut |world| {
        gave_up = simulation.is_linked && (began.elapsed().as_secs_f64() > SEARCH_SECS || is_flooded(world));
        gave_up
    });
    let how_far = if gave_up { "yet. Try again to search further" } else { "in the next half hour" };
    (!came).then(|| format!("No {} was found {how_far}.", moment.words()))
}
