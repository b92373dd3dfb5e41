//! Captions about the queue: what the first in line was promised, who passed it, and how that came out.

use switchyard_model::{JobId, SimTime};
use switchyard_scheduler::Reason;
use switchyard_sim::{JobRecord, JobState, NodeState, World};

use super::caption::{Anchor, Caption, Lifetime, Topic};
use crate::kubernetes;
use crate::layout::lane::{Block, lane_blocks};
use crate::mark::Mark;
use crate::scene_state::{SceneState, Thing};
use crate::words::{capitalised, counted, minute, number_word, shape, span, unit, units_of};

/// A job that waited through more starts than this gets no caption: counting them would hold up the frame.
const MOST_STARTS: usize = 2_000;

/// A job may have ended before its caption is read; its node stays.
fn first_node(record: &JobRecord) -> Option<Thing> {
    record.placement.nodes().next().map(Thing::Node)
}

/// What is idle and works, on nodes that take jobs.
fn idle_in_service(world: &World) -> u32 {
    let fleet = world.fleet();
    let serving = fleet.nodes().iter().zip(world.agents()).filter(|(node, agent)| {
        let drained = world.cluster_state().node(node.id).is_some_and(|record| record.drained);
        agent.is_up() && !drained && world.node_state(node.id) == Some(NodeState::Up)
    });
    let idle = serving.map(|(node, agent)| {
        let busy: u32 = agent.running().map(|part| units_of(fleet, &part.share.resources())).sum();
        units_of(fleet, &node.capacity).saturating_sub(busy + agent.gpus().all().len())
    });
    idle.sum()
}

pub(super) fn first_in_line(world: &World) -> Option<Caption> {
    let plan = world.plan()?;
    let job = plan.waiting.first()?.job;
    let record = world.cluster_state().job(job).filter(|job| job.state == JobState::Pending && !job.held)?;
    let idle = idle_in_service(world);
    // Only a job that waits for others to end is sure to hold up the queue, and only that of its partition.
    let blocks = world.site().partitions.len() <= 1
        && matches!(
            plan.waiting.first()?.reason,
            Reason::Resources(_)
                | Reason::FragmentedResources(_)
                | Reason::ScatteredDomains { .. }
                | Reason::NotIdle { .. }
                | Reason::TooSpread { .. }
        );
    let body = match plan.head_reservation().filter(|kept| kept.job == job) {
        _ if kubernetes::is_in_force(world) => {
            "Nothing is kept for it: any pod that fits may pass.".to_owned()
        }
        _ if !world.setting().backfill && !blocks => String::new(),
        _ if !world.setting().backfill && idle > 0 && plan.waiting.len() > 1 => {
            format!("Nobody may pass it, even with {} idle.", counted(idle.into(), unit(world.fleet())))
        }
        _ if !world.setting().backfill => "Nobody may pass it.".to_owned(),
        Some(kept) if crate::policy::reservations_may_move(world) => {
            format!("Its reservation is for {}, and may still move.", minute(kept.at, world.now()))
        }
        Some(kept) => {
            let due = minute(kept.at, world.now());
            format!("Others may pass it if it still starts by {due}, as promised.")
        }
        None => String::new(),
    };
    let title = format!("Job {job} is first in line.");
    let body = format!("It needs {}. {body}", shape(&record.spec.shape));
    Some(Caption::new(Topic::FirstInLine, Thing::Job(job), &title, &body))
}

/// Why `job` could start before the first in line.
pub(super) fn passed(world: &World, job: JobId, attempt: u32) -> Option<Caption> {
    let first = world.passed(job, attempt)?;
    let record = world.cluster_state().job(job).filter(|record| record.attempt == attempt)?;
    let (head, due) = (first.job, minute(first.due, world.now()));
    let body = if record.started_at + record.spec.limit <= first.due {
        format!("Its limit of {} ends by {due}, the start promised to job {head}.", span(record.spec.limit))
    } else {
        format!("It leaves free what job {head} needs for its promised start, {due}.")
    };
    let title = format!("Backfill: job {job} passed the first in line.");
    Some(Caption::new(Topic::Backfill, first_node(record)?, &title, &body).marked(Mark::Backfilled))
}

/// What became of the promise to `job`, which has started; nothing if nobody passed it.
pub(super) fn promise(world: &World, job: JobId) -> Option<Caption> {
    let record = world.cluster_state().job(job).filter(|record| record.attempt == 1)?;
    let attempts = world.attempts();
    let meanwhile = attempts.begun_before(record.spec.submit)..attempts.begun_before(record.started_at);
    if meanwhile.len() > MOST_STARTS || crate::policy::reservations_may_move(world) {
        return None;
    }
    let passings =
        meanwhile.filter_map(|place| attempts.get(place).and_then(|one| world.passed(one.job, one.number)));
    let mut passings = passings.filter(|passed| passed.job == job);
    let (due, count) = (passings.next()?.due, 1 + passings.count());
    let (promised, started) = (minute(due, world.now()), minute(record.started_at, world.now()));
    let late = if record.started_at > due && promised != started { ", later than promised" } else { "" };
    let jobs = if count == 1 { "job" } else { "jobs" };
    let body = format!("{} {jobs} passed it. It started {started}{late}.", capitalised(&number_word(count)));
    let title = format!("Job {job} was promised {promised} at the latest.");
    Some(Caption::new(Topic::Promise, first_node(record)?, &title, &body))
}

pub(super) fn timed_out(world: &World, job: JobId) -> Option<Caption> {
    let record = world.cluster_state().job(job)?;
    let body = format!("It had asked for {}, and its time was up.", span(record.spec.limit));
    Some(Caption::new(
        Topic::TimeLimit,
        first_node(record)?,
        &format!("Job {job} was stopped unfinished."),
        &body,
    ))
}

pub(super) fn backfill_set(world: &World, on: bool) -> Caption {
    let (title, body) = match on {
        true => (
            "Backfill is on.",
            "Small jobs may go first, if the first in line still starts by its promised time.".to_owned(),
        ),
        false => (
            "Backfill is off.",
            format!(
                "Nobody may pass the first in line. Watch the queue and the idle {}s.",
                unit(world.fleet())
            ),
        ),
    };
    Caption::new(Topic::Setting, Thing::Signal, title, &body).marked(Mark::Switch)
}

pub(super) fn kubernetes_set(world: &World) -> Option<Caption> {
    let body = "Jobs are pods now, placed one by one. A pod that finds no room goes behind its equals.";
    kubernetes::is_in_force(world).then(|| {
        Caption::new(Topic::Setting, Thing::Signal, "Kubernetes runs the cluster.", body).marked(Mark::Switch)
    })
}

pub(super) fn half_started(world: &World, job: JobId) -> Option<Caption> {
    let pods = world.cluster_state().bound_pods(job);
    let held: u64 = pods.iter().map(|pod| u64::from(units_of(world.fleet(), &pod.share.resources()))).sum();
    let body = format!(
        "It holds {} and does no work until its last pod has a node.",
        counted(held, unit(world.fleet()))
    );
    let caption = Caption::new(
        Topic::HalfStarted,
        Thing::Node(pods.last()?.share.node),
        &format!("Job {job} is half-started."),
        &body,
    );
    Some(caption.marked(Mark::HalfStarted))
}

/// The blocks in the lane whose jobs have `started` in the baseline, each with its start there.
pub fn ringed(scene: &SceneState, started: &[(JobId, SimTime)]) -> Vec<(Block, SimTime)> {
    let start = |block: Block| Some((block, started.iter().find(|(job, _)| *job == block.job)?.1));
    lane_blocks(&scene.queue).into_iter().filter_map(start).collect()
}

/// What the rings mean, at the `chosen` job if that has one. `label` names the baseline: "with backfill".
pub fn ring_caption(
    ringed: &[(Block, SimTime)],
    label: &str,
    chosen: Option<Thing>,
    now: SimTime,
) -> Option<Caption> {
    let chosen = ringed.iter().find(|(block, _)| chosen == Some(Thing::Job(block.job)));
    // Not at the first in line, which has a caption of its own.
    let (block, _) = chosen.or(ringed.get(ringed.len() * 2 / 3))?;
    let title = format!("Jobs in a ring would have started {label}.");
    let body = match chosen {
        Some((_, at)) => format!("In that run, job {} started {}.", block.job, minute(*at, now)),
        None => "Point at one to see when.".to_owned(),
    };
    let anchor = Anchor::Point(block.pose().world(glam::Vec3::Z * block.ring_radii().y));
    let caption = Caption::new(Topic::Baseline, Thing::Job(block.job), &title, &body);
    Some(Caption { anchor, ..caption.with_lifetime(Lifetime::Lasting) })
}
