//! `switchyard compare --what-if`: the same jobs and failures, with one thing changed.

use std::sync::Arc;

use switchyard_experiment::replay::has_teams;
use switchyard_experiment::site_files::{fit, give_rights};
use switchyard_experiment::what_if::{Change, Cluster, Jobs, MOST_NODES, Mix, MixKind, Question, Study};
use switchyard_workload::{LoadScale, Recipe, Workload};

use super::CompareArgs;
use crate::exit::Exit;
use crate::experiment::cell::Cell;
use crate::experiment::pool;
use crate::failure::{Failure, refuse};
use crate::options::conditions::Interval;
use crate::options::input::OverrunArg;
use crate::setting::MachineOptions;
use crate::show::progress::Runs;
use crate::show::{self, Once};
use crate::{conditions, site};

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "What if")]
pub(crate) struct WhatIfArgs {
    /// Change one thing, or search for a setting, instead of comparing policies
    ///
    /// QUESTION is nodes=+8, nodes=-4, nodes=72, hardware=PRESET, policy=NAME, backfill=on|off, checkpoint=TIME|off,
    /// failure-rate=RATE, spares=N, reclaim=on|off, quota:TEAM=GPUS or borrow:TEAM=GPUS|any.
    /// checkpoint=best searches for the best interval, and p95-wait=TIME for the fewest nodes
    /// that keep the 95th percentile wait under TIME. --policies sets the baseline policy. Without --seeds, there are 10
    /// runs, or 5 for a trace or more than 256 nodes.
    #[arg(long, value_name = "QUESTION", conflicts_with_all = ["html", "metrics", "slices", "repeats"])]
    pub(crate) what_if: Option<Question>,

    /// Generate jobs to fit the cluster: research, training, distributed or small
    ///
    /// These are the workloads in the web page's New cluster form. Set their load with --load, as in --load 90%gpu.
    #[arg(long, value_name = "NAME", group = "workload", requires = "what_if")]
    #[arg(conflicts_with_all = ["limits", "scale", "slice", "shake", "partitions"])]
    mix: Option<MixKind>,

    /// Number of nodes for the large job in --mix training [default: three quarters of the cluster]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=i64::from(MOST_NODES)))]
    run_nodes: Option<u32>,

    /// Days of compute time for the large job in --mix training [default: 30]
    #[arg(long, value_name = "DAYS", value_parser = clap::value_parser!(u32).range(1..=i64::from(Mix::MOST_DAYS)))]
    run_days: Option<u32>,

    /// Resize the cluster from the input files to N nodes before applying the change
    #[arg(long, value_name = "N", requires = "what_if")]
    resize: Option<u32>,
}

impl WhatIfArgs {
    pub(super) fn check(&self) -> Result<(), Failure> {
        if self.mix != Some(MixKind::Training) && (self.run_nodes.is_some() || self.run_days.is_some()) {
            return refuse!("--run-nodes and --run-days require --mix training");
        }
        Ok(())
    }

    fn mix(&self, load: Option<LoadScale>) -> Result<Option<Mix>, Failure> {
        let Some(usual) = self.mix.map(Mix::new) else { return Ok(None) };
        let loads = f64::from(Mix::LOADS.0)..=f64::from(Mix::LOADS.1);
        let load = match load {
            None => usual.load,
            Some(LoadScale::GpuPercent(percent)) if loads.contains(&percent) && percent.fract() == 0.0 => {
                percent as u32
            }
            Some(_) => {
                return refuse!(
                    "with --mix, --load must be a whole-number percentage of the GPUs, from 10%gpu to 150%gpu"
                );
            }
        };
        Ok(Some(Mix {
            load,
            run_nodes: self.run_nodes,
            run_days: self.run_days.unwrap_or(usual.run_days),
            ..usual
        }))
    }
}

pub(super) fn run(args: &CompareArgs, question: &Question) -> Result<Exit, Failure> {
    let study = study(args, question)?;
    let (threads, mut runs) = (args.replicates.threads(), Runs::new(study.expected_replays(question)));
    let answer = study.answer(question, &mut |count, task| pool::map(threads, count, task, || runs.tick()));
    runs.clear();
    let answer = answer.map_err(|problem| Failure::Question(format!("--what-if {question}: {problem}")))?;
    show::result(&if args.json { show::json(&answer) } else { answer.to_string() })?;
    Ok(Exit::Ok)
}

fn study(args: &CompareArgs, question: &Question) -> Result<Study, Failure> {
    let CompareArgs { input, machine, what_if, .. } = args;
    let [policy] = &args.policies[..] else {
        return refuse!("with --what-if, --policies must name exactly one policy, the baseline");
    };
    if input.overrun != OverrunArg::Kill {
        return refuse!(
            "--what-if always kills jobs at their time limit, so it can't be combined with --overrun"
        );
    }
    let (mut said, mut options) = (Once::default(), MachineOptions::read(machine)?);
    let mix = what_if.mix(input.change.load)?;
    if mix.is_some() && options.nodes() == 0 {
        return refuse!("--mix needs a cluster, such as --hardware dgx-h100 --nodes 64 or --slurm-conf FILE");
    }
    let mut cell = Cell::written(policy.trim(), input.form(), options.conf())?;
    cell.change(&args.changes)?;
    cell.notes.iter().for_each(|note| said.say(note.clone()));
    let asked = if let Question::Change(Change::Policy(policy)) = question { Some(&**policy) } else { None };
    // As on the page, teams also name the accounts of generated jobs, so they apply under any policy.
    let uses_queues = machine.queues.is_given() || has_teams(asked.into_iter().chain([&cell.policy]));
    options.read_queues(machine, uses_queues)?;
    let loaded = options.load(input, &mut said)?;
    let (Some(spec), fleet) = options.fleet(&loaded, &mut said)? else {
        return refuse!(
            "--what-if needs a job trace, not pods; for generated jobs on these nodes, use --fleet with --mix"
        );
    };

    // The question may turn failures or checkpoints on, so their times are allowed without them.
    let mut given = machine.conditions.clone();
    given.checkpoint.get_or_insert(Interval(None));
    given.failure_rate = given.failure_rate.or(given.fault_trace.is_none().then_some(0.0));
    let spares = given.spares.take();
    let mut conditions =
        conditions::of(&given, options.hardware.as_ref(), &fleet, &loaded, &mut said)?.unwrap_or_default();
    conditions.queues = Arc::clone(&options.queues);
    let site = site::of(machine, options.conf(), &fleet, &mut said)?;
    let mut cluster = Cluster { fleet: spec, site, policy: cell.policy.clone(), conditions };
    if let Some(nodes) = what_if.resize {
        cluster = cluster
            .resized(nodes)
            .map_err(|problem| Failure::Question(format!("--resize {nodes}: {problem}")))?;
    }
    // The spares are among the nodes after resizing.
    cluster.conditions.reliability.spares = spares.unwrap_or(0);
    cluster
        .conditions
        .reliability
        .validate(cluster.nodes())
        .map_err(|error| Failure::Question(format!("--{error}")))?;

    let first = input.generate.map_or(0, |recipe| recipe.seed);
    let usual = Study::usual_seeds(first, cluster.nodes(), !input.trace.is_empty());
    let seeds = args.replicates.seeds.as_ref().map_or(usual, |seeds| seeds.0.clone());
    let fleet = cluster.fleet.build()?;
    let mut fitted = |workload: Workload| -> Result<_, Failure> {
        let fitted = fit(workload, &cell.form, options.conf(), &fleet, &cluster.site, cell.policy.clone())?;
        fitted.notes.into_iter().for_each(|note| said.say(note));
        if cell.rights {
            give_rights(&mut cluster.site, &fitted.workload.jobs, &fitted.policy);
        }
        cluster.policy = fitted.policy;
        Ok(Arc::new(fitted.workload))
    };
    let jobs = match (mix, input.generate) {
        (Some(mix), _) => Jobs::Mix(mix),
        (None, None) => Jobs::Trace(fitted(loaded)?),
        (None, Some(recipe)) => {
            let of_seed = |&seed| fitted(options.generate(input, &Recipe { seed, ..recipe })?);
            Jobs::PerSeed(seeds.iter().map(of_seed).collect::<Result<_, _>>()?)
        }
    };
    Ok(Study { cluster, jobs, seeds })
}
