//! What a Raft figure says: who leads, and whether the reader's job is safe.

use switchyard_actions::quorum::Quorum;
use switchyard_actions::words::listed;
use switchyard_format::capital;
use switchyard_model::{JobSpec, ReplicaId};
use switchyard_raft::Role;
use switchyard_sim::{Event, Replica};

use super::Scene;
use crate::frame::Sentence;
use crate::logs::{copies, entry};

pub(super) fn sentence(scene: &Scene<'_>, sides: &[Vec<ReplicaId>]) -> Sentence {
    let world = scene.world;
    let yours = scene.names.yours.and_then(|job| world.job(job)).filter(|job| job.spec.submit <= world.now());
    match yours {
        Some(job) => about_job(scene, &job.spec, sides),
        None => leadership(scene, sides),
    }
}

/// The replicas that consider themselves leader.
fn leaders(scene: &Scene<'_>) -> Vec<String> {
    let leads = |replica: &&Replica| replica.raft().is_some_and(|raft| raft.status().role == Role::Leader);
    scene.world.replicas().iter().filter(leads).map(|replica| replica.id().letter().to_string()).collect()
}

fn leadership(scene: &Scene<'_>, sides: &[Vec<ReplicaId>]) -> Sentence {
    let (world, leaders) = (scene.world, leaders(scene));
    let (voters, quorum) = (world.voters().count(), Quorum::of(world));
    let Some((leader, term)) = world.leader() else {
        let detail = quorum.obstacle().map(|obstacle| format!("{}.", capital(&obstacle)));
        let detail =
            detail.unwrap_or_else(|| "A follower starts an election when its timer runs out.".to_owned());
        return Sentence::new("There is no leader.".to_owned(), detail);
    };
    let letter = leader.id().letter();
    if leaders.len() > 1 {
        let headline = format!("{} each think they are the leader.", listed(&leaders));
        return Sentence::new(headline, format!("Only {letter} was elected in the latest term."));
    }
    let is_up = |id: &&ReplicaId| world.replicas().get(id.index()).is_some_and(Replica::is_up);
    let side = sides.iter().find(|side| side.contains(&leader.id()));
    let reached = side.map_or(1, |side| side.iter().filter(is_up).count());
    let but = if quorum == Quorum::Led(leader.id()) { "and" } else { "but" };
    Sentence::new(
        format!("{letter} is the leader in term {term}."),
        format!("Its side has {reached} of {voters} replicas, {but} a quorum is {}.", voters / 2 + 1),
    )
}

fn about_job(scene: &Scene<'_>, job: &JobSpec, sides: &[Vec<ReplicaId>]) -> Sentence {
    let (world, name) = (scene.world, scene.names.job_title(job.id));
    let voters = world.voters().count();
    let copies = copies(world, job.id);
    let stored = format!("stored on {} of {voters} replicas", copies.len());
    let since_submitted = || world.events().iter().rev().take_while(|record| record.at >= job.submit);
    let accepted = since_submitted().find(|record| record.event == Event::JobAccepted(job.id));
    let oldest = copies.iter().map(|(_, term)| *term).min();
    let first = scene.outlook.own.steps.first().filter(|(at, _)| *at <= world.now().as_secs_f64());
    let was_erased = first.is_some_and(|(_, term)| oldest != Some(*term as u64));

    if scene.job(job.id).is_some() {
        // Once the reader does something else, that is more interesting than the job.
        let is_news = |record: &switchyard_sim::Record| matches!(record.event, Event::Intervened(_));
        if since_submitted()
            .take_while(|record| accepted.is_some_and(|accepted| record.at > accepted.at))
            .any(is_news)
        {
            return leadership(scene, sides);
        }
        let detail = if was_erased {
            "Its first copy was erased, but your client sent it again.".to_owned()
        } else {
            format!("It is {stored}.")
        };
        return Sentence::new(format!("{name} is committed."), detail);
    }
    if copies.is_empty() {
        return match world.leader() {
            _ if was_erased => Sentence::new(
                format!("{name} has been erased."),
                "Your client never got a reply, so it tries again.".to_owned(),
            ),
            Some(_) => Sentence::new(
                format!("{name} isn’t stored anywhere yet."),
                "Your client is trying to reach the leader.".to_owned(),
            ),
            None => Sentence::new(
                format!("{name} isn’t stored anywhere yet."),
                "There is no leader to accept it.".to_owned(),
            ),
        };
    }
    // An entry is doomed once another has been committed at its index.
    let is_replaced = |(index, term): &(u64, u64)| {
        let commits_other = |replica: &Replica| {
            replica.raft().is_some_and(|raft| raft.status().commit >= *index)
                && entry(replica, *index).is_some_and(|entry| entry.term != *term)
        };
        world.voters().any(commits_other)
    };
    let leaders = leaders(scene);
    let detail = match Quorum::of(world) {
        _ if leaders.len() > 1 => format!("{} each think they are the leader.", listed(&leaders)),
        _ if copies.iter().all(is_replaced) && sides.len() > 1 => {
            "Healing the network will erase it.".to_owned()
        }
        _ if copies.iter().all(is_replaced) => "The new leader’s log is about to replace it.".to_owned(),
        Quorum::Led(_) if sides.len() == 1 => "The leader is sending it to the followers.".to_owned(),
        Quorum::Led(leader) => format!("{} leads the side with a quorum.", leader.letter()),
        Quorum::Electing => "No leader can reach a quorum yet.".to_owned(),
        other => format!("{}.", capital(&other.obstacle().unwrap_or_default())),
    };
    let needed = voters / 2 + 1;
    let verdict = if copies.len() < needed {
        format!("and it needs {needed}")
    } else {
        "but not yet committed".to_owned()
    };
    Sentence::new(format!("{name} is {stored}, {verdict}."), detail)
}
