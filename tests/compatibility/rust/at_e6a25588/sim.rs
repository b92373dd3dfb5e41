//! The public names of `switchyard-sim` at commit e6a25588 that the earlier lists don't have.

use switchyard_sim::*;

types! {
    Command: items(as_extended);
    DecisionRecord: fields(number at events_before decision) traits(Copy Debug Eq);
    ExtendedCommand: variants(SetArrivalRate(_)) traits(Clone Debug DeserializeOwned Eq Serialize);
    Interruption<'_>: fields(job attempt node placement ended lost restart) traits(Clone Debug PartialEq);
    Preempted: items(preemptor);
    Preemptor: variants(Job(_), Scheduler, Unknown) traits(Copy Debug Eq);
    RaftChecker: items(new started stopped committed take_violations) traits(Clone Debug);
    World: items(arrival_rate interruptions decisions your_job);
    faults::Action: fields(predicate);
}

const _: fn(ExtendedCommand) -> Command = Command::from;

// The list can't name generic methods.
const _: fn(&mut RaftChecker, &switchyard_raft::RawNode<switchyard_model::Stream>, &switchyard_raft::Ready) =
    RaftChecker::observe;
