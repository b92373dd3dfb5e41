//! The policies of an operating systems course: shortest remaining time first, round robin and priority.
//!
//! They are custom schedulers that come built in, so they preempt as a script does. A job is suspended at no cost, and no
//! job starts while one ahead of it is blocked.

use std::collections::BTreeSet;
use std::fmt;

use switchyard_model::{CollectTree, ColumnValue, JobId, SharedSort, SimDuration, duration};

use super::views::minutes;
use super::{ClusterView, CustomError, CustomScheduler, Hooks, JobView};
use crate::SettingError;

/// A textbook policy with its parameters. It is displayed as it is written in a command, such as `rr+quantum=2s`.
///
/// Ties go to the earlier arrival, and then to the lower ID. A tie never suspends a running job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Textbook {
    /// `srtf`: runs the jobs with the least time left until their time limits.
    ShortestRemaining,
    /// `rr`: jobs take turns. A job that arrives as a turn ends is queued first, and jobs whose turns end together keep
    /// their order.
    RoundRobin {
        /// The length of a turn.
        quantum: SimDuration,
    },
    /// `priority`: orders jobs by the input table's `priority` column, with empty cells last. Without that column, it
    /// uses the job's `priority` in the scenario.
    Priority {
        /// Whether the highest number goes first, instead of the lowest.
        highest_first: bool,
        /// Whether a job suspends those with a worse priority.
        preemptive: bool,
    },
}

impl Textbook {
    /// Round robin with its default quantum of 10 minutes.
    pub const ROUND_ROBIN: Textbook = Textbook::RoundRobin { quantum: SimDuration::from_secs(600) };
    pub(crate) const PRIORITY: Textbook = Textbook::Priority { highest_first: false, preemptive: false };

    /// Finds the `priority` column among `names`. Returns `None` if it is missing or this policy doesn't use it.
    pub fn column(self, names: &[String]) -> Option<&str> {
        let found = names.iter().find(|name| name.eq_ignore_ascii_case("priority"))?;
        matches!(self, Textbook::Priority { .. }).then_some(found)
    }

    pub(crate) const fn order_name(self) -> &'static str {
        match self {
            Textbook::ShortestRemaining => "shortest-remaining",
            Textbook::RoundRobin { .. } => "round-robin",
            Textbook::Priority { .. } => "priority",
        }
    }

    /// The same policy with another value for a parameter. `None` if it has no such parameter.
    pub(crate) fn with(mut self, key: &str, value: &str) -> Result<Option<Textbook>, SettingError> {
        let invalid = |key, expected| SettingError::Value { key, expected, found: value.to_owned() };
        match (&mut self, key) {
            (Textbook::RoundRobin { quantum }, "quantum") => {
                let parsed = duration::parse(value).ok().filter(|time| time.as_micros() >= 1_000);
                *quantum = parsed.ok_or_else(|| {
                    invalid("quantum", "a duration of at least 0.001s, such as 2s or 10min")
                })?;
            }
            (Textbook::Priority { highest_first, .. }, "first") => {
                *highest_first = match value {
                    "lowest" => false,
                    "highest" => true,
                    _ => return Err(invalid("first", "lowest or highest")),
                };
            }
            (Textbook::Priority { preemptive, .. }, "preemptive") => {
                *preemptive = match value {
                    "" | "1" | "yes" | "true" | "on" => true,
                    "0" | "no" | "false" | "off" => false,
                    _ => return Err(invalid("preemptive", "yes or no")),
                };
            }
            _ => return Ok(None),
        }
        Ok(Some(self))
    }

    /// Reads what [`Display`](fmt::Display) writes.
    pub(super) fn parse(text: &str) -> Option<Textbook> {
        let mut parts = text.split('+');
        let plain = crate::Policy::named(parts.next()?).ok()?.textbook()?;
        parts.try_fold(plain, |policy, part| {
            let (key, value) = part.split_once('=')?;
            policy.with(key, value).ok()?
        })
    }

    /// Starts jobs in queue order. If a job doesn't fit, suspends lower-priority jobs, lowest first, provided that this
    /// makes enough room.
    fn run_the_best(self, cluster: &mut ClusterView) -> Result<(), CustomError> {
        while let Some(head) = cluster.first_pending() {
            let (mut worse, mut victims) = (Vec::new(), Vec::new());
            if !cluster.fits(head.id) {
                let own = self.priority(&head)?;
                for job in cluster.running() {
                    worse.push((self.compound_priority(job)?, job.id));
                }
                worse.retain(|(priority, _)| priority[0] < own);
                worse.shared_sort_by(|a, b| a.0.partial_cmp(&b.0).unwrap_or(std::cmp::Ordering::Equal));
            }
            for (_, job) in worse {
                if cluster.fits(head.id) {
                    break;
                }
                cluster.suspend(job)?;
                victims.push(job);
            }
            let fits = cluster.fits(head.id);
            if fits {
                cluster.start(head.id)?;
            }
            // A victim whose nodes weren't needed after all keeps running.
            for &job in victims.iter().rev() {
                if cluster.fits(job) {
                    cluster.start(job)?;
                }
            }
            if !fits {
                break;
            }
        }
        Ok(())
    }
}

fn take_turns(cluster: &mut ClusterView, quantum_minutes: f64) -> Result<(), CustomError> {
    let running = cluster.running().iter();
    let over: BTreeSet<JobId> =
        running.clone().filter(|job| job.running_minutes >= quantum_minutes).map(|job| job.id).collect_tree();
    let present: Vec<JobId> =
        running.map(|job| job.id).chain(cluster.queue.iter().map(|(id, _)| *id)).collect();
    // Jobs keep their places, arrivals join at the back, and then come the jobs whose turns are over.
    let mut unplaced: BTreeSet<JobId> = present.iter().copied().collect_tree();
    let (suspended, mut turns): (Vec<JobId>, Vec<JobId>) = cluster
        .turns
        .iter()
        .chain(&present)
        .filter(|job| unplaced.remove(job))
        .partition(|job| over.contains(job));
    for job in suspended {
        cluster.suspend(job)?;
        turns.push(job);
    }
    for &job in &turns {
        if cluster.fits(job) {
            cluster.start(job)?;
        } else if cluster.pending.contains_key(&job) {
            break;
        }
    }
    let kept = cluster.turns.iter().filter(|job| !over.contains(job)).count();
    cluster.sent_to_back = turns.split_off(kept);
    let longest = cluster.running().iter().map(|job| job.running_minutes).reduce(f64::max);
    longest.map_or(Ok(()), |used| cluster.wake_in(quantum_minutes - used))
}

impl CustomScheduler for Textbook {
    fn hooks(&self) -> Hooks {
        let ordered = Hooks { priority_is_fixed: true, ..Hooks::PRIORITY };
        match *self {
            Textbook::ShortestRemaining => Hooks { schedule: true, ..ordered },
            Textbook::RoundRobin { .. } => Hooks::SCHEDULE,
            Textbook::Priority { preemptive, .. } => Hooks { schedule: preemptive, ..ordered },
        }
    }

    fn priority(&self, job: &JobView) -> Result<f64, CustomError> {
        let Textbook::Priority { highest_first, .. } = *self else { return Ok(-job.remaining_minutes) };
        let number = match self.column(job.columns.names()).and_then(|name| job.columns.get(name)) {
            None => f64::from(job.listed_priority),
            Some(ColumnValue::Empty) => return Ok(f64::MIN),
            // One nonnumeric cell makes the whole column text. Parse each cell, so that the error names the job with
            // the invalid value.
            Some(cell) => (cell.as_f64().or_else(|| cell.as_str()?.parse().ok()))
                .ok_or_else(|| CustomError::new("the priority column must contain numbers"))?,
        };
        Ok(if highest_first { number } else { -number })
    }

    fn compound_priority(&self, job: &JobView) -> Result<Vec<f64>, CustomError> {
        // The queue's own tiebreak would count a suspended job as a new arrival.
        Ok(vec![self.priority(job)?, -job.submit_minutes, -(job.id.0 as f64)])
    }

    fn schedule(&self, cluster: &mut ClusterView) -> Result<(), CustomError> {
        match *self {
            Textbook::RoundRobin { quantum } => take_turns(cluster, minutes(quantum)),
            _ => self.run_the_best(cluster),
        }
    }
}

impl fmt::Display for Textbook {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Textbook::ShortestRemaining => f.write_str("srtf"),
            Textbook::RoundRobin { quantum } => write!(f, "rr+quantum={}", duration::print(quantum)),
            Textbook::Priority { highest_first, preemptive } => {
                let first = if highest_first { "highest" } else { "lowest" };
                write!(f, "priority+first={first}{}", if preemptive { "+preemptive=yes" } else { "" })
            }
        }
    }
}
