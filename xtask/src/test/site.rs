//! Builds and packages the site, and tests it in browsers.

use super::compile::switchyard;
use super::plan::{Plan, Tier};
use super::results::{Results, require_tests};
use crate::run::{command, run_reading, step};
use crate::skipped::Skipped;
use crate::{browsers, dist, node, paths, size, trunk};

/// Returns whether there is a site to test.
pub(super) fn build(release: bool, results: &mut Results) -> bool {
    let option = if release { None } else { Some("--quick") };
    let is_packaged =
        results.record(trunk::build(release, &paths::site()).and_then(|()| dist::package(option)));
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
