//! Playback: the requested speed, the per-frame budget and the achieved speed.

use std::ops::Range;

use bevy::prelude::*;
use switchyard_actions::timeline::{StopCondition, is_flooded};
use switchyard_cluster3d::scene_builder::MESSAGES_UP_TO;
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::{Command, Endpoint, Progress, Scenario, World};
use switchyard_view::captions::{FASTEST_NARRATED, Lifetime};
use switchyard_view::slow_motion::{SlowMotion, next_fault};

use super::frame::FrameCost;
use super::{MemoryWatch, Simulation};
use crate::app::PageVisible;
use crate::driver::capture::Capture;
use crate::platform::clock::Instant;
use crate::state::messages::Notice;
use crate::state::page::Page;

/// The number of events between checks of the wall clock. Evictions can cause several long scheduling passes within a few events.
const SLICE: u64 = 16;
/// A frame that took longer (a hidden tab, a stalled machine) counts as this long, except in slow motion.
const FRAME_MAX_SECS: f64 = 0.1;
/// The smoothing window for the displayed speed, in seconds.
const SMOOTHING_SECS: f64 = 0.5;
/// The initial speed: one minute per second.
const FIRST_SPEED: f64 = 60.0;
/// The time limit per frame for stop condition searches, in a run from a link.
const SEARCH_SECS: f64 = 1.0;
const TOO_MUCH: &str =
    "This run was paused to avoid running out of memory. Heal the network, or start another run.";
/// The wait for a lease to expire takes this long on the wall clock: long enough to read why, and no longer.
const LEASE_SECS: f64 = 8.0;
const DECIDING_SECS: f64 = 20.0;
/// A rerun gets at least this much of each frame.
const RERUN_SECS: f64 = 0.012;
/// It gets only this much of a frame that has already taken longer, such as the one that started it.
const MIN_RERUN_SECS: f64 = 0.001;

/// The playback state.
#[derive(Clone, Debug)]
pub(crate) struct Playback {
    /// False while paused.
    pub(crate) playing: bool,
    /// Whether the run has been paused since the page opened, because the visitor prefers reduced motion.
    pub(crate) awaits_play: bool,
    /// The requested speed, in simulated seconds per second.
    pub(crate) speed: f64,
    /// The speed achieved in recent frames.
    pub(crate) reached: f64,
    /// The pace at which `reached` was measured. The measurement doesn't apply to a faster pace.
    measured_pace: f64,
    /// Whether the end of the run has been announced.
    pub(crate) ended: bool,
    /// The time at which to pause.
    pub(crate) stop_at: Option<SimTime>,
    /// A scenario file's end time. Playback pauses whenever it gets there.
    pub(super) end: Option<SimTime>,
    /// Run as fast as possible until this time, ignoring `speed`.
    pub(crate) seek: Option<SimTime>,
    /// The target of a backward or forward seek, which proceeds even while paused.
    pub(crate) goal: Option<SimTime>,
    /// The target of a seek that is spread over several frames. Unlike other goals, it is reached before the next action.
    pub(super) slow_seek: Option<SimTime>,
    /// The active slow-motion sequence, if any.
    slow: Option<SlowMotion>,
    /// A period with its own speed, such as the wait for a lease to expire, which then takes `LEASE_SECS`.
    pub(super) paced_wait: Option<(Range<SimTime>, f64)>,
    /// The highest speed while a new caption is being read, and the seconds that are left for that.
    reading: Option<(f64, f64)>,
    /// Whether text in the caption is selected. The run then plays in real time, so that the text stays true and in place.
    pub(crate) is_held: bool,
    /// The speed now: the requested one, or that of slow motion.
    pub(crate) pace: f64,
    /// The fraction of a microsecond carried over from the last frame.
    carry: f64,
    /// When this frame's first [`run_to`] began.
    pub(super) searching_since: Option<Instant>,
}

impl Default for Playback {
    fn default() -> Self {
        Playback {
            playing: true,
            awaits_play: false,
            speed: FIRST_SPEED,
            reached: 0.0,
            measured_pace: 0.0,
            ended: false,
            stop_at: None,
            end: None,
            seek: None,
            goal: None,
            slow_seek: None,
            slow: None,
            paced_wait: None,
            reading: None,
            is_held: false,
            pace: FIRST_SPEED,
            carry: 0.0,
            searching_since: None,
        }
    }
}

impl Playback {
    /// Whether playback is slow enough to show individual messages.
    pub(crate) fn shows_messages(&self) -> bool {
        !self.playing || self.pace <= MESSAGES_UP_TO
    }

    /// Sets the requested speed and cancels slow motion.
    pub(crate) fn set_speed(&mut self, speed: f64) {
        (self.speed, self.pace, self.slow, self.paced_wait) = (speed, speed, None, None);
        self.reading = None;
    }

    /// Slows down just enough for a caption with this `lifetime` to stay for `secs` on the wall clock.
    pub(crate) fn make_time_to_read(
        &mut self,
        (world, scenario): (&World, &Scenario),
        lifetime: Option<Lifetime>,
        secs: f64,
    ) {
        let fastest = self.paced_wait.as_ref().map_or(self.speed, |(_, speed)| speed.max(self.speed));
        let horizon = SimDuration::from_micros((fastest * secs * 1e6) as u64);
        let lifetime = lifetime.filter(|_| self.speed <= FASTEST_NARRATED);
        let lasts = lifetime.and_then(|lifetime| lifetime.measure(world, scenario, horizon));
        // The wait for a lease is already timed for its caption, apart from the second that it takes to notice one.
        let is_timed = |lasts: f64| {
            self.paced_wait.as_ref().is_some_and(|(wait, speed)| {
                let left = wait.end.since(world.now()).as_secs_f64();
                lasts >= 0.75 * left && left / speed >= secs - 1.0
            })
        };
        let lasts = lasts.map(SimDuration::as_secs_f64).filter(|lasts| !is_timed(*lasts));
        self.reading = lasts.map(|lasts| (lasts / secs, secs));
    }

    /// Plays in real time for a while, so that a gap doesn't close while the visitor thinks about it.
    pub(crate) fn make_time_to_decide(&mut self) {
        self.reading = (self.speed <= FASTEST_NARRATED).then_some((1.0, DECIDING_SECS));
    }

    /// Fast-forwards to `at`, and pauses there if `paused` is set.
    pub(crate) fn hurry_to(&mut self, at: SimTime, paused: bool) {
        (self.playing, self.ended, self.slow) = (true, false, None);
        self.seek = Some(at);
        if paused {
            self.stop_at = Some(at);
        }
    }

    pub(super) fn go_to(&mut self, at: SimTime) {
        self.resume_normally();
        (self.goal, self.slow_seek) = (Some(at), None);
    }

    /// Starts slow motion until a leader is elected. Returns whether it started.
    pub(crate) fn slow_down(&mut self, world: &World) -> bool {
        self.slow = if self.speed > 1.0 { SlowMotion::begin(world) } else { None };
        self.slow.is_some()
    }

    /// Like `slow_down`, but for a lab, which also shows the pre-votes.
    pub(super) fn slow_down_with_pre_votes(&mut self, world: &World) {
        self.slow = if self.speed > 1.0 { SlowMotion::with_pre_votes(world) } else { None };
    }

    /// Fast-forwards, or slows down, to the requeue if the last action has killed or cut off nodes.
    pub(super) fn pace_the_lease(&mut self, world: &World) {
        let silences_nodes = world.interventions().last().is_some_and(|last| match &last.command {
            Command::Partition(side) => side.iter().any(|host| !matches!(host, Endpoint::Replica(_))),
            command => matches!(command, Command::CrashNode(_)),
        });
        let (now, lease) = (world.now(), world.timing().lease());
        // The leader waits a little longer than the lease, to allow for clock drift.
        let until = now + lease + SimDuration::from_micros(lease.as_micros() / 50);
        self.paced_wait = silences_nodes.then(|| (now..until, lease.as_secs_f64() / LEASE_SECS));
    }

    /// After an undo, nothing is left to wait for or to slow down.
    pub(super) fn resume_normally(&mut self) {
        (self.goal, self.seek, self.ended) = (None, None, false);
        self.set_speed(self.speed);
    }

    /// Resumes slow motion for an election that an action caused.
    pub(super) fn resume_slow_motion(&mut self, world: &World) {
        if self.speed > 1.0 && !world.interventions().is_empty() {
            self.slow = SlowMotion::begin(world);
        }
    }

    /// The simulated time to reach after a frame of `wall_secs`. Also updates the pace.
    fn target(&mut self, world: &World, wall_secs: f64) -> SimTime {
        let now = world.now();
        self.seek = self.seek.filter(|seek| *seek > now);
        let slow = self.slow.as_ref().filter(|_| self.seek.is_none());
        let until = if let Some((until, pace)) = slow.and_then(|slow| slow.advance(world, wall_secs)) {
            self.pace = pace;
            until
        } else {
            self.paced_wait.take_if(|(wait, _)| !wait.contains(&now));
            (self.slow, self.pace) = (None, self.paced_wait.as_ref().map_or(self.speed, |(_, speed)| *speed));
            if let Some((highest, secs)) = self.reading {
                self.pace = self.pace.min(highest);
                self.reading = (secs > wall_secs).then_some((highest, secs - wall_secs));
            }
            if self.is_held {
                self.pace = self.pace.min(1.0);
            }
            let micros = wall_secs.min(FRAME_MAX_SECS) * self.pace * 1e6 + self.carry;
            self.carry = micros.fract();
            self.seek.unwrap_or(now + SimDuration::from_micros(micros as u64))
        };
        let until =
            self.end.filter(|end| now < *end && self.seek.is_none()).map_or(until, |end| until.min(end));
        self.stop_at.map_or(until, |stop| until.min(stop.max(now)))
    }
}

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
    let is_guarded = simulation.is_linked || simulation.playback.goal.is_some();
    let is_too_much = |world: &World| is_guarded && (memory.is_exceeded() || is_flooded(world));
    if simulation.is_twin_behind()
        && simulation.playback.goal.is_none_or(|goal| goal >= simulation.world().now())
    {
        return;
    }
    // A twin needs about as long again.
    let share = if simulation.twin().is_some() { 0.5 } else { 1.0 };
    let is_twin_done = simulation.twin().is_none_or(|twin| twin.time().world().is_done());
    if let Some(goal) = simulation.playback.goal {
        // A rerun already shows an estimate, so the page stays responsive while it catches up.
        let budget = if !simulation.is_catching_up() {
            share * cost.budget(true)
        } else if cost.elapsed_secs() > RERUN_SECS {
            MIN_RERUN_SECS
        } else {
            cost.budget(false).max(RERUN_SECS)
        };
        let began = Instant::now();
        while simulation.playback.goal.is_some() && began.elapsed().as_secs_f64() < budget {
            if simulation.timeline.approach(goal, None) {
                simulation.playback.goal = None;
            } else if is_too_much(simulation.world()) {
                (simulation.playback.goal, simulation.playback.playing) = (None, false);
                notices.write(Notice(TOO_MUCH.to_owned()));
            }
        }
        return cost.simulated(began.elapsed().as_secs_f64());
    }
    // While the scene is hidden, advance only to finish a seek.
    if (!seen.0 || page.holds_run())
        && simulation.playback.seek.is_none_or(|at| at <= simulation.world().now())
    {
        return;
    }
    if !simulation.playback.playing {
        (simulation.playback.reached, simulation.playback.measured_pace) = (0.0, 0.0);
        return;
    }
    let Simulation { timeline: line, playback, source, is_linked, .. } = &mut *simulation;
    let before = line.world().now();
    let until = playback.target(line.world(), real_secs);
    // Replay a link's actions with the slow motion that the sender saw. Labs request it explicitly.
    let fault = next_fault(line)
        .filter(|at| *at <= until && *is_linked && playback.seek.is_none() && !page.is_in_lesson());
    let until = fault.unwrap_or(until);
    let speed = playback.pace;
    let budget = share * cost.budget(playback.seek.is_some());
    let began = Instant::now();
    // Slow motion follows the wall clock, and has too few events to need a budget.
    let slice = match playback.slow {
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
        playback.playing = false;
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
        playback.playing = false;
    }
    playback.playing &= !(before < world.now() && playback.end == Some(world.now()));
    // Labs pause on their own, and a scenario may schedule actions after its last job.
    let has_goal = page.is_in_lesson() || world.now() < source.scenario.last_moment();
    if !playback.ended && !has_goal && !world.jobs().is_empty() && world.is_done() && is_twin_done {
        playback.ended = true;
        playback.playing = false;
    }
}

/// Runs until a stop condition is met, then pauses. Returns a message if it wasn't met.
pub(super) fn run_to(simulation: &mut Simulation, moment: StopCondition) -> Option<String> {
    simulation.playback.playing = false;
    let (began, mut gave_up) = (*simulation.playback.searching_since.get_or_insert_with(Instant::now), false);
    let came = simulation.timeline.run_to_unless(moment, &mut |world| {
        gave_up = simulation.is_linked && (began.elapsed().as_secs_f64() > SEARCH_SECS || is_flooded(world));
        gave_up
    });
    let how_far = if gave_up { "yet. Try again to search further" } else { "in the next half hour" };
    (!came).then(|| format!("No {} was found {how_far}.", moment.words()))
}
