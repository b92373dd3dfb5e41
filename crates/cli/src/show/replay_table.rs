//! The results of a replay as a text table.

use switchyard_engine::metric::{Metric, MetricUnit, Place};
use switchyard_engine::teams::TeamTable;
use switchyard_model::{JobId, SimDuration};
use switchyard_runs::fleet::described;
use switchyard_runs::resolve::SingleRun;

use super::{goodput, ledger, metrics, services, teams};
use crate::commands::replay::{ReplayArgs, ReplayResults};

pub(crate) fn page(args: &ReplayArgs, single: &SingleRun, results: &ReplayResults) -> String {
    let (fleet, workload, policy) = (&single.run.fleet, &single.instance.workload, &single.instance.policy);
    let (summary, price) = (&results.trial.summary, results.trial.price);
    let (slowdown, utilisation) = (summary.options.slowdown, summary.options.utilisation);
    let cell = |metric: Metric, show: &dyn Fn(f64) -> String| {
        metric.of(&results.trial).map_or_else(|| switchyard_format::NOTHING.to_owned(), show)
    };
    let mut rows = vec![
        ("workload", workload.name.to_string()),
        ("fleet", described(fleet)),
        ("policy", policy.name.to_string()),
        ("  order", policy.order.name().to_owned()),
        ("  discipline", policy.discipline.name().to_owned()),
        ("  placement", policy.placement.name().to_owned()),
        ("time limits", single.run.cluster.job_changes.limits.to_string()),
        ("overrun", args.input.overrun.name().to_owned()),
        ("jobs", summary.jobs.to_string()),
        ("never started", never_started(results)),
        ledger::timed_out(&results.replayed.ledger, fleet, price),
        ("backfilled", summary.backfilled.to_string()),
        ("mean wait", cell(Metric::MeanWait, &length)),
        ("median wait", cell(Metric::MedianWait, &length)),
        ("95th percentile wait", cell(Metric::P95Wait, &length)),
        ("maximum wait", cell(Metric::MaxWait, &length)),
        (
            "bounded slowdown",
            cell(Metric::Slowdown, &|mean| format!("{mean:.2} ({})", slowdown.definition())),
        ),
        (
            Metric::CpuUtilization.label(),
            format!("{:.2} % ({})", results.trial.allocated.cpus * 100.0, utilisation.definition()),
        ),
        ("makespan", length(summary.makespan_secs)),
    ];
    if let Some(share) = results.trial.allocated.gpus {
        rows.insert(rows.len() - 1, (Metric::GpuUtilization.label(), format!("{:.2} %", share * 100.0)));
    }
    for metric in Metric::shown_in(Place::ReplayTable) {
        let value = metric.of(&results.trial).filter(|_| metric.needs_row(&results.trial));
        rows.extend(value.map(|value| (metric.label(), metric_cell(metric, value))));
    }
    if summary.preemptions > 0 {
        rows.push(("preemptions", summary.preemptions.to_string()));
    }
    rows.extend(ledger::rows(&results.replayed.ledger, fleet, price));
    let mut table = super::table(&rows);
    if let Some(unmodeled) = results.trial.queue_notes.not_modeled() {
        table = format!("{}\n\n{table}", super::wrapped(&unmodeled));
    }
    if let Some(by_team) = TeamTable::of_policy(&[&results.trial.teams], price) {
        table += &format!("\n\n{}", teams::table(&by_team));
    }
    if let (Some(conditions), Some(measured)) = (&single.conditions(), &results.replayed.goodput) {
        table +=
            &format!("\n\n{}", goodput::page(conditions, measured, results.replayed.stopped, fleet, price));
    }
    if let Some(serving) = &results.replayed.serving {
        table += &format!("\n\n{}", services::page(serving, price));
    }
    match &results.metrics {
        Some(all) => format!("{table}\n\n{}", metrics::page(all, &results.trial, &workload.jobs)),
        None => table,
    }
}

fn metric_cell(metric: Metric, value: f64) -> String {
    let text = match metric.unit() {
        MetricUnit::Seconds => length(value),
        unit @ MetricUnit::Share => format!("{} %", unit.shown(value)),
        unit @ (MetricUnit::Ratio | MetricUnit::Dollars) => unit.shown(value),
        unit => format!("{} {}", unit.shown(value), unit.name()),
    };
    match metric {
        Metric::EffectiveCpuUtilization | Metric::EffectiveGpuUtilization => {
            format!("{text} (without interrupted attempts)")
        }
        Metric::Fragmentation => format!("{text} (free GPUs on partly used nodes)"),
        _ => text,
    }
}

/// The count and IDs of the jobs that never started.
fn never_started(results: &ReplayResults) -> String {
    let jobs: Vec<JobId> = results.replayed.run.never_started.iter().map(|(job, _)| *job).collect();
    if jobs.is_empty() { "0".to_owned() } else { format!("{}: {}", jobs.len(), super::jobs(&jobs)) }
}

fn length(secs: f64) -> String {
    let said = SimDuration::from_secs_f64(secs).unwrap_or_default();
    match secs {
        f64::MIN_POSITIVE..1.0 => format!("{secs:.4} s ({:.1} ms)", 1_000.0 * secs),
        ..60.0 => format!("{secs:.1} s"),
        _ => format!("{secs:.1} s ({said})"),
    }
}
