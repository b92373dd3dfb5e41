//! Playback speed: its range and its presets.

use crate::intent_error::IntentError;

/// The slowest speed, in simulated seconds per second: a message takes two to three seconds.
pub const SLOWEST: f64 = 0.001;
/// The fastest speed: ten hours per second, if the computer can keep up.
pub const FASTEST: f64 = 36_000.0;
/// The speeds in the page's menu.
pub const PRESETS: [f64; 5] = [1.0, 10.0, 60.0, 600.0, 3_600.0];
/// The keyboard goes on below them, to where single messages can be watched.
const SLOW_STEPS: [f64; 3] = [SLOWEST, 0.01, 0.1];

/// The current playback state.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pace {
    /// False while paused.
    pub playing: bool,
    /// The requested speed, in simulated seconds per second.
    pub speed: f64,
    /// The speed that the page aims at now, which is lower during an election or while a caption is read.
    pub allowed: f64,
    /// The speed actually achieved.
    pub reached: f64,
}

/// Clamps `speed` to the supported range.
pub const fn clamp(speed: f64) -> f64 {
    speed.clamp(SLOWEST, FASTEST)
}

fn steps() -> impl DoubleEndedIterator<Item = f64> {
    SLOW_STEPS.into_iter().chain(PRESETS).chain([FASTEST])
}

/// The next step above `speed`.
pub fn faster(speed: f64) -> f64 {
    steps().find(|step| *step > speed * 1.001).unwrap_or(FASTEST)
}

/// The next step below `speed`.
pub fn slower(speed: f64) -> f64 {
    steps().rfind(|step| *step < speed * 0.999).unwrap_or(SLOWEST)
}

/// Formats a speed: `0.001×`, `1×`, `3,600×`.
pub fn words(speed: f64) -> String {
    let digits = match speed {
        _ if speed >= 9.95 => 0,
        _ if speed >= 0.995 => 1,
        _ if speed >= 0.009_95 => 2,
        _ => 3,
    };
    let written = format!("{speed:.digits$}");
    let (whole, rest) = written.split_once('.').unwrap_or((&written, ""));
    let rest = rest.trim_end_matches('0');
    let whole = crate::words::grouped(whole.parse().unwrap_or(0));
    if rest.is_empty() { format!("{whole}×") } else { format!("{whole}.{rest}×") }
}

/// A speed that a script or a host page has asked for, within the valid range.
///
/// # Errors
/// If it isn't positive.
pub fn checked(speed: f64) -> Result<f64, IntentError> {
    if speed > 0.0 { Ok(clamp(speed)) } else { Err(IntentError::Speed { found: speed }) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn speed_steps_cover_the_range_and_stop_at_its_ends() {
        let mut speed = SLOWEST;
        for step in steps().skip(1) {
            speed = faster(speed);
            assert!((speed - step).abs() < 1e-9);
        }
        assert!((faster(speed) - FASTEST).abs() < 1e-9);
        assert!((slower(45.0) - 10.0).abs() < 1e-9 && (slower(SLOWEST) - SLOWEST).abs() < 1e-9);
    }

    #[test]
    fn speeds_read_as_factors() {
        let said = [0.003, 0.01, 0.3, 1.0, 5.94, 59.8, 3_600.0].map(words);
        assert_eq!(said, ["0.003×", "0.01×", "0.3×", "1×", "5.9×", "60×", "3,600×"]);
    }
}
