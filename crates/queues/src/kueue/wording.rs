//! The sentences that a [`Planner`] writes about its findings.

use switchyard_kube::HOSTNAME;

use super::TopologyRequest;
use super::claim::{Amount, Claim, FlavorId, Key, Resource};
use super::config::{Mismatch, Policy};
use super::demand::Demand;
use super::flavor_choice::{Choice, Fit, Verdict};
use super::notes::Notes;
use super::plan::Planner;
use super::topology::Rooms;
use super::victims::Failure;
use crate::StepKind;
use crate::words::{count, list};

impl Planner<'_> {
    fn queue_name(&self) -> &str {
        self.rules.name(self.entry.queue)
    }

    fn available(&self, key: Key) -> Amount {
        self.ledger.available(self.entry.queue, key).max(0)
    }

    pub(super) fn uncovered(&self, demand: &Demand<'_>, resource: Resource) -> (String, String) {
        let (name, queue) = (resource.name(), self.queue_name());
        let detail = format!("It requests {name}, which isn't in the coveredResources of {queue}.");
        (format!("{} can never be admitted.", demand.job.name), detail)
    }

    pub(super) fn mismatch(
        &self,
        demand: &Demand<'_>,
        flavor: FlavorId,
        mismatch: Mismatch,
    ) -> (String, String) {
        let job = demand.job;
        let detail = match (mismatch, job.kueue.topology.as_ref().and_then(TopologyRequest::level)) {
            (Mismatch::Taint, _) => format!("{} doesn't tolerate its taints.", job.name),
            (Mismatch::Selector, _) => {
                format!("{} has a node selector that doesn't match this flavor.", job.name)
            }
            (Mismatch::Topology, Some(level)) => format!("It has no topology with the level {level}."),
            (Mismatch::Topology, None) => format!("It has no topology, but {} requests one.", job.name),
        };
        (format!("Skip flavor {}.", self.rules.flavors[flavor].name), detail)
    }

    pub(super) fn flavor_verdict(&self, choice: &Choice) -> (String, String) {
        let Verdict { fit, level, key, amount } = choice.worst;
        let finding = match fit {
            Fit::TooLarge => "is too small",
            Fit::MayNotPreempt | Fit::NoVictims => "doesn't have enough free quota",
            Fit::Preempt | Fit::Reclaim => "would need preemption",
            Fit::Fits if level > 0 => "has enough quota if the job borrows",
            Fit::Fits => "has enough quota",
        };
        let (wanted, available) = (key.resource.describe(amount), key.resource.number(self.available(key)));
        let detail =
            format!("The job asks for {wanted}, and {} has {available} available.", self.queue_name());
        (format!("Flavor {} {finding}.", self.rules.flavors[choice.flavor].name), detail)
    }

    /// How the best flavor compares with the queue's quota, and why the job can't use it if it can't.
    pub(super) fn note_choice(
        &self,
        demand: &Demand<'_>,
        best: Option<&Choice>,
        has_several: bool,
        notes: &mut Notes,
    ) {
        let (id, job, queue) = (demand.job.id, &demand.job.name, self.queue_name());
        let Some(choice) = best else {
            let words = || {
                (format!("No flavor matches {job}."), format!("It can't use any of the flavors in {queue}."))
            };
            return notes.add(StepKind::NoQuota, id, &words);
        };
        let Verdict { fit, key, amount, .. } = choice.worst;
        notes.add(StepKind::Check, id, &|| {
            let (text, detail) = self.against_quota(demand, key, amount);
            let flavor = &self.rules.flavors[choice.flavor].name;
            (text, if has_several { format!("{detail} of {flavor}.") } else { detail + "." })
        });
        let bounds = self.ledger.bounds(self.entry.queue, key);
        if fit == Fit::TooLarge {
            return notes.add(StepKind::NoQuota, id, &|| {
                let most = key.resource.describe(bounds.potential);
                (
                    format!("{job} can never be admitted."),
                    format!("The most that {queue} can ever get is {most}."),
                )
            });
        }
        if fit != Fit::Fits {
            notes.add(StepKind::Check, id, &|| self.shortage(key, amount));
        }
        if fit == Fit::MayNotPreempt {
            let detail = || format!("It is larger than {queue}'s own quota, so it can't preempt.");
            notes.add(StepKind::NoQuota, id, &|| (self.needs_more(demand, key, amount), detail()));
        }
    }

    /// The detail has no period yet.
    fn against_quota(&self, demand: &Demand<'_>, key: Key, amount: Amount) -> (String, String) {
        let (id, job, queue, resource) =
            (self.entry.queue, &demand.job.name, self.queue_name(), key.resource);
        if amount == 0 {
            return (
                format!("{job} needs no quota."),
                format!("It requests no resources that count against {queue}"),
            );
        }
        let text = if amount <= self.ledger.unused(id, key) {
            format!("{job} is within {queue}'s quota.")
        } else if self.rules.tree[id].parent.is_some() {
            format!("{job} has to borrow.")
        } else {
            format!("{job} would exceed {queue}'s quota.")
        };
        let (asked, quota) = (resource.number(amount), resource.describe(self.ledger.bounds(id, key).quota));
        let detail = match self.ledger.usage(id, key) {
            0 if amount <= self.ledger.unused(id, key) => {
                format!("It asks for {asked} of the queue's {quota}")
            }
            0 => format!("It asks for {asked}, and {queue} owns {quota}"),
            used => {
                format!(
                    "It asks for {asked}, and {queue} already uses {} of its {quota}",
                    resource.number(used)
                )
            }
        };
        (text, detail)
    }

    fn shortage(&self, key: Key, amount: Amount) -> (String, String) {
        let (id, queue) = (self.entry.queue, self.queue_name());
        let text = match self.available(key) {
            0 if key.resource == Resource::Gpu => "No GPU quota is free.".to_owned(),
            0 => format!("No {} quota is free.", key.resource.name()),
            available => format!("The available quota is only {}.", key.resource.describe(available)),
        };
        let is_capped = self.ledger.usage(id, key) + amount > self.ledger.bounds(id, key).ceiling;
        let detail = if self.rules.tree[id].parent.is_none() {
            format!("Other jobs in {queue} hold the rest.")
        } else if self.available(key) < self.ledger.unused(id, key) {
            format!("Other queues have borrowed from {queue}.")
        } else if is_capped {
            format!("Queue {queue} would exceed its borrowing limit.")
        } else {
            "The cohort has no more to lend.".to_owned()
        };
        (text, detail)
    }

    fn needs_more(&self, demand: &Demand<'_>, key: Key, amount: Amount) -> String {
        let missing = amount - self.ledger.available(self.entry.queue, key);
        let (job, missing) = (&demand.job.name, key.resource.describe(missing));
        if amount <= self.ledger.unused(self.entry.queue, key) {
            format!("{job} needs {missing} that {} has lent out.", self.queue_name())
        } else {
            format!("{job} needs quota for another {missing}.")
        }
    }

    pub(super) fn note_no_victims(
        &self,
        demand: &Demand<'_>,
        short: &Claim,
        failure: Failure,
        notes: &mut Notes,
    ) {
        let (id, queue) = (self.entry.queue, self.queue_name());
        let rules = &self.rules.queues[id];
        let shortage = short.items().next();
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
                notes.add(StepKind::NoQuota, job.id, &|| (self.needs_more(demand, key, amount), detail()));
            }
            None => notes.add(StepKind::NoRoom, job.id, &|| {
                (format!("{} is waiting for room, and holds no quota.", job.name), detail())
            }),
        }
    }

    pub(super) fn lacks_room(&self, demand: &Demand<'_>, rooms: &Rooms<'_>) -> (String, String) {
        let (job, wanted, most) = (&demand.job.name, count(demand.pods as usize, "pod"), rooms.capacity());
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

    pub(super) fn never_has_room(&self, demand: &Demand<'_>, empty: &Rooms<'_>) -> (String, String) {
        let place =
            required_domain(demand).map_or("the flavor's nodes".to_owned(), |domain| format!("one {domain}"));
        let detail = match empty.capacity() {
            0 => needs_on_one_node(demand),
            most => format!("At most {most} of its {} pods fit in {place}.", demand.pods),
        };
        (format!("{} wouldn't fit even on empty nodes.", demand.job.name), detail)
    }
}

/// "rack" for a job that requires the level `example.com/rack`.
fn required_domain<'a>(demand: &Demand<'a>) -> Option<&'a str> {
    match &demand.job.kueue.topology {
        Some(TopologyRequest::Required(level)) if **level == *HOSTNAME => Some("node"),
        Some(TopologyRequest::Required(level)) => level.rsplit('/').next(),
        _ => None,
    }
}

fn needs_on_one_node(demand: &Demand<'_>) -> String {
    let requested = Resource::ALL[..3].iter().filter(|resource| resource.of(demand.largest) > 0);
    let needs: Vec<String> =
        requested.map(|resource| resource.describe(resource.of(demand.largest))).collect();
    if needs.is_empty() {
        return "No matching node has room for another pod.".to_owned();
    }
    format!("A pod needs {} on one node.", list(&needs))
}
