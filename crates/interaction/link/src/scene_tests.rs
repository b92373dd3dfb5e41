//! The links of scenes.
#![allow(clippy::unwrap_used)]

use switchyard_controls::scenes::Scene;

use crate::{Files, Link, Opening, Writer, implied_scene};

fn opening(keys: &str) -> Opening {
    let link = Link::read(keys).unwrap();
    let source = link.origin.source(Files::default()).unwrap();
    Opening::new(link, source, Files::default()).unwrap()
}

#[test]
fn released_links_open_the_scene_that_their_settings_imply() {
    for (keys, scene) in [
        ("v=1", None),
        ("hardware=dgx-h100&nic_failover=off&seed=3", Some(Scene::Cluster)),
        ("scene=cluster&nodes=8", None),
        ("scene=nvl72&seed=3&policy=fcfs", Some(Scene::Nvl72)),
    ] {
        assert_eq!(opening(keys).scene().map(|scene| scene.id), scene, "{keys}");
    }
}

#[test]
fn a_saved_scenario_implies_its_scene_and_choices() {
    for keys in ["scene=nvl72&job_nodes=6&job_racks=2", "scene=jobs&nodes=1&policy=rr"] {
        let Opening { link, source, .. } = opening(keys);
        assert_eq!(Some(implied_scene(&source).unwrap().keys()), link.origin.scene);
    }
}

#[test]
fn a_raft_link_round_trips() {
    for keys in [
        "",
        "&logs=1.2,1,0&moves=timeout:A,duplicate:AB,deliver:AB2,on:pre_vote&step=2",
        "&example=figure-7&moves=none",
        "&logs=1,1,0&names=S1,S2,S3&moves=timeout:A,wave",
    ] {
        let text = format!("v=2&scene=raft{keys}");
        assert_eq!(Writer::default().write(&Link::read(&text).unwrap()).unwrap(), text);
    }
}

#[test]
fn a_bad_raft_link_names_the_cause() {
    let long = format!("moves={}heal", "heal,".repeat(1_000));
    for (keys, cause) in [
        ("moves=kill:A,timeout:A&step=0", "move 2 isn't possible. A is down"),
        ("replicas=3&moves=kill:D", "kill:D"),
        ("logs=2.1,0,0", "never decrease"),
        (&long, "1,000 steps"),
    ] {
        let error = Link::read(&format!("v=1&scene=raft&{keys}")).unwrap_err().to_string();
        assert!(error.contains(cause), "{error}");
    }
}
