//! Which runs a sweep has, in which order, and what identifies each of them.

use std::collections::BTreeSet;

use switchyard_engine::compare::Experiment;
use switchyard_engine::cost;
use switchyard_engine::metric::{Metric, Place};
use switchyard_engine::runner::Footing;
use switchyard_engine::teams::TeamMetric;
use switchyard_engine::trial::Trial;
use switchyard_model::RunDigest;
use switchyard_report::csv;
use switchyard_runs::digest;
use switchyard_runs::replicate::Replicate;
use switchyard_scheduler::Conditions;
use switchyard_settings::quotas::team_names;
use switchyard_settings::{Setting, table as settings};

use super::points::Point;
use super::table;
use crate::show::goodput;
use crate::sweep::axis::Axis;

/// The columns that identify a run, apart from the varied parameters.
const IDENTITY: [&str; 21] = [
    "version",
    "workload",
    "input_digest",
    "seed",
    "slice",
    "selection",
    "load",
    "shake",
    "limits",
    "overrun",
    "scaled",
    "fleet",
    "fleet_digest",
    "site_digest",
    "slowdown",
    "policy",
    "order",
    "discipline",
    "placement",
    "preempt",
    "policy_json",
];

/// The settings that have a column in [`IDENTITY`], and so need none when they are varied.
static IN_IDENTITY: [&Setting; 8] = [
    &settings::POLICY,
    &settings::ORDER,
    &settings::DISCIPLINE,
    &settings::PLACEMENT,
    &settings::PREEMPT,
    &settings::LIMITS,
    &settings::LOAD,
    &settings::SHAKE,
];

/// The settings that change the results, but that neither the columns nor the conditions and queues show.
static ONLY_IN_DIGEST: &[&Setting] =
    &[&settings::PRICE, &settings::SPEEDUP, &settings::RUN_NODES, &settings::RUN_DAYS, &settings::SEED];

/// All runs of a sweep: every parameter combination on every workload. The workload varies fastest.
pub(crate) struct Plan<'a> {
    /// One per cluster configuration.
    experiments: &'a [Experiment],
    axes: &'a [Axis],
    points: &'a [Point],
    /// The digest of the inputs, which is the same in all rows.
    input_digest: String,
    /// The cluster and site digests for each cluster configuration.
    machine_digests: Vec<[String; 2]>,
    metrics: Vec<String>,
    /// The teams that get columns, if any policy has queues.
    teams: Option<Vec<&'a str>>,
    pub(crate) digest: String,
    /// Has the inferred outages and holds that every run gets.
    pub(crate) footing: Footing,
}

impl<'a> Plan<'a> {
    pub(crate) fn new(
        experiments: &'a [Experiment],
        axes: &'a [Axis],
        points: &'a [Point],
        metrics: bool,
        footing: Footing,
    ) -> Plan<'a> {
        let first = experiments.first();
        let trace = first.and_then(|first| first.trace.as_deref()).map(digest::of_jobs);
        let machines = |on: &Experiment| [on.fleet_digest(), digest::of(&on.run.cluster.site)];
        let metrics = first.filter(|_| metrics).map(Experiment::metric_keys);
        let mut plan = Plan {
            experiments,
            axes,
            points,
            input_digest: trace.unwrap_or_default(),
            machine_digests: experiments.iter().map(machines).collect(),
            metrics: metrics.unwrap_or_default(),
            teams: first.filter(|first| first.run.has_teams).map(|_| teams(experiments)),
            digest: String::new(),
            footing,
        };
        let mut digest = RunDigest::default();
        digest.absorb(plan.header().as_bytes());
        for run in 0..plan.runs() {
            digest.absorb(table::line(&plan.identity(run)).as_bytes());
        }
        for experiment in experiments.iter().filter(|experiment| experiment.run.has_conditions()) {
            let Conditions { hardware, profiles, reliability, seed, until, services, .. } =
                &experiment.run.cluster.conditions;
            digest.absorb(digest::of(&(hardware, profiles, reliability, seed, until)).as_bytes());
            services.iter().for_each(|service| digest.absorb(service.to_string().as_bytes()));
        }
        for experiment in experiments.iter().filter(|_| plan.teams.is_some()) {
            digest.absorb(digest::of(&experiment.run.cluster.conditions.queues).as_bytes());
        }
        for spec in experiments.iter().map(|experiment| &experiment.run.request.spec) {
            for setting in ONLY_IN_DIGEST.iter().filter(|setting| spec.has(setting)) {
                digest.absorb(format!("{setting}={}", spec.get(setting).unwrap_or_default()).as_bytes());
            }
        }
        // The input and the first run, which are in the digest already, determine the calibration.
        if plan.footing.is_calibrated() {
            digest.absorb(b"calibrated");
        }
        plan.digest = digest.to_string();
        plan
    }

    pub(crate) fn runs(&self) -> usize {
        self.points.len() * self.replicates().len()
    }

    fn has_conditions(&self) -> bool {
        self.experiments.iter().any(|experiment| experiment.run.has_conditions())
    }

    /// The metrics of services, if any run has a service.
    fn service_metrics(&self) -> Vec<Metric> {
        let has_services = |experiment: &Experiment| !experiment.run.cluster.conditions.services.is_empty();
        if self.experiments.iter().any(has_services) { Metric::shown_in(Place::Services) } else { Vec::new() }
    }

    fn has_price(&self) -> bool {
        self.experiments.iter().any(|experiment| experiment.run.cluster.price.is_some())
    }

    /// The workloads of the first cluster configuration. Every configuration has the same number.
    fn replicates(&self) -> &'a [Replicate] {
        self.experiments.first().map_or(&[], |first| &first.replicates)
    }

    /// A run's parameters, cluster configuration and workload.
    pub(crate) fn run(&self, run: usize) -> Option<(&'a Point, &'a Experiment, &'a Replicate)> {
        let per_point = self.replicates().len().max(1);
        let point = self.points.get(run / per_point)?;
        let experiment = self.experiments.get(point.machines)?;
        Some((point, experiment, experiment.replicates.get(run % per_point)?))
    }

    /// The CSV header line.
    pub(crate) fn header(&self) -> String {
        let owned = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        // The `fleet` column already holds the cluster's size.
        let column = |axis: &Axis| match axis.setting.key {
            "fleet" => "fleet_name".to_owned(),
            // Its alias, workload, is a column already.
            "mix" => "mix".to_owned(),
            _ => axis.key.clone(),
        };
        let varied = self.parameters().map(|(_, axis)| column(axis)).collect();
        let metrics = self.metrics.iter().map(|key| format!("metric_{key}")).collect();
        table::line(
            &[
                owned(&table::KEY),
                owned(&IDENTITY),
                varied,
                csv::summary_columns().map(str::to_owned).collect(),
                metrics,
                owned(if self.has_conditions() { &goodput::COLUMNS } else { &[] }),
                self.team_columns(),
                self.service_metrics().iter().map(|metric| metric.id().to_owned()).collect(),
                self.cost_columns(),
                Metric::shown_in(Place::Sweep).iter().map(|metric| metric.id().to_owned()).collect(),
            ]
            .concat(),
        )
    }

    fn team_columns(&self) -> Vec<String> {
        let Some(teams) = &self.teams else { return Vec::new() };
        let columns = teams
            .iter()
            .flat_map(|team| TeamMetric::ALL.map(|metric| format!("team_{team}_{}", metric.key())));
        ["lost_gpu_h", "eviction_loops"].map(str::to_owned).into_iter().chain(columns).collect()
    }

    fn team_cells(&self, trial: &Trial) -> Vec<String> {
        let Some(teams) = &self.teams else { return Vec::new() };
        let values =
            teams.iter().flat_map(|team| TeamMetric::ALL.map(|metric| metric.of(&trial.teams, team)));
        let lost = trial.teams.iter().fold(0.0, |sum, team| sum + team.lost_gpu_h);
        let totals = [lost.to_string(), trial.queue_notes.eviction_loops.len().to_string()];
        totals
            .into_iter()
            .chain(values.map(|value| value.map(|value| value.to_string()).unwrap_or_default()))
            .collect()
    }

    fn cost_columns(&self) -> Vec<String> {
        if !self.has_price() {
            return Vec::new();
        }
        let teams = self.teams.iter().flatten().map(|team| format!("team_{team}_lost_usd"));
        cost::columns().into_iter().chain(teams).collect()
    }

    fn cost_cells(&self, trial: &Trial) -> Vec<String> {
        if !self.has_price() {
            return Vec::new();
        }
        let lost = |name: &&str| trial.teams.iter().find(|team| *team.team == **name)?.lost_usd;
        let teams = self
            .teams
            .iter()
            .flatten()
            .map(|team| lost(team).map(|cost| cost.to_string()).unwrap_or_default());
        cost::cells(trial).into_iter().chain(teams).collect()
    }

    /// The axes that get their own column, with their indexes.
    fn parameters(&self) -> impl Iterator<Item = (usize, &'a Axis)> {
        self.axes.iter().enumerate().filter(|(_, axis)| !IN_IDENTITY.contains(&axis.setting))
    }

    /// The column values that uniquely identify a run.
    fn identity(&self, run: usize) -> Vec<String> {
        let Some((point, experiment, replicate)) = self.run(run) else { return Vec::new() };
        let [fleet_digest, site_digest] =
            self.machine_digests.get(point.machines).cloned().unwrap_or_default();
        let (job_changes, policy) = (&point.variant.job_changes, &point.variant.policy);
        let number = |number: Option<String>| number.unwrap_or_default();
        let preempt = policy.preempt.as_ref().map_or("none", |rules| match rules.by {
            switchyard_scheduler::PreemptBy::Qos => "qos",
            switchyard_scheduler::PreemptBy::PartitionPriority => "partition",
        });
        let mut fields = vec![
            switchyard_engine::VERSION.to_owned(),
            workload_name(experiment, replicate),
            self.input_digest.clone(),
            number(replicate.seed().map(|seed| seed.to_string())),
            number(replicate.part()),
            experiment.run.request.input.selection.describe(),
            job_changes.load.map_or_else(|| "1".to_owned(), |load| load.to_string()),
            job_changes.shake.map(|shake| shake.to_string()).unwrap_or_default(),
            job_changes.limits.to_string(),
            experiment.run.request.input.overrun.name().to_owned(),
            experiment.run.request.input.scale.to_string(),
            machines(&experiment.run.fleet),
            fleet_digest,
            site_digest,
            experiment.slowdown.definition(),
            policy.name.to_string(),
            policy.order.name().to_owned(),
            policy.discipline.name().to_owned(),
            policy.placement.name().to_owned(),
            preempt.to_owned(),
            serde_json::to_string(policy).unwrap_or_default(),
        ];
        fields.extend(self.parameters().filter_map(|(place, _)| point.values.get(place).cloned()));
        fields
    }

    /// The row of a run.
    pub(crate) fn row(&self, run: usize, trial: &Trial) -> String {
        let key = [self.digest.clone(), run.to_string(), self.runs().to_string()];
        let metric = |row: &switchyard_scheduler::metrics::Row| {
            row.value.map(|value| value.to_string()).unwrap_or_default()
        };
        let metrics: Vec<String> = trial.metrics.iter().map(metric).collect();
        let goodput = if self.has_conditions() { goodput::cells(trial).to_vec() } else { Vec::new() };
        let value = |metric: &Metric| metric.of(trial).map(|value| value.to_string()).unwrap_or_default();
        table::line(
            &[
                key.to_vec(),
                self.identity(run),
                csv::summary_cells(trial).collect(),
                metrics,
                goodput,
                self.team_cells(trial),
                self.service_metrics().iter().map(value).collect(),
                self.cost_cells(trial),
                Metric::shown_in(Place::Sweep).iter().map(value).collect(),
            ]
            .concat(),
        )
    }
}

/// The teams of all experiments, in the order in which they are declared.
fn teams(experiments: &[Experiment]) -> Vec<&str> {
    let mut seen = BTreeSet::new();
    let names =
        experiments.iter().flat_map(|experiment| team_names(&experiment.run.cluster.conditions.queues));
    names.filter(|name| seen.insert(*name)).collect()
}

fn workload_name(experiment: &Experiment, replicate: &Replicate) -> String {
    match (replicate, &experiment.trace) {
        (Replicate::Seed(recipe), _) => recipe.to_string(),
        (Replicate::Mix(kind, _), _) => kind.to_string(),
        (_, Some(trace)) => trace.name.to_string(),
        (_, None) => String::new(),
    }
}

/// Describes a cluster's size. "CPUs" and "GPUs" must stay plural, because this text is part of the digest
/// used to resume a sweep.
fn machines(fleet: &switchyard_model::Fleet) -> String {
    let (nodes, all) = (switchyard_format::counted(fleet.nodes().len(), "node"), fleet.capacity());
    format!("{nodes}, {} CPUs, {} GPUs", all.cpus, all.gpus)
}
