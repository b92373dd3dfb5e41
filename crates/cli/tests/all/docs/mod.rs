//! Checks the manual's chapters, examples and schemas against the program.

mod examples;
mod output;
mod schemas;

use std::fs;
use std::path::{Path, PathBuf};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn text_of(path: &str) -> String {
    fs::read_to_string(root().join(path)).expect(path)
}

/// The paths of the Markdown files in `docs/` and its folders, relative to `docs/`.
fn pages() -> impl Iterator<Item = String> {
    let paths = ["", "open/", "teach/", "embed/", "cluster/", "models/", "reference/", "evidence/"]
        .into_iter()
        .flat_map(|folder| {
            let entries = fs::read_dir(root().join("docs").join(folder)).unwrap();
            entries.map(move |entry| format!("{folder}{}", entry.unwrap().file_name().display()))
        });
    paths.filter(|path| path.ends_with(".md") && path != "SUMMARY.md")
}

#[test]
fn every_page_is_a_chapter() {
    let contents = text_of("docs/SUMMARY.md");
    for page in pages() {
        assert!(contents.contains(&format!("({page})")), "add {page} to docs/SUMMARY.md");
    }
}

#[test]
fn the_rust_example_of_first_steps() -> Result<(), Box<dyn std::error::Error>> {
    use switchyard_model::SimTime;
    use switchyard_sim::{Command, Scenario, World};

    let (mut world, _) = World::from_scenario(&Scenario::yard(5), None)?;
    world.run_until(SimTime::from_secs(60), u64::MAX);
    let (leader, term) = world.leader().ok_or("no leader")?;

    world.apply(Command::CrashReplica(leader.id()))?;
    world.run_until(SimTime::from_secs(90), u64::MAX);
    assert!(world.leader().is_some_and(|(_, new_term)| new_term > term));
    Ok(())
}
