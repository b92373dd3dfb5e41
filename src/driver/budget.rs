//! Decides how long the simulation may run in a frame without lowering the frame rate.
//!
//! Browsers report neither the display's refresh rate nor how much of a frame they need themselves, so both are inferred
//! from the time between frames. All times are in seconds.
//!
//! The page and the simulation together may use three quarters of the time between frames, on displays of up to 120 Hz.
//! That share shrinks when frames arrive late, and is a third below 25 frames per second.
//!
//! During playback without input, the panels are laid out about ten times per second. From 30× on, the scene usually
//! follows the simulation in every fourth frame, while animations run in every frame.

use switchyard_cluster3d::render::quality::SLOW_FRAME_SECS;

/// The largest share of a frame that the app uses. The rest is for the browser.
const MAX_SHARE: f64 = 0.75;
/// A share that is too small to delay the next frame.
const SAFE_SHARE: f64 = 1.0 / 3.0;
/// A late frame lowers the share by this much, and it takes `RECOVERY_FRAMES` to win that back.
const BACKOFF: f64 = 0.05;
const RECOVERY_FRAMES: f64 = 50.0;
/// After this many busy frames, one gets only the safe share, to measure the frame rate again.
const PROBE_AFTER: u32 = 15;
const MIN_PERIOD: f64 = 1.0 / 120.0;
const MAX_PERIOD: f64 = 1.0;
/// The simulation advances even if the page leaves it no time.
const MIN_BUDGET: f64 = 0.000_6;
/// The page's cost is averaged over about this many frames.
const PAGE_FRAMES: f64 = 30.0;
/// A page that takes longer is waiting for the GPU, and the simulation can use that time.
const MAX_PAGE: f64 = 0.025;

pub(super) struct Budget {
    /// The latest intervals that the simulation can't have stretched. If all intervals counted, a late frame would raise the
    /// budget.
    intervals: [f64; 5],
    busy_frames: u32,
    share: f64,
    /// The average cost of a frame without the simulation.
    page: f64,
}

impl Default for Budget {
    fn default() -> Self {
        Budget { intervals: [1.0 / 60.0; 5], busy_frames: 0, share: MAX_SHARE, page: 0.002 }
    }
}

impl Budget {
    /// How long the simulation may run in this frame.
    pub(super) fn secs(&self) -> f64 {
        let period = self.period();
        // The renderer only lowers its quality if slow frames are mostly idle.
        let holds_back = self.busy_frames >= PROBE_AFTER || period > SLOW_FRAME_SECS;
        let share = if holds_back { SAFE_SHARE } else { self.share };
        (share * period - self.page).max(MIN_BUDGET)
    }

    /// Records what the page and the simulation took in a frame, and the `interval` from its start to that of the next.
    pub(super) fn record(&mut self, interval: f64, page: f64, simulation: f64) {
        let (period, page) = (self.period(), page.min(MAX_PAGE));
        let busy = page + simulation;
        self.page += (page - self.page) / PAGE_FRAMES;
        self.share = (self.share + BACKOFF / RECOVERY_FRAMES).min(MAX_SHARE);
        // The simulation always overshoots its budget a little.
        if busy < 1.2 * SAFE_SHARE * period || simulation < interval / 10.0 {
            self.intervals.rotate_right(1);
            (self.intervals[0], self.busy_frames) = (interval, 0);
            return;
        }
        self.busy_frames = self.busy_frames.saturating_add(1);
        // A scheduling pass can't be split, so a smaller share wouldn't help a frame that it has overrun.
        if interval > 1.25 * period && busy < period {
            self.share = (self.share - BACKOFF).max(SAFE_SHARE);
        }
    }

    /// The time between frames without the simulation.
    fn period(&self) -> f64 {
        let mut intervals = self.intervals;
        intervals.sort_by(f64::total_cmp);
        // The median ignores jitter, but it would take seconds to notice very slow frames. Two in a row are enough,
        // whereas a single one may be a hidden tab.
        let latest = self.intervals[0].min(self.intervals[1]);
        let period = if latest > 2.0 * SLOW_FRAME_SECS { latest } else { intervals[intervals.len() / 2] };
        period.clamp(MIN_PERIOD, MAX_PERIOD)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: f64 = 0.001_5;
    const FRAMES: u32 = 1_000;

    #[derive(Clone, Copy)]
    struct Device {
        hz: f64,
        /// The seconds that the browser needs after the app's frame. The GPU works in parallel with it.
        browser: f64,
        gpu: f64,
    }

    const LAPTOP: Device = Device { hz: 60.0, browser: 0.001, gpu: 0.0 };

    /// Plays a simulation that uses its whole budget. Returns the frame rate, and the simulation's share of the time.
    fn play(budget: &mut Budget, device: Device) -> (f64, f64) {
        let (mut elapsed, mut simulated) = (0.0, 0.0);
        for _ in 0..FRAMES {
            let simulation = budget.secs() + 0.000_1;
            let interval =
                ((PAGE + simulation + device.browser).max(device.gpu) * device.hz).ceil() / device.hz;
            budget.record(interval, PAGE, simulation);
            elapsed += interval;
            simulated += simulation;
        }
        (f64::from(FRAMES) / elapsed, simulated / elapsed)
    }

    #[test]
    fn the_simulation_gets_most_of_a_frame_as_the_refresh_rate_changes() {
        let mut budget = Budget::default();
        for hz in [60.0, 120.0, 30.0, 60.0, 30.0, 120.0] {
            play(&mut budget, Device { hz, ..LAPTOP });
            let (rate, share) = play(&mut budget, Device { hz, ..LAPTOP });
            assert!(rate > 0.999 * hz && share > 0.5, "{hz} Hz: {rate} frames per second, share {share}");
        }
    }

    #[test]
    fn a_browser_that_needs_half_of_a_frame_keeps_its_frame_rate() {
        for hz in [30.0, 60.0] {
            let (rate, share) = play(&mut Budget::default(), Device { hz, browser: 0.5 / hz, ..LAPTOP });
            assert!(rate > 0.97 * hz && share > 0.3, "{hz} Hz: {rate} frames per second, share {share}");
        }
    }

    #[test]
    fn a_slow_gpu_leaves_time_to_simulate_and_its_frames_stay_mostly_idle() {
        let mut budget = Budget::default();
        let (rate, share) = play(&mut budget, Device { gpu: 0.195, ..LAPTOP });
        assert!(rate > 4.99 && (0.3..0.4).contains(&share), "{rate} frames per second, share {share}");

        let (rate, _) = play(&mut budget, LAPTOP);
        assert!(rate > 55.0, "{rate} frames per second after the GPU has caught up");
    }

    #[test]
    fn a_hidden_tab_and_long_scheduling_passes_have_no_lasting_effect() {
        let mut budget = Budget::default();
        play(&mut budget, LAPTOP);
        budget.record(1.0 / 60.0, PAGE, 0.0);
        let before = budget.secs();
        budget.record(60.0, PAGE, 0.0);
        assert!((budget.secs() - before).abs() < 1e-6);
        budget.record(1.0 / 60.0, PAGE, 0.0);
        (0..10).for_each(|_| budget.record(0.05, PAGE, 0.04));
        assert!((budget.secs() - before).abs() < 1e-6);
    }
}
