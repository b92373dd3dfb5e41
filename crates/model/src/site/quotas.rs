//! The limits of a real Slurm database that [`Limits`](super::Limits) can't express, and Slurm's rules for combining limits.
//!
//! [`Site`] can't get new fields without breaking struct literals, so it stores these as text in the name of one extra entry of
//! `qos`. Code that lists a site's QOS for people must use [`Site::named_qos`].

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{Limits, Qos, Site};
use crate::SimDuration;

const STORED_PREFIX: &str = "(quotas)\n";

/// Further limits of a site. A site that has this value, even an empty one, also follows two rules of Slurm:
///
/// - A limit of the partition's QOS overrides the same limit of the job's QOS, which overrides that of its associations.
/// - A node that several jobs share counts once toward a limit on nodes.
///
/// Names must not contain tabs or line breaks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Quotas {
    /// The limits. Their holders must be listed in the site's `qos` or `associations`.
    pub limits: Vec<Quota>,
    /// The QOS of each partition that has one.
    pub partition_qos: BTreeMap<Arc<str>, Arc<str>>,
    /// The QOS whose limits override those of a partition's QOS instead (`Flags=OverPartQOS`).
    pub over_partition: BTreeSet<Arc<str>>,
}

/// A limit on one trackable resource.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Quota {
    /// Whose limit it is.
    pub holder: QuotaHolder,
    /// Which jobs count together.
    pub scope: QuotaScope,
    /// Slurm's name for it, such as `cpu`, `mem` (in MiB), `gres/gpu:a100` or `license/matlab`, or else [`Quota::JOBS`] or
    /// [`Quota::WALL`].
    pub resource: Arc<str>,
    /// Whether each job's amount is multiplied by the minutes left of its time limit (`GrpTRESRunMins`, `MaxTRESMins`).
    pub in_minutes: bool,
    /// The limit.
    pub most: u64,
}

/// Whose limit a [`Quota`] is.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
#[allow(missing_docs, reason = "the fields need no more than their names")]
pub enum QuotaHolder {
    /// A QOS.
    Qos(Arc<str>),
    /// An account, with all accounts below it.
    Account(Arc<str>),
    /// A user in an account. With a partition, it replaces the user's other limits for jobs in that partition.
    User { account: Arc<str>, user: Arc<str>, partition: Option<Arc<str>> },
}

/// Which jobs count together toward a [`Quota`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum QuotaScope {
    /// What one job has on one node (`MaxTRESPerNode`).
    Node,
    /// One job (`MaxTRESPerJob`).
    Job,
    /// The running jobs of one user (`MaxTRESPerUser`).
    User,
    /// The running jobs of one account (`MaxTRESPerAccount`).
    Account,
    /// All running jobs (`GrpTRES`).
    Group,
}

const SCOPES: [(QuotaScope, &str); 5] = [
    (QuotaScope::Node, "node"),
    (QuotaScope::Job, "job"),
    (QuotaScope::User, "user"),
    (QuotaScope::Account, "account"),
    (QuotaScope::Group, "group"),
];

impl Quota {
    /// The resource name for the number of running jobs.
    pub const JOBS: &str = "jobs";
    /// The resource name for a job's time limit, in seconds.
    pub const WALL: &str = "wall";

    /// A limit on an amount that isn't multiplied by time.
    pub fn new(holder: QuotaHolder, scope: QuotaScope, resource: &str, most: u64) -> Quota {
        Quota { holder, scope, resource: resource.into(), in_minutes: false, most }
    }

    fn store(&self) -> String {
        let holder = match &self.holder {
            QuotaHolder::Qos(name) => format!("qos\t{name}"),
            QuotaHolder::Account(name) => format!("account\t{name}"),
            QuotaHolder::User { account, user, partition } => {
                format!("user\t{account}\t{user}\t{}", partition.as_deref().unwrap_or_default())
            }
        };
        let scope = SCOPES.iter().find(|(scope, _)| *scope == self.scope).map_or("", |(_, word)| word);
        let unit = if self.in_minutes { "minutes" } else { "count" };
        format!("limit\t{scope}\t{}\t{unit}\t{}\t{holder}", self.resource, self.most)
    }

    fn load(fields: &[&str]) -> Option<Quota> {
        let &[scope, resource, unit, most, ref holder @ ..] = fields else { return None };
        let holder = match *holder {
            ["qos", name] => QuotaHolder::Qos(name.into()),
            ["account", name] => QuotaHolder::Account(name.into()),
            ["user", account, user, partition] => QuotaHolder::User {
                account: account.into(),
                user: user.into(),
                partition: (!partition.is_empty()).then(|| partition.into()),
            },
            _ => return None,
        };
        let &(scope, _) = SCOPES.iter().find(|(_, word)| *word == scope)?;
        Some(Quota {
            in_minutes: unit == "minutes",
            ..Quota::new(holder, scope, resource, most.parse().ok()?)
        })
    }
}

impl Site {
    /// Its `qos`, without the entry that stores its [`quotas`](Self::quotas).
    pub fn named_qos(&self) -> impl Iterator<Item = &Qos> {
        self.qos.iter().filter(|qos| !qos.name.starts_with(STORED_PREFIX))
    }

    /// Its further limits, if it has been given any.
    pub fn quotas(&self) -> Option<Quotas> {
        let text = self.qos.iter().find_map(|qos| qos.name.strip_prefix(STORED_PREFIX))?;
        let mut quotas = Quotas::default();
        for line in text.lines() {
            match line.split('\t').collect::<Vec<_>>()[..] {
                ["partition", partition, qos] => {
                    _ = quotas.partition_qos.insert(partition.into(), qos.into());
                }
                ["over", qos] => _ = quotas.over_partition.insert(qos.into()),
                ["limit", ref fields @ ..] => quotas.limits.extend(Quota::load(fields)),
                _ => {}
            }
        }
        Some(quotas)
    }

    /// Replaces its further limits.
    pub fn set_quotas(&mut self, quotas: &Quotas) {
        let partitions =
            quotas.partition_qos.iter().map(|(partition, qos)| format!("partition\t{partition}\t{qos}"));
        let over = quotas.over_partition.iter().map(|qos| format!("over\t{qos}"));
        let lines: Vec<String> =
            partitions.chain(over).chain(quotas.limits.iter().map(Quota::store)).collect();
        self.qos.retain(|qos| !qos.name.starts_with(STORED_PREFIX));
        self.qos.push(Qos {
            name: format!("{STORED_PREFIX}{}", lines.join("\n")).into(),
            // No job has this QOS. The limit tells code that only looks at `Limits` that the site has some.
            limits: Limits { wall: Some(SimDuration::ZERO), ..Limits::default() },
            ..Qos::default()
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotas_are_stored_without_loss_and_are_not_a_qos() {
        let user = |partition| QuotaHolder::User { account: "lab".into(), user: "ann".into(), partition };
        let holders = [
            QuotaHolder::Qos("a b".into()),
            QuotaHolder::Account("lab".into()),
            user(None),
            user(Some("p".into())),
        ];
        let mut quotas = Quotas::default();
        for (holder, (scope, _)) in holders.into_iter().zip(SCOPES) {
            let quota = Quota::new(holder, scope, "gres/gpu:a100", u64::MAX);
            quotas.limits.push(Quota { in_minutes: scope == QuotaScope::Job, ..quota });
        }
        quotas.partition_qos.insert("p".into(), "a b".into());
        quotas.over_partition.insert("high".into());
        let mut site = Site::default();
        assert_eq!(site.quotas(), None);
        site.set_quotas(&Quotas::default());
        site.set_quotas(&quotas);
        assert_eq!((site.quotas(), site.qos.len(), site.named_qos().count()), (Some(quotas), 1, 0));
    }
}
