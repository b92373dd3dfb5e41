//! Works out a reservation's nodes and the jobs it waits for, for display.

use std::collections::BTreeSet;

use switchyard_model::{NodeId, Resources, SimTime};

use super::easy::earliest_start::EarliestStart;
use crate::Reservation;
use crate::cluster::Pending;
use crate::consumables::Consumables;
use crate::pass::free_capacity::FreeCapacity;
use crate::releases::{Release, Releases};
use crate::request::parts_on;

/// Where the blocked job `head` would run at its shadow time, and which jobs must end there first. `kept` holds its
/// reserved nodes, if it has specific ones.
///
/// If the shadow time was computed from totals, the head may not fit on actual nodes then. The reservation
/// then lists everything that becomes free by that time.
pub(crate) fn reservation(
    head: &Pending,
    shadow: SimTime,
    room: &FreeCapacity,
    releases: &Releases<'_>,
    kept: Option<Vec<(NodeId, Resources)>>,
) -> Reservation {
    let ending: Vec<Release<'_>> = releases.iter().take_while(|release| release.at <= shadow).collect();
    let shape = &head.request.shape;
    let (nodes, short) = match kept.or_else(|| EarliestStart::at(head, room, releases, shadow).choose()) {
        Some(chosen) => {
            let is_short = |&&(node, need): &&(NodeId, Resources)| {
                let free = room.free_for(head, node);
                !free.covers(&need) || parts_on(shape, &free) == 0
            };
            let short: BTreeSet<NodeId> = chosen.iter().filter(is_short).map(|&(node, _)| node).collect();
            (chosen.into_iter().map(|(node, _)| node).collect(), short)
        }
        None => {
            let all: BTreeSet<NodeId> = ending.iter().flat_map(|release| release.placement.nodes()).collect();
            (all.iter().copied().collect(), all)
        }
    };
    let holds = |release: &&Release<'_>| release.placement.nodes().any(|node| short.contains(&node));
    let waits_for = ending.iter().filter(holds).map(|release| release.job).collect();
    Reservation { job: head.spec.id, at: shadow, nodes, waits_for }
}

/// Adds to `waits_for` the jobs that end by the reservation's start and hold a license that `head` lacks. `free` is the
/// licenses free now.
pub(super) fn add_holders_of_licenses(
    reservation: &mut Reservation,
    head: &Pending,
    free: &Consumables,
    releases: &Releases<'_>,
) {
    let is_short = |kind| head.licenses().iter().any(|need| need.kind == kind && free.of(kind) < need.count);
    let ending = releases.iter().take_while(|release| release.at <= reservation.at);
    let holds = |release: &Release<'_>| release.licenses.iter().any(|held| is_short(held.kind));
    let waits_for = ending.filter(|release| holds(release) || reservation.waits_for.contains(&release.job));
    reservation.waits_for = waits_for.map(|release| release.job).collect();
}
