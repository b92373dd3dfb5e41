//! The policies, time limit models and workloads that the user chose to compare, and the limits on that
//! choice.

use serde::{Deserialize, Serialize};
use switchyard_format::{count, grouped};
use switchyard_inputs::{Error, refuse};
use switchyard_workload::LimitModel;

use super::Subject;
use crate::comparison::with_limits;

/// The maximum number of policy and time limit combinations. Charts have this many colors.
pub const MOST_VARIANTS: usize = 8;
/// The maximum number of seeds or trace slices.
pub const MOST_WORKLOADS: u32 = 30;
/// The limit on jobs per workload times variants. Each variant's curves are kept, so this bounds the worker's
/// memory.
pub const MOST_JOBS: usize = 1_000_000;

/// What to compare. Each policy runs under each time limit model, and each such pair is a variant.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Plan {
    /// The policies, in the syntax of `--policies`. The first is the baseline.
    pub policies: Vec<String>,
    /// The time limit models, in the syntax of `--limits`.
    pub limits: Vec<String>,
    /// The number of seeds or trace slices.
    pub workloads: u32,
    /// Whether a trace with recorded waits is calibrated, as with `--calibrate`.
    pub calibrate: bool,
    /// Whether a workload mix is repeated with other seeds instead of being sliced.
    #[serde(default)]
    pub reseeds_mix: bool,
}

impl Plan {
    /// One policy on all jobs, as `replay` runs it.
    pub fn single(policy: &str) -> Plan {
        Plan {
            policies: vec![policy.to_owned()],
            limits: vec![LimitModel::AsGiven.to_string()],
            workloads: 1,
            calibrate: false,
            reseeds_mix: false,
        }
    }

    /// Builds a plan from comma-separated lists, dropping duplicates and anything beyond the page's limits.
    pub fn clamped(policies: &str, limits: &str, workloads: u64) -> Plan {
        let names = |list: &str, most: usize| {
            let mut names: Vec<String> = Vec::new();
            for name in list.split(',') {
                if names.len() < most && names.iter().all(|other| other != name) {
                    names.push(name.to_owned());
                }
            }
            names
        };
        let policies = names(policies, MOST_VARIANTS);
        let limits = names(limits, MOST_VARIANTS / policies.len().max(1));
        Plan {
            policies,
            limits,
            workloads: workloads.clamp(1, MOST_WORKLOADS.into()) as u32,
            calibrate: false,
            reseeds_mix: false,
        }
    }

    /// The default plan, which compares `fcfs` with the run's policy. Generated workloads are small, so they
    /// get a third policy and ten seeds.
    pub fn usual(subject: &Subject) -> Plan {
        let own = &*subject.source().scenario.policy;
        let mut plan = Plan { calibrate: subject.source().has_recorded_waits(), ..Plan::single("fcfs") };
        plan.policies.push(if own == "fcfs" { "easy-machine" } else { own }.to_owned());
        if subject.recipe().is_some() {
            plan.policies.extend((own != "conservative").then(|| "conservative".to_owned()));
            plan.workloads = 10;
        }
        plan
    }

    pub fn variants(&self) -> Vec<(&str, LimitModel)> {
        let models = || self.limits.iter().filter_map(|name| name.parse().ok());
        self.policies.iter().flat_map(|policy| models().map(|limits| (policy.as_str(), limits))).collect()
    }

    /// The names of the variants, in the syntax of `--policies`.
    pub fn names(&self) -> Vec<String> {
        let name = |(policy, limits)| {
            if self.limits.len() > 1 { with_limits(policy, limits) } else { policy.to_owned() }
        };
        self.variants().into_iter().map(name).collect()
    }

    /// The total number of replays.
    pub const fn runs(&self) -> usize {
        self.policies.len() * self.limits.len() * self.workloads as usize
    }

    /// The model that replaces a run's own time limits. On its own, `as-given` leaves those alone.
    pub fn overrides(&self, limits: LimitModel) -> Option<LimitModel> {
        (self.limits.len() > 1 || limits != LimitModel::AsGiven).then_some(limits)
    }

    pub(super) fn check_parts(&self, jobs: usize) -> Result<(), Error> {
        if (1..self.workloads as usize).contains(&jobs) {
            return refuse!(
                "{} can't be split into {} parts; choose fewer",
                count(jobs as u64, "job"),
                self.workloads
            );
        }
        Ok(())
    }

    /// Checks the number of jobs in each workload.
    pub(super) fn check_size(&self, jobs: usize) -> Result<(), Error> {
        let runs = self.variants().len();
        if jobs == 0 {
            return refuse!("this run has no jobs; choose another workload under Jobs");
        } else if jobs.saturating_mul(runs) > MOST_JOBS {
            let [each, most] = [jobs, MOST_JOBS].map(|jobs| grouped(jobs as u64));
            return refuse!(
                "{runs} runs of {each} jobs exceed the page's limit of {most} jobs; choose fewer policies, or \
                 use the command line"
            );
        }
        Ok(())
    }

    /// Rejects unknown names, and plans that exceed the page's limits.
    pub fn check(&self, subject: &Subject) -> Result<(), String> {
        self.policies
            .iter()
            .try_for_each(|name| subject.policy(name).map(drop).map_err(|error| error.to_string()))?;
        let is_offered = |name: &String| ["as-given", "exact", "padded:3"].contains(&name.as_str());
        if !self.limits.iter().all(is_offered) {
            return Err("The page supports the time limit models as-given, exact and padded:3.".to_owned());
        }
        if !(1..=MOST_WORKLOADS).contains(&self.workloads) {
            return Err(format!(
                "Choose 1 to {MOST_WORKLOADS} seeds or parts. The command line supports more."
            ));
        }
        if subject.source().is_snapshot() && (self.workloads > 1 || self.limits != ["as-given"]) {
            return Err(
                "A snapshot can only be compared as a whole, with its jobs' own time limits.".to_owned()
            );
        }
        match self.policies.len() * self.limits.len() {
            0 => Err("At least one must be selected. Select another one first.".to_owned()),
            1..=MOST_VARIANTS => Ok(()),
            _ => Err(format!(
                "You can compare at most {MOST_VARIANTS} combinations of policy and time limits. Deselect one first."
            )),
        }
    }
}

/// What a link says about the report in Metrics.
#[derive(Clone, Debug, PartialEq)]
pub struct Compared {
    pub plan: Plan,
    /// Whether to compare on the sample cluster's jobs instead of the scene's.
    pub on_yard: bool,
    pub has_results: bool,
}
