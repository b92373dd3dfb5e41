//! Captions about nodes that were killed or cut off: why the leader waits, and what becomes of their jobs.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_actions::quorum::reaches;
use switchyard_actions::resolve::is_busy;
use switchyard_actions::thing::{RACKS_PER_POD, Thing};
use switchyard_actions::words::{counted, grouped, minute, node_name, rack_name, span, unit};
use switchyard_model::{CollectTree, NodeId, ReplicaId, SimTime};
use switchyard_sim::{Agent, Endpoint, Sabotage, World};

use super::caption::{Caption, Focus, Note, Tone, Topic};
use super::inference;
use super::losses::{
    Victim, cost, has_checkpoints, lost_capacity, lost_work, victims, victims_of_each, whole_minutes,
};
use crate::cost::Cost;
use crate::status::KEEP_SERVING;

/// Some nodes as the subject of a sentence, with the words that agree with it.
struct Subject {
    name: String,
    /// For a label in the scene.
    short: String,
    thing: Thing,
    is: &'static str,
    it: &'static str,
    its: &'static str,
}

impl Subject {
    fn of(world: &World, nodes: &BTreeSet<NodeId>) -> Option<Self> {
        let (fleet, first) = (world.fleet(), *nodes.first()?);
        let count = counted(nodes.len() as u64, "node");
        let whole_rack = fleet.racks().iter().find(|rack| rack.nodes.iter().eq(nodes));
        let (name, short, thing, is_one) = match whole_rack {
            _ if nodes.len() == 1 => {
                let name = node_name(fleet, first);
                (format!("Node {name}"), name, Thing::Node(first), true)
            }
            Some(rack) => {
                let name = rack_name(rack.id);
                (format!("Rack {name}"), name, Thing::Rack(rack.id), true)
            }
            None if nodes.len() == fleet.nodes().len() => {
                (all_of(nodes.len(), "node"), count, Thing::Node(first), false)
            }
            None => (count.clone(), count, Thing::Node(first), false),
        };
        let (is, it, its) = if is_one { ("is", "it", "its") } else { ("are", "they", "their") };
        Some(Subject { name, short, thing, is, it, its })
    }
}

/// `Both jobs`, `All 3 jobs`.
fn all_of(count: usize, noun: &str) -> String {
    if count == 2 { format!("Both {noun}s") } else { format!("All {}", counted(count as u64, noun)) }
}

fn agents(world: &World) -> impl Iterator<Item = (NodeId, &Agent)> {
    world.fleet().nodes().iter().map(|node| node.id).zip(world.agents())
}

fn is_broken(world: &World, rule: Sabotage) -> bool {
    world.broken_rules().any(|broken| broken == rule)
}

pub(super) fn dead_nodes(world: &World) -> BTreeSet<NodeId> {
    agents(world).filter(|(_, agent)| !agent.is_up()).map(|(node, _)| node).collect_tree()
}

/// Nodes that are running, but can't renew their leases with any replica that leads or could lead.
pub(super) fn cut_off_nodes(world: &World, deciders: &[ReplicaId]) -> BTreeSet<NodeId> {
    let is_cut_off = |node, agent: &Agent| agent.is_up() && !reaches(world, Endpoint::Node(node), deciders);
    agents(world).filter(|(node, agent)| is_cut_off(*node, agent)).map(|(node, _)| node).collect_tree()
}

/// `job 7`, or `3 jobs`, and whether that is one.
fn jobs(world: &World, victims: &[Victim]) -> (String, bool) {
    match victims {
        [only] => (world.names().job_phrase(only.job), true),
        _ => (counted(victims.len() as u64, "job"), false),
    }
}

/// The node nearest to the top of its rack, whose label can go above the racks.
pub(super) fn highest(world: &World, nodes: impl Iterator<Item = NodeId>) -> Option<NodeId> {
    let fleet = world.fleet();
    nodes.max_by_key(|node| {
        let rack = fleet.racks().get(fleet.node(*node)?.rack.0 as usize)?;
        rack.nodes.iter().position(|other| other == node)
    })
}

/// What has become of the jobs on the nodes that were killed, each at its own time.
pub(super) fn killed(world: &World, kills: &BTreeMap<NodeId, SimTime>) -> Option<Caption> {
    let nodes: &BTreeSet<NodeId> = &kills.keys().copied().collect_tree();
    let (subject, at) = (Subject::of(world, nodes)?, *kills.values().min()?);
    let Subject { name, is, it, .. } = &subject;
    let when = if kills.values().all(|other| *other == at) {
        format!(" at {}", minute(at, world.now()))
    } else {
        String::new()
    };
    let killed = Note::at(subject.thing, Tone::Bad, format!("{} killed{when}", subject.short));
    let (victims, ended) = victims_of_each(world, kills);
    let mut subjects: Vec<Thing> = nodes.iter().copied().map(Thing::Node).collect();
    if victims.is_empty() {
        let replicas = inference::replicas_on(world, kills);
        let body = match replicas {
            0 => format!("The cluster has less capacity until {it} {is} restarted."),
            _ => format!(
                "The scheduler waits {} for the lease to expire, and then a replacement has to load the model.",
                span(world.timing().lease())
            ),
        };
        let title = match ended {
            0 if replicas > 0 => {
                format!("{name} {is} down, so inference lost {}.", counted(replicas, "model replica"))
            }
            0 => format!("{name} {is} down, but no job lost any work."),
            _ => format!("{name} {is} down, and {} ended without being requeued.", counted(ended, "job")),
        };
        let caption = Caption::new(Topic::Change, title, body);
        return Some(
            caption.pointing(Focus::briefly(subjects, vec![killed])).costing(lost_capacity(world, kills)),
        );
    }
    let stuck: Vec<Victim> = victims.iter().filter(|victim| victim.requeued.is_none()).cloned().collect();
    if let Some(largest) = stuck.first() {
        let (jobs, is_one) = jobs(world, &stuck);
        let title = match stuck.iter().map(|victim| u64::from(victim.units)).sum() {
            units if units > 2 => format!(
                "{name} {is} down, and all {} of {jobs} are stuck.",
                counted(units, unit(world.fleet()))
            ),
            _ => format!("{name} {is} down, and {jobs} {} stuck.", if is_one { "is" } else { "are" }),
        };
        let body = if is_broken(world, Sabotage::RequeueWaitsForTheLease) {
            "With leases turned off, the scheduler requeues jobs as soon as a node misses its heartbeats."
                .to_owned()
        } else {
            let lease = span(world.timing().lease());
            format!(
                "A silent node might still be running, so the scheduler waits {lease} for its lease to expire."
            )
        };
        subjects.extend(stuck.iter().flat_map(|victim| &victim.nodes).copied().map(Thing::Node));
        let mut notes = vec![killed];
        let survivor = highest(world, largest.nodes.iter().copied().filter(|node| !nodes.contains(node)));
        // A job that fills a hall has a label of its own.
        let is_labeled = world.fleet().racks().len() > RACKS_PER_POD
            && 2 * largest.nodes.len() > world.fleet().nodes().len();
        notes.extend(survivor.filter(|_| !is_labeled).map(|node| {
            let text = format!("{} is waiting for {}", world.names().job_title(largest.job), subject.short);
            Note::at(Thing::Node(node), Tone::Plain, text)
        }));
        let focus = Focus { subjects, notes, ..Focus::default() };
        return Some(
            Caption::new(Topic::Waiting, title, body).pointing(focus).costing(cost(world, &victims)),
        );
    }
    let (jobs, is_one) = jobs(world, &victims);
    let title = match (has_checkpoints(world), is_one) {
        (true, true) => format!("{name} {is} down, so {jobs} rolls back to its last checkpoint."),
        (true, false) => format!("{name} {is} down, so {jobs} roll back to their last checkpoints."),
        (false, _) => {
            format!("{name} {is} down, so {jobs} {} to start over.", if is_one { "has" } else { "have" })
        }
    };
    Some(aftermath(world, title, &victims, (nodes, killed)))
}

/// The same for nodes that were cut off at `at`.
pub(super) fn cut_off(world: &World, nodes: &BTreeSet<NodeId>, at: SimTime) -> Option<Caption> {
    let subject = Subject::of(world, nodes)?;
    let Subject { name, is, it, its, .. } = &subject;
    let note = Note::at(subject.thing, Tone::Bad, format!("{} cut off", subject.short));
    let (victims, _) = victims(world, nodes, at);
    let runs = |is_replica: bool| {
        let mut parts =
            agents(world).filter(|(node, _)| nodes.contains(node)).flat_map(|(_, agent)| agent.running());
        parts.any(|part| world.is_model_replica(part.job) == is_replica)
    };
    let serving = if runs(true) { format!(" {KEEP_SERVING}") } else { String::new() };
    let subjects: Vec<Thing> = match subject.thing {
        Thing::Rack(_) => vec![subject.thing],
        _ => nodes.iter().copied().map(Thing::Node).collect(),
    };
    if victims.is_empty() {
        let caption = Caption::new(
            Topic::Change,
            format!("{name} {is} cut off from the leader."),
            format!("No job can start there until the network heals.{serving}"),
        );
        return Some(
            caption
                .pointing(Focus::briefly(subjects, vec![note]))
                .costing(lost_capacity(world, &nodes.iter().map(|node| (*node, at)).collect_tree())),
        );
    }
    let stopped = format!(
        "{name} lost {its} {} and stopped {its} jobs.",
        if nodes.len() == 1 { "lease" } else { "leases" }
    );
    let is_running = runs(false);
    if is_running || victims.iter().all(|victim| victim.requeued.is_none()) {
        let body = if is_broken(world, Sabotage::AgentsFenceThemselves) {
            "Self-fencing is turned off, so a node doesn't stop its jobs when its lease expires.".to_owned()
        } else {
            let lease = span(world.timing().lease());
            format!(
                "If {it} can't reach the leader for {lease}, {it} must stop {its} jobs, so that no job runs twice.{serving}"
            )
        };
        let focus = Focus { subjects, notes: vec![note], ..Focus::default() };
        let title =
            if is_running { format!("{name} {is} cut off, but {its} jobs keep running.") } else { stopped };
        let at_risk = |cost| Cost {
            label: "Work at risk",
            about: "The work that these jobs have done since the partition. They lose it, and any other unsaved work, if the lease expires.",
            ..cost
        };
        let cost = cost(world, &victims).map(|cost| if is_running { at_risk(cost) } else { cost });
        return Some(Caption::new(Topic::Waiting, title, body).pointing(focus).costing(cost));
    }
    Some(aftermath(world, stopped, &victims, (nodes, note)))
}

/// The victims are back in the queue, or have restarted.
fn aftermath(
    world: &World,
    title: String,
    victims: &[Victim],
    (nodes, fault): (&BTreeSet<NodeId>, Note),
) -> Caption {
    let (jobs, is_one) = jobs(world, victims);
    let lost = lost_work(world, victims);
    let mut subjects: Vec<Thing> = nodes.iter().copied().map(Thing::Node).collect();
    let caption = if let Some(pending) = victims.iter().find(|victim| victim.is_pending(world)) {
        let body = if is_one {
            format!("{} lost {lost} and is back in the queue.", switchyard_actions::words::capitalised(&jobs))
        } else {
            format!("The {jobs} lost {lost} and went back to the queue.")
        };
        let job = Thing::Job(pending.job);
        let when = pending.requeued.map(|at| minute(at, world.now())).unwrap_or_default();
        let from = nodes.iter().find(|node| pending.nodes.contains(node)).copied().map(Thing::Node);
        subjects.extend(
            victims.iter().filter(|victim| victim.is_pending(world)).map(|victim| Thing::Job(victim.job)),
        );
        let mut notes = vec![
            fault,
            Note::at(
                job,
                Tone::Plain,
                format!("{} requeued at {when}", world.names().job_title(pending.job)),
            ),
        ];
        let is_idle = |node: &&NodeId| !nodes.contains(node) && !is_busy(world, **node);
        let idle: Vec<NodeId> = pending.nodes.iter().filter(is_idle).copied().collect();
        if let Some(node) = highest(world, idle.iter().copied()) {
            notes.push(Note::at(Thing::Node(node), Tone::Plain, why_idle(world, pending, idle.len())));
        }
        subjects.extend(idle.into_iter().map(Thing::Node));
        let arrows = from.map(|from| (from, job, Tone::Bad)).into_iter().collect();
        Caption::new(Topic::Requeued, title, body).pointing(Focus {
            arrows,

            ..Focus::briefly(subjects, notes)
        })
    } else if let Some((victim, at)) = victims.iter().find_map(|victim| Some((victim, victim.restarted?))) {
        let (job, when) = (Thing::Job(victim.job), minute(at, world.now()));
        let waited = at.since(victim.requeued.unwrap_or(at));
        let from = if has_checkpoints(world) { "from the last checkpoint" } else { "from scratch" };
        let (title, body) = if is_one && waited.as_secs_f64() < 5.0 {
            (
                title,
                format!(
                    "{} lost {lost} and restarted right away on other nodes.",
                    world.names().job_title(victim.job)
                ),
            )
        } else if is_one {
            let waited = whole_minutes(waited);
            (
                format!("{} restarted {from} at {when}.", world.names().job_title(victim.job)),
                format!("It lost {lost} and waited {waited} in the queue."),
            )
        } else {
            (
                format!("{} have restarted {from}.", all_of(victims.len(), "job")),
                format!("Together they lost {lost}."),
            )
        };
        let is_running = world.cluster_state().job(victim.job).is_some_and(|record| record.ended_at < at);
        let notes =
            vec![Note::at(job, Tone::Good, format!("{} restarted", world.names().job_title(victim.job)))];
        let focus = if is_running { Focus::briefly(vec![job], notes) } else { Focus::default() };
        Caption::new(Topic::Restarted, title, body).pointing(Focus { secs: Some(4.0), ..focus })
    } else {
        Caption::new(Topic::Requeued, title, format!("That cost {lost}."))
    };
    caption.costing(cost(world, victims))
}

/// Idle nodes next to a full queue look like a bug, so their label says what they are waiting for.
fn why_idle(world: &World, victim: &Victim, idle: usize) -> String {
    let (nodes, job, needed) = (counted(idle as u64, "node"), victim.job, grouped(victim.nodes.len() as u64));
    let reserved_for =
        world.plan().and_then(|plan| plan.head_reservation()).map(|reservation| reservation.job);
    if reserved_for == Some(job) {
        format!("{nodes} reserved for {},\nwhich needs {needed}", world.names().job_phrase(job))
    } else {
        format!("{nodes} idle,\nbut {} needs {needed}", world.names().job_phrase(job))
    }
}

/// A job that is running twice right now.
pub(super) fn runs_twice(world: &World) -> Option<Caption> {
    let mut seen = BTreeMap::new();
    let mut parts = agents(world).flat_map(|(node, agent)| agent.running().map(move |part| (node, part)));
    let (job, old, new) = parts.find_map(|(node, part)| {
        let this = (part.attempt, node);
        let other = *seen.entry(part.job).or_insert(this);
        (other.0 != this.0 && !world.is_model_replica(part.job))
            .then(|| (part.job, this.min(other).1, this.max(other).1))
    })?;
    let name = |node| node_name(world.fleet(), node);
    let body = format!("It never stopped on {}, and it was started again on {}.", name(old), name(new));
    let notes = vec![
        Note::at(Thing::Node(old), Tone::Bad, "Still running"),
        Note::at(Thing::Node(new), Tone::Bad, "Second copy"),
    ];
    let caption =
        Caption::new(Topic::Violation, format!("{} is running twice.", world.names().job_title(job)), body);
    Some(caption.pointing(Focus::briefly(vec![Thing::Job(job)], notes)))
}
