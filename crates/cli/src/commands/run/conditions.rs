//! Applies the options for hardware, failures and checkpoints to a scenario.

use switchyard_model::{Fleet, Reliability};
use switchyard_sim::Scenario;

use crate::conditions;
use crate::failure::Failure;
use crate::options::conditions::ConditionArgs;
use crate::show::Once;

/// The scenario on the hardware of `--hardware`, with `nodes` nodes or as many as its `fleet` has.
pub(super) fn with_hardware(
    mut scenario: Scenario,
    args: &ConditionArgs,
    nodes: Option<u32>,
    fleet: &Fleet,
) -> Result<Scenario, Failure> {
    let chosen = conditions::hardware(args)?;
    if chosen.is_some() || nodes.is_some() {
        let hardware =
            chosen.or_else(|| scenario.hardware().cloned()).ok_or_else(|| needs_hardware("--nodes"))?;
        let nodes = nodes.unwrap_or(fleet.nodes().len() as u32);
        scenario =
            scenario.with_hardware(hardware, nodes).map_err(|error| Failure::Question(error.to_string()))?;
    }
    match args.profiles.as_deref() {
        Some(_) if scenario.hardware().is_none() => Err(needs_hardware("--profiles")),
        Some(profiles) => Ok(scenario.with_profiles(conditions::profiles(profiles)?)),
        None => Ok(scenario),
    }
}

/// The scenario with the failure and checkpoint settings that the options give, and its own for the rest.
pub(super) fn with_reliability(
    scenario: Scenario,
    args: &ConditionArgs,
    fleet: &Fleet,
) -> Result<Scenario, Failure> {
    let own = scenario.reliability().cloned().unwrap_or_default();
    let reliability = conditions::reliability(own, args, fleet, &mut Once::default())?;
    match unused_option(args, &reliability) {
        Some(problem) => Err(Failure::Question(problem.to_owned())),
        None => Ok(scenario.with_reliability(reliability)),
    }
}

fn needs_hardware(option: &str) -> Failure {
    Failure::Question(format!("{option} requires --hardware, or a scenario with hardware"))
}

fn unused_option(args: &ConditionArgs, reliability: &Reliability) -> Option<&'static str> {
    if args.checkpoint_write.is_some() && reliability.checkpoint.is_none() {
        Some("--checkpoint-write requires --checkpoint, or a scenario with checkpoints")
    } else if args.lemons.is_some() && reliability.failure_rate == 0.0 {
        Some("--lemons requires --failure-rate, or a scenario with a failure rate")
    } else if args.repair.is_some() && !reliability.has_failures() {
        Some("--repair requires --failure-rate or --fault-trace, or a scenario with failures")
    } else {
        None
    }
}
