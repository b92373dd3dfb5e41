//! Inspector views for control plane replicas and the queue's signal light.

use switchyard_actions::kubernetes;
use switchyard_actions::mark::Mark;
use switchyard_actions::policy::PolicyView;
use switchyard_actions::queue::Waiters;
use switchyard_actions::quorum::are_connected;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, counted_are, grouped, span};
use switchyard_controls::intent::Intent;
use switchyard_controls::switch::SwitchView;
use switchyard_model::ReplicaId;
use switchyard_queues::Kind;
use switchyard_raft::{Role, Status};
use switchyard_sim::{Endpoint, World, replica_of};

use super::machine::is_cut;
use super::{InspectorView, Tone, act};
use crate::raft;

/// Slurm does not use Raft, and the page must not suggest that it does.
const UNDER_SLURM: &str =
    "These are Raft replicas. Real Slurm uses a backup controller instead of elections.";
const UNDER_KUBERNETES: &str =
    "These are Raft replicas, like the etcd members that store a Kubernetes cluster's state.";

pub(super) fn replica(world: &World, id: ReplicaId) -> Option<InspectorView> {
    let replica = world.replicas().get(id.index())?;
    let mut view = InspectorView::new(world, Thing::Replica(id));
    let host = Endpoint::Replica(id);
    let reachable = world.voters().filter(|other| are_connected(world, host, Endpoint::Replica(other.id())));
    let is_isolated = reachable.count() * 2 <= world.voters().count();
    let cut = is_isolated || is_cut(world, host);
    let durable = replica.disk().durable_index();
    let log = |then: &str| match replica.disk().was_destroyed() {
        true => "Its disk is faulty, so part of its log may be lost.".to_owned(),
        false => format!("Its log is safe on disk, up to entry {}. {then}", grouped(durable)),
    };
    match replica.raft() {
        None if replica.is_spare() => {
            view.chip("spare", Tone::Plain, None);
            view.say("is a spare");
            view.detail = "Nothing runs on this host until you add it to the Raft group.".to_owned();
        }
        None => {
            view.chip("down", Tone::Bad, Some(Mark::Cross));
            view.say("is down");
            view.detail = log("It will catch up from the leader after a restart.");
            view.fact(
                "On disk",
                format!("{durable} of {}", counted(world.highest_applied().max(durable), "entry")),
            );
        }
        Some(core) => {
            running(world, &core.status(), replica.applied(), &mut view);
            if world.is_paused(host) {
                view.say("is paused");
                view.detail = log("It will catch up when it is resumed.");
            } else if is_isolated {
                view.say("is isolated from the majority");
                view.detail = log("It will catch up when the network is repaired.");
            }
        }
    }
    let note = if kubernetes::is_in_force(world) { UNDER_KUBERNETES } else { UNDER_SLURM };
    if view.detail.is_empty() {
        note.clone_into(&mut view.detail);
    } else {
        note.clone_into(&mut view.evidence);
    }
    if is_isolated {
        view.chip("isolated", Tone::Bad, Some(Mark::Cut));
    } else if cut {
        view.chip("partially reachable", Tone::Warn, Some(Mark::Cut));
    }
    view.add_host_actions(world, cut);
    Some(view)
}

fn running(world: &World, status: &Status, applied: u64, view: &mut InspectorView) {
    let letter = |peer| replica_of(peer).letter();
    let (word, mark) = raft::role(status.role);
    let tone = match status.role {
        Role::Leader => Tone::Leader,
        Role::Follower => Tone::Plain,
        _ => Tone::Warn,
    };
    view.chip(word, tone, mark);
    let timeout = span(world.timing().election_timeout_max());
    let (predicate, evidence) = match (status.role, status.leader) {
        (Role::Leader, _) => (
            "is the leader and runs the scheduler".to_owned(),
            "A decision is committed once a majority of the replicas has written it to disk.".to_owned(),
        ),
        (Role::Follower, Some(leader)) => (
            format!("is a follower, and {} is its leader", letter(leader)),
            format!(
                "It copies the leader's log. If heartbeats stop, it starts an election within {timeout}."
            ),
        ),
        (Role::Follower, None) => (
            "is a follower without a leader".to_owned(),
            "It starts an election when its timer expires. Timers are randomized to make split votes rare."
                .to_owned(),
        ),
        (Role::PreCandidate, _) => (
            "is checking whether it could win an election".to_owned(),
            "This pre-vote does not increment the term, so an isolated replica cannot disrupt the others."
                .to_owned(),
        ),
        (Role::Candidate, _) => (
            format!("is a candidate in term {}", status.term),
            format!("It has {} of {} votes so far.", status.granted.len(), world.voters().count()),
        ),
    };
    view.say(predicate);
    view.evidence = evidence;
    if kubernetes::is_in_force(world) {
        let scheduler = match world.policy().discipline.queue_kind() {
            _ if status.role != Role::Leader => "",
            Some(Kind::Kueue) => ", Kueue, kube-scheduler",
            Some(Kind::Volcano | Kind::VolcanoBinpack) => ", Volcano",
            Some(_) => ", KAI Scheduler",
            None => ", kube-scheduler",
        };
        view.fact("Components", format!("API server, etcd{scheduler}"));
        view.about("The API server stores nodes and pods in etcd. In this simulation, the scheduler runs on the etcd leader.");
    }
    view.fact("Term", status.term.to_string());
    view.about("Each election starts a new term, and a term has at most one leader.");
    view.fact(
        "Log",
        format!("{}, {} on disk", counted(status.last_index, "entry"), grouped(status.durable_index)),
    );
    view.fact("Committed", format!("{}, {} applied", counted(status.commit, "entry"), grouped(applied)));
    view.about(
        "The commit index: the last log entry that is known to be stored on a majority of the replicas.",
    );
    if let Some(vote) = status.vote {
        view.fact("Voted for", letter(vote).to_string());
    }
    let timer = raft::timer_words(world, status);
    if !timer.is_empty() {
        view.fact("Election timer", format!("{timer} left"));
    }
    for peer in &status.peers {
        let words = format!("{}, replicated up to entry {}", letter(peer.id), grouped(peer.match_index));
        view.link("Followers", words, Thing::Replica(replica_of(peer.id)));
    }
    if let Some(leader) = status.leader.filter(|leader| *leader != status.id) {
        view.link("Leader", letter(leader).to_string(), Thing::Replica(replica_of(leader)));
    }
}

pub(super) fn signal(world: &World) -> InspectorView {
    let mut view = InspectorView::new(world, Thing::Signal);
    let queue = Waiters::of(world);
    match queue.get(0) {
        None => {
            view.chip("queue empty", Tone::Plain, None);
            view.headline = "No jobs are pending.".to_owned();
            view.detail = "New jobs wait here until the scheduler finds room for them.".to_owned();
        }
        Some(waiter) => {
            let name = world.names().job_phrase(waiter.job);
            view.chip(if world.plan().is_some() { "waiting" } else { "not scheduling" }, Tone::Plain, None);
            view.headline =
                format!("{} pending, and {name} is first.", counted_are(queue.len() as u64, "job"));
            view.detail = super::job::reason(&waiter);
            view.evidence = waiter.evidence();
            view.link("First in queue", name, Thing::Job(waiter.job));
        }
    }
    view.fact("Pending", counted(queue.len() as u64, "job"));
    let (policy, backfill) = (PolicyView::of(world), SwitchView::of(world));
    let is_kubernetes = kubernetes::is_wanted(world);
    view.fact("Policy", policy.state());
    view.about(policy.words());
    let state = match backfill.on {
        _ if is_kubernetes || backfill.asked.is_some() => backfill.state(),
        true => "on".to_owned(),
        false => "off".to_owned(),
    };
    view.fact(backfill.name, state);
    view.about(backfill.words);
    view.acts.push(act(Intent::ShowPolicies(true), "Change policy"));
    view.acts.push(act(backfill.intent, &backfill.act));
    view
}
