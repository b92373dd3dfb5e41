//! Runs several policies on the same workloads.

use std::sync::Arc;

use switchyard_format::counted;
use switchyard_inputs::options::{InputArgs, ReplicateArgs, SlowdownArgs};
use switchyard_inputs::{Error, Session, refuse};
use switchyard_scheduler::Policy;
use switchyard_settings::{PolicySpec, RunSpec, Unused, Variant};
use switchyard_workload::kubernetes::PodTrace;

use super::Experiment;
use super::trial::Wanted;
use crate::comparison::{Design, named_apart};
use crate::recorded::{Calibration, Check, Waits};
use crate::replay::{has_teams, reservations_caveat};
use crate::replicate::Replicate;
use crate::setting::MachineOptions;
use crate::trial::Trial;
use crate::{notes, policy, unused};

/// One run, by its number.
pub type Task<'a> = &'a (dyn Fn(usize) -> Result<Trial, Error> + Sync);

/// Performs this many runs, and returns their results in order.
pub type Executor<'a> = &'a mut dyn FnMut(usize, Task<'_>) -> Result<Vec<Trial>, Error>;

/// What to compare the policies on.
pub struct Request<'a> {
    pub input: &'a InputArgs,
    pub replicates: &'a ReplicateArgs,
    pub slowdown: &'a SlowdownArgs,
    /// Whether the first workload's runs keep their curves.
    pub curves: bool,
    /// Whether every run keeps its detailed metrics.
    pub metrics: bool,
}

/// The runs of a comparison.
pub struct Runs {
    pub design: Design,
    /// By policy, then by workload.
    pub trials: Vec<Vec<Trial>>,
    /// How they compare with the trace's recorded waits, if it has any.
    pub recorded: Option<Check>,
    pub unused: Vec<Unused>,
}

/// Runs each variant on each workload. The first variant is the baseline.
pub fn run(
    request: &Request<'_>,
    mut machine_options: MachineOptions,
    mut variants: Vec<Variant>,
    execute: Executor<'_>,
    session: &mut Session,
) -> Result<Runs, Error> {
    let Request { input, replicates, slowdown, .. } = *request;
    name_apart(&mut variants)?;
    policy::check_config_is_used(input, variants.iter().map(|variant| &variant.policy))?;
    variants.iter().flat_map(|variant| &variant.notes).for_each(|note| session.say(note.clone()));
    machine_options.use_queues(has_teams(variants.iter().map(|variant| &variant.policy)));
    let experiment = Experiment::prepare(machine_options, input, replicates, slowdown, session)?;
    variants.iter().try_for_each(|variant| experiment.say_about_qos(variant, session))?;
    let runs: Vec<_> = variants.iter().map(|variant| experiment.run_of(&variant.policy)).collect();
    let unused = unused::report(input, experiment.machine_options.priorities, &runs, session);
    let (trials, recorded) = checked_trials(request, &experiment, &variants, execute, session)?;
    say_never_started(&experiment, &variants, &trials, session);
    if let Some(why) = trials.iter().flatten().find_map(|trial| notes::given_up(trial.stopped)) {
        session.say(why);
    }
    let notes = experiment.machine_options.pods.as_ref().map_or(&[][..], |pods| &pods.notes);
    let unreserved =
        variants.iter().filter_map(|variant| reservations_caveat(&variant.policy, &experiment.site));
    let design = Design {
        not_modeled: PodTrace::cautions_among(notes).cloned().chain(unreserved).collect(),
        policies: variants.into_iter().map(|variant| variant.policy).collect(),
        fleet: experiment.fleet,
        trace: experiment.trace,
        replicates: experiment.replicates,
        limits: experiment.machine_options.spec.limits.unwrap_or_default(),
        overrun: input.overrun.name(),
        slowdown: experiment.slowdown,
    };
    Ok(Runs { design, trials, recorded, unused })
}

/// The policies that `names` or the `policy` setting name, followed by their copies with the `script` setting.
pub fn variants(
    names: &[PolicySpec],
    spec: &RunSpec,
    input: &InputArgs,
    machine_options: &MachineOptions,
    session: &Session,
) -> Result<Vec<Variant>, Error> {
    let mut plain = spec.clone();
    let script = plain.script.take();
    let variant =
        |name| policy::build(Some(name), &[&plain], input.form(spec), input, machine_options.conf(), session);
    let variants = names.iter().chain(&spec.policy).map(variant).collect::<Result<_, _>>()?;
    match script {
        Some(script) => with_custom_copies(variants, &|policy| policy.with_script(script.clone())),
        None => Ok(variants),
    }
}

/// The variants, followed by a copy of each one that can run a custom scheduler. `customize` adds that scheduler.
pub fn with_custom_copies(
    mut variants: Vec<Variant>,
    customize: &dyn Fn(Policy) -> Policy,
) -> Result<Vec<Variant>, Error> {
    let mut copies = variants.clone();
    copies.iter_mut().for_each(|copy| copy.policy = customize(copy.policy.clone()));
    let problem = copies.first().and_then(|copy| copy.policy.check().err());
    copies.retain(|copy| copy.policy.check().is_ok());
    if let Some(problem) = problem.filter(|_| copies.is_empty()) {
        return Err(problem.into());
    }
    variants.extend(copies);
    Ok(variants)
}

/// Gives each variant a name of its own, and checks that there are at least two.
fn name_apart(variants: &mut [Variant]) -> Result<(), Error> {
    let names: Vec<_> =
        variants.iter().map(|variant| (variant.policy.clone(), variant.form.limits)).collect();
    for (index, (policy, limits)) in names.iter().enumerate() {
        if names[..index].iter().any(|(other, its)| other.name == policy.name && its == limits) {
            return refuse!("the policy {} is listed twice", policy.name);
        }
    }
    variants.iter_mut().zip(named_apart(&names)).for_each(|(variant, policy)| variant.policy = policy);
    match variants {
        [] => refuse!("a comparison needs at least two policies"),
        [only] => {
            refuse!("a comparison needs at least two policies, but only {} was given", only.policy.name)
        }
        _ => Ok(()),
    }
}

/// The [`trials`], and how they compare with the trace's recorded waits.
fn checked_trials(
    request: &Request<'_>,
    experiment: &Experiment<'_>,
    variants: &[Variant],
    execute: Executor<'_>,
    session: &mut Session,
) -> Result<(Vec<Vec<Trial>>, Option<Check>), Error> {
    let mut run = |replicates: &[Replicate], calibration: &Calibration| {
        trials(request, experiment, variants, replicates, calibration, execute)
    };
    let Some(history) = experiment.history(session) else {
        return Ok((run(&experiment.replicates, &Calibration::default())?, None));
    };
    // Each slice starts on an empty cluster, so only the whole trace can be compared with its record.
    let is_sliced = request.replicates.slices.is_some();
    let checked = if is_sliced { &[Replicate::Whole][..] } else { &experiment.replicates };
    let policies: Vec<_> = variants.iter().map(|variant| &variant.policy).collect();
    let verified = history.verify(
        request.input.calibrate.then(|| history.calibration()),
        &policies,
        &mut |calibration| {
            let mut trials = run(checked, calibration)?;
            let of_variant = |(variant, trials): (&Variant, &mut Vec<Trial>)| Waits {
                policy: Arc::clone(&variant.policy.name),
                jobs: trials.iter_mut().flat_map(|trial| std::mem::take(&mut trial.waits.jobs)).collect(),
            };
            let waits = variants.iter().zip(&mut trials).map(of_variant).collect();
            Ok::<_, Error>((trials, waits))
        },
    )?;
    let trials =
        if is_sliced { run(&experiment.replicates, &verified.calibration)? } else { verified.results };
    Ok((trials, Some(verified.check)))
}

/// All policies on all `replicates`.
fn trials(
    request: &Request<'_>,
    experiment: &Experiment<'_>,
    variants: &[Variant],
    replicates: &[Replicate],
    calibration: &Calibration,
    execute: Executor<'_>,
) -> Result<Vec<Vec<Trial>>, Error> {
    let per_variant = replicates.len();
    let count = variants.len() * per_variant;
    let work = |task: usize| {
        // A report shows the course of the first workload.
        let wanted = Wanted {
            curves: request.curves && task.is_multiple_of(per_variant),
            metrics: request.metrics,
            teams: experiment.machine_options.has_teams(),
            // Repeats would only replace the first one's waits.
            waits: experiment.trace.is_some() && task.is_multiple_of(per_variant),
        };
        let (variant, replicate) = (&variants[task / per_variant], &replicates[task % per_variant]);
        experiment.run_with(calibration, variant, replicate, wanted)
    };
    let mut all = execute(count, &work)?.into_iter();
    Ok(variants.iter().map(|_| all.by_ref().take(per_variant).collect()).collect())
}

/// Figures over different jobs can't be compared, so this has to be known.
fn say_never_started(
    experiment: &Experiment<'_>,
    variants: &[Variant],
    trials: &[Vec<Trial>],
    session: &mut Session,
) {
    for (variant, of_variant) in variants.iter().zip(trials) {
        let count = |trial: &Trial| trial.summary.never_started;
        let all: usize = of_variant.iter().map(count).sum();
        let first = experiment.replicates.iter().zip(of_variant).find(|(_, trial)| count(trial) > 0);
        if let Some((replicate, trial)) = first {
            let name = &variant.policy.name;
            let jobs = counted(all, "job");
            session.say(format!(
                "{name}: {jobs} never started. Jobs that never start are excluded from its metrics. The first one is in {replicate}: {}",
                trial.never.as_deref().unwrap_or_default()
            ));
        }
    }
}
