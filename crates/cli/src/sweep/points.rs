//! The combinations of a sweep: the policy of each one, and the cluster that it runs on.

use std::sync::Arc;

use switchyard_engine::policy;
use switchyard_engine::replay::has_teams;
use switchyard_engine::setting::MachineOptions;
use switchyard_inputs::values::assign;
use switchyard_inputs::{Session, conf};
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::{FrontEnd, Group, RunSpec, Setting, Variant, table};
use switchyard_workload::{LimitModel, SlurmConf};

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
    pub(crate) machines: Vec<MachineOptions>,
}

impl Points {
    /// Checks every combination, and prints the notes about their parameters.
    pub(crate) fn of(args: &SweepArgs, session: &mut Session) -> Result<Points, Failure> {
        let flags = args.settings.spec()?;
        let conf = conf::read(&args.input.slurm, session)?.map(Arc::new);
        check(args, &flags, conf.is_some())?;
        let mut known: Vec<Vec<&str>> = Vec::new();
        let mut all = Points { points: Vec::new(), machines: Vec::new() };
        for values in axis::combinations(&args.vary) {
            let axes = || args.vary.iter().zip(values.iter().copied());
            let varied =
                assigned(RunSpec::default(), axes().filter(|(axis, _)| is_of_variant(axis.setting)))?;
            let variant = variant(args, &flags, &varied, conf.as_deref())?;
            variant.notes.iter().cloned().chain(varied.load_warning()).for_each(|note| session.say(note));
            let of_cluster: Vec<&str> =
                axes().filter(|(axis, _)| !is_of_variant(axis.setting)).map(|(_, value)| value).collect();
            let machines = match known.iter().position(|other| *other == of_cluster) {
                Some(index) => index,
                None => {
                    all.machines.push(MachineOptions::new(
                        conf.clone(),
                        assigned(flags.clone(), axes())?,
                        session,
                    )?);
                    known.push(of_cluster);
                    known.len() - 1
                }
            };
            let values = values.into_iter().map(str::to_owned).collect();
            all.points.push(Point { values, variant, machines });
        }
        let uses_queues = has_teams(all.points.iter().map(|point| &point.variant.policy));
        all.machines.iter_mut().for_each(|options| options.use_queues(uses_queues));
        let nodes: u64 = all.machines.iter().map(MachineOptions::nodes).sum();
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
fn check(args: &SweepArgs, flags: &RunSpec, has_conf: bool) -> Result<(), Failure> {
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
    if flags.policy.is_none() && !has_conf && args.vary.iter().all(|axis| *axis.setting != table::POLICY) {
        return refuse!(
            "no policy specified; add --policy NAME, --vary policy=NAME,... or --slurm-conf FILE"
        );
    }
    Ok(())
}

fn variant(
    args: &SweepArgs,
    flags: &RunSpec,
    varied: &RunSpec,
    conf: Option<&SlurmConf>,
) -> Result<Variant, Failure> {
    let name = varied.policy.as_ref().or(flags.policy.as_ref());
    let mut modified =
        name.iter().flat_map(|name| &name.modifiers).filter_map(|(key, _)| Setting::named(key));
    if let Some(setting) = modified.find(|setting| varied.has(setting)) {
        return refuse!("the parameter {setting} is set more than once");
    }
    let form = args.input.form(flags);
    let form = JobChanges {
        load: varied.load.or(form.load),
        shake: varied.shake.or(form.shake),
        limits: varied.limits.unwrap_or(form.limits),
        ..form
    };
    Ok(policy::build(name, &[flags, varied], form, &args.input, conf, &crate::session::new())?)
}
