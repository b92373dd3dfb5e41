//! Compiles the Rust tests, in a way that lets the whole check reuse everything that the short one compiled.

use std::collections::BTreeSet;
use std::io::{BufRead, BufReader};
use std::path::PathBuf;
use std::process::{Command, Stdio};

use serde_json::Value;

use super::{SHORT_CRATES, Scope, wrapper};
use crate::paths;
use crate::problem::Outcome;
use crate::run::{cargo, for_check, run, spawn, step, wait};

/// Includes the app's native tests.
pub(super) const HEADLESS: &str = "--features=switchyard-app/headless";

/// Includes the Python package's native module.
pub(super) const EXTENSION: &str = "--features=switchyard-python/extension";

/// Cargo chooses the features of dependencies from the selected packages, and compiles everything again when they change.
/// Selecting these gives the short check the features of the whole workspace. They have no library, so `--lib`
/// compiles none of them.
const PROGRAMS: [&str; 5] =
    ["switchyard-cli", "switchyard-app", "switchyard-bindgen", "real-hosts", "scheduler-benchmarks"];

/// A compiled test executable.
#[derive(Debug, PartialEq)]
pub(super) struct Executable {
    pub(super) path: PathBuf,
    /// The folder of its package.
    pub(super) package: PathBuf,
    /// Its root source file.
    pub(super) source: PathBuf,
}

/// A Cargo command with the settings that all test builds share.
pub(super) fn test_cargo(arguments: &[&str]) -> Outcome<Command> {
    let mut command = cargo(arguments);
    wrapper::enable(for_check(&mut command).args(["--locked", HEADLESS]))?;
    Ok(command)
}

/// Adds the scope's executables to `compiled`, even if some others fail to compile.
pub(super) fn compile(scope: Scope, compiled: &mut Vec<Executable>) -> Outcome {
    let mut command = match scope {
        Scope::Short => short_build()?,
        Scope::Rest | Scope::All => {
            test_cargo(&["build", "--profile=test", "--workspace", "--tests", "--keep-going"])?
        }
    };
    let mut child = spawn(command.arg("--message-format=json-render-diagnostics").stdout(Stdio::piped()))?;
    if let Some(output) = child.stdout.take() {
        let executables =
            BufReader::new(output).lines().map_while(Result::ok).filter_map(|line| parse(&line));
        compiled.extend(executables.filter(|executable| scope.includes(&executable.package)));
    }
    wait(&command, child)
}

/// Builds the command and the harness for real hosts. After the Rust tests, there is nothing left to compile.
pub(super) fn programs() -> Outcome {
    step("Compiling the command", || {
        run(with_test_libraries()?.args(["--bin=switchyard", "--bin=real-hosts"]))
    })
}

/// The command that [`programs`] builds.
pub(super) fn switchyard() -> PathBuf {
    paths::program(&paths::target().join("debug"), "switchyard")
}

/// Builds the Python package's native module for Linux, and returns its path.
pub(super) fn python_module() -> Outcome<PathBuf> {
    step("Compiling the Python module", || {
        run(with_test_libraries()?.args(["--lib", EXTENSION]).env("PYO3_BUILD_EXTENSION_MODULE", "1"))
    })?;
    Ok(paths::target().join("debug/libswitchyard_native.so"))
}

/// A build that reuses the tests' libraries. Cargo enables the features of dev-dependencies only if a test is
/// selected, so this selects a small one.
fn with_test_libraries() -> Outcome<Command> {
    test_cargo(&["build", "--profile=test", "--workspace", "--test=replica"])
}

fn short_build() -> Outcome<Command> {
    let mut command = test_cargo(&["test", "--no-run", "--lib"])?;
    command.args(integration_tests().iter().map(|name| format!("--test={name}"))).args(short_packages());
    Ok(command)
}

fn short_packages() -> impl Iterator<Item = String> {
    let crates = SHORT_CRATES.iter().map(|name| format!("-pswitchyard-{name}"));
    crates.chain(PROGRAMS.map(|name| format!("-p{name}")))
}

/// The names of the short check's integration tests, which are `tests/NAME.rs` or `tests/NAME/main.rs`.
fn integration_tests() -> BTreeSet<String> {
    let folders = SHORT_CRATES.iter().map(|name| paths::root().join("crates").join(name).join("tests"));
    let entries = folders.filter_map(|folder| folder.read_dir().ok()).flatten().flatten();
    entries
        .map(|entry| entry.path())
        .filter(|path| path.extension().is_some_and(|end| end == "rs") || path.join("main.rs").is_file())
        .filter_map(|path| Some(path.file_stem()?.to_str()?.to_owned()))
        .collect()
}

/// Reads one of Cargo's JSON messages.
fn parse(line: &str) -> Option<Executable> {
    let message =
        serde_json::from_str::<Value>(line).ok().filter(|message| message["profile"]["test"] == true)?;
    let path = |value: &Value| value.as_str().map(PathBuf::from);
    Some(Executable {
        path: path(&message["executable"])?,
        package: path(&message["manifest_path"])?.parent()?.to_owned(),
        source: path(&message["target"]["src_path"])?,
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::path::Path;

    use super::*;
    use crate::run::answer;

    #[test]
    fn only_test_executables_are_collected() {
        let test = r#"{"profile":{"test":true},"executable":"x","manifest_path":"a/Cargo.toml","target":{"src_path":"a/lib.rs"}}"#;
        assert_eq!(
            parse(test),
            Some(Executable { path: "x".into(), package: "a".into(), source: "a/lib.rs".into() })
        );
        assert_eq!(parse(&test.replace("true", "false")), None);
        assert_eq!(parse(r#"{"reason":"build-finished"}"#), None);
    }

    /// A single new feature of `syn` would make the Python module compile the whole simulation again.
    #[test]
    fn the_python_module_changes_no_features_of_other_crates() {
        let crates = |extra: &[&str]| {
            let tree = ["tree", "--locked", "--workspace", "--prefix=none", "--format={p} {f}", HEADLESS];
            let tree = answer("cargo", &[&tree, extra].concat()).unwrap();
            let lines = tree.lines().filter(|line| !line.starts_with("switchyard-python "));
            lines.map(|line| line.trim_end_matches(" (*)").to_owned()).collect::<BTreeSet<_>>()
        };
        let changed = &crates(&[]) - &crates(&[EXTENSION]);
        assert!(changed.is_empty(), "enable PyO3's features in xtask/bindgen/Cargo.toml: {changed:?}");
    }

    /// A test that the short check missed wouldn't run with `--skip-short` either.
    #[test]
    fn the_short_check_compiles_all_tests_of_its_crates_and_no_others() {
        let metadata = answer("cargo", &["metadata", "--no-deps", "--format-version=1"]).unwrap();
        let metadata: Value = serde_json::from_str(&metadata).unwrap();
        for package in metadata["packages"].as_array().unwrap() {
            let name = package["name"].as_str().unwrap();
            let folder = Path::new(package["manifest_path"].as_str().unwrap()).parent().unwrap();
            for target in
                package["targets"].as_array().unwrap().iter().filter(|target| target["test"] == true)
            {
                let is_named = integration_tests().contains(target["name"].as_str().unwrap());
                let is_compiled = short_packages().any(|flag| flag == format!("-p{name}"))
                    && (target["kind"][0] == "lib" || (target["kind"][0] == "test" && is_named));
                assert_eq!(is_compiled, Scope::Short.includes(folder), "{}", target["src_path"]);
            }
        }
    }
}
