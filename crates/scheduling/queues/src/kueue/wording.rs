//! The sentences that a [`Planner`] writes about its findings.

use switchyard_kube::HOSTNAME;

use super::claim::{Amount, FlavorId, Key, Resource};
use super::config::{Mismatch, Names, Policy};
use super::demand::{Demand, SetDemand};
use super::flavor_choice::{Choice, Fit, Verdict};
use super::notes::Notes;
use super::plan::Planner;
use super::topology::Rooms;
use super::victims::Failure;
use super::{NEVER_ADMITTED, TopologyRequest};
use crate::decision::{Sentence, about};
use crate::words::{list, named};
use crate::{StepKind, Usage};
use switchyard_format::counted;

/// How many flavors a reason lists.
const FLAVORS_NAMED: usize = 3;

impl Planner<'_> {
    fn queue_name(&self) -> &str {
        self.rules.name(self.entry.queue)
    }

    fn available(&self, key: Key) -> Amount {
        self.ledger.available(self.entry.queue, key).max(0)
    }

    fn describe(&self, key: Key, amount: Amount) -> String {
        self.rules.names.describe(key.resource, amount)
    }

    fn number(&self, key: Key, amount: Amount) -> f64 {
        self.rules.names.number(key.resource, amount)
    }

    pub(super) fn uncovered(&self, demand: &Demand<'_>, names: &[String]) -> (Sentence, String) {
        let (verb, pronoun) = if names.len() == 1 { ("isn't", "it") } else { ("aren't", "them") };
        let detail = format!(
            "It requests {}, which {verb} in the coveredResources of ClusterQueue {}. Add {pronoun} there, or to \
             resources.excludeResourcePrefixes in Kueue's configuration.",
            list(names),
            self.queue_name()
        );
        (about(demand.job.title(), NEVER_ADMITTED), detail)
    }

    pub(super) fn mismatch(
        &self,
        set: &SetDemand<'_>,
        flavor: FlavorId,
        mismatch: Mismatch,
    ) -> (String, String) {
        let (job, title) = (&set.job.name, set.job.title());
        let detail = match (mismatch, set.topology().and_then(TopologyRequest::level)) {
            (Mismatch::Taint, _) => format!("{title} doesn't tolerate its taints."),
            (Mismatch::Selector, _) => format!("{title} has a node selector that doesn't match this flavor."),
            (Mismatch::Topology, Some(level)) => format!("It has no topology with the level {level}."),
            (Mismatch::Topology, None) => format!("It has no topology, but {job} requests one."),
        };
        (format!("Skip flavor {}{}.", self.rules.flavors[flavor].name, for_set(set)), detail)
    }

    /// Names the field of each of the queue's flavors that excludes a pod set.
    fn no_flavor(&self, set: &SetDemand<'_>) -> (String, String) {
        let flavors = self.rules.flavors.iter().enumerate();
        let own = flavors
            .filter(|(id, _)| self.rules.has_objects && self.rules.queues[self.entry.queue].has_flavor(*id));
        let mut detail = format!("It can't use any of the flavors in {}.", self.queue_name());
        let mismatches = own.filter_map(|(_, flavor)| {
            Some((&flavor.name, flavor.mismatch(set.pod, set.topology(), self.cluster)?))
        });
        for (name, mismatch) in mismatches.take(FLAVORS_NAMED) {
            detail += &match mismatch {
                Mismatch::Taint => {
                    format!(" It doesn't tolerate the spec.nodeTaints of ResourceFlavor {name}.")
                }
                Mismatch::Selector => {
                    format!(
                        " Its node selector or affinity contradicts the spec.nodeLabels of ResourceFlavor {name}."
                    )
                }
                Mismatch::Topology => {
                    format!(
                        " ResourceFlavor {name} has no spec.topologyName with the level that it requests."
                    )
                }
            };
        }
        (format!("No flavor matches {}.", set.name()), detail)
    }

    pub(super) fn flavor_verdict(&self, set: &SetDemand<'_>, choice: &Choice) -> (String, String) {
        let Verdict { fit, level, key, amount } = choice.worst;
        let finding = match fit {
            Fit::TooLarge => "is too small",
            Fit::MayNotPreempt | Fit::NoVictims => "doesn't have enough free quota",
            Fit::Preempt | Fit::Reclaim => "would need preemption",
            Fit::Fits if level > 0 => "has enough quota if the job borrows",
            Fit::Fits => "has enough quota",
        };
        let (wanted, available) = (self.describe(key, amount), self.number(key, self.available(key)));
        let detail =
            format!("The job asks for {wanted}, and {} has {available} available.", self.queue_name());
        (format!("Flavor {} {finding}{}.", self.rules.flavors[choice.flavor].name, for_set(set)), detail)
    }

    /// How the best flavor compares with the queue's quota, and why the job can't use it if it can't.
    pub(super) fn note_choice(&self, demand: &SetDemand<'_>, best: Option<&Choice>, notes: &mut Notes) {
        let (id, job, queue) = (demand.job.id, demand.job.title(), self.queue_name());
        let Some(choice) = best else { return notes.add(StepKind::NoQuota, id, &|| self.no_flavor(demand)) };
        let Verdict { fit, key, amount, .. } = choice.worst;
        notes.add(StepKind::Check, id, &|| {
            let (text, detail) = self.against_quota(job, key, amount);
            let flavor = &self.rules.flavors[choice.flavor].name;
            (text, if choice.has_several { format!("{detail} of {flavor}.") } else { detail + "." })
        });
        let bounds = self.ledger.bounds(self.entry.queue, key);
        if fit == Fit::TooLarge {
            return notes.add(StepKind::NoQuota, id, &|| {
                let most = self.describe(key, bounds.potential);
                let mut detail = format!("The most that {queue} can ever get is {most}.");
                if self.rules.has_objects {
                    let field = if bounds.ceiling == bounds.potential {
                        "nominalQuota or borrowingLimit"
                    } else {
                        "nominalQuota"
                    };
                    let (wanted, flavor) = (self.describe(key, amount), &self.rules.flavors[key.flavor].name);
                    detail += &format!(
                        " To admit {wanted}, raise the {field} of flavor {flavor} in the ClusterQueue."
                    );
                }
                (about(job, NEVER_ADMITTED), detail)
            });
        }
        if fit != Fit::Fits {
            notes.add(StepKind::Check, id, &|| self.shortage(key, amount));
        }
        if fit == Fit::MayNotPreempt {
            let detail = || format!("It is larger than {queue}'s own quota, so it can't preempt.");
            notes.add(StepKind::NoQuota, id, &|| (self.needs_more(job, key, amount), detail()));
        }
    }

    /// A step's text and detail that compare a request with the queue's quota. The detail has no final period.
    fn against_quota(&self, job: &str, key: Key, amount: Amount) -> (Sentence, String) {
        let (id, queue) = (self.entry.queue, self.queue_name());
        if amount == 0 {
            return (
                about(job, "needs no quota."),
                format!("It requests no resources that count against {queue}"),
            );
        }
        let text = if amount <= self.ledger.unused(id, key) {
            about(job, &format!("is within {queue}'s quota."))
        } else if self.rules.tree[id].parent.is_some() {
            about(job, "has to borrow.")
        } else {
            about(job, &format!("would exceed {queue}'s quota."))
        };
        let (asked, quota) =
            (self.number(key, amount), self.describe(key, self.ledger.bounds(id, key).quota));
        let detail = match self.ledger.usage(id, key) {
            0 if amount <= self.ledger.unused(id, key) => {
                format!("It asks for {asked} of the queue's {quota}")
            }
            0 => format!("It asks for {asked}, and {queue} owns {quota}"),
            used => {
                format!(
                    "It asks for {asked}, and {queue} already uses {} of its {quota}",
                    self.number(key, used)
                )
            }
        };
        (text, detail)
    }

    fn shortage(&self, key: Key, amount: Amount) -> (String, String) {
        let (id, queue) = (self.entry.queue, self.queue_name());
        let text = match self.available(key) {
            0 if key.resource == Resource::Gpu => "No GPU quota is free.".to_owned(),
            0 => format!("No {} quota is free.", self.rules.names.name(key.resource)),
            available => format!("The available quota is only {}.", self.describe(key, available)),
        };
        let is_capped = self.ledger.usage(id, key) + amount > self.ledger.bounds(id, key).ceiling;
        let detail = if self.rules.tree[id].parent.is_none() {
            format!("Other jobs in {queue} hold the rest.")
        } else if self.available(key) < self.ledger.unused(id, key) {
            format!("Other queues have borrowed from {queue}.")
        } else if is_capped {
            format!("Queue {queue} would exceed its borrowing limit.")
        } else {
            "The other queues in its cohort have no more to lend.".to_owned()
        };
        (text, detail)
    }

    fn needs_more(&self, job: &str, key: Key, amount: Amount) -> Sentence {
        let missing = amount - self.ledger.available(self.entry.queue, key);
        let missing = self.describe(key, missing);
        if amount <= self.ledger.unused(self.entry.queue, key) {
            about(job, &format!("needs {missing} that {} has lent out.", self.queue_name()))
        } else {
            about(job, &format!("is {missing} over the available quota."))
        }
    }

    pub(super) fn note_no_victims(
        &self,
        demand: &Demand<'_>,
        shortage: Option<(Key, Amount)>,
        failure: Failure,
        notes: &mut Notes,
    ) {
        let (id, queue) = (self.entry.queue, self.queue_name());
        let rules = &self.rules.queues[id];
        let has_lent = shortage.is_some_and(|(key, amount)| amount <= self.ledger.unused(id, key));
        let detail = || match failure {
            Failure::WouldBorrow => {
                format!("Queue {queue} would exceed its quota, so the job can't reclaim.")
            }
            Failure::Shares => "Fair sharing protects the jobs that it could preempt.".to_owned(),
            Failure::NotEnough => "It wouldn't fit even if it preempted every eligible job.".to_owned(),
            Failure::NoCandidates if has_lent && rules.reclaim == Policy::Never => {
                format!("Reclaim is off, so {queue} can't take back what it lent.")
            }
            Failure::NoCandidates if has_lent && rules.reclaim == Policy::LowerPriority => {
                "It may only reclaim from jobs of lower priority, and there are none.".to_owned()
            }
            Failure::NoCandidates if rules.within_queue == Policy::Never => {
                format!("Jobs in {queue} don't preempt one another.")
            }
            Failure::NoCandidates => format!("No job that holds this quota in {queue} has a lower priority."),
        };
        let job = demand.job;
        match shortage {
            Some((key, amount)) => {
                notes.add(StepKind::NoQuota, job.id, &|| {
                    (self.needs_more(job.title(), key, amount), detail())
                });
            }
            None => notes.add(StepKind::NoRoom, job.id, &|| {
                (about(job.title(), "is waiting for room, and holds no quota."), detail())
            }),
        }
    }

    pub(super) fn lacks_room(&self, rooms: &Rooms<'_>) -> (String, String) {
        let demand = rooms.set;
        let (job, wanted, most) = (demand.name(), counted(demand.pods as usize, "pod"), rooms.capacity());
        match required_domain(demand) {
            Some(domain) => (
                format!("No {domain} has room for {job}."),
                format!("It has {wanted}, but no {domain} has room for more than {most}."),
            ),
            None if demand.pods == 1 => (format!("No node has room for {job}."), needs_on_one_node(demand)),
            None => (
                format!("The nodes don't have enough room for {job}."),
                format!("Only {most} of its {wanted} would fit."),
            ),
        }
    }

    pub(super) fn never_has_room(&self, empty: &Rooms<'_>) -> (Sentence, String) {
        let demand = empty.set;
        let place =
            required_domain(demand).map_or("the flavor's nodes".to_owned(), |domain| format!("one {domain}"));
        let detail = match empty.capacity() {
            0 => self.rules.flavors[empty.flavor]
                .why_no_node(self.cluster)
                .unwrap_or_else(|| needs_on_one_node(demand)),
            most => format!("At most {most} of its {} pods fit in {place}.", demand.pods),
        };
        (about(demand.job.title(), "wouldn't fit even on empty nodes."), detail)
    }
}

/// "rack" for a job that requires the level `example.com/rack`.
fn required_domain<'a>(demand: &SetDemand<'a>) -> Option<&'a str> {
    match demand.topology() {
        Some(TopologyRequest::Required(level)) if **level == *HOSTNAME => Some("node"),
        Some(TopologyRequest::Required(level)) => level.rsplit('/').next(),
        _ => None,
    }
}

/// " for pod set workers", or nothing if the job has only one.
fn for_set(set: &SetDemand<'_>) -> String {
    let listed = set.listed().filter(|_| set.job.pod_sets.len() > 1);
    listed.map(|listed| format!(" for pod set {}", listed.name)).unwrap_or_default()
}

fn needs_on_one_node(demand: &SetDemand<'_>) -> String {
    let largest = Usage::from(demand.largest);
    let requested = Resource::BASIC.into_iter().filter(|resource| resource.of(largest) > 0);
    let basic = requested.map(|resource| Names::default().describe(resource, resource.of(largest)));
    let extended = demand.pod.extended.iter().map(|(name, count)| named(name, count as f64));
    let needs: Vec<String> = basic.chain(extended).collect();
    if needs.is_empty() {
        return "No matching node has room for another pod.".to_owned();
    }
    format!("A pod needs {} on one node.", list(&needs))
}
