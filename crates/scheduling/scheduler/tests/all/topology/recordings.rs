//! The decisions that Slurm 26.05.3 made under `topology/block` and `topology/tree`, node for node.
//!
//! `SWITCHYARD_TOPOLOGY_RECORDINGS` names another folder to check, laid out like `tests/data/slurm/topology` but not compressed.
#![allow(clippy::disallowed_methods)]

use std::path::Path;
use std::sync::Arc;
use std::{env, fs};

use serde::Deserialize;
use switchyard_model::{
    Fleet, GpuSet, JobId, JobSpec, NodeId, NodeShare, Placement, Resources, Shape, SimDuration, SimTime,
    TopologyRow,
};
use switchyard_scheduler::{Cluster, PlacementRule, Policy, Reason, Scheduler, SlurmSettings};
use switchyard_site::slurm_conf::{NodeChoice, SlurmConf, TopologyConf, expand_hosts};

const JOB: JobId = JobId(1000);
/// A job that had not started after this long was recorded as pending.
const PATIENCE: SimTime = SimTime::from_secs(3);

#[derive(Deserialize)]
struct Decision {
    id: String,
    topology: String,
    busy: String,
    busy_by: String,
    light: Option<String>,
    nodes: u32,
    segment: Option<u32>,
    options: Vec<String>,
    outcome: String,
    nodelist: Option<String>,
    reason: Option<String>,
    message: Option<String>,
    later: Option<Later>,
}

#[derive(Deserialize)]
struct Later {
    after_s: u64,
    nodelist: String,
}

fn read(name: &str) -> String {
    match env::var_os("SWITCHYARD_TOPOLOGY_RECORDINGS") {
        Some(folder) => fs::read_to_string(Path::new(&folder).join(name)).unwrap(),
        None => switchyard_test_data::recording(&format!("slurm/topology/{name}")),
    }
}

fn hosts(list: &str) -> Vec<String> {
    if list.is_empty() { Vec::new() } else { expand_hosts(list).unwrap() }
}

fn names(fleet: &Fleet, nodes: impl IntoIterator<Item = NodeId>) -> Vec<String> {
    nodes.into_iter().map(|node| fleet.node(node).unwrap().name.to_string()).collect()
}

/// The idle cluster and the policy of a recorded configuration, in which the `light` nodes have a lower weight.
fn configure(topology: &str, light: Option<&str>) -> (Cluster, Policy) {
    let mut text = String::new();
    for line in read(&format!("conf/{topology}/slurm.conf")).lines() {
        match light.zip(line.strip_prefix("NodeName=").and_then(|line| line.split_once(' '))) {
            Some((light, (list, rest))) => text.extend(hosts(list).iter().map(|name| {
                format!(
                    "NodeName={name} {rest} Weight={}\n",
                    if hosts(light).contains(name) { 1 } else { 10 }
                )
            })),
            None => text.extend([line, "\n"]),
        }
    }
    let mut no_includes = |_: &str| Err(String::new());
    let mut conf = SlurmConf::read("slurm.conf", &text, &mut no_includes).unwrap();
    let units = read(&format!("conf/{topology}/topology.conf"));
    conf.set_topology(TopologyConf::read("topology.conf", &units, &mut no_includes).unwrap());
    let mut settings = SlurmSettings::default();
    for setting in &conf.settings {
        settings.set(setting.key, &setting.value).unwrap();
    }
    let placement =
        if conf.node_choice() == NodeChoice::ByBlocks { PlacementRule::Block } else { PlacementRule::Tree };
    let fleet = conf.fleet().unwrap().build().unwrap();
    let site = Arc::new(conf.site(&fleet).0);
    (Cluster::with_site(Arc::new(fleet), site), Policy { placement, ..settings.policy().unwrap() })
}

/// `sbatch --exclusive --gpus-per-node=4 -N NODES`
fn request(id: JobId, nodes: u32, minutes: u64) -> JobSpec {
    let shape = Shape::Nodes { nodes, per_node: Resources { cpus: 1, gpus: 4, memory_mib: 0 } };
    let mut spec = JobSpec::new(id, SimTime::ZERO, SimDuration::from_secs(minutes * 60), shape);
    spec.terms.exclusive = true;
    spec
}

impl Decision {
    fn job(&self) -> JobSpec {
        let mut spec = request(JOB, self.nodes, 10);
        spec.terms.options.segment = self.segment;
        for option in &self.options {
            match option.split_once('=').unwrap_or((option, "")) {
                ("--spread-segments", _) => spec.terms.options.spread_segments = true,
                ("--consolidate-segments", _) => spec.terms.options.consolidate_segments = true,
                ("--exclusive", "topo") => spec.terms.options.exclusive_topology = true,
                ("--switches", value) => {
                    let mut parts = value.split('@');
                    spec.terms.options.switches = Some(parts.next().unwrap().parse::<u32>().unwrap());
                    let wait = parts.next().map(|time| switchyard_model::slurm_time(time).unwrap());
                    spec.terms.options.switch_wait = wait;
                }
                _ => panic!("{}: unknown option {option}", self.id),
            }
        }
        spec
    }

    fn occupy(&self, cluster: &mut Cluster) {
        let (fleet, busy) = (Arc::clone(cluster.fleet()), hosts(&self.busy));
        for node in fleet.nodes().iter().filter(|node| busy.iter().any(|name| **name == *node.name)) {
            let (id, Resources { cpus, gpus, memory_mib }) = (JobId(node.id.0.into()), node.capacity);
            if self.busy_by == "drained" {
                cluster.set_available(node.id, false);
                continue;
            }
            cluster.submit(Arc::new(request(id, 1, 60)), SimTime::ZERO).unwrap();
            let share = NodeShare { node: node.id, cpus, memory_mib, gpus: GpuSet::first(gpus) };
            cluster.start(id, Placement(vec![share]), SimTime::ZERO).unwrap();
        }
    }

    /// Slurm's recorded decision, in the same format as [`Self::simulated`].
    fn recorded(&self) -> String {
        let said = self.reason.as_ref().or(self.message.as_ref());
        let detail = said.cloned().or_else(|| Some(hosts(self.nodelist.as_ref()?).join(","))).unwrap();
        // Switchyard reports different reason codes than Slurm when there are too few nodes, so translate Slurm's.
        let detail = match detail.as_str() {
            "PartitionNodeLimit" => "BadConstraints",
            drained if drained.starts_with("Nodes required for job are DOWN") => "ReqNodeNotAvail",
            other => other,
        };
        let later = self
            .later
            .iter()
            .map(|later| format!(", after {} s on {}", later.after_s, hosts(&later.nodelist).join(",")));
        format!("{}: {detail}{}", self.outcome, later.collect::<String>())
    }

    fn simulated(&self) -> String {
        let (mut cluster, policy) = configure(&self.topology, self.light.as_deref());
        self.occupy(&mut cluster);
        cluster.submit(Arc::new(self.job()), SimTime::ZERO).unwrap();
        let refusal = policy.placement.refusal(&cluster, cluster.pending_job(JOB).unwrap());
        let mut scheduler = Scheduler::without_forecasts(policy);
        let until = PATIENCE + SimDuration::from_secs(self.later.as_ref().map_or(0, |later| later.after_s));
        let (mut next, mut outcome) = (Some(SimTime::ZERO), String::new());
        while let Some(now) = next.filter(|now| *now <= until) {
            let plan = scheduler.plan(&cluster, now);
            if let Some(start) = plan.starts.first() {
                let nodes = names(cluster.fleet(), start.placement.nodes()).join(",");
                return match now <= PATIENCE {
                    true => format!("started: {nodes}"),
                    false => format!("{outcome}, after {} s on {nodes}", now.as_micros() / 1_000_000),
                };
            }
            outcome = match (&refusal, &plan.waiting[0].reason) {
                (Some(problem), reason) => {
                    assert_eq!(*reason, Reason::Topology(problem.clone()), "{}", self.id);
                    format!("rejected: {}", problem.sbatch_error().unwrap())
                }
                (None, Reason::NotReached { .. }) if !outcome.is_empty() => outcome,
                (None, reason) => format!("pending: {}", reason.slurm_code()),
            };
            next = scheduler.wake_at(&cluster, now);
        }
        outcome
    }
}

#[test]
fn every_recorded_decision_is_reproduced() {
    let lines = read("block.jsonl") + &read("tree.jsonl");
    let decisions: Vec<Decision> = lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let differences: Vec<String> = decisions
        .iter()
        .map(|decision| (&decision.id, decision.recorded(), decision.simulated()))
        .filter(|(_, recorded, simulated)| recorded != simulated)
        .map(|(id, recorded, simulated)| format!("{id}\n  Slurm:      {recorded}\n  Switchyard: {simulated}"))
        .collect();
    assert!(!decisions.is_empty());
    assert!(
        differences.is_empty(),
        "{} of {} differ:\n{}",
        differences.len(),
        decisions.len(),
        differences.join("\n")
    );
}

#[test]
fn the_rows_are_those_of_scontrol_show_topology() {
    for topology in ["block-18", "block-18-36-72", "tree"] {
        let (cluster, policy) = configure(topology, None);
        let list = |nodes| names(cluster.fleet(), nodes).join(",");
        let line = |row| match row {
            TopologyRow::Block { name, index, nodes, size } => {
                format!("{name} {index} {} {size}", list(nodes))
            }
            TopologyRow::Aggregate { blocks, index, nodes, size } => {
                format!("{} {index} {} {size}", blocks.join(","), list(nodes))
            }
            TopologyRow::Switch { name, level, nodes, switches } => {
                format!("{name} {level} 1 {} {}", list(nodes), switches.join(",")).trim_end().to_owned()
            }
        };
        let rows = policy.placement.topology(cluster.fleet()).unwrap().rows();
        let values = |line: &str| {
            let values = line.split(' ').map(|pair| hosts(pair.split_once('=').unwrap().1).join(","));
            values.collect::<Vec<_>>().join(" ")
        };
        let printed = read(&format!("conf/{topology}/scontrol-show-topology.txt"));
        assert_eq!(
            rows.into_iter().map(line).collect::<Vec<_>>(),
            printed.lines().map(values).collect::<Vec<_>>()
        );
    }
}
