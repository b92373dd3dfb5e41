//! Tests the baseline on small cases with known results, and on the default cluster.
#![allow(clippy::unwrap_used)]

use switchyard_model::{NodeId, ReplicaId, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_settings::cluster_plan::FIRST_SEED;
use switchyard_sim::Command;
use switchyard_sim::sizes::FIRST_MOMENT;

use super::*;
use crate::testing::{job, pass, world};
use crate::timeline::Timeline;

fn difference(replayer: &mut Replayer, shown: &World) -> Difference {
    let request = Request { acts: shown.interventions().to_vec(), at: shown.now() };
    loop {
        if let Reply::Done { last: difference, .. } = replayer.step(&request) {
            return *difference;
        }
    }
}

fn view(replayer: &mut Replayer, shown: &World, swapped: bool) -> BaselineView {
    let act = split_last_act(shown.interventions()).1;
    BaselineView::of(shown.fleet(), shown.names(), act, difference(replayer, shown).into(), swapped)
}

/// Job 1 holds three of four nodes for an hour, job 2 wants all, and job 3 fits beside job 1 at 120 s.
fn gap() -> World {
    world(4, vec![job(1, "a", 10, 3_600, 3), job(2, "a", 20, 600, 4), job(3, "a", 120, 1_800, 1)], 60)
}

#[test]
fn waits_count_from_the_action_and_include_pending_jobs() {
    let (mut shown, mut replayer) = (gap(), Replayer::new(gap()));
    shown.apply(Command::SetBackfill(false)).unwrap();
    insta::assert_snapshot!(view(&mut replayer, &shown, false).sentence, @"With backfill, the queue would be the same so far.");
    pass(&mut shown, 540);
    // Since the action, job 2 has waited 540 s in both runs, and job 3 has waited 480 s in one.
    let seen = view(&mut replayer, &shown, false);
    assert_eq!(seen.courses().map(|course| course.mean_wait.as_micros() / 1_000_000), [510, 270]);
    insta::assert_snapshot!(seen.sentence, @"Without backfill, 2 jobs are pending instead of 1. On average, 8 GPUs sat idle instead of 1, and the mean wait since the change is 9 min instead of 5 min.");
    insta::assert_snapshot!(seen.winners, @"So far, job 3 waited 8 min longer, and no job waited less.");
    let swapped = view(&mut replayer, &shown, true);
    assert_eq!(
        (swapped.courses().map(|course| course.waiting), &*swapped.label),
        ([1, 2], "without backfill")
    );
}

#[test]
fn waits_include_time_before_acceptance_and_after_a_requeue() {
    let waiting = |commands: &[Command]| {
        let mut shown = gap();
        commands.iter().for_each(|command| shown.apply(command.clone()).unwrap());
        pass(&mut shown, 540);
        let Difference { with, without, jobs, .. } = difference(&mut Replayer::new(gap()), &shown);
        (with.waiting, without.waiting, jobs)
    };
    assert_eq!(waiting(&[0, 1, 2].map(|id| Command::CrashReplica(ReplicaId(id)))), (2, 1, 2));
    assert_eq!(waiting(&[0, 1, 2, 3].map(|id| Command::CrashNode(NodeId(id)))), (3, 1, 3));
}

#[test]
fn a_refused_job_does_not_count_as_an_improvement() {
    let full = || world(1, vec![job(1, "a", 10, 3_600, 1), job(2, "a", 120, 60, 1)], 60);
    let mut shown = full();
    shown.apply(Command::MakeStorageReadOnly).unwrap();
    pass(&mut shown, 540);
    let seen = view(&mut Replayer::new(full()), &shown, false);
    assert_eq!((seen.difference.with.gainers, seen.telling), (0, false));
    assert!(
        seen.sentence.ends_with("1 job that the cluster accepted only in the run without the fault."),
        "{}",
        seen.sentence
    );
}

#[test]
fn digests_match_plain_runs_in_any_request_order() {
    let (mut shown, mut cases) = (gap(), Vec::new());
    for command in [Command::SetBackfill(false), Command::CrashNode(NodeId(0)), Command::SetBackfill(true)] {
        let mut without = shown.clone();
        shown.apply(command).unwrap();
        for secs in [0, 50, 70] {
            pass(&mut shown, secs);
            pass(&mut without, secs);
            cases.push((shown.clone(), without.digest().to_string()));
        }
    }
    let mut replayer = Replayer::new(gap());
    for (shown, without) in cases.iter().chain(cases.iter().rev()).chain(cases.iter().step_by(4)) {
        let found = difference(&mut replayer, shown);
        assert_eq!((found.with.digest, &found.without.digest), (shown.digest().to_string(), without));
    }
}

#[test]
fn the_default_cluster_shows_a_difference_within_twenty_minutes() {
    let mut shown = RunSource::yard(None, FIRST_SEED).world().unwrap();
    shown.run_until(FIRST_MOMENT, u64::MAX);
    assert_eq!((shown.counts().pending, shown.busy_units()), (16, 256));
    let mut replayer = Replayer::new(shown.clone());
    shown.apply(Command::SetBackfill(false)).unwrap();
    pass(&mut shown, 1_200);
    let seen = view(&mut replayer, &shown, false);
    assert_eq!(seen.courses().map(|course| course.waiting), [20, 4]);
    assert!(seen.sentence.ends_with("12 min instead of 6 min."), "{}", seen.sentence);
}

#[test]
fn scenario_interventions_are_not_user_actions() {
    let mut shown = gap();
    shown.apply(Command::SetLimits("exact".into())).unwrap();
    let scenario = Scenario { interventions: shown.interventions().to_vec(), ..Scenario::yard(0) };
    assert_eq!(visitor_acts(&shown, &scenario), []);
    shown.apply(Command::SetLimits("exact".into())).unwrap();
    assert_eq!(visitor_acts(&shown, &scenario).len(), 1);
}

#[test]
fn swapping_alternates_between_two_branches() {
    let (mut time, scenario, at) = (Timeline::new(gap()), Scenario::yard(0), SimTime::from_secs(600));
    assert!(Swap::toggle(None, &mut time, &scenario, at).is_none(), "nothing was done yet");
    time.apply(Command::SetBackfill(false), "").unwrap();
    time.run_until(at, u64::MAX, 60.0);
    let both = difference(&mut Replayer::new(gap()), time.world());
    let mut swap = None;
    for (course, is_baseline) in [(&both.without, true), (&both.with, false), (&both.without, true)] {
        swap = Swap::toggle(swap.as_ref(), &mut time, &scenario, at);
        time.run_until(at, u64::MAX, 60.0);
        assert_eq!(time.world().digest().to_string(), course.digest);
        assert_eq!(swap.as_ref().unwrap().shows_baseline(&time, &scenario), is_baseline);
    }
    assert_eq!(time.branches().0.len(), 2);
    time.apply(Command::CrashNode(NodeId(0)), "").unwrap();
    assert!(!swap.unwrap().shows_baseline(&time, &scenario), "the new act has a baseline of its own");
}

#[test]
fn undo_removes_one_action_at_a_time_and_keeps_the_old_timelines() {
    let (mut time, scenario, end) = (Timeline::new(gap()), Scenario::yard(0), SimTime::from_secs(600));
    assert!(!undo(&mut time, &scenario), "nothing was done yet");
    time.apply(Command::SetBackfill(false), "").unwrap();
    time.run_until(SimTime::from_secs(200), u64::MAX, 60.0);
    // Commands of the same moment are one action.
    (0..2).for_each(|id| time.apply(Command::CrashNode(NodeId(id)), "").unwrap());
    time.run_until(end, u64::MAX, 60.0);

    let mut without_backfill = gap();
    without_backfill.apply(Command::SetBackfill(false)).unwrap();
    for (mut expected, secs) in [(without_backfill, 200), (gap(), 60)] {
        assert!(undo(&mut time, &scenario));
        assert_eq!(time.world().now(), SimTime::from_secs(secs));
        assert_eq!(time.world().interventions(), expected.interventions());
        time.run_until(end, u64::MAX, 60.0);
        expected.run_until(end, u64::MAX);
        assert_eq!(time.world().digest(), expected.digest());
    }
    assert!(!undo(&mut time, &scenario));
    assert_eq!(time.branches().0.len(), 3);
}

#[test]
fn undo_leaves_what_the_scenario_planned_for_the_same_moment() {
    let mut time = Timeline::new(gap());
    time.apply(Command::SetBackfill(false), "").unwrap();
    let scenario = Scenario { interventions: time.world().interventions().to_vec(), ..Scenario::yard(0) };
    time.apply(Command::CrashNode(NodeId(0)), "").unwrap();
    assert!(undo(&mut time, &scenario));
    assert!(!undo(&mut time, &scenario));
    assert_eq!(time.world().interventions(), scenario.interventions);
}
