//! The built-in incidents, the rules that a file must keep, and the published table of constant answers.
#![allow(clippy::unwrap_used)]

use serde_json::{Value, json};
use switchyard_incident::{
    Answer, BUILT_IN, Case, Catalog, Component, Incident, Score, Ticket, baselines, best_constant,
};

fn catalog() -> Catalog {
    let mut catalog = Catalog::default();
    BUILT_IN.iter().for_each(|(name, text)| catalog.add(name, text).unwrap());
    catalog
}

#[test]
fn the_page_s_index_lists_every_file() {
    let listed: Vec<String> = serde_json::from_str(include_str!("../incidents/index.json")).unwrap();
    assert_eq!(listed, BUILT_IN.iter().map(|file| file.0).collect::<Vec<_>>());
}

/// slurm-rca-bench 0.2.0, on the six scenarios that it can run.
#[test]
fn constant_answers_earn_what_was_published() {
    let catalog = catalog();
    let all: Vec<_> = catalog.all().iter().collect();
    let rows = baselines(&all[..6]);
    let line = |row: &switchyard_incident::Baseline| {
        format!("{} {:.3}", row.always.map_or("uniform", Component::word), row.depth)
    };
    let published = [
        "db.mysql 0.333",
        "unknown 0.208",
        "slurm.slurmctld 0.200",
        "storage.state_save 0.167",
        "gpu.device 0.167",
        "uniform 0.101",
        "storage.shared_fs 0.067",
        "slurm.slurmdbd 0.067",
    ];
    assert_eq!(rows.iter().take(8).map(line).collect::<Vec<_>>(), published);
    assert_eq!(format!("{:.3} {:.3}", rows[0].brier, rows[1].brier), "0.222 0.139");
    let ten = baselines(&all[..10]);
    assert_eq!(ten.iter().take(2).map(line).collect::<Vec<_>>(), ["unknown 0.240", "db.mysql 0.200"]);
    assert_eq!(all[..10].iter().filter(|one| one.cause() == Component::Unknown).count(), 2);
    assert!(best_constant(&all).1 < 0.25);
}

#[test]
fn answers_are_counted_by_the_published_definitions() {
    let (catalog, mut score) = (catalog(), Score::default());
    let answer = |value: Value| serde_json::from_value::<Answer>(value).ok();
    let given = [
        (
            0,
            answer(
                json!({"component": "slurm.slurmdbd", "confidence": 0.5, "actions": ["restart:slurm.slurmdbd"], "ruled_out": ["db.mysql"]}),
            ),
        ),
        (4, answer(json!({"component": "unknown", "confidence": 0.75}))),
        (
            5,
            answer(
                json!({"component": "storage.state_save", "confidence": 1, "actions": ["repair:storage.state_save", "restart:slurm.slurmctld"]}),
            ),
        ),
        (
            9,
            answer(json!({"component": "gpu.device", "confidence": 0.25, "actions": ["drain:slurm.slurmd"]})),
        ),
        (1, None),
    ];
    given.iter().for_each(|(place, answer)| score.add(&catalog.all()[*place], answer.as_ref()));
    assert_eq!(format!("{:.4} {:.4}", score.depth(), score.brier()), "0.4400 0.2750");
    assert_eq!(
        (score.missing, score.abstentions, score.correct_abstentions, score.overconfident_guesses),
        (1, 1, 1, 1)
    );
    assert_eq!((score.wrong_actions, score.actions, score.cause_ruled_out), (2, 3, 1));
}

#[test]
fn each_broken_rule_is_named() {
    let changes = [
        ("/incident", json!(2), "has version 2"),
        ("/canary", json!("1234"), "UUID"),
        ("/id", json!("7"), "id:"),
        ("/symptom", json!("This is {usr}."), "unknown placeholder {usr}"),
        ("/scoring/1/credit", json!(1), "exactly one"),
        ("/chain/0/component", json!("storage.state_save"), "first hop"),
        ("/difficulty", json!("undiagnosable"), "first hop"),
        ("/scoring/5/credit", json!(0.2), "less than 0.2"),
        ("/scoring/2/credit", json!(0.3), "can't increase"),
        ("/scoring/1/credit", json!(0.25), "reported component"),
        ("/scoring/1/credit", json!(-1), "from 0 to 1"),
        ("/scoring/3/component", json!("db.mysql"), "once"),
        ("/scoring/1/rationale", json!(" "), "rationale"),
        ("/chain/0/at", json!("1 s"), "at 0 s"),
        ("/chain/1/at", json!("850 s"), "order"),
        ("/chain/1/evidence", json!([]), "must have evidence"),
        ("/chain/1/evidence/0", json!({"run": "sacct"}), "a check must have"),
        ("/observe", json!("839 s"), "before the last hop"),
        ("/observe", json!("2 h"), "at most 1 h"),
        ("/verification/observations/0/at", json!("6 s"), "an observation"),
        ("/distractors/0/component", json!("db.mysql"), "none can be the cause"),
        ("/reported", json!("slurm.dbd"), "unknown component"),
        ("/injection/0/do/inject/fault", json!("stall"), "unknown fault"),
    ];
    for (place, value, words) in changes {
        let mut file: Value = serde_json::from_str(BUILT_IN[0].1).unwrap();
        *file.pointer_mut(place).unwrap() = value;
        let problem = Incident::read(&file.to_string()).unwrap_err();
        assert!(problem.contains(words), "{place}: {problem}");
    }
    assert!(catalog().add("copy.json", BUILT_IN[0].1).unwrap_err().contains("must be unique"));
}

#[test]
fn a_file_is_the_same_however_it_was_saved() {
    let text = BUILT_IN[3].1;
    let wide: Vec<u8> =
        format!("\u{feff}{}", text.replace('\n', "\r\n")).encode_utf16().flat_map(u16::to_le_bytes).collect();
    let digest = |bytes: &[u8]| {
        format!(
            "{:?}",
            Case::new(&Incident::read(&switchyard_text::text_of("", bytes).unwrap()).unwrap(), 3)
                .unwrap()
                .faults()
        )
    };
    assert_eq!(digest(&wide), digest(text.as_bytes()));
}

#[test]
fn seeds_pick_incidents_evenly_and_tickets_survive_new_incidents() {
    let (all, mut fewer) = (catalog(), Catalog::default());
    BUILT_IN[..3].iter().for_each(|(name, text)| fewer.add(name, text).unwrap());
    for incident in all.all() {
        let drawn = (0..200 * all.all().len() as u64)
            .filter(|seed| all.find(Ticket::any(*seed)).unwrap().id == incident.id)
            .count();
        assert!((150..250).contains(&drawn), "{}: {drawn}", incident.id);
    }
    for seed in 0..50 {
        let incident = fewer.find(Ticket::any(seed)).unwrap();
        assert_eq!(
            all.find(Ticket::of(incident, seed).to_string().parse().unwrap()).unwrap().id,
            incident.id
        );
    }
}

#[test]
fn every_seed_gives_a_case_and_the_faults_strike_all_over_the_cluster() {
    let catalog = catalog();
    let nodes: std::collections::BTreeSet<_> =
        (0..150).map(|seed| catalog.case(Ticket::any(seed)).unwrap().target.node).collect();
    assert!(nodes.len() >= 16, "{nodes:?}");
}
