//! The ways into Side by side, and the workers behind its strip and its report.

use switchyard_controls::intent::{ClusterBuilderIntent, Intent, Tab};
use switchyard_controls::scenes::side_by_side::{Pair, Proposal, Side};

use super::TestApp;
use crate::features::compare::Comparison;
use crate::navigation::link::{switchyard_link, switchyard_open_link};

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
fn a_released_tab_keeps_the_run_and_its_actions() {
    let run = "v=1&nodes=4&i=10:set_backfill:false,20:crash_node:n1&t=60&paused=1";
    let outcome = |app: &mut TestApp| {
        // Opening a scene would take a few frames.
        (0..5).for_each(|_| app.act([Intent::Pause]));
        let world = app.simulation().world();
        (world.digest(), world.interventions().len())
    };
    let mut app = opened(run);
    let expected = outcome(&mut app);
    assert_eq!(expected.1, 2);
    for tab in [Tab::Compare, Tab::Automation] {
        app.act([Intent::OpenTab(tab)]);
        assert_eq!(outcome(&mut app), expected, "{tab:?}");
    }
    for keys in ["tab=compare", "compare=fcfs,sjf&results=0&tab=compare", "tab=automation"] {
        assert_eq!(switchyard_open_link(&format!("{run}&{keys}")), None);
        app.act([Intent::Pause]);
        app.run_until(|state| state["opening"] == false);
        assert_eq!(outcome(&mut app), expected, "{keys}");
    }
}

#[test]
fn a_released_link_opens_its_report_and_offers_to_play_its_first_two_policies() {
    let mut app = opened(&format!("{SMALL}&compare=easy,sjf,slurm&compare_limits=exact&tab=compare"));
    app.run_until(|state| state["compare"]["stage"] == "done");
    assert!(app.state()["compare"]["command"].as_str().unwrap().contains("--policies easy,sjf,slurm"));
    assert_eq!(app.page().details(), Some(Tab::Compare));
    assert!(app.state()["findings"].is_null());
    let watch = app.app.world().resource::<Comparison>().view().watch.clone();
    app.act([watch.unwrap()]);
    assert_eq!(sides(&mut app), ["easy+limits=exact", "sjf+limits=exact"]);
}

#[test]
fn the_report_follows_the_sides() {
    let mut app = opened(SMALL);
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
    app.act([Intent::ClusterBuilder(ClusterBuilderIntent::SideBySide)]);
    assert_eq!(sides(&mut app), ["current", "current with nodes=3"]);
    assert!(!app.page().has_builder());

    let question = |app: &TestApp| app.state()["planner"]["question"].clone();
    app.settle();
    assert!(app.go(true));
    assert!(app.page().has_builder());
    assert_eq!(question(&app), "nodes=3");
}

#[test]
fn a_chosen_change_stays_in_the_list_and_plays_from_where_the_queues_differ() {
    let mut app = opened("v=2&scene=compare&paused=1");
    let baseline = Side::current().with("backfill", "off");
    for change in [Proposal::MoreNodes(4), Proposal::Scheduler("Kueue", "kueue")] {
        app.act([Pair::watch(&change.applied_to(&baseline).unwrap())]);
        app.run_until(|state| state["now_micros"].as_u64() > Some(600_000_000));
    }
    let link = switchyard_link();
    assert!(link.contains("changes=backfill-on,more-nodes:4,kueue"), "{link}");
    app.act([Pair::clear_list()]);
    assert!(!switchyard_link().contains("changes="));
}
