//! Slow motion: the vote of an election takes a few hundredths of a second, and whoever caused it should see it.
//!
//! A copy of the world runs ahead to the new leader. So the length of each phase is known, and the election is spread over a fixed
//! time on the visitor's clock, whatever the frame rate.

use switchyard_actions::quorum::Quorum;
use switchyard_actions::timeline::Timeline;
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::{Command, MessageKind, World};

/// Wall-clock seconds for the wait for election timeouts, at most, and for the votes.
const WAITING_SECS: f64 = 3.5;
const VOTING_SECS: f64 = 4.0;
/// The wait is stretched so that its caption can be read, but not below this speed.
const SLOWEST_WAIT: f64 = 0.4;
/// A vote that has arrived is written to a disk before the next one leaves.
const WRITING: SimDuration = SimDuration::from_millis(20);
/// An election that takes longer is not slowed down.
const LOOK_AHEAD: SimDuration = SimDuration::from_secs(30);
const MOST_EVENTS: u64 = 50_000;

/// The speeds from a leader's death to the election of the next.
#[derive(Clone, Debug, PartialEq)]
pub struct SlowMotion {
    phases: Vec<Phase>,
    /// Simulated seconds per second.
    waiting_speed: f64,
    voting_speed: f64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
struct Phase {
    from: SimTime,
    until: SimTime,
    voting: bool,
}

impl SlowMotion {
    /// Begins now, if nobody leads and somebody will soon.
    pub fn begin(world: &World) -> Option<Self> {
        let phases = election_phases(world.clone())?;
        let secs = |voting| {
            let phases = phases.iter().filter(|phase| phase.voting == voting);
            phases.map(|phase| phase.until.since(phase.from).as_secs_f64()).sum::<f64>()
        };
        let (waiting_speed, voting_speed) =
            ((secs(false) / WAITING_SECS).max(SLOWEST_WAIT), secs(true) / VOTING_SECS);
        Some(SlowMotion { phases, waiting_speed, voting_speed })
    }

    /// Where the world is to stand after a frame of `wall_secs`, and the speed there; nothing once the election is over or off.
    pub fn advance(&self, world: &World, mut wall_secs: f64) -> Option<(SimTime, f64)> {
        if Quorum::of(world) != Quorum::Electing {
            return None;
        }
        let now = world.now();
        let mut reached = None;
        for phase in self.phases.iter().skip_while(|phase| !(phase.from..phase.until).contains(&now)) {
            let speed = if phase.voting { self.voting_speed } else { self.waiting_speed };
            let from = phase.from.max(now);
            let takes = phase.until.since(from).as_secs_f64() / speed;
            if wall_secs < takes {
                return Some((
                    from + SimDuration::from_micros((wall_secs * speed * 1e6).ceil() as u64),
                    speed,
                ));
            }
            wall_secs -= takes;
            reached = Some((phase.until, speed));
        }
        reached
    }
}

/// While the past plays: when the next act comes that may depose a leader.
pub fn next_fault(time: &Timeline) -> Option<SimTime> {
    let mut coming = time.history().world().interventions().iter().skip(time.world().interventions().len());
    coming
        .find(|act| {
            matches!(act.command, Command::CrashReplica(_) | Command::Partition(_))
                && act.at > time.world().now()
        })
        .map(|act| act.at)
}

fn election_phases(mut world: World) -> Option<Vec<Phase>> {
    let (limit, last_event) = (world.now() + LOOK_AHEAD, world.steps() + MOST_EVENTS);
    let mut phases: Vec<Phase> = Vec::new();
    let mut voting_until = SimTime::ZERO;
    while Quorum::of(&world) == Quorum::Electing {
        let from = world.now();
        let is_vote = |kind| matches!(kind, MessageKind::VoteRequest | MessageKind::Vote);
        if world.raft_flights().iter().any(|(flight, _)| is_vote(flight.kind)) {
            voting_until = from + WRITING;
        }
        let voting = from < voting_until;
        let next = world.next_at().filter(|next| *next <= limit && world.steps() < last_event)?;
        let until = if voting { next.min(voting_until) } else { next };
        world.run_until(until, u64::MAX);
        match phases.last_mut().filter(|last| last.voting == voting) {
            Some(last) => last.until = until,
            None => phases.push(Phase { from, until, voting }),
        }
    }
    (!phases.is_empty() && world.leader().is_some()).then_some(phases)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::ReplicaId;
    use switchyard_sim::Endpoint;

    use super::*;
    use switchyard_actions::testing::world;

    #[test]
    fn an_election_takes_five_to_eight_seconds_at_any_frame_rate() {
        for (frames_a_second, killed_at) in [(1.0, 30), (5.0, 31), (5.0, 47), (60.0, 60), (240.0, 93)] {
            let mut world = world(2, vec![], killed_at);
            assert_eq!(SlowMotion::begin(&world), None, "somebody leads");
            world.apply(Command::CrashReplica(world.leader().unwrap().0.id())).unwrap();
            let slow = SlowMotion::begin(&world).unwrap();
            let (frame, mut secs, mut voting_secs) = (1.0 / frames_a_second, 0.0, 0.0);
            while let Some((until, speed)) = slow.advance(&world, frame) {
                world.run_until(until, u64::MAX);
                secs += frame;
                voting_secs += if speed < 0.1 { frame } else { 0.0 };
            }
            assert!(world.leader().is_some());
            assert!(
                (5.0..=8.0).contains(&secs) && voting_secs > 3.0,
                "{frames_a_second}: {secs}, {voting_secs}"
            );
        }
    }

    #[test]
    fn nobody_waits_for_an_election_that_can_not_be() {
        let mut world = world(2, vec![], 30);
        let leader = world.leader().unwrap().0.id();
        world.apply(Command::CrashReplica(leader)).unwrap();
        let slow = SlowMotion::begin(&world).unwrap();
        let side = [1, 2].map(|n| Endpoint::Replica(ReplicaId((leader.0 + n) % 5)));
        world.apply(Command::Partition(side.into())).unwrap();
        assert_eq!((slow.advance(&world, 0.1), SlowMotion::begin(&world)), (None, None));
    }
}
