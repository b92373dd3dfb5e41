//! When a trace is worth looking at. Real traces often begin with days in which almost nothing runs.

use serde::{Deserialize, Serialize};
use switchyard_model::{Job, Oracle, Resources, SharedSort, SimDuration, SimTime};

/// A job counts from this long after its submission, so that it is running in the scene and brief spikes are ignored.
const SETTLED: SimDuration = SimDuration::from_secs(60);
/// A trace that gets busy this early is shown from its start.
const SOON: SimTime = SimTime::from_secs(600);

/// Times on the run's clock. They come from the jobs' demand, as if no job had to wait, so no replay is needed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Moments {
    /// When the demand peaks.
    pub busiest: SimTime,
    /// When the demand first reaches half of the cluster, or half of its own peak if that is less.
    pub opening: SimTime,
}

impl Moments {
    /// Demand is counted in GPUs if the jobs use any, and otherwise in CPUs. Jobs larger than the cluster never run and
    /// are ignored. Both times are zero if no job runs for more than a minute.
    pub fn of(jobs: &[Job], capacity: Resources) -> Moments {
        let fitting = || {
            let sized = jobs.iter().map(|job| (job, job.spec.shape.total()));
            sized.filter(|(_, size)| size.cpus <= capacity.cpus && size.gpus <= capacity.gpus)
        };
        let by_gpus = fitting().any(|(_, size)| size.gpus > 0);
        let amount = |of: Resources| i64::from(if by_gpus { of.gpus } else { of.cpus });
        let mut changes = Vec::new();
        for (job, size) in fitting() {
            let runtime = Oracle::new().runtime(&job.truth).min(job.spec.limit);
            if runtime > SETTLED {
                changes.push((job.spec.submit + SETTLED, amount(size)));
                changes.push((job.spec.submit + runtime, -amount(size)));
            }
        }
        // At equal times the ends sort first, so back-to-back jobs don't add up.
        changes.shared_sort();
        let demand = || {
            changes.iter().scan(0, |sum, &(at, change)| {
                *sum += change;
                Some((at, *sum))
            })
        };
        let first_at =
            |least: i64| demand().find(|(_, sum)| *sum >= least).map_or(SimTime::ZERO, |(at, _)| at);
        let peak = demand().map(|(_, sum)| sum).max().unwrap_or(0);
        let opening = first_at((peak.min(amount(capacity)) + 1) / 2);
        Moments { busiest: first_at(peak), opening: if opening <= SOON { SimTime::ZERO } else { opening } }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use switchyard_traces::{ReadOptions, read};

    use super::*;

    /// The opening and the busiest time in seconds, on 64 CPUs and 16 GPUs.
    fn seconds(rows: &[[u32; 5]]) -> [u64; 2] {
        let rows = rows.iter().map(|row| row.map(|cell| cell.to_string()).join(",") + ",1\n");
        let text = "submit,runtime,limit,cpus,gpus,nodes\n".to_owned() + &rows.collect::<String>();
        let (trace, _) = read("jobs.csv", text.as_bytes(), &ReadOptions::default()).unwrap();
        let moments = Moments::of(&trace.jobs, Resources { gpus: 16, ..Resources::cpus(64) });
        [moments.opening, moments.busiest].map(|at| at.as_micros() / 1_000_000)
    }

    #[test]
    fn a_quiet_start_is_skipped_and_the_peak_is_found() {
        let quiet = [[0, 900, 900, 64, 1], [1_000, 30, 900, 1, 16], [2_000, 900, 900, 1, 32]];
        let busy = [[5_000, 900, 900, 1, 8], [9_000, 900, 900, 1, 16], [9_100, 900, 900, 1, 16]];
        assert_eq!(seconds(&[quiet, busy].concat()), [5_060, 9_160]);
    }

    #[test]
    fn a_light_trace_is_measured_against_its_own_peak_and_jobs_end_at_their_limits() {
        let rows = [
            [0, 90_000, 900, 2, 0],
            [5_000, 900, 900, 3, 0],
            [7_000, 900, 900, 4, 0],
            [9_000, 900, 900, 8, 0],
        ];
        assert_eq!(seconds(&rows), [7_060, 9_060]);
    }

    #[test]
    fn a_trace_that_is_busy_early_or_never_opens_at_its_start() {
        assert_eq!(seconds(&[[0, 900, 900, 1, 8], [100, 900, 900, 1, 8]]), [0, 160]);
        assert_eq!(seconds(&[[0, 5, 900, 1, 8], [5_000, 5, 900, 1, 8]]), [0, 0]);
        assert_eq!(Moments::of(&[], Resources::default()), Moments::default());
    }
}
