//! The ways into Side by side, and the workers behind its strip and its table.

use switchyard_actions::intent::{Intent, PlannerIntent, Tab};
use switchyard_actions::scenes::compare::{Pair, Side};

use super::TestApp;
use crate::link::switchyard_open_link;

/// A handful of jobs, which take no time to compare.
const SMALL: &str = "v=1&lab=backfill&questions=0&paused=1";

fn opened(link: &str) -> TestApp {
    let mut app = TestApp::paused();
    assert_eq!(switchyard_open_link(link), None);
    app.run_until(|state| state["opening"] == false);
    app
}

fn sides(app: &mut TestApp) -> [String; 2] {
    app.run_until(|state| !state["findings"].is_null());
    app.simulation().scene().unwrap().session_as::<Pair>().unwrap().sides.each_ref().map(Side::to_string)
}

#[test]
fn a_released_link_plays_its_first_two_policies_and_keeps_its_table() {
    let mut app = opened(&format!("{SMALL}&compare=easy,sjf,slurm&compare_limits=exact&tab=compare"));
    assert_eq!(sides(&mut app), ["easy+limits=exact", "sjf+limits=exact"]);
    app.run_until(|state| state["compare"]["stage"] == "done");
    assert!(app.state()["compare"]["command"].as_str().unwrap().contains("--policies easy,sjf,slurm"));
    assert_eq!(app.page().open_tab(), Some(Tab::Compare));
}

#[test]
fn the_tab_opens_the_scene_and_then_a_table_that_follows_the_sides() {
    let mut app = opened(&format!("{SMALL}&tab=compare"));
    sides(&mut app);
    assert_eq!(app.page().open_tab(), None);
    app.act([Intent::OpenTab(Tab::Compare)]);
    for names in [["sjf", "easy"], ["sjf", "slurm"]] {
        app.act([Pair::play(&names.map(Side::named))]);
        app.run_until(|state| {
            let command = state["compare"]["command"].as_str().unwrap_or_default();
            command.ends_with(&names.join(",")) && state["findings"]["command"] == command
        });
    }
}

#[test]
fn a_what_if_answer_opens_with_its_change_on_the_right() {
    let mut app = opened("v=1&hardware=none&nodes=2&load=30&policy=fcfs&paused=1&what_if=nodes:3");
    app.run_until(|state| state["planner"]["stage"] == "done");
    app.act([Intent::Planner(PlannerIntent::SideBySide)]);
    assert_eq!(sides(&mut app), ["current", "current with nodes=3"]);
    assert!(!app.page().new_cluster);
}
