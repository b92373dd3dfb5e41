//! One failure of the scene What really breaks: the services that it reaches, above what an operator's checks show.

use switchyard_actions::operations::chain::Chain;
use switchyard_actions::operations::{Check, Failure, rejected_since, started_since};
use switchyard_actions::words::counted;
use switchyard_controls::scenes::operations::source;
use switchyard_drawing::{Axis, Plot, Rect};
use switchyard_link::Link;
use switchyard_model::{SimDuration, SimTime};
use switchyard_scheduler::metrics;
use switchyard_sim::{Intervention, World};
use switchyard_terminal::checks::{Lanes, Outcome, Recording};

use super::{chain, tagged, values};
use crate::description::{self, Attributes, FigureError};
use crate::frame::{Action, Effect, Frame, Sentence, Size};
use crate::interactive::{Interactive, Playback};
use crate::outlook::Run;
use crate::shared::write_link;
use crate::words::Window;

/// In its first minute, the cluster is still electing a leader.
const START: SimTime = SimTime::from_secs(60);
const FAILS_AT: SimTime = SimTime::from_secs(180);
/// How long the figure goes on after the last action. The controller gives up on the nodes within this time.
const AFTERMATH: SimDuration = SimDuration::from_secs(360);
/// After this long, a stall has reached accounting, and `sinfo` has yet to notice an old key.
const SETTLING_TIME: SimDuration = SimDuration::from_secs(120);
const SPEED: f64 = 24.0;

pub(super) struct Operations {
    failure: Failure,
    pictured: SimTime,
    start: World,
    /// The failure itself until the reader acts, and the reader's actions from then on.
    actions: Vec<Intervention>,
    run: Run,
    recording: Recording,
    /// The latest time that the recording covers.
    recorded: SimTime,
}

impl Operations {
    pub(super) fn new(attributes: &Attributes) -> Result<Operations, FigureError> {
        let [failure] = values(attributes, "settings", ["failure"])?;
        let failure = match failure.as_deref() {
            None | Some("storage") => Failure::Storage,
            Some("state-directory") => Failure::StateDirectory,
            Some("key") => Failure::Key,
            Some(_) => {
                return Err(FigureError::new(
                    "settings, failure",
                    &"expected storage, state-directory or key",
                ));
            }
        };
        let usual = FAILS_AT + if failure == Failure::Key { SETTLING_TIME } else { AFTERMATH };
        let pictured = description::pictured(attributes)?.unwrap_or(usual);
        if !(START..=FAILS_AT + AFTERMATH).contains(&pictured) {
            return Err(FigureError::new("t", &"it must be between 1min and 9min"));
        }
        let start = source().and_then(|source| source.loaded_world().ok());
        let mut start = start.ok_or_else(|| FigureError::new("figure", &"its cluster couldn't be built"))?;
        start.stop_checking();
        start.run_until(START, u64::MAX);
        Ok(Operations::starting(start, failure, pictured))
    }

    fn starting(start: World, failure: Failure, pictured: SimTime) -> Operations {
        let actions = toggle(failure, &start, FAILS_AT);
        let (run, recording) = (Run::new(start.clone()), Recording::new(start.clone(), START, &start));
        Operations { failure, pictured, start, actions, run, recording, recorded: START }
    }

    fn until(&self) -> SimTime {
        self.actions.last().map_or(FAILS_AT, |last| last.at.max(FAILS_AT)) + AFTERMATH
    }

    /// Moves to the nearest time that the figure covers, and returns it.
    fn seek(&mut self, at: SimTime) -> SimTime {
        let at = at.clamp(START, self.until());
        if at < self.run.world.now() {
            self.run = Run::new(self.start.clone());
        }
        self.run.advance(at, &self.actions);
        at
    }
}

fn toggle(failure: Failure, world: &World, at: SimTime) -> Vec<Intervention> {
    failure.toggle(world).into_iter().map(|command| Intervention { at, command }).collect()
}

/// The figure covers only minutes, so 00:04 would read as four seconds.
fn clock(at: SimTime) -> String {
    format!("{} min", at.as_micros() / 60_000_000)
}

/// Whatever it says about a check comes from that check's lane.
fn sentence(world: &World, lanes: &Lanes) -> Sentence {
    let say = |headline: &str, detail: &str| Sentence::new(headline.to_owned(), detail.to_owned());
    let passes = |check| {
        let lane = lanes.lanes.iter().find(|lane| lane.check == check);
        lane.and_then(|lane| lane.changes.last()).is_some_and(|last| last.1 == Outcome::Passes)
    };
    let Some(failure) = Failure::leading(world) else {
        return say("The cluster is healthy.", "Each lane repeats one of an operator's checks.");
    };
    let since = failure.since(world).unwrap_or(START);
    match (failure, failure.is_active(world)) {
        (Failure::Storage, true) if passes(Check::Sacct) => {
            say("The storage has stalled.", "How far will that spread?")
        }
        (Failure::Storage, true) => say(
            "Accounting is stuck, but jobs keep starting.",
            &format!("{} started since the stall.", counted(started_since(world, since), "job")),
        ),
        (Failure::Storage, false) => {
            say("The storage is back.", "A short stall delays records without losing them.")
        }
        (Failure::StateDirectory, true) => say(
            "The controller rejects every new job at once.",
            &format!(
                "It can't save them, and has turned away {}.",
                counted(rejected_since(world, since), "job")
            ),
        ),
        (Failure::StateDirectory, false) => say("The controller accepts jobs again.", ""),
        (_, true) if passes(Check::Sinfo) => say(
            "The nodes look healthy, but no job can start.",
            "They can't talk to the controller with the old key.",
        ),
        (_, true) if world.counts().running == 0 => say(
            "The controller gave up on the nodes and requeued their jobs.",
            "Yet sbatch and sacct still pass.",
        ),
        (_, true) => say("Now the nodes look dead, but they're only locked out.", ""),
        (_, false) => say("The keys match again.", "Of these checks, only the test job contacts a node."),
    }
}

impl Interactive for Operations {
    fn frame(&mut self, at: SimTime, size: Size) -> Frame {
        let (at, window) = (self.seek(at), Window { from: START, until: self.until() });
        let world = &self.run.world;
        while self.recording.advance(world) {}
        self.recorded = self.recorded.max(at);
        let lanes = self.recording.lanes(world, metrics::Window { from: START, to: window.until });
        let failure = Failure::leading(world).unwrap_or(self.failure);
        let services = Chain::of(world, failure);

        let mut canvas = size.canvas();
        let room = canvas.bounds;
        let height = room.height * if canvas.is_narrow() { 0.58 } else { 0.48 };
        chain::draw(&mut canvas, Rect { height, ..room }, &services, failure, world);
        canvas.bounds.take_top(height);
        let (area, _) = lanes.draw_with_clock(&mut canvas, &clock);

        let button = |failure: Failure| Action {
            label: failure.labels(failure.is_active(world))[0].to_owned(),
            effect: Effect::Toggle(failure),
        };
        let contrast = match self.failure {
            Failure::Storage => Some(Failure::StateDirectory),
            Failure::StateDirectory => Some(Failure::Storage),
            Failure::Key | Failure::Metrics => None,
        };
        Frame {
            sentence: sentence(world, &lanes),
            shapes: tagged(canvas),
            alt: format!("{} {}", services.description(), lanes.description()),
            clock: clock(at),
            plot: Some(Plot::new(area, window.axis(1), Axis::percent())),
            button: Some(button(self.failure)),
            second_button: contrast.map(button),
            ..Frame::default()
        }
    }

    fn perform(&mut self, at: SimTime, action: &Action) -> bool {
        let Effect::Toggle(failure) = action.effect else { return false };
        let at = self.seek(at);
        self.actions.retain(|action| action.at <= at);
        self.actions.extend(toggle(failure, &self.run.world, at));
        if at < self.recorded {
            (self.recording, self.recorded) = (Recording::new(self.start.clone(), START, &self.start), START);
        }
        true
    }

    fn link(&mut self, at: SimTime) -> Option<String> {
        write_link(&Link::read("v=2&scene=operations").ok()?, at.clamp(START, self.until()), &self.actions)
    }

    fn is_tall(&self) -> bool {
        true
    }

    fn playback(&self) -> Playback {
        Playback {
            from: START,
            until: self.until(),
            pictured: self.pictured,
            speed: SPEED,
            settling_time: SETTLING_TIME,
        }
    }

    fn reset(&mut self) {
        *self = Operations::starting(self.start.clone(), self.failure, self.pictured);
    }
}
