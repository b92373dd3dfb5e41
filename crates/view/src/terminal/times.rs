//! Times as Slurm writes them. The world has no calendar: a moment is a time of day, with the day before it from the second on.

use switchyard_model::{SimDuration, SimTime};

use crate::words::{clock, day};

/// `[days-]hours:minutes:seconds`, at least `minutes:seconds`.
pub(super) fn elapsed(duration: SimDuration) -> String {
    let secs = duration.as_micros() / 1_000_000;
    let (days, hours, minutes, secs) = (secs / 86_400, secs / 3_600 % 24, secs / 60 % 60, secs % 60);
    match (days, hours) {
        (0, 0) => format!("{minutes}:{secs:02}"),
        (0, _) => format!("{hours}:{minutes:02}:{secs:02}"),
        _ => format!("{days}-{hours:02}:{minutes:02}:{secs:02}"),
    }
}

/// The same with all places.
pub(super) fn elapsed_in_full(duration: SimDuration) -> String {
    let secs = duration.as_micros() / 1_000_000;
    let days = if secs >= 86_400 { format!("{}-", secs / 86_400) } else { String::new() };
    format!("{days}{:02}:{:02}:{:02}", secs / 3_600 % 24, secs / 60 % 60, secs % 60)
}

pub(super) fn moment(at: SimTime) -> String {
    match day(at) {
        1 => clock(at),
        day => format!("day{day}T{}", clock(at)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn as_slurm_writes_them() {
        let said = [7, 62, 3_723, 90_061].map(|secs| elapsed(SimDuration::from_secs(secs)));
        assert_eq!(said, ["0:07", "1:02", "1:02:03", "1-01:01:01"]);
        assert_eq!(elapsed_in_full(SimDuration::from_secs(62)), "00:01:02");
        assert_eq!(moment(SimTime::from_secs(90_061)), "day2T01:01:01");
    }
}
