//! The cluster's records of pending and running jobs.

use std::sync::Arc;

use switchyard_model::{JobSpec, Placement, Resources, SimTime};

use super::{History, Machines, NamedNeeds, Options, Rules};
use crate::Request;
use crate::consumables::LicenseNeed;

/// An index that finds a pending job without a search. It is reused after the job leaves the queue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Handle(pub(super) usize);

impl Handle {
    /// The handle as a small, reusable list index.
    pub(crate) const fn index(self) -> usize {
        self.0
    }
}

/// A pending job.
#[derive(Clone, Debug)]
pub struct Pending {
    /// The job as it was requested.
    pub spec: Arc<JobSpec>,
    /// The submit time that orders the queue. A requeue resets it if the job goes to the back of the queue.
    pub submitted: SimTime,
    /// The earliest allowed start: the job's begin time, or the end of its requeue delay.
    pub not_before: SimTime,
    /// The number of the next attempt, starting at 1.
    pub attempt: u32,
    /// The job's request, checked against the nodes that it may use.
    pub request: Request,
    /// The nodes that the job may use.
    pub machines: Arc<Machines>,
    pub(crate) handle: Handle,
    /// The site rules that apply to the job. `None` if only a lack of resources can keep it pending.
    pub(crate) rules: Option<Arc<Rules>>,
    /// The job's scheduling options, such as `--switches` and `--segment`, or `None` if it has none.
    pub(super) options: Option<Arc<Options>>,
    pub(crate) history: History,
}

impl Pending {
    /// When the job became eligible to start: its arrival, or the end of whatever made it ineligible.
    pub fn eligible(&self) -> SimTime {
        self.submitted.max(self.not_before)
    }

    /// Whether the job needs exclusive use of its nodes.
    pub fn is_exclusive(&self) -> bool {
        self.rules.as_ref().is_some_and(|rules| rules.exclusive)
    }

    /// Whether all of the job's GPUs must be in one NVSwitch domain.
    pub fn wants_one_domain(&self) -> bool {
        self.rules.as_ref().is_some_and(|rules| rules.one_domain)
    }

    /// The `PriorityTier` of the job's partition, minus 1. Jobs in higher tiers are scheduled first.
    pub(crate) fn tier(&self) -> u16 {
        self.rules.as_ref().map_or(0, |rules| rules.tier)
    }

    /// The index of the advance reservation that the job runs in.
    pub(crate) fn reservation(&self) -> Option<usize> {
        self.rules.as_ref().and_then(|rules| rules.reservation)
    }

    /// The licenses that the job holds while it runs.
    pub(crate) fn licenses(&self) -> &[LicenseNeed] {
        self.rules.as_ref().map_or(&[], |rules| &rules.licenses)
    }

    /// The job's maximum node count under its partition, QOS and association limits.
    pub(crate) fn max_nodes(&self) -> Option<u32> {
        self.rules.as_ref().and_then(|rules| rules.max_nodes)
    }

    /// The generic resources (GRES) and GPU models that the job requests.
    pub(crate) fn named(&self) -> &NamedNeeds {
        Rules::named(&self.rules)
    }

    /// Whether the job only needs free resources, on any nodes, which it can share with other jobs.
    pub(crate) fn is_unrestricted(&self) -> bool {
        self.rules.is_none() && self.machines.only.is_none()
    }
}

/// A running job.
#[derive(Clone, Debug)]
pub struct Running {
    /// The job as it was requested.
    pub spec: Arc<JobSpec>,
    /// The submit time that ordered the job in the queue.
    pub submitted: SimTime,
    /// The attempt number, starting at 1.
    pub attempt: u32,
    /// When the job started.
    pub start: SimTime,
    /// The latest time that the job is expected to end: its start plus its time limit.
    pub expected_end: SimTime,
    /// The resources that the job will release when it ends. GPUs that failed while it was running are left out.
    pub placement: Placement,
    /// Whether the job was preempted, and so only runs until its grace period ends.
    pub(crate) is_preempted: bool,
    /// The job's original placement, if some of its GPUs have broken since it started.
    pub(super) was_given: Option<Placement>,
    pub(super) machines: Arc<Machines>,
    pub(crate) rules: Option<Arc<Rules>>,
    pub(super) options: Option<Arc<Options>>,
    pub(crate) history: History,
}

impl Running {
    /// The licenses that the job holds.
    pub(crate) fn licenses(&self) -> &[LicenseNeed] {
        self.rules.as_ref().map_or(&[], |rules| &rules.licenses)
    }

    /// The total resources allocated to the job, excluding GPUs that have failed.
    pub(crate) fn held(&self) -> Resources {
        let exclusive = self.rules.as_ref().is_some_and(|rules| rules.exclusive);
        match exclusive || self.was_given.is_some() {
            true => self.placement.total(),
            false => self.spec.shape.total(),
        }
    }
}
