//! What a scheduler decides, and the steps that led there.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use switchyard_model::JobId;

use crate::{Admission, Binding, Job, PodKey, SearchBudget};

/// Longer explanations keep their first steps and their last one.
const MAX_STEPS: usize = 40;

/// One thing that a cycle did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// The job that the decision was made for. For an eviction, this is the job that needs the room, or the victim if
    /// there is none.
    pub job: JobId,
    /// What was done.
    pub action: Action,
    /// The reasoning since this job's previous decision in the cycle. Empty unless the scheduler is explaining.
    pub steps: Vec<Step>,
}

/// What a [`Decision`] did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Kueue granted quota to the job.
    Admit(Admission),
    /// Volcano moved the job from Pending to Inqueue.
    Enqueue,
    /// These pods of the job were bound, in this order.
    Bind(Vec<(PodKey, Binding)>),
    /// These pods are now terminating. The caller removes them when they are gone. Under Kueue, a victim is evicted whole,
    /// so this also lists its pods that had no node.
    Evict(Vec<PodKey>, Cause),
}

/// Why pods were evicted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Cause {
    /// Evicted for a job in the same queue.
    Preempt,
    /// Evicted for a job in another queue.
    Reclaim,
    /// Evicted for a job in another queue that is itself borrowing (Kueue).
    ReclaimWhileBorrowing,
    /// Evicted to even out borrowing (Kueue).
    FairSharing,
    /// Evicted to restart on other nodes (KAI).
    Consolidation,
    /// The job stayed below its minimum for too long: Kueue's `waitForPodsReady`, or a stale gang in KAI.
    Timeout,
}

/// One step of a scheduler's reasoning, such as "Spare job 3." and "Genomics is back within its quota."
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    /// What kind of step it is.
    pub kind: StepKind,
    /// The job to highlight.
    pub job: JobId,
    /// A sentence of about 40 characters.
    pub text: String,
    /// A sentence with the reason or the numbers.
    pub detail: String,
    /// The subject and predicate of `text`, if its subject is a job.
    #[serde(default)]
    parts: Option<(String, String)>,
    /// If a setting decided this step, the sentence that names it and the rest of the explanation.
    #[serde(default)]
    cause_first: Option<(String, String)>,
}

impl Step {
    pub(crate) fn new(kind: StepKind, job: JobId, text: impl Into<Sentence>, detail: String) -> Step {
        let Sentence { text, parts } = text.into();
        Step { kind, job, text, detail, parts, cause_first: None }
    }

    /// Adds a sentence about the setting that decided this step, and perhaps another that follows from it.
    pub(crate) fn add_cause(&mut self, (cause, more): (String, Option<String>)) {
        let more = more.map(|more| format!(" {more}")).unwrap_or_default();
        let rest = format!("{more} {} {}", self.text, self.detail).trim().to_owned();
        self.detail = format!("{} {cause}{more}", self.detail);
        self.cause_first = Some((cause, rest));
    }

    /// A step whose text has `job` as its subject. `predicate` is the rest, such as "has quota."
    pub fn about(kind: StepKind, job: &Job, predicate: &str, detail: String) -> Step {
        Step::new(kind, job.id, about(job.title(), predicate), detail)
    }
}

/// The text of a step.
#[derive(Clone)]
pub(crate) struct Sentence {
    text: String,
    parts: Option<(String, String)>,
}

impl From<String> for Sentence {
    fn from(text: String) -> Sentence {
        Sentence { text, parts: None }
    }
}

/// A sentence whose subject is the job with this title. A [`Verdict`] on that job says "It" instead.
pub(crate) fn about(title: &str, predicate: &str) -> Sentence {
    Sentence { text: format!("{title} {predicate}"), parts: Some((title.to_owned(), predicate.to_owned())) }
}

/// Why a job is pending, worded to follow a sentence that has named the job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The kind of the scheduler's last step.
    pub kind: StepKind,
    /// A short sentence.
    pub text: String,
    /// A sentence with the numbers; may be empty.
    pub detail: String,
}

impl Verdict {
    /// The verdict on the job called `name`, from the last step that [`explain_pending`](crate::QueueScheduler::explain_pending)
    /// has for it.
    pub fn of(name: &str, last: Option<&Step>) -> Verdict {
        let plain = |kind, text: &str| Verdict { kind, text: text.to_owned(), detail: String::new() };
        match last {
            None => plain(StepKind::Wait, "It is waiting for pods to terminate."),
            Some(Step { kind: StepKind::Start, .. }) => plain(StepKind::Start, "It can start now."),
            Some(Step { kind: StepKind::Evict, .. }) => {
                plain(StepKind::Evict, "It can preempt other jobs to make room.")
            }
            Some(Step { kind, cause_first: Some((cause, rest)), .. }) => {
                Verdict { kind: *kind, text: cause.clone(), detail: rest.clone() }
            }
            Some(step) => {
                let text = match &step.parts {
                    Some((subject, predicate)) if subject == name => format!("It {predicate}"),
                    _ => step.text.clone(),
                };
                Verdict { kind: step.kind, text, detail: step.detail.clone() }
            }
        }
    }
}

/// The kinds of [`Step`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StepKind {
    /// Something that the scheduler checked.
    Check,
    /// The scheduler chose a victim.
    Evict,
    /// The scheduler passed over a possible victim.
    Spare,
    /// The scheduler admitted or started the job.
    Start,
    /// The job stays pending because of its queue's quota, share or limit.
    NoQuota,
    /// The job stays pending because no nodes have room.
    NoRoom,
    /// The job stays pending for another reason, such as a job ahead of it or terminating pods.
    Wait,
}

/// Collects a cycle's decisions. The code that decides also writes the steps, so the two can't disagree.
#[derive(Debug, Default)]
pub(crate) struct Log {
    pub(crate) explains: bool,
    /// Whether the cycle only runs to find out why jobs are pending.
    pub(crate) explains_pending: bool,
    /// Whether to also record why each search for victims failed. Such a step is never a job's last one.
    pub(crate) explains_failures: bool,
    /// Whether the cycle also goes without the caches and bounds that an explanation may use.
    pub(crate) is_exhaustive: bool,
    /// The latest reason why each job is pending, which becomes its last step. Empty unless `explains_pending` is set.
    pub(crate) verdicts: BTreeMap<JobId, Step>,
    pub(crate) decisions: Vec<Decision>,
    pub(crate) budget: SearchBudget,
    /// The steps that haven't led to a decision, by the job being scheduled.
    pub(crate) steps: BTreeMap<JobId, Vec<Step>>,
}

impl Log {
    /// Creates the log for a cycle that only runs to find out why jobs are pending.
    pub(crate) fn of_pending() -> Log {
        Log { explains: true, explains_pending: true, ..Log::default() }
    }

    /// Adds a step to a job's reasoning. `step` is only called when explaining.
    pub(crate) fn note(&mut self, job: JobId, step: impl FnOnce() -> Step) {
        if self.explains {
            let steps = self.steps.entry(job).or_default();
            steps.truncate(MAX_STEPS - 1);
            steps.push(step());
        }
    }

    pub(crate) fn step_count(&self, job: JobId) -> usize {
        self.steps.get(&job).map_or(0, Vec::len)
    }

    /// Drops the steps of an attempt that was abandoned.
    pub(crate) fn truncate(&mut self, job: JobId, count: usize) {
        self.steps.entry(job).and_modify(|steps| steps.truncate(count));
    }

    pub(crate) fn decide(&mut self, job: JobId, action: Action) {
        let steps = self.steps.remove(&job).unwrap_or_default();
        self.decisions.push(Decision { job, action, steps });
    }
}
