//! The scheduler's configuration: its actions, and its plugins in tiers.

use serde_json::{Value, json};
use switchyard_model::SimDuration;

use super::options::{SLA_WAITING_TIME, duration};
use super::resources::GPUS;
use super::{API_GROUP, amount};
use crate::QueueError;
use crate::engine::Setup;
use crate::manifest::{Field, GPU, comma_separated};

/// One pass of a cycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Pass {
    Enqueue,
    Allocate,
    Backfill,
    Preempt,
    Reclaim,
}

/// Volcano's actions. Those without a pass aren't modeled.
const ACTIONS: [(&str, Option<Pass>); 8] = [
    ("enqueue", Some(Pass::Enqueue)),
    ("allocate", Some(Pass::Allocate)),
    ("backfill", Some(Pass::Backfill)),
    ("preempt", Some(Pass::Preempt)),
    ("reclaim", Some(Pass::Reclaim)),
    ("shuffle", None),
    ("gangpreempt", None),
    ("gangreclaim", None),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Plugin {
    Priority,
    Gang,
    Conformance,
    Overcommit,
    Drf,
    Predicates,
    Proportion,
    Capacity,
    NodeOrder,
    Binpack,
    Sla,
    Topology,
}

const PLUGINS: [(&str, Plugin); 12] = [
    ("priority", Plugin::Priority),
    ("gang", Plugin::Gang),
    ("conformance", Plugin::Conformance),
    ("overcommit", Plugin::Overcommit),
    ("drf", Plugin::Drf),
    ("predicates", Plugin::Predicates),
    ("proportion", Plugin::Proportion),
    ("capacity", Plugin::Capacity),
    ("nodeorder", Plugin::NodeOrder),
    ("binpack", Plugin::Binpack),
    ("sla", Plugin::Sla),
    ("network-topology-aware", Plugin::Topology),
];

impl Plugin {
    pub(super) fn name(self) -> &'static str {
        PLUGINS[self as usize].0
    }
}

/// The plugins that answer one question, tier by tier.
pub(super) type Tiers = Vec<Vec<Plugin>>;

/// The weights of CPU, memory and GPUs in a measure of fullness, and of the score itself.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Packing {
    pub(super) weight: f64,
    pub(super) resources: [f64; 3],
}

/// The weights of the nodeorder plugin's scores.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct NodeOrder {
    pub(super) least: f64,
    pub(super) most: f64,
    pub(super) balanced: f64,
    pub(super) taints: f64,
}

/// The arguments of the network-topology-aware plugin.
#[derive(Clone, Copy, Debug)]
pub(super) struct TopologyScoring {
    pub(super) packing: Packing,
    /// How much less each tier counts than the one below it, or `None` if pods without a request aren't scored.
    pub(super) fading: Option<f64>,
}

/// A configuration, arranged by the questions that a cycle asks.
#[derive(Clone, Debug, Default)]
pub(super) struct Config {
    pub(super) passes: Vec<Pass>,
    /// The plugin that divides the cluster among queues: proportion or capacity.
    pub(super) queue_plugin: Option<Plugin>,
    pub(super) has_hierarchy: bool,
    pub(super) orders_queues: bool,
    pub(super) limits_queues: bool,
    pub(super) skips_overused_queues: bool,
    pub(super) has_gangs: bool,
    pub(super) orders_pods: bool,
    pub(super) job_order: Vec<Plugin>,
    pub(super) enqueue_voters: Tiers,
    /// The plugins that decide whether a job keeps a placement that it can't start yet.
    pub(super) holding_voters: Tiers,
    pub(super) preempt_voters: Tiers,
    pub(super) reclaim_voters: Tiers,
    pub(super) overcommit_factor: f64,
    pub(super) sla_waiting_time: Option<SimDuration>,
    pub(super) node_order: NodeOrder,
    pub(super) binpack: Packing,
    pub(super) topology: Option<TopologyScoring>,
    /// Whether the configuration came from the user's objects, rather than from the defaults.
    pub(super) was_given: bool,
}

impl Config {
    /// `packs_gpus` replaces the arguments of binpack with ones that count GPUs, unless the given ones already do.
    pub(super) fn read(
        setup: &Setup<'_>,
        packs_gpus: bool,
        unmodeled: &mut Vec<String>,
    ) -> Result<Config, QueueError> {
        let stock = stock();
        let given = Field::objects(setup.objects, API_GROUP, "SchedulerConfiguration").pop();
        let mut config = Config { was_given: given.is_some(), ..Config::default() };
        let root = given.unwrap_or_else(|| Field::of(&stock));
        config.read_actions(&root, unmodeled)?;
        config.read_tiers(&root.get("tiers"), !setup.teams.is_empty(), unmodeled)?;
        if packs_gpus && config.binpack.weight * config.binpack.resources[GPUS] <= 0.0 {
            config.binpack = Packing { weight: 10.0, resources: [2.0, 2.0, 8.0] };
        }
        match setup.reclaim {
            Some(false) => config.passes.retain(|&pass| pass != Pass::Reclaim),
            Some(true) if !config.has(Pass::Reclaim) => config.passes.push(Pass::Reclaim),
            _ => {}
        }
        Ok(config)
    }

    pub(super) fn has(&self, pass: Pass) -> bool {
        self.passes.contains(&pass)
    }

    pub(super) fn uses_capacity(&self) -> bool {
        self.queue_plugin == Some(Plugin::Capacity)
    }

    fn read_actions(&mut self, root: &Field<'_>, unmodeled: &mut Vec<String>) -> Result<(), QueueError> {
        let actions = root.get("actions");
        for name in comma_separated(actions.required("expected actions such as \"enqueue, allocate\"")?) {
            match ACTIONS.iter().find(|(known, _)| *known == name) {
                Some((_, Some(pass))) => self.passes.push(*pass),
                Some((_, None)) => unmodeled.push(format!("Volcano's {name} action")),
                None => return Err(actions.error(&format!("there is no action named \"{name}\""))),
            }
        }
        for action in root.get("configurations").items()? {
            let topology_aware = action.get("arguments.enableTopologyAwarePreemption");
            if topology_aware.flag()? == Some(true) {
                unmodeled.push(topology_aware.location());
            }
        }
        Ok(())
    }

    fn read_tiers(
        &mut self,
        tiers: &Field<'_>,
        has_teams: bool,
        unmodeled: &mut Vec<String>,
    ) -> Result<(), QueueError> {
        let mut seen = Vec::new();
        for tier in tiers.items()? {
            self.add_tier();
            for entry in tier.get("plugins").items()? {
                let name = entry.get("name").required("expected the name of a plugin")?;
                let Some(&(_, mut plugin)) = PLUGINS.iter().find(|(known, _)| *known == name) else {
                    unmodeled.push(format!("Volcano's {name} plugin"));
                    continue;
                };
                // Only capacity can give a team a fixed quota and let it borrow.
                if has_teams && plugin == Plugin::Proportion {
                    plugin = Plugin::Capacity;
                }
                if seen.contains(&plugin) {
                    unmodeled.push(format!("a second entry for Volcano's {name} plugin"));
                } else {
                    seen.push(plugin);
                    self.add_plugin(plugin, &entry, unmodeled)?;
                }
            }
        }
        if has_teams && self.queue_plugin.is_none() {
            self.add_tier();
            self.add_plugin(Plugin::Capacity, &Field::of(&Value::Null), unmodeled)?;
        }
        if !seen.contains(&Plugin::Predicates) {
            unmodeled.push("running Volcano without its predicates plugin".to_owned());
        }
        Ok(())
    }

    fn add_tier(&mut self) {
        for tiers in [
            &mut self.enqueue_voters,
            &mut self.holding_voters,
            &mut self.preempt_voters,
            &mut self.reclaim_voters,
        ] {
            tiers.push(Vec::new());
        }
    }

    fn add_plugin(
        &mut self,
        plugin: Plugin,
        entry: &Field<'_>,
        unmodeled: &mut Vec<String>,
    ) -> Result<(), QueueError> {
        use Plugin::{Capacity, Conformance, Drf, Gang, Overcommit, Priority, Proportion, Sla};
        let is_on = |switch: &str| Ok::<_, QueueError>(entry.key(switch).flag()?.unwrap_or(true));
        let questions: [(&str, &[Plugin], _); 5] = [
            ("enableJobOrder", &[Priority, Gang, Drf, Sla], Some(&mut self.job_order)),
            ("enableJobEnqueued", &[Overcommit, Proportion, Capacity, Sla], self.enqueue_voters.last_mut()),
            ("enableJobPipelined", &[Gang, Sla], self.holding_voters.last_mut()),
            ("enablePreemptable", &[Priority, Gang, Conformance, Drf], self.preempt_voters.last_mut()),
            ("enableReclaimable", &[Gang, Conformance, Proportion, Capacity], self.reclaim_voters.last_mut()),
        ];
        for (switch, answering, voters) in questions {
            if let Some(voters) = voters.filter(|_| answering.contains(&plugin))
                && is_on(switch)?
            {
                voters.push(plugin);
            }
        }
        for switch in ["enablePredicate", "enableJobStarving", "enablePreemptive", "enabledHyperNodeOrder"] {
            if !is_on(switch)? {
                unmodeled.push(entry.key(switch).location());
            }
        }

        let arguments = entry.get("arguments");
        let number =
            |name: &str, default: f64| Ok::<_, QueueError>(amount(&arguments.key(name))?.unwrap_or(default));
        let hierarchy = entry.key("enableHierarchy");
        let has_hierarchy = hierarchy.flag()? == Some(true);
        match plugin {
            Priority => self.orders_pods = is_on("enableTaskOrder")?,
            Gang => self.has_gangs = is_on("enableJobReady")?,
            Drf if has_hierarchy => unmodeled.push(hierarchy.location()),
            Overcommit => {
                let factor = number("overcommit-factor", 0.0)?;
                self.overcommit_factor = if factor < 1.0 { 1.2 } else { factor };
            }
            Proportion | Capacity => {
                if self.queue_plugin.replace(plugin).is_some() {
                    return Err(entry.get("name").error("proportion and capacity can't be used together"));
                }
                self.has_hierarchy = has_hierarchy && plugin == Capacity;
                self.orders_queues = is_on("enableQueueOrder")?;
                self.limits_queues = is_on("enabledAllocatable")?;
                self.skips_overused_queues = is_on("enabledOverused")? && plugin == Proportion;
                if number("ancestorReclaimLevel", 0.0)? > 0.0 {
                    unmodeled.push(arguments.key("ancestorReclaimLevel").location());
                }
            }
            Plugin::Predicates => {
                for (name, argument) in arguments.members()? {
                    let is_filter = name.contains("NodeAffinity") || name.contains("TaintToleration");
                    let is_sharing = name.contains("GPU") || name.contains("Proportional");
                    if (is_filter || is_sharing) && argument.flag()? == Some(is_sharing) {
                        unmodeled.push(argument.location());
                    }
                }
            }
            Plugin::NodeOrder if is_on("enableNodeOrder")? => {
                self.node_order = NodeOrder {
                    least: number("leastrequested.weight", 1.0)?,
                    most: number("mostrequested.weight", 0.0)?,
                    balanced: number("balancedresource.weight", 1.0)?,
                    taints: number("tainttoleration.weight", 3.0)?,
                };
            }
            Plugin::Binpack if is_on("enableNodeOrder")? => {
                self.binpack = packing(&arguments, "binpack.weight", "binpack", unmodeled)?;
            }
            Sla => self.sla_waiting_time = duration(&arguments.key(SLA_WAITING_TIME))?,
            Plugin::Topology => {
                let scores_all = arguments.key("hypernode.binpack.normal-pod.enable").flag()? != Some(false);
                let fading = number("hypernode.binpack.normal-pod.fading", 0.8)?;
                let packing = packing(&arguments, "weight", "hypernode.binpack", unmodeled)?;
                self.topology = Some(TopologyScoring { packing, fading: scores_all.then_some(fading) });
            }
            _ => {}
        }
        Ok(())
    }
}

fn packing(
    arguments: &Field<'_>,
    weight: &str,
    prefix: &str,
    unmodeled: &mut Vec<String>,
) -> Result<Packing, QueueError> {
    let number = |name: &str| Ok::<_, QueueError>(amount(&arguments.key(name))?.unwrap_or(1.0));
    let mut resources = [number(&format!("{prefix}.cpu"))?, number(&format!("{prefix}.memory"))?, 0.0];
    let listed = arguments.key(&format!("{prefix}.resources"));
    for name in comma_separated(listed.text()?.unwrap_or_default()) {
        if name == GPU {
            resources[GPUS] = number(&format!("{prefix}.resources.{GPU}"))?;
        } else {
            unmodeled.push(format!("{name} in Volcano's {prefix}.resources"));
        }
    }
    Ok(Packing { weight: number(weight)?, resources })
}

/// The configuration of a fresh install.
fn stock() -> Value {
    let tier = |names: &[&str]| {
        let plugin =
            |name: &&str| json!({ "name": name, "enablePreemptable": !matches!(*name, "gang" | "drf") });
        json!({ "plugins": Value::Array(names.iter().map(plugin).collect()) })
    };
    let first = tier(&["priority", "gang", "conformance"]);
    let second = tier(&["overcommit", "drf", "predicates", "proportion", "nodeorder", "binpack"]);
    json!({ "actions": "enqueue, allocate, backfill", "tiers": [first, second] })
}
