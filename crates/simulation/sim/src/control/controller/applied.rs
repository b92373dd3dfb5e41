//! What the leader does when an entry has been applied.

use switchyard_model::{JobId, NodeId, Outcome, SimTime};

use super::preemption::note_saved;
use super::sabotage::told;
use super::{LeaderController, NodeLiveness};
use crate::cluster_state::{Applied, ClusterState, Entry, Evidence, JobState, NodeState, Op, Request};
use crate::context::SimContext;
use crate::endpoint::Endpoint;
use crate::wire::{AttemptId, Wire};

impl LeaderController {
    /// Reacts to an entry that was applied to the cluster state.
    pub(crate) fn applied(
        &mut self,
        entry: &Entry,
        applied: Applied,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        if !self.acts {
            return;
        }
        match entry {
            Entry::Request(request) => self.request_applied(request, applied, cluster_state, context),
            Entry::Start { job, .. } => self.start_applied(*job, applied, cluster_state, context),
            Entry::Finish { job, .. } | Entry::Requeue { job, .. } if applied == Applied::Done => {
                let requeued = matches!(entry, Entry::Requeue { .. });
                self.job_left(*job, requeued, cluster_state, context);
            }
            Entry::Preempt { job, .. } if applied == Applied::Done => {
                self.relaunch(*job, cluster_state, context);
            }
            &Entry::Requeue { job, attempt, .. } => self.requeue_refused(AttemptId { job, attempt }),
            Entry::Finish { .. }
            | Entry::Preempt { .. }
            | Entry::Bind { .. }
            | Entry::Revoke { .. }
            | Entry::Plan => {}
            Entry::Admit { job, .. } => {
                if applied != Applied::Done {
                    self.proposed_admissions.remove(job);
                    self.want_pass(context);
                }
            }
            Entry::Node { node, state, evidence, .. } => {
                let now = self.clock(context);
                let Some(liveness) = self.liveness_of.get_mut(node.index()) else { return };
                liveness.proposed = false;
                self.next_deadline = SimTime::ZERO;
                if applied != Applied::Done {
                    return;
                }
                let up = *state == NodeState::Up;
                if up && matches!(evidence, Evidence::NewIncarnation { .. }) {
                    *liveness = NodeLiveness::new(now, context);
                    // The node is waiting for a lease, so prompt it to report again.
                    context.send(self.endpoint(), Endpoint::Node(*node), Wire::Greeting { term: self.term });
                }
                self.follow_availability(*node, cluster_state);
                // A start proposed for the previous incarnation may have just been applied.
                self.lose_parts_before_reboot(*node, cluster_state, context);
                self.want_pass(context);
            }
            Entry::Gpus { node, faults, .. } => self.gpus_applied(*node, *faults, cluster_state, context),
        }
    }

    fn request_applied(
        &mut self,
        request: &Request,
        applied: Applied,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        if let Some(reply) = cluster_state.answer(request.session, request.seq) {
            context.send(self.endpoint(), Endpoint::Login, Wire::Reply { seq: request.seq, reply });
        }
        if applied != Applied::Done {
            return;
        }
        let mut has_changed = true;
        match &request.op {
            Op::Submit(spec) => {
                if let Some(cluster) = &mut self.planner.cluster {
                    // The cluster state accepted the job, so its ID can't be a duplicate.
                    context.assert_ok(cluster.submit(told(spec, context), spec.submit));
                }
                return self.want_prompt_pass(context);
            }
            Op::SetBackfill(_) | Op::SetPolicy(_) => {
                has_changed = self.follow_setting(cluster_state, context);
            }
            Op::SetQueues(_) | Op::SetReclaim(_) => has_changed = self.follow_queues(cluster_state, context),
            Op::Order { order, .. } => self.follow_order(*order, cluster_state, context),
            Op::Drain { node, .. } => self.follow_drain(*node, cluster_state, context),
            // The next pass rebuilds the scheduler if the site has changed.
            Op::Unsaved(_) | Op::CreateReservation(_) | Op::DeleteReservation(_) => {
                has_changed = self.has_old_site(context);
            }
            Op::SetLimits(limits) => {
                limits.iter().for_each(|(job, _)| self.follow_limit(*job, cluster_state, context));
            }
        }
        if has_changed {
            self.want_pass(context);
        } else {
            self.want_idle_pass(context);
        }
    }

    fn start_applied(
        &mut self,
        job: JobId,
        applied: Applied,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        if applied != Applied::Done {
            if let Some(cluster) = &mut self.planner.cluster {
                // The scheduler has assumed since the proposal that the job runs.
                context.assert_ok(cluster.requeue(job));
            }
            self.catch_up_with_orders(job, cluster_state, context);
            self.want_pass(context);
            return;
        }
        let Some(record) = cluster_state.job(job) else { return };
        self.note_parts(record, cluster_state, context.now);
        let part = AttemptId::of(record);
        let lost = |node: NodeId| Some((node, self.liveness_of.get(node.index())?.lost?));
        if let Some((node, evidence)) = record.placement.nodes().find_map(lost) {
            // The node was lost after the start was proposed.
            self.lose_part(part, node, evidence, cluster_state, context);
            return;
        }
        self.launch(record, cluster_state, context);
    }

    /// A cancellation got ahead of the requeue, so the next tick has to propose the job's end again.
    fn requeue_refused(&mut self, part: AttemptId) {
        self.finishing.remove(&part);
        if let Some(stopping) = self.stopping.get_mut(&part) {
            stopping.proposed = false;
        }
    }

    fn job_left(
        &mut self,
        job: JobId,
        requeued: bool,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        let Some(record) = cluster_state.job(job) else { return };
        self.forget_parts(record);
        self.proposed_admissions.remove(&job);
        let Some(cluster) = &mut self.planner.cluster else { return };
        let preempted = cluster_state.requeued(job).filter(|last| last.attempt == record.attempt);
        let is_custom = cluster_state.is_custom_preemption(job, record.attempt);
        if let Some(last) = preempted.filter(|last| is_custom || last.not_before > SimTime::ZERO) {
            context.assert_ok(cluster.requeue_anew(job, last.submitted, last.not_before));
        } else if requeued {
            context.assert_ok(cluster.requeue(job));
        } else {
            let outcome = match record.state {
                JobState::Finished(outcome) => outcome,
                _ => Outcome::Completed,
            };
            context.assert_ok(cluster.finish(job, outcome));
            let part = AttemptId::of(record);
            for node in record.placement.nodes() {
                context.send(self.endpoint(), Endpoint::Node(node), Wire::EndHeard { part });
            }
        }
        if requeued && let Some(cluster) = &mut self.planner.cluster {
            cluster.add_attained(job, record.ended_at.since(record.started_at));
            note_saved(cluster, record, cluster_state, context);
        }
        let is_disturbance =
            requeued && preempted.is_none() || record.state == JobState::Finished(Outcome::Cancelled);
        if is_disturbance {
            self.want_pass(context);
        } else {
            self.want_prompt_pass(context);
        }
    }
}
