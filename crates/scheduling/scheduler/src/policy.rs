//! A scheduling policy as data: an order, a queue discipline and a placement, with a name.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::SimDuration;
use thiserror::Error;

use crate::{
    Charge, Discipline, Family, NamedPolicy, Order, PlacementRule, PlanOn, Preempt, PreemptBy, SlurmParams,
};

/// A scheduling policy: a queue order, a discipline, a placement rule and optional preemption.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "policy"))]
#[serde(deny_unknown_fields)]
pub struct Policy {
    /// The policy's name.
    pub name: Arc<str>,
    /// The order of the queue.
    #[serde(deserialize_with = "crate::old_spellings::order")]
    pub order: Order,
    /// The queue discipline, which decides whether and how jobs are backfilled.
    #[serde(deserialize_with = "crate::old_spellings::discipline")]
    pub discipline: Discipline,
    /// The rule that chooses a job's nodes and GPUs.
    #[serde(default)]
    pub placement: PlacementRule,
    /// The preemption rules. `None` disables preemption.
    #[serde(default)]
    #[cfg_attr(
        feature = "schemars",
        schemars(
            description = "The preemption rules, for a run that has a site. Durations are in microseconds."
        )
    )]
    pub preempt: Option<Preempt>,
}

/// No policy has this name.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("unknown policy \"{name}\"; choose one of {}", NamedPolicy::all().map(|entry| entry.name).collect::<Vec<_>>().join(", "))]
pub struct UnknownPolicy {
    /// The name that was given.
    pub name: String,
}

impl Policy {
    /// The names of the policies that a [`Scheduler`](crate::Scheduler) can run, apart from the textbook ones.
    pub fn all_names() -> impl Iterator<Item = &'static str> + Clone {
        [Family::WholeJobs, Family::Gangs, Family::Topology, Family::Queues]
            .into_iter()
            .flat_map(Family::names)
    }

    /// The [named policy](NamedPolicy) with this name or alias. It keeps the name that was given.
    ///
    /// # Errors
    /// When no policy has this name.
    pub fn named(name: &str) -> Result<Policy, UnknownPolicy> {
        let entry = NamedPolicy::find(name).ok_or_else(|| UnknownPolicy { name: name.to_owned() })?;
        Ok(Policy { name: name.into(), ..entry.policy() })
    }

    /// The effective placement rule. If Slurm [plans](PlanOn::WillRun) and no other placement was chosen, jobs go to
    /// the nodes that Slurm would pick.
    pub(crate) const fn rule(&self) -> PlacementRule {
        match (self.placement, self.discipline) {
            (PlacementRule::FirstFit, Discipline::Slurm(params))
                if matches!(params.plan_on, PlanOn::WillRun) =>
            {
                PlacementRule::Consecutive
            }
            (placement, _) => placement,
        }
    }

    /// Whether the two policies differ in nothing but their names.
    pub fn decides_like(&self, other: &Policy) -> bool {
        let Policy { name: _, order, discipline, placement, preempt } = self;
        (order, discipline, placement, preempt)
            == (&other.order, &other.discipline, &other.placement, &other.preempt)
    }

    /// Whether a job can start before one that is ahead of it in the queue.
    pub const fn has_backfill(&self) -> bool {
        self.discipline.guarantees().backfills
    }

    /// The same policy without backfill. If the result equals a named policy, it takes that name. Kubernetes policies
    /// and a custom `schedule` have no such setting, and are returned unchanged.
    #[must_use]
    pub fn backfill_off(&self) -> Policy {
        if !self.has_backfill() || self.discipline.binds_pods() || self.discipline == Discipline::Custom {
            return self.clone();
        }
        let discipline = match self.discipline {
            // Like Slurm's `sched/builtin`, run only the main scheduler.
            Discipline::Slurm(params) => Discipline::Slurm(SlurmParams { bf_interval: -1, ..params }),
            _ => Discipline::Strict,
        };
        let off = Policy { discipline, name: format!("{}-off", self.name).into(), ..self.clone() };
        let same = |named: &Policy| {
            named.order == off.order && named.discipline == off.discipline && named.placement == off.placement
        };
        Family::WholeJobs
            .names()
            .into_iter()
            .filter_map(|name| Policy::named(name).ok())
            .find(same)
            .unwrap_or(off)
    }

    /// The same policy with backfill. This is the named policy that equals this one when its backfill is [turned
    /// off](Self::backfill_off), preferring node-based EASY if there are several. If there is none, Slurm's discipline
    /// gets its backfill cycles, and any other becomes node-based EASY.
    #[must_use]
    pub fn backfill_on(&self) -> Policy {
        if self.has_backfill() {
            return self.clone();
        }
        let named = || Family::WholeJobs.names().into_iter().filter_map(|name| Policy::named(name).ok());
        let is_this = |off: Policy| {
            let [one, other] = [&off.name, &self.name]
                .map(|name| NamedPolicy::find(name).map_or(&**name, |entry| entry.name));
            one == other && Policy { name: Arc::clone(&self.name), ..off } == *self
        };
        let mut comes_to_this =
            named().filter(|policy| policy.has_backfill() && is_this(policy.backfill_off()));
        let any = comes_to_this.clone().next();
        let best = comes_to_this.find(|policy| policy.discipline == Discipline::EasyMachine).or(any);
        best.unwrap_or_else(|| {
            let discipline = match self.discipline {
                Discipline::Slurm(params) => Discipline::Slurm(SlurmParams {
                    bf_interval: SlurmParams::default().bf_interval,
                    ..params
                }),
                _ => Discipline::EasyMachine,
            };
            Policy { discipline, name: format!("{}-on", self.name).into(), ..self.clone() }
        })
    }

    /// The same policy for drivers that don't know true runtimes. Accounts that would be charged when a job starts are
    /// charged when it ends.
    #[must_use]
    pub fn without_foresight(mut self) -> Policy {
        if let Some(multifactor) = self.order.multifactor_mut()
            && multifactor.charge == Charge::AtDispatch
        {
            multifactor.charge = Charge::AtEnd;
        }
        self
    }

    /// The longest period of the policy's timers. If nothing changes for that long, no timer will change anything
    /// later.
    pub fn longest_timer(&self) -> SimDuration {
        let of_order = self.order.multifactor().map_or(SimDuration::ZERO, |rules| rules.calc_period);
        let of_discipline = match self.discipline {
            Discipline::Slurm(params) => params.longest_timer(),
            // kube-scheduler only sets a timer if the pass would change something, so no bound is needed.
            Discipline::Kubernetes(_) => SimDuration::MAX,
            // Kueue retries a job that can't be placed forever, with a backoff of an hour by default.
            Discipline::Queues(_) => SimDuration::from_secs(86_400),
            _ => SimDuration::ZERO,
        };
        of_order.max(of_discipline).max(self.max_switch_wait())
    }

    /// How long a job waits for its `--switches` at most.
    pub(crate) fn max_switch_wait(&self) -> SimDuration {
        match self.placement {
            PlacementRule::Tree => SimDuration::from_secs(
                self.discipline.slurm_params().unwrap_or_default().max_switch_wait.into(),
            ),
            _ => SimDuration::ZERO,
        }
    }

    /// When accounts are charged, if the policy looks at usage.
    pub const fn charge(&self) -> Option<Charge> {
        match self.order.multifactor() {
            Some(multifactor) => Some(multifactor.charge),
            None => None,
        }
    }

    /// Whether a job's QOS decides which jobs it may preempt.
    pub fn preempts_by_qos(&self) -> bool {
        self.preempt.as_ref().is_some_and(|rules| rules.by == PreemptBy::Qos)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn every_policy_name_resolves() {
        for name in Family::WholeJobs.names() {
            assert_eq!(&*Policy::named(name).unwrap().name, name);
        }
        let said = Policy::named("eazy").unwrap_err().to_string();
        let names = NamedPolicy::all().map(|entry| entry.name).collect::<Vec<_>>().join(", ");
        assert_eq!(said, format!("unknown policy \"eazy\"; choose one of {names}"));
    }

    #[test]
    fn only_a_replay_charges_usage_in_advance() {
        let charge = |name| Policy::named(name).unwrap().without_foresight().charge();
        assert_eq!(charge("seed-lab-v01"), Some(Charge::AtEnd));
        assert_eq!(charge("seed-lab-easy"), Some(Charge::Periodic));
        assert_eq!(Policy::named("easy").unwrap().without_foresight(), Policy::named("easy").unwrap());
    }

    #[test]
    fn backfill_is_switched_off_and_nothing_else() {
        let off = |name| Policy::named(name).unwrap().backfill_off();
        assert_eq!(off("easy"), Policy::named("fcfs").unwrap());
        assert_eq!(off("fcfs"), Policy::named("fcfs").unwrap());
        assert_eq!((&*off("slurm").name, off("slurm").has_backfill()), ("slurm-off", false));
        assert_eq!(off("seed-lab-v01"), Policy::named("seed-lab-v01-off").unwrap());
        assert_eq!(off("seed-lab-easy"), Policy::named("seed-lab-off").unwrap());
        let mut own = Policy::named("seed-lab-v01").unwrap();
        own.name = "mine".into();
        let Order::Multifactor(multifactor) = &mut own.order else { unreachable!() };
        multifactor.weights.age = 7;
        assert_eq!((&*own.backfill_off().name, own.backfill_off().has_backfill()), ("mine-off", false));
    }

    #[test]
    fn enabling_backfill_reverses_disabling_it() {
        let on = |name| Policy::named(name).unwrap().backfill_on();
        assert_eq!(on("fcfs"), Policy::named("easy-machine").unwrap());
        assert_eq!(on("multifactor-strict"), Policy::named("seed-lab-easy").unwrap());
        assert_eq!(on("easy"), Policy::named("easy").unwrap());
        assert_eq!(on("seed-lab-v01-off"), Policy::named("seed-lab-v01").unwrap());
        let mut own = Policy::named("fcfs").unwrap();
        (own.name, own.order) = ("mine".into(), Order::Shortest);
        assert_eq!(
            (&*own.backfill_on().name, own.backfill_on().discipline),
            ("mine-on", Discipline::EasyMachine)
        );
        let slurm = Policy::named("slurm").unwrap();
        assert_eq!(slurm.backfill_off().backfill_on().discipline, slurm.discipline);
    }
}
