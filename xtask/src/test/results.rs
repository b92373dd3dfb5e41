//! Collects what passed, failed and was skipped during a check.

use crate::problem::{Outcome, Problem};
use crate::skipped::Skipped;

#[derive(Default)]
pub(super) struct Results {
    pub(super) rust_tests: u32,
    pub(super) browser_tests: u32,
    pub(super) skipped: Vec<Skipped>,
    failures: Vec<Problem>,
}

impl Results {
    /// Prints a failure and keeps it for the summary. Returns whether the step succeeded.
    pub(super) fn record(&mut self, outcome: Outcome) -> bool {
        let Err(problem) = outcome else { return true };
        eprintln!("\nerror: {problem}");
        self.failures.push(problem);
        false
    }

    pub(super) fn merge(&mut self, other: Self) {
        self.rust_tests += other.rust_tests;
        self.browser_tests += other.browser_tests;
        self.skipped.extend(other.skipped);
        self.failures.extend(other.failures);
    }

    /// The closing sentence, or an error that lists every failure.
    pub(super) fn verdict(&self) -> Outcome<String> {
        if !self.failures.is_empty() {
            let list: Vec<_> = self.failures.iter().map(ToString::to_string).collect();
            return Err(Problem::new(format!("The check failed:\n- {}", list.join("\n- "))));
        }
        let counts = [(self.rust_tests, "Rust"), (self.browser_tests, "browser")];
        let counts: Vec<_> = counts
            .iter()
            .filter(|(count, _)| *count > 0)
            .map(|(count, kind)| format!("{count} {kind} tests"))
            .collect();
        let tests =
            if counts.is_empty() { String::new() } else { format!(", with {}", counts.join(" and ")) };
        Ok(format!("The check passed{tests} ({} skipped).", self.skipped.len()))
    }
}

/// A run without tests must not look like success.
pub(super) fn require_tests(passed: u32) -> Outcome {
    if passed == 0 {
        return Err(Problem::new("No tests passed. See the output above."));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failures_from_every_thread_fail_the_check() {
        let (mut results, mut other) = (Results::default(), Results::default());
        assert!(results.record(Ok(())) && results.verdict().is_ok());
        assert!(!results.record(Err(Problem::new("first"))));
        other.record(Err(Problem::new("second")));
        results.merge(other);
        assert!(results.verdict().is_err_and(|problem| problem.to_string().ends_with("- first\n- second")));
    }
}
