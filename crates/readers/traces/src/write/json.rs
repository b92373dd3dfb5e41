//! Jobs as one JSON object with all that they hold; times in seconds.

use std::borrow::Cow;
use std::io;

use serde::{Deserialize, Serialize};
use switchyard_model::{
    FleetSpec, Job, JobConstraints, NamedResources, Oracle, PerMille, Resources, Shape, SimDuration, SimTime,
};
use switchyard_workload::{Status, Workload, declared_nodes};

use super::WriteReport;

/// What the member `format` says.
pub(crate) const FORMAT: &str = "switchyard-jobs";

/// The file as it is read back.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct JsonFile {
    pub(crate) format: String,
    #[serde(default)]
    pub(crate) name: String,
    #[serde(default)]
    pub(crate) unix_start_s: Option<u64>,
    #[serde(default)]
    pub(crate) processors: Option<u32>,
    #[serde(default)]
    pub(crate) fleet: Option<FleetSpec>,
    /// Whether the run begins at second 0, and not with the first submission.
    #[serde(default)]
    pub(crate) from_zero: bool,
    /// The site of a run that the page exported. It is only read when the scenario is run.
    #[serde(default)]
    pub(crate) environment: Option<serde::de::IgnoredAny>,
    pub(crate) jobs: Vec<JsonJob<'static>>,
}

/// The head of the file.
#[derive(Serialize)]
struct Head<'a> {
    format: &'a str,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    from_zero: bool,
    name: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    unix_start_s: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    processors: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    fleet: Option<&'a FleetSpec>,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct JsonJob<'a> {
    pub(crate) id: u64,
    pub(crate) submit_s: f64,
    pub(crate) runtime_s: f64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) limit_s: Option<f64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) nodes: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) tasks: Option<u32>,
    /// The resources of each node or task.
    pub(crate) each: Resources,
    /// The job's named resources per node.
    #[serde(default, skip_serializing_if = "NamedResources::is_empty")]
    pub(crate) resources: NamedResources,
    #[serde(default)]
    pub(crate) user: Cow<'a, str>,
    #[serde(default)]
    pub(crate) account: Cow<'a, str>,
    #[serde(default, skip_serializing_if = "is_zero")]
    pub(crate) qos_factor_per_mille: PerMille,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) terms: Cow<'a, JobConstraints>,
    #[serde(default, skip_serializing_if = "str::is_empty")]
    pub(crate) status: Cow<'a, str>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) wait_s: Option<f64>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) limit_assumed: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) profile: Option<String>,
}

fn is_zero(factor: &PerMille) -> bool {
    factor.0 == 0
}

fn is_default(terms: &JobConstraints) -> bool {
    *terms == JobConstraints::default()
}

pub(super) fn is_written(head: &str) -> bool {
    head.starts_with(&format!("{{\"format\":\"{FORMAT}\","))
}

/// The jobs as JSON. With `from_zero`, a reader keeps their submit times instead of moving the first one to time 0.
///
/// # Errors
/// When a job can't be serialized.
pub fn jobs_json(workload: &Workload, from_zero: bool) -> io::Result<String> {
    let mut bytes = Vec::new();
    write(workload, from_zero, &mut bytes)?;
    String::from_utf8(bytes).map_err(io::Error::other)
}

pub(super) fn write(
    workload: &Workload,
    from_zero: bool,
    out: &mut dyn io::Write,
) -> io::Result<WriteReport> {
    let declared = declared_nodes(workload);
    let head = Head {
        format: FORMAT,
        from_zero,
        name: &workload.name,
        unix_start_s: workload.unix_start,
        processors: workload.declared_procs,
        fleet: workload.made_for.as_ref().or(declared.as_ref()),
    };
    let head = serde_json::to_string(&head)?;
    write!(out, "{},\"jobs\":[", head.strip_suffix('}').unwrap_or(&head))?;
    let mut report = WriteReport::default();
    for (index, job) in workload.jobs.iter().enumerate() {
        out.write_all(if index == 0 { b"\n" } else { b",\n" })?;
        serde_json::to_writer(&mut *out, &json_job(workload, index, job))?;
        report.count(job, &[]);
    }
    out.write_all(b"\n]}\n")?;
    Ok(report)
}

fn json_job<'a>(workload: &Workload, index: usize, job: &'a Job) -> JsonJob<'a> {
    let (spec, oracle) = (&job.spec, Oracle::new());
    let recorded = workload.recorded(index);
    let origin = SimDuration::from_micros(workload.origin.as_micros());
    let (nodes, tasks) = match spec.shape {
        Shape::Nodes { nodes, .. } => (Some(nodes), None),
        Shape::Tasks { tasks, .. } => (None, Some(tasks)),
    };
    let status = if recorded.status == Status::Unknown { "" } else { recorded.status.name() };
    // Begin times are relative to the run, so add the origin.
    let begin = if spec.terms.begin == SimTime::ZERO { SimTime::ZERO } else { spec.terms.begin + origin };
    let resources = spec.terms.resources.clone();
    let terms = if begin == spec.terms.begin && resources.is_empty() {
        Cow::Borrowed(&spec.terms)
    } else {
        // Named resources have their own key.
        Cow::Owned(JobConstraints { begin, resources: NamedResources::new(), ..spec.terms.clone() })
    };
    JsonJob {
        id: spec.id.0,
        submit_s: (spec.submit + origin).as_secs_f64(),
        runtime_s: oracle.runtime(&job.truth).as_secs_f64(),
        limit_s: Some(spec.limit.as_secs_f64()),
        nodes,
        tasks,
        each: *spec.shape.parts().1,
        resources,
        user: Cow::Borrowed(&spec.user),
        account: Cow::Borrowed(&spec.account),
        qos_factor_per_mille: spec.qos,
        terms,
        status: Cow::Borrowed(status),
        wait_s: recorded.wait.map(SimDuration::as_secs_f64),
        limit_assumed: recorded.limit_assumed,
        profile: oracle.profile(&job.truth).map(String::from),
    }
}
