//! Every 15 s while there is a fault or a daemon: what the faults cost, the nodes' health checks, and the daemons' cycles.

use std::sync::Arc;

use switchyard_model::{JobId, NodeId, SimDuration, SimTime};

use super::World;
use crate::agent::Agent;
use crate::cluster_state::{JobRecord, NodeReason, Op, Order};
use crate::context::ScheduledEvent;
use crate::event::Event;
use crate::faults::Target;
use crate::operations::attribution::{ALERT_PER_SECOND, ALERT_WINDOW_SECS, Attribution};
use crate::operations::reaper::{self, Allocation, Reason, Sample, Verdict};
use crate::operations::validator::{Probe, Severity, validate};
use crate::operations::{Daemon, FaultKind, Finding, Mode, PortWatch};
use crate::wire::AttemptId;

/// How often ib-slurm-exporter samples.
const ROUND_SECS: u64 = 15;
/// Slurm's `HealthCheckInterval` in slurm-rca-bench's S09.
const HEALTH_CHECK: SimDuration = SimDuration::from_secs(60);

impl World {
    pub(super) fn set_daemon(&mut self, daemon: Daemon, mode: Mode) {
        let operations = &mut self.context.operations;
        operations.modes[daemon as usize] = mode;
        // Restart escalation, so that earlier observations don't trigger an action.
        match daemon {
            Daemon::Reaper => operations.reaper = reaper::Reaper::default(),
            Daemon::Ports => operations.ports.clear(),
            Daemon::Validator => {}
        }
        self.start_monitor();
    }

    pub(super) fn start_monitor(&mut self) {
        if !std::mem::replace(&mut self.context.operations.is_monitored, true) {
            let next = (self.now().as_micros() / 1_000_000 / ROUND_SECS + 1) * ROUND_SECS;
            self.context.queue.push(SimTime::from_secs(next), ScheduledEvent::Monitor);
        }
    }

    pub(super) fn monitor(&mut self) {
        let now = self.now();
        let is_due = |every: SimDuration| now.as_micros().is_multiple_of(every.as_micros());
        let mut running = Vec::new();
        for part in self.agents.iter().flat_map(Agent::running) {
            if let Err(place) = running.binary_search(&part.job) {
                running.insert(place, part.job);
            }
        }
        self.count_losses(&running);
        self.fail_jobs_on_bad_memory();
        if is_due(HEALTH_CHECK) {
            self.check_health();
        }
        if self.operations().mode(Daemon::Reaper) != Mode::Off && is_due(reaper::INTERVAL) {
            self.context.operations.reaper.retain(&|job| running.binary_search(&job).is_ok());
            for job in &running {
                self.reap(*job);
            }
        }
        if self.operations().mode(Daemon::Ports) != Mode::Off {
            (0..self.agents.len() as u32).for_each(|node| self.watch_port(NodeId(node)));
        }
        let operations = &mut self.context.operations;
        operations.is_monitored = false;
        if !operations.faults.active().is_empty()
            || operations.modes != [Mode::Off; 3]
            || !operations.drained.is_empty()
        {
            self.start_monitor();
        }
    }

    /// Charges each job for the whole round at the speed that faults leave it now. Stored digests depend on this sampling.
    fn count_losses(&mut self, running: &[JobId]) {
        for &job in running {
            let missing = u64::from(1_000 - self.speed_of(job, self.now()));
            let context = &mut self.context;
            let state = context.recorder.cluster_state();
            if missing > 0
                && let (Some(record), Some(truth)) = (state.job(job), context.truths.get(&job))
            {
                context.progress.lose(record, truth, state, SimDuration::from_millis(ROUND_SECS * missing));
                context.operations.tally.wasted += gpus_of(record) * ROUND_SECS * missing / 1_000;
            }
        }
        let context = &mut self.context;
        let (state, operations) = (context.recorder.cluster_state(), &mut context.operations);
        operations
            .faults
            .end(context.now, &|fault| matches!(fault.target, Target::Job(job) if state.has_ended(job)));
        let is_asking = self.login.unanswered() > 0;
        operations.drained.retain(|node| is_asking || state.is_drained(*node));
        let is_drained = |node: &&NodeId| state.is_drained(**node);
        for node in operations.drained.iter().filter(is_drained).filter(|_| context.fleet.has_gpus()) {
            operations.tally.drained += context.recorder.usage_totals.down_units(*node) * ROUND_SECS;
        }
    }

    /// Counts all of a job's work so far as wasted.
    pub(super) fn count_as_wasted(&mut self, job: JobId) {
        let Some(record) = self.cluster_state().job(job) else { return };
        let worked = self.now().since(record.started_at + self.context.progress.lost(AttemptId::of(record)));
        self.context.operations.tally.wasted += gpus_of(record) * (worked.as_micros() / 1_000_000);
    }

    /// Requests a drain through the login host, unless the node is drained or a request is pending.
    fn drain_for_daemon(&mut self, node: NodeId, reason: &str) {
        let is_asked =
            self.login.asked().any(|op| matches!(op, Op::Drain { node: other, .. } if *other == node));
        if !self.cluster_state().is_drained(node) && !is_asked {
            self.context.operations.drained.insert(node);
            let reason = NodeReason { text: reason.into(), since: self.now(), down: false };
            self.login.ask(Op::Drain { node, reason }, &mut self.context);
        }
    }

    fn note_if_healthy(&mut self, job: JobId) {
        if self.speed_of(job, self.now()) == 1_000 {
            self.context.operations.tally.healthy_jobs_hurt.insert(job);
        }
    }

    fn check_health(&mut self) {
        let hung =
            self.all_faults().active().iter().filter(|outage| outage.fault.kind == FaultKind::DriverHang);
        let is_up = |node: &NodeId| self.agents.get(node.index()).is_some_and(Agent::is_up);
        for node in hung.filter_map(|outage| outage.fault.target.node()).filter(is_up).collect::<Vec<_>>() {
            if !self.cluster_state().is_drained(node) {
                self.context.emit(Event::Found(Finding::HealthCheckFailed { node }));
            }
            self.drain_for_daemon(node, "NHC: health check timed out");
        }
    }

    /// Runs the reaper on one job. Returns `None` if the job is left alone.
    fn reap(&mut self, job: JobId) -> Option<()> {
        let (now, record) = (self.now(), self.cluster_state().job(job).filter(|job| gpus_of(job) > 0)?);
        let (start, nodes) = (record.started_at, record.placement.nodes().collect::<Vec<_>>());
        let mut samples = Vec::new();
        for node in &nodes {
            // Samples are per node, so they can't be attributed if several GPU jobs share it.
            let mut with_gpus =
                self.agents.get(node.index())?.running().filter(|part| !part.share.gpus.is_empty());
            let gpus =
                with_gpus.next().filter(|part| part.job == job && with_gpus.next().is_none())?.share.gpus;
            samples.push(self.telemetry(*node).map(|read| {
                let own: Vec<_> =
                    gpus.slots().map(|slot| *read.gpus.get(slot as usize).unwrap_or(&None)).collect();
                Sample::of(read.at, &own)
            }));
        }
        let allocation = Allocation {
            job,
            start,
            samples: &samples,
            is_drained: nodes.iter().all(|node| self.cluster_state().is_drained(*node)),
        };
        let operations = &mut self.context.operations;
        let judged = operations.reaper.judge(&allocation, now, operations.acts_on_absent_evidence);
        let is_usable =
            |sample: &Sample| sample.utilisation.is_some() && now.since(sample.at) <= reaper::MOST_GAP;
        let is_blind = judged != Err(Reason::WarmUp)
            && !samples.iter().all(|sample| sample.as_ref().is_some_and(is_usable));
        operations.tally.blind_checks += u64::from(is_blind);
        let (breach, enforced) =
            (judged.ok().filter(|breach| breach.is_new)?, operations.mode(Daemon::Reaper) == Mode::Enforce);
        let (signature, verdict) = (breach.signature, breach.verdict);
        self.context.emit(Event::Found(Finding::Waste { job, signature, verdict, enforced }));
        if enforced && verdict >= Verdict::Drain {
            self.note_if_healthy(job);
            for node in nodes {
                self.drain_for_daemon(node, &format!("gpu-reaper: job {job} is {}", signature.word()));
            }
        }
        if enforced && verdict == Verdict::Cancel {
            self.count_as_wasted(job);
            self.login.ask(Op::Order { order: Order::Cancel(job), at: now }, &mut self.context);
        }
        Some(())
    }

    /// Runs the epilogs of the parts that just ended. They query the driver directly, but unreadable
    /// telemetry affects them too.
    pub(super) fn run_epilogs(&mut self) {
        for (node, job, gpus) in std::mem::take(&mut self.context.operations.epilogs) {
            let operations = self.operations();
            let is_readable = operations.faults.since(FaultKind::TelemetryUnreadable, Some(node)).is_none();
            let probe =
                |slot| (slot, if is_readable { self.probe_gpu(node, slot) } else { Probe::Unreadable });
            let (probes, enforced) = (
                gpus.slots().map(probe).collect::<Vec<_>>(),
                operations.mode(Daemon::Validator) == Mode::Enforce,
            );
            let report = validate(&probes, enforced, operations.acts_on_absent_evidence());
            self.context.operations.tally.blind_checks +=
                u64::from(probes.iter().any(|probe| probe.1 == Probe::Unreadable));
            if report.severity >= Severity::Degraded {
                let reason: Arc<str> = report.reason.into();
                if enforced {
                    self.drain_for_daemon(node, &format!("gpu-validator: {reason}"));
                }
                self.context.emit(Event::Found(Finding::UnfitGpu { node, job, reason, enforced }));
            }
        }
    }

    fn watch_port(&mut self, node: NodeId) {
        let has = |kind| self.all_faults().since(kind, Some(node)).is_some();
        let is_blind =
            [FaultKind::TelemetryMissing, FaultKind::TelemetryLate, FaultKind::TelemetryUnreadable]
                .into_iter()
                .any(has);
        if is_blind {
            self.context.operations.tally.blind_checks += 1;
            self.context.operations.ports.remove(&node);
            return;
        }
        let (now, window) = (self.now(), SimDuration::from_secs(ALERT_WINDOW_SECS));
        let errors = self.sequence_errors(node, now);
        let per_second = (errors
            - self.sequence_errors(node, SimTime::ZERO + now.since(SimTime::ZERO + window)))
            / ALERT_WINDOW_SECS;
        let job = if let Attribution::Job(job) = self.port_attribution(node) { Some(job) } else { None };
        let operations = &mut self.context.operations;
        let (enforced, port) =
            (operations.mode(Daemon::Ports) == Mode::Enforce, operations.ports.entry(node).or_default());
        let user = job.map(|job| port.user.filter(|user| user.0 == job).unwrap_or((job, errors)));
        let before = std::mem::replace(port, PortWatch { user, is_alerting: per_second > ALERT_PER_SECOND });
        if port.is_alerting && !before.is_alerting {
            self.context.emit(Event::Found(Finding::PortErrors {
                node,
                job,
                per_second: per_second as u32,
                enforced,
            }));
            if enforced {
                self.drain_for_daemon(node, "ib-slurm-exporter: packet_seq_err");
            }
        }
    }
}

fn gpus_of(job: &JobRecord) -> u64 {
    job.placement.0.iter().map(|share| u64::from(share.gpus.len())).sum()
}
