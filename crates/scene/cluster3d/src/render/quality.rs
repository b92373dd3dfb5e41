//! Gives up reflections, halos and then the scene's pixel density while the graphics hardware can't keep up.
//!
//! A browser that limits the frame rate looks just like a slow GPU. The governor tells them apart by trying another level, and
//! watching whether the frame rate follows.

/// A slower frame counts as slow. Browsers that save power draw 30 frames a second, which is still fine.
pub const SLOW_FRAME_SECS: f64 = 0.04;
/// The frame rate is measured over this many seconds.
const SAMPLE_SECS: f64 = 1.0;
/// A single long frame may be a hidden tab or a download, so it fills no more of a sample than this.
const LONGEST_SECS: f64 = 0.2;
/// Slower frames are never taken for a cap, so one noisy trial can't leave a very slow device at full quality.
const SLOWEST_CAP_SECS: f64 = 0.11;
/// Two frame times differ if one is this many times the other.
const NOTICEABLE: f64 = 1.15;
/// The next higher level is tried after this many samples. Each setback doubles the wait, up to `MAX_SETBACKS` times.
const FIRST_WAIT: u32 = 4;
const MAX_SETBACKS: u32 = 4;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Quality {
    Lowest,
    LowDensity,
    NoHalos,
    NoReflections,
    #[default]
    Full,
}

impl Quality {
    pub const ALL: [Quality; 5] =
        [Self::Lowest, Self::LowDensity, Self::NoHalos, Self::NoReflections, Self::Full];

    pub const fn has_chamfers(self) -> bool {
        !matches!(self, Self::Lowest)
    }

    /// The most device pixels that it draws for a CSS pixel, along each axis.
    pub const fn density(self) -> f32 {
        match self {
            Self::Lowest => 1.0,
            Self::LowDensity => 1.5,
            _ => f32::INFINITY,
        }
    }
}

#[derive(Debug, Default)]
struct Sample {
    frames: u32,
    filled_secs: f64,
    secs: f64,
    longest_secs: f64,
    /// The frames that the app mostly spent computing. Drawing less wouldn't shorten them.
    busy_frames: u32,
}

/// A quality level that is being tried, with the frame time from before it.
#[derive(Clone, Copy, Debug)]
enum Trial {
    Lowest(f64),
    Higher(f64),
}

#[derive(Debug, Default)]
pub struct Governor {
    pub quality: Quality,
    sample: Sample,
    trial: Option<Trial>,
    /// A frame time that drawing less is known not to improve.
    capped_secs: f64,
    /// Samples since the level last changed.
    waited: u32,
    setbacks: u32,
    was_raised: bool,
}

impl Governor {
    /// Counts a frame that took `secs` in all, of which the app computed for `busy_secs`.
    pub fn count(&mut self, secs: f64, busy_secs: f64) {
        let sample = &mut self.sample;
        sample.frames += 1;
        sample.filled_secs += secs.min(LONGEST_SECS);
        sample.secs += secs;
        sample.longest_secs = sample.longest_secs.max(secs);
        sample.busy_frames += u32::from(busy_secs >= secs / 2.0);
        if sample.filled_secs >= SAMPLE_SECS {
            let Sample { frames, secs, longest_secs, busy_frames, .. } = std::mem::take(sample);
            self.judge((secs - longest_secs) / f64::from(frames - 1), 2 * busy_frames > frames);
        }
    }

    fn judge(&mut self, frame_secs: f64, is_busy: bool) {
        if frame_secs < 0.6 * self.capped_secs {
            self.capped_secs = 0.0;
        }
        let is_slow =
            !is_busy && frame_secs > SLOW_FRAME_SECS.max(SLOWEST_CAP_SECS.min(NOTICEABLE * self.capped_secs));
        self.waited = self.waited.saturating_add(1);
        match self.trial.take() {
            Some(Trial::Lowest(before)) if NOTICEABLE * frame_secs < before || before > SLOWEST_CAP_SECS => {
                self.lower_from(Quality::Full);
            }
            Some(Trial::Lowest(before)) => {
                (self.quality, self.capped_secs) = (Quality::Full, before.max(frame_secs));
            }
            Some(Trial::Higher(before))
                if is_slow && frame_secs > SLOWEST_CAP_SECS.min(NOTICEABLE * before) =>
            {
                self.lower_from(self.quality);
            }
            Some(Trial::Higher(before)) => {
                if is_slow {
                    self.capped_secs = before;
                }
                self.raise(before);
            }
            None if is_slow && self.quality == Quality::Full => {
                (self.quality, self.trial) = (Quality::Lowest, Some(Trial::Lowest(frame_secs)));
            }
            None if is_slow && self.quality > Quality::Lowest => self.lower_from(self.quality),
            None if self.waited > FIRST_WAIT << MAX_SETBACKS => (self.setbacks, self.was_raised) = (0, false),
            None if self.waited >= FIRST_WAIT << self.setbacks => self.raise(frame_secs),
            None => {}
        }
    }

    fn lower_from(&mut self, level: Quality) {
        (self.quality, self.waited) = (Quality::ALL[(level as usize).saturating_sub(1)], 0);
        self.setbacks = MAX_SETBACKS.min(self.setbacks + u32::from(std::mem::take(&mut self.was_raised)));
    }

    fn raise(&mut self, frame_secs: f64) {
        if let Some(&higher) = Quality::ALL.get(self.quality as usize + 1) {
            (self.quality, self.trial) = (higher, Some(Trial::Higher(frame_secs)));
            (self.waited, self.was_raised) = (0, true);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A device's frame time at each level, from the lowest.
    type Device = [f64; 5];
    const FAST: Device = [1.0 / 60.0; 5];
    const WEAK: Device = [0.017, 0.033, 0.067, 0.083, 0.125];

    /// Returns the seconds that were spent at each level.
    fn play(governor: &mut Governor, device: Device, secs: f64) -> [f64; 5] {
        let mut spent = [0.0; 5];
        while spent.iter().sum::<f64>() < secs {
            let level = governor.quality as usize;
            spent[level] += device[level];
            governor.count(device[level], 0.003);
        }
        spent
    }

    #[test]
    fn a_weak_gpu_settles_on_the_best_level_that_it_can_draw() {
        let spent = play(&mut Governor::default(), WEAK, 600.0);
        assert!(spent[Quality::LowDensity as usize] > 575.0, "{spent:?}");
    }

    #[test]
    fn the_quality_returns_after_each_slow_spell_even_under_a_cap() {
        for later in [FAST, [1.0 / 15.0; 5]] {
            let mut governor = Governor::default();
            for _ in 0..5 {
                play(&mut governor, WEAK, 6.5);
                assert_eq!(governor.quality, Quality::LowDensity);
                play(&mut governor, later, 12.0);
                assert_eq!(governor.quality, Quality::Full);
                play(&mut governor, FAST, 90.0);
            }
        }
    }

    #[test]
    fn a_capped_frame_rate_costs_a_single_trial() {
        for hz in [24.0, 15.0, 10.0] {
            let spent = play(&mut Governor::default(), [1.0 / hz; 5], 600.0);
            assert!(spent[Quality::Full as usize] > 598.5, "{hz} Hz: {spent:?}");
        }
    }

    #[test]
    fn a_few_frames_per_second_are_never_taken_for_a_cap() {
        let spent = play(&mut Governor::default(), [0.3; 5], 600.0);
        assert!(spent[Quality::Lowest as usize] > 570.0, "{spent:?}");
    }

    #[test]
    fn a_power_saver_a_busy_simulation_and_one_long_frame_cost_nothing() {
        let mut governor = Governor::default();
        for (frames, secs, busy_secs) in
            [(99, 0.034, 0.003), (1, 60.0, 0.003), (99, 0.034, 0.03), (999, 0.06, 0.045)]
        {
            for _ in 0..frames {
                governor.count(secs, busy_secs);
                assert_eq!(governor.quality, Quality::Full);
            }
        }
    }
}
