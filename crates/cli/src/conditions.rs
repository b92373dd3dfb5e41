//! From the command line to the hardware, failures and checkpoints that a replay runs under.

use std::path::Path;

use switchyard_experiment::text::counted;
use switchyard_fabric::{Hardware, HardwareError, Profiles};
use switchyard_model::{Fleet, Reliability, ReliabilityError, Repair, Shape, SimDuration, SimTime};
use switchyard_scheduler::Conditions;
use switchyard_workload::{Workload, plain_json};

use crate::failure::Failure;
use crate::options::conditions::ConditionArgs;
use crate::show::Once;
use crate::{fault_trace, open};

/// The hardware of `--hardware`. An existing file wins over a preset's name.
pub(crate) fn hardware(args: &ConditionArgs) -> Result<Option<Hardware>, Failure> {
    let Some(path) = &args.hardware else { return Ok(None) };
    if path.is_file() {
        let hardware = Hardware::from_json(&plain_json(&open::text_of(path)?));
        return hardware.map(Some).map_err(|error| Failure::invalid(path, &error));
    }
    let name = path.to_string_lossy();
    let unknown =
        || format!("{}, or the path of a hardware file", HardwareError::UnknownPreset(name.to_string()));
    Hardware::preset(&name).map(Some).ok_or_else(|| Failure::Question(unknown()))
}

/// The conditions for `workload` on `fleet`, or `None` if no option asks for any.
pub(crate) fn of(
    args: &ConditionArgs,
    hardware: Option<&Hardware>,
    fleet: &Fleet,
    workload: &Workload,
    said: &mut Once,
) -> Result<Option<Conditions>, Failure> {
    if hardware.is_none() && workload.jobs.iter().any(|job| Profiles::default().of(job).is_some()) {
        said.say("The jobs have profiles, which only affect their speed with --hardware.".to_owned());
    }
    if !args.is_given() {
        return Ok(None);
    }
    check_combination(args)?;
    let mut conditions = Conditions::default();
    conditions.hardware = hardware.cloned();
    conditions.profiles = args.profiles.as_deref().map(profiles).transpose()?.unwrap_or_default();
    conditions.reliability = reliability(Reliability::default(), args, fleet, said)?;
    conditions.seed = args.failure_seed.unwrap_or(0);
    conditions.until = args.stop_after.map(|length| SimTime::ZERO + length);
    let has_profiles = || workload.jobs.iter().any(|job| conditions.profiles.of(job).is_some());
    if hardware.is_some() && args.profiles.is_none() && !has_profiles() {
        said.say("No job has a profile, so placement doesn't affect speed. Use --profiles mixed to assign profiles.".to_owned());
    }
    Ok(Some(conditions))
}

/// The repair time to use if `--repair` is left out and the usual default would make no sense.
///
/// On a large cluster some node is always under repair, so a job that needs all of them would never restart. A user who simulates
/// just that one job wants to know what failures cost it, which is what the published ETTR formulas answer.
pub(crate) fn implied_repair(
    args: &ConditionArgs,
    fleet: &Fleet,
    workload: &Workload,
    said: &mut Once,
) -> Option<Repair> {
    let ([job], Some(node)) = (&workload.jobs[..], fleet.nodes().last()) else { return None };
    let (asked, others) = (job.spec.shape.total(), fleet.capacity().minus(&node.capacity));
    let needs_every_node = asked.gpus > others.gpus
        || asked.cpus > others.cpus
        || matches!(job.spec.shape, Shape::Nodes { nodes, .. } if nodes as usize >= fleet.nodes().len());
    (needs_every_node && args.has_failures() && args.repair.is_none() && args.spares.is_none()).then(|| {
        said.say(
            "The job needs every node, so failed nodes are assumed to be replaced immediately (--repair 0). Use --repair typical to wait for repairs."
                .to_owned(),
        );
        Repair::Fixed(SimDuration::ZERO)
    })
}

/// Refuses options that would have no effect.
fn check_combination(args: &ConditionArgs) -> Result<(), Failure> {
    let problem = if args.profiles.is_some() && args.hardware.is_none() {
        "--profiles requires --hardware, as in --hardware dgx-h100"
    } else if args.checkpoint_write.is_some() && args.checkpoint.is_none() {
        "--checkpoint-write requires --checkpoint, the time between checkpoints"
    } else if args.failure_rate.is_some() && args.fault_trace.is_some() {
        "--failure-rate and --fault-trace can't be used together"
    } else if args.lemons.is_some() && args.failure_rate.is_none() {
        "--lemons requires --failure-rate"
    } else if args.repair.is_some() && !args.has_failures() {
        "--repair requires --failure-rate or --fault-trace"
    } else if args.failure_seed.is_some() && !args.has_failures() {
        "--failure-seed requires --failure-rate or --fault-trace"
    } else {
        return Ok(());
    };
    Err(Failure::Question(problem.to_owned()))
}

pub(crate) fn profiles(text: &str) -> Result<Profiles, Failure> {
    let path = Path::new(text);
    if path.is_file() {
        return plain_json(&open::text_of(path)?).parse().map_err(|error| Failure::invalid(path, &error));
    }
    text.parse().map_err(|error| Failure::Question(format!("--profiles: {error}")))
}

/// Overrides these settings with the options that were given.
pub(crate) fn reliability(
    mut reliability: Reliability,
    args: &ConditionArgs,
    fleet: &Fleet,
    said: &mut Once,
) -> Result<Reliability, Failure> {
    let nodes = fleet.nodes().len();
    if args.has_failures() {
        (reliability.failure_rate, reliability.fault_trace) = (args.failure_rate.unwrap_or(0.0), Vec::new());
    }
    reliability.repair = args.repair.unwrap_or(reliability.repair);
    reliability.spares = args.spares.unwrap_or(reliability.spares);
    reliability.checkpoint = args.checkpoint.map_or(reliability.checkpoint, |interval| interval.0);
    reliability.checkpoint_write = args.checkpoint_write.unwrap_or(reliability.checkpoint_write);
    reliability.restart = args.restart.unwrap_or(reliability.restart);
    if let Some(lemons) = args.lemons {
        reliability.lemon_share = lemons.share;
        reliability.lemon_factor = lemons.factor.unwrap_or(reliability.lemon_factor);
    }
    if let Some(path) = &args.fault_trace {
        let faults = fault_trace::read(&open::text_of(path)?, fleet)
            .map_err(|problem| Failure::invalid(path, &problem))?;
        let outside = faults.iter().filter(|fault| fault.node.index() >= nodes).count();
        if outside > 0 {
            said.say(format!(
                "{}: ignoring {} on nodes that don't exist in a cluster of {}. Nodes are numbered from 0.",
                open::name_of(path),
                counted(outside, "fault"),
                counted(nodes, "node")
            ));
        }
        reliability.fault_trace = faults;
    }
    reliability.validate(nodes as u32).map_err(|error| Failure::Question(as_option(&error)))?;
    Ok(reliability)
}

/// The error with the option's name in place of the field's.
fn as_option(error: &ReliabilityError) -> String {
    let option = match error.field {
        "lemon_share" => "the share in --lemons".to_owned(),
        "lemon_factor" => "the factor in --lemons".to_owned(),
        field => format!("--{}", field.trim_end_matches("_secs").replace('_', "-")),
    };
    format!("{option} {}", error.problem)
}
