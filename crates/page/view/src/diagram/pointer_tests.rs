//! In every built-in lab, each label and outline in the scene is on the object that the label and the caption name.
#![allow(clippy::unwrap_used)]

use glam::Vec3;
use switchyard_actions::slots::Slots;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{node_name, rack_name};
use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_fabric::Part;
use switchyard_lessons::testing::{Page, board_moves, editions, text_of};
use switchyard_model::NodeId;
use switchyard_sim::World;

use crate::captions::{Anchor, anchor_bounds, subject_bounds};
use crate::layout::hardware_labels::close_up_labels;
use crate::layout::pick::{Ray, pick};
use crate::scene_builder::{SceneBuilder, Subject};

/// The objects that a text names, each as its kind and its name: `("job", "7")`, `("node", "n03")`.
fn named(text: &str) -> Vec<(&'static str, String)> {
    let words: Vec<&str> = text.split(|letter: char| !letter.is_alphanumeric()).collect();
    let is_number = |word: &str| word.parse::<u32>().is_ok();
    let name = |(index, word): (usize, &&str)| {
        let before = index.checked_sub(1).map(|index| words[index].to_lowercase()).unwrap_or_default();
        let kind = match ["job", "gpu", "nvswitch"].into_iter().find(|kind| *kind == before) {
            Some(kind) if is_number(word) => kind,
            _ if before == "replica" && word.len() == 1 => "replica",
            _ if word.strip_prefix('n').is_some_and(is_number) => "node",
            _ if word.strip_prefix('R').is_some_and(is_number) => "rack",
            _ => return None,
        };
        Some((kind, (*word).to_owned()))
    };
    words.iter().enumerate().filter_map(name).collect()
}

/// Every name that may stand for a thing: its own, its node's, and those of the jobs that run on it.
fn names_of(world: &World, thing: Thing) -> Vec<(&'static str, String)> {
    let mut names = Vec::from_iter(match thing {
        Thing::Job(job) => Some(("job", job.to_string())),
        Thing::Slot(_, gpu) => Some(("gpu", gpu.to_string())),
        Thing::Part(Part::NvSwitch(_, number)) => Some(("nvswitch", number.to_string())),
        Thing::Replica(replica) => Some(("replica", replica.letter().to_string())),
        Thing::Rack(rack) => Some(("rack", rack_name(rack))),
        _ => None,
    });
    let is_in =
        |node: &&switchyard_model::Node| thing.node() == Some(node.id) || thing == Thing::Rack(node.rack);
    for node in world.fleet().nodes().iter().filter(is_in) {
        names.push(("node", node_name(world.fleet(), node.id)));
        let slots = Slots::of(world, node.id);
        let is_on_it = |gpus: Vec<u32>| !matches!(thing, Thing::Slot(_, gpu) if gpus.iter().all(|unit| slots.of_unit(*unit) != gpu));
        let parts = world.agents()[node.id.index()]
            .running()
            .filter(|part| is_on_it(part.share.gpus.slots().collect()));
        names.extend(parts.map(|part| ("job", part.job.to_string())));
    }
    names
}

/// What is wrong with one label. `open` is the node that is pulled out of its rack.
fn problem(
    world: &World,
    open: Option<NodeId>,
    caption: &str,
    thing: Thing,
    label: &str,
) -> Option<&'static str> {
    let (own, in_caption) = (names_of(world, thing), named(caption));
    if named(label).iter().any(|name| !own.contains(name)) {
        return Some("names another object");
    }
    // A caption may name several objects of one kind, and jobs that aren't the subject.
    let same_kind =
        |name: &&(&str, String)| name.0 != "job" && own.first().is_some_and(|own| own.0 == name.0);
    if in_caption.iter().any(|name| same_kind(&name)) && !in_caption.contains(&own[0]) {
        return Some("isn't on the object that the caption names");
    }
    let mut builder = SceneBuilder::new(world.jobs());
    builder.subject = Subject { open, thing: None };
    let scene = builder.scene(world, false);
    let Some(bounds) = anchor_bounds(&scene, Anchor::Thing(thing)) else { return Some("points at nothing") };
    if subject_bounds(&scene, &[thing]).is_empty() && !matches!(thing, Thing::Job(_)) {
        return Some("has no outline");
    }
    if open.is_some() && thing.node() == open && thing.part().is_some() {
        let ray = Ray { origin: bounds.pose.at + Vec3::Y * 0.2, direction: Vec3::NEG_Y };
        let distance = |at: Vec3| (at - bounds.pose.at).with_y(0.0).length();
        let labels = close_up_labels(&scene).unwrap();
        let nearest = labels.iter().min_by(|a, b| distance(a.at).total_cmp(&distance(b.at))).unwrap();
        // A part that has failed has no name on it.
        let is_named = distance(nearest.at) < bounds.size.x / 2.0;
        if pick(&scene, &ray).map(|hit| hit.0) != Some(thing)
            || is_named && named(&nearest.text)[..] != own[..1]
        {
            return Some("is drawn on another part");
        }
    }
    None
}

#[test]
fn every_label_and_outline_is_on_the_object_that_it_names() {
    let mut checked = 0;
    for name in &editions() {
        let file: serde_json::Value =
            serde_json::from_str(&text_of(&format!("traces/labs/{name}.json"))).unwrap();
        let steps = file["steps"].as_array().unwrap();
        let mut left: Vec<_> =
            steps.iter().filter(|step| step["point"].is_array()).map(|step| &step["id"]).collect();
        let (mut page, mut open) = (Page::open(name), None);
        while !left.is_empty() {
            let view = page.view();
            assert!(!view.is_last, "{name} never gets to {left:?}");
            left.retain(|id| **id != view.step);
            let step = steps.iter().find(|step| step["id"] == view.step);
            for intent in step.and_then(|step| step["do"].as_array()).into_iter().flatten() {
                if let Ok(Intent::OpenNode(node)) = serde_json::from_str(&intent.to_string()) {
                    open = node;
                }
            }
            for (thing, label) in &view.pointers {
                assert!(view.diagram.is_none(), "{name}, {}: a diagram hides \"{label}\"", view.step);
                let found = problem(page.time.world(), open, &view.text, *thing, label);
                assert_eq!(found, None, "{name}, {}: \"{label}\"", view.step);
                checked += 1;
            }
            for one in board_moves(&view).pop().unwrap_or_default() {
                page.send(&one);
            }
            match page.view().buttons.iter().rfind(|button| button.leads_on && page.playing.is_none()) {
                Some(button) => page.press(&button.text),
                None => page.send(&LabIntent::Next),
            };
        }
    }
    assert!(checked >= 15, "only {checked} labels");
}

#[test]
fn a_label_on_the_wrong_object_is_noticed() {
    let (page, node) = (Page::open("inside-a-node"), NodeId(0));
    let check = |caption, thing, label| problem(page.time.world(), Some(node), caption, thing, label);
    assert_eq!(check("Job 1 runs on GPU 1.", Thing::Slot(node, 1), "Job 1"), None);
    assert_eq!(
        check("Job 1 runs on GPU 1.", Thing::Slot(node, 2), "Job 1"),
        Some("isn't on the object that the caption names")
    );
    assert_eq!(check("It runs.", Thing::Node(NodeId(1)), "Job 1"), Some("names another object"));
}
