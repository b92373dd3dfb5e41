//! The [`Quotas`] of a [`Site`], stored as lines of tab-separated text in the name of one extra entry of `qos`.

use crate::{Limits, Qos, QosTable, Quota, QuotaHolder, QuotaScope, Quotas, SimDuration, Site};

const STORED_PREFIX: &str = "(quotas)\n";

const SCOPES: [(QuotaScope, &str); 5] = [
    (QuotaScope::Node, "node"),
    (QuotaScope::Job, "job"),
    (QuotaScope::User, "user"),
    (QuotaScope::Account, "account"),
    (QuotaScope::Group, "group"),
];

impl Quota {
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
    /// Decodes `qos` into the site's QOS and its quotas.
    pub fn qos_table(&self) -> QosTable {
        QosTable { levels: self.named_qos().cloned().collect(), quotas: self.quotas() }
    }

    /// The QOS with this name.
    pub fn find_qos(&self, name: &str) -> Option<&Qos> {
        self.named_qos().find(|qos| *qos.name == *name)
    }

    /// The number of QOS that jobs can request. Unlike `qos.len()`, it doesn't count the entry that stores the quotas.
    pub fn qos_count(&self) -> usize {
        self.named_qos().count()
    }

    /// The QOS that jobs can request: `qos` without the entry that stores the [`quotas`](Self::quotas).
    pub fn named_qos(&self) -> impl Iterator<Item = &Qos> {
        self.qos.iter().filter(|qos| !qos.name.starts_with(STORED_PREFIX))
    }

    /// The site's quotas, if any have been set.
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

    /// Replaces the site's quotas.
    pub fn set_quotas(&mut self, quotas: &Quotas) {
        let partitions =
            quotas.partition_qos.iter().map(|(partition, qos)| format!("partition\t{partition}\t{qos}"));
        let over = quotas.over_partition.iter().map(|qos| format!("over\t{qos}"));
        let lines: Vec<String> =
            partitions.chain(over).chain(quotas.limits.iter().map(Quota::store)).collect();
        self.qos.retain(|qos| !qos.name.starts_with(STORED_PREFIX));
        self.qos.push(Qos {
            name: format!("{STORED_PREFIX}{}", lines.join("\n")).into(),
            // No job has this QOS, so the limit has no effect. It is part of the released encoding.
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
        assert_eq!((site.qos.len(), site.qos_count()), (1, 0));
        assert_eq!(site.find_qos(&site.qos[0].name), None);

        let high = Qos { name: "high".into(), ..Qos::default() };
        site.qos.push(high.clone());
        assert_eq!(site.find_qos("high"), Some(&high));
        assert_eq!(site.qos_table(), QosTable { levels: vec![high], quotas: Some(quotas) });
    }
}
