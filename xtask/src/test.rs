//! `cargo xtask test`: runs all checks, the quick ones first.

use std::process::Stdio;
use std::time::Instant;

use crate::problem::{Outcome, Problem};
use crate::run::{Background, answer, cargo, command, run, run_reading, step, step_table};
use crate::skipped::{self, Skipped};
use crate::{
    apt, browsers, build, dist, engine, node, package, paths, python, real_hosts, size, tidy, tools, trunk,
};

/// Checks everything, stops at the first failure, and prints how long each step took and what was skipped.
pub(crate) fn test() -> Outcome {
    let start = Instant::now();
    let mut skipped = Vec::new();
    let result = all_steps(&mut skipped);
    println!("\n{}\n\n{}", step_table(start), skipped::summary(&skipped, &paths::traces()));
    let (native, browser) = result?;
    let skipped = skipped.len();
    println!(
        "\nAll checks passed, including {native} Rust tests and {browser} browser tests ({skipped} skipped)."
    );
    Ok(())
}

/// Includes the app's native tests.
const HEADLESS: &str = "--features=switchyard-app/headless";

/// Returns how many Rust tests and browser tests passed.
fn all_steps(skipped: &mut Vec<Skipped>) -> Outcome<(u32, u32)> {
    step("Formatting", "a few seconds", || run(&mut cargo(&["fmt", "--all", "--check"])))?;
    step("Repository conventions", "a few seconds", tidy::tidy)?;
    node::ensure_packages()?;
    step("Linting JavaScript", "a few seconds", || run(command("npm").args(["run", "lint"])))?;
    python::lint()?;
    step("Linting native code", "about two minutes the first time", || {
        lint(&["--workspace", "--all-targets", HEADLESS, "--features=switchyard-python/extension"])
    })?;
    tools::ensure_wasm_target()?;
    step("Linting the app", "about two minutes the first time", lint_page)?;
    // Much of the app's build uses only one core, so it runs alongside. Its errors are shown when `build` repeats it.
    let app = Background::start(build::app_build(true).stderr(Stdio::null()))?;
    step("Compiling the Rust tests", "about twenty minutes the first time", || {
        run(&mut cargo(&["test", "--workspace", "--locked", HEADLESS, "--no-run"]))
    })?;
    // The same goes for the install, since cargo runs only one test executable at a time.
    let install = Background::start(package::install().stderr(Stdio::null()))?;
    let engine = engine::start_build()?;
    let native = step("Rust tests", "about ten minutes", || test_crates(skipped))?;
    package::check()?;
    drop(install);
    python::test()?;
    step("Finishing the JavaScript engine", "a few minutes", || engine.finish())?;
    // What is tested is what is published.
    build::build(true)?;
    drop(app);
    real_hosts::check(skipped)?;
    trunk::check(true)?;
    engine::copy_into_site(true)?;
    dist::package(None)?;
    size::size()?;
    Ok((native, test_in_browser(skipped)?))
}

fn lint(arguments: &[&str]) -> Outcome {
    run(cargo(&["clippy", "--locked"]).args(arguments).args(["--", "-D", "warnings"]))
}

/// In the site's own profile, so that build scripts and macros are compiled once for both.
fn lint_page() -> Outcome {
    lint(&[
        "-p",
        "switchyard-app",
        "-p",
        "switchyard-js",
        "--features=switchyard-js/readers",
        "--target",
        tools::WASM,
        "--profile",
        "wasm-published",
    ])
}

/// Runs the ordinary tests, then those ignored tests whose third-party traces are present.
fn test_crates(skipped: &mut Vec<Skipped>) -> Outcome<u32> {
    let test = || cargo(&["test", "--workspace", "--locked", HEADLESS]);
    let (mut passed, mut ignored) = (0, Vec::new());
    run_reading(&mut test(), |line| {
        passed += passed_crate_tests(line).unwrap_or(0);
        ignored.extend(Skipped::by_cargo(line));
    })?;
    let runnable = skipped::take_runnable(&mut ignored, &paths::traces());
    skipped.append(&mut ignored);
    if !runnable.is_empty() {
        run_reading(test().args(["--tests", "--", "--ignored", "--exact"]).args(runnable), |line| {
            passed += passed_crate_tests(line).unwrap_or(0);
        })?;
    }
    some(passed)
}

fn test_in_browser(skipped: &mut Vec<Skipped>) -> Outcome<u32> {
    let browser = browsers::ensure()?;
    install_hugo()?;
    // The Rust tests have built it, and unlike the installed command, its simulation is optimized.
    let switchyard = paths::program(&paths::target().join("debug"), "switchyard");
    step("Browser tests", "about ten minutes", || {
        let mut passed = 0;
        let mut command = command("npm");
        command.args(["run", "test:browser"]).env("CHROMIUM", &browser).env("SWITCHYARD", &switchyard);
        command.env("SITE", paths::site());
        run_reading(&mut command, |line| {
            passed += passed_browser_tests(line).unwrap_or(0);
            skipped.extend(Skipped::by_node(line));
        })?;
        some(passed)
    })
}

/// Where it can't be installed, the tests of the shortcode say that they are skipped.
fn install_hugo() -> Outcome {
    if answer("hugo", &["version"]).is_some() || !apt::may_be_used() {
        return Ok(());
    }
    step("Installing Hugo", "under a minute", || apt::install(&["hugo"]))
}

/// A run without tests must not look like success.
fn some(passed: u32) -> Outcome<u32> {
    if passed > 0 {
        return Ok(passed);
    }
    Err(Problem::new("No tests ran. See the output above."))
}

/// `test result: ok. 12 passed; 0 failed; ...`
fn passed_crate_tests(line: &str) -> Option<u32> {
    let counts = line.strip_prefix("test result: ok. ")?;
    counts.split_once(" passed")?.0.parse().ok()
}

/// `ℹ pass 12`, from the last lines of Node's reporter.
fn passed_browser_tests(line: &str) -> Option<u32> {
    let (_, count) = line.split_once("ℹ pass ")?;
    count.split_whitespace().next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_are_read_from_both_runners() {
        let crates = "test result: ok. 12 passed; 0 failed; 1 ignored; 0 measured";
        assert_eq!(passed_crate_tests(crates), Some(12));
        assert_eq!(passed_crate_tests("test result: FAILED. 11 passed; 1 failed"), None);
        assert_eq!(passed_browser_tests("ℹ pass 7"), Some(7));
        assert_eq!(passed_browser_tests("✔ page loads (81 ms)"), None);
    }
}
