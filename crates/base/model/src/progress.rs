//! A running job's progress, speed and expected end.

use crate::checkpoints::Rhythm;
use crate::{AttemptTime, CheckpointTimer, PerMille, SimDuration, SimTime, Stretch};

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

    /// In millionths of the nominal rate.
    pub const fn as_millionths(self) -> u32 {
        self.0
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
    /// The work that earlier attempts saved.
    checkpoint: SimDuration,
    /// The work that was saved by `since`.
    saved: SimDuration,
    rhythm: Rhythm,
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
        Progress {
            runtime,
            checkpoint,
            saved: checkpoint,
            rhythm: Rhythm::steady(start),
            since: start,
            rate: Rate::NOMINAL,
            done: scaled(checkpoint),
        }
    }

    /// Makes a new attempt stop for `write` after every `interval` of computing. A checkpoint counts once its write is complete.
    ///
    /// The interval is measured by the clock, so a slow job saves less work each time. An interval of zero means no checkpoints.
    #[must_use]
    pub const fn with_checkpoints(mut self, interval: SimDuration, write: SimDuration) -> Self {
        (self.rhythm.interval, self.rhythm.write) = (interval, write);
        self
    }

    /// Makes a new attempt spend `time` restarting before it computes.
    #[must_use]
    pub const fn with_restart(mut self, time: SimDuration) -> Self {
        self.rhythm.restart = time;
        self
    }

    /// Makes a new attempt continue the restart and the checkpoint cycle of one that was suspended.
    #[must_use]
    pub const fn with_timer(mut self, timer: CheckpointTimer) -> Self {
        (self.rhythm.restart, self.rhythm.phase) = (timer.restart_left, timer.phase);
        self
    }

    /// What the next attempt [continues from](Self::with_timer) if this one is suspended at `now`.
    pub fn timer_at(&self, now: SimTime) -> CheckpointTimer {
        self.rhythm.timer_at(now)
    }

    /// Moves the whole attempt `time` later, checkpoints included.
    pub fn delay(&mut self, time: SimDuration) {
        self.rhythm.start += time;
        self.since += time;
    }

    /// The current rate.
    pub const fn rate(&self) -> Rate {
        self.rate
    }

    /// Changes the rate from `now` on. If `now` is before the previous change, the time of that change is used instead.
    pub fn set_rate(&mut self, now: SimTime, rate: Rate) {
        self.saved = self.saved_by(now);
        (self.done, self.since, self.rate) = (self.done_by(now), self.since.max(now), rate);
    }

    /// Discards `work`, which the job then has to redo. This may be more than it has done so far.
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
            rate => {
                let computing = duration((left + rate - 1) / rate);
                self.rhythm.when_computed(self.rhythm.computed(self.since) + computing)
            }
        }
    }

    /// The first microsecond at which this much work is done if the rate stays as it is; [`SimTime::MAX`] if that is never.
    pub fn reaches(&self, work: SimDuration) -> SimTime {
        Progress { runtime: work, ..*self }.ends_at()
    }

    /// The work that earlier attempts saved. [`saved_by`](Self::saved_by) adds this attempt's checkpoints.
    pub const fn checkpoint(&self) -> SimDuration {
        self.checkpoint
    }

    /// The work that survives an interruption at `now`, which must not be before the last change of rate.
    pub fn saved_by(&self, now: SimTime) -> SimDuration {
        let written = self.rhythm.written(now);
        if written <= self.rhythm.written(self.since) {
            return self.saved;
        }
        self.work_done(self.rhythm.written_at(written)).max(self.saved)
    }

    /// When the restart is over. Without one, this is the attempt's start.
    pub fn resumes_at(&self) -> SimTime {
        self.rhythm.resumes_at()
    }

    /// How many checkpoints this attempt has completed by `now`.
    pub fn checkpoints_written(&self, now: SimTime) -> u64 {
        self.rhythm.written(now)
    }

    /// How this attempt has spent its time by `now`.
    pub fn time_spent(&self, now: SimTime) -> AttemptTime {
        self.rhythm.time_spent(now)
    }

    /// What the attempt has been doing from its start until `now`, in order. A long attempt has many stretches, so use `rev`
    /// to get the latest ones first.
    pub fn stretches(&self, now: SimTime) -> impl DoubleEndedIterator<Item = Stretch> + use<> {
        self.rhythm.stretches(now)
    }

    /// The checkpoint of a job that is preempted at `now` and keeps `fraction` of the work done since its last one.
    pub fn checkpoint_at(&self, now: SimTime, fraction: PerMille) -> SimDuration {
        let saved = self.saved_by(now);
        saved + fraction.of(self.work_done(now) - saved)
    }

    fn done_by(&self, now: SimTime) -> i128 {
        let computing = self.rhythm.computed(now) - self.rhythm.computed(self.since);
        self.done + i128::from(computing.as_micros()) * i128::from(self.rate.0)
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
    use crate::StretchKind;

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

    #[test]
    fn the_strip_shows_the_restart_saved_work_writes_and_unsaved_work() {
        let progress = Progress::resume(at(0), secs(500), secs(7))
            .with_checkpoints(secs(60), secs(5))
            .with_restart(secs(10));
        let strip: Vec<_> = progress.stretches(at(97)).map(|part| (part.kind, part.to)).collect();
        let expected = [
            (StretchKind::Restart, at(10)),
            (StretchKind::Saved, at(70)),
            (StretchKind::Write, at(75)),
            (StretchKind::Unsaved, at(97)),
        ];
        assert_eq!(strip, expected);
        assert_eq!((progress.saved_by(at(74)), progress.saved_by(at(75))), (secs(7), secs(67)));
        assert_eq!(progress.checkpoint_at(at(97), PerMille(500)), secs(78));
        assert_eq!(progress.ends_at(), at(10 + 493 + 8 * 5));
    }

    #[test]
    fn a_job_writes_no_checkpoint_at_its_end() {
        let progress = Progress::new(at(0), secs(120)).with_checkpoints(secs(60), secs(5));
        assert_eq!(progress.ends_at(), at(125));
    }

    /// The reference steps through the restart, the work and the writes one microsecond at a time.
    #[test]
    fn checkpoints_are_exact_however_often_the_rate_changes() {
        let micros = SimDuration::from_micros;
        let mut random = crate::stream(2, "checkpoints");
        for _ in 0..200 {
            let [runtime, interval, write, restart] = [300, 20, 6, 9].map(|most| random.next_u64() % most);
            let (runtime, interval) = (runtime + 1, interval + 1);
            let mut progress = Progress::new(SimTime::ZERO, micros(runtime))
                .with_checkpoints(micros(interval), micros(write))
                .with_restart(micros(restart));
            let (mut now, mut done, mut saved, mut in_cycle, mut writing) = (0, 0, 0, 0, 0);
            while done < runtime * 1_000_000 {
                if random.next_u32().is_multiple_of(7) {
                    let rate = (random.next_u32() % 3_000_000).saturating_sub(500_000);
                    progress.set_rate(SimTime::from_micros(now), Rate(rate));
                }
                if now >= restart {
                    if in_cycle < interval {
                        done += u64::from(progress.rate().0);
                    } else {
                        writing += 1;
                    }
                    in_cycle += 1;
                    if in_cycle == interval + write {
                        (saved, in_cycle) = (done / 1_000_000, 0);
                    }
                }
                now += 1;
                let moment = SimTime::from_micros(now);
                let spent = progress.time_spent(moment);
                assert_eq!(progress.work_done(moment), micros(done / 1_000_000));
                assert_eq!((progress.saved_by(moment), spent.writing), (micros(saved), micros(writing)));
                assert_eq!(spent.restart + spent.saved + spent.writing + spent.unsaved, micros(now));
            }
            let end = SimTime::from_micros(now);
            assert_eq!(progress.ends_at(), end);
            assert_eq!(
                progress.stretches(end).map(|part| part.to.since(part.from).as_micros()).sum::<u64>(),
                now
            );
        }
    }
}
