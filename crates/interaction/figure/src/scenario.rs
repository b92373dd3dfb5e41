//! Turns a description into an ordinary scenario, which the 3D app can open too.

use switchyard_inputs::{Error, Session};
use switchyard_model::{FleetSpec, NodeClass, ReplicaId, Resources, SimTime};
use switchyard_runs::resolve::Parsed;
use switchyard_runs::{ResolvedRun, RunRequest};
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::{FrontEnd, Group, RunSpec, Setting, Source};
use switchyard_sim::{Command, Environment, Intervention, Scenario, Timing, WorkloadSource};

use crate::description::{Description, FigureError, JobLine, Kind};

/// Checks a setting and its value, and returns its key as the settings table spells it.
pub(crate) fn check_setting(key: &str, value: &str) -> Result<String, String> {
    let (setting, item) = Setting::resolve(key).map_err(|_| {
        let keys: Vec<_> =
            Setting::all().filter(|setting| is_supported(setting)).map(|setting| setting.key).collect();
        format!("unknown setting; use one of {}", keys.join(", "))
    })?;
    if !is_supported(setting) {
        return Err("a figure doesn't support this setting".to_owned());
    }
    RunSpec::default().assign(FrontEnd::Replay, key, value)?;
    Ok(if item.is_some() { key } else { setting.key }.to_owned())
}

/// A figure lists its own jobs and reads no files.
fn is_supported(setting: &Setting) -> bool {
    match setting.key {
        "nodes" | "gpus" | "seed" | "limits" => true,
        "preempt" | "stop-after" | "failure-seed" => false,
        _ => {
            setting.source == Source::Text
                && matches!(setting.group, Group::Policy | Group::Failures | Group::Queues)
        }
    }
}

/// The scenario without its events. Its timers suit a run that ends at `until`.
pub(crate) fn build(description: &Description, until: SimTime) -> Result<Scenario, FigureError> {
    let refuse = |problem: String| FigureError::new("settings", &problem);
    let mut spec = RunSpec::default();
    for (key, value) in &description.settings {
        spec.assign(FrontEnd::Replay, key, value).map_err(refuse)?;
    }
    let mut scenario = Scenario::yard(spec.seed.unwrap_or(0));
    scenario.name = "A figure's cluster".into();
    scenario.fleet = Some(fleet(description));
    scenario.workload = WorkloadSource::Jobs(description.jobs.iter().map(JobLine::listed).collect());
    scenario.replicas = description.replicas;

    // The description has already turned these into nodes.
    (spec.nodes, spec.gpus) = (None, None);
    let mut inputs = Parsed { scenario: Some(&scenario), ..Parsed::default() };
    let run = ResolvedRun::new(
        RunRequest { spec, ..RunRequest::default() },
        &Ok,
        &mut inputs,
        &mut Session::default(),
    )
    .map_err(|error| match error {
        Error::Reliability(error) => refuse(error.to_string()),
        Error::Value { problem, .. } => refuse(problem),
        _ => refuse(error.to_string()),
    })?;
    if run.cluster.job_changes != JobChanges::default() {
        return Err(refuse(
            "a figure lists its jobs, so its policy can't change their limits or load".to_owned(),
        ));
    }
    let reliability = &run.cluster.conditions.reliability;
    let failures = reliability.failure_rate * (1.0 + reliability.lemon_share * reliability.lemon_factor);
    if failures / 1_000.0 * f64::from(description.nodes) * until.as_secs_f64() / 86_400.0 > 200.0 {
        return Err(FigureError::new("settings, failure-rate", &"a figure can show at most 200 failures"));
    }
    scenario = run.apply_to(scenario);
    if description.kind == Kind::Raft {
        scenario.timing = slow_motion();
        scenario
            .interventions
            .push(Intervention { at: SimTime::ZERO, command: Command::Campaign(ReplicaId(0)) });
        return Ok(scenario);
    }
    scenario.timing = coarse(until);
    Ok(Scenario { environment: Environment { instant: true, ..Environment::default() }, ..scenario })
}

fn fleet(description: &Description) -> FleetSpec {
    let node = Resources { cpus: 8 * description.gpus, gpus: description.gpus, memory_mib: 0 };
    let mut class = NodeClass::new("n", description.nodes, node);
    class.names = (1..=description.nodes).map(|number| format!("n{number}").into()).collect();
    class.nodes_per_rack = 4;
    FleetSpec::of("figure", vec![class])
}

/// Timing in which messages are slow enough to follow in real time.
fn slow_motion() -> Timing {
    Timing {
        tick_micros: 100_000,
        election_ticks: 30,
        heartbeat_ticks: 10,
        latency_micros: 300_000,
        jitter_micros: 60_000,
        client_retry_micros: 2_000_000,
        suspect_micros: 130_000_000,
        lease_micros: 300_000_000,
        ..Timing::default()
    }
}

/// Heartbeats are most of a run's cost, so a longer figure gets fewer per hour. A slider can then recompute the run at once.
fn coarse(until: SimTime) -> Timing {
    let default = Timing::default();
    let report = (until.as_micros() / 720_000_000).max(5) * 1_000_000;
    Timing {
        tick_micros: report / 4,
        report_micros: report,
        suspect_micros: report * 11 / 5,
        lease_micros: report * 3,
        ..default
    }
}
