//! Gives up reflections, halos and then pixel density when the graphics hardware can't keep up.

/// A slower frame counts as slow. Browsers that save power draw 30 frames a second, which is still fine.
pub const SLOW_FRAME_SECS: f64 = 0.04;
/// The quality steps down after this many seconds of slow frames.
const PATIENCE_SECS: f64 = 1.0;
/// A single long frame may be a hidden tab or a download, so it counts as no longer than this.
const LONGEST_SECS: f64 = 0.2;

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
pub struct Governor {
    pub quality: Quality,
    slow_secs: f64,
}

impl Governor {
    /// Counts a frame that took `secs` in all, of which the app computed for `busy_secs`. Drawing less wouldn't shorten that part.
    pub fn count(&mut self, secs: f64, busy_secs: f64) {
        let is_slow = secs > SLOW_FRAME_SECS && busy_secs < secs / 2.0;
        self.slow_secs = (self.slow_secs + if is_slow { secs.min(LONGEST_SECS) } else { -secs }).max(0.0);
        if self.slow_secs > PATIENCE_SECS {
            (self.quality, self.slow_secs) = (Quality::ALL[(self.quality as usize).saturating_sub(1)], 0.0);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(frames: usize, secs: f64, busy_secs: f64) -> Quality {
        let mut governor = Governor::default();
        (0..frames).for_each(|_| governor.count(secs, busy_secs));
        governor.quality
    }

    #[test]
    fn slow_drawing_costs_one_level_each_second() {
        let levels = [36, 27, 18, 9, 8].map(|frames| after(frames, 0.125, 0.003));
        assert_eq!(levels, Quality::ALL);
    }

    #[test]
    fn a_power_saver_a_busy_simulation_and_one_long_frame_cost_nothing() {
        assert_eq!(
            [after(999, 0.034, 0.003), after(999, 0.06, 0.045), after(1, 60.0, 0.003)],
            [Quality::Full; 3]
        );
    }
}
