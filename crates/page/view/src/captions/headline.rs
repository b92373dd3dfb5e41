//! The caption before anything has been done: it says what the page is.

use switchyard_actions::coloring::Coloring;
use switchyard_actions::resolve::has_power;
use switchyard_actions::thing::{RACKS_PER_POD, Thing};
use switchyard_actions::words::{counted, counted_are, grouped, node_name, unit};
use switchyard_controls::intent::Intent;
use switchyard_model::{NodeId, Reliability, SimDuration};
use switchyard_settings::cluster_plan::LLAMA3_NODES;
use switchyard_sim::World;

use super::Lifetime;
use super::caption::{Caption, Offer, Topic};
use crate::embed::Controls;

const AT_SNAPSHOT: &str = "This is your cluster at the time of the snapshot.";

/// How much longer the run counts as being at the time of its snapshot.
fn snapshot_lasts(world: &World) -> Option<SimDuration> {
    let end = world.environment().initial.as_ref()?.at + SimDuration::from_secs(60);
    (world.now() < end).then(|| end.since(world.now()))
}

/// `has_touch` is for pages that are probably used with a finger.
pub fn headline(world: &World, controls: Controls, coloring: Coloring, has_touch: bool) -> Caption {
    let unit = unit(world.fleet());
    let key = format!("Lit tiles are busy {unit}s, colored by {}.", coloring.name());
    if world.environment().initial.is_some() {
        let body = "Press Play to see what could happen next. The forecast shows the range of start times.";
        if let Some(time) = snapshot_lasts(world) {
            return Caption::new(Topic::Headline, AT_SNAPSHOT, body).lasting(Lifetime::For(time));
        }
        let body = "The forecast shows the range of start times.";
        return Caption::new(Topic::Headline, "This is one possible outcome for your cluster.", body);
    }
    if controls == Controls::None {
        let counts = world.counts();
        let running = counted_are(counts.running.into(), "job");
        let title =
            format!("{running} running, with {} in the queue.", counted(counts.pending.into(), "job"));
        return Caption::new(Topic::Headline, title, key);
    }
    let click = if has_touch { "Tap" } else { "Click" };
    if let Some(caption) = llama3(world) {
        return caption;
    }
    if world.services().is_some() {
        return super::inference::sharing();
    }
    if world.policy().discipline.queue_kind().is_some() && world.queues().teams.len() > 1 {
        let body = "Each team can borrow the quota that others leave idle. With Reclaim on, the owner takes it back.";
        return Caption::new(
            Topic::Headline,
            format!("{} teams share this cluster.", world.queues().teams.len()),
            body,
        );
    }
    let title = format!("Break this simulated {unit} cluster and watch it recover.");
    let body = if world.fleet().racks().len() > RACKS_PER_POD {
        format!("Lit tiles are busy nodes. {click} a group of racks to zoom in.")
    } else {
        format!("{key} {click} a node, or cut a wire.")
    };
    Caption::new(Topic::Headline, title, body)
}

/// The opening of a cluster with the size and failure rate of Llama 3's.
pub(crate) fn llama3(world: &World) -> Option<Caption> {
    let reliability = world.reliability().filter(|_| world.fleet().nodes().len() == LLAMA3_NODES as usize)?;
    if reliability.failure_rate.total_cmp(&Reliability::LLAMA3_RATE).is_ne() {
        return None;
    }
    let hours = 24_000.0 / (reliability.failure_rate * f64::from(LLAMA3_NODES));
    let title = format!("Llama 3's training was interrupted about every {hours:.0} hours.");
    let gpus = world.jobs().iter().map(|job| job.spec.shape.total().gpus).max()?;
    let body = format!("When {} GPUs work in lockstep, one failure stops them all.", grouped(gpus.into()));
    (world.units() == 8 * LLAMA3_NODES).then(|| Caption::new(Topic::Headline, title, body))
}

/// The caption of an open node in which nothing is selected.
pub fn inside_node(world: &World, node: NodeId, has_touch: bool) -> Caption {
    let (name, click) = (node_name(world.fleet(), node), if has_touch { "Tap" } else { "Click" });
    let thing = Thing::Node(node);
    let power = if has_power(world, thing) {
        Offer::new("Kill node", Intent::Kill(thing))
    } else {
        Offer::new("Repair node", Intent::Restart(thing))
    };
    let keys = if has_touch { "" } else { " Q selects the next part." };
    let hint = format!("{click} a part to see what it does, or to break it.{keys}");
    let (title, body) = match world.fabric().map(switchyard_fabric::Fabric::hardware) {
        Some(hardware) if !hardware.has_nvlink() => {
            (format!("The GPUs in {name} talk over PCIe, without NVSwitches."), hint)
        }
        Some(hardware) if hardware.interconnect.nodes > 1 => {
            (format!("The GPUs in {name} talk through the rack's NVSwitches."), hint)
        }
        Some(_) => (format!("The GPUs in {name} talk through its NVSwitches."), hint),
        None => (
            format!("This is the inside of {name}."),
            "This cluster has no hardware preset, so its NVSwitches and network are not simulated."
                .to_owned(),
        ),
    };
    Caption {
        offers: vec![power, Offer::new("Close", Intent::OpenNode(None))],
        ..Caption::new(Topic::Selection, title, body)
    }
}
