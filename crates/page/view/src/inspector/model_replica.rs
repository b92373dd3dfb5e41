//! A model replica that has started. Unlike a training job, it has no progress to make and no end to reach.

use switchyard_actions::mark::Mark;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, deadline, minute, moment, node_name, node_names};
use switchyard_controls::intent::Intent;
use switchyard_model::NodeId;
use switchyard_sim::{Command, JobRecord, Order, World};

use super::{InspectorView, Tone, act, command_act};

pub(super) fn running(world: &World, record: &JobRecord, view: &mut InspectorView) {
    let (job, now) = (record.spec.id, world.now());
    let gpus = counted(record.placement.total().gpus.into(), "GPU");
    match world.replica_ready_at(job) {
        None => {
            view.chip("stopped", Tone::Bad, Some(Mark::Cross));
            view.say("has stopped serving");
            view.detail =
                "The scheduler still lists it as running until it is sure that it has stopped.".into();
        }
        Some(ready) if ready > now => {
            view.chip("loading", Tone::Plain, Some(Mark::Loading));
            view.say("is loading the model");
            view.detail =
                format!("It holds {gpus}, but can't serve requests until {}.", deadline(ready, now));
        }
        Some(ready) => {
            view.chip("serving", Tone::Plain, Some(Mark::Serving));
            view.say("is serving requests");
            view.detail = format!(
                "It has been ready on {gpus} since {}, and runs until its service scales down.",
                minute(ready, now)
            );
        }
    }
    let nodes: Vec<NodeId> = record.placement.nodes().collect();
    match nodes.as_slice() {
        [one] => view.link("Node", node_name(world.fleet(), *one), Thing::Node(*one)),
        several => view.fact("Nodes", node_names(world.fleet(), several)),
    }
    view.opens = nodes.first().copied();
    view.fact("Started", moment(record.started_at, now));
    view.acts.push(act(Intent::CutSelected, "Isolate its nodes"));
    view.acts.push(command_act(world, Command::Order(Order::Requeue(job))));
}

pub(super) fn removed(world: &World, record: &JobRecord, view: &mut InspectorView) {
    view.chip("scaled down", Tone::Plain, None);
    view.say(format!("was removed at {}", minute(record.ended_at, world.now())));
    view.detail = "Its service no longer needed it.".into();
}
