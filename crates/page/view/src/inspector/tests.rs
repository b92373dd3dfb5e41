//! Tests of what the inspector says.
#![allow(clippy::unwrap_used)]
use switchyard_actions::testing::{job, pass, world};
use switchyard_model::{GpuFault, JobId, NodeId, RackId, ReplicaId};
use switchyard_sim::operations::FaultKind;
use switchyard_sim::{Command, DiskFault, Endpoint, Order};

use super::*;

fn view(world: &World, thing: Thing) -> InspectorView {
    InspectorView::of(world, &Accounts::of(world.jobs()), thing).unwrap()
}

fn fact<'a>(view: &'a InspectorView, label: &str) -> &'a str {
    &view.facts.iter().find(|fact| fact.label == label).unwrap().value
}

#[test]
fn a_backfilled_job_says_which_job_it_passed_and_why() {
    let evidence = |limit| {
        let jobs = vec![job(1, "a", 1, 600, 2), job(2, "a", 2, 600, 3), job(3, "a", 3, limit, 1)];
        let view = view(&world(4, jobs, 60), Thing::Job(JobId(3)));
        assert_eq!(fact(&view, "Ahead of"), "job 2");
        view.evidence
    };
    let passed = "It was backfilled ahead of job 2, whose reservation was for 00:10:03, because it ";
    assert_eq!(evidence(300), format!("{passed}will end before then."));
    assert_eq!(evidence(900), format!("{passed}uses none of the reserved resources."));
}

#[test]
fn only_objects_that_exist_can_be_inspected() {
    let world = world(4, vec![job(7, "a", 1, 600, 2), job(8, "a", 2, 600, 4)], 60);
    let things = [
        Thing::Job(JobId(7)),
        Thing::Job(JobId(8)),
        Thing::Node(NodeId(0)),
        Thing::Slot(NodeId(3), 7),
        Thing::Rack(RackId(1)),
        Thing::Leaf(RackId(1)),
        Thing::Spine(0),
        Thing::Replica(ReplicaId(4)),
        Thing::Signal,
        Thing::Storage,
        Thing::Accounting,
    ];
    for thing in things {
        let view = view(&world, thing);
        assert!(!view.title.is_empty() && !view.facts.is_empty() && !view.headline.is_empty(), "{view:?}");
    }
    let accounts = Accounts::default();
    for thing in
        [Thing::Job(JobId(99)), Thing::Node(NodeId(4)), Thing::Replica(ReplicaId(5)), Thing::Rack(RackId(2))]
    {
        assert_eq!(InspectorView::of(&world, &accounts, thing), None);
    }
}

#[test]
fn a_pending_job_shows_its_reason_the_free_units_and_when_it_starts() {
    let world = world(4, vec![job(7, "a", 1, 600, 3), job(8, "b", 2, 600, 4)], 60);
    let view = view(&world, Thing::Job(JobId(8)));
    insta::assert_snapshot!(view.headline, @"Job 8 is first in the queue and will start by 00:11.");
    insta::assert_snapshot!(view.detail, @"It needs 4 nodes, and 1 is free.");
    let bars = view.bars.as_ref().unwrap();
    assert_eq!((bars.free.as_slice(), bars.need), ([0, 0, 0, 8].as_slice(), 8));
    insta::assert_snapshot!(fact(&view, "Request"), @"4 nodes × 8 GPUs for 10 min");
    assert!(fact(&view, "Starts by").starts_with("00:10:0"), "{}", fact(&view, "Starts by"));
    assert_eq!(fact(&view, "Waiting for"), "job 7");
    insta::assert_snapshot!(view.chips[0].words, @"pending, 1st in the queue");
}

#[test]
fn a_running_job_names_its_nodes_and_its_latest_end() {
    let world = world(4, vec![job(7, "a", 1, 600, 3)], 60);
    let view = view(&world, Thing::Job(JobId(7)));
    assert_eq!(view.chips[0].words, "running");
    assert_eq!(fact(&view, "Nodes"), "n1 to n3");
    insta::assert_snapshot!(view.headline, @"Job 7 is running and will end by 00:11.");
    insta::assert_snapshot!(view.detail, @"It has been using 24 GPUs on 3 nodes since 00:00.");
}

#[test]
fn a_silent_node_is_unknown_before_it_is_down() {
    let mut world = world(4, vec![job(7, "a", 1, 600, 1)], 60);
    insta::assert_snapshot!(view(&world, Thing::Node(NodeId(0))).headline, @"Node n1 is healthy and running job 7.");
    insta::assert_snapshot!(view(&world, Thing::Slot(NodeId(0), 0)).headline, @"GPU 0 on n1 is running job 7.");
    world.apply(Command::CrashNode(NodeId(0))).unwrap();
    insta::assert_snapshot!(view(&world, Thing::Job(JobId(7))).headline, @"Job 7 is stuck because node n1 is down.");
    let now = view(&world, Thing::Node(NodeId(0)));
    insta::assert_snapshot!(now.headline, @"Node n1 is dead, but not yet marked down.");
    pass(&mut world, 15);
    let later = view(&world, Thing::Node(NodeId(0)));
    assert_eq!((later.chips[0].words.as_str(), later.chips[0].mark), ("suspect", Some(Mark::Suspect)));
    pass(&mut world, 60);
    let last = view(&world, Thing::Node(NodeId(0)));
    assert_eq!(last.chips[0].words, "down");
    assert!(last.acts.iter().any(|act| act.words == "Repair" && act.key.as_deref() == Some("X")));
}

#[test]
fn the_last_of_several_is_explained_and_the_others_are_named() {
    let world = world(4, vec![], 30);
    let accounts = Accounts::default();
    let nodes = [0, 2, 3].map(|id| Thing::Node(NodeId(id)));
    let several = InspectorView::of_selection(&world, &accounts, &nodes).unwrap();
    assert_eq!(several.thing, nodes[2]);
    insta::assert_snapshot!(several.with.unwrap(), @"Also selected: Node n1 and Node n3. Kill (X) and Isolate (P) apply to all.");
    assert_eq!(InspectorView::of_selection(&world, &accounts, &nodes[..1]).unwrap().with, None);
    assert_eq!(InspectorView::of_selection(&world, &accounts, &[]), None);
}

#[test]
fn a_frozen_database_has_a_queue_and_can_be_thawed() {
    let mut world = world(4, vec![job(7, "a", 40, 600, 1)], 30);
    assert_eq!(view(&world, Thing::Accounting).chips[0].words, "up");
    world.apply(Command::FreezeDatabase).unwrap();
    pass(&mut world, 30);
    let frozen = view(&world, Thing::Accounting);
    assert_eq!((frozen.chips[0].words.as_str(), fact(&frozen, "Queued")), ("frozen", "1 record"));
    assert!(frozen.acts.iter().any(|act| act.intent == Intent::Do(Command::ThawDatabase)));
}

#[test]
fn the_leader_shows_its_mark_and_its_followers() {
    let mut world = world(4, vec![], 60);
    let leader = world.leader().unwrap().0.id();
    let shown = view(&world, Thing::Replica(leader));
    assert_eq!((shown.chips[0].words.as_str(), shown.chips[0].tone), ("leader", Tone::Leader));
    assert!(shown.facts.iter().filter(|fact| fact.label.starts_with("Follower")).count() == 4);
    world.apply(Command::CrashReplica(leader)).unwrap();
    let dead = view(&world, Thing::Replica(leader));
    assert_eq!(dead.chips[0].words, "down");
    assert!(dead.detail.starts_with("Its log is safe on disk"), "{}", dead.detail);
    assert!(shown.detail.contains("Raft") && shown.detail.contains("backup controller"), "{}", shown.detail);
    assert_eq!(dead.evidence, shown.detail);
}

#[test]
fn an_isolated_replica_keeps_its_log_unless_its_disk_is_faulty() {
    let mut world = world(4, vec![], 60);
    let leader = world.leader().unwrap().0.id();
    world.apply(Command::Partition([Endpoint::Replica(leader)].into())).unwrap();
    let isolated = view(&world, Thing::Replica(leader));
    assert_eq!(isolated.headline, format!("Replica {} is isolated from the majority.", leader.letter()));
    assert!(isolated.detail.starts_with("Its log is safe on disk"), "{}", isolated.detail);
    let other = view(&world, Thing::Replica(ReplicaId((leader.0 + 1) % 5)));
    assert!(other.headline.contains("is a follower"), "the majority is not isolated: {}", other.headline);
    world.apply(Command::BreakDisk { replica: leader, fault: DiskFault::Wiped }).unwrap();
    assert!(view(&world, Thing::Replica(leader)).detail.contains("may be lost"));
}

#[test]
fn under_kubernetes_a_start_time_is_only_expected() {
    let mut world = world(4, vec![job(7, "a", 40, 600, 4), job(8, "b", 50, 600, 4)], 30);
    world.apply(Command::SetPolicy("kubernetes".into())).unwrap();
    pass(&mut world, 60);
    let view = view(&world, Thing::Job(JobId(8)));
    assert!(
        view.headline.starts_with("Job 8 is first in the queue and should start by 00:1"),
        "{}",
        view.headline
    );
    assert!(fact(&view, "Start if jobs use full limits").starts_with("00:1"));
    assert!(view.facts.iter().all(|fact| fact.label != "Starts by"));
}

#[test]
fn long_names_are_shortened_before_a_line_is_truncated() {
    let mut view = view(&world(2, vec![], 30), Thing::Node(NodeId(0)));
    view.title = "Node ip-10-0-123-45.us-west-2.compute.internal".to_owned();
    view.say("is healthy and idle");
    let long = format!("It needs {}licenses.", "größere ".repeat(20));
    view.detail.clone_from(&long);
    view.fit_caption();
    insta::assert_snapshot!(view.headline, @"This node is healthy and idle.");
    assert!(view.detail.ends_with("größere…") && view.detail.chars().count() <= DETAIL_CHARS);
    assert!(view.evidence.starts_with(&long));
}

fn all_things(world: &World) -> Vec<Thing> {
    let mut things = vec![Thing::Spine(0), Thing::Signal, Thing::Storage, Thing::Accounting];
    things.extend(world.jobs().iter().map(|job| Thing::Job(job.spec.id)));
    things.extend(world.replicas().iter().map(|replica| Thing::Replica(replica.id())));
    for rack in world.fleet().racks() {
        things.extend([Thing::Rack(rack.id), Thing::Leaf(rack.id)]);
        for node in &rack.nodes {
            things.push(Thing::Node(*node));
            things.extend((0..8).map(|slot| Thing::Slot(*node, slot)));
        }
    }
    things
}

#[test]
fn every_caption_of_a_run_with_faults_fits_without_being_cut() {
    const FIRST: u64 = 1_234_560;
    let mut headlines = std::collections::BTreeSet::new();
    for policy in ["easy-machine", "conservative", "slurm", "kubernetes"] {
        // Long job numbers and times on another day make the longest sentences.
        let limit = |n| if n % 3 == 0 { 100_000 } else { 90 };
        let jobs = (0..12).map(|n| job(FIRST + n, "a", 35 + n * 20, limit(n), 1 + n as u32 % 5));
        let mut world = world(8, jobs.collect(), 30);
        let leader = world.leader().unwrap().0.id();
        let follower = ReplicaId((leader.0 + 1) % 5);
        let mut commands = vec![
            Command::SetPolicy(policy.into()),
            Command::FreezeDatabase,
            Command::BreakGpu { node: NodeId(7), gpu: 0, fault: GpuFault::MemoryError },
            Command::BreakGpu { node: NodeId(7), gpu: 7, fault: GpuFault::OffBus },
            Command::CrashNode(NodeId(0)),
            Command::Order(Order::Drain(NodeId(1))),
            Command::Partition([Endpoint::Replica(follower), Endpoint::Node(NodeId(2))].into()),
            Command::CrashReplica(leader),
            Command::FailLeaf(RackId(2)),
            Command::Pause(Endpoint::Node(NodeId(3))),
            Command::Order(Order::Hold(JobId(FIRST + 9))),
            Command::Order(Order::Cancel(JobId(FIRST + 4))),
            Command::MakeStorageReadOnly,
            Command::CrashAccounting,
            Command::Heal,
            Command::RestartNode(NodeId(0)),
        ];
        for thing in [Thing::Node(NodeId(6)), Thing::Slot(NodeId(6), 1), Thing::Signal] {
            commands.extend(fault_display::offered(&world, thing, false).into_iter().map(Command::Inject));
        }
        for command in commands {
            world.apply(command).unwrap();
            for secs in [0, 5, 15] {
                pass(&mut world, secs);
                for thing in all_things(&world) {
                    let InspectorView { headline, detail, .. } = view(&world, thing);
                    for (line, most) in [(&headline, 60), (&detail, 110)] {
                        assert!(line.chars().count() <= most && line.ends_with('.'), "{thing:?}: {line}");
                    }
                    headlines
                        .insert(format!("{headline} / {detail}").replace(|c: char| c.is_ascii_digit(), ""));
                }
            }
        }
    }
    for state in
        ["is down", "fenced", "isolated", "will start by", "should start by", "silent fault", "canceled"]
    {
        assert!(headlines.iter().any(|headline| headline.contains(state)), "{state}: {headlines:#?}");
    }
    for kind in FaultKind::ALL {
        assert!(kind.about().chars().count() <= DETAIL_CHARS, "{}", kind.about());
    }
}

#[test]
fn a_requeued_job_states_the_gpu_hours_it_lost() {
    let mut world = world(4, vec![job(7, "a", 1, 7_200, 4)], 1_800);
    assert!(view(&world, Thing::Job(JobId(7))).facts.iter().all(|fact| fact.label != "Lost work"));
    world.apply(Command::CrashNode(NodeId(0))).unwrap();
    pass(&mut world, 90);
    let view = view(&world, Thing::Job(JobId(7)));
    let lost = world.ledger().interrupted.as_hours_f64();
    assert!((16.0..17.0).contains(&lost), "32 GPUs for half an hour and a lease: {lost}");
    assert_eq!(fact(&view, "Lost work"), format!("{lost:.1} GPU-hours"));
    assert!(view.detail.contains(&format!("It lost {lost:.1} GPU-hours")), "{}", view.detail);
}
