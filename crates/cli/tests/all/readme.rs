//! The commands of the README and the install page work, and show the differences that they promise.
#![cfg(unix)]

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

fn repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

/// A page's `switchyard` commands, up to its optional installation steps.
fn commands(page: &str) -> Vec<String> {
    let text = fs::read_to_string(repository(page)).unwrap().replace("\\\n", "");
    let lines = text.split("\n## A lean install").next().unwrap().lines();
    lines.filter(|line| line.starts_with("switchyard ")).map(str::to_owned).collect()
}

fn empty_directory(name: &str) -> PathBuf {
    let directory = crate::common::scratch(name);
    if directory.exists() {
        fs::remove_dir_all(&directory).unwrap();
    }
    fs::create_dir(&directory).unwrap();
    directory
}

/// The standard output of a command that must succeed.
fn run(command: &str, directory: &Path) -> String {
    let programs = Path::new(env!("CARGO_BIN_EXE_switchyard")).parent().unwrap();
    let path = format!("{}:{}", programs.display(), env::var("PATH").unwrap());
    let ran =
        Command::new("sh").args(["-ec", command]).env("PATH", path).current_dir(directory).output().unwrap();
    assert!(ran.status.success(), "{command}\n{}", String::from_utf8_lossy(&ran.stderr));
    String::from_utf8(ran.stdout).unwrap()
}

/// Each policy's change in mean wait, with the ends of its 95% interval.
fn changes_in_wait(compare: &str, directory: &Path) -> Vec<[f64; 3]> {
    let page: serde_json::Value =
        serde_json::from_str(&run(&format!("{compare} --json"), directory)).unwrap();
    let waits = &page["figures"][0];
    assert_eq!(waits["key"], "mean_wait_s");
    let change = |policy: &serde_json::Value| {
        let (mean, interval) = (&policy["difference"]["mean"], &policy["difference"]["interval_95"]);
        [mean, &interval[0], &interval[1]].map(|value| value.as_f64().unwrap())
    };
    waits["policies"].as_array().unwrap()[1..].iter().map(change).collect()
}

#[test]
fn the_examples_work_in_an_empty_directory() {
    let (directory, commands) = (empty_directory("readme"), commands("docs/open/install.md"));
    assert!(commands.len() >= 5, "{commands:?}");
    for command in &commands {
        let printed = run(command, &directory);
        assert!(!printed.is_empty(), "{command}");
        match command.split(' ').nth(1) {
            Some("compare") => {
                let changes = changes_in_wait(command, &directory);
                assert!(changes.iter().all(|[_, low, high]| low * high > 0.0), "{command}: {changes:?}");
            }
            Some("now") => assert!(printed.split("What if").nth(1).unwrap().contains("later"), "{printed}"),
            _ => {}
        }
    }
}

#[test]
fn the_readme_quotes_the_answer_for_the_sample_files() {
    let readme = fs::read_to_string(repository("README.md")).unwrap();
    let quoted = readme.lines().find_map(|line| line.strip_prefix("> ")).unwrap();
    let [command] = &commands("README.md")[..] else { panic!("the README should have one command") };
    let printed = run(command, &repository("."));
    assert!(printed.starts_with(quoted), "{printed}");
}

#[test]
fn the_built_in_examples_are_copies_of_the_files_in_traces() {
    for (original, copy) in [
        ("traces/snapshots/example.txt", "crates/cli/builtin/example.txt"),
        ("traces/scenarios/leader-lost.json", "crates/cli/builtin/leader-lost.json"),
    ] {
        let [old, new] = [original, copy].map(|path| fs::read(repository(path)).unwrap());
        assert!(old == new, "run: cp {original} {copy}");
    }
}
