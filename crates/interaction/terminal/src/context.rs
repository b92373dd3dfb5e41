//! The state shared by the commands on one line: the cluster, the user, and any warnings and intents that
//! they produce.

use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_actions::queue::{Waiter, Waiters};
use switchyard_controls::intent::Intent;
use switchyard_fabric::Fabric;
use switchyard_forecast::LiveCluster;
use switchyard_model::{CollectTree, JobId, NodeId, Partition, Resources, SimTime};
use switchyard_sim::operations::FaultKind;
use switchyard_sim::{Command, Endpoint, LeaderController, World};
use switchyard_site::slurm_conf::expand_hosts;

use super::hostlist::hostlist;
use super::table::{Cell, push_line};
use super::times::{Calendar, second};
use super::{Answer, Complaint, Printed, refuse};

pub(super) struct Context<'a> {
    pub(super) world: &'a World,
    pub(super) live: Option<&'a LiveCluster>,
    pub(super) calendar: Calendar,
    pub(super) now: i64,
    pub(super) user: RefCell<Option<Arc<str>>>,
    /// The line's side effects. Its text is standard error, which bypasses pipes.
    pub(super) aside: RefCell<Answer>,
    pub(super) unknown_fields: RefCell<Vec<String>>,
    /// Whether a command contacted an overloaded controller.
    pub(super) was_slow: std::cell::Cell<bool>,
    /// The default partition for a site that defines none.
    main: [Partition; 1],
    // Lookup tables, built on first use so that each row doesn't have to search.
    queue: OnceCell<(Waiters, BTreeMap<JobId, usize>)>,
    forecast: OnceCell<Waiters>,
    planned: OnceCell<BTreeMap<JobId, usize>>,
    held: OnceCell<BTreeSet<JobId>>,
    largest: OnceCell<Vec<Resources>>,
}

impl<'a> Context<'a> {
    pub(super) fn new(world: &'a World, live: Option<&'a LiveCluster>, user: Option<Arc<str>>) -> Self {
        let offset = live.map_or(0, |live| i64::from(live.clock.utc_offset));
        let start = world.environment().unix_start.and_then(|start| u32::try_from(start).ok());
        Context {
            world,
            live,
            calendar: Calendar(start.map(|start| i64::from(start) + offset)),
            now: second(world.now()),
            user: RefCell::new(user),
            aside: RefCell::default(),
            unknown_fields: RefCell::default(),
            was_slow: false.into(),
            main: [Partition::new("main", None)],
            queue: OnceCell::new(),
            forecast: OnceCell::new(),
            planned: OnceCell::new(),
            held: OnceCell::new(),
            largest: OnceCell::new(),
        }
    }

    pub(super) fn warn(&self, line: &str) {
        push_line(&mut self.aside.borrow_mut().text, line);
    }

    pub(super) fn send(&self, intent: Intent) {
        self.aside.borrow_mut().intents.push(intent);
    }

    /// Sends a command, unless the world would refuse it. The error says why.
    pub(super) fn give(&self, command: Command) -> Result<(), String> {
        self.world.clone().apply(command.clone()).map_err(|refusal| refusal.to_string())?;
        self.send(Intent::Do(command));
        Ok(())
    }

    /// Whether the login host can talk to this endpoint, in both directions.
    pub(super) fn reaches(&self, at: Endpoint) -> bool {
        let network = self.world.network();
        !network.is_cut(Endpoint::Login, at) && !network.is_cut(at, Endpoint::Login)
    }

    /// Makes the command line hang.
    pub(super) fn hang(&self) -> Printed {
        self.aside.borrow_mut().hangs = true;
        Ok(String::new())
    }

    /// How many seconds a fault has been active on `node`, or cluster-wide for `None`.
    pub(super) fn lasted(&self, kind: FaultKind, node: Option<NodeId>) -> Option<i64> {
        self.world.all_faults().since(kind, node).map(|since| self.now - second(since))
    }

    pub(super) fn not_simulated(&self, field: &str) {
        let mut fields = self.unknown_fields.borrow_mut();
        if fields.iter().all(|other| other != field) {
            fields.push(field.to_owned());
        }
    }

    /// The leader's controller, if it is active and reachable from the login host. `asked` is the error
    /// message's prefix.
    pub(super) fn controller(&self, asked: &str) -> Result<&'a LeaderController, Complaint> {
        self.was_slow.set(self.lasted(FaultKind::RpcFlood, None).is_some());
        let reachable =
            self.world.leader().filter(|(leader, _)| self.reaches(Endpoint::Replica(leader.id())));
        match reachable.and_then(|(leader, _)| leader.controller()) {
            Some(controller) if controller.acts() => Ok(controller),
            _ => refuse!("{asked}: Unable to contact slurm controller (connect failure)"),
        }
    }

    /// The hardware, for a command that can't answer without it.
    pub(super) fn fabric(&self, command: &str) -> Result<&'a Fabric, Complaint> {
        self.world.fabric().ok_or_else(|| {
            Complaint::new(format!(
                "{command}: this cluster has no hardware model\nChoose a hardware preset under Build a cluster, or set \"hardware\" in the scenario."
            ))
        })
    }

    /// A time at which something should start or end. As in Slurm, a time of day that has passed means tomorrow.
    pub(super) fn future_moment(&self, text: &str) -> Option<SimTime> {
        let at = self.calendar.parse(text, self.now)?;
        let is_time_of_day =
            text.contains(':') && text.chars().all(|letter| letter.is_ascii_digit() || letter == ':');
        let at = if is_time_of_day && at < self.now { at + 86_400 } else { at };
        Some(SimTime::from_secs(at.clamp(self.now, self.now + 10 * 365 * 86_400) as u64))
    }

    pub(super) fn has_user(&self, name: &str) -> bool {
        name == "root"
            || self.world.site().reservations.iter().any(|one| one.users.iter().any(|user| **user == *name))
            || all_jobs(self.world).any(|job| user_name(&job.spec.user) == name)
            || self.world.site().associations.iter().any(|one| one.user.as_deref() == Some(name))
    }

    /// The current user. If none from this run was chosen, it picks the one who has waited longest and prints
    /// a notice.
    pub(super) fn me(&self) -> String {
        let mut user = self.user.borrow_mut();
        user.take_if(|name| !self.has_user(name));
        let choose = || {
            let waiting = self.world.pending_queue().iter().next().and_then(|job| self.world.job(job));
            let name = waiting.or(self.world.jobs().first()).map_or("root", |job| user_name(&job.spec.user));
            self.warn(&format!("(You are logged in as {name}. Run \"su NAME\" to switch users.)"));
            name.into()
        };
        user.get_or_insert_with(choose).to_string()
    }

    /// The site's partitions, or a default one if it defines none.
    pub(super) fn partitions(&self) -> &[Partition] {
        let listed = &self.world.site().partitions;
        if listed.is_empty() { &self.main } else { listed }
    }

    pub(super) fn default_partition(&self) -> &str {
        let all = self.partitions();
        all.iter().find(|partition| partition.default).or(all.first()).map_or("", |partition| &partition.name)
    }

    pub(super) fn nodes_of(&self, partition: &Partition) -> Vec<NodeId> {
        partition
            .nodes
            .clone()
            .unwrap_or_else(|| self.world.fleet().nodes().iter().map(|node| node.id).collect())
    }

    /// Resolves a host list. The error holds the first unknown name, or the whole list if it is malformed.
    pub(super) fn nodes(&self, list: &str) -> Result<Vec<NodeId>, String> {
        let by_name: BTreeMap<&str, NodeId> =
            self.world.fleet().nodes().iter().map(|node| (&*node.name, node.id)).collect_tree();
        let mut found = BTreeSet::new();
        for name in expand_hosts(list).filter(|names| !names.is_empty()).ok_or(list)? {
            found.insert(by_name.get(&*name).copied().ok_or(name)?);
        }
        Ok(found.into_iter().collect())
    }

    pub(super) fn hostlist(&self, nodes: &[NodeId]) -> String {
        let names: Vec<&str> =
            nodes.iter().filter_map(|node| Some(&*self.world.fleet().node(*node)?.name)).collect();
        hostlist(&names)
    }

    pub(super) fn place_in_queue(&self, job: JobId) -> Option<usize> {
        let (_, places) = self.queue.get_or_init(|| {
            let waiters = Waiters::of(self.world);
            let places = waiters.jobs().zip(0..).collect_tree();
            (waiters, places)
        });
        places.get(&job).copied()
    }

    /// The leader's information about a pending job.
    pub(super) fn waiter(&self, job: JobId) -> Option<Waiter> {
        let place = self.place_in_queue(job)?;
        self.queue.get()?.0.get(place)
    }

    /// Warns that a snapshot's run uses slightly different priority settings than the site.
    pub(super) fn note_reported_priorities(&self) {
        if self.live.is_some_and(|live| live.policy.order == self.world.policy().order) {
            self.warn("(This run keeps the snapshot's queue order. Fair share is included in sprio's SITE column as a fixed value, so its weight shows as 0.)");
        }
    }

    /// A pending job's expected start time.
    pub(super) fn expected_start(&self, job: JobId) -> Option<i64> {
        let waiters = self.forecast.get_or_init(|| {
            // Complete the forecast, since the Queue tab only has time to compute part of it.
            self.world.forecast();
            Waiters::of(self.world)
        });
        Some(second(waiters.get(self.place_in_queue(job)?)?.planned?).max(self.now))
    }

    /// The nodes that the leader's plan reserves for a job.
    pub(super) fn planned_nodes(&self, job: JobId) -> Option<&[NodeId]> {
        let all = &self.world.plan()?.reservations;
        let places = self.planned.get_or_init(|| all.iter().map(|kept| kept.job).zip(0..).collect_tree());
        Some(&all[*places.get(&job)?].nodes)
    }

    /// Whether a job was held when the run began.
    pub(super) fn began_held(&self, job: JobId) -> bool {
        let initial = self.world.environment().initial.iter();
        self.held
            .get_or_init(|| initial.flat_map(|initial| &initial.held).copied().collect_tree())
            .contains(&job)
    }

    /// The maximum of each resource across the partition's nodes.
    pub(super) fn largest_node(&self, partition: &str) -> Resources {
        let largest = |partition| {
            let nodes = self.nodes_of(partition).into_iter().filter_map(|node| self.world.fleet().node(node));
            nodes.fold(Resources::default(), |most, node| most.plus(&node.capacity.minus(&most)))
        };
        let all = self.largest.get_or_init(|| self.partitions().iter().map(largest).collect());
        all[self.partitions().iter().position(|one| *one.name == *partition).unwrap_or(0)]
    }

    /// A timestamp cell. A missing time is shown as `unknown` and sorts last.
    pub(super) fn moment(&self, at: Option<i64>, unknown: &str) -> Cell {
        Cell {
            rank: at.unwrap_or(i64::MAX),
            text: at.map_or_else(|| unknown.to_owned(), |at| self.calendar.moment(at)),
        }
    }
}

/// Replaces an empty user name, which some traces have and which would shift the later columns.
pub(super) const fn user_name(name: &str) -> &str {
    if name.is_empty() { "nobody" } else { name }
}

/// The jobs of the workload, and the model replicas of the services.
pub(super) fn all_jobs(world: &World) -> impl Iterator<Item = &switchyard_model::Job> {
    let replicas = world.services().map_or(&[][..], |plan| plan.replicas());
    world.jobs().iter().chain(replicas.iter().map(|replica| &replica.job))
}
