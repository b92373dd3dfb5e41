//! Tests which announcements are made and which are suppressed.
#![allow(clippy::unwrap_used)]

use switchyard_actions::testing::{job, pass, world};
use switchyard_sim::Command;

use super::*;
use crate::situation::{Context, Situation};

fn listen(announcer: &mut Announcer, secs: std::ops::Range<u32>) -> Vec<String> {
    secs.filter_map(|now| announcer.take(now.into())).collect()
}

#[test]
fn answers_come_first_and_a_newer_sentence_replaces_its_topic() {
    let mut announcer = Announcer::default();
    announcer.offer(Topic::Leader, "None leads.", 0.0);
    announcer.offer(Topic::Leader, "B leads.", 0.0);
    announcer.offer(Topic::Act, "You killed A.", 0.0);
    assert_eq!(listen(&mut announcer, 0..60), ["You killed A.", "B leads."]);
}

#[test]
fn an_explanation_is_spoken_once_in_a_run() {
    let mut announcer = Announcer::default();
    let mut hear = |title, body, now: u32| {
        announcer.offer(Topic::Caption, title, now.into());
        announcer.revise_caption(Some((title, body)));
        listen(&mut announcer, now..now + 10)
    };
    assert_eq!(hear("n1 is down.", "Its lease ends in 5 min.", 0), ["n1 is down. Its lease ends in 5 min."]);
    assert_eq!(hear("n2 is down.", "Its lease ends in 4 min.", 100), ["n2 is down."]);
}

#[test]
fn repeated_problems_are_announced_once_but_answers_every_time() {
    let mut announcer = Announcer::default();
    let mut heard = Vec::new();
    for now in [0, 10, 100] {
        announcer.offer(Topic::Trouble, &format!("n{now} is down."), now.into());
        announcer.offer(Topic::Answer, "No.", now.into());
        heard.extend(listen(&mut announcer, now..now + 10));
    }
    assert_eq!(heard, ["No.", "n0 is down.", "No.", "No.", "n100 is down."]);
}

#[test]
fn a_long_text_is_not_interrupted_and_what_grew_stale_meanwhile_is_dropped() {
    let mut announcer = Announcer::default();
    announcer.offer(Topic::Lab, &"word ".repeat(90), 0.0);
    announcer.offer(Topic::Caption, "B asks for votes.", 0.0);
    announcer.offer(Topic::Baseline, "20 wait instead of 4.", 0.0);
    assert_eq!(listen(&mut announcer, 0..15).len(), 1);
    assert_eq!(listen(&mut announcer, 15..60), ["20 wait instead of 4."]);
}

#[test]
fn leader_changes_are_announced_but_ordinary_jobs_are_not() {
    let mut world = world(4, vec![job(1, "a", 40, 20, 3), job(2, "a", 41, 600, 2)], 30);
    let topics = |seen: Seen, world: &_| {
        seen.news(world, &[], false).into_iter().map(|(topic, _)| topic).collect::<Vec<_>>()
    };
    let seen = Seen::of(&world);
    pass(&mut world, 100);
    assert_eq!(topics(seen, &world), []);
    let leader = world.leader().unwrap().0.id();
    world.apply(Command::CrashReplica(leader)).unwrap();
    assert_eq!(topics(seen, &world), [Topic::Leader, Topic::Act]);
    let now = Situation::of(&world, Context::of(&switchyard_actions::testing::scenario(), None));
    let [racks, control, _] = describe_scene(&world, &now);
    for (planned, subject) in [(world.interventions(), "Scenario:"), (&[], "You")] {
        assert_eq!(
            seen.news(&world, planned, false)[1].1,
            format!("{subject} killed replica {}.", leader.letter())
        );
    }
    insta::assert_snapshot!(racks, @"The cluster has 2 racks and 4 nodes. Jobs are using 16 of 32 GPUs.");
    assert!(control.ends_with(&format!("There is no leader. Not running: {}.", leader.letter())));
    let seen = Seen::of(&world);
    assert_eq!(topics(seen, &world), []);
    pass(&mut world, 30);
    assert_eq!(topics(seen, &world), [Topic::Leader]);
}
