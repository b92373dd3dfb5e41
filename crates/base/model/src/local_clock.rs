//! Formats simulated times in the site's local time zone.

use serde::{Deserialize, Serialize};

use crate::SimTime;
use crate::calendar::{date_of, month_name_of, weekday_of};

const DAY: i64 = 86_400;

/// The site's time zone as it was at the snapshot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct LocalClock {
    /// The Unix time of simulated zero, which is a local midnight.
    pub unix_start: u64,
    /// Seconds east of UTC.
    pub utc_offset: i32,
}

impl LocalClock {
    /// A clock that showed a local midnight at the Unix time `unix_start`.
    pub const fn new(unix_start: u64, utc_offset: i32) -> Self {
        LocalClock { unix_start, utc_offset }
    }

    /// Local days since 1970, and seconds of that day.
    fn local(self, at: SimTime) -> (i64, i64) {
        let unix = self.unix_start.min(1 << 50) + at.as_micros() / 1_000_000;
        let secs = (unix as i64 + i64::from(self.utc_offset)).max(0);
        (secs / DAY, secs % DAY)
    }

    /// Formats a time as Slurm does: `2026-01-05T14:35:00`.
    pub fn iso(self, at: SimTime) -> String {
        let (days, secs) = self.local(at);
        let (year, month, day) = date_of(days);
        format!("{year}-{month:02}-{day:02}T{}:{:02}", self.short(at, at), secs % 60)
    }

    /// The abbreviated weekday, such as `Mon`.
    pub fn weekday(self, at: SimTime) -> &'static str {
        weekday_of(self.local(at).0)
    }

    /// The date without the year, such as `Mon 5 Jan`.
    pub fn date(self, at: SimTime) -> String {
        let days = self.local(at).0;
        format!("{} {}", self.weekday(at), day_and_month(days))
    }

    /// The date and time, such as `Mon 5 Jan 2026, 14:35`.
    pub fn long(self, at: SimTime) -> String {
        format!("{} {}, {}", self.date(at), date_of(self.local(at).0).0, self.short(at, at))
    }

    /// The shortest form that is unambiguous at `now`: `14:35`, `Tue 14:35` or `19 Jan 14:35`.
    pub fn short(self, at: SimTime, now: SimTime) -> String {
        let (days, secs) = self.local(at);
        let time = format!("{:02}:{:02}", secs / 3_600, secs / 60 % 60);
        match days - self.local(now).0 {
            0 => time,
            1..7 => format!("{} {time}", self.weekday(at)),
            -180..180 => format!("{} {time}", day_and_month(days)),
            _ => format!("{} {}", day_and_month(days), date_of(days).0),
        }
    }
}

fn day_and_month(days: i64) -> String {
    format!("{} {}", date_of(days).2, month_name_of(days))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_local_and_show_the_day_if_it_differs() {
        let clock = LocalClock { unix_start: 1_709_074_800, utc_offset: 3_600 };
        let day = |days: u64| SimTime::from_secs(days * 86_400 + 1_805);
        assert_eq!(clock.iso(day(1)), "2024-02-29T00:30:05");
        assert_eq!(clock.long(day(0)), "Wed 28 Feb 2024, 00:30");
        let said = [0, 6, 7, 308].map(|days| clock.short(day(days), day(0)));
        assert_eq!(said, ["00:30", "Tue 00:30", "6 Mar 00:30", "1 Jan 2025"]);
    }
}
