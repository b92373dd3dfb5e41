//! Which jobs may preempt which, and what happens to the victim.

use std::cmp::Reverse;

use switchyard_model::{JobSpec, Placement, PreemptMode, Qos, SimDuration, SimTime, Site};

use super::{Preempt, PreemptBy};
use crate::Cluster;
use crate::queue::Partitions;

/// The preemption rules, applied to a site.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Rights<'a> {
    pub(crate) rules: &'a Preempt,
    site: &'a Site,
}

/// A job and its priority: the lower the value, the higher the priority.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Claim<'a> {
    pub(crate) spec: &'a JobSpec,
    pub(crate) value: u64,
}

impl<'a> Rights<'a> {
    pub(crate) fn new(rules: &'a Preempt, cluster: &'a Cluster) -> Self {
        Rights { rules, site: cluster.site() }
    }

    fn qos(&self, job: &JobSpec) -> Option<&'a Qos> {
        self.site.find_qos(job.terms.qos.as_ref()?)
    }

    fn tier(&self, job: &JobSpec) -> u16 {
        Partitions::of_site(self.site).get(job).map_or(1, |partition| partition.tier)
    }

    /// Whether `by` outranks `victim` for preemption, ignoring the victim's mode and exempt time.
    pub(crate) fn has_right(&self, by: Claim<'_>, victim: Claim<'_>) -> bool {
        let (higher, lower) = (by.value < victim.value, by.value > victim.value);
        match self.rules.by {
            PreemptBy::PartitionPriority => {
                !(self.rules.priority && lower) && self.tier(victim.spec) < self.tier(by.spec)
            }
            PreemptBy::Qos => {
                let (Some(own), Some(other)) = (self.qos(by.spec), self.qos(victim.spec)) else {
                    return false;
                };
                if own.name == other.name {
                    return self.rules.within && higher;
                }
                own.preempt.contains(&other.name) && (!self.rules.priority || higher)
            }
        }
    }

    /// What happens to a job that is preempted.
    pub(crate) fn mode(&self, victim: &JobSpec) -> PreemptMode {
        let own = match self.rules.by {
            PreemptBy::PartitionPriority => {
                Partitions::of_site(self.site).get(victim).and_then(|partition| partition.preempt)
            }
            PreemptBy::Qos => self.qos(victim).and_then(|qos| qos.preempt_mode),
        };
        match own.unwrap_or(self.rules.mode) {
            PreemptMode::Requeue if victim.terms.no_requeue => PreemptMode::Cancel,
            mode => mode,
        }
    }

    /// How long a preempted job may still run.
    pub(crate) fn grace(&self, victim: &JobSpec) -> SimDuration {
        let own = match self.rules.by {
            PreemptBy::PartitionPriority => {
                Partitions::of_site(self.site).get(victim).map(|partition| partition.grace)
            }
            PreemptBy::Qos => self.qos(victim).map(|qos| qos.grace),
        };
        own.filter(|grace| !grace.is_zero()).unwrap_or(self.rules.grace)
    }

    /// Whether the job's mode and exempt time allow it to be preempted now.
    pub(crate) fn is_exposed(&self, victim: &JobSpec, start: SimTime, now: SimTime) -> bool {
        let set = |exempt: &SimDuration| *exempt != SimDuration::MAX;
        let own = self.qos(victim).and_then(|qos| qos.exempt).filter(set);
        let exempt = own.or(Some(self.rules.exempt).filter(set)).unwrap_or_default();
        self.mode(victim) != PreemptMode::Off && now >= start + exempt
    }

    /// The sort key for victims: lowest tier or QOS and then fewest nodes, or youngest first if configured.
    pub(crate) fn order(
        &self,
        victim: &JobSpec,
        start: SimTime,
        placement: &Placement,
    ) -> (u64, Reverse<SimTime>) {
        if self.rules.youngest_first {
            return (0, Reverse(start));
        }
        let level = match self.rules.by {
            PreemptBy::PartitionPriority => self.tier(victim).into(),
            PreemptBy::Qos => self.qos(victim).map_or(0, |qos| qos.priority),
        };
        let nodes = placement.0.len() as u64;
        (u64::from(level.min(0xffff)) << 16 | nodes.min(0xffff), Reverse(SimTime::ZERO))
    }
}
