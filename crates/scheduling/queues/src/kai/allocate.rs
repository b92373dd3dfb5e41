//! The allocate action, which is the only one that starts pods.

use super::job_order::{Line, Role, RoleOf};
use super::placement::{Purpose, Refusal};
use super::request::Request;
use super::roster::{Ticket, Waiting, active_pods, minimum};
use super::session::{Checkpoint, Session};
use crate::{Action, Binding, PodKey};

impl Session<'_> {
    pub(super) fn allocate(&mut self) {
        // Room only shrinks during this action, so a job that can't fit now can be left to take up its place in line.
        let role: RoleOf<'_> = &|session, waiting| match waiting.is_ready {
            false => Role::Absent,
            true if session.is_worth_trying(waiting) => Role::Wanted,
            true => Role::Placeholder,
        };
        let Some(mut line) = Line::of_backlog(self, role, true) else { return };
        let mut has_failed = false;
        while let Some(waiting @ Waiting { ticket, .. }) = line.pop_backlog(self, role) {
            if let Err(refusal) = self.allocate_next_pods(&ticket) {
                has_failed = true;
                self.conclude(ticket.job(), &|session| session.refusal_step(&waiting, &refusal));
                continue;
            }
            // Pods are placed greedily, so a gang that failed could succeed once other nodes are taken.
            self.outlook.is_unsettled |= has_failed;
            if self.entry(ticket.job()).pending_pods > 0
                && let Some((again, _)) = self.roster.waiting.find(&ticket)
            {
                line.push(&self.transaction.tree, again.ticket);
                self.outlook.is_unsettled = true;
            }
        }
    }

    /// A quick check that never rejects a job that fits. An explanation needs the real attempt.
    fn is_worth_trying(&self, waiting: &Waiting) -> bool {
        let gpus = waiting.smallest.size.gpu();
        self.log.explains_pending
            || (gpus == 0 || self.free.slots(gpus) >= waiting.smallest.count)
                && self.exceeded(waiting.ticket.queue, waiting.is_preemptible, waiting.limited_cost).is_none()
    }

    fn allocate_next_pods(&mut self, ticket: &Ticket) -> Result<(), Refusal> {
        let id = ticket.job();
        let job = &self.entry(id).job;
        let (pods, is_first_start) = (self.roster.next_pods(job, &|_| false), active_pods(job) == 0);
        // Topology looks at which nodes are offered, so it has to see the full ones too.
        let can_skip_full_nodes = job.kai.topology.is_none() && pods.iter().all(Request::needs_gpu);
        let usable = if can_skip_full_nodes { &self.free.nodes } else { &self.nodes.all }.clone();
        let start = self.checkpoint();
        self.place(id, &pods, &usable, Purpose::Allocate)?;

        let job = &self.entry(id).job;
        let running = job.pods.iter().filter(|pod| pod.is_running()).count();
        if running < minimum(job) {
            self.pipeline_instead(&pods, start);
        } else if is_first_start && let Some(record) = self.roster.records.get_mut(&id) {
            record.started = Some(self.now);
        }
        self.keep(start, &[]);

        let bound = |pod: &Request| Some((pod.key, self.transaction.pod(pod.key)?.bound.clone()?));
        let started: Vec<(PodKey, Binding)> = pods.iter().filter_map(bound).collect();
        // Pipelined pods go back to pending, and a request for GPU memory changes its cost when it starts.
        self.outlook.is_unsettled |=
            started.len() < pods.len() || pods.iter().any(|pod| pod.shared.is_some());
        if started.is_empty() {
            self.conclude(id, &|session| session.pipelined_step(id));
        } else {
            self.note(id, &|session| session.quota_step(ticket));
            self.note(id, &|session| session.start_step(id, &started));
            self.log.decide(id, Action::Bind(started));
        }
        Ok(())
    }

    /// A gang starts together, so if one pod has to wait for terminating pods, they all do.
    fn pipeline_instead(&mut self, pods: &[Request], start: Checkpoint) {
        let held = |pod: &Request| Some((pod.key, self.transaction.pod(pod.key)?.held()?.clone()));
        let places: Vec<(PodKey, Binding)> = pods.iter().filter_map(held).collect();
        self.roll_back(start);
        for (pod, binding) in places {
            self.transaction.pipeline(pod, binding);
        }
    }
}
