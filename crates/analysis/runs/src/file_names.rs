//! The names in a user's files, which links and reports leave out.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::Value;
use switchyard_model::{CollectTree, Fleet, FleetSpec, Job, Site};
use switchyard_queues::Queues;
use switchyard_workload::Workload;

use crate::cluster::Cluster;

/// The class of the nodes that Switchyard makes up: `n01`, `n02` and so on.
const BUILT_IN_CLASS: &str = "n";

/// What the readers call a missing user or account.
const MISSING: &str = "unknown";

/// A list of names for each kind of thing, in alphabetical order.
///
/// Links store positions in these lists, so neither a list's kind nor its contents may change.
#[derive(Clone, Debug, Default)]
pub struct FileNames(Vec<(&'static str, Vec<Arc<str>>)>);

impl FileNames {
    pub fn of(jobs: &[Job], site: &Site, fleet: Option<&FleetSpec>, queues: Option<&Queues>) -> FileNames {
        let mut names = FileNames::default();
        names.add_people(jobs, site);
        fleet.into_iter().for_each(|fleet| names.add_nodes(fleet));
        names.add("queue", &mut queues.into_iter().flat_map(queue_names));
        names
    }

    /// `trace` is `None` for generated jobs.
    pub fn of_run(trace: Option<&Workload>, cluster: &Cluster) -> FileNames {
        let jobs = trace.map_or(&[][..], |trace| &trace.jobs);
        FileNames::of(jobs, &cluster.site, Some(&cluster.fleet), Some(&cluster.conditions.queues))
    }

    fn add_people(&mut self, jobs: &[Job], site: &Site) {
        let (jobs, associations) = (|| jobs.iter().map(|job| &*job.spec), || site.associations.iter());
        let accounts = associations().flat_map(|one| [Some(&*one.account), one.parent.as_deref()]).flatten();
        let accounts =
            accounts.chain(site.reservations.iter().flat_map(|one| &one.accounts).map(|name| &**name));
        self.add("account", &mut jobs().map(|job| &*job.account).chain(accounts));
        let users = associations().filter_map(|one| one.user.as_deref());
        let users = users.chain(site.reservations.iter().flat_map(|one| &one.users).map(|name| &**name));
        self.add("user", &mut jobs().map(|job| &*job.user).chain(users));
        let partitions = site.partitions.iter().map(|one| &*one.name);
        self.add("partition", &mut jobs().filter_map(|job| job.terms.partition.as_deref()).chain(partitions));
        self.add(
            "qos",
            &mut jobs()
                .filter_map(|job| job.terms.qos.as_deref())
                .chain(site.qos.iter().map(|qos| &*qos.name)),
        );
        let planned = site.reservations.iter().filter(|one| !one.is_outage());
        self.add("reservation", &mut planned.map(|one| one.recorded_name().unwrap_or(&one.name)));
        self.add("license", &mut site.licences.keys().map(|name| &**name));
    }

    fn add_nodes(&mut self, fleet: &FleetSpec) {
        let classes = || fleet.classes.iter();
        let is_own = |class: u32| {
            classes()
                .nth(class as usize)
                .is_some_and(|class| &*class.name != BUILT_IN_CLASS || !class.names.is_empty())
        };
        let built = fleet.build().ok();
        let nodes = built.iter().flat_map(Fleet::nodes).filter(|node| is_own(node.class));
        self.add("node", &mut nodes.map(|node| &*node.name));
        self.add("class", &mut classes().map(|class| &*class.name).filter(|name| *name != BUILT_IN_CLASS));
        self.add("model", &mut classes().filter_map(|class| class.gpu_model.as_deref()));
        self.add("feature", &mut classes().flat_map(|class| &class.features).map(|name| &**name));
        let topology = &fleet.topology;
        let units = topology.by_partition.iter().flat_map(|own| &own.units).chain(&topology.units);
        self.add("switch", &mut units.map(|unit| &*unit.name));
    }

    pub fn add(&mut self, kind: &'static str, names: &mut dyn Iterator<Item = &str>) {
        let index = self.0.iter().position(|(own, _)| *own == kind).unwrap_or_else(|| {
            self.0.push((kind, Vec::new()));
            self.0.len() - 1
        });
        let known = std::mem::take(&mut self.0[index].1);
        let mut distinct: BTreeSet<&str> = known.iter().map(|name| &**name).collect_tree();
        for name in names.filter(|name| !name.is_empty()) {
            distinct.insert(name);
        }
        self.0[index].1 = distinct.into_iter().map(Arc::from).collect();
    }

    /// Adds the names of `other` to the lists of the same kinds.
    #[must_use]
    pub fn merged(mut self, other: &FileNames) -> FileNames {
        other.0.iter().for_each(|(kind, names)| self.add(kind, &mut names.iter().map(|name| &**name)));
        self
    }

    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether any list has a name that needs a pseudonym.
    pub fn has_names(&self) -> bool {
        self.names().next().is_some()
    }

    fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().flat_map(|(_, names)| names).map(|name| &**name).filter(|name| *name != MISSING)
    }

    /// The kind of the first list that has this name, and its position there, counted from 1.
    pub fn position(&self, name: &str) -> Option<(&'static str, usize)> {
        self.0.iter().find_map(|(kind, names)| {
            Some((*kind, names.binary_search_by(|other| (**other).cmp(name)).ok()? + 1))
        })
    }

    /// The reverse of [`position`](Self::position).
    pub fn name(&self, kind: &str, position: usize) -> Option<&str> {
        let (_, names) = self.0.iter().find(|(own, _)| *own == kind)?;
        Some(names.get(position.checked_sub(1)?)?)
    }

    /// The names that occur in a text, in any case, other than as part of a longer word.
    pub fn found_in(&self, text: &str) -> Vec<&str> {
        let text = text.to_lowercase();
        let is_found = |name: &&str| {
            text.match_indices(&name.to_lowercase()).any(|(start, found)| {
                !text[..start].ends_with(char::is_alphanumeric)
                    && !text[start + found.len()..].starts_with(char::is_alphanumeric)
            })
        };
        self.names().filter(is_found).collect_tree::<BTreeSet<_>>().into_iter().collect()
    }

    /// A name such as `user-07`. Pseudonyms sort like the names, which can break ties.
    pub fn pseudonym(&self, kind: &str, name: &str) -> Option<String> {
        let (_, names) = self.0.iter().find(|(own, _)| *own == kind).filter(|_| name != MISSING)?;
        let number = names.binary_search_by(|other| (**other).cmp(name)).ok()? + 1;
        Some(format!("{kind}-{number:0digits$}", digits = names.len().to_string().len()))
    }

    /// Each name with its pseudonym, for a caller that can't tell their kinds. Numbers are left out, since it couldn't
    /// tell those from other values either.
    pub fn pseudonyms(&self) -> BTreeMap<Arc<str>, String> {
        let all = self.0.iter().rev().flat_map(|(kind, names)| names.iter().map(move |name| (*kind, name)));
        let named = all.filter(|(_, name)| name.parse::<i64>().is_err());
        named.filter_map(|(kind, name)| Some((Arc::clone(name), self.pseudonym(kind, name)?))).collect_tree()
    }
}

/// The names of the queues, and of the namespaces, cohorts and flavors around them.
pub fn queue_names(queues: &Queues) -> impl Iterator<Item = &str> {
    const PLACES: [&str; 4] = ["/metadata/name", "/metadata/namespace", "/spec/cohort", "/spec/cohortName"];
    queues
        .objects
        .iter()
        .flat_map(|object| PLACES.iter().filter_map(|place| object.pointer(place).and_then(Value::as_str)))
}

/// Renames each part of `text` between `separators` for which `rename` has another name.
pub fn rename_parts(text: &str, separators: &[char], rename: &dyn Fn(&str) -> Option<String>) -> String {
    let part = |part: &str| {
        let name = part.trim_end_matches(separators);
        rename(name).map_or_else(|| part.to_owned(), |other| other + &part[name.len()..])
    };
    rename(text).unwrap_or_else(|| text.split_inclusive(separators).map(part).collect())
}
