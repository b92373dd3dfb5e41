//! The four failures of What really breaks, and the commands that start and repair them. They work on any run.

pub mod chain;
mod reaping;

use serde::{Deserialize, Serialize};
use switchyard_model::SimTime;
use switchyard_sim::faults::{Fault, FaultKind, Phase};
use switchyard_sim::operations::reaper::Verdict;
use switchyard_sim::operations::{Daemon, Mode};
use switchyard_sim::{Command, Event, Intervention, Order, World};

pub use self::reaping::Reaping;

/// The name of the rule that the daemons follow by default.
pub const RULE: &str = "Don't act without data";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Failure {
    Storage,
    StateDirectory,
    Key,
    Metrics,
}

/// Something that an operator can check from the terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Check {
    Sinfo,
    Sbatch,
    TestJob,
    Sacct,
    Metrics,
    Reaper,
    HealthyJobs,
}

impl Failure {
    pub const ALL: [Failure; 4] = [Self::Storage, Self::StateDirectory, Self::Key, Self::Metrics];

    const fn fault(self) -> Fault {
        Fault::new(match self {
            Failure::Storage => FaultKind::StorageStall,
            Failure::StateDirectory => FaultKind::StorageReadOnly,
            Failure::Key => FaultKind::StaleKeys,
            Failure::Metrics => FaultKind::TelemetryMissing,
        })
    }

    /// The failure that a command starts or repairs.
    pub fn of(command: &Command) -> Option<(Failure, Phase)> {
        let (fault, phase) = command.fault()?;
        Some((Self::ALL.into_iter().find(|failure| failure.fault() == fault)?, phase))
    }

    pub fn is_active(self, world: &World) -> bool {
        world.visible_faults().has(&self.fault())
    }

    /// The index of the intervention that last started it.
    fn last_start(self, world: &World) -> Option<usize> {
        world.interventions().iter().rposition(|one| Failure::of(&one.command) == Some((self, Phase::Begin)))
    }

    /// When it last started, even if it has been repaired since.
    pub fn since(self, world: &World) -> Option<SimTime> {
        self.last_start(world).map(|index| world.interventions()[index].at)
    }

    /// The newest failure that is still active, or else the last one that was repaired.
    pub fn latest(world: &World) -> Option<Failure> {
        let mut changed =
            world.interventions().iter().rev().filter_map(|one| Some(Failure::of(&one.command)?.0));
        changed.clone().find(|failure| failure.is_active(world)).or_else(|| changed.next())
    }

    /// The active failures, starting with the one that does the most harm.
    pub fn active(world: &World) -> impl Iterator<Item = Failure> {
        [Self::Key, Self::StateDirectory, Self::Metrics, Self::Storage]
            .into_iter()
            .filter(|failure| failure.is_active(world))
    }

    /// The failure to describe: the worst one that is active, or else the last one that was repaired.
    pub fn leading(world: &World) -> Option<Failure> {
        let latest = Self::latest(world)?;
        Some(Self::active(world).next().unwrap_or(latest))
    }

    /// The name, short label and tooltip of the button that starts it, or repairs it if it is active.
    pub const fn labels(self, is_active: bool) -> [&'static str; 3] {
        match (self, is_active) {
            (Failure::Storage, false) => [
                "Stall the storage",
                "Stall storage",
                "Make the accounting database's volume stop responding",
            ],
            (Failure::Storage, true) => {
                ["Repair the storage", "Repair storage", "Make the volume respond again"]
            }
            (Failure::StateDirectory, false) => [
                "Make state read-only",
                "Lock state",
                "Keep the controller from saving new jobs in its state directory",
            ],
            (Failure::StateDirectory, true) => {
                ["Make state writable", "Unlock state", "Let the controller save new jobs again"]
            }
            (Failure::Key, false) => [
                "Rotate the key",
                "Rotate key",
                "Replace the secret key that the controller and the nodes share",
            ],
            (Failure::Key, true) => {
                ["Roll back the key", "Roll back key", "Give the controller its old key again"]
            }
            (Failure::Metrics, false) => [
                "Lose the metrics",
                "Lose metrics",
                "Stop the GPU metrics while a daemon is looking for idle jobs",
            ],
            (Failure::Metrics, true) => [
                "Restore the metrics",
                "Restore metrics",
                "Restart the collector, and resume the nodes that the reaper drained",
            ],
        }
    }

    /// The commands that start the failure, or repair it if it is active.
    ///
    /// Losing the metrics also sets up a careless reaper. Daemons never resume a node, so the repair does that.
    pub fn toggle(self, world: &World) -> Vec<Command> {
        let (operations, starts, mut commands) = (world.operations(), !self.is_active(world), Vec::new());
        if self == Failure::Metrics {
            if !starts {
                commands = resume_drained(world);
            } else if operations.mode(Daemon::Reaper) != Mode::Enforce {
                commands.push(Command::SetDaemon { daemon: Daemon::Reaper, mode: Mode::Enforce });
            }
            if operations.acts_on_absent_evidence() != starts {
                commands.push(Command::ActOnAbsentEvidence(starts));
            }
        }
        commands.extend(self.fault().command(if starts { Phase::Begin } else { Phase::End }));
        commands
    }
}

/// The number of submissions that the controller has refused since then.
pub fn rejected_since(world: &World, since: SimTime) -> u64 {
    let recent = world.events().iter().rev().take_while(|record| record.at >= since);
    recent.filter(|record| matches!(record.event, Event::SubmissionRefused(_))).count() as u64
}

/// The number of jobs that the controller has started since then.
pub fn started_since(world: &World, since: SimTime) -> u64 {
    let jobs = world.cluster_state().jobs().values();
    jobs.filter(|job| !job.placement.0.is_empty() && job.started_at >= since).count() as u64
}

/// The orders that resume the nodes that the reaper drained although their jobs were healthy.
pub(crate) fn resume_drained(world: &World) -> Vec<Command> {
    let (state, drained) = (world.cluster_state(), Reaping::of(world).healthy_jobs(Verdict::Drain));
    let nodes = drained.iter().filter_map(|job| state.job(*job)).flat_map(|job| job.placement.nodes());
    nodes.map(Order::Resume).filter(|order| state.order_error(*order).is_none()).map(Command::Order).collect()
}

/// The current outage of the metrics with the [`RULE`] switched: how many of the world's interventions stay as they are,
/// and the ones that follow them. The first of those is refused if the rule already has that value.
pub fn with_other_rule(world: &World) -> Option<(usize, Vec<Intervention>)> {
    let start = Failure::Metrics.last_start(world).filter(|_| Failure::Metrics.is_active(world))?;
    let (all, at) = (world.interventions(), world.interventions()[start].at);
    let sets_rule = |one: &Intervention| matches!(one.command, Command::ActOnAbsentEvidence(_));
    let kept = start - usize::from(all[..start].last().is_some_and(|last| last.at == at && sets_rule(last)));
    let command = Command::ActOnAbsentEvidence(!world.operations().acts_on_absent_evidence());
    let mut later = vec![Intervention { at, command }];
    later.extend(all[start..].iter().filter(|one| !sets_rule(one)).cloned());
    Some((kept, later))
}
