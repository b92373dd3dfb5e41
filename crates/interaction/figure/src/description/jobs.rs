//! The `jobs` attribute: one job on each line, as in `at=5min nodes=2 runs=20min limit=30min`.

use switchyard_model::{SimDuration, SimTime};
use switchyard_settings::values::whole;
use switchyard_sim::ListedJob;

use super::fields::{self, duration, place, quoted};
use super::{FigureError, MOST_GPUS, MOST_NODES};

const MOST_JOBS: u32 = 200;
const KEYS: &str = "at, nodes, gpus, runs, limit, team, name, count, every or yours";

/// One job of a description.
#[derive(Clone, Debug)]
pub(crate) struct JobLine {
    pub(crate) at: SimTime,
    pub(crate) nodes: u32,
    /// GPUs per node. Without it, the job takes whole nodes.
    pub(crate) gpus: Option<u32>,
    pub(crate) runs: SimDuration,
    pub(crate) limit: Option<SimDuration>,
    pub(crate) team: Option<String>,
    pub(crate) name: Option<String>,
    pub(crate) is_yours: bool,
    line: usize,
}

impl JobLine {
    pub(crate) fn limit(&self) -> SimDuration {
        self.limit.unwrap_or(self.runs)
    }

    pub(crate) fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
        let positive = |text| {
            let span = duration(text)?;
            if span < SimDuration::from_secs(1) { Err("expected at least 1s".to_owned()) } else { Ok(span) }
        };
        let name = |text: &str| match text.chars().count() {
            1..=40 => Ok(Some(text.to_owned())),
            _ => Err("expected 1 to 40 characters".to_owned()),
        };
        let result = match key {
            "at" => duration(value).map(|span| self.at = SimTime::ZERO + span),
            "nodes" => whole(value, 1, MOST_NODES).map(|count| self.nodes = count),
            "gpus" => whole(value, 1, MOST_GPUS).map(|count| self.gpus = Some(count)),
            "runs" => positive(value).map(|span| self.runs = span),
            "limit" => positive(value).map(|span| self.limit = Some(span)),
            "team" => name(value).map(|team| self.team = team),
            "name" => name(value).map(|text| self.name = text),
            _ => return Err(format!("unknown key; use {KEYS}")),
        };
        result.map_err(|expected| format!("{} is not valid; {expected}", quoted(value)))
    }

    /// Refuses a job that could never start.
    pub(super) fn check(&self, nodes: u32, gpus: u32) -> Result<(), FigureError> {
        let (key, problem) = match self.gpus {
            _ if self.nodes > nodes => {
                ("nodes", format!("the job needs {} nodes, but the cluster has {nodes}", self.nodes))
            }
            Some(wanted) if wanted > gpus => {
                ("gpus", format!("the job needs {wanted} GPUs per node, but a node has {gpus}"))
            }
            _ => return Ok(()),
        };
        Err(FigureError::new(&place("jobs", self.line, key), &problem))
    }

    /// The job as a scenario lists it. The 3D view colors jobs by account, so the reader's job gets its own.
    pub(crate) fn listed(&self) -> ListedJob {
        let mut job = ListedJob::default();
        (job.at, job.nodes, job.gpus, job.runs, job.limit) =
            (self.at, self.nodes, self.gpus, self.runs, self.limit());
        job.account = self.team.as_deref().unwrap_or(if self.is_yours { "you" } else { "others" }).into();
        (job.label, job.yours) = (self.name.as_deref().map(Into::into), self.is_yours);
        job.user = job.account.clone();
        job
    }
}

pub(super) fn read(text: &str) -> Result<Vec<JobLine>, FigureError> {
    let mut jobs: Vec<JobLine> = Vec::new();
    for (line, fields) in fields::lines("jobs", text)?.into_iter().enumerate() {
        fields::check_unique("jobs", line, &fields)?;
        let refuse = |key: &str, problem: &str| FigureError::new(&place("jobs", line, key), &problem);
        let (at, runs) = (SimTime::ZERO, SimDuration::ZERO);
        let mut job = JobLine {
            at,
            nodes: 1,
            gpus: None,
            runs,
            limit: None,
            team: None,
            name: None,
            is_yours: false,
            line,
        };
        let (mut count, mut every) = (1, SimDuration::ZERO);
        for field in fields {
            let result = match field.key.as_str() {
                "yours" if field.value.is_empty() => {
                    job.is_yours = true;
                    Ok(())
                }
                "yours" => Err("write it without a value".to_owned()),
                "count" => whole(&field.value, 1, MOST_JOBS).map(|value| count = value),
                "every" => duration(&field.value).map(|value| every = value),
                key => job.set(key, &field.value),
            };
            result.map_err(|problem| refuse(&field.key, &problem))?;
        }
        if job.runs.is_zero() {
            return Err(refuse("runs", "it is missing; say how long the job runs, as in runs=20min"));
        }
        if job.is_yours && (count > 1 || jobs.iter().any(|other| other.is_yours)) {
            return Err(refuse("yours", "only one job can be yours"));
        }
        if jobs.len() + count as usize > MOST_JOBS as usize {
            return Err(refuse("", &format!("a figure can have at most {MOST_JOBS} jobs")));
        }
        for index in 0..count {
            jobs.push(JobLine { at: job.at + every.saturating_mul(index.into()), ..job.clone() });
        }
    }
    Ok(jobs)
}
