//! Checks a new pod against the classes that it names and the quotas on its claims, as the API server would.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_format::shown;
use switchyard_model::CollectTree;

use crate::kubernetes::groups::Groups;
use crate::kubernetes::{Caveat, Inventory, ListedPod};

/// The priority classes that every cluster has.
const BUILT_IN_PRIORITIES: [&str; 2] = ["system-cluster-critical", "system-node-critical"];

/// Blocks the new pods that would be rejected, and notes an obstacle where the files can't tell.
pub(in crate::kubernetes) fn check_admission(pods: &mut [ListedPod], inventory: &Inventory, groups: &Groups) {
    let runtimes_in_use: BTreeSet<String> =
        pods.iter().filter(|pod| !pod.is_uncreated()).map(|pod| pod.runtime_class.clone()).collect_tree();
    let mut storage = StorageUse::default();
    for pod in pods
        .iter_mut()
        .filter(|pod| pod.is_pending() && pod.is_uncreated() && pod.diagnosis.blocker.is_none())
    {
        let is_priority = |name: &str| {
            name.is_empty() || BUILT_IN_PRIORITIES.contains(&name) || groups.has_priority_class(name)
        };
        if let Some(name) = pod.priority_class.clone().filter(|name| !is_priority(name)) {
            lacks_class(pod, ("PriorityClass", "priorityClassName"), &name, inventory.lists_priority_classes);
        }
        let name = pod.runtime_class.clone();
        if !name.is_empty()
            && !runtimes_in_use.contains(&name)
            && !groups.runtime_classes().contains_key(&name)
        {
            let is_listed = groups
                .runtime_classes()
                .values()
                .any(|class| class["metadata"]["creationTimestamp"].is_string());
            lacks_class(pod, ("RuntimeClass", "runtimeClassName"), &name, is_listed);
        }
        let doubt = groups.quota_rules(&pod.namespace).find_map(|rule| rule.doubt(pod, &inventory.storage));
        pod.caveats.extend(doubt.map(|sentence| Caveat::obstacle(sentence, None)));
        if pod.diagnosis.blocker.is_none() {
            pod.diagnosis.blocker = storage.admit(pod, inventory, groups).err().map(Arc::from);
        }
    }
}

/// Handles a pod whose class isn't in the files. `is_listed` says whether the dump has the cluster's classes of this kind.
fn lacks_class(pod: &mut ListedPod, (kind, field): (&str, &str), name: &str, is_listed: bool) {
    let name = shown(name);
    if is_listed {
        let sentence = format!(
            "There is no {kind} named {name}, so the API server rejects the pod. Create it, or correct the {field}."
        );
        pod.diagnosis.blocker = Some(sentence.into());
    } else {
        let sentence = format!(
            "The API server rejects the pod unless the {kind} {name} exists, and the files don't say whether it does."
        );
        pod.caveats.push(Caveat::obstacle(sentence, Some(&format!("{}es", kind.to_lowercase()))));
    }
}

/// What the new claims so far add to the quotas.
#[derive(Default)]
struct StorageUse {
    /// The new claims by namespace and name, since several pods can share one.
    created: BTreeSet<(String, String)>,
    /// The added usage of each quota rule, by namespace and the rule's index.
    used: BTreeMap<(String, usize), u64>,
}

impl StorageUse {
    /// Charges a pod's new claims, or says which quota has no room for one.
    fn admit(&mut self, pod: &ListedPod, inventory: &Inventory, groups: &Groups) -> Result<(), String> {
        for (name, request) in inventory.storage.new_claims(pod) {
            let key = (pod.namespace.clone(), name);
            if self.created.contains(&key) {
                continue;
            }
            let mut charged = Vec::new();
            for (index, rule) in groups.quota_rules(&pod.namespace).enumerate() {
                let Some(wanted @ 1..) = rule.claim_charge(&request) else { continue };
                let existing = || {
                    inventory
                        .storage
                        .existing(&pod.namespace)
                        .filter_map(|one| rule.claim_charge(one))
                        .fold(0, u64::saturating_add)
                };
                let rule_key = (pod.namespace.clone(), index);
                let used = self.used.get(&rule_key).copied().or(rule.used).unwrap_or_else(existing);
                if wanted > rule.hard.saturating_sub(used) {
                    return Err(format!(
                        "Its PersistentVolumeClaim {} can't be created. {}",
                        shown(&key.1),
                        rule.shortage(wanted, used)
                    ));
                }
                charged.push((rule_key, used + wanted));
            }
            self.used.extend(charged);
            self.created.insert(key);
        }
        Ok(())
    }
}
