//! Metric definitions, shared by the manual, export headers and the web page.

use super::Better;

/// The unit of a metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Unit {
    /// Seconds.
    Seconds,
    /// A fraction from 0 to 1.
    Share,
    /// A number without a unit.
    Ratio,
    /// Jobs.
    Jobs,
    /// Attempts to run a job.
    Attempts,
    /// CPU-hours, GPU-hours or MiB-hours.
    ResourceHours,
}

impl Unit {
    /// The unit's symbol. It is empty for a plain number.
    pub const fn symbol(self) -> &'static str {
        match self {
            Unit::Seconds => "s",
            Unit::Share | Unit::Ratio => "",
            Unit::Jobs => "jobs",
            Unit::Attempts => "attempts",
            Unit::ResourceHours => "resource h",
        }
    }
}

/// The definition of a metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Definition {
    /// The machine-readable name, as used for a column in an export.
    pub key: &'static str,
    /// The metric's unit.
    pub unit: Unit,
    /// How it is computed.
    pub formula: &'static str,
    /// The source of the definition.
    pub source: &'static str,
}

impl Definition {
    /// Whether lower or higher is better. `None` if neither is better by itself.
    pub fn better(&self) -> Option<Better> {
        match self.key {
            "never_started"
            | "preemptions"
            | "thrashed"
            | "node_failures"
            | "makespan"
            | "wait"
            | "attempt_wait"
            | "queue_time"
            | "bounded_slowdown"
            | "idle"
            | "lost"
            | "locked"
            | "fragmentation_a"
            | "fragmentation_a_of_fleet"
            | "fragmentation_b"
            | "fragmentation_c"
            | "mean_tier"
            | "assumed_penalty"
            | "fairness"
            | "starvation" => Some(Better::Lower),
            "started" | "finished" | "utilisation" | "delivered" => Some(Better::Higher),
            _ => None,
        }
    }
}

/// Defines one constant per metric, documented by its own text, and the list `ALL`.
macro_rules! definitions {
    ($($name:ident: $key:literal, $unit:ident, $formula:literal, $source:literal;)*) => {
        $(
            #[doc = concat!("`", $key, "`: ", $formula, ". Source: ", $source, ".")]
            pub const $name: Definition =
                Definition { key: $key, unit: Unit::$unit, formula: $formula, source: $source };
        )*
        /// All definitions, in the order in which metrics are listed.
        pub const ALL: &[Definition] = &[$($name),*];
    };
}

definitions! {
    JOBS: "jobs", Jobs, "jobs in the workload", "this program";
    STARTED: "started", Jobs, "jobs with at least one attempt", "this program";
    FINISHED: "finished", Jobs,
        "jobs whose last attempt completed, timed out, or failed on its own", "this program";
    NEVER_STARTED: "never_started", Jobs, "jobs that could never start", "this program";
    ATTEMPTS: "attempts", Attempts, "job starts, including restarts after a requeue", "this program";
    BACKFILLED: "backfilled", Jobs, "jobs that started ahead of an earlier job at least once", "slurm-scheduler-lab";
    BACKFILL_STARTS: "backfill_starts", Attempts, "attempts that started ahead of an earlier job", "slurm-scheduler-lab";
    PREEMPTIONS: "preemptions", Attempts, "attempts that ended in a preemption", "slurm-scheduler-lab";
    THRASHED: "thrashed", Jobs, "jobs preempted at least twice", "slurm-scheduler-lab";
    NODE_FAILURES: "node_failures", Attempts, "attempts that ended because a node was lost", "Slurm's NODE_FAIL";
    MAKESPAN: "makespan", Seconds, "last end - first submit, over jobs that started", "Feitelson";
    WAIT: "wait", Seconds, "total time that a job was pending, like queue_time", "slurm-scheduler-lab";
    ATTEMPT_WAIT: "attempt_wait", Seconds,
        "time from when an attempt became eligible (after its submission, begin time, dependencies and requeue delay) to its start",
        "Slurm's Eligible and Start";
    QUEUE_TIME: "queue_time", Seconds,
        "total time that a job was pending: from its submission to its first start, and from each preemption or node failure to its next start",
        "k8s-gpu-scheduler-lab, pending time under eviction";
    BOUNDED_SLOWDOWN: "bounded_slowdown", Ratio,
        "mean of (end - submit) / max(end - start, threshold) for the last attempt of each finished job",
        "Feitelson, Rudolph, Schwiegelshohn, Sevcik, Wong: Theory and practice in parallel job scheduling, JSSPP 1997";
    UTILISATION: "utilisation", Share,
        "delivered / (capacity x horizon)",
        "Standard Workload Archive; slurm-scheduler-lab";
    OCCUPANCY: "occupancy", Share, "(delivered + lost + locked) / (capacity x horizon)", "this program";
    NODES_IN_USE: "nodes_in_use", Share, "share of nodes that were running at least one job, averaged over the horizon", "this program";
    DELIVERED: "delivered", ResourceHours,
        "resource-hours used within the horizon, excluding attempts that were preempted or lost a node",
        "slurm-scheduler-lab";
    IDLE: "idle", ResourceHours, "resource-hours that were free within the horizon", "this program";
    LOST: "lost", ResourceHours,
        "resource-hours that attempts had used within the horizon when they were selected for preemption or lost a node",
        "slurm-scheduler-lab, lost work";
    LOCKED: "locked", ResourceHours,
        "resource-hours that preempted attempts held during their grace period, within the horizon",
        "slurm-scheduler-lab, grace-locked";
    FRAGMENTATION_A: "fragmentation_a", Share,
        "share of free resource-hours on nodes with too little free for the smallest per-node request of any eligible pending job that needs the resource",
        "k8s-gpu-scheduler-lab, definition A";
    FRAGMENTATION_A_OF_FLEET: "fragmentation_a_of_fleet", Share,
        "the numerator of fragmentation_a / (capacity x horizon)", "k8s-gpu-scheduler-lab, definition A";
    FRAGMENTATION_B: "fragmentation_b", Share,
        "share of free resource-hours on nodes with too little free for the largest per-node request in the workload",
        "k8s-gpu-scheduler-lab, definition B";
    FRAGMENTATION_C: "fragmentation_c", Share,
        "share of free resource-hours in nodes, racks or switches where the resource is partly in use; `any` counts free GPUs wherever any resource is in use",
        "k8s-gpu-scheduler-lab and slurm-scheduler-lab, definition C";
    TIER_SHARE: "tier_share", Share,
        "share of multi-node or multi-task jobs that started for which this is the smallest tier that contains the last attempt",
        "k8s-gpu-scheduler-lab";
    MEAN_TIER: "mean_tier", Ratio,
        "mean tier of the multi-node or multi-task jobs that started: 0 for one NVSwitch domain, 1 for a node, 2 for a rack, 3 for a switch, and 4 for several switches",
        "this program";
    PENALTY: "assumed_penalty", Ratio,
        "ASSUMED, not measured: mean slowdown of the multi-GPU jobs that started, weighted by GPU count, with 1.0 for one NVSwitch domain, 1.2 for a node, 1.4 for a rack, 1.8 for a switch, and 2.2 for several switches",
        "k8s-gpu-scheduler-lab's assumed table";
    FAIRNESS: "fairness", Ratio,
        "ratio of the highest to the lowest share of demand met, among accounts that received anything; an account's demand is the size x runtime of all its jobs",
        "k8s-gpu-scheduler-lab, account fairness";
    SIZE_WAIT_RHO: "size_wait_rho", Ratio,
        "Spearman's rank correlation between size and queue time for jobs that started; ties get their mean rank",
        "k8s-gpu-scheduler-lab, size fairness";
    STARVATION: "starvation", Ratio,
        "mean queue time of jobs at least as large as the largest node / mean queue time of jobs of size 1, counting only jobs that started",
        "k8s-gpu-scheduler-lab, large-job starvation ratio";
    TIME_LIMIT_ACCURACY: "time_limit_accuracy", Share,
        "total runtime of finished jobs (last attempt only) / total of their time limits", "slurm-scheduler-lab";
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    /// A misspelled key would silently leave its metric without a direction.
    #[test]
    fn the_expected_number_of_metrics_have_a_direction() {
        let judged = |wanted| ALL.iter().filter(|definition| definition.better() == Some(wanted)).count();
        assert_eq!((judged(Better::Lower), judged(Better::Higher)), (20, 4));
    }

    #[test]
    fn every_definition_says_something_and_has_its_own_key() {
        let keys: BTreeSet<_> = ALL.iter().map(|definition| definition.key).collect();
        assert_eq!(keys.len(), ALL.len());
        for text in ALL.iter().flat_map(|definition| [definition.key, definition.formula, definition.source])
        {
            assert!(!text.is_empty() && !text.ends_with('.'), "{text:?}");
        }
    }
}
