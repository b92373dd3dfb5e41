//! How far a running job has come, how fast it is going, and when it will be done.

use crate::{PerMille, SimDuration, SimTime};

const MILLION: u32 = 1_000_000;

/// How fast a job runs compared with its recorded runtime, in millionths. At half the nominal rate it takes twice as long.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rate(u32);

impl Rate {
    /// The job makes no progress.
    pub const ZERO: Rate = Rate(0);
    /// One second of work per second.
    pub const NOMINAL: Rate = Rate(MILLION);

    /// From millionths of the nominal rate: 500,000 is half as fast, and 2,000,000 is twice as fast.
    pub const fn from_millionths(millionths: u32) -> Self {
        Rate(millionths)
    }

    /// The work that gets done in `time` at this rate, rounded down.
    pub fn work_in(self, time: SimDuration) -> SimDuration {
        duration(i128::from(time.as_micros()) * i128::from(self.0) / i128::from(MILLION))
    }
}

impl PerMille {
    /// This fraction of `time`, to the nearest microsecond.
    pub fn of(self, time: SimDuration) -> SimDuration {
        // Released results depend on how this product rounds, which is the same on every machine.
        SimDuration::from_secs_f64(time.as_secs_f64() * self.as_factor()).unwrap_or_default()
    }
}

/// The progress of one attempt of a job. Work is measured as the time that it takes at [`Rate::NOMINAL`].
///
/// ```
/// use switchyard_model::{Progress, Rate, SimDuration, SimTime};
///
/// // A job with 100 s of work runs for 40 s, and then at half speed.
/// let mut progress = Progress::new(SimTime::ZERO, SimDuration::from_secs(100));
/// progress.set_rate(SimTime::from_secs(40), Rate::from_millionths(500_000));
/// assert_eq!(progress.ends_at(), SimTime::from_secs(160));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The work of the whole job.
    runtime: SimDuration,
    /// The work that the last checkpoint saved.
    checkpoint: SimDuration,
    /// When the rate was last set.
    since: SimTime,
    rate: Rate,
    /// The work done by `since`, in millionths of a microsecond, so that changing the rate never rounds.
    /// It is negative if more was lost than done.
    done: i128,
}

impl Progress {
    /// A job that starts at `start` with `runtime` of work, at the nominal rate.
    pub const fn new(start: SimTime, runtime: SimDuration) -> Self {
        Progress::resume(start, runtime, SimDuration::ZERO)
    }

    /// Like [`new`](Self::new), for a job whose earlier attempts saved `checkpoint` of its work.
    pub const fn resume(start: SimTime, runtime: SimDuration, checkpoint: SimDuration) -> Self {
        Progress { runtime, checkpoint, since: start, rate: Rate::NOMINAL, done: scaled(checkpoint) }
    }

    /// The current rate.
    pub const fn rate(&self) -> Rate {
        self.rate
    }

    /// Runs at `rate` from `now` on. Time does not go backward: a moment before the last change counts as that change's.
    pub fn set_rate(&mut self, now: SimTime, rate: Rate) {
        (self.done, self.since, self.rate) = (self.done_by(now), self.since.max(now), rate);
    }

    /// Takes back `work`, which the job has to make up for. This may be more than it has done so far.
    pub const fn lose(&mut self, work: SimDuration) {
        self.done -= scaled(work);
    }

    /// The work done by `now`, including that of earlier attempts, rounded down. It keeps growing after the job's end.
    pub fn work_done(&self, now: SimTime) -> SimDuration {
        duration(self.done_by(now) / i128::from(MILLION))
    }

    /// The first microsecond at which all work is done if the rate stays as it is; [`SimTime::MAX`] if that is never.
    pub fn ends_at(&self) -> SimTime {
        let left = scaled(self.runtime) - self.done;
        match i128::from(self.rate.0) {
            _ if left <= 0 => self.since,
            0 => SimTime::MAX,
            rate => self.since + duration((left + rate - 1) / rate),
        }
    }

    /// The work that the last checkpoint saved, which survives any interruption.
    pub const fn checkpoint(&self) -> SimDuration {
        self.checkpoint
    }

    /// The checkpoint of a job that is preempted at `now` and keeps `fraction` of the work done since its last one.
    pub fn checkpoint_at(&self, now: SimTime, fraction: PerMille) -> SimDuration {
        self.checkpoint + fraction.of(self.work_done(now) - self.checkpoint)
    }

    fn done_by(&self, now: SimTime) -> i128 {
        self.done + i128::from(now.since(self.since).as_micros()) * i128::from(self.rate.0)
    }
}

const fn scaled(work: SimDuration) -> i128 {
    work.as_micros() as i128 * MILLION as i128
}

fn duration(micros: i128) -> SimDuration {
    SimDuration::from_micros(u64::try_from(micros.max(0)).unwrap_or(u64::MAX))
}

#[cfg(test)]
mod tests {
    use rand::Rng as _;

    use super::*;

    const fn at(secs: u64) -> SimTime {
        SimTime::from_secs(secs)
    }

    const fn secs(secs: u64) -> SimDuration {
        SimDuration::from_secs(secs)
    }

    #[test]
    fn a_job_slows_down_stalls_and_speeds_up() {
        let mut progress = Progress::new(at(10), secs(100));
        assert_eq!(progress.ends_at(), at(110));
        progress.set_rate(at(30), Rate(250_000));
        assert_eq!(progress.ends_at(), at(350), "80 s are left, at a quarter of the speed");
        progress.set_rate(at(70), Rate::ZERO);
        assert_eq!((progress.ends_at(), progress.work_done(at(500))), (SimTime::MAX, secs(30)));
        progress.set_rate(at(500), Rate(2_000_000));
        assert_eq!(progress.ends_at(), at(535));
    }

    #[test]
    fn the_next_attempt_starts_from_the_last_checkpoint() {
        let mut first = Progress::new(at(0), secs(100));
        first.set_rate(at(0), Rate(500_000));
        let checkpoint = first.checkpoint_at(at(80), PerMille(500));
        assert_eq!(checkpoint, secs(20), "half of 40 s of work");
        let second = Progress::resume(at(200), secs(100), checkpoint);
        assert_eq!(second.ends_at(), at(280));
        assert_eq!(second.checkpoint_at(at(210), PerMille(1_000)), secs(30));
    }

    #[test]
    fn lost_work_is_made_up_for_even_if_it_was_not_done_yet() {
        let mut progress = Progress::new(at(0), secs(100));
        progress.lose(secs(15));
        assert_eq!((progress.work_done(at(10)), progress.work_done(at(20))), (secs(0), secs(5)));
        assert_eq!(progress.ends_at(), at(115));
    }

    #[test]
    fn extreme_values_saturate() {
        let mut progress = Progress::new(at(1), SimDuration::MAX);
        progress.set_rate(at(1), Rate(1));
        assert_eq!(progress.ends_at(), SimTime::MAX);
        progress.set_rate(at(0), Rate(u32::MAX));
        assert_eq!(progress.work_done(SimTime::MAX), SimDuration::MAX);
        assert_eq!(Progress::resume(at(5), secs(1), secs(9)).ends_at(), at(5));
    }

    /// The reference adds up the work one microsecond at a time.
    #[test]
    fn the_end_is_exact_however_often_the_rate_changes() {
        let mut random = crate::stream(1, "rates");
        for _ in 0..200 {
            let runtime = 1 + random.next_u64() % 500;
            let mut progress = Progress::new(SimTime::ZERO, SimDuration::from_micros(runtime));
            let (mut now, mut done) = (0, 0);
            while done < runtime * 1_000_000 {
                if random.next_u32().is_multiple_of(7) {
                    let rate = (random.next_u32() % 3_000_000).saturating_sub(500_000);
                    progress.set_rate(SimTime::from_micros(now), Rate(rate));
                }
                assert!(progress.ends_at() > SimTime::from_micros(now));
                (now, done) = (now + 1, done + u64::from(progress.rate().0));
                assert_eq!(progress.work_done(SimTime::from_micros(now)).as_micros(), done / 1_000_000);
            }
            assert_eq!(progress.ends_at(), SimTime::from_micros(now));
        }
    }
}
