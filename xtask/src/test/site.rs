//! Builds the site as it is published, and tests it in browsers.

use std::path::Path;

use super::results::{Results, require_tests};
use crate::problem::Outcome;
use crate::run::{command, run, run_reading, step};
use crate::skipped::Skipped;
use crate::{browsers, build, dist, engine, node, paths, size, trunk};

/// Returns whether there is a site to test.
pub(super) fn build(results: &mut Results) -> bool {
    if !results.record(compile()) {
        return false;
    }
    results.record(trunk::check(true));
    let is_packaged = results.record(engine::copy_into_site(true).and_then(|()| dist::package(None)));
    if is_packaged {
        results.record(size::size());
    }
    is_packaged
}

fn compile() -> Outcome {
    step("Compiling the published modules", "twenty minutes or more the first time", || {
        let engine = engine::start_build()?;
        // Without the progress lines of `build`, which would bury the output of the other steps.
        run(build::app_build(true).arg("--quiet")).and(engine.finish())
    })?;
    build::build(true).map(drop)
}

pub(super) fn test(chromium: &Path, results: &mut Results) {
    // The Rust tests have built it, and unlike the installed command, its simulation is optimized.
    let switchyard = paths::program(&paths::target().join("debug"), "switchyard");
    let outcome = step("Browser tests", "about ten minutes", || {
        let mut npm = command(node::NPM);
        npm.args(["run", "test:browser"]).env("CHROMIUM", chromium).env("SWITCHYARD", &switchyard);
        run_reading(npm.env("SITE", paths::site()).env("BROWSERS", browsers::chosen()), |line| {
            results.browser_tests += passed(line).unwrap_or(0);
            results.skipped.extend(Skipped::by_node(line));
        })?;
        require_tests(results.browser_tests)
    });
    results.record(outcome);
}

/// Reads `ℹ pass 12`, from the last lines of Node's reporter.
fn passed(line: &str) -> Option<u32> {
    let (_, count) = line.split_once("ℹ pass ")?;
    count.split_whitespace().next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_count_is_read_from_the_summary() {
        assert_eq!(passed("ℹ pass 7"), Some(7));
        assert_eq!(passed("✔ page loads (81 ms)"), None);
    }
}
