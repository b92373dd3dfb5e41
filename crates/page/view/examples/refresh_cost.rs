//! Measures the cost of rebuilding the page's views, which happens ten times a second, with a long queue and
//! late in a long run.
//!
//! `cargo run --release -p switchyard-view --example refresh_cost [jobs]`
#![allow(clippy::disallowed_methods, clippy::disallowed_types)]
#![allow(clippy::unwrap_used, clippy::print_stdout)]

use std::hint::black_box;
use std::sync::Arc;
use std::time::Instant;

use switchyard_actions::accounts::Accounts;
use switchyard_actions::events::{EventFilter, EventsView};
use switchyard_actions::queue::{Column, QueueFilter};
use switchyard_actions::thing::Thing;
use switchyard_actions::timeline::Timeline;
use switchyard_controls::intent::{LaneOf, Tab};
use switchyard_model::{JobSpec, SimTime};
use switchyard_sim::World;
use switchyard_sim::sizes::yard_of;
use switchyard_view::action_bar::ActionBarView;
use switchyard_view::charts::ChartsView;
use switchyard_view::gantt::{GanttView, Lanes};
use switchyard_view::inspector::InspectorView;
use switchyard_view::jobs::{JobsView, Search};
use switchyard_view::metrics::MetricsView;
use switchyard_view::options::ViewOptions;
use switchyard_view::queue_table::{QueueView, Sort};
use switchyard_view::raft::LogTable;
use switchyard_view::scene_builder::SceneBuilder;
use switchyard_view::situation::{Context, Situation};
use switchyard_view::timeline::TimelineView;

/// Rows on screen.
const ROWS: usize = 20;
const ROUNDS: u32 = 50;

fn time(what: &str, mut make: impl FnMut()) {
    make();
    let start = Instant::now();
    (0..ROUNDS).for_each(|_| make());
    println!("  {what:<28}{:>9.1} µs", start.elapsed().as_secs_f64() * 1e6 / f64::from(ROUNDS));
}

fn measure(world: World) {
    let (counts, ended) = (world.counts(), world.attempts().len());
    let events = world.events_dropped() + world.events().len() as u64;
    println!(
        "{}: {} pending, {} running, {ended} starts, {events} events",
        world.now(),
        counts.pending,
        counts.running
    );
    let accounts = Accounts::of(world.jobs());
    let first = world.pending_queue().iter().last();
    let queue = |sort| {
        let view = QueueView::of(&world, &accounts, sort, QueueFilter::All, None);
        view.rows(0..ROWS).for_each(|row| drop(black_box(row)));
    };
    time("queue", || queue(Sort::default()));
    time("queue by limit", || queue(Sort::default().after(Column::Limit)));
    for (name, search) in [("jobs", ""), ("jobs, with a new search", "vision")] {
        let options = ViewOptions { search: Search::new(search), ..ViewOptions::default() };
        time(name, || {
            let view = JobsView::of(&world, &accounts, Tab::Queue, &options, None, None);
            (0..ROWS).for_each(|row| drop(black_box(view.row(row))));
        });
    }
    time("Gantt by node", || drop(black_box(GanttView::of(&world, &accounts, LaneOf::Node))));
    time("Gantt by job", || {
        let view = GanttView::of(&world, &accounts, LaneOf::Job);
        let Lanes::Jobs(lanes) = &view.lanes else { return };
        (0..ROWS).for_each(|lane| drop(black_box(lanes.lane(lane))));
    });
    time("charts", || drop(black_box(ChartsView::of(&world, &world))));
    time("events", || drop(black_box(EventsView::of(&world, EventFilter::All))));
    time("elections among the events", || drop(black_box(EventsView::of(&world, EventFilter::Raft))));
    time("Raft", || drop(black_box(LogTable::of(&world, None, None))));
    time("the last job in line", || {
        drop(black_box(first.and_then(|job| InspectorView::of(&world, &accounts, Thing::Job(job)))));
    });
    let pace = switchyard_actions::pace::Pace { playing: true, speed: 60.0, allowed: 60.0, reached: 60.0 };
    time("action bar", || drop(black_box(ActionBarView::of(&world, pace))));
    let scenario = switchyard_sim::Scenario::yard(1);
    let situation = || Situation::of(&world, Context::of(&scenario, None));
    time("metrics", || drop(black_box(MetricsView::of(&world, &situation()))));
    let mut scene_builder = SceneBuilder::new(world.jobs());
    time("stage, each frame", || drop(black_box(scene_builder.scene(&world, false))));
    let timeline = Timeline::new(world);
    time("tape", || drop(black_box(TimelineView::of(&timeline))));
}

fn main() {
    let jobs: usize = std::env::args().nth(1).map_or(10_000, |jobs| jobs.parse().unwrap());
    let (scenario, workload) = yard_of(Some(256), 5);
    let mut all_at_once = workload.clone().unwrap();
    all_at_once.jobs.truncate(jobs);
    for (place, job) in all_at_once.jobs.iter_mut().enumerate() {
        let submit = SimTime::from_micros(place as u64 * 20_000);
        job.spec = Arc::new(JobSpec { submit, ..(*job.spec).clone() });
    }
    let (mut world, _) = World::from_scenario(&scenario, Some(all_at_once)).unwrap();
    world.run_until(SimTime::from_secs(600), u64::MAX);
    measure(world);
    let (mut world, _) = World::from_scenario(&scenario, workload).unwrap();
    world.run_until(SimTime::from_secs(36 * 3_600), u64::MAX);
    measure(world);
}
