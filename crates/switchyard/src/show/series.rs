//! The curves of a result as a table.

use serde_json::Value;
use switchyard_model::SimTime;
use switchyard_report::notebook::{Plots, Side};
use switchyard_scheduler::metrics::Series;

use crate::Table;

/// The interval between two consecutive changes in one run's curves.
struct Row<'a> {
    side: &'a Side<'a>,
    at: SimTime,
    until: SimTime,
}

pub(super) fn table(plots: &Plots<'_>) -> Table {
    let mut rows = Vec::new();
    for side in &plots.sides {
        let curves = &side.curves;
        let steps = [&curves.pending, &curves.running, &curves.gpus, &curves.cpus].map(Series::steps);
        let changes = steps.into_iter().flatten().map(|step| step.at).filter(|at| *at < SimTime::MAX);
        let mut moments: Vec<SimTime> = changes.chain([SimTime::ZERO]).chain(plots.now).collect();
        moments.sort();
        moments.dedup();
        let ends = moments.iter().skip(1).chain(moments.last());
        rows.extend(moments.iter().zip(ends).map(|(&at, &until)| Row { side, at, until }));
    }
    let mut table = Table::default();
    let mut add = |name, value: &dyn Fn(&Row<'_>) -> Value| table.add(name, &rows, value);
    if plots.sides.len() > 1 {
        add("policy", &|row| row.side.name.as_str().into());
    }
    add("time_s", &|row| (row.at + plots.origin.since(SimTime::ZERO)).as_secs_f64().into());
    add("duration_s", &|row| row.until.since(row.at).as_secs_f64().into());
    add("pending_jobs", &|row| row.side.curves.pending.at(row.at).into());
    add("running_jobs", &|row| row.side.curves.running.at(row.at).into());
    let share = |busy: u64, all: u32| Value::from(busy as f64 / f64::from(all.max(1)));
    if plots.sides.iter().any(|side| side.capacity.gpus > 0) {
        add("busy_gpus", &|row| row.side.curves.gpus.at(row.at).into());
        add("gpu_utilization", &|row| share(row.side.curves.gpus.at(row.at), row.side.capacity.gpus));
    }
    if plots.sides.iter().any(|side| side.capacity.cpus > 0) {
        add("busy_cpus", &|row| row.side.curves.cpus.at(row.at).into());
        add("cpu_utilization", &|row| share(row.side.curves.cpus.at(row.at), row.side.capacity.cpus));
    }
    table
}
