//! Every policy that has a name. To add one, add an entry here.
//!
//! `listed_as` offers it in the page's menu. A new order, backfill rule or placement goes in `crates/scheduling/scheduler/src/order/`,
//! `crates/scheduling/scheduler/src/queue/` or `crates/scheduling/scheduler/src/place/`. A backfill rule states its promises in
//! `crates/scheduling/scheduler/src/queue/guarantees.rs`. Then regenerate the manual's tables and schemas.

use switchyard_kube::Profile;
use switchyard_queues::Kind;

use crate::custom::CustomOrder;
use crate::{Discipline, Multifactor, Order, PlacementRule, PlanOn, PodOrder, Policy, SlurmParams, Textbook};

/// A policy that has a name.
#[derive(Clone, Copy, Debug)]
pub struct NamedPolicy {
    /// The descriptive name.
    pub name: &'static str,
    /// Other names that mean the same.
    pub aliases: &'static [&'static str],
    /// A one-sentence description, for help text.
    pub sentence: &'static str,
    /// A beginner's explanation of the policy. Empty if `sentence` is enough.
    meaning: &'static str,
    title: Option<&'static str>,
    /// The name that the page's menu selects it by, if it is listed there. This may be an alias, because digests depend on it.
    listed_as: Option<&'static str>,
    /// The page's description, where it differs from `meaning`.
    summary: Option<&'static str>,
    parts: fn() -> (Order, Discipline),
    placement: PlacementRule,
}

/// A kind of named policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Family {
    /// It allocates all of a job's nodes at once. A scenario can't give its own policy one of these names, so a new
    /// member must not have a name that stored scenarios might use.
    WholeJobs,
    /// It binds a job's pods one at a time, and starts the job with the last one.
    Gangs,
    /// Slurm with a topology plugin.
    Topology,
    /// Kueue, Volcano or KAI, which share a cluster among queues.
    Queues,
    /// Each pod works on its own.
    Pods,
    /// A textbook policy, such as round robin.
    Textbook,
}

impl Family {
    /// The family's policies, by the names that stored files and links use.
    pub fn names(self) -> Vec<&'static str> {
        let members = NamedPolicy::all().filter(|entry| entry.family() == self);
        members.map(|entry| entry.listed_as.unwrap_or(entry.name)).collect()
    }
}

#[rustfmt::skip]
static CATALOG: &[NamedPolicy] = &[
    named(&["fcfs"], || fifo(Discipline::Strict),
        "First come, first served, without backfill.",
        "First come, first served. Jobs start strictly in the order they were submitted.")
        .titled("FCFS").listed_as("fcfs"),
    named(&["sjf"], || (Order::Shortest, Discipline::Strict),
        "Shortest time limit first, without backfill.",
        "The job with the shortest time limit goes first. There is no backfill.")
        .titled("Shortest job first").listed_as("sjf"),
    named(&["easy"], || fifo(Discipline::EasyCount),
        "EASY backfill based on total free resources.",
        "The first job in the queue gets a reservation. Other jobs may start early if they leave enough resources for it.")
        .titled("EASY (aggregate)").listed_as("easy")
        .summarized("Backfill that reserves enough resources for the first job, but not specific nodes."),
    named(&["easy-machine"], || fifo(Discipline::EasyMachine),
        "EASY backfill that reserves specific nodes for the first job in the queue.",
        "The first job in the queue reserves specific nodes. Other jobs may start early if they don't delay it.")
        .titled("EASY backfill").listed_as("easy-machine")
        .summarized("Later jobs may start early as long as they don't delay the reservation of the first job in the queue."),
    named(&["easy-aggregate"], || fifo(Discipline::EasyAggregate),
        "EASY backfill with an aggregate shadow time.",
        "EASY backfill as in slurm-scheduler-lab 0.1. Long jobs may only start if they leave enough resources free right now for the first job in the queue.")
        .titled("EASY (strict)").listed_as("easy-aggregate")
        .summarized("Like EASY (aggregate), but a long job may start only if it leaves enough resources free right now for the first job in the queue."),
    named(&["conservative"], || fifo(Discipline::Conservative),
        "Conservative backfill: every job has a reservation.",
        "Every job has a reservation that no other job may delay. Reservations move earlier when resources free up.")
        .titled("Conservative").listed_as("conservative")
        .summarized("Every job gets a reservation. A job may start early only if it delays none of them."),
    named(&["conservative-replan"], || fifo(Discipline::ConservativeReplan),
        "Conservative backfill that recomputes all reservations at every event.",
        "Every job has a reservation. All reservations are recomputed in queue order at every event.")
        .titled("Conservative, replanned").listed_as("conservative-replan")
        .summarized("Every job gets a reservation, and all reservations are recomputed after each event."),
    named(&["conservative-machine"], || fifo(Discipline::ConservativeMachine),
        "Conservative backfill that always reserves specific nodes.",
        "Like conservative backfill, but every reservation is for specific nodes.")
        .titled("Conservative (per node)").listed_as("conservative-machine")
        .summarized("Like Conservative, but each reservation is for specific nodes."),
    named(&["slurm"], || fifo(Discipline::Slurm(SlurmParams::default())),
        "Slurm's main and backfill schedulers with default settings, in submission order.",
        "Slurm runs a strict scheduling pass at every event, plus a periodic backfill cycle that plans the whole queue.")
        .titled("Slurm backfill").listed_as("slurm")
        .summarized("Jobs start in strict order after each event, and a backfill cycle runs periodically."),
    named(&["multifactor-v01-strict", "seed-lab-v01-off"], || multifactor_v01(Discipline::Strict),
        "The simpler priority formula of slurm-scheduler-lab 0.1, without backfill.",
        "Priority by age, usage, size and QOS, as in slurm-scheduler-lab 0.1, without backfill.")
        .titled("Simple priority (strict)").listed_as("seed-lab-v01-off")
        .summarized("The simpler priority formula of slurm-scheduler-lab 0.1, without backfill."),
    named(&["multifactor-v01-easy", "seed-lab-v01"], || multifactor_v01(Discipline::EasyAggregate),
        "The simpler priority formula of slurm-scheduler-lab 0.1, with EASY backfill.",
        "Priority by age, usage, size and QOS, as in slurm-scheduler-lab 0.1, with backfill.")
        .titled("Simple priority (EASY)").listed_as("seed-lab-v01")
        .summarized("The simpler priority formula of slurm-scheduler-lab 0.1, with backfill."),
    named(&["multifactor-strict", "seed-lab-off"], || multifactor(Discipline::Strict),
        "Multifactor priority without backfill.",
        "Multifactor priority with the weights of slurm-scheduler-lab, without backfill.")
        .titled("Multifactor (strict)").listed_as("seed-lab-off")
        .summarized("Jobs are ordered by age, fair share, size and QOS, without backfill."),
    named(&["multifactor-easy", "seed-lab-easy"], || multifactor(Discipline::EasyAggregate),
        "Multifactor priority with EASY backfill.",
        "Multifactor priority with the weights of slurm-scheduler-lab, and EASY backfill.")
        .titled("Multifactor (EASY)").listed_as("seed-lab-easy")
        .summarized("Jobs are ordered by age, fair share, size and QOS, with EASY backfill."),
    named(&["multifactor-slurm", "seed-lab", "S0"], || multifactor(Discipline::Slurm(SlurmParams { plan_on: PlanOn::Lowest, ..SlurmParams::default() })),
        "Multifactor priority with Slurm's backfill.",
        "Multifactor priority with the weights of slurm-scheduler-lab, and Slurm's backfill.")
        .titled("Multifactor (Slurm)").listed_as("seed-lab")
        .summarized("Jobs are ordered by age, fair share, size and QOS, with Slurm's backfill."),
    named(&["kubernetes"], || fifo(Discipline::Kubernetes(Profile::default())),
        "kube-scheduler with default settings, for jobs that can't make progress until all their pods are bound.",
        "Each pod goes to the least allocated node as soon as it fits. A job starts once all its pods are bound.")
        .titled("Kubernetes").listed_as("kubernetes")
        .summarized("Each pod goes to the node with the most free CPU and memory. Scoring ignores GPUs, and nothing is reserved."),
    named(&["kubernetes-pack"], || fifo(Discipline::Kubernetes(Profile::bin_packing())),
        "kube-scheduler with bin packing (MostAllocated), for jobs that can't make progress until all their pods are bound.",
        "Like the default kube-scheduler, but each pod goes to the node with the most GPUs in use.")
        .titled("Kubernetes, bin packing").listed_as("kubernetes-pack")
        .summarized("Each pod goes to the fullest node that has room, based mainly on GPU allocation. Nothing is reserved."),
    named(&["kube-scheduler", "K0"], || fifo(Discipline::KubeScheduler(Profile::default())),
        "kube-scheduler 1.34 with default settings. Each pod starts running as soon as it is bound.", "")
        .titled("kube-scheduler").listed_as("kube-scheduler")
        .summarized("Each pod is bound as soon as it fits. A replay lets it start at once, but in the scene it waits for the rest of its job."),
    named(&["kube-scheduler-pack", "K0-pack"], || fifo(Discipline::KubeScheduler(Profile::bin_packing())),
        "kube-scheduler with bin packing (MostAllocated). Each pod starts running as soon as it is bound.", ""),
    named(&["first-fit-fifo", "D-fifo"], || fifo(Discipline::first_fit(PodOrder::Fifo)),
        "Baseline for pods: the oldest pod first, on the first node that fits.", ""),
    named(&["first-fit-random", "D-random"], || fifo(Discipline::first_fit(PodOrder::Random { draws_when_idle: false })),
        "Baseline for pods: pods and nodes in random order.", ""),
    named(&["first-fit-largest", "D-largest"], || fifo(Discipline::first_fit(PodOrder::Largest)),
        "Baseline for pods: the pod with the most GPUs first.", ""),
    named(&["first-fit-preempt", "D-preempt"], || fifo(Discipline::first_fit(PodOrder::Preempt)),
        "Baseline for pods: the highest priority first, preempting lower-priority jobs.", ""),
    slurm_with(&["slurm-block"], PlacementRule::Block,
        "Slurm with topology/block: a job, or each of its segments, has to fit in one block.",
        "Slurm keeps each job inside one block, such as an NVL72 rack, even if it has to wait. With --segment, only each segment has to fit.")
        .titled("Slurm, block topology").listed_as("slurm-block"),
    slurm_with(&["slurm-tree"], PlacementRule::Tree,
        "Slurm with topology/tree: a job is placed on a small number of leaf switches, and can use --switches to wait for such a placement.",
        "Slurm tries to minimize the number of leaf switches that a job spans, but starts it even if it is scattered. With --switches, it waits a while for a compact placement.")
        .titled("Slurm, tree topology").listed_as("slurm-tree"),
    named(&["kueue", "K1"], || fifo(Discipline::Queues(Kind::Kueue)),
        "Kueue 0.19 in front of kube-scheduler: jobs are admitted by quota, and then their pods are bound one by one.",
        "Kueue admits a job when its queue has enough quota. kube-scheduler then has to find a node for each pod.")
        .titled("Kueue").listed_as("kueue")
        .summarized("A job waits until its queue has enough quota. Then kube-scheduler places its pods one at a time."),
    named(&["volcano", "K2"], || fifo(Discipline::Queues(Kind::Volcano)),
        "Volcano 1.15 with its stock configuration: gang scheduling that spreads pods.",
        "Volcano binds all pods of a job together or not at all, and spreads them over the nodes.")
        .titled("Volcano").listed_as("volcano")
        .summarized("All pods of a job start together or not at all, and are spread across nodes."),
    named(&["volcano-binpack", "K3"], || fifo(Discipline::Queues(Kind::VolcanoBinpack)),
        "Volcano 1.15 with a binpack plugin that counts GPUs.",
        "Like Volcano, but each pod goes to the node with the most GPUs in use.")
        .titled("Volcano, bin packing").listed_as("volcano-binpack")
        .summarized("Like Volcano, but each pod goes to the node with the most GPUs in use."),
    named(&["kai", "K4"], || fifo(Discipline::Queues(Kind::Kai)),
        "KAI Scheduler 0.17 with default settings: gang scheduling with bin packing, consolidation and preemption.",
        "KAI binds all pods of a job together and packs them. It moves or preempts low-priority jobs to make room.")
        .titled("KAI").listed_as("kai")
        .summarized("All pods of a job start together and are packed tightly. Running jobs may be moved or evicted to make room."),
    named(&["srtf"], || textbook(Textbook::ShortestRemaining, Discipline::Custom),
        "Shortest remaining time first, by time limit. Suspending a job costs nothing.", "")
        .titled("Shortest remaining time first"),
    named(&["rr", "round-robin"], || textbook(Textbook::ROUND_ROBIN, Discipline::Custom),
        "Round robin, with a default quantum of 10 minutes.", "")
        .titled("Round robin"),
    named(&["priority"], || textbook(Textbook::PRIORITY, Discipline::Strict),
        "The lowest number in the priority column first.", "")
        .titled("Priority"),
];

const fn named(
    names: &'static [&'static str],
    parts: fn() -> (Order, Discipline),
    sentence: &'static str,
    meaning: &'static str,
) -> NamedPolicy {
    NamedPolicy {
        name: names[0],
        aliases: names.split_at(1).1,
        sentence,
        meaning,
        title: None,
        listed_as: None,
        summary: None,
        parts,
        placement: PlacementRule::FirstFit,
    }
}

/// A catalog entry for Slurm with default settings and the `TopologyPlugin` that `placement` models.
const fn slurm_with(
    names: &'static [&'static str],
    placement: PlacementRule,
    sentence: &'static str,
    meaning: &'static str,
) -> NamedPolicy {
    let parts =
        || fifo(Discipline::Slurm(SlurmParams { plan_on: PlanOn::WillRun, ..SlurmParams::default() }));
    NamedPolicy { placement, ..named(names, parts, sentence, meaning) }
}

const fn fifo(discipline: Discipline) -> (Order, Discipline) {
    (Order::Fifo, discipline)
}

fn textbook(policy: Textbook, discipline: Discipline) -> (Order, Discipline) {
    (Order::Custom(CustomOrder::of_textbook(policy)), discipline)
}

fn multifactor(discipline: Discipline) -> (Order, Discipline) {
    (Order::Multifactor(Multifactor::seed_lab()), discipline)
}

fn multifactor_v01(discipline: Discipline) -> (Order, Discipline) {
    (Order::Multifactor(Multifactor::seed_lab_v01()), discipline)
}

impl NamedPolicy {
    const fn titled(self, title: &'static str) -> NamedPolicy {
        NamedPolicy { title: Some(title), ..self }
    }

    const fn listed_as(self, name: &'static str) -> NamedPolicy {
        NamedPolicy { listed_as: Some(name), ..self }
    }

    const fn summarized(self, summary: &'static str) -> NamedPolicy {
        NamedPolicy { summary: Some(summary), ..self }
    }

    /// Every named policy.
    pub fn all() -> impl Iterator<Item = &'static NamedPolicy> + Clone {
        CATALOG.iter()
    }

    /// Looks up a policy by name or alias.
    pub fn find(name: &str) -> Option<&'static NamedPolicy> {
        NamedPolicy::all().find(|entry| entry.name == name || entry.aliases.contains(&name))
    }

    /// The names of the policies in the page's menu. Those that schedule single pods come last.
    pub fn listed() -> impl Iterator<Item = &'static str> {
        [false, true].into_iter().flat_map(|is_per_pod| {
            NamedPolicy::all().filter_map(move |entry| {
                entry.listed_as.filter(|_| (entry.parts)().1.is_per_pod() == is_per_pod)
            })
        })
    }

    fn family(&self) -> Family {
        match (self.parts)() {
            (Order::Custom(_), _) => Family::Textbook,
            (_, Discipline::Kubernetes(_)) => Family::Gangs,
            (_, Discipline::Queues(_)) => Family::Queues,
            (_, discipline) if discipline.is_per_pod() => Family::Pods,
            _ if self.placement != PlacementRule::FirstFit => Family::Topology,
            _ => Family::WholeJobs,
        }
    }

    /// What the page calls the policy, or `None` if it goes by its name.
    pub const fn title(&self) -> Option<&'static str> {
        self.title
    }

    /// How the page describes the policy.
    pub fn summary(&self) -> &'static str {
        self.summary.unwrap_or_else(|| Policy::meaning(self.name))
    }

    /// The policy, under its descriptive name.
    pub fn policy(&self) -> Policy {
        let (order, discipline) = (self.parts)();
        Policy { name: self.name.into(), order, discipline, placement: self.placement, preempt: None }
    }
}

impl Policy {
    /// The one-sentence description of the named policy, for help text. `None` for an unknown name.
    pub fn sentence(name: &str) -> Option<&'static str> {
        NamedPolicy::find(name).map(|entry| entry.sentence)
    }

    /// How the policy with this name decides, for readers who are new to it; empty for an unknown name.
    pub fn meaning(name: &str) -> &'static str {
        NamedPolicy::find(name)
            .map_or("", |entry| if entry.meaning.is_empty() { entry.sentence } else { entry.meaning })
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn each_name_and_alias_means_one_policy_and_is_echoed() {
        for entry in NamedPolicy::all() {
            for name in entry.aliases.iter().chain([&entry.name]) {
                assert_eq!(Policy::named(name).unwrap(), Policy { name: (*name).into(), ..entry.policy() });
            }
            if let Some(name) = entry.listed_as {
                assert_eq!(NamedPolicy::find(name).unwrap().name, entry.name);
                assert!(entry.title.is_some(), "{name}");
            }
            let meaning = Policy::meaning(entry.name);
            assert!(entry.sentence.ends_with('.') && meaning.ends_with('.'), "{}", entry.name);
            assert_eq!(NamedPolicy::all().filter(|other| Policy::meaning(other.name) == meaning).count(), 1);
        }
        assert_eq!((Policy::sentence("eazy"), Policy::meaning("eazy")), (None, ""));
    }
}
