//! Pending reasons: the main reason that a job hasn't started, with evidence that can be checked.
//!
//! # Adding a pending reason
//!
//! Add the variant to this file, and word it in `sentence.rs`, `evidence.rs`, `remedy.rs` and `slurm.rs` next to it.
//! `crates/scheduling/scheduler/src/pass/explain.rs` detects it, and `crates/simulation/actions/src/queue/cause.rs` groups it for the page.
//! If it can keep a job from ever starting, also see `crates/simulation/sim/src/world/never_starting.rs` and
//! `crates/analysis/forecast/src/play.rs`.

mod evidence;
mod remedy;
mod sentence;
mod shortage;
mod slurm;
mod topology;
mod wording;

use std::sync::Arc;

use switchyard_model::{DependencyKind, JobId, Outcome, Resources, SimDuration, SimTime};
use switchyard_queues::StepKind;

use crate::Request;
use crate::limits::{Excess, LimitScope};

pub use shortage::Shortage;
pub use topology::TopologyProblem;
pub use wording::Wording;

/// The main reason that a job is pending, with its evidence.
///
/// [`Display`](std::fmt::Display) gives a one-sentence summary, [`Reason::evidence`] gives the supporting numbers, and
/// [`Reason::slurm_code`] is what `squeue` would show.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Reason {
    /// Too few resources are free, even in total.
    Resources(Shortage),
    /// Enough resources are free in total, but they are too fragmented for the job.
    FragmentedResources(Shortage),
    /// Enough GPUs are free in total, but not in one NVSwitch domain.
    ScatteredDomains {
        /// The job's request.
        ask: Request,
        /// How many GPUs are free on the nodes that the job may use.
        free: u32,
        /// The number of domains that the free GPUs are in.
        domains: u32,
        /// The most free GPUs in any one domain.
        most: u32,
    },
    /// The job is exclusive, and too few nodes are idle.
    NotIdle {
        /// The minimum number of nodes that the job needs.
        nodes: u32,
        /// The number of idle nodes that could hold part of the job.
        idle: u32,
        /// The number of nodes that the job may use.
        among: u32,
    },
    /// Enough resources are free, but they are spread over more nodes than the job allows.
    TooSpread {
        /// The job's request.
        ask: Request,
        /// The fewest nodes that the job would fit on now.
        nodes: u32,
        /// The job's maximum node count.
        most: u32,
    },
    /// Too little of a generic resource (GRES) or GPU model that the job requests is free.
    NamedResource {
        /// The resource's name, such as `rdma/ib` or `gpu:a100`.
        name: Arc<str>,
        /// The job's request.
        ask: Request,
        /// How many of the job's nodes or tasks fit now.
        fits: u32,
    },
    /// Too few of the job's licenses are free.
    Licences {
        name: Arc<str>,
        /// The number of licenses that the job needs.
        asked: u32,
        /// The number of free licenses.
        free: u32,
        /// The number of licenses that the site has.
        total: u32,
    },
    /// The job fits now, but backfilling it could delay the reservation of the first job in the queue.
    WouldDelayReservation {
        /// The first job in the queue.
        head: JobId,
        /// The start of the reservation for `head`.
        until: SimTime,
        /// The time left until the reservation.
        left: SimDuration,
        /// This job's time limit.
        limit: SimDuration,
    },
    /// The job is behind the first job in the queue, which can't start yet.
    BehindHead {
        /// The first job in the queue.
        head: JobId,
        /// What would let this job start first.
        passing: PassingBy,
    },
    /// The job fits and no job is ahead of it, but the scheduler hasn't reached it yet.
    NotReached {
        /// The mechanism, such as a backfill cycle, that will next consider the job.
        passing: PassingBy,
    },
    /// The job fits, but a custom scheduler didn't start it.
    NotChosen,
    /// The job would fit if all nodes were in service, with all their GPUs.
    NodesUnavailable {
        /// The job's request.
        ask: Request,
        /// How many of the job's nodes or tasks the nodes in service could hold if they were empty.
        in_service: u32,
        /// How many nodes are out of service.
        unavailable: u32,
        /// The number of failed GPUs on the nodes in service.
        broken_gpus: u32,
    },
    /// The job would fit if an advance reservation didn't block nodes.
    ReservedNodes {
        /// The job's request.
        ask: Request,
        /// How many of the job's nodes or tasks the unreserved nodes could hold if they were empty.
        open: u32,
        /// The advance reservation.
        reservation: Arc<str>,
        /// When the reservation begins.
        start: SimTime,
        end: SimTime,
        /// Whether the reservation is for maintenance, so that no job may use it.
        maintenance: bool,
    },
    /// The job wouldn't fit even on the idle cluster.
    NeverFits {
        /// The job's request.
        ask: Request,
    },
    /// The job wouldn't fit on the nodes that match its constraints, even if they were idle.
    BadConstraints {
        /// The job's request.
        ask: Request,
        /// The job's constraints, such as "in partition \"gpu\" with feature \"ib\"".
        wants: String,
        /// The number of nodes that match.
        nodes: u32,
    },
    /// No NVSwitch domain can hold the job, even when it is empty.
    NoSuchDomain {
        /// The job's request.
        ask: Request,
        /// The most GPUs that a domain has.
        most: u32,
    },
    /// The job's begin time hasn't come, or its requeue delay hasn't ended.
    BeginTime {
        /// When the job may start.
        at: SimTime,
        /// Whether the job has run before.
        requeued: bool,
    },
    /// The job is held.
    Held,
    /// Another job has to start or end first.
    Dependency {
        /// The job that it depends on.
        on: JobId,
        /// The type of dependency.
        kind: DependencyKind,
        /// The current state of the job that it depends on.
        state: Predecessor,
    },
    /// A dependency can never be satisfied, because of how the other job ended.
    DependencyNeverSatisfied {
        /// The job that it depends on.
        on: JobId,
        /// The type of dependency.
        kind: DependencyKind,
        /// How the other job ended; `None` if it left the queue without running.
        outcome: Option<Outcome>,
    },
    /// The job's array has reached its limit on simultaneously running tasks.
    ArrayTaskLimit {
        array: JobId,
        /// The number of running tasks.
        running: u32,
        /// The array's limit.
        throttle: u32,
    },
    /// The job's partition is down, so it starts no jobs.
    PartitionDown { partition: Arc<str> },
    /// There is no such partition.
    UnknownPartition { partition: Arc<str> },
    /// The job's time limit exceeds its partition's maximum.
    PartitionTimeLimit {
        partition: Arc<str>,
        /// This job's time limit.
        limit: SimDuration,
        /// The partition's maximum time limit.
        most: SimDuration,
    },
    /// The job needs more nodes than its partition allows.
    PartitionNodeLimit {
        partition: Arc<str>,
        /// The number of nodes that the job needs.
        nodes: u32,
        /// The partition's maximum node count.
        most: u32,
    },
    /// The job would exceed a limit of its QOS, account or user.
    Limit {
        /// The QOS, account or user that the limit belongs to.
        of: LimitOf,
        /// The jobs whose usage counts toward the limit.
        scope: LimitScope,
        /// The limit, the current usage and the job's request.
        excess: Excess,
    },
    /// The job can't start in the advance reservation that it requests.
    Reservation {
        name: Arc<str>,
        /// The problem with the reservation.
        problem: ReservationProblem,
    },
    /// Under Kubernetes, not all of the job's pods are bound.
    PodsPending {
        /// The job's total number of pods.
        pods: u32,
        /// The number of the job's pods that are bound and waiting for the rest.
        bound: u32,
        /// The resources that the bound pods hold.
        held: Resources,
        /// The scheduler's message for the next unbound pod, or `None` if that pod fits and is waiting for its scheduling attempt.
        message: Option<Arc<str>>,
    },
    /// Slurm's topology plugin finds no suitable nodes.
    Topology(TopologyProblem),
    /// The job fits, but is part of a heterogeneous job, whose components start together.
    Component {
        /// A component that can't start now.
        other: JobId,
    },
    /// Kueue, Volcano or KAI left the job pending. The fields hold the last step of that scheduler's explanation.
    Queued {
        /// [`StepKind::NoQuota`], [`StepKind::NoRoom`] or [`StepKind::Wait`].
        kind: StepKind,
        /// A one-sentence summary of why the job is pending.
        text: Arc<str>,
        /// A sentence with the reason or the numbers.
        detail: Arc<str>,
    },
    /// The job's account has no queue, or the queues are invalid.
    NoQueue {
        /// What is wrong, in a sentence.
        problem: Arc<str>,
    },
    /// The job is one of several jobs that keep evicting each other.
    EvictionLoop {
        /// All jobs in the loop.
        jobs: Arc<[JobId]>,
    },
}

/// What would let a job start before the first job in the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PassingBy {
    /// Nothing, because the policy has no backfill.
    Nobody,
    /// The job fits now and might be backfilled, but backfill is off.
    Backfill,
    /// A backfill cycle could start the job, but none has so far.
    Cycle,
    /// The job has a reservation, which moves up in queue order when resources are freed.
    MovingUp,
}

/// The state of a job that another job depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Predecessor {
    /// The job is unknown. Either it hasn't been submitted yet, or the ID is wrong.
    Unknown,
    /// The job is pending.
    Waits,
    /// The job is running.
    Runs,
}

/// The QOS, account or user that the limit belongs to.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum LimitOf {
    /// A QOS.
    Qos(Arc<str>),
    /// An account.
    Account(Arc<str>),
    /// A user in an account.
    User { user: Arc<str>, account: Arc<str> },
}

/// The reason that a job can't start in the advance reservation that it requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum ReservationProblem {
    /// The reservation hasn't begun.
    Ahead { start: SimTime },
    /// No reservation has that name.
    Unknown,
    /// The reservation has ended.
    Over {
        /// When it ended.
        end: SimTime,
    },
    /// The job isn't allowed to use the reservation.
    Denied,
    /// The reservation is shorter than the job's time limit.
    TooShort {
        /// The reservation's duration.
        length: SimDuration,
        /// This job's time limit.
        limit: SimDuration,
    },
    /// The time left in the reservation is shorter than the job's time limit.
    Closing {
        /// The time left in the reservation.
        left: SimDuration,
        /// This job's time limit.
        limit: SimDuration,
    },
}
