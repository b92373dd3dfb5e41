//! The laws of navigation that need the whole app. `crates/interaction/controls/src/location/laws.rs` has the others.

use rand::seq::IndexedRandom as _;
use switchyard_controls::intent::{FullPage, Intent, Tab};
use switchyard_controls::location::{Location, Navigate, transition};
use switchyard_controls::page_command::PageCommand;
use switchyard_controls::scenes::Scene;
use switchyard_model::stream;
use switchyard_test_data::seeds;

use super::fake_browser::stall_workers;
use super::recorded::INTENTS;
use super::{TestApp, after_reload, in_new_tab};
use crate::driver::offer_file;
use crate::navigation::facts;
use crate::navigation::link::{switchyard_link, switchyard_open_link};

const START: &str = "v=1&nodes=8&t=120&paused=1";

/// Seeded sequences of the intents that `is_allowed`. None of them loads another run.
fn sequences(is_allowed: fn(&PageCommand) -> bool) -> impl Iterator<Item = Vec<Intent>> {
    let mut intents: Vec<Intent> = serde_json::from_str(INTENTS).unwrap();
    intents.extend([
        Intent::Escape,
        Intent::OpenLevel(0),
        Intent::OpenLevel(1),
        Intent::ShowPage(Some(FullPage::Glossary)),
    ]);
    intents.retain(|intent| *intent != Intent::SameStartAgain && is_allowed(&intent.clone().into()));
    seeds(20).map(move |seed| {
        let mut random = stream(seed, "navigation");
        (0..25).map(|_| intents.choose(&mut random).unwrap().clone()).collect()
    })
}

const fn navigates(command: &PageCommand) -> bool {
    matches!(command, PageCommand::Navigate(_))
}

/// Restoring a location drops its layers.
fn without_layers(app: &TestApp) -> Location {
    let at = Location::clone(app.page());
    transition(&at, Navigate::Restore(Box::new(at.clone())), &facts(app.app.world())).0
}

#[test]
fn back_and_then_forward_restores_the_location() {
    for mut sequence in sequences(navigates) {
        sequence.insert(8, Intent::OpenScene(Scene::Jobs));
        sequence.insert(16, Intent::GoHome);
        in_new_tab(START, |app| {
            stall_workers();
            for intent in sequence {
                if app.press(intent.clone()).page().has_dialog() {
                    assert!(app.go(true) && !app.page().has_dialog(), "after {intent:?}");
                }
                let before = without_layers(app);
                if app.go(true) {
                    assert!(app.go(false));
                    assert_eq!(**app.page(), before, "after {intent:?}");
                } else {
                    // The visitor has left the site, and returns to it.
                    while app.go(false) {}
                }
            }
        });
    }
}

/// What a visitor does in [`follow`].
#[derive(Clone, Debug, PartialEq)]
enum Step {
    Press(Intent),
    Card(Scene),
    Back,
    Forward,
    Reload,
}

/// Takes the steps from `first` on, and returns the scene, the view and the run after each one. `reloads` is whether to take those steps too.
fn follow(app: &mut TestApp, steps: &[Step], first: usize, reloads: bool) -> Vec<String> {
    // The forecast can't open without its worker.
    if !steps.contains(&Step::Card(Scene::Forecast)) {
        stall_workers();
    }
    let mut seen = Vec::new();
    for (index, step) in steps.iter().enumerate().skip(first) {
        match step {
            Step::Press(intent) => _ = app.press(intent.clone()),
            Step::Card(scene) => {
                app.press(Intent::ShowPage(Some(FullPage::Scenes))).press(Intent::OpenScene(*scene));
            }
            Step::Back => _ = app.go(true),
            Step::Forward => _ = app.go(false),
            Step::Reload if reloads => {
                seen.extend(after_reload(app, |app| follow(app, steps, index + 1, true)));
                break;
            }
            Step::Reload => continue,
        }
        let (page, changes) = (app.page(), app.simulation().world().interventions());
        let changes: Vec<_> = changes.iter().map(|change| &change.command).collect();
        seen.push(format!("{step:?}: {:?} {:?} {:?} {changes:?}", page.scene(), page.page(), page.details()));
    }
    seen
}

#[test]
fn a_reload_changes_nothing_that_follows_it() {
    let presses = [Intent::KillLeader, Intent::OpenTab(Tab::Queue), Intent::Escape, Intent::GoHome];
    let mut choices = Vec::from(presses.map(Step::Press));
    choices.extend([Step::Back, Step::Back, Step::Forward, Step::Reload, Step::Reload]);
    for (seed, scene) in seeds(10).flat_map(|seed| Scene::ALL.map(|scene| (seed, scene))) {
        let mut random = stream(seed, scene.name());
        let mut steps: Vec<Step> = (0..12).map(|_| choices.choose(&mut random).unwrap().clone()).collect();
        steps.insert(4, Step::Card(scene));
        steps.insert(10, Step::Card(scene));
        let [with, without] =
            [true, false].map(|reloads| in_new_tab(START, |app| follow(app, &steps, 0, reloads)));
        assert_eq!(with, without, "{steps:?}");
    }
}

#[test]
fn back_after_a_reload_undoes_nothing() {
    in_new_tab(START, |app| {
        let digest = app.press(Intent::OpenTab(Tab::Queue)).press(Intent::KillNode).digest();
        after_reload(app, |reloaded| {
            assert!(reloaded.go(true));
            assert_eq!((reloaded.page().details(), reloaded.digest()), (None, digest));
        });
    });
}

#[test]
fn a_reload_keeps_the_time_of_a_run_that_was_only_watched() {
    in_new_tab("", |app| {
        (0..50).for_each(|_| app.frame());
        let time = app.simulation().world().now();
        assert!(after_reload(app, |reloaded| reloaded.simulation().world().now()) >= time);
    });
}

#[test]
fn side_by_side_does_not_open_on_the_sample_of_the_forecast() {
    in_new_tab(START, |app| {
        app.press(Intent::OpenScene(Scene::Forecast));
        stall_workers();
        app.press(Intent::ShowPage(Some(FullPage::Scenes))).press(Intent::OpenScene(Scene::Compare));
        assert!(!app.simulation().source.is_snapshot());
    });
}

#[test]
fn back_closes_the_dialogs_of_the_shell_one_by_one_and_then_leaves() {
    in_new_tab(START, |app| {
        for count in [1, 2] {
            app.browser.contents().open_dialogs = count;
            app.settle();
        }
        for count in [1, 0] {
            assert!(app.go(true));
            assert_eq!(app.browser.contents().open_dialogs, count);
        }
        assert!(!app.go(true));
    });
}

#[test]
fn a_reload_on_a_page_keeps_the_run_behind_it() {
    for page in [FullPage::Scenes, FullPage::Learn] {
        in_new_tab(START, |app| {
            let digest = app.press(Intent::KillNode).press(Intent::ShowPage(Some(page))).digest();
            after_reload(app, |reloaded| {
                assert_eq!(reloaded.page().page(), Some(page));
                assert_eq!(reloaded.press(Intent::ShowPage(None)).digest(), digest);
            });
        });
    }
}

#[test]
fn a_scene_resumes_as_it_was_left() {
    for scene in [Scene::HOME, Scene::Nvl72, Scene::Operations] {
        in_new_tab(&format!("{}&paused=1", scene.link()), |app| {
            stall_workers();
            let digest = app.press(Intent::KillLeader).digest();
            for next in [Scene::Raft, scene] {
                app.press(Intent::ShowPage(Some(FullPage::Scenes))).press(Intent::OpenScene(next));
            }
            assert_eq!((app.page().scene(), app.digest()), (Some(scene), digest));
        });
    }
}

#[test]
fn back_closes_details_whichever_view_it_has() {
    in_new_tab(START, |app| {
        app.press(Intent::OpenTab(Tab::Queue)).press(Intent::OpenTab(Tab::Events));
        assert!(app.go(true));
        assert_eq!(app.page().details(), None);
        assert!(!app.go(true));
    });
}

#[test]
fn navigation_and_failed_loads_leave_the_run_alone() {
    for sequence in sequences(navigates) {
        in_new_tab(START, |app| {
            stall_workers();
            let digest = app.digest();
            for intent in sequence {
                assert_eq!(app.press(intent.clone()).digest(), digest, "after {intent:?}");
            }
            let before = Location::clone(app.page());
            assert_eq!(switchyard_open_link("v=1&lab=no-such-lab"), None);
            app.settle();
            assert_eq!((&**app.page(), app.digest()), (&before, digest));
        });
    }
}

#[test]
fn commands_give_the_same_result_in_one_frame_or_in_several() {
    // The camera reports where it has gone only at the end of a frame.
    let is_synchronous = |command: &PageCommand| {
        !matches!(
            command,
            PageCommand::Navigate(Navigate::Dismiss | Navigate::Escape | Navigate::OpenLevel(_))
        )
    };
    for sequence in sequences(is_synchronous) {
        let result = |per_frame: usize| {
            in_new_tab(START, |app| {
                stall_workers();
                sequence.chunks(per_frame).for_each(|intents| app.act(intents.to_vec()));
                (app.digest(), app.page().to_display(), app.page().page(), app.page().options)
            })
        };
        assert_eq!(result(1), result(sequence.len()), "{sequence:?}");
    }
}

#[test]
fn a_link_restores_the_view() {
    for sequence in sequences(|_| true) {
        let link = in_new_tab(START, |app| {
            stall_workers();
            app.act(sequence);
            let options = r#"[{"sort_queue": "wait"}, {"filter_queue": {"cause": "busy"}}]"#;
            app.act(serde_json::from_str::<Vec<Intent>>(options).unwrap());
            switchyard_link()
        });
        assert_eq!(in_new_tab(&link, |_| switchyard_link()), link);
    }
}

#[test]
fn a_private_scenario_never_reaches_the_address_but_back_returns_to_it() {
    let scenario = r#"{"version": 1, "name": "secret", "seed": 1, "workload": {"jobs": [{"at": "0 s", "nodes": 1, "runs": "9 h", "limit": "9 h"}]}}"#;
    for sequence in sequences(navigates) {
        in_new_tab(START, |app| {
            offer_file("own.json", scenario.into());
            app.settle();
            app.press(Intent::Pause).press(Intent::OpenTab(Tab::Queue));
            stall_workers();
            sequence.into_iter().for_each(|intent| app.act([intent]));
            app.press(Intent::ShowPage(None)).press(Intent::OpenScene(Scene::Raft));
            assert!(app.go(true));
            assert_eq!(app.state()["scenario"], "secret");
            app.browser.fire_timeouts();
            let contents = app.browser.contents();
            let mut addresses = contents.history.iter().map(|entry| &entry.0).chain([&contents.address]);
            assert!(addresses.all(|address| !address.contains("z=")), "{:?}", contents.history);
        });
    }
}
