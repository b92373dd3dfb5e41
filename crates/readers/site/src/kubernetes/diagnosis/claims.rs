//! PersistentVolumeClaims and StorageClasses, and whether they let a pod be scheduled.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use switchyard_format::shown;
use switchyard_model::SimTime;
use switchyard_text::stamp;

use crate::kubernetes::events::EventLog;
use crate::kubernetes::quotas::amount;
use crate::kubernetes::spec::namespace;
use crate::kubernetes::{Caveat, ListedPod};
use crate::parse::json::{at, list, text};

/// A namespace and a name.
type Key = (String, String);

/// A pod's reference to a claim.
#[derive(Clone, Debug)]
pub(in crate::kubernetes) struct VolumeClaim {
    pub(in crate::kubernetes) name: String,
    /// Set if the claim is created along with the pod.
    pub(in crate::kubernetes) template: Option<StorageRequest>,
}

/// What a quota reads of a claim.
#[derive(Clone, Debug)]
pub(in crate::kubernetes) struct StorageRequest {
    /// The storage class, or `None` for the default one.
    pub(in crate::kubernetes) class: Option<String>,
    pub(in crate::kubernetes) bytes: u64,
}

impl StorageRequest {
    pub(in crate::kubernetes) fn of(claim: &Value) -> StorageRequest {
        StorageRequest {
            class: at(claim, "spec.storageClassName").as_str().map(str::to_owned),
            bytes: amount("storage", at(claim, "spec.resources.requests.storage")).unwrap_or(0),
        }
    }
}

#[derive(Debug)]
struct Claim {
    /// The name of the bound volume; empty if the claim is unbound.
    volume: String,
    request: StorageRequest,
    phase: String,
    access_modes: Vec<String>,
    /// The creation time, or `None` for a manifest.
    created: Option<SimTime>,
    is_terminating: bool,
}

impl Claim {
    const fn exists(&self) -> bool {
        self.created.is_some() || !self.phase.is_empty()
    }
}

#[derive(Debug)]
struct Class {
    /// Whether its `volumeBindingMode` is `WaitForFirstConsumer`.
    waits_for_pod: bool,
    /// Whether it provisions volumes for any node.
    is_unrestricted: bool,
}

/// The claims and storage classes of a dump.
#[derive(Debug, Default)]
pub(in crate::kubernetes) struct Storage {
    claims: BTreeMap<Key, Claim>,
    classes: BTreeMap<String, Class>,
    /// The classes that volumes name. A claim can bind to such a volume without a StorageClass.
    static_classes: BTreeSet<String>,
    default_class: Option<String>,
    /// The `volumeClaimTemplates` of each StatefulSet, with their names.
    templates: BTreeMap<Key, Vec<(String, StorageRequest)>>,
}

impl Storage {
    pub(in crate::kubernetes) fn add_claim(&mut self, object: &Value) {
        let modes = list(object, "spec.accessModes").iter().filter_map(Value::as_str);
        let claim = Claim {
            volume: text(object, "spec.volumeName"),
            request: StorageRequest::of(object),
            phase: text(object, "status.phase"),
            access_modes: modes.map(str::to_owned).collect(),
            created: stamp(&text(object, "metadata.creationTimestamp")),
            is_terminating: at(object, "metadata.deletionTimestamp").is_string(),
        };
        let key = (namespace(object), text(object, "metadata.name"));
        // Applying a manifest doesn't unbind a claim that exists.
        if claim.created.is_some() || self.claims.get(&key).is_none_or(|known| known.volume.is_empty()) {
            self.claims.insert(key, claim);
        }
    }

    pub(in crate::kubernetes) fn add_class(&mut self, object: &Value) {
        let class = Class {
            waits_for_pod: object["volumeBindingMode"] == "WaitForFirstConsumer",
            is_unrestricted: object["provisioner"] != "kubernetes.io/no-provisioner"
                && list(object, "allowedTopologies").is_empty(),
        };
        if at(object, "metadata.annotations")["storageclass.kubernetes.io/is-default-class"] == "true" {
            self.default_class = Some(text(object, "metadata.name"));
        }
        self.classes.insert(text(object, "metadata.name"), class);
    }

    pub(in crate::kubernetes) fn add_volume(&mut self, object: &Value) {
        if at(object, "status.phase") != "Bound" {
            self.static_classes.insert(text(object, "spec.storageClassName"));
        }
    }

    pub(in crate::kubernetes) fn add_templates(&mut self, set: &Value) {
        let templates = list(set, "spec.volumeClaimTemplates")
            .iter()
            .map(|one| (text(one, "metadata.name"), StorageRequest::of(one)));
        self.templates.insert((namespace(set), text(set, "metadata.name")), templates.collect());
    }

    /// The claims that have to be created for a new pod, with their names.
    pub(in crate::kubernetes) fn new_claims(&self, pod: &ListedPod) -> Vec<(String, StorageRequest)> {
        let own = pod.volumes.iter().filter_map(|VolumeClaim { name, template }| match template {
            // A pod from a template has no name yet when its volumes are read.
            Some(template) => {
                Some((format!("{}{}", pod.name, name.strip_prefix(&pod.name).unwrap_or(name)), template))
            }
            None => Some((name.clone(), &self.claim(pod, name)?.request)),
        });
        let of_set = self
            .templates
            .get(&(pod.namespace.clone(), pod.owner.1.clone()))
            .filter(|_| pod.owner.0 == "StatefulSet");
        let of_set =
            of_set.into_iter().flatten().map(|(name, template)| (format!("{name}-{}", pod.name), template));
        let with_class = |(name, request): (String, &StorageRequest)| {
            (
                name,
                StorageRequest {
                    class: request.class.clone().or_else(|| self.default_class.clone()),
                    ..*request
                },
            )
        };
        own.chain(of_set)
            .filter(|(name, _)| !self.claim(pod, name).is_some_and(Claim::exists))
            .map(with_class)
            .collect()
    }

    /// The requests of the claims that exist in a namespace.
    pub(super) fn existing(&self, in_namespace: &str) -> impl Iterator<Item = &StorageRequest> {
        self.claims
            .iter()
            .filter(move |(key, claim)| key.0 == in_namespace && claim.exists())
            .map(|(_, claim)| &claim.request)
    }

    fn claim(&self, pod: &ListedPod, name: &str) -> Option<&Claim> {
        self.claims.get(&(pod.namespace.clone(), name.to_owned()))
    }

    fn class(&self, claim: &Claim) -> Option<&Class> {
        self.classes.get(claim.request.class.as_ref()?)
    }

    /// The volume of one of a pod's claims, which is empty if it isn't bound. `None` if the dump lacks the claim.
    pub(in crate::kubernetes) fn volume(&self, pod: &ListedPod, name: &str) -> Option<&str> {
        self.claim(pod, name).map(|claim| claim.volume.as_str())
    }

    /// Whether a claim gets a new volume on whichever node its pod is scheduled to.
    pub(in crate::kubernetes) fn follows_pod(&self, pod: &ListedPod, name: &str) -> bool {
        let class = self.claim(pod, name).and_then(|claim| self.class(claim));
        class.is_some_and(|class| class.waits_for_pod && class.is_unrestricted)
    }

    pub(in crate::kubernetes) fn is_for_one_pod(&self, pod: &ListedPod, name: &str) -> bool {
        self.claim(pod, name).is_some_and(|claim| claim.access_modes == ["ReadWriteOncePod"])
    }

    /// The first of a pod's claims that keeps it from being scheduled.
    pub(super) fn blocker(&self, pod: &ListedPod, events: &EventLog) -> Option<String> {
        pod.volumes.iter().find_map(|volume| match self.claim(pod, &volume.name) {
            Some(claim) => self.why_unusable(pod, (&volume.name, claim), events),
            None if volume.template.is_some() => None,
            None => self.why_missing(pod, &volume.name),
        })
    }

    fn why_missing(&self, pod: &ListedPod, name: &str) -> Option<String> {
        // The scheduler looks for claims first, so any other message from it means that the claim exists.
        let is_missing = if pod.message.is_empty() {
            self.claims.values().any(|claim| claim.created.is_some())
        } else {
            pod.message.contains(&format!("persistentvolumeclaim \"{name}\" not found"))
        };
        is_missing.then(|| {
            let hint = match self.claims.keys().find(|(_, own)| own == name) {
                Some((other, _)) => format!(
                    "There is one in {}, but a pod can only use claims in its own namespace",
                    shown(other)
                ),
                None => "Create it, or correct the claimName".to_owned(),
            };
            format!(
                "There is no PersistentVolumeClaim named {} in the namespace {}. {hint}.",
                shown(name),
                shown(&pod.namespace)
            )
        })
    }

    fn why_unusable(
        &self,
        pod: &ListedPod,
        (name, claim): (&str, &Claim),
        events: &EventLog,
    ) -> Option<String> {
        let subject = format!("PersistentVolumeClaim {}", shown(name));
        if claim.is_terminating {
            return Some(format!("Its {subject} is being deleted."));
        }
        if claim.phase == "Lost" {
            return Some(format!("Its {subject} has lost its volume {}.", shown(&claim.volume)));
        }
        if !claim.volume.is_empty() && claim.phase != "Pending" {
            return None;
        }
        let events = || events.about("PersistentVolumeClaim", (&pod.namespace, name), claim.created);
        let event = events().max_by_key(|event| (event.is_warning, event.time));
        let class = claim.request.class.as_deref().filter(|class| !class.is_empty()).map(shown);
        let waits_for_pod = self.class(claim).is_some_and(|class| class.waits_for_pod)
            || events().any(|event| matches!(&*event.reason, "WaitForFirstConsumer" | "WaitForPodScheduled"));

        let has_free_volume =
            claim.request.class.as_ref().is_some_and(|class| self.static_classes.contains(class));
        let cause = match class {
            Some(class) if !self.classes.is_empty() && self.class(claim).is_none() && !has_free_volume => {
                format!("There is no StorageClass named {class}")
            }
            _ if !claim.exists() => return None,
            Some(class) if event.is_some_and(|event| event.is_warning) => {
                format!("The claim is Pending, and its storage class is {class}")
            }
            _ if waits_for_pod => return None,
            None => "The claim is Pending and has no storage class".to_owned(),
            Some(class)
                if self.class(claim).is_some() || event.is_some() || pod.message.contains("unbound") =>
            {
                format!("The claim is Pending, and its storage class is {class}")
            }
            // The dump doesn't say whether the class waits for the pod.
            Some(_) => return None,
        };
        let reported =
            event.map(|event| format!(" Kubernetes reports {}.", event.quoted())).unwrap_or_default();
        Some(format!("It can't be scheduled until its {subject} is bound. {cause}.{reported}"))
    }

    /// Names a claim that a pending pod may not be able to mount while another pod has it.
    pub(super) fn contention(
        &self,
        pod: &ListedPod,
        users: &BTreeMap<Key, (String, String)>,
    ) -> Option<Caveat> {
        pod.volumes.iter().find_map(|VolumeClaim { name, .. }| {
            let (user, node) = users.get(&(pod.namespace.clone(), name.clone()))?;
            let (modes, name) = (&self.claim(pod, name)?.access_modes, shown(name));
            if *modes == ["ReadWriteOncePod"] {
                let sentence = format!("It has to wait for {user}, which is using its ReadWriteOncePod claim {name}.");
                return Some(Caveat::obstacle(sentence, None));
            }
            (*modes == ["ReadWriteOnce"]).then(|| {
                Caveat::ignored(format!(
                    "the ReadWriteOnce claim {name}, which {user} is using on node {node}. On any other node, it can't mount \
                     the volume until that pod ends"
                ))
            })
        })
    }
}

/// For each claim that is mounted, one pod that uses it and that pod's node.
pub(super) fn users(pods: &[ListedPod]) -> BTreeMap<Key, (String, String)> {
    let mut users = BTreeMap::new();
    for pod in pods.iter().filter(|pod| pod.is_live() && !pod.node.is_empty()) {
        for volume in &pod.volumes {
            users.insert(
                (pod.namespace.clone(), volume.name.clone()),
                (shown(&pod.label()), shown(&pod.node)),
            );
        }
    }
    users
}
