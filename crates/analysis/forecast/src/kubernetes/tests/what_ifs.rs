//! A what-if or a remedy gives the start times of a dump that was edited the same way.
//!
//! The starts are those by the deadlines, because sampled runtimes follow job IDs, which an edit can change.

use std::sync::Arc;

use rand::RngExt;
use serde_json::json;
use switchyard_model::{Stream, stream};

use super::{Job, NOW, SCHEDULERS, Scheduler, about, ask, node, object};
use crate::{Change, ChangeKind, LiveCluster, Question, Start};

/// Nodes `g0` to `g2` run the jobs `j0` to `j2`, and the other jobs are pending.
const NODES: usize = 3;
const JOBS: usize = 6;

#[derive(Clone)]
struct Cluster {
    scheduler: Scheduler,
    cordoned: [bool; NODES],
    jobs: Vec<Job>,
}

impl Cluster {
    fn draw(scheduler: Scheduler, draws: &mut Stream) -> Cluster {
        let cordoned = [(); NODES].map(|()| draws.random_bool(0.3));
        let job = |index: usize| {
            let mut job = scheduler.job(&format!("j{index}"), draws.random_range(1..=4));
            job.set("activeDeadlineSeconds", (3600 * draws.random_range(2..6_usize) + 420 * index).into());
            if index < NODES {
                return job.on(&format!("g{index}"));
            }
            job.pod["metadata"]["creationTimestamp"] = NOW.into();
            job.group["metadata"]["creationTimestamp"] = NOW.into();
            job.group["status"] = json!({});
            if draws.random_bool(0.2) {
                job.set("nodeSelector", json!({"kubernetes.io/hostname": "g0"}));
            }
            if scheduler == Scheduler::Kube && draws.random_bool(0.2) {
                job.set("schedulingGates", json!([{"name": "example.com/hold"}]));
            }
            job
        };
        Cluster { scheduler, cordoned, jobs: (0..JOBS).map(job).collect() }
    }

    fn read(&self) -> Arc<LiveCluster> {
        let mut others = vec![object("scheduling.k8s.io/v1", "PriorityClass", "top", json!({}))];
        others[0]["value"] = 51.into();
        for (index, is_cordoned) in self.cordoned.into_iter().enumerate() {
            let mut node = node(&format!("g{index}"));
            node["spec"]["unschedulable"] = is_cordoned.into();
            others.push(node);
        }
        self.scheduler.read(&self.jobs, &others)
    }

    fn edited(mut self, Change(kind, text): &Change) -> Cluster {
        for name in text.split(',') {
            let index = name.chars().find_map(|letter| letter.to_digit(10)).unwrap_or(0) as usize;
            let job = &mut self.jobs[index];
            match kind {
                ChangeKind::Drain | ChangeKind::Resume => self.cordoned[index] = *kind == ChangeKind::Drain,
                ChangeKind::Cancel | ChangeKind::Hold => _ = self.jobs.remove(index),
                ChangeKind::Release => job.set("schedulingGates", json!([])),
                ChangeKind::Limit => job.set("activeDeadlineSeconds", 9000.into()),
                ChangeKind::Top => match self.scheduler {
                    Scheduler::Kube => {
                        job.set("priority", 51.into());
                        job.set("preemptionPolicy", "Never".into());
                    }
                    Scheduler::Kueue => job.group["spec"]["priority"] = 51.into(),
                    _ => job.group["spec"]["priorityClassName"] = "top".into(),
                },
                _ => {}
            }
        }
        self
    }
}

fn clusters() -> impl Iterator<Item = (u64, Cluster)> {
    switchyard_test_data::seeds(3).flat_map(|seed| {
        SCHEDULERS.map(|scheduler| (seed, Cluster::draw(scheduler, &mut stream(seed, "dump"))))
    })
}

/// Many of the changes are no-ops, such as draining a cordoned node, whose edit leaves the dump as it is.
#[test]
fn a_what_if_equals_editing_the_dump() {
    use ChangeKind::{Cancel, Drain, Hold, Limit, Policy, Release, Resume, Top};
    for (seed, cluster) in clusters() {
        let live = cluster.read();
        let of_jobs = [
            (Cancel, "j1"),
            (Cancel, "j3"),
            (Hold, "j3"),
            (Release, "j4"),
            (Top, "j5"),
            (Limit, "j2=2:30:00"),
            (Limit, "j3=2:30:00"),
        ];
        for (kind, text) in
            [(Drain, "g0"), (Resume, "g0"), (Policy, live.policy_name())].into_iter().chain(of_jobs)
        {
            let change = Change(kind, text.to_owned());
            let edited = cluster.clone().edited(&change).read();
            let expected = ask(&edited, &about("")).rows;
            for row in ask(&live, &Question { what_ifs: vec![vec![change.clone()]], ..about("") }).rows {
                let name = live.label(row.job);
                assert_eq!(
                    row.beside[0].0.by_limits,
                    expected
                        .iter()
                        .find(|row| edited.label(row.job) == name)
                        .map_or(Start::Never, |row| row.start.by_limits),
                    "{seed} {:?}: {name} with {change}",
                    cluster.scheduler
                );
            }
        }
    }
}

#[test]
fn a_remedy_helps_when_it_is_followed() {
    let mut followed = 0;
    for (seed, cluster) in clusters() {
        let answer = ask(&cluster.read(), &Question { remedies: true, ..about("j5") });
        for change in answer.remedies.iter().flat_map(|line| &line.change) {
            let after = ask(&cluster.clone().edited(change).read(), &about("j5")).rows[0].start.by_limits;
            assert!(
                after.at().is_some_and(|at| at < answer.rows[0].start.by_limits.bound()),
                "{seed} {:?}: {change}",
                cluster.scheduler
            );
            followed += 1;
        }
    }
    assert!(switchyard_test_data::is_short() || followed > 0);
}
