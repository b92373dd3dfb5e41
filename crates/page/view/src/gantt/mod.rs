//! The Gantt chart: past, running and planned jobs over time, by node or by job.

mod faults;
mod jobs;
mod nodes;
mod stacks;

use switchyard_actions::accounts::Accounts;
use switchyard_actions::kubernetes;
use switchyard_actions::queue::Waiters;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::reservation::first_reservation;
use switchyard_controls::intent::LaneOf;
use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_sim::World;

use crate::charts::{TimeMark, hours, marks};
use crate::inspector::InspectorView;

pub use faults::Band;
pub use jobs::{JobLane, JobLanes, Stretch};
pub use nodes::{Bar, Group, NodeLanes, Notable, SharedBar};

/// Possible lengths of the visible history, in minutes. The chart uses the shortest that fits the run, or
/// else the longest.
const PASTS: [u64; 6] = [15, 30, 60, 120, 240, 480];

/// The future is one of these multiples of the past. With more, the past would be too narrow to see.
const FUTURES: [u64; 10] = [1, 2, 3, 4, 6, 8, 12, 16, 24, 32];

/// What a bar stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// The job ran, and has ended.
    Ran,
    /// The elapsed part of a running job.
    Runs,
    /// The time remaining until a running job's limit.
    UntilLimit,
    /// The planned run of a job further back in the queue.
    Planned,
    /// The reservation of the first job in the queue.
    Reserved,
}

#[derive(Clone, Debug)]
pub enum Lanes {
    Nodes(Box<NodeLanes>),
    Jobs(Box<JobLanes>),
}

/// Everything that the Gantt chart shows.
#[derive(Clone, Debug)]
pub struct GanttView {
    /// Left and right edge, in hours since the start.
    pub window: (f64, f64),
    /// Now, in hours.
    pub now: f64,
    /// The reserved start time and ID of the first job in the queue.
    pub shadow: Option<(f64, JobId)>,
    /// When the first job in the queue starts, in a sentence.
    pub answer: String,
    /// Actions and elections.
    pub marks: Vec<TimeMark>,
    pub lanes: Lanes,
}

impl GanttView {
    pub fn of(world: &World, accounts: &Accounts, lane: LaneOf) -> Self {
        let now = world.now();
        let mut past = PASTS.into_iter().map(|minutes| SimDuration::from_secs(minutes * 60));
        let past = past
            .clone()
            .find(|past| now.since(SimTime::ZERO) <= *past)
            .or(past.next_back())
            .unwrap_or_default();
        let begin = SimTime::ZERO + now.since(SimTime::ZERO + past);
        // Without backfill nothing is reserved, but the first job still waits for certain nodes.
        let awaited = || {
            first_reservation(world).filter(|first| {
                !world.setting().backfill && !kubernetes::is_in_force(world) && first.at > now
            })
        };
        let reservation = world.plan().and_then(|plan| plan.head_reservation()).cloned().or_else(awaited);
        let reservation = reservation.as_ref();
        // Show the reservation with enough of its bar to see. Without one, the queue may reach far.
        let least = match reservation {
            Some(first) => 1.3 * first.at.since(now).as_secs_f64(),
            None if world.counts().pending > 1 => 3_600.0,
            None => 0.0,
        };
        let mut futures =
            FUTURES.into_iter().map(|factor| SimDuration::from_micros(past.as_micros() * factor));
        let ahead = futures.find(|ahead| ahead.as_secs_f64() >= least).unwrap_or(past);
        let window = (hours(begin), hours(now + ahead));
        GanttView {
            window,
            now: hours(now),
            shadow: reservation.map(|first| (hours(first.at), first.job)),
            answer: answer(world, accounts),
            marks: marks(world),
            lanes: match lane {
                LaneOf::Node => {
                    Lanes::Nodes(Box::new(NodeLanes::of(world, accounts, reservation, begin, window)))
                }
                LaneOf::Job => Lanes::Jobs(Box::new(JobLanes::of(world, accounts, begin))),
            },
        }
    }

    pub const fn lane(&self) -> LaneOf {
        match self.lanes {
            Lanes::Nodes(_) => LaneOf::Node,
            Lanes::Jobs(_) => LaneOf::Job,
        }
    }

    /// Whether the plan goes beyond the first job's reservation. Most policies plan no further.
    pub fn has_plan(&self) -> bool {
        match &self.lanes {
            Lanes::Nodes(lanes) => lanes.bars.iter().any(|bar| bar.kind == Kind::Planned),
            Lanes::Jobs(lanes) => lanes.waiting() > 1,
        }
    }
}

fn answer(world: &World, accounts: &Accounts) -> String {
    let first = Waiters::of(world).all().next();
    let view = first.and_then(|first| InspectorView::of(world, accounts, Thing::Job(first.job)));
    view.map_or_else(|| "No jobs are pending.".to_owned(), |view| view.headline)
}
