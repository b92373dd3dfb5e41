//! Dynamic resource allocation, as far as it amounts to counting: so many devices of a class on one node.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use switchyard_format::shown;
use switchyard_kube::CLAIM_PREFIX;
use switchyard_model::{CollectTree, NamedResources};

use super::spec::namespace;
use super::{Catalog, ListedPod};
use crate::parse::json::{at, list, plain, text};

/// Where a pod's resource claim is described, by name within the pod's namespace.
#[derive(Clone, Debug)]
pub(super) struct Claim {
    template: String,
    /// The claim that the pod names, or that was made for it from the template.
    pub(super) name: String,
    /// Whether the dump says what it requests.
    pub(super) is_described: bool,
}

impl Claim {
    /// The kinds of objects that it would take to count its devices.
    pub(super) const fn lacking_kinds(&self) -> &'static str {
        if self.is_described {
            "resourceslices,deviceclasses"
        } else {
            "resourceslices,deviceclasses,resourceclaims,resourceclaimtemplates"
        }
    }
}

pub(super) fn claims_of(pod: &Value) -> Vec<Claim> {
    let claim = |entry: &Value| {
        // Before 1.31, the names were one level down.
        let source = entry.get("source").unwrap_or(entry);
        let made = list(pod, "status.resourceClaimStatuses").iter().find(|one| one["name"] == entry["name"]);
        Claim {
            template: text(source, "resourceClaimTemplateName"),
            name: text(made.unwrap_or(source), "resourceClaimName"),
            is_described: false,
        }
    };
    list(pod, "spec.resourceClaims").iter().map(claim).collect()
}

/// What a class asks of a device, or what a device is: pairs of an attribute (or `driver`) and its value.
type Traits = BTreeSet<(String, String)>;
/// The device classes that a claim requests, with their counts. `None` if there is more to it than counting.
type Requests = Option<NamedResources>;

/// The result of converting a resource claim to device counts.
pub(super) enum Counted {
    Exactly(NamedResources),
    /// The dump lacks the claim or the devices.
    Missing,
    /// The claim or its class picks devices in a way that isn't modeled.
    Unmodeled,
}

/// The objects of `resource.k8s.io` in a dump.
#[derive(Debug, Default)]
pub(super) struct Devices {
    /// The traits of each device, by node and then by driver and device name.
    by_node: BTreeMap<String, BTreeMap<(String, String), Traits>>,
    /// Whether each driver's devices can be counted. Those that span nodes or share counters can't.
    drivers: BTreeMap<String, bool>,
    /// The traits that each class requires, or `None` if its selector is more than a list of equalities.
    classes: BTreeMap<String, Option<Traits>>,
    claims: BTreeMap<(String, String), Requests>,
    templates: BTreeMap<(String, String), Requests>,
}

impl Devices {
    /// Takes note of an object, and returns whether it was about devices.
    pub(super) fn add(&mut self, object: &Value) -> bool {
        let key = (namespace(object), text(object, "metadata.name"));
        match object["kind"].as_str() {
            Some("ResourceSlice") => self.add_slice(&object["spec"]),
            Some("DeviceClass") => _ = self.classes.insert(key.1, class_traits(object)),
            Some("ResourceClaim") => _ = self.claims.insert(key, requests(&object["spec"])),
            Some("ResourceClaimTemplate") => {
                _ = self.templates.insert(key, requests(at(object, "spec.spec")));
            }
            _ => return false,
        }
        true
    }

    fn add_slice(&mut self, spec: &Value) {
        let (driver, node) = (text(spec, "driver"), text(spec, "nodeName"));
        let mut is_countable = !node.is_empty();
        for entry in list(spec, "devices") {
            // v1beta1 wraps a device's members.
            let device = entry.get("basic").unwrap_or(entry);
            is_countable &= list(device, "consumesCounters").is_empty()
                && list(device, "taints").is_empty()
                && device["allowMultipleAllocations"] != true;
            let attribute = |(name, typed): (&String, &Value)| {
                let value = typed.as_object().and_then(|typed| typed.values().next()).map(plain);
                (name.rsplit('/').next().unwrap_or_default().to_owned(), value.unwrap_or_default())
            };
            let mut traits: Traits =
                device["attributes"].as_object().into_iter().flatten().map(attribute).collect_tree();
            traits.insert(("driver".to_owned(), driver.clone()));
            self.by_node
                .entry(node.clone())
                .or_default()
                .insert((driver.clone(), text(entry, "name")), traits);
        }
        *self.drivers.entry(driver).or_insert(true) &= is_countable;
    }

    /// The traits that a class requires. Without its DeviceClass, a class is taken to mean all devices of the driver
    /// of the same name.
    fn traits_of(&self, class: &str) -> Option<Option<Traits>> {
        let of_driver = || Some(Traits::from([("driver".to_owned(), class.to_owned())]));
        self.classes.get(class).cloned().or_else(|| self.drivers.contains_key(class).then(of_driver))
    }

    /// What a claim or its template requests, if the dump has either.
    pub(super) fn described(&self, namespace: &str, claim: &Claim) -> Option<&Requests> {
        let key = |name: &str| (namespace.to_owned(), name.to_owned());
        self.claims.get(&key(&claim.name)).or_else(|| self.templates.get(&key(&claim.template)))
    }

    /// Names a claim, template or class that a pod needs, if the dump lists its kind but doesn't have it.
    pub(super) fn blocker(&self, pod: &ListedPod, catalog: &Catalog) -> Option<String> {
        pod.claims.iter().find_map(|claim| {
            let (kind, resource, name): (_, _, &str) = match self.described(&pod.namespace, claim) {
                Some(requests) => {
                    let (class, _) =
                        requests.as_ref()?.iter().find(|(class, _)| self.traits_of(class).is_none())?;
                    ("DeviceClass", "deviceclasses", class)
                }
                None if claim.name.is_empty() => {
                    ("ResourceClaimTemplate", "resourceclaimtemplates", &claim.template)
                }
                None => ("ResourceClaim", "resourceclaims", &claim.name),
            };
            // Claims and templates may have been listed for other namespaces only.
            let mut listed = self.claims.keys().chain(self.templates.keys());
            let has_namespace = listed.any(|(namespace, _)| **namespace == *pod.namespace);
            (has_namespace && catalog.lists(resource)).then(|| {
                format!(
                    "It needs the {kind} {}, which doesn't exist. Create it, or correct the name.",
                    shown(name)
                )
            })
        })
    }

    /// A dump without ResourceSlices may just have left them out. `has_no_devices` says that the cluster seems to have none.
    pub(super) fn count(&self, namespace: &str, claim: &Claim, has_no_devices: bool) -> Counted {
        let described =
            self.described(namespace, claim).filter(|_| has_no_devices || !self.drivers.is_empty());
        let Some(requests) = described else { return Counted::Missing };
        let Some(requests) = requests else { return Counted::Unmodeled };
        for (class, _) in requests.iter() {
            let Some(traits) = self.traits_of(class) else { return Counted::Missing };
            let driver = traits.iter().flatten().find(|(name, _)| name == "driver");
            if driver.is_none_or(|(_, driver)| self.drivers.get(driver) == Some(&false)) {
                return Counted::Unmodeled;
            }
        }
        Counted::Exactly(
            requests.iter().map(|(class, count)| (format!("{CLAIM_PREFIX}{class}"), count)).collect(),
        )
    }

    /// How many devices a node has of a resource that [`count`](Self::count) named.
    pub(super) fn on_node(&self, node: &str, resource: &str) -> u64 {
        let wanted = resource.strip_prefix(CLAIM_PREFIX).and_then(|class| self.traits_of(class)?);
        let devices = self.by_node.get(node).into_iter().flat_map(BTreeMap::values);
        devices.filter(|device| wanted.as_ref().is_some_and(|wanted| wanted.is_subset(device))).count() as u64
    }
}

fn requests(spec: &Value) -> Requests {
    let request = |entry: &Value| {
        let exact = entry.get("exactly").unwrap_or(entry);
        let is_plain = list(exact, "selectors").is_empty()
            && exact["allocationMode"] != "All"
            && exact["adminAccess"] != true;
        let class = exact["deviceClassName"].as_str().filter(|class| is_plain && !class.contains(':'))?;
        Some((class.to_owned(), exact["count"].as_u64().unwrap_or(1)))
    };
    let entries = list(spec, "devices.requests");
    let is_plain = !entries.is_empty() && list(spec, "devices.constraints").is_empty();
    entries.iter().map(request).collect::<Requests>().filter(|_| is_plain)
}

/// Reads selectors such as `device.driver == 'gpu.nvidia.com' && device.attributes['gpu.nvidia.com'].type == 'gpu'`.
fn class_traits(class: &Value) -> Option<Traits> {
    let equality = |term: &str| {
        let (left, right) = term.split_once("==")?;
        let value = right.trim().strip_prefix(['\'', '"'])?.strip_suffix(['\'', '"'])?;
        let name = match left.trim() {
            "device.driver" => "driver",
            other => other.strip_prefix("device.attributes[")?.split_once("].")?.1,
        };
        let is_simple = !value.contains(['\'', '"']) && name.chars().all(char::is_alphanumeric);
        is_simple.then(|| (name.to_owned(), value.to_owned()))
    };
    let expressions: Vec<String> =
        list(class, "spec.selectors").iter().map(|one| text(one, "cel.expression")).collect();
    expressions.iter().flat_map(|expression| expression.split("&&")).map(equality).collect()
}
