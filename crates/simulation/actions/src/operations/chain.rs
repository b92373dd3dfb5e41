//! The chain of services that a failure travels along, with the state of each. Scenes, labs and debriefs all draw this.

use switchyard_model::{JobId, NodeId, SimDuration};
use switchyard_sim::World;
use switchyard_sim::faults::FaultKind;
use switchyard_sim::operations::reaper::Verdict;
use switchyard_sim::operations::{Daemon, Mode};

use super::{Failure, Reaping};
use crate::words::counted;

/// The database blocks at its next commit, this long after its storage stalls. `mysqladmin processlist` shows the same.
const DATABASE_BLOCKS_AFTER: SimDuration = SimDuration::from_secs(30);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceId {
    Storage,
    Database,
    Accounting,
    /// The accounting records that are queued in the controller.
    Records,
    Script,
    Collector,
    Reaper,
    Controller,
    StateDirectory,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Normal,
    /// It works, although something else has failed.
    Unaffected,
    Waiting,
    Warning,
    Failed,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Service {
    pub id: ServiceId,
    pub status: Status,
    /// Its name and its state, each in full and shortened.
    pub name: [String; 2],
    pub state: [String; 2],
    /// The text on its front panel, which may be empty.
    pub display: &'static str,
    /// What it passes on to the next service, and a label for that, which may be empty.
    pub output: (Status, &'static str),
}

impl Service {
    fn new(
        id: ServiceId,
        name: [&str; 2],
        display: &'static str,
        (status, full, short): (Status, &str, &str),
    ) -> Self {
        let (name, state) = (name.map(str::to_owned), [full, short].map(str::to_owned));
        Service { id, status, name, state, display, output: (status, "") }
    }

    const fn passing(mut self, status: Status, label: &'static str) -> Self {
        self.output = (status, label);
        self
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chain {
    /// From left to right. The last two are the controller and its state directory.
    pub services: Vec<Service>,
    pub queued_records: usize,
    /// Whether a stall has gone as far as it can, which is the accounting daemon.
    pub is_stalled: bool,
    /// Whether it shows several failures at once. Each then keeps only the services that matter most, side by side.
    pub is_combined: bool,
    pub nodes_have_old_key: bool,
    /// The healthy jobs that the reaper has canceled, with those of their nodes that are still drained.
    pub canceled: Vec<(JobId, Vec<NodeId>)>,
}

impl Chain {
    /// The services that this failure involves, and those of any other that is active. It is empty during an unsolved incident, whose cause it would show.
    pub fn of(world: &World, failure: Failure) -> Self {
        if world.has_hidden_faults() {
            return Chain::default();
        }
        let mut chain = Chain { nodes_have_old_key: Failure::Key.is_active(world), ..Chain::default() };
        // Every chain ends with the state directory.
        let own = if failure == Failure::StateDirectory { None } else { Some(failure) };
        let mut shown = vec![Failure::Storage, Failure::Key, Failure::Metrics];
        shown.retain(|one| own == Some(*one) || one.is_active(world));
        chain.is_combined = shown.len() > 1;
        if shown.is_empty() {
            shown.push(Failure::Storage);
        }
        for failure in shown {
            match failure {
                Failure::Storage | Failure::StateDirectory => chain.add_accounting(world),
                Failure::Key => chain.add_script(world),
                Failure::Metrics => chain.add_reaper(world),
            }
        }
        if chain.is_combined {
            chain.shorten();
        }
        chain.add_controller(world);
        chain
    }

    fn shorten(&mut self) {
        (self.is_stalled, self.queued_records) = (false, 0);
        self.services.retain(|one| {
            !matches!(one.id, ServiceId::Database | ServiceId::Accounting | ServiceId::Records)
        });
        for service in &mut self.services {
            service.output.1 = "";
            if service.id == ServiceId::Script {
                service.display = "";
            }
        }
    }

    /// The neighbors that a pipe connects.
    pub fn pipes(&self) -> impl Iterator<Item = &[Service; 2]> {
        self.services.array_windows().filter(|[from, to]| match from.id {
            ServiceId::Storage => to.id == ServiceId::Database,
            ServiceId::Script => to.id == ServiceId::Controller,
            _ => true,
        })
    }

    fn add_accounting(&mut self, world: &World) {
        let accounting = world.accounting();
        let age = |kind| world.visible_faults().since(kind).map(|since| world.now().since(since));
        let storage = match age(FaultKind::StorageStall) {
            Some(_) => (Status::Failed, "Not responding", "Stalled"),
            None => (Status::Normal, "Responding", "OK"),
        };
        let database = if accounting.is_frozen() || age(FaultKind::DatabaseStall).is_some() {
            (Status::Failed, "Frozen", "Frozen")
        } else if age(FaultKind::DatabaseLock).is_some() {
            (Status::Failed, "A table is locked", "Locked")
        } else if age(FaultKind::StorageStall) >= Some(DATABASE_BLOCKS_AFTER) {
            (Status::Waiting, "Waiting for storage", "Waiting")
        } else {
            (Status::Normal, "Storing records", "OK")
        };
        let daemon = if accounting.is_down() {
            (Status::Failed, "Down", "Down")
        } else if accounting.is_frozen() || world.operations().accounting_is_stalled(world.now()) {
            (Status::Waiting, "Waiting for the database", "Waiting")
        } else {
            (Status::Normal, "Recording jobs", "OK")
        };
        (self.is_stalled, self.queued_records) = (daemon.0 != Status::Normal, world.accounting_queue());
        let records = counted(self.queued_records as u64, "record");
        self.services = vec![
            Service::new(ServiceId::Storage, ["Storage"; 2], "", storage),
            Service::new(ServiceId::Database, ["Database", "DB"], "", database),
            Service::new(ServiceId::Accounting, ["Accounting daemon", "slurmdbd"], "slurmdbd", daemon),
            Service::new(
                ServiceId::Records,
                [&records, &self.queued_records.to_string()],
                "",
                (Status::Normal, "Queued", "Queued"),
            ),
        ];
    }

    /// The simulation has no script. This only narrates how the nodes come to have the wrong key.
    fn add_script(&mut self, world: &World) {
        let script =
            |display, state| Service::new(ServiceId::Script, ["Rotation script", "Script"], display, state);
        self.services.push(if self.nodes_have_old_key {
            script("Key rotated.\nRestart succeeded.", (Status::Unaffected, "Reports success", "Success"))
                .passing(Status::Unaffected, "Skips the nodes")
        } else if Failure::Key.since(world).is_some() {
            script("Key rolled back.", (Status::Normal, "Rolled back", "Rolled back"))
        } else {
            script("./rotate-key.sh", (Status::Normal, "Not run yet", "Ready"))
        });
    }

    fn add_reaper(&mut self, world: &World) {
        let (operations, reaping, is_down) =
            (world.operations(), Reaping::of(world), Failure::Metrics.is_active(world));
        let collector = |display, state| {
            Service::new(ServiceId::Collector, ["Metrics collector", "Collector"], display, state)
        };
        self.services.push(match is_down {
            true => collector("No data", (Status::Failed, "Down", "Down"))
                .passing(Status::Failed, "Nothing arrives"),
            false => collector("GPU metrics", (Status::Normal, "Reporting", "OK")),
        });
        let (display, state) = match (is_down, operations.acts_on_absent_evidence()) {
            _ if operations.mode(Daemon::Reaper) == Mode::Off => {
                ("Off", (Status::Normal, "Not running", "Off"))
            }
            (true, true) => ("0% busy", (Status::Warning, "Treats missing data as 0%", "Assumes 0%")),
            (true, false) => ("Unknown", (Status::Unaffected, "Waits for data", "Waits")),
            (false, _) => ("Watching", (Status::Normal, "Looks for idle jobs", "OK")),
        };
        let is_over = !is_down && Failure::Metrics.since(world).is_some();
        let (status, order) = match if is_over { Verdict::Healthy } else { reaping.stage().0 } {
            Verdict::Healthy => (Status::Normal, ""),
            Verdict::Alert => (Status::Warning, "Alert"),
            Verdict::Drain => (Status::Warning, "Drain"),
            Verdict::Cancel => (Status::Failed, "Cancel"),
        };
        self.services
            .push(Service::new(ServiceId::Reaper, ["Reaper"; 2], display, state).passing(status, order));
        let state = world.cluster_state();
        for job in reaping.healthy_jobs(Verdict::Cancel).into_iter().filter_map(|job| state.job(job)) {
            let drained =
                job.placement.nodes().filter(|node| state.node(*node).is_some_and(|node| node.drained));
            self.canceled.push((job.spec.id, drained.collect()));
        }
    }

    fn add_controller(&mut self, world: &World) {
        let canceled = format!("Canceled {}", counted(self.canceled.len() as u64, "job"));
        let controller = if world.leader().is_none() {
            (Status::Failed, "No leader", "Down")
        } else if world.visible_faults().since(FaultKind::RpcFlood).is_some() {
            (Status::Failed, "Out of threads", "Flooded")
        } else if world.storage_is_read_only() {
            (Status::Warning, "Rejects new jobs", "Rejecting")
        } else if self.nodes_have_old_key {
            (Status::Unaffected, "Has the new key", "New key")
        } else if !self.canceled.is_empty() {
            (Status::Normal, &*canceled, "OK")
        } else if self.is_stalled {
            (Status::Unaffected, "Still scheduling", "OK")
        } else {
            (Status::Normal, "Scheduling", "OK")
        };
        let directory = match world.storage_is_read_only() {
            true => (Status::Failed, "Read-only", "Locked"),
            false => (Status::Normal, "Writable", "OK"),
        };
        self.services.extend([
            Service::new(ServiceId::Controller, ["Controller"; 2], "slurmctld", controller)
                .passing(directory.0, ""),
            Service::new(ServiceId::StateDirectory, ["State directory", "State"], "", directory),
        ]);
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let mut sentences =
            Vec::from_iter(self.services.iter().map(|one| format!("{}: {}.", one.name[0], one.state[0])));
        sentences.extend(self.nodes_have_old_key.then(|| "The nodes still have the old key.".to_owned()));
        sentences.join(" ")
    }
}
