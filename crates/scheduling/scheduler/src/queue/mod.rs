//! Queue disciplines: FCFS, EASY, conservative, Slurm, Kubernetes, and the Kubernetes schedulers with quotas.
//!
//! The first job in the queue that doesn't fit is the *head*. Under strict FCFS, no later job starts before it. Under
//! EASY backfill (Lifka 1995), later jobs may start as long as the head can still start at its *shadow time*, which is
//! when it fits if all jobs before it run to their time limits. The EASY variants differ in what they reserve for the
//! head.
//!
//! When jobs may use different nodes, a job that can't conflict with any earlier head becomes another head.
//!
//! Once a job needs a named resource, the disciplines change as follows:
//!
//! - **FCFS, EASY, conservative:** A reservation holds its GPUs and named resources. All EASY variants reserve nodes,
//!   as `easy-machine` does. Conservative reservations are made again once, when that first job arrives.
//! - **Slurm:** Backfill still reserves whole nodes, but finds start times from exact job ends, without the rounding of
//!   `select/cons_tres`. Preemption frees named resources.
//! - **Kubernetes:** They are extended resources of each pod, and `millicpu` adds to its CPU request.
//!
//! # Which jobs block others
//!
//! | a job that is waiting for | under every discipline except `slurm` |
//! |---|---|
//! | a begin time, dependency, array throttle, limit, or its own advance reservation | blocks no job, and has no reservation |
//! | out-of-service nodes | blocks no job, because their return can't be predicted |
//! | licenses, or nodes in another advance reservation | keeps its place, and later jobs may not delay its planned start |
//!
//! Under conservative backfill, an array gets as many reservations as it may have running tasks. Another task
//! starts only if its time limit expires before those begin.

mod conservative;
mod easy;
mod guarantees;
mod kubernetes;
mod names;
mod per_pod;
mod quotas;
mod reserve;
mod slurm;

use serde::{Deserialize, Serialize};
use switchyard_kube::Profile;
use switchyard_model::{JobId, SimTime};
use switchyard_queues::Kind;

use crate::custom::CustomPass;
use crate::pass::Pass;
use crate::state::Note;
use crate::{Cluster, Policy, SchedulerState};

use conservative::{Conservative, capacity_hash};
use easy::EasyBackfill;
use kubernetes::Kubernetes;
pub(crate) use quotas::Quotas;
use slurm::Slurm;

pub(crate) use conservative::SavedSlot;
pub use guarantees::{Guarantees, Reserves};
pub use kubernetes::BoundPod;
pub use per_pod::{FirstFit, PodOrder};
pub use quotas::check_queues;
pub(crate) use reserve::reservation;
pub(crate) use slurm::{Number, Partitions};
pub use slurm::{ParamProblem, PlanOn, SlurmParams};

/// The queue discipline, which decides whether later jobs may start before the *head*: the first job in the queue that
/// doesn't fit. The head's *shadow time* is when it fits if all jobs before it run to their time limits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Discipline {
    /// No backfill. The head blocks the jobs behind it.
    #[default]
    Strict,
    /// EASY backfill by resource totals. A job is backfilled if it ends by the shadow time, or needs no more than the
    /// head leaves free at that time, summed over all nodes in service. This is exact when any free resources will do,
    /// and optimistic when jobs need whole nodes. A head that is exclusive, needs one NVSwitch domain or has a maximum
    /// node count is handled as in [`Discipline::EasyMachine`].
    EasyCount,
    /// EASY backfill with reserved nodes. A job is backfilled if it ends by the shadow time, or leaves enough for the
    /// head on the nodes that the placement rule reserved for it.
    EasyMachine,
    /// Like [`Discipline::EasyCount`], but a job that runs past the shadow time may only use what is free *now* beyond
    /// the head's request. Memory is ignored. This matches the first version of slurm-scheduler-lab.
    EasyAggregate,
    /// Conservative backfill. Every job has a reservation, and a job is backfilled only if it delays none of them. When
    /// resources are freed, each job moves up to its earliest slot, in queue order. Reservations are resource totals if
    /// any free resources will do for every pending job, and specific nodes otherwise.
    Conservative,
    /// Like [`Discipline::Conservative`], but all reservations are rebuilt in queue order at every event, so a job can
    /// lose an early slot to one ahead of it.
    ConservativeReplan,
    /// Like [`Discipline::Conservative`], but it always reserves specific nodes: the lowest-numbered ones that are free
    /// for the whole slot.
    ConservativeMachine,
    /// Slurm's two schedulers: a main pass without backfill after each event, and periodic backfill cycles that plan
    /// the queue.
    Slurm(SlurmParams),
    /// kube-scheduler with this profile. Each pod of a job is bound separately as soon as it is tried and fits, and
    /// holds its resources until the last one is bound. A job starts over if its first pod has waited for the job's
    /// time limit. There are no reservations.
    Kubernetes(Profile),
    /// kube-scheduler with this profile, where each pod works [on its own](Discipline::is_per_pod) and may preempt others.
    #[serde(skip_deserializing)]
    KubeScheduler(Profile),
    /// A simple baseline for pods, each of which works [on its own](Discipline::is_per_pod).
    #[serde(skip_deserializing)]
    #[cfg_attr(feature = "schemars", schemars(with = "()"))]
    FirstFit(FirstFit),
    /// Kueue, Volcano or KAI, on the [cluster's queues](Cluster::queues). A job starts once all its pods are bound. An
    /// evicted job is requeued whole, at once and with its original submit time. There are no reservations.
    Queues(Kind),
    /// The [`schedule`](crate::CustomScheduler::schedule) function of a custom scheduler. There are no reservations.
    Custom,
}

impl Discipline {
    /// The `SchedulerParameters`, or `None` if this is not a Slurm discipline.
    pub const fn slurm_params(&self) -> Option<SlurmParams> {
        match self {
            Discipline::Slurm(params) => Some(*params),
            _ => None,
        }
    }

    /// Whether it is [`Discipline::Kubernetes`].
    pub const fn is_kubernetes(&self) -> bool {
        matches!(self, Discipline::Kubernetes(_))
    }

    /// Whether jobs evicted under this discipline use their [grace
    /// period](switchyard_queues::Queues::saves_on_eviction) to write a checkpoint.
    pub const fn saves_in_grace_period(&self) -> bool {
        matches!(self, Discipline::Queues(_) | Discipline::Custom)
    }

    /// Which of Kueue, Volcano and KAI this is, or `None` for any discipline other than [`Discipline::Queues`].
    pub const fn queue_kind(&self) -> Option<Kind> {
        match self {
            Discipline::Queues(kind) => Some(*kind),
            _ => None,
        }
    }

    /// Whether every eligible job has a reservation.
    pub const fn is_conservative(&self) -> bool {
        matches!(self.guarantees().reserves, Reserves::All)
    }
}

/// A discipline together with the state that it keeps between passes.
#[derive(Clone, Debug)]
pub(crate) enum DisciplineState {
    Easy(EasyBackfill),
    Conservative(Box<Conservative>),
    Slurm(Box<Slurm>),
    Kubernetes(Box<Kubernetes>),
    Quotas(Box<Quotas>),
    Custom(Box<CustomPass>),
}

impl DisciplineState {
    pub(crate) fn new(discipline: &Discipline) -> DisciplineState {
        debug_assert!(!discipline.is_per_pod(), "a plan starts whole jobs");
        match discipline {
            Discipline::Strict
            | Discipline::FirstFit(_)
            | Discipline::EasyCount
            | Discipline::EasyMachine
            | Discipline::EasyAggregate => DisciplineState::Easy(EasyBackfill::default()),
            Discipline::Conservative => DisciplineState::conservative(false, false),
            Discipline::ConservativeReplan => DisciplineState::conservative(true, false),
            Discipline::ConservativeMachine => DisciplineState::conservative(false, true),
            Discipline::Slurm(params) => DisciplineState::Slurm(Box::new(Slurm::new(*params))),
            Discipline::Kubernetes(profile) | Discipline::KubeScheduler(profile) => {
                DisciplineState::Kubernetes(Box::new(Kubernetes::new(*profile)))
            }
            Discipline::Queues(kind) => DisciplineState::Quotas(Box::new(Quotas::new(*kind))),
            Discipline::Custom => DisciplineState::Custom(Box::default()),
        }
    }

    fn conservative(replans: bool, by_node: bool) -> DisciplineState {
        DisciplineState::Conservative(Box::new(Conservative::new(replans, by_node)))
    }

    /// Runs a scheduling pass. `planned` lists the jobs that the previous pass decided to start.
    pub(crate) fn run(&mut self, pass: &mut Pass<'_>, planned: &[JobId]) {
        match self {
            DisciplineState::Easy(easy) => easy.run(pass, planned),
            DisciplineState::Conservative(conservative) => conservative.run(pass, planned),
            DisciplineState::Slurm(slurm) => slurm.run(pass, planned),
            DisciplineState::Kubernetes(kubernetes) => kubernetes.run(pass),
            DisciplineState::Quotas(quotas) => quotas.run(pass),
            DisciplineState::Custom(custom) => custom.run(pass),
        }
    }

    /// When the next pass is due even if nothing else happens.
    pub(crate) fn wake_at(&self, cluster: &Cluster, now: SimTime) -> Option<SimTime> {
        match self {
            DisciplineState::Easy(_) => None,
            DisciplineState::Custom(custom) => custom.wake_at(),
            DisciplineState::Conservative(conservative) => conservative.wake_at(cluster, now),
            DisciplineState::Slurm(slurm) => slurm.wake_at(cluster, now),
            DisciplineState::Kubernetes(kubernetes) => kubernetes.wake_at(),
            DisciplineState::Quotas(quotas) => quotas.wake_at(),
        }
    }

    /// The parts of a [`SchedulerState`]: what the discipline has decided about jobs, and a hash of the capacity that it
    /// has planned on.
    pub(crate) fn notes(&self, cluster: &Cluster) -> (Vec<(JobId, Note)>, u64) {
        match self {
            DisciplineState::Easy(_) | DisciplineState::Kubernetes(_) => (Vec::new(), 0),
            DisciplineState::Conservative(conservative) => {
                (conservative.notes(cluster), capacity_hash(cluster))
            }
            DisciplineState::Slurm(slurm) => (slurm.preemptor.notes(), 0),
            DisciplineState::Quotas(quotas) => (quotas.notes(), 0),
            DisciplineState::Custom(custom) => (custom.notes(), 0),
        }
    }

    pub(crate) fn restore(&mut self, state: &SchedulerState, policy: &Policy) {
        match self {
            DisciplineState::Easy(_) | DisciplineState::Kubernetes(_) => {}
            DisciplineState::Conservative(conservative) => conservative.restore(state),
            DisciplineState::Slurm(slurm) => slurm.preemptor.restore(state),
            DisciplineState::Quotas(quotas) => quotas.restore(state),
            DisciplineState::Custom(custom) => custom.restore(state, policy),
        }
    }

    /// See [`Scheduler::bound_pods`](crate::Scheduler::bound_pods).
    pub(crate) fn bound_pods(&self) -> impl Iterator<Item = (JobId, &[BoundPod])> {
        let kubernetes =
            if let DisciplineState::Kubernetes(kubernetes) = self { Some(kubernetes) } else { None };
        let of_kubernetes = kubernetes.into_iter().flat_map(|kubernetes| kubernetes.bound_pods());
        of_kubernetes.chain(self.quotas().into_iter().flat_map(Quotas::bound_pods))
    }

    pub(crate) fn restore_pods(&mut self, job: JobId, pods: &[BoundPod]) {
        match self {
            DisciplineState::Kubernetes(kubernetes) => kubernetes.restore(job, pods),
            DisciplineState::Quotas(quotas) => quotas.restore_pods(job, pods),
            _ => {}
        }
    }

    pub(crate) fn quotas(&self) -> Option<&Quotas> {
        if let DisciplineState::Quotas(quotas) = self { Some(quotas) } else { None }
    }
}
