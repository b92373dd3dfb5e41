//! The daemons' modes and test faults, for the cluster's settings, and their costs and findings, for the Metrics tab.

use switchyard_actions::baseline::{BaselineView, Row, tally_hours_row, tally_row, tally_rows};
use switchyard_actions::daemons::{daemon_name, sentence};
use switchyard_actions::words::{capitalised, clock};
use switchyard_model::{JobId, Price, SimDuration};
use switchyard_sim::operations::{Daemon, Fault, FaultKind, Mode, Tally};
use switchyard_sim::{Agent, Command, Event, Order, RunningPart, World};

const FINDINGS_SHOWN: usize = 3;
const IDLE_LIMIT: SimDuration = SimDuration::from_secs(12 * 3_600);

#[derive(Clone, Debug, PartialEq)]
pub struct DaemonSettings {
    /// Each daemon with its name, description and mode.
    pub daemons: [(Daemon, &'static str, &'static str, Mode); 3],
    pub acts_on_absent_evidence: bool,
    /// Labels and commands for injecting or clearing test faults. They are only listed while the settings are open.
    pub trials: Vec<(String, Vec<Command>)>,
}

impl DaemonSettings {
    pub const ABOUT_RULE: &str = "When this is off, the daemons treat a missing reading as a bad one.";

    pub fn of(world: &World) -> Self {
        let operations = world.operations();
        DaemonSettings {
            daemons: Daemon::ALL
                .map(|daemon| (daemon, daemon_name(daemon), about(daemon), operations.mode(daemon))),
            acts_on_absent_evidence: operations.acts_on_absent_evidence(),
            trials: Vec::new(),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DaemonReport {
    pub figures: Vec<Row>,
    /// The baseline's label, if its metrics are available.
    pub other: Option<String>,
    /// Recent findings, newest first.
    pub findings: Vec<String>,
}

const fn about(daemon: Daemon) -> &'static str {
    match daemon {
        Daemon::Reaper => {
            "Finds jobs that hold GPUs without using them. It alerts after about 30 min, drains their nodes after 1 h, and cancels idle jobs after 4 h."
        }
        Daemon::Validator => {
            "Checks a job's GPUs when the job ends, and drains the node if one is unhealthy."
        }
        Daemon::Ports => {
            "Attributes a fabric port's errors to a job if no other job is using the port. In enforce mode, it drains nodes with a bad port."
        }
    }
}

/// Failures come first: a broken GPU that kills every job also empties the queue, which makes wait times look good.
fn figures(shown: &Tally, other: Option<&Tally>, price: Option<Price>) -> Vec<Row> {
    let failed = tally_row(
        "Failed jobs",
        "Jobs that exited with an error, or lost a node and were not requeued.",
        |tally| tally.failed_jobs,
        shown,
        other,
    );
    let lost = tally_hours_row(
        "GPU-hours lost",
        "GPU time used by attempts that failed, were interrupted or were canceled.",
        |tally| tally.lost,
        (shown, other),
        price,
    );
    [failed, lost].into_iter().chain(tally_rows(shown, other, price)).collect()
}

impl DaemonReport {
    /// `None` if there has been nothing to count, and while faults are hidden, because the numbers would reveal them.
    pub fn of(world: &World, baseline: Option<&BaselineView>) -> Option<Self> {
        let operations = world.operations();
        let is_unused = Daemon::ALL.into_iter().all(|daemon| operations.mode(daemon) == Mode::Off);
        if world.has_hidden_faults() || is_unused && !world.visible_faults().has_any_begun() {
            return None;
        }
        let other = baseline.map(|baseline| &baseline.courses()[1].tally);
        let found = world.events().iter().rev().filter_map(|record| match &record.event {
            Event::Found(finding) => Some(format!("{}  {}", clock(record.at), sentence(world, finding))),
            _ => None,
        });
        Some(DaemonReport {
            figures: figures(operations.tally(), other, world.price()),
            other: baseline.map(|baseline| baseline.label.clone()),
            findings: found.take(FINDINGS_SHOWN).collect(),
        })
    }
}

/// Faults to inject into the job whose time limit expires last, among jobs that don't share their nodes.
pub fn trials(world: &World) -> Vec<(String, Vec<Command>)> {
    if world.has_hidden_faults() {
        return Vec::new();
    }
    let lone = |agent: &Agent| {
        agent.running().next().filter(|part| !part.share.gpus.is_empty() && agent.running().count() == 1)
    };
    let ends = |job: JobId| world.cluster_state().job(job).map(|job| job.started_at + job.spec.limit);
    let victim = world.agents().iter().filter_map(lone).max_by_key(|part| ends(part.job));
    let kinds = [FaultKind::JobIdle, FaultKind::GpuEcc, FaultKind::PortErrors, FaultKind::TelemetryMissing];
    let trial = |kind: FaultKind| {
        let name = capitalised(kind.entry().name);
        if let Some(fault) = world
            .visible_faults()
            .active()
            .iter()
            .map(|outage| &outage.fault)
            .find(|fault| fault.kind == kind)
        {
            return Some((format!("Repair {}", kind.entry().name), vec![Command::Repair(fault.clone())]));
        }
        if kind == FaultKind::TelemetryMissing {
            return Some((name, vec![Command::Inject(Fault::new(kind))]));
        }
        let RunningPart { job, share, .. } = victim?;
        let inject = Command::Inject(Fault::on(kind, share.node, share.gpus.slots().next()?, job, ""));
        // Extend the time limit, since most limits expire before the reaper's last stage.
        let longer = Order::SetLimit { job, limit: IDLE_LIMIT };
        Some(match kind == FaultKind::JobIdle && world.cluster_state().job(job)?.spec.limit < IDLE_LIMIT {
            true => (format!("{name} (12 h limit)"), vec![Command::Order(longer), inject]),
            false => (name, vec![inject]),
        })
    };
    kinds.into_iter().filter_map(trial).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_actions::testing::{job, pass, world};
    use switchyard_model::NodeId;

    use super::*;

    #[test]
    fn the_validator_shows_fewer_failed_jobs_than_a_broken_gpu_left_in_service() {
        let tally_with = |mode| {
            let mut world = world(2, (1..=8).map(|id| job(id, "a", id, 600, 1)).collect(), 60);
            world.apply(Command::SetDaemon { daemon: Daemon::Validator, mode }).unwrap();
            world.apply(Command::Inject(Fault::on(FaultKind::GpuEcc, NodeId(0), 0, JobId(1), ""))).unwrap();
            pass(&mut world, 6_000);
            let shown = &DaemonReport::of(&world, None).unwrap().figures[0];
            assert_eq!(shown.shown, world.ledger().jobs.failed.to_string());
            world.operations().tally().clone()
        };
        let rows = figures(&tally_with(Mode::Enforce), Some(&tally_with(Mode::Observe)), None);
        assert_eq!([&*rows[0].name, &rows[0].shown, &rows[0].other], ["Failed jobs", "1", "7"]);
    }
}
