//! Finds jobs that hold GPUs and do no work, by the rules of gpu-reaper (9344a5e): alert, then drain their nodes, then cancel.
//!
//! It watches each job that is the only GPU job on its nodes. It takes a sample every 2 minutes and evaluates the last
//! 20 minutes. It checks these conditions in order, and gives no verdict if one holds:
//!
//! 1. The job is younger than 15 min. Those samples are dropped, so the first verdict takes 32 min.
//! 2. A node has fewer than 8 readable samples.
//! 3. Samples are over 3 min apart, or the newest is that old. Escalation starts over.
//! 4. Any GPU reached 15% utilization.
//! 5. A node's samples span less than 17 min.
//!
//! | signature | evidence | strongest action |
//! |---|---|---|
//! | idle | under 5% of memory, no process, under 60 W | cancel |
//! | hung | memory held, processes, peak under 1% | drain |
//! | starved | memory held, peak from 1 to 15% | alert |
//! | unknown | none of these | alert |
//!
//! It alerts first, and drains the nodes 1 h after the first bad sample. It cancels after 4 h, once the nodes have been
//! drained for 20 min. In the real tool, canceling is a separate option.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, SimDuration, SimTime};

use super::{GPU_MEMORY_MIB, GpuReading};

const fn minutes(count: u64) -> SimDuration {
    SimDuration::from_secs(60 * count)
}

/// The interval between reaper cycles.
pub const INTERVAL: SimDuration = minutes(2);
/// The warm-up period. A younger job isn't evaluated, and its samples are dropped.
pub const WARM_UP: SimDuration = minutes(15);
/// The window of samples that is evaluated.
pub const WINDOW: SimDuration = minutes(20);
/// The longest allowed gap between samples. A longer one counts as a collector fault.
pub const MOST_GAP: SimDuration = minutes(3);
/// The minimum number of samples per node within the window.
pub const LEAST_SAMPLES: usize = 8;
/// The time from the first sample of a breach until the job's nodes are drained.
pub const DRAIN_AFTER: SimDuration = minutes(60);
/// The time from the first sample of a breach until the job is canceled. In gpu-reaper, this stage is optional.
pub const CANCEL_AFTER: SimDuration = minutes(240);
/// The utilization, in percent, at which a GPU counts as working.
const ALIVE: u32 = 15;
/// Below this a GPU draws idle power.
const IDLE_WATTS: u32 = 60;

/// A job's escalation stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[allow(missing_docs, reason = "the names are the tool's")]
pub enum Verdict {
    #[default]
    Healthy,
    Alert,
    Drain,
    Cancel,
}

impl Verdict {
    /// The name in lowercase.
    pub const fn word(self) -> &'static str {
        ["healthy", "alert", "drain", "cancel"][self as usize]
    }
}

/// The pattern of a job's low GPU utilization.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Signature {
    /// No memory in use, no process and idle power draw. It can escalate to cancellation.
    Idle,
    /// Memory in use, with processes, and utilization below 1%. It escalates no further than a drain.
    Hung,
    /// Memory in use, and utilization from 1% to 15%. It only raises an alert.
    Starved,
    /// Any other pattern. It only raises an alert.
    Unknown,
}

impl Signature {
    /// The name in lowercase.
    pub const fn word(self) -> &'static str {
        ["idle", "hung", "starved", "unknown"][self as usize]
    }
}

/// One sample of a job's GPUs on one node. Each value is the maximum over those GPUs, or `None` if any of them couldn't
/// be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "as in a reading")]
pub struct Sample {
    pub at: SimTime,
    pub utilisation: Option<u32>,
    pub memory_mib: Option<u32>,
    pub watts: Option<u32>,
    pub has_processes: Option<bool>,
}

impl Sample {
    /// Combines the readings of `gpus` into one sample.
    pub fn of(at: SimTime, gpus: &[Option<GpuReading>]) -> Self {
        let most = |value: fn(GpuReading) -> u32| {
            gpus.iter().try_fold(0, |most, gpu| Some(value((*gpu)?).max(most)))
        };
        Sample {
            at,
            utilisation: most(|gpu| gpu.utilisation),
            memory_mib: most(|gpu| gpu.memory_mib),
            watts: most(|gpu| gpu.watts),
            has_processes: most(|gpu| gpu.process.is_some().into()).map(|any| any > 0),
        }
    }
}

/// A running job with GPUs, as one cycle sees it.
#[derive(Clone, Copy, Debug)]
pub struct Allocation<'a> {
    /// The job's ID.
    pub job: JobId,
    /// When this attempt began.
    pub start: SimTime,
    /// The sample from each of the job's nodes in this cycle.
    pub samples: &'a [Option<Sample>],
    /// Whether all its nodes are drained, by what the controller says.
    pub is_drained: bool,
}

/// The reason that a job isn't in breach.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The job is still in its warm-up period.
    WarmUp,
    /// Samples are missing, old or unreadable: the collector's fault, not the job's.
    NoEvidence,
    /// There are too few samples so far.
    TooShort,
    /// A GPU has worked within the window.
    Alive,
}

/// A job's period of low utilization, and the action that is due.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Breach {
    /// The pattern of low utilization.
    pub signature: Signature,
    /// The stage, which is `Alert` or higher.
    pub verdict: Verdict,
    /// Whether the job reached this stage in this cycle.
    pub is_new: bool,
    /// The time of the breach's first sample.
    pub since: SimTime,
}

#[derive(Clone, Debug, Default)]
struct Watch {
    start: SimTime,
    /// The samples of each node, oldest first.
    samples: Vec<Vec<Sample>>,
    breach_since: Option<SimTime>,
    reached: Verdict,
    /// When the drain was first seen to have happened.
    drained_at: Option<SimTime>,
}

/// What the daemon remembers of the running jobs.
#[derive(Clone, Debug, Default)]
pub struct Reaper {
    jobs: BTreeMap<JobId, Watch>,
}

impl Reaper {
    /// Forgets the jobs for which `runs` returns `false`.
    pub fn retain(&mut self, runs: &dyn Fn(JobId) -> bool) {
        self.jobs.retain(|job, _| runs(*job));
    }

    /// Evaluates one job for one cycle. With `acts_on_absent_evidence`, missing readings count as 0, as they would in a
    /// careless daemon.
    ///
    /// # Errors
    /// When the job isn't in breach. The error gives the reason.
    pub fn judge(
        &mut self,
        job: &Allocation<'_>,
        now: SimTime,
        acts_on_absent_evidence: bool,
    ) -> Result<Breach, Reason> {
        let watch = self.jobs.entry(job.job).or_default();
        if watch.start != job.start || watch.samples.len() != job.samples.len() {
            *watch =
                Watch { start: job.start, samples: vec![Vec::new(); job.samples.len()], ..Watch::default() };
        }
        if now.since(job.start) < WARM_UP {
            return Err(Reason::WarmUp);
        }
        for (kept, new) in watch.samples.iter_mut().zip(job.samples) {
            let new = if acts_on_absent_evidence { Some(filled_with_zeros(*new, now)) } else { *new };
            let is_next = |new: &Sample| kept.last().is_none_or(|last| last.at < new.at);
            let usable = new.filter(|new| {
                new.utilisation.is_some() && new.at.since(job.start) >= WARM_UP && is_next(new)
            });
            kept.extend(usable);
            kept.retain(|sample| now.since(sample.at) <= WINDOW);
        }
        let signature = signature(&watch.samples, now).inspect_err(|_| {
            (watch.breach_since, watch.reached, watch.drained_at) = (None, Verdict::Healthy, None);
        })?;
        Ok(watch.escalate(signature, job.is_drained, now))
    }
}

fn filled_with_zeros(sample: Option<Sample>, now: SimTime) -> Sample {
    let fresh = sample.filter(|sample| now.since(sample.at) <= MOST_GAP);
    let value = |of: fn(Sample) -> Option<u32>| Some(fresh.and_then(of).unwrap_or(0));
    Sample {
        at: now,
        utilisation: value(|sample| sample.utilisation),
        memory_mib: value(|sample| sample.memory_mib),
        watts: value(|sample| sample.watts),
        has_processes: Some(fresh.and_then(|sample| sample.has_processes).unwrap_or(false)),
    }
}

/// Classifies the samples. The checks follow gpu-reaper's order: no samples, too few, gaps, peak, coverage.
fn signature(nodes: &[Vec<Sample>], now: SimTime) -> Result<Signature, Reason> {
    let any_node = |test: &dyn Fn(&[Sample]) -> bool| nodes.iter().any(|samples| test(samples));
    let all = || nodes.iter().flatten();
    if nodes.is_empty() || any_node(&<[Sample]>::is_empty) {
        return Err(Reason::NoEvidence);
    }
    if any_node(&|samples| samples.len() < LEAST_SAMPLES) {
        return Err(Reason::TooShort);
    }
    let has_gap = |samples: &[Sample]| {
        let next = samples.iter().skip(1).map(|sample| sample.at).chain([now]);
        samples.iter().zip(next).any(|(sample, next)| next.since(sample.at) > MOST_GAP)
    };
    if any_node(&has_gap) {
        return Err(Reason::NoEvidence);
    }
    let peak = all().filter_map(|sample| sample.utilisation).max().unwrap_or(0);
    if peak >= ALIVE {
        return Err(Reason::Alive);
    }
    if any_node(&|samples| samples[samples.len() - 1].at.since(samples[0].at) < WINDOW - MOST_GAP) {
        return Err(Reason::TooShort);
    }
    // The newest samples show what the job holds, and the peak shows whether it does any work.
    let newest = || nodes.iter().filter_map(|samples| samples.last());
    let holds = |sample: &Sample| sample.memory_mib.map(|held| u64::from(held) * 20 >= GPU_MEMORY_MIB.into());
    let is_empty = |sample: &Sample| {
        holds(sample) == Some(false)
            && sample.has_processes == Some(false)
            && sample.watts.is_some_and(|watts| watts < IDLE_WATTS)
    };
    let is_held = newest().any(|sample| holds(sample) == Some(true));
    Ok(match () {
        () if all().all(is_empty) => Signature::Idle,
        () if is_held && peak >= 1 => Signature::Starved,
        () if is_held && newest().any(|sample| sample.has_processes == Some(true)) => Signature::Hung,
        () => Signature::Unknown,
    })
}

impl Watch {
    /// Moves to the next stage if enough time has passed, the signature allows it, and the previous stage was
    /// reached in an earlier cycle.
    fn escalate(&mut self, signature: Signature, is_drained: bool, now: SimTime) -> Breach {
        let first = self.samples.iter().filter_map(|samples| samples.first()).map(|sample| sample.at).max();
        let since = *self.breach_since.get_or_insert(first.unwrap_or(now));
        self.drained_at =
            (is_drained && self.reached >= Verdict::Drain).then(|| self.drained_at.unwrap_or(now));
        let may_drain =
            matches!(signature, Signature::Idle | Signature::Hung) && self.reached >= Verdict::Alert;
        let may_cancel =
            signature == Signature::Idle && self.drained_at.is_some_and(|at| now.since(at) >= WINDOW);
        let verdict = match now.since(since) {
            dwell if dwell >= CANCEL_AFTER && may_cancel => Verdict::Cancel,
            dwell if dwell >= DRAIN_AFTER && may_drain => Verdict::Drain,
            _ => Verdict::Alert,
        };
        let is_new = verdict > self.reached;
        self.reached = self.reached.max(verdict);
        Breach { signature, verdict, is_new, since }
    }
}
