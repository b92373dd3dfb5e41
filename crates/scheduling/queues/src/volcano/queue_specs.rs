//! Reads Queue objects, or makes queues for teams.

use super::config::{Config, Pass};
use super::resources::{CPU, GPUS, MEMORY, Resources};
use super::{API_GROUP, amount};
use crate::engine::Setup;
use crate::manifest::{Field, GPU};
use crate::tree::{Declared, QueueId, QueueTree, declare};
use crate::{QueueError, Team};

/// The parent of all other queues. It has no limits and takes no jobs, so it is left out of the tree.
const ROOT: &str = "root";

/// A queue's settings.
#[derive(Clone, Debug)]
pub(super) struct QueueSpec {
    pub(super) weight: f64,
    pub(super) priority: i32,
    pub(super) is_open: bool,
    pub(super) is_reclaimable: bool,
    /// Whether it stands for a [`Team`], which can only borrow GPUs.
    pub(super) is_team: bool,
    pub(super) capability: Resources,
    pub(super) guarantee: Resources,
    pub(super) deserved: Resources,
    /// The capability and the guarantee of each extended resource that has either.
    pub(super) extended: Vec<(String, [f64; 2])>,
}

impl QueueSpec {
    /// Its capability and its guarantee for an extended resource.
    pub(super) fn extended_bounds(&self, name: &str) -> [f64; 2] {
        self.extended.iter().find(|(own, _)| own == name).map_or([f64::INFINITY, 0.0], |(_, bounds)| *bounds)
    }
}

const DEFAULT_SPEC: QueueSpec = QueueSpec {
    weight: 1.0,
    priority: 0,
    is_open: true,
    is_reclaimable: true,
    is_team: false,
    capability: Resources::UNLIMITED,
    guarantee: Resources::ZERO,
    deserved: Resources::ZERO,
    extended: Vec::new(),
};

/// The tree, the settings of each queue, and the queue that takes every job if none was declared.
pub(super) fn read(
    setup: &Setup<'_>,
    config: &Config,
    unmodeled: &mut Vec<String>,
) -> Result<(QueueTree, Vec<QueueSpec>, Option<QueueId>), QueueError> {
    let mut queues = Vec::new();
    let mut add =
        |name: &str, parent: Option<&str>, spec| declare(&mut queues, name, "spec.parent", parent, spec);
    setup.teams.iter().for_each(|team| add(&team.name, None, team_spec(team)));
    let objects = if setup.teams.is_empty() { setup.objects } else { &[] };
    for queue in Field::objects(objects, API_GROUP, "Queue") {
        if queue.get("metadata.name").required("expected a name")? == ROOT {
            continue;
        }
        let mut spec = read_spec(&queue, config, unmodeled)?;
        spec.is_reclaimable |= setup.reclaim == Some(true);
        if !config.was_given && !spec.deserved.is_empty() {
            let field = queue.get("spec.deserved").location();
            unmodeled.push(format!("{field} (it needs a scheduler configuration with the capacity plugin)"));
        }
        add(queue.name(), queue.get("spec.parent").text()?.filter(|&parent| parent != ROOT), spec);
    }
    let is_default = queues.is_empty();
    if is_default {
        declare(&mut queues, "default", "spec.parent", None, DEFAULT_SPEC);
    }

    let (mut declared, specs): (Vec<Declared>, Vec<QueueSpec>) = queues.into_iter().unzip();
    let mut tree = QueueTree::new(&declared)?;
    if !config.has_hierarchy {
        declared.iter_mut().for_each(|queue| queue.parent = None);
        tree = QueueTree::new(&declared)?;
    }
    Ok((tree, specs, is_default.then_some(0)))
}

fn team_spec(team: &Team) -> QueueSpec {
    let mut spec = QueueSpec { is_team: true, ..DEFAULT_SPEC };
    let quota = f64::from(team.quota);
    spec.deserved.0[GPUS] = 1000.0 * quota;
    spec.capability.0[GPUS] =
        team.borrow.map_or(f64::INFINITY, |borrow| 1000.0 * (quota + f64::from(borrow)));
    spec
}

fn read_spec(
    queue: &Field<'_>,
    config: &Config,
    unmodeled: &mut Vec<String>,
) -> Result<QueueSpec, QueueError> {
    let spec = queue.get("spec");
    spec.members()?;
    let (affinity, strategy) = (spec.get("affinity"), spec.get("dequeueStrategy"));
    if affinity.is_set() {
        unmodeled.push(affinity.location());
    }
    if strategy.text()?.is_some_and(|strategy| strategy != "traverse") {
        unmodeled.push(strategy.location());
    }
    let mut extended: Vec<(String, [f64; 2])> = Vec::new();
    let mut capability =
        resources(&spec.get("capability"), Resources::UNLIMITED, &mut |name, field, amount| match name {
            "pods" => unmodeled.push(field.location()),
            _ => extended.push((name.to_owned(), [amount, 0.0])),
        })?;
    let guarantee =
        resources(&spec.get("guarantee.resource"), Resources::ZERO, &mut |name, _, amount| match extended
            .iter_mut()
            .find(|(own, _)| own == name)
        {
            Some((_, bounds)) => bounds[1] = amount,
            None => extended.push((name.to_owned(), [f64::INFINITY, amount])),
        })?;
    let deserved = resources(&spec.get("deserved"), Resources::ZERO, &mut |_, field, _| {
        unmodeled.extend(config.has(Pass::Reclaim).then(|| field.location()));
    })?;
    // Volcano can't tell a CPU or memory limit of 0 from a missing one.
    for resource in [CPU, MEMORY] {
        if capability[resource] <= 0.0 {
            capability.0[resource] = f64::INFINITY;
        }
    }
    let states = [("Open", true), ("Closed", false), ("Closing", false), ("Unknown", false)];
    Ok(QueueSpec {
        // The webhook turns a weight of 0 into 1.
        weight: amount(&spec.get("weight"))?.unwrap_or(1.0).max(1.0),
        priority: spec.get("priority").number()?.unwrap_or(0.0) as i32,
        is_open: queue.get("status.state").choice(&states)?.unwrap_or(true),
        is_reclaimable: spec.get("reclaimable").flag()?.unwrap_or(true),
        is_team: false,
        capability,
        guarantee,
        deserved,
        extended,
    })
}

/// Reads a resource list. `other` gets the name, the field and the amount of each resource besides CPU, memory and GPUs.
fn resources(
    list: &Field<'_>,
    missing: Resources,
    other: &mut dyn FnMut(&str, &Field<'_>, f64),
) -> Result<Resources, QueueError> {
    let mut resources = missing;
    for (name, field) in list.members()? {
        let Some(amount) = amount(&field)? else { continue };
        match name {
            "cpu" => resources.0[CPU] = (amount * 1000.0).round(),
            "memory" => resources.0[MEMORY] = amount.round(),
            GPU => resources.0[GPUS] = (amount * 1000.0).round(),
            _ => other(name, &field, amount),
        }
    }
    Ok(resources)
}
