//! Reads sites that were exported up to 0.7.0. Their quotas are lines of tab-separated text in the name of an extra QOS.

use serde::de::IntoDeserializer;
use serde::de::value::{Error, StrDeserializer};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::{Quota, QuotaHolder, QuotaScope, Quotas, Site};

const PREFIX: &str = "(quotas)\n";

fn quota(fields: &[&str]) -> Option<Quota> {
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
    let scope: StrDeserializer<'_, Error> = scope.into_deserializer();
    let quota = Quota::new(holder, QuotaScope::deserialize(scope).ok()?, resource, most.parse().ok()?);
    Some(Quota { in_minutes: unit == "minutes", ..quota })
}

fn quotas(text: &str) -> Quotas {
    let mut quotas = Quotas::default();
    for line in text.lines() {
        match line.split('\t').collect::<Vec<_>>()[..] {
            ["partition", partition, qos] => _ = quotas.partition_qos.insert(partition.into(), qos.into()),
            ["over", qos] => _ = quotas.over_partition.insert(qos.into()),
            ["limit", ref fields @ ..] => quotas.limits.extend(quota(fields)),
            _ => {}
        }
    }
    quotas
}

// `Site::deserialize` and `Site::serialize` are the derived functions, which `remote = "Self"` makes inherent.
impl<'de> Deserialize<'de> for Site {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut site = Site::deserialize(deserializer)?;
        let stored = site.qos.iter().find_map(|qos| qos.name.strip_prefix(PREFIX)).map(quotas);
        site.quotas = site.quotas.or(stored);
        site.qos.retain(|qos| !qos.name.starts_with(PREFIX));
        Ok(site)
    }
}

impl Serialize for Site {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Site::serialize(self, serializer)
    }
}
