//! Adds the visitor's job to the first screen's cluster at many moments, and takes the advice.

#![allow(clippy::unwrap_used)]

use switchyard_actions::resolve::{Action, IntentContext};
use switchyard_actions::testing::pass;
use switchyard_actions::timeline::Timeline;
use switchyard_controls::resolve::resolve;
use switchyard_runs::run_source::RunSource;
use switchyard_scheduler::Wording;

use super::*;
use crate::job_colors::JobColors;
use crate::scenes::SceneViewer;
use crate::situation::Context;

fn press(world: &mut World, intent: &Intent) {
    let context = IntentContext { world, selection: &[] };
    let Some(Action::Apply(commands)) = resolve(intent, &context).unwrap() else {
        unreachable!("{intent:?}")
    };
    commands.into_iter().for_each(|command| world.apply(command).unwrap());
    pass(world, 2);
}

fn shown(source: &RunSource, world: &World) -> SceneView {
    let run = Run {
        twin: None,
        number: 0,
        scene: None,
        source,
        time: &Timeline::new(world.clone()),
        goal: None,
        forecast: None,
        surveys: None,
        is_playing: false,
        colors: &JobColors::default(),
    };
    SceneViewer::new(None).view(run, &Situation::of(world, Context::of(&source.scenario, None)), None, true)
}

fn cluster_at(source: &RunSource, minutes: u64) -> World {
    let mut world = source.loaded_world().unwrap();
    world.stop_checking();
    pass(&mut world, 60 * minutes);
    world
}

/// Adds a job at `moments` times, five minutes apart, and takes any advice. Returns how often there was some.
fn advised(policy: &str, moments: usize) -> usize {
    let mut source = RunSource::small_cluster();
    source.scenario.policy = policy.into();
    let mut untouched = cluster_at(&source, 5);
    let has_advice = |_: &usize| {
        pass(&mut untouched, 300);
        let mut world = untouched.clone();
        press(&mut world, &Intent::YourJob(JobIntent::Add));
        let view = shown(&source, &world);
        if let Some(reason) = your_job::reason(&world) {
            assert_eq!(
                view.lead.as_ref().unwrap().explanation,
                Wording::new(world.names(), world.now()).sentence_with_subject(reason)
            );
        }
        let Some(prediction) = view.lead.unwrap().prediction else { return false };
        assert_eq!(your_job::record(&world).unwrap().state, JobState::Pending);
        press(&mut world, &prediction.intent);
        pass(&mut world, if prediction.text.ends_with("now.") { 0 } else { 58 });
        assert_eq!(
            your_job::record(&world).unwrap().state,
            JobState::Running,
            "{policy} at {}: {prediction:?}",
            world.now()
        );
        true
    };
    (0..moments).filter(has_advice).count()
}

#[test]
fn the_first_job_usually_comes_with_advice_that_starts_it() {
    let count = advised("easy-machine", 24);
    assert!(count >= 20, "{count}");
}

#[test]
fn the_reason_and_the_advice_hold_under_other_policies() {
    assert_eq!(advised("fcfs", 4), 0, "no job passes another");
    for policy in ["conservative", "slurm", "kube-scheduler", "kueue", "volcano", "kai"] {
        assert!(advised(policy, 10) > 0, "{policy}");
    }
}

#[test]
fn a_shorter_limit_fits_the_gap_and_too_short_a_limit_times_out() {
    let source = RunSource::small_cluster();
    let mut waiting = cluster_at(&source, 35);
    press(&mut waiting, &Intent::YourJob(JobIntent::Add));
    let mut story = vec![shown(&source, &waiting).caption.unwrap().text()];
    for limit in [10, 5] {
        let mut world = waiting.clone();
        press(&mut world, &Intent::YourJob(JobIntent::SetLimit(limit)));
        for _ in 0..2 {
            story.push(shown(&source, &world).caption.unwrap().text());
            pass(&mut world, 600);
        }
        assert!(shown(&source, &world).strip.is_none(), "following ends with the job");
    }
    insta::assert_snapshot!(story.join("\n"));
    press(&mut waiting, &Intent::KillNode);
    assert!(shown(&source, &waiting).strip.is_none(), "following ends with another action");
}
