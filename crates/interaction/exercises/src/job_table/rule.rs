//! The policies that a table can run under.

use switchyard_model::duration;
use switchyard_scheduler::Policy;

use super::JobTable;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    Fcfs,
    Backfill,
    ShortestFirst,
    ShortestRemaining,
    RoundRobin,
    Priority,
}

impl Rule {
    pub const ALL: [Rule; 6] = [
        Self::Fcfs,
        Self::Backfill,
        Self::ShortestFirst,
        Self::ShortestRemaining,
        Self::RoundRobin,
        Self::Priority,
    ];

    /// The policy's name in links and commands.
    pub const fn name(self) -> &'static str {
        ["fcfs", "easy", "sjf", "srtf", "rr", "priority"][self as usize]
    }

    pub const fn title(self) -> &'static str {
        ["FCFS", "Backfill", "Shortest first", "Shortest remaining", "Round robin", "Priority"][self as usize]
    }

    /// The policy's abbreviation in textbooks.
    pub const fn abbreviation(self) -> &'static str {
        ["FCFS", "Backfill", "SJF", "SRTF", "RR", "Priority"][self as usize]
    }
}

impl JobTable {
    pub(super) fn policy(&self) -> Option<Policy> {
        let is_conservative = self.rule == Rule::Backfill && self.conservative;
        let mut policy =
            Policy::named(if is_conservative { "conservative" } else { self.rule.name() }).ok()?;
        if self.rule == Rule::RoundRobin {
            policy.set("quantum", &duration::print(self.quantum.duration())).ok()?;
        } else if self.rule == Rule::Priority {
            policy.set("first", self.first()).ok()?;
            policy.set("preemptive", if self.preemptive { "yes" } else { "no" }).ok()?;
        }
        Some(policy)
    }

    /// How the policy decides, and how it breaks ties.
    pub fn explanation(&self) -> String {
        const TIES: &str = "Ties go by arrival, then by row.";
        const PREEMPTIVE_TIES: &str = "Ties go to a running job, then by arrival, then by row.";
        match self.rule {
            Rule::Fcfs => "Jobs start in order of arrival, and none may pass another. Ties go by row.".to_owned(),
            Rule::Backfill if self.conservative => {
                "Jobs queue by arrival, then by row. One may skip ahead if it can't delay any other job's reservation.".to_owned()
            }
            Rule::Backfill => {
                "Jobs queue by arrival, then by row. One may skip ahead if it can't delay the first in the queue."
                    .to_owned()
            }
            Rule::ShortestFirst => format!("The shortest pending job goes next, and runs to its end. {TIES}"),
            Rule::ShortestRemaining => {
                format!("The job with the least time left preempts the others. {PREEMPTIVE_TIES}")
            }
            Rule::RoundRobin => format!(
                "Jobs take {}-minute turns. Arrivals queue by row, ahead of a job whose turn ends at the same time.",
                self.quantum
            ),
            Rule::Priority if self.preemptive => {
                format!("The {} priority number preempts the others. {PREEMPTIVE_TIES}", self.first())
            }
            Rule::Priority => {
                format!("The {} priority number goes next, and runs to its end. {TIES}", self.first())
            }
        }
    }

    /// Which priority number goes first.
    pub const fn first(&self) -> &'static str {
        if self.highest_first { "highest" } else { "lowest" }
    }
}
