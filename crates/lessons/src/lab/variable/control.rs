//! Metrics of the control plane: an election in progress, and the services around it.

use switchyard_raft::{Role, Status};

use super::{Argument, Facts, Read, Unit, count};

#[rustfmt::skip]
pub(super) static VARIABLES: [(&str, Argument, Unit, Read); 5] = [
    ("pre_candidates", Argument::None, Unit::Count, |f, _| count(statuses(f).filter(|status| status.role == Role::PreCandidate))),
    ("candidates", Argument::None, Unit::Count, |f, _| count(statuses(f).filter(|status| status.role == Role::Candidate))),
    ("votes", Argument::None, Unit::Count, |f, _| statuses(f).filter(|status| status.role == Role::Candidate).map(|status| votes(&status) as u64).max()),
    ("accounting_stalled", Argument::None, Unit::Count, |f, _| Some(f.world.operations().accounting_is_stalled(f.world.now()).into())),
    ("scheduler_slow", Argument::None, Unit::Count, |f, _| Some(f.world.operations().scheduler_is_slow(f.world.now()).into())),
];

fn statuses(facts: Facts<'_>) -> impl Iterator<Item = Status> {
    facts.world.replicas().iter().filter_map(|replica| Some(replica.raft()?.status()))
}

/// The votes or pre-votes that a replica has, including its own.
pub fn votes(status: &Status) -> usize {
    1 + status.granted.iter().filter(|peer| **peer != status.id).count()
}
