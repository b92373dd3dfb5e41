//! The clock: whether the run plays, how fast, and where it is going. Other modules ask for changes through its methods.

mod advance;
mod limits;
mod transport;

use std::ops::Range;

use switchyard_cluster3d::scene_builder::MESSAGES_UP_TO;
use switchyard_cluster3d::slow_motion::SlowMotion;
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::World;

pub(super) use self::advance::advance;
use self::limits::{SpeedLimit, SpeedLimits};
pub(crate) use self::limits::{SpeedRequest, apply_speed_requests};
pub(crate) use self::transport::control_playback;
use crate::platform::clock::Instant;

/// A frame that took longer (a hidden tab, a stalled machine) counts as this long, except in slow motion.
const FRAME_MAX_SECS: f64 = 0.1;
/// The initial speed: one minute per second.
const FIRST_SPEED: f64 = 60.0;
/// Above this speed, a caption about a passing state would be gone before it was read.
const FASTEST_READABLE: f64 = 60.0;
/// The wait for a lease to expire takes this long on the wall clock: long enough to read why, and no longer.
const LEASE_SECS: f64 = 8.0;

/// A move to another moment, as fast as possible. A new one replaces the one that is under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Seek {
    /// Plays forward without regard to the speed. A pause holds it up.
    Hurry(SimTime),
    /// Goes backward or forward, even while paused.
    Jump(SimTime),
    /// A jump on the timeline that takes several frames. It is completed before the next action.
    Scrub(SimTime),
}

#[derive(Clone, Debug)]
pub(crate) struct Playback {
    is_playing: bool,
    /// Whether the run has been paused since the page opened, because the visitor prefers reduced motion.
    awaits_play: bool,
    /// The requested speed, in simulated seconds per second.
    speed: f64,
    /// Whether the visitor chose that speed. If so, only an election slows the run down.
    is_chosen: bool,
    /// The speed now: the requested one, or that of a limit.
    pace: f64,
    /// The speed achieved in recent frames.
    reached: f64,
    /// The pace at which `reached` was measured. The measurement doesn't apply to a faster pace.
    measured_pace: f64,
    /// Whether playback has paused because the run is over.
    has_ended: bool,
    /// The time at which to pause.
    stop_at: Option<SimTime>,
    /// A scenario file's end time. Playback pauses whenever it gets there.
    end: Option<SimTime>,
    seek: Option<Seek>,
    limits: SpeedLimits,
    /// The fraction of a microsecond carried over from the last frame.
    carry: f64,
    /// When this frame's first search for a stop condition began.
    searching_since: Option<Instant>,
}

impl Default for Playback {
    fn default() -> Self {
        Playback {
            is_playing: true,
            awaits_play: false,
            speed: FIRST_SPEED,
            is_chosen: false,
            pace: FIRST_SPEED,
            reached: 0.0,
            measured_pace: 0.0,
            has_ended: false,
            stop_at: None,
            end: None,
            seek: None,
            limits: SpeedLimits::default(),
            carry: 0.0,
            searching_since: None,
        }
    }
}

impl Playback {
    pub(crate) const fn is_playing(&self) -> bool {
        self.is_playing
    }

    pub(crate) const fn awaits_play(&self) -> bool {
        self.awaits_play
    }

    pub(crate) const fn speed(&self) -> f64 {
        self.speed
    }

    pub(crate) const fn pace(&self) -> f64 {
        self.pace
    }

    pub(crate) const fn reached(&self) -> f64 {
        self.reached
    }

    pub(crate) const fn has_ended(&self) -> bool {
        self.has_ended
    }

    pub(crate) const fn stop_at(&self) -> Option<SimTime> {
        self.stop_at
    }

    pub(crate) const fn end(&self) -> Option<SimTime> {
        self.end
    }

    /// Where any seek is going.
    pub(crate) fn seek_target(&self) -> Option<SimTime> {
        self.seek.map(|(Seek::Hurry(at) | Seek::Jump(at) | Seek::Scrub(at))| at)
    }

    /// The destination of a seek that proceeds even while paused.
    pub(crate) fn goal(&self) -> Option<SimTime> {
        self.seek_target().filter(|_| self.fast_forward_target().is_none())
    }

    /// The destination of a fast-forward.
    pub(crate) const fn fast_forward_target(&self) -> Option<SimTime> {
        if let Some(Seek::Hurry(at)) = self.seek { Some(at) } else { None }
    }

    /// Whether playback is slow enough to show individual messages.
    pub(crate) fn shows_messages(&self) -> bool {
        !self.is_playing || self.pace <= MESSAGES_UP_TO
    }

    pub(crate) const fn set_playing(&mut self, is_playing: bool) {
        self.is_playing = is_playing;
    }

    /// Returns whether the run was playing.
    pub(crate) const fn pause(&mut self) -> bool {
        std::mem::replace(&mut self.is_playing, false)
    }

    /// Pauses until the visitor asks for motion, or plays once they have.
    pub(crate) const fn await_play(&mut self, awaits_play: bool) {
        (self.is_playing, self.awaits_play) = (!awaits_play, awaits_play);
    }

    /// Plays at the requested speed, and pauses at `until`.
    pub(crate) fn play_until(&mut self, until: SimTime) {
        self.set_fast_forward(None);
        (self.is_playing, self.stop_at) = (true, Some(until));
    }

    /// Pauses, and forgets where playback was going.
    pub(crate) fn halt(&mut self) {
        self.set_fast_forward(None);
        (self.is_playing, self.stop_at) = (false, None);
    }

    pub(crate) const fn set_stop(&mut self, at: Option<SimTime>) {
        self.stop_at = at;
    }

    pub(super) const fn set_end(&mut self, end: Option<SimTime>) {
        self.end = end;
    }

    /// Counts the run as over, so that playback doesn't pause when its last job ends.
    pub(crate) const fn mark_ended(&mut self) {
        self.has_ended = true;
    }

    /// Sets the requested speed, and lifts the limits on it.
    pub(crate) fn set_speed(&mut self, speed: f64) {
        (self.speed, self.pace) = (speed, speed);
        self.limits.lift(|limit| !matches!(limit, SpeedLimit::Selection));
    }

    /// Sets a speed that holds if `is_chosen`, and that captions may otherwise lower.
    pub(crate) fn request_speed(&mut self, speed: f64, is_chosen: bool) {
        self.set_speed(speed);
        self.is_chosen = is_chosen;
    }

    /// Returns to the speed that the page opens with.
    pub(crate) fn reset_speed(&mut self) {
        self.request_speed(FIRST_SPEED, false);
    }

    pub(super) fn inherit_speed(&mut self, other: &Playback) {
        self.request_speed(other.speed, other.is_chosen);
    }

    /// Whether the run plays so fast that captions have to leave out what passes quickly.
    pub(crate) fn outruns_captions(&self) -> bool {
        self.is_playing && self.is_chosen && self.pace > FASTEST_READABLE
    }

    /// Fast-forwards to `at`, and pauses there if `paused` is set.
    pub(crate) fn hurry_to(&mut self, at: SimTime, paused: bool) {
        (self.is_playing, self.has_ended, self.seek) = (true, false, Some(Seek::Hurry(at)));
        self.set_slow_motion(None);
        if paused {
            self.stop_at = Some(at);
        }
    }

    /// Starts or cancels a fast-forward, and changes nothing else.
    pub(crate) fn set_fast_forward(&mut self, at: Option<SimTime>) {
        self.seek = at.map(Seek::Hurry).or(self.seek.filter(|_| self.goal().is_some()));
    }

    pub(super) fn go_to(&mut self, at: SimTime) {
        self.resume_normally();
        self.seek = Some(Seek::Jump(at));
    }

    /// Returns the goal that it has given up.
    pub(crate) fn cancel_goal(&mut self) -> Option<SimTime> {
        self.goal().inspect(|_| self.seek = None)
    }

    /// Starts slow motion until a leader is elected. Returns whether it started.
    pub(super) fn slow_down(&mut self, world: &World) -> bool {
        self.set_slow_motion((self.speed > 1.0).then(|| SlowMotion::begin(world)).flatten());
        self.limits.slow_motion().is_some()
    }

    /// Like `slow_down`, but for a lab, which also shows the pre-votes.
    pub(super) fn slow_down_with_pre_votes(&mut self, world: &World) {
        self.set_slow_motion((self.speed > 1.0).then(|| SlowMotion::with_pre_votes(world)).flatten());
    }

    /// Resumes slow motion for an election that an action caused.
    pub(super) fn resume_slow_motion(&mut self, world: &World) {
        if !world.interventions().is_empty() {
            self.slow_down(world);
        }
    }

    fn set_slow_motion(&mut self, slow: Option<SlowMotion>) {
        self.limits.replace(|limit| matches!(limit, SpeedLimit::Election(_)), slow.map(SpeedLimit::Election));
    }

    /// Sets or clears the period that plays at its own speed.
    pub(super) fn pace_wait(&mut self, wait: Option<(Range<SimTime>, f64)>) {
        let wait = wait.map(|(period, speed)| SpeedLimit::Wait { period, speed });
        self.limits.replace(|limit| matches!(limit, SpeedLimit::Wait { .. }), wait);
    }

    /// Slows down until the requeue if the last action has killed or cut off nodes.
    pub(super) fn pace_the_lease(&mut self, world: &World) {
        let silenced = world.interventions().last().map(|last| last.command.silenced(world));
        let silences_nodes = silenced.into_iter().flatten().any(|host| host.node().is_some());
        let (now, lease) = (world.now(), world.timing().lease());
        // The leader waits a little longer than the lease, to allow for clock drift.
        let until = now + lease + SimDuration::from_micros(lease.as_micros() / 50);
        let speed = self.speed.min(lease.as_secs_f64() / LEASE_SECS);
        self.pace_wait(silences_nodes.then_some((now..until, speed)));
    }

    /// After an undo, nothing is left to wait for or to slow down.
    pub(super) fn resume_normally(&mut self) {
        (self.seek, self.has_ended) = (None, false);
        self.set_speed(self.speed);
    }

    /// A scene that counts steps always keeps up with the requested speed.
    pub(super) const fn keep_up(&mut self) {
        (self.pace, self.reached) = (self.speed, self.speed);
    }

    /// The simulated time to reach after a frame of `wall_secs`. Also updates the pace.
    fn target(&mut self, world: &World, wall_secs: f64) -> SimTime {
        let now = world.now();
        self.seek.take_if(|seek| matches!(*seek, Seek::Hurry(at) if at <= now));
        let hurry = self.fast_forward_target();
        let slow = self.limits.slow_motion().filter(|_| hurry.is_none());
        let until = if let Some((until, pace)) = slow.and_then(|slow| slow.advance(world, wall_secs)) {
            self.pace = pace;
            until
        } else {
            let limited = self.limits.apply(self.speed, now, wall_secs);
            self.pace = if self.is_chosen { self.speed } else { limited };
            let micros = wall_secs.min(FRAME_MAX_SECS) * self.pace * 1e6 + self.carry;
            self.carry = micros.fract();
            hurry.unwrap_or(now + SimDuration::from_micros(micros as u64))
        };
        let until = self.end.filter(|end| now < *end && hurry.is_none()).map_or(until, |end| until.min(end));
        self.stop_at.map_or(until, |stop| until.min(stop.max(now)))
    }
}
