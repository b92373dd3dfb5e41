//! Checks, cards, pins and hints, and which pins count as key clues.
#![allow(clippy::unwrap_used)]

use switchyard_model::NodeId;

use super::*;
use crate::testing::{incidents, reported};

/// The built-in incident with this number, as it is reported. The target is GPU 5 on n16.
fn start(number: usize) -> (Investigation, World) {
    let (case, _, world) = reported(&incidents()[number - 1]);
    (Investigation::new(case), world)
}

/// Runs a command, and pins its first line that has `words`.
fn pin(game: &mut Investigation, world: &World, command: &str, words: &str) -> Clue {
    game.enter(command, world);
    let card = game.notebook.cards.iter().rfind(|card| card.command == command).unwrap();
    let line = card.lines.iter().position(|line| line.text.contains(words));
    assert!(line.is_some(), "{command}: {}", card.output);
    game.investigate(InvestigateIntent::Pin(card.id, line.unwrap()), world);
    game.notebook.clues.last().unwrap().clone()
}

#[test]
fn the_same_symptom_starts_the_same_way_whatever_its_cause() {
    for pair in [[1, 2], [1, 12], [4, 9]] {
        let [one, other] = pair.map(|number| {
            let (mut game, world) = start(number);
            game.investigate(InvestigateIntent::MoreChecks, &world);
            game.investigate(InvestigateIntent::Hint, &world);
            game.view(&world)
        });
        assert_eq!(one, other);
    }
    let target = &start(1).0.case.target;
    let other = Start::of(&format!("作业 job {}0 失败了", target.job), None, target);
    assert_eq!(
        (&*other.question, other.checks.len(), other.subjects),
        ("What is causing this problem?", 4, vec![])
    );
}

#[test]
fn a_topic_makes_the_wording_irrelevant_and_a_file_without_one_starts_the_same_way() {
    for number in 1..=12 {
        let (game, _) = start(number);
        let (incident, target) = (&game.case.incident, &game.case.target);
        assert_eq!(Start::of(&incident.symptom, None, target), game.start);
        let reworded = Start::of("Hilfe!", incident.topic, target);
        assert_eq!((reworded.question, reworded.checks), (game.start.question, game.start.checks));
    }
}

#[test]
fn a_table_loses_its_borders_unless_they_are_all_there_is() {
    let world = start(2).1;
    let lines = |pipe| Card::run(&world, &format!("ssh dbd mysqladmin processlist{pipe}")).lines;
    assert!(lines("")[0].text.ends_with("| Info"));
    assert_eq!((lines("").len(), lines(" | head -n 1").len()), (4, 1));
}

#[test]
fn repeated_log_messages_collapse() {
    let card = Card::run(&start(9).1, "ssh n16 journalctl");
    assert_eq!(card.title(), "System log on n16");
    assert_eq!(card.lines.iter().map(|line| line.times.len()).collect::<Vec<_>>(), [1, 1, 5, 2]);
    assert!(card.lines[1].text.starts_with("kernel: NVRM") && card.lines[1].times == ["00:18:00"]);
    assert_eq!(card.output.lines().count(), 9);
}

#[test]
fn a_pin_attaches_to_the_part_that_its_line_names_or_else_to_its_node() {
    let ((mut game, world), node) = (start(4), NodeId(15));
    for (command, words, thing) in [
        ("pdsh -a dmesg", "48,", Some(Thing::Slot(node, 5))),
        ("sinfo -R", "n16", Some(Thing::Slot(node, 5))),
        ("ssh n16 nvidia-smi --query-gpu=index,clocks.sm --format=csv", "3, ", Some(Thing::Slot(node, 3))),
        ("ssh n16 journalctl", "Launching", Some(Thing::Node(node))),
        ("ping n02", "packet loss", Some(Thing::Node(NodeId(1)))),
        ("ssh dbd ps", "mariadbd", Some(Thing::Accounting)),
        ("ssh dbd df", "mysql", Some(Thing::Storage)),
        ("sdiag", "thread", clue::controller(&world)),
        ("squeue -j 14", "JOBID", Some(Thing::Job(game.case.target.job))),
        ("<b>é: 日本", "", None),
    ] {
        assert_eq!(pin(&mut game, &world, command, words).thing, thing, "{command}");
    }
    assert_eq!(game.notebook.clues[0].title, "GPU 5 reported Xid 48");
    assert!(game.notebook.clues[5].note.contains("T is stopped"));
}

#[test]
fn the_verdict_marks_found_and_missed_clues() {
    let (mut game, world) = start(9);
    pin(&mut game, &world, "ssh n16 journalctl", "Launching");
    pin(&mut game, &world, "ssh n16 journalctl", "Xid");
    game.grade_clues(&world);
    assert_eq!(game.findings, [Finding::Found(1), Finding::Overlooked(2), Finding::NotChecked(3)]);
    let kinds: Vec<_> = game.notebook.clues.iter().map(|clue| clue.kind).collect();
    assert_eq!(kinds, [ClueKind::Pinned, ClueKind::Found, ClueKind::Missed, ClueKind::Missed]);
}

#[test]
fn the_reported_symptom_is_not_a_missed_clue() {
    let (mut game, world) = start(12);
    game.grade_clues(&world);
    assert_eq!(game.findings, [Finding::NotChecked(0), Finding::NotChecked(1), Finding::Reported]);
}

#[test]
fn hints_lead_to_every_key_clue_without_typing() {
    let stored = [
        include_str!("../../../../../tests/compatibility/files/incident-database.json"),
        include_str!("../../../../../tests/compatibility/files/incident-fabric.json"),
        include_str!("../../../../../tests/compatibility/files/incident-undiagnosable.json"),
    ];
    for incident in incidents().into_iter().chain(stored.map(|file| Incident::read(file).unwrap())) {
        let (case, _, world) = reported(&incident);
        let mut game = Investigation::new(case);
        for _ in 0..=3 * incident.chain.len() {
            game.reveal(Place::Top);
            if let Some(check) = game.next_hint(&world).check {
                assert_ne!(check.name, check.command, "{}: no button runs it", incident.id);
                game.enter(&check.command, &world);
            } else if let Place::Line(card, line) = game.reveal.1 {
                game.investigate(InvestigateIntent::Pin(card, line), &world);
            }
        }
        assert!(game.next_hint(&world).text.starts_with("There are no more"), "{}", incident.id);
        game.grade_clues(&world);
        let is_found = |finding: &Finding| matches!(finding, Finding::Found(_) | Finding::Reported);
        assert!(game.findings.iter().all(is_found), "{}: {:?}", incident.id, game.findings);
    }
}

#[test]
fn a_healthy_cluster_has_no_key_clues_and_a_broken_one_has_all_that_its_file_lists() {
    for number in 1..=incidents().len() {
        let (mut game, broken) = start(number);
        for check in game.case.incident.chain.iter().flat_map(|hop| &hop.clues) {
            let card = Card::run(&broken, &check.run);
            assert!(
                check.holds((!card.hangs).then_some(&card.output)),
                "{number}: {check:?}: {}",
                card.output
            );
        }
        let mut healthy = game.case.healthy_world().unwrap();
        healthy.run_until(broken.now(), u64::MAX);
        game.grade_clues(&healthy);
        // In the key rotation, the nodes' unchanged key is itself a clue.
        game.notebook.clues.retain(|clue| !clue.title.contains("8cbda076"));
        assert_eq!(game.notebook.clues, [], "{number}");
    }
}

#[test]
fn cards_and_pins_are_limited_and_a_pinned_card_stays() {
    let (mut game, world) = start(4);
    game.enter("scontrol show nodes", &world);
    game.enter(" scontrol show nodes ", &world);
    assert_eq!((game.notebook.cards.len(), game.notebook.cards[0].lines.len()), (1, output::MOST_LINES));
    assert!(game.notebook.cards[0].omitted > 0);
    for (card, line) in [(9, 0), (1, 999)].into_iter().chain((0..=MOST_PINS).map(|line| (1, line))) {
        game.investigate(InvestigateIntent::Pin(card, line), &world);
    }
    assert!(game.notebook.clues.len() == MOST_PINS && matches!(game.effects.last(), Some(Effect::Notice(_))));
    for count in 100..110 {
        game.enter(&format!("scontrol show nodes | head -n {count}"), &world);
    }
    assert!(game.notebook.cards.iter().map(|card| card.lines.len()).sum::<usize>() <= notebook::LINES_KEPT);
    game.enter("clear", &world);
    assert_eq!(game.notebook.cards.iter().map(|card| card.id).collect::<Vec<_>>(), [1]);
}
