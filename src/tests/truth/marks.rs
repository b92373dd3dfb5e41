//! Compares the marks in the scene with the numbers in the words: stuck tiles, idle tiles, circles, and the jobs at the terminal.

use std::collections::BTreeSet;

use switchyard_actions::thing::Thing;
use switchyard_actions::wires::{Tap, Wire};
use switchyard_cluster3d::layout::lane::lane_blocks;
use switchyard_cluster3d::scene_state::{Health, Phase, SceneState, Slot};
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::{Cut, Intent, JobIntent};
use switchyard_model::JobId;
use switchyard_sim::{Command, Endpoint, JobState, World};

use super::Visit;
use crate::state::display::CurrentPage;

fn tiles(scene: &SceneState, is_marked: impl Fn(&Slot) -> bool) -> u32 {
    scene
        .racks
        .iter()
        .flat_map(|rack| &rack.nodes)
        .flat_map(|node| &node.slots)
        .filter(|slot| is_marked(slot))
        .count() as u32
}

fn first_number(text: &str) -> u32 {
    text.replace(',', "")
        .split(|c: char| !c.is_ascii_digit())
        .find(|word| !word.is_empty())
        .unwrap()
        .parse()
        .unwrap()
}

/// The jobs that start in the next moment if backfill is really turned on.
fn started_by_backfill(world: &World) -> Vec<JobId> {
    let mut copy = world.clone();
    // The setting is sent from the users' terminal.
    let users = BTreeSet::from([Endpoint::Login]);
    if world.network().partitions().contains(&users) {
        copy.apply(Command::HealSide(users)).unwrap();
    }
    copy.apply(Command::SetBackfill(true)).unwrap();
    copy.run_until(world.now() + switchyard_actions::your_job::REACTION, u64::MAX);
    world
        .pending_queue()
        .iter()
        .filter(|job| copy.cluster_state().job(*job).unwrap().state != JobState::Pending)
        .collect()
}

impl Visit {
    fn shown_scene(&self) -> &SceneState {
        &self.app.app.world().resource::<CurrentScene>().0
    }

    /// While the run plays, the picture may be a few frames behind the words, so this needs a paused run. Every GPU has a tile.
    pub(super) fn check_marks(&mut self) {
        self.wait(3);
        let (scene, world, metrics) = (self.shown_scene(), self.app.simulation().world(), self.metrics());
        let place = format!("at {} s, after {}", self.secs(), self.log.join("\n      "));
        // A dead node shows an X in place of its tiles.
        let placements =
            world.stalls().map(|stall| world.cluster_state().job(stall.job).unwrap().placement.clone());
        let is_dead = |node| scene.node(node).unwrap().health == Health::Down;
        let on_dead: u32 = placements
            .map(|all| all.0.iter().filter(|one| is_dead(one.node)).map(|one| one.gpus.len()).sum::<u32>())
            .sum();
        let paused = tiles(scene, |slot| slot.run.is_some_and(|run| run.phase == Phase::Stuck));
        let stuck = metrics.utilization.split.as_ref().map_or(0, |[_, stuck]| first_number(stuck));
        assert_eq!(paused + on_dead, stuck, "stuck tiles {place}");
        assert_eq!(
            scene.unsubmitted_count as u32,
            metrics.pending.note.as_deref().map_or(0, first_number),
            "{place}"
        );
        assert_eq!(
            first_number(&metrics.pending.value) as usize,
            scene.pending + scene.unsubmitted_count,
            "{place}"
        );

        let page = self.app.app.world().resource::<CurrentPage>().page.as_ref().unwrap();
        let strip = page.gap.as_ref().filter(|strip| !strip.is_filled);
        let striped = tiles(scene, |slot| slot.is_wasted);
        assert_eq!(striped, strip.map_or(0, |strip| first_number(&strip.idle[0])), "idle tiles {place}");
        let mut blocks: Vec<JobId> =
            strip.iter().flat_map(|strip| &strip.blocks).map(|block| block.job).collect();
        let mut circles: Vec<JobId> =
            lane_blocks(scene).iter().filter(|block| block.is_circled).map(|block| block.job).collect();
        blocks.sort();
        circles.sort();
        assert!(scene.staging.hides_queue || circles == blocks, "{circles:?} against {blocks:?} {place}");
        let Some(strip) = strip else { return };
        let started = started_by_backfill(world);
        assert!(blocks.iter().all(|job| started.contains(job)), "{blocks:?} against {started:?} {place}");
        let title = &self.captions().shown().title;
        if title.contains("may pass") {
            assert_eq!(first_number(title), first_number(&strip.job), "{title} {place}");
            assert_eq!(first_number(title), scene.queue[0].job.0 as u32, "{title} {place}");
            assert_eq!(title.contains("sit idle"), !blocks.is_empty(), "{title} {place}");
        }
    }

    fn paused(link: &str) -> Self {
        let mut visit = Visit::open(link);
        visit.press(Intent::Pause);
        visit
    }
}

#[test]
fn the_backfill_picture_agrees_at_every_minute_of_the_first_hour() {
    let mut visit = Visit::paused("v=1&scene=cluster");
    visit.press(Intent::ToggleBackfill);
    let mut explained = 0;
    for minute in (visit.secs() / 60.0) as u32 + 1..=60 {
        visit.go_to(60.0 * f64::from(minute));
        visit.press(Intent::Pause);
        visit.check_marks();
        explained += usize::from(
            !visit.shown_scene().circled().is_empty() && visit.captions().shown().title.contains("sit idle"),
        );
    }
    assert!(explained >= 30, "only {explained} minutes show a job that would fit");
}

#[test]
fn the_marks_agree_after_each_of_the_other_actions() {
    let login = Thing::Wire(Wire::Drop(Tap::Login));
    let cuts = [Cut::Leader, Cut::Rack, Cut::AllNodes].map(Intent::CutOff);
    let others = [
        Intent::KillNode,
        Intent::KillLeader,
        Intent::Kill(login),
        Intent::YourJob(JobIntent::Add),
        Intent::Do(Command::SetArrivalRate(130)),
    ];
    for action in cuts.into_iter().chain(others) {
        // An app's mailboxes are thread-local, so each one gets a new thread.
        let play = move || {
            let mut visit = Visit::paused("v=1&scene=cluster&t=15min");
            visit.press(Intent::ToggleBackfill);
            visit.go_to(1_200.0);
            visit.press(action);
            for secs in [1_530.0, 1_680.0, 1_900.0] {
                visit.go_to(secs);
                visit.press(Intent::Pause);
                visit.check_marks();
            }
        };
        std::thread::spawn(play).join().unwrap();
    }
}

#[test]
fn a_job_that_would_have_finished_keeps_its_pause_marks() {
    let mut visit = Visit::paused("v=1&scene=cluster&t=1230");
    visit.press(Intent::KillNode);
    visit.go_to(1_490.0);
    visit.press(Intent::Pause);
    visit.check_marks();
    assert_eq!(tiles(visit.shown_scene(), |slot| slot.run.is_some_and(|run| run.phase == Phase::Stuck)), 24);
}
