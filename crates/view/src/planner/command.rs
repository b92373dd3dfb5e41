//! The command line that gives the same answer as the form.

use switchyard_actions::compare::command::{FLEET_FILE, path};
use switchyard_engine::given::Given;
use switchyard_engine::planned::chosen_policy;
use switchyard_engine::what_if::{Cluster, Question, Study};
use switchyard_format::quoted;
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_settings::{JobOrigin, Setting, table};

const HARDWARE_FILE: &str = "switchyard-hardware.json";
const SCRIPT_FILE: &str = "switchyard-scheduler.rhai";
/// The settings whose flags depend on the visitor's files. Every other setting becomes the flag of the same name.
static SPECIAL_CASES: [&Setting; 15] = [
    &table::MIX,
    &table::LOAD,
    &table::RUN_NODES,
    &table::RUN_DAYS,
    &table::HARDWARE,
    &table::PROFILES,
    &table::NIC_FAILOVER,
    &table::NODES,
    &table::CPUS,
    &table::GPUS,
    &table::POLICY,
    &table::SCRIPT,
    &table::TEAM,
    &table::RECLAIM,
    &table::SEED,
];

/// The files that the command reads and that the visitor doesn't have yet, by name.
pub(super) fn files(plan: &ClusterPlan, given: &Given) -> Vec<(&'static str, String)> {
    let hardware = plan.hardware().into_iter().filter(|hardware| !hardware.is_preset());
    let fleet = given.fleet().filter(|_| given.site.as_ref().is_none_or(|site| site.fleet.is_none()));
    let fleet = fleet.map(|fleet| (FLEET_FILE, serde_json::to_string(fleet).unwrap_or_default()));
    let script = plan.spec.script.as_ref().map(|script| (SCRIPT_FILE, script.text().to_owned()));
    hardware.map(|_| (HARDWARE_FILE, plan.get(&table::HARDWARE))).chain(fleet).chain(script).collect()
}

pub(super) fn line(plan: &ClusterPlan, given: &Given, cluster: &Cluster, question: &Question) -> String {
    let mut line = "switchyard compare".to_owned();
    if let Some((file, _)) = &given.trace {
        line += &format!(" {} --skip-damaged", quoted(&path(file)));
    }
    let mix = plan.mix();
    let mut add = |flag: &str, value: &str| line += &format!(" {flag} {}", quoted(value));
    if given.trace.is_none() {
        add("--mix", mix.kind.name());
        add("--load", &format!("{}%gpu", mix.load));
        if mix.training_time().is_some() {
            mix.run_nodes.iter().for_each(|nodes| add("--run-nodes", &nodes.to_string()));
            add("--run-days", &mix.run_days.to_string());
        }
    }
    for (flag, file) in given.site.iter().flat_map(|site| site.flags()) {
        add(flag, &path(file));
    }
    if files(plan, given).iter().any(|(name, _)| *name == FLEET_FILE) {
        add("--fleet", FLEET_FILE);
    }
    if let Some(hardware) = plan.hardware() {
        add("--hardware", if hardware.is_preset() { &hardware.name } else { HARDWARE_FILE });
        add("--profiles", &plan.profiles().to_string());
    }
    let nodes = cluster.nodes().to_string();
    match (given.fleet(), plan.hardware(), &given.trace) {
        (None, Some(_), _) => add("--nodes", &nodes),
        (None, None, None) => {
            add("--nodes", &nodes);
            for class in cluster.fleet.classes.iter().take(1) {
                add("--cpus", &class.node.cpus.to_string());
                add("--gpus", &class.node.gpus.to_string());
            }
        }
        _ => plan.spec.nodes.iter().for_each(|_| add("--resize", &nodes)),
    }
    add("--policies", &chosen_policy(plan, given).to_string());
    plan.spec.script.iter().for_each(|_| add("--script", SCRIPT_FILE));
    for file in given.queues.iter().flat_map(|queues| &queues.files) {
        add("--queues", &path(file));
    }
    for team in plan.teams().iter().filter(|_| given.queues.is_none()) {
        add("--team", &team.to_string());
    }
    let queues = &cluster.conditions.queues;
    queues.reclaim.iter().for_each(|_| add("--reclaim", &plan.get(&table::RECLAIM)));

    let jobs = if given.trace.is_some() { JobOrigin::File } else { JobOrigin::Mix };
    let unused = cluster.unused(&plan.spec, question, jobs);
    let changed: Vec<&Setting> = plan.changed_settings().collect();
    for setting in Setting::all().filter(|setting| !SPECIAL_CASES.contains(setting)) {
        // The form has other defaults for these two than the command.
        let is_needed =
            changed.contains(&setting) || [&table::CHECKPOINT_WRITE, &table::RESTART].contains(&setting);
        if is_needed && unused.iter().all(|unused| unused.setting != setting.key) {
            add(&format!("--{setting}"), &plan.get(setting));
        }
    }
    let seeds = Study::usual_seeds(plan.seed(), cluster.nodes(), given.trace.is_some());
    match seeds[..] {
        [first, .., last] if first < last => add("--seeds", &format!("{first}..{last}")),
        _ => add("--seeds", &seeds.iter().map(u64::to_string).collect::<Vec<_>>().join(",")),
    }
    add("--what-if", &question.to_string());
    line
}
