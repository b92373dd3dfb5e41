//! Bugs of other consensus systems as scenarios: each ends well here, and goes wrong without the rule that it names.
#![allow(clippy::disallowed_methods)]

use std::path::{Path, PathBuf};

use switchyard_sim::{Invariant, Scenario, World};

fn files() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../traces/scenarios/raft");
    let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let mut files: Vec<_> = paths.filter(|path| path.extension().is_some_and(|is| is == "json")).collect();
    files.sort();
    files
}

fn read(file: &Path) -> Scenario {
    Scenario::from_json(&std::fs::read_to_string(file).unwrap()).unwrap()
}

/// What broke, and what was not as expected.
fn play(scenario: &Scenario) -> (Vec<Invariant>, Vec<String>) {
    let (mut world, _) = World::from_scenario(scenario, None).unwrap();
    world.run_until(scenario.last_moment(), u64::MAX);
    let broke = world.violations().iter().map(|violation| violation.invariant).collect();
    let unmet = world.unmet().into_iter();
    (broke, unmet.map(|unmet| format!("{}: {}; {}", unmet.at, unmet.expected, unmet.seen)).collect())
}

#[test]
fn each_scenario_passes_with_all_rules() {
    assert_eq!(files().len(), 39);
    for file in files() {
        let scenario = read(&file);
        assert!(scenario.about.is_some() && !scenario.expect.is_empty(), "{}", file.display());
        assert_eq!(play(&scenario), (vec![], vec![]), "{}", file.display());
    }
}

#[test]
fn each_goes_wrong_without_its_rules() {
    let mut rules = 0;
    for file in files() {
        let Some(broken) = read(&file).without_its_rules() else { continue };
        let (_, unmet) = play(&broken);
        assert_eq!(unmet, Vec::<String>::new(), "{}", file.display());
        rules += 1;
        // Each listed rule must be needed for the failure.
        for rule in broken.broken.iter().filter(|_| broken.broken.len() > 1) {
            let others = broken.broken.iter().filter(|other| *other != rule).copied().collect();
            let (_, unmet) = play(&Scenario { broken: others, ..broken.clone() });
            assert!(!unmet.is_empty(), "{}: {} changes nothing", file.display(), rule.word());
        }
    }
    assert_eq!(rules, 26);
}
