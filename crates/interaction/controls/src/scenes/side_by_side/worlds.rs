//! Builds each side's world from the run's cluster and jobs, with the code that What if uses for its replays.

use std::error::Error;
use std::sync::Arc;

use switchyard_engine::what_if::Study;
use switchyard_queues::Queues;
use switchyard_runs::cluster::{Cluster, Jobs};
use switchyard_runs::replicate::Replicate;
use switchyard_runs::resolve::{conditions_of, start_with};
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_settings::OF_CONF;
use switchyard_sim::{Environment, Scenario, WorkloadSource, World};
use switchyard_workload::generate::MOST_NODES;
use switchyard_workload::{Workload, fleet_for};

use super::{OTHER_WORKLOADS, Pair, Side};
use crate::scenes::Worlds;

/// Beyond either of these, two sides wouldn't fit the page's frame time and memory.
const MOST_NODES_TWICE: u32 = 256;
const MOST_JOBS_TWICE: usize = 100_000;

type Fallible<T> = Result<T, Box<dyn Error>>;

pub(super) fn of(pair: &Pair, source: &RunSource) -> Result<Worlds, String> {
    let build = || -> Fallible<Worlds> {
        let base = Base::of(source, pair.workload)?;
        let main = base.cluster(&pair.sides[pair.main_side], source)?;
        let other = base.cluster(&pair.sides[1 - pair.main_side], source)?;
        let fits_twice =
            main.nodes().max(other.nodes()) <= MOST_NODES_TWICE && base.start.jobs().len() <= MOST_JOBS_TWICE;
        Ok(Worlds { main: base.world(&main)?, twin: fits_twice.then(|| base.world(&other)).transpose()? })
    };
    build().map_err(|error| error.to_string())
}

/// What both sides start from.
struct Base {
    scenario: Scenario,
    start: World,
    study: Study,
}

impl Base {
    fn of(source: &RunSource, workload: u32) -> Fallible<Base> {
        let mut source = RunSource { from: None, ..source.clone() };
        source.scenario.seed = source.scenario.seed.wrapping_add(workload.into());
        let mut is_generated = matches!(source.jobs, JobSource::Mix);
        if let WorkloadSource::Generate { seed, .. } = &mut source.scenario.workload {
            (*seed, is_generated) = (seed.wrapping_add(workload.into()), true);
        }
        let (start, scenario, contents) =
            (source.loaded_world()?, source.full_scenario()?, source.loaded_contents()?);
        let own_jobs = start.jobs().iter().filter(|job| !start.is_model_replica(job.spec.id)).cloned();
        let all = Workload {
            unix_start: start.environment().unix_start,
            origin: contents.as_ref().map(|contents| contents.origin).unwrap_or_default(),
            ..Workload::new(&scenario.name, own_jobs.collect())
        };
        let part = match workload {
            1.. if start.environment().initial.is_some() => {
                return Err("a snapshot can't be split into parts".into());
            }
            1.. if !is_generated => Replicate::nth_slice(workload, OTHER_WORKLOADS, all.jobs.len()),
            _ => Replicate::Whole,
        };
        let fleet = scenario.fleet.clone().or_else(|| Some(contents?.fleet.clone()));
        let mut cluster = Cluster::new(
            fleet.unwrap_or_else(|| fleet_for(&all)),
            part.site(start.site(), Some(&all)),
            start.policy(),
            conditions_of(&scenario),
        );
        cluster.conf_policy = scenario.policies.iter().find(|policy| *policy.name == *OF_CONF).cloned();
        // The jobs of a planned cluster already have its load.
        cluster.job_changes.load = source.request.spec.load.filter(|_| source.planned.is_none());
        let study = Study::new(cluster, Jobs::Trace(Arc::new(part.cut_from(&all)?)), vec![scenario.seed]);
        Ok(Base { scenario, start, study })
    }

    fn cluster(&self, side: &Side, source: &RunSource) -> Fallible<Cluster> {
        let (spec, mut cluster) = (side.policy_in(source), self.study.cluster.clone());
        let defined = self.scenario.policies.iter().find(|policy| *policy.name == *spec.base);
        let variant = spec.variant(defined, cluster.job_changes)?;
        (cluster.policy, cluster.job_changes) = (variant.policy, variant.job_changes);
        cluster.grants_preemption = variant.grants_preemption;
        if let Some(change) = &side.change {
            cluster = cluster.changed(change)?;
        }
        if cluster.nodes() > MOST_NODES.max(self.study.cluster.nodes()) {
            return Err(format!("the page can play at most {MOST_NODES} nodes").into());
        }
        Ok(cluster)
    }

    /// Decisions take no time in this world, so that its jobs start when they do in the replays behind the results.
    fn world(&self, side: &Cluster) -> Fallible<World> {
        let (Cluster { fleet, site, policy, conditions, .. }, workload) = self.study.inputs(side, 0)?;
        let nodes =
            if fleet == self.study.cluster.fleet { self.start.fleet().clone() } else { fleet.build()? };
        let environment =
            Environment { site: Arc::new(site), instant: true, ..self.scenario.environment.clone() };
        let mut scenario = Scenario {
            services: conditions.services,
            ..Scenario {
                hardware: conditions.hardware,
                environment,
                fleet: Some(fleet),
                expect: Vec::new(),
                ..self.scenario.clone()
            }
            .with_queues(Queues::clone(&conditions.queues))
        };
        let before = &self.study.cluster.conditions;
        if conditions.reliability != before.reliability {
            scenario = scenario.with_reliability(conditions.reliability);
        }
        if conditions.profiles != before.profiles {
            scenario.profiles = conditions.profiles;
        }
        start_with(&mut scenario, &policy);
        Ok(World::new(
            &Scenario { input_table: self.start.input_table().clone(), ..scenario },
            nodes,
            workload.jobs,
        )?)
    }
}
