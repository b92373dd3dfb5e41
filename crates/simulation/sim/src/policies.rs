//! The policies that a run can choose from, and how the operator has set the scheduler.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{InputTable, SimDuration};
use switchyard_scheduler::{CustomError, Family, NamedPolicy, PlacementRule, Policy, Preempt, Script};
use thiserror::Error;

use crate::cluster_state::Op;

/// The operator's choice of policy and backfill.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Setting {
    /// The name of the policy that was chosen.
    pub policy: Arc<str>,
    /// Whether backfill is on. Choosing a policy resets this to that policy's own setting.
    pub backfill: bool,
}

/// What is wrong with a policy.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum PolicyProblem {
    /// No policy has this name.
    #[error("unknown policy \"{name}\"; choose one of {known}")]
    Unknown {
        /// The name that was given.
        name: Arc<str>,
        known: String,
    },
    /// Two policies have the same name.
    #[error("the policy name \"{name}\" is already taken; choose a unique name")]
    Taken { name: Arc<str> },
    /// The policy's parameters are inconsistent.
    #[error("policy \"{name}\": {problem}")]
    Parameters {
        name: Arc<str>,
        /// What is wrong with the parameters.
        problem: String,
    },
    /// The policy uses preemption, but the scenario has no partitions or QOS to say which jobs may preempt.
    #[error(
        "policy \"{name}\" uses preemption, which needs partitions or QOS, and this run has neither; use replay with a site, or remove preempt"
    )]
    Preempts { name: Arc<str> },
    /// A script doesn't compile.
    #[error("script, {0}")]
    Script(CustomError),
}

/// The policies that a run can choose from: the built-in ones and the scenario's own.
#[derive(Clone, Debug)]
pub struct Policies {
    own: Vec<Policy>,
    /// The policies of the scripts that were set during the run. The log refers to them by name, like any other policy.
    scripted: Vec<Policy>,
    first: Setting,
    /// The policy that the run begins with.
    start: Policy,
    /// The jobs' input rows, for the custom scheduler of the current policy.
    pub(crate) input_table: InputTable,
}

impl Policies {
    /// The built-in policies plus `own`. The run starts with the one named `first`.
    ///
    /// # Errors
    /// When no policy is named `first`, or a policy is invalid.
    pub fn new(own: &[Policy], first: &Arc<str>) -> Result<Policies, PolicyProblem> {
        let policies = Policies::at_site(own, first)?;
        match own.iter().find(|policy| policy.preempt.is_some()) {
            Some(policy) => Err(PolicyProblem::Preempts { name: Arc::clone(&policy.name) }),
            None => Ok(policies),
        }
    }

    /// Builds the policies for a run at a site, where they may preempt.
    pub(crate) fn at_site(own: &[Policy], first: &Arc<str>) -> Result<Policies, PolicyProblem> {
        let mut known: Vec<Policy> = Vec::new();
        for policy in own {
            let name = || Arc::clone(&policy.name);
            // Only these names are reserved. A scenario may predate a newer built-in policy, and then keeps its own of that name.
            if Family::WholeJobs.names().contains(&&*policy.name)
                || known.iter().any(|other| other.name == policy.name)
            {
                return Err(PolicyProblem::Taken { name: name() });
            }
            known.push(policy.clone());
        }
        for policy in own {
            usable(&known, &policy.name)?;
        }
        let start = usable(&known, first)?;
        let first = Setting { policy: Arc::clone(first), backfill: start.has_backfill() };
        Ok(Policies { own: known, scripted: Vec::new(), first, start, input_table: InputTable::NONE })
    }

    /// The names of the built-in policies, followed by the scenario's own.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        names(&self.own)
    }

    /// The policy with this name.
    ///
    /// # Errors
    /// When there is none, or it can't be used in this world.
    pub fn get(&self, name: &Arc<str>) -> Result<Policy, PolicyProblem> {
        self.scripted(name).map_or_else(|| usable(&self.own, name), Ok)
    }

    fn scripted(&self, name: &str) -> Option<Policy> {
        self.scripted.iter().find(|policy| &*policy.name == name).cloned()
    }

    /// The policy that [`Command::SetScript`](crate::Command::SetScript) switches to: FCFS or EASY backfill with the script.
    /// Without a `node_score`, it places jobs as the run's first policy does.
    ///
    /// # Errors
    /// When the script doesn't compile.
    pub fn for_script(&self, text: &str, backfill: bool) -> Result<Policy, PolicyProblem> {
        let script = Script::compile(text).map_err(PolicyProblem::Script)?;
        let base = usable(&[], &if backfill { "easy-machine" } else { "fcfs" }.into())?;
        let placement = Some(self.start.placement).filter(|rule| *rule != PlacementRule::Custom);
        Ok(Policy { placement: placement.unwrap_or_default(), ..base }.with_script(script))
    }

    pub(crate) fn add_scripted(&mut self, policy: Policy) {
        if self.scripted(&policy.name).is_none() {
            self.scripted.push(policy);
        }
    }

    /// How the scheduler is set when the run begins.
    pub const fn first(&self) -> &Setting {
        &self.first
    }

    /// The effective policy for `setting`: the chosen policy, with backfill turned on or off if necessary.
    pub fn in_force(&self, setting: &Setting) -> Policy {
        // The policy always exists, because scenarios and commands are validated.
        let chosen = self.scripted(&setting.policy).or_else(|| find(&self.own, &setting.policy));
        let chosen = chosen.unwrap_or_else(|| self.start.clone()).with_input_table(self.input_table.clone());
        if setting.backfill { chosen.backfill_on() } else { chosen.backfill_off() }
    }

    /// The scheduler setting after `op` is applied. Unrelated operations leave it unchanged.
    pub(crate) fn after(&self, setting: &Setting, op: &Op) -> Result<Setting, PolicyProblem> {
        Ok(match op {
            Op::Submit(_)
            | Op::Order { .. }
            | Op::Drain { .. }
            | Op::Unsaved(_)
            | Op::SetLimits(_)
            | Op::CreateReservation(_)
            | Op::DeleteReservation(_)
            | Op::SetQueues(_)
            | Op::SetReclaim(_) => setting.clone(),
            Op::SetBackfill(on) => Setting { policy: Arc::clone(&setting.policy), backfill: *on },
            Op::SetPolicy(name) => {
                Setting { policy: Arc::clone(name), backfill: self.get(name)?.has_backfill() }
            }
        })
    }
}

/// What becomes of a policy's victims. Kubernetes recreates an evicted job's pods without a delay.
pub(crate) fn preemption_rules(policy: &Policy) -> Preempt {
    let rules = policy.preempt.clone().unwrap_or_default();
    match policy.discipline.queue_kind() {
        Some(_) => Preempt { requeue_delay: SimDuration::ZERO, ..rules },
        None => rules,
    }
}

fn names(own: &[Policy]) -> impl Iterator<Item = &str> {
    let published = NamedPolicy::listed().filter(|name| own.iter().all(|policy| &*policy.name != *name));
    published.map(|name| -> &str { name }).chain(own.iter().map(|policy| &*policy.name))
}

fn find(own: &[Policy], name: &str) -> Option<Policy> {
    let own = own.iter().find(|policy| &*policy.name == name).cloned();
    let policy = own.or_else(|| Policy::named(name).ok())?;
    Some(Policy { discipline: policy.discipline.with_whole_jobs(), ..policy }.following_hooks())
}

fn usable(own: &[Policy], name: &Arc<str>) -> Result<Policy, PolicyProblem> {
    let Some(policy) = find(own, name) else {
        let known = names(own).collect::<Vec<_>>().join(", ");
        return Err(PolicyProblem::Unknown { name: Arc::clone(name), known });
    };
    if policy.discipline.is_per_pod() {
        let problem =
            "it is a baseline that only replay, compare and sweep can run; use kube-scheduler instead";
        return Err(PolicyProblem::Parameters { name: Arc::clone(name), problem: problem.to_owned() });
    }
    let parameters = policy.check();
    parameters
        .map_err(|error| PolicyProblem::Parameters { name: Arc::clone(name), problem: error.to_string() })?;
    Ok(policy)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use switchyard_scheduler::Order;

    fn own(name: &str) -> Policy {
        Policy { name: name.into(), order: Order::Wfp3, ..Policy::named("easy").unwrap() }
    }

    fn set(policy: &str, backfill: bool) -> Setting {
        Setting { policy: policy.into(), backfill }
    }

    #[test]
    fn backfill_can_be_turned_off_and_on_again() {
        let policies = Policies::new(&[own("mine")], &"mine".into()).unwrap();
        let in_force = |policy, backfill| policies.in_force(&set(policy, backfill)).name;
        assert_eq!((&*in_force("easy", true), &*in_force("easy", false)), ("easy", "fcfs"));
        assert_eq!((&*in_force("fcfs", false), &*in_force("fcfs", true)), ("fcfs", "easy-machine"));
        assert_eq!((&*in_force("mine", true), &*in_force("mine", false)), ("mine", "mine-off"));
        assert_eq!(policies.names().last(), Some("mine"));
    }

    #[test]
    fn choosing_a_policy_resets_the_backfill_setting() {
        let policies = Policies::new(&[], &"easy".into()).unwrap();
        let after = |setting, op| policies.after(&setting, &op).unwrap();
        let off = after(policies.first().clone(), Op::SetBackfill(false));
        assert_eq!(off, set("easy", false));
        assert_eq!(after(off.clone(), Op::SetPolicy("easy-machine".into())), set("easy-machine", true));
        assert_eq!(after(off, Op::SetPolicy("fcfs".into())), set("fcfs", false));
    }

    #[test]
    fn invalid_policies_are_rejected_with_a_message() {
        let said = |own: &[Policy], first: &str| Policies::new(own, &first.into()).unwrap_err().to_string();
        let known = Policy::all_names().collect::<Vec<_>>().join(", ");
        assert_eq!(
            said(&[own("mine")], "yours"),
            format!("unknown policy \"yours\"; choose one of {known}, kube-scheduler, mine")
        );
        let taken = "the policy name \"easy\" is already taken; choose a unique name";
        assert_eq!(said(&[own("easy")], "easy"), taken);
        assert!(said(&[], "first-fit-fifo").ends_with("use kube-scheduler instead"));
        assert!(Policies::new(&[own("multifactor-easy"), own("K0")], &"K0".into()).is_ok());
        let mut dear = Policy { name: "dear".into(), ..Policy::named("seed-lab-off").unwrap() };
        if let Order::Multifactor(rules) = &mut dear.order {
            rules.half_life = SimDuration::ZERO;
        }
        assert!(said(&[dear], "easy").starts_with("policy \"dear\": usage never decays"));
        let pushy = Policy { preempt: Some(Preempt::default()), ..own("pushy") };
        assert!(said(&[pushy], "easy").starts_with("policy \"pushy\" uses preemption"));
    }
}
