//! Side by side: both clusters stay at one instant with the same faults, and what is said about them is true.

use bevy::prelude::Vec3;
use bevy_window::Window;
use rand::RngExt;
use rand::seq::IndexedRandom;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::side_by_side::{LEFT, Pair, Side};
use switchyard_model::stream;
use switchyard_sim::{Agent, Command, JobState, World};
use switchyard_view::layout::lane::lane_blocks;
use switchyard_view::scenes::side_by_side::SideOption;

use super::super::fake_browser::stall_workers;
use super::Visit;
use super::reading::captures;
use crate::features::split::Split;
use crate::navigation::link::switchyard_link;

impl Visit {
    fn side_by_side(keys: &str) -> Visit {
        let mut visit = Visit::open(&format!("v=1&scene=compare&{keys}"));
        visit.settle(Intent::Pause);
        visit
    }

    /// Sends an intent, and waits until both sides have caught up.
    fn settle(&mut self, intent: Intent) {
        self.press(intent);
        self.catch_up();
        self.wait(3);
        while self.app.simulation().is_twin_behind() {
            self.wait(1);
        }
    }

    fn both(&self) -> [&World; 2] {
        let (main, twin) =
            (self.app.simulation().world(), self.app.simulation().twin().unwrap().time().world());
        if self.scene().sides.unwrap().main == LEFT { [main, twin] } else { [twin, main] }
    }

    fn check_twin_against_a_replay(&self) {
        let (simulation, log) = (self.app.simulation(), &self.log);
        let (main, twin) = (simulation.world(), simulation.twin().unwrap().time());
        let mut expected = twin.history().start().clone();
        for action in main.interventions() {
            expected.run_until(action.at, u64::MAX);
            drop(expected.apply(action.command.clone()));
        }
        expected.run_until(main.now(), u64::MAX);
        assert_eq!((twin.world().now(), twin.world().digest()), (main.now(), expected.digest()), "{log:#?}");
    }

    /// Checks the counts and the headline, if two sides are shown.
    pub(super) fn check_sides(&self) {
        let (simulation, log) = (self.app.simulation(), &self.log);
        if simulation.twin().is_none() || simulation.is_twin_behind() || self.scene().sides.is_none() {
            return;
        }
        let title = &self.captions().shown().title;
        for (world, side) in self.both().into_iter().zip(&self.scene().sides.unwrap().sides) {
            let is_about_gpus = self.scene().sides.unwrap().unit == "GPU";
            let live = world.agents().iter().zip(world.fleet().nodes()).filter(|(agent, _)| agent.is_up());
            let all: u32 = live
                .map(|(_, node)| if is_about_gpus { node.capacity.gpus } else { node.capacity.cpus })
                .sum();
            let cpus = world.agents().iter().flat_map(Agent::running).map(|part| part.share.cpus);
            let idle = u64::from(all - if is_about_gpus { world.busy_units() } else { cpus.sum() });
            if let Some(words) = captures("Node * is down on both sides.", title) {
                let node = world.fleet().nodes().iter().position(|node| *node.name == *words[0]).unwrap();
                assert!(!world.agents()[node].is_up(), "{title} {log:#?}");
            }
            let pending =
                world.cluster_state().jobs().values().filter(|job| job.state == JobState::Pending).count()
                    as u64;
            assert_eq!(
                side.counts.map(|counts| (counts.idle, counts.pending)),
                Some((idle, pending)),
                "{log:#?}"
            );
        }
    }

    fn notes(&self) -> String {
        self.app.state()["captions"]["notes"].to_string()
    }
}

#[test]
fn random_sequences_keep_both_sides_together() {
    stall_workers();
    for seed in 0..2 {
        let (mut visit, mut random) = (Visit::side_by_side("t=4min"), stream(seed, "sides"));
        for _ in 0..14 {
            let side = random.random_range(0..2);
            let options = SideOption::all(visit.app.simulation().as_run(), side)[..2].concat();
            let intent = match random.random_range(0..12) {
                0 | 1 => Intent::KillNode,
                2 => Intent::Undo,
                3 => Intent::RepairAll,
                4 => Pair::choose_main_side(side),
                5 => Pair::edit("run", &random.random_range(0..=10).to_string()),
                6 => Intent::KillLeader,
                7 | 8 => {
                    options.choose(&mut random).unwrap().intents.first().cloned().unwrap_or(Intent::Pause)
                }
                _ => Intent::GoTo { secs: random.random_range(180.0..420.0) },
            };
            visit.settle(intent);
            visit.check_twin_against_a_replay();
            visit.settle(Intent::Play);
            visit.settle(Intent::Pause);
        }
        let (link, digests) = (switchyard_link(), visit.both().map(World::digest));
        assert_eq!(crate::navigation::link::switchyard_open_link(&link), None);
        visit.app.run_until(|state| state["opening"] == false);
        assert_eq!(visit.both().map(World::digest), digests, "{link}");
    }
}

#[test]
fn the_headline_asks_and_then_gives_the_finished_result() {
    let mut visit = Visit::open("v=1&scene=compare&t=3h&speed=60");
    visit.wait(5);
    let labels = visit.notes();
    assert!(labels.contains("Jobs start strictly in order"), "{labels}");
    let titles = visit.wait(80);
    let [(question, frames), (answer, _)] = &titles[..] else { panic!("{titles:?}") };
    assert!(question == "Which side waits less?" && *frames >= 43, "{titles:?}");
    assert_eq!(answer, "With backfill, these jobs wait 20 min on average, not 100 min.");
    visit.press(Intent::SetSpeed(300.0));
    for _ in 0..200 {
        assert_eq!((&visit.wait(1)[0].0, &visit.notes()), (answer, &labels));
    }

    // The replays leave out faults, so their result no longer describes the run.
    visit.settle(Intent::KillNode);
    visit.go_to(visit.secs() + 1_300.0);
    visit.wait(3);
    assert_eq!(visit.captions().shown().title, "Which side waits less?");
}

#[test]
fn the_first_difference_is_a_job_that_starts_on_one_side_only() {
    let mut visit = Visit::side_by_side("t=0");
    let offer = |visit: &Visit| {
        visit.captions().shown().offers.iter().find(|offer| offer.label == "First difference").cloned()
    };
    let found = (0..200).find_map(|_| {
        visit.wait(1);
        offer(&visit)
    });
    visit.settle(found.unwrap().intent);
    let job = visit.app.app.world().resource::<CurrentScene>().0.staging.pinned_job.unwrap();
    let states = visit.both().map(|world| world.cluster_state().job(job).unwrap().state);
    assert_eq!(states, [JobState::Pending, JobState::Running]);
    let [left, right] = visit.both().map(|world| world.attempts().begun_before(world.now()));
    assert_eq!(left, right);
    assert!(visit.captions().shown().body.starts_with("Without backfill, it is still pending. "));
    visit.check_every_size();
}

#[test]
fn pointing_at_a_job_of_the_twin_labels_it_on_both_sides() {
    stall_workers();
    let mut visit = Visit::side_by_side("t=5min");
    visit.wait(10);
    let world = visit.app.app.world_mut();
    let second = world.resource::<Split>().second.as_ref().unwrap();
    let block = lane_blocks(second.scene())[1];
    let at = second.projection().point(block.pose.world(Vec3::Y * block.size.y / 2.0));
    world.query::<&mut Window>().single_mut(world).unwrap().set_cursor_position(at);
    visit.wait(4);
    assert_eq!(visit.notes().matches(&format!("Job {} ", block.job)).count(), 2, "{}", visit.notes());
    visit.settle(Intent::Select(Some(Thing::Job(block.job))));
    assert!(visit.captions().shown().body.contains("still pending"));
}

#[test]
fn it_opens_on_the_current_run_and_a_script_changes_one_side() {
    stall_workers();
    let mut visit = Visit::open("v=1&nodes=8&t=5min");
    visit.press(Intent::Pause);
    let (run, secs) = (visit.app.simulation().run_id, visit.secs());
    visit.settle(Pair::play(&[Side::named("no-such-policy"), Side::current()]));
    assert_eq!((visit.app.simulation().run_id, visit.scene().name), (run, None));

    visit.settle(Pair::play(&[Side::named("kueue"), Side::current()]));
    visit.settle(Intent::Do(Command::SetScript("fn priority(job) { -job.limit_minutes }".into())));
    let described = |world: &World| (world.agents().len(), world.policy().script().is_some());
    assert_eq!(visit.both().map(described), [(8, false), (8, true)]);
    assert!((visit.secs() - secs).abs() < 1e-6);
    assert_eq!(crate::navigation::link::switchyard_open_link(&switchyard_link()), None);
    visit.app.run_until(|state| state["opening"] == false);
    assert_eq!(visit.both().map(described), [(8, false), (8, true)]);
}

#[test]
fn a_large_cluster_shows_one_side_at_a_time() {
    stall_workers();
    let mut visit = Visit::side_by_side("left=current&left_change=nodes:260&t=10");
    assert!(visit.captions().shown().body.contains("one side at a time"));
    visit.settle(Pair::choose_main_side(LEFT));
    assert_eq!(visit.app.simulation().world().agents().len(), 260);
}

#[test]
fn an_action_that_is_undone_while_the_sides_catch_up_leaves_the_link() {
    stall_workers();
    let mut visit = Visit::side_by_side("t=30min");
    visit.settle(Intent::KillNode);
    visit.app.act([Pair::play(&[Side::named("fcfs"), Side::current()])]);
    assert!(switchyard_link().contains("crash_node"));
    visit.app.act([Intent::Undo]);
    visit.app.run_until(|_| !switchyard_link().contains("crash_node"));
}
