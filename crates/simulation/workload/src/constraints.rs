//! Removes job requirements that the simulated cluster can't meet.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_model::{CollectTree, Fleet, Job, JobConstraints, JobSpec, NamedResources, Site};

use crate::report::{ChangeKind, Place, Report};
use crate::workload::Workload;

/// Removes from each job the GPU models, features, named resources and advance reservations that the cluster or site
/// doesn't have, and counts them in `report`. A trace is often replayed on a cluster description that omits these,
/// although its jobs did run.
///
/// GPU models are compared without regard to case, because Slurm's accounting has its own spelling. From a list of
/// alternative models or features, the known ones are kept.
pub fn fit_terms(workload: &mut Workload, fleet: &Fleet, site: &Site, report: &mut Report) {
    let known = Known::of(fleet, site);
    for job in &mut workload.jobs {
        let terms = &job.spec.terms;
        let asks = !terms.gpu_models.is_empty()
            || !terms.features.is_empty()
            || !terms.resources.is_empty()
            || terms.reservation.is_some();
        if asks && let Some(terms) = known.fitted(job, report) {
            job.spec = Arc::new(JobSpec { terms, ..(*job.spec).clone() });
        }
    }
}

/// The names that the cluster and site offer.
struct Known<'a> {
    models: BTreeSet<&'a str>,
    resources: BTreeSet<&'a str>,
    features: BTreeSet<&'a str>,
    reservations: BTreeSet<&'a str>,
}

impl<'a> Known<'a> {
    fn of(fleet: &'a Fleet, site: &'a Site) -> Known<'a> {
        let nodes = || fleet.nodes().iter();
        let named = || nodes().map(|node| fleet.resources(node.id));
        let more_models = named().flat_map(NamedResources::gpu_models).map(|(model, _)| model);
        let resources = named().flat_map(NamedResources::iter).map(|(name, _)| &**name);
        Known {
            models: nodes().filter_map(|node| node.gpu_model.as_deref()).chain(more_models).collect_tree(),
            resources: resources.chain([NamedResources::MILLICPU]).collect_tree(),
            features: nodes().flat_map(|node| node.features.iter()).map(|feature| &**feature).collect_tree(),
            reservations: site.reservations.iter().map(|reservation| &*reservation.name).collect_tree(),
        }
    }

    /// The job's constraints without those that the cluster doesn't offer. `None` if nothing changes.
    fn fitted(&self, job: &Job, report: &mut Report) -> Option<JobConstraints> {
        let old = &job.spec.terms;
        let mut count =
            |kind, what: &str| report.changed.add_many(kind, 1, Place::Job(job.spec.id), Some(what));
        let gpu_models: Vec<Arc<str>> = old.gpu_models.iter().filter_map(|name| self.model(name)).collect();
        if let (true, Some(unknown)) = (gpu_models.is_empty(), old.gpu_models.first()) {
            count(ChangeKind::NoSuchGpuModel, unknown);
        }
        let mut fitted = JobConstraints { gpu_models, ..old.clone() };
        let mut unknown_feature = None;
        fitted.features.retain_mut(|choice| {
            let Some(known) = self.feature(choice) else {
                unknown_feature.get_or_insert_with(|| Arc::clone(choice));
                return false;
            };
            *choice = known;
            true
        });
        if let Some(feature) = unknown_feature {
            count(ChangeKind::NoSuchFeature, &feature);
        }
        let mut unknown_resource = None;
        fitted.resources.retain(|name| {
            let is_known = self.resources.contains(name);
            if !is_known {
                unknown_resource.get_or_insert_with(|| name.to_owned());
            }
            is_known
        });
        if let Some(name) = unknown_resource {
            count(ChangeKind::NoSuchResource, &name);
        }
        let is_known = |name: &&Arc<str>| self.reservations.contains(&***name);
        let reservation = old.reservation.as_ref().filter(is_known).cloned();
        if let (None, Some(unknown)) = (&reservation, &old.reservation) {
            count(ChangeKind::NoSuchReservation, unknown);
        }
        fitted.reservation = reservation;
        (fitted != *old).then_some(fitted)
    }

    fn model(&self, name: &Arc<str>) -> Option<Arc<str>> {
        if self.models.contains(&**name) {
            return Some(Arc::clone(name));
        }
        self.models.iter().find(|known| known.eq_ignore_ascii_case(name)).map(|&known| known.into())
    }

    /// Keeps only the known features in a list of alternatives joined by `|`.
    fn feature(&self, choice: &Arc<str>) -> Option<Arc<str>> {
        let known: Vec<&str> = choice.split('|').filter(|name| self.features.contains(name)).collect();
        match known.len() {
            0 => None,
            all if all == choice.split('|').count() => Some(Arc::clone(choice)),
            _ => Some(known.join("|").into()),
        }
    }
}
