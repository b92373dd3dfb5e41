//! Metrics of the control plane: an election in progress, and the services around it.

use serde::Deserialize;
use serde::de::value::{Error, StrDeserializer};
use switchyard_actions::operations::Failure;
use switchyard_raft::{Role, Status};

use super::{Argument, Facts, Read, Unit, count};

#[rustfmt::skip]
pub(super) static VARIABLES: [(&str, Argument, Unit, Read); 7] = [
    ("broken", Argument::Failure, Unit::Count, |f, name| Some(failure(name)?.is_active(f.world).into())),
    ("outage", Argument::Failure, Unit::Duration, outage),
    ("pre_candidates", Argument::None, Unit::Count, |f, _| count(statuses(f).filter(|status| status.role == Role::PreCandidate))),
    ("candidates", Argument::None, Unit::Count, |f, _| count(statuses(f).filter(|status| status.role == Role::Candidate))),
    ("votes", Argument::None, Unit::Count, |f, _| statuses(f).filter(|status| status.role == Role::Candidate).map(|status| votes(&status) as u64).max()),
    ("accounting_stalled", Argument::None, Unit::Count, |f, _| Some(f.world.operations().accounting_is_stalled(f.world.now()).into())),
    ("scheduler_slow", Argument::None, Unit::Count, |f, _| Some(f.world.operations().scheduler_is_slow(f.world.now()).into())),
];

pub(super) fn failure(name: &str) -> Option<Failure> {
    Failure::deserialize(StrDeserializer::<Error>::new(name)).ok()
}

/// How long the latest outage lasted, or has lasted so far.
fn outage(Facts { world, .. }: Facts<'_>, name: &str) -> Option<u64> {
    let failure = failure(name)?;
    let Some(start) = failure.since(world) else { return Some(0) };
    let mut changes = world.interventions().iter();
    let last = changes.rfind(|one| Failure::of(&one.command).is_some_and(|(other, _)| other == failure))?;
    let end = if failure.is_active(world) { world.now() } else { last.at };
    Some(end.since(start).as_micros())
}

fn statuses(facts: Facts<'_>) -> impl Iterator<Item = Status> {
    facts.world.replicas().iter().filter_map(|replica| Some(replica.raft()?.status()))
}

/// The votes or pre-votes that a replica has, including its own.
pub fn votes(status: &Status) -> usize {
    1 + status.granted.iter().filter(|peer| **peer != status.id).count()
}
