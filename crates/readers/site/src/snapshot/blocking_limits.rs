//! Names the limit that blocks a pending job, with its value if the files have it.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_format::shown;
use switchyard_model::Site;

use super::input::{Input, Kind};
use super::limit_reasons::{Holder, LimitReason};
use super::limits::is_enforced;
use super::queue::Row;
use super::record::Record;
use super::request::{CPUS, GPUS};
use super::site::{self, SeenPartition};
use super::values;
use crate::parse::first_of;

/// The maximum number of a limit's holders that are named.
const NAMED: usize = 3;
/// The maximum depth of the account tree, which guards against cycles.
const DEPTH_MAX: usize = 64;

/// A limit of a QOS, association or partition that blocks a pending job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BlockingLimit {
    /// What the limit is, in full sentences.
    pub sentence: Arc<str>,
    /// The command whose output has its value, if the files don't.
    pub command: Option<&'static str>,
    /// Whether the job alone breaks it, so that waiting doesn't help.
    pub is_permanent: bool,
    /// Whether the files have its value.
    pub has_value: bool,
    /// Whether the job's time limit counts toward it.
    pub is_about_time: bool,
}

pub(super) struct BlockingLimits<'a> {
    input: &'a Input,
    site: &'a Site,
    partitions: &'a [SeenPartition],
    /// The records of each account and its users.
    associations: BTreeMap<&'a str, Vec<&'a Record>>,
    has_minimums: bool,
    /// Cached results, by a job's reason, partition, QOS, account and user.
    known: BTreeMap<[&'a str; 5], Option<BlockingLimit>>,
}

/// The setting as the record has it, such as `MinTRES=gres/gpu=1`.
fn value(record: &Record, limit: &LimitReason) -> Option<String> {
    let setting = |key: &String| {
        let mut items = values::items(record.get(key));
        items.retain(|item| {
            limit.tres.map_or(!["UNLIMITED", "infinite"].contains(item), |name| item.starts_with(name))
        });
        (!items.is_empty()).then(|| format!("{key}={}", shown(&items.join(","))))
    };
    let mut settings: Vec<String> = limit.keys.iter().filter_map(setting).collect();
    settings.dedup();
    (!settings.is_empty()).then(|| settings.join(" and "))
}

impl<'a> BlockingLimits<'a> {
    pub(super) fn new(
        input: &'a Input,
        site: &'a Site,
        partitions: &'a [SeenPartition],
        cluster: &str,
    ) -> Self {
        let mut associations = BTreeMap::<_, Vec<_>>::new();
        let all = input.all(Kind::Association);
        let has_own = all.iter().any(|record| record.get("Cluster") == cluster);
        for record in all.iter().filter(|record| !has_own || record.get("Cluster") == cluster) {
            associations.entry(record.get("Account")).or_default().push(record);
        }
        let has_minimums = is_enforced(input) && input.all(Kind::Qos).iter().any(|qos| qos.has("MinTRES"));
        BlockingLimits { input, site, partitions, associations, has_minimums, known: BTreeMap::new() }
    }

    /// The limit that Slurm reports for a pending job, or a minimum that it hasn't checked yet.
    pub(super) fn of(&mut self, row: &Row<'a>) -> Option<BlockingLimit> {
        let key = ["Reason", "Partition", "QOS", "Account", "UserId"].map(|key| row.record.get(key));
        if key[0].is_empty() {
            return self.unmet_minimum(row);
        }
        if !self.known.contains_key(&key) {
            self.known.insert(key, self.reported(row.record));
        }
        self.known.get(&key)?.clone()
    }

    fn reported(&self, job: &Record) -> Option<BlockingLimit> {
        let reason = job.get("Reason");
        let limit = LimitReason::of(reason)?;
        let (value, command) = match limit.holder {
            Holder::Qos => (self.qos_value(job, &limit), "sacctmgr -P show qos"),
            Holder::Association => (self.association_value(job, &limit), "sacctmgr -P show assoc tree"),
            Holder::Partition => (self.partition_value(job, &limit), "scontrol show partition"),
        };
        // The command's output wouldn't add anything if the files already have it.
        let is_listed = match limit.holder {
            Holder::Qos => self.input.could_show(Kind::Qos, &limit.keys),
            Holder::Association => self.input.could_show(Kind::Association, &limit.keys),
            Holder::Partition => job
                .get("Partition")
                .split(',')
                .all(|name| self.partition_named(name).is_some_and(|one| one.has("Nodes"))),
        };
        let sentence = format!("Slurm reports {}, so {}.", shown(reason), limit.meaning);
        Some(BlockingLimit {
            command: (value.is_none() && !is_listed).then_some(command),
            has_value: value.is_some(),
            is_about_time: limit
                .keys
                .iter()
                .any(|key| ["Time", "Wall", "Mins"].iter().any(|word| key.contains(word))),
            sentence: value.map_or_else(|| sentence.clone(), |value| format!("{sentence} {value}.")).into(),
            // A job with several partitions has one reason, which may come from any of them.
            is_permanent: limit.is_permanent && !job.get("Partition").contains(','),
        })
    }

    fn partition(&self, job: &Record) -> Option<&'a Record> {
        self.partition_named(job.get("Partition"))
    }

    fn partition_named(&self, name: &str) -> Option<&'a Record> {
        let name = &self.site.partitions[site::find(&self.site.partitions, name)?].name;
        self.partitions.iter().map(|seen| &seen.record).find(|record| record.get("PartitionName") == &**name)
    }

    fn partition_value(&self, job: &Record, limit: &LimitReason) -> Option<String> {
        let partition = self.partition(job)?;
        Some(format!(
            "Partition \"{}\" has {}",
            shown(partition.get("PartitionName")),
            value(partition, limit)?
        ))
    }

    /// The QOS of the job's partition and its own, in order of precedence.
    fn qos_of(&self, job: &Record) -> Vec<&'a Record> {
        let named = |name: &str| {
            self.input.all(Kind::Qos).iter().find(|qos| !name.is_empty() && qos.get("Name") == name)
        };
        let (attached, own) =
            (self.partition(job).and_then(|one| named(one.get("QOS"))), named(job.get("QOS")));
        let overrides = own.is_some_and(|qos| {
            qos.says("Flags", "OverPartQOS") || qos.says("Flags", "OVERRIDE_PARTITION_QOS")
        });
        if overrides { [own, attached] } else { [attached, own] }.into_iter().flatten().collect()
    }

    fn qos_value(&self, job: &Record, limit: &LimitReason) -> Option<String> {
        let setting =
            |qos: &Record| Some(format!("QOS \"{}\" has {}", shown(qos.get("Name")), value(qos, limit)?));
        if let Some(setting) = self.qos_of(job).into_iter().find_map(setting) {
            return Some(setting);
        }
        let all: Vec<String> = self.input.all(Kind::Qos).iter().filter_map(setting).collect();
        (!all.is_empty()).then(|| {
            format!("These files don't say which QOS sets that limit, but {}", first_of(&all, NAMED))
        })
    }

    /// The limit of the job's user, and of each account above it.
    fn association_value(&self, job: &Record, limit: &LimitReason) -> Option<String> {
        let user = job.get("UserId").split('(').next().unwrap_or_default();
        let is_of_user = |record: &&Record| !user.is_empty() && record.get("User") == user;
        let mut accounts = vec![job.get("Account")];
        if !job.has("Account") {
            let own = self.associations.iter().filter(|(_, records)| records.iter().any(is_of_user));
            accounts = own.map(|(account, _)| *account).collect();
        }
        let parent = |account: &&str| {
            let own =
                self.site.associations.iter().find(|one| *one.account == **account && one.user.is_none());
            own?.parent.as_deref()
        };
        let mut settings: Vec<String> = Vec::new();
        for first in &accounts {
            for account in std::iter::successors(Some(*first), parent).take(DEPTH_MAX) {
                let records = self.associations.get(account).into_iter().flatten();
                let applies = |record: &&&Record| {
                    (!record.has("User") || account == *first && is_of_user(record))
                        && (!record.has("Partition") || record.get("Partition") == job.get("Partition"))
                };
                // A user's row follows that of its account, and overrides it.
                for record in records.filter(applies).rev() {
                    let holder = if record.has("User") {
                        format!("user \"{}\" in ", shown(user))
                    } else {
                        String::new()
                    };
                    let setting = value(record, limit)
                        .map(|value| format!("{value} for {holder}account \"{}\"", shown(account)));
                    settings.extend(setting.filter(|setting| !settings.contains(setting)));
                }
            }
        }
        // Group limits apply at every level. Of the others, only the nearest does.
        if accounts.len() == 1 && !limit.keys.first()?.starts_with("Grp") {
            settings.truncate(1);
        }
        (!settings.is_empty()).then(|| format!("These files list {}", first_of(&settings, NAMED)))
    }

    fn unmet_minimum(&self, row: &Row<'_>) -> Option<BlockingLimit> {
        if !self.has_minimums || row.record.get("Partition").contains(',') {
            return None;
        }
        let (all, total) = (self.qos_of(row.record), row.request.total);
        let nodes = row.record.has("NumNodes").then_some(row.request.nodes);
        let requests =
            [("gres/gpu=", "GPU", total[GPUS]), ("cpu=", "CPU", total[CPUS]), ("node=", "node", nodes)];
        requests.into_iter().find_map(|(name, noun, asked)| {
            let (qos, least) = all.iter().find_map(|qos| {
                let least = qos.get("MinTRES").split(',').find_map(|item| item.strip_prefix(name))?;
                Some((qos.get("Name"), values::large_count(least)?))
            })?;
            let asked = asked.filter(|asked| *asked < least)?;
            let plural = if asked == 1 { "" } else { "s" };
            let sentence = format!(
                "Requests {asked} {noun}{plural}, but QOS \"{}\" has MinTRES={name}{least}.",
                shown(qos)
            );
            Some(BlockingLimit {
                sentence: sentence.into(),
                command: None,
                is_permanent: true,
                has_value: true,
                is_about_time: false,
            })
        })
    }
}
