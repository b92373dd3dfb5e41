//! The Backfill demonstration: the six jobs of `docs/worksheet-scheduling.html`, as the real schedulers place them.

use std::ops::Range;
use std::sync::Arc;

use serde_json::json;
use switchyard_actions::words::counted;
use switchyard_model::{Fleet, SimTime};
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_scheduler::{ReplayOptions, replay};
use switchyard_sim::World;

use super::{Figure, Slide};

/// Each job's name, nodes and time limit in minutes. It runs for its whole limit.
const JOBS: [(char, u32, u32); 6] =
    [('A', 5, 60), ('B', 7, 40), ('C', 2, 90), ('D', 2, 50), ('E', 1, 120), ('F', 1, 5)];
/// How long job C really runs in the worksheet's third question.
const C_NEEDS: u32 = 45;

/// Nodes against minutes, below a card for each job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Schedule {
    pub jobs: Vec<ScheduledJob>,
    /// The idle nodes, until the first pending job can start.
    pub gap: Option<(Range<u32>, Range<u32>)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScheduledJob {
    pub name: char,
    pub limit: u32,
    pub nodes: Range<u32>,
    pub minutes: Range<u32>,
    pub state: Placed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placed {
    Pending,
    Reserved,
    /// Shown where it would run into the reservation.
    Rejected,
    Started,
    TimedOut,
}

impl ScheduledJob {
    pub fn size(&self) -> String {
        counted(self.nodes.len() as u64, "node")
    }

    pub fn status(&self) -> String {
        match self.state {
            Placed::Pending => "Pending".to_owned(),
            Placed::Reserved => "Reserved".to_owned(),
            Placed::Rejected => "Too long".to_owned(),
            Placed::Started => format!("Starts at {}", self.minutes.start),
            Placed::TimedOut => format!("Killed at {}", self.minutes.end),
        }
    }
}

impl Schedule {
    pub const NODES: u32 = 8;
    pub const MINUTES: u32 = 220;

    /// Replays the jobs. With `limit_of_c`, job C asks for that and needs [`C_NEEDS`].
    fn of(policy: &str, limit_of_c: Option<u32>) -> Option<Self> {
        let jobs = JOBS.map(|(name, nodes, limit)| match limit_of_c {
            Some(limit) if name == 'C' => (name, nodes, limit, C_NEEDS),
            _ => (name, nodes, limit, limit),
        });
        let listed = jobs.map(|(_, nodes, limit, runs)| {
            json!({ "at": "0 s", "nodes": nodes, "runs": format!("{runs} min"), "limit": format!("{limit} min") })
        });
        let node = json!({ "cpus": 8, "gpus": 8, "memory_mib": 1024 });
        let class = json!({ "name": "n", "count": Self::NODES, "node": node, "nodes_per_rack": Self::NODES });
        let fleet = json!({ "name": "worksheet", "classes": [class] });
        let scenario =
            json!({ "version": 1, "name": "Worksheet", "fleet": fleet, "workload": { "jobs": listed } });
        let source = RunSource::new(serde_json::from_str(&scenario.to_string()).ok()?, JobSource::Scenario);
        let world = source.loaded_world().ok()?;
        let (fleet, policy) = (Arc::new(Fleet::clone(world.fleet())), source.policy(policy).ok()?);
        let run = replay(fleet, world.jobs(), &policy, ReplayOptions::default()).ok()?;
        let minute = |at: SimTime| (at.as_secs_f64() / 60.0).round() as u32;
        let placed = jobs.into_iter().zip(world.jobs()).map(|((name, nodes, limit, runs), job)| {
            let span = run.spans.iter().find(|span| span.job == job.spec.id)?;
            let (first, minutes) = (span.placement.nodes().min()?.0, minute(span.start)..minute(span.end));
            let state = if minutes.end - minutes.start < runs { Placed::TimedOut } else { Placed::Started };
            Some(ScheduledJob { name, limit, nodes: first..first + nodes, minutes, state })
        });
        Some(Schedule { jobs: placed.collect::<Option<_>>()?, gap: None })
    }

    /// The schedule at the point when only the jobs with these names have been placed.
    fn showing(&self, started: &str, reserved: &str) -> Self {
        let mut partial = self.clone();
        for job in partial.jobs.iter_mut().filter(|job| !started.contains(job.name)) {
            job.state = if reserved.contains(job.name) { Placed::Reserved } else { Placed::Pending };
        }
        partial
    }

    fn with_gap(self) -> Self {
        let first = &self.jobs[0];
        Schedule { gap: Some((first.nodes.end..Self::NODES, first.minutes.clone())), ..self }
    }

    fn mean_wait(&self) -> String {
        let total: u32 = self.jobs.iter().map(|job| job.minutes.start).sum();
        ((10.0 * f64::from(total) / self.jobs.len() as f64).round() / 10.0).to_string()
    }
}

pub(super) fn slides(world: &World) -> Option<Vec<Slide>> {
    let (in_order, backfill) = (Schedule::of("fcfs", None)?, Schedule::of("easy", None)?);
    let (honest, too_short) = (Schedule::of("easy", Some(60))?, Schedule::of("easy", Some(30))?);
    let mut rejected = backfill.showing("A", "B");
    let c = &mut rejected.jobs[2];
    (c.state, c.nodes, c.minutes) = (Placed::Rejected, honest.jobs[2].nodes.clone(), 0..c.limit);
    let (before, after) = (in_order.mean_wait(), backfill.mean_wait());
    let slides = [
        ("Jobs", "Six jobs arrive at minute 0, in order from A to F.", in_order.showing("", "")),
        (
            "Blocked",
            "Three nodes sit idle, because B needs seven and is next in line.",
            in_order.showing("A", "").with_gap(),
        ),
        (
            "In order",
            &format!("If jobs start strictly in order, the mean wait is {before} minutes."),
            in_order.with_gap(),
        ),
        (
            "Reservation",
            "B has a reservation. Which jobs can start without delaying it?",
            backfill.showing("A", "B").with_gap(),
        ),
        ("Backfill", "C can't start: by its time limit, it could delay B until minute 90.", rejected),
        ("Backfill", "D starts now, because it ends before the reservation.", backfill.showing("AD", "B")),
        (
            "Backfill",
            "E runs past minute 60, but on the one node that B doesn't need.",
            backfill.showing("ADE", "B"),
        ),
        (
            "Backfill",
            "F fits into the ten minutes between D and the reservation.",
            backfill.showing("ADEF", "B"),
        ),
        (
            "Backfill",
            &format!("The mean wait falls from {before} to {after} minutes, and B isn't delayed."),
            backfill,
        ),
        ("Limits", "If C needs 45 minutes and asks for up to 60, it starts right away.", honest),
        ("Limits", "If C asks for only 30 minutes, it is killed before it finishes.", too_short),
    ];
    Some(
        slides
            .map(|(phase, sentence, schedule)| {
                Slide::of_figure(world, phase, sentence, Figure::Schedule(schedule))
            })
            .into(),
    )
}
