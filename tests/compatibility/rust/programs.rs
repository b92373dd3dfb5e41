//! Uses that a list of names does not cover: struct literals, exhaustive matches, imported variants, signatures.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::json;
use switchyard_model::{JobId, Kept, NodeId, Placement, ReplicaId, SimDuration, SimTime, Terms};
use switchyard_raft::{Pace, Payload};
use switchyard_sim::{
    Book, Certainty, Command, Departure, Dial, History, Invariant, Lead, Letters, Line, Passed, Refusal,
    Sabotage, Scenario, Seat, Timing, Weather, Without, World, spelling,
};
use switchyard_workload::ReadOptions;

fn world_at(secs: u64) -> World {
    let scenario = Scenario::from_json(include_str!("../files/operator.json")).unwrap();
    let (mut world, _) = World::from_scenario(&scenario, None).unwrap();
    world.run_until(SimTime::from_secs(secs), u64::MAX);
    world
}

#[test]
fn a_world_gives_the_digest_that_the_command_printed() {
    assert_eq!(world_at(600).digest().to_string(), "7639596f64749fbf");
}

#[test]
fn a_world_is_inspected() {
    let world = world_at(9);
    let (book, line): (&Book, &Line) = (world.book(), world.line());
    assert!(Book::job(book, JobId(1)).is_some());
    assert_eq!(Line::len(line), 3);
    assert!(book.roster().seats().all(|(_, Seat { takes_part, life: _ })| takes_part));
    let (leader, term) = world.leader().unwrap();
    assert_eq!(leader.lead().map(Lead::term), Some(term));
    assert_ne!(world.passed(JobId(1), 0), Some(&Passed { job: JobId(2), due: SimTime::ZERO }));
}

#[test]
fn errors_of_commands_are_matched() {
    use switchyard_sim::Objection::*;
    use switchyard_sim::Refusal::*;
    let mut world = world_at(9);
    assert!(matches!(world.apply(Command::Heal), Err(NothingToHeal)));
    let cancel = Command::Order(switchyard_sim::Order::Cancel(JobId(99)));
    assert_eq!(world.apply(cancel), Err(Refusal::from(NoSuchJob(JobId(99)))));
}

#[test]
fn a_history_branches() {
    use switchyard_sim::Certainty::*;
    let mut history = History::new("first", world_at(0), SimDuration::from_secs(1), 8);
    history.run_until(SimTime::from_secs(9), u64::MAX);
    let at = SimTime::from_secs(5);
    history.branch("second", at, Command::Ask { at: ReplicaId(0), by: Lease }).unwrap();
    assert_eq!(history.branches()[1].left(), Some(Departure { branch: 0, at }));
    assert_eq!(Certainty::default(), Quorum);
}

#[test]
fn network_faults_are_built() {
    use switchyard_sim::Dial::*;
    use switchyard_sim::Letter::*;
    let on: spelling::Link = "A > B".parse().unwrap();
    let hold = Command::Hold(Letters { on, only: Some(VoteRequest) });
    assert_eq!(json!(hold), json!({"hold": {"on": "A > B", "only": "vote_request"}}));
    let set = BTreeMap::from([(LossPpm, 7)]);
    let weather: Weather = Timing::default().weather().with(&set);
    assert_eq!((weather.get(Dial::LossPpm), weather.problem()), (7, None));
    assert_eq!(
        json!(Command::Weather { on, set }),
        json!({"weather": {"on": "A > B", "set": {"loss_ppm": 7}}})
    );
}

#[test]
fn a_scenario_names_the_rules_that_it_needs() {
    let scenario = Scenario::from_json(include_str!("../files/minority.json")).unwrap();
    let without = Without { rules: vec![Sabotage::CommitMajority], breaks: Invariant::CommitRule };
    assert_eq!(scenario.without, Some(without));
}

#[test]
fn own_types_use_the_syntax_of_scenarios() {
    #[derive(Serialize, Deserialize)]
    struct Own(
        #[serde(with = "spelling::duration")] SimDuration,
        #[serde(with = "spelling::moment")] SimTime,
        #[serde(with = "spelling::perhaps_moment")] Option<SimTime>,
        #[serde(with = "spelling::replica")] ReplicaId,
        #[serde(with = "spelling::node")] NodeId,
    );
    let text = json!(["2 s", "3600 s", "180 s", "B", "n7"]);
    assert_eq!(json!(Own::deserialize(&text).unwrap()), text);
}

#[test]
fn jobs_are_read_with_their_terms() {
    let bytes = include_bytes!("../files/jobs.json");
    let (workload, _) = switchyard_workload::read("jobs.json", bytes, &ReadOptions::default()).unwrap();
    assert_eq!(workload.jobs[0].spec.terms, Terms { qos: Some("low".into()), ..Terms::default() });
    assert_eq!(Kept::from(&Placement::default()).unpack(), Placement::default());
}

#[test]
fn raft_payloads_are_matched_and_stored() {
    use switchyard_raft::Payload::*;
    let is_empty = |payload: &Payload| match payload {
        Payload::Nothing => true,
        Command(_) | Membership(_) => false,
    };
    assert!(is_empty(&Nothing));
    assert_eq!(json!(Payload::Nothing), "Nothing");
}

#[test]
fn raft_progress_is_matched_and_stored() {
    use switchyard_raft::Pace::*;
    let name = |pace: Pace| match pace {
        Probe => "Probe",
        Replicate => "Replicate",
        Snapshot => "Snapshot",
    };
    for pace in [Probe, Replicate, Snapshot] {
        assert_eq!(json!(pace), name(pace));
    }
}
