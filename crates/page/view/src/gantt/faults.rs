//! Faults, repairs and reservations, on the rows of the nodes that they affect.

use switchyard_actions::events::{about, axis_words, mark};
use switchyard_actions::fault_display;
use switchyard_actions::mark::Mark;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::node_name;
use switchyard_model::{NodeId, SimTime};
use switchyard_sim::{Event, World};

use super::hours;
use crate::charts::TimeMark;

/// More marks than this would hide the jobs.
const MARKS: usize = 100;

/// A time during which a node is broken or reserved.
#[derive(Clone, Debug, PartialEq)]
pub struct Band {
    pub lanes: (f32, f32),
    pub hours: (f64, f64),
    pub label: String,
    pub is_fault: bool,
}

/// The faults and repairs of nodes and their parts since `begin`, newest first.
pub(super) fn marks(world: &World, begin: SimTime) -> Vec<(NodeId, TimeMark)> {
    let recent = world.events().iter().rev().take_while(|record| record.at >= begin);
    let marks = recent.filter_map(|record| {
        let event @ (Event::Intervened(_)
        | Event::NodeFailed { .. }
        | Event::NodeRepaired(_)
        | Event::NodeFencedItself { .. }) = &record.event
        else {
            return None;
        };
        let node = about(world, event)?.node()?;
        Some((
            node,
            TimeMark { hours: hours(record.at), mark: mark(world, event), words: axis_words(world, event) },
        ))
    });
    marks.take(MARKS).collect()
}

/// The faults that are still active, and the reservations.
pub(super) fn bands(world: &World, marks: &[(NodeId, TimeMark)], window: (f64, f64)) -> Vec<Band> {
    let (fleet, mut bands) = (world.fleet(), Vec::new());
    let lanes = |first: NodeId, count: usize| (first.0 as f32, first.0 as f32 + count as f32);
    for reservation in world.site().reservations.iter() {
        let hours = (hours(reservation.start), hours(reservation.end).min(window.1));
        let nodes = Vec::from_iter(reservation.nodes.iter().copied());
        for run in nodes.chunk_by(|a, b| a.0 + 1 == b.0).filter(|_| hours.0.max(window.0) < hours.1) {
            let label = format!("Reservation {}", reservation.name);
            bands.push(Band { lanes: lanes(run[0], run.len()), hours, label, is_fault: false });
        }
    }
    let mut add_fault = |node, since, label| {
        bands.push(Band { lanes: lanes(node, 1), hours: (since, window.1), label, is_fault: true });
    };
    for (node, _) in (0..).map(NodeId).zip(world.agents()).filter(|(_, agent)| !agent.is_up()) {
        let crash = marks.iter().find(|(other, mark)| *other == node && mark.mark == Mark::Cross);
        let since = crash.map_or(hours(world.now()), |(_, mark)| mark.hours);
        add_fault(node, since, format!("{} is down", node_name(fleet, node)));
    }
    for outage in world.visible_faults().active() {
        let thing = outage.fault.part().map(Thing::of_part).or(fault_display::thing_of(&outage.fault));
        if let Some(node) = thing.and_then(Thing::node) {
            let label = format!("{}: {}", node_name(fleet, node), outage.fault.kind.entry().name);
            add_fault(node, hours(outage.since), label);
        }
    }
    bands
}
