//! The user's position in time: either live, or replaying the past.

mod branches;
mod budget;

use std::collections::VecDeque;
use std::sync::Arc;

use switchyard_model::{Price, SharedSort, SimDuration, SimTime};
use switchyard_sim::{Command, CommandError, Event, History, Intervention, Progress, Record, World};

use self::branches::Branches;
pub(crate) use self::budget::Budget;
use self::budget::{USUAL_NODES, is_large};
use crate::message::last_word;

/// The lowest and the highest memory limit that a script can set for a run's history, in MB.
pub const BOUNDS: [u32; 2] = [32, 512];

/// Wall-clock seconds between checkpoints at high speeds.
const COPY_SECS: f64 = 0.25;
/// Minimum simulated time between checkpoints.
const CLOSEST: SimDuration = SimDuration::from_secs(60);
/// Far from its target, a seek spaces checkpoints as playback at this speed would. This only thins them out on large clusters.
const FAR_SPEED: f64 = 240.0;
/// How far ahead to search for a stop condition. The search has to fit in one frame.
const AHEAD: SimDuration = SimDuration::from_secs(1_800);

/// Maximum number of events per call to [`Timeline::approach`].
const SLICE: u64 = 64;

/// A kind of event at which playback can pause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum StopCondition {
    /// Any event.
    Event,
    /// A message arrives.
    Message,
    /// A replica sends entries, a response to them, or a vote. Heartbeats don't count.
    Word,
    /// The scheduler makes a pass.
    Pass,
    /// A job starts.
    Start,
    /// A leader is elected.
    Election,
    /// Something is lost or breaks: a node, a disk, a leader, an invariant.
    Trouble,
}

impl StopCondition {
    /// All conditions, from most to least frequent.
    pub const ALL: [StopCondition; 7] =
        [Self::Event, Self::Message, Self::Word, Self::Pass, Self::Start, Self::Election, Self::Trouble];

    /// The noun that follows "the next", such as "message".
    pub const fn words(self) -> &'static str {
        match self {
            StopCondition::Event => "event",
            StopCondition::Message => "message",
            StopCondition::Word => "Raft message",
            StopCondition::Pass => "scheduling pass",
            StopCondition::Start => "job start",
            StopCondition::Election => "election",
            StopCondition::Trouble => "fault",
        }
    }

    const fn is(self, event: &Event) -> bool {
        match self {
            StopCondition::Start => matches!(event, Event::JobPlaced { .. }),
            StopCondition::Election => matches!(event, Event::LeaderElected { .. }),
            StopCondition::Trouble => matches!(
                event,
                Event::NodeSuspect(_)
                    | Event::NodeDown(_)
                    | Event::NodeFencedItself { .. }
                    | Event::GpusChanged { .. }
                    | Event::LeaderStoodDown { .. }
                    | Event::DiskFailed { .. }
                    | Event::DiskDistrusted { .. }
                    | Event::JobRequeued { .. }
            ),
            StopCondition::Event | StopCondition::Message | StopCondition::Word | StopCondition::Pass => {
                false
            }
        }
    }
}

/// A run, its history and the displayed time.
#[derive(Clone, Debug)]
pub struct Timeline {
    history: History,
    branches: Branches,
    /// The displayed world while viewing the past.
    past: Option<World>,
    /// The memory limit that a script has set, in MB.
    bound: Option<u32>,
    /// The actions to [repeat](Self::repeat) that the run hasn't reached.
    upcoming: VecDeque<Intervention>,
}

impl Timeline {
    /// Starts a timeline at the world's current time.
    pub fn new(world: World) -> Self {
        let mut history = History::new("original run", world, CLOSEST, usize::MAX);
        history.keep_within(Budget::of(history.world()).history_mb * 1_000_000);
        let mut branches = Branches::default();
        branches.add_current(&mut history);
        Timeline { history, branches, past: None, bound: None, upcoming: VecDeque::new() }
    }

    /// Its worlds, for a caller that frees them a few at a time.
    pub fn into_worlds(self) -> impl Iterator<Item = World> {
        self.history.into_worlds().chain(self.past)
    }

    /// Applies these actions, which are in order, as the run reaches them. Unlike a scenario's plan, they don't return after an undo.
    pub fn repeat(&mut self, actions: Vec<Intervention>) {
        self.upcoming = actions.into();
    }

    /// The actions to repeat that the run hasn't reached.
    pub fn upcoming(&self) -> impl Iterator<Item = &Intervention> {
        self.upcoming.iter()
    }

    /// Drops the last action that is still waiting to be repeated.
    pub fn drop_last_upcoming(&mut self) {
        let last = self.upcoming.back().map(|last| last.at);
        self.upcoming.retain(|one| Some(one.at) != last);
    }

    /// All interventions of this branch in order, including those that are still to come.
    pub fn course(&self) -> Vec<Intervention> {
        let world = self.history.world();
        let mut all: Vec<_> =
            world.interventions().iter().chain(world.planned()).chain(&self.upcoming).cloned().collect();
        all.shared_sort_by_key(|one| one.at);
        all
    }

    /// Takes over the memory limit of another run, unless that is only its default.
    pub fn inherit_bound(&mut self, other: &Timeline) {
        if let Some(mb) = other.bound {
            self.set_bound(mb);
        }
    }

    /// Sets the history's memory limit. Older checkpoints are thinned out, but the first is always kept.
    pub fn set_bound(&mut self, mb: u32) {
        self.bound = Some(mb);
        self.history.keep_within(mb as usize * 1_000_000);
    }

    /// Changes the price of a GPU-hour for the whole run, including its past.
    pub fn set_price(&mut self, price: Option<Price>) {
        self.history.set_price(price);
        self.past.iter_mut().for_each(|past| past.set_price(price));
    }

    /// The world at the displayed time.
    pub fn world(&self) -> &World {
        self.past.as_ref().unwrap_or_else(|| self.history.world())
    }

    /// Whether the end of the timeline is displayed.
    pub const fn is_live(&self) -> bool {
        self.past.is_none()
    }

    pub const fn history(&self) -> &History {
        &self.history
    }

    /// Jumps to the end of the timeline.
    pub fn go_live(&mut self) {
        self.past = None;
    }

    /// Shows the run at `time`, or goes live if the run hasn't reached that time.
    pub fn seek(&mut self, time: SimTime) {
        self.past = (time < self.history.world().now()).then(|| self.history.again(time));
    }

    /// Whether a [seek](Self::seek) to this time can take too long for one frame, and should [approach](Self::approach) it.
    pub fn is_slow_to_seek(&self, time: SimTime) -> bool {
        is_large(self.history.world()) && time < self.history.world().now()
    }

    /// Switches to the end of another branch.
    pub fn switch_to(&mut self, branch: usize) {
        if self.branches.switch_to(&mut self.history, branch) {
            self.past = None;
        }
    }

    /// Advances the simulation. `speed` is the playback speed, in simulated seconds per second.
    pub fn run_until(&mut self, until: SimTime, budget: u64, speed: f64) -> Progress {
        let head = self.history.world().now();
        if let Some(past) = &mut self.past {
            let progress = past.run_until(until.min(head), budget);
            if progress == Progress::OutOfBudget || until < head {
                return progress;
            }
            self.past = None;
        }
        // A copy of a large cluster takes most of a frame.
        let size = (self.history.world().agents().len() as f64 / USUAL_NODES as f64).max(1.0);
        let apart = SimDuration::from_micros((speed * COPY_SECS * size * 1e6) as u64);
        self.history.space_copies(apart.max(CLOSEST));
        while let Some(next) = self.upcoming.front().filter(|next| next.at <= until) {
            if self.history.run_until(next.at, budget) == Progress::OutOfBudget {
                return Progress::OutOfBudget;
            }
            // In a changed run, the command's target may be gone already.
            drop(self.history.apply(next.command.clone()));
            self.upcoming.pop_front();
        }
        self.history.run_until(until, budget)
    }

    /// Number of events and interventions up to the displayed time.
    pub fn position(&self) -> u64 {
        self.world().steps() + self.world().interventions().len() as u64
    }

    /// Does one slice of the work of seeking to `at`, and returns whether it has arrived. If `position` is
    /// given, events at exactly that time run only up to that position.
    pub fn approach(&mut self, at: SimTime, position: Option<u64>) -> bool {
        let at = at.max(self.history.copy_before(SimTime::ZERO));
        let (now, copy) = (self.world().now(), self.history.copy_before(at));
        if at < now || now < copy {
            self.seek(copy);
            return false;
        }
        let short_of = SimTime::from_micros(at.as_micros().saturating_sub(1));
        let goal = match position {
            Some(_) if now < short_of || self.world().next_at().is_some_and(|next| next < at) => short_of,
            Some(position) if self.position() < position && self.world().next_at() == Some(at) => {
                self.step();
                return false;
            }
            Some(_) if now == at => return true,
            _ => at,
        };
        // Limit the time span too, because checkpoints take work even when there are no events.
        let until = goal.min(now + AHEAD);
        self.run_until(until, SLICE, if until < goal { FAR_SPEED } else { 0.0 }) == Progress::Reached
            && until == at
    }

    /// Checkpoints the latest state, so that branching from it needs no replay.
    pub fn keep_copy(&mut self) {
        self.history.space_copies(SimDuration::ZERO);
        self.history.run_until(self.history.world().now(), 0);
    }

    /// Runs until the condition is met. Returns false if that doesn't happen within 30 simulated minutes.
    pub fn run_to(&mut self, moment: StopCondition) -> bool {
        self.run_to_unless(moment, &mut |_| false)
    }

    /// Like `run_to`, but calls `gives_up` after each slice of events and returns false if it returns true.
    pub fn run_to_unless(&mut self, moment: StopCondition, gives_up: &mut dyn FnMut(&World) -> bool) -> bool {
        let (first, begin) = (self.position(), self.world().now());
        let (passes, broken) = (self.world().passes(), self.world().violations().len());
        let told = |world: &World| world.events_dropped() + world.events().len() as u64;
        let mut seen = told(self.world());
        let word = last_word(self.world());
        let message = self.world().flights().iter().map(|flight| flight.arrives).min();
        loop {
            let Some(next) = self.world().next_at().filter(|next| *next <= begin + AHEAD) else {
                return false;
            };
            if moment == StopCondition::Event {
                self.step();
                return true;
            }
            if moment == StopCondition::Message {
                while self.run_until(message.unwrap_or(next), SLICE, 0.0) == Progress::OutOfBudget {
                    if gives_up(self.world()) {
                        return false;
                    }
                }
                return true;
            }
            self.step();
            let world = self.world();
            let new = usize::try_from(told(world) - seen).unwrap_or(usize::MAX);
            seen = told(world);
            let came = world.events().iter().rev().take(new).any(|record: &Record| moment.is(&record.event))
                || moment == StopCondition::Word && last_word(world) > word
                || moment == StopCondition::Pass && world.passes() > passes
                || moment == StopCondition::Trouble && world.violations().len() > broken;
            if came || self.position().abs_diff(first).is_multiple_of(SLICE) && gives_up(world) {
                return came;
            }
        }
    }

    /// Processes the next event.
    fn step(&mut self) {
        let head = self.history.world().now();
        match &mut self.past {
            Some(past) if past.next_at().is_some_and(|next| next <= head) => past.step(),
            _ => {
                self.past = None;
                match self.upcoming.front().filter(|next| Some(next.at) < self.history.world().next_at()) {
                    Some(next) => _ = self.run_until(next.at, u64::MAX, 0.0),
                    None => self.history.step(),
                }
            }
        }
    }

    /// Applies a command at the displayed time. In the past, this starts a new branch and preserves the old one.
    ///
    /// # Errors
    /// Returns an error, and changes nothing, if the simulation rejects the command.
    pub fn apply(&mut self, command: Command, name: &str) -> Result<(), CommandError> {
        match self.past.as_ref().map(World::now) {
            None => self.history.apply(command),
            Some(then) => {
                self.history.branch(name, then, command)?;
                self.branches.add_current(&mut self.history);
                self.upcoming.clear();
                self.past = None;
                Ok(())
            }
        }
    }

    /// Starts a branch with only the first `kept` interventions, at the time of the first omitted one.
    pub fn branch_before(&mut self, kept: usize, name: &str) {
        if self.history.branch_before(name, kept) {
            self.branches.add_current(&mut self.history);
            self.upcoming.clear();
            self.past = None;
        }
    }

    /// The names of all branches, and which one is shown.
    pub fn branches(&self) -> (Vec<Arc<str>>, usize) {
        (self.branches.names(), self.branch())
    }

    /// The number of the current branch. Unlike its index in the history, it never changes.
    pub fn branch(&self) -> usize {
        self.branches.current(&self.history)
    }

    /// When the current branch forked from its parent.
    pub fn forked_at(&self) -> Option<SimTime> {
        self.branches.forked_at(&self.history)
    }

    /// The latest state of a branch, if it was used recently enough to be in memory.
    pub fn world_of(&self, branch: usize) -> Option<&World> {
        self.branches.world(&self.history, branch)
    }
}

/// Whether so many messages are in flight or held that checkpoints would exhaust memory.
pub fn is_flooded(world: &World) -> bool {
    world.network().under_way() + world.network().held() > 50_000
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::ReplicaId;

    use super::*;
    use crate::testing::{job, world};

    fn timeline() -> Timeline {
        Timeline::new(world(4, vec![job(1, "a", 100, 600, 3), job(2, "a", 300, 600, 2)], 0))
    }

    const fn at(secs: u64) -> SimTime {
        SimTime::from_secs(secs)
    }

    #[test]
    fn less_memory_keeps_fewer_copies_and_reaches_back_as_far() {
        let mut time = Timeline::new(world(4, vec![job(1, "a", 100, 600, 3)], 0));
        time.run_until(SimTime::from_secs(6 * 3_600), u64::MAX, 60.0);
        assert!(time.history().copies() > 200);
        time.set_bound(8);
        assert!(time.history().weight() <= 8_000_000);
        assert!(time.history().copies() > 10 && time.history().copies() < 100);
        time.run_until(SimTime::from_secs(12 * 3_600), u64::MAX, 60.0);
        assert!(time.history().weight() <= 8_000_000, "it stays so as time goes on");
        time.seek(SimTime::from_secs(150));
        assert_eq!((time.world().now(), time.world().counts().running), (SimTime::from_secs(150), 1));
    }

    #[test]
    fn replaying_the_past_catches_up_with_the_present() {
        let mut time = timeline();
        time.run_until(at(400), u64::MAX, 60.0);
        let now = time.world().digest();
        time.seek(at(50));
        assert!(!time.is_live());
        assert_eq!((time.world().now(), time.world().counts().running), (at(50), 0));
        time.run_until(at(200), u64::MAX, 60.0);
        assert_eq!((time.world().now(), time.world().counts().running), (at(200), 1));
        time.run_until(at(400), u64::MAX, 60.0);
        assert!(time.is_live());
        assert_eq!(time.world().digest(), now);
        time.seek(at(900));
        assert!(time.is_live(), "what has not come can't be shown");
    }

    #[test]
    fn a_command_in_the_past_starts_a_branch_named_after_it() {
        let mut time = timeline();
        time.run_until(at(400), u64::MAX, 60.0);
        time.seek(at(150));
        assert!(time.apply(Command::RestartReplica(ReplicaId(0)), "no").is_err());
        assert!(!time.is_live(), "a refusal changes nothing");
        time.apply(Command::CrashReplica(ReplicaId(0)), "without A").unwrap();
        assert_eq!((time.world().now(), time.branches().1), (at(150), 1));
        assert_eq!(*time.branches().0[1], *"without A");
        time.switch_to(0);
        assert_eq!(time.world().now(), at(400));
    }

    #[test]
    fn repeated_actions_give_the_same_run_and_stay_undone() {
        let (mut first, mut again) = (timeline(), timeline());
        for (secs, replica) in [(50, 0), (150, 1)] {
            first.run_until(at(secs), u64::MAX, 60.0);
            first.apply(Command::CrashReplica(ReplicaId(replica)), "").unwrap();
        }
        again.repeat(first.course());
        assert!(again.run_to(StopCondition::Start));
        assert_eq!((again.course(), again.upcoming().count()), (first.course(), 1));
        let mut undone = again.clone();
        undone.drop_last_upcoming();
        assert_eq!(undone.course(), first.course()[..1]);
        while !again.approach(at(150), None) {}
        assert_eq!(again.world().digest(), first.world().digest());
        again.branch_before(1, "");
        again.branch_before(0, "");
        again.run_until(at(400), u64::MAX, 60.0);
        assert_eq!(again.course(), []);
    }

    #[test]
    fn a_seek_can_be_canceled() {
        let mut time = timeline();
        let first = time.position();
        assert!(!time.run_to_unless(StopCondition::Start, &mut |_| true));
        assert_eq!(time.position(), first + SLICE);
    }

    #[test]
    fn time_stops_at_the_next_moment_of_a_kind() {
        let mut time = timeline();
        assert!(time.run_to(StopCondition::Election));
        assert!(time.world().leader().is_some());
        assert!(time.run_to(StopCondition::Start));
        assert_eq!((time.world().counts().running, time.world().now().as_micros() / 1_000_000), (1, 100));
        let passes = time.world().passes();
        assert!(time.run_to(StopCondition::Pass));
        assert_eq!(time.world().passes(), passes + 1);
        assert!(!time.run_to(StopCondition::Trouble), "nothing goes wrong here");
        let before = time.world().now();
        assert!(time.run_to(StopCondition::Message) && time.world().now() >= before);
    }
}
