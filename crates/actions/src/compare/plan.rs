//! What the visitor has chosen to compare, and how much may be chosen.

use serde::{Deserialize, Serialize};
use switchyard_engine::comparison::with_limits;
use switchyard_workload::LimitModel;

use super::Subject;
use crate::policy::{LimitChoice, policy_title};

/// Policies times limit models: as many as there are colours for curves.
pub const MOST_VARIANTS: usize = 8;
/// Seeds, or parts of a trace.
pub const MOST_WORKLOADS: u32 = 30;
/// Jobs of one workload times variants. Each variant's curves are kept, so this bounds the worker's memory.
pub const MOST_JOBS: usize = 1_000_000;

/// Each policy runs under each limit model; such a pair is a variant.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Plan {
    /// The others are compared with the first.
    pub policies: Vec<String>,
    /// As `--limits` spells them.
    pub limits: Vec<String>,
    /// How many seeds, or parts of a trace.
    pub workloads: u32,
    /// Whether a trace with recorded waits is calibrated, as with `--calibrate`.
    pub calibrate: bool,
}

impl Plan {
    /// One policy on all jobs, as `replay` runs it.
    pub fn single(policy: &str) -> Plan {
        Plan {
            policies: vec![policy.to_owned()],
            limits: vec![LimitModel::AsGiven.to_string()],
            workloads: 1,
            calibrate: false,
        }
    }

    /// From lists with commas: each name once, and no more of anything than the page takes.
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
        }
    }

    /// Without backfill against the run's own policy. Generated jobs are few, so they get a third policy and ten seeds.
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

    /// Of the variants, as `--policies` takes them.
    pub fn names(&self) -> Vec<String> {
        let name = |(policy, limits)| {
            if self.limits.len() > 1 { with_limits(policy, limits) } else { policy.to_owned() }
        };
        self.variants().into_iter().map(name).collect()
    }

    /// Of the variants, as the page calls them.
    pub fn titles(&self) -> Vec<String> {
        let title = |(policy, limits): (&str, LimitModel)| {
            let said = limits != LimitModel::AsGiven;
            match LimitChoice::ALL.iter().find(|choice| said && choice.model == limits.to_string()) {
                Some(choice) => format!("{} · limits {}", policy_title(policy), choice.title.to_lowercase()),
                None => policy_title(policy).to_owned(),
            }
        };
        self.variants().into_iter().map(title).collect()
    }

    /// How many replays it takes.
    pub const fn runs(&self) -> usize {
        self.policies.len() * self.limits.len() * self.workloads as usize
    }

    /// Refuses what is unknown or beyond the limits.
    pub fn check(&self, subject: &Subject) -> Result<(), String> {
        self.policies.iter().try_for_each(|name| subject.policy(name).map(drop))?;
        let is_offered = |name: &String| LimitChoice::ALL.iter().any(|choice| choice.model == name);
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
