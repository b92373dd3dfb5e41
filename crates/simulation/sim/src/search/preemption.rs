//! Puts a run of the search under a preemptive policy, at a site whose limits can refuse the starts that the policy chooses.

use rand::RngExt as _;
use switchyard_model::{Limits, Qos, Site, Stream};
use switchyard_scheduler::{Policy, Preempt};

use crate::scenario::{Scenario, WorkloadSource};

const QOS: [&str; 2] = ["limited", "urgent"];

pub(super) fn scenario(plain: &Scenario, chance: &mut Stream) -> Option<Scenario> {
    let mut jobs = plain.workload.listed().to_vec();
    for job in &mut jobs {
        job.qos = Some(QOS[usize::from(chance.random_bool(0.4))].into());
        // A pass can only start several jobs if most are small.
        if chance.random_bool(0.6) {
            job.nodes = 1;
        }
    }
    let [limited, urgent] = QOS.map(|name| Qos { name: name.into(), ..Qos::default() });
    let qos = vec![
        Qos { limits: Limits { jobs: Some(1), ..Limits::default() }, ..limited },
        Qos { priority: 1, preempt: vec![QOS[0].into()], ..urgent },
    ];
    let mut scenario = Scenario { workload: WorkloadSource::Jobs(jobs), ..plain.clone() };
    scenario.environment.site = Site { qos, ..Site::default() }.into();
    let policy = Policy { name: "preemptive".into(), ..policy(chance)? };
    scenario.policy = policy.name.clone();
    scenario.policies.push(policy);
    Some(scenario)
}

fn policy(chance: &mut Stream) -> Option<Policy> {
    match chance.random_range(0..3) {
        0 => Policy::named("srtf").ok(),
        1 => {
            let mut policy = Policy::named("rr").ok()?;
            // The usual quantum is longer than any of the jobs.
            policy.set("quantum", "10s").ok().map(|_| policy)
        }
        _ => Some(Policy { preempt: Some(Preempt::default()), ..Policy::named("slurm").ok()? }),
    }
}
