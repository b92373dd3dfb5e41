//! The charts of a replay.

use switchyard_model::SimTime;
use switchyard_report::chart::{Chart, gantt, sheet};
use switchyard_runs::fleet::described;
use switchyard_runs::replay::Replayed;
use switchyard_runs::resolve::SingleRun;
use switchyard_scheduler::Run;
use switchyard_scheduler::metrics::{Curves, Series};

use crate::failure::Failure;
use crate::output::Output;
use crate::picture;

const WIDTH: u32 = 1200;

/// Writes the charts that the arguments request.
pub(crate) fn write(
    curves_file: Option<&Output>,
    gantt_file: Option<&Output>,
    single: &SingleRun,
    replayed: &Replayed,
) -> Result<(), Failure> {
    let (fleet, workload, policy) = (&single.run.fleet, &single.instance.workload, &single.instance.policy);
    if let Some(file) = curves_file {
        let curves = replayed.curves(&workload.jobs);
        picture::write(file, &sheet(&panels(single, &curves, &replayed.run), &[], WIDTH))?;
    }
    if let Some(file) = gantt_file {
        let caption = format!("{} on {}, {}", workload.name, described(fleet), policy.name);
        picture::write(file, &gantt(replayed.occupancy(), fleet, &caption, WIDTH))?;
    }
    Ok(())
}

fn panels<'a>(single: &SingleRun, curves: &'a Curves, run: &Run) -> Vec<Chart<'a>> {
    let until = run.spans.iter().map(|span| span.end).max().unwrap_or(SimTime::ZERO);
    let all = single.run.fleet.capacity();
    let panel = |what: &str, series: &'a Series, whole: Option<f64>| Chart {
        title: what.to_owned(),
        curves: vec![series],
        until,
        whole,
        stretch: None,
    };
    let mut panels = vec![
        panel(
            &format!("{}, {}: pending jobs", single.instance.workload.name, single.instance.policy.name),
            &curves.pending,
            None,
        ),
        panel("running jobs", &curves.running, None),
        panel("CPUs in use", &curves.cpus, Some(f64::from(all.cpus.max(1)))),
    ];
    if all.gpus > 0 {
        panels.push(panel("GPUs in use", &curves.gpus, Some(f64::from(all.gpus))));
    }
    panels
}
