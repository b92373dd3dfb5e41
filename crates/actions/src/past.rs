//! What the past of a run takes, how far back one can go with it, and how much it may take.

use switchyard_model::SimTime;

use crate::timeline::Timeline;
use crate::words::{counted_are, grouped, span};

/// What the past may take, in MB: what the page offers.
pub const BOUNDS: [u32; 5] = [32, 64, 128, 256, 512];
/// The bound until the visitor chooses another one. The first screen's yard keeps a copy of each minute of a day with it.
pub const FIRST_BOUND: u32 = 256;

/// How the past is kept.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PastView {
    /// About what it takes now, in MB.
    pub taken: u32,
    /// What it may take, in MB.
    pub bound: u32,
    /// How far back one can go, and what that costs, in sentences.
    pub reach: String,
}

impl PastView {
    /// The past of a run.
    pub fn of(time: &Timeline) -> Self {
        let history = time.history();
        let now = history.world().now();
        let again = history.widest_gap();
        let replayed = match again.is_zero() {
            true => String::new(),
            false => {
                format!(" When you rewind, up to {} is replayed from the nearest checkpoint.", span(again))
            }
        };
        PastView {
            taken: u32::try_from(time.weight().div_ceil(1_000_000)).unwrap_or(u32::MAX),
            bound: time.bound(),
            reach: format!(
                "You can go back to the start, {} ago. {} stored.{replayed}",
                span(now.since(SimTime::ZERO)),
                counted_are(history.copies() as u64, "checkpoint"),
            ),
        }
    }

    /// The bound with what is taken of it.
    pub fn headline(&self) -> String {
        format!("History: {} of {} MB", grouped(self.taken.into()), grouped(self.bound.into()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{job, world};

    #[test]
    fn less_memory_keeps_fewer_copies_and_reaches_back_as_far() {
        let mut time = Timeline::new(world(4, vec![job(1, "a", 100, 600, 3)], 0));
        time.run_until(SimTime::from_secs(6 * 3_600), u64::MAX, 60.0);
        let before = PastView::of(&time);
        assert_eq!(before.bound, FIRST_BOUND);
        assert!(
            before.reach.starts_with("You can go back to the start, 6 h ago. 361 checkpoints"),
            "{before:?}"
        );
        assert!(before.reach.ends_with("up to 1 min is replayed from the nearest checkpoint."), "{before:?}");
        time.set_bound(8);
        let after = PastView::of(&time);
        assert!(after.taken <= 8 && after.taken < before.taken, "{before:?} {after:?}");
        assert!(time.history().copies() > 10 && time.history().copies() < 100);
        time.run_until(SimTime::from_secs(12 * 3_600), u64::MAX, 60.0);
        assert!(PastView::of(&time).taken <= 8, "it stays so as time goes on");
        time.seek(SimTime::from_secs(150));
        assert_eq!((time.world().now(), time.world().counts().running), (SimTime::from_secs(150), 1));
    }
}
