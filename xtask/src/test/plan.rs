//! Decides which tier and which parts of the check a command line selects.

use std::str::FromStr;

use crate::problem::{Outcome, Problem};
use crate::{args, browsers};

/// How thorough a check is. Each tier includes the ones before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Tier {
    /// The README's command, which needs only rustup and a C compiler.
    Short,
    /// What every change has to pass.
    Gate,
    /// Tests what is published. It also runs every night.
    Release,
}

impl Tier {
    /// The next larger tier, and the option that selects it.
    const fn next(self) -> Option<(Self, &'static str)> {
        match self {
            Self::Short => Some((Self::Gate, "--gate")),
            Self::Gate => Some((Self::Release, "--release")),
            Self::Release => None,
        }
    }
}

/// A part of the check that can be run by name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(unreachable_pub, reason = "xflags makes the arguments public")]
pub enum Part {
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

impl FromStr for Part {
    type Err = String;

    fn from_str(name: &str) -> Result<Self, String> {
        let known = PARTS.into_iter().find(|&(known, _)| known == name).map(|(_, part)| part);
        known.ok_or_else(|| {
            format!("unknown part {name:?}; choose from {}", PARTS.map(|(name, _)| name).join(", "))
        })
    }
}

/// What each tier adds to the one before it.
const ADDITIONS: &[(Tier, Part, &str)] = &[
    (Tier::Gate, Part::Lint, "Clippy, and the JavaScript and Python lints"),
    (Tier::Gate, Part::Rust, "the unit tests, the command's tests and the remaining Rust tests"),
    (Tier::Gate, Part::Package, "packaging"),
    (Tier::Gate, Part::Python, "the Python tests"),
    (Tier::Gate, Part::Browser, "the size limits, and browser tests of each feature"),
    (Tier::Release, Part::Lint, "the warnings of `cargo doc`"),
    (Tier::Release, Part::Lint, "Clippy on the command without its default features"),
    (Tier::Release, Part::Rust, "ten times as many cases in the longest random searches"),
    (Tier::Release, Part::Rust, "the forecast's backtests on the Theta and Curie logs"),
    (Tier::Release, Part::Package, "installing the command with `cargo install`"),
    (Tier::Release, Part::Python, "building and installing the wheel with pip"),
    (Tier::Release, Part::Browser, "the fully optimized site and its size limits"),
    (Tier::Release, Part::Browser, "the remaining browser tests, including those in Firefox and WebKit"),
    (Tier::Release, Part::Browser, "every lab in every layout, Next.js, Vite and Hugo"),
    (Tier::Release, Part::Hosts, "the faults on real hosts"),
];

/// What one run of `cargo xtask test` does.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Plan {
    pub(super) tier: Tier,
    /// Whether to leave out what the short check has already run.
    pub(super) skip_short: bool,
    /// Empty unless the command line names some.
    named: Vec<Part>,
}

impl Plan {
    pub(crate) fn of(args::Test { parts: named, gate, release, skip_short }: args::Test) -> Outcome<Self> {
        let tier = if release {
            Tier::Release
        } else if gate || !named.is_empty() {
            Tier::Gate
        } else {
            Tier::Short
        };
        if skip_short && tier == Tier::Short {
            return Err(Problem::new("--skip-short requires --gate."));
        }
        // The release check runs the same tests with longer searches, so it can't skip any.
        Ok(Self { tier, skip_short: skip_short && tier == Tier::Gate, named })
    }

    #[cfg(test)]
    #[allow(clippy::unwrap_used)]
    pub(super) fn parse(line: &str) -> Self {
        let words = ["test"].into_iter().chain(line.split_whitespace()).map(Into::into).collect();
        let args::XtaskCmd::Test(options) = args::Xtask::from_vec(words).unwrap().subcommand else {
            unreachable!()
        };
        Plan::of(options).unwrap()
    }

    pub(super) fn is_release(&self) -> bool {
        self.tier == Tier::Release
    }

    /// Whether to run this part. The short check has no parts.
    pub(super) fn has(&self, part: Part) -> bool {
        if self.named.is_empty() {
            return self.tier != Tier::Short && (self.is_release() || part != Part::Hosts);
        }
        self.named.contains(&part)
    }

    /// The browsers to test in, separated by commas.
    pub(super) fn browsers(&self) -> String {
        if self.is_release() { browsers::chosen() } else { "chromium".to_owned() }
    }

    /// Describes what the next larger check would add.
    pub(super) fn left_out(&self) -> Option<String> {
        let (next, option) = self.tier.next()?;
        // Naming `hosts` runs all of it, in any tier.
        let applies = |part| self.named.is_empty() || (self.has(part) && part != Part::Hosts);
        let items: String = ADDITIONS
            .iter()
            .filter(|(tier, part, _)| *tier == next && applies(*part))
            .flat_map(|(.., what)| ["\n  - ", what])
            .collect();
        (!items.is_empty()).then(|| format!("Left out here, but run by `cargo xtask test {option}`:{items}"))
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
        for (line, tier, parts, leaves_out) in [
            ("", Tier::Short, "", true),
            ("--gate --skip-short", Tier::Gate, ordinary, true),
            ("--release", Tier::Release, every, false),
            ("--release --skip-short --gate", Tier::Release, every, false),
            ("browser lint", Tier::Gate, "lint browser", true),
            ("browser --gate", Tier::Gate, "browser", true),
            ("browser --release", Tier::Release, "browser", false),
            ("hosts", Tier::Gate, "hosts", false),
        ] {
            let plan = Plan::parse(line);
            let selected: Vec<_> =
                PARTS.iter().filter(|(_, part)| plan.has(*part)).map(|(name, _)| *name).collect();
            assert_eq!(selected.join(" "), parts, "{line}");
            assert_eq!((plan.tier, plan.left_out().is_some()), (tier, leaves_out), "{line}");
        }
    }
}
