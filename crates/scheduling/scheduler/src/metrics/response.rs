//! Response time: from a job's submission to its first start.

use switchyard_model::{JobId, SimDuration};

use super::attempts::Attempts;
use super::statistics::TimeStats;
use crate::Run;

impl Run {
    /// The response time of each job that started, in order of job ID.
    pub fn response_times(&self) -> Vec<(JobId, SimDuration)> {
        let attempts = Attempts::of(&self.spans);
        let firsts = attempts.by_job().filter_map(<[_]>::first);
        firsts.map(|span| (span.job, span.start.since(span.submit))).collect()
    }

    /// The mean response time in seconds, or `None` if no job started.
    pub fn mean_response_secs(&self) -> Option<f64> {
        let times: Vec<SimDuration> = self.response_times().into_iter().map(|(_, time)| time).collect();
        (!times.is_empty()).then(|| TimeStats::of(times).mean_secs)
    }
}
