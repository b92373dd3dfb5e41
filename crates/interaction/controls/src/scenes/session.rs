//! Traits for scenes that keep state, and for the driver that runs them.

use std::any::Any;
use std::fmt::Debug;

use switchyard_actions::intent_error::IntentError;
use switchyard_exercises::job_table::JobTable;
use switchyard_exercises::raft_by_hand::Script;
use switchyard_model::SimTime;
use switchyard_runs::run_source::RunSource;
use switchyard_sim::World;

use crate::page_command::PageCommand;

/// Returns the value of a link's key.
pub type KeyLookup<'f, 'a> = &'f dyn Fn(&str) -> Option<&'a str>;

/// Why a scene can't be opened with a link's keys.
#[derive(Debug)]
pub enum KeyError {
    Value {
        key: &'static str,
        found: String,
        expected: &'static str,
    },
    /// A clause that says what is wrong.
    Other(String),
}

impl From<String> for KeyError {
    fn from(clause: String) -> Self {
        KeyError::Other(clause)
    }
}

/// The state of an open scene, beyond its run. It outlives the runs that it starts.
pub trait SceneSession: Any + Debug + Send + Sync {
    /// The link keys that restore this state. They are a stored format.
    fn keys(&self) -> Vec<(&'static str, String)>;

    /// Gets each command before its owner does.
    fn handle(&mut self, command: &PageCommand, driver: &mut dyn Driver) -> Response;

    /// The run, if it is [`Custom`](super::SceneRun::Custom).
    fn source(&self) -> Option<RunSource> {
        None
    }

    /// What plays in place of the source's own world, if the run is [`Derived`](super::SceneRun::Derived).
    fn worlds(&self, _: &RunSource) -> Option<Result<Worlds, String>> {
        None
    }

    /// Increases whenever the state changes without starting another run, so that the view and the link follow it.
    fn revision(&self) -> u64 {
        0
    }

    /// What plays in place of the run, if that is [`Covered`](super::SceneRun::Covered).
    fn steps(&self) -> Option<&dyn Steps> {
        None
    }

    fn steps_mut(&mut self) -> Option<&mut dyn Steps> {
        None
    }

    /// What Hand out gives to students.
    fn exercise(&self) -> Option<Exercise<'_>> {
        None
    }
}

/// The start of a run.
#[derive(Debug)]
pub struct Worlds {
    pub main: World,
    /// The start of its [`Twin`](switchyard_actions::twin::Twin).
    pub twin: Option<World>,
}

impl From<World> for Worlds {
    fn from(main: World) -> Self {
        Worlds { main, twin: None }
    }
}

/// What a scene did with a command.
#[derive(Debug)]
pub enum Response {
    /// The command means the same as in any other scene.
    Ignored,
    /// The scene carried it out or refused it, and may have a sentence for the visitor.
    Handled(Option<String>),
}

/// The run that a scene is played on.
pub trait Driver {
    fn source(&self) -> &RunSource;
    fn world(&self) -> &World;
    /// The time that is shown, or the one that the run is seeking to.
    fn now(&self) -> SimTime;
    fn pause(&mut self);
    fn go_to(&mut self, at: SimTime);
    /// Replaces the run with a new one, which is paused at `at`.
    fn start(&mut self, source: RunSource, at: SimTime) -> Result<(), IntentError>;
    /// Replaces the run with a changed one, which repeats the visitor's actions up to the time that is shown.
    fn rerun(&mut self, source: RunSource) -> Result<(), IntentError>;
    /// Like `rerun`, with worlds that the session has derived from the source.
    fn rerun_from(&mut self, source: RunSource, worlds: Worlds);
}

/// A timeline that counts steps instead of simulated time. Its errors are sentences for the visitor.
pub trait Steps {
    fn position(&self) -> usize;
    fn seek_to(&mut self, position: usize);
    fn has_selection(&self) -> bool;
    /// Plays the next step. Returns how many seconds it stays at a speed of 1×, or `None` to pause on it.
    fn play_next(&mut self) -> Result<Option<f64>, String>;
    /// Tries a command without changing anything. Returns `None` if the scene would ignore it.
    fn dry_run(&self, command: &PageCommand) -> Option<Result<(), String>>;
}

/// The starting point for one of the boards that a lab can have.
#[derive(Debug)]
pub enum Exercise<'a> {
    Replicas(&'a Script),
    Table(&'a JobTable),
}
