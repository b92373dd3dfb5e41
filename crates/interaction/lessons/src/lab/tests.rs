//! Plays the built-in labs against a mock page, covering every path and unexpected student behavior.
#![allow(clippy::unwrap_used, clippy::panic)]

mod challenges;
mod course;
mod sweep;
mod wording;

use std::assert_matches;
use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_controls::intent::{Intent, LabIntent, Tab};
use switchyard_model::SimTime;

use super::*;
use crate::testing::{Page, assert_fits, board_moves, editions, lab, text_of};

/// Presses every control of every reachable step, once for each run and guess. Returns all the cards shown.
fn explore(name: &str) -> Vec<LabView> {
    let (mut open, mut seen, mut views) =
        (vec![(Page::open(name), String::new())], BTreeSet::new(), Vec::new());
    while let Some((page, guess)) = open.pop() {
        let view = page.view();
        let guess = if view.reply.is_some() { String::new() } else { guess };
        views.push(view.clone());
        if !seen.insert((view.step.clone(), page.time.world().digest().to_string(), guess.clone())) {
            continue;
        }
        assert!(
            view.note.is_none() && (view.is_last || view.buttons.iter().any(|button| button.leads_on)),
            "{view:?}"
        );
        // With these faults, the nodes are expected to disagree with the job records.
        if page.playing.is_none()
            && !["partition", "durable"].contains(&base_name(name))
            && view.step != "stuck"
            && view.scene.is_none()
        {
            let facts = variable::Facts { world: page.time.world(), visits: 1 };
            let starting = Variable::parse("starting").unwrap().value(facts);
            assert_eq!(
                starting,
                Some(0),
                "{name}, {}: the clock stops before a job has its nodes",
                view.step
            );
        }
        for control in
            view.answers.iter().chain(&view.buttons).filter(|one| one.leads_on && one.text != "Skip ahead")
        {
            let mut next = page.clone();
            next.press(&control.text);
            open.push((
                next,
                if view.answers.contains(control) { control.text.clone() } else { guess.clone() },
            ));
        }
        for moves in board_moves(&view) {
            let mut next = page.clone();
            views.extend(moves.iter().map(|one| next.send(one).view()));
            let button = next.view().buttons.pop().unwrap();
            next.press(&button.text);
            open.push((next, guess.clone()));
        }
        if let Some((speed, until)) = page.playing {
            let secs = until.since(page.time.world().now()).as_secs_f64() / speed;
            assert!(secs < 15.0 || view.is_hands_on(), "{name}, {}: {secs} s of watching", view.step);
            let mut next = page;
            next.frame(secs.max(15.0));
            open.push((next, guess));
        }
    }
    views
}

/// Clicks through to the last step, without trying any goal.
fn finish(mut page: Page, answers: bool) -> Page {
    while !page.watch(15.0).view().is_last {
        let view = page.view();
        let onward = view.buttons.iter().rfind(|button| button.leads_on);
        page.press(&view.answers.first().filter(|_| answers).or(onward).unwrap().text);
    }
    page
}

#[test]
fn a_lab_is_complete_only_with_its_goal_and_its_closing_question() {
    let is_complete = |page: &Page, answers| finish(page.clone(), answers).session.is_complete(&|_| false);
    assert!(!is_complete(&Page::open("checkpoints.4"), true));
    let mut page = Page::open("packing.2");
    while !page.view().has_open_board() {
        page.send(&LabIntent::Next);
    }
    assert!(!is_complete(&page, true));
    for one in &board_moves(&page.view())[1] {
        page.send(one);
    }
    assert!(is_complete(&page, true) && !is_complete(&page, false));
}

#[test]
fn only_a_metric_in_braces_is_replaced() {
    let shown = |text: &str| Text::try_from(text.to_owned()).map(|text| text.without_values());
    for plain in ["The group {A, B, C}.", "{alice, bob} or {x} or {}", "A {", "{多数}"] {
        assert_eq!(shown(plain).as_deref(), Ok(plain));
    }
    assert_eq!(shown("{{leader} is { leader }").as_deref(), Ok("{leader} is …"));
}

#[test]
fn the_editor_names_a_step_by_its_number() {
    let text = documented_lab().replace("\"speed\": 5", "\"speed\": 0");
    assert!(Lab::read_generated(&text).unwrap_err().starts_with("step 3: "));
}

#[test]
fn every_step_is_reached_and_every_answer_gets_its_reply() {
    let list = LabList::read(text_of("traces/labs/index.json").as_bytes()).unwrap();
    for name in editions().iter().filter(|name| *name != "sandbox") {
        let (lab, views) = (lab(name), explore(name));
        if *name == latest_edition(base_name(name)) {
            assert_eq!(lab.title, list.find(base_name(name)).unwrap().title);
        }
        let reached: BTreeSet<_> = views.iter().map(|view| view.step.as_str()).collect();
        assert_eq!(reached, lab.step_ids().into_iter().collect(), "{name}");
        let replies: BTreeSet<_> = views.iter().filter_map(|view| view.reply.clone()).collect();
        let answers = lab.steps.iter().flat_map(|step| &step.answers).filter(|answer| answer.reply.is_some());
        let verdicts = views.iter().filter(|view| view.is_last && view.rows[0][0] == "Your answer");
        let verdicts: BTreeSet<_> = verdicts.map(|view| &view.text).collect();
        assert_eq!(replies.len() + verdicts.len(), answers.count(), "{name}");
        assert!(replies.iter().all(|(_, reply)| !reply.to_lowercase().contains("wrong")));
        // Exploring is slow, so the wording is checked on the same pass.
        views.iter().for_each(assert_fits);
    }
}

#[test]
fn a_step_ends_at_the_same_moment_at_any_frame_rate_and_when_skipped() {
    let mut page = Page::open("leader-lost");
    page.press("Next").press("They stop").press("Kill the leader");
    let skipped = page.clone().press("Skip ahead").press("Skip ahead").is_at("see").time.world().digest();
    for frame in [0.004, 0.017, 3.0] {
        assert_eq!(page.clone().watch(frame).is_at("see").time.world().digest(), skipped);
    }
}

#[test]
fn early_keyboard_actions_count_and_terminal_limit_changes_are_checked() {
    let mut page = Page::open("backfill");
    page.act(r#"{"set_backfill":false}"#);
    assert!(page.view().note.is_some());
    page.act(r#"{"set_backfill":true}"#).is_at("watch").watch(9.0).is_at("see").press("Next");
    let limit =
        |job, minutes| format!(r#"{{"order":{{"set_limit":{{"job":{job},"limit":"{minutes} min"}}}}}}"#);
    assert_eq!(page.clone().act(&limit(8, 30)).view().step, "goal");
    for (minutes, verdict) in [(19, "too-short"), (20, "met"), (34, "met"), (41, "too-long")] {
        page.clone().act(&limit(7, minutes)).watch(9.0).is_at(verdict);
    }
}

#[test]
fn actions_outside_the_lab_are_undone() {
    let mut page = Page::open("leader-lost");
    page.press("Next").press("They pause");
    let usual = page.clone().press("Kill the leader").watch(1.0).time.world().digest();
    let oddities: [fn(&mut Page); 4] = [
        |page| _ = page.act(r#"{"crash_node":"n0"}"#),
        |page| page.time.seek(SimTime::from_secs(20)),
        |page| _ = page.time.run_until(SimTime::from_secs(200), u64::MAX, 1.0),
        |page| {
            page.time.seek(SimTime::from_secs(20));
            page.act(r#"{"crash_replica":"A"}"#);
        },
    ];
    for odd in oddities {
        let mut page = page.clone();
        odd(&mut page);
        assert!(page.view().note.is_some());
        page.clone().send(&LabIntent::Return).is_at("act");
        odd(page.press("Kill the leader"));
        assert_eq!(page.press("Skip ahead").watch(1.0).is_at("see").time.world().digest(), usual);
        assert!(page.send(&LabIntent::Back).is_at("act").time.world().replicas()[2].is_up());
    }
}

#[test]
fn the_baseline_does_not_count_as_the_lab_run() {
    let mut page = Page::open("backfill");
    let without = page.time.clone();
    page.act(r#"{"set_backfill":true}"#).is_at("watch").time = without;
    assert!(page.frame(1.0).view().note.is_some());
    assert!(page.send(&LabIntent::Return).frame(1.0).is_at("watch").time.world().setting().backfill);
}

#[test]
fn any_three_replicas_may_be_the_dead_ones() {
    let mut page = Page::open("leader-lost");
    page.act(r#"{"crash_replica":"C"}"#).watch(9.0).press("Next").press("Two");
    let others = ['A', 'B', 'D', 'E'];
    for (second, third) in others.into_iter().flat_map(|a| others.map(|b| (a, b))).filter(|(a, b)| a != b) {
        let mut page = page.clone();
        for (command, replica) in [("crash", second), ("crash", third), ("restart", third)] {
            page.act(&format!(r#"{{"{command}_replica":"{replica}"}}"#)).watch(9.0);
        }
        page.is_at("recovered");
    }
}

#[test]
fn the_plug_may_be_pulled_at_any_moment() {
    let mut page = Page::open("durable");
    page.press("Submit a job");
    while page.playing.is_some() {
        let now = page.time.world().now();
        let mut pulled = page.clone();
        assert_eq!(pulled.press("Cut the power").time.world().now(), now);
        pulled.press("Restore power").watch(9.0).is_at("asked-again");
        page.frame(if now < SimTime::from_micros(61_990_000) { 0.95 } else { 0.01 });
    }
    page.is_at("accepted");
}

#[test]
fn the_challenges_are_judged() {
    let mut page = Page::open("sandbox");
    page.press("Survive 20 faults");
    for node in 0..19 {
        page.act(&format!(r#"{{"crash_node":"n{node}"}}"#)).act(&format!(r#"{{"restart_node":"n{node}"}}"#));
    }
    page.frame(59.0).clone().watch(1.0).is_at("faults-open");
    page.act(r#""freeze_database""#).watch(1.0).is_at("faults-met");

    page.press("Other challenges").press("Reduce waits without backfill").frame(5.0);
    page.clone().watch(60.0).is_at("waits-open");
    page.press("Smallest first").watch(60.0).is_at("waits-met");

    page.press("Other challenges").press("Lose an accepted job");
    let wipe = |replica| format!(r#"{{"break_disk":{{"replica":"{replica}","fault":"wiped"}}}}"#);
    page.act(&wipe('A')).act(&wipe('B')).frame(1.0);
    page.clone().act(&wipe('C')).press("Check the result").is_at("unfair");
    for _ in 1..10 {
        page.press("Check the result").is_at("survived").press("Try again");
    }
    page.press("Check the result").is_at("impossible").press("Other challenges").press("Finish").is_at("why");
}

fn documented_lab() -> String {
    text_of("docs/teach/labs.md").split("```").nth(1).unwrap().trim_start_matches("json\n").to_owned()
}

#[test]
fn the_documentation_lists_every_variable() {
    let docs = text_of("docs/reference/labs.md");
    for name in Variable::names() {
        assert!(docs.contains(&format!("`{name}`")) || docs.contains(&format!("`{name} ")), "{name}");
    }
}

#[test]
fn errors_give_a_location_and_a_fix() {
    let play = |text: &str| {
        assert_eq!(switchyard_traces::classify("", text), Ok(switchyard_traces::FileKind::Lab));
        let mut player = Player::new(Arc::new(Lab::read(text)?), None)?;
        [LabIntent::Answer(0), LabIntent::Press(0), LabIntent::Next, LabIntent::Next, LabIntent::Answer(1)]
            .iter()
            .try_for_each(|intent| player.press(intent))?;
        Ok::<_, String>(player.view().is_last)
    };
    assert_eq!(play(&documented_lab()), Ok(true));
    for (old, new, place, remedy) in [
        ("\"lab\": 1", "\"lab\": 2", "line 1,", "reads version 1"),
        ("{since_act}", "{since}", "line 13,", "write {{ for a brace"),
        ("{since_act}", "{since_act", "line 13,", "end the metric name with }"),
        ("{since_act}", &"word ".repeat(50), "line 13,", "shorten it to 50"),
        ("start 1 > 30 s", "start > 30 s", "line 12,", "needs a job ID"),
        ("start 1 > 30 s", "start 1 > soon", "line 12,", "like 10 min"),
        ("\"speed\": 5", "\"speed\": 0", "step \"watch\"", "must be between"),
        ("\"id\": \"act\"", "\"id\": \"act\", \"then\": \"x\"", "step \"act\"", "choose one of guess, act"),
        ("\"id\": \"act\"", "\"id\": \"act\", \"do\": [\"open_file_picker\"]", "step \"act\"", "can't send"),
        ("\"id\": \"act\"", "\"id\": \"guess\"", "step \"guess\"", "must be unique"),
        ("\"n1\"", "\"n9\"", "line 10,", "its nodes are n1 to n4"),
        ("{\"job\": 1}", "{\"node\": 4}", "step \"guess\"", "no node 4; choose one from 0 to 3"),
        ("violations == 0", "violations == 1", "step \"why\"", "fix the condition"),
        ("\"start_at\": \"30 s\"", "\"start_at\": \"900 d\"", "step \"guess\"", "shorten it"),
    ] {
        let said = play(&documented_lab().replace(old, new)).unwrap_err();
        assert!(said.starts_with(place) && said.contains(remedy), "{new}: {said}");
    }
    let huge = documented_lab().replace("\"n1\"", "0").replace("\"count\": 4", "\"count\": 4000000");
    assert!(play(&huge).is_err_and(|said| said.starts_with("scenario") && said.contains("256 nodes")));
    assert!(LabList::path_of("../index").is_err());
}

#[test]
fn a_button_that_can_no_longer_work_leaves_a_free_step_unchanged() {
    let free = r#""id": "act", "run": {"speed": 1, "for": "1 min", "free": true}"#;
    let text = documented_lab().replace(r#""id": "act""#, free);
    let mut page = Page::of(Arc::new(Lab::read(&text).unwrap()));
    page.press("Immediately").act(r#"{"crash_node":"n0"}"#);
    page.session.press(&LabIntent::Press(0), page.time.world()).unwrap();
    let effects = page.session.update(page.time.world()).unwrap();
    assert_matches!(&effects[..], [Effect::Notice(why)] if why.contains("already down"), "{effects:?}");
    page.is_at("act").send(&LabIntent::Next).settle();
    page.is_at("watch");
}

#[test]
fn a_step_that_asks_for_the_baseline_opens_the_charts() {
    let text = text_of("traces/labs/priorities.json")
        .replace(r#""finished == 14""#, r#""finished == 14", "baseline": true"#);
    let mut player = Player::new(Arc::new(Lab::read(&text).unwrap()), None).unwrap();
    let charts = Intent::OpenTab(Tab::Charts);
    while player.step().id != "watch" {
        assert!(!player.outbox.contains(&charts));
        let intent =
            if player.step().buttons.is_empty() { LabIntent::Answer(0) } else { LabIntent::Press(0) };
        let has_choice = !(player.step().buttons.is_empty() && player.step().answers.is_empty());
        while !player.prepare().unwrap() {}
        player.press(&if has_choice { intent } else { LabIntent::Next }).unwrap();
        while !player.prepare().unwrap() {}
    }
    assert!(player.outbox.contains(&charts));
}

#[test]
fn each_stuck_packing_board_is_a_try() {
    let mut page = Page::open("packing.2");
    while !page.view().has_open_board() {
        page.send(&LabIntent::Next);
    }
    let winning = board_moves(&page.view())[1].clone();
    for nodes in [[1, 2, 3, 4, 1, 3, 4], [1, 2, 3, 4, 3, 3, 1]] {
        for (job, node) in nodes.into_iter().enumerate() {
            page.send(&Adjustment::Place(job, node).intent());
        }
        page.press("Try again");
    }
    winning.iter().for_each(|one| _ = page.send(one));
    let attempts = [Transcript::replay(page.session.lab(), page.session.path()).unwrap()];
    let tries = page.session.lab().goal_results(&attempts, RoundRule::Streak)[0].tries();
    assert_eq!(tries.iter().map(|(_, is_won)| *is_won).collect::<Vec<_>>(), [false, false, true]);
}
