//! The visitor's changes that are still in effect, have lost work or have cut off nodes, each with its cost and the way to take it back.

mod costs;
mod faults;

use std::collections::BTreeSet;

use switchyard_actions::commands::describe_command;
use switchyard_actions::daemons::daemon_name;
use switchyard_actions::mark::Mark;
use switchyard_actions::operations::Failure;
use switchyard_actions::policy::policy_title;
use switchyard_actions::resolve::repairs;
use switchyard_actions::words::{capitalised, node_name};
use switchyard_actions::your_job;
use switchyard_controls::intent::{Intent, JobIntent};
use switchyard_model::SharedSort;
use switchyard_sim::operations::{Daemon, Mode};
use switchyard_sim::{Command, Intervention, JobState, Order, World};

pub use self::costs::ChangeCost;
pub(crate) use self::costs::Costs;
use self::faults::Fault;
use crate::captions::Offer;
use crate::node_timeout;
use crate::scenes::Choice;
use crate::situation::Context;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Changes {
    /// Newest first, and repaired faults last.
    pub rows: Vec<Change>,
    /// Offered once a change has silenced a node, even if that is over and has cost nothing.
    pub node_timeout: Option<Choice>,
    /// Whether the visitor made any of them. In an embed, they may all be the author's.
    pub has_own: bool,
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
    /// It is missing while it is being computed, and for all but the last few changes that take a comparison.
    pub cost: Option<ChangeCost>,
    /// Whether it is a fault that has been repaired.
    pub is_repaired: bool,
    /// Whether a strip below the scene explains it.
    pub has_strip: bool,
}

/// A change's label and remedy.
type Labeled = (String, Option<(&'static str, Intent)>);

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
    pub(crate) fn of(context: Context<'_>, actions: &[Intervention], costs: Costs<'_>) -> Self {
        let world = costs.world;
        if actions.is_empty() || world.has_hidden_faults() {
            return Changes::default();
        }
        let (mut rows, mut seen, mut listed): (Vec<Change>, _, _) =
            (Vec::new(), BTreeSet::new(), BTreeSet::new());
        for (index, action @ Intervention { command, .. }) in actions.iter().enumerate().rev() {
            if listed.contains(&index) {
                continue;
            }
            let fault = Fault::of(costs, actions, index);
            let indexes = fault.as_ref().map_or_else(|| vec![index], |fault| fault.indexes.clone());
            listed.extend(indexes.iter().copied());
            let is_new =
                |remedy: &Option<_>| remedy.is_none() || rows.iter().all(|row| row.remedy != *remedy);
            let (labeled, is_repaired) = match (Setting::of(command), fault) {
                (Some(kind), _) => {
                    (seen.insert(kind).then(|| setting(world, context, actions, command)).flatten(), false)
                }
                (_, Some(fault)) if fault.is_active && is_new(&fault.remedy()) => {
                    (Some((fault.label.clone(), fault.remedy())), false)
                }
                (_, Some(fault)) => {
                    let is_over = !fault.is_active || costs.is_over(&indexes);
                    // That a brief partition lost nothing is one side of the node timeout.
                    let has_result = costs.lost_hours(&indexes) > 0.0
                        || command.cuts_network() && node_timeout::applies_to(world, action);
                    ((is_over && has_result).then_some((fault.label, None)), true)
                }
                (_, None) => (request(world, command), false),
            };
            let Some((label, remedy)) = labeled.filter(|(_, remedy)| is_new(remedy)) else { continue };
            let row = describe_command(world.fleet(), world.names(), command);
            rows.push(Change {
                mark: row.mark,
                label,
                about: capitalised(&row.predicate),
                remedy,
                cost: costs.of(action, &indexes),
                is_repaired,
                has_strip: matches!(command, Command::SetBackfill(_)),
            });
        }
        rows.shared_sort_by_key(|row| row.is_repaired);
        let silences_nodes = actions.iter().any(|action| node_timeout::applies_to(world, action));
        let node_timeout = silences_nodes.then(|| node_timeout::choice(world)).flatten();
        let has_own = actions.iter().any(|action| !context.prepared.contains(action));
        Changes {
            rows,
            node_timeout,
            has_own,
            can_undo: true,
            can_repair: !repairs(world).is_empty(),
            is_main: false,
        }
    }

    pub fn lists_damage(&self) -> bool {
        self.rows.iter().flat_map(|row| &row.cost).any(|cost| cost.is_damage)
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
) -> Option<Labeled> {
    let switch = |name: &str, on: bool, back: Intent| {
        // A policy comes with its own defaults, so earlier changes don't count.
        let commands = actions.iter().rev().map(|one| &one.command);
        let current = commands.take_while(|other| {
            matches!(command, Command::SetReclaim(_)) || Setting::of(other) != Some(Setting::Policy)
        });
        let first = current.filter(|other| Setting::of(other) == Setting::of(command)).last()?;
        let (state, verb) = if on { ("on", "Turn off") } else { ("off", "Turn on") };
        if first == command {
            return Some((format!("{name} {state}"), Some((verb, back))));
        }
        // Switching back has an effect of its own, which is news until the next action.
        (actions.last()?.command == *command).then(|| (format!("{name} {state} again"), None))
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
            Some(("Links degraded".to_owned(), Some(("Repair", Intent::Heal))))
        }
        _ => None,
    }
}

/// A request to the scheduler or a daemon that still stands.
fn request(world: &World, command: &Command) -> Option<Labeled> {
    let state = world.cluster_state();
    let (label, verb, intent) = match command {
        Command::BreakRule(rule) if world.broken_rules().any(|broken| broken == *rule) => {
            ("Safety rule off".to_owned(), "Turn on", Intent::MendRule(*rule))
        }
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
            (
                format!("{} added", world.names().job_title(world.your_job()?)),
                "Cancel",
                Intent::YourJob(JobIntent::Cancel),
            )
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
