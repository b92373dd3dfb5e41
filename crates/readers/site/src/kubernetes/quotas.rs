//! ResourceQuotas, which the API server checks when it creates a pod.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_format::shown;
use switchyard_kube::{Amounts, Operator, Requirement, quantity};

use super::ListedPod;
use super::diagnosis::{Storage, StorageRequest};
use super::spec::selector;
use crate::parse::json::{at, list, plain, text};

/// Marks a pod template whose `activeDeadlineSeconds` was copied from its job, so that the real pods have none.
pub(super) const INHERITS_DEADLINE: &str = "inheritsDeadline";
/// If a quota limits one of these, every container has to set it.
const REQUIRED: [&str; 4] = ["requests.cpu", "requests.memory", "limits.cpu", "limits.memory"];

/// One entry in the `spec.hard` of a ResourceQuota. CPUs are in millicores.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Quota {
    /// The most that the namespace's pods may use.
    pub hard: u64,
    /// What its existing pods use.
    pub used: u64,
}

/// What a quota reads of a pod, apart from its requests.
#[derive(Clone, Debug, Default)]
pub(super) struct QuotaTraits {
    limits: Amounts,
    ephemeral_storage_limit: u64,
    /// Whether some container doesn't set each of the [`REQUIRED`] values.
    is_unset: [bool; 4],
    has_deadline: bool,
    priority_class: String,
}

impl QuotaTraits {
    pub(super) fn of(spec: &Value) -> QuotaTraits {
        let containers = || list(spec, "containers").iter().chain(list(spec, "initContainers"));
        let limit = |resource: &str| {
            let own = |container: &Value| {
                amount(resource, &container["resources"]["limits"][resource]).unwrap_or(0)
            };
            let (mut lasting, mut peak) = (0u64, 0);
            for container in list(spec, "initContainers") {
                let with_it = lasting.saturating_add(own(container));
                peak = peak.max(with_it);
                if container["restartPolicy"] == "Always" {
                    lasting = with_it;
                }
            }
            list(spec, "containers")
                .iter()
                .map(own)
                .fold(lasting, u64::saturating_add)
                .max(peak)
                .max(own(spec))
        };
        // A limit stands in for a missing request.
        let sets = |holder: &Value, key: &str| {
            [key, &key.replace("requests", "limits")]
                .iter()
                .any(|path| !at(&holder["resources"], path).is_null())
        };
        QuotaTraits {
            limits: Amounts { cpu_milli: limit("cpu"), memory_bytes: limit("memory"), gpus: 0 },
            ephemeral_storage_limit: limit("ephemeral-storage"),
            is_unset: REQUIRED
                .map(|key| !spec["resources"].is_object() && containers().any(|one| !sets(one, key))),
            has_deadline: !spec["activeDeadlineSeconds"].is_null() && spec[INHERITS_DEADLINE] != true,
            priority_class: text(spec, "priorityClassName"),
        }
    }
}

/// An entry of a ResourceQuota as it is in the files.
#[derive(Clone, Debug)]
pub(super) struct QuotaRule {
    /// The name of the ResourceQuota.
    pub(super) name: String,
    key: String,
    pub(super) hard: u64,
    /// The usage from the ResourceQuota's status, if it has one.
    pub(super) used: Option<u64>,
    scopes: Vec<Requirement>,
}

impl QuotaRule {
    pub(super) fn read_all(quota: &Value) -> Vec<QuotaRule> {
        let named = list(quota, "spec.scopes").iter().map(|scope| Requirement {
            key: plain(scope).into(),
            operator: Operator::Exists,
            values: Vec::new(),
        });
        let expressions = list(quota, "spec.scopeSelector.matchExpressions");
        let selected = selector(at(quota, "spec.scopeSelector")).0.into_iter().zip(expressions);
        let selected = selected.map(|(rule, own)| Requirement { key: text(own, "scopeName").into(), ..rule });
        let scopes: Vec<Requirement> = named.chain(selected).collect();
        let rule = |(key, hard): (&String, &Value)| {
            let resource = key.rsplit('.').next().unwrap_or_default();
            Some(QuotaRule {
                name: shown(&text(quota, "metadata.name")),
                key: key.clone(),
                hard: amount(resource, hard)?,
                used: amount(resource, &at(quota, "status.used")[key]),
                scopes: scopes.clone(),
            })
        };
        at(quota, "spec.hard").as_object().into_iter().flatten().filter_map(rule).collect()
    }

    fn covers(&self, pod: &ListedPod) -> bool {
        self.scopes.iter().all(|scope| is_in_scope(pod, scope) == Some(true))
    }

    /// How much of this quota a pod uses. An extended resource only counts under a key that starts with `requests.`.
    pub(super) fn charge(&self, pod: &ListedPod) -> u64 {
        match self.key.as_str() {
            _ if !self.covers(pod) => 0,
            "pods" | "count/pods" => 1,
            "cpu" | "requests.cpu" => pod.spec.requests.cpu_milli,
            "memory" | "requests.memory" => pod.spec.requests.memory_bytes,
            "limits.cpu" => pod.quota_traits.limits.cpu_milli,
            "limits.memory" => pod.quota_traits.limits.memory_bytes,
            "limits.ephemeral-storage" => pod.quota_traits.ephemeral_storage_limit,
            key if key == "ephemeral-storage" || key.starts_with("hugepages-") => pod.named.get(key),
            key => key.strip_prefix("requests.").map_or(0, |resource| pod.named.get(resource)),
        }
    }

    /// How much of this quota a PersistentVolumeClaim uses. `None` if that depends on a scope, or on an unknown default class.
    pub(super) fn claim_charge(&self, claim: &StorageRequest) -> Option<u64> {
        let (class, key) = self.key.split_once(".storageclass.storage.k8s.io/").unwrap_or(("", &self.key));
        let amount = match key {
            "requests.storage" => claim.bytes,
            "persistentvolumeclaims" | "count/persistentvolumeclaims" => 1,
            _ => return Some(0),
        };
        let applies = class.is_empty() || class == claim.class.as_ref()?;
        self.scopes.is_empty().then_some(if applies { amount } else { 0 })
    }

    /// A warning if this quota may apply to a new pod in a way that isn't modeled.
    pub(super) fn doubt(&self, pod: &ListedPod, storage: &Storage) -> Option<String> {
        let has_unknown_scope = self.scopes.iter().any(|scope| is_in_scope(pod, scope).is_none())
            && self.scopes.iter().all(|scope| is_in_scope(pod, scope) != Some(false));
        let limits_devices = self.key.contains("resource.k8s.io") && !pod.claims.is_empty();
        let limits_claims =
            storage.new_claims(pod).iter().any(|(_, claim)| self.claim_charge(claim).is_none());
        (has_unknown_scope || limits_devices || limits_claims).then(|| {
            format!(
                "ResourceQuota {} limits {}, and the forecast can't tell whether the pod stays within that.",
                self.name,
                shown(&self.key)
            )
        })
    }

    /// Why it rejects a new pod, or the manifest that the pod comes from, no matter which other pods end.
    pub(super) fn rejection(&self, pod: &ListedPod) -> Option<String> {
        let (name, key) = (&self.name, shown(&self.key));
        let is_required =
            |required: &str| required == key || required.strip_prefix("requests.") == Some(&key);
        let unset = REQUIRED
            .into_iter()
            .zip(pod.quota_traits.is_unset)
            .find(|(one, is_unset)| *is_unset && is_required(one));
        if let Some((required, _)) = unset.filter(|_| self.covers(pod)) {
            return Some(format!(
                "ResourceQuota {name} limits {key}, so every container must set resources.{required}. Set it, or add a \
                 LimitRange with a default."
            ));
        }
        if self.charge(pod) > self.hard {
            return Some(self.excess(self.charge(pod)));
        }
        // Objects count until they are deleted, even if they have finished.
        let counted = self.key.strip_prefix("count/")?.split('.').next()?;
        let is_new_owner =
            pod.created.is_none() && counted.strip_suffix('s') == Some(&pod.owner.0.to_lowercase());
        let is_counted = is_new_owner || self.charge(pod) > 0;
        (is_counted && self.used.unwrap_or(0) >= self.hard).then(|| {
            format!(
                "ResourceQuota {name} is used up ({key}: {}). Finished {counted} count too, so delete some, or raise the quota.",
                self.hard
            )
        })
    }

    /// The sentence for pods that need more than the whole quota.
    pub(super) fn excess(&self, wanted: u64) -> String {
        format!(
            "It needs {} of {}, which exceeds the spec.hard of ResourceQuota {} ({}). Raise that, or request less.",
            self.shown(wanted),
            shown(&self.key),
            self.name,
            self.shown(self.hard)
        )
    }

    /// The sentence for pods that need more than is left.
    pub(super) fn shortage(&self, wanted: u64, used: u64) -> String {
        format!(
            "It needs more {} than is left in ResourceQuota {} (requested: {}, used: {}, limit: {}).",
            shown(&self.key),
            self.name,
            self.shown(wanted),
            self.shown(used),
            self.shown(self.hard)
        )
    }

    fn shown(&self, amount: u64) -> String {
        shown_amount(self.key.rsplit('.').next().unwrap_or_default(), amount)
    }
}

/// Whether a pod is in a quota's scope, or `None` if the scope isn't modeled.
fn is_in_scope(pod: &ListedPod, scope: &Requirement) -> Option<bool> {
    let (traits, requests) = (&pod.quota_traits, pod.spec.requests);
    let is_best_effort = requests.cpu_milli == 0 && requests.memory_bytes == 0;
    Some(match &*scope.key {
        "Terminating" => traits.has_deadline,
        "NotTerminating" => !traits.has_deadline,
        "BestEffort" => is_best_effort,
        "NotBestEffort" => !is_best_effort,
        "PriorityClass" => {
            let class = pod.priority_class.as_deref().unwrap_or(&traits.priority_class);
            scope.holds(Some(class).filter(|class| !class.is_empty()))
        }
        "VolumeAttributesClass" => false,
        "CrossNamespacePodAffinity" if pod.spec.affinity.is_empty() => false,
        _ => return None,
    })
}

/// A quantity in the unit of [`NamedResources`](switchyard_model::NamedResources), where CPUs are in millicores.
pub(super) fn amount(resource: &str, value: &Value) -> Option<u64> {
    let number = value.as_f64().or_else(|| quantity(value.as_str()?))?;
    Some((number * if resource == "cpu" { 1000.0 } else { 1.0 }).round() as u64)
}

/// An [`amount`] as a Kubernetes quantity, such as `500m` or `16Gi`.
pub(super) fn shown_amount(resource: &str, amount: u64) -> String {
    let is_bytes =
        matches!(resource, "memory" | "storage" | "ephemeral-storage") || resource.starts_with("hugepages-");
    match amount {
        _ if resource == "cpu" && amount.is_multiple_of(1000) => (amount / 1000).to_string(),
        _ if resource == "cpu" => format!("{amount}m"),
        1.. if is_bytes && amount.is_multiple_of(1 << 30) => format!("{}Gi", amount >> 30),
        0x10_0000.. if is_bytes => format!("{}Mi", amount >> 20),
        _ => amount.to_string(),
    }
}
