//! Incidents can be played to their end, and every step fits the page.
#![allow(clippy::unwrap_used)]

use std::assert_matches;

use switchyard_incident::BUILT_IN;
use switchyard_model::SimTime;

use super::*;
use crate::lab::LabView;
use crate::testing::{assert_fits, library, reported};

#[test]
fn the_terminal_accepts_the_command_of_every_button() {
    let (case, _, world) = reported(&library().catalog.all()[4]);
    let things = [
        Thing::Node(case.target.node),
        Thing::Job(case.target.job),
        Thing::Storage,
        Thing::Accounting,
        Thing::Signal,
    ];
    let of_things = things
        .into_iter()
        .chain([Thing::Replica(switchyard_model::ReplicaId(0))])
        .flat_map(|thing| tools::of_thing(&world, thing));
    let groups = tools::groups(&world, &things);
    assert_eq!(groups.len(), 7);
    for tools::Tool { command: line, .. } in groups.into_iter().flat_map(|group| group.1).chain(of_things) {
        let text = switchyard_terminal::answer(&world, &line).text;
        assert!(
            !text.is_empty()
                && !["not found", "usage", "nvalid", "ot simulated", "n't simulated", "supported"]
                    .iter()
                    .any(|words| text.contains(words)),
            "{line}: {text}"
        );
    }
}

/// Does what the page does with the effects. Returns the view, and what the picture showed while each part played.
fn settle(game: &mut Investigation, world: &mut World) -> (LabView, Vec<Option<Thing>>) {
    let mut shown = Vec::new();
    while !game.is_ready() {
        for effect in game.update(world) {
            match effect {
                Effect::Start(source) => *world = source.world().unwrap(),
                Effect::Hurry(at) | Effect::Play { until: at, .. } if at < SimTime::MAX => {
                    _ = world.run_until(at, u64::MAX);
                    shown.extend(matches!(game.replay, Replay::Playing(_)).then_some(game.subject));
                }
                Effect::Send(Intent::Do(command)) => world.apply(command).unwrap(),
                _ => {}
            }
        }
    }
    (game.view(world), shown)
}

/// The buttons of a step with red herrings or repairs, and the check for the chosen one.
fn choices(view: &LabView) -> (Vec<&str>, Option<&Card>) {
    let Panel::Choices(_, controls, card) = &view.investigation.as_ref().unwrap().panel else {
        unreachable!()
    };
    (controls.iter().map(|control| &*control.text).collect(), card.as_deref())
}

#[test]
fn an_answer_is_scored_and_the_chain_plays_from_cause_to_symptom() {
    let mut library = library();
    let (case, _, mut world) = reported(&library.catalog.all()[0]);
    let mut game = Investigation::new(Arc::clone(&case));
    game.enter("sinfo", &world);
    let mut press = |intent: LabIntent| {
        game.press(&intent, &world, &mut library.scores);
        let (view, shown) = settle(&mut game, &mut world);
        (view, shown, world.now().since(case.fault_at()).as_micros() / 1_000_000)
    };
    press(LabIntent::Next);
    assert_eq!(press(LabIntent::Next).0.step, "choose");
    for intent in [LabIntent::Set(1, 1), LabIntent::Set(6, 1), LabIntent::Set(1, 9), LabIntent::Set(9, 9)] {
        press(intent);
    }
    let (verdict, shown, at) = press(LabIntent::Next);
    assert!(verdict.text.starts_with("No, it was the database.") && verdict.rows.is_empty());
    let panel = verdict.investigation.unwrap().panel;
    assert_matches!(
        panel,
        Panel::Verdict(Some((answer, _)), hops, 0.2) if answer == "slurmdbd" && hops.len() == 3
    );
    assert_matches!(shown[..], [Some(Thing::Accounting), Some(Thing::Accounting), Some(Thing::Replica(_))]);
    assert_eq!((at, press(LabIntent::Investigate(InvestigateIntent::Replay)).1), (900, shown));
    assert_eq!(press(LabIntent::Back).0.step, "verdict");
    let (red_herrings, ..) = press(LabIntent::Next);
    assert_eq!(choices(&red_herrings).0.len(), 4);
    assert_eq!(press(LabIntent::Answer(4)).0, red_herrings);
    let (checked, ..) = press(LabIntent::Answer(3));
    assert_eq!(
        (checked.caption().0, &*choices(&checked).1.unwrap().command),
        ("Why not the control network?", "ping dbd")
    );
    assert_eq!(checked.news(Some(&red_herrings)).as_ref(), Some(&checked.text));
    assert_eq!(press(LabIntent::Next).0.step, "repair");
    assert_eq!(press(LabIntent::Answer(3)).0.step, "repair");
    let (failed, _, at) = press(LabIntent::Answer(0));
    assert_eq!((failed.caption().0, at), ("No, sacct still hangs.", 900 + 120));
    assert!(choices(&failed).1.unwrap().hangs);
    let (again, _, at) = press(LabIntent::Back);
    assert_eq!((choices(&again).0[0], at), ("Restart slurmdbd (tried)", 900));
    let (fixed, ..) = press(LabIntent::Answer(1));
    assert!(fixed.text.starts_with("Yes, ") && choices(&fixed).1.unwrap().output.contains("RUNNING"));
    assert_eq!(press(LabIntent::Next).0.step, "lesson");
    let scores = game.details_view(&world, &library).rows;
    assert_eq!(scores.iter().map(|row| &*row[1]).collect::<Vec<_>>(), ["0.20", "0.20", "0.21", "0.25"]);
}

#[test]
fn a_repair_works_in_the_simulation_exactly_if_its_reply_says_so() {
    let mut mismatches = Vec::new();
    for incident in library().catalog.all() {
        let case = Case::new(incident, 7).unwrap();
        let mut broken = case.open_world().unwrap();
        broken.run_until(case.reported_at(), u64::MAX);
        let repairs = case.incident.repairs.as_ref().unwrap();
        for repair in &repairs.options {
            let mut world = broken.clone();
            repair.commands.iter().for_each(|command| world.apply(command.clone()).unwrap());
            world.run_until(world.now() + switchyard_incident::Repairs::WAIT, u64::MAX);
            let mut terminal = switchyard_terminal::Session::default();
            terminal.enter(&world, &repairs.check.run);
            let shown = terminal.view();
            let output = shown.transcript.split_once('\n').map(|(_, output)| output);
            if repairs.check.holds(output.filter(|_| !shown.is_waiting)) != repair.works() {
                mismatches.push(format!("{}, {}: {}", incident.id, repair.text, shown.transcript));
            }
        }
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

#[test]
fn every_step_of_every_incident_fits_the_page() {
    let library = library();
    for incident in library.catalog.all() {
        let case = Arc::new(Case::new(incident, 7).unwrap());
        let (world, mut game) = (case.healthy_world().unwrap(), Investigation::new(case));
        let distractors = (0..incident.distractors.len()).map(Some).chain([None]).map(Step::Distractors);
        let repairs =
            (0..incident.repairs.as_ref().unwrap().options.len()).map(Some).chain([None]).map(Step::Repair);
        for step in [Step::Look, Step::Choose, Step::Verdict, Step::Lesson]
            .into_iter()
            .chain(distractors)
            .chain(repairs)
        {
            for cause in Component::all() {
                (game.step, game.cause) = (step, Some(cause));
                let view = game.view(&world);
                assert_fits(&view);
                if step == Step::Verdict {
                    let verdict = if cause == incident.cause() { "Yes, " } else { "No, " };
                    assert!(view.text.starts_with(verdict), "{}", view.text);
                }
            }
        }
    }
}

#[test]
fn the_card_offers_every_component_and_a_visit_repeats_no_incident() {
    let offered: Vec<_> = steps::CAUSES.iter().flat_map(|row| row.1).map(|cause| cause.1).collect();
    assert!(Component::all().iter().all(|component| offered.contains(component)));
    let mut library = library();
    let played: std::collections::BTreeSet<_> =
        BUILT_IN.iter().map(|_| library.case(library.unplayed(1)).unwrap().unwrap().incident.id).collect();
    assert_eq!(played.len(), BUILT_IN.len());
}

#[test]
fn the_first_incident_has_a_cause_to_find() {
    let library = library();
    let cause = |seed| library.catalog.find(library.unplayed(seed)).unwrap().cause();
    assert!((7_300..7_400).all(|seed| cause(seed) != Component::Unknown));
}

#[test]
fn a_right_answer_earns_nothing_without_a_look_at_the_evidence() {
    let incidents = crate::testing::incidents();
    let unknown = incidents.iter().filter(|incident| incident.cause() == Component::Unknown);
    for incident in unknown.chain(&incidents[..1]) {
        let (case, _, world) = reported(incident);
        let earned = |commands: &[&str]| {
            let (mut game, mut scores) = (Investigation::new(Arc::clone(&case)), Vec::new());
            for command in commands {
                game.enter(command, &world);
            }
            (game.step, game.cause) = (Step::Choose, Some(incident.cause()));
            game.press(&LabIntent::Next, &world, &mut scores);
            assert_eq!(game.view(&world).text.contains("no points"), scores[0] < 0.5);
            scores[0] > 0.5
        };
        let checks: Vec<&str> = case.incident.confirmed_by.iter().map(|check| &*check.run).collect();
        let expected = [false, false, incident.cause() != Component::Unknown, true];
        assert_eq!([&[][..], &["x"], &["sinfo --version"], &checks].map(earned), expected, "{}", incident.id);
    }
}

#[test]
fn a_failed_fetch_is_reported_and_retried() {
    let mut library = Library::default();
    let index = library.want().unwrap();
    assert!(library.receive(&index, Ok(br#"["../secret.json"]"#.to_vec())).is_empty());
    assert!(
        library
            .case(Ticket::any(1))
            .unwrap()
            .unwrap_err()
            .starts_with("incidents/index.json: expected a JSON list")
    );
    assert_eq!(library.want(), Some(index));
}

#[test]
fn a_restored_investigation_keeps_its_answer_and_its_verdict() {
    let (case, _, report) = reported(&library().catalog.all()[0]);
    let mut game = Investigation::new(Arc::clone(&case));
    assert_eq!(game.progress(), None);
    game.enter("sinfo", &report);
    for intent in [LabIntent::Next, LabIntent::Set(3, 1), LabIntent::Set(6, 0), LabIntent::Next] {
        game.press(&intent, &report, &mut Vec::new());
    }
    let mut restored = Investigation::new(case);
    restored.restore(&game.progress().unwrap().to_json(), &report);
    assert_eq!(settle(&mut restored, &mut report.clone()).0.step, "verdict");
    assert_eq!((restored.progress(), &restored.findings), (game.progress(), &game.findings));

    while game.is_under_way() {
        game.press(&LabIntent::Next, &report, &mut Vec::new());
    }
    let mut finished = Investigation::new(restored.case);
    finished.restore(&game.progress().unwrap().to_json(), &report);
    assert_eq!((finished.step, finished.score()), (Step::Lesson, game.score()));
}
