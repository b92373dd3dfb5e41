//! Incidents can be played to their end, and every step fits the page.
#![allow(clippy::unwrap_used)]

use switchyard_actions::thing::Thing;
use switchyard_incident::BUILT_IN;

use super::*;
use crate::lab::LabView;
use crate::testing::{assert_fits, library, reported};

#[test]
fn every_button_s_line_is_understood() {
    let (case, _, world) = reported(&library().catalogue.all()[4]);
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
    let rows = tools::rows(&case, &[]);
    assert_eq!(rows.len(), 7);
    for intent in rows
        .into_iter()
        .flat_map(|row| row.1)
        .map(|control| control.intent)
        .chain(of_things.map(|tool| tool.1))
    {
        let Intent::Enter(line) = intent else { unreachable!() };
        let text = switchyard_terminal::answer(&world, &line).text;
        assert!(
            !text.is_empty()
                && !["not found", "usage", "nvalid", "simulated", "supported"]
                    .iter()
                    .any(|words| text.contains(words)),
            "{line}: {text}"
        );
    }
}

/// Does what the page does with the effects, and tells the card and the lines that were entered.
fn settle(game: &mut Investigation, world: &mut World, library: &Library) -> (LabView, Vec<String>) {
    let mut entered = Vec::new();
    while !game.is_ready() {
        for effect in game.update(world) {
            match effect {
                Effect::Start(source) => *world = source.world().unwrap(),
                Effect::Hurry(at) | Effect::Play { until: at, .. } if at < SimTime::MAX => {
                    _ = world.run_until(at, u64::MAX);
                }
                Effect::Send(Intent::Do(command)) => world.apply(command).unwrap(),
                Effect::Send(Intent::Enter(line)) => entered.push(line.to_string()),
                _ => {}
            }
        }
    }
    (game.view(world, library), entered)
}

#[test]
fn an_answer_is_scored_and_the_chain_plays_from_cause_to_symptom() {
    let mut library = library();
    let (case, _, mut world) = reported(&library.catalogue.all()[0]);
    let mut game = Investigation::new(Arc::clone(&case));
    let mut press = |intent: LabIntent| {
        game.press(&intent, &mut library.score);
        let (view, entered) = settle(&mut game, &mut world, &library);
        (view, entered, world.now().since(case.fault_at()).as_micros() / 1_000_000)
    };
    press(LabIntent::Next);
    assert_eq!(press(LabIntent::Next).0.step, "choose");
    for intent in [LabIntent::Set(1, 1), LabIntent::Set(6, 1), LabIntent::Set(1, 9), LabIntent::Set(9, 9)] {
        press(intent);
    }
    let (verdict, ..) = press(LabIntent::Next);
    assert!(verdict.text.starts_with("No, it was the database.") && verdict.reply.unwrap().0 == "slurmdbd");
    assert_eq!(verdict.rows.iter().map(|row| &*row[1]).collect::<Vec<_>>(), ["0.20", "0.21", "0.25"]);
    assert_eq!(press(LabIntent::Back).0.step, "verdict");
    for (secs, line, pointers) in [(1, "ssh dbd ps", 1), (6, "sacct", 1), (841, "sdiag | head -n 9", 2)] {
        let (view, entered, at) = press(LabIntent::Next);
        assert_eq!((at, &**entered.last().unwrap(), view.pointers.len()), (secs, line, pointers));
    }
    let (red_herrings, ..) = press(LabIntent::Next);
    assert_eq!(red_herrings.answers.len(), 4);
    assert_eq!(press(LabIntent::Answer(4)).0, red_herrings);
    let (checked, entered, _) = press(LabIntent::Answer(3));
    assert_eq!((checked.caption().0, &*entered[0]), ("Why not the control network?", "ping dbd"));
    assert_eq!(checked.news(Some(&red_herrings)).as_ref(), Some(&checked.text));
    assert_eq!(press(LabIntent::Next).0.step, "repair");
    assert_eq!(press(LabIntent::Answer(3)).0.step, "repair");
    let (failed, _, at) = press(LabIntent::Answer(0));
    assert_eq!((failed.caption().0, at), ("No, sacct still hangs.", 900 + 120));
    let (again, _, at) = press(LabIntent::Back);
    assert_eq!((&*again.answers[0].text, at), ("Restart slurmdbd (tried)", 900));
    let (fixed, entered, _) = press(LabIntent::Answer(1));
    assert!(fixed.text.starts_with("Yes, ") && entered.last().unwrap().starts_with("sacct"));
    assert_eq!(press(LabIntent::Next).0.rows, [["Your average score over 1 incident", "0.20"]]);
}

#[test]
fn a_repair_works_in_the_simulation_exactly_if_its_reply_says_so() {
    let mut mismatches = Vec::new();
    for incident in library().catalogue.all() {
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
fn a_tool_is_marked_once_its_command_has_run() {
    let library = library();
    let case = Arc::new(Case::new(&library.catalogue.all()[0], 7).unwrap());
    let (world, mut game) = (case.healthy_world().unwrap(), Investigation::new(case));
    game.note_entered(" ssh dbd ps");
    game.note_entered("hostname");
    let tools = game.view(&world, &library).settings.into_iter().flat_map(|row| row.1);
    assert_eq!(tools.filter(|tool| tool.is_used).map(|tool| tool.text).collect::<Vec<_>>(), ["Processes"]);
}

#[test]
fn every_step_of_every_incident_fits_the_page() {
    let library = library();
    for incident in library.catalogue.all() {
        let case = Arc::new(Case::new(incident, 7).unwrap());
        let (world, mut game) = (case.healthy_world().unwrap(), Investigation::new(case));
        let hops = (0..incident.chain.len()).map(Step::Hop);
        let distractors = (0..incident.distractors.len()).map(Some).chain([None]).map(Step::Distractors);
        let repairs =
            (0..incident.repairs.as_ref().unwrap().options.len()).map(Some).chain([None]).map(Step::Repair);
        for step in [Step::Look, Step::Choose, Step::Verdict, Step::Lesson]
            .into_iter()
            .chain(hops)
            .chain(distractors)
            .chain(repairs)
        {
            for cause in Component::all() {
                (game.step, game.cause) = (step, Some(cause));
                let view = game.view(&world, &library);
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
    let offered: Vec<_> = card::CAUSES.iter().flat_map(|row| row.1).map(|cause| cause.1).collect();
    assert!(Component::all().iter().all(|component| offered.contains(component)));
    let mut library = library();
    let played: std::collections::BTreeSet<_> =
        BUILT_IN.iter().map(|_| library.case(library.unplayed(1)).unwrap().unwrap().incident.id).collect();
    assert_eq!(played.len(), BUILT_IN.len());
}

#[test]
fn a_folder_that_can_t_be_fetched_is_named_and_tried_again() {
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
