//! The policies and orders in a sentence each, for help texts, tables and the page.

use crate::{Order, Policy};

/// Each named policy: its name, what it is, and how it decides.
const POLICIES: [(&str, &str, &str); Policy::NAMES.len() + Policy::KUBERNETES_NAMES.len()] = [
    (
        "fcfs",
        "First come, first served, without backfill.",
        "First come, first served. Jobs start strictly in the order they were submitted.",
    ),
    (
        "sjf",
        "Shortest time limit first, without backfill.",
        "The job with the shortest time limit goes first. There is no backfill.",
    ),
    (
        "easy",
        "EASY backfill based on total free resources.",
        "The first job in the queue gets a reservation. Other jobs may start early if they leave enough resources for it.",
    ),
    (
        "easy-machine",
        "EASY backfill that reserves specific nodes for the first job in the queue.",
        "The first job in the queue reserves specific nodes. Other jobs may start early if they don't delay it.",
    ),
    (
        "easy-aggregate",
        "EASY backfill with an aggregate shadow time.",
        "EASY backfill as in slurm-scheduler-lab 0.1. Long jobs may only use resources that are spare right now.",
    ),
    (
        "conservative",
        "Conservative backfill: every job has a reservation.",
        "Every job has a reservation that no other job may delay. Reservations move earlier when resources free up.",
    ),
    (
        "conservative-replan",
        "Conservative backfill that recomputes all reservations at every event.",
        "Every job has a reservation. All reservations are recomputed in queue order at every event.",
    ),
    (
        "conservative-machine",
        "Conservative backfill that always reserves specific nodes.",
        "Like conservative backfill, but every reservation is for specific nodes.",
    ),
    (
        "slurm",
        "Slurm's main and backfill schedulers with default settings, in submission order.",
        "Slurm runs a strict scheduling pass at every event, plus a periodic backfill cycle that plans the whole queue.",
    ),
    (
        "seed-lab-v01-off",
        "slurm-scheduler-lab 0.1 without backfill.",
        "The published experiment: priority by age, usage, size and QOS, without backfill.",
    ),
    (
        "seed-lab-v01",
        "slurm-scheduler-lab 0.1 with its EASY backfill.",
        "The published experiment: priority by age, usage, size and QOS, with backfill.",
    ),
    (
        "seed-lab-off",
        "Current slurm-scheduler-lab without backfill.",
        "Multifactor priority with the weights of slurm-scheduler-lab, without backfill.",
    ),
    (
        "seed-lab-easy",
        "Current slurm-scheduler-lab with EASY backfill.",
        "Multifactor priority with the weights of slurm-scheduler-lab, and EASY backfill.",
    ),
    (
        "seed-lab",
        "Current slurm-scheduler-lab with its default, Slurm's backfill.",
        "Multifactor priority with the weights of slurm-scheduler-lab, and Slurm's backfill.",
    ),
    (
        "kubernetes",
        "kube-scheduler with default settings: pods are bound one at a time.",
        "Each pod goes to the least allocated node as soon as it fits. A job starts once all its pods are bound.",
    ),
    (
        "kubernetes-pack",
        "kube-scheduler with bin packing (MostAllocated).",
        "Like the default kube-scheduler, but each pod goes to the node with the most GPUs in use.",
    ),
];

impl Policy {
    /// What the policy with this name is, for help texts; `None` for a name that is none of [`Policy::all_names`].
    pub fn sentence(name: &str) -> Option<&'static str> {
        POLICIES.iter().find(|row| row.0 == name).map(|row| row.1)
    }

    /// How the policy with this name decides, for readers new to it; empty for a name that is none of [`Policy::all_names`].
    pub fn meaning(name: &str) -> &'static str {
        POLICIES.iter().find(|row| row.0 == name).map_or("", |row| row.2)
    }
}

impl Order {
    /// What it does, in a sentence.
    pub const fn sentence(&self) -> &'static str {
        match self {
            Order::Fifo => "Submission order.",
            Order::Shortest => "Shortest time limit first.",
            Order::Largest => "Most GPUs (or CPUs) first.",
            Order::Smallest => "Fewest CPUs first.",
            Order::Wfp3 => "WFP3: highest (wait / limit)^3 x CPUs first.",
            Order::Unicep => "UNICEP: highest wait / (log2(CPUs) x limit) first.",
            Order::F1 => "F1: lowest log10(limit) x CPUs + 870 log10(submit) first.",
            Order::F2 => "F2: lowest sqrt(limit) x CPUs + 25,600 log10(submit) first.",
            Order::F3 => "F3: lowest limit x CPUs + 6.86e6 log10(submit) first.",
            Order::F4 => "F4: lowest limit x sqrt(CPUs) + 5.3e5 log10(submit) first.",
            Order::Multifactor(_) | Order::MultifactorWith(..) => {
                "Slurm's multifactor priority: age, fair share, size, partition, QOS, resources, nice."
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::Policy;

    #[test]
    fn every_policy_has_its_sentence() {
        for name in Policy::NAMES {
            assert!(Policy::sentence(name).is_some_and(|sentence| sentence.ends_with('.')), "{name}");
            let alike = Policy::NAMES.iter().filter(|other| Policy::meaning(other) == Policy::meaning(name));
            assert!(Policy::meaning(name).ends_with('.') && alike.count() == 1, "{name}");
        }
        assert_eq!((Policy::sentence("eazy"), Policy::meaning("eazy")), (None, ""));
    }
}
