//! Timers on a grid: they fire at the first submission and at whole periods after it.
//!
//! The model follows these behaviors, which come from Slurm's source code and debug log:
//!
//! - A backfill reservation blocks whole nodes, even if it needs only one CPU. It also blocks a job that ends in the
//!   second in which it begins (`backfill.c`).
//! - To predict a start, Slurm ends running jobs in batches (`_will_run_test`). The first batch extends 30 s past the
//!   next multiple of 30 s on the clock, and each further batch doubles that window. The job starts at the batch's last
//!   end, on nodes chosen from all that are then free.
//! - Slurm picks the tightest sufficient run of consecutive nodes, also when it chooses jobs to preempt (`_run_now`).
//! - No pass follows an event immediately. The main and backfill loops each poll once a second. A job holds its nodes
//!   0.05 to 0.2 s longer than it runs.
//!
//! # Assumed phases
//!
//! The loops are modeled only if `sched_interval` and, with backfill, `bf_interval` are 1 or 2. Otherwise a pass
//! follows each event immediately. A trace doesn't record the following, so the model assumes them:
//!
//! - **The time of day, without timestamps:** The first batch extends 45 s, which is the mean.
//! - **The phase of the loops:** Backfill polls 0.8 s after the first submission, then every 1.006 s. The main loop
//!   polls 0.1 s later, then every second.
//! - **The main loop without backfill:** A round takes 1.001 s and a job takes 0.03 s to leave, so the successor of
//!   a job shorter than 30 s loses a second. This explains 12 of the 13 handovers in the recording without
//!   backfill, and depends on the host.
//!
//! The last two are fitted to three recorded traces.

use switchyard_model::{SimDuration, SimTime};

use super::SlurmParams;

/// The timing of slurmctld's scheduling loops, used when jobs start [only as timers fire](SlurmParams::ticks).
#[derive(Clone, Copy, Debug)]
pub(super) struct Loops {
    /// The loop that checks whether a main pass is due.
    pub(super) main: Loop,
    /// The loop of the backfill thread.
    pub(super) backfill: Loop,
    /// The delay between a job's end and its nodes becoming free.
    pub(super) leaving: SimDuration,
}

impl Loops {
    /// The loop timings for these parameters. With backfill, start times depend on the drift between the two loops.
    /// Without it, jobs start only on iterations of the main loop, which take slightly over a second (ten sleeps of 0.1
    /// s). A short job then ends just after an iteration, and a long job just before one.
    pub(super) const fn of(params: &SlurmParams) -> Loops {
        let millis = SimDuration::from_millis;
        let (longer, leaving) = if params.has_backfill() { (0, 100) } else { (1, 30) };
        Loops {
            main: Loop { first: millis(900), longer: millis(longer) },
            backfill: Loop { first: millis(800), longer: millis(6) },
            leaving: millis(leaving),
        }
    }
}

/// A loop that sleeps for its period and then works. `first` is its phase at the first submission, and
/// `longer` is each round's overhead. Traces record neither; the module's comment explains the values.
#[derive(Clone, Copy, Debug)]
pub(super) struct Loop {
    pub(super) first: SimDuration,
    pub(super) longer: SimDuration,
}

impl Loop {
    /// The loop's timer, if it has a period.
    pub(super) fn timer(self, first_submission: SimTime, period: Option<SimDuration>) -> Option<Timer> {
        Timer::new(first_submission + self.first, period.map(|period| period + self.longer))
    }
}

/// A timer that fires on the grid `origin + k * period`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Timer {
    period: SimDuration,
    next: SimTime,
}

impl Timer {
    /// Creates a timer that first fires at `origin`, or returns `None` without a period.
    pub(super) fn new(origin: SimTime, period: Option<SimDuration>) -> Option<Timer> {
        period.filter(|period| !period.is_zero()).map(|period| Timer { period, next: origin })
    }

    /// When the timer fires next.
    pub(super) const fn next(&self) -> SimTime {
        self.next
    }

    pub(super) fn is_due(&self, now: SimTime) -> bool {
        self.next <= now
    }

    /// Resumes a suspended timer at the first grid point at or after `now`.
    pub(super) fn rejoin(&mut self, now: SimTime) {
        if self.next < now {
            let behind = now.since(self.next).as_micros();
            let periods = behind.div_ceil(self.period.as_micros());
            self.next += self.period.saturating_mul(periods);
        }
    }

    /// Advances a timer that has fired to the first grid point after `now`.
    pub(super) fn rewind(&mut self, now: SimTime) {
        if self.next <= now {
            let periods = now.since(self.next).as_micros() / self.period.as_micros() + 1;
            self.next += self.period.saturating_mul(periods);
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn a_timer_stays_on_its_grid() {
        let at = SimTime::from_secs;
        let mut timer = Timer::new(at(7), Some(SimDuration::from_secs(30))).unwrap();
        assert!(timer.is_due(at(7)) && !timer.is_due(at(6)));
        timer.rewind(at(7));
        assert_eq!(timer.next(), at(37));
        timer.rewind(at(36));
        assert_eq!(timer.next(), at(37));
        timer.rewind(at(100));
        assert_eq!(timer.next(), at(127));
        timer.rejoin(at(127));
        assert_eq!(timer.next(), at(127));
        timer.rejoin(at(128));
        assert_eq!(timer.next(), at(157));
        timer.rejoin(at(187));
        assert_eq!(timer.next(), at(187));
        assert!(Timer::new(at(7), None).is_none());
    }
}
