//! Derives a what-if's jobs from the edited snapshot, in the same steps as for the unchanged one.
//!
//! What was inferred from Slurm's own decisions stays as it is: the priorities, and the limits that the files lack.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_inputs::site_files::fit;
use switchyard_model::{CollectTree, JobId};
use switchyard_settings::job_changes::JobChanges;
use switchyard_site::snapshot::ReportedJob;
use switchyard_workload::Workload;

use super::{SlurmFiles, diagnosis};
use crate::change::Case;
use crate::{ForecastError, LiveCluster};

impl SlurmFiles {
    /// Replaces the pending jobs and holds of `case` with those that follow from its edits.
    pub(crate) fn derive(&self, live: &LiveCluster, case: &mut Case) -> Result<(), ForecastError> {
        let snapshot = self.source.edited(&case.edits).map_err(ForecastError::of)?;
        let workload =
            Workload { unix_start: Some(snapshot.unix_start), ..Workload::new(&live.name, snapshot.jobs) };
        let fitted =
            fit(workload, &JobChanges::default(), None, &live.fleet, &self.site, live.policy.clone());
        let jobs = fitted.map_err(ForecastError::of)?.workload.jobs;
        let mut specs: BTreeMap<JobId, _> =
            jobs.into_iter().map(|job| (job.spec.id, job.spec)).collect_tree();
        for spec in case.specs.iter_mut().filter(|spec| live.started(spec.id).is_none()) {
            let Some(mut edited) = specs.remove(&spec.id) else { continue };
            Arc::make_mut(&mut edited).terms.nice = spec.terms.nice;
            // Unchanged specs stay shared among the cases.
            if edited != *spec {
                *spec = edited;
            }
        }

        let dependencies = snapshot.background.dependencies;
        case.any_failure = dependencies.any_failure;
        case.causes
            .extend(dependencies.failed.iter().map(|(job, text)| (*job, diagnosis::never_satisfied(text))));
        for (job, said) in &snapshot.reported {
            let minimum =
                said.blocking_limit.as_ref().filter(|_| said.reason.is_empty()).map(|limit| &limit.sentence);
            case.causes
                .extend(said.partition_limit.as_ref().or(minimum).map(|cause| (*job, cause.to_string())));
        }
        let mut held: BTreeSet<JobId> =
            snapshot.initial.held.iter().chain(case.causes.keys()).copied().collect_tree();
        for &job in live.initial.held.iter().filter(|job| !self.blocked.contains(job)) {
            match snapshot.reported.get(&job).map(effect_on_rule) {
                Some(Rule::Stays) => _ = held.insert(job),
                Some(Rule::MayBeMet) if held.insert(job) => _ = case.undecided.insert(job),
                _ => {}
            }
        }
        case.initial.held = held.into_iter().collect();
        Ok(())
    }
}

/// What an edit does to a rule that is only known from a job's pending reason.
enum Rule {
    Stays,
    MayBeMet,
    /// The rule no longer applies, or the simulation checks it.
    Lifted,
}

fn effect_on_rule(said: &ReportedJob) -> Rule {
    match said.blocking_limit.as_ref().filter(|limit| limit.is_about_time && said.has_new_limit) {
        _ if said.reason.is_empty() => Rule::Lifted,
        Some(limit) if limit.has_value && limit.is_permanent => Rule::Lifted,
        Some(_) => Rule::MayBeMet,
        None => Rule::Stays,
    }
}
