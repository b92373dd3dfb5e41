//! Replays a workload pod by pod. This covers what a replay of whole jobs can't express: pods that work on their own, and the
//! affinities, taints and millicores of real pods.
//!
//! The [pod runtime](switchyard_pods) creates, ends and terminates the pods. A `PodScheduler` only decides where they go.

mod failures;
mod first_fit;
mod first_fit_victims;
mod kube;
mod results;
mod run;
mod schedule;

pub use failures::FailureLog;
pub(crate) use results::PodResults;
use run::Pods;
pub use schedule::{Ending, PodKey, PodSchedule, PodSpan};
pub use schedule::{as_jobs, next_tick};
use switchyard_model::{SimDuration, SimTime};
use switchyard_scheduler::{Conditions, Discipline};
use switchyard_traces::kubernetes::PodTrace;

/// The schedule of `trace`, or `None` if the discipline is neither kube-scheduler nor a first-fit baseline.
pub fn replay(trace: &PodTrace, discipline: &Discipline) -> Option<PodSchedule> {
    replay_under(trace, discipline, None, &|| false)
}

/// Like [`replay`], with the node failures, checkpoints and stop time of `conditions`. They must be valid for the trace's nodes.
pub(crate) fn replay_under(
    trace: &PodTrace,
    discipline: &Discipline,
    conditions: Option<&Conditions>,
    should_stop: &dyn Fn() -> bool,
) -> Option<PodSchedule> {
    Some(match *discipline {
        Discipline::KubeScheduler(profile) => {
            run::to_end(trace, kube::Independent::new(trace, profile), conditions, should_stop)
        }
        Discipline::Kubernetes(profile) => {
            run::to_end(trace, kube::Waiting::new(trace, profile), conditions, should_stop)
        }
        Discipline::FirstFit(rules) => PodSchedule {
            tick: Some(first_fit::TICK),
            ..run::to_end(trace, first_fit::Baseline::new(trace, rules), conditions, should_stop)
        },
        _ => return None,
    })
}

trait PodScheduler: Sized {
    /// The time between the creation of one pod of a job and the next.
    fn creation_gap(&self) -> SimDuration {
        SimDuration::ZERO
    }

    fn add(&mut self, pod: PodKey, now: SimTime);

    /// The pod of the span at `index` has left its node. If it was interrupted, the scheduler creates its replacement.
    fn remove(&mut self, index: usize, span: &PodSpan);

    /// A node fails or returns. The pods of a failed node are [removed](Self::remove) next.
    fn set_in_service(&mut self, node: u32, is_in_service: bool, now: SimTime);

    /// Whether the failure of one pod takes the other pods of its job with it.
    fn restarts_whole_jobs(&self) -> bool {
        false
    }

    /// Makes its next decision if that comes before `limit`, and returns its time.
    fn decide_before(&mut self, limit: SimTime, pods: &mut Pods<'_>) -> Option<SimTime>;

    /// The indexes of the spans whose pods are bound but have not been started.
    fn still_waiting(self) -> Vec<usize> {
        Vec::new()
    }
}
