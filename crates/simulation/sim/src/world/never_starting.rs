//! When a run is over, and which jobs are left then.

use switchyard_queues::StepKind;
use switchyard_scheduler::{Reason, ReservationProblem, Waiting};

use super::World;

impl World {
    /// Whether every job of the workload was submitted, answered and has ended. A run at a site or with queues is also done when only
    /// [jobs that never start](Self::never_starting) are left.
    pub fn is_done(&self) -> bool {
        self.is_idle()
            && (self.counts().pending == 0
                || (!self.environment().is_plain() || self.queue_scheduler().is_some())
                    && !self.never_starting().is_empty())
    }

    /// The jobs that can't start without operator action, with their reasons. It is empty until nothing is running,
    /// nothing is still to come and no pending job can start.
    pub fn never_starting(&self) -> &[Waiting] {
        let controller = self.leader().and_then(|(leader, _)| leader.controller());
        let Some(controller) = controller.filter(|leader| self.is_idle() && leader.plan_is_current()) else {
            return &[];
        };
        let waiting = &controller.plan().waiting;
        let are_all = waiting.len() == self.counts().pending as usize;
        if are_all && waiting.iter().all(|job| self.lasts(&job.reason)) { waiting } else { &[] }
    }

    fn is_idle(&self) -> bool {
        self.submitted as usize == self.jobs.len()
            && self.next_scaling().is_none()
            && self.login.unanswered() == 0
            && self.counts().running == 0
    }

    /// Whether Kueue, Volcano or KAI has refused a job although the whole cluster was free.
    fn is_stuck_in_queue(&self, last_step: StepKind) -> bool {
        let state = self.cluster_state();
        let unavailable = state.nodes().iter().filter(|node| !node.takes_jobs()).count();
        let is_free = unavailable <= state.noted_nodes() && state.half_started().next().is_none();
        let is_waking = || self.queue_scheduler().is_some_and(|queues| queues.wake_at(self.now()).is_some());
        // Kueue keeps retrying a job that has quota but fits on no node.
        is_free && (last_step == StepKind::NoRoom || !is_waking())
    }

    /// Whether a pending reason persists while the cluster is idle.
    fn lasts(&self, reason: &Reason) -> bool {
        match reason {
            Reason::Reservation { problem, .. } => !matches!(problem, ReservationProblem::Ahead { .. }),
            Reason::NodesUnavailable { unavailable, .. } => {
                *unavailable as usize <= self.cluster_state().noted_nodes()
            }
            Reason::Topology(problem) => problem.is_permanent(),
            Reason::Queued { kind, .. } => self.is_stuck_in_queue(*kind),
            Reason::NoQueue { .. }
            | Reason::NeverFits { .. }
            | Reason::BadConstraints { .. }
            | Reason::NoSuchDomain { .. }
            | Reason::Licences { .. }
            | Reason::Limit { .. }
            | Reason::Held
            | Reason::Dependency { .. }
            | Reason::DependencyNeverSatisfied { .. }
            | Reason::PartitionDown { .. }
            | Reason::UnknownPartition { .. }
            | Reason::PartitionTimeLimit { .. }
            | Reason::PartitionNodeLimit { .. } => true,
            _ => false,
        }
    }
}
