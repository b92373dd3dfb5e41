//! The calendar for usage resets. It counts from January 1, 1967, a year that began on a Sunday, so that one offset
//! serves days, weeks and months.

use switchyard_model::{SimDuration, SimTime, calendar};

use super::UsageReset;
use crate::Policy;

const DAY_SECS: u64 = 86_400;
const FIRST_YEAR: i64 = 1967;
const DAYS_BEFORE_1970: u64 = 1096;

/// The start of the next period of `months` months after `now`, or `None` for 0 months.
pub(super) fn next_period(months: u32, now: SimTime, offset: SimDuration) -> Option<SimTime> {
    let day = (now + offset).as_micros() / (DAY_SECS * 1_000_000);
    let (year, month, _) = calendar::date_of(day as i64 - DAYS_BEFORE_1970 as i64);
    let (months, passed) = (i64::from(months), (year - FIRST_YEAR) * 12 + month - 1);
    let first = (passed.checked_div(months)? + 1) * months;
    let next = DAYS_BEFORE_1970.checked_add_signed(calendar::days_to(
        FIRST_YEAR + first / 12,
        first % 12 + 1,
        1,
    )?)?;
    let micros = next.checked_mul(DAY_SECS * 1_000_000)?;
    micros.checked_sub(offset.as_micros()).map(SimTime::from_micros)
}

impl Policy {
    /// Whether the policy resets usage on calendar dates.
    pub fn follows_calendar(&self) -> bool {
        let reset = self.order.multifactor().map(|rules| rules.usage_reset);
        matches!(reset, Some(UsageReset::Daily | UsageReset::Weekly)) || self.order.options().reset_months > 0
    }

    /// The same policy for a run that begins `seconds` after 1970-01-01T00:00:00 in the cluster's local time.
    #[must_use]
    pub fn beginning_at(mut self, seconds: u64) -> Policy {
        if self.follows_calendar()
            && let Some(rules) = self.order.multifactor_mut()
        {
            let seconds = seconds.saturating_add(DAYS_BEFORE_1970 * DAY_SECS);
            rules.calendar_offset = SimDuration::from_secs(1).saturating_mul(seconds);
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn months_have_their_real_lengths() {
        // 1 February of 2024, 2025 and 2100, then 31 December 2025, in days since 1970.
        for (day, expected) in
            [(19_754, [29, 60, 335]), (20_120, [28, 59, 334]), (47_513, [28, 59, 334]), (20_453, [1; 3])]
        {
            let offset = SimDuration::from_secs((day + DAYS_BEFORE_1970) * DAY_SECS);
            let next = [1, 3, 12].map(|months| next_period(months, SimTime::ZERO, offset));
            assert_eq!(next, expected.map(|days| Some(SimTime::from_secs(days * DAY_SECS))), "{day}");
        }
        assert_eq!(next_period(0, SimTime::ZERO, SimDuration::ZERO), None);
    }
}
