//! The pending reason of a waiting job, with evidence, from its outcome in the pass.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{GpuSet, JobId, NodeId, Resources, SharedSort, SimTime};

use crate::cluster::{Exclusivity, HELD, Holdings, NamedNeeds, Pending};
use crate::domains::{self, DomainCount};
use crate::limits::Holder;
use crate::pass::eligibility::{Ineligible, kept_from};
use crate::pass::free_capacity::{Demand, FreeCapacity, parts_if_empty};
use crate::place::densest;
use crate::reason::{LimitOf, PassingBy, Predecessor, ReservationProblem, Shortage};
use crate::request::parts_on;
use crate::shape_memo::ShapeMemo;
use crate::{Cluster, Reason, Request, TopologyProblem};
use switchyard_format::joined;

/// The reason that a pass didn't start a job, before evidence is added.
#[derive(Clone, Copy, Debug)]
pub(crate) enum PassOutcome {
    NeverFits,
    NodesUnavailable,
    /// The topology could not hold the job even if all running jobs ended.
    NoSuitableTopology,
    /// The job fits, but this other component of its heterogeneous job does not.
    Component(JobId),
    /// The job is ineligible for a reason other than a lack of free resources.
    Held(Ineligible),
    /// Too few nodes or licenses are free right now, but the job could run later.
    NoRoom,
    WouldDelay {
        head: JobId,
        until: SimTime,
    },
    BehindHead {
        head: JobId,
    },
    /// The job fits now, but is behind the blocked job `head`, and the policy has no backfill.
    FitsBehindHead {
        head: JobId,
    },
    /// The job fits and no job is ahead of it, but the scheduler hasn't reached it.
    NotReached,
    /// The discipline supplied its own pending reason through `Pass::note_reason`.
    Given,
}

/// The free resources that a job could use after the pass, and how many of its requested nodes or tasks fit in them.
#[derive(Clone, Copy, Debug)]
struct Free {
    total: Resources,
    fits: u32,
    on_nodes: u32,
}

impl Free {
    /// Sums up the free resources for the request `ask`. `left` lists each distinct amount of free resources, with the
    /// number of nodes that have it.
    fn of(ask: &Request, left: &[(Resources, u32)]) -> Free {
        let total =
            left.iter().fold(Resources::default(), |sum, (free, nodes)| sum.plus(&free.scaled(*nodes)));
        let (mut fits, mut on_nodes) = (0u64, 0);
        for (free, nodes) in left {
            fits += u64::from(parts_on(&ask.shape, free)) * u64::from(*nodes);
            on_nodes += u32::from(Shortage::counts(ask, &total, free)) * nodes;
        }
        Free { total, fits: capped(fits).min(ask.parts()), on_nodes }
    }
}

/// Groups equal amounts and counts them. In a large cluster, most nodes are either full or idle.
fn alike(amounts: impl Iterator<Item = Resources>) -> Vec<(Resources, u32)> {
    let mut amounts: Vec<Resources> = amounts.collect();
    amounts.shared_sort_by_key(|amount| (amount.gpus, amount.cpus, amount.memory_mib));
    let equal = amounts.chunk_by(|one, next| one == next);
    equal.filter_map(|equal| Some((*equal.first()?, u32::try_from(equal.len()).ok()?))).collect()
}

/// Builds each pending job's reason, with supporting numbers from the capacity that is free after the pass.
pub(crate) struct Explainer<'a> {
    cluster: &'a Cluster,
    room: &'a FreeCapacity,
    /// The licenses and limited resources taken by the jobs that this pass starts.
    taken: Holdings,
    now: SimTime,
    passing: PassingBy,
    /// The usable free resources, cached for all jobs that may use the same nodes, so that a pass isn't O(jobs × nodes).
    usable: BTreeMap<Access, Usable>,
    /// How many of a job's requested nodes or tasks the nodes in service could hold if they were idle.
    in_service: ShapeMemo<u64, Demand>,
    unreserved: ShapeMemo<u64, Demand>,
    /// Caches the index of the named resource that a job lacks, and how many of the job's requested nodes or tasks still fit.
    short: ShapeMemo<Option<(usize, u32)>, Demand>,
    /// Cached topology problems, by demand and by whether the problem outlasts the running jobs.
    topology: Vec<((Demand, bool), Option<TopologyProblem>)>,
}

/// A cache key for the nodes that a job may use now: its node set, whether it shares nodes, the advance reservations
/// that exclude it, and its user and exclusivity if any job excludes others.
type Access = (u32, bool, Vec<usize>, Option<(Arc<str>, Exclusivity)>);

struct Usable {
    /// Each distinct amount of free resources, with the number of nodes that have it.
    left: Vec<(Resources, u32)>,
    counts: ShapeMemo<Free>,
}

impl<'a> Explainer<'a> {
    pub(crate) const fn new(
        cluster: &'a Cluster,
        room: &'a FreeCapacity,
        taken: Holdings,
        now: SimTime,
        passing: PassingBy,
    ) -> Self {
        Explainer {
            cluster,
            room,
            taken,
            now,
            passing,
            usable: BTreeMap::new(),
            in_service: ShapeMemo::new(),
            unreserved: ShapeMemo::new(),
            short: ShapeMemo::new(),
            topology: Vec::new(),
        }
    }

    pub(crate) fn reason(&mut self, job: &Pending, outcome: PassOutcome) -> Reason {
        let ask = job.request;
        match outcome {
            PassOutcome::NeverFits => self.never_fits(job),
            PassOutcome::NodesUnavailable => Reason::NodesUnavailable {
                ask,
                in_service: capped(
                    self.in_service
                        .get(&self.room.demand(job), || parts_if_empty(self.cluster, job, |_| true)),
                ),
                unavailable: self.cluster.unavailable(),
                broken_gpus: self.cluster.broken_in_service(),
            },
            PassOutcome::NoSuitableTopology => {
                let (room, cluster) = (self.room, self.cluster);
                let problem =
                    self.topology_problem(job, |job| room.lasting_topology_problem(cluster, job), true);
                problem.map_or(Reason::NeverFits { ask }, Reason::Topology)
            }
            PassOutcome::Component(other) => Reason::Component { other },
            PassOutcome::Held(hold) => self.held(job, hold),
            PassOutcome::NoRoom | PassOutcome::Given => self.no_room(job),
            PassOutcome::WouldDelay { head, until } => Reason::WouldDelayReservation {
                head,
                until,
                left: until.since(self.now),
                limit: job.spec.limit,
            },
            PassOutcome::BehindHead { head } => Reason::BehindHead { head, passing: self.passing },
            PassOutcome::FitsBehindHead { head } => Reason::BehindHead { head, passing: PassingBy::Backfill },
            PassOutcome::NotReached => Reason::NotReached { passing: self.passing },
        }
    }

    fn never_fits(&self, job: &Pending) -> Reason {
        let ask = job.request;
        if job.wants_one_domain() && Request::new(ask.shape, &job.machines).fits_fleet() {
            let empty = |node: NodeId| {
                let idle = job.named().usable_if_idle(self.cluster.fleet(), node, GpuSet::default());
                idle.filter(|_| job.machines.contains(node))
            };
            let most = domains::count(self.cluster.fleet(), &ask.shape, empty).gpus;
            return match most < ask.total.gpus {
                true => Reason::NoSuchDomain { ask, most },
                // There are enough GPUs, but not enough other resources or nodes.
                false => Reason::NeverFits { ask },
            };
        }
        if job.machines.only.is_none() || !self.cluster.fits_whole_fleet(&ask.shape) {
            return Reason::NeverFits { ask };
        }
        Reason::BadConstraints { ask, wants: self.wants(job), nodes: job.machines.count() }
    }

    /// Describes a job's node requirements.
    fn wants(&self, job: &Pending) -> String {
        let (terms, site) = (&job.spec.terms, self.cluster.site());
        let mut words = Vec::new();
        if let Some(partition) = self.partition(job) {
            words.push(format!("in partition \"{}\"", partition.name));
        }
        if let Some(reservation) = job.reservation().and_then(|place| site.reservations.get(place)) {
            words.push(format!("in reservation \"{}\"", reservation.name));
        }
        match job.spec.terms.features.as_slice() {
            [] => {}
            [only] => words.push(format!("with feature \"{only}\"")),
            several => words.push(format!("with features {}", quoted(several, "and"))),
        }
        if !terms.gpu_models.is_empty() {
            words.push(format!("with GPU model {}", quoted(&terms.gpu_models, "or")));
        }
        words.extend(
            job.spec.terms.resources.iter().map(|(name, count)| format!("with {count} \"{name}\" per node")),
        );
        words.join(", ")
    }

    fn no_room(&mut self, job: &Pending) -> Reason {
        if let Some(short) = self.cluster.licenses_beside(&self.taken).short(job.licenses()) {
            let licenses = &self.cluster.site().licences;
            let (name, total) = licenses
                .iter()
                .nth(short.kind)
                .map_or_else(|| (Arc::from(""), 0), |(name, total)| (Arc::clone(name), *total));
            let free = self.cluster.licenses_beside(&self.taken).of(short.kind);
            return Reason::Licences { name, asked: short.count, free, total };
        }
        let ask = job.request;
        if let Some(reservation) = kept_from(self.cluster, self.room, job, &mut self.unreserved) {
            return self.reserved(job, reservation);
        }
        let (room, now) = (self.room, self.now);
        if let Some(problem) = self.topology_problem(job, |job| room.topology_problem(job, now), false) {
            return Reason::Topology(problem);
        }
        if job.is_exclusive() {
            let could = self.usable_by(job).left.iter().filter(|(free, _)| parts_on(&ask.shape, free) > 0);
            let idle = could.map(|(_, nodes)| nodes).sum();
            let nodes = job.machines.least_nodes(&ask);
            return Reason::NotIdle { nodes, idle, among: job.machines.count() };
        }
        if let Some(reason) = self.short_of_named(job) {
            return reason;
        }
        let Free { total: free, fits, on_nodes } = self.free_for(job);
        let among = job.machines.only.is_some().then(|| job.machines.count());
        let shortage = Shortage { ask, fits, free, on_nodes, among };
        if !free.covers(&ask.total) {
            return Reason::Resources(shortage);
        }
        if job.wants_one_domain() {
            let DomainCount { parts, gpus: most, domains } =
                domains::count(self.cluster.fleet(), &ask.shape, |node| self.room.usable_by(job, node));
            if most < ask.total.gpus {
                return Reason::ScatteredDomains { ask, free: free.gpus, domains, most };
            }
            // A domain has enough GPUs, but lacks other resources.
            return Reason::FragmentedResources(Shortage { fits: capped(parts).min(fits), ..shortage });
        }
        if fits >= ask.parts()
            && let Some(most) = job.max_nodes()
        {
            let free =
                (0..).map(NodeId).take(self.room.nodes().len()).map(|node| self.room.free_for(job, node));
            let nodes = densest(&ask.shape, free).map_or(0, |chosen| chosen.len());
            return Reason::TooSpread { ask, nodes: u32::try_from(nodes).unwrap_or(u32::MAX), most };
        }
        Reason::FragmentedResources(shortage)
    }

    /// The pending reason for a job that lacks a named resource, such as a GPU model. It names the first resource that
    /// is too scarce even with unlimited CPUs and memory. Failing that, it names the first that reduces how many of the
    /// job's nodes or tasks fit.
    fn short_of_named(&mut self, job: &Pending) -> Option<Reason> {
        let (room, now, needs) = (self.room, self.now, job.named());
        let bookings = room.bookings.as_ref()?;
        let counted = needs.resources.iter().map(|(name, count)| {
            (
                Arc::clone(name),
                NamedNeeds { resources: [(name, count)].into_iter().collect(), gpu_models: Vec::new() },
            )
        });
        let models = NamedNeeds { gpu_models: needs.gpu_models.clone(), ..NamedNeeds::default() };
        let each: Vec<_> = counted.chain(needs.gpu_name().map(|name| (name, models))).collect();
        let fits = |needs: &NamedNeeds, alone: bool| {
            let nodes = (0..).map(NodeId).take(room.nodes().len());
            let usable = nodes.filter_map(|node| bookings.usable(room, (job, needs), node, now, &[]));
            let parts = usable.map(|(free, _)| {
                let gpus = if needs.gpu_models.is_empty() { u32::MAX } else { free.gpus };
                let plenty = Resources { cpus: u32::MAX, gpus, memory_mib: u64::MAX };
                parts_on(&job.request.shape, if alone { &plenty } else { &free })
            });
            parts.fold(0, u32::saturating_add)
        };
        let (index, fits) = self.short.get(&room.demand(job), || {
            let blocks = each.iter().position(|(_, one)| fits(one, true) < job.request.parts());
            let closes = || each.iter().position(|(_, one)| fits(one, false) < fits(NamedNeeds::NONE, false));
            Some((blocks.or_else(closes)?, fits(needs, false)))
        })?;
        let name = Arc::clone(&each.get(index)?.0);
        (fits < job.request.parts()).then_some(Reason::NamedResource { name, ask: job.request, fits })
    }

    /// The topology problem that `find` returns, cached for jobs with the same demand.
    fn topology_problem(
        &mut self,
        job: &Pending,
        find: impl FnOnce(&Pending) -> Option<TopologyProblem>,
        is_lasting: bool,
    ) -> Option<TopologyProblem> {
        self.room.topology.layout()?;
        // The cache key includes neither the user nor `--switches`, so don't cache results that depend on them.
        let is_personal = job.options().switches.is_some() || self.owner(job).is_some();
        let key = (self.room.demand(job), is_lasting);
        if let Some((_, known)) = self.topology.iter().find(|(known, _)| *known == key && !is_personal) {
            return known.clone();
        }
        let problem = find(job);
        self.topology.extend((!is_personal).then(|| (key, problem.clone())));
        problem
    }

    /// The job's user and `--exclusive` mode. `None` unless some job uses `--exclusive=user` or `--exclusive=topo`.
    fn owner(&self, job: &Pending) -> Option<(Arc<str>, Exclusivity)> {
        let matters = self.cluster.options_seen().exclusivity != Exclusivity::default();
        matters.then(|| (Arc::clone(&job.spec.user), job.options().exclusivity))
    }

    fn free_for(&mut self, job: &Pending) -> Free {
        let Usable { left, counts } = self.usable_by(job);
        counts.get(&job.request.shape, || Free::of(&job.request, left))
    }

    fn usable_by(&mut self, job: &Pending) -> &mut Usable {
        let room = self.room;
        let shut = room.shutting(self.now, job).map(|(place, _)| place);
        let access = (job.machines.id, job.is_exclusive(), shut.collect(), self.owner(job));
        self.usable.entry(access).or_insert_with(|| {
            let nodes = (0..).map(NodeId).take(room.nodes().len());
            Usable { left: alike(nodes.map(|node| room.free_for(job, node))), counts: ShapeMemo::new() }
        })
    }

    fn held(&mut self, job: &Pending, hold: Ineligible) -> Reason {
        let spec = &job.spec;
        let partition =
            || self.partition(job).map(|partition| Arc::clone(&partition.name)).unwrap_or_default();
        match hold {
            Ineligible::UnknownPartition => {
                Reason::UnknownPartition { partition: spec.terms.partition.clone().unwrap_or_default() }
            }
            Ineligible::PartitionDown => Reason::PartitionDown { partition: partition() },
            Ineligible::PartitionTime => Reason::PartitionTimeLimit {
                partition: partition(),
                limit: spec.limit,
                most: self.partition(job).and_then(|partition| partition.max_time).unwrap_or_default(),
            },
            Ineligible::PartitionNodes { nodes } => Reason::PartitionNodeLimit {
                partition: partition(),
                nodes,
                most: self.partition(job).and_then(|partition| partition.max_nodes).unwrap_or_default(),
            },
            Ineligible::Limit { holder, scope, excess } => {
                Reason::Limit { of: self.limit_of(holder), scope, excess }
            }
            Ineligible::TooManyLicenses { ask } => self.too_many_licenses(job, ask),
            Ineligible::Dependency { job: on, kind, never: true } => {
                Reason::DependencyNeverSatisfied { on, kind, outcome: self.cluster.outcome(on) }
            }
            Ineligible::Dependency { job: on, kind, never: false } => {
                Reason::Dependency { on, kind, state: self.predecessor(on) }
            }
            Ineligible::Begin if job.not_before == HELD => Reason::Held,
            Ineligible::Begin => Reason::BeginTime { at: job.not_before, requeued: job.attempt > 1 },
            Ineligible::Throttle { running } => {
                let task = spec.terms.array;
                let (array, throttle) = task.map_or((spec.id, 0), |task| (task.array, task.throttle));
                Reason::ArrayTaskLimit { array, running, throttle }
            }
            Ineligible::Reserved { reservation } => self.reserved(job, reservation),
            Ineligible::ReservationGone
            | Ineligible::ReservationDenied
            | Ineligible::ReservationTooShort
            | Ineligible::ReservationClosing
            | Ineligible::ReservationAhead => self.reservation(job, hold),
        }
    }

    /// The pending reason when an advance reservation holds nodes that the job needs.
    fn reserved(&mut self, job: &Pending, reservation: usize) -> Reason {
        let Some(reservation) = self.cluster.site().reservations.get(reservation) else {
            return Reason::NeverFits { ask: job.request };
        };
        Reason::ReservedNodes {
            ask: job.request,
            open: capped(self.unreserved.get(&self.room.demand(job), || {
                parts_if_empty(self.cluster, job, |node| !self.room.is_kept_from(job, node))
            })),
            reservation: Arc::clone(&reservation.name),
            start: reservation.start,
            end: reservation.end,
            maintenance: reservation.users.is_empty() && reservation.accounts.is_empty(),
        }
    }

    fn partition(&self, job: &Pending) -> Option<&switchyard_model::Partition> {
        self.cluster.site().partitions.get(job.rules.as_ref()?.partition?)
    }

    fn limit_of(&self, holder: Holder) -> LimitOf {
        let site = self.cluster.site();
        match holder {
            Holder::Qos(place) => LimitOf::Qos(
                self.cluster.site().qos.get(place).map(|qos| Arc::clone(&qos.name)).unwrap_or_default(),
            ),
            Holder::Association(place) => match site.associations.get(place) {
                None => LimitOf::Account(Arc::default()),
                Some(association) => match &association.user {
                    None => LimitOf::Account(Arc::clone(&association.account)),
                    Some(user) => {
                        LimitOf::User { user: Arc::clone(user), account: Arc::clone(&association.account) }
                    }
                },
            },
        }
    }

    fn too_many_licenses(&self, job: &Pending, ask: usize) -> Reason {
        let asks = &job.spec.terms.licences;
        let name = asks.get(ask).map(|ask| Arc::clone(&ask.name)).unwrap_or_default();
        let same = asks.iter().filter(|ask| ask.name == name);
        let asked = same.fold(0u32, |sum, ask| sum.saturating_add(ask.count));
        let licenses = &self.cluster.site().licences;
        let total = licenses.get(&name).copied().unwrap_or(0);
        let kind = licenses.keys().position(|other| *other == name);
        let free = kind.map_or(0, |kind| self.cluster.licenses_beside(&self.taken).of(kind));
        Reason::Licences { name, asked, free, total }
    }

    fn predecessor(&self, job: JobId) -> Predecessor {
        match (self.cluster.running_job(job), self.cluster.pending_job(job)) {
            (Some(_), _) => Predecessor::Runs,
            (None, Some(_)) => Predecessor::Waits,
            (None, None) => Predecessor::Unknown,
        }
    }

    fn reservation(&self, job: &Pending, hold: Ineligible) -> Reason {
        let name = job.spec.terms.reservation.clone().unwrap_or_default();
        let limit = job.spec.limit;
        let own = job.reservation().and_then(|place| self.cluster.site().reservations.get(place));
        let Some(own) = own else {
            return Reason::Reservation { name, problem: ReservationProblem::Unknown };
        };
        let problem = match hold {
            Ineligible::ReservationAhead => ReservationProblem::Ahead { start: own.start },
            Ineligible::ReservationDenied => ReservationProblem::Denied,
            Ineligible::ReservationTooShort => {
                ReservationProblem::TooShort { length: own.end.since(own.start), limit }
            }
            Ineligible::ReservationClosing => {
                ReservationProblem::Closing { left: own.end.since(self.now), limit }
            }
            _ => ReservationProblem::Over { end: own.end },
        };
        Reason::Reservation { name, problem }
    }
}

fn capped(parts: u64) -> u32 {
    u32::try_from(parts).unwrap_or(u32::MAX)
}

/// Formats a list of quoted names, such as `"a", "b" and "c"`. `last` is the conjunction.
fn quoted(names: &[Arc<str>], last: &str) -> String {
    let quoted: Vec<String> = names.iter().map(|name| format!("\"{name}\"")).collect();
    joined(&quoted, last)
}
