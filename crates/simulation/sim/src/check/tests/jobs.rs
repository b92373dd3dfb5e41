//! Violations in the requests, starts and ends that are committed.

use switchyard_model::{JobSpec, Outcome, Shape};
use switchyard_queues::{Admission, Queues, Team};
use switchyard_scheduler::{BoundPod, Reservation, Start, check_queues};

use super::*;
use crate::cluster_state::{Cause, Evidence, NodeState, Op, Request};
use crate::policies::Policies;
use crate::sabotage::{Broken, Sabotage};

const AT: SimTime = SimTime::ZERO;

/// A cluster state with two nodes, and the checker that watches it.
struct Run {
    checker: InvariantChecker,
    state: ClusterState,
    fleet: Arc<Fleet>,
    broken: Broken,
}

impl Run {
    /// The jobs belong to account `a`, and each is given as its nodes and its time limit in seconds.
    fn new(jobs: &[(u32, u64)]) -> Run {
        let fleet = Arc::new(FleetSpec::uniform("n", 2, NODE).build().unwrap());
        let state =
            ClusterState::new(&fleet, Setting { policy: "fcfs".into(), backfill: false }, Roster::new(3, 0));
        let mut run = Run { checker: checker(), state, fleet, broken: Broken::default() };
        for node in [NodeId(0), NodeId(1)] {
            run.commit(&Line::Node {
                node,
                incarnation: 1,
                state: NodeState::Up,
                evidence: Evidence::Report,
                at: AT,
            });
        }
        for (seq, &(nodes, limit)) in (1..).zip(jobs) {
            let mut spec = JobSpec::new(
                JobId(seq),
                AT,
                SimDuration::from_secs(limit),
                Shape::Nodes { nodes, per_node: NODE },
            );
            spec.account = "a".into();
            run.commit(&Line::Request(Request { session: 1, seq, op: Op::Submit(Arc::new(spec)) }));
        }
        run
    }

    /// Tells the checker that the entry took effect, even if the cluster state refuses it.
    fn commit(&mut self, entry: &Line) -> Vec<Invariant> {
        self.state.apply(entry, &self.fleet, &Policies::new(&[], &"fcfs".into()).unwrap(), self.broken);
        self.checker.committed(entry, Applied::Done, &self.state, &self.fleet);
        broken(&self.checker)
    }

    /// Limits account `a` to one node.
    fn limit(&mut self, kind: Kind) {
        let (mut queues, mut team) = (Queues::default(), Team::new("a", NODE.gpus));
        team.borrow = Some(0);
        queues.teams = vec![team, Team::new("b", NODE.gpus)];
        self.checker.set_limits(Some(&check_queues(kind, &queues, &self.fleet).unwrap()), &self.state, None);
    }
}

fn whole(node: u32) -> NodeShare {
    NodeShare { cpus: NODE.cpus, ..share(node, 0xFF) }
}

fn start(job: u64, node: u32) -> Line {
    Line::Start {
        job: JobId(job),
        attempt: 1,
        placement: Placement(vec![whole(node)]),
        at: AT,
        backfilled: false,
    }
}

const FINISH: Line = Line::Finish { job: JobId(1), attempt: 1, outcome: Outcome::Completed, at: AT };

#[test]
fn a_retried_request_that_gets_another_reply_or_takes_effect_again_is_detected() {
    let mut run = Run::new(&[]);
    let request = Line::Request(Request { session: 1, seq: 1, op: Op::SetBackfill(true) });
    run.checker.answered(1, Reply::Accepted);
    run.checker.answered(1, Reply::Accepted);
    assert_eq!(run.commit(&request), []);
    assert_eq!(run.commit(&request), [Invariant::ExactlyOnce]);
    run.checker.answered(1, Reply::NotPossible);
    assert_eq!(broken(&run.checker), [Invariant::ExactlyOnce; 2]);
}

#[test]
fn pods_that_share_a_node_and_overcommit_its_devices_are_detected() {
    let devices = |count| [("rdma/ib", count)].into_iter().collect();
    for (each, expected) in [(2, vec![]), (3, vec![Invariant::Exclusive])] {
        let (mut run, mut fleet) = (Run::new(&[]), FleetSpec::uniform("n", 2, NODE));
        fleet.classes[0].resources.add_all(&devices(4));
        run.fleet = Arc::new(fleet.build().unwrap());
        run.checker.ledger.pods_share_nodes = true;
        let per_node = Resources { cpus: NODE.cpus / 2, gpus: NODE.gpus / 2, memory_mib: 0 };
        let mut spec =
            JobSpec::new(JobId(1), AT, SimDuration::from_secs(60), Shape::Nodes { nodes: 2, per_node });
        spec.add_resources(&devices(each)).unwrap();
        run.commit(&Line::Request(Request { session: 1, seq: 1, op: Op::Submit(Arc::new(spec)) }));
        assert_eq!(run.commit(&start(1, 0)), expected);
    }
}

#[test]
fn a_late_reply_to_an_earlier_request_hides_no_conflicting_reply() {
    let mut checker = checker();
    checker.answered(2, Reply::Accepted);
    checker.answered(1, Reply::NotPossible);
    assert_eq!(broken(&checker), []);
    checker.answered(2, Reply::NotPossible);
    assert_eq!(broken(&checker), [Invariant::ExactlyOnce]);
}

#[test]
fn a_leader_that_lacks_an_accepted_job_is_detected() {
    let Run { mut checker, state, .. } = Run::new(&[(1, 60)]);
    checker.promised(JobId(1));
    checker.leader_acts(A, &state);
    assert_eq!(broken(&checker), []);
    checker.promised(JobId(2));
    checker.leader_acts(A, &state);
    assert_eq!(broken(&checker), [Invariant::AcceptedSurvives]);
}

#[test]
fn a_job_that_starts_on_too_few_nodes_is_detected() {
    let mut run = Run::new(&[(1, 60), (2, 60)]);
    assert_eq!(run.commit(&start(1, 0)), []);
    assert_eq!(run.commit(&start(2, 1)), [Invariant::GangWhole]);
}

#[test]
fn a_job_that_ends_twice_or_while_it_still_runs_is_detected() {
    let mut run = Run::new(&[(1, 60)]);
    run.commit(&start(1, 0));
    assert_eq!(run.commit(&FINISH), []);
    assert_eq!(run.commit(&FINISH), [Invariant::EndsOnce]);

    let mut run = Run::new(&[(1, 60)]);
    run.commit(&start(1, 0));
    run.checker.part_starts(AttemptId { job: JobId(1), attempt: 1 }, whole(0), NODE);
    assert_eq!(run.commit(&FINISH), [Invariant::EndsOnce]);
}

#[test]
fn a_pod_that_is_bound_to_the_gpus_of_a_running_job_is_detected() {
    let bind =
        |node| Line::Bind { job: JobId(2), pods: vec![BoundPod { share: whole(node), since: AT }], at: AT };
    let mut run = Run::new(&[(1, 60), (2, 60)]);
    run.commit(&start(1, 0));
    assert_eq!(run.commit(&bind(1)), []);
    assert_eq!(run.commit(&bind(0)), [Invariant::Exclusive]);
}

#[test]
fn a_requeued_job_that_keeps_its_node_is_detected() {
    for (leaks, expected) in [(false, &[][..]), (true, &[Invariant::Conserved])] {
        let mut run = Run::new(&[(1, 60)]);
        run.broken = Broken::default().set(Sabotage::RequeuedJobsHoldNothing, leaks);
        run.commit(&start(1, 0));
        assert_eq!(
            run.commit(&Line::Requeue { job: JobId(1), attempt: 1, cause: Cause::Ordered, at: AT }),
            expected
        );
    }
}

#[test]
fn a_backfilled_job_that_runs_past_the_reservation_is_detected() {
    // Job 1 holds a node for 100 s, and job 2 has reserved both from then on. Job 3 is backfilled on the idle one.
    let backfill = |limit| {
        let mut run = Run::new(&[(1, 100), (2, 60), (1, limit)]);
        run.commit(&start(1, 0));
        let mut cluster = Cluster::new(Arc::clone(&run.fleet));
        run.state.jobs().values().for_each(|record| cluster.submit(Arc::clone(&record.spec), AT).unwrap());
        cluster.start(JobId(1), Placement(vec![whole(0)]), AT).unwrap();
        let nodes = vec![NodeId(0), NodeId(1)];
        let plan = Plan {
            starts: vec![Start { job: JobId(3), placement: Placement(vec![whole(1)]), backfilled: true }],
            reservations: vec![Reservation {
                job: JobId(2),
                at: SimTime::from_secs(100),
                nodes,
                waits_for: vec![JobId(1)],
            }],
            ..Plan::default()
        };
        run.checker.planned(&Discipline::EasyMachine, &plan, &cluster, &run.state);
        broken(&run.checker)
    };
    assert_eq!(backfill(100), []);
    assert_eq!(backfill(101), [Invariant::ReservationKept]);
}

#[test]
fn a_start_beyond_the_limit_of_a_queue_is_detected() {
    let mut run = Run::new(&[(1, 60), (1, 60)]);
    run.limit(Kind::Volcano);
    assert_eq!(run.commit(&start(1, 0)), []);
    assert_eq!(run.commit(&start(2, 1)), [Invariant::QuotaLimits]);
}

#[test]
fn a_start_without_an_admission_is_detected_under_kueue() {
    let mut run = Run::new(&[(1, 60), (1, 60)]);
    run.limit(Kind::Kueue);
    run.commit(&Line::Admit {
        job: JobId(1),
        attempt: 1,
        admission: Admission::new("default", 1, AT),
        at: AT,
    });
    assert_eq!(run.commit(&start(1, 0)), []);
    assert_eq!(run.commit(&start(2, 1)), [Invariant::QuotaLimits]);
}
