//! Write a scheduler with its worker, links and labs.

use switchyard_controls::intent::{FleetChoice, ImportIntent, Intent, LabIntent, ScriptIntent, Tab};
use switchyard_controls::location::Tool;

use super::TestApp;
use crate::navigation::link::switchyard_open_link;

const SHORTEST: &str = "// Commas, \"quotes\" & 100% + more\nfn priority(job) {\n    -job.limit_minutes\n}";

fn run(app: &mut TestApp, script: &str) {
    app.act([Intent::Script(ScriptIntent::Run(script.into()))]);
    app.run_until(|state| state["script"]["working"] == script);
}

fn open(app: &mut TestApp, link: &str) {
    assert_eq!(switchyard_open_link(link), None);
    app.run_until(|state| state["opening"] == false);
}

fn share(app: &mut TestApp) -> String {
    app.act([Intent::Pause, Intent::Share]);
    app.browser.contents().shared_links.pop().unwrap()
}

#[test]
fn a_link_carries_the_script_of_a_challenge() {
    let mut app = TestApp::paused();
    open(&mut app, "v=1&lab=own-scheduler&step=mean-wait");
    app.run_until(|state| state["script"]["footer"]["title"] == "Challenge:");
    assert!(app.page().shows(Tool::Script));
    run(&mut app, SHORTEST);
    assert_eq!(app.state()["script"]["footer"]["is_met"], true);
    app.act([Intent::Play]);
    app.run_until(|state| state["policy"].as_str().is_some_and(|name| name.contains("script")));
    let (link, digest) = (share(&mut app), app.state()["digest"].clone());

    app.act([Intent::Lab(LabIntent::Next)]);
    app.run_until(|state| {
        state["lab"]["step"] == "starvation" && state["script"]["footer"]["title"] == "Challenge:"
    });
    assert_eq!(app.state()["script"]["given"]["text"], SHORTEST);
    app.act([Intent::Lab(LabIntent::Next)]);
    app.run_until(|state| {
        state["script"]["given"]["text"].as_str().is_some_and(|text| text.contains("fn schedule"))
    });

    open(&mut app, &link);
    app.run_until(|state| {
        state["script"]["given"]["text"] == SHORTEST && state["script"]["footer"]["is_met"] == true
    });
    assert_eq!(app.state()["digest"], digest);
}

#[test]
fn a_script_keeps_the_clock_and_survives_running_again() {
    let mut app = TestApp::paused();
    open(&mut app, "v=1&lab=sandbox&questions=0&t=60&paused=1");
    app.act([Intent::Script(ScriptIntent::Edit)]);
    run(&mut app, SHORTEST);
    assert_eq!(app.state()["now_micros"], 60_000_000);
    app.act([Intent::Play]);
    app.run_until(|state| state["policy"].as_str().is_some_and(|name| name.contains("script")));

    app.act([Intent::RunAgain { seed: 3, backfill: false }]);
    let policy = switchyard_actions::policy::policy_asked(app.simulation().world());
    assert_eq!((policy.script().unwrap().text(), policy.has_backfill()), (SHORTEST, false));
}

#[test]
fn while_files_are_open_a_script_is_only_shared_by_choice() {
    let mut app = TestApp::paused();
    let jobs = "submit,runtime,nodes,gpus,user\n0,600,1,8,zelda\n5,600,1,8,quentin\n";
    crate::driver::offer_file("own.csv", jobs.into());
    app.settle();
    app.press(Intent::Import(ImportIntent::Run(FleetChoice::Derived))).press(Intent::OpenTab(Tab::Script));
    let script = "fn priority(job) { #{ zelda: 1 }[job.user] ?? 0 }";
    run(&mut app, script);
    app.run_until(|state| state["policy"].as_str().is_some_and(|name| name.contains("script")));
    let shared = share(&mut app);
    app.browser.fire_timeouts();
    let scripts = |link: &str| switchyard_link::Link::read(link).unwrap().without_scripts().1;
    let contents = app.browser.contents();
    assert_eq!([scripts(&shared), scripts(&contents.address)], [[""; 0]; 2]);
    let withheld = &contents.share_options["withheld"];
    assert_eq!(withheld["names"], serde_json::json!(["zelda"]));
    assert_eq!(scripts(withheld["fragment"].as_str().unwrap()), [script]);
}
