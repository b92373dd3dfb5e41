//! Copies the change that an answer is about into the form.

use switchyard_runs::question::{Change, Question};
use switchyard_scheduler::Policy;
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_settings::mix::Mix;
use switchyard_settings::{PolicySpec, table};
use switchyard_workload::LoadScale;
use switchyard_workload::generate::MOST_NODES;

use super::{ClusterBuilder, FIRST_QUESTION, Stage, services};

impl ClusterBuilder {
    /// Copies the change that the answer is about into the form.
    pub fn adopt(&mut self) {
        let Some(change) = self.answered_change() else { return };
        let Some(plan) = self.plan_with(&change) else { return };
        self.plan = plan;
        // Asking the same again would compare the cluster with itself.
        if matches!(self.question(), Ok(Question::Change(_))) {
            self.question = match change {
                Change::MoreNodes(_) => self.question.clone(),
                Change::FailureRate(rate) if rate > 0.0 => "failure-rate=0".to_owned(),
                Change::Reclaim(on) => format!("reclaim={}", if on { "off" } else { "on" }),
                Change::Early(_) => services::SPLIT_QUESTION.to_owned(),
                _ => FIRST_QUESTION.to_owned(),
            };
        }
        self.restart();
    }

    /// The plan with a change made to it, if the form can hold that change.
    fn plan_with(&self, change: &Change) -> Option<ClusterPlan> {
        let cluster = self.cluster().ok()?;
        let changed = cluster.changed(change).ok().filter(|changed| changed.nodes() <= MOST_NODES)?;
        let mut plan = self.plan.clone();
        let mix = plan.mix();
        let spec = change.spec();
        match change {
            Change::Several(all) => {
                for part in all {
                    plan = ClusterBuilder { plan, ..self.clone() }.plan_with(part)?;
                }
            }
            Change::Nodes(_) | Change::MoreNodes(_) => {
                // The same jobs are a smaller share of a larger cluster.
                let before = cluster.pool().ok()?;
                let after = changed.pool().ok()?;
                let load = (mix.load * before.units + after.units / 2) / after.units.max(1);
                plan.set_load(load.clamp(Mix::LOADS.0, Mix::LOADS.1));
                plan.spec.run_nodes = Some(mix.training_nodes(&before)).filter(|nodes| *nodes > 0);
                plan.spec.nodes = Some(changed.nodes());
            }
            Change::Hardware(hardware) => {
                plan.spec.run_nodes =
                    mix.run_nodes.map(|nodes| (nodes * changed.nodes() / cluster.nodes()).max(1));
                plan.spec.hardware = Some(Some(hardware.clone()));
                plan.spec.nodes = Some(changed.nodes());
            }
            Change::Policy(policy) => plan.replace_policy(Some(policy.clone())),
            Change::Backfill(_) if Policy::all_names().any(|name| *name == *changed.policy.name) => {
                plan.replace_policy(Some(PolicySpec::named(&changed.policy.name)));
            }
            _ if changed.conditions.services != cluster.conditions.services => {
                plan.spec.services =
                    Some(changed.conditions.services.iter().map(ToString::to_string).collect());
            }
            Change::Quota(..) | Change::Borrow(..) if self.uses_queue_files => return None,
            _ if spec.teams.is_some() && self.uses_queue_files => return None,
            _ if spec.teams.is_some() || spec.quotas.is_some() || spec.borrowing.is_some() => {
                plan.spec.teams = Some(changed.conditions.queues.teams.clone());
                plan.spec.quotas = None;
                plan.spec.borrowing = None;
            }
            _ if spec.load.is_some() && self.uses_trace => return None,
            _ => match (spec.load, &spec.params) {
                (Some(LoadScale::Times(factor)), _) => {
                    plan.set(&table::LOAD, &(f64::from(mix.load) * factor).round().to_string()).ok()?;
                }
                (_, Some(params)) => {
                    let own = plan.spec.params.get_or_insert_default();
                    own.retain(|(key, _)| params.iter().all(|(other, _)| !other.eq_ignore_ascii_case(key)));
                    own.extend_from_slice(params);
                }
                _ => spec.given().try_for_each(|setting| plan.set(setting, &spec.get(setting)?).ok())?,
            },
        }
        Some(plan)
    }

    /// The change that the answer is about, if it is one and the form can hold it.
    pub(super) fn answered_change(&self) -> Option<Change> {
        let Stage::Done(answer) = &self.stage else { return None };
        let Ok(Question::Change(change)) = answer.change.as_ref()?.parse() else { return None };
        (answer.labels[0] != answer.labels[1] && self.plan_with(&change).is_some()).then_some(change)
    }
}
