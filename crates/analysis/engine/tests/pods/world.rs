//! Without faults and latency, the world of the page gives the schedule of the replay of pods.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{FleetSpec, Job, SimDuration};
use switchyard_runs::pods::Ending;
use switchyard_runs::replicate::reseeded;
use switchyard_sim::{Environment, Scenario, World};

use crate::trace;

#[test]
fn each_job_starts_at_the_same_microsecond_on_the_same_nodes() {
    for (jobs, policy) in [("default", "kubernetes"), ("light", "kubernetes-pack")] {
        let trace = trace(jobs, &FleetSpec::k8s_lab());
        let schedule =
            switchyard_runs::pods::replay(&trace, &reseeded(&crate::policy(policy, None), 0, 0).discipline)
                .unwrap();
        let mut expected = BTreeMap::new();
        for span in schedule.spans.iter().filter(|span| span.ending == Ending::Finished) {
            let (start, nodes) =
                expected.entry(trace.jobs[span.pod.job].job.spec.id).or_insert((span.bound, Vec::new()));
            *start = span.bound.max(*start);
            nodes.push(span.node);
            nodes.sort_unstable();
            nodes.dedup();
        }
        let scenario = Scenario { policy: policy.into(), replicas: 3, ..Scenario::yard(0) };
        let jobs: Vec<Job> = trace.jobs.iter().map(|job| job.job.clone()).collect();
        let fleet = Arc::unwrap_or_clone(trace.fleet);
        let environment = Environment { instant: true, ..Environment::default() };
        let mut world = World::new(&Scenario { environment, ..scenario }, fleet, jobs).unwrap();
        while !world.is_done() {
            world.run_until(world.now() + SimDuration::from_secs(3600), u64::MAX);
        }
        assert_eq!(world.violations(), []);
        assert_eq!(expected.len(), world.jobs().len());
        let mut expected: Vec<_> = expected.into_iter().collect();
        expected.sort_by_key(|(_, (start, _))| *start);
        for (id, start) in expected {
            let record = world.cluster_state().job(id).unwrap();
            assert_eq!(
                (record.started_at, record.placement.nodes().map(|node| node.0).collect()),
                start,
                "{policy}: job {id}"
            );
        }
    }
}
