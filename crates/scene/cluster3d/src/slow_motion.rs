//! Slow motion. The vote of an election and the repair of a log take a few hundredths of a second, and whoever caused them should
//! see them.
//!
//! A copy of the world runs ahead to the outcome. That gives the length of each beat, which is then spread over a fixed time on the
//! visitor's clock, whatever the frame rate.

use switchyard_actions::quorum::Quorum;
use switchyard_actions::timeline::Timeline;
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::{Command, MessageKind, World};

use crate::log_conflict::{LogConflict, REPLACEMENT_SHOWN};
use crate::queries::has_new_term;

/// A beat lasts a little longer than it takes to read a caption of 16 words.
const BEAT_SECS: f64 = 4.4;
/// A vote or an entry that has arrived is written to a disk before the next one leaves.
const WRITING: SimDuration = SimDuration::from_millis(20);
/// An outcome that takes longer is not slowed down.
const LOOK_AHEAD: SimDuration = SimDuration::from_secs(30);
const MOST_EVENTS: u64 = 50_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SlowMotion {
    phases: Vec<Phase>,
    /// The number of actions when the phases were planned. Another action makes them obsolete.
    actions: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Phase {
    from: SimTime,
    until: SimTime,
    beat: Beat,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Beat {
    Waiting,
    Voting,
    /// The wait for another timeout after a round that had no winner.
    Retrying,
    Outcome,
}

impl SlowMotion {
    /// Begins now, if a leader is about to be elected or a stranded entry to be replaced.
    pub fn begin(world: &World) -> Option<Self> {
        let mut ahead = world.clone();
        let is_healed = world
            .interventions()
            .last()
            .is_some_and(|last| matches!(last.command, Command::Heal | Command::HealSide(_)));
        let mut slow = match Quorum::of(world) {
            Quorum::Led(_) if is_healed => {
                Self::until(&mut ahead, false, |world| LogConflict::stranded(world).is_none())?
            }
            _ => Self::until(&mut ahead, false, |world| Quorum::of(world) != Quorum::Electing)?,
        };
        let outcome = if LogConflict::just_replaced(&ahead).is_some() {
            Some(REPLACEMENT_SHOWN)
        } else {
            LogConflict::stranded(&ahead).map(|_| WRITING + WRITING)
        };
        slow.phases.extend(outcome.map(|length| Phase {
            from: ahead.now(),
            until: ahead.now() + length,
            beat: Beat::Outcome,
        }));
        Some(slow)
    }

    /// An election for a lab, which shows the pre-votes too and sets its own pace afterward.
    pub fn with_pre_votes(world: &World) -> Option<Self> {
        Self::until(&mut world.clone(), true, |world| Quorum::of(world) != Quorum::Electing)
    }

    fn until(world: &mut World, shows_pre_votes: bool, is_over: fn(&World) -> bool) -> Option<Self> {
        let (limit, last_event, actions) =
            (world.now() + LOOK_AHEAD, world.steps() + MOST_EVENTS, world.interventions().len());
        let (mut phases, mut voting_until) = (Vec::<Phase>::new(), None);
        while !is_over(world) {
            let from = world.now();
            let is_vote = |kind| matches!(kind, MessageKind::VoteRequest | MessageKind::Vote);
            let has_votes = world.raft_flights().iter().any(|(flight, _)| is_vote(flight.kind));
            if has_votes && shows_pre_votes
                || (has_votes || voting_until.is_none())
                    && Quorum::of(world) == Quorum::Electing
                    && has_new_term(world)
            {
                voting_until = Some(from + WRITING);
            }
            let next = world.next_at().filter(|next| *next <= limit && world.steps() < last_event)?;
            let (beat, until) = match voting_until {
                None => (Beat::Waiting, next),
                Some(until) if from < until => (Beat::Voting, next.min(until)),
                Some(_) => (Beat::Retrying, next),
            };
            world.run_until(until, u64::MAX);
            match phases.last_mut().filter(|last| last.beat == beat) {
                Some(last) => last.until = until,
                None => phases.push(Phase { from, until, beat }),
            }
        }
        (!phases.is_empty() && world.leader().is_some()).then_some(SlowMotion { phases, actions })
    }

    /// The playback speed during `beat`, in simulated seconds per second.
    fn speed(&self, beat: Beat) -> f64 {
        let phases = self.phases.iter().filter(|phase| phase.beat == beat);
        let secs: f64 = phases.map(|phase| phase.until.since(phase.from).as_secs_f64()).sum();
        secs.max(1e-6) / if beat == Beat::Retrying { 1.0 } else { BEAT_SECS }
    }

    /// Where the world is to stand after a frame of `wall_secs`, and the speed there. `None` once the slow motion is over.
    pub fn advance(&self, world: &World, mut wall_secs: f64) -> Option<(SimTime, f64)> {
        if world.interventions().len() != self.actions && Quorum::of(world) != Quorum::Electing {
            return None;
        }
        let now = world.now();
        let mut reached = None;
        for phase in self.phases.iter().skip_while(|phase| !(phase.from..phase.until).contains(&now)) {
            let (speed, from) = (self.speed(phase.beat), phase.from.max(now));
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

/// While replaying the past, the time of the next action that could change the leader.
pub fn next_fault(time: &Timeline) -> Option<SimTime> {
    let mut coming = time.history().world().interventions().iter().skip(time.world().interventions().len());
    coming
        .find(|act| {
            matches!(
                act.command,
                Command::CrashReplica(_) | Command::Partition(_) | Command::Heal | Command::HealSide(_)
            ) && act.at > time.world().now()
        })
        .map(|act| act.at)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::ReplicaId;
    use switchyard_sim::Endpoint;

    use super::*;
    use switchyard_actions::testing::world;

    #[test]
    fn the_silence_and_the_vote_each_last_long_enough_to_read_at_any_frame_rate() {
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
                [secs - voting_secs, voting_secs].iter().all(|beat| (4.0..=5.0).contains(beat)),
                "{frames_a_second}: {secs}, {voting_secs}"
            );
        }
    }

    #[test]
    fn slow_motion_does_not_wait_for_an_impossible_election() {
        let mut world = world(2, vec![], 30);
        let leader = world.leader().unwrap().0.id();
        world.apply(Command::CrashReplica(leader)).unwrap();
        let slow = SlowMotion::begin(&world).unwrap();
        let side = [1, 2].map(|n| Endpoint::Replica(ReplicaId((leader.0 + n) % 5)));
        world.apply(Command::Partition(side.into())).unwrap();
        assert_eq!((slow.advance(&world, 0.1), SlowMotion::begin(&world)), (None, None));
    }
}
