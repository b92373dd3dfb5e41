//! Notices early that evictions overload a cluster under Kueue, Volcano or KAI, because such a replay gets ever slower.
//!
//! # The warning
//!
//! Evictions can overload a cluster without looping, because the evicted jobs repeat their work. If the jobs
//! would fit without that work and at least 100 are pending, `switchyard replay` prints a warning while it runs.
//! The replay continues, but it slows down as the queue grows. The load of inference services isn't counted.

use switchyard_model::{Job, Outcome, SimDuration};
use switchyard_scheduler::metrics::{CutOff, Resource, ResourceTime};
use switchyard_scheduler::{Span, StepwiseReplay};

/// The minimum number of pending jobs for a warning. With fewer, a replay is still fast.
const MIN_PENDING: usize = 100;
/// The first check comes after this many attempts have started, and each later one after a tenth more.
const FIRST_CHECK: usize = 2_000;

/// Watches one replay for overload caused by evictions.
pub(crate) struct OverloadWatch {
    next_check: usize,
}

impl OverloadWatch {
    pub(crate) const fn new() -> Self {
        OverloadWatch { next_check: FIRST_CHECK }
    }

    /// Returns a warning, only once, if the jobs would fit in the cluster without the work that evictions discard.
    pub(crate) fn check(&mut self, replay: &StepwiseReplay<'_>, jobs: &[Job]) -> Option<String> {
        let attempts = replay.spans().len();
        if attempts < self.next_check || replay.cluster().waiting() < MIN_PENDING {
            return None;
        }
        replay.queue_scheduler()?;
        self.next_check = attempts + attempts / 10;
        let resource = Resource::main(&replay.cluster().capacity());
        let load = offered_load(replay, jobs, resource)?;
        let warning = warning(load, repeated_share(replay, resource), resource)?;
        self.next_check = usize::MAX;
        Some(warning)
    }
}

/// `repeated` is the discarded work as a fraction of the rest.
fn warning(load: f64, repeated: f64, resource: Resource) -> Option<String> {
    let raised = load * (1.0 + repeated);
    let [load_percent, added_percent, raised_percent] = [load, repeated, raised].map(|share| 100.0 * share);
    (load < 1.0 && raised_percent >= 100.5).then(|| {
        format!(
            "Evictions overload the cluster. So far they have added {added_percent:.0}% to the jobs' {}-hours, which \
             raises the load from {load_percent:.0}% to {raised_percent:.0}%.\n\
             The queue is likely to keep growing, which slows the replay down. Try --reclaim=off, --checkpoint or a \
             lower --load.",
            if resource == Resource::Gpus { "GPU" } else { "CPU" }
        )
    })
}

/// The jobs' work as a fraction of the cluster's capacity between the first and the last submission.
fn offered_load(replay: &StepwiseReplay<'_>, jobs: &[Job], resource: Resource) -> Option<f64> {
    let submits = jobs.iter().map(|job| job.spec.submit);
    let length = submits.clone().max()?.since(submits.min()?);
    let CutOff { demanded, time: cut_off, .. } = CutOff::of(jobs, replay.cluster().site(), resource);
    let capacity = ResourceTime::of(resource.amount(&replay.cluster().capacity()), length);
    (!length.is_zero()).then(|| (demanded - cut_off).share_of(capacity))
}

/// The work that evictions have discarded so far, as a fraction of the other work.
fn repeated_share(replay: &StepwiseReplay<'_>, resource: Resource) -> f64 {
    let work =
        |span: &Span, time: SimDuration| ResourceTime::of(resource.amount(&span.placement.total()), time);
    let (mut all, mut discarded) = (ResourceTime::default(), ResourceTime::default());
    for span in replay.spans() {
        let done = work(span, span.end.min(replay.now()).since(span.start));
        all += done;
        if span.outcome == Outcome::Preempted {
            discarded += done;
        }
    }
    for &(span, saved) in replay.saved_by_victims() {
        discarded = discarded - work(&replay.spans()[span], saved);
    }
    discarded.share_of(all - discarded)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_warns_only_if_the_evictions_cause_the_overload() {
        let text = warning(0.9, 0.2, Resource::Gpus).unwrap_or_default();
        assert!(
            text.contains("20% to the jobs' GPU-hours, which raises the load from 90% to 108%"),
            "{text}"
        );
        assert_eq!(warning(0.9, 0.1, Resource::Gpus), None);
        assert_eq!(warning(1.2, 0.2, Resource::Gpus), None);
    }
}
