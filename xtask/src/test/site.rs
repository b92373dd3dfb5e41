//! Builds and packages the site, and tests it in browsers.

use super::compile::switchyard;
use super::plan::{Plan, Tier};
use super::results::{Results, require_tests};
use crate::problem::Outcome;
use crate::run::{command, run, run_reading, step};
use crate::skipped::Skipped;
use crate::{browsers, build, dist, engine, node, paths, size};

/// Compiles all five WebAssembly modules, and assembles the page. This needs only Rust.
pub(super) fn compile(release: bool) -> Outcome {
    step("Compiling the WebAssembly modules", || {
        let engine = engine::start_build(release)?;
        // Without the progress lines of `build`, which would bury the output of the other steps.
        let app = || run(build::app_build(release)?.arg("--quiet"));
        // In a shared profile, the engine goes first, because it ends with the module that the app's build needs too.
        if release { app().and(engine.finish()) } else { engine.finish().and_then(|()| app()) }
    })?;
    build::build(release).map(drop)
}

/// Returns whether there is a site to test.
pub(super) fn package(release: bool, results: &mut Results) -> bool {
    let option = if release { None } else { Some("--quick") };
    let is_packaged =
        results.record(engine::copy_into_site(release, &paths::site()).and_then(|()| dist::package(option)));
    if is_packaged {
        results.record(size::size());
    }
    is_packaged
}

pub(super) fn test(plan: &Plan, results: &mut Results) {
    let outcome = step("Browser tests", || {
        let mut npm = command(node::NPM);
        npm.args(["run", "test:browser"])
            .env("CHROMIUM", browsers::chromium(plan.is_release())?)
            .env("GATE", if plan.tier == Tier::Gate { "1" } else { "0" })
            .env("SWITCHYARD", switchyard());
        run_reading(npm.env("SITE", paths::site()).env("BROWSERS", plan.browsers()), |line| {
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
