//! Decides which parts of the check a command line selects.

use super::Scope;
use crate::problem::{Outcome, Problem};

/// A part of the check that can be run by name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    Lint,
    Rust,
    Package,
    Python,
    Browser,
    Hosts,
}

const PARTS: [(&str, Part); 6] = [
    ("lint", Part::Lint),
    ("rust", Part::Rust),
    ("package", Part::Package),
    ("python", Part::Python),
    ("browser", Part::Browser),
    ("hosts", Part::Hosts),
];

impl Part {
    fn parse(name: &str) -> Outcome<Self> {
        PARTS.into_iter().find(|&(known, _)| known == name).map(|(_, part)| part).ok_or_else(|| {
            let valid = PARTS.map(|(name, _)| name).join(", ");
            Problem::new(format!(
                "Unexpected argument {name:?} for `cargo xtask test`. Valid parts: {valid}."
            ))
        })
    }

    /// What only the release check does in this part.
    const fn release_only(self) -> Option<&'static str> {
        match self {
            Self::Lint => Some("Clippy on the command without its default features"),
            Self::Package => Some("installing the command with `cargo install`"),
            Self::Python => Some("building and installing the wheel with pip"),
            Self::Browser => Some(
                "the fully optimized site and its size limits, every lab in every layout, Trunk, Next.js, Vite and Hugo",
            ),
            Self::Rust => Some("the forecast's backtests on the Theta and Curie logs"),
            Self::Hosts => None,
        }
    }
}

const LEFT_OUT_OF_SHORT: &str = "\
This was the short check, which tests the simulation and the engine. It left out:
  - most cases of the longest random searches, unless you set SWITCHYARD_TEST_SCALE
  - the tests of the command, the page, the labs and the libraries
  - the compatibility tests and the examples in the documentation
  - Clippy, and the JavaScript and Python lints
  - packaging and the browser tests
Run `cargo xtask test --all` to include them.";

/// What one run of `cargo xtask test` does.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Plan {
    pub(super) scope: Scope,
    pub(super) release: bool,
    /// Empty unless the command line names some.
    named: Vec<Part>,
}

impl Plan {
    /// Reads the arguments after `cargo xtask test`.
    pub(crate) fn parse(arguments: impl Iterator<Item = String>) -> Outcome<Self> {
        let (mut all, mut release, mut skip_short) = (false, false, false);
        let mut named = Vec::new();
        for argument in arguments {
            match argument.as_str() {
                "--all" => all = true,
                "--release" => release = true,
                "--skip-short" => skip_short = true,
                name => named.push(Part::parse(name)?),
            }
        }
        if all && !named.is_empty() {
            return Err(Problem::new("--all can't be combined with the name of a part."));
        }
        let scope = match (all, skip_short) {
            (true, true) => Scope::Rest,
            (false, true) => return Err(Problem::new("--skip-short requires --all.")),
            (false, false) if !release && named.is_empty() => Scope::Short,
            (_, false) => Scope::All,
        };
        Ok(Self { scope, release, named })
    }

    /// Whether to run this part. The short check has no parts.
    pub(super) fn has(&self, part: Part) -> bool {
        if self.named.is_empty() {
            return self.scope != Scope::Short && (self.release || part != Part::Hosts);
        }
        self.named.contains(&part)
    }

    /// Describes what the next larger check would add.
    pub(super) fn left_out(&self) -> Option<String> {
        if self.scope == Scope::Short {
            return Some(LEFT_OUT_OF_SHORT.to_owned());
        }
        let parts = PARTS.into_iter().map(|(_, part)| part).filter(|&part| self.has(part));
        let hosts = self.named.is_empty().then_some("the faults on real hosts");
        let items: Vec<_> = parts.filter_map(Part::release_only).chain(hosts).collect();
        (!self.release && !items.is_empty())
            .then(|| format!("Left out without --release:\n  - {}", items.join("\n  - ")))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn arguments_select_parts() {
        let (ordinary, every) =
            ("lint rust package python browser", "lint rust package python browser hosts");
        for (line, scope, parts, leaves_out) in [
            ("", Scope::Short, "", true),
            ("--all", Scope::All, ordinary, true),
            ("--skip-short --all", Scope::Rest, ordinary, true),
            ("--release", Scope::All, every, false),
            ("--all --skip-short --release", Scope::Rest, every, false),
            ("browser lint", Scope::All, "lint browser", true),
            ("browser --release", Scope::All, "browser", false),
            ("hosts", Scope::All, "hosts", false),
        ] {
            let plan = Plan::parse(line.split_whitespace().map(str::to_owned)).unwrap();
            let selected: Vec<_> =
                PARTS.iter().filter(|(_, part)| plan.has(*part)).map(|(name, _)| *name).collect();
            assert_eq!(selected.join(" "), parts, "{line}");
            assert_eq!((plan.scope, plan.left_out().is_some()), (scope, leaves_out), "{line}");
        }
    }
}
