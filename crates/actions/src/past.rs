//! How much memory a run's history may take, in MB.

/// The lowest and the highest limit that a script can set.
pub(crate) const BOUNDS: [u32; 2] = [32, 512];
/// With this default, the first screen's cluster keeps a copy of each minute of a day.
pub(crate) const FIRST_BOUND: u32 = 256;

#[cfg(test)]
mod tests {
    use switchyard_model::SimTime;

    use crate::testing::{job, world};
    use crate::timeline::Timeline;

    #[test]
    fn less_memory_keeps_fewer_copies_and_reaches_back_as_far() {
        let mut time = Timeline::new(world(4, vec![job(1, "a", 100, 600, 3)], 0));
        time.run_until(SimTime::from_secs(6 * 3_600), u64::MAX, 60.0);
        assert_eq!(time.history().copies(), 361);
        time.set_bound(8);
        assert!(time.weight() <= 8_000_000);
        assert!(time.history().copies() > 10 && time.history().copies() < 100);
        time.run_until(SimTime::from_secs(12 * 3_600), u64::MAX, 60.0);
        assert!(time.weight() <= 8_000_000, "it stays so as time goes on");
        time.seek(SimTime::from_secs(150));
        assert_eq!((time.world().now(), time.world().counts().running), (SimTime::from_secs(150), 1));
    }
}
