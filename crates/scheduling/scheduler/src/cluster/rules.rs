//! What the site's rules mean for one job, looked up once when it arrives.

use std::sync::Arc;

use switchyard_model::{ArrayTask, Destination, JobSpec, Partition, Site};

use super::{Machines, NamedNeeds};
use crate::Request;
use crate::consumables::LicenseNeed;
use crate::limits::{Cap, LimitScope, Limited, Used};
use crate::pass::eligibility::Ineligible;

/// A job's constraints other than free capacity. The default has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Rules {
    /// The index of the job's partition in the site.
    pub(crate) partition: Option<usize>,
    /// The name of the job's partition.
    pub(crate) partition_name: Option<Arc<str>>,
    /// The `PriorityTier` of the job's partition, minus 1.
    pub(crate) tier: u16,
    /// Whether the job needs its nodes exclusively.
    pub(crate) exclusive: bool,
    /// Whether the job needs GPUs of a single NVSwitch domain.
    pub(crate) one_domain: bool,
    /// The index of the job's advance reservation in the site.
    pub(crate) reservation: Option<usize>,
    /// Whether the job has dependencies.
    pub(crate) after: bool,
    /// The job's array membership, if the array limits how many of its tasks run at once.
    pub(crate) array: Option<ArrayTask>,
    /// The QOS and association limits that apply to the job.
    pub(crate) caps: Vec<Cap>,
    /// The licenses that the job needs, with one item per kind.
    pub(crate) licenses: Vec<LicenseNeed>,
    /// The generic resources (GRES) and GPU models that the job requests.
    pub(crate) named: Option<Arc<NamedNeeds>>,
    /// The job's maximum node count under its partition, QOS and association limits.
    pub(crate) max_nodes: Option<u32>,
    /// Whether the job's partition is down, and so starts no jobs.
    pub(crate) down: bool,
    /// Why the job can never run, if it can't.
    pub(crate) never: Option<Ineligible>,
}

impl Rules {
    /// The generic resources (GRES) and GPU models that `rules` require. Both are empty if there are no rules.
    pub(crate) fn named(rules: &Option<Arc<Rules>>) -> &NamedNeeds {
        rules.as_ref().and_then(|rules| rules.named.as_deref()).unwrap_or(NamedNeeds::NONE)
    }

    /// The rules for a job, or `None` if only capacity constrains it.
    pub(super) fn of(
        site: &Site,
        spec: &JobSpec,
        request: &Request,
        machines: &Machines,
        mut caps: Vec<Cap>,
    ) -> Option<Arc<Rules>> {
        let destination = site.destination(&spec.terms);
        let place = match destination {
            Destination::Partition(place) => Some(place),
            Destination::Anywhere | Destination::Unknown => None,
        };
        let partition = place.and_then(|place| site.partitions.get(place));
        let reserved = spec.terms.reservation.as_ref();
        let reservation =
            reserved.and_then(|name| site.reservations.iter().position(|other| other.name == *name));
        let least = Used { amount: request.total, nodes: machines.least_nodes(request), placement: None };
        let mut rules = Rules {
            partition: place,
            partition_name: partition.map(|partition| Arc::clone(&partition.name)),
            tier: partition.map_or(0, |partition| partition.tier.saturating_sub(1)),
            exclusive: is_exclusive(spec, partition),
            one_domain: wants_one_domain(spec),
            reservation,
            after: !spec.terms.after.is_empty(),
            array: spec.terms.array.filter(|task| task.throttle > 0),
            caps: Vec::new(),
            licenses: licenses(site, spec),
            named: machines.named.clone(),
            max_nodes: partition.and_then(|partition| partition.max_nodes),
            down: partition.is_some_and(|partition| partition.down),
            never: None,
        };
        let node_limits = caps.iter().filter(|cap| cap.limited == Limited::Nodes).filter_map(|cap| cap.most);
        let node_limits = node_limits.map(|most| u32::try_from(most).unwrap_or(u32::MAX));
        rules.max_nodes = node_limits.chain(rules.max_nodes).min();
        rules.never = match destination {
            Destination::Unknown => Some(Ineligible::UnknownPartition),
            _ => rules.forbids(site, spec, &least, &caps),
        };
        // Wall-time and per-node limits don't depend on other jobs, so they needn't be checked again.
        caps.retain(|cap| cap.limited != Limited::Wall && cap.scope != LimitScope::Node);
        rules.caps = caps;
        (rules != Rules::default()).then(|| Arc::new(rules))
    }

    /// Why the job can never run, if there is such a reason.
    fn forbids(&self, site: &Site, spec: &JobSpec, least: &Used<'_>, caps: &[Cap]) -> Option<Ineligible> {
        let partition = self.partition.and_then(|place| site.partitions.get(place));
        if let Some(partition) = partition {
            if partition.max_time.is_some_and(|most| spec.limit > most) {
                return Some(Ineligible::PartitionTime);
            }
            if partition.max_nodes.is_some_and(|most| least.nodes > most) {
                return Some(Ineligible::PartitionNodes { nodes: least.nodes });
            }
        }
        if spec.terms.reservation.is_some() {
            let reservation = self.reservation.and_then(|place| site.reservations.get(place));
            match reservation {
                None => return Some(Ineligible::ReservationGone),
                Some(reservation) if !reservation.admits(spec) => return Some(Ineligible::ReservationDenied),
                Some(reservation) if spec.limit > reservation.deadline().since(reservation.start) => {
                    return Some(Ineligible::ReservationTooShort);
                }
                Some(_) => {}
            }
        }
        let exceeded = caps.iter().find_map(|cap| {
            Some(Ineligible::Limit {
                holder: cap.holder,
                scope: cap.scope,
                excess: cap.exceeded_alone(least)?,
            })
        });
        let known = |name: &Arc<str>| site.licences.get(name).copied().unwrap_or(0);
        let asks = &spec.terms.licences;
        let in_all = |name: &Arc<str>| -> u64 {
            asks.iter().filter(|ask| ask.name == *name).map(|ask| u64::from(ask.count)).sum()
        };
        let beyond = asks.iter().position(|ask| in_all(&ask.name) > u64::from(known(&ask.name)));
        exceeded.or(beyond.map(|ask| Ineligible::TooManyLicenses { ask }))
    }
}

/// A job's request, checked against the nodes that it may use.
pub(super) fn request_of(spec: &JobSpec, machines: &Machines, is_exclusive: bool) -> Request {
    let mut request = Request::new(spec.shape, machines);
    if is_exclusive {
        request.total = machines.least_whole(&request);
    }
    if wants_one_domain(spec) {
        request.possible = machines.most_in_one_domain(&spec.shape).min(request.parts());
    }
    request
}

/// Whether the job or its partition requires exclusive nodes.
pub(super) fn is_exclusive(spec: &JobSpec, partition: Option<&Partition>) -> bool {
    spec.terms.exclusive || partition.is_some_and(|partition| partition.exclusive)
}

/// Whether a job needs GPUs of a single NVSwitch domain.
pub(super) fn wants_one_domain(spec: &JobSpec) -> bool {
    spec.terms.one_domain && spec.shape.total().gpus > 0
}

/// The job's requests for licenses that the site has, summed by kind.
fn licenses(site: &Site, spec: &JobSpec) -> Vec<LicenseNeed> {
    let mut needs: Vec<LicenseNeed> = Vec::new();
    for ask in spec.terms.licences.iter().filter(|ask| ask.count > 0) {
        let Some(kind) = site.licences.keys().position(|name| *name == ask.name) else { continue };
        match needs.iter_mut().find(|need| need.kind == kind) {
            Some(need) => need.count = need.count.saturating_add(ask.count),
            None => needs.push(LicenseNeed { kind, count: ask.count }),
        }
    }
    needs
}
