//! Replays seeded sequences of intents, and compares the page with a recording.
//!
//! The sequences leave out Escape and the logo, which only have to obey the laws of navigation. If this test fails, change
//! the page, because scripts rely on these results. `RECORD=1` rewrites the file.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use rand::seq::IndexedRandom as _;
use serde_json::Value;
use switchyard_controls::intent::Intent;
use switchyard_model::stream;
use switchyard_view::embed::Controls;

use super::TestApp;
use super::fake_browser::{FakeBrowser, stall_workers};
use crate::navigation::link::{switchyard_link, switchyard_open_link};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/compatibility/intents.txt");
const STEPS: usize = 70;
const LINK_KEYS: &str =
    "scene lab step incident i t paused speed tab behind sel open cam colour lanes events moves";

const STARTS: [(&str, Controls); 13] = [
    ("nodes=8&t=300", Controls::Full),
    ("nodes=8&t=300&seed=2&tab=raft", Controls::Full),
    ("nodes=8&t=300&seed=3", Controls::Minimal),
    ("nodes=8&t=300&seed=4", Controls::None),
    ("scene=inference&t=60", Controls::Full),
    ("scene=raft", Controls::Full),
    ("scene=jobs", Controls::Full),
    ("scene=quotas&t=60", Controls::Full),
    ("scene=compare&t=60", Controls::Full),
    ("scene=scheduler&t=60", Controls::Full),
    ("scene=operations&t=60", Controls::Full),
    ("lab=backfill", Controls::Full),
    ("trace=a70379e0&trace_now=1&t=49200&tab=now&sel=job:4661", Controls::Full),
];

pub(super) const INTENTS: &str = r#"[
"kill_node", "kill_leader", "kill_or_restart_selected", "cut_selected", "partition_network", "heal", "repair_all",
"toggle_backfill", {"your_job": "add"}, "undo", "same_start_again", "go_live", {"seek": {"secs": 30}}, {"set_speed": 10},
{"select": {"node": 1}}, {"select": {"job": 2}}, {"select": {"slot": [1, 0]}}, {"select": {"node": 9999}}, {"select": null},
{"select_also": {"replica": 1}}, {"open_node": 1}, {"open_node": 2}, {"open_node": null}, "home", "frame",
{"show": {"rack": 0}}, {"look_at": {"slot": [2, 1]}}, {"look_at": {"node": 1}}, {"look_at": null}, "show_next_down",
{"open_tab": "queue"}, {"open_tab": "raft"}, {"open_tab": "selected"}, {"open_tab": "terminal"}, {"open_tab": "policy"},
{"open_tab": "script"}, {"open_tab": "automation"}, "toggle_dock", "toggle_dock", "close_details", {"show_check": "sinfo"},
{"select_entry": {"index": 2, "term": 1}}, {"enter": "scancel 2"}, {"colour_by": "wait"}, {"gantt_by": "job"},
"dismiss", "dismiss", "dismiss", "dismiss", "toggle_help", {"show_legend": true}, {"show_policies": true}, "open_menu",
{"take_pen": "both"}, {"show_submit_job": true}, {"show_page": "scenes"}, {"show_page": null}, {"lab": "next"}
]"#;

fn observe(app: &TestApp) -> BTreeMap<&'static str, String> {
    let (link, state) = (switchyard_link(), app.state());
    let value = |key| link.split('&').find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='));
    let mut seen: BTreeMap<_, _> =
        LINK_KEYS.split(' ').map(|key| (key, value(key).unwrap_or("-").to_owned())).collect();
    seen.insert("digest", app.digest());
    seen.insert("playing", state["playing"].to_string());
    seen
}

/// Each line has an intent, and what it changed.
fn record(start: &str, controls: Controls) -> String {
    let browser = FakeBrowser::default();
    browser.contents().controls = controls;
    let mut app = TestApp::in_browser(browser);
    assert_eq!(switchyard_open_link(&format!("v=1&{start}&paused=1")), None);
    app.settle();
    stall_workers();
    let intents: Vec<Value> = serde_json::from_str(INTENTS).unwrap();
    let (mut random, mut before, mut lines) = (stream(1, start), observe(&app), format!("# {start}\n"));
    for _ in 0..STEPS {
        let json = intents.choose(&mut random).unwrap();
        let intent: Intent = serde_json::from_value(json.clone()).unwrap();
        // Without an action to take back, Undo takes back a restart.
        if intent == Intent::Undo && app.simulation().baseline_request().0.acts.is_empty() {
            continue;
        }
        app.act([intent]);
        app.settle();
        let after = observe(&app);
        let changes = after.iter().filter(|(key, value)| before[*key] != **value);
        writeln!(lines, "{json}{}", String::from_iter(changes.map(|(key, value)| format!(" {key}={value}"))))
            .unwrap();
        before = after;
    }
    lines
}

#[test]
fn intents_keep_their_effects_on_links_and_digests() {
    // Each app needs its own thread.
    let actual =
        STARTS.map(|(start, controls)| std::thread::spawn(move || record(start, controls)).join().unwrap());
    if std::env::var_os("RECORD").is_some() {
        std::fs::write(FILE, actual.concat()).unwrap();
    }
    let recorded = std::fs::read_to_string(FILE).unwrap();
    let differences = actual
        .concat()
        .lines()
        .zip(recorded.lines())
        .enumerate()
        .filter(|(_, (new, old))| new != old)
        .map(|(index, (new, old))| format!("line {}: {old}\n  now gives: {new}\n", index + 1))
        .take(10)
        .collect::<String>();
    assert!(actual.concat() == recorded, "{differences}");
}
