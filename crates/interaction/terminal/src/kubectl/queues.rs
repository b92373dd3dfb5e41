//! The custom resources of Kueue, Volcano and KAI: which exist under each scheduler, and `get` and `describe` for their queues.
//!
//! Columns and short names are those of the projects' CustomResourceDefinitions.

use std::fmt::Write as _;

use switchyard_forecast::{DumpedJob, DumpedQueues, LiveCluster};
use switchyard_model::{SharedSort, SimTime};
use switchyard_queues::{JobState, Kind, QueueScheduler, QueueStatus};

use switchyard_sim::World;

use super::super::context::Context;
use super::super::options::Options;
use super::super::{Complaint, Printed};
use super::workloads::LocalCounts;
use super::{Scope, missing, namespace_and_name, workloads};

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
        let kind = scheduler(context)?;
        let (name, group) = word.split_once('.').unwrap_or((word, ""));
        let is_named = |names: &str| names.split(' ').any(|known| known.eq_ignore_ascii_case(name));
        let (resource, _) = Resource::of(kind).iter().find(|(_, names)| is_named(names))?;
        api_group(kind).starts_with(group).then_some((kind, *resource))
    }

    /// The plurals of the current scheduler's resources.
    pub(crate) fn plurals(context: &Context<'_>) -> impl Iterator<Item = &'static str> {
        let resources = scheduler(context).map_or(&[][..], Resource::of);
        resources.iter().filter_map(|(_, names)| names.split(' ').next())
    }

    /// The names of all objects of this kind.
    pub(crate) fn names(self, context: &Context<'_>, kind: Kind) -> Vec<String> {
        let listing = Listing::of(context, &Queues::of(context), (kind, self), false);
        listing.rows.into_iter().map(|mut row| row.swap_remove(0)).collect()
    }

    const fn is_namespaced(self) -> bool {
        !matches!(self, Resource::ClusterQueue | Resource::Queue)
    }

    /// The first lines of `describe`.
    pub(super) fn heading(self, kind: Kind, name: &str) -> String {
        let (namespace, name) = if self.is_namespaced() { namespace_and_name(name) } else { ("", name) };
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

/// The open dump, unless the simulation has switched to another scheduler with queues.
fn dump<'a>(context: &Context<'a>) -> Option<&'a LiveCluster> {
    let running = context.world.policy().discipline.queue_kind();
    context.live.filter(|live| running.is_none() || running == live.queue_manager())
}

/// Brings a dump's jobs up to date with a simulation that runs the same scheduler.
fn follow(dump: &mut DumpedQueues, world: &World, scheduler: &QueueScheduler) {
    dump.chart.queues = scheduler.status();
    dump.chart.steps = world.pending_steps();
    dump.jobs.retain_mut(|DumpedJob { queued, .. }| {
        let record = world.cluster_state().job(queued.job.id);
        if let Some(job) = scheduler.job(queued.job.id) {
            queued.job.clone_from(job);
            queued.blocked = None;
        }
        record.is_none_or(|record| !matches!(record.state, switchyard_sim::JobState::Finished(_)))
    });
}

fn scheduler(context: &Context<'_>) -> Option<Kind> {
    dump(context).map_or_else(|| context.world.policy().discipline.queue_kind(), LiveCluster::queue_manager)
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
        Complaint::new(format!(
            "error: the server doesn't have a resource type \"{word}\"\n(It exists when the scheduler is {}.)\n",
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
    fn of(
        context: &Context<'_>,
        queues: &Queues<'_>,
        (kind, resource): (Kind, Resource),
        wide: bool,
    ) -> Listing {
        let mut listing = match resource {
            Resource::Workload | Resource::PodGroup => return workloads::list(context, kind, queues, wide),
            Resource::ClusterQueue => queues.cluster_queues(wide),
            Resource::LocalQueue => queues.local_queues(),
            Resource::Queue => queues.tree(kind),
        };
        listing.rows.shared_sort();
        listing
    }
}

/// Whether `name` is this object's name, with or without its namespace.
fn is_named(full: &str, name: &str) -> bool {
    full == name || namespace_and_name(full).1 == name
}

/// Answers `get` or `describe`.
pub(super) fn answer(
    context: &Context<'_>,
    options: &Options<'_>,
    (kind, resource): (Kind, Resource),
    verb: &str,
    names: &[&str],
) -> Printed {
    let queues = Queues::of(context);
    let Listing { heads, mut rows } = Listing::of(context, &queues, (kind, resource), options.has("-o"));
    let scope = if resource.is_namespaced() { Scope::of(options) } else { Scope::Cluster };
    rows.retain(|row| scope.contains(&row[0]));
    let is_job = matches!(resource, Resource::Workload | Resource::PodGroup);
    let names: Vec<&str> =
        names.iter().map(|&name| if is_job { queues.object_name(scope, name) } else { name }).collect();
    if let Some(name) = names.iter().find(|name| !rows.iter().any(|row| is_named(&row[0], name))) {
        let plural = format!("{resource:?}s.{}", api_group(kind)).to_lowercase();
        return Err(missing(&plural, name));
    }
    if queues.dump.is_some() && context.world.queue_scheduler().is_none() {
        context.warn("(This is the state at the time of the dump. It isn't updated as the simulation runs.)");
    }
    let is_wanted = |full: &str| {
        scope.contains(full) && (names.is_empty() || names.iter().any(|name| is_named(full, name)))
    };
    rows.retain(|row| is_wanted(&row[0]));
    if verb == "describe" && !rows.is_empty() {
        let pages: Vec<String> = match resource {
            Resource::Workload | Resource::PodGroup => {
                workloads::describe(context, kind, &queues, &is_wanted)
            }
            _ => rows.iter().map(|row| queues.describe(kind, resource, &row[0])).collect(),
        };
        return Ok(pages.join("\n\n"));
    }
    let cells = |mut row: Vec<String>| {
        let full = std::mem::take(&mut row[0]);
        row[0] = scope.shown(&full).to_owned();
        scope.row(&full, row)
    };
    Ok(scope.table(heads, &rows.into_iter().map(cells).collect::<Vec<_>>()))
}

/// The leader's queues, or those of a dump.
pub(super) struct Queues<'a> {
    pub(super) dump: Option<DumpedQueues>,
    /// The time of the simulation, or of the dump.
    pub(super) now: SimTime,
    declared: &'a switchyard_queues::Queues,
    status: Vec<QueueStatus>,
    /// Each LocalQueue with its ClusterQueue. Only in a dump does a name include its namespace.
    local: Vec<(String, String)>,
    local_counts: LocalCounts,
}

impl<'a> Queues<'a> {
    fn of(context: &Context<'a>) -> Self {
        let (world, live) = (context.world, dump(context));
        let mut dump = live.and_then(LiveCluster::dumped_queues);
        if let Some((dump, scheduler)) = dump.as_mut().zip(world.queue_scheduler()) {
            follow(dump, world, scheduler);
        }
        let status = match &dump {
            Some(dump) => dump.chart.queues.clone(),
            None => world.queue_scheduler().map(QueueScheduler::status).unwrap_or_default(),
        };
        let declared = live.and_then(LiveCluster::queues).unwrap_or(world.queues());
        let mut local = Vec::new();
        for object in declared.objects.iter().filter(|object| object["kind"] == "LocalQueue") {
            let (metadata, target) = (&object["metadata"], object["spec"]["clusterQueue"].as_str());
            let target = target.filter(|target| status.iter().any(|queue| *queue.name == **target));
            let Some((name, target)) = metadata["name"].as_str().zip(target) else { continue };
            let namespace = metadata["namespace"].as_str().filter(|_| dump.is_some());
            let name = namespace.map_or_else(|| name.to_owned(), |namespace| format!("{namespace}/{name}"));
            local.push((name, target.to_owned()));
        }
        for queue in status.iter().filter(|queue| queue.is_leaf && dump.is_none()) {
            if local.iter().all(|(_, target)| **target != *queue.name) {
                local.push((queue.name.to_string(), queue.name.to_string()));
            }
        }
        let now =
            live.filter(|_| world.queue_scheduler().is_none()).map_or(world.now(), |live| live.initial.at);
        let mut queues = Queues { dump, now, declared, status, local, local_counts: LocalCounts::new() };
        queues.local_counts = workloads::counts_by_local_queue(context, &queues);
        queues
    }

    /// Elsewhere on the page, a dump's job has the name of its owner, so that name finds its Workload or PodGroup too.
    fn object_name<'b>(&'b self, scope: Scope<'_>, name: &'b str) -> &'b str {
        let all = || self.dump.iter().flat_map(|dump| &dump.jobs).map(|dumped| &dumped.queued);
        let jobs = || all().filter(|queued| scope.contains(&queued.object_name));
        if jobs().any(|queued| is_named(&queued.object_name, name)) {
            return name;
        }
        jobs().find(|queued| is_named(&queued.job.name, name)).map_or(name, |queued| &queued.object_name)
    }

    /// The queue of an account's jobs. If there is only one, it takes all jobs.
    pub(super) fn of_account<'b>(&'b self, account: &'b str) -> &'b str {
        let mut leaves = self.status.iter().filter(|queue| queue.is_leaf);
        match (leaves.next(), leaves.next()) {
            (Some(only), None) => &only.name,
            _ if self.leaf(account).is_some() => account,
            _ => "default",
        }
    }

    /// The first LocalQueue that leads to a ClusterQueue.
    pub(super) fn local_queue<'b>(&'b self, cluster_queue: &'b str) -> &'b str {
        self.local.iter().find(|(_, target)| target == cluster_queue).map_or(cluster_queue, |(name, _)| name)
    }

    /// A field in the `spec` of one of the user's objects.
    fn spec_field(&self, kind: &str, name: &str, key: &str) -> Option<String> {
        let mut objects = self.declared.objects.iter();
        let value = &objects.find(|object| object["kind"] == kind && object["metadata"]["name"] == name)?["spec"]
            [key];
        value.as_str().map(str::to_owned).or_else(|| value.as_i64().map(|number| number.to_string()))
    }

    fn leaf(&self, name: &str) -> Option<&QueueStatus> {
        self.status.iter().find(|queue| queue.is_leaf && *queue.name == *name)
    }

    fn parent(&self, queue: &QueueStatus) -> String {
        queue.parent.map(|parent| self.status[parent].name.to_string()).unwrap_or_default()
    }

    fn cluster_queues(&self, wide: bool) -> Listing {
        let row = |queue: &QueueStatus| {
            let [pending, admitted] = counts(queue);
            let mut row = vec![queue.name.to_string(), self.parent(queue), pending, admitted];
            if wide {
                let strategy = self.spec_field("ClusterQueue", &queue.name, "queueingStrategy");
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
            let [pending, admitted] = self.local_counts(name);
            vec![name.clone(), target.clone(), pending, admitted]
        };
        let heads = "NAME,CLUSTERQUEUE,PENDING WORKLOADS,ADMITTED WORKLOADS";
        Listing { heads, rows: self.local.iter().map(row).collect() }
    }

    fn local_counts(&self, name: &str) -> [String; 2] {
        let (namespace, name) = namespace_and_name(name);
        let counts = self.local_counts.get(&(namespace.to_owned(), name.to_owned()));
        counts.copied().unwrap_or_default().map(|count| count.to_string())
    }

    fn tree(&self, kind: Kind) -> Listing {
        let row = |(index, queue): (usize, &QueueStatus)| {
            if kind != Kind::Kai {
                return vec![queue.name.to_string(), self.parent(queue)];
            }
            let children = self.status.iter().filter(|child| child.parent == Some(index));
            let children: Vec<String> = children.map(|child| format!("\"{}\"", child.name)).collect();
            let children =
                if children.is_empty() { String::new() } else { format!("[{}]", children.join(",")) };
            let field = |key| self.spec_field("Queue", &queue.name, key).unwrap_or_default();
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
                let [pending, admitted] = self.local_counts(name);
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
        let amount = |gpus: Option<f64>| gpus.map(gpu_amount);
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

/// A number of GPUs, which can be a fraction.
pub(super) fn gpu_amount(gpus: f64) -> String {
    ((gpus * 100.0).round() / 100.0).to_string()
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
