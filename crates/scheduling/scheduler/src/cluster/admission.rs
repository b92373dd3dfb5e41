//! The longest time limit with which a site admits a job.

use std::sync::Arc;

use switchyard_model::{AdvanceReservation, Fleet, Job, JobSpec, Oracle, SimDuration, SimTime, Site};

use super::Cluster;
use crate::limits::whole_secs;

/// When a job has to end because its advance reservation does, or else [`SimTime::MAX`].
pub(crate) fn reservation_deadline(site: &Site, spec: &JobSpec) -> SimTime {
    let Some(name) = &spec.terms.reservation else { return SimTime::MAX };
    site.reservations.iter().find(|one| one.name == *name).map_or(SimTime::MAX, AdvanceReservation::deadline)
}

impl Cluster {
    /// The longest time limit, up to the job's own, that its partition, QOS, associations and reservation allow. `None`
    /// if they reject the job for another reason.
    pub(crate) fn longest_limit(&mut self, spec: &JobSpec) -> Option<SimDuration> {
        let deadline = reservation_deadline(&self.site, spec);
        let mut admits = |limit| {
            let (.., rules) = self.measure(&JobSpec { limit, ..spec.clone() });
            spec.submit + limit <= deadline && rules.is_none_or(|rules| rules.never.is_none())
        };
        if admits(spec.limit) {
            return Some(spec.limit);
        }
        let (mut admitted, mut rejected) = (0, whole_secs(spec.limit));
        while admitted + 1 < rejected {
            let middle = u64::midpoint(admitted, rejected);
            if admits(SimDuration::from_secs(middle)) { admitted = middle } else { rejected = middle }
        }
        (admitted > 0).then(|| SimDuration::from_secs(admitted))
    }
}

/// Lowers generated time limits to what the site allows each job, and returns how many it lowered.
///
/// `originals` has the limit that each job had before. A job that neither asked for an allowed limit nor ends within
/// one stays rejected.
pub fn cap_limits(jobs: &mut [Job], originals: &[SimDuration], fleet: &Fleet, site: &Site) -> u64 {
    if site.is_plain() {
        return 0;
    }
    let mut cluster = Cluster::with_site(Arc::new(fleet.clone()), Arc::new(site.clone()));
    let mut lowered = 0;
    for (job, &original) in jobs.iter_mut().zip(originals).filter(|(job, old)| job.spec.limit != **old) {
        let needed = original.min(Oracle::new().runtime(&job.truth));
        if let Some(most) =
            cluster.longest_limit(&job.spec).filter(|most| (needed..job.spec.limit).contains(most))
        {
            // A job that asks for all of its reservation couldn't start after any wait.
            let is_reserved = reservation_deadline(site, &job.spec) < SimTime::MAX && !original.is_zero();
            Arc::make_mut(&mut job.spec).limit = if is_reserved { most.min(original) } else { most };
            lowered += 1;
        }
    }
    lowered
}
