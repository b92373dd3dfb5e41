//! Puts jobs back into the recorded reservations that they ran in.

use std::sync::Arc;

use switchyard_model::{AdvanceReservation, Destination, Fleet, JobSpec, Shape, SimTime, Site};
use switchyard_workload::Workload;

/// When a job really started, or else the earliest time at which it could have.
pub fn recorded_start(trace: &Workload, index: usize) -> SimTime {
    let spec = &trace.jobs[index].spec;
    (spec.submit + trace.recorded(index).wait.unwrap_or_default()).max(spec.terms.begin)
}

/// Makes each job request the recorded reservation that it started in, if it fits on that reservation's nodes.
pub(crate) fn join_reservations(trace: &mut Workload, fleet: &Fleet, site: &Site) {
    let recorded: Vec<_> = site.reservations.iter().filter(|one| one.recorded_name().is_some()).collect();
    if recorded.is_empty() {
        return;
    }
    for index in 0..trace.jobs.len() {
        let (start, spec) = (recorded_start(trace, index), &mut trace.jobs[index].spec);
        let is_own = |one: &&&AdvanceReservation| match spec.terms.reservation.as_deref() {
            Some(name) => one.recorded_name() == Some(name),
            None => one.start <= start && one.accounts.contains(&spec.account),
        };
        let own = recorded.iter().filter(is_own).find(|one| start < one.end);
        if let Some(own) = own.filter(|own| fits(spec, own, fleet, site)) {
            Arc::make_mut(spec).terms.reservation = Some(Arc::clone(&own.name));
        }
    }
}

fn fits(spec: &JobSpec, reservation: &AdvanceReservation, fleet: &Fleet, site: &Site) -> bool {
    let partition = match site.destination(&spec.terms) {
        Destination::Partition(index) => site.partitions[index].nodes.as_ref(),
        _ => None,
    };
    let usable = reservation.nodes.iter().filter(|node| partition.is_none_or(|nodes| nodes.contains(node)));
    let ((parts, each), is_by_node) = (spec.shape.parts(), matches!(spec.shape, Shape::Nodes { .. }));
    let room = usable.filter_map(|node| fleet.node(*node)).map(|node| node.capacity.times(each));
    room.map(|room| u64::from(if is_by_node { room.min(1) } else { room })).sum::<u64>() >= u64::from(parts)
}
