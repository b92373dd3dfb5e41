//! Tests of a single agent, without a control plane.

#![allow(clippy::unwrap_used)]
use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{FleetSpec, Truth};

use super::*;
use crate::cluster_state::Roster;
use crate::policies::Policies;
use crate::timing::Timing;

const LEADER: Endpoint = Endpoint::Replica(ReplicaId(0));

fn leased() -> (Agent, SimContext) {
    let fleet = Arc::new(FleetSpec::yard().build().unwrap());
    let truths = BTreeMap::from([(JobId(1), Truth::new(SimDuration::from_secs(5)))]);
    let policies = Policies::new(&[], &"fcfs".into()).unwrap();
    let (roster, queues) = (Roster::new(3, 0), Arc::default());
    let mut context = SimContext::new(1, roster, Timing::default(), fleet, policies, queues, truths);
    let mut agent = Agent::new(NodeId(0), 3);
    let granted = ReportAck {
        incarnation: 1,
        sent_at: SimTime::ZERO,
        verdict: LeaseDecision::Granted,
        acknowledged: vec![],
    };
    agent.receive(LEADER, Wire::ReportAck(granted), &mut context);
    (agent, context)
}

fn order(incarnation: u32) -> Wire {
    let share = NodeShare { node: NodeId(0), cpus: 8, memory_mib: 0, gpus: GpuSet(1) };
    let part = AttemptId { job: JobId(1), attempt: 1 };
    Wire::Launch(LaunchOrder {
        part,
        incarnation,
        share,
        limit: SimDuration::from_secs(60),
        kept: SimDuration::ZERO,
        allowance: Allowance::default(),
        revision: 2,
    })
}

#[test]
fn an_order_that_arrives_twice_is_carried_out_once() {
    let part = AttemptId { job: JobId(1), attempt: 1 };
    let (mut agent, mut context) = leased();
    agent.receive(LEADER, order(1), &mut context);
    assert_eq!(agent.running().count(), 1);
    context.now = SimTime::from_secs(5);
    agent.part_ends(1, part, &mut context);
    agent.receive(LEADER, Wire::EndHeard { part }, &mut context);
    agent.receive(LEADER, order(1), &mut context);
    assert_eq!(agent.running().count(), 0, "however late the second order comes");
    assert_eq!(context.checker.violations(), []);
}

#[test]
fn a_superseded_time_limit_stops_nothing() {
    let Wire::Launch(first) = order(1) else { unreachable!() };
    for (revision, running) in [(1, 1), (3, 0)] {
        let (mut agent, mut context) = leased();
        let longer = LaunchOrder { limit: SimDuration::from_secs(9), ..first };
        let shorter = LaunchOrder { limit: SimDuration::from_secs(1), revision, ..first };
        for order in [LaunchOrder { revision: 0, ..first }, longer, shorter] {
            agent.receive(LEADER, Wire::Launch(order), &mut context);
        }
        context.now = SimTime::from_secs(1);
        agent.part_ends(1, first.part, &mut context);
        assert_eq!(agent.running().count(), running);
    }
}

#[test]
fn a_part_needs_a_lease_the_right_incarnation_and_no_stop_order_to_start() {
    let (mut agent, mut context) = leased();
    agent.receive(LEADER, order(2), &mut context);
    assert_eq!(agent.running().count(), 0, "the order is for another life");
    context.now = SimTime::from_secs(21);
    agent.receive(LEADER, order(1), &mut context);
    assert_eq!(agent.running().count(), 0, "the lease has ended");
    let (mut agent, mut context) = leased();
    agent.receive(LEADER, Wire::Kill { part: AttemptId { job: JobId(1), attempt: 1 } }, &mut context);
    agent.receive(LEADER, order(1), &mut context);
    assert_eq!(agent.running().count(), 0, "it was stopped before it came");
}
