//! The schedule on which a job's attempt restarts, computes and writes checkpoints.
//!
//! The schedule depends only on the clock, not on how fast the job runs. Everything here therefore has a closed form, and a
//! run needs no event per checkpoint.

use crate::{SimDuration, SimTime};

/// What an attempt is doing during a [`Stretch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StretchKind {
    /// It is restarting after an interruption.
    Restart,
    /// It is computing, and a later checkpoint has saved the result.
    Saved,
    /// It is blocked while it writes a checkpoint.
    Write,
    /// It is computing, and an interruption would lose the result.
    Unsaved,
}

/// An interval during which an attempt does one thing. The stretches of an attempt make up its progress bar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    /// What the attempt is doing.
    pub kind: StretchKind,
    /// When the stretch begins.
    pub from: SimTime,
    /// When it ends.
    pub to: SimTime,
}

/// How an attempt has spent its time. The four parts add up to the time since its start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AttemptTime {
    /// Restarting after an interruption.
    pub restart: SimDuration,
    /// Computing work that checkpoints have saved.
    pub saved: SimDuration,
    /// Writing checkpoints, including one that is not finished.
    pub writing: SimDuration,
    /// Computing work that no checkpoint has saved yet.
    pub unsaved: SimDuration,
}

/// Where a suspended job stands in its restart and its checkpoint cycle. Its next attempt continues from there.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CheckpointTimer {
    pub(crate) restart_left: SimDuration,
    pub(crate) phase: SimDuration,
}

/// A restart, followed by cycles of computing for `interval` and writing for `write`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Rhythm {
    pub(crate) start: SimTime,
    pub(crate) restart: SimDuration,
    /// Zero if the job writes no checkpoints.
    pub(crate) interval: SimDuration,
    pub(crate) write: SimDuration,
    /// How much of the first cycle had passed before this attempt.
    pub(crate) phase: SimDuration,
}

impl Rhythm {
    /// An attempt that computes from `start` on without a pause.
    pub(crate) const fn steady(start: SimTime) -> Self {
        let zero = SimDuration::ZERO;
        Rhythm { start, restart: zero, interval: zero, write: zero, phase: zero }
    }

    pub(crate) fn resumes_at(&self) -> SimTime {
        self.start + self.restart
    }

    /// The number of checkpoints that are complete at `now`.
    pub(crate) fn written(&self, now: SimTime) -> u64 {
        if self.interval.is_zero() {
            return 0;
        }
        (now.since(self.resumes_at()) + self.phase).as_micros() / (self.interval + self.write).as_micros()
    }

    /// When the checkpoint with this number, counted from 1, is complete.
    pub(crate) fn written_at(&self, number: u64) -> SimTime {
        self.in_cycle(number, SimDuration::ZERO)
    }

    /// When `offset` of a cycle has passed. Cycles count from 0.
    fn in_cycle(&self, cycle: u64, offset: SimDuration) -> SimTime {
        self.resumes_at() + ((self.interval + self.write).saturating_mul(cycle) + offset - self.phase)
    }

    /// How much of the current cycle has passed at `now`, when `written` checkpoints are complete.
    fn phase_at(&self, now: SimTime, written: u64) -> SimDuration {
        now.since(self.resumes_at()) + self.phase - (self.interval + self.write).saturating_mul(written)
    }

    /// Splits the beginning of a cycle into computing and writing.
    fn split(&self, phase: SimDuration) -> (SimDuration, SimDuration) {
        let computing = if self.interval.is_zero() { phase } else { phase.min(self.interval) };
        (computing, phase - computing)
    }

    pub(crate) fn timer_at(&self, now: SimTime) -> CheckpointTimer {
        let phase =
            if self.interval.is_zero() { SimDuration::ZERO } else { self.phase_at(now, self.written(now)) };
        CheckpointTimer { restart_left: self.restart - now.since(self.start), phase }
    }

    pub(crate) fn time_spent(&self, now: SimTime) -> AttemptTime {
        let written = self.written(now);
        let (computing, writing) = self.split(self.phase_at(now, written));
        let (computing_before, writing_before) = self.split(self.phase);
        AttemptTime {
            restart: now.since(self.start).min(self.restart),
            saved: self.interval.saturating_mul(written) - computing_before,
            writing: self.write.saturating_mul(written) + writing - writing_before,
            unsaved: if written == 0 { computing - computing_before } else { computing },
        }
    }

    /// The time spent computing by `now`.
    pub(crate) fn computed(&self, now: SimTime) -> SimDuration {
        let spent = self.time_spent(now);
        spent.saved + spent.unsaved
    }

    /// The first moment by which the attempt has computed for `time`.
    pub(crate) fn when_computed(&self, time: SimDuration) -> SimTime {
        let (computing_before, writing_before) = self.split(self.phase);
        // Work that ends exactly when a checkpoint is due doesn't write it.
        let writes =
            (computing_before + time).as_micros().saturating_sub(1).checked_div(self.interval.as_micros());
        self.resumes_at() + time + (self.write.saturating_mul(writes.unwrap_or(0)) - writing_before)
    }

    /// The stretches from the start until `now`, without empty ones.
    pub(crate) fn stretches(self, now: SimTime) -> impl DoubleEndedIterator<Item = Stretch> {
        let written = self.written(now);
        let stretch = move |kind, from, to: SimTime| Stretch { kind, from, to: to.min(now) };
        let cycles = (0..=written).flat_map(move |cycle| {
            let from = self.written_at(cycle);
            let due = if self.interval.is_zero() { now } else { self.in_cycle(cycle, self.interval) };
            let kind = if cycle < written { StretchKind::Saved } else { StretchKind::Unsaved };
            [stretch(kind, from, due), stretch(StretchKind::Write, due, self.written_at(cycle + 1))]
        });
        let restart = stretch(StretchKind::Restart, self.start, self.resumes_at());
        std::iter::once(restart).chain(cycles).filter(|stretch| stretch.from < stretch.to)
    }
}
