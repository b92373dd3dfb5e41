//! Reads a ClusterQueue or Cohort, in v1beta2 or v1beta1.

use super::{Flavor, Names, required, setting};
use crate::QueueError;
use crate::kueue::claim::{Amount, FlavorId, Key, Resource};
use crate::kueue::quota::UNLIMITED;
use crate::manifest::Field;

/// Which jobs may be preempted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::kueue) enum Policy {
    Never,
    LowerPriority,
    LowerOrNewerEqualPriority,
    Any,
}

/// A quota as it is written.
#[derive(Debug)]
pub(in crate::kueue) struct Limit {
    pub(in crate::kueue) key: Key,
    pub(in crate::kueue) nominal: Amount,
    pub(in crate::kueue) borrowing: Amount,
    pub(in crate::kueue) lending: Amount,
}

/// Resources that always come from the same flavor.
#[derive(Debug)]
pub(super) struct Group {
    resources: Vec<Resource>,
    pub(super) flavors: Vec<FlavorId>,
}

/// When the search for a flavor goes on (`flavorFungibility`).
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::kueue) struct Fungibility {
    pub(in crate::kueue) tries_next_before_borrowing: bool,
    pub(in crate::kueue) stops_to_preempt: bool,
    pub(in crate::kueue) prefers_preemption: bool,
}

/// The spec of a ClusterQueue or cohort.
#[derive(Debug)]
pub(in crate::kueue) struct QueueRules {
    pub(in crate::kueue) is_cohort: bool,
    /// Whether this is a cohort with an object of its own, whose status updates wake parked jobs.
    pub(in crate::kueue) is_cohort_object: bool,
    pub(super) groups: Vec<Group>,
    pub(in crate::kueue) limits: Vec<Limit>,
    pub(in crate::kueue) weight: f64,
    pub(in crate::kueue) is_strict: bool,
    pub(in crate::kueue) within_queue: Policy,
    pub(in crate::kueue) reclaim: Policy,
    /// The highest priority that it preempts in other queues in order to borrow, if `borrowWithinCohort` is on.
    pub(in crate::kueue) borrow_threshold: Option<i32>,
    pub(in crate::kueue) fungibility: Fungibility,
}

impl QueueRules {
    /// The defaults, without any quota.
    pub(super) fn empty(is_cohort: bool) -> QueueRules {
        QueueRules {
            is_cohort,
            is_cohort_object: false,
            groups: Vec::new(),
            limits: Vec::new(),
            weight: 1.0,
            is_strict: false,
            within_queue: Policy::Never,
            reclaim: Policy::Never,
            borrow_threshold: None,
            fungibility: Fungibility::default(),
        }
    }

    /// Adds quota in a cluster that has only one flavor.
    pub(super) fn grant(&mut self, resource: Resource, nominal: Amount, borrowing: Option<Amount>) {
        let (key, borrowing) = (Key { flavor: 0, resource }, borrowing.unwrap_or(UNLIMITED));
        self.limits.push(Limit { key, nominal, borrowing, lending: UNLIMITED });
        match self.groups.first_mut() {
            Some(group) => group.resources.push(resource),
            None => self.groups.push(Group { resources: vec![resource], flavors: vec![0] }),
        }
    }

    pub(super) fn set_reclaim(&mut self, is_on: bool) {
        if !is_on {
            (self.reclaim, self.borrow_threshold) = (Policy::Never, None);
        } else if self.reclaim == Policy::Never && !self.is_cohort {
            self.reclaim = Policy::Any;
        }
    }

    /// The flavors that offer a resource, or `None` if no resource group covers it.
    pub(in crate::kueue) fn flavors_for(&self, resource: Resource) -> Option<&[FlavorId]> {
        self.group_of(resource).map(|group| &*self.groups[group].flavors)
    }

    pub(super) fn group_of(&self, resource: Resource) -> Option<usize> {
        self.groups.iter().position(|group| group.resources.contains(&resource))
    }

    pub(in crate::kueue) fn has_flavor(&self, flavor: FlavorId) -> bool {
        self.groups.iter().any(|group| group.flavors.contains(&flavor))
    }

    pub(super) fn read(
        object: &Field<'_>,
        is_cohort: bool,
        (flavors, names): (&[Flavor], &mut Names),
        unmodeled: &mut Vec<String>,
    ) -> Result<QueueRules, QueueError> {
        let spec = object.key("spec");
        let mut rules = QueueRules { is_cohort_object: is_cohort, ..QueueRules::empty(is_cohort) };
        rules.weight = spec.get("fairSharing.weight").non_negative()?.unwrap_or(1.0);
        for group in spec.key("resourceGroups").items()? {
            rules.read_group(&group, flavors, names)?;
        }
        if !is_cohort {
            let strategies = [("BestEffortFIFO", false), ("StrictFIFO", true)];
            rules.is_strict = spec.key("queueingStrategy").choice(&strategies)?.unwrap_or(false);
            rules.read_preemption(&spec.key("preemption"))?;
            rules.fungibility = read_fungibility(&spec.key("flavorFungibility"))?;
            note_unmodeled(object, unmodeled)?;
        }
        Ok(rules)
    }

    fn read_group(
        &mut self,
        field: &Field<'_>,
        flavors: &[Flavor],
        names: &mut Names,
    ) -> Result<(), QueueError> {
        let mut group = Group { resources: Vec::new(), flavors: Vec::new() };
        for covered in field.key("coveredResources").items()? {
            let name = required(&covered)?;
            let resource = names.intern(name);
            if self.group_of(resource).is_some() || group.resources.contains(&resource) {
                return Err(covered.error(&format!("{name} is listed twice")));
            }
            group.resources.push(resource);
        }
        for entry in field.key("flavors").items()? {
            let name = required(&entry.key("name"))?;
            let error = |problem: String| entry.key("name").error(&problem);
            let flavor = flavors.iter().position(|flavor| *flavor.name == *name);
            let flavor =
                flavor.ok_or_else(|| error(format!("there is no ResourceFlavor named \"{name}\"")))?;
            if self.groups.iter().chain([&group]).any(|group| group.flavors.contains(&flavor)) {
                return Err(error(format!("the flavor \"{name}\" is listed twice")));
            }
            group.flavors.push(flavor);
            let quotas = entry.key("resources").items()?;
            for quota in &quotas {
                let name = required(&quota.key("name"))?;
                if group.resources.iter().all(|&resource| names.name(resource) != name) {
                    return Err(quota.key("name").error(&format!("{name} isn't in coveredResources")));
                }
            }
            for &resource in &group.resources {
                let missing =
                    || entry.key("resources").error(&format!("{} has no quota", names.name(resource)));
                let quota = quotas.iter().find(|quota| quota.value["name"] == names.name(resource));
                self.limits.push(self.read_limit(quota.ok_or_else(missing)?, Key { flavor, resource })?);
            }
        }
        if group.flavors.is_empty() {
            return Err(field.key("flavors").error("expected at least one flavor"));
        }
        self.groups.push(group);
        Ok(())
    }

    fn read_limit(&self, quota: &Field<'_>, key: Key) -> Result<Limit, QueueError> {
        let amount = |name: &str| -> Result<Option<Amount>, QueueError> {
            let scaled = |number: f64| Amount::from((number * key.resource.unit()).round() as i64);
            Ok(quota.key(name).non_negative()?.map(scaled))
        };
        let nominal =
            amount("nominalQuota")?.ok_or_else(|| quota.key("nominalQuota").error("it is missing"))?;
        let lending = amount("lendingLimit")?;
        if !self.is_cohort && lending.is_some_and(|lending| lending > nominal) {
            return Err(quota.key("lendingLimit").error("it can't be larger than nominalQuota"));
        }
        let borrowing = amount("borrowingLimit")?.unwrap_or(UNLIMITED);
        Ok(Limit { key, nominal, borrowing, lending: lending.unwrap_or(UNLIMITED) })
    }

    fn read_preemption(&mut self, field: &Field<'_>) -> Result<(), QueueError> {
        let (never, lower) = (("Never", Policy::Never), ("LowerPriority", Policy::LowerPriority));
        let newer = ("LowerOrNewerEqualPriority", Policy::LowerOrNewerEqualPriority);
        let policy = |path: &str, options: &[(&str, Policy)]| {
            field.get(path).choice(options).map(|policy| policy.unwrap_or(Policy::Never))
        };
        self.within_queue = policy("withinClusterQueue", &[never, lower, newer])?;
        self.reclaim = policy("reclaimWithinCohort", &[never, lower, ("Any", Policy::Any)])?;
        if policy("borrowWithinCohort.policy", &[never, lower])? != Policy::Never {
            if self.reclaim == Policy::Never {
                return Err(field.key("borrowWithinCohort").error("it requires reclaimWithinCohort"));
            }
            let threshold = field.get("borrowWithinCohort.maxPriorityThreshold").number()?;
            self.borrow_threshold = Some(threshold.map_or(i32::MAX, |threshold| threshold as i32));
        }
        Ok(())
    }
}

fn note_unmodeled(object: &Field<'_>, unmodeled: &mut Vec<String>) -> Result<(), QueueError> {
    let spec = object.key("spec");
    note_stop_policy(object, unmodeled)?;
    if object.get("status.fault").is_set() || object.get("status.active.status").value == "False" {
        unmodeled.push(setting(object, "the inactive status"));
    }
    // Kueue admits from no namespace at all if the selector is missing.
    if !spec.key("namespaceSelector").is_set() {
        unmodeled.push(setting(object, "the missing spec.namespaceSelector"));
    } else if !spec.key("namespaceSelector").members()?.is_empty() {
        unmodeled.push(setting(object, "spec.namespaceSelector"));
    }
    for key in ["admissionChecks", "admissionChecksStrategy", "admissionScope", "concurrentAdmissionPolicy"] {
        let field = spec.key(key);
        if field.is_set() && field.value.as_array().is_none_or(|items| !items.is_empty()) {
            unmodeled.push(setting(object, &format!("spec.{key}")));
        }
    }
    Ok(())
}

pub(super) fn note_stop_policy(object: &Field<'_>, unmodeled: &mut Vec<String>) -> Result<(), QueueError> {
    if object.get("spec.stopPolicy").text()?.is_some_and(|policy| policy != "None") {
        unmodeled.push(setting(object, "spec.stopPolicy"));
    }
    Ok(())
}

fn read_fungibility(field: &Field<'_>) -> Result<Fungibility, QueueError> {
    // v1beta1 has a different word for MayStopSearch in each field.
    let stops = |key: &str, older_word: &str| {
        field.key(key).choice(&[("MayStopSearch", true), ("TryNextFlavor", false), (older_word, true)])
    };
    let preferences = [("BorrowingOverPreemption", false), ("PreemptionOverBorrowing", true)];
    Ok(Fungibility {
        tries_next_before_borrowing: stops("whenCanBorrow", "Borrow")? == Some(false),
        stops_to_preempt: stops("whenCanPreempt", "Preempt")? == Some(true),
        prefers_preemption: field.key("preference").choice(&preferences)? == Some(true),
    })
}
