//! Resource limits per job, per user and across all running jobs.

mod table;

use std::sync::Arc;

use switchyard_model::{GpuSet, NodeId, Placement, Resources, SimDuration};

pub(crate) use table::CapTable;

/// The owner of a limit, as an index into the levels of the QOS table or into the site's associations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Holder {
    Qos(usize),
    Association(usize),
}

/// The quantity that a limit applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limited {
    /// The number of running jobs.
    Jobs,
    /// CPUs.
    Cpus,
    /// GPUs.
    Gpus,
    /// Memory in MiB.
    Memory,
    /// Nodes. A node that two jobs share counts twice, unless the site has [quotas](switchyard_model::Quotas).
    Nodes,
    /// The time limit in seconds, rounded up.
    Wall,
    /// GPUs of the model that the job requests.
    GpusOfModel,
    /// A generic resource other than GPUs.
    GenericResource,
    /// Licenses of one kind.
    Licenses,
    /// Slurm's weighted sum of resources.
    Billing,
    /// CPUs times the minutes left of the time limit.
    CpuMinutes,
    /// GPUs, or another generic resource, times the minutes left.
    GpuMinutes,
    /// MiB times the minutes left.
    MemoryMinutes,
    /// Nodes times the minutes left.
    NodeMinutes,
    /// Billing units times the minutes left.
    BillingMinutes,
    /// Licenses times the minutes left.
    LicenseMinutes,
}

/// The jobs whose usage counts toward a limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LimitScope {
    /// One job.
    Job,
    /// The running jobs of one user.
    User,
    /// All running jobs.
    Group,
    /// The running jobs of one account.
    Account,
    /// One job's allocation on one node.
    Node,
}

/// A limit that a job would exceed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Excess {
    /// The quantity that is limited.
    pub limited: Limited,
    /// The limit.
    pub most: u64,
    /// The amount that running jobs already use.
    pub used: u64,
    /// The amount that the job requests.
    pub asked: u64,
}

/// How often Slurm recalculates the remaining TRES-minutes of running jobs: the default `PriorityCalcPeriod`.
pub(crate) const RUN_MINUTES_PERIOD: SimDuration = SimDuration::from_secs(300);

/// The resources that count toward limits: a job's allocation, or its minimum request if it isn't placed yet.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Used<'a> {
    pub(crate) amount: Resources,
    pub(crate) nodes: u32,
    /// The job's placement, once it is known.
    pub(crate) placement: Option<&'a Placement>,
}

impl Used<'_> {
    /// The job's nodes, if they are known.
    pub(crate) fn node_ids(&self) -> impl Iterator<Item = NodeId> {
        self.placement.into_iter().flat_map(Placement::nodes)
    }
}

/// How much a job counts toward a limit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Measure {
    Cpus,
    Gpus,
    Memory,
    Nodes,
    /// The job's nodes that no other job under the same limit uses.
    DistinctNodes,
    /// GPUs of one model, which `by_node` lists for each node. As in Slurm, a job that didn't request the model counts
    /// only after it is allocated such GPUs.
    GpusOfModel {
        by_node: Arc<[GpuSet]>,
        is_requested: bool,
    },
    PerNode(u64),
    PerJob(u64),
}

/// A limit on one resource, as it applies to one job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Cap {
    pub(crate) holder: Holder,
    pub(crate) scope: LimitScope,
    /// The ID of the usage total that the job counts toward, or `None` for a per-job limit.
    pub(crate) sum: Option<u32>,
    pub(crate) limited: Limited,
    pub(crate) measure: Measure,
    /// The job's time limit, if this limit is on TRES-minutes. Usage is then in resource-seconds, and `most` is in
    /// resource-minutes.
    pub(crate) length: Option<SimDuration>,
    /// The limit, or `None` if the job counts toward the total but isn't subject to the limit.
    pub(crate) most: Option<u64>,
}

impl Cap {
    /// The job's amount of the limited resource, not multiplied by time.
    pub(crate) fn amount(&self, used: &Used<'_>) -> u64 {
        let total = match &self.measure {
            Measure::Cpus => used.amount.cpus.into(),
            Measure::Gpus => used.amount.gpus.into(),
            Measure::Memory => used.amount.memory_mib,
            Measure::Nodes | Measure::DistinctNodes => used.nodes.into(),
            Measure::GpusOfModel { by_node, is_requested } => match used.placement {
                Some(placement) => {
                    let of_model = |node: NodeId| by_node.get(node.index()).copied().unwrap_or_default();
                    let shares = placement.0.iter();
                    shares.map(|share| u64::from(share.gpus.intersection(of_model(share.node)).len())).sum()
                }
                None => u64::from(*is_requested) * u64::from(used.amount.gpus),
            },
            Measure::PerNode(each) => each.saturating_mul(used.nodes.into()),
            Measure::PerJob(amount) => *amount,
        };
        if self.scope == LimitScope::Node { total.div_ceil(used.nodes.max(1).into()) } else { total }
    }

    /// The usage that the job counts toward this limit when it starts.
    pub(crate) fn charge(&self, used: &Used<'_>) -> u64 {
        self.amount(used).saturating_mul(self.length.map_or(1, whole_secs))
    }

    /// Returns the violation if the current usage `used` plus the request `asked` exceeds this limit.
    pub(crate) fn exceeded(&self, used: u64, asked: u64) -> Option<Excess> {
        let unit = if self.length.is_some() { 60 } else { 1 };
        let (used, asked) = (used / unit, asked / unit);
        let most = self.most.filter(|&most| used.saturating_add(asked) > most)?;
        Some(Excess { limited: self.limited, most, used, asked })
    }

    /// Returns the violation if the job's minimum request exceeds this limit even with no other job running.
    pub(crate) fn exceeded_alone(&self, least: &Used<'_>) -> Option<Excess> {
        // A limit of zero jobs is how an operator pauses a QOS or an account.
        self.exceeded(0, self.charge(least)).filter(|_| self.limited != Limited::Jobs)
    }
}

/// Converts to seconds, rounding up.
pub(crate) const fn whole_secs(time: SimDuration) -> u64 {
    time.as_micros().div_ceil(1_000_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    const CAP: Cap = Cap {
        holder: Holder::Qos(0),
        scope: LimitScope::Group,
        sum: None,
        limited: Limited::Gpus,
        measure: Measure::Gpus,
        length: None,
        most: Some(8),
    };
    const FOUR_GPUS: Used<'_> =
        Used { amount: Resources { cpus: 4, gpus: 4, memory_mib: 0 }, nodes: 2, placement: None };

    #[test]
    fn a_sum_may_reach_its_limit_and_not_pass_it() {
        assert_eq!(CAP.exceeded(4, CAP.charge(&FOUR_GPUS)), None);
        assert_eq!(CAP.exceeded(4, 5), Some(Excess { limited: Limited::Gpus, most: 8, used: 4, asked: 5 }));
        assert_eq!(Cap { most: None, ..CAP }.exceeded(4, 5), None);
    }

    #[test]
    fn a_job_that_alone_exceeds_a_sum_can_never_run() {
        let asked = |cap: Cap| cap.exceeded_alone(&FOUR_GPUS).map(|excess| excess.asked);
        assert_eq!(asked(Cap { most: Some(3), ..CAP }), Some(4));
        assert_eq!(asked(Cap { most: Some(3), scope: LimitScope::Node, ..CAP }), None);
        assert_eq!(asked(Cap { length: Some(SimDuration::from_secs(180)), ..CAP }), Some(12));
        assert_eq!(
            asked(Cap { most: Some(0), limited: Limited::Jobs, measure: Measure::PerJob(1), ..CAP }),
            None
        );
    }
}
