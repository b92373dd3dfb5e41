//! The sample cluster at other sizes, with the same kinds of nodes and jobs, from one node to thousands.

use std::sync::Arc;

use switchyard_model::{FleetSpec, JobSpec, SimDuration, SimTime};
use switchyard_workload::generate::MOST_NODES;
use switchyard_workload::{Generator, LoadScale, Recipe, Workload};

use crate::{Scenario, WorkloadSource};

/// The time at which the first screen opens, when all GPUs are busy and jobs are pending.
pub const FIRST_MOMENT: SimTime = SimTime::from_secs(600);

/// The sample cluster's default node count, which its jobs are designed for.
pub const USUAL: u32 = 32;
/// The number of jobs that fill the default sample cluster at the start.
const FIRST_JOBS: u32 = 48;
const FILLED_WITHIN: SimDuration = SimDuration::from_secs(180);
/// The default sample cluster's job count. Larger clusters get more jobs, at a higher rate.
const JOBS: u32 = 2_000;
/// The job limit for the largest clusters, which is a few hours of work.
const MOST_JOBS: u32 = 20_000;
/// Matches how long Slurm (`SlurmdTimeout`) and Kubernetes (the unreachable toleration) wait for an
/// unresponsive node.
const LEASE: SimDuration = SimDuration::from_secs(300);

/// The first screen's scenario. All runs in the page use its timing.
pub fn page_scenario(seed: u64) -> Scenario {
    let mut scenario = Scenario::yard(seed);
    scenario.timing.lease_micros = LEASE.as_micros();
    scenario
}

fn size_of(nodes: Option<u32>) -> u32 {
    nodes.unwrap_or(USUAL).clamp(1, MOST_NODES)
}

/// The jobs of the first screen on `nodes` nodes. Unlike [`yard_scenario`], this shows what more or fewer nodes would change.
pub fn same_jobs_on(nodes: u32, seed: u64) -> Scenario {
    let mut fleet = FleetSpec::yard();
    fleet.classes.iter_mut().for_each(|class| class.count = size_of(Some(nodes)));
    Scenario { fleet: Some(fleet), ..page_scenario(seed) }
}

/// The first screen's scenario, with `nodes` nodes or at its default size.
pub fn yard_scenario(nodes: Option<u32>, seed: u64) -> Scenario {
    let nodes = size_of(nodes);
    if nodes == USUAL {
        return page_scenario(seed);
    }
    // Jobs are only shrunk if they could never fit on a smaller cluster.
    let workload = WorkloadSource::Trace { file: "yard".into(), as_is: nodes > USUAL };
    Scenario { workload, ..same_jobs_on(nodes, seed) }
}

/// The sample scenario, plus a newly generated workload if the cluster isn't the default size.
pub fn yard_of(nodes: Option<u32>, seed: u64) -> (Scenario, Option<Workload>) {
    let (scenario, nodes) = (yard_scenario(nodes, seed), size_of(nodes));
    let recipe =
        Recipe::new(Generator::Yard, JOBS.saturating_mul(nodes.div_ceil(USUAL)).min(MOST_JOBS), seed);
    let Some(Ok(mut workload)) = (nodes != USUAL).then(|| recipe.generate(None)) else {
        return (scenario, None);
    };
    if nodes > USUAL {
        let faster = LoadScale::Times(f64::from(nodes) / f64::from(USUAL));
        // This can't fail, because the workload has a nonzero load.
        drop(faster.apply(&mut workload, 0));
        fill(&mut workload, (FIRST_JOBS * nodes / USUAL) as usize);
    }
    (scenario, Some(workload))
}

/// Submits the `first` jobs within the opening minutes, as on the first screen. The rest keep their spacing.
fn fill(workload: &mut Workload, first: usize) {
    let Some(begin) = workload.jobs.get(first).map(|job| job.spec.submit) else { return };
    let filled = SimTime::ZERO + FILLED_WITHIN;
    for (place, job) in workload.jobs.iter_mut().enumerate() {
        let submit = if place < first {
            SimTime::from_micros(FILLED_WITHIN.as_micros() * place as u64 / first as u64)
        } else {
            filled + job.spec.submit.since(begin)
        };
        job.spec = Arc::new(JobSpec { submit, ..(*job.spec).clone() });
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::World;

    #[test]
    fn jobs_survive_five_minutes_without_the_control_plane() {
        let (mut world, _) = World::from_scenario(&page_scenario(5), None).unwrap();
        world.run_until(SimTime::from_secs(600), u64::MAX);
        for id in (0..3).map(switchyard_model::ReplicaId) {
            world.apply(crate::Command::CrashReplica(id)).unwrap();
        }
        world.run_until(SimTime::from_secs(890), u64::MAX);
        assert!(world.busy_units() * 2 > world.units());
        world.run_until(SimTime::from_secs(905), u64::MAX);
        assert_eq!(world.busy_units(), 0);
    }

    #[test]
    fn sample_clusters_of_all_sizes_fill_up_quickly() {
        for nodes in [1, 32, 128] {
            let (scenario, workload) = yard_of(Some(nodes), 5);
            let (mut world, _) = World::from_scenario(&scenario, workload).unwrap();
            assert_eq!(world.fleet().nodes().len(), nodes as usize);
            world.run_until(SimTime::from_secs(600), u64::MAX);
            assert!(world.busy_units() * 2 > world.units(), "{nodes} nodes: {} busy", world.busy_units());
        }
    }

    #[test]
    fn forty_nodes_get_the_jobs_of_the_first_screen_and_have_a_shorter_queue() {
        const FIRST_SEED: u64 = 56;
        let [usual, larger] = [page_scenario(FIRST_SEED), same_jobs_on(40, FIRST_SEED)].map(|scenario| {
            let (mut world, _) = World::from_scenario(&scenario, None).unwrap();
            world.run_until(FIRST_MOMENT, u64::MAX);
            world
        });
        assert_eq!((usual.fleet().nodes().len(), larger.fleet().nodes().len()), (32, 40));
        let jobs = |world: &World| format!("{:?}", world.jobs());
        assert!(jobs(&usual) == jobs(&larger), "the jobs differ");
        assert!(larger.counts().pending < usual.counts().pending);
    }
}
