//! The gap that backfill fills: the nodes that the first pending job waits for, from now until its start.
//!
//! Like the scheduler, this assumes that every running job uses its whole time limit.

mod chart;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use switchyard_actions::words::{counted, deadline, minute, unit};
use switchyard_actions::your_job::REACTION;
use switchyard_cluster3d::reservation::{
    first_reservation, jobs_on, latest_end, pending, places, runs_anywhere,
};
use switchyard_model::{JobId, NodeId, SimDuration, SimTime};
use switchyard_scheduler::Reservation;
use switchyard_sim::{JobRecord, JobState, World};

use crate::captions::whole_minutes;
use crate::inference::running_jobs;

/// Smaller differences in time come from launching and reporting, not from the schedule.
const TOLERANCE: SimDuration = SimDuration::from_secs(30);
/// For this long after backfill is turned on, single jobs are followed. Then its overall effect matters more.
const FOLLOWED: SimDuration = SimDuration::from_secs(600);

#[derive(Clone, Debug)]
pub struct Gap {
    pub(crate) reservation: Reservation,
    /// The backfilled job that the caption follows.
    pub(crate) filler: Option<JobId>,
    /// Whether the `filler` job uses other idle GPUs, instead of the gap that ends at the reservation.
    pub(crate) is_beside: bool,
}

/// A [`Gap`] as the strip below the scene shows it.
#[derive(Clone, Debug, PartialEq)]
pub struct BackfillGap {
    /// The first pending job's color and name, and a line about its start.
    pub color: u8,
    pub job: String,
    pub title: String,
    /// The present, and the start of that job.
    pub times: [String; 2],
    pub rows: Vec<GapRow>,
    /// How many of the rows are reserved. One more may follow, for a job that runs beside the reservation.
    pub reserved_rows: usize,
}

/// Some of the reserved nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct GapRow {
    pub nodes: usize,
    pub bar: Option<GapBar>,
    /// The length of the idle time before the first pending job starts, if there is any.
    pub spare: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GapBar {
    pub kind: BarKind,
    pub color: u8,
    /// The bar's length as a fraction of the time until the reserved start. It can exceed 1 for a job outside the reservation.
    pub share: f32,
    pub name: String,
    /// Text that follows the name if there is room. With even more room, `aside` follows it.
    pub detail: String,
    pub aside: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarKind {
    Running,
    /// It started ahead of the first pending job.
    Backfilled,
    /// It is pending, although it fits.
    WouldFit,
}

/// Nodes, with the last job that has to leave each of them.
struct Group<'a> {
    nodes: Vec<(NodeId, Option<&'a JobRecord>)>,
    free_at: SimTime,
}

impl<'a> Group<'a> {
    fn jobs(&self) -> Vec<&'a JobRecord> {
        let mut jobs: Vec<_> = self.nodes.iter().filter_map(|(_, job)| *job).collect();
        jobs.dedup_by_key(|job| job.spec.id);
        jobs
    }
}

fn has_skipped(world: &World, job: &JobRecord, first: JobId) -> bool {
    world.passed(job.spec.id, job.attempt).is_some_and(|overtaken| overtaken.job == first)
}

/// The reserved nodes by the last job that has to leave them, from the last to become free to the first.
fn groups<'a>(world: &'a World, reservation: &Reservation) -> Vec<Group<'a>> {
    let mut by_job: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for node in &reservation.nodes {
        let last = jobs_on(world, *node)
            .into_iter()
            .map(|(job, _)| job)
            .rfind(|job| latest_end(job) <= reservation.at + TOLERANCE);
        by_job
            .entry((last.map_or(world.now(), latest_end), last.map(|job| job.spec.id)))
            .or_default()
            .push((*node, last));
    }
    by_job.into_iter().rev().map(|((free_at, _), nodes)| Group { nodes, free_at }).collect()
}

/// Puts the busy nodes in one group. Idle nodes and the filler are what the strip is about, so they keep rows of their own.
fn merged<'a>(groups: Vec<Group<'a>>, gap: &Gap) -> Vec<Group<'a>> {
    let is_busy = |group: &Group<'_>| group.nodes[0].1.is_some_and(|job| Some(job.spec.id) != gap.filler);
    let (busy, others): (Vec<_>, Vec<_>) = groups.into_iter().partition(is_busy);
    let busy = busy.into_iter().reduce(|mut all, group| {
        all.nodes.extend(group.nodes);
        all
    });
    busy.into_iter().chain(others).collect()
}

impl Gap {
    /// `None` unless the first pending job is waiting for running jobs to end. The filler is the first job to skip it `since` then.
    pub fn of(world: &World, since: SimTime) -> Option<Self> {
        let is_pending =
            |job| world.cluster_state().job(job).is_some_and(|job| job.state == JobState::Pending);
        let reservation =
            first_reservation(world).filter(|first| first.at > world.now() && is_pending(first.job))?;
        let in_gap: Vec<JobId> =
            groups(world, &reservation).iter().flat_map(Group::jobs).map(|job| job.spec.id).collect();
        // Following one pass is enough to show the idea, and keeps the caption from moving on to each later job.
        let (attempts, is_followed) = (world.attempts(), world.now().since(since) < FOLLOWED);
        let recent = if is_followed { attempts.since(since) } else { Vec::new() };
        let started = recent.into_iter().filter_map(|place| attempts.get(place));
        let mut skipped =
            started.filter(|one| one.from >= since && world.passed(one.job, one.number).is_some());
        // Once a job of that pass has ended, the caption would move on to the next one.
        let first = skipped.next().filter(|first| {
            first.until.is_none()
                && skipped.all(|one| one.from >= first.from + REACTION || one.until.is_none())
        });
        let filler = running_jobs(world)
            .filter(|job| {
                first.is_some_and(|first| (since..first.from + REACTION).contains(&job.started_at))
                    && has_skipped(world, job, reservation.job)
            })
            .min_by_key(|job| {
                (!in_gap.contains(&job.spec.id), job.started_at, Reverse(job.placement.total().gpus))
            })
            .map(|job| job.spec.id);
        Some(Gap { filler, is_beside: filler.is_some_and(|job| !in_gap.contains(&job)), reservation })
    }
}

impl BackfillGap {
    pub fn of(world: &World, gap: &Gap, color_of: &dyn Fn(&JobRecord) -> u8) -> Option<Self> {
        let (now, reservation) = (world.now(), &gap.reservation);
        let job = world.names().job_title(reservation.job);
        let groups = merged(groups(world, reservation), gap);
        let mut rows: Vec<_> =
            groups.iter().map(|group| GapRow::of(world, reservation, group, color_of)).collect();
        let reserved_rows = rows.len();
        if let Some(job) = gap.filler.filter(|_| gap.is_beside).and_then(|job| world.cluster_state().job(job))
        {
            let nodes = job.placement.nodes().map(|node| (node, Some(job))).collect();
            let row = GapRow::of(world, reservation, &Group { nodes, free_at: latest_end(job) }, color_of);
            let bar =
                row.bar.map(|bar| GapBar { detail: format!("fits on idle {}s", unit(world.fleet())), ..bar });
            rows.push(GapRow { bar, ..row });
        }
        if let [GapRow { bar: Some(bar @ GapBar { kind: BarKind::Running, .. }), spare: None, .. }] =
            &mut rows[..]
        {
            bar.aside = " (no gap to fill yet)".to_owned();
        }
        Some(BackfillGap {
            color: color_of(world.cluster_state().job(reservation.job)?),
            title: format!("{job} gets {}", counted(reservation.nodes.len() as u64, "node")),
            job,
            times: [format!("Now, {}", minute(now, now)), deadline(reservation.at, now)],
            rows,
            reserved_rows,
        })
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let rows = self.rows.iter().map(|row| {
            let bar = row.bar.as_ref().map(|bar| format!("{} {}{}", bar.name, bar.detail, bar.aside));
            let parts: Vec<String> =
                bar.into_iter().chain(row.spare.as_ref().map(|time| format!("idle for {time}"))).collect();
            format!(" {}: {}.", counted(row.nodes as u64, "node"), parts.join(", then "))
        });
        format!("{} at {}.{}", self.title, self.times[1], rows.collect::<String>())
    }
}

impl GapRow {
    fn of(
        world: &World,
        reservation: &Reservation,
        group: &Group<'_>,
        color_of: &dyn Fn(&JobRecord) -> u8,
    ) -> Self {
        let (now, mut end) = (world.now(), group.free_at);
        let share =
            |end: SimTime| (end.since(now).as_secs_f64() / reservation.at.since(now).as_secs_f64()) as f32;
        let bar = |job: &JobRecord, kind, end, detail| GapBar {
            kind,
            color: color_of(job),
            share: share(end),
            name: world.names().job_title(job.spec.id),
            detail,
            aside: match kind {
                BarKind::Running => String::new(),
                _ => format!(" ({} limit)", whole_minutes(job.spec.limit)),
            },
        };
        let bar = match group.jobs()[..] {
            [] => candidate(world, reservation, group).map(|job| {
                end = now + job.spec.limit;
                bar(job, BarKind::WouldFit, end, "would fit here".to_owned())
            }),
            [job] if has_skipped(world, job, reservation.job) => Some(bar(
                job,
                BarKind::Backfilled,
                end,
                if world.setting().backfill { "fits in the gap" } else { "was backfilled" }.to_owned(),
            )),
            ref jobs @ [first, ..] => {
                let bar = bar(
                    first,
                    BarKind::Running,
                    end,
                    format!("may run for another {}", whole_minutes(end.since(now))),
                );
                Some(if jobs.len() == 1 { bar } else { GapBar { name: "Their jobs".to_owned(), ..bar } })
            }
        };
        GapRow {
            nodes: group.nodes.len(),
            bar,
            spare: Some(reservation.at.since(end)).filter(|spare| *spare > TOLERANCE).map(whole_minutes),
        }
    }
}

/// A job that could start on these idle nodes now, and end in time. One that the scheduler is about to start comes first.
fn candidate<'a>(world: &'a World, reservation: &Reservation, idle: &Group<'_>) -> Option<&'a JobRecord> {
    let starting = world
        .plan()?
        .starts
        .iter()
        .filter_map(|start| world.cluster_state().job(start.job))
        .filter(|job| job.state == JobState::Pending);
    starting
        .chain(pending(world))
        .filter(|job| runs_anywhere(world, job))
        .filter(|job| job.spec.id != reservation.job && world.now() + job.spec.limit <= reservation.at)
        .find(|job| {
            let free = idle.nodes.iter().flat_map(|(node, _)| places(world, *node, &job.spec.shape));
            free.filter(|at| *at <= world.now()).count() >= job.spec.shape.parts().0 as usize
        })
}
