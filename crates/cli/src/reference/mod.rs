//! Tests that keep the manual's tables equal to the code. With `UPDATE_DOCS=1` they rewrite the tables.
#![allow(clippy::unwrap_used, clippy::expect_used)]

mod catalogs;
mod command_line;
mod comments;
mod input_schemas;
mod json;
mod schemas;

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use std::{env, fs};

use switchyard_controls::keymap;
use switchyard_engine::metric::Metric;
use switchyard_scheduler::metrics::{Better, Unit, definition};
use switchyard_settings::{FrontEnd, Setting};
use switchyard_sim::operations::FaultKind;
use switchyard_sim::{Invariant, Sabotage};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// Several tests can read and rewrite the same page.
static FILES: Mutex<()> = Mutex::new(());

/// Reads a file of the repository.
fn text_of(path: &str) -> String {
    let _lock = FILES.lock().unwrap_or_else(PoisonError::into_inner);
    fs::read_to_string(format!("{ROOT}/{path}")).expect(path).replace("\r\n", "\n")
}

/// Asserts that the text between `<!-- generated: NAME -->` and `<!-- end -->` is up to date.
fn assert_current(page: &str, parts: &[(&str, String)]) {
    assert_file(page, |old| {
        parts.iter().fold(old.to_owned(), |page, (name, text)| {
            let (open, close) = (format!("<!-- generated: {name} -->"), "<!-- end -->");
            let (before, rest) = page.split_once(&open).unwrap();
            format!("{before}{open}\n\n{}\n\n{close}{}", text.trim(), rest.split_once(close).unwrap().1)
        })
    });
}

/// Asserts that `update` leaves a file of the manual as it is.
fn assert_file(page: &str, update: impl FnOnce(&str) -> String) {
    let _lock = FILES.lock().unwrap_or_else(PoisonError::into_inner);
    let path = format!("{ROOT}/docs/{page}");
    let old = fs::read_to_string(&path).unwrap().replace("\r\n", "\n");
    let new = update(&old);
    if env::var_os("UPDATE_DOCS").is_some() {
        fs::write(path, new).unwrap();
    } else {
        assert!(old == new, "docs/{page} is out of date; run this test with UPDATE_DOCS=1");
    }
}

fn table<const N: usize>(heads: [&str; N], rows: impl IntoIterator<Item = [String; N]>) -> String {
    let line = |row: [String; N]| format!("| {} |\n", row.map(|cell| cell.replace('|', "\\|")).join(" | "));
    format!(
        "| {} |\n{}|\n{}",
        heads.join(" | "),
        "|---".repeat(N),
        rows.into_iter().map(line).collect::<String>()
    )
}

fn anchor(heading: &str) -> String {
    heading.to_lowercase().replace([',', '(', ')'], "").replace(' ', "-")
}

#[test]
fn metrics() {
    let sections = [
        ("counts", definition::JOBS),
        ("times", definition::MAKESPAN),
        ("capacity", definition::UTILISATION),
        ("fragmentation", definition::FRAGMENTATION_A),
        ("placement", definition::TIER_SHARE),
        ("fairness", definition::FAIRNESS),
    ];
    let row = |metric: &definition::Definition| {
        let unit = match metric.unit {
            Unit::Share => "0 to 1",
            Unit::Ratio => "number",
            unit => unit.symbol(),
        };
        let better = metric.better().map_or("", |way| if way == Better::Lower { "lower" } else { "higher" });
        let formula = metric.formula.replace(" x ", " × ").replace(" - ", " − ");
        [format!("`{}`", metric.key), formula, unit.into(), better.into()]
    };
    let groups = definition::ALL.chunk_by(|_, next| sections.iter().all(|(_, first)| first != next));
    let parts = groups.map(|group| {
        let (name, _) = sections.iter().find(|(_, first)| *first == group[0]).unwrap();
        (*name, table(["metric", "formula", "unit", "better"], group.iter().map(row)))
    });
    let entry = |metric: &Metric| {
        let key = if metric.key() == metric.id() { String::new() } else { format!(" (`{}`)", metric.key()) };
        let name = format!("{}<br>`{}`{key}", metric.title(), metric.id());
        [name, metric.unit().name().into(), metric.definition().into()]
    };
    let registry = table(["name and ID", "unit", "definition"], Metric::ALL.iter().map(entry));
    assert_current("reference/metrics.md", &parts.chain([("registry", registry)]).collect::<Vec<_>>());
}

#[test]
fn settings() {
    let front_ends = [
        (FrontEnd::Replay, "Replays"),
        (FrontEnd::Run, "`run`"),
        (FrontEnd::Vary, "`--vary`"),
        (FrontEnd::WhatIf, "`--what-if`"),
        (FrontEnd::Page, "The form and links"),
    ];
    let command_line = text_of("docs/reference/cli.md");
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for setting in Setting::all() {
        // The shared options come last, after the commands that have a flag of the same name.
        let section = command_line.rsplit("\n### ").find(|text| text.contains(&format!("| `--{setting} <")));
        let heading = section.and_then(|text| text.lines().next()).expect("every setting is a flag");
        groups.entry(heading).or_default().push(format!("`{setting}`"));
    }
    let groups = groups
        .into_iter()
        .map(|(heading, names)| [format!("[{heading}](cli.md#{})", anchor(heading)), names.join(", ")]);
    let unsupported = front_ends.map(|(front_end, name)| {
        let settings = Setting::all().filter(|setting| !setting.supports(front_end));
        [name.to_owned(), settings.map(|setting| format!("`{setting}`")).collect::<Vec<_>>().join(", ")]
    });
    let tables =
        [table(["described under", "settings"], groups), table(["where", "not supported"], unsupported)];
    assert_current("reference/settings.md", &[("settings", tables.join("\n"))]);
}

#[test]
fn invariants_and_rules() {
    let invariants = Invariant::ALL.map(|one| [format!("`{}`", one.word()), one.statement().into()]);
    let rules = Sabotage::ALL.map(|one| [format!("`{}`", one.word()), one.rule().into()]);
    let parts = [
        ("invariants", table(["invariant", "statement"], invariants)),
        ("rules", table(["rule", "statement"], rules)),
    ];
    assert_current("models/overview.md", &parts);
}

#[test]
fn keys() {
    let keys = keymap::ROWS.iter().map(|row| [format!("`{}`", row.key.label()), row.words.into()]);
    let camera = keymap::CAMERA.map(|(input, effect)| [input.into(), effect.into()]);
    let parts = [("keys", table(["key", "effect"], keys)), ("camera", table(["input", "effect"], camera))];
    assert_current("reference/keys.md", &parts);
}

#[test]
fn silent_faults() {
    let row =
        |kind: &FaultKind| [format!("`{}`", kind.word()), kind.scope().needs().into(), kind.about().into()];
    assert_current(
        "models/failures.md",
        &[("faults", table(["fault", "takes", "effect"], FaultKind::ALL.iter().map(row)))],
    );
}
