//! Job wait times since a given time.

use std::collections::BTreeMap;

use switchyard_model::{CollectTree, JobId, SimDuration, SimTime};
use switchyard_sim::{JobState, Op, World};

/// An interval during which a job was pending. A requeued job has several.
#[derive(Clone, Copy)]
pub(super) struct Wait {
    pub job: JobId,
    from: SimTime,
    /// `None` while the job is still pending.
    pub until: Option<SimTime>,
}

impl Wait {
    pub(super) fn lasts_at(&self, at: SimTime) -> bool {
        self.from <= at && self.until.is_none_or(|until| at < until)
    }

    /// How much of the wait falls between `from` and `to`.
    pub(super) fn between(&self, from: SimTime, to: SimTime) -> SimDuration {
        self.until.map_or(to, |until| until.min(to)).since(self.from.max(from))
    }
}

/// When each job was submitted, unless it was refused.
pub(super) fn submissions(world: &World) -> BTreeMap<JobId, SimTime> {
    let unanswered =
        world.login().asked().filter_map(|op| if let Op::Submit(spec) = op { Some(spec) } else { None });
    let accepted = world.cluster_state().jobs().values().map(|record| &record.spec);
    accepted.chain(unanswered).map(|spec| (spec.id, spec.submit)).collect_tree()
}

/// All waits that had not ended before `since`. A wait starts at submission, even if no leader has accepted the job.
pub(super) fn waits(world: &World, since: SimTime) -> Vec<Wait> {
    let (records, mut open) = (world.cluster_state().jobs(), submissions(world));
    let mut all = Vec::new();
    for attempt in (0..).map_while(|place| world.attempts().get(place)) {
        let job = attempt.job;
        all.extend(open.remove(&job).map(|from| Wait { job, from, until: Some(attempt.from) }));
        if let Some(requeued) = attempt.until.filter(|_| attempt.lost.is_some()) {
            open.insert(job, requeued);
        }
    }
    for (job, from) in open {
        let cancelled = records.get(job).filter(|record| matches!(record.state, JobState::Finished(_)));
        all.push(Wait { job, from, until: cancelled.map(|record| record.ended_at) });
    }
    all.retain(|wait| wait.until.is_none_or(|until| until >= since));
    all
}
