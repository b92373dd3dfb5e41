//! `switchyard compare --what-if`: the same jobs and failures, with one thing changed.

use std::sync::Arc;

use serde::Serialize;
use switchyard_engine::comparison::Comparison;
use switchyard_engine::experiment::replicate;
use switchyard_engine::replay::has_teams;
use switchyard_engine::setting::MachineOptions;
use switchyard_engine::what_if::{Answer, Change, Cluster, Jobs, Question, Recorded, Study};
use switchyard_engine::{conditions, policy, site, unused};
use switchyard_inputs::Session;
use switchyard_inputs::options::OverrunArg;
use switchyard_inputs::site_files::{fit, give_rights, policy_of, shift_downtime};
use switchyard_inputs::values::parse_value;
use switchyard_report::report;
use switchyard_scheduler::Policy;
use switchyard_settings::{Group, RunSpec, Setting, Unused};
use switchyard_workload::{Recipe, Workload};

use super::{CompareArgs, what_if_report};
use crate::exit::Exit;
use crate::failure::{Failure, refuse};
use crate::show::progress::Runs;
use crate::show::{compare_json, compare_table};
use crate::{output, pool, show};

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "What if")]
pub(crate) struct WhatIfArgs {
    /// Change one setting, or search for a value, instead of comparing policies
    ///
    /// QUESTION is KEY=VALUE for any setting, such as hardware=dgx-b200, policy=easy+order=shortest, load=1.3,
    /// checkpoint=1h or quota:TEAM=16. nodes=+8 and nodes=-4 add or remove nodes. checkpoint=best searches for the best
    /// interval, and p95-wait=TIME for the fewest nodes that keep the 95th percentile wait under TIME. With --service, split=fixed
    /// compares sharing with a fixed split, and early=best searches for the latest scale-up that serves 99.9% of demand. --policies sets the
    /// baseline policy. Without --seeds, there are 10 runs, or 5 for a trace or more than 256 nodes.
    #[arg(long, value_name = "QUESTION", conflicts_with = "repeats")]
    pub(crate) what_if: Option<String>,

    /// Resize the cluster from the input files to N nodes before applying the change
    #[arg(long, value_name = "N", requires = "what_if")]
    resize: Option<u32>,
}

#[derive(Serialize)]
struct Json<'a, C> {
    #[serde(flatten)]
    answer: &'a Answer,
    #[serde(skip_serializing_if = "Option::is_none")]
    recorded: Option<serde_json::Value>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    unused_settings: &'a [Unused],
    /// With `--metrics`: what a comparison of policies prints.
    #[serde(skip_serializing_if = "Option::is_none")]
    comparison: Option<C>,
}

pub(super) fn run(args: &CompareArgs, spec: &RunSpec, text: &str) -> Result<Exit, Failure> {
    let question = parse_question(text)?;
    let mut session = crate::session::new();
    let mut options = MachineOptions::read(&args.input, spec, &mut session)?;
    let (study, trace) = study(args, &mut options, &question)?;
    let mut unused_settings = study.cluster.unused(spec, &question, args.input.origin(spec));
    let changed =
        if let Question::Change(change) = &question { study.cluster.changed(change).ok() } else { None };
    unused_settings
        .extend(options.priorities.unused(changed.iter().chain([&study.cluster]).map(|side| &side.policy)));
    unused::say(&unused_settings, &mut session);

    let threads = pool::threads(args.replicates.jobs);
    let mut runs = Runs::new(study.expected_replays(&question));
    let answer = study.answer(&question, &mut |count, task| pool::map(threads, count, task, || runs.tick()));
    runs.clear();
    let mut answer = answer.map_err(|problem| Failure::Question(format!("--what-if {text}: {problem}")))?;

    let wants_report = args.metrics || args.html.is_some();
    let compared = match study.sides(&question, &answer).filter(|_| wants_report) {
        Some(sides) => {
            let labeled = [0, 1].map(|side| (&sides[side], &answer.labels[side]));
            let design =
                what_if_report::design(args, &study, labeled, trace, spec.limits.unwrap_or_default())?;
            Some((what_if_report::trials(args, &study, &sides, &design)?, design))
        }
        None if args.metrics => {
            show::say("The search found no value, so there is no comparison for --metrics.");
            None
        }
        None => None,
    };
    let comparison = compared.as_ref().map(|(trials, design)| Comparison::new(design, trials));
    if let Some(path) = &args.html {
        output::replace(path, report::what_if_page(&answer, comparison.as_ref(), &crate::command_line()))?;
    }
    let comparison = comparison.as_ref().filter(|_| args.metrics);
    show::result(&if args.json {
        let comparison = comparison.map(|comparison| compare_json::object(comparison, &[]));
        let recorded = answer.check.take().map(|check| check.json());
        show::json(&Json { answer: &answer, recorded, unused_settings: &unused_settings, comparison })
    } else {
        let table = comparison.map(|comparison| format!("\n{}", compare_table::page(comparison)));
        let recorded = answer.check.as_ref().map(|check| format!("\n{}\n", show::recorded::section(check)));
        format!("{answer}{}{}", recorded.unwrap_or_default(), table.unwrap_or_default())
    })?;
    Ok(Exit::Ok)
}

fn parse_question(text: &str) -> Result<Question, Failure> {
    let (key, value) = Question::split(text);
    let parse = |value: &str| format!("{key}={value}").parse();
    let question =
        parse_value(Setting::named(key), value, parse, &format!("--what-if {key}"), &crate::session::new())?;
    if let Question::Change(change) = &question {
        change.spec().load_warning().iter().for_each(|warning| show::say(warning));
    }
    Ok(question)
}

/// The study, and the whole trace if its jobs come from one.
fn study(
    args: &CompareArgs,
    options: &mut MachineOptions,
    question: &Question,
) -> Result<(Study, Option<Arc<Workload>>), Failure> {
    let input = &args.input;
    let spec = options.spec.clone();
    let [name] = args.policies.iter().chain(&spec.policy).collect::<Vec<_>>()[..] else {
        return refuse!("with --what-if, --policies must name exactly one policy, the baseline");
    };
    if input.overrun != OverrunArg::Kill {
        return refuse!(
            "--what-if always kills jobs at their time limit, so it can't be combined with --overrun"
        );
    }
    let mut session = crate::session::new();
    let mut variant =
        policy::build(Some(name), &[&spec], input.form(&spec), input, options.conf(), &session)?;
    variant.notes.iter().cloned().chain(spec.load_warning()).for_each(|note| session.say(note));
    let asked = match question {
        Question::Change(Change::Policy(policy)) => Policy::named(&policy.base).ok(),
        _ => None,
    };
    options.use_queues(spec.has_any(Group::Queues) || has_teams(asked.iter().chain([&variant.policy])));
    let loaded = options.load(input, &mut session)?;
    let mut cluster = baseline(args, options, &loaded, variant.policy.clone(), &mut session)?;

    let default_seeds = match args.replicates.slices {
        // As in a comparison of policies, a slice's number seeds its failures.
        Some(_) if args.replicates.seeds.is_some() => {
            return refuse!("--slices and --seeds can't be used together");
        }
        Some(slices) => (1..=slices).map(|slice| input.seed(&spec).wrapping_add(slice.into())).collect(),
        None => Study::usual_seeds(input.seed(&spec), cluster.nodes(), !input.trace.is_empty()),
    };
    let seeds = args.replicates.seeds.as_ref().map_or(default_seeds, |seeds| seeds.0.clone());
    let fleet = cluster.fleet.build()?;
    if args.what_if.resize.is_some() {
        // The size is the user's now, and no longer a guess.
        options.fleet_spec = Some(cluster.fleet.clone());
    }
    let mut recorded = None;
    if let Some(history) = options.history(input, Some(&loaded), &fleet, &cluster.site, &mut session) {
        let fit_whole = |_| {
            fit(loaded.clone(), &variant.form, options.conf(), &fleet, &cluster.site, variant.policy.clone())
        };
        recorded = Some(Arc::new(Recorded {
            calibration: input.calibrate.then(|| history.calibration().clone()),
            history,
            unsliced: args
                .replicates
                .slices
                .map(fit_whole)
                .transpose()?
                .map(|whole| Arc::new(whole.workload)),
        }));
    }
    if let Some(mix) = spec.mix() {
        let mix = mix.take_load(&mut variant.form).map_err(Failure::Question)?;
        cluster.form = variant.form;
        cluster.grants_preemption = variant.grants_preemption;
        return Ok((Study::new(cluster, Jobs::Mix(mix), seeds), None));
    }

    let mut fitted = |workload: Workload| -> Result<_, Failure> {
        let mut site = cluster.site.clone();
        shift_downtime(&mut site, workload.origin.since(loaded.origin));
        let fitted = fit(workload, &variant.form, options.conf(), &fleet, &site, variant.policy.clone())?;
        fitted.notes.into_iter().for_each(|note| session.say(note));
        if variant.grants_preemption {
            give_rights(&mut cluster.site, &fitted.workload.jobs, &fitted.policy);
        }
        cluster.policy = fitted.policy;
        Ok(Arc::new(fitted.workload))
    };
    let jobs = match (input.generate, args.replicates.slices) {
        (Some(recipe), _) => {
            let of_seed = |&seed| fitted(options.generate(input, &Recipe { seed, ..recipe })?);
            Jobs::PerSeed(seeds.iter().map(of_seed).collect::<Result<_, _>>()?)
        }
        (None, Some(count)) => {
            let slices = replicate::slices(count, loaded.jobs.len())?;
            Jobs::PerSeed(
                slices.iter().map(|slice| fitted(slice.cut_from(&loaded)?)).collect::<Result<_, _>>()?,
            )
        }
        (None, None) => Jobs::Trace(fitted(loaded.clone())?),
    };
    Ok((Study { cluster, jobs, seeds, recorded }, input.generate.is_none().then(|| Arc::new(loaded))))
}

/// The cluster before the change.
fn baseline(
    args: &CompareArgs,
    options: &MachineOptions,
    workload: &Workload,
    policy: Policy,
    session: &mut Session,
) -> Result<Cluster, Failure> {
    let (Some(fleet_spec), fleet) = options.fleet(workload, session)? else {
        return refuse!(
            "--what-if needs a job trace, not pods; for generated jobs on these nodes, use --fleet with --mix"
        );
    };
    // The spares are among the nodes after resizing, so they are checked last.
    let mut spec = options.spec.clone();
    let spares = spec.spares.take();
    let mut conditions = conditions::of(&spec, &fleet, workload, session)?.unwrap_or_default();
    conditions.queues = Arc::clone(&options.queues);
    let site = site::of(options, &fleet, workload, session)?;
    let mut cluster = Cluster {
        // A slurm.conf whose scheduler isn't supported can still describe the nodes.
        conf_policy: options.conf().and_then(|conf| policy_of(conf).ok()).map(|(policy, _)| policy),
        has_default_repair: spec.repair.is_none() && spares.is_none(),
        price: spec.price,
        speedup: spec.speedup.unwrap_or_default(),
        ..Cluster::new(fleet_spec, site, policy, conditions)
    };
    if let Some(nodes) = args.what_if.resize {
        cluster = cluster
            .resized(nodes)
            .map_err(|problem| Failure::Question(format!("--resize {nodes}: {problem}")))?;
    }
    cluster.conditions.reliability.spares = spares.unwrap_or(0);
    let checked = cluster.conditions.reliability.validate(cluster.nodes());
    checked.map_err(|error| Failure::Question(conditions::as_option(&error)))?;
    Ok(cluster)
}
