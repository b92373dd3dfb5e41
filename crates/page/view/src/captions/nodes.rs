//! Captions about nodes that are down or cut off.

use std::collections::BTreeSet;

use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, counted_are, minute, node_name, rack_name, span, unit};
use switchyard_model::{JobId, NodeId};
use switchyard_sim::{Command, Sabotage, World};

use super::caption::{Caption, Focus, Note, Tone, Topic};
use super::losses::{lost_work, unavailable, units_on};
use crate::situation::{Situation, Stage, Trouble};
use crate::status::KEEP_SERVING;

/// All the nodes with one kind of trouble, as the subject of a sentence.
pub(super) struct Subject<'a> {
    pub ids: &'a BTreeSet<NodeId>,
    trouble: Trouble,
    name: String,
    /// The short name, for a label in the scene.
    short: String,
    thing: Thing,
    /// The verb that agrees with the name in number, as do the pronouns `it` and `its`.
    is: &'static str,
    it: &'static str,
    its: &'static str,
}

impl<'a> Subject<'a> {
    pub(super) fn of(world: &World, now: &'a Situation, trouble: Trouble) -> Option<Self> {
        let nodes = now.nodes.with(trouble);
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
            None if nodes.len() == fleet.nodes().len() => (
                if nodes.len() == 2 { "Both nodes".to_owned() } else { format!("All {count}") },
                count,
                Thing::Node(first),
                false,
            ),
            None => (count.clone(), count, Thing::Node(first), false),
        };
        let (is, it, its) = if is_one { ("is", "it", "its") } else { ("are", "they", "their") };
        Some(Subject { ids: nodes, trouble, name, short, thing, is, it, its })
    }

    /// The nodes' state as a clause, such as `Node n3 is down`.
    pub(super) fn state(&self) -> String {
        format!(
            "{} {} {}",
            self.name,
            self.is,
            if self.trouble == Trouble::Down { "down" } else { "cut off" }
        )
    }

    /// The title once all of the nodes have fenced themselves.
    pub(super) fn fenced(&self, now: &Situation) -> Option<String> {
        let Subject { name, its, .. } = self;
        (self.trouble == Trouble::CutOff && now.nodes.fenced == self.ids.len() as u64)
            .then(|| format!("{name} stayed cut off and stopped {its} jobs."))
    }

    pub(super) fn things(&self) -> Vec<Thing> {
        match self.thing {
            Thing::Rack(_) => vec![self.thing],
            _ => self.ids.iter().copied().map(Thing::Node).collect(),
        }
    }

    /// Labels the nodes that are cut off. Of those that are down, it labels the `preferred` one, or else the latest.
    pub(super) fn note(&self, world: &World, preferred: Option<NodeId>) -> Option<Note> {
        if self.trouble == Trouble::CutOff {
            return Some(Note::at(self.thing, Tone::Bad, format!("{} cut off", self.short)));
        }
        let kills = world.interventions().iter().filter_map(|one| match one.command {
            Command::CrashNode(node) if self.ids.contains(&node) => Some((one.at, node, "killed")),
            _ => None,
        });
        let failures = world.failed_nodes().map(|(node, failure)| (failure.since, node, "failed"));
        let (at, node, verb) =
            kills.clone().chain(failures).max_by_key(|&(at, node, _)| (Some(node) == preferred, at))?;
        let name = match self.thing {
            Thing::Rack(_) if kills.filter(|kill| kill.0 == at).count() > 1 => self.short.clone(),
            _ => node_name(world.fleet(), node),
        };
        let text = format!("{name} {verb} at {}", minute(at, world.now()));
        Some(Note::at(Thing::Node(node), Tone::Bad, text))
    }
}

pub(super) fn is_broken(world: &World, rule: Sabotage) -> bool {
    world.broken_rules().any(|broken| broken == rule)
}

/// The node nearest to the top of its rack, whose label can go above the racks.
pub(super) fn highest(world: &World, nodes: impl Iterator<Item = NodeId>) -> Option<NodeId> {
    let fleet = world.fleet();
    nodes.max_by_key(|node| {
        let rack = fleet.racks().get(fleet.node(*node)?.rack.0 as usize)?;
        rack.nodes.iter().position(|other| other == node)
    })
}

pub(super) fn down(world: &World, now: &Situation) -> Option<Caption> {
    let nodes = Subject::of(world, now, Trouble::Down)?;
    let (state, Subject { it, is, .. }) = (nodes.state(), &nodes);
    let (title, body) = match now.services.iter().map(|service| service.stopped).sum() {
        0 => (
            format!(
                "{state}, so {} out of service.",
                counted_are(units_on(world, nodes.ids), unit(world.fleet()))
            ),
            format!("The cluster has less capacity until {it} {is} repaired."),
        ),
        stopped => (
            format!("{state}, and {} stopped.", counted(stopped, "model replica")),
            format!(
                "The scheduler gives a silent node {} to respond before it starts a replacement.",
                span(world.timing().lease())
            ),
        ),
    };
    let focus = Focus::briefly(nodes.things(), Vec::from_iter(nodes.note(world, None)));
    let cost = lost_work(world, &now.damage).unwrap_or_else(|| unavailable(world, &now.nodes));
    Some(Caption::new(Topic::Change, title, body).pointing(focus).costing(Some(cost)))
}

/// In a run that `is_hurried`, it says only what stays true after the leases have ended.
pub(super) fn cut_off(world: &World, now: &Situation, is_hurried: bool) -> Option<Caption> {
    let nodes = Subject::of(world, now, Trouble::CutOff)?;
    let (state, Subject { it, its, .. }) = (nodes.state(), &nodes);
    let stuck = now.damage.victims.iter().filter(|victim| victim.stage == Stage::Stuck);
    let has_stuck = stuck.flat_map(|victim| &victim.nodes).any(|node| nodes.ids.contains(node));
    let title = match now.nodes.expiring > 0 && now.nodes.fenced == 0 && !has_stuck && !is_hurried {
        true => format!("{state}, but {its} jobs keep running."),
        false => format!("{state} from the leader."),
    };
    let (lease, is_waiting) =
        (span(world.timing().lease()), (now.nodes.expiring > 0 || has_stuck) && !is_hurried);
    let mut body = if !is_waiting {
        "No job can start there until the leader is back in contact.".to_owned()
    } else if is_broken(world, Sabotage::AgentsFenceThemselves) {
        "Self-fencing is turned off, so a node doesn't stop its jobs when its lease expires.".to_owned()
    } else {
        format!(
            "If {it} can't reach the leader for {lease}, {it} must stop {its} jobs, so that no job runs twice."
        )
    };
    if now.nodes.has_model_replicas {
        body = format!("{body} {KEEP_SERVING}");
    }
    let focus = Focus {
        subjects: nodes.things(),
        notes: Vec::from_iter(nodes.note(world, None)),
        ..Focus::default()
    };
    let caption = Caption::new(if is_waiting { Topic::Waiting } else { Topic::Change }, title, body);
    Some(caption.pointing(focus).costing(Some(unavailable(world, &now.nodes))))
}

pub(super) fn runs_twice(world: &World, job: JobId, old: NodeId, new: NodeId) -> Caption {
    let name = |node| node_name(world.fleet(), node);
    let body = format!("It never stopped on {}, and it was started again on {}.", name(old), name(new));
    let notes = vec![
        Note::at(Thing::Node(old), Tone::Bad, "Still running"),
        Note::at(Thing::Node(new), Tone::Bad, "Second copy"),
    ];
    let caption =
        Caption::new(Topic::Violation, format!("{} is running twice.", world.names().job_title(job)), body);
    caption.pointing(Focus::briefly(vec![Thing::Job(job)], notes))
}
