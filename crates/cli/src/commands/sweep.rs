//! `switchyard sweep`: all combinations of parameters on many workloads, one row for each run.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use switchyard_engine::compare::Experiment;
use switchyard_engine::runner::{Arm, Footing, Wanted};
use switchyard_engine::what_if::check_speedup;
use switchyard_format::counted;
use switchyard_inputs::options::{InputArgs, ReplicateArgs, SlowdownArgs};
use switchyard_inputs::site_files::weighs_qos;
use switchyard_inputs::values::file_named;
use switchyard_inputs::{Session, pool};
use switchyard_model::DemandCurve;
use switchyard_runs::replay::{caveat, has_teams, reservations_caveat};
use switchyard_runs::resolve::Files;
use switchyard_runs::{ResolvedRun, RunRequest, unused};
use switchyard_settings::Variant;

use crate::exit::Exit;
use crate::failure::Failure;
use crate::options::settings::SettingArgs;
use crate::output::{Kind, Output};
use crate::show;
use crate::sweep::axis::Axis;
use crate::sweep::fill::Table;
use crate::sweep::plan::Plan;
use crate::sweep::points::Points;
use crate::sweep::shard::Shard;
use crate::sweep::submit;

const OTHER_DEMAND: &str = "the built-in day peaks at a service's max, so varying max would also vary its demand; give the \
    service a peak, as in peak=20";
const LOOPS: &str = "In some runs, jobs evicted each other in a loop; see the eviction_loops column. Use replay to see which jobs.";

/// Results go to standard output or to --output, everything else to standard error.
#[derive(Debug, clap::Args)]
// The workload can also come from `--vary mix=...`.
#[command(mut_group("workload", |group| group.required(false)))]
pub(crate) struct SweepArgs {
    #[command(flatten)]
    pub(crate) input: InputArgs,

    /// Setting to vary; repeat to try every combination
    ///
    /// VALUES is a list (1440,2880), an inclusive range (60..600:60), or a mix of both. KEY is the name of any setting
    /// without its dashes, such as nodes, policy, load or checkpoint. It can also be quota:TEAM, borrow:TEAM, or any
    /// parameter that --param accepts.
    #[arg(long, value_name = "KEY=VALUES", value_parser = Axis::parse, help_heading = "Experiment")]
    pub(crate) vary: Vec<Axis>,

    #[command(flatten)]
    pub(crate) replicates: ReplicateArgs,

    /// Write to this file; rerun to resume an interrupted sweep
    #[arg(short, long, value_name = "FILE.csv", help_heading = crate::help::OUTPUT)]
    pub(crate) output: Option<PathBuf>,

    /// Add a column for every metric from `replay --metrics`
    #[arg(long, help_heading = crate::help::OUTPUT)]
    pub(crate) metrics: bool,

    #[command(flatten)]
    pub(crate) spread: SpreadArgs,

    #[command(flatten)]
    pub(crate) settings: SettingArgs,

    #[command(flatten)]
    pub(crate) slowdown: SlowdownArgs,
}

impl SweepArgs {
    /// Files that `--vary` names.
    pub(crate) fn varied_files(&self) -> impl Iterator<Item = &Path> {
        self.vary.iter().flat_map(|axis| {
            axis.values.iter().filter_map(|value| file_named(axis.setting, value, &crate::session::new()))
        })
    }
}

/// More than one machine.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Distributed runs")]
pub(crate) struct SpreadArgs {
    /// Run only shard I of N, counting from 1; combine the results with `switchyard merge`
    #[arg(long, value_name = "I/N", conflicts_with = "submit")]
    pub(crate) shard: Option<Shard>,

    /// Print a Slurm script or Kubernetes manifest that runs the sweep, instead of running it
    #[arg(long, value_enum, value_name = "TARGET")]
    pub(crate) submit: Option<Submit>,

    /// Number of shards [default: one per run, up to 16]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=100_000), requires = "submit")]
    pub(crate) shards: Option<u32>,

    /// Container image that includes switchyard and a shell [default: switchyard:VERSION]
    #[arg(long, value_name = "IMAGE", requires = "submit")]
    pub(crate) image: Option<String>,

    /// PersistentVolumeClaim that holds the input files and receives the results
    ///
    /// Without a claim, the results are written to the pod logs.
    #[arg(long, value_name = "NAME", requires = "submit")]
    pub(crate) claim: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Submit {
    /// A job array script for sbatch
    Slurm,
    /// A manifest for an Indexed Job (batch/v1)
    #[value(alias = "kubernetes")]
    K8s,
}

pub(crate) fn run(args: &SweepArgs) -> Result<Exit, Failure> {
    // With --submit, the script merges its shards into the file.
    let kind = if args.spread.submit.is_some() { Kind::Sweep } else { Kind::ResumedSweep };
    let output = Output::or_stdout(args.output.as_deref(), kind)?;
    if args.spread.submit.is_some() {
        submit::check(args)?;
    }
    let mut session = crate::session::new();
    let mut files = Files::open(&args.input, &mut session)?;
    let Points { points, machines } = Points::of(args, &files, &mut session)?;
    let policies = || points.iter().map(|point| &point.variant.policy);
    switchyard_runs::resolve::check_config_is_used(&args.input, policies())?;
    if let Some(note) = policies().find_map(caveat) {
        session.say(note);
    }
    session.expect_schedulers(policies().any(switchyard_scheduler::Policy::reads_columns));
    let experiments = experiments(args, machines, has_teams(policies()), &mut files, &mut session)?;
    for point in &points {
        if let Some(note) =
            reservations_caveat(&point.variant.policy, &experiments[point.machines].run.cluster.site)
        {
            session.say(note);
        }
    }
    let mut footing = Footing::default();
    if let Some(first) =
        points.first().filter(|first| args.input.calibrates(&experiments[first.machines].run.request.spec))
    {
        let mut variant = first.variant.clone();
        variant.job_changes.load = None;
        footing =
            experiments[first.machines].footing(&[variant], &policies().collect::<Vec<_>>(), &mut session)?;
        if let Some(check) = footing.check() {
            session.say(check.warning().unwrap_or_else(|| check.headline()));
            session.say_all(check.calibration_note());
        }
    }
    let runs: Vec<_> =
        points.iter().map(|point| (&experiments[point.machines].run, &point.variant.policy)).collect();
    unused::report(&runs, &mut session)?;
    for [(one, _), (other, _)] in runs.array_windows() {
        let (one, other) = (&one.cluster, &other.cluster);
        if let Some((old, new)) = one.conditions.hardware.as_ref().zip(other.conditions.hardware.as_ref()) {
            check_speedup(old, new, one.has_measured_speedup(other))?;
        }
    }
    if runs.array_windows().any(|[(one, _), (other, _)]| has_other_demand(one, other)) {
        return Err(Failure::Question(OTHER_DEMAND.to_owned()));
    }
    let plan = Plan::new(&experiments, &args.vary, &points, args.metrics, footing);
    if let Some(submit) = args.spread.submit {
        show::result(&submit::page(args, submit, &plan))?;
        return Ok(Exit::Ok);
    }
    // Points that use priorities all produce the same notes, so one is enough.
    let weighs = points.iter().find(|point| weighs_qos(&point.variant.policy));
    for point in points.iter().filter(|point| point.variant.grants_preemption).chain(weighs) {
        let experiment = experiments.get(point.machines);
        experiment.map_or(Ok(()), |experiment| experiment.say_about_qos(&point.variant, &mut session))?;
    }
    fill(args, &plan, output.as_ref())?;
    Ok(Exit::Ok)
}

/// One experiment per cluster configuration, all with the same workloads.
fn experiments(
    args: &SweepArgs,
    machines: Vec<(RunRequest, Variant)>,
    uses_queues: bool,
    files: &mut Files,
    session: &mut Session,
) -> Result<Vec<Experiment>, Failure> {
    let mut all = Vec::with_capacity(machines.len());
    for (request, variant) in machines {
        let run = ResolvedRun::with_policy(request, variant, uses_queues, files, session)?;
        all.push(Experiment::new(run, all.first(), session)?);
    }
    let follows = args.input.generate.filter(|recipe| recipe.generator.usual_procs().is_some());
    let sizes: BTreeSet<u32> = all.iter().map(|experiment| experiment.run.fleet.capacity().cpus).collect();
    if let Some(recipe) = follows.filter(|_| sizes.len() > 1) {
        session.say(format!(
            "{} sizes its jobs for each cluster, so the jobs differ between runs. To use the same jobs everywhere, save them with `switchyard generate` and sweep that file.",
            recipe.generator
        ));
    }
    if sizes.len() > 1 && all.iter().any(|experiment| experiment.run.request.spec.mix.is_some()) {
        session.say(
            "A mix is generated for each cluster, so the jobs differ between runs. To keep the same jobs, use `switchyard compare --what-if`."
                .to_owned(),
        );
    }
    Ok(all)
}

const SCRIPT_NOTES: &str =
    "Your script has output or warnings, which a sweep doesn't show. Use replay to see them.";

fn fill(args: &SweepArgs, plan: &Plan<'_>, output: Option<&Output>) -> Result<(), Failure> {
    let work = |run: usize| {
        let Some((point, experiment, replicate)) = plan.run(run) else {
            return Ok((String::new(), (None, None, Vec::new())));
        };
        let wanted = Wanted { metrics: args.metrics, teams: experiment.run.has_teams, ..Wanted::default() };
        let (variant, workloads) = (&point.variant, std::slice::from_ref(replicate));
        let mut trial =
            Arm::Policy { experiment, variant, workloads, footing: &plan.footing }.trial(0, wanted)?;
        trial.drop_partial_times();
        let (row, given_up) = (
            plan.row(run, &trial),
            switchyard_engine::notes::one_given_up(trial.stopped).map(|why| (run, why)),
        );
        let notes = &trial.queue_notes;
        let looping = notes.loops().map(|_| LOOPS.to_owned());
        let notes = [notes.not_modeled(), notes.translation(&point.variant.policy.name), looping];
        let mut notes: Vec<String> = notes.into_iter().flatten().collect();
        notes.extend((!trial.script_notes.is_empty()).then(|| SCRIPT_NOTES.to_owned()));
        Ok((row, (trial.never.map(|first| (run, trial.summary.never_started, first)), given_up, notes)))
    };
    let (shard, threads) = (args.spread.shard, pool::threads(args.replicates.jobs));
    let table =
        Table { header: plan.header(), experiment: &plan.digest, runs: plan.runs(), shard, output, threads };
    let (mut refused, mut given_up, mut notes) = (None, Vec::new(), BTreeSet::new());
    // Report the never-started job of the lowest-numbered run, regardless of which run finishes first.
    let text = table.fill(work, |(never, why, more)| {
        notes.extend(more);
        refused = refused.take().into_iter().chain(never).min();
        given_up.extend(why);
    })?;
    if output.is_none() {
        show::result(text.trim_end_matches('\n'))?;
    }
    notes.iter().for_each(|note| show::say(note));
    if let Some((run, why)) = given_up.iter().min() {
        let runs = counted(given_up.len(), "run");
        show::say(&format!("{runs} stopped early; see the stopped column. Run {run}: {why}"));
    }
    if let Some((run, jobs, first)) = refused {
        show::say(&format!(
            "The never_started column counts the jobs that never started. If the cluster or the policy refused any, that row's wait and completion columns are empty. Run {run} has {jobs}, including {first}"
        ));
    }
    Ok(())
}

/// Whether a service's demand differs between two runs only because its maximum does.
fn has_other_demand(one: &ResolvedRun, other: &ResolvedRun) -> bool {
    let mut pairs = one.cluster.conditions.services.iter().zip(&other.cluster.conditions.services);
    pairs.any(|(one, other)| one.max != other.max && one.demand == DemandCurve::Day && one.peak.is_none())
}
