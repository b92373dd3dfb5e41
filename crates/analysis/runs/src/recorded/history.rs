//! What a trace recorded, and how a replay is judged against it.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Destination, Fleet, JobId, JobSpec, Oracle, Resources, SimDuration, Site};
use switchyard_scheduler::Policy;
use switchyard_workload::Workload;

use super::calibration::{self, Calibration};
use super::ceilings::{self, Ceiling};
use super::check::{Calibrated, Check, Missing};
use super::occupancy::{self, Downtime, PastRun};
use crate::replay::Replayed;

/// A job that has a recorded wait.
#[derive(Clone, Debug)]
pub(super) struct PastJob {
    pub(super) spec: Arc<JobSpec>,
    pub(super) limit: SimDuration,
    pub(super) run: PastRun,
}

/// The recorded waits of a trace, and what they suggest about the cluster that it ran on.
#[derive(Clone, Debug)]
pub struct History {
    pub(super) jobs: Vec<PastJob>,
    /// The Unix time of the first submission, if the trace has dates.
    pub(super) unix_start: Option<u64>,
    pub(super) is_guess: bool,
    pub(super) is_sample: bool,
    /// Whether the replay's cluster is clearly smaller or larger than the real one was.
    pub(super) has_other_size: bool,
    pub(super) reservations: usize,
    /// The partition that the most jobs name although the site lacks it.
    pub(super) unknown_partition: Option<Arc<str>>,
    /// The total time that jobs spent pending during inferred stops.
    pub(super) stopped_secs: f64,
    pub(super) inferred: Calibration,
    pub(super) ceilings: Vec<Ceiling>,
}

/// How long the jobs waited under one policy.
#[derive(Clone, Debug, Default, serde::Serialize, serde::Deserialize)]
pub struct Waits {
    pub policy: Arc<str>,
    /// Each job's wait. A later entry for a job replaces an earlier one.
    pub jobs: Vec<(JobId, SimDuration)>,
}

/// Replays a trace with a calibration, and returns the results with the waits under each policy.
pub type Replay<'a, T, E> = dyn FnMut(&Calibration) -> Result<(T, Vec<Waits>), E> + 'a;

/// The outcome of [`History::verify`].
#[derive(Debug)]
pub struct Verified<T> {
    /// The results from the replay that fit better.
    pub results: T,
    /// The calibration behind `results`. It is empty if calibration didn't help.
    pub calibration: Calibration,
    pub check: Check,
}

impl Waits {
    pub fn of(replayed: &Replayed) -> Waits {
        let run = replayed.waits();
        let jobs = run.spans.iter().map(|span| (span.job, span.start.since(span.submit))).collect();
        Waits { policy: Arc::clone(&run.policy), jobs }
    }
}

/// Whether any job has a recorded wait.
pub fn has_waits(trace: &Workload) -> bool {
    trace.history.len() == trace.jobs.len() && trace.history.iter().any(|recorded| recorded.wait.is_some())
}

/// Whether the cluster that is derived from this trace is a guess. It isn't if the file or the generator describes it.
pub fn is_guess(trace: &Workload) -> bool {
    // A reader that sizes a cluster for the jobs names it after the file.
    trace.declared_procs.is_none() && trace.made_for.as_ref().is_none_or(|fleet| *fleet.name == *trace.name)
}

impl History {
    /// `trace` must have its jobs as they were read, and `is_guess` says whether `fleet` was guessed from them. The site's
    /// reservations count as known downtime. Returns `None` if no job has a recorded wait.
    pub fn of(trace: &Workload, fleet: &Fleet, site: &Site, is_guess: bool) -> Option<History> {
        if !has_waits(trace) {
            return None;
        }
        let jobs = past_jobs(trace, site);
        let runs: Vec<PastRun> = jobs.iter().map(|job| job.run).collect();
        let steps = occupancy::steps(&runs, &downtime(site, fleet));

        // A replay may run on a larger cluster than the real one, whose idle nodes must not be mistaken for held jobs.
        let peak = steps.iter().fold(Resources::default(), |peak, step| Resources {
            cpus: peak.cpus.max(step.used.cpus),
            gpus: peak.gpus.max(step.used.gpus),
            memory_mib: u64::MAX,
        });
        let given = fleet.capacity();
        let declared = Resources { cpus: trace.declared_procs.unwrap_or(given.cpus), ..given };
        let capacity = declared.min(&peak);
        let busiest = calibration::share(&peak, &given);
        let has_other_size =
            trace.declared_procs.map_or(!(0.5..=1.1).contains(&busiest), |cpus| cpus != given.cpus);

        let (stops, stopped_secs) = calibration::stops(&steps, &capacity);
        let holds = calibration::holds(&jobs, &steps, &stops, &capacity);
        Some(History {
            ceilings: ceilings::find(&jobs),
            unknown_partition: unknown_partition(&jobs, site),
            jobs,
            unix_start: trace
                .unix_start
                .map(|start| start.saturating_add(trace.origin.as_micros() / 1_000_000)),
            is_guess,
            is_sample: super::is_sample(trace),
            has_other_size,
            reservations: site.reservations.len(),
            stopped_secs,
            inferred: Calibration { stops, holds, origin: trace.origin },
        })
    }

    /// The stops and holds that the trace suggests. Pass them to [`verify`](Self::verify) before using them.
    pub const fn calibration(&self) -> &Calibration {
        &self.inferred
    }

    /// The inferred calibration without the `excluded` outages, which are numbered from 0.
    pub fn calibration_without(&self, excluded: &[u32]) -> Calibration {
        let (mut calibration, mut indexes) = (self.inferred.clone(), 0..);
        calibration.stops.retain(|_| indexes.next().is_some_and(|index| !excluded.contains(&index)));
        calibration
    }

    /// Compares uncalibrated replays with the record. Of several policies, the one that comes closest is judged.
    pub fn check(&self, replays: &[Waits]) -> Check {
        self.closest(replays, None)
    }

    /// Replays without calibration and then with it, and keeps the results that fit the record better.
    ///
    /// With `None` for `calibration`, there is only one replay. `policies` are all those that the calibration would apply to.
    ///
    /// # Errors
    /// When `replay` fails.
    pub fn verify<T, E>(
        &self,
        calibration: Option<&Calibration>,
        policies: &[&Policy],
        replay: &mut Replay<'_, T, E>,
    ) -> Result<Verified<T>, E> {
        let (results, waits) = replay(&Calibration::default())?;
        let mut plain = Verified { results, calibration: Calibration::default(), check: self.check(&waits) };
        let Some(calibration) = calibration else { return Ok(plain) };
        if let Some(skipped) = calibration.skipped(&plain.check, policies) {
            plain.check.calibrated = skipped;
            return Ok(plain);
        }
        let (results, waits) = replay(calibration)?;
        let check = self.better(&plain.check, calibration, &waits);
        Ok(match check.calibrated {
            Calibrated::Used { .. } => Verified { results, calibration: calibration.clone(), check },
            _ => Verified { check, ..plain },
        })
    }

    /// The check of the calibrated `replays` if they fit better, or else the `plain` one with a note that they didn't.
    fn better(&self, plain: &Check, calibration: &Calibration, replays: &[Waits]) -> Check {
        let check = self.closest(replays, Some((calibration, plain.overall.replayed_s.unwrap_or(0.0))));
        if check.distance() < plain.distance() && check.not_started <= plain.not_started {
            return check;
        }
        let calibrated = Calibrated::Worse { mean_wait_s: check.overall.replayed_s.unwrap_or(0.0) };
        Check { calibrated, ..plain.clone() }
    }

    fn closest(&self, replays: &[Waits], calibrated: Option<(&Calibration, f64)>) -> Check {
        let checks = replays.iter().map(|waits| Check::of(self, waits, calibrated));
        let closest =
            checks.reduce(|best, check| if check.distance() < best.distance() { check } else { best });
        closest.unwrap_or_else(|| Check::of(self, &Waits::default(), calibrated))
    }

    /// The input that would most likely close the gap between the record and `check`.
    pub(super) fn likeliest_missing(&self, check: &Check) -> Missing {
        let recorded_secs = check.overall.recorded_s * check.overall.jobs as f64;
        let held_secs = self.inferred.held_secs();
        let is_too_long =
            check.overall.replayed_s > Some(check.overall.recorded_s) && check.held_share() < 0.5;
        let leaves_out_jobs = check.not_started * 100 > check.overall.jobs;
        if leaves_out_jobs && self.unknown_partition.is_some() {
            Missing::Partition
        } else if self.is_guess || self.has_other_size || leaves_out_jobs {
            Missing::ClusterSize
        } else if !is_too_long && !check.ceilings.is_empty() {
            Missing::Limits
        } else if is_too_long || self.stopped_secs.max(held_secs) < 0.05 * recorded_secs {
            Missing::Scheduler
        } else if self.stopped_secs > held_secs {
            Missing::Outages
        } else {
            Missing::Limits
        }
    }
}

fn past_jobs(trace: &Workload, site: &Site) -> Vec<PastJob> {
    let oracle = Oracle::new();
    let jobs = trace.jobs.iter().zip(&trace.history).filter_map(|(job, recorded)| {
        let spec = site.with_limit(Arc::clone(&job.spec));
        let (start, runtime) = (spec.submit + recorded.wait?, oracle.runtime(&job.truth));
        let eligible = spec.terms.begin.clamp(spec.submit, start);
        // Memory is left out, because traces often record a request that the cluster didn't enforce.
        let request = Resources { memory_mib: 0, ..spec.shape.total() };
        let run = PastRun { eligible, start, end: start + runtime, request };
        Some(PastJob { limit: spec.limit.max(runtime), spec, run })
    });
    jobs.collect()
}

fn unknown_partition(jobs: &[PastJob], site: &Site) -> Option<Arc<str>> {
    let mut counts = BTreeMap::<_, usize>::new();
    for job in jobs.iter().filter(|job| matches!(site.destination(&job.spec.terms), Destination::Unknown)) {
        *counts.entry(&job.spec.terms.partition).or_default() += 1;
    }
    counts.into_iter().max_by_key(|(_, count)| *count)?.0.clone()
}

fn downtime(site: &Site, fleet: &Fleet) -> Vec<Downtime> {
    let downtime = site.reservations.iter().map(|reservation| {
        let nodes = reservation.nodes.iter().filter_map(|node| fleet.node(*node));
        let resources = nodes.fold(Resources::default(), |sum, node| sum.plus(&node.capacity));
        Downtime { from: reservation.start, until: reservation.end.max(reservation.start), resources }
    });
    downtime.collect()
}
