//! `--html` and `--metrics` for a what-if: its two sides become the policies of an ordinary comparison.

use std::sync::Arc;

use switchyard_engine::comparison::Design;
use switchyard_engine::experiment::replicate;
use switchyard_engine::experiment::trial::Wanted;
use switchyard_engine::replay::{has_teams, replay_under};
use switchyard_engine::replicate::Replicate;
use switchyard_engine::trial::Trial;
use switchyard_engine::what_if::{Cluster, Jobs, Study};
use switchyard_scheduler::metrics::{MetricsOptions, SizeOf};
use switchyard_scheduler::{Policy, ReplayOptions};
use switchyard_workload::{LimitModel, Recipe, Workload};

use super::CompareArgs;
use crate::failure::Failure;
use crate::pool;
use crate::show::progress::Runs;

/// Describes the runs of the study. `trace` is the whole trace, if the jobs come from one.
pub(super) fn design(
    args: &CompareArgs,
    study: &Study,
    sides: [(&Cluster, &String); 2],
    trace: Option<Arc<Workload>>,
    limits: LimitModel,
) -> Result<Design, Failure> {
    let seeds = study.seeds.iter().copied();
    let replicates = match (&study.jobs, args.input.generate, args.replicates.slices.zip(trace.as_ref())) {
        (Jobs::Mix(mix), ..) => seeds.map(|seed| Replicate::Mix(mix.kind, seed)).collect(),
        (_, Some(recipe), _) => seeds.map(|seed| Replicate::Seed(Recipe { seed, ..recipe })).collect(),
        (_, _, Some((count, trace))) => replicate::slices(count, trace.jobs.len())?,
        _ => seeds.map(Replicate::Shaken).collect(),
    };
    let labeled =
        |(side, label): (&Cluster, &String)| Policy { name: label.as_str().into(), ..side.policy.clone() };
    Ok(Design {
        policies: sides.map(labeled).into(),
        fleet: Arc::new(study.cluster.fleet.build()?),
        trace,
        replicates,
        limits,
        overrun: args.input.overrun.name(),
        slowdown: args.slowdown.rule(args.input.generate.as_ref()),
        not_modeled: Vec::new(),
    })
}

/// Replays both sides again, because an answer keeps only a few metrics of each run.
pub(super) fn trials(
    args: &CompareArgs,
    study: &Study,
    sides: &[Cluster; 2],
    design: &Design,
) -> Result<Vec<Vec<Trial>>, Failure> {
    let size = Some(SizeOf::natural(&design.fleet));
    let metrics = MetricsOptions { slowdown: design.slowdown, size, ..MetricsOptions::default() };
    let teams = has_teams(&design.policies);
    let trial = |side: &Cluster, run: usize| {
        let (cluster, workload) = study.inputs(side, run).map_err(Failure::Question)?;
        let fleet = Arc::new(cluster.fleet.build()?);
        let options = ReplayOptions {
            site: Arc::new(cluster.site),
            unix_start: workload.unix_start,
            ..ReplayOptions::default()
        };
        let replayed = replay_under(&fleet, &workload, None, &cluster.policy, options, &cluster.conditions)?;
        let wanted =
            Wanted { metrics: args.metrics, curves: args.html.is_some() && run == 0, teams, waits: false };
        Ok::<_, Failure>(wanted.trial(&replayed, &fleet, &workload.jobs, metrics).priced(side.price))
    };
    let mut progress = Runs::new(sides.len() * study.seeds.len());
    let of_side = |side| {
        pool::map(
            pool::threads(args.replicates.jobs),
            study.seeds.len(),
            |run| trial(side, run),
            || progress.tick(),
        )
    };
    let trials = sides.iter().map(of_side).collect();
    progress.clear();
    trials
}
