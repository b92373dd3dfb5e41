//! Removes jobs from a pod trace, and records that in its notes.

use std::sync::Arc;

use switchyard_kube::{KubeScheduler, NAMESPACE, PodSpec, Profile};
use switchyard_model::{JobSpec, SimDuration, SimTime};

use super::PodTrace;

impl PodTrace {
    /// Keeps the jobs that were submitted at most `length` before the last one. The first of them is then submitted at 0.
    pub fn keep_last(&mut self, length: SimDuration) {
        let last = self.jobs.last().map_or(SimTime::ZERO, |job| job.job.spec.submit);
        let older = self.jobs.partition_point(|job| job.job.spec.submit + length < last);
        self.jobs.drain(..older);
        let first = self.jobs.first().map_or(SimTime::ZERO, |job| job.job.spec.submit);
        for job in &mut self.jobs {
            let submit = SimTime::ZERO + job.job.spec.submit.since(first);
            job.job.spec = Arc::new(JobSpec { submit, ..(*job.job.spec).clone() });
        }
        self.notes
            .push(format!("Only jobs from the last {length} are replayed. Older jobs skipped: {older}."));
    }

    /// Removes jobs that have a pod that fits on no node, even when idle. Such a pod would stay pending forever and
    /// dominate fragmentation A.
    pub fn leave_out_unschedulable(&mut self) {
        let (all, mut first) = (self.jobs.len(), None);
        let fits = |pod: &PodSpec| {
            let extended = &pod.extended;
            (0..).zip(&self.nodes).any(|(place, node)| {
                node.allocatable.covers(&pod.requests)
                    && pod.accepts(place, node)
                    && node.extended.covers(extended)
            })
        };
        self.jobs.retain(|job| {
            let misfit = job.pods.chunk_by(Arc::ptr_eq).map(|equal| &equal[0]).find(|pod| !fits(pod));
            first = first.take().or(misfit.cloned());
            misfit.is_none()
        });
        let Some(pod) = first else { return };
        let message =
            KubeScheduler::new(Profile { preemption: false, ..Profile::default() }, self.nodes.clone())
                .why_not(&pod)
                .unwrap_or_default();
        let namespace =
            pod.labels.get(NAMESPACE).map(|name| format!(", in namespace {name}")).unwrap_or_default();
        self.notes.push(format!(
            "Jobs with a pod that doesn't fit on any idle node are skipped ({} of {all}). First example{namespace}: {}.",
            all - self.jobs.len(),
            message.trim_end_matches('.')
        ));
    }
}
