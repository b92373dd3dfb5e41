//! The Queues view on the recorded Kueue cases `reclaim_any` and `trap_fragmentation`, as the labs set them up.
#![allow(clippy::disallowed_methods)]
#![allow(clippy::unwrap_used, clippy::float_cmp)]

use serde_json::Value;
use switchyard_model::{NodeId, SimTime};
use switchyard_queues::{JobState, StepKind};
use switchyard_runs::cluster_builder::PlanFiles;
use switchyard_runs::run_source::RunSource;
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_sim::{Command, Scenario};

use super::*;

fn lab_world(lab: &str, minutes: u64) -> World {
    let path = format!("{}/../../../traces/labs/{lab}.json", env!("CARGO_MANIFEST_DIR"));
    let lab: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    let mut world =
        World::from_scenario(&Scenario::from_json(&lab["scenario"].to_string()).unwrap(), None).unwrap().0;
    world.run_until(SimTime::from_secs(60 * minutes), u64::MAX);
    world
}

fn view(world: &World) -> QueuesView {
    QueuesView::of(world, &Accounts::of(world.jobs())).unwrap()
}

#[test]
fn an_idle_team_has_lent_its_quota_to_the_two_that_borrow() {
    let view = view(&lab_world("quotas", 10));
    let summaries: Vec<String> = view.rows.iter().map(QueueRow::summary).collect();
    assert_eq!(
        summaries,
        [
            "climate: 0 GPUs admitted and 0 GPUs working, with a quota of 4 GPUs. It has lent 4 GPUs. 0 jobs pending.",
            "genomics: 4 GPUs admitted and 4 GPUs working, with a quota of 2 GPUs. It has borrowed 2 GPUs. 0 jobs pending.",
            "language: 4 GPUs admitted and 4 GPUs working, with a quota of 2 GPUs. It has borrowed 2 GPUs. 0 jobs pending.",
        ]
    );
    assert_eq!(view.rows[0].lent, [(view.rows[1].color, 2.0), (view.rows[2].color, 2.0)]);
    assert!(view.nodes.is_empty());
}

#[test]
fn the_working_gpus_of_the_teams_add_up_to_the_utilization() {
    let mut world =
        RunSource::planned(&ClusterPlan::quotas(), &PlanFiles::default()).unwrap().world().unwrap();
    for (minute, node) in (10..40).step_by(3).zip(0..) {
        world.run_until(SimTime::from_secs(60 * minute), u64::MAX);
        let rows = view(&world).rows;
        let working: f64 = rows.iter().map(|row| row.working).sum();
        assert_eq!(
            working,
            f64::from(world.busy_units() - world.stuck_at(world.now()).busy),
            "minute {minute}"
        );
        assert!(working < rows.iter().map(|row| row.used).sum());
        world.apply(Command::CrashNode(NodeId(node))).unwrap();
    }
}

#[test]
fn an_eviction_is_explained_while_it_lasts_and_afterward_for_its_victims() {
    let mut world = lab_world("quotas", 15);
    world.apply(Command::SetReclaim(true)).unwrap();
    world.run_until(SimTime::from_secs(20 * 60 - 1), u64::MAX);
    while !view(&world).rows[0].pending.iter().any(|job| job.is_next) {
        assert!(world.now() < SimTime::from_secs(21 * 60));
        world.step();
    }
    let during = view(&world);
    let shown = during.explanations(None)[0];
    insta::assert_snapshot!(shown.title, @"Preempted jobs 4 and 2 for job 5");
    let about_victims =
        shown.steps.iter().filter(|step| matches!(step.kind, StepKind::Evict | StepKind::Spare));
    let about_victims: Vec<_> = about_victims.map(|step| (step.kind, step.job.0)).take(3).collect();
    assert_eq!(about_victims, [(StepKind::Evict, 4), (StepKind::Spare, 3), (StepKind::Evict, 2)]);

    world.run_until(SimTime::from_secs(25 * 60), u64::MAX);
    let after = view(&world);
    let titles: Vec<&str> =
        after.explanations(Some(JobId(4))).iter().map(|one| &*one.title).take(2).collect();
    assert_eq!(titles, ["Why job 4 is pending", "Preempted jobs 4 and 2 for job 5"]);
}

#[test]
fn a_single_queue_shows_quota_that_no_node_can_honor() {
    let view = view(&lab_world("quota-without-room", 10));
    let states: Vec<JobState> = view.rows[0].holding.iter().map(|job| job.state).collect();
    assert_eq!(states, [JobState::Running, JobState::Running, JobState::Admitted]);
    let mut idle: Vec<f64> = view.nodes.iter().map(|node| node.idle).collect();
    idle.sort_by(f64::total_cmp);
    assert_eq!(idle, [5.0, 6.0]);
    assert_eq!([&*view.meters[0].value, &*view.meters[1].value], ["81%", "31%"]);
    let last_step = |job| view.pending[&JobId(job)].steps.last().unwrap().kind;
    assert_eq!((last_step(3), last_step(4)), (StepKind::NoRoom, StepKind::NoQuota));
}

#[test]
fn only_small_neighbors_in_the_same_state_are_merged() {
    let (label, detail) = (String::new(), String::new());
    let one = Block {
        job: Some(JobId(1)),
        label,
        number: None,
        detail,
        gpus: 1.0,
        state: JobState::Running,
        color: 0,
        is_next: false,
    };
    let large = Block { gpus: 8.0, ..one.clone() };
    let admitted = Block { state: JobState::Admitted, ..one.clone() };
    let blocks = merged(&[one.clone(), one.clone(), one.clone(), large, one, admitted], 2.0);
    assert_eq!(blocks.iter().map(|block| block.gpus).collect::<Vec<_>>(), [3.0, 8.0, 1.0, 1.0]);
    assert_eq!((blocks[0].job, &*blocks[0].label), (None, "3 jobs"));
}
