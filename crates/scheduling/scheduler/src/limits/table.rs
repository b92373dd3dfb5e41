//! Finds the limits that apply to a job: those of its partition's QOS, its own QOS, its association, and the accounts above.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{
    Fleet, GpuSet, JobSpec, Limits, NamedResources, Quota, QuotaHolder, QuotaScope, Site,
};

use super::{Cap, Holder, LimitScope, Limited, Measure, whole_secs};

type Name = Arc<str>;

/// The scope and resource of a limit. A QOS limit can override a lower-precedence limit with the same key.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    scope: QuotaScope,
    resource: Name,
    in_minutes: bool,
}

/// A limit as it applies to all jobs of one user, account, QOS and partition.
#[derive(Clone, Debug)]
struct Entry {
    holder: Holder,
    key: Key,
    sum: Option<u32>,
    most: Option<u64>,
}

/// The partition index, QOS, account and user that determine a job's limits.
type Owner = (Option<usize>, Option<Name>, Name, Name);

/// Lookup tables for a site's QOS and association limits.
#[derive(Debug, Default)]
struct Index {
    site: Arc<Site>,
    /// The limits of the site's quotas.
    by_holder: BTreeMap<QuotaHolder, Vec<(Key, u64)>>,
    /// Each association's index in the site, keyed by account and user.
    associations: BTreeMap<(Name, Option<Name>), usize>,
    has_any: bool,
    has_run_minutes: bool,
}

/// Looks up a site's limits for each job, and assigns an ID to each usage total that jobs share.
#[derive(Clone, Debug, Default)]
pub(crate) struct CapTable {
    index: Arc<Index>,
    known: BTreeMap<Owner, Arc<[Entry]>>,
    /// The ID of each usage total. The name is that of the user or account whose jobs count together, or empty.
    sums: BTreeMap<(QuotaHolder, Key, Name), u32>,
    gpus_by_model: BTreeMap<Name, Arc<[GpuSet]>>,
}

impl CapTable {
    pub(crate) fn of(site: &Arc<Site>) -> CapTable {
        let mut index = Index { site: Arc::clone(site), ..Index::default() };
        for quota in index.site.quotas.iter().flat_map(|quotas| &quotas.limits) {
            let Quota { holder, scope, resource, in_minutes, most, .. } = quota.clone();
            index.has_run_minutes |= in_minutes && scope > QuotaScope::Job;
            index.by_holder.entry(holder).or_default().push((Key { scope, resource, in_minutes }, most));
        }
        for (place, one) in site.associations.iter().enumerate() {
            index.associations.entry((Arc::clone(&one.account), one.user.clone())).or_insert(place);
        }
        let of_qos = index.site.qos.iter().map(|qos| &qos.limits);
        let mut all = of_qos.chain(site.associations.iter().map(|one| &one.limits));
        index.has_any = index.site.quotas.is_some() || all.any(|limits| *limits != Limits::default());
        CapTable { index: Arc::new(index), ..CapTable::default() }
    }

    /// Whether the site limits running TRES-minutes. That usage falls over time, so a job can become eligible without
    /// any event.
    pub(crate) fn has_run_minutes(&self) -> bool {
        self.index.has_run_minutes
    }

    /// The limits that a job in this partition is held to or counts toward, in the order in which they are checked.
    pub(crate) fn caps(
        &mut self,
        (site, fleet): (&Site, &Fleet),
        spec: &JobSpec,
        partition: Option<usize>,
    ) -> Vec<Cap> {
        if !self.index.has_any {
            return Vec::new();
        }
        let owner = (partition, spec.terms.qos.clone(), Arc::clone(&spec.account), Arc::clone(&spec.user));
        let entries = self.known.get(&owner).cloned().unwrap_or_else(|| {
            let entries = self.entries(site, spec, partition);
            self.known.insert(owner, Arc::clone(&entries));
            entries
        });
        entries.iter().filter_map(|entry| self.cap(entry, fleet, spec)).collect()
    }

    fn entries(&mut self, site: &Site, spec: &JobSpec, partition: Option<usize>) -> Arc<[Entry]> {
        let index = Arc::clone(&self.index);
        let (mut entries, mut set_by_qos) = (Vec::new(), Vec::new());
        for (holder, name, limits) in index.holders(site, spec, partition) {
            let further = index.by_holder.get(&name).into_iter().flatten().cloned();
            for (key, most) in limits.into_iter().flat_map(keyed).chain(further) {
                let most = (!set_by_qos.contains(&key)).then_some(most);
                if index.site.quotas.is_some() && matches!(holder, Holder::Qos(_)) {
                    set_by_qos.push(key.clone());
                }
                let group = match key.scope {
                    QuotaScope::User => Some(Arc::clone(&spec.user)),
                    QuotaScope::Account => Some(Arc::clone(&spec.account)),
                    QuotaScope::Group => Some(Name::default()),
                    _ => None,
                };
                let next = u32::try_from(self.sums.len()).unwrap_or(u32::MAX);
                let sum =
                    group.map(|group| *self.sums.entry((name.clone(), key.clone(), group)).or_insert(next));
                entries.extend((sum.is_some() || most.is_some()).then_some(Entry { holder, key, sum, most }));
            }
        }
        entries.into()
    }

    /// A limit as it applies to one job, or `None` if the job has none of the limited resource.
    fn cap(&mut self, entry: &Entry, fleet: &Fleet, spec: &JobSpec) -> Option<Cap> {
        let Key { scope, ref resource, in_minutes } = entry.key;
        let mut most = entry.most;
        let counts_once = self.index.site.quotas.is_some() && entry.sum.is_some() && !in_minutes;
        let (measure, plain, timed) = match &**resource {
            Quota::JOBS => (Measure::PerJob(1), Limited::Jobs, Limited::Jobs),
            Quota::WALL => (Measure::PerJob(whole_secs(spec.limit)), Limited::Wall, Limited::Wall),
            "cpu" => (Measure::Cpus, Limited::Cpus, Limited::CpuMinutes),
            "mem" => (Measure::Memory, Limited::Memory, Limited::MemoryMinutes),
            "node" if counts_once => (Measure::DistinctNodes, Limited::Nodes, Limited::NodeMinutes),
            "node" => (Measure::Nodes, Limited::Nodes, Limited::NodeMinutes),
            "gres/gpu" => (Measure::Gpus, Limited::Gpus, Limited::GpuMinutes),
            "billing" => {
                let billing = spec.terms.options.billing.map(|units| Measure::PerJob(units.into()));
                (billing.unwrap_or(Measure::Cpus), Limited::Billing, Limited::BillingMinutes)
            }
            name if let Some(license) = name.strip_prefix("license/") => {
                let asks = spec.terms.licences.iter().filter(|ask| *ask.name == *license);
                let count = Some(asks.map(|ask| u64::from(ask.count)).sum()).filter(|count| *count > 0)?;
                (Measure::PerJob(count), Limited::Licenses, Limited::LicenseMinutes)
            }
            name => {
                let name = name.strip_prefix("gres/")?;
                if let Some(model) = name.strip_prefix(NamedResources::GPU_PREFIX) {
                    let is_requested = matches!(&spec.terms.gpu_models[..], [own] if **own == *model);
                    most = most.filter(|_| is_requested);
                    let by_node = self.gpus_of_model(fleet, model);
                    (
                        Measure::GpusOfModel { by_node, is_requested },
                        Limited::GpusOfModel,
                        Limited::GpuMinutes,
                    )
                } else {
                    let count = Some(spec.terms.resources.get(name)).filter(|count| *count > 0)?;
                    (Measure::PerNode(count), Limited::GenericResource, Limited::GpuMinutes)
                }
            }
        };
        let scope = match scope {
            QuotaScope::Node => LimitScope::Node,
            QuotaScope::Job => LimitScope::Job,
            QuotaScope::User => LimitScope::User,
            QuotaScope::Account => LimitScope::Account,
            _ => LimitScope::Group,
        };
        let (limited, length) = if in_minutes { (timed, Some(spec.limit)) } else { (plain, None) };
        Some(Cap { holder: entry.holder, scope, sum: entry.sum, limited, measure, length, most })
    }

    fn gpus_of_model(&mut self, fleet: &Fleet, model: &str) -> Arc<[GpuSet]> {
        let models = [Name::from(model)];
        let on_nodes = || fleet.nodes().iter().map(|node| fleet.gpus_of_models(node.id, &models)).collect();
        Arc::clone(self.gpus_by_model.entry(model.into()).or_insert_with(on_nodes))
    }
}

impl Index {
    /// The QOS and associations whose limits apply to a job, in order of precedence.
    fn holders<'a>(
        &'a self,
        site: &'a Site,
        spec: &JobSpec,
        partition: Option<usize>,
    ) -> Vec<(Holder, QuotaHolder, Option<&'a Limits>)> {
        let partition = partition.and_then(|place| site.partitions.get(place)).map(|one| &one.name);
        let quotas = self.site.quotas.as_ref();
        let of_partition = quotas.zip(partition).and_then(|(all, name)| all.partition_qos.get(name));
        let own = spec.terms.qos.as_ref();
        let mut names = [of_partition.filter(|name| Some(*name) != own), own];
        if quotas.zip(own).is_some_and(|(all, name)| all.over_partition.contains(name)) {
            names.reverse();
        }
        let mut found = Vec::new();
        for name in names.into_iter().flatten() {
            let qos = self.site.qos.iter().enumerate().find(|(_, qos)| qos.name == *name);
            found.extend(qos.map(|(place, qos)| {
                (Holder::Qos(place), QuotaHolder::Qos(Arc::clone(name)), Some(&qos.limits))
            }));
        }
        let association = |account: &Name, user: Option<&Name>| {
            let place = *self.associations.get(&(Arc::clone(account), user.cloned()))?;
            Some((Holder::Association(place), site.associations.get(place)?))
        };
        if let Some((holder, own)) = association(&spec.account, Some(&spec.user)) {
            let (account, user) = (&spec.account, &spec.user);
            let name = |partition| QuotaHolder::User {
                account: Arc::clone(account),
                user: Arc::clone(user),
                partition,
            };
            found.push(match name(partition.cloned()) {
                here if partition.is_some() && self.by_holder.contains_key(&here) => (holder, here, None),
                _ => (holder, name(None), Some(&own.limits)),
            });
        }
        let mut account = Some(&spec.account);
        while let Some((holder, above)) = account.and_then(|account| association(account, None)) {
            // In a site that wasn't validated, parent accounts may form a cycle.
            if found.iter().any(|(known, ..)| *known == holder) {
                break;
            }
            found.push((holder, QuotaHolder::Account(Arc::clone(&above.account)), Some(&above.limits)));
            account = above.parent.as_ref();
        }
        found
    }
}

/// Flattens `limits` into key-value pairs. Within a scope, the scarcest resource comes first.
fn keyed(limits: &Limits) -> Vec<(Key, u64)> {
    let mut all = Vec::new();
    let mut add = |scope, resource: &str, most: Option<u64>| {
        all.extend(most.map(|most| (Key { scope, resource: resource.into(), in_minutes: false }, most)));
    };
    add(QuotaScope::Job, Quota::WALL, limits.wall.map(whole_secs));
    for (scope, jobs, amount) in [
        (QuotaScope::Job, None, limits.per_job),
        (QuotaScope::User, limits.jobs_per_user, limits.running_per_user),
        (QuotaScope::Group, limits.jobs, limits.running),
    ] {
        let amount = amount.unwrap_or_default();
        add(scope, Quota::JOBS, jobs.map(u64::from));
        add(scope, "gres/gpu", amount.gpus.map(u64::from));
        add(scope, "cpu", amount.cpus.map(u64::from));
        add(scope, "mem", amount.memory_mib);
        add(scope, "node", amount.nodes.map(u64::from));
    }
    all
}
