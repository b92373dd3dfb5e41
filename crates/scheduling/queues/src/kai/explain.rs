//! The wording of the steps. The actions call these with what they found, and nothing here decides anything.

use switchyard_model::{JobId, SimTime};

use super::amount::{Amount, Resource, UNLIMITED};
use super::config::{Eviction, Packing};
use super::placement::Refusal;
use super::request::Request;
use super::roster::{Ticket, Waiting, minimum};
use super::search::{Failure, Solution};
use super::session::{Exceeded, Session};
use super::trial::{Fate, Rejection, Victim};
use crate::cluster::NodeFilter;
use crate::decision::about;
use crate::tree::QueueId;
use crate::words::list;
use crate::{Binding, PodKey, Step, StepKind};
use switchyard_format::counted;

/// Longer lists of nodes are cut short.
const MAX_NAMED_NODES: usize = 3;

fn gpus(amount: Amount) -> String {
    Resource::Gpu.describe(amount.gpu())
}

impl Session<'_> {
    /// Explains whether a job that just started puts its queue over quota.
    pub(super) fn quota_step(&self, ticket: &Ticket) -> Step {
        let (job, queue) = (self.title(ticket.job()), self.queue_name(ticket.queue));
        let (used, quota) = (self.used(ticket.queue), self.rules.queues[ticket.queue].quota);
        let (text, detail) = match used.excess(quota) {
            Some(resource) => (
                about(job, &format!("puts {queue} over its quota.")),
                format!(
                    "The queue now uses {}, and its quota is {}. It may borrow up to its limit.",
                    resource.describe(used[resource]),
                    resource.describe(quota[resource])
                ),
            ),
            None if quota.gpu() == UNLIMITED => (
                about(job, &format!("is within {queue}'s quota.")),
                format!("It asks for {}, and the quota is unlimited.", gpus(ticket.cost)),
            ),
            None => (
                about(job, &format!("is within {queue}'s quota.")),
                format!("The queue now uses {}, and its quota is {}.", gpus(used), gpus(quota)),
            ),
        };
        Step::new(StepKind::Check, ticket.job(), text, detail)
    }

    pub(super) fn start_step(&self, id: JobId, started: &[(PodKey, Binding)]) -> Step {
        let (job, config) = (&self.entry(id).job, &self.rules.config);
        let nodes = self.node_names(&mut started.iter().map(|(_, binding)| binding.node));
        let is_extra = job.pods.iter().filter(|pod| pod.is_running()).count() > minimum(job);
        let text = format!("Start {}{}.", if is_extra { "an extra pod of " } else { "" }, job.name);
        let packing = if self.entry(id).held.gpu_milli > 0 { config.gpu_pods } else { config.cpu_pods };
        let rule = match packing {
            _ if job.kai.topology.is_some() => {
                "Topology-aware placement prefers the fullest domain with room"
            }
            Packing::Binpack => "Bin packing prefers the fullest node with room",
            Packing::Spread => "Spreading prefers the emptiest node",
        };
        Step::new(StepKind::Start, id, text, format!("{rule}, so it runs on {nodes}."))
    }

    pub(super) fn pipelined_step(&self, id: JobId) -> Step {
        let job = &self.entry(id).job;
        let nodes =
            self.node_names(&mut job.pods.iter().filter_map(|pod| Some(pod.pipelined.as_ref()?.node)));
        let detail =
            format!("It will fit on {nodes} once they are gone, unless another job gets there first.");
        Step::new(StepKind::Wait, id, about(job.title(), "is waiting for pods to terminate."), detail)
    }

    pub(super) fn stale_step(&self, id: JobId, since: SimTime) -> Step {
        let job = &self.entry(id).job;
        let (placed, time) = (self.roster.placed_pods(job), self.now.since(since));
        let detail = format!(
            "Only {placed} of its {} required pods have been placed, and the gang has been incomplete for {time}.",
            minimum(job)
        );
        Step::new(StepKind::Evict, id, format!("Evict {} as a stale gang.", job.name), detail)
    }

    /// The verdict for a job that the allocate action never tried.
    pub(super) fn untried_step(&self, waiting: &Waiting) -> Step {
        let (id, queue) = (waiting.ticket.job(), waiting.ticket.queue);
        let job = &self.entry(id).job;
        let (problem, detail) = if !self.transaction.tree[queue].children.is_empty() {
            let detail = format!(
                "KAI only schedules jobs in leaf queues, and {} has children.",
                self.queue_name(queue)
            );
            ("is in a parent queue", detail)
        } else if !waiting.is_ready {
            let detail = format!(
                "It needs {}, but too many of its pods are terminating or missing.",
                counted(minimum(job), "pod")
            );
            ("has too few pods to start", detail)
        } else {
            ("can't be started", "The scheduler's configuration has no allocate action.".to_owned())
        };
        Step::new(StepKind::Wait, id, about(job.title(), &format!("{problem}.")), detail)
    }

    /// The verdict for a job that the allocate action couldn't place.
    pub(super) fn refusal_step(&self, waiting: &Waiting, refusal: &Refusal) -> Step {
        let id = waiting.ticket.job();
        let job = &self.entry(id).job;
        let pods = self.roster.next_pods(job, &|_| false);
        let (kind, problem, detail) = match refusal {
            Refusal::Queue(exceeded) => {
                let bound = if exceeded.is_limit { "limit" } else { "quota" };
                let problem = format!("would exceed {}'s {bound}", self.queue_name(exceeded.queue));
                (StepKind::NoQuota, problem, self.describe_excess(waiting, *exceeded))
            }
            Refusal::InvalidTopology(reason) => {
                (StepKind::Wait, "has an invalid topology constraint".to_owned(), reason.clone())
            }
            Refusal::NoDomain => {
                let level = job.kai.topology.as_ref().and_then(|constraint| constraint.required.as_deref());
                let place =
                    level.map_or("part of the topology".to_owned(), |level| format!("single {level}"));
                let detail = format!("No {place} has room for {}.", counted(pods.len(), "pod"));
                (StepKind::NoRoom, "doesn't fit in any topology domain".to_owned(), detail)
            }
            Refusal::NoNode(0) => {
                (StepKind::NoRoom, "doesn't fit on any node".to_owned(), self.describe_shortage(&pods[0]))
            }
            Refusal::NoNode(placed) => {
                let detail = format!(
                    "There is room for {placed} of the {} pods that must start together.",
                    pods.len()
                );
                (StepKind::NoRoom, "doesn't fit as a gang".to_owned(), detail)
            }
        };
        Step::new(kind, id, about(job.title(), &format!("{problem}.")), detail)
    }

    pub(super) fn failure_step(&self, action: Eviction, asker: &Waiting, failure: Failure) -> Step {
        let Ticket { queue, cost, .. } = asker.ticket;
        let detail = match (failure, action) {
            (Failure::Delayed, _) => {
                format!("Its preemption delay ends in {}.", asker.may_evict_at().since(self.now))
            }
            (Failure::OverShare, _) => {
                let (total, share) = (self.used(queue) + cost, self.shares[queue].fair);
                match total.excess(share) {
                    Some(resource) => format!(
                        "With this job, {} would use {}, and its fair share is {}.",
                        self.queue_name(queue),
                        resource.describe(total[resource]),
                        resource.describe(share[resource])
                    ),
                    None => "It is non-preemptible, and doesn't fit in its queue's quota.".to_owned(),
                }
            }
            (Failure::Skipped(other), _) => {
                format!(
                    "KAI skips it because {}, a similar job, just failed to schedule.",
                    self.entry(other).job.name
                )
            }
            (Failure::Queue(exceeded), _) => self.describe_excess(asker, exceeded),
            (Failure::OutOfBudget, _) => {
                "To limit computation time, the forecast gave up looking for victims.".to_owned()
            }
            (Failure::TooFewFreeGpus, _) => {
                format!("It needs {}, and the whole cluster has {} free.", gpus(cost), self.free_gpus())
            }
            (Failure::NoCandidates, Eviction::Consolidation) => "No preemptible job is running.".to_owned(),
            (Failure::NoCandidates, Eviction::Reclaim) => {
                "No queue that is over its share has a job that can be evicted.".to_owned()
            }
            (Failure::NoCandidates, Eviction::Preempt) => {
                format!("No job of lower priority in {} may be evicted.", self.queue_name(queue))
            }
            (Failure::NotEnoughRoom(jobs), Eviction::Consolidation) => {
                format!(
                    "KAI looked at {}, but couldn't make room by moving any.",
                    counted(jobs, "running job")
                )
            }
            (Failure::NotEnoughRoom(jobs), _) => {
                format!(
                    "KAI looked at {}, but couldn't make room by evicting any.",
                    counted(jobs, "running job")
                )
            }
            (Failure::Rejected(rejection), _) => self.describe_rejection(rejection),
        };
        let text = match action {
            Eviction::Consolidation => "Consolidation doesn't help.",
            Eviction::Reclaim => "Reclaim doesn't help.",
            Eviction::Preempt => "Preemption doesn't help.",
        };
        Step::new(StepKind::Check, asker.ticket.job(), text.to_owned(), detail)
    }

    /// Writes the steps of a valid trial, before it is kept.
    pub(super) fn explain_eviction(&mut self, action: Eviction, asker: &Waiting, solution: &Solution) {
        if !self.log.explains {
            return;
        }
        let id = asker.ticket.job();
        self.note(id, &|session| session.right_to_evict_step(action, &asker.ticket, solution));
        let mut jobs: Vec<JobId> = Vec::new();
        for job in solution.victims.iter().map(|victim| victim.key.job) {
            if !jobs.contains(&job) {
                jobs.push(job);
                let own: Vec<&Victim> =
                    solution.victims.iter().filter(|victim| victim.key.job == job).collect();
                self.note(id, &|session| session.victim_step(action, &asker.ticket, &own, solution));
            }
        }
    }

    fn right_to_evict_step(&self, action: Eviction, asker: &Ticket, solution: &Solution) -> Step {
        let (job, queue) = (self.title(asker.job()), self.queue_name(asker.queue));
        let (text, detail) = match action {
            Eviction::Consolidation => (
                about(job, "would fit if other jobs moved."),
                format!(
                    "It needs {}, and the cluster has {} free, but the free GPUs are spread across several nodes.",
                    gpus(asker.cost),
                    self.free_gpus()
                ),
            ),
            Eviction::Reclaim => (
                about(job, &format!("is within {queue}'s fair share.")),
                format!(
                    "With this job, the queue uses {}, and its fair share is {}.",
                    gpus(solution.used[asker.queue] + asker.cost),
                    gpus(self.shares[asker.queue].fair)
                ),
            ),
            Eviction::Preempt => (
                about(job, &format!("may preempt jobs in {queue}.")),
                format!("It needs {}, and has priority {}.", gpus(asker.cost), asker.rank.priority.0),
            ),
        };
        Step::new(StepKind::Check, asker.job(), text, detail)
    }

    fn victim_step(&self, action: Eviction, asker: &Ticket, pods: &[&Victim], solution: &Solution) -> Step {
        let entry = self.entry(pods[0].key.job);
        let job = &entry.job;
        let fates: Vec<Fate> = pods.iter().map(|victim| self.fate(victim)).collect();
        let leaving = fates.iter().filter(|&&fate| fate != Fate::Spared).count();
        if leaving == 0 {
            let detail = "It still fits where it is.".to_owned();
            return Step::new(StepKind::Spare, job.id, format!("Spare {}.", job.name), detail);
        }
        let some_stay = job
            .keyed_pods()
            .any(|(key, pod)| pod.is_running() && pods.iter().all(|victim| victim.key != key));
        let subject = if some_stay || leaving < pods.len() {
            format!("{} of {}", counted(leaving, "pod"), job.name)
        } else {
            job.name.to_string()
        };
        if !fates.contains(&Fate::Evicted) {
            let moved = |fate: &Fate| if let Fate::Moved(node) = fate { Some(*node) } else { None };
            let nodes = self.node_names(&mut fates.iter().filter_map(moved));
            let detail = format!("It is evicted and can restart on {nodes}.");
            return Step::new(StepKind::Evict, job.id, format!("Move {subject}."), detail);
        }
        let detail = if action == Eviction::Preempt {
            format!("Its priority, {}, is lower than {}.", job.priority, asker.rank.priority.0)
        } else {
            let queue = self.transaction.tree.branches(asker.queue, entry.queue).1;
            let (used, allowed) = (solution.used[queue], self.shares[queue].allowed);
            let quota = self.rules.queues[queue].quota;
            let (name, bound) = match used.is_within(allowed) || allowed == quota {
                true => ("quota", quota),
                false => ("fair share", allowed),
            };
            let resource = used.excess(bound).unwrap_or(Resource::Gpu);
            let [before, bound, after] =
                [used, bound, self.used(queue)].map(|amount| resource.describe(amount[resource]));
            format!(
                "Queue {} uses {before}, and its {name} is {bound}. After the eviction, it uses {after}.",
                self.queue_name(queue)
            )
        };
        Step::new(StepKind::Evict, job.id, format!("Evict {subject}."), detail)
    }

    fn describe_rejection(&self, rejection: Rejection) -> String {
        match rejection {
            Rejection::AskerNotPlaced | Rejection::DeadEnd => {
                "It didn't fit in any simulation, even with the victims evicted.".to_owned()
            }
            Rejection::VictimNotPlaced(job) => format!("{} would have nowhere to restart.", self.title(job)),
            Rejection::Protected(job) => format!("{} hasn't reached its minimum runtime.", self.title(job)),
            Rejection::Entitled(queue) => {
                format!("Queue {} would lose jobs that it is entitled to run.", self.queue_name(queue))
            }
            Rejection::Unfair(queue) => {
                format!(
                    "Its queue would end up further above its fair share than {}.",
                    self.queue_name(queue)
                )
            }
        }
    }

    fn describe_excess(&self, waiting: &Waiting, Exceeded { queue, resource, is_limit }: Exceeded) -> String {
        let spec = &self.rules.queues[queue];
        let (used, bound) = if is_limit {
            (self.used(queue), spec.limit)
        } else {
            (self.roster.non_preemptible[queue], spec.quota)
        };
        let [cost, used, bound] =
            [waiting.ticket.cost, used, bound].map(|amount| resource.describe(amount[resource]));
        if is_limit {
            format!("It asks for {cost}. The queue uses {used}, and its limit is {bound}.")
        } else {
            format!(
                "It is non-preemptible and asks for {cost}. Non-preemptible jobs use {used}, and the quota is {bound}."
            )
        }
    }

    fn describe_shortage(&self, pod: &Request) -> String {
        let filter = NodeFilter::new(&pod.spec);
        let mut most: Option<Amount> = None;
        for &node in &self.nodes.all {
            let free = Amount::from(self.transaction.nodes[node as usize].future_idle());
            // The filter is the expensive part, and few nodes could raise the maximum.
            if most.is_none_or(|most| !free.is_within(most)) && self.suits(pod, &filter, node) {
                most = Some(most.map_or(free, |most| most.max(free)));
            }
        }
        let Some(most) = most else {
            let why = self
                .transaction
                .why_no_node(&pod.spec)
                .or_else(|| self.transaction.extended_shortage(&pod.spec));
            return why.unwrap_or_else(|| {
                "No schedulable node matches its selectors, tolerations and GPU request type.".to_owned()
            });
        };
        let request = Amount::from(pod.whole);
        match request.excess(most) {
            Some(resource) => format!(
                "A pod needs {}, but the emptiest suitable node has {} free.",
                resource.describe(request[resource]),
                resource.describe(most[resource].max(0))
            ),
            None if pod.shared.is_some() => "No suitable node has a GPU with enough free memory.".to_owned(),
            None => (self.transaction.extended_shortage(&pod.spec)).unwrap_or_else(|| {
                "No suitable node has enough of every resource that a pod needs.".to_owned()
            }),
        }
    }

    fn title(&self, job: JobId) -> &str {
        self.entry(job).job.title()
    }

    fn queue_name(&self, queue: QueueId) -> &str {
        &self.transaction.tree[queue].name
    }

    fn free_gpus(&self) -> String {
        Resource::Gpu.describe(self.free.total)
    }

    /// Lists nodes: "n0", "n0 and n1", or "n0, n1, n2 and 5 more nodes".
    fn node_names(&self, nodes: &mut dyn Iterator<Item = u32>) -> String {
        let mut names: Vec<String> = Vec::new();
        for name in nodes.map(|node| self.transaction.nodes[node as usize].node.name.to_string()) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        if names.len() > MAX_NAMED_NODES {
            let more = names.drain(MAX_NAMED_NODES..).count();
            names.push(counted(more, "more node"));
        }
        list(&names)
    }
}
