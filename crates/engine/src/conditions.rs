//! From the command line to the hardware, failures and checkpoints that a replay runs under.

use std::path::Path;

use switchyard_fabric::Profiles;
use switchyard_format::counted;
use switchyard_inputs::{Error, Session, demand as services, fault_trace, open, refuse};
use switchyard_model::{Fleet, Reliability, ReliabilityError, Repair, SimDuration};
use switchyard_scheduler::Conditions;
use switchyard_settings::RunSpec;
use switchyard_workload::Workload;

use crate::what_if::needs_every_node;

/// The conditions for `workload` on `fleet`, or `None` if no setting asks for any.
pub fn of(
    spec: &RunSpec,
    fleet: &Fleet,
    workload: &Workload,
    session: &mut Session,
) -> Result<Option<Conditions>, Error> {
    let has_profiles = || workload.jobs.iter().any(|job| Profiles::default().of(job).is_some());
    if spec.hardware().is_none() && has_profiles() {
        session.say("The jobs have profiles, which only affect their speed with --hardware.".to_owned());
    }
    if !spec.sets_conditions() {
        return Ok(None);
    }
    let mut conditions = Conditions::default();
    spec.apply_to_conditions(&mut conditions);
    services::complete(&mut conditions.services, session)?;
    conditions.reliability = reliability(conditions.reliability, spec, fleet, session)?;
    if spec.hardware().is_some() && spec.profiles.is_none() && !has_profiles() {
        session.say("No job has a profile, so placement doesn't affect speed. Use --profiles mixed to assign profiles.".to_owned());
    }
    Ok(Some(conditions))
}

/// The repair time to use if `--repair` is left out and the usual default would make no sense.
pub fn implied_repair(
    spec: &RunSpec,
    fleet: &Fleet,
    workload: &Workload,
    session: &mut Session,
) -> Option<Repair> {
    let is_open = spec.sets_failures() && spec.repair.is_none() && spec.spares.is_none();
    (is_open && needs_every_node(fleet, workload)).then(|| {
        session.say(
            "The job needs every node, so failed nodes are assumed to be replaced immediately (--repair 0). Use --repair typical to wait for repairs."
                .to_owned(),
        );
        Repair::Fixed(SimDuration::ZERO)
    })
}

/// Overrides these settings with the options that were given.
pub fn reliability(
    mut reliability: Reliability,
    spec: &RunSpec,
    fleet: &Fleet,
    session: &mut Session,
) -> Result<Reliability, Error> {
    let nodes = fleet.nodes().len();
    if spec.failure_rate.is_some() && spec.fault_trace.is_some() {
        return refuse!("--failure-rate and --fault-trace can't be used together");
    }
    spec.apply_to_reliability(&mut reliability);
    if let Some(path) = spec.fault_trace.as_deref().map(Path::new) {
        let faults = fault_trace::read(&session.text_of(path)?, fleet)
            .map_err(|problem| Error::invalid(path, &problem))?;
        let outside = faults.iter().filter(|fault| fault.node.index() >= nodes).count();
        if outside > 0 {
            session.say(format!(
                "{}: ignoring {} on nodes that don't exist in a cluster of {}. Nodes are numbered from 0.",
                open::name_of(path),
                counted(outside, "fault"),
                counted(nodes, "node")
            ));
        }
        reliability.fault_trace = faults;
    }
    reliability.validate(nodes as u32).map_err(|error| Error::Question(as_option(&error)))?;
    Ok(reliability)
}

/// The error with the option's name in place of the field's.
pub fn as_option(error: &ReliabilityError) -> String {
    let option = match error.field {
        "lemon_share" => "the share in --lemons".to_owned(),
        "lemon_factor" => "the factor in --lemons".to_owned(),
        field => format!("--{}", field.trim_end_matches("_secs").replace('_', "-")),
    };
    format!("{option} {}", error.problem)
}
