//! Puts the leading fact of a [`Situation`] into words, and adds the buttons that go with it.

use switchyard_actions::commands::{attributed, describe_command};
use switchyard_actions::events::decisions;
use switchyard_actions::mark::Mark;
use switchyard_actions::words::capitalised;
use switchyard_controls::intent::{Intent, Tab};
use switchyard_model::SimDuration;
use switchyard_sim::{Cause, Command, Endpoint, Event, Intervention, World};

use super::caption::{Caption, LabLink, Offer, Shot, Topic};
use super::{
    Lifetime, election, inference, logs, losses, nodes, offers, parts, queues, recovery, scheduling,
};
use crate::situation::{Context, Fact, Situation, Trouble};
use crate::status::status;

/// An action or an election is recent for this long.
const RECENT: SimDuration = SimDuration::from_secs(60);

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

/// The same as [`describe`], for a caller that has no other use for the situation.
pub fn story(world: &World, context: Context<'_>) -> Option<Caption> {
    describe(world, &Situation::of(world, context), context)
}

/// The caption of a situation, if anything has happened in it.
pub fn describe(world: &World, now: &Situation, context: Context<'_>) -> Option<Caption> {
    let fact = now.lead.as_ref()?;
    let mut caption = word(world, now, fact, context).or_else(|| word(world, now, &Fact::Done, context))?;
    caption.lifetime = now.needs_reading_time(world).then_some(Lifetime::Story);
    match (fact, now.action.last()) {
        (Fact::ShowsBaseline | Fact::Finished(_), _) => return Some(caption),
        (Fact::RunsTwice { .. } | Fact::Violated(_), _) => {
            caption.offers.push(Offer::new("Show invariants", Intent::OpenTab(Tab::Invariants)));
        }
        (Fact::Shortfall(_), _) | (_, None) => {}
        (_, Some(action)) => follow_action(&mut caption, world, now, action, context),
    }
    // During a shortfall, the number of model replicas leads the metrics.
    let lost = || losses::lost_work(world, &now.damage).filter(|_| caption.topic != Topic::Inference);
    caption.cost = caption.cost.or_else(lost).or_else(|| scheduling::stranded(world));

    let has_main = caption.offers.iter().any(|offer| offer.is_main);
    let repair = offers::repair(world, &now.action);
    let has_repair = repair.is_some();
    caption.offers.extend(repair.map(|offer| Offer { is_main: offer.is_main && !has_main, ..offer }));
    if has_repair && offers::is_more_broken(world, &caption.offers) {
        caption.offers.truncate(1);
        caption.offers.push(Offer::new("Repair all", Intent::RepairAll));
    }
    if is_own(now, context) {
        caption.offers.push(Offer::new("Undo", Intent::Undo));
    }
    Some(caption)
}

/// Whether the visitor took the last action.
fn is_own(now: &Situation, context: Context<'_>) -> bool {
    now.action.last().is_some_and(|last| now.is_visitors && !context.prepared.contains(last))
}

fn word(world: &World, now: &Situation, fact: &Fact, context: Context<'_>) -> Option<Caption> {
    let done = |body: String| {
        let last = now.action.last()?;
        let is_repair = |one: &&Intervention| {
            describe_command(world.fleet(), world.names(), &one.command).mark == Mark::Mended
        };
        let done = match now.action.iter().rev().take_while(is_repair).count() {
            2.. if is_own(now, context) && !now.changes.can_repair => "You repaired everything.".to_owned(),
            repairs @ 2.. if is_own(now, context) => format!("You repaired {repairs} faults."),
            _ if is_own(now, context)
                && let Command::SetArrivalRate(rate) = last.command =>
            {
                format!("You set the load to {}%.", context.load.at(rate))
            }
            _ => attributed(world, context.prepared, last.at.as_secs_f64(), &last.command),
        };
        let down = nodes::Subject::of(world, now, Trouble::Down).map(|nodes| format!(" {}.", nodes.state()));
        Some(Caption::of_parts(Topic::Done, &done, &(body + &down.unwrap_or_default())))
    };
    Some(match fact {
        Fact::ShowsBaseline => {
            let title = "This is the run without the last change.";
            let offers = vec![Offer::main("Back to the changed run", Intent::SwapBaseline)];
            Caption {
                offers,
                ..Caption::new(Topic::Baseline, title, "The charts compare it with the changed run.")
            }
        }
        Fact::Finished(summary) => summary.caption(context.previous),
        Fact::RunsTwice { job, old, new } => nodes::runs_twice(world, *job, *old, *new),
        Fact::Violated(violation) => {
            let seen = capitalised(violation.seen.trim_end_matches('.'));
            Caption::new(
                Topic::Violation,
                format!("{}.", violation.invariant.violation()),
                format!("{seen}."),
            )
        }
        Fact::NoQuorum => election::no_quorum(world, now)?,
        Fact::NoHeartbeats => election::no_heartbeats(world, now),
        Fact::Voting => election::voting(world, now),
        Fact::Elected(leader) => election::elected(world, now, *leader),
        Fact::QuorumKept => election::quorum_kept(world, now),
        Fact::LogsDiffer => logs::differ(world),
        Fact::EntryReplaced(conflict) => logs::replaced(world, conflict),
        Fact::Nodes(Trouble::Down) => nodes::down(world, now)?,
        Fact::Nodes(Trouble::CutOff) => nodes::cut_off(world, now, context.is_hurried)?,
        Fact::Recovering(_, victims, trouble) => recovery::recovering(world, now, victims, *trouble)?,
        Fact::Aborted(part, victims) => parts::aborted(world, *part, victims)?,
        Fact::Slowed(part, job, traffic) => parts::slowed(world, *part, *job, traffic)?,
        Fact::Active(fault) => parts::active(world, fault)?,
        Fact::Backfill(on) => scheduling::backfill_set(world, *on),
        Fact::Blocked => scheduling::blocked(world, now)?,
        Fact::Backfilled(job) => scheduling::backfilled(world, now, *job)?,
        Fact::Reclaim(on) => queues::reclaim_set(*on),
        Fact::Policy(name) => scheduling::policy_set(world, name),
        Fact::Script => scheduling::script_set(),
        Fact::Evicted { victim, by, cause } => queues::evicted(world, *victim, *by, *cause),
        Fact::EvictionLoop(jobs) => queues::looping(world, jobs),
        Fact::Shortfall(status) => inference::shortfall(world, now.services.len(), status),
        Fact::Compared => scheduling::compared(world, now)?,
        Fact::RepairedLate => done("That doesn't bring back the work that was lost.".to_owned())?,
        Fact::Done => done(refusal(world, now).unwrap_or_else(|| status(world, now)))?,
    })
}

/// Why an election that the visitor triggered met with a refusal.
fn refusal(world: &World, now: &Situation) -> Option<String> {
    let Intervention { at, command: Command::Campaign(_) } = now.action.last()? else { return None };
    world.decisions().find(|record| record.at >= *at).map(|record| decisions::sentence(&record.decision))
}

/// Even while the caption is about a missing leader, the scene shows what the visitor did last.
fn follow_action(
    caption: &mut Caption,
    world: &World,
    now: &Situation,
    action: &Intervention,
    context: Context<'_>,
) {
    let Intervention { command, .. } = action;
    match command {
        Command::SetBackfill(on) if !matches!(now.lead, Some(Fact::Recovering(..) | Fact::Nodes(_))) => {
            (caption.focus.shot, caption.focus.shows_gap) = (Shot::Cluster, true);
            let effect = context.effects.iter().find(|effect| effect.action == *action);
            if let Some(effect) = effect.filter(|_| now.has_leader()) {
                caption.cost = Some(match on {
                    true => scheduling::work_gained(world, effect.extra_work_hours),
                    false => scheduling::wait_added(effect.extra_wait_hours),
                });
            }
        }
        Command::Partition(side) if side.iter().any(|host| !matches!(host, Endpoint::Node(_))) => {}
        Command::CrashNode(_) | Command::Partition(_) => caption.focus.shot = Shot::Cluster,
        _ => {}
    }
    let last_change = now.control.outage.until.map_or(action.at, |until| until.max(action.at));
    caption.focus.is_old = world.now().since(last_change) >= RECENT;
    caption.lab = lab_for(command);
}

fn lab_for(action: &Command) -> Option<LabLink> {
    let (name, title, question) = match action {
        Command::Partition(side) if side.iter().all(|host| matches!(host, Endpoint::Replica(_))) => {
            ("minority", "A leader in the minority", "Why does it take a majority?")
        }
        Command::CrashNode(_) | Command::Partition(_) => {
            ("partition", "Network partitions", "Why wait for a silent node?")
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
