//! The combinations of a sweep: which policy each comes to, and on which machines.

use std::sync::Arc;

use switchyard_experiment::replay::has_teams;
use switchyard_workload::SlurmConf;

use crate::commands::sweep::SweepArgs;
use crate::experiment::axis::{self, Axis};
use crate::experiment::cell::Cell;
use crate::failure::{Failure, refuse};
use crate::options::input::MachineArgs;
use crate::options::queues::QueueArgs;
use crate::setting::MachineOptions;
use crate::show::Once;
use crate::{conf, policy};

/// A longer sweep would not end.
const RUNS_MAX: usize = 1_000_000;
/// All machines are kept at once, and more of them would not fit into the memory of a laptop.
const NODES_MAX: u64 = 1 << 22;
/// Axes that have a column anyway.
pub(super) const PARTS: [&str; 8] =
    ["policy", "order", "discipline", "placement", "preempt", "limits", "load", "shake"];

/// A combination of values, and what it comes to.
pub(crate) struct Point {
    pub(crate) values: Vec<String>,
    pub(crate) cell: Cell,
    /// Which of the [`Points::machines`].
    pub(crate) machines: usize,
}

/// All combinations, in order, and the machines that they run on, each once.
pub(crate) struct Points {
    pub(crate) points: Vec<Point>,
    pub(crate) machines: Vec<(MachineOptions, MachineArgs)>,
}

impl Points {
    /// Checks them all, and says what there is to say about their parameters.
    pub(crate) fn of(args: &SweepArgs, said: &mut Once) -> Result<Points, Failure> {
        let conf = conf::read(&args.machine.slurm)?.map(Arc::new);
        check(args, conf.is_some())?;
        let mut known: Vec<Vec<&str>> = Vec::new();
        let mut all = Points { points: Vec::new(), machines: Vec::new() };
        for values in axis::combinations(&args.vary) {
            let cell = cell(args, conf.as_deref(), &values)?;
            cell.notes.iter().for_each(|note| said.say(note.clone()));
            let mut axes = args.vary.iter().zip(&values).filter(|(axis, _)| is_of_machines(axis));
            let own: Vec<&str> = axes.clone().map(|(_, value)| *value).collect();
            let machines = match known.iter().position(|other| *other == own) {
                Some(place) => place,
                None => {
                    let mut machine = args.machine.clone();
                    axes.try_for_each(|(axis, value)| machine.set(&axis.key, value))?;
                    all.machines.push((MachineOptions::new(conf.clone(), &machine)?, machine));
                    known.push(own);
                    known.len() - 1
                }
            };
            let values = values.into_iter().map(str::to_owned).collect();
            all.points.push(Point { values, cell, machines });
        }
        for (options, machine) in &mut all.machines {
            options.read_queues(machine, has_teams(all.points.iter().map(|point| &point.cell.policy)))?;
        }
        let nodes: u64 = all.machines.iter().map(|(machine_options, _)| machine_options.nodes()).sum();
        if all.machines.len() > 1 && nodes > NODES_MAX {
            return refuse!(
                "the clusters in this sweep have {nodes} nodes in total, and the limit is {NODES_MAX}; use fewer or smaller clusters"
            );
        }
        Ok(all)
    }
}

fn is_of_machines(axis: &Axis) -> bool {
    MachineArgs::varied().any(|key| key == axis.key) || QueueArgs::can_vary(&axis.key)
}

/// Refuses what is said twice.
fn check(args: &SweepArgs, has_conf: bool) -> Result<(), Failure> {
    let combinations = args.vary.iter().fold(1usize, |all, axis| all.saturating_mul(axis.values.len()));
    let seeds = args
        .replicates
        .seeds
        .as_ref()
        .map_or(args.replicates.repeats.unwrap_or(1) as usize, |seeds| seeds.0.len());
    let runs = combinations.saturating_mul(seeds);
    if runs > RUNS_MAX {
        return refuse!("this sweep has {runs} runs, and the limit is {RUNS_MAX}; use fewer values or seeds");
    }
    let varied = |key: &str| args.vary.iter().any(|axis| axis.key.eq_ignore_ascii_case(key));
    for (index, axis) in args.vary.iter().enumerate() {
        let earlier = args.vary.get(..index).unwrap_or_default();
        if earlier.iter().any(|other| other.key.eq_ignore_ascii_case(&axis.key)) {
            return refuse!("{} is varied twice; list all its values in one --vary", axis.key);
        }
    }
    let changes = &args.changes;
    let set = [
        ("policy", args.policy.is_some()),
        ("order", changes.order.is_some()),
        ("discipline", changes.discipline.is_some()),
        ("placement", changes.placement.is_some()),
        ("preempt", changes.preempt.is_some()),
        ("load", args.input.change.load.is_some()),
        ("shake", args.input.change.shake.is_some()),
        ("limits", args.input.limits != switchyard_workload::LimitModel::AsGiven),
    ];
    let machines = MachineArgs::varied().map(|key| (key, args.machine.has(key)));
    let parts =
        set.into_iter().chain(machines).filter(|(_, set)| *set).map(|(key, _)| (key, format!("--{key}")));
    let params = changes.params.iter().map(|(key, _)| (key.as_str(), "--param".to_owned()));
    if let Some((key, option)) = parts.chain(params).find(|(key, _)| varied(key)) {
        return refuse!("{key} is set by both --vary and {option}; remove one of them");
    }
    if args.policy.is_none() && !has_conf && !varied("policy") {
        return refuse!(
            "no policy specified; add --policy NAME, --vary policy=NAME,... or --slurm-conf FILE"
        );
    }
    Ok(())
}

/// Parts come before parameters, whatever the order of the axes: a parameter needs the part that it belongs to.
fn cell(args: &SweepArgs, conf: Option<&SlurmConf>, values: &[&str]) -> Result<Cell, Failure> {
    let axes = || args.vary.iter().zip(values);
    let of = |key: &str| axes().find(|(axis, _)| axis.key == key).map(|(_, value)| *value);
    let form = || args.input.form();
    let mut cell = match (of("policy"), &args.policy, conf) {
        (Some(text), _, _) => Cell::written(text, form(), conf)?,
        (None, Some(policy), _) => Cell::new(policy.clone(), form()),
        (None, None, conf) => Cell::written(policy::OF_CONF, form(), conf)?,
    };
    cell.set_parts(&args.changes)?;
    for key in ["order", "discipline", "placement", "limits", "load", "shake", "preempt"] {
        if let Some(value) = of(key) {
            cell.set(key, value, conf)?;
        }
    }
    cell.set_parameters(&args.changes)?;
    let is_parameter = |axis: &Axis| !PARTS.contains(&axis.key.as_str()) && !is_of_machines(axis);
    for (axis, value) in axes().filter(|(axis, _)| is_parameter(axis)) {
        cell.set(&axis.key, value, conf)?;
    }
    cell.policy.check()?;
    Ok(cell)
}
