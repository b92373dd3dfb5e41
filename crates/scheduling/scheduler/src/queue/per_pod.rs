//! The disciplines under which each pod runs on its own, and the settings that all disciplines for pods share.

use serde::Serialize;
use switchyard_kube::Profile;

use super::Discipline;

/// A baseline of k8s-gpu-scheduler-lab: every five seconds, one pass binds each pod to the first node that fits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct FirstFit {
    /// The order in which pods are tried.
    pub order: PodOrder,
    /// Whether an unschedulable pod is retried only after another pod leaves and a backoff expires, instead of in every pass.
    pub has_queue: bool,
    /// The seed of [`PodOrder::Random`].
    pub seed: u64,
}

/// The order in which [`FirstFit`] tries pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum PodOrder {
    /// The oldest pod first.
    Fifo,
    /// Pods and nodes in random order.
    Random {
        /// Whether the nodes are shuffled even in passes that try no pod. k8s-gpu-scheduler-lab's published results use
        /// both settings.
        draws_when_idle: bool,
    },
    /// The pod with the most GPUs first.
    Largest,
    /// The highest priority first. A pod that doesn't fit preempts jobs of lower priority.
    Preempt,
}

impl Discipline {
    pub(crate) const fn first_fit(order: PodOrder) -> Discipline {
        Discipline::FirstFit(FirstFit { order, has_queue: true, seed: 0 })
    }

    /// Whether each pod runs from the moment it is bound, so that a job has no single start.
    ///
    /// A [`Plan`](crate::Plan) starts whole jobs, so [`replay`](crate::replay) refuses these disciplines. The commands `replay`,
    /// `compare` and `sweep` run them pod by pod, and the simulated cluster runs [`with_whole_jobs`](Self::with_whole_jobs).
    pub const fn is_per_pod(&self) -> bool {
        matches!(self, Discipline::KubeScheduler(_) | Discipline::FirstFit(_))
    }

    /// The same scheduler for a driver that starts whole jobs: kube-scheduler still binds one pod at a time, but a job's pods
    /// wait for each other. That changes nothing for jobs of one pod. Other disciplines are returned as they are.
    #[must_use]
    pub const fn with_whole_jobs(self) -> Discipline {
        match self {
            Discipline::KubeScheduler(profile) => Discipline::Kubernetes(profile),
            other => other,
        }
    }

    /// Whether this discipline schedules pods, and so has its own queue order and placement.
    pub const fn binds_pods(&self) -> bool {
        self.is_per_pod() || self.is_kubernetes() || self.queue_kind().is_some()
    }

    /// The kube-scheduler profile, or `None` if this discipline has none.
    pub const fn profile_mut(&mut self) -> Option<&mut Profile> {
        match self {
            Discipline::Kubernetes(profile) | Discipline::KubeScheduler(profile) => Some(profile),
            _ => None,
        }
    }

    /// The discipline's random seed, or `None` if it has none.
    pub const fn seed_mut(&mut self) -> Option<&mut u64> {
        match self {
            Discipline::Kubernetes(Profile { seed, .. })
            | Discipline::KubeScheduler(Profile { seed, .. })
            | Discipline::FirstFit(FirstFit { order: PodOrder::Random { .. }, seed, .. }) => Some(seed),
            _ => None,
        }
    }
}
