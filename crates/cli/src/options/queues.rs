//! Options for the queues of Kueue, Volcano and KAI.

use std::path::PathBuf;

use switchyard_experiment::quotas;
use switchyard_experiment::what_if::words::switch;
use switchyard_queues::Team;

const HEADING: &str = "Queues (Kueue, Volcano and KAI)";

#[derive(Clone, Debug, clap::Args)]
pub(crate) struct QueueArgs {
    /// Read queues from manifests, a kubectl dump or the scheduler's ConfigMap
    ///
    /// Repeat the option for more files. Each job goes to the queue named after its account. Queues that were written for one
    /// scheduler are read by the others as teams with the same GPU quotas. Without queues or teams, one queue holds the whole
    /// cluster.
    #[arg(long, value_name = "FILE", help_heading = HEADING)]
    pub(crate) queues: Vec<PathBuf>,

    /// Give an account its own queue with a GPU quota, as in research=64 or research=64+16
    ///
    /// The team can borrow up to BORROW idle GPUs, or any number if BORROW is omitted. Repeat the option or use commas for more
    /// teams. If --queues has a queue with this name, that queue is changed instead.
    #[arg(long = "team", value_name = "NAME=QUOTA[+BORROW]", value_delimiter = ',')]
    #[arg(help_heading = HEADING)]
    pub(crate) teams: Vec<Team>,

    /// Whether a team evicts borrowers to get its quota back [default: from --queues, otherwise on for KAI and off for the others]
    #[arg(long, value_name = "on|off", value_parser = switch, help_heading = HEADING)]
    pub(crate) reclaim: Option<bool>,

    /// The values of `--vary quota:TEAM=…` and `--vary borrow:TEAM=…`.
    #[arg(skip)]
    pub(crate) quotas: Vec<(String, u32)>,
    #[arg(skip)]
    pub(crate) borrowing: Vec<(String, Option<u32>)>,
}

impl QueueArgs {
    /// The options that a sweep can vary, besides the quota and borrowing limit of a team.
    pub(crate) const VARIED: [&str; 2] = ["queues", "reclaim"];

    pub(crate) fn can_vary(key: &str) -> bool {
        Self::VARIED.contains(&key) || key.starts_with("quota:") || key.starts_with("borrow:")
    }

    /// Whether the option of this name is given.
    pub(crate) fn has(&self, key: &str) -> bool {
        match key {
            "queues" => !self.queues.is_empty(),
            "reclaim" => self.reclaim.is_some(),
            _ => false,
        }
    }

    pub(crate) fn is_given(&self) -> bool {
        Self::VARIED.iter().any(|key| self.has(key))
            || !(self.teams.is_empty() && self.quotas.is_empty() && self.borrowing.is_empty())
    }

    /// Gives the option of this name another value.
    pub(crate) fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
        match key.split_once(':').unwrap_or((key, "")) {
            ("queues", _) => self.queues = vec![value.into()],
            ("reclaim", _) => self.reclaim = Some(switch(value)?),
            ("quota", team) => self.quotas.push((team.to_owned(), quotas::gpus(value)?)),
            ("borrow", team) => self.borrowing.push((team.to_owned(), quotas::borrowing(value)?)),
            _ => debug_assert!(false, "{key} is not about queues"),
        }
        Ok(())
    }
}
