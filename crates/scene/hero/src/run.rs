//! The hero's run. It only moves forward, so it keeps no history.

use switchyard_actions::fragment::SimpleLink;
use switchyard_actions::host::{EventCursor, PageState, State};
use switchyard_actions::pace;
use switchyard_actions::resolve::power;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::slow_motion::SlowMotion;
use switchyard_model::SimDuration;
use switchyard_sim::{Progress, World};

/// A longer frame counts as this long.
const LONGEST_FRAME_SECS: f64 = 0.1;
/// At a speed that needs more events in a frame, the run falls behind instead of blocking the host's requests.
const MOST_EVENTS: u64 = 20_000;

pub(crate) struct Run {
    pub(crate) world: World,
    pub(crate) is_playing: bool,
    /// The speed now: the requested one, or that of slow motion.
    pub(crate) pace: f64,
    speed: f64,
    link: SimpleLink,
    slow: Option<SlowMotion>,
    events: EventCursor,
}

impl Run {
    pub(crate) fn open(link: SimpleLink) -> Option<Self> {
        let (world, speed, mut events) = (link.world()?, link.speed, EventCursor::default());
        events.skip(&world);
        Some(Run { world, is_playing: !link.is_paused, pace: speed, speed, link, slow: None, events })
    }

    pub(crate) fn set_speed(&mut self, speed: f64) {
        (self.speed, self.slow) = (pace::clamp(speed), None);
    }

    /// Kills or repairs a node, a replica or a wire. An election that follows plays in slow motion.
    pub(crate) fn set_power(&mut self, thing: Thing, is_on: bool) {
        // A second click on the same node is refused, and a hero has nowhere to say so.
        for command in power(&self.world, thing, is_on).unwrap_or_default() {
            drop(self.world.apply(command));
        }
        if matches!(thing, Thing::Replica(_) | Thing::Wire(_)) && self.speed > 1.0 {
            self.slow = SlowMotion::begin(&self.world);
        }
    }

    pub(crate) fn advance(&mut self, secs: f64) {
        let slowed = self.slow.as_ref().and_then(|slow| slow.advance(&self.world, secs));
        self.slow.take_if(|_| slowed.is_none());
        let step = SimDuration::from_micros((secs.min(LONGEST_FRAME_SECS) * self.speed * 1e6) as u64);
        let (until, pace) = slowed.unwrap_or((self.world.now() + step, self.speed));
        self.pace = pace;
        if self.world.run_until(until, MOST_EVENTS) == Progress::OutOfBudget {
            // The link can only name the end of an instant.
            self.world.run_until(self.world.now(), u64::MAX);
        }
    }

    /// The state for the host page and the events since the last report, as a JSON pair.
    pub(crate) fn report(&mut self) -> String {
        let (playing, speed) = (self.is_playing, self.speed);
        let link = &self.link.write(&self.world, speed, playing);
        let state = State::of(Some(&self.world), &PageState { playing, speed, link, ..PageState::default() });
        serde_json::to_string(&(state, self.events.take(&self.world))).unwrap_or_default()
    }
}
