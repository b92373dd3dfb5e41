//! The card beside the scene: the one thing to do first, the switches, and what is broken and can be mended.

use switchyard_model::RackId;
use switchyard_sim::{Command, Endpoint, NodeState, World};

use crate::baseline::BaselineView;
use crate::events::sentence;
use crate::intent::Intent;
use crate::kubernetes;
use crate::policy::PolicyView;
use crate::quorum::Quorum;
use crate::scene_state::Thing;
use crate::status::status;
use crate::summary::RunSummary;
use crate::switch::SwitchView;
use crate::words::{counted, node_name, rack_name, side_name, unit};

/// How many dead things get a button of their own.
const DOWN_SHOWN: usize = 4;

/// Something dead.
#[derive(Clone, Debug, PartialEq)]
pub struct Down {
    pub thing: Thing,
    /// Its name, as short as it is on the scene.
    pub name: String,
    pub words: String,
    /// What brings it back.
    pub mend: Intent,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CardView {
    /// The sentence on top.
    pub headline: String,
    /// What becomes of jobs as things stand.
    pub hint: String,
    /// What came out, once all jobs have ended: it takes the place of all else.
    pub summary: Option<RunSummary>,
    /// What came out of the run that this one repeats.
    pub previous: Option<RunSummary>,
    /// What the last act has changed.
    pub baseline: Option<BaselineView>,
    /// Per cent of that which are computed, while it takes long.
    pub progress: Option<u8>,
    /// Whether there is a leader to kill.
    pub can_kill: bool,
    /// Whether anything was done to this cluster yet.
    pub touched: bool,
    /// How jobs are scheduled.
    pub policy: PolicyView,
    /// The backfill switch.
    pub backfill: SwitchView,
    /// What half-started jobs hold and have cost.
    pub stranded: Option<String>,
    /// The cut that stands; nothing while the network is whole.
    pub cut: Option<String>,
    /// What is dead; the first few.
    pub down: Vec<Down>,
    /// How many more are dead.
    pub more_down: usize,
}

impl CardView {
    /// The card of a world.
    pub fn of(world: &World) -> Self {
        let can_kill = world.leader().is_some();
        let mut down = dead(world);
        let more_down = down.len().saturating_sub(DOWN_SHOWN);
        down.truncate(DOWN_SHOWN);
        CardView {
            headline: headline(world),
            hint: hint(world),
            summary: RunSummary::of(world),
            previous: None,
            baseline: None,
            progress: None,
            can_kill,
            touched: !world.interventions().is_empty(),
            policy: PolicyView::of(world),
            backfill: SwitchView::of(world),
            stranded: kubernetes::stranded(world),
            cut: cut(world),
            down,
            more_down,
        }
    }

    /// What it says, as one text.
    pub fn text(&self) -> String {
        match &self.summary {
            Some(RunSummary { headline, mean_wait, unit, utilisation, interventions, .. }) => {
                format!("{headline} Mean wait {mean_wait}, {unit} utilisation {utilisation}. {interventions}")
            }
            None => format!("{} {}", self.headline, self.hint),
        }
    }

    /// The comparison, if it takes the place of headline and hint: not during a cut or without a leader.
    pub fn main_baseline(&self) -> Option<&BaselineView> {
        self.baseline.as_ref().filter(|view| view.is_main_news && self.can_kill && self.cut.is_none())
    }

    /// Whether the page asks for the first act: only while there was none.
    pub const fn asks(&self) -> bool {
        self.can_kill && !self.touched && self.summary.is_none()
    }
}

/// The first sentence; later, what was done last.
fn headline(world: &World) -> String {
    if let Some(done) = world.interventions().last() {
        return sentence(world, &switchyard_sim::Event::Intervened(done.command.clone()));
    }
    format!(
        "The boxes in the racks are {}s, lit by the jobs that run on them. In front, jobs wait in line.",
        unit(world.fleet())
    )
}

fn hint(world: &World) -> String {
    let has_successor =
        world.leader().is_some_and(|(leader, _)| Quorum::without(world, leader.id()) == Quorum::Electing);
    if world.environment().initial.is_some() && world.interventions().is_empty() {
        "This is the snapshot's cluster. Play shows one way it may go on; the Now tab has the range."
            .to_owned()
    } else if has_successor && world.interventions().is_empty() && kubernetes::is_in_force(world) {
        format!(
            "{} API servers share one replicated store. The crowned one runs the scheduler; on each node a kubelet runs the pods.",
            world.voters().count()
        )
    } else if has_successor && world.interventions().is_empty() {
        format!(
            "{} control computers decide which job runs where. The crowned one leads. Switch it off: running jobs continue, the others elect a new leader.",
            world.voters().count()
        )
    } else {
        status(world)
    }
}

fn cut(world: &World) -> Option<String> {
    let cuts = world.network().partitions();
    let Some(last) = cuts.last() else {
        let links = world.network().cut_links().len() as u64;
        return match world.network().muted().last() {
            Some(muted) => Some(format!("One way: nobody hears {}.", side_name(world.fleet(), muted))),
            None => (links > 0).then(|| format!("Cut: {}.", counted(links, "directed link"))),
        };
    };
    let everyone = world.replicas().len() + world.agents().len() + 1;
    let side = side_name(world.fleet(), last);
    Some(match (cuts.len(), last.len() * 2 > everyone) {
        (1, false) => format!("Cut off: {side}."),
        (1, true) => format!("On one side: {side}."),
        (several, _) => format!("{several} cuts; the last one: {side}."),
    })
}

/// Power feeds and leaf switches, then replicas without a process, then nodes without power or known to be down. What a
/// dark feed took down comes back with the feed.
fn dead(world: &World) -> Vec<Down> {
    let hosts = world.network().hosts();
    let is_fed = |host| hosts.feed(host).is_none_or(|feed| !world.dark_feeds().contains(&feed));
    let down = |thing, name, words| Down { thing, name, words, mend: Intent::Restart(thing) };
    let feeds = world.dark_feeds().iter().map(|&feed| {
        let racks: Vec<_> =
            world.fleet().racks().iter().filter(|rack| hosts.feed_of(rack.id) == feed).collect();
        let names: Vec<_> = racks.iter().map(|rack| rack_name(rack.id)).collect();
        Down {
            thing: Thing::Rack(racks.first().map_or(RackId(0), |rack| rack.id)),
            name: format!("feed {}", feed + 1),
            words: format!("Power feed {} is out ({}).", feed + 1, names.join(", ")),
            mend: Intent::Do(Command::RestoreFeed(feed)),
        }
    });
    let leaves = world.network().dead_leaves().iter();
    let leaves = leaves.map(|&rack| {
        let name = rack_name(rack);
        down(Thing::Leaf(rack), format!("leaf {name}"), format!("Leaf switch of {name} is broken."))
    });
    let replicas = world.replicas().iter().filter(|replica| !replica.is_up());
    let replicas = replicas.filter(|replica| is_fed(Endpoint::Replica(replica.id())));
    let replicas = replicas.map(|replica| {
        let letter = replica.id().letter();
        down(Thing::Replica(replica.id()), letter.to_string(), format!("Replica {letter} is down."))
    });
    let nodes = world.fleet().nodes().iter().zip(world.agents()).filter(|(_, agent)| !agent.is_up());
    let nodes = nodes.filter(|(node, _)| is_fed(Endpoint::Node(node.id)));
    let nodes = nodes.map(|(node, _)| {
        let known = world.node_state(node.id) == Some(NodeState::Down);
        let name = node_name(world.fleet(), node.id);
        let words = if known { format!("{name} is down.") } else { format!("{name} has no power.") };
        down(Thing::Node(node.id), name, words)
    });
    feeds.chain(leaves).chain(replicas).chain(nodes).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::testing::{pass, world};
    use switchyard_model::{NodeId, ReplicaId};

    #[test]
    fn the_card_asks_for_one_act_and_then_says_what_became_of_it() {
        let mut world = world(8, vec![], 30);
        let card = CardView::of(&world);
        assert!(card.can_kill && card.down.is_empty() && card.cut.is_none());
        let leader = world.leader().unwrap().0.id();
        world.apply(Command::CrashReplica(leader)).unwrap();
        let card = CardView::of(&world);
        assert_eq!(card.headline, format!("You killed replica {}.", leader.letter()));
        assert!(!card.can_kill && card.hint.contains("until a leader is elected"));
        assert_eq!(card.down.first().unwrap().thing, Thing::Replica(leader));
        for other in (0..2).map(|n| ReplicaId((leader.0 + 1 + n) % 5)) {
            world.apply(Command::CrashReplica(other)).unwrap();
        }
        assert!(CardView::of(&world).hint.contains("2 of 5 replicas work"));
        for other in (0..2).map(|n| ReplicaId((leader.0 + 1 + n) % 5)) {
            world.apply(Command::RestartReplica(other)).unwrap();
        }
        pass(&mut world, 30);
        assert!(CardView::of(&world).hint.ends_with("leads and starts jobs."));
    }

    #[test]
    fn the_card_invites_to_kill_only_between_the_first_election_and_the_last_job() {
        let mut world = world(1, vec![crate::testing::job(1, "a", 1, 60, 1)], 0);
        assert!(!CardView::of(&world).asks());
        pass(&mut world, 30);
        assert!(CardView::of(&world).asks());
        pass(&mut world, 60);
        assert!(!CardView::of(&world).asks());
    }

    #[test]
    fn what_is_broken_can_be_mended_from_here() {
        let mut world = world(8, vec![], 30);
        for node in (0..6).map(NodeId) {
            world.apply(Command::CrashNode(node)).unwrap();
        }
        let side = crate::resolve::usual_side(&world);
        world.apply(Command::Partition(side)).unwrap();
        let card = CardView::of(&world);
        assert_eq!((card.down.len(), card.more_down), (4, 2));
        assert_eq!(card.down[0].words, "n1 has no power.");
        assert!(card.cut.as_ref().unwrap().ends_with("and rack R1."), "{:?}", card.cut);
    }

    #[test]
    fn a_dark_feed_is_mended_as_one_and_a_leaf_by_itself() {
        let mut world = world(8, vec![], 30);
        world.apply(Command::FailFeed(0)).unwrap();
        world.apply(Command::FailLeaf(RackId(3))).unwrap();
        let card = CardView::of(&world);
        let words: Vec<&str> = card.down.iter().map(|down| down.words.as_str()).collect();
        assert_eq!(words, ["Power feed 1 is out (R1, R2).", "Leaf switch of R4 is broken."]);
        assert_eq!(card.down[1].mend, Intent::Restart(Thing::Leaf(RackId(3))));
    }
}
