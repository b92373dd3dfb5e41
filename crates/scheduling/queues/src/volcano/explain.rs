//! The wording of the steps. The actions call these at the point where they decide.

use switchyard_kube::PodSpec;
use switchyard_model::JobId;

use super::causes::Causes;
use super::config::{Pass, Plugin};
use super::evict::{Failure, Scope};
use super::nodes::Choice;
use super::resources::{CPU, GPUS, MEMORY, Resources, fits};
use super::session::{Refusal, Session, Tally};

use crate::cluster::NodeFilter;
use crate::decision::{Sentence, about};
use crate::transaction::Operation;
use crate::tree::QueueId;
use crate::words::{gpus, memory};
use crate::{PodKey, Step, StepKind, Usage};
use switchyard_format::counted;

/// The maximum number of a gang's pods whose nodes an explanation names.
const PODS_SHOWN: usize = 4;

/// Writes a step's text and detail, given the name of the job that it is about.
type Wording<'a, 's, Text> = &'a dyn Fn(&Session<'s>, &str) -> (Text, String);

/// Formats an amount: "8 GPUs", "1.5 CPUs" or "64 GiB of memory".
pub(super) fn quantity(resource: usize, amount: f64) -> String {
    match resource {
        GPUS => gpus(amount / 1000.0),
        CPU => crate::words::cpus(amount.round() as i128),
        _ => memory(amount),
    }
}

/// GPUs if there are any, since that is what users of a GPU cluster count.
fn main_resource(request: Resources) -> usize {
    [GPUS, CPU, MEMORY].into_iter().find(|&resource| request[resource] > 0.0).unwrap_or(GPUS)
}

impl Refusal {
    pub(super) const fn kind(self) -> StepKind {
        if matches!(self, Refusal::Limit(..) | Refusal::Extended(..)) {
            StepKind::NoQuota
        } else {
            StepKind::Wait
        }
    }
}

impl<'s> Session<'s> {
    fn step(&self, kind: StepKind, about: JobId, wording: Wording<'_, 's, impl Into<Sentence>>) -> Step {
        let (text, detail) = wording(self, &self.job(about).name);
        Step::new(kind, about, text, detail)
    }

    /// Adds a step about the job `about` to the reasoning for `job`.
    pub(super) fn note(
        &mut self,
        job: JobId,
        kind: StepKind,
        about: JobId,
        wording: Wording<'_, 's, impl Into<Sentence>>,
    ) {
        if self.log.explains {
            let step = self.step(kind, about, wording);
            self.log.note(job, || step);
        }
    }

    /// Records why a job can't go on. The last such reason becomes its last step.
    pub(super) fn block(
        &mut self,
        job: JobId,
        kind: StepKind,
        wording: Wording<'_, 's, impl Into<Sentence>>,
    ) {
        if self.log.explains_pending {
            let step = self.step(kind, job, wording);
            self.log.verdicts.insert(job, step);
        }
    }

    pub(super) fn title(&self, job: JobId) -> &str {
        self.job(job).title()
    }

    fn queue_name(&self, queue: QueueId) -> &str {
        &self.cluster.tree[queue].name
    }

    fn node_name(&self, node: u32) -> &str {
        &self.cluster.nodes[node as usize].node.name
    }

    /// A pod's name in explanations: "job 5" or "pod 2 of job 5".
    fn pod_name(&self, pod: PodKey) -> String {
        let job = self.job(pod.job);
        if job.pods.len() == 1 { job.name.to_string() } else { format!("pod {} of {}", pod.index, job.name) }
    }

    /// Describes a queue's usage: "Queue climate uses 6 GPUs and deserves 4 GPUs."
    fn standing(&self, queue: QueueId) -> String {
        let (held, deserved) = (self.held(queue), self.entitlements[queue].deserved);
        let listed = Resources(deserved.0.map(|amount| if amount > 0.0 { amount } else { f64::INFINITY }));
        let resource = held.excess(listed, held).unwrap_or_else(|| main_resource(held + deserved));
        let (held, deserved) = (quantity(resource, held[resource]), quantity(resource, deserved[resource]));
        format!("Queue {} uses {held}, and its deserved share is {deserved}.", self.queue_name(queue))
    }

    /// A step's text and detail for a queue's refusal of a request. `counted` gives what already counts against a queue.
    pub(super) fn describe(
        &self,
        refusal: Refusal,
        request: Resources,
        counted: &dyn Fn(QueueId) -> Resources,
    ) -> (String, String) {
        match refusal {
            Refusal::Closed(queue) => (
                format!("Queue {} isn't open.", self.queue_name(queue)),
                format!(
                    "Jobs can't start until its status.state is Open. Run `vcctl queue operate -a open -n {}`.",
                    self.queue_name(queue)
                ),
            ),
            Refusal::ParentWithJobs(queue) => (
                format!("Parent queue {} has a job.", self.queue_name(queue)),
                "The capacity plugin schedules nothing while a queue has both jobs and children.".to_owned(),
            ),
            Refusal::Extended(queue, index, request) => self.describe_extended(queue, index, request),
            Refusal::Limit(queue, resource, cap) => {
                let is_share = cap < self.entitlements[queue].limit[resource];
                let bound = if is_share { "share" } else { "limit" };
                let [request, counted, cap] = [request[resource], counted(queue)[resource], cap]
                    .map(|amount| quantity(resource, amount));
                (
                    format!("Queue {} would exceed its {bound}.", self.queue_name(queue)),
                    format!(
                        "The job needs {request} on top of the {counted} already counted, and the queue's {bound} is {cap}."
                    ),
                )
            }
        }
    }

    pub(super) fn block_by_queue(&mut self, job: JobId, refusal: Refusal, request: Usage) {
        self.block(job, refusal.kind(), &|session, _| {
            session.describe(refusal, request.into(), &|queue| session.held(queue))
        });
    }

    pub(super) fn block_overused(&mut self, job: JobId, queue: QueueId) {
        self.block(job, StepKind::NoQuota, &|session, _| {
            (format!("Queue {} has used up its share.", session.queue_name(queue)), session.standing(queue))
        });
    }

    /// Records that only `room` of the `needed` pods have found a node.
    pub(super) fn block_by_nodes(&mut self, job: JobId, spec: &PodSpec, room: u32, needed: u32) {
        self.block(job, StepKind::NoRoom, &|session, name| {
            let (request, filter) = (Usage::of_pod(spec.requests), NodeFilter::new(spec));
            let nodes =
                (0..).zip(&session.cluster.nodes).filter(|&(index, node)| filter.passes(index, node, None));
            let free: Vec<Usage> = nodes.map(|(_, node)| node.future_idle()).collect();
            if free.is_empty() {
                return (
                    format!("No node matches {name}."),
                    session.cluster.why_no_node(spec).unwrap_or_default(),
                );
            }
            let most = free.iter().fold(Resources::ZERO, |most, &free| most.max(free.into()));
            let wanted = Resources::from(request);
            let short = wanted.excess(most, wanted);
            let resource = short.unwrap_or_else(|| main_resource(wanted));
            let size = quantity(resource, wanted[resource]);
            if room > 0 {
                let detail =
                    format!("It needs {needed} pods at once, with {size} each. Nothing is reserved for it.");
                return (format!("There is room for only {}.", counted(room as usize, "pod")), detail);
            }
            let detail = if short.is_some() {
                let total: f64 = free.iter().map(|&free| Resources::from(free)[resource].max(0.0)).sum();
                let is_scattered = total > most[resource];
                let (most, total) = (quantity(resource, most[resource]), quantity(resource, total));
                if is_scattered {
                    format!(
                        "A pod needs {size}. The nodes that it can use have {total} free, \
                         but the emptiest has {most}."
                    )
                } else {
                    format!("A pod needs {size}, but the nodes that it can use have {total} free.")
                }
            } else if let Some(shortage) = session.cluster.extended_shortage(spec) {
                shortage
            } else if free.iter().any(|free| fits(&request, free)) {
                "The nodes with room are short on an extended resource, or can't be used yet.".to_owned()
            } else {
                format!("The nodes with {size} free are short on CPU, memory or pod slots.")
            };
            (format!("No node has room for {name}."), detail)
        });
    }

    pub(super) fn block_by_topology(&mut self, job: JobId, highest: u32) {
        if self.log.verdicts.get(&job).is_some_and(|step| step.kind != StepKind::NoRoom) {
            return;
        }
        self.block(job, StepKind::NoRoom, &|_, name| {
            let tiers =
                if highest == u32::MAX { "any tier".to_owned() } else { format!("tier {highest} or lower") };
            let detail = format!("It needs a HyperNode in {tiers} with room for all of its pending pods.");
            (format!("No HyperNode has room for {name}."), detail)
        });
    }

    /// Records that the job holds room on nodes, but can't start there yet.
    pub(super) fn block_holding(&mut self, job: JobId) {
        self.block(job, StepKind::Wait, &|session, _| {
            let tally = Tally::of(session.entry(job));
            if tally.missing() == 0 {
                let detail =
                    "Their resources are held for it only during this cycle, so another job may still take them.";
                return (about(session.title(job), "is waiting for pods to terminate."), detail.to_owned());
            }
            let held = counted((tally.ready + tally.pipelined) as usize, "pod");
            let why = if session.is_overdue(session.job(job)) { "It is past its SLA, so it" } else { "It" };
            (
                about(session.title(job), &format!("is holding resources for {held}.")),
                format!("{why} keeps them while it waits for {} more.", tally.missing()),
            )
        });
    }

    /// Gives every job with pending pods its last step.
    pub(super) fn note_pending_jobs(&mut self) {
        if !self.log.explains_pending {
            return;
        }
        let holding = self.cluster.changes_since(Default::default()).iter().filter(|change| {
            change.operation == Operation::Pipeline || self.placed.get(&change.pod) == Some(&false)
        });
        let mut jobs = self.cluster.waiting.clone();
        jobs.extend(holding.map(|change| change.pod.job));
        let mut causes = Causes::default();
        for job in jobs {
            let mut step = self.log.verdicts.remove(&job).unwrap_or_else(|| {
                self.step(StepKind::Wait, job, &|session, _| {
                    (about(session.title(job), "isn't scheduled yet."), self.why_skipped(job))
                })
            });
            if matches!(step.kind, StepKind::NoRoom | StepKind::NoQuota)
                && let Some(cause) = causes.of(self, job)
            {
                step.add_cause(cause);
            }
            self.log.note(job, || step);
        }
    }

    fn why_skipped(&self, job: JobId) -> String {
        let job = self.job(job);
        let tally = Tally::of(self.entry(job.id));
        if job.volcano.awaits_pods {
            "Its pods are created once it has been enqueued.".to_owned()
        } else if tally.valid() < tally.minimum {
            format!(
                "It has {}, but its minMember is {}.",
                counted(tally.valid() as usize, "pod"),
                tally.minimum
            )
        } else if !self.config.has(Pass::Allocate) {
            "The configuration has no allocate action.".to_owned()
        } else if tally.best_effort > 0 && !self.config.has(Pass::Backfill) {
            "Pods that request nothing need the backfill action.".to_owned()
        } else {
            "It will be considered in the next cycle.".to_owned()
        }
    }

    pub(super) fn note_turn(&mut self, job: JobId) {
        self.note(job, StepKind::Check, job, &|session, _| {
            let entry = session.entry(job);
            let mut detail = format!("It has priority {}.", entry.job.priority);
            if session.config.queue_plugin.is_some() {
                detail = format!("{detail} {}", session.standing(entry.queue));
            }
            (
                about(session.title(job), &format!("is next in queue {}.", session.queue_name(entry.queue))),
                detail,
            )
        });
    }

    /// Adds the steps that say that the queue allowed these pods, and which nodes they got.
    pub(super) fn note_choices(&mut self, job: JobId, choices: &[Choice]) {
        if self.config.limits_queues {
            self.note(job, StepKind::Check, job, &|session, _| {
                let queue = session.entry(job).queue;
                let resource = main_resource(session.request(choices[0].pod).into());
                let (held, deserved) = (session.held(queue)[resource], session.entitlements[queue].deserved[resource]);
                let (queue, used) = (session.queue_name(queue), quantity(resource, held));
                let share = quantity(resource, deserved);
                if held > deserved {
                    let detail = format!("With this job, queue {queue} uses {used}. That is over its deserved share of {share}, but within its limit.");
                    (about(session.title(job), "borrows idle resources."), detail)
                } else {
                    (about(session.title(job), &format!("is within {queue}'s share.")), format!("With this job, the queue uses {used}, and its deserved share is {share}."))
                }
            });
        }
        self.note_nodes(job, choices);
    }

    pub(super) fn note_backfill(&mut self, job: JobId, choices: &[Choice]) {
        self.note(job, StepKind::Check, job, &|session, _| {
            (
                about(session.title(job), "is backfilled."),
                "Its pods request nothing, so its queue's share doesn't apply.".to_owned(),
            )
        });
        self.note_nodes(job, choices);
    }

    fn note_nodes(&mut self, job: JobId, choices: &[Choice]) {
        for choice in choices.iter().take(PODS_SHOWN) {
            self.note(job, StepKind::Check, job, &|session, _| {
                let Choice { candidates, ties, score, .. } = *choice;
                let detail = if choice.is_nominated {
                    "It is the pod's nominated node.".to_owned()
                } else if candidates == 1 {
                    "It is the only node with room.".to_owned()
                } else if ties == 1 {
                    format!("It has the best score, {score:.2}, of {candidates} nodes with room.")
                } else {
                    format!(
                        "It was chosen at random from {ties} nodes that tie for the best score, {score:.2}."
                    )
                };
                (
                    format!("Place {} on {}.", session.pod_name(choice.pod), session.node_name(choice.node)),
                    detail,
                )
            });
        }
    }

    pub(super) fn note_start(&mut self, job: JobId, pods: usize) {
        self.note(job, StepKind::Start, job, &|session, name| {
            let tally = Tally::of(session.entry(job));
            let text = if tally.ready as usize == pods {
                format!("Start {name}.")
            } else {
                format!("Add {} to {name}.", counted(pods, "pod"))
            };
            (
                text,
                format!(
                    "It has {} placed, and its minMember is {}.",
                    counted(tally.ready as usize, "pod"),
                    tally.minimum
                ),
            )
        });
    }

    pub(super) fn note_search(&mut self, job: JobId, scope: Scope) {
        self.note(job, StepKind::Check, job, &|session, _| {
            let entry = session.entry(job);
            let missing = counted(Tally::of(entry).missing().max(1) as usize, "more pod");
            if scope == Scope::OtherQueues {
                let standing = session.standing(entry.queue);
                (
                    about(session.title(job), "tries to reclaim."),
                    format!("It needs room for {missing}. {standing}"),
                )
            } else {
                let detail = format!("It has priority {} and needs room for {missing}.", entry.job.priority);
                (about(session.title(job), "tries to preempt jobs in its queue."), detail)
            }
        });
    }

    pub(super) fn note_failure(&mut self, job: JobId, scope: Scope, failure: Failure) {
        if !self.log.explains_failures {
            return;
        }
        self.note(job, StepKind::Check, job, &|session, _| {
            let detail = match failure {
                Failure::NeverPreempts => "Its preemptionPolicy is Never.".to_owned(),
                Failure::AboveDeserved => {
                    format!(
                        "It would put its queue over its share. {}",
                        session.standing(session.entry(job).queue)
                    )
                }
                Failure::Nominated => {
                    "A pod that has a nominated node waits for that node instead.".to_owned()
                }
                Failure::NoVictims => "The plugins don't let it evict enough pods to make room.".to_owned(),
            };
            (
                about(
                    session.title(job),
                    &format!("can't {}.", if scope == Scope::OtherQueues { "reclaim" } else { "preempt" }),
                ),
                detail,
            )
        });
    }

    pub(super) fn note_node(&mut self, pod: PodKey, node: u32, scope: Scope, named: usize) {
        self.note(pod.job, StepKind::Check, pod.job, &|session, _| {
            let order = if scope == Scope::OtherQueues {
                "The reclaim action picks any"
            } else {
                "The preempt action picks the best-scoring"
            };
            let victims = counted(named, "pod");
            let detail =
                format!("{order} node where evictions make room. The plugins allow evicting {victims} here.");
            (format!("Look for victims on {}.", session.node_name(node)), detail)
        });
    }

    /// Adds steps for the spared pods: first the possible victims that weren't needed, then those that a plugin excluded.
    pub(super) fn note_spared(&mut self, pod: PodKey, left_out: &[(PodKey, Plugin)], unneeded: &[PodKey]) {
        for &spared in unneeded.iter().take(PODS_SHOWN) {
            self.note(pod.job, StepKind::Spare, spared.job, &|session, _| {
                (
                    format!("Spare {}.", session.pod_name(spared)),
                    "The node already has enough room.".to_owned(),
                )
            });
        }
        for &(spared, plugin) in left_out.iter().take(PODS_SHOWN) {
            self.note(pod.job, StepKind::Spare, spared.job, &|session, _| {
                let entry = session.entry(spared.job);
                let detail = match plugin {
                    Plugin::Priority => {
                        format!("Its priority, {}, isn't lower than the preemptor's.", entry.job.priority)
                    }
                    Plugin::Gang => {
                        format!("Its job would fall below its minMember of {}.", entry.job.min_pods)
                    }
                    Plugin::Drf => {
                        "Its job would be left with a smaller share than the preemptor.".to_owned()
                    }
                    Plugin::Conformance => "It is system-critical.".to_owned(),
                    _ => {
                        let standing = session.standing(entry.queue);
                        format!(
                            "The {} plugin allows no more evictions from its queue. {standing}",
                            plugin.name()
                        )
                    }
                };
                (format!("Spare {}.", session.pod_name(spared)), detail)
            });
        }
    }

    pub(super) fn note_eviction(&mut self, job: JobId, victim: PodKey, named_by: Option<Plugin>) {
        self.note(job, StepKind::Evict, victim.job, &|session, _| {
            let entry = session.entry(victim.job);
            let detail = match named_by {
                Some(Plugin::Priority) => {
                    format!(
                        "Its priority, {}, is lower than {}.",
                        entry.job.priority,
                        session.job(job).priority
                    )
                }
                Some(Plugin::Gang) => {
                    format!(
                        "Its job has more pods than its minMember of {}, so shares aren't checked.",
                        entry.job.min_pods
                    )
                }
                Some(Plugin::Drf) => {
                    "Even without this pod, its job's share is at least as large as the preemptor's."
                        .to_owned()
                }
                Some(Plugin::Proportion | Plugin::Capacity) => session.standing(entry.queue),
                _ => "The conformance plugin allows evicting any pod that isn't system-critical.".to_owned(),
            };
            (format!("Evict {}.", session.pod_name(victim)), detail)
        });
    }

    pub(super) fn note_pipelined(&mut self, pod: PodKey, node: u32) {
        self.note(pod.job, StepKind::Wait, pod.job, &|session, _| {
            let text = format!("Hold {} for {}.", session.node_name(node), session.pod_name(pod));
            (text, "The hold ends with this cycle, so another job may take the resources first.".to_owned())
        });
    }
}
