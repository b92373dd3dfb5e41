//! Queue disciplines: FCFS, EASY, conservative, Slurm, Kubernetes, and the Kubernetes schedulers with quotas.
//!
//! The first job in the queue that doesn't fit is the *head*. Strictly, nobody passes it. Under EASY (Lifka 1995) others
//! may, as long as the head still starts by its *shadow time*: when there is room for it if all jobs before it run to their
//! time limits. The variants differ in what must still be left for the head then.
//!
//! Where jobs may use different nodes, a job that no head so far can be in the way of becomes a further head.

mod conservative;
mod easy;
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

use crate::Cluster;
use crate::pass::Pass;

use conservative::Conservative;
use easy::EasyBackfill;
use kubernetes::Kubernetes;
pub(crate) use quotas::Quotas;
use slurm::Slurm;

pub use kubernetes::BoundPod;
pub use per_pod::{FirstFit, PodOrder};
pub use quotas::check_queues;
pub(crate) use reserve::reservation;
pub(crate) use slurm::{Number, Partitions};
pub use slurm::{ParamProblem, PlanOn, SlurmOptions, SlurmParams};

/// Who may pass the first job in the queue that doesn't fit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Discipline {
    /// Nobody.
    #[default]
    Strict,
    /// A job that ends by the shadow time, or needs no more than is then free beyond the head's need; both in sums
    /// over all nodes in service. Exact where any free piece will do, optimistic where jobs need whole nodes. A head that shares
    /// with nobody, wants a single NVSwitch domain or may not have many nodes is treated as by [`Discipline::EasyMachine`].
    EasyCount,
    /// A job that ends by the shadow time, or leaves the head's reserved nodes enough for it then. The head reserves the
    /// nodes that the placement rule chooses at the shadow time.
    EasyMachine,
    /// As [`Discipline::EasyCount`], but what a longer job may use is what is free *now* beyond the head's need: the seed
    /// lab's first version. Memory is not looked at.
    EasyAggregate,
    /// Every job has a reservation, and a job may pass others if it delays none of them. When something becomes free, each
    /// job in queue order moves up to its earliest slot. In sums where any free piece will do for everyone in the queue;
    /// else on certain nodes.
    Conservative,
    /// As [`Discipline::Conservative`], but all reservations are made anew in queue order at every event. A job may lose an
    /// early slot to one ahead of it.
    ConservativeReplan,
    /// As [`Discipline::Conservative`], but on certain nodes always: the lowest-numbered that are free over the whole slot.
    ConservativeMachine,
    /// Slurm's two schedulers: a strict main pass on each event, backfill cycles on a timer that plan everyone.
    Slurm(SlurmParams),
    /// As [`Discipline::Slurm`], with options that are not the defaults. [`Discipline::slurm`] chooses between the two.
    SlurmWith {
        /// What [`Discipline::Slurm`] has.
        #[serde(default)]
        params: SlurmParams,
        /// The rest.
        options: SlurmOptions,
    },
    /// kube-scheduler with this profile: each pod of a job is bound by itself, as soon as it is tried and fits, and holds its share
    /// until the last one is. A job whose first pod has waited for the job's time limit starts over. Nobody has a reservation.
    Kubernetes(Profile),
    /// kube-scheduler with this profile, where each pod works [on its own](Discipline::is_per_pod) and may preempt others.
    #[serde(skip_deserializing)]
    KubeScheduler(Profile),
    /// A simple baseline for pods, each of which works [on its own](Discipline::is_per_pod).
    #[serde(skip_deserializing)]
    FirstFit(FirstFit),
    /// Kueue, Volcano or KAI, on the [cluster's queues](Cluster::queues). A job starts once all its pods are bound. An evicted job
    /// is requeued whole, at once and with its original submit time. Nobody has a reservation.
    Queues(Kind),
}

impl Discipline {
    /// Slurm's schedulers: [`Discipline::Slurm`] if the options are the defaults.
    pub fn slurm(params: SlurmParams, options: SlurmOptions) -> Discipline {
        match options == SlurmOptions::default() {
            true => Discipline::Slurm(params),
            false => Discipline::SlurmWith { params, options },
        }
    }

    /// Its parameters, if it is Slurm's.
    pub const fn slurm_params(&self) -> Option<SlurmParams> {
        match self {
            Discipline::Slurm(params) | Discipline::SlurmWith { params, .. } => Some(*params),
            _ => None,
        }
    }

    /// Whether it is [`Discipline::Kubernetes`].
    pub const fn is_kubernetes(&self) -> bool {
        matches!(self, Discipline::Kubernetes(_))
    }

    /// Which scheduler it is, if it is [`Discipline::Queues`].
    pub const fn queue_kind(&self) -> Option<Kind> {
        match self {
            Discipline::Queues(kind) => Some(*kind),
            _ => None,
        }
    }

    /// Whether every eligible job has a reservation.
    pub const fn is_conservative(&self) -> bool {
        matches!(
            self,
            Discipline::Conservative | Discipline::ConservativeReplan | Discipline::ConservativeMachine
        )
    }

    /// Its options; the defaults if it has none.
    pub fn slurm_options(&self) -> SlurmOptions {
        match self {
            Discipline::SlurmWith { options, .. } => *options,
            _ => SlurmOptions::default(),
        }
    }
}

/// A discipline at work, with what it keeps from pass to pass.
#[derive(Clone, Debug)]
pub(crate) enum DisciplineState {
    Easy(EasyBackfill),
    Conservative(Box<Conservative>),
    Slurm(Box<Slurm>),
    Kubernetes(Box<Kubernetes>),
    Quotas(Box<Quotas>),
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
            Discipline::Slurm(params) | Discipline::SlurmWith { params, .. } => {
                DisciplineState::Slurm(Box::new(Slurm::new(*params)))
            }
            Discipline::Kubernetes(profile) | Discipline::KubeScheduler(profile) => {
                DisciplineState::Kubernetes(Box::new(Kubernetes::new(*profile)))
            }
            Discipline::Queues(kind) => DisciplineState::Quotas(Box::new(Quotas::new(*kind))),
        }
    }

    /// The yardstick of a discipline that has one.
    #[cfg(test)]
    pub(crate) fn plain(discipline: &Discipline) -> DisciplineState {
        match discipline {
            Discipline::Slurm(params) | Discipline::SlurmWith { params, .. } => {
                DisciplineState::Slurm(Box::new(Slurm::plain(*params)))
            }
            _ => DisciplineState::new(discipline),
        }
    }

    fn conservative(replans: bool, by_node: bool) -> DisciplineState {
        DisciplineState::Conservative(Box::new(Conservative::new(replans, by_node)))
    }

    /// Makes a pass. `planned` is what the last pass wanted to start.
    pub(crate) fn run(&mut self, pass: &mut Pass<'_>, planned: &[JobId]) {
        match self {
            DisciplineState::Easy(easy) => easy.run(pass, planned),
            DisciplineState::Conservative(conservative) => conservative.run(pass, planned),
            DisciplineState::Slurm(slurm) => slurm.run(pass, planned),
            DisciplineState::Kubernetes(kubernetes) => kubernetes.run(pass),
            DisciplineState::Quotas(quotas) => quotas.run(pass),
        }
    }

    /// When it wants to make a pass even if nothing happens.
    pub(crate) fn wake_at(&self, cluster: &Cluster, now: SimTime) -> Option<SimTime> {
        match self {
            DisciplineState::Easy(_) => None,
            DisciplineState::Conservative(conservative) => conservative.wake_at(cluster, now),
            DisciplineState::Slurm(slurm) => slurm.wake_at(cluster, now),
            DisciplineState::Kubernetes(kubernetes) => kubernetes.wake_at(),
            DisciplineState::Quotas(quotas) => quotas.wake_at(),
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
