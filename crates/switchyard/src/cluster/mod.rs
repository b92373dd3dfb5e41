//! A live cluster with its control plane, which runs step by step.

mod build;
mod tables;

use std::fmt;
use std::sync::Arc;

use serde::Serialize;
use serde_json::Value;
use switchyard_inputs::{Error as SetupError, StopCheck, WarningKind, WarningListener};
use switchyard_model::{SimDuration, SimTime};
use switchyard_runs::portable::Portable;
use switchyard_runs::scenario;
use switchyard_scheduler::custom::with_script_notes;
use switchyard_scheduler::{CustomError, ReplayError};
use switchyard_settings::duration;
use switchyard_sim::{Command, World, node_names};

use crate::Error;
use crate::options::invalid;
use crate::origin::Origin;
use crate::table::text;

/// A simulated cluster with replicas, node agents and a network between them. [`Simulation::cluster`](crate::Simulation::cluster)
/// creates one. A clone continues independently, so it can serve as a baseline.
#[derive(Clone)]
pub struct Cluster {
    pub(crate) world: World,
    /// The run at time zero.
    pub(crate) start: Arc<Portable>,
    /// The time of the scenario's last intervention or expectation.
    planned: SimTime,
    /// When the scenario or the settings say that the run ends.
    pub(crate) until: Option<SimTime>,
    expects_harm: bool,
    should_stop: StopCheck,
    /// The scheduler's error that has been returned already.
    reported: Option<CustomError>,
    /// The warning about that error, which is issued if the cluster runs again.
    failure_warning: Option<String>,
    origin: Origin,
    warn: WarningListener,
    notes: Vec<String>,
    /// The number of trailing notes that are about the script.
    script_notes: usize,
}

/// The main numbers of a [`Cluster`] at one moment.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[non_exhaustive]
pub struct State {
    /// The simulated time, in seconds.
    pub simulated_s: f64,
    /// The policy in force.
    pub policy: String,
    /// The letter of the replica that leads, if any does.
    pub leader: Option<String>,
    /// The jobs that are pending.
    pub pending: u32,
    /// The jobs that are running.
    pub running: u32,
    /// The jobs that have ended, with any outcome.
    pub finished: u32,
    /// How many times a job was requeued.
    pub requeued: u32,
    /// How many starts were backfills.
    pub backfilled: u32,
    /// The mean time pending before a start, over all starts so far.
    pub mean_wait_per_start_s: Option<f64>,
    /// The share of the services' demand that has been served, if there are services.
    pub served_share: Option<f64>,
    /// Whether no job is left that can run.
    pub done: bool,
    /// A sentence for each violation of an invariant.
    pub violations: Vec<String>,
    /// A hash of everything that has happened. It is the same on every platform.
    pub digest: String,
}

impl Cluster {
    /// Runs for a number of seconds, or for a duration such as `"10min"`.
    ///
    /// # Errors
    /// When the duration is invalid, or a custom scheduler fails. The cluster then stops at that moment, and can go on without
    /// the scheduler, with a note and a warning.
    pub fn advance(&mut self, duration: impl Into<Value>) -> Result<(), Error> {
        let text = text(&duration.into());
        let duration = duration::parse(&text).map_err(|problem| invalid("the duration", &text, &problem))?;
        self.run(Some(self.world.now() + duration), None)
    }

    /// Runs until all jobs have ended or nothing makes progress any more, or until the scenario's `until` or `stop_after`.
    ///
    /// # Errors
    /// When a custom scheduler fails.
    pub fn finish(&mut self) -> Result<(), Error> {
        self.run(self.end(), None)?;
        if self.until.is_none() {
            crate::warnings::about_finished(&self.world, &self.warn);
        }
        Ok(())
    }

    /// Runs until the scheduler has made its next pass over the queue. Returns false if the run finished without one.
    ///
    /// # Errors
    /// When a custom scheduler fails.
    pub fn step(&mut self) -> Result<bool, Error> {
        let passes = self.world.passes();
        self.run(self.end(), Some(passes + 1))?;
        // The pass takes effect through other events at the same moment.
        self.run(Some(self.world.now()), None)?;
        Ok(self.world.passes() > passes)
    }

    /// Applies a fault, a repair or a request now. It is written like the `do` of a scenario's intervention, as in
    /// `json!({"crash_node": "n04"})` or `"heal"`.
    ///
    /// # Errors
    /// When the action is unknown or impossible, such as killing a node that is down. Nothing changes in that case.
    pub fn inject(&mut self, action: impl Into<Value>) -> Result<(), Error> {
        let action = action.into().to_string();
        let invalid = |problem: String| Error::setting(format!("invalid action {action}: {problem}"));
        let indexed = node_names::with_indexes(&action, Some(self.world.fleet())).map_err(invalid)?;
        let command: Command = switchyard_json::parse(&indexed).map_err(|error| invalid(error.problem))?;
        self.world.apply(command).map_err(|error| Error::setting(error.to_string()))
    }

    /// The cluster's main metrics at the current time.
    pub fn state(&self) -> State {
        let (world, counts) = (&self.world, self.world.counts());
        let violations = world.violations().iter();
        State {
            simulated_s: world.now().as_secs_f64(),
            policy: world.policy().name.to_string(),
            leader: world.leader().map(|(leader, _)| leader.id().letter().to_string()),
            pending: counts.pending,
            running: counts.running,
            finished: counts.finished,
            requeued: counts.requeued,
            backfilled: counts.backfilled,
            mean_wait_per_start_s: world.mean_wait_per_start().map(SimDuration::as_secs_f64),
            served_share: world.serving().map(|serving| serving.served_share()),
            done: world.is_done(),
            violations: violations
                .map(|one| format!("{}: {}: {}", one.at, one.invariant.violation(), one.seen))
                .collect(),
            digest: world.digest().to_string(),
        }
    }

    /// What was assumed, skipped or ignored when the cluster was built, when a custom scheduler failed, and what a script
    /// printed in the last call in which it printed anything.
    pub fn notes(&self) -> &[String] {
        &self.notes
    }

    fn end(&self) -> Option<SimTime> {
        self.until.map(|until| until.max(self.world.now()))
    }

    /// Runs to `until` or to the end, but no further than the pass with this number.
    fn run(&mut self, until: Option<SimTime>, last_pass: Option<u64>) -> Result<(), Error> {
        if let Some(warning) = self.failure_warning.take().filter(|_| self.world.script_error().is_some()) {
            (self.warn)(WarningKind::SchedulerFailed, &warning);
        }
        let Cluster { world, should_stop, reported, failure_warning, .. } = self;
        let mut watch = |world: &World| match world.script_error() {
            Some(error) if reported.as_ref() != Some(error) => {
                *failure_warning = Some(format!(
                    "The custom scheduler of {} failed at {}, so the cluster continues without it.",
                    world.policy().name,
                    world.now()
                ));
                Err(Some(ReplayError::Custom(reported.insert(error.clone()).clone()).into()))
            }
            _ if should_stop() => Err(Some(SetupError::Interrupted)),
            _ if last_pass.is_some_and(|last| world.passes() >= last) => Err(None),
            _ => Ok(()),
        };
        let (result, notes) = with_script_notes(|| match until {
            Some(until) => scenario::run_until(world, until, &mut watch),
            None => scenario::run_to_end(world, self.planned, self.expects_harm, &mut watch),
        });
        if !notes.is_empty() {
            self.notes.truncate(self.notes.len() - std::mem::replace(&mut self.script_notes, notes.len()));
            self.notes.extend(notes);
        }
        if let Some(warning) = &self.failure_warning {
            self.notes.insert(self.notes.len() - self.script_notes, warning.clone());
        }
        result.err().flatten().map_or(Ok(()), |error| Err(error.into()))
    }
}

impl fmt::Debug for Cluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Cluster").field(&self.state()).finish()
    }
}
