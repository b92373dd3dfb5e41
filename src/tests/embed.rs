//! An embed plays its author's event, and doesn't credit the reader with it.

use std::time::Duration;

use bevy::time::TimeUpdateStrategy;
use serde_json::json;
use switchyard_controls::intent::{Intent, JobIntent, Tab};
use switchyard_controls::scenes::Scene;
use switchyard_view::embed::Controls;

use super::TestApp;
use super::fake_browser::FakeBrowser;

fn embedded(link: &str) -> TestApp {
    let browser = FakeBrowser::default();
    let mut contents = browser.contents();
    (contents.controls, contents.address, contents.figure_start) =
        (Controls::Minimal, link.to_owned(), Some(link.to_owned()));
    drop(contents);
    let mut app = TestApp::in_browser(browser);
    app.app.insert_resource(TimeUpdateStrategy::ManualDuration(Duration::from_millis(100)));
    app.settle();
    app
}

impl TestApp {
    fn secs(&self) -> f64 {
        self.simulation().world().now().as_secs_f64()
    }

    /// Plays to the end, and returns the HTML of every frame, without the intents that its controls carry.
    fn watch_to_end(&mut self) -> String {
        let mut seen = String::new();
        for _ in 0..1_000 {
            self.frame();
            let blocks = json!(self.browser.contents().blocks).to_string();
            seen += &blocks.replace("your_job", "");
            if blocks.contains("div.replay") {
                return seen;
            }
        }
        panic!("there is no Replay at {} s", self.secs());
    }
}

#[test]
fn it_stops_at_the_outcome_until_the_reader_replays_it_or_acts() {
    let mut app = embedded(&format!("{}&i=720:crash_node:n13&t=690&end=800&replay=1", Scene::Cluster.link()));
    assert!(app.simulation().world().interventions().is_empty());
    assert!(app.watch_to_end().contains("with n13 up"));
    assert_eq!((app.secs(), app.simulation().playback.is_playing()), (800.0, false));

    app.act([Intent::SameStartAgain]);
    app.run_until(|state| state["now_micros"].as_u64() < Some(720_000_000));
    app.watch_to_end();
    assert_eq!(app.simulation().world().interventions().len(), 1);

    app.act([Intent::ToggleBackfill]);
    app.run_until(|state| state["now_micros"].as_u64() > Some(800_000_000));
}

#[test]
fn a_link_of_a_rewound_run_plays_past_its_end() {
    let mut app = embedded(&format!("{}&i=720:crash_node:n13&t=690&end=730", Scene::Cluster.link()));
    app.run_until(|state| state["now_micros"].as_u64() > Some(740_000_000));
}

#[test]
fn it_never_credits_the_reader_with_the_authors_actions() {
    let mut author = TestApp::paused();
    author.act([Intent::YourJob(JobIntent::Add)]);
    author.frame();
    let with_job = crate::state::link::fragment().replace("&paused=1", "&t=590&end=700&replay=1");
    let actions =
        ["605:crash_node:n13,610:set_arrival_rate:130", "605:partition:A,620:heal", "605:set_backfill:false"];
    let links =
        actions.map(|actions| format!("{}&i={actions}&t=600&end=660&replay=1", Scene::Cluster.link()));
    for link in links.into_iter().chain([with_job]) {
        // An app's mailboxes are thread-local, so each one gets a new thread.
        let read = move || {
            let mut app = embedded(&link);
            let mut seen = app.watch_to_end();
            app.act([Intent::OpenTab(Tab::Events), Intent::SameStartAgain]);
            app.settle();
            app.act([Intent::OpenTab(Tab::Events)]);
            seen += &app.watch_to_end();
            let found = ["You ", "Your ", "your "].into_iter().find_map(|word| seen.find(word));
            let quote = found.map(|at| {
                &seen[seen.floor_char_boundary(at.saturating_sub(60))..seen.floor_char_boundary(at + 60)]
            });
            assert_eq!(quote, None, "{link}");
        };
        std::thread::spawn(read).join().unwrap();
    }
}

#[test]
fn share_knows_the_first_change_and_the_actions_that_were_used() {
    let mut app = TestApp::paused();
    app.act([Intent::ToggleBackfill, Intent::KillNode, Intent::ShareEmbed]);
    app.frame();
    let options = app.browser.contents().share_options.clone();
    assert_eq!(
        (&options["actions"], &options["firstChange"]),
        (&json!(["kill-node", "backfill"]), &json!(600.0))
    );
}
