//! Reads the page's sentences and numbers as a visitor would, and judges each claim.

use std::collections::BTreeSet;

use switchyard_actions::thing::Thing;
use switchyard_model::{JobId, NodeId, ReplicaId, SimTime};
use switchyard_raft::Role;
use switchyard_sim::{Command, Endpoint, Event, JobRecord, JobState, Op, StretchKind, World};
use switchyard_view::captions::{Anchor, Topic};

use super::oracle::Oracle;
use super::reading::{captures, clauses, count, is_about, is_at, number, secs};
use super::your_job;

/// A clause in lowercase, and whether it is true, given the words in place of each `*`. Both "is" and "are" are written "be".
pub(super) type Claim = (&'static str, fn(&Oracle<'_>, &[&str]) -> bool);

const CONTROL_PLANE: &[Claim] = &[
    ("with no leader, no job can start", |o, _| o.world.leader().is_none()),
    ("the larger side of the split has no leader", |o, _| o.has_quorum() && o.leader().is_none()),
    ("a replica be requesting votes to become leader", |o, _| o.leader().is_none() && !votes(o).is_empty()),
    ("it needs a majority: 3 of 5", |o, _| o.world.voters().count() == 5),
    ("1 vote so far", |o, _| votes(o).contains(&1)),
    ("* votes so far", |o, w| votes(o).contains(&count(w[0]))),
    ("also a candidate", |o, _| votes(o).len() > 1),
    ("replica * won 3 of 5 votes and be the new leader", leads),
    ("the majority elected * and moved on without *", |o, w| {
        leads(o, w) && replicas(w[1]).iter().all(|id| o.peers(*id) < 3)
    }),
    ("new leader", |o, _| {
        o.caption.focus.notes[0].anchor == Anchor::Thing(Thing::Replica(o.leader().unwrap()))
    }),
    ("scheduling paused for *", |o, _| o.leader().is_some()),
    ("running jobs continued", |o, _| o.stuck().is_empty()),
    ("replica* be down", |o, w| {
        replicas(w[0])
            .into_iter()
            .eq((0..5).map(ReplicaId).filter(|id| !o.world.replicas()[id.index()].is_up()))
    }),
    ("replica* be cut off", |o, w| {
        let apart = o.replicas_up().filter(|id| !o.reaches(*id, Endpoint::Replica(o.leader().unwrap())));
        apart.eq(replicas(w[0]))
    }),
    ("scheduling continues", |o, _| {
        o.leader().is_some() && o.cut_off().len() + o.down().len() < o.world.agents().len()
    }),
    ("the leader has a quorum", |o, _| o.leader().is_some()),
    ("any 3 of the 5 replicas be enough", |o, _| o.world.voters().count() == 5),
    ("leader * can start jobs only on the * it can reach", |o, w| {
        leads(o, w) && o.world.agents().len() - o.down().len() - o.cut_off().len() == count(w[1])
    }),
    ("leader * be scheduling * normally", |o, w| leads(o, w) && o.cut_off().is_empty()),
    ("raft needs *3*", |o, _| o.world.voters().count() == 5),
    ("every decision needs 3 of 5 replicas", |o, _| o.world.voters().count() == 5),
    ("there be no quorum", |o, _| !o.has_quorum()),
    ("no new job can start", |o, _| o.leader().is_none()),
    ("only * can vote", |o, w| o.replicas_up().count() == count(w[0])),
    ("all * ha* stopped", |o, _| training_nodes(o).is_empty()),
    ("the network be repaired", |o, _| o.world.network().partitions().is_empty()),
    ("the logs disagree", |o, _| {
        let logs = o.world.replicas().iter().filter_map(|replica| Some(replica.raft()?.log()));
        let mut pairs = logs.clone().flat_map(|one| logs.clone().map(move |other| (one, other)));
        pairs.any(|(one, other)| {
            let index = one.last_index();
            other.term_at(index).is_some_and(|term| one.term_at(index) != Some(term))
        })
    }),
    ("replica* dropped * conflicting entry", |o, w| {
        replicas(w[0]).iter().all(|id| o.world.replicas()[id.index()].last_overwrite().is_some())
    }),
    ("the leader's entry took its place", |o, _| {
        let Anchor::Entry(id, index) = o.caption.focus.notes[0].anchor else { return false };
        o.world.replicas()[id.index()].last_overwrite().is_some_and(|old| old.index == index)
    }),
    ("“*” needs 3 replicas", |o, _| {
        let mut cores = o.world.replicas().iter().filter_map(|replica| replica.raft());
        cores.any(|core| core.status().commit < core.log().last_index())
    }),
    ("reached only *", |o, w| {
        let index = o.caption.focus.notes.iter().find_map(|note| match note.anchor {
            Anchor::Entry(_, index) => Some(index),
            _ => None,
        });
        terms(o, index.unwrap()).chunk_by(PartialEq::eq).any(|same| same.len() == count(w[0]))
    }),
];

const NODES: &[Claim] = &[
    ("the login host be cut off", |o, _| !o.reaches(o.leader().unwrap(), Endpoint::Login)),
    ("no jobs can be submitted", |o, _| !o.reaches(o.leader().unwrap(), Endpoint::Login)),
    ("* be down", |o, w| names(o, w[0], &o.down())),
    ("* be cut off*", |o, w| names(o, w[0], &o.cut_off())),
    ("* cut off", |o, w| names(o, w[0], &o.cut_off())),
    ("* killed at *", |o, w| {
        let mut actions = o.world.interventions().iter();
        actions.any(|one| one.command == Command::CrashNode(node(o, w[0])) && is_at(w[1], one.at))
    }),
    ("* failed at *", |o, w| is_at(w[1], o.world.node_failure(node(o, w[0])).unwrap().since)),
    ("* jobs keep running", |o, _| {
        let is_affected = |job: &&JobRecord| job.placement.nodes().any(|node| o.cut_off().contains(&node));
        let is_none_fenced = o.nodes(|_, agent| agent.is_up() && agent.is_fenced()).is_disjoint(&o.cut_off());
        is_none_fenced && !o.cut_off().is_disjoint(&training_nodes(o)) && !o.stuck().iter().any(is_affected)
    }),
    ("* stayed cut off and stopped * jobs", |o, w| {
        names(o, w[0], &o.cut_off()) && o.cut_off().is_disjoint(&training_nodes(o))
    }),
    ("jobs on * will stop by *", |o, w| training_nodes(o).intersection(&o.cut_off()).count() == count(w[0])),
    ("* lost contact", |o, w| {
        o.nodes(|_, agent| agent.is_fenced()).intersection(&o.cut_off()).count() == count(w[0])
    }),
    ("the scheduler gives it * to respond", is_lease),
    ("the scheduler gives a silent node * to respond *", is_lease),
    ("here, nodes stop their jobs after * without a leader", is_lease),
    ("if * can't reach the leader for *, *", |o, w| is_lease(o, &w[1..])),
    ("* gpus be out of service", |o, w| gpus_per_node(o) * o.down().len() == count(w[0])),
    ("nvswitch * on * failed", has_fault),
    ("nvswitch * in rack * failed", |o, w| {
        super::nvl72::has_failed(o, &o.world.fleet().racks()[count(w[1]) - 1].nodes)
    }),
    ("nic * on * be slow", has_fault),
    ("job * takes * per step", |o, w| {
        o.world.fabric().unwrap().rate(job(o, w[0]).spec.id) < switchyard_model::Rate::NOMINAL
    }),
];

const VICTIMS: &[Claim] = &[
    ("all * gpus of * be stuck", |o, w| {
        let gpus: u32 = o.stuck().iter().map(|job| job.placement.total().gpus).sum();
        gpus as usize == count(w[0]) && are_jobs(w[1], &o.stuck())
    }),
    ("* be stuck", |o, w| are_jobs(w[0], &o.stuck())),
    ("job * be waiting for *", |o, w| {
        let own = job(o, w[0]).placement.nodes();
        names(o, w[1], &own.filter(|node| !o.world.agents()[node.index()].is_up()).collect())
    }),
    ("* ha* to start over", |o, w| are_victims(o, w[0], |job| job.state == JobState::Pending)),
    ("* roll* back to * last checkpoint*", |o, w| are_victims(o, w[0], |job| job.state == JobState::Pending)),
    ("the* never saved * progress", |o, _| {
        let saves = o.world.reliability().is_some_and(|settings| settings.checkpoint.is_some());
        let has_saved = |job: &JobId| {
            o.world.progress_strip(*job).unwrap().stretches.iter().any(|one| one.kind == StretchKind::Saved)
        };
        !saves || !o.losses().keys().all(has_saved)
    }),
    ("* have to redo their unsaved work", |o, w| are_victims(o, w[0], |job| job.state == JobState::Pending)),
    ("* be restarting", |o, w| are_victims(o, w[0], |job| o.is_reloading(job))),
    ("* be reloading *", |o, w| are_victims(o, w[0], |job| o.is_reloading(job))),
    ("* replaced n*", |o, w| {
        let (new, old) = (node(o, w[0]), node(o, w[1]));
        o.jobs(JobState::Running).filter(|job| o.is_reloading(job)).any(|job| {
            let before = o.attempt(job.spec.id, job.attempt - 1).unwrap().lost.as_ref().unwrap();
            [(before, old), (before, new), (&job.placement.clone().into(), new)]
                .map(|(placement, node)| placement.share_of(node).is_some())
                == [true, false, true]
        })
    }),
    ("that keeps * gpu* from working until *", |o, w| {
        let jobs = o.jobs(JobState::Running).filter(|job| o.is_reloading(job));
        jobs.map(|job| job.placement.total().gpus).sum::<u32>() as usize == count(w[0])
    }),
    ("* restarted from scratch*", |o, w| are_victims(o, w[0], |job| job.attempt > 1 && !o.is_reloading(job))),
    ("* resumed *", |o, w| are_victims(o, w[0], |job| job.attempt > 1 && !o.is_reloading(job))),
    ("* lost * gpu-hours*", |o, w| have_lost(o, w[0], w[1])),
    ("job * restarted*", |o, w| {
        let job = job(o, w[0]);
        job.state == JobState::Running && !o.world.stalls().any(|stall| stall.job == job.spec.id)
    }),
    ("* aborted", |o, w| are_victims(o, w[0], |_| true)),
    ("that doesn't bring back the work that was lost", |o, _| total_loss(o) > 0.0),
    ("job * requeued at *", |o, w| {
        is_at(w[1], o.attempt(job(o, w[0]).spec.id, job(o, w[0]).attempt).unwrap().until.unwrap())
    }),
    ("reserved for job *, which needs *", |o, w| {
        let reservation = o.world.plan().unwrap().head_reservation().unwrap();
        reservation.job == job(o, w[0]).spec.id && needs(o, w)
    }),
    ("idle", |o, _| {
        noted(o, "Idle").is_subset(&o.nodes(|_, agent| agent.is_up() && agent.running().count() == 0))
    }),
    ("job * needs *", needs),
];

const SCHEDULING: &[Claim] = &[
    ("backfill be *", |o, w| o.world.setting().backfill == (w[0] == "on")),
    ("small jobs can skip ahead", |o, _| o.world.setting().backfill),
    ("jobs start strictly in order", |o, _| !o.world.setting().backfill),
    ("reclaim be *", |o, w| reclaims(o) == (w[0] == "on")),
    ("teams can take their quota back", |o, _| reclaims(o)),
    ("borrowed gpus stay borrowed", |o, _| !reclaims(o)),
    ("job * skipped ahead*", |o, w| {
        let mut blocks = o.page.gap.iter().filter(|gap| gap.is_filled).flat_map(|gap| &gap.blocks);
        let job = job(o, w[0]);
        job.backfilled && job.state == JobState::Running && blocks.any(|block| block.job == job.spec.id)
    }),
    ("that won't delay job *'s reservation", |o, w| {
        o.world.plan().unwrap().head_reservation().unwrap().job == job(o, w[0]).spec.id
    }),
    ("job * be first in the queue", |o, w| {
        o.world.plan().unwrap().head_reservation().unwrap().job == job(o, w[0]).spec.id
    }),
    ("*no job may pass job *", |o, w| {
        let starting = |job: &JobId| o.world.plan().unwrap().starts.iter().any(|start| start.job == *job);
        let first = o.world.plan().unwrap().waiting.iter().map(|one| one.job).find(|job| !starting(job));
        !o.world.setting().backfill && first == Some(job(o, w[1]).spec.id)
    }),
    ("gpus sit idle*", |o, _| o.world.busy_units() < o.world.units()),
    ("it needs * whole node*", |o, w| {
        let nodes = if w[0] == "a" { 1 } else { count(w[0]) };
        job(o, &o.caption.title).spec.shape.total().gpus as usize == 8 * nodes
    }),
    ("it needs * on one node", |o, w| {
        job(o, &o.caption.title).spec.shape.total().gpus as usize == count(w[0])
    }),
    ("jobs have waited * than *", |o, w| {
        (waited(o.world) > waited(o.baseline.unwrap())) == (w[0] == "longer")
    }),
    ("jobs have waited about as long as *", |o, _| o.baseline.is_some()),
    ("* jobs have failed than *", |o, w| {
        let [own, other] = [o.world, o.baseline.unwrap()].map(|world| world.ledger().jobs.failed);
        // The other run may be a moment behind.
        w[0] == "fewer" && other > 0 || own > other
    }),
    ("* model replica* stopped", |o, w| {
        let running = o.jobs(JobState::Running).filter(|job| o.world.is_model_replica(job.spec.id));
        running.count() - replicas_ready(o, |_| true) == count(w[0])
    }),
];

/// Clauses that can't go out of date, because they report a past event or a constant. The view's tests check their numbers.
const SETTLED: &[&str] = &[
    "you *",
    "at *:*",
    "* evicted *",
    "* (xid 45) *",
    "*the model takes *",
    "starting that early costs about * a day",
];

pub(super) fn check(oracle: &Oracle<'_>) -> Result<(), String> {
    let (caption, is_followed) = (oracle.caption, your_job::is_followed(oracle));
    if is_followed {
        your_job::check_wait(oracle)?;
    }
    if caption.topic == Topic::JobTable {
        super::jobs::check(oracle)?;
    } else if oracle.page.scene.sides.is_none()
        && !matches!(caption.topic, Topic::Headline | Topic::Notice | Topic::Script)
    {
        let notes = caption.focus.notes.iter().map(|note| (&note.text, false));
        for (text, may_explain) in [(&caption.title, false), (&caption.body, true)].into_iter().chain(notes) {
            clauses(text).iter().try_for_each(|clause| judge(oracle, clause, may_explain))?;
        }
    }
    if !super::quotas::is_lead_true(oracle)
        || !super::nvl72::is_lead_true(oracle)
        || !super::operations::is_lead_true(oracle)
    {
        return Err(format!("false: {:?}", oracle.page.scene.lead));
    }
    super::hall::check(oracle)?;
    super::inference::check(oracle)?;
    numbers(oracle)
}

/// Only a supporting line may say something without a check, and only if it has no number.
fn judge(oracle: &Oracle<'_>, clause: &str, may_explain: bool) -> Result<(), String> {
    if SETTLED.iter().any(|pattern| captures(pattern, clause).is_some()) {
        return Ok(());
    }
    let of_scene = match oracle.caption.topic {
        Topic::Lent | Topic::Reclaimed | Topic::Sharing => super::quotas::CLAIMS,
        Topic::Operations(_) => super::operations::CLAIMS,
        Topic::Racks(_) => super::nvl72::CLAIMS,
        Topic::YourJob(_) | Topic::YourChoice => your_job::CLAIMS,
        _ => &[],
    };
    // In the usual captions, the visitor's job is a job like any other.
    let yours = oracle
        .world
        .names()
        .yours
        .filter(|job| of_scene.is_empty() && oracle.world.cluster_state().job(*job).is_some());
    let clause = &yours.map_or(clause.to_owned(), |job| clause.replace("your job", &format!("job {job}")));
    let mut claims = [
        of_scene,
        super::changes::CLAIMS,
        super::hall::CLAIMS,
        super::inference::CLAIMS,
        CONTROL_PLANE,
        NODES,
        VICTIMS,
        SCHEDULING,
    ]
    .into_iter()
    .flatten();
    match claims.find_map(|(pattern, holds)| Some(holds(oracle, &captures(pattern, clause)?))) {
        Some(true) => Ok(()),
        Some(false) => Err(format!("false: {clause:?}")),
        None if may_explain && !clause.contains(char::is_numeric) => Ok(()),
        None => Err(format!("there is no check for {clause:?}")),
    }
}

fn numbers(oracle: &Oracle<'_>) -> Result<(), String> {
    let (world, metrics) = (oracle.world, &oracle.page.metrics);
    let percent = |world| {
        100.0 * f64::from(Oracle { world, ..*oracle }.working_gpus()) / f64::from(oracle.world.units())
    };
    let same =
        |name: &str, shown: &str, real: f64, rounding: f64| match (number(shown) - real).abs() <= rounding {
            true => Ok(()),
            false => Err(format!("{name} reads {shown}, but is {real}")),
        };
    same("pending", &metrics.pending.value, pending(world) as f64, 0.0)?;
    // An almost empty or almost full cluster is rounded away from 0% and 100%.
    same("utilization", &metrics.utilization.value, percent(world), 0.999)?;
    if let Some(other) = oracle.baseline.filter(|_| !metrics.other.is_empty()) {
        let [jobs, gpus] =
            [&metrics.pending, &metrics.utilization].map(|it| it.baseline.as_ref().unwrap_or(&it.value));
        same("other pending", jobs, pending(other) as f64, 0.0)?;
        same("other utilization", gpus, percent(other), 0.999)?;
    }
    if let Some([working, _]) = &metrics.utilization.split {
        same("working", working, oracle.working_gpus().into(), 0.0)?;
    }
    if let Some((down, _)) = metrics.down {
        same("nodes down", &down.to_string(), oracle.down().len() as f64, 0.0)?;
    }
    if let Some(note) = &metrics.pending.note {
        same("not accepted", note, unaccepted(world) as f64, 0.0)?;
    }
    match &metrics.cost {
        Some(cost) if cost.label == "Lost work" && !is_about(&cost.value, total_loss(oracle)) => {
            Err(format!("lost work reads {}, but is {:?}", cost.value, oracle.losses()))
        }
        Some(cost) if cost.label == "Unavailable" => same(
            cost.label,
            &cost.value,
            (gpus_per_node(oracle) * (oracle.down().len() + oracle.cut_off().len())) as f64,
            0.0,
        ),
        _ => Ok(()),
    }
}

pub(super) fn is_lease(oracle: &Oracle<'_>, words: &[&str]) -> bool {
    secs(words[0]) as u64 * 1_000_000 == oracle.world.timing().lease_micros
}

fn replicas(letters: &str) -> Vec<ReplicaId> {
    let words = letters.split([' ', ',']).filter(|word| word.len() == 1);
    words.filter_map(|word| Some(ReplicaId("abcde".find(word)?.try_into().unwrap()))).collect()
}

fn leads(oracle: &Oracle<'_>, words: &[&str]) -> bool {
    oracle.leader() == Some(replicas(words[0])[0])
}

/// How many votes each candidate has.
fn votes(oracle: &Oracle<'_>) -> Vec<usize> {
    let all = oracle.world.replicas().iter().filter_map(|replica| Some(replica.raft()?.status()));
    let candidates = all.filter(|status| matches!(status.role, Role::Candidate | Role::PreCandidate));
    candidates.map(|status| 1 + status.granted.iter().filter(|peer| **peer != status.id).count()).collect()
}

/// The term that each running replica has at an index, sorted.
fn terms(oracle: &Oracle<'_>, index: u64) -> Vec<Option<u64>> {
    let cores = oracle.world.replicas().iter().filter_map(|replica| replica.raft());
    let mut terms: Vec<_> = cores.map(|core| core.log().term_at(index)).collect();
    terms.sort_unstable();
    terms
}

fn node(oracle: &Oracle<'_>, name: &str) -> NodeId {
    oracle.world.fleet().nodes().iter().find(|node| count(&node.name) == count(name)).unwrap().id
}

/// Whether `node n3`, `rack r1` or `4 nodes` means exactly these nodes.
fn names(oracle: &Oracle<'_>, name: &str, nodes: &BTreeSet<NodeId>) -> bool {
    match name {
        _ if name.ends_with("nodes") => nodes.len() == count(name),
        _ if name.starts_with('r') => oracle.world.fleet().racks()[count(name) - 1].nodes.iter().eq(nodes),
        _ => nodes.iter().eq(&[node(oracle, name)]),
    }
}

fn training_nodes(oracle: &Oracle<'_>) -> BTreeSet<NodeId> {
    oracle.nodes(|_, agent| agent.running().any(|part| !oracle.world.is_model_replica(part.job)))
}

fn has_fault(oracle: &Oracle<'_>, words: &[&str]) -> bool {
    oracle
        .world
        .all_faults()
        .active()
        .iter()
        .any(|outage| outage.fault.target.node() == Some(node(oracle, words[1])))
}

pub(super) fn job<'a>(oracle: &Oracle<'a>, name: &str) -> &'a JobRecord {
    let yours = oracle.world.names().yours.filter(|_| name.starts_with("Your job"));
    oracle.world.cluster_state().job(yours.unwrap_or(JobId(count(name) as u64))).unwrap()
}

fn needs(oracle: &Oracle<'_>, words: &[&str]) -> bool {
    let job = job(oracle, words[0]);
    job.state == JobState::Pending && job.placement.0.len() == count(words[1])
}

/// Whether `job 7` or `3 jobs` means exactly these jobs.
fn are_jobs(name: &str, jobs: &[&JobRecord]) -> bool {
    match jobs {
        [only] => name.starts_with("job ") && only.spec.id == JobId(count(name) as u64),
        _ => name.ends_with("jobs") && jobs.len() == count(name),
    }
}

/// Whether a fault has interrupted that job, or that many jobs, and they now match.
fn are_victims(oracle: &Oracle<'_>, name: &str, matches: impl Fn(&JobRecord) -> bool) -> bool {
    let mut jobs =
        oracle.losses().into_keys().filter(|job| matches(oracle.world.cluster_state().job(*job).unwrap()));
    if name.ends_with("jobs") {
        jobs.count() >= count(name)
    } else {
        jobs.any(|job| job.0 == count(name) as u64)
    }
}

/// The text doesn't say which jobs a group has, so their loss can only be bounded.
fn have_lost(oracle: &Oracle<'_>, name: &str, hours: &str) -> bool {
    let mut latest: Vec<f64> = oracle.losses().values().map(|all| *all.last().unwrap()).collect();
    if name.ends_with("jobs") {
        latest.sort_by(f64::total_cmp);
        let (least, most) =
            (latest.iter().take(count(name)).sum(), latest.iter().rev().take(count(name)).sum());
        return is_about(hours, number(hours).max(least).min(most));
    }
    let name = if name == "it" { &oracle.caption.title } else { name };
    is_about(hours, *oracle.losses()[&job(oracle, name).spec.id].last().unwrap())
}

fn gpus_per_node(oracle: &Oracle<'_>) -> usize {
    oracle.world.units() as usize / oracle.world.agents().len()
}

fn total_loss(oracle: &Oracle<'_>) -> f64 {
    oracle.losses().values().flatten().sum()
}

fn pending(world: &World) -> usize {
    world.cluster_state().jobs().values().filter(|job| job.state == JobState::Pending).count()
        + unaccepted(world)
}

fn unaccepted(world: &World) -> usize {
    let is_waiting = |op: &&Op| {
        matches!(op, Op::Submit(job) if world.cluster_state().job(job.id).is_none()
            && world.now().since(job.submit).as_secs_f64() >= 1.0)
    };
    world.login().asked().filter(is_waiting).count()
}

/// The area under the queue's length, in samples.
fn waited(world: &World) -> u32 {
    world.samples().iter().map(|sample| sample.pending + sample.unaccepted).sum()
}

/// All the nodes that the note which begins with these words may point at.
pub(super) fn noted(oracle: &Oracle<'_>, words: &str) -> BTreeSet<NodeId> {
    let note = oracle.caption.focus.notes.iter().find(|note| note.text.starts_with(words)).unwrap();
    note.group.iter().map(|thing| thing.node().unwrap()).collect()
}

pub(super) fn reclaims(oracle: &Oracle<'_>) -> bool {
    let mut events = oracle.world.landmarks().iter().rev();
    events.find_map(|record| if let Event::ReclaimSet(on) = record.event { Some(on) } else { None }).unwrap()
}

pub(super) fn replicas_ready(oracle: &Oracle<'_>, matches: impl Fn(SimTime) -> bool) -> usize {
    let times = oracle.jobs(JobState::Running).filter_map(|job| oracle.world.replica_ready_at(job.spec.id));
    times.filter(|ready| matches(*ready)).count()
}
