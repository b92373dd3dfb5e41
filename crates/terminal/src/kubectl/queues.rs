//! The custom resources of Kueue, Volcano and KAI: which exist under each scheduler, and `get` and `describe` for their queues.
//!
//! Columns and short names are those of the projects' CustomResourceDefinitions.

use std::fmt::Write as _;

use switchyard_queues::{JobState, Kind, QueueStatus};

use super::super::context::Context;
use super::super::options::Options;
use super::super::{Complaint, Printed};
use super::{missing, table, workloads};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Resource {
    Workload,
    ClusterQueue,
    LocalQueue,
    PodGroup,
    Queue,
}

impl Resource {
    /// The resources of a scheduler, each with its plural, its singular and its short names.
    const fn of(kind: Kind) -> &'static [(Resource, &'static str)] {
        match kind {
            Kind::Kueue => &[
                (Resource::ClusterQueue, "clusterqueues clusterqueue cq"),
                (Resource::LocalQueue, "localqueues localqueue lq queue queues"),
                (Resource::Workload, "workloads workload wl kwl kueueworkload kueueworkloads"),
            ],
            Kind::Kai => &[(Resource::PodGroup, "podgroups podgroup"), (Resource::Queue, "queues queue")],
            _ => &[(Resource::PodGroup, "podgroups podgroup pg"), (Resource::Queue, "queues queue q")],
        }
    }

    /// The resource that a word such as `cq` or `queues.scheduling.run.ai` names under the current scheduler.
    pub(crate) fn named(context: &Context<'_>, word: &str) -> Option<(Kind, Resource)> {
        let kind = context.world.policy().discipline.queue_kind()?;
        let (name, group) = word.split_once('.').unwrap_or((word, ""));
        let is_named = |names: &str| names.split(' ').any(|known| known.eq_ignore_ascii_case(name));
        let (resource, _) = Resource::of(kind).iter().find(|(_, names)| is_named(names))?;
        api_group(kind).starts_with(group).then_some((kind, *resource))
    }

    /// The plurals of the current scheduler's resources.
    pub(crate) fn plurals(context: &Context<'_>) -> impl Iterator<Item = &'static str> {
        let resources = context.world.policy().discipline.queue_kind().map_or(&[][..], Resource::of);
        resources.iter().filter_map(|(_, names)| names.split(' ').next())
    }

    /// The names of all objects of this kind.
    pub(crate) fn names(self, context: &Context<'_>, kind: Kind) -> Vec<String> {
        Listing::of(context, kind, self, false).rows.into_iter().map(|mut row| row.swap_remove(0)).collect()
    }

    const fn is_namespaced(self) -> bool {
        !matches!(self, Resource::ClusterQueue | Resource::Queue)
    }

    /// The first lines of `describe`.
    pub(super) fn heading(self, kind: Kind, name: &str) -> String {
        let namespace = if self.is_namespaced() { "default" } else { "" };
        let version = match (kind, self) {
            (Kind::Kueue, _) => "v1beta2",
            (Kind::Kai, Resource::Queue) => "v2",
            (Kind::Kai, _) => "v2alpha2",
            _ => "v1beta1",
        };
        let namespace = format!("Namespace:    {namespace}");
        format!(
            "Name:         {name}\n{}\nAPI Version:  {}/{version}\nKind:         {self:?}\n",
            namespace.trim_end(),
            api_group(kind)
        )
    }
}

const fn api_group(kind: Kind) -> &'static str {
    match kind {
        Kind::Kueue => "kueue.x-k8s.io",
        Kind::Kai => "scheduling.run.ai",
        _ => "scheduling.volcano.sh",
    }
}

/// The error for a resource that only another scheduler has, if `word` is one.
pub(super) fn not_installed(word: &str) -> Option<Complaint> {
    let name = word.split('.').next().unwrap_or_default();
    let has_it = |kind: &Kind| {
        Resource::of(*kind).iter().any(|(_, names)| names.split(' ').any(|known| known == name))
    };
    let projects: Vec<&str> =
        [Kind::Kueue, Kind::Volcano, Kind::Kai].into_iter().filter(has_it).map(Kind::project).collect();
    (!projects.is_empty()).then(|| {
        Complaint(format!(
            "error: the server doesn't have a resource type \"{word}\"\n(It exists when the scheduler is {}. For a dump's own queues, see the Queues view.)\n",
            projects.join(" or ")
        ))
    })
}

/// A table whose first column is the name.
pub(super) struct Listing {
    pub(super) heads: &'static str,
    pub(super) rows: Vec<Vec<String>>,
}

impl Listing {
    fn of(context: &Context<'_>, kind: Kind, resource: Resource, wide: bool) -> Listing {
        let queues = Queues::of(context);
        let mut listing = match resource {
            Resource::Workload | Resource::PodGroup => return workloads::list(context, kind, &queues, wide),
            Resource::ClusterQueue => queues.cluster_queues(context, wide),
            Resource::LocalQueue => queues.local_queues(),
            Resource::Queue => queues.tree(context, kind),
        };
        listing.rows.sort();
        listing
    }
}

/// Answers `get` or `describe`.
pub(super) fn answer(
    context: &Context<'_>,
    options: &Options<'_>,
    (kind, resource): (Kind, Resource),
    verb: &str,
    names: &[&str],
) -> Printed {
    let Listing { heads, mut rows } = Listing::of(context, kind, resource, options.has("-o"));
    if let Some(name) = names.iter().find(|name| rows.iter().all(|row| row[0] != **name)) {
        let plural = format!("{resource:?}s.{}", api_group(kind)).to_lowercase();
        return Err(missing(&plural, name));
    }
    rows.retain(|row| names.is_empty() || names.contains(&&*row[0]));
    let has_column = resource.is_namespaced() && options.has("-A");
    if rows.is_empty() {
        let place = if resource.is_namespaced() && !has_column { " in default namespace." } else { "" };
        return Ok(format!("No resources found{place}\n"));
    }
    if verb == "describe" {
        let (queues, names) = (Queues::of(context), rows.iter().map(|row| &*row[0]));
        let pages: Vec<String> = match resource {
            Resource::Workload | Resource::PodGroup => workloads::describe(context, kind, &queues, names),
            _ => names.map(|name| queues.describe(kind, resource, name)).collect(),
        };
        return Ok(pages.join("\n\n"));
    }
    if has_column {
        rows.iter_mut().for_each(|row| row.insert(0, "default".to_owned()));
        return Ok(table(&format!("NAMESPACE,{heads}"), &rows));
    }
    Ok(table(heads, &rows))
}

/// The leader's queues.
pub(super) struct Queues {
    status: Vec<QueueStatus>,
    /// Each LocalQueue with its ClusterQueue.
    local: Vec<(String, String)>,
}

impl Queues {
    fn of(context: &Context<'_>) -> Queues {
        let world = context.world;
        let status =
            world.queue_scheduler().map(switchyard_queues::QueueScheduler::status).unwrap_or_default();
        let declared = world.queues().objects.iter().filter(|object| object["kind"] == "LocalQueue");
        let mut local: Vec<(String, String)> = declared
            .filter_map(|object| {
                object["metadata"]["name"].as_str().zip(object["spec"]["clusterQueue"].as_str())
            })
            .filter(|(_, target)| status.iter().any(|queue| *queue.name == **target))
            .map(|(name, target)| (name.to_owned(), target.to_owned()))
            .collect();
        for queue in status.iter().filter(|queue| queue.is_leaf) {
            if local.iter().all(|(_, target)| **target != *queue.name) {
                local.push((queue.name.to_string(), queue.name.to_string()));
            }
        }
        Queues { status, local }
    }

    /// The queue of an account's jobs. If there is only one, it takes all jobs.
    pub(super) fn of_account<'a>(&'a self, account: &'a str) -> &'a str {
        let mut leaves = self.status.iter().filter(|queue| queue.is_leaf);
        match (leaves.next(), leaves.next()) {
            (Some(only), None) => &only.name,
            _ if self.leaf(account).is_some() => account,
            _ => "default",
        }
    }

    /// The first LocalQueue that leads to a ClusterQueue.
    pub(super) fn local_queue<'a>(&'a self, cluster_queue: &'a str) -> &'a str {
        self.local.iter().find(|(_, target)| target == cluster_queue).map_or(cluster_queue, |(name, _)| name)
    }

    fn leaf(&self, name: &str) -> Option<&QueueStatus> {
        self.status.iter().find(|queue| queue.is_leaf && *queue.name == *name)
    }

    fn parent(&self, queue: &QueueStatus) -> String {
        queue.parent.map(|parent| self.status[parent].name.to_string()).unwrap_or_default()
    }

    fn cluster_queues(&self, context: &Context<'_>, wide: bool) -> Listing {
        let row = |queue: &QueueStatus| {
            let [pending, admitted] = counts(queue);
            let mut row = vec![queue.name.to_string(), self.parent(queue), pending, admitted];
            if wide {
                let strategy = spec_field(context, "ClusterQueue", &queue.name, "queueingStrategy");
                row.insert(2, strategy.unwrap_or_else(|| "BestEffortFIFO".to_owned()));
            }
            row
        };
        let heads = match wide {
            true => "NAME,COHORT,STRATEGY,PENDING WORKLOADS,ADMITTED WORKLOADS",
            false => "NAME,COHORT,PENDING WORKLOADS",
        };
        Listing { heads, rows: self.status.iter().filter(|queue| queue.is_leaf).map(row).collect() }
    }

    fn local_queues(&self) -> Listing {
        let row = |(name, target): &(String, String)| {
            let [pending, admitted] = self.local_counts(name, target);
            vec![name.clone(), target.clone(), pending, admitted]
        };
        let heads = "NAME,CLUSTERQUEUE,PENDING WORKLOADS,ADMITTED WORKLOADS";
        Listing { heads, rows: self.local.iter().map(row).collect() }
    }

    fn local_counts(&self, name: &str, target: &str) -> [String; 2] {
        let queue = self.leaf(target).filter(|_| self.local_queue(target) == name);
        queue.map_or_else(|| ["0".to_owned(), "0".to_owned()], counts)
    }

    fn tree(&self, context: &Context<'_>, kind: Kind) -> Listing {
        let row = |(index, queue): (usize, &QueueStatus)| {
            if kind != Kind::Kai {
                return vec![queue.name.to_string(), self.parent(queue)];
            }
            let children = self.status.iter().filter(|child| child.parent == Some(index));
            let children: Vec<String> = children.map(|child| format!("\"{}\"", child.name)).collect();
            let children =
                if children.is_empty() { String::new() } else { format!("[{}]", children.join(",")) };
            let field = |key| spec_field(context, "Queue", &queue.name, key).unwrap_or_default();
            vec![
                queue.name.to_string(),
                field("priority"),
                self.parent(queue),
                children,
                field("displayName"),
            ]
        };
        let heads =
            if kind == Kind::Kai { "NAME,PRIORITY,PARENT,CHILDREN,DISPLAYNAME" } else { "NAME,PARENT" };
        Listing { heads, rows: self.status.iter().enumerate().map(row).collect() }
    }

    fn describe(&self, kind: Kind, resource: Resource, name: &str) -> String {
        let mut page = resource.heading(kind, name);
        let any = || self.status.iter().find(|queue| *queue.name == *name);
        let local = self.local.iter().find(|(own, _)| own == name);
        match (resource, local, self.leaf(name).or_else(any)) {
            (Resource::LocalQueue, Some((_, target)), _) => {
                let [pending, admitted] = self.local_counts(name, target);
                section(&mut page, "Spec", &[("Cluster Queue", target.clone())]);
                section(
                    &mut page,
                    "Status",
                    &[("Admitted Workloads", admitted), ("Pending Workloads", pending)],
                );
            }
            (_, _, Some(queue)) => self.describe_quota(&mut page, kind, queue),
            _ => debug_assert!(false, "only listed queues are described"),
        }
        page + "Events:       <none>\n"
    }

    fn describe_quota(&self, page: &mut String, kind: Kind, queue: &QueueStatus) {
        let amount = |gpus: Option<f64>| gpus.map(|gpus| ((gpus * 100.0).round() / 100.0).to_string());
        let or_unset = |gpus| amount(gpus).unwrap_or_default();
        let (used, parent) = (or_unset(Some(queue.used)), self.parent(queue));
        let [pending, admitted] = counts(queue);
        let reclaim = ("Reclaims Quota", queue.reclaims.to_string());
        let (spec, status) = match kind {
            Kind::Kueue => {
                let above_quota = |gpus: f64| queue.quota.map(|quota| (gpus - quota).max(0.0));
                let spec = [
                    ("Cohort Name", parent),
                    ("GPU Nominal Quota", or_unset(queue.quota)),
                    ("GPU Borrowing Limit", or_unset(queue.limit.and_then(above_quota))),
                    reclaim,
                ];
                let borrowed = ("GPUs Borrowed", or_unset(above_quota(queue.used)));
                (
                    spec,
                    vec![
                        ("Admitted Workloads", admitted),
                        ("Pending Workloads", pending),
                        ("GPUs In Use", used),
                        borrowed,
                    ],
                )
            }
            Kind::Kai => {
                let or_unlimited = |gpus| amount(gpus).unwrap_or_else(|| "-1".to_owned());
                let (quota, limit) = (or_unlimited(queue.quota), or_unlimited(queue.limit));
                (
                    [("Parent Queue", parent), ("GPU Quota", quota), ("GPU Limit", limit), reclaim],
                    vec![("GPUs Allocated", used)],
                )
            }
            _ => {
                let (deserved, capability) = (or_unset(queue.quota), or_unset(queue.limit));
                (
                    [
                        ("Parent", parent),
                        ("GPUs Deserved", deserved),
                        ("GPU Capability", capability),
                        reclaim,
                    ],
                    vec![("GPUs Allocated", used)],
                )
            }
        };
        section(page, "Spec", &spec);
        section(page, "Status", &status);
    }
}

/// The numbers of a queue's pending and admitted jobs.
fn counts(queue: &QueueStatus) -> [String; 2] {
    let pending = queue.jobs.iter().filter(|job| job.state == JobState::Pending).count();
    [pending, queue.jobs.len() - pending].map(|count| count.to_string())
}

/// A field in the `spec` of one of the user's objects.
fn spec_field(context: &Context<'_>, kind: &str, name: &str, key: &str) -> Option<String> {
    let mut objects = context.world.queues().objects.iter();
    let value =
        &objects.find(|object| object["kind"] == kind && object["metadata"]["name"] == name)?["spec"][key];
    value.as_str().map(str::to_owned).or_else(|| value.as_i64().map(|number| number.to_string()))
}

/// Adds a section as `kubectl describe` aligns it. Fields without a value are left out.
pub(super) fn section(page: &mut String, title: &str, fields: &[(&str, String)]) {
    let fields = || fields.iter().filter(|(_, value)| !value.is_empty());
    let width = fields().map(|(key, _)| key.len() + 1).max().unwrap_or(0);
    let _ = writeln!(page, "{title}:");
    for (key, value) in fields() {
        let _ = writeln!(page, "  {:width$}  {value}", format!("{key}:"));
    }
}
