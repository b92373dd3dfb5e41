//! Finds the settings that have no effect on a run, so that front ends can report them.

use std::fmt;

use serde::Serialize;
use switchyard_scheduler::{Conditions, Policy};

use super::{RunSpec, Setting};

/// Where the jobs of a run come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JobOrigin {
    /// A trace or a scenario.
    File,
    /// A recipe with its own seed, as in `--generate`.
    Recipe,
    Mix,
}

/// The facts about one run that decide whether a setting matters to it.
#[derive(Clone, Copy, Debug)]
pub struct Usage<'a> {
    pub spec: &'a RunSpec,
    pub policy: &'a Policy,
    pub conditions: &'a Conditions,
    pub jobs: JobOrigin,
    /// Whether the cluster has GPUs.
    pub has_gpus: bool,
}

impl<'a> Usage<'a> {
    pub const fn new(
        spec: &'a RunSpec,
        policy: &'a Policy,
        conditions: &'a Conditions,
        jobs: JobOrigin,
        has_gpus: bool,
    ) -> Self {
        Usage { spec, policy, conditions, jobs, has_gpus }
    }

    pub(super) fn has_failures(&self) -> bool {
        self.conditions.reliability.has_failures()
    }

    pub(super) fn has_queues(&self) -> bool {
        self.policy.discipline.queue_kind().is_some()
    }
}

/// A setting or an input that has no effect.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Unused {
    pub setting: String,
    /// A clause that can follow "because".
    pub reason: String,
}

impl Unused {
    pub fn new(setting: &str, reason: &str) -> Unused {
        Unused { setting: setting.to_owned(), reason: reason.to_owned() }
    }

    /// The settings that have no effect on any of the runs that set them.
    pub fn find(runs: &[Usage<'_>]) -> Vec<Unused> {
        let unused = |setting: &Setting| {
            let reasons = runs.iter().filter(|run| run.spec.has(setting)).map(|run| (setting.ignored)(run));
            let reasons: Vec<&str> = reasons.collect::<Option<_>>()?;
            Some(Unused::new(setting.key, reasons.first()?))
        };
        Setting::all().filter_map(unused).collect()
    }
}

impl fmt::Display for Unused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = if Setting::named(&self.setting).is_some() { "setting" } else { "column" };
        write!(f, "The {} {kind} has no effect, because {}.", self.setting, self.reason)
    }
}
