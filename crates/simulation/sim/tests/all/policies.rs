//! The operator chooses another policy: it goes through the log, and counts once it is committed.

use crate::harness::{assert_sound, job, pass, scenario, world};
use switchyard_model::{JobId, ReplicaId, SimTime};
use switchyard_scheduler::{Discipline, Policy, Preempt};
use switchyard_sim::{Command, Event, JobState, Scenario, ScenarioError, World};

fn start(scenario: &Scenario, jobs: Vec<switchyard_model::Job>) -> Result<World, ScenarioError> {
    World::new(scenario, scenario.fleet.clone().unwrap().build().unwrap(), jobs)
}

fn set(world: &mut World, policy: &str) {
    world.apply(Command::SetPolicy(policy.into())).unwrap();
}

fn running(world: &World) -> Vec<u64> {
    let running = world.cluster_state().jobs().iter().filter(|(_, record)| record.state == JobState::Running);
    running.map(|(job, _)| job.0).collect()
}

#[test]
fn a_new_policy_applies_once_it_is_committed() {
    // The first takes three of four nodes, the second waits for all of them, the third would fit beside the first.
    let jobs = vec![job(1, 10, 600, 600, 3), job(2, 20, 60, 60, 4), job(3, 30, 60, 60, 1)];
    let mut setup = scenario(1, 5, 4);
    setup.policy = "fcfs".into();
    let mut world = start(&setup, jobs).unwrap();
    pass(&mut world, 100);
    assert_eq!(running(&world), [1]);
    set(&mut world, "easy-machine");
    assert_eq!((&*world.setting().policy, &*world.asked_setting().policy), ("fcfs", "easy-machine"));
    pass(&mut world, 1);
    assert_eq!((&*world.setting().policy, world.setting().backfill), ("easy-machine", true));
    assert_eq!(running(&world), [1, 3], "a pass follows at once");
    let told = world.events().iter().any(|record| record.event == Event::PolicySet("easy-machine".into()));
    assert!(told);
    assert_sound(&world);
}

#[test]
fn a_policy_requested_without_a_leader_is_applied_by_the_next_leader() {
    let mut world = world(2, 5, 4, Vec::new());
    pass(&mut world, 30);
    let leader = world.leader().unwrap().0.id();
    world.apply(Command::CrashReplica(leader)).unwrap();
    set(&mut world, "fcfs");
    assert_eq!((&*world.setting().policy, &*world.asked_setting().policy), ("easy-machine", "fcfs"));
    pass(&mut world, 30);
    assert_eq!(*world.setting(), world.asked_setting());
    let policy_of = |world: &World| {
        let (leader, _) = world.leader().unwrap();
        leader.controller().unwrap().policy().clone()
    };
    assert_eq!(policy_of(&world), Policy::named("fcfs").unwrap());
    let second = world.leader().unwrap().0.id();
    world.apply(Command::RestartReplica(leader)).unwrap();
    world.apply(Command::CrashReplica(second)).unwrap();
    pass(&mut world, 30);
    assert_eq!(policy_of(&world), Policy::named("fcfs").unwrap(), "it stands in the cluster state");
}

#[test]
fn the_backfill_switch_applies_to_the_chosen_policy() {
    let mut world = world(3, 3, 2, Vec::new());
    pass(&mut world, 30);
    let mut after = |command| {
        world.apply(command).unwrap();
        pass(&mut world, 1);
        world.policy().name
    };
    assert_eq!(&*after(Command::SetPolicy("easy".into())), "easy");
    assert_eq!(&*after(Command::SetBackfill(false)), "fcfs");
    assert_eq!(&*after(Command::SetBackfill(true)), "easy");
    assert_eq!(&*after(Command::SetPolicy("seed-lab-v01-off".into())), "seed-lab-v01-off");
    assert_eq!(&*after(Command::SetBackfill(true)), "seed-lab-v01");
}

#[test]
fn a_scenario_brings_policies_of_its_own_and_sets_them_by_name() {
    let text = r#"{
        "version": 1, "name": "own", "seed": 1, "workload": {"generate": {"name": "yard", "jobs": 20, "seed": 1}},
        "policy": "shortest-first",
        "policies": [{"name": "shortest-first", "order": "shortest", "discipline": "easy_machine"}],
        "interventions": [{"at": "60 s", "do": {"set_policy": "fcfs"}}, {"at": "2 min", "do": {"set_policy": "shortest-first"}}]
    }"#;
    let scenario = Scenario::from_json(text).unwrap();
    let (mut world, _) = World::from_scenario(&scenario, None).unwrap();
    assert_eq!(world.policy().name, "shortest-first".into());
    pass(&mut world, 90);
    assert_eq!(world.policy().name, "fcfs".into());
    pass(&mut world, 90);
    assert_eq!(world.policy(), scenario.policies[0]);
    assert_eq!(world.interventions().len(), 2);
}

#[test]
fn invalid_policies_are_rejected_with_a_message() {
    let mut running = world(4, 3, 2, Vec::new());
    let said = running.apply(Command::SetPolicy("eazy".into())).unwrap_err().to_string();
    assert!(said.starts_with("Unknown policy \"eazy\"; choose one of fcfs, sjf, ") && said.ends_with('.'));
    let refused = |scenario: &Scenario| start(scenario, Vec::new()).unwrap_err().to_string();
    let mut setup = scenario(4, 3, 2);
    let mut pushy = Policy::named("easy").unwrap();
    (pushy.name, pushy.preempt) = ("pushy".into(), Some(Preempt::default()));
    setup.policies = vec![pushy];
    let said = refused(&setup);
    assert!(said.starts_with("scenario: policy \"pushy\" uses preemption"), "{said}");
    setup.policies.clear();
    let command = Command::SetPolicy("pushy".into());
    setup.interventions = vec![switchyard_sim::Intervention { at: SimTime::from_secs(5), command }];
    let said = refused(&setup);
    assert!(said.starts_with("scenario: the intervention at 00:00:05: Unknown policy \"pushy\""), "{said}");
}

#[test]
fn a_fair_share_order_counts_usage_from_before_it_was_chosen() {
    // The first of two accounts runs for an hour before the policy starts to consider usage.
    let of = |id, submit, account: &str| {
        let mut job = job(id, submit, 3_600, 3_600, 2);
        std::sync::Arc::get_mut(&mut job.spec).unwrap().account = account.into();
        job
    };
    let jobs =
        vec![of(1, 10, "research"), of(2, 3_700, "infra"), of(3, 3_710, "research"), of(4, 3_720, "trading")];
    let mut setup = scenario(5, 3, 2);
    setup.policy = "fcfs".into();
    let mut world = start(&setup, jobs).unwrap();
    pass(&mut world, 3_800);
    assert_eq!(running(&world), [2]);
    set(&mut world, "seed-lab-v01-off");
    pass(&mut world, 7_310 - 3_800);
    assert_eq!(running(&world), [4], "who has used nothing goes before who came first");
    assert_eq!(world.policy().discipline, Discipline::Strict);
    assert!(world.cluster_state().job(JobId(3)).unwrap().attempt == 0);
    world.apply(Command::CrashReplica(ReplicaId(0))).unwrap();
    pass(&mut world, 20_000);
    assert!(world.is_done());
    assert_sound(&world);
}
