//! The visitor's changes that are still in effect, each with the way to take it back.

use std::collections::BTreeSet;

use switchyard_actions::commands::describe_command;
use switchyard_actions::daemons::daemon_name;
use switchyard_actions::mark::Mark;
use switchyard_actions::operations::Failure;
use switchyard_actions::policy::policy_title;
use switchyard_actions::resolve::{has_power, nodes_of, repairs};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{capitalised, node_name, rack_name};
use switchyard_actions::{fault_display, your_job};
use switchyard_controls::intent::{Intent, JobIntent};
use switchyard_sim::faults::Phase;
use switchyard_sim::operations::{Daemon, Mode};
use switchyard_sim::{Command, Intervention, JobState, Order, World};

use crate::captions::Offer;
use crate::situation::Context;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Changes {
    /// Newest first.
    pub rows: Vec<Change>,
    pub can_undo: bool,
    pub can_repair: bool,
    /// Whether Repair all, or the menu that holds it, is the page's gold control.
    pub is_main: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Change {
    pub mark: Mark,
    /// A few words, such as `Node n13 killed`.
    pub label: String,
    /// The whole sentence.
    pub about: String,
    /// The label and intent of the button that ends it now.
    pub remedy: Option<(&'static str, Intent)>,
    /// Whether a strip below the scene explains it.
    pub has_strip: bool,
}

/// A change's label and remedy.
type Effect = (String, Option<(&'static str, Intent)>);

/// A setting, of which only the latest change counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Setting {
    Backfill,
    Reclaim,
    Policy,
    Queues,
    Load,
    TimeLimits,
    /// Slow links and held messages, which healing the network clears.
    Links,
}

impl Setting {
    fn of(command: &Command) -> Option<Self> {
        Some(match command {
            Command::SetArrivalRate(_) => Setting::Load,
            Command::SetLimits(_) => Setting::TimeLimits,
            Command::SetBackfill(_) => Setting::Backfill,
            Command::SetReclaim(_) => Setting::Reclaim,
            Command::SetPolicy(_) | Command::SetScript(_) => Setting::Policy,
            Command::SetQueues(_) => Setting::Queues,
            Command::Weather { .. } | Command::Hold(_) | Command::Heal => Setting::Links,
            _ => return None,
        })
    }
}

impl Changes {
    pub(crate) fn of(world: &World, context: Context<'_>, actions: &[Intervention]) -> Self {
        if actions.is_empty() || world.has_hidden_faults() {
            return Changes::default();
        }
        let (mut rows, mut seen): (Vec<Change>, _) = (Vec::new(), BTreeSet::new());
        for action in actions.chunk_by(|one, next| one.at == next.at).rev() {
            for Intervention { command, .. } in action.iter().rev() {
                let effect = match Setting::of(command) {
                    Some(kind) if seen.insert(kind) => setting(world, context, actions, command),
                    Some(_) => None,
                    None => fault(world, action, command).or_else(|| request(world, command)),
                };
                let Some((label, remedy)) = effect else { continue };
                if remedy.is_none() || rows.iter().all(|row| row.remedy != remedy) {
                    let row = describe_command(world.fleet(), world.names(), command);
                    let has_strip = matches!(command, Command::SetBackfill(_));
                    rows.push(Change {
                        mark: row.mark,
                        label,
                        about: format!("You {}", row.predicate),
                        remedy,
                        has_strip,
                    });
                }
            }
        }
        Changes { rows, can_undo: true, can_repair: !repairs(world).is_empty(), is_main: false }
    }

    pub(crate) fn has_strip(&self) -> bool {
        self.rows.iter().any(|row| row.has_strip)
    }

    /// Whether the list has a button that makes this one in the caption redundant.
    pub fn replaces(&self, offer: &Offer) -> bool {
        self.can_undo
            && (matches!(offer.intent, Intent::Undo | Intent::RepairAll | Intent::Heal | Intent::Restart(_))
                || offer.reverts()
                    && self
                        .rows
                        .iter()
                        .flat_map(|row| &row.remedy)
                        .any(|(_, intent)| *intent == offer.intent))
    }
}

/// The latest change of a setting, unless that is back at its original value.
fn setting(
    world: &World,
    context: Context<'_>,
    actions: &[Intervention],
    command: &Command,
) -> Option<Effect> {
    let switch = |name: &str, on: bool, back: Intent| {
        // A policy comes with its own defaults, so earlier changes don't count.
        let commands = actions.iter().rev().map(|one| &one.command);
        let current = commands.take_while(|other| {
            matches!(command, Command::SetReclaim(_)) || Setting::of(other) != Some(Setting::Policy)
        });
        let first = current.filter(|other| Setting::of(other) == Setting::of(command)).last()?;
        let (state, verb) = if on { ("on", "Turn off") } else { ("off", "Turn on") };
        (first == command).then(|| (format!("{name} {state}"), Some((verb, back))))
    };
    let reset = |label: String, back: Command| (label, Some(("Reset", Intent::Do(back))));
    let original_policy = || Command::SetPolicy(context.scenario.policy.clone());
    match command {
        &Command::SetArrivalRate(rate) => (rate != 100)
            .then(|| reset(format!("Load at {}%", context.load.at(rate)), Command::SetArrivalRate(100))),
        Command::SetLimits(model) => {
            (**model != *"as-given").then(|| ("Time limits changed".to_owned(), None))
        }
        Command::SetBackfill(on) => switch("Backfill", *on, Intent::ToggleBackfill),
        Command::SetReclaim(on) => switch("Reclaim", *on, Intent::Do(Command::SetReclaim(!on))),
        Command::SetPolicy(name) if *command != original_policy() => {
            Some(reset(format!("Policy: {}", policy_title(name)), original_policy()))
        }
        Command::SetScript(_) => Some(reset("Your scheduler".to_owned(), original_policy())),
        Command::SetQueues(queues) => {
            let mut original = context.scenario.queues.clone().unwrap_or_default();
            // Reclaim has a row of its own.
            std::sync::Arc::make_mut(&mut original).reclaim = world.asked_queues().reclaim;
            (original.teams != queues.teams)
                .then(|| reset("Quotas changed".to_owned(), Command::SetQueues(original)))
        }
        Command::Weather { .. } | Command::Hold(_) => {
            Some(("Links degraded".to_owned(), Some(("Heal", Intent::Heal))))
        }
        _ => None,
    }
}

/// A fault that hasn't been repaired. `action` has the commands that were given together with it.
fn fault(world: &World, action: &[Intervention], command: &Command) -> Option<Effect> {
    let (fleet, network) = (world.fleet(), world.network());
    let (label, verb, intent) = match command {
        Command::CrashNode(node) if !has_power(world, Thing::Node(*node)) => {
            let rack = fleet.node(*node)?.rack;
            let was_killed = |node: &_| action.iter().any(|one| one.command == Command::CrashNode(*node));
            if action.len() > 1
                && nodes_of(world, rack).iter().all(was_killed)
                && !has_power(world, Thing::Rack(rack))
            {
                (format!("Rack {} killed", rack_name(rack)), "Repair", Intent::Restart(Thing::Rack(rack)))
            } else {
                (
                    format!("Node {} killed", node_name(fleet, *node)),
                    "Repair",
                    Intent::Restart(Thing::Node(*node)),
                )
            }
        }
        Command::CrashReplica(id) if !has_power(world, Thing::Replica(*id)) => {
            (format!("Replica {} killed", id.letter()), "Restart", Intent::Restart(Thing::Replica(*id)))
        }
        Command::Partition(side) | Command::Mute(side)
            if network.partitions().contains(side) || network.muted().contains(side) =>
        {
            let is_only_cut =
                network.partitions().len() + network.muted().len() + network.cut_links().len() == 1;
            let heal = if is_only_cut { Intent::Heal } else { Intent::Do(Command::HealSide(side.clone())) };
            ("Network partitioned".to_owned(), "Heal", heal)
        }
        Command::CutLink(_) | Command::Topology(_) if !network.cut_links().is_empty() => {
            ("Links cut".to_owned(), "Heal", Intent::Heal)
        }
        Command::BreakDisk { replica, .. }
            if !world.replicas().get(replica.index())?.disk().faults().is_empty() =>
        {
            (format!("Disk fault on {}", replica.letter()), "Repair", Intent::Do(Command::MendDisk(*replica)))
        }
        Command::BreakRule(rule) if world.broken_rules().any(|broken| broken == *rule) => {
            ("Safety rule off".to_owned(), "Turn on", Intent::MendRule(*rule))
        }
        _ => {
            let (fault, _) =
                command.fault().filter(|(fault, phase)| *phase == Phase::Begin && fault.is_active(world))?;
            let repair = fault.command(Phase::End).map(|repair| ("Repair", Intent::Do(repair)));
            let place = fault.node.map(|node| format!(" on {}", node_name(fleet, node)));
            let template = place.map_or("{fault}".to_owned(), |place| format!("{{name}}{place}"));
            return Some((fault_display::text(fleet, world.names(), &fault, &template), repair));
        }
    };
    Some((label, Some((verb, intent))))
}

/// A request to the scheduler or a daemon that still stands.
fn request(world: &World, command: &Command) -> Option<Effect> {
    let state = world.cluster_state();
    let (label, verb, intent) = match command {
        Command::Drain { node, .. } | Command::Order(Order::Drain(node)) if state.node(*node)?.drained => (
            format!("Node {} drained", node_name(world.fleet(), *node)),
            "Resume",
            Intent::Order(Order::Resume(*node)),
        ),
        Command::Order(Order::Hold(job))
            if state.job(*job).is_some_and(|job| job.held && job.state == JobState::Pending) =>
        {
            (
                format!("{} on hold", world.names().job_title(*job)),
                "Release",
                Intent::Order(Order::Release(*job)),
            )
        }
        Command::SubmitJob(job)
            if job.yours && !matches!(your_job::record(world)?.state, JobState::Finished(_)) =>
        {
            ("Your job added".to_owned(), "Cancel", Intent::YourJob(JobIntent::Cancel))
        }
        Command::CreateReservation(new)
            if world
                .site()
                .reservations
                .iter()
                .any(|kept| kept.name == new.name && kept.end > world.now()) =>
        {
            ("Nodes reserved".to_owned(), "Delete", Intent::Do(Command::DeleteReservation(new.name.clone())))
        }
        // Losing the metrics sets up the reaper too, and that is one change.
        Command::SetDaemon { daemon: Daemon::Reaper, .. } if Failure::Metrics.is_active(world) => {
            return None;
        }
        &Command::SetDaemon { daemon, .. } if world.operations().mode(daemon) != Mode::Off => (
            format!("{} on", capitalised(daemon_name(daemon))),
            "Turn off",
            Intent::Do(Command::SetDaemon { daemon, mode: Mode::Off }),
        ),
        _ => return None,
    };
    Some((label, Some((verb, intent))))
}
