//! The command line that gives the same answer as the form.

use switchyard_actions::cluster_plan::{ClusterPlan, Field, WEIGHT_NAMES};
use switchyard_experiment::text::quoted;
use switchyard_experiment::what_if::{Cluster, Question};

use super::given::Given;
use super::planned::base_policy;
use crate::compare::command::{FLEET_FILE, path};

const HARDWARE_FILE: &str = "switchyard-hardware.json";

/// The files that the command reads and that the visitor doesn't have yet, by name.
pub(super) fn files(plan: &ClusterPlan, given: &Given) -> Vec<(&'static str, String)> {
    let hardware = plan.hardware.iter().filter(|hardware| !hardware.is_preset());
    let fleet = given.fleet().filter(|_| given.site.as_ref().is_none_or(|site| site.fleet.is_none()));
    let fleet = fleet.map(|fleet| (FLEET_FILE, serde_json::to_string(fleet).unwrap_or_default()));
    hardware.map(|_| (HARDWARE_FILE, plan.get(Field::Hardware))).chain(fleet).collect()
}

pub(super) fn line(plan: &ClusterPlan, given: &Given, cluster: &Cluster, question: &Question) -> String {
    let mut line = "switchyard compare".to_owned();
    if let Some((file, _)) = &given.trace {
        line += &format!(" {} --skip-damaged", quoted(&path(file)));
    }
    let mut add = |flag: &str, value: &str| line += &format!(" {flag} {}", quoted(value));
    if given.trace.is_none() {
        add("--mix", plan.mix.kind.name());
        add("--load", &format!("{}%gpu", plan.mix.load));
        if plan.mix.training_time().is_some() {
            plan.mix.run_nodes.iter().for_each(|nodes| add("--run-nodes", &nodes.to_string()));
            add("--run-days", &plan.mix.run_days.to_string());
        }
    }
    for (flag, file) in given.site.iter().flat_map(|site| site.flags()) {
        add(flag, &path(file));
    }
    if files(plan, given).iter().any(|(name, _)| *name == FLEET_FILE) {
        add("--fleet", FLEET_FILE);
    }
    if let Some(hardware) = &plan.hardware {
        add("--hardware", if hardware.is_preset() { &hardware.name } else { HARDWARE_FILE });
        add("--profiles", "mixed");
    }
    let nodes = cluster.nodes().to_string();
    match (given.fleet(), &plan.hardware, &given.trace) {
        (None, Some(_), _) => add("--nodes", &nodes),
        (None, None, None) => [("--nodes", &*nodes), ("--cpus", "64"), ("--gpus", "8")]
            .into_iter()
            .for_each(|(flag, value)| add(flag, value)),
        _ => plan.nodes.iter().for_each(|_| add("--resize", &nodes)),
    }
    if let Ok(policy) = base_policy(plan, given) {
        add("--policies", &policy.name);
        for (name, weight) in
            WEIGHT_NAMES.iter().zip(plan.weights).filter(|_| policy.order.multifactor().is_some())
        {
            weight.iter().for_each(|weight| add("--param", &format!("{name}={weight}")));
        }
    }
    for file in given.queues.iter().flat_map(|queues| &queues.files) {
        add("--queues", &path(file));
    }
    let queues = &cluster.conditions.queues;
    queues.teams.iter().for_each(|team| add("--team", &team.to_string()));
    queues.reclaim.iter().for_each(|_| add("--reclaim", &plan.get(Field::Reclaim)));
    let default = ClusterPlan::default();
    for field in [
        Field::FailureRate,
        Field::Checkpoint,
        Field::CheckpointWrite,
        Field::Restart,
        Field::Repair,
        Field::Spares,
    ] {
        // The command's own write and restart times are zero.
        if matches!(field, Field::CheckpointWrite | Field::Restart) || plan.get(field) != default.get(field) {
            add(&format!("--{}", field.key().replace('_', "-")), &plan.get(field));
        }
    }
    let seeds =
        switchyard_experiment::what_if::Study::usual_seeds(plan.seed, cluster.nodes(), given.trace.is_some());
    match seeds[..] {
        [first, .., last] if first < last => add("--seeds", &format!("{first}..{last}")),
        _ => add("--seeds", &seeds.iter().map(u64::to_string).collect::<Vec<_>>().join(",")),
    }
    add("--what-if", &question.to_string());
    line
}
