//! Words the consequences of the last action, from the state of the world.

use std::collections::BTreeMap;

use switchyard_actions::baseline::{BaselineView, split_last_act, visitor_acts};
use switchyard_actions::commands::attributed;
use switchyard_actions::fault_display;
use switchyard_actions::intent::{CutDirection, Intent, Tab};
use switchyard_actions::quorum::Quorum;
use switchyard_actions::resolve::is_partitioned;
use switchyard_actions::words::{capitalised, counted};
use switchyard_model::{CollectTree, NodeId, ReplicaId, SimDuration, SimTime};
use switchyard_sim::faults::Phase;
use switchyard_sim::{Cause, Command, Endpoint, Event, Intervention, Invariant, Scenario, World};

use super::caption::{Caption, Focus, LabLink, Offer, Shot, Topic};
use super::{election, inference, logs, nodes, offers, parts, queues, repairs, reversal, scheduling};
use crate::status::status;
use crate::summary::RunSummary;

/// For this long after an action, its consequences matter more than a service that is short of model replicas.
const ACTION_LASTS: SimDuration = SimDuration::from_secs(1_800);

/// What a caption needs to know besides the world.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    /// Tells the visitor's actions from those that the run had planned.
    pub scenario: &'a Scenario,
    pub baseline: Option<&'a BaselineView>,
    /// The result of the run that this one repeats.
    pub previous: Option<&'a RunSummary>,
}

/// Whether captions report this event, so that a screen reader needn't announce it separately.
pub const fn covers(event: &Event) -> bool {
    matches!(
        event,
        Event::JobRequeued { cause: Cause::Lost { .. }, .. }
            | Event::NodeFencedItself { .. }
            | Event::NodeSuspect(_)
            | Event::NodeDown(_)
            | Event::BackfillSet(_)
            | Event::ReclaimSet(_)
            | Event::EvictionLoop(_)
    )
}

/// The caption for the world as it is now. There is none until something has been done, a service is short or jobs evict each other in a loop, nor while an incident hides its fault.
pub fn story(world: &World, context: Context<'_>) -> Option<Caption> {
    if world.has_hidden_faults() {
        return None;
    }
    let action = split_last_act(world.interventions()).1;
    if let Some(baseline) = context.baseline.filter(|view| view.swapped) {
        let caption = Caption::new(
            Topic::Baseline,
            "This is the baseline: the run without your last change.",
            &baseline.headline,
        );
        return Some(Caption {
            offers: vec![Offer::main("Back to your run", Intent::SwapBaseline)],
            ..caption
        });
    }
    let is_visitors =
        action.last().is_some_and(|last| visitor_acts(world, context.scenario).last() == Some(last));
    let violation = violation(world);
    let is_latest = |summary: &RunSummary| {
        violation.is_none() && (!is_visitors || action.iter().all(|one| one.at <= summary.end))
    };
    if let Some(summary) = RunSummary::of(world, context.scenario).filter(is_latest) {
        return Some(summary.caption(context.previous));
    }
    let is_settled = action.last().is_none_or(|last| world.now().since(last.at) >= ACTION_LASTS);
    let shortfall = || {
        (is_settled && matches!(Quorum::of(world), Quorum::Led(_)))
            .then(|| inference::shortfall(world))
            .flatten()
    };
    let mut caption = violation
        .or_else(|| queues::looping(world))
        .or_else(shortfall)
        .or_else(|| consequence(world, action, context))?;
    caption.cost = caption.cost.or_else(|| scheduling::stranded(world));
    let has_main = caption.offers.iter().any(|offer| offer.is_main);
    let repair = offers::repair(world, action);
    caption.offers.extend(repair.map(|offer| Offer { is_main: offer.is_main && !has_main, ..offer }));
    if is_partitioned(world) && matches!(&caption.offers[..], [only] if only.intent != Intent::Heal) {
        caption.offers.push(Offer::new("Heal", Intent::Heal));
    }
    if let Some(last) =
        action.last().filter(|_| !matches!(caption.topic, Topic::Violation | Topic::Inference))
    {
        let is_beat = matches!(caption.topic, Topic::Electing | Topic::Voting);
        caption.reversal = context
            .baseline
            .filter(|view| !is_beat && view.since == last.at)
            .and_then(|view| reversal::explain(&last.command, view, world.units()));
        caption.lab = lab_for(&last.command);
        if matches!(last.command, Command::Partition(_)) && caption.offers.len() < 2 {
            caption.offers.push(Offer::new("Draw your own", Intent::TakePen(Some(CutDirection::Both))));
        }
    }
    if is_visitors {
        caption.offers.push(Offer::new("Undo", Intent::Undo));
    }
    Some(caption)
}

fn lab_for(action: &Command) -> Option<LabLink> {
    let (name, title, question) = match action {
        Command::Partition(side) if side.iter().all(|host| matches!(host, Endpoint::Replica(_))) => {
            ("minority", "A leader in the minority", "Why does it take a majority?")
        }
        Command::CrashNode(_) | Command::Partition(_) => {
            ("partition", "Network partitions", "Why wait for the lease?")
        }
        Command::CrashReplica(_) => ("leader-lost", "Raft leader election", "How many replicas can fail?"),
        Command::SetBackfill(_) => ("backfill", "Backfill", "Which jobs can skip ahead?"),
        Command::SetReclaim(_) => ("quotas", "Quotas", "Can a team get its GPUs back?"),
        Command::SetPolicy(name) if name.ends_with("pack") => {
            ("packing", "Packing", "Why keep whole nodes free?")
        }
        Command::SetPolicy(_) => ("five-schedulers", "Five schedulers", "How do schedulers differ?"),
        _ => return None,
    };
    Some(LabLink { name, title, question })
}

fn violation(world: &World) -> Option<Caption> {
    let latest = world.violations().last()?;
    let runs_twice = world.violations().iter().any(|violation| violation.invariant == Invariant::RunsOnce);
    let caption = runs_twice.then(|| nodes::runs_twice(world)).flatten().unwrap_or_else(|| {
        let seen = capitalised(latest.seen.trim_end_matches('.'));
        Caption::new(Topic::Violation, format!("{}.", latest.invariant.violation()), format!("{seen}."))
    });
    Some(Caption { offers: vec![Offer::new("Show invariants", Intent::OpenTab(Tab::Invariants))], ..caption })
}

fn consequence(world: &World, action: &[Intervention], context: Context<'_>) -> Option<Caption> {
    let last = action.last()?;
    let of_the_action = match Quorum::of(world) {
        Quorum::Led(_) if let Command::SetBackfill(on) = last.command => {
            return Some(scheduling::backfill(world, on, context.baseline));
        }
        Quorum::Led(leader) => specific(world, action, leader),
        // Every run begins with an election, which no action caused.
        Quorum::Electing if last.at == world.began() => None,
        Quorum::Electing => Some(election::under_way(world)),
        lost => election::no_quorum(world, lost),
    };
    let is_about_nodes = match &last.command {
        Command::Partition(side) => side.iter().all(|host| matches!(host, Endpoint::Node(_))),
        command => matches!(command, Command::CrashNode(_) | Command::SetBackfill(_)),
    };
    // Even while the caption is about a missing leader, the camera shows what the visitor just did.
    let of_the_action = of_the_action.map(|mut caption| {
        if is_about_nodes {
            caption.focus.shot = Shot::Cluster;
            caption.focus.shows_gap = matches!(last.command, Command::SetBackfill(_));
        }
        caption
    });
    let compared = context.baseline.and_then(|view| scheduling::compared(world, view));
    Some(match (of_the_action, compared) {
        (Some(caption), Some(compared)) if caption.topic == Topic::Setting => {
            let is_about_failures = context
                .baseline
                .is_some_and(|view| view.difference.with.failed != view.difference.without.failed);
            Caption {
                cost: scheduling::stranded(world).filter(|_| !is_about_failures).or(compared.cost),
                ..compared
            }
        }
        (Some(caption), _) => caption,
        (None, compared) => {
            let done =
                attributed(world, &context.scenario.interventions, last.at.as_secs_f64(), &last.command);
            match (repairs::losses(world, action), compared) {
                (Some((lost, cost)), _) => {
                    Caption::of_text(Topic::Change, &format!("{done} {lost}")).costing(Some(cost))
                }
                (None, Some(compared)) => Caption { body: format!("{done} {}", compared.body), ..compared },
                (None, None) => Caption::of_text(Topic::Change, &format!("{done} {}", status(world))),
            }
        }
    })
}

/// For the kinds of action that have a story of their own, while `leader` has a quorum.
fn specific(world: &World, action: &[Intervention], leader: ReplicaId) -> Option<Caption> {
    let Intervention { at, command } = action.last()?;
    match command {
        Command::CrashNode(_) => nodes::killed(world, &recent_kills(world, *at)),
        Command::FailFeed(feed) => {
            let mut dark = nodes::dead_nodes(world);
            dark.retain(|node| world.network().hosts().feed(Endpoint::Node(*node)) == Some(*feed));
            nodes::killed(world, &dark.into_iter().map(|node| (node, *at)).collect_tree())
        }
        Command::Partition(side) | Command::Mute(side)
            if side.iter().all(|host| matches!(host, Endpoint::Replica(_)))
                && side.len() <= world.voters().count() / 2 =>
        {
            election::outcome(world, leader, *at)
        }
        Command::CrashReplica(_) => election::outcome(world, leader, *at),
        Command::Partition(_) | Command::Mute(_) | Command::FailLeaf(_) => {
            let cut_off = nodes::cut_off_nodes(world, &[leader]);
            nodes::cut_off(world, &cut_off, *at).or_else(|| election::outcome(world, leader, *at))
        }
        Command::Heal => {
            logs::healed(world, leader, *at).filter(|_| repairs::losses(world, action).is_none())
        }
        Command::SetPolicy(name) => Some(scheduling::policy_set(world, name)),
        Command::SetScript(_) => Some(scheduling::script_set()),
        Command::SetReclaim(on) => {
            queues::last_eviction(world, *at).or_else(|| Some(queues::reclaim_set(*on)))
        }
        Command::SetQueues(_) | Command::Submit { .. } | Command::SubmitJob(_) => {
            queues::last_eviction(world, *at)
        }
        Command::Inject(fault) if fault.part().is_some() => parts::broken(world, fault, *at),
        _ => from_catalog(world, command),
    }
}

/// The nodes that were killed at `at` and are still down. Those that were killed shortly before belong to the same story,
/// because their jobs were still stuck.
fn recent_kills(world: &World, at: SimTime) -> BTreeMap<NodeId, SimTime> {
    let (dead, lease) = (nodes::dead_nodes(world), world.timing().lease());
    let recent = world.interventions().iter().filter(|one| at.since(one.at) < lease);
    let kills = recent.filter_map(|one| match one.command {
        Command::CrashNode(node) if dead.contains(&node) => Some((node, one.at)),
        _ => None,
    });
    kills.collect_tree()
}

/// The caption in the catalog entry of the fault that this command starts.
fn from_catalog(world: &World, command: &Command) -> Option<Caption> {
    let (fault, _) = command.fault().filter(|(_, phase)| *phase == Phase::Begin)?;
    let (entry, backlog) = (fault.kind.entry(), counted(world.accounting_queue() as u64, "record"));
    let [title, body] = entry.caption?.map(|text| {
        fault_display::text(world.fleet(), world.names(), &fault, &text.replace("{backlog}", &backlog))
    });
    // Like a setting, a silent fault gives way to the comparison with the baseline once that shows a difference.
    let topic = if entry.announced { Topic::Change } else { Topic::Setting };
    let things = fault_display::thing_of(&fault).into_iter().collect();
    Some(Caption::new(topic, title, body).pointing(Focus::briefly(things, Vec::new())))
}
