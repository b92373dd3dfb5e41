//! The policies and orders in a sentence each, for help texts, tables and the page.

use crate::{Order, Policy};

/// Each named policy: its name, what it is, and how it decides.
const POLICIES: [(&str, &str, &str); Policy::NAMES.len() + Policy::KUBERNETES_NAMES.len()] = [
    (
        "fcfs",
        "First come, first served; nobody passes anybody.",
        "First come, first served: nobody passes the first in line.",
    ),
    (
        "sjf",
        "The shortest time limit first; nobody passes the first that has to wait.",
        "The shortest time limit first; nobody passes the first in line.",
    ),
    (
        "easy",
        "EASY backfill that counts resources in sums.",
        "EASY backfill by sums: others may pass if enough is left in sum when the first can start.",
    ),
    (
        "easy-machine",
        "EASY backfill that reserves certain nodes for the first that has to wait.",
        "EASY backfill by nodes: others may pass if the nodes kept for the first stay free.",
    ),
    (
        "easy-aggregate",
        "EASY backfill by the aggregate shadow time.",
        "EASY backfill by sums, as the seed lab's first version read it: long jobs may use what is spare now.",
    ),
    (
        "conservative",
        "A reservation for everyone, which moves up when something becomes free.",
        "Everybody has a reservation that nobody may delay; when something gets free, they move up in order.",
    ),
    (
        "conservative-replan",
        "Reservations for everyone, made anew at every event.",
        "Everybody has a reservation; all are made anew, in order, at every event.",
    ),
    (
        "conservative-machine",
        "As conservative, on certain nodes even where any processor would do.",
        "As conservative, but each reservation names its nodes.",
    ),
    (
        "slurm",
        "Slurm's main passes and backfill cycles with its defaults, by arrival.",
        "Slurm: a strict pass at each event, and a backfill cycle on a timer that plans for everybody.",
    ),
    (
        "seed-lab-v01-off",
        "slurm-scheduler-lab 0.1 without backfill.",
        "The published experiment: priorities by age, use, size and QOS; nobody passes.",
    ),
    (
        "seed-lab-v01",
        "slurm-scheduler-lab 0.1 with its EASY backfill.",
        "The published experiment: priorities by age, use, size and QOS, with backfill.",
    ),
    (
        "seed-lab-off",
        "slurm-scheduler-lab as it is now, without backfill.",
        "Slurm's priorities with the seed lab's weights; nobody passes the first in line.",
    ),
    (
        "seed-lab-easy",
        "slurm-scheduler-lab as it is now, with EASY backfill.",
        "Slurm's priorities with the seed lab's weights, and EASY backfill by sums.",
    ),
    (
        "seed-lab",
        "slurm-scheduler-lab as it is now, with Slurm's backfill: its default.",
        "Slurm's priorities with the seed lab's weights, and Slurm's backfill cycles.",
    ),
    (
        "kubernetes",
        "kube-scheduler as it is installed: pods are bound one by one.",
        "Each pod goes to the emptiest node as soon as it fits. A job works once all its pods have one.",
    ),
    (
        "kubernetes-pack",
        "kube-scheduler with bin packing (MostAllocated).",
        "As Kubernetes, but each pod goes to the node whose GPUs are fullest.",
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
            Order::Fifo => "By arrival.",
            Order::Shortest => "The shortest time limit first.",
            Order::Largest => "The most GPUs or processors first.",
            Order::Smallest => "The fewest processors first.",
            Order::Wfp3 => "WFP3: the highest (wait / limit)^3 x processors first.",
            Order::Unicep => "UNICEP: the highest wait / (log2(processors) x limit) first.",
            Order::F1 => "F1: the lowest log10(limit) x processors + 870 log10(submit) first.",
            Order::F2 => "F2: the lowest sqrt(limit) x processors + 25,600 log10(submit) first.",
            Order::F3 => "F3: the lowest limit x processors + 6.86e6 log10(submit) first.",
            Order::F4 => "F4: the lowest limit x sqrt(processors) + 5.3e5 log10(submit) first.",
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
