//! QOS and associations, from `sacctmgr show qos` and `show assoc`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{
    Association, Limits, NamedResources, Qos, Quota, QuotaHolder, QuotaScope, Quotas, SimDuration, Site,
};

use super::Result;
use super::assumptions::Assumptions;
use super::gaps::Affects;
use super::input::{Input, Kind};
use super::nodes::Node;
use super::queue::Queue;
use super::record::Record;
use super::request::{CPUS, GPUS, MEMORY};
use super::site::{SeenPartition, length, preempt_mode};
use super::values::{self, narrow};

const NOT_MODELED: &str = "These sacctmgr limits are not modeled";
/// The maximum depth of the account tree, which guards against cycles.
const DEPTH_MAX: usize = 64;

/// The columns that limit trackable resources: their headings, their scope, and whether they are multiplied by minutes.
const RESOURCE_COLUMNS: [(&[&str], QuotaScope, bool); 9] = [
    (&["GrpTRES"], QuotaScope::Group, false),
    (&["GrpTRESRunMins"], QuotaScope::Group, true),
    (&["MaxTRESPA", "MaxTRESPerAccount"], QuotaScope::Account, false),
    (&["MaxTRESRunMinsPA", "MaxTRESRunMinsPerAccount"], QuotaScope::Account, true),
    (&["MaxTRESPU", "MaxTRESPerUser"], QuotaScope::User, false),
    (&["MaxTRESRunMinsPU", "MaxTRESRunMinsPerUser"], QuotaScope::User, true),
    (&["MaxTRES", "MaxTRESPerJob"], QuotaScope::Job, false),
    (&["MaxTRESMins", "MaxTRESMinsPerJob"], QuotaScope::Job, true),
    (&["MaxTRESPerNode"], QuotaScope::Node, false),
];
const JOB_COLUMNS: [(&[&str], QuotaScope); 3] = [
    (&["GrpJobs"], QuotaScope::Group),
    (&["MaxJobsPA", "MaxJobsPerAccount"], QuotaScope::Account),
    (&["MaxJobsPU", "MaxJobsPerUser", "MaxJobs"], QuotaScope::User),
];

/// Whether Slurm enforces the limits. That is assumed unless the files have the setting.
pub(super) fn is_enforced(input: &Input) -> bool {
    let enforces = |word| input.settings.says("AccountingStorageEnforce", word);
    !input.settings.has("AccountingStorageEnforce") || ["limits", "safe", "all"].into_iter().any(enforces)
}

/// Reads the tables into a site.
pub(super) struct LimitReader<'a> {
    input: &'a Input,
    is_enforced: bool,
    quotas: Quotas,
    assumptions: &'a mut Assumptions,
}

impl<'a> LimitReader<'a> {
    pub(super) fn new(input: &'a Input, assumptions: &'a mut Assumptions) -> Self {
        LimitReader { input, is_enforced: is_enforced(input), quotas: Quotas::default(), assumptions }
    }

    pub(super) fn add_qos(
        &mut self,
        partitions: &[SeenPartition],
        nodes: &[Node],
        site: &mut Site,
    ) -> Result<()> {
        let mut names = BTreeSet::new();
        for record in self.input.all(Kind::Qos).iter().filter(|record| names.insert(record.get("Name"))) {
            let name: Arc<str> = record.get("Name").into();
            let mut own = self.read(record, &QuotaHolder::Qos(Arc::clone(&name)))?;
            let attached =
                || partitions.iter().filter(|one| one.record.get("QOS") == &*name && !name.is_empty());
            if record.says("Flags", "Relative") {
                // The percentages are of the partition, if it is a partition's QOS.
                let totals = match attached().next().and_then(|one| one.nodes.as_ref()) {
                    Some(members) => totals(members.iter().map(|node| &nodes[node.index()])),
                    None => totals(nodes.iter()),
                };
                let is_resource = |quota: &Quota| ![Quota::JOBS, Quota::WALL].contains(&&*quota.resource);
                for quota in own.iter_mut().filter(|quota| !quota.in_minutes && is_resource(quota)) {
                    quota.most = totals.get(&quota.resource).saturating_mul(quota.most) / 100;
                }
            }
            for partition in attached().filter(|_| !own.is_empty()) {
                self.quotas
                    .partition_qos
                    .insert(partition.record.get("PartitionName").into(), Arc::clone(&name));
            }
            if record.says("Flags", "OverPartQOS") || record.says("Flags", "OVERRIDE_PARTITION_QOS") {
                self.quotas.over_partition.insert(Arc::clone(&name));
            }
            site.qos.push(Qos {
                name,
                priority: narrow(record.count("Priority")?.unwrap_or(0)),
                preempt: record.names("Preempt"),
                preempt_mode: preempt_mode(record),
                grace: length(record, "GraceTime")?.unwrap_or_default(),
                exempt: length(record, "PreemptExemptTime")?,
                limits: self.divide(own),
            });
        }
        Ok(())
    }

    pub(super) fn add_associations(&mut self, cluster: &str, site: &mut Site) -> Result<()> {
        let records = self.records_of_cluster(cluster);
        let parents = self.parents(&records)?;
        // What an account limits per job or per user is a default for everyone below it.
        let (mut defaults, mut rows) = (BTreeMap::new(), Vec::new());
        let mut seen = BTreeSet::new();
        for record in records {
            let (account, user) = (Arc::<str>::from(record.get("Account")), record.names("User").pop());
            let partition = record.names("Partition").pop();
            let holder = match user {
                Some(user) => QuotaHolder::User { account, user, partition },
                None => QuotaHolder::Account(account),
            };
            if seen.insert(holder.clone()) {
                let mut own = self.read(record, &holder)?;
                if !record.has("User") {
                    let inherited: Vec<Quota> =
                        own.extract_if(.., |quota| quota.scope != QuotaScope::Group).collect();
                    defaults.insert(record.get("Account"), inherited);
                }
                rows.push((record, holder, own));
            }
        }
        let is_root_limited = rows.iter().any(|(record, _, own)| {
            record.get("Account") == "root" && !record.has("User") && !own.is_empty()
        });
        let mut places = BTreeMap::new();
        for (record, holder, mut own) in rows {
            let (account, user) = (record.get("Account"), record.get("User"));
            let above = std::iter::successors(Some(account), |account| parents.get(account).copied());
            let above = above.take(if user.is_empty() { 0 } else { DEPTH_MAX });
            for quota in above.filter_map(|account| defaults.get(account)).flatten() {
                let is_same = |one: &Quota| {
                    (one.scope, &one.resource, one.in_minutes)
                        == (quota.scope, &quota.resource, quota.in_minutes)
                };
                if !own.iter().any(is_same) {
                    let mut inherited = quota.clone();
                    inherited.holder = holder.clone();
                    own.push(inherited);
                }
            }
            if account == "root" && own.is_empty() && (!user.is_empty() || !is_root_limited) {
                continue;
            }
            let is_fairshare_parent = matches!(record.get("Share"), "parent" | "2147483647");
            if is_fairshare_parent {
                self.assumptions.about("Fairshare=parent is treated as one share", account);
            }
            let shares = if is_fairshare_parent { 1 } else { narrow(record.count("Share")?.unwrap_or(1)) };
            let parent = parents
                .get(account)
                .filter(|parent| user.is_empty() && (is_root_limited || **parent != "root"));
            let place = *places.entry((account, user)).or_insert(site.associations.len());
            if place == site.associations.len() {
                site.associations.push(Association {
                    account: account.into(),
                    user: record.names("User").pop(),
                    parent: parent.map(|&parent| parent.into()),
                    shares,
                    limits: Limits::default(),
                });
            }
            if user.is_empty() || !record.has("Partition") {
                site.associations[place].limits = self.divide(own);
            } else if self.is_enforced {
                // Even without limits of its own, it replaces the user's general association in that partition.
                own.extend(
                    own.is_empty().then(|| Quota::new(holder, QuotaScope::Job, Quota::WALL, u64::MAX)),
                );
                self.quotas.limits.append(&mut own);
            }
        }
        Ok(())
    }

    /// Gives the site its quotas, unless its plain limits already say everything.
    pub(super) fn finish(self, queue: &Queue<'_>, site: &mut Site) {
        let has_run_minutes = self.quotas.limits.iter().any(|quota| quota.in_minutes);
        let has_any = |limits: &Limits| *limits != Limits::default();
        let limits_associations = site.associations.iter().any(|one| has_any(&one.limits));
        for record in self.input.all(Kind::Qos) {
            for (key, matters) in [("LimitFactor", limits_associations), ("UsageFactor", has_run_minutes)] {
                let is_set = record
                    .get(key)
                    .parse::<f64>()
                    .is_ok_and(|factor| factor > 0.0 && (factor - 1.0).abs() > 1e-6);
                for row in queue.rows.iter().take_while(|_| matters && is_set) {
                    if row.record.get("QOS") == record.get("Name") {
                        self.assumptions
                            .unmodeled(Affects::Job(&row.label), &format!("the {key} of the job's QOS"));
                    }
                }
            }
        }
        let all =
            site.qos.iter().map(|qos| &qos.limits).chain(site.associations.iter().map(|one| &one.limits));
        let counts_nodes =
            all.flat_map(|one| [one.running, one.running_per_user]).flatten().any(|cap| cap.nodes.is_some());
        let may_override = limits_associations && site.qos.iter().any(|qos| has_any(&qos.limits));
        if counts_nodes
            || may_override
            || !self.quotas.limits.is_empty()
            || !self.quotas.partition_qos.is_empty()
        {
            site.quotas = Some(self.quotas.clone());
        }
    }

    /// The associations of this cluster, or else of the first one.
    fn records_of_cluster(&mut self, cluster: &str) -> Vec<&'a Record> {
        let records = self.input.all(Kind::Association);
        let own = records.iter().find(|record| record.get("Cluster") == cluster).or(records.first());
        let cluster = own.map_or("", |record| record.get("Cluster"));
        let own: Vec<&Record> = records.iter().filter(|record| record.get("Cluster") == cluster).collect();
        if own.len() < records.len() {
            self.assumptions.about("Only one cluster's associations are used", cluster);
        }
        own
    }

    /// The account above each account, from a column or from the indentation of `show assoc tree`.
    fn parents(&mut self, records: &[&'a Record]) -> Result<BTreeMap<&'a str, &'a str>> {
        let (mut parents, mut above) = (BTreeMap::new(), Vec::<(u64, &str)>::new());
        for record in records.iter().filter(|record| !record.has("User")) {
            let (account, depth) = (record.get("Account"), record.count("Depth")?.unwrap_or(0));
            above.truncate(above.partition_point(|(other, _)| *other < depth));
            let named =
                Some(record.get(record.first(&["ParentName", "Par Name"]))).filter(|name| !name.is_empty());
            match named.or(above.last().map(|(_, name)| *name)) {
                Some(parent) if parent != account => _ = parents.entry(account).or_insert(parent),
                _ if account == "root" => {}
                _ => {
                    parents.entry(account).or_insert("root");
                    self.assumptions.say(
                        "All accounts are treated as children of root. Add the output of sacctmgr -P show assoc \
                         tree to get the hierarchy",
                    );
                }
            }
            above.push((depth, account));
        }
        Ok(parents)
    }

    /// All limits in one row.
    fn read(&mut self, record: &Record, holder: &QuotaHolder) -> Result<Vec<Quota>> {
        let mut all = Vec::new();
        let quota = |scope, resource: &str, most| Quota::new(holder.clone(), scope, resource, most);
        for (keys, scope, in_minutes) in RESOURCE_COLUMNS {
            let key = record.first(keys);
            for item in values::items(record.get(key)) {
                let wrong = || record.wrong(key, "resources like cpu=8,mem=4G or gres/gpu:a100=2");
                let (name, text) = item.rsplit_once('=').ok_or_else(wrong)?;
                if text == "-1" {
                    continue;
                }
                let most = if name == "mem" { values::mebibytes(text) } else { values::large_count(text) };
                let is_typed = name.contains(':') && !name.starts_with("gres/gpu:");
                let is_modeled = ["cpu", "mem", "node", "billing"].contains(&name)
                    || name.starts_with("license/")
                    || name.starts_with("gres/") && !is_typed;
                if is_modeled {
                    let mut own = quota(scope, name, most.ok_or_else(wrong)?);
                    own.in_minutes = in_minutes;
                    all.push(own);
                } else {
                    self.assumptions.about(NOT_MODELED, &format!("{key} on {name}"));
                }
            }
        }
        for (keys, scope) in JOB_COLUMNS {
            all.extend(record.count(record.first(keys))?.map(|most| quota(scope, Quota::JOBS, most)));
        }
        let wall = length(record, record.first(&["MaxWall", "MaxWallDurationPerJob"]))?;
        all.extend(wall.map(|wall| quota(QuotaScope::Job, Quota::WALL, wall.as_micros() / 1_000_000)));
        // These are budgets, and no table says how much of them is spent.
        for key in
            ["GrpTRESMins", "GrpWall"].into_iter().filter(|key| !["", "UNLIMITED"].contains(&record.get(key)))
        {
            self.assumptions.about(NOT_MODELED, key);
        }
        if !self.is_enforced && !all.is_empty() {
            self.assumptions
                .say("The sacctmgr limits are not enforced, because AccountingStorageEnforce doesn't include \"limits\"");
            all.clear();
        }
        Ok(all)
    }

    /// Returns what [`Limits`] can express, and keeps the rest as quotas.
    fn divide(&mut self, all: Vec<Quota>) -> Limits {
        let mut limits = Limits::default();
        for quota in all {
            if set_plain(&mut limits, &quota).is_none() {
                self.quotas.limits.push(quota);
            }
        }
        limits
    }
}

/// Stores a quota in `limits`. Returns `None` if there is no field for it.
fn set_plain(limits: &mut Limits, quota: &Quota) -> Option<()> {
    let count = Some(narrow(quota.most));
    let (jobs, cap) = match quota.scope {
        _ if quota.in_minutes => return None,
        QuotaScope::Job => (None, &mut limits.per_job),
        QuotaScope::User => (Some(&mut limits.jobs_per_user), &mut limits.running_per_user),
        QuotaScope::Group => (Some(&mut limits.jobs), &mut limits.running),
        _ => return None,
    };
    match &*quota.resource {
        Quota::JOBS => *jobs? = count,
        Quota::WALL => limits.wall = Some(SimDuration::from_secs(quota.most)),
        "cpu" => cap.get_or_insert_default().cpus = count,
        "gres/gpu" => cap.get_or_insert_default().gpus = count,
        "mem" => cap.get_or_insert_default().memory_mib = Some(quota.most),
        "node" => cap.get_or_insert_default().nodes = count,
        _ => return None,
    }
    Some(())
}

/// What the nodes have together, by Slurm's names for trackable resources.
fn totals<'a>(nodes: impl Iterator<Item = &'a Node>) -> NamedResources {
    let mut all = NamedResources::new();
    for node in nodes {
        let size = node.physical_capacity();
        for (name, count) in [
            ("cpu", size[CPUS]),
            ("billing", size[CPUS]),
            ("mem", size[MEMORY]),
            ("gres/gpu", size[GPUS]),
            ("node", 1),
        ] {
            all.add(name, count);
        }
        for model in &node.models {
            let count = if node.by_model.is_empty() { size[GPUS] } else { node.by_model.get(model) };
            all.add(&format!("gres/gpu:{model}"), count);
        }
        node.gres.iter().for_each(|(name, count)| all.add(&format!("gres/{name}"), count));
    }
    all
}
