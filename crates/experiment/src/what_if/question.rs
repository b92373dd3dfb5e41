//! The questions that can be asked, and their spelling in links and on the command line.

use std::fmt;
use std::str::FromStr;

use switchyard_fabric::Hardware;
use switchyard_model::SimDuration;
use switchyard_scheduler::Policy;

use super::resize::MOST_NODES;
use super::words::{self, compact};
use crate::quotas;

/// The one thing that differs from the baseline.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    Nodes(u32),
    /// Negative for fewer.
    MoreNodes(i32),
    /// The same number of GPUs of this preset.
    Hardware(Hardware),
    Policy(Box<Policy>),
    Backfill(bool),
    /// `None` turns checkpoints off.
    Checkpoint(Option<SimDuration>),
    /// Per 1,000 node-days.
    FailureRate(f64),
    Spares(u32),
    Reclaim(bool),
    /// A team and the GPUs that it owns.
    Quota(String, u32),
    /// A team and how many GPUs it may borrow. `None` is unlimited.
    Borrow(String, Option<u32>),
}

#[derive(Clone, Debug, PartialEq)]
pub enum Question {
    Change(Change),
    /// The fewest nodes that keep the 95th percentile wait under this time.
    FewestNodes(SimDuration),
    BestCheckpoint,
}

impl FromStr for Question {
    type Err = String;

    /// Reads `KEY=VALUE`. Links use a colon instead, and `more-nodes:8` since they can't hold a plus sign.
    fn from_str(text: &str) -> Result<Self, String> {
        let (key, value) = text.split_once(['=', ':']).unwrap_or((text, ""));
        let (key, value) = (key.trim().to_ascii_lowercase().replace('_', "-"), value.trim());
        let nodes = |text| words::whole(text, 1, MOST_NODES);
        Ok(Question::Change(match (key.as_str(), value.split_at_checked(1)) {
            ("nodes", Some(("+", count))) => Change::MoreNodes(nodes(count)? as i32),
            ("nodes", Some(("-", count))) => Change::MoreNodes(-(nodes(count)? as i32)),
            ("more-nodes", _) => Change::MoreNodes(nodes(value)? as i32),
            ("nodes", _) => Change::Nodes(nodes(value)?),
            ("hardware", _) => Change::Hardware(
                Hardware::preset(&value.to_ascii_lowercase())
                    .ok_or_else(|| format!("choose one of {}", Hardware::PRESETS.join(", ")))?,
            ),
            ("policy", _) => {
                Change::Policy(Box::new(Policy::named(value).map_err(|error| error.to_string())?))
            }
            ("backfill", _) => Change::Backfill(words::switch(value)?),
            ("reclaim", _) => Change::Reclaim(words::switch(value)?),
            ("quota" | "borrow", _) => {
                let expected = || format!("expected {key}:TEAM=GPUS, such as {key}:research=32");
                let (team, gpus) = value.rsplit_once(['=', ':']).ok_or_else(expected)?;
                match key.as_str() {
                    "quota" => Change::Quota(team.trim().to_owned(), quotas::gpus(gpus)?),
                    _ => Change::Borrow(team.trim().to_owned(), quotas::borrowing(gpus)?),
                }
            }
            ("checkpoint", _) if value.eq_ignore_ascii_case("best") => return Ok(Question::BestCheckpoint),
            ("checkpoint", _) => Change::Checkpoint(words::interval(value)?),
            ("failure-rate", _) => Change::FailureRate(words::failure_rate(value)?),
            ("spares", _) => Change::Spares(words::whole(value, 0, MOST_NODES)?),
            ("p95-wait", _) => return Ok(Question::FewestNodes(words::duration(value)?)),
            _ => {
                return Err(
                    "expected KEY=VALUE, where KEY is nodes, hardware, policy, backfill, checkpoint, \
                            failure-rate, spares, p95-wait, reclaim, quota:TEAM or borrow:TEAM"
                        .to_owned(),
                );
            }
        }))
    }
}

impl fmt::Display for Question {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Question::FewestNodes(wait) => write!(f, "p95-wait={}", compact(*wait)),
            Question::BestCheckpoint => f.write_str("checkpoint=best"),
            Question::Change(Change::Nodes(nodes)) => write!(f, "nodes={nodes}"),
            Question::Change(Change::MoreNodes(more)) => write!(f, "nodes={more:+}"),
            Question::Change(Change::Hardware(hardware)) => write!(f, "hardware={}", hardware.name),
            Question::Change(Change::Policy(policy)) => write!(f, "policy={}", policy.name),
            Question::Change(Change::Backfill(on)) => {
                write!(f, "backfill={}", if *on { "on" } else { "off" })
            }
            Question::Change(Change::Checkpoint(None)) => f.write_str("checkpoint=off"),
            Question::Change(Change::Checkpoint(Some(interval))) => {
                write!(f, "checkpoint={}", compact(*interval))
            }
            Question::Change(Change::FailureRate(rate)) => write!(f, "failure-rate={rate}"),
            Question::Change(Change::Spares(spares)) => write!(f, "spares={spares}"),
            Question::Change(Change::Reclaim(on)) => write!(f, "reclaim={}", if *on { "on" } else { "off" }),
            Question::Change(Change::Quota(team, gpus)) => write!(f, "quota:{team}={gpus}"),
            Question::Change(Change::Borrow(team, Some(gpus))) => write!(f, "borrow:{team}={gpus}"),
            Question::Change(Change::Borrow(team, None)) => write!(f, "borrow:{team}=any"),
        }
    }
}

impl Question {
    /// Its spelling in a link.
    pub fn for_link(&self) -> String {
        self.to_string().replace("nodes=+", "more-nodes=").replace('=', ":")
    }
}
