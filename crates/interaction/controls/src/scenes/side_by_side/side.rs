//! What one side runs, and how intents and links spell that.

use std::fmt;
use std::str::FromStr;

use switchyard_runs::question::{Change, Question};
use switchyard_runs::run_source::RunSource;
use switchyard_settings::{PolicySpec, RunSpec, table};

/// Stands for the run's own policy.
const CURRENT: &str = "current";
const WITH: &str = " with ";

/// As text, this is `kueue`, `current+backfill=off` or `current with nodes=+8`.
#[derive(Clone, Debug, PartialEq)]
pub struct Side {
    pub policy: PolicySpec,
    /// A change to the cluster as What if makes it, or the visitor's script.
    pub change: Option<Change>,
}

impl Side {
    /// The policy that stands for Slurm, unless the run has a Slurm policy of its own.
    pub const SLURM: &str = "multifactor-slurm";

    pub fn named(policy: &str) -> Side {
        Side { policy: PolicySpec::named(policy), change: None }
    }

    /// The run as it is.
    pub fn current() -> Side {
        Side::named(CURRENT)
    }

    /// Runs a script on top of FCFS or EASY backfill, as Write a scheduler does.
    pub(super) fn scripted(script: &str, has_backfill: bool) -> Result<Side, String> {
        format!("{}{WITH}script={script}", if has_backfill { "easy-machine" } else { "fcfs" }).parse()
    }

    /// The same side with another value for one of its policy's modifiers.
    #[must_use]
    pub fn with(&self, key: &str, value: &str) -> Side {
        let mut side = self.without(key);
        side.policy.modifiers.push((key.to_owned(), value.to_owned()));
        side
    }

    pub(super) fn without(&self, key: &str) -> Side {
        let mut side = self.clone();
        side.policy.modifiers.retain(|(other, _)| other != key);
        side
    }

    /// Its policy, under the name that this run knows it by.
    pub fn policy_in(&self, source: &RunSource) -> PolicySpec {
        let mut policy = self.policy.clone();
        if policy.base == CURRENT {
            policy.base = source.scenario.policy.to_string();
        }
        policy
    }

    pub fn has_script(&self) -> bool {
        matches!(&self.change, Some(Change::Setting(spec)) if spec.script.is_some())
    }

    /// Links write `current,backfill:off` where they can, because plus and equals signs would need escaping.
    pub(super) fn policy_for_link(&self) -> String {
        let text = self.policy.to_string();
        if text.contains(',') { text } else { text.replace('+', ",").replace('=', ":") }
    }

    pub(super) fn change_for_link(&self) -> Option<String> {
        self.change.clone().map(|change| Question::Change(change).for_link())
    }

    pub(super) fn from_link(text: &str) -> Result<Side, String> {
        let text = if text.contains('=') {
            // A plus sign that was typed into a link arrives as a space.
            text.trim().replace(' ', "+")
        } else {
            text.split(',').map(|part| part.replacen(':', "=", 1)).collect::<Vec<_>>().join("+")
        };
        Ok(Side { policy: PolicySpec::with_any_name(&text)?, change: None })
    }
}

pub(crate) fn read_change(text: &str) -> Result<Change, String> {
    // A script is taken whole, even if part of it looks like a second change.
    if let Some(("script", script)) = text.split_once(['=', ':']) {
        let mut spec = RunSpec::default();
        spec.set(&table::SCRIPT, script)?;
        return Ok(Change::Setting(Box::new(spec)));
    }
    match text.parse()? {
        Question::Change(change) => Ok(change),
        _ => Err(format!("{text} is a search; a side needs a change, such as nodes=24")),
    }
}

impl FromStr for Side {
    type Err = String;

    fn from_str(text: &str) -> Result<Side, String> {
        let (policy, change) = text.split_once(WITH).unzip();
        Ok(Side {
            policy: PolicySpec::with_any_name(policy.unwrap_or(text))?,
            change: change.map(read_change).transpose()?,
        })
    }
}

impl fmt::Display for Side {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.policy.fmt(f)?;
        self.change.iter().try_for_each(|change| write!(f, "{WITH}{change}"))
    }
}
