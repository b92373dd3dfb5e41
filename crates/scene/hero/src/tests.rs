//! The hero and the page must open the same run from a link, so that either can take over from the other.
#![allow(clippy::unwrap_used)]

use serde_json::Value;
use switchyard_actions::fragment::SimpleLink;
use switchyard_actions::thing::Thing;
use switchyard_link::{Files, Link, Opening};
use switchyard_model::NodeId;

use crate::run::Run;

fn in_hero(fragment: &str) -> Option<Run> {
    Run::open(SimpleLink::read(fragment)?)
}

#[track_caller]
fn assert_page_opens(fragment: &str, run: &Run) {
    let link = Link::read(fragment).unwrap();
    let source = link.origin.source(Files::default()).unwrap();
    let mut opening = Opening::new(link, source, Files::default()).unwrap();
    while !opening.advance().unwrap() {}
    let world = opening.time.world();
    assert_eq!((world.now(), world.digest()), (run.world.now(), run.world.digest()), "{fragment}");
    // Without a failed part, the hardware may not affect the digest.
    assert_eq!(world.fabric().unwrap().hardware(), run.world.fabric().unwrap().hardware());
    assert_eq!(opening.playback(), (run.pace, run.is_playing, None));
}

#[test]
fn the_page_opens_the_same_run() {
    for fragment in
        ["v=1&scene=cluster&speed=20", "scene=cluster&seed=7&t=1h&paused=1&i=700%3Acrash_node%3An3"]
    {
        assert_page_opens(fragment, &in_hero(fragment).unwrap());
    }
}

#[test]
fn both_apps_continue_from_the_reported_link() {
    let mut run = in_hero("scene=cluster&seed=3").unwrap();
    run.set_speed(35.0);
    let leader = Thing::Replica(run.world.leader().unwrap().0.id());
    for (thing, is_on) in
        [(leader, false), (Thing::Node(NodeId(9)), false), (leader, true), (Thing::Node(NodeId(9)), true)]
    {
        run.set_power(thing, is_on);
        run.advance(0.03);
        assert_eq!(run.pace < 1.0, (thing, is_on) == (leader, false), "only the election is slowed down");
        (0..150).for_each(|_| run.advance(0.1));
    }
    assert_eq!(run.world.interventions().len(), 4);
    let report: Value = serde_json::from_str(&run.report()).unwrap();
    let fragment = report[0]["link"].as_str().unwrap();
    assert_page_opens(fragment, &run);
    assert_page_opens(fragment, &in_hero(fragment).unwrap());
}

#[test]
fn other_links_are_left_to_the_page() {
    let keys =
        ["v=3", "nodes=8", "t=soon", "t=30d", "i=500:heal", "i=700:crash_node:n3", "i=500:crash_node:n99"];
    let others = ["", "v=1", "hardware=dgx-h100", "scene=llama3"].map(str::to_owned);
    for fragment in keys.map(|key| format!("scene=cluster&{key}")).iter().chain(&others) {
        assert!(in_hero(fragment).is_none(), "{fragment}");
    }
}
