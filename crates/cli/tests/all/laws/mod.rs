//! Laws that hold across the settings, tested on seeded random cases. `tests/laws.md` states them.
//!
//! `SWITCHYARD_TEST_SCALE=50` runs 50 times as many cases as the release check, and `SWITCHYARD` names another build of the command to test.

mod advice;
mod case;
mod closed_forms;
mod faults;
mod speed;
mod totals;
mod translation;
mod verdicts;
mod what_if;

use std::panic;

use self::case::Case;

/// Tests a law on `cases` cases. It returns `None` if the command refuses a case, or if the law says nothing about it.
fn check(name: &str, cases: u32, law: fn(&mut Case) -> Option<()>) {
    let cases = u64::from(switchyard_test_data::scaled(cases));
    let (mut held, mut broken) = (0, Vec::new());
    for seed in 0..cases {
        match panic::catch_unwind(|| law(&mut Case::new(name, seed))) {
            Ok(outcome) => held += u64::from(outcome.is_some()),
            Err(_) => broken.push(seed),
        }
    }
    assert!(broken.is_empty(), "{name} fails in {} of {cases} cases: {broken:?}", broken.len());
    assert!(3 * held >= cases, "{name} only applies to {held} of {cases} cases");
}

#[track_caller]
fn assert_near(found: f64, expected: f64, tolerance: f64) {
    assert!((found - expected).abs() <= tolerance * expected.abs(), "found {found}, but expected {expected}");
}

#[track_caller]
fn number(value: &serde_json::Value) -> f64 {
    value.as_f64().unwrap()
}
