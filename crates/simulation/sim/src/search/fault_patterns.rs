//! Fault patterns: short sequences of commands that trigger a known kind of bug, with random times and targets.
//!
//! Independent random faults rarely produce five steps in the right order and with the right timing. Details
//! such as election winners and messages in flight are still random.

use std::collections::VecDeque;
use std::ops::RangeInclusive;

use rand::RngExt as _;
use rand::seq::{IndexedRandom as _, SliceRandom as _};
use switchyard_model::{CollectTree, NodeId, ReplicaId, SimDuration, SimTime, Stream};

use super::draw::Plan;
use crate::client::ReadConsistency;
use crate::cluster_state::Order;
use crate::command::{Command, Intervention};
use crate::control::Replica;
use crate::disk::DiskFault;
use crate::endpoint::Endpoint;
use crate::net::{MessageClass, MessageFilter};
use crate::random_partitions::swizzle;
use crate::scenario_syntax::{End, Link};
use crate::world::World;

/// All replicas that consider themselves leader, including deposed ones.
pub(super) fn leaders(world: &World) -> Vec<ReplicaId> {
    world.replicas().iter().filter(|replica| replica.controller().is_some()).map(Replica::id).collect()
}

/// Matches messages of this kind on every link.
const fn all_of(kind: MessageClass) -> MessageFilter {
    MessageFilter { on: Link { from: End::Everyone, to: End::Everyone, both: false }, only: Some(kind) }
}

/// A builder for a fault pattern.
pub(super) struct FaultPattern<'a> {
    world: &'a World,
    plan: &'a Plan,
    chance: &'a mut Stream,
    /// When the next intervention comes.
    at: SimTime,
    interventions: VecDeque<Intervention>,
    /// The current leader, if there is one. `other` is a different replica.
    leader: ReplicaId,
    other: ReplicaId,
}

impl<'a> FaultPattern<'a> {
    pub(super) fn new(world: &'a World, plan: &'a Plan, chance: &'a mut Stream) -> Self {
        let mut all: Vec<ReplicaId> = (0..plan.scenario.replicas).map(ReplicaId).collect();
        all.shuffle(chance);
        let leader = leaders(world).choose(chance).copied().unwrap_or(all[0]);
        let other = if all[0] == leader { all[1] } else { all[0] };
        FaultPattern { world, plan, chance, at: world.now(), interventions: VecDeque::new(), leader, other }
    }

    /// Draws a pattern, which ends by healing the network.
    pub(super) fn draw(mut self) -> VecDeque<Intervention> {
        let all: [fn(&mut Self); 11] = [
            Self::read_from_deposed_leader,
            Self::read_from_new_leader,
            Self::ask_for_votes_again,
            Self::answer_late,
            Self::hand_over_late,
            Self::redeliver_old_message,
            Self::remove_two_replicas,
            Self::lose_power_while_writing,
            Self::hang_the_leaders_disk,
            Self::grant_a_lease_late,
            Self::clog_one_after_the_other,
        ];
        all[self.chance.random_range(0..all.len())](&mut self);
        self.wait(0..=200);
        self.then(Command::Heal);
        self.interventions
    }

    fn then(&mut self, command: Command) {
        self.interventions.push_back(Intervention { at: self.at, command });
    }

    /// Lets some time pass, in hundredths of the shortest election timeout.
    fn wait(&mut self, hundredths: RangeInclusive<u64>) {
        let timing = self.world.timing();
        let hundredth = timing.tick_micros * u64::from(timing.election_ticks) / 100;
        let micros = hundredth * hundredths.start()..=hundredth * hundredths.end();
        self.at += SimDuration::from_micros(self.chance.random_range(micros));
    }

    /// Waits until a job is about to be submitted, if one is still to come.
    fn wait_for_a_job(&mut self) {
        let timeout = self.world.timing().election_timeout_max();
        let before = SimDuration::from_micros(self.chance.random_range(0..=timeout.as_micros()));
        let submitted = self.world.jobs().iter().map(|job| job.spec.submit);
        if let Some(next) = submitted.filter(|submit| *submit > self.at + before).min() {
            self.at = next - before;
        }
    }

    /// Hosts can't be reached, one after the other, and come back in another order.
    fn clog_one_after_the_other(&mut self) {
        let start = self.at;
        self.wait(20..=500);
        let span = self.at.since(start);
        self.interventions.extend(swizzle(&self.plan.endpoints(), start, span, self.chance));
        self.at += span;
    }

    fn others(&self) -> Vec<ReplicaId> {
        (0..self.plan.scenario.replicas).map(ReplicaId).filter(|replica| *replica != self.leader).collect()
    }

    /// Causes a log write.
    fn write(&mut self) {
        let on = self.chance.random_bool(0.5);
        self.then(Command::SetBackfill(on));
    }

    /// Sends several reads to a replica, with random pauses.
    fn ask(&mut self, at: ReplicaId) {
        for _ in 0..6 {
            self.wait(0..=50);
            let by =
                if self.chance.random_bool(0.7) { ReadConsistency::Quorum } else { ReadConsistency::Lease };
            self.then(Command::Ask { at, by });
        }
    }

    /// Cuts the links between the leader and the other replicas, in one or both directions. Clients aren't affected.
    fn cut_off(&mut self, hears: bool, speaks: bool) {
        for other in self.others() {
            let (leader, other) = (Endpoint::Replica(self.leader), Endpoint::Replica(other));
            if !hears {
                self.then(Command::CutLink(Link::one_way(other, leader)));
            }
            if !speaks {
                self.then(Command::CutLink(Link::one_way(leader, other)));
            }
        }
    }

    /// Reads from a deposed leader while its successor accepts jobs.
    fn read_from_deposed_leader(&mut self) {
        self.then(Command::Ask { at: self.leader, by: ReadConsistency::Quorum });
        self.wait(5..=20);
        self.wait_for_a_job();
        if self.chance.random_bool(0.7) {
            self.cut_off(false, true);
            self.then(Command::Transfer(self.other));
        } else {
            let speaks = self.chance.random_bool(0.5);
            self.cut_off(false, speaks);
            self.wait(90..=150);
            self.then(Command::Campaign(self.other));
        }
        self.ask(self.leader);
    }

    /// A leader that has committed nothing yet doesn't know how much its predecessor has committed.
    fn read_from_new_leader(&mut self) {
        self.wait_for_a_job();
        self.wait(0..=200);
        self.then(Command::Hold(all_of(MessageClass::Append)));
        let down = if self.chance.random_bool(0.5) { self.others() } else { Vec::new() };
        for replica in down.into_iter().chain([self.leader]) {
            self.then(Command::CrashReplica(replica));
            self.then(Command::RestartReplica(replica));
        }
        self.wait(90..=150);
        self.then(Command::Campaign(self.other));
        self.ask(self.other);
    }

    /// Two candidates campaign at once, and their vote requests are delivered again after one has won.
    fn ask_for_votes_again(&mut self) {
        let requests = all_of(MessageClass::VoteRequest);
        self.then(Command::Hold(requests));
        self.then(Command::Hold(all_of(MessageClass::Append)));
        self.then(Command::CrashReplica(self.leader));
        self.then(Command::RestartReplica(self.leader));
        self.wait(100..=150);
        for candidate in self.others().into_iter().take(2) {
            self.then(Command::Campaign(candidate));
        }
        // Once for the pre-vote, and once for the vote.
        for _ in 0..2 {
            self.wait(1..=5);
            self.then(Command::Replay(requests));
        }
        self.wait(0..=80);
        self.then(Command::Release(requests));
    }

    /// Delays the followers' replies to the leader, and drops its further messages to them.
    fn answer_late(&mut self) {
        let to_leader =
            Link { from: End::Everyone, to: End::One(Endpoint::Replica(self.leader)), both: false };
        let answers = MessageFilter { on: to_leader, only: Some(MessageClass::Answer) };
        self.then(Command::Hold(answers));
        self.wait(0..=50);
        self.cut_off(true, false);
        self.wait(20..=95);
        self.then(Command::Release(answers));
        self.wait(5..=80);
        self.then(Command::Campaign(self.other));
    }

    /// Delays a leadership transfer request until it is stale.
    fn hand_over_late(&mut self) {
        let link = Link::one_way(Endpoint::Replica(self.leader), Endpoint::Replica(self.other));
        let word = MessageFilter { on: link, only: Some(MessageClass::Notice) };
        self.then(Command::Hold(word));
        self.then(Command::Transfer(self.other));
        self.wait(0..=300);
        self.write();
        self.wait(0..=300);
        self.then(Command::Release(word));
    }

    /// Lets a replica fall behind and catch up, and then delivers an old message again.
    fn redeliver_old_message(&mut self) {
        let (leader, other) = (Endpoint::Replica(self.leader), Endpoint::Replica(self.other));
        let (there, back) = (Link::one_way(leader, other), Link::one_way(other, leader));
        let filter = match self.chance.random_range(0..3) {
            0 => MessageFilter { on: there, only: Some(MessageClass::Append) },
            _ => MessageFilter { on: back, only: Some(MessageClass::Answer) },
        };
        self.then(Command::CutLink(there));
        for _ in 0..3 {
            self.wait(0..=10);
            self.write();
        }
        self.wait(0..=30);
        self.then(Command::Hold(filter));
        self.then(Command::HealLink(there));
        self.wait(10..=40);
        self.then(Command::Replay(filter));
        self.then(Command::Pass(filter));
        self.wait(10..=100);
        self.write();
        self.wait(0..=5);
        self.then(Command::Release(filter));
    }

    /// Removes two replicas at once, and partitions the network during the change.
    fn remove_two_replicas(&mut self) {
        // No replica can be spared if disks may be destroyed.
        if self.plan.has_doomed() {
            return self.lose_power_while_writing();
        }
        let mut others = self.others();
        others.shuffle(self.chance);
        let leaving = others.split_off(others.len() - 2);
        for replica in &leaving {
            self.then(Command::Order(Order::RemoveReplica(*replica)));
        }
        self.wait(0..=15);
        // Split so that one side is a majority of the new group, and the other a majority of the old one.
        let side = others.iter().copied().take(others.len() / 2).chain([self.leader]);
        self.then(Command::Partition(side.map(Endpoint::Replica).collect_tree()));
        self.wait(100..=200);
        self.then(Command::Campaign(leaving[0]));
        self.wait(0..=300);
    }

    /// A disk has a fault when the power fails.
    fn lose_power_while_writing(&mut self) {
        let replica = ReplicaId(self.chance.random_range(0..self.plan.scenario.replicas));
        let slow = DiskFault::Slow(SimDuration::from_millis(self.chance.random_range(1..1_000)));
        let entry = self.chance.random_range(1..40);
        let faults = [
            slow,
            DiskFault::Reorders,
            DiskFault::Tears,
            DiskFault::FsyncFails,
            DiskFault::Rots(entry),
            DiskFault::Lies,
            DiskFault::Wiped,
        ];
        let possible = if self.plan.is_in_core(replica) { 0..4 } else { 4..7 };
        let fault = faults[self.chance.random_range(possible)];
        self.then(Command::BreakDisk { replica, fault });
        self.write();
        self.wait(0..=60);
        self.then(Command::CrashReplica(replica));
        self.then(Command::MendDisk(replica));
        self.wait(0..=100);
        self.then(Command::RestartReplica(replica));
    }

    /// Hangs the leader's disk for long enough that it must step down.
    fn hang_the_leaders_disk(&mut self) {
        let replica = self.leader;
        self.then(Command::BreakDisk { replica, fault: DiskFault::Hung });
        self.write();
        self.wait(700..=1_000);
        self.then(Command::MendDisk(replica));
    }

    /// Delays a node's lease renewal, and then isolates the node while it runs jobs.
    fn grant_a_lease_late(&mut self) {
        let busy = self.world.agents().iter().zip(0..).filter(|(agent, _)| agent.running().next().is_some());
        let busy: Vec<NodeId> = busy.map(|(_, node)| NodeId(node)).collect();
        let Some(node) = busy.choose(self.chance) else { return self.read_from_deposed_leader() };
        let node = Endpoint::Node(*node);
        let leases = MessageFilter {
            on: Link { from: End::Everyone, to: End::One(node), both: false },
            only: Some(MessageClass::Lease),
        };
        let lease = self.world.timing().lease();
        let mut share = |percent: RangeInclusive<u64>| {
            SimDuration::from_micros(lease.as_micros() / 100 * self.chance.random_range(percent))
        };
        let (reported, heard, over) = (share(5..=30), share(20..=60), share(100..=140));
        self.then(Command::Hold(leases));
        self.at += reported;
        self.then(Command::Mute([node].into()));
        self.at += heard;
        self.then(Command::Release(leases));
        self.at += over;
    }
}
