//! Runs `.ci/run` in clones of a tiny project, whose check only prints a word from its source.

use std::fs::{self, File};
use std::path::Path;
use std::process::Output;
use std::time::{Duration, SystemTime};

use super::{command, run};
use crate::paths::root;

fn write(path: &Path, text: &str) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
}

/// The source looks older than any build, so Cargo would treat a cached executable as up to date.
fn write_check(clone: &Path, word: &str, exit_code: u8) {
    let path = clone.join("src/main.rs");
    write(&path, &format!("fn main() {{ println!({word:?}); std::process::exit({exit_code}) }}"));
    File::open(path).unwrap().set_modified(SystemTime::now() - Duration::from_hours(24)).unwrap();
}

fn create_clone(clone: &Path, word: &str, exit_code: u8) {
    write_check(clone, word, exit_code);
    write(&clone.join("Cargo.toml"), "[workspace]\n[package]\nname = 'toy'\nedition = '2024'");
    write(&clone.join(".cargo/config.toml"), "alias.xtask = 'run --'");
    write(&clone.join(".gitignore"), "target\nCargo.lock");
    write(&clone.join(".ci/run"), &fs::read_to_string(root().join(".ci/run")).unwrap());
    run(clone, "git init");
    run(clone, "git add .");
    run(clone, "git -c user.name=Test -c user.email=test@example.org commit --no-gpg-sign -m Start");
}

/// All clones in a folder are offered the same cache and the same target directory.
fn check(clone: &Path) -> Output {
    command("bash")
        .arg(clone.join(".ci/run"))
        .env("XDG_CACHE_HOME", clone.with_file_name("cache"))
        .env("CARGO_TARGET_DIR", clone.with_file_name("target"))
        .output()
        .unwrap()
}

#[track_caller]
fn assert_ran(output: &Output, word: &str, passed: bool) {
    let printed = String::from_utf8_lossy(&output.stdout);
    assert_eq!((printed.lines().last(), output.status.success()), (Some(word), passed), "{output:?}");
}

#[test]
fn a_clone_is_never_checked_with_the_executable_of_another() {
    let folder = std::env::temp_dir().join(format!("switchyard-ci-run-{}", std::process::id()));
    let [good, broken] = ["good", "broken"].map(|name| folder.join(name));
    create_clone(&good, "good", 0);
    create_clone(&broken, "broken", 1);

    assert_ran(&check(&good), "good", true);
    assert_ran(&check(&broken), "broken", false);
    assert_ran(&check(&good), "good", true);
    assert!(!good.join("target").exists(), "a clean clone uses the cache");

    write_check(&good, "uncommitted", 1);
    assert_ran(&check(&good), "uncommitted", false);
    fs::remove_dir_all(folder).unwrap();
}
