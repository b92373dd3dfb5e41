//! Gantt rows by node: each node's past jobs, running jobs and reservations.

use std::collections::BTreeMap;

use switchyard_actions::accounts::Accounts;
use switchyard_actions::words::{counted, node_name, rack_name, unit};
use switchyard_cluster3d::gap::idle_nodes;
use switchyard_model::{CollectTree, Fleet, JobId, Names, NodeId, SharedSort, SimTime};
use switchyard_scheduler::Reservation;
use switchyard_sim::World;

use super::stacks::Stacks;
use super::{Band, Kind, faults, hours};
use crate::charts::TimeMark;

/// Maximum number of bars drawn. The chart says how many were omitted.
const BARS: usize = 6_000;

/// A job on adjacent nodes over a time interval.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub job: JobId,
    /// The account's color index.
    pub account: u8,
    pub kind: Kind,
    /// Whether the job started ahead of one that was earlier in the queue.
    pub backfilled: bool,
    /// Start and end, in hours since the run began.
    pub hours: (f64, f64),
    /// Top and bottom edges, measured in node rows.
    pub lanes: (f32, f32),
}

impl Bar {
    /// Whether it covers only a part of a node.
    pub fn is_partial(&self) -> bool {
        self.lanes.1 - self.lanes.0 < 0.99
    }
}

/// A time during which small jobs use a node. It replaces their own bars where those would be too thin to read.
#[derive(Clone, Debug, PartialEq)]
pub struct SharedBar {
    pub node: u32,
    /// Either `Runs` for the past, or `UntilLimit`.
    pub kind: Kind,
    pub hours: (f64, f64),
}

/// The nodes of a rack.
#[derive(Clone, Debug, PartialEq)]
pub struct Group {
    pub name: String,
    /// Top and bottom edges, measured in node rows.
    pub lanes: (f32, f32),
}

/// A node that matters for what starts next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notable {
    pub node: u32,
    pub name: String,
    pub is_reserved: bool,
    /// Such as `3 idle GPUs`.
    pub idle: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeLanes {
    /// All bars, earliest first.
    pub bars: Vec<Bar>,
    pub shared: Vec<SharedBar>,
    pub marks: Vec<(NodeId, TimeMark)>,
    pub bands: Vec<Band>,
    /// The rows' groups, one for each rack.
    pub groups: Vec<Group>,
    /// The nodes that the first pending job waits for, and those with idle GPUs, get taller rows.
    pub notable: Vec<Notable>,
    /// How many nodes there are.
    pub nodes: f32,
    /// A note about omitted bars. Usually empty.
    pub left_out: String,
    /// What the jobs are called.
    pub names: Names,
    window: (f64, f64),
}

impl NodeLanes {
    /// Builds the bars for all activity since `begin` that falls within `window`.
    pub(super) fn of(
        world: &World,
        accounts: &Accounts,
        first: Option<&Reservation>,
        begin: SimTime,
        window: (f64, f64),
    ) -> Self {
        let now = world.now();
        let marks = faults::marks(world, begin);
        let mut view = NodeLanes {
            shared: Vec::new(),
            bands: faults::bands(world, &marks, window),
            marks,
            bars: Vec::new(),
            names: world.names().clone(),
            groups: groups(world.fleet()),
            nodes: world.fleet().nodes().len() as f32,
            notable: notable(world, first),
            left_out: String::new(),
            window,
        };
        let mut stacks = Stacks::new(world.fleet());
        let attempts = world.attempts();
        for attempt in attempts.since(begin).into_iter().filter_map(|place| attempts.get(place)) {
            let Some(record) = world.cluster_state().job(attempt.job) else { continue };
            let bar = |kind, from, to| Bar {
                job: attempt.job,
                account: accounts.color_of(&record.spec),
                kind,
                backfilled: attempt.backfilled,
                hours: (hours(from), hours(to)),
                lanes: (0.0, 0.0),
            };
            let placement = attempt.lost.as_deref().unwrap_or(&record.placement);
            let limit = attempt.from + record.spec.limit;
            let lanes = stacks.place(&placement.0, attempt.from, attempt.until.unwrap_or(limit));
            let kind = if attempt.until.is_some() { Kind::Ran } else { Kind::Runs };
            view.add(&bar(kind, attempt.from, attempt.until.unwrap_or(now)), &lanes);
            if attempt.until.is_none() && limit > now && !world.is_model_replica(attempt.job) {
                view.add(&bar(Kind::UntilLimit, now, limit), &lanes);
            }
        }
        let later = world.plan().into_iter().flat_map(|plan| plan.reservations.iter().skip(1));
        for (place, kept) in first.into_iter().chain(later).enumerate() {
            let Some(record) = world.cluster_state().job(kept.job) else { continue };
            let bar = Bar {
                job: kept.job,
                account: accounts.color_of(&record.spec),
                kind: if place == 0 { Kind::Reserved } else { Kind::Planned },
                backfilled: false,
                hours: (hours(kept.at), hours(kept.at + record.spec.limit)),
                lanes: (0.0, 0.0),
            };
            let lanes: Vec<_> = kept.nodes.iter().map(|node| (node.0 as f32, node.0 as f32 + 1.0)).collect();
            view.add(&bar, &lanes);
        }
        view.bound();
        view.shared = shared(&view.bars);
        view
    }

    /// Adds a bar for each group of adjacent rows, unless it is outside the time window.
    fn add(&mut self, bar: &Bar, lanes: &[(f32, f32)]) {
        if bar.hours.1 < self.window.0 || bar.hours.0 > self.window.1 {
            return;
        }
        let first = self.bars.len();
        for &(top, bottom) in lanes {
            match self.bars.get_mut(first..).and_then(<[Bar]>::last_mut) {
                Some(last) if last.lanes.1 >= top - 1e-3 => last.lanes.1 = bottom,
                _ => self.bars.push(Bar { lanes: (top, bottom), ..bar.clone() }),
            }
        }
    }

    /// Leaves out the smallest bars if there are too many.
    fn bound(&mut self) {
        let surplus = self.bars.len().saturating_sub(BARS);
        if surplus > 0 {
            let size = |bar: &Bar| (bar.hours.1 - bar.hours.0) * f64::from(bar.lanes.1 - bar.lanes.0);
            let mut sizes: Vec<f64> = self.bars.iter().map(size).collect();
            sizes.select_nth_unstable_by(surplus, f64::total_cmp);
            let least = sizes.get(surplus).copied().unwrap_or_default();
            self.bars.retain(|bar| size(bar) >= least);
            self.left_out = format!("The {surplus} smallest bars are not shown.");
        }
    }

    /// The topmost bar at a position.
    pub fn at(&self, hours: f64, lane: f32) -> Option<&Bar> {
        let within = |bar: &&Bar| {
            (bar.hours.0..bar.hours.1).contains(&hours) && (bar.lanes.0..bar.lanes.1).contains(&lane)
        };
        self.bars.iter().rev().find(within)
    }
}

/// There are none unless a job is waiting.
fn notable(world: &World, first: Option<&Reservation>) -> Vec<Notable> {
    let Some(first) = first else { return Vec::new() };
    let (fleet, idle): (_, BTreeMap<_, _>) = (world.fleet(), idle_nodes(world).into_iter().collect_tree());
    let nodes =
        fleet.nodes().iter().map(|node| (node.id, first.nodes.contains(&node.id), idle.get(&node.id)));
    let notable = nodes.filter(|(_, is_reserved, idle)| *is_reserved || idle.is_some()).map(
        |(node, is_reserved, idle)| Notable {
            node: node.0,
            name: node_name(fleet, node),
            is_reserved,
            idle: idle.map(|count| counted((*count).into(), &format!("idle {}", unit(fleet)))),
        },
    );
    notable.collect()
}

fn shared(bars: &[Bar]) -> Vec<SharedBar> {
    let mut shared = Vec::from_iter(bars.iter().filter(|bar| bar.is_partial()).map(|bar| SharedBar {
        node: bar.lanes.0 as u32,
        kind: if bar.kind == Kind::UntilLimit { bar.kind } else { Kind::Runs },
        hours: bar.hours,
    }));
    shared.shared_sort_by(|one, other| one.node.cmp(&other.node).then(one.hours.0.total_cmp(&other.hours.0)));
    shared.dedup_by(|next, bar| {
        let overlaps = (next.node, next.kind) == (bar.node, bar.kind) && next.hours.0 <= bar.hours.1;
        if overlaps {
            bar.hours.1 = bar.hours.1.max(next.hours.1);
        }
        overlaps
    });
    shared
}

fn groups(fleet: &Fleet) -> Vec<Group> {
    let edges = |nodes: &[NodeId]| Some((nodes.iter().min()?.0 as f32, nodes.iter().max()?.0 as f32 + 1.0));
    let group =
        |rack: &switchyard_model::Rack| Some(Group { name: rack_name(rack.id), lanes: edges(&rack.nodes)? });
    fleet.racks().iter().filter_map(group).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::panic)]
    use super::super::{GanttView, LaneOf, Lanes};
    use super::*;
    use switchyard_actions::testing::{job, world};

    fn lanes(world: &World) -> (GanttView, NodeLanes) {
        let view = GanttView::of(world, &Accounts::of(world.jobs()), LaneOf::Node);
        let Lanes::Nodes(lanes) = &view.lanes else { panic!("{view:?}") };
        (view.clone(), NodeLanes::clone(lanes))
    }

    fn bars(view: &NodeLanes, kind: Kind) -> Vec<(u64, (f32, f32))> {
        view.bars.iter().filter(|bar| bar.kind == kind).map(|bar| (bar.job.0, bar.lanes)).collect()
    }

    #[test]
    fn bars_show_past_runs_time_limits_and_the_first_reservation() {
        let jobs = vec![job(7, "a", 1, 600, 3), job(8, "b", 2, 600, 4), job(9, "a", 3, 60, 1)];
        let world = world(4, jobs, 120);
        let (whole, view) = lanes(&world);
        assert_eq!(bars(&view, Kind::Ran), [(9, (3.0, 4.0))]);
        assert_eq!(bars(&view, Kind::Runs), [(7, (0.0, 3.0))]);
        assert_eq!(bars(&view, Kind::UntilLimit), [(7, (0.0, 3.0))]);
        assert_eq!(bars(&view, Kind::Reserved), [(8, (0.0, 4.0))]);
        assert!(view.bars.iter().any(|bar| bar.job == JobId(9) && bar.backfilled));
        let (at, first) = whole.shadow.unwrap();
        assert_eq!(first, JobId(8));
        assert_eq!(view.at(at + 0.01, 0.5).unwrap().job, JobId(8));
        assert_eq!(view.at(whole.now - 0.001, 3.5), None, "job 9 has ended");
        assert_eq!(view.groups.iter().map(|group| group.name.as_str()).collect::<Vec<_>>(), ["R1", "R2"]);
        assert!(whole.window.0.abs() < 1e-9 && whole.window.1 > at);
    }

    #[test]
    fn small_jobs_share_a_bar_and_a_failed_part_is_marked_on_its_node() {
        let mut world = switchyard_runs::run_source::RunSource::small_cluster().world().unwrap();
        world.run_until(SimTime::from_secs(600), u64::MAX);
        let fault = r#"{"inject": {"fault": "nvswitch_failed", "node": "n14", "nvswitch": 0}}"#;
        world.apply(serde_json::from_str(fault).unwrap()).unwrap();
        let (whole, view) = lanes(&world);
        assert_eq!(Vec::from_iter(view.marks.iter().map(|(node, _)| *node)), [NodeId(14)]);
        assert_eq!(
            Vec::from_iter(view.bands.iter().map(|band| (band.lanes, band.hours.0))),
            [((14.0, 15.0), whole.now)]
        );

        let small = Vec::from_iter(view.bars.iter().filter(|bar| bar.is_partial()));
        assert!(view.shared.len() < small.len());
        for bar in small {
            let covers = |one: &SharedBar| one.hours.0 <= bar.hours.0 && bar.hours.1 <= one.hours.1;
            assert!(view.shared.iter().any(|one| one.node == bar.lanes.0 as u32 && covers(one)), "{bar:?}");
        }
    }

    #[test]
    fn planned_starts_are_distinguished_from_the_reservation() {
        let jobs = vec![job(7, "a", 1, 600, 4), job(8, "b", 2, 600, 3), job(9, "a", 3, 600, 1)];
        let mut world = world(4, jobs, 10);
        world.apply(switchyard_sim::Command::SetPolicy("conservative-machine".into())).unwrap();
        switchyard_actions::testing::pass(&mut world, 20);
        let (_, view) = lanes(&world);
        assert_eq!(bars(&view, Kind::Reserved), [(8, (0.0, 3.0))]);
        let planned: Vec<u64> = bars(&view, Kind::Planned).iter().map(|(job, _)| *job).collect();
        assert_eq!(planned, [9]);
    }

    #[test]
    fn a_lost_attempt_stays_visible_after_the_next_one_starts() {
        let mut world = world(3, vec![job(7, "a", 1, 3_000, 2)], 60);
        world.apply(switchyard_sim::Command::CrashNode(NodeId(1))).unwrap();
        switchyard_actions::testing::pass(&mut world, 120);
        let (_, view) = lanes(&world);
        assert_eq!(bars(&view, Kind::Ran), [(7, (0.0, 2.0))]);
        assert_eq!(bars(&view, Kind::Runs), [(7, (0.0, 1.0)), (7, (2.0, 3.0))]);
    }
}
