//! Checks a command, and hands it to the part of the world that it concerns.

use std::sync::Arc;

use switchyard_model::GpuFault;

use super::workload::limit_model;
use super::{World, arrival_rate, node_name, requests};
use crate::cluster_state::{NodeReason, Op, Order, OrderError, check_limit};
use crate::command::{Command, Intervention};
use crate::command_error::CommandError;
use crate::endpoint::Endpoint;
use crate::event::Event;
use crate::faults::Fault;
use crate::faults::Target;
use crate::net::LinkConditions;
use crate::scenario::ListedJob;

/// The maximum clock drift, in microseconds gained or lost per second.
const DRIFT_MAX: i32 = 500_000;
/// The maximum length of a node's reason, in characters.
const REASON_MAX: usize = 1_000;

impl World {
    /// Checks that the command's targets exist.
    pub(super) fn check_targets(&self, command: &Command) -> Result<(), CommandError> {
        let hosts = self.context.net.hosts();
        let (racks, feeds) = (hosts.racks(), hosts.feeds());
        match command {
            Command::FailLeaf(rack) | Command::RestoreLeaf(rack) if rack.0 >= racks => {
                return Err(CommandError::NoSuchRack { rack: *rack, racks });
            }
            Command::FailFeed(feed) | Command::RestoreFeed(feed) if *feed >= feeds => {
                return Err(CommandError::NoSuchFeed { feed: *feed, feeds });
            }
            Command::Weather { set, .. } => {
                LinkConditions::new([0; 11])
                    .with(set)
                    .problem()
                    .map_or(Ok(()), |why| Err(CommandError::Weather(why)))?;
            }
            Command::SetClock { drift_ppm, .. } if drift_ppm.saturating_abs() > DRIFT_MAX => {
                return Err(CommandError::Clock);
            }
            Command::Order(
                Order::Hold(job)
                | Order::Release(job)
                | Order::Requeue(job)
                | Order::Cancel(job)
                | Order::SetLimit { job, .. }
                | Order::SetNice { job, .. },
            ) if !self.context.truths.contains_key(job) => {
                return Err(OrderError::NoSuchJob(*job).into());
            }
            Command::Order(Order::SetLimit { limit, .. }) => check_limit(*limit)?,
            Command::Drain { reason, .. }
                if reason.chars().nth(REASON_MAX).is_some() || reason.contains(char::is_control) =>
            {
                return Err(CommandError::Reason);
            }
            Command::BreakGpu { fault: GpuFault::Unavailable, .. } => {
                return Err(CommandError::NotOwnGpuFault);
            }
            Command::Inject(fault) | Command::Repair(fault) => self.check_fault(fault)?,
            Command::SetPolicy(_) | Command::SetQueues(_) => self.check_queue_change(command)?,
            Command::SetLimits(model) => limit_model(model).map(drop)?,
            Command::SetArrivalRate(percent) => arrival_rate::check(*percent)?,
            Command::SetScript(text) => self.policy_for_script(text).map(drop)?,
            Command::Submit { nodes, limit, .. } => self.check_job(*nodes, *limit)?,
            Command::SubmitJob(job) => self.job_for(job).map(drop)?,
            Command::CreateReservation(reservation) => requests::check_reservation(reservation)?,
            _ => {}
        }
        let (replicas, nodes) = (self.replicas.len(), self.agents.len());
        for endpoint in command.named() {
            match endpoint {
                Endpoint::Replica(replica) if replica.index() >= replicas => {
                    return Err(CommandError::NoSuchReplica { replica, replicas });
                }
                Endpoint::Node(node) if node.index() >= nodes => {
                    return Err(CommandError::NoSuchNode { node, nodes });
                }
                _ => {}
            }
        }
        if let Command::BreakGpu { node, gpu, .. }
        | Command::ResetGpu { node, gpu }
        | Command::Inject(Fault { target: Target::Gpu(node, gpu), .. }) = command
        {
            let machine = self.context.fleet.node(*node);
            let gpus = machine.map_or(0, |node| node.capacity.gpus);
            if *gpu >= gpus {
                let node = node_name(&self.context.fleet, *node);
                return Err(CommandError::NoSuchGpu { node, gpu: *gpu, gpus });
            }
        }
        Ok(())
    }

    /// Carries out a command without a record of it.
    pub(super) fn execute(&mut self, command: &Command) -> Result<(), CommandError> {
        self.check_targets(command)?;
        self.check_request(command)?;
        self.dispatch(command)?;
        // This comes last because a refused command must leave no trace.
        self.resume_all_heartbeats();
        self.update_all_spares();
        self.context.checker.disturbed();
        Ok(())
    }

    fn dispatch(&mut self, command: &Command) -> Result<(), CommandError> {
        let context = &mut self.context;
        match command {
            Command::SetBackfill(on) => self.login.ask(Op::SetBackfill(*on), context),
            Command::SetPolicy(name) => self.login.ask(Op::SetPolicy(Arc::clone(name)), context),
            Command::SetScript(text) => self.set_script(text)?,
            Command::SetLimits(model) => self.set_limits(limit_model(model)?),
            Command::SetArrivalRate(percent) => self.set_arrival_rate(*percent),
            Command::Ask { at, by } => self.login.inquire(*at, *by, context),
            Command::Order(order) => {
                let boots = matches!(*order, Order::Resume(node) if self.login.asked().any(|op| op.takes_down(node))
                    || context.recorder.cluster_state().node_reason(node).is_some_and(|reason| reason.down));
                // A request that is still on its way may change the answer. The log checks the order again.
                match self.login.asked().filter(|op| op.affects(*order)).last() {
                    Some(Op::Order { order: last, .. })
                        if last == order && !matches!(order, Order::ReplaceReplica(_)) =>
                    {
                        return Err(OrderError::IsSo.into());
                    }
                    Some(_) => {}
                    None => context.recorder.cluster_state().order_error(*order).map_or(Ok(()), Err)?,
                }
                self.login.ask(Op::Order { order: *order, at: context.now }, context);
                if let (true, Order::Resume(node)) = (boots, *order) {
                    self.boot_if_able(Endpoint::Node(node));
                }
            }
            Command::Drain { node, reason, down } => {
                let reason = NodeReason { text: Arc::clone(reason), since: context.now, down: *down };
                self.login.ask(Op::Drain { node: *node, reason }, context);
            }
            &Command::Submit { nodes, runs, limit } => {
                let job = ListedJob { at: self.now(), nodes, runs, limit, ..ListedJob::default() };
                self.add_job(self.queued_job_for(&job)?);
            }
            Command::SubmitJob(request) => {
                let job = self.queued_job_for(request)?;
                if let Some(interval) = request.checkpoint {
                    self.context.progress.set_interval(job.spec.id, interval);
                }
                self.name_added_job(job.spec.id, request);
                self.add_job(job);
            }
            Command::CreateReservation(reservation) => {
                self.login.ask(Op::CreateReservation(reservation.clone()), context);
            }
            Command::DeleteReservation(name) => {
                self.login.ask(Op::DeleteReservation(Arc::clone(name)), context);
            }
            Command::SetQueues(queues) => self.login.ask(Op::SetQueues(Arc::clone(queues)), context),
            Command::SetReclaim(on) => self.login.ask(Op::SetReclaim(*on), context),
            command => self.apply_fault(command)?,
        }
        Ok(())
    }

    pub(super) fn execute_and_record(&mut self, command: Command) -> Result<(), CommandError> {
        self.execute(&command)?;
        let intervention = Intervention { at: self.context.now, command };
        if let Ok(bytes) = serde_json::to_vec(&intervention) {
            self.digest.absorb(&bytes);
        }
        self.context.emit(Event::Intervened(intervention.command.clone()));
        self.interventions.push(intervention);
        Ok(())
    }
}
