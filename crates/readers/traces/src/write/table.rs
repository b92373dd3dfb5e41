//! Jobs as a table with a header, separated by commas. The columns are those that [`read`](crate::read) knows by their names.

use std::io;

use switchyard_model::{Oracle, Resources, Shape, SimDuration};
use switchyard_workload::{Status, Workload, has_only_node_count};

use super::{Lost, WriteReport, csv_row, given_limit, seconds};

const HEADER: &str = "job_id,submit,runtime,limit,nodes,tasks,cpus,gpus,memory_mib,user,account,partition,qos,qos_factor,status,wait";
const OPTIONAL: [&str; 2] = ["profile", "fewest_nodes"];

pub(super) fn is_written(head: &str) -> bool {
    let rest = head.lines().next().and_then(|header| header.strip_prefix(HEADER));
    rest.is_some_and(|rest| rest.split(',').all(|column| column.is_empty() || OPTIONAL.contains(&column)))
}

pub(super) fn write(workload: &Workload, out: &mut dyn io::Write) -> io::Result<WriteReport> {
    let oracle = Oracle::new();
    let has_profiles = workload.jobs.iter().any(|job| oracle.profile(&job.truth).is_some());
    let has_fewest_nodes = workload.jobs.iter().any(|job| job.spec.terms.options.fewest_nodes);
    let optional = [has_profiles.then_some(OPTIONAL[0]), has_fewest_nodes.then_some(OPTIONAL[1])];
    writeln!(out, "{}", csv_row(HEADER.split(',').chain(optional.into_iter().flatten())))?;
    let mut report = WriteReport::default();
    let origin = SimDuration::from_micros(workload.origin.as_micros());
    for (index, job) in workload.jobs.iter().enumerate() {
        let spec = &job.spec;
        let recorded = workload.recorded(index);
        let Resources { cpus, gpus, memory_mib } = *spec.shape.parts().1;
        let (nodes, tasks) = match spec.shape {
            Shape::Nodes { nodes, .. } => (nodes.to_string(), String::new()),
            Shape::Tasks { tasks, .. } => (String::new(), tasks.to_string()),
        };
        let amount = |count: u32| if has_only_node_count(spec) { String::new() } else { count.to_string() };
        let named = |status: Status| if status == Status::Unknown { "" } else { status.name() };
        let factor = if spec.qos.0 == 0 { String::new() } else { spec.qos.as_factor().to_string() };
        let runtime = oracle.runtime(&job.truth);
        let limit = given_limit(spec, recorded, runtime).unwrap_or_default();
        let profile = has_profiles.then(|| oracle.profile(&job.truth).map(String::from).unwrap_or_default());
        let fewest_nodes = has_fewest_nodes.then(|| spec.terms.options.fewest_nodes.to_string());
        let cells = [
            spec.id.0.to_string(),
            seconds((spec.submit + origin).as_micros()),
            seconds(runtime.as_micros()),
            limit,
            nodes,
            tasks,
            amount(cpus),
            amount(gpus),
            memory_mib.to_string(),
            spec.user.to_string(),
            spec.account.to_string(),
            spec.terms.partition.as_deref().unwrap_or_default().to_owned(),
            spec.terms.qos.as_deref().unwrap_or_default().to_owned(),
            factor,
            named(recorded.status).to_owned(),
            recorded.wait.map(|wait| seconds(wait.as_micros())).unwrap_or_default(),
        ];
        writeln!(out, "{}", csv_row(cells.into_iter().chain(profile).chain(fewest_nodes)))?;
        report.count(job, &[Lost::OtherTerms]);
    }
    Ok(report)
}
