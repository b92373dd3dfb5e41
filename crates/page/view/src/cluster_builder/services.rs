//! The New cluster form's fields for inference services, and the service that it starts with.

use switchyard_model::{Service, SimDuration};
use switchyard_queues::Team;
use switchyard_runs::cluster::Cluster;
use switchyard_runs::question::Question;
use switchyard_settings::mix::Mix;
use switchyard_settings::{PolicySpec, table};

use super::rows::JobChanges;
use super::{Change, Choice, ClusterBuilder, FIRST_QUESTION, Input, Row};

/// The key of the switch that adds a service, or removes all of them.
pub(super) const INFERENCE_KEY: &str = "inference";
pub(super) const SPLIT_QUESTION: &str = "split=fixed";
const NAME: &str = "chat";
/// The mean of the built-in day, as a percentage of its peak.
const MEAN_DEMAND: u32 = 56;

impl ClusterBuilder {
    /// Adds a service that takes a node for each replica, and up to half of the nodes that a training run leaves.
    ///
    /// So that there is something to see right away, it also makes room for the service: it lowers the load by the service's
    /// mean demand, and lets it evict training.
    pub(super) fn add_service(&mut self) {
        let (before, cluster) = (self.plan.clone(), self.cluster().ok());
        let pool = cluster.as_ref().and_then(|cluster| cluster.pool().ok());
        let mut service = Service::new(NAME);
        service.load = SimDuration::from_secs(600);
        if let Some((cluster, pool)) = cluster.zip(pool).filter(|(_, pool)| pool.node.gpus > 0) {
            let mix = self.plan.mix();
            let training = if self.uses_trace { 0 } else { mix.training_nodes(&pool) };
            (service.gpus, service.max) = (pool.node.gpus, (pool.nodes.saturating_sub(training) / 2).max(1));
            service.min = service.max.div_ceil(5);
            if !self.uses_trace {
                let load = mix.load.saturating_sub(MEAN_DEMAND * service.max / pool.nodes.max(1));
                self.plan.set_load(load.max((100 * training).div_ceil(pool.nodes.max(1))).max(Mix::LOADS.0));
            }
            self.allow_evictions(&cluster, service.gpus * service.max, pool.units);
        }
        self.plan.spec.services = Some(vec![service.to_string()]);
        self.around_service = Some(Box::new([before, self.plan.clone()]));
        SPLIT_QUESTION.clone_into(&mut self.question);
    }

    /// Lets the service evict training jobs. The scheduler and queues in the visitor's files are left alone.
    fn allow_evictions(&mut self, cluster: &Cluster, quota: u32, gpus: u32) {
        if self.uses_queue_files {
            return;
        }
        let policy = &cluster.policy;
        if policy.discipline.queue_kind().is_none() && policy.preempt.is_none() && !self.uses_cluster_files {
            self.plan.replace_policy(Some(PolicySpec::named("kai")));
        }
        let spec = &mut self.plan.spec;
        if let Some(teams) = spec.teams.as_mut().filter(|teams| teams.iter().all(|team| team.name != NAME)) {
            let owned: u64 = teams.iter().map(|team| u64::from(team.quota)).sum();
            let left = u64::from(gpus.saturating_sub(quota)).min(owned);
            teams
                .iter_mut()
                .for_each(|team| team.quota = (u64::from(team.quota) * left / owned.max(1)) as u32);
            teams.push(Team::new(NAME, quota));
            spec.reclaim = Some(true);
        }
    }

    /// Undoes the room that was made for the service, except in settings that the visitor has changed since. The team that came
    /// with the service always goes, or the workload would start to use it.
    pub(super) fn remove_services(&mut self) {
        let spec = &mut self.plan.spec;
        if let Some([before, after]) = self.around_service.take().map(|plans| plans.map(|plan| plan.spec)) {
            if spec.load == after.load {
                spec.load = before.load;
            }
            if spec.policy == after.policy {
                spec.policy = before.policy;
            }
            if (&spec.teams, spec.reclaim) == (&after.teams, after.reclaim) {
                (spec.teams, spec.reclaim) = (before.teams, before.reclaim);
            }
        }
        spec.services = None;
        if !self.files.accounts.iter().any(|account| **account == *NAME) {
            spec.teams.iter_mut().for_each(|teams| teams.retain(|team| team.name != NAME));
            spec.teams.take_if(|teams| teams.is_empty());
        }
        if matches!(
            self.question(),
            Ok(Question::LatestScaleUp | Question::Change(Change::FixedSplit | Change::Early(_)))
        ) {
            FIRST_QUESTION.clone_into(&mut self.question);
        }
    }
}

impl JobChanges<'_> {
    pub(super) fn service_rows(&self) -> Vec<Row> {
        let plan = &self.builder.plan;
        let is_on = plan.spec.services.is_some();
        let switch = Row {
            key: INFERENCE_KEY.to_owned(),
            label: "Inference",
            about: "Run an inference service next to the jobs. Adding one lowers the GPU load to make room for it, and switches \
                    to a scheduler that can evict training.",
            input: Input::Segments(vec![Choice::new("off", "None", ""), Choice::new("on", "Service", "")]),
            text: if is_on { "on" } else { "off" }.to_owned(),
            problem: None,
        };
        let about = "GPUs per model replica, the fewest and the most replicas, the time to load the model, and the demand. \
                     Add early=30min to scale up early. Separate several services with semicolons.";
        let service = is_on
            .then(|| self.row(&table::SERVICE, "Service", about, Input::WideText, plan.get(&table::SERVICE)));
        [switch].into_iter().chain(service).collect()
    }
}
