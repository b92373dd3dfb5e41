//! A chosen speed holds, and the bar always shows it.

use std::assert_matches;

use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::Scene;
use switchyard_view::action_bar::{ActionBarView, Slowdown};

use super::Visit;
use crate::state::display::CurrentPage;

impl Visit {
    /// The bar in each of the next frames.
    fn watch_bar(&mut self, frames: usize) -> Vec<ActionBarView> {
        let bar = |_| {
            self.wait(1);
            self.app.app.world().resource::<CurrentPage>().page.as_ref().unwrap().bar.clone()
        };
        (0..frames).map(bar).collect()
    }
}

fn is_slowed(bar: &ActionBarView) -> bool {
    bar.slowdown == Some(Slowdown::Deliberate)
}

#[test]
fn until_a_speed_is_chosen_captions_slow_the_run_and_the_bar_says_so() {
    let mut visit = Visit::open(&Scene::HOME.link());
    visit.press(Intent::KillNode);
    assert!(visit.watch_bar(10).iter().all(|bar| bar.pace.speed as u32 == 60 && is_slowed(bar)));
}

#[test]
fn only_an_election_slows_a_chosen_speed() {
    for speed in [1, 60, 600] {
        std::thread::spawn(move || {
            let mut visit = Visit::open(&Scene::HOME.link());
            visit.press(Intent::SetSpeed(speed.into()));
            for intent in [Intent::KillNode, Intent::ToggleBackfill] {
                visit.press(intent);
                let bars = visit.watch_bar(12);
                assert!(
                    bars.iter()
                        .all(|bar| [bar.pace.speed, bar.pace.allowed].map(|it| it as u32) == [speed; 2])
                );
            }
            visit.press(Intent::KillLeader);
            assert!(
                visit
                    .watch_bar(3)
                    .iter()
                    .all(|bar| bar.pace.speed as u32 == speed && is_slowed(bar) == (speed > 1))
            );
        })
        .join()
        .unwrap();
    }
}

#[test]
fn at_a_high_speed_a_caption_leaves_out_what_passes_quickly() {
    let mut visit = Visit::open(&format!("{}&speed=600", Scene::HOME.link()));
    visit.press(Intent::KillNode);
    let titles = visit.wait(50);
    assert_matches!(&titles[..], [(only, _)] if only.contains("is down"), "{titles:?}");
}
