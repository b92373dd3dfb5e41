//! Compares the lanes with what a person would read in the terminal.
#![allow(clippy::unwrap_used)]

use switchyard_actions::operations::chain::{Chain, Status};
use switchyard_actions::testing::pass;
use switchyard_controls::scenes::operations::source;
use switchyard_model::SimTime;

use super::*;
use crate::Session;

fn healthy() -> World {
    let mut world = source().unwrap().loaded_world().unwrap();
    pass(&mut world, 120);
    world
}

fn toggle(world: &mut World, failure: Failure) {
    failure.toggle(world).into_iter().for_each(|command| world.apply(command).unwrap());
}

fn catch_up(recording: &mut Recording, world: &World) -> Vec<Lane> {
    while recording.advance(world) {}
    recording.lanes(world, period(world)).lanes
}

fn assert_terminal_agrees(lane: &Lane, world: &World) {
    let mut session = Session::default();
    session.enter(world, &command(lane.check, world));
    let (screen, outcome) = (session.view(), lane.changes.last().unwrap().1);
    let shows = |text| screen.transcript.contains(text);
    let passes = match lane.check {
        Check::Sinfo => !["idle*", "mix*", "alloc*", "down*"].into_iter().any(shows),
        Check::Sbatch => shows("Submitted batch job"),
        Check::TestJob => shows("Submitted batch job") && !answer(world, LAUNCH).text.starts_with("srun:"),
        Check::Sacct => shows("JobID"),
        Check::Metrics => shows("DCGM_FI_DEV_GPU_UTIL"),
        Check::Reaper | Check::HealthyJobs => !shows("verdict="),
    };
    let context = format!("{lane:?} at {:?}:\n{}", world.now(), screen.transcript);
    assert_eq!(matches!(outcome, Outcome::Passes | Outcome::Late), passes, "{context}");
    assert_eq!(outcome == Outcome::Hangs, screen.is_waiting, "{context}");
    if let Outcome::Reaped(verdict, jobs) = outcome {
        assert_eq!(
            screen.transcript.matches(&format!("verdict={}", verdict.word())).count(),
            jobs,
            "{context}"
        );
    }
}

#[test]
fn the_lanes_match_the_terminal_as_failures_are_combined_and_repaired() {
    use Outcome::*;
    let mut world = healthy();
    let [mut live, mut afterward] = [(); 2].map(|()| Recording::new(world.clone(), world.now(), &world));
    for (failure, minutes, expected) in [
        (Failure::Storage, 2, [Passes, Passes, Late, Hangs]),
        (Failure::StateDirectory, 1, [Passes, Fails, Rejected, Hangs]),
        (Failure::Storage, 1, [Passes, Fails, Rejected, Passes]),
        (Failure::StateDirectory, 1, [Passes; 4]),
        (Failure::Key, 2, [Passes, Passes, Fails, Passes]),
        (Failure::Storage, 1, [SilentNodes, Passes, Fails, Hangs]),
        (Failure::Key, 1, [Passes, Passes, Late, Hangs]),
    ] {
        toggle(&mut world, failure);
        for _ in 0..2 * minutes {
            pass(&mut world, 30);
            catch_up(&mut live, &world).iter().for_each(|lane| assert_terminal_agrees(lane, &world));
        }
        let outcomes =
            Vec::from_iter(catch_up(&mut live, &world).iter().map(|lane| lane.changes.last().unwrap().1));
        assert_eq!(outcomes, expected, "after {failure:?}");
    }
    let lanes = catch_up(&mut afterward, &world);
    assert_eq!(lanes, catch_up(&mut live, &world));
    assert_eq!(lanes[3].changes[1], (SimTime::from_secs(180), Hangs));
}

#[test]
fn the_chain_shows_a_service_waiting_when_the_terminal_does() {
    let mut world = healthy();
    toggle(&mut world, Failure::Storage);
    for _ in 0..70 {
        pass(&mut world, 1);
        let waits =
            |index: usize| Chain::of(&world, Failure::Storage).services[index].status == Status::Waiting;
        assert_eq!(waits(1), answer(&world, "ssh dbd mysqladmin processlist").text.contains("COMMIT"));
        assert_eq!(waits(2), answer(&world, "sacct").hangs);
    }
}

#[test]
fn the_reaper_cancels_healthy_jobs_only_without_its_rule() {
    let (before, mut world) = (healthy(), healthy());
    toggle(&mut world, Failure::Metrics);
    let mut recording = Recording::new(before, world.now(), &world);
    for secs in [601, 2_400, 3_600, 9_600] {
        pass(&mut world, secs);
        catch_up(&mut recording, &world)[..3].iter().for_each(|lane| assert_terminal_agrees(lane, &world));
    }
    let lanes = catch_up(&mut recording, &world);
    assert_eq!(lanes[1].changes.last().unwrap().1, Outcome::Reaped(Verdict::Cancel, 2));
    assert_eq!((lanes[3].changes.len(), recording.other_loss(&world)), (1, Some(0.0)));
    assert!((Reaping::of(&world).lost_hours(&world) - world.ledger().canceled.as_hours_f64()).abs() < 0.1);

    toggle(&mut world, Failure::Metrics);
    pass(&mut world, 5);
    assert!(!answer(&world, "sinfo").text.contains("drain"));
}
