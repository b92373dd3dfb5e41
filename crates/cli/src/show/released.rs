//! The wording that scripts may have matched in release 0.1.0, which `tests/compatibility` holds us to.
//!
//! JSON and redirected output keep it. The terminal, the page, reports and the manual have the current wording.

use std::io::IsTerminal;

/// A phrase as it is now, and as it was released.
const PHRASES: &[(&str, &str)] = &[
    ("jobs in the workload", "jobs of the workload"),
    (
        "jobs whose last attempt completed, timed out, or failed on its own",
        "jobs whose last attempt completed, reached its time limit or failed by itself",
    ),
    ("job starts, including restarts after a requeue", "starts of jobs; a job that is requeued starts again"),
    (
        "jobs that started ahead of an earlier job at least once",
        "jobs with an attempt that passed another job",
    ),
    ("attempts that started ahead of an earlier job", "attempts that passed another job"),
    ("attempts that ended in a preemption", "attempts that ended to make room"),
    (
        "time from a job's submission to the start of its last attempt",
        "start of the job's last attempt - its submission",
    ),
    (
        "time from when an attempt became eligible (after its submission, begin time, dependencies and requeue delay) to its start",
        "start of an attempt - when it was eligible: submitted, begin time reached, dependencies met, requeue delay over",
    ),
    (
        "total time that a job was pending: from its submission to its first start, and from each preemption or node failure to its next start",
        "length of the union of the intervals in which the job was pending: from its submission to its first start, and from each selection for preemption (or loss of a node) to the next start",
    ),
    (
        "mean of (end - submit) / max(end - start, threshold) for the last attempt of each finished job",
        "mean over finished jobs of (end - submit) / max(end - start, threshold) for the last attempt, by the rule with its threshold",
    ),
    (
        "delivered / (capacity x horizon)",
        "delivered / (capacity x horizon), where delivered = sum of amount x (end - start) over attempts that were not preempted and lost no node",
    ),
    (
        "share of nodes that were running at least one job, averaged over the horizon",
        "integral of the nodes with at least one job / (nodes x horizon)",
    ),
    (
        "resource-hours used within the horizon, excluding attempts that were preempted or lost a node",
        "sum of amount x (end - start) over attempts that were not preempted and lost no node, within the horizon",
    ),
    ("resource-hours that were free within the horizon", "integral of the free amount within the horizon"),
    (
        "resource-hours that attempts had used within the horizon when they were selected for preemption or lost a node",
        "sum of amount x (selection or loss of the node - start) over preempted attempts and those that lost a node, within the horizon",
    ),
    (
        "resource-hours that preempted attempts held during their grace period, within the horizon",
        "sum of amount x (end - selection) over preempted attempts, within the horizon: their grace time",
    ),
    (
        "share of free resource-hours on nodes with too little free for the smallest per-node request of any eligible pending job that needs the resource",
        "integral of what is free on nodes with less free than the smallest request per node among eligible pending jobs that ask for any / integral of what is free",
    ),
    (
        "share of free resource-hours on nodes with too little free for the largest per-node request in the workload",
        "integral of what is free on nodes with less free than the largest request per node of the workload / integral of what is free",
    ),
    (
        "share of free resource-hours in nodes, racks or switches where the resource is partly in use; `any` counts free GPUs wherever any resource is in use",
        "integral of what is free on nodes whose node, rack or switch has some in use / integral of what is free; `any`: free GPUs where a GPU or anything else is in use",
    ),
    (
        "share of multi-node or multi-task jobs that started for which this is the smallest tier that contains the last attempt",
        "jobs of several parts (nodes or tasks) whose last attempt spans this tier and no less / jobs of several parts that started",
    ),
    (
        "mean tier of the multi-node or multi-task jobs that started: 0 for one NVSwitch domain, 1 for a node, 2 for a rack, 3 for a switch, and 4 for several switches",
        "mean over jobs of several parts that started of 0 for one NVSwitch domain, 1 node, 2 rack, 3 switch, 4 more than one switch",
    ),
    (
        "ASSUMED, not measured: mean slowdown of the multi-GPU jobs that started, weighted by GPU count, with 1.0 for one NVSwitch domain, 1.2 for a node, 1.4 for a rack, 1.8 for a switch, and 2.2 for several switches",
        "ASSUMED, not measured: mean over jobs of more than one GPU that started, weighted by their GPUs, of 1.0 for one NVSwitch domain, 1.2 node, 1.4 rack, 1.8 switch, 2.2 more than one switch",
    ),
    (
        "ratio of the highest to the lowest share of demand met, among accounts that received anything; an account's demand is the size x runtime of all its jobs",
        "largest / smallest of delivered / demanded over accounts that were delivered any; demanded = amount x runtime of all the account's jobs",
    ),
    (
        "Spearman's rank correlation between size and queue time for jobs that started; ties get their mean rank",
        "Spearman's rank correlation of size and queue time over jobs that started, ties with their mean rank",
    ),
    (
        "mean queue time of jobs at least as large as the largest node / mean queue time of jobs of size 1, counting only jobs that started",
        "mean queue time of jobs at least as large as the largest node / mean queue time of jobs of size 1, over jobs that started",
    ),
    (
        "total runtime of finished jobs (last attempt only) / total of their time limits",
        "sum of (end - start) of the last attempt / sum of time limits, over finished jobs",
    ),
    (
        "95% percentile bootstrap interval for the mean difference, from 4,000 resamples with the lowest and highest 100 dropped",
        "95 % percentile bootstrap of the mean difference: 4000 resamples with replacement, sorted, 100 cut off at each end",
    ),
    (
        "exact two-sided sign test: the probability of a split at least this uneven if better and worse were equally likely, ignoring ties",
        "exact two-sided sign test: how likely signs at least as uneven are if better and worse were equally likely; equal pairs do not count",
    ),
    (
        "the mean time from a job's submission to its last start, for the jobs that started",
        "mean over jobs that started of: start of the job's last attempt - its submission",
    ),
    (
        "95% of the jobs that started waited this long or less",
        "of the waits, the sorted value with index round(0.95 n) - 1, counted from 0, halves rounded to even; a wait is start of the job's last attempt - its submission",
    ),
    ("for finished jobs, the mean of", "mean over finished jobs of mean of"),
    ("is the standard deviation across", "is the standard deviation over"),
    ("differences from", "differences to"),
    (
        ". If its 95% bootstrap interval contains 0, there is no clear difference",
        ", with its 95 % bootstrap interval: one that contains 0 shows no difference",
    ),
    ("better, worse, or equally well, and p is the p-value", "better/worse/equally well; p is that"),
    (
        "workloads, the intervals are too narrow to rely on, and a policy could win all",
        "workloads the intervals are too narrow to rely on, and even",
    ),
    ("by chance. Use 5 or more", "equal signs come by chance; take 5 or more"),
    (
        "these settings don't affect scheduling (line numbers in parentheses):",
        "of no concern to a schedule, with their lines:",
    ),
];

/// One of our own sentences, as it was released.
pub(crate) fn wording(sentence: &str) -> String {
    PHRASES.iter().fold(sentence.to_owned(), |text, (current, released)| text.replace(current, released))
}

/// The same, unless a person is reading standard output.
pub(crate) fn wording_for_stdout(sentence: &str) -> String {
    if std::io::stdout().is_terminal() { sentence.to_owned() } else { wording(sentence) }
}
