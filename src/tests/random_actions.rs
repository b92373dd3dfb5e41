//! Presses the four actions at random moments and in random orders, and watches the page as a visitor would.

use std::assert_matches;
use std::collections::BTreeMap;
use std::time::Duration;

use bevy::prelude::*;
use bevy::time::TimeUpdateStrategy;
use bevy_window::Window;
use rand::RngExt as _;
use rand::seq::SliceRandom as _;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::{FreeRect, Projection};
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::Intent;
use switchyard_model::{NodeId, stream};
use switchyard_sim::{Agent, Command, Endpoint, JobState};
use switchyard_test_data::seeds;
use switchyard_view::captions::{Caption, Topic};
use switchyard_view::layout::pick::bounds_of;

use super::TestApp;
use crate::output::render::Picture;
use crate::views::captions::Captions;

const FRAMES_PER_SEC: u32 = 5;
/// The camera and the stall take less than this to arrive.
const ARRIVAL: u32 = 2 * FRAMES_PER_SEC;

struct Visitor {
    app: TestApp,
    caption: Caption,
    /// The topic of each frame since the last press.
    topics: Vec<Topic>,
}

impl Visitor {
    fn new(size: Vec2) -> Self {
        let mut app = TestApp::paused();
        app.app.insert_resource(TimeUpdateStrategy::ManualDuration(Duration::from_secs(1) / FRAMES_PER_SEC));
        let world = app.app.world_mut();
        world.query::<&mut Window>().single_mut(world).unwrap().resolution.set(size.x, size.y);
        app.act([Intent::Play]);
        Visitor { app, caption: Caption::default(), topics: Vec::new() }
    }

    fn resource<T: Resource>(&self) -> &T {
        self.app.app.world().resource()
    }

    fn press(&mut self, intent: Intent) {
        self.app.act([intent]);
        self.caption = self.resource::<Captions>().shown().clone();
        self.topics = vec![self.caption.topic];
    }

    fn watch(&mut self, frames: u32) {
        for _ in 0..frames {
            self.app.frame();
            self.caption = self.resource::<Captions>().shown().clone();
            self.topics.push(self.caption.topic);
        }
    }

    fn assert_subject_is_on_screen(&self) {
        let (world, scene) = (self.app.simulation().world(), &self.resource::<CurrentScene>().0);
        let command = &world.interventions().last().unwrap().command;
        let thing = |host: &Endpoint| match *host {
            Endpoint::Node(node) => Some(Thing::Node(node)),
            Endpoint::Replica(id) => Some(Thing::Replica(id)),
            Endpoint::Login => None,
        };
        let things: Vec<Thing> = match command {
            Command::CrashNode(node) => vec![Thing::Node(*node)],
            Command::CrashReplica(_) => {
                world.replicas().iter().map(|replica| Thing::Replica(replica.id())).collect()
            }
            Command::Partition(side) => side.iter().filter_map(thing).collect(),
            _ => {
                // Jobs that a fault is stopping matter more than the gap.
                let is_worse = matches!(self.caption.topic, Topic::Waiting | Topic::Requeued);
                assert!(
                    (scene.staging.shows_gap || is_worse) && !scene.staging.hides_queue,
                    "{:?}",
                    self.caption
                );
                vec![Thing::Signal, Thing::Node(NodeId(3)), Thing::Node(NodeId(31))]
            }
        };
        assert_eq!(scene.hardware.open_node(), None);
        let (projection, free) = (self.resource::<Projection>(), self.resource::<FreeRect>().0.unwrap());
        for thing in things {
            let corners = bounds_of(scene, thing).unwrap().corners();
            assert!(
                corners.iter().all(|corner| free.contains(projection.point(*corner).unwrap())),
                "{thing:?} after {command:?}"
            );
        }
        assert!(self.resource::<Captions>().story().cost.is_some(), "{:?}", self.caption);
    }

    /// Counts the tiles that reach the renderer. A job works if it is running on all of its GPUs.
    fn assert_working_gpus_are_lit(&mut self) {
        self.app.act([Intent::Pause]);
        (0..ARRIVAL).for_each(|_| self.app.frame());
        let world = self.app.simulation().world();
        let mut gpus = BTreeMap::new();
        for part in world.agents().iter().flat_map(Agent::running) {
            *gpus.entry(part.job).or_insert(0) += part.share.gpus.len();
        }
        gpus.retain(|job, running| {
            let record = world.cluster_state().job(*job).unwrap();
            record.state != JobState::Running || *running == record.placement.total().gpus
        });
        assert_eq!(
            self.resource::<Picture>().lit_tiles(),
            gpus.values().sum::<u32>() as usize,
            "at {:?}",
            world.now()
        );
        self.app.act([Intent::Play]);
    }
}

fn visit(seed: u64, size: Vec2) {
    let (mut visitor, mut random) = (Visitor::new(size), stream(seed, "visitor"));
    let mut actions =
        [Intent::KillNode, Intent::KillLeader, Intent::PartitionDuringWrite, Intent::ToggleBackfill];
    visitor.watch(random.random_range(1..40));
    for _ in 0..2 {
        actions.shuffle(&mut random);
        for action in &actions {
            let node = NodeId(random.random_range(0..32));
            match random.random_range(0..3) {
                0 => visitor.press(Intent::OpenNode(Some(node))),
                1 => visitor.press(Intent::Show(Thing::Node(node))),
                _ => {}
            }
            let before = visitor.app.simulation().world().interventions().len();
            visitor.press(action.clone());
            visitor.watch(ARRIVAL);
            // There may be no leader to kill or to cut off.
            if visitor.app.simulation().world().interventions().len() == before {
                assert_matches!(action, Intent::KillLeader | Intent::PartitionDuringWrite);
                continue;
            }
            visitor.assert_subject_is_on_screen();
            visitor.watch(random.random_range(0..18 * FRAMES_PER_SEC));
            visitor.assert_working_gpus_are_lit();
        }
    }
}

#[test]
fn on_a_desktop() {
    seeds(3).for_each(|seed| visit(1 + seed, Vec2::new(1_280.0, 720.0)));
}

#[test]
fn on_a_phone() {
    seeds(3).for_each(|seed| visit(4 + seed, Vec2::new(390.0, 844.0)));
}

#[test]
fn an_election_has_three_beats_and_healing_two() {
    let mut visitor = Visitor::new(Vec2::new(1_280.0, 720.0));
    let election = [Topic::Electing, Topic::Voting, Topic::Elected];
    for (intent, beats) in [
        (Intent::PartitionDuringWrite, &election[..]),
        (Intent::Heal, &[Topic::Healing, Topic::Replaced]),
        (Intent::KillLeader, &election),
    ] {
        visitor.press(intent);
        visitor.watch(14 * FRAMES_PER_SEC);
        let shown: Vec<_> = visitor.topics.chunk_by(PartialEq::eq).collect();
        assert!(shown.iter().all(|frames| frames.len() >= 4 * FRAMES_PER_SEC as usize), "{shown:?}");
        assert_eq!(shown.iter().map(|frames| frames[0]).collect::<Vec<_>>(), beats);
    }
}
