//! The ready-made comparisons. Links name them, so their runs must not change.

use switchyard_model::FleetSpec;
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_settings::mix::Mix;
use switchyard_settings::values;
use switchyard_sim::sizes::page_scenario;
use switchyard_sim::{Scenario, WorkloadSource};
use switchyard_workload::LoadScale;

use super::Side;

#[derive(Debug, PartialEq, Eq)]
pub struct Example {
    /// Its name in links.
    pub name: &'static str,
    /// The name of its run.
    title: &'static str,
    /// What it answers, for the menu.
    pub question: &'static str,
    /// Where its workload was published, as a sentence. It is empty for our own.
    pub credit: &'static str,
    /// The generator, the number of jobs and the seed.
    recipe: (&'static str, u32, u64),
    fleet: &'static str,
    policy: &'static str,
    pub(super) sides: [&'static str; 2],
    /// The number of nodes and the GPU load in percent, if the visitor can adjust them.
    nodes: Option<u32>,
    load: Option<u32>,
}

const BACKFILL: Example = Example {
    credit: "",
    name: "backfill",
    title: "Backfill off and on",
    question: "Does backfill help?",
    recipe: ("yard", 300, 0),
    fleet: "yard",
    policy: Side::SLURM,
    sides: ["current+backfill=off", "current"],
    nodes: Some(16),
    load: Some(95),
};

/// The first one is the default.
pub static ALL: [Example; 5] = [
    BACKFILL,
    Example {
        name: "limits",
        title: "Requested and exact limits",
        question: "Do exact time limits help?",
        sides: ["current", "current+limits=exact"],
        ..BACKFILL
    },
    Example {
        name: "kubernetes",
        title: "Slurm and Kubernetes",
        question: "Slurm or Kubernetes?",
        sides: ["current", "kubernetes"],
        ..BACKFILL
    },
    Example {
        name: "slurm-lab",
        title: "slurm-scheduler-lab's run",
        question: "Does backfill help CPU jobs?",
        credit: "Jobs and cluster from slurm-scheduler-lab, by Zhanyl-tech.",
        recipe: ("seed-lab-v01", 300, 5),
        fleet: "seed-lab",
        policy: "seed-lab-v01",
        nodes: None,
        load: None,
        ..BACKFILL
    },
    Example {
        name: "k8s-lab",
        title: "k8s-gpu-scheduler-lab's jobs",
        question: "Kubernetes or Volcano?",
        credit: "Jobs and cluster from k8s-gpu-scheduler-lab, by Zhanyl-tech.",
        recipe: ("k8s-lab", 800, 0),
        fleet: "k8s-lab",
        policy: "kubernetes",
        sides: ["current", "volcano"],
        nodes: None,
        load: None,
    },
];

/// An example with the visitor's adjustments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ExampleRun {
    pub example: &'static Example,
    pub nodes: Option<u32>,
    pub load: Option<u32>,
}

impl ExampleRun {
    /// The sizes on offer. The largest jobs need 16 nodes.
    pub const SIZES: [u32; 4] = [16, 24, 32, 64];

    pub fn named(name: &str) -> Result<ExampleRun, String> {
        let example = ALL.iter().find(|example| example.name == name).ok_or("there is no such example")?;
        Ok(ExampleRun { example, nodes: example.nodes, load: example.load })
    }

    /// Changes `nodes` or `load`.
    pub fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
        let [fewest, .., most] = Self::SIZES;
        match (key, &mut self.nodes, &mut self.load) {
            ("nodes", Some(nodes), _) => *nodes = values::whole(value, fewest, most)?,
            ("load", _, Some(load)) => *load = values::whole(value, Mix::LOADS.0, Mix::LOADS.1)?,
            _ => return Err("it is fixed in this example".to_owned()),
        }
        Ok(())
    }

    pub(super) fn keys(self) -> Vec<(&'static str, String)> {
        let mut keys = vec![("example", self.example.name.to_owned())];
        for (key, own, usual) in
            [("nodes", self.nodes, self.example.nodes), ("load", self.load, self.example.load)]
        {
            keys.extend(own.filter(|_| own != usual).map(|value| (key, value.to_string())));
        }
        keys
    }

    pub fn source(self) -> RunSource {
        let Example { title, recipe: (name, jobs, seed), fleet, policy, .. } = *self.example;
        let scenario = Scenario {
            name: title.into(),
            fleet: FleetSpec::named(fleet),
            workload: WorkloadSource::Generate { name: name.into(), jobs, seed },
            policy: policy.into(),
            ..page_scenario(seed)
        };
        let mut source = RunSource::new(scenario, JobSource::Scenario);
        source.request.spec.nodes = self.nodes;
        source.request.spec.load = self.load.map(|load| LoadScale::GpuPercent(load.into()));
        for class in source.scenario.fleet.iter_mut().flat_map(|fleet| &mut fleet.classes) {
            class.count = self.nodes.unwrap_or(class.count);
        }
        source
    }
}
