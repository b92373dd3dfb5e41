//! What checkpoints have saved of an attempt that was cut short.

use std::sync::Arc;

use switchyard_model::{JobSpec, Progress, SimDuration, SimTime, StretchKind};

use crate::context::SimContext;
use crate::wire::AttemptId;

impl SimContext {
    /// The job as the scheduler sees it: with a time limit that allows for its checkpoint writes.
    pub(crate) fn with_padded_limit(&self, spec: &Arc<JobSpec>) -> Arc<JobSpec> {
        match self.progress.settings(spec.id) {
            Some(settings) => settings.planned(&self.environment.site, Arc::clone(spec)),
            None => Arc::clone(spec),
        }
    }

    /// When an attempt that starts at `start` restarts and writes checkpoints. That doesn't depend on its speed or its length.
    pub(crate) fn rhythm(&self, part: AttemptId, start: SimTime) -> Progress {
        let needs_restart = self.recorder.cluster_state().needs_restart(part.job, part.attempt);
        match self.progress.settings(part.job) {
            Some(settings) => self.progress.continued(
                part,
                settings.progress(start, SimDuration::MAX, SimDuration::ZERO, needs_restart),
            ),
            None => Progress::new(start, SimDuration::MAX),
        }
    }

    /// The moment up to which the work of an attempt that was cut short at `end` is saved. It is `start` if none is.
    pub(crate) fn kept_until(&self, part: AttemptId, start: SimTime, end: SimTime) -> SimTime {
        let rhythm = self.rhythm(part, start);
        let last_checkpoint = |at: SimTime| {
            let latest = rhythm.stretches(at).rev().find(|stretch| stretch.kind == StretchKind::Saved)?;
            let write = self.progress.settings(part.job)?.checkpoint_write;
            Some(latest.to + write)
        };
        let stopped = self.progress.stopped_at(part).unwrap_or(end).min(end);
        let terms = self.recorder.cluster_state().preemption(part.job, part.attempt);
        let on_preemption =
            terms.filter(|terms| terms.requeue_delay.is_some() && terms.at <= stopped).and_then(|terms| {
                if terms.is_suspension() {
                    return Some(terms.at);
                }
                let kept = terms.checkpoint.of(rhythm.time_spent(terms.at).unsaved);
                (!kept.is_zero()).then(|| last_checkpoint(terms.at).unwrap_or(rhythm.resumes_at()) + kept)
            });
        last_checkpoint(stopped).max(on_preemption).unwrap_or(start)
    }
}
