//! Tries every combination of settings in the electives, and right and wrong ways through their other goals.
#![allow(clippy::unwrap_used, clippy::panic, clippy::disallowed_methods)]

use std::fmt::Write;

use serde_json::{Value, json};
use switchyard_controls::intent::{LabIntent, RaftIntent};
use switchyard_sim::Intervention;

use super::*;
use crate::lab::{LabList, LabView, Move, Player, RoundRule, Transcript, base_name, place_piece};
use crate::testing::{Page, assert_fits, editions, lab, text_of};

const NEXT: Move = Move::Press(LabIntent::Next);

/// Reads a file by its path within this crate.
fn read(path: &str) -> Vec<u8> {
    std::fs::read(path).unwrap()
}

fn make(player: &mut Player, next: Move) {
    player.make(next).unwrap();
    while !player.prepare().unwrap() {}
}

fn finish(player: &mut Player) {
    while player.step().stage() != Some(Stage::Verdict) {
        make(player, NEXT);
        assert_fits(&player.view());
    }
}

/// The player after each combination of settings, starting with the defaults.
fn combinations(setup: &Player) -> Vec<Player> {
    let mut players = vec![setup.clone()];
    for (setting, (_, options)) in setup.view().settings.iter().enumerate() {
        for player in std::mem::take(&mut players) {
            for option in 0..options.len() {
                let mut next = player.clone();
                make(&mut next, Move::Press(place_piece(setting, option)));
                players.push(next);
            }
        }
    }
    players
}

/// Each action is a Raft move, a piece and its place, seconds to wait, or an intent that one of the scene's controls sends.
fn act(mut player: Player, actions: &Value) -> Player {
    if player.step().stage().is_some() {
        make(&mut player, NEXT);
    }
    for action in actions.as_array().unwrap() {
        let at = player.world.now();
        if let Some(secs) = action.as_u64() {
            make(&mut player, Move::Wait(at + SimDuration::from_secs(secs)));
        } else if let Ok((piece, place)) = serde_json::from_str(&action.to_string()) {
            make(&mut player, Move::Press(place_piece(piece, place)));
        } else if player.step().has_board() {
            let placed = player.steer_raft(&RaftIntent::Do(action.as_str().unwrap().into())).unwrap();
            make(&mut player, Move::Press(placed));
        } else {
            let intent = serde_json::from_str(&action.to_string()).unwrap();
            for command in player.commands_of(&intent).unwrap().unwrap() {
                make(&mut player, Move::Act(Intervention { at, command }));
            }
        }
    }
    player
}

fn outcome(view: &LabView) -> String {
    let options = view.settings.iter().flat_map(|(_, options)| options).filter(|option| option.is_main);
    let values = view.experiment.iter().flat_map(|one| &one.gauges).map(|gauge| &*gauge.value);
    let cells: Vec<_> = options.map(|option| &*option.text).chain(values).chain([view.caption().0]).collect();
    format!("{}: {}", if view.goal_met == Some(true) { "met" } else { "missed" }, cells.join(" | "))
}

/// Submissions are scored by these outcomes, so only their wording may change.
#[test]
fn each_goal_of_an_elective_can_be_met_but_not_with_the_first_button() {
    let ways: Value = serde_json::from_slice(&read("src/lab/experiment/ways.json")).unwrap();
    let mut list = LabList::read(&read("../../../traces/labs/index.json")).unwrap().0;
    list.retain(|entry| entry.elective);
    assert!((1..=10).contains(&list.len()));
    let (mut report, mut unfair) = (String::new(), Vec::new());
    // An elective's first edition has no goals, and old assignments still grade the later ones.
    let is_graded =
        |name: &String| name.contains('.') && list.iter().any(|entry| entry.name == base_name(name));
    for name in editions().into_iter().filter(is_graded) {
        let lab = Arc::new(Lab::read(&text_of(&format!("traces/labs/{name}.json"))).unwrap());
        let mut answers = lab.steps.iter().flat_map(|step| &step.answers);
        assert!(answers.all(|answer| answer.is_correct() == (answer.correct == Some(true))), "{name}");
        let mut player = Player::new(Arc::clone(&lab), None).unwrap();
        while !player.prepare().unwrap() {}
        while !player.is_last() {
            assert_fits(&player.view());
            if player.step().stage().is_some() || player.step().has_board() {
                let goal = format!("{name}/{}", player.step().id);
                let mut tries: Vec<_> = match ways[&goal].as_array() {
                    Some(ways) => ways.iter().map(|actions| act(player.clone(), actions)).collect(),
                    None => combinations(&player),
                };
                tries.iter_mut().filter(|one| one.step().stage().is_some()).for_each(finish);
                for one in &tries {
                    writeln!(report, "{goal} {}", outcome(&one.view())).unwrap();
                }
                let winner = tries.iter().position(|one| one.view().goal_met == Some(true)).unwrap_or(0);
                unfair.extend((winner == 0).then_some(goal));
                player = tries.swap_remove(winner);
            }
            let next = if player.step().buttons.is_empty() { LabIntent::Next } else { LabIntent::Press(0) };
            make(&mut player, Move::Press(next));
        }
        let attempts = [Transcript::replay(Arc::clone(&lab), &player.path).unwrap()];
        let goals = lab.goal_results(&attempts, RoundRule::Streak);
        unfair.extend((goals.is_empty() || goals.iter().any(|goal| goal.met_in.is_none())).then_some(name));
    }
    insta::assert_snapshot!("outcomes", report);
    assert!(unfair.is_empty(), "{unfair:?}");
}

#[test]
fn a_missed_try_is_recorded_and_changing_a_setting_starts_the_next() {
    let mut page = Page::open("key-rotation.2");
    let start = page.send(&LabIntent::Next).is_at("runbook").time.world().digest();
    page.send(&place_piece(0, 99)).send(&place_piece(99, 0)).send(&place_piece(1, 2)).press("Run it");
    assert_eq!(page.watch(0.7).is_at("runbook-result").view().goal_met, Some(false));
    assert_eq!(page.session.goal_step_id(), "runbook");
    let grade = |moves: &[Move]| {
        let lab = lab("key-rotation.2");
        let attempts = [Transcript::replay(Arc::clone(&lab), moves).ok()?];
        Some(lab.goal_results(&attempts, RoundRule::Streak)[0].met_in.is_some())
    };
    assert_eq!(grade(page.session.path()), Some(false));
    assert_eq!(page.send(&place_piece(0, 2)).is_at("runbook").time.world().digest(), start);
    let ended_early = [page.press("Run it").session.path(), &[Move::EndStep]].concat();
    assert_eq!(grade(&ended_early), None);
    assert_eq!(grade(page.watch(15.0).session.path()), Some(true));
}

#[test]
fn mistakes_in_an_experiment_are_explained() {
    for (path, key, value, message) in [
        ("1", "run", Value::Null, "needs a \"run\""),
        ("1", "buttons", json!([{ "text": "Go" }]), "share its step"),
        ("0", "then", json!("runbook-result"), "middle of an experiment"),
        ("1/run", "for", json!("1 h"), "over 15 minutes"),
        ("1/experiment", "settings", json!([]), "either"),
        ("1/experiment", "settings", json!([["Empty", []]]), "2 to 8 options"),
        ("1/experiment", "policies", json!(["fcfs"]), "each combination"),
        ("1/experiment", "goals", json!([]), "1 to 6 goals"),
        ("1/experiment/goals/0", "missed", Value::Null, "both"),
        ("1/experiment/goals/0", "shows", json!("outage dns"), "needs a failure"),
        ("1/experiment/settings/0/1/0", "do", json!(["open_file_picker"]), "can't send"),
    ] {
        let mut file: Value = serde_json::from_str(&text_of("traces/labs/key-rotation.2.json")).unwrap();
        file.pointer_mut(&format!("/steps/{path}")).unwrap()[key] = value;
        let error = Lab::read(&file.to_string()).unwrap_err();
        assert!(error.contains(message), "{key}: {error}");
    }
}

#[test]
fn the_stored_experiment_keeps_its_moves_and_its_score() {
    let lab = Arc::new(Lab::read(&text_of("tests/compatibility/files/lab-experiment.json")).unwrap());
    let [again, turn_on] = [LabIntent::Press(0), LabIntent::Set(200, 1)].map(Move::Press);
    let moves = [NEXT, NEXT, again, turn_on, NEXT, NEXT];
    let attempts = [&moves[..2], &moves].map(|moves| Transcript::replay(Arc::clone(&lab), moves).unwrap());
    assert_eq!(lab.goal_results(&attempts, RoundRule::Streak)[0].met_in, Some(1));
}

fn edited_priorities(condition: &str, with: &str) -> Lab {
    Lab::read(&text_of("traces/labs/priorities.2.json").replace(condition, with)).unwrap()
}

#[test]
fn an_author_is_warned_if_no_combination_wins_or_every_one_does() {
    let warnings = |lab: Lab| lab.try_experiments().unwrap().concat();
    assert_eq!(warnings(edited_priorities("< 45 min", "< 40 min")), "");
    assert!(warnings(edited_priorities("< 45 min", "< 5 min")).contains("No combination"));
    assert!(warnings(edited_priorities(" < ", " != ")).contains("Every combination"));
}

#[test]
fn a_goal_states_the_limit_of_its_condition() {
    let mut page = Page::of(Arc::new(edited_priorities("< 45 min", "< 30 min")));
    page.press("Skip the question").press("Skip ahead").press("Next");
    assert_eq!(page.view().experiment.unwrap().gauges[1].label, "Mean wait under 30 min");
}

#[test]
fn job_priority_stops_when_the_large_job_overtakes_and_keeps_both_priorities() {
    let mut page = Page::open("priorities.2");
    page.press("Skip the question").press("Skip ahead").press("Next");
    page.send(&place_piece(0, 1)).send(&place_piece(1, 2)).press("Run it").frame(60.0);
    let priorities = |page: &Page| -> Vec<u32> {
        let gauges = page.view().experiment.unwrap().gauges;
        gauges[2..].iter().map(|gauge| gauge.value.replace(',', "").parse().unwrap()).collect()
    };
    assert!(page.view().text.starts_with("The large job has overtaken"));
    assert_fits(&page.view());
    let at_pause = priorities(&page);
    assert!(at_pause[0] >= at_pause[1]);
    assert_eq!(priorities(page.watch(60.0).is_at("weights-result")), at_pause);
}
