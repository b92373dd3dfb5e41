//! The combinations of a sweep: the policy of each one, and the cluster that it runs on.

use switchyard_inputs::Session;
use switchyard_inputs::values::assign;
use switchyard_runs::RunRequest;
use switchyard_runs::resolve::{Files, Inputs};
use switchyard_settings::{FrontEnd, Group, RunSpec, Setting, Variant, table};
use switchyard_workload::LimitModel;

use crate::commands::sweep::SweepArgs;
use crate::failure::{Failure, refuse};
use crate::sweep::axis;
use crate::sweep::axis::Axis;

const MAX_RUNS: usize = 1_000_000;
/// All clusters are in memory at once, and more nodes would not fit on a laptop.
const MAX_NODES: u64 = 1 << 22;

/// One combination of values.
pub(crate) struct Point {
    pub(crate) values: Vec<String>,
    pub(crate) variant: Variant,
    /// An index into [`Points::machines`].
    pub(crate) machines: usize,
}

/// All combinations in order, and the distinct clusters that they run on.
pub(crate) struct Points {
    pub(crate) points: Vec<Point>,
    /// The request for each cluster, with the first policy that runs on it.
    pub(crate) machines: Vec<(RunRequest, Variant)>,
}

impl Points {
    /// Checks every combination, and prints the notes about their parameters.
    pub(crate) fn of(args: &SweepArgs, files: &Files, session: &mut Session) -> Result<Points, Failure> {
        let flags = args.settings.spec()?;
        check(args, &flags, files.conf().is_some() || files.scenario().is_some())?;
        let request = RunRequest {
            replicates: args.replicates.clone(),
            slowdown: args.slowdown.clone(),
            ..RunRequest::new(flags.clone(), args.input.clone())
        }
        .with_first_seed();
        let mut nodes = 0;
        let mut known: Vec<Vec<&str>> = Vec::new();
        let mut all = Points { points: Vec::new(), machines: Vec::new() };
        for values in axis::combinations(&args.vary) {
            let axes = || args.vary.iter().zip(values.iter().copied());
            let varied =
                assigned(RunSpec::default(), axes().filter(|(axis, _)| is_of_variant(axis.setting)))?;
            let variant = variant(&request, &varied, files)?;
            varied.check_load().map_err(Failure::Question)?;
            variant.notes.iter().cloned().for_each(|note| session.say(note));
            let of_cluster: Vec<&str> =
                axes().filter(|(axis, _)| !is_of_variant(axis.setting)).map(|(_, value)| value).collect();
            let machines = match known.iter().position(|other| *other == of_cluster) {
                Some(index) => index,
                None => {
                    let own = RunRequest { spec: assigned(flags.clone(), axes())?, ..request.clone() };
                    let classes =
                        own.described_nodes(files, session)?.into_iter().flat_map(|fleet| fleet.classes);
                    nodes += classes.map(|class| u64::from(class.count)).sum::<u64>();
                    all.machines.push((own, variant.clone()));
                    known.push(of_cluster);
                    known.len() - 1
                }
            };
            let values = values.into_iter().map(str::to_owned).collect();
            all.points.push(Point { values, variant, machines });
        }

        if all.machines.len() > 1 && nodes > MAX_NODES {
            return refuse!(
                "the clusters in this sweep have {nodes} nodes in total, and the limit is {MAX_NODES}; use fewer or smaller clusters"
            );
        }
        Ok(all)
    }
}

/// Whether runs that differ only in this setting can share their cluster.
fn is_of_variant(setting: &Setting) -> bool {
    setting.group == Group::Policy || [&table::LIMITS, &table::LOAD, &table::SHAKE].contains(&setting)
}

fn assigned<'a>(
    mut spec: RunSpec,
    mut values: impl Iterator<Item = (&'a Axis, &'a str)>,
) -> Result<RunSpec, Failure> {
    values.try_for_each(|(axis, value)| {
        assign(&mut spec, FrontEnd::Vary, &axis.key, value, &crate::session::new())
    })?;
    Ok(spec)
}

/// Refuses a sweep that is too large, or that sets something twice.
fn check(args: &SweepArgs, flags: &RunSpec, has_policy_file: bool) -> Result<(), Failure> {
    let combinations = args.vary.iter().fold(1usize, |all, axis| all.saturating_mul(axis.values.len()));
    let repeats = args.replicates.repeats.unwrap_or(1) as usize;
    let runs =
        combinations.saturating_mul(args.replicates.seeds.as_ref().map_or(repeats, |seeds| seeds.0.len()));
    if runs > MAX_RUNS {
        return refuse!("this sweep has {runs} runs, and the limit is {MAX_RUNS}; use fewer values or seeds");
    }
    for (index, axis) in args.vary.iter().enumerate() {
        let Axis { key, setting, item, .. } = axis;
        let is_item = |other: &str| item.as_ref().is_some_and(|item| item.eq_ignore_ascii_case(other));
        let is_same = |other: &Axis| other.setting == *setting && other.item.as_deref().is_none_or(is_item);
        if args.vary[..index].iter().any(is_same) {
            return refuse!("{key} is varied twice; list all its values in one --vary");
        }
        if args.input.resize.is_some() && [&table::NODES, &table::PROCS].contains(setting) {
            return refuse!("--resize would undo --vary {key}; remove one of them");
        }
        let has_flag = match item {
            Some(_) => {
                flags.params.iter().flatten().any(|(name, _)| **setting == table::PARAM && is_item(name))
            }
            None if **setting == table::LIMITS => {
                flags.limits.is_some_and(|limits| limits != LimitModel::AsGiven)
            }
            None => flags.has(setting),
        };
        if has_flag {
            return refuse!("{key} is set by both --vary and --{setting}; remove one of them");
        }
    }
    if flags.policy.is_none()
        && !has_policy_file
        && args.vary.iter().all(|axis| *axis.setting != table::POLICY)
    {
        return refuse!(
            "no policy specified; add --policy NAME, --vary policy=NAME,... or --slurm-conf FILE"
        );
    }
    Ok(())
}

fn variant(request: &RunRequest, varied: &RunSpec, files: &Files) -> Result<Variant, Failure> {
    let name = varied.policy.as_ref().or(request.spec.policy.as_ref());
    let mut modified =
        name.iter().flat_map(|name| &name.modifiers).filter_map(|(key, _)| Setting::named(key));
    if let Some(setting) = modified.find(|setting| varied.has(setting)) {
        return refuse!("the parameter {setting} is set more than once");
    }
    Ok(request.variant(name, varied, files, &crate::session::new())?)
}
