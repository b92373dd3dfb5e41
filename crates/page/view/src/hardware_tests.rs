//! What the page shows of the hardware, on small worlds with the presets.
#![allow(clippy::unwrap_used)]

use glam::{Vec2, Vec3};
use switchyard_actions::slots::Slots;
use switchyard_actions::testing::pass;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_fabric::{Hardware, Part};
use switchyard_model::{JobId, NodeId};
use switchyard_sim::faults::{Fault, FaultKind};
use switchyard_sim::{Command, Scenario, World};

use crate::captions::{Caption, story};
use crate::cards::Cards;
use crate::inspector::{DETAIL_CHARS, InspectorView};
use crate::layout::drawer::Drawer;
use crate::layout::pick::{bounds_of, pick};
use crate::layout::projection::Projection;
use crate::layout::{hardware_labels, home};
use crate::scene_builder::{SceneBuilder, Subject};
use crate::scene_state::SceneState;
use crate::situation::Context;

const FIRST: NodeId = NodeId(0);
const JOB: Thing = Thing::Job(JobId(1));

/// Ten minutes into one data-parallel job on four nodes, or on as many as there are.
fn running(hardware: &str, nodes: u32) -> (Scenario, World) {
    let job = format!(
        r#"{{"at": "0 s", "nodes": {}, "runs": "10 h", "limit": "12 h", "profile": "data-parallel"}}"#,
        nodes.min(4)
    );
    let text = format!(
        r#"{{"version": 1, "name": "test", "seed": 1, "hardware": {hardware}, "nodes": {nodes}, "workload": {{"jobs": [{job}]}}}}"#
    );
    let scenario = Scenario::from_json(&text).unwrap();
    let (mut world, _) = World::from_scenario(&scenario, None).unwrap();
    pass(&mut world, 600);
    (scenario, world)
}

fn scene(world: &World, subject: Subject) -> (SceneState, Cards) {
    let mut builder = SceneBuilder::new(world.jobs());
    builder.subject = subject;
    (builder.scene(world, false), Cards::of(world, builder.job_colors(), subject, None))
}

fn inspect(world: &World, thing: Thing) -> InspectorView {
    InspectorView::of(world, SceneBuilder::new(world.jobs()).accounts(), thing).unwrap()
}

fn break_part((scenario, world): &mut (Scenario, World), kind: FaultKind, part: Part) -> Caption {
    world.apply(Command::Inject(Fault::on_part(kind, part))).unwrap();
    pass(world, 10);
    story(world, Context::of(scenario, None)).unwrap()
}

#[test]
fn every_part_of_every_open_node_can_be_seen_pointed_at_inspected_and_broken() {
    for preset in Hardware::PRESETS {
        // A node in the first row, and one in a row that is otherwise drawn as blocks.
        for (nodes, open) in [(36, 0), (36, 20), (800, 799)] {
            let (world, open) = (running(&format!("\"{preset}\""), nodes).1, NodeId(open));
            let (scene, _) = scene(&world, Subject { open: Some(open), thing: None });
            let drawer = Drawer::open(&scene).unwrap();
            for canvas in [Vec2::new(990.0, 550.0), Vec2::new(390.0, 420.0)] {
                let projection = Projection::new(
                    &home::open_node(&drawer, canvas, canvas.y + 170.0),
                    canvas + Vec2::Y * 170.0,
                    canvas / 2.0,
                );
                for (thing, component) in drawer.things(&[]) {
                    let at = projection.point(drawer.pose.world(component.top())).unwrap();
                    assert!(
                        at.cmpge(Vec2::ZERO).all() && at.cmple(canvas).all(),
                        "{preset}: {thing:?} is at {at}"
                    );
                    let hit = pick(&scene, &projection.ray(at)).map(|hit| hit.0);
                    assert_eq!(hit, Some(thing), "{preset}, node {open}, canvas {canvas}");
                }
            }
            for (thing, _) in drawer.things(&[]).into_iter().filter(|_| nodes < 100) {
                let view = inspect(&world, thing);
                assert!(!view.detail.ends_with('…') && view.detail.len() <= DETAIL_CHARS + 4, "{view:?}");
                let breaks = |act: &crate::inspector::Act| matches!(&act.intent, Intent::Do(Command::Inject(fault)) if fault.part() == thing.part());
                assert!(view.acts.iter().any(breaks), "{preset}: {thing:?} can't be broken");
            }
        }
    }
}

#[test]
fn an_open_h100_names_its_parts() {
    let (scene, cards) = scene(&running("\"dgx-h100\"", 4).1, Subject { open: Some(FIRST), thing: None });
    let labels = hardware_labels::close_up_labels(&scene).unwrap();
    let count = |name: &str| labels.iter().filter(|label| label.text.starts_with(name)).count();
    assert_eq!(["GPU ", "NVSwitch ", "CPU", "7"].map(count), [8, 4, 2, 1]);
    insta::assert_snapshot!(hardware_labels::callouts(&scene)[1].detail, @"18 links per GPU, 450 GB/s each way");
    assert!(scene.hardware.open.unwrap().link_traffic.iter().all(Option::is_some));
    assert_eq!(cards.node.unwrap().tenants[0].share, "GPUs 0–7");
}

#[test]
fn a_failed_nvswitch_aborts_the_job_and_the_caption_says_what_it_cost() {
    let mut run = running("\"dgx-h100\"", 4);
    let caption = break_part(&mut run, FaultKind::NvSwitchFailed, Part::NvSwitch(FIRST, 2));
    insta::assert_snapshot!(caption.title, @"NVSwitch 2 on n1 failed, so job 1 aborted.");
    // 32 GPUs for ten minutes.
    assert!(caption.body.ends_with("lost 5.3 GPU-hours and went back to the queue."), "{}", caption.body);
    let callouts = hardware_labels::callouts(&scene(&run.1, Subject { open: Some(FIRST), thing: None }).0);
    assert_eq!(
        (&*callouts[0].title, &*callouts[0].detail),
        ("NVSwitch 2 failed", "Each GPU lost 4 of its 18 NVLinks.")
    );
}

#[test]
fn a_failed_nic_or_leaf_aborts_the_job_only_without_failover() {
    let cases = [
        (FaultKind::NicFailed, Part::Nic(FIRST, 2), "NIC 2 on n1 failed"),
        (FaultKind::RailLeafFailed, Part::Leaf(2), "Leaf 2 failed"),
    ];
    for (kind, part, happened) in cases {
        let caption = break_part(&mut running(r#""dgx-h100", "nic_failover": false"#, 4), kind, part);
        assert_eq!(caption.title, format!("{happened}, so job 1 aborted."));
        assert!(caption.body.starts_with("NIC failover is off"), "{}", caption.body);
        assert!(caption.body.ends_with("went back to the queue."), "{}", caption.body);
        let caption = break_part(&mut running("\"dgx-h100\"", 4), kind, part);
        assert!(!caption.title.contains("aborted") && caption.body.contains("failover"), "{}", caption.body);
    }
}

/// The figures are those of the manual's example: 0.507 s when healthy, and 0.599 s with one NIC at a quarter of its speed.
#[test]
fn a_slow_nic_is_marked_as_the_bottleneck_of_the_jobs_traffic() {
    let mut run = running("\"dgx-h100\"", 4);
    let nic = Part::Nic(NodeId(2), 5);
    let caption = break_part(&mut run, FaultKind::NicSlow, nic);
    insta::assert_snapshot!(caption.title, @"NIC 5 on n3 is slow, so job 1 takes 18% longer per step.");
    let (scene, cards) = scene(&run.1, Subject { open: None, thing: Some(JOB) });
    let network = scene.hardware.network.as_ref().unwrap();
    assert!(network.waits_for(nic));
    assert_eq!(network.flows.len(), 32);
    assert!(network.flows.iter().all(|flow| flow.leaf == u32::from(flow.nic)), "NIC i goes to leaf i");
    assert!(bounds_of(&scene, Thing::Part(Part::Leaf(7))).is_some());
    let rows = cards.step.unwrap().rows;
    let rows: Vec<_> = rows.iter().map(|row| (row.label, &*row.time)).collect();
    assert_eq!(rows, [("Now", "0.599 s"), ("Repaired", "0.507 s"), ("Best placement", "0.507 s")]);
}

#[test]
fn mig_instances_share_the_slot_of_their_gpu() {
    let hardware = r#"{"base": "dgx-h100", "mig": [{"nodes": ["n5"], "gpus": [7], "layout": ["1g.10gb@0", "3g.40gb@4"]}]}"#;
    let (world, node) = (running(hardware, 5).1, NodeId(4));
    let slots = Slots::of(&world, node);
    assert_eq!((slots.count(), slots.units(7).len(), slots.units(0).len()), (8, 2, 1));
    let (scene, _) = scene(&world, Subject { open: Some(node), thing: None });
    let instances = scene.hardware.instances_on(node);
    let mut places: Vec<_> =
        instances.iter().map(|instance| (instance.slot, instance.start, instance.size)).collect();
    places.sort_unstable();
    assert_eq!(places, [(7, 0, 1), (7, 4, 4)]);
    for instance in instances {
        let thing = Thing::Mig(node, instance.unit);
        let above = bounds_of(&scene, thing).unwrap().pose.at + Vec3::Y * 0.2;
        let ray = crate::layout::pick::Ray { origin: above, direction: Vec3::NEG_Y };
        assert_eq!(pick(&scene, &ray).map(|hit| hit.0), Some(thing));
        assert!(inspect(&world, thing).headline.ends_with("is idle."));
    }
    insta::assert_snapshot!(inspect(&world, Thing::Slot(node, 7)).detail, @"The largest instance that would still fit in its free slots is 2g.20gb.");
}
