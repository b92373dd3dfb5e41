//! The queues of Kueue, Volcano and KAI in the cluster state, and the jobs that Kueue has admitted to them.

use std::sync::Arc;

use imbl::OrdMap;
use serde::{Deserialize, Serialize};
use switchyard_model::JobId;
use switchyard_queues::{Admission, Queues};

use super::{Applied, ClusterState, JobState, Op, Reply};

/// Why a job lost its quota.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Eviction {
    /// The job that needs the room, or the victim itself if there is none.
    pub by: JobId,
    /// The rule that allowed the eviction.
    pub cause: switchyard_queues::Cause,
}

/// The queues and admissions. They are part of snapshots and digests only if they aren't empty.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Quotas {
    #[serde(with = "as_text")]
    queues: Arc<Queues>,
    admissions: OrdMap<JobId, Admission>,
}

impl Quotas {
    pub(super) fn is_empty(&self) -> bool {
        self.admissions.is_empty() && *self.queues == Queues::default()
    }
}

impl ClusterState {
    /// The queues that Kueue, Volcano and KAI use. Other policies ignore them.
    pub const fn queues(&self) -> &Arc<Queues> {
        &self.quotas.queues
    }

    /// The pending and running jobs that hold quota under Kueue, by ID.
    pub fn admissions(&self) -> impl Iterator<Item = (JobId, &Admission)> {
        self.quotas.admissions.iter().map(|(job, admission)| (*job, admission))
    }

    /// The quota that a job holds under Kueue.
    pub fn admission(&self, job: JobId) -> Option<&Admission> {
        self.quotas.admissions.get(&job)
    }

    pub(crate) fn with_queues(mut self, queues: Arc<Queues>) -> Self {
        self.quotas.queues = queues;
        self
    }

    /// The attempt of a job that is running, or the one that it is waiting for.
    pub(crate) fn current_attempt(&self, job: JobId) -> Option<u32> {
        let record = self.job(job)?;
        match record.state {
            JobState::Pending => Some(record.attempt + 1),
            JobState::Running => Some(record.attempt),
            JobState::Finished(_) => None,
        }
    }

    pub(super) fn apply_queues(&mut self, op: &Op) -> Reply {
        op.change_queues(&mut self.quotas.queues);
        Reply::Accepted
    }

    pub(super) fn apply_admit(&mut self, job: JobId, attempt: u32, admission: &Admission) -> Applied {
        if self.current_attempt(job) != Some(attempt) {
            return Applied::Stale;
        }
        self.quotas.admissions.insert(job, admission.clone());
        Applied::Done
    }

    pub(super) fn release_quota(&mut self, job: JobId) -> Applied {
        self.quotas.admissions.remove(&job).map_or(Applied::Duplicate, |_| Applied::Done)
    }
}

impl Op {
    /// Makes the change to the queues that this request asks for, if any.
    pub(crate) fn change_queues(&self, queues: &mut Arc<Queues>) {
        match self {
            Op::SetQueues(new) => *queues = Arc::clone(new),
            Op::SetReclaim(on) => Arc::make_mut(queues).reclaim = Some(*on),
            _ => {}
        }
    }
}

/// Stores queues as JSON text, because the log's format can't hold arbitrary JSON values.
pub(crate) mod as_text {
    use std::sync::Arc;

    use serde::{Deserialize, Deserializer, Serialize, Serializer};
    use switchyard_queues::Queues;

    /// Digests cover this text, so it must not depend on whether serde_json keeps the order of keys.
    fn sorted(queues: &Queues) -> serde_json::Result<serde_json::Value> {
        let mut value = serde_json::to_value(queues)?;
        value.sort_all_objects();
        Ok(value)
    }

    pub(crate) fn serialize<S: Serializer>(queues: &Arc<Queues>, serializer: S) -> Result<S::Ok, S::Error> {
        let value = sorted(queues).map_err(serde::ser::Error::custom)?;
        if serializer.is_human_readable() {
            value.serialize(serializer)
        } else {
            serializer.serialize_str(&value.to_string())
        }
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Arc<Queues>, D::Error> {
        if deserializer.is_human_readable() {
            return Arc::deserialize(deserializer);
        }
        serde_json::from_str(&String::deserialize(deserializer)?).map_err(serde::de::Error::custom)
    }
}
