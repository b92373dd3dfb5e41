//! When the snapshot was taken, and in which time zone. JSON has Unix seconds; text has local time without its zone.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::SimTime;

use super::assumptions::Assumptions;
use super::cautions::APART;
use super::input::{Input, Kind};
use super::queue::{Queue, State};
use super::record::Record;
use super::values::{DAY, YEAR};
use super::{Result, SnapshotOptions};

/// The time assumed for a snapshot without timestamps, 2000-01-01T00:00:00.
const UNDATED: u64 = 946_684_800;
/// Files written within this many seconds count as one snapshot.
pub(super) const SAME_MOMENT: u64 = 300;
const OFFSET_MAX: u64 = 15 * 3600;

/// The snapshot's time and zone. All times are Unix seconds.
#[derive(Clone, Copy, Debug)]
pub(super) struct Clock {
    pub(super) offset: Option<i32>,
    /// When the snapshot was taken, according to the files.
    taken: u64,
    /// The moment from which time is played forward.
    pub(super) now: u64,
    pub(super) zero: u64,
}

/// A timestamp's seconds, and whether it is in local time. Slurm writes 0 for none.
pub(super) fn stamp(record: &Record, key: &str) -> Result<Option<(u64, bool)>> {
    let text = record.get(key);
    if let Ok(secs) = text.parse::<u32>() {
        return Ok((secs > 0).then_some((secs.into(), false)));
    }
    if matches!(text, "" | "UNLIMITED") {
        return Ok(None);
    }
    let expected = "a time like 2026-01-05T14:02:11 (unset SLURM_TIME_FORMAT)";
    let secs =
        switchyard_text::stamp(text).ok_or_else(|| record.wrong(key, expected))?.as_micros() / 1_000_000;
    Ok(Some((secs, !text.get(11..).unwrap_or_default().contains(['Z', '+', '-']))))
}

/// The UTC offset from a bundle, or from one job's times in both text and JSON.
fn offset_in(input: &Input) -> Result<Option<i32>> {
    if let Some(record) = input.all(Kind::Moment).iter().find(|record| record.has("Zone")) {
        let zone = record.get("Zone").parse::<i32>().ok().filter(|zone| (-1500..=1500).contains(zone));
        let zone = zone.ok_or_else(|| record.wrong("Zone", "an offset like +0100"))?;
        return Ok(Some(zone / 100 * 3600 + zone % 100 * 60));
    }
    let mut stamps = BTreeMap::new();
    for record in input.all(Kind::Job).iter().rev().filter(|record| record.has("JobId")) {
        let Ok(Some((secs, local))) = stamp(record, "SubmitTime") else { continue };
        let (other, other_local) = *stamps.entry(record.get("JobId")).or_insert((secs, local));
        if local != other_local && secs.abs_diff(other) <= OFFSET_MAX {
            return Ok(Some((secs as i64 - other as i64) as i32 * if local { 1 } else { -1 }));
        }
    }
    Ok(None)
}

/// Reports the oldest and newest file if they were written too far apart.
fn name_files_apart(
    input: &Input,
    queue: &Queue<'_>,
    moment: impl Fn(&Record, &str) -> Option<u64>,
    assumptions: &mut Assumptions,
) {
    let of_jobs = queue.rows.iter().map(|row| {
        let elapsed = row.elapsed.filter(|_| row.state == State::Running && !row.record.has("SuspendTime"));
        (row.record, moment(row.record, "StartTime").zip(elapsed).map(|(start, elapsed)| start + elapsed))
    });
    let headers = input.all(Kind::Moment).iter().map(|record| (record, moment(record, "Time")));
    // Each file's latest time, and whether that is its exact time or a lower bound.
    let mut files: Vec<(&Arc<str>, u64, bool)> = Vec::new();
    for (record, exact) in of_jobs.chain(headers) {
        let Some(at) = exact.or_else(|| moment(record, "SubmitTime")) else { continue };
        match files.iter_mut().rfind(|file| Arc::ptr_eq(file.0, &record.file)) {
            Some(file) => (file.1, file.2) = (file.1.max(at), file.2 || exact.is_some()),
            None => files.push((&record.file, at, exact.is_some())),
        }
    }
    if let Some(oldest) = files.iter().filter(|file| file.2).min_by_key(|file| file.1)
        && let Some(newest) = files.iter().max_by_key(|file| file.1)
        && oldest.1 + SAME_MOMENT < newest.1
    {
        assumptions.about(APART, oldest.0);
        assumptions.about(APART, newest.0);
    }
}

impl Clock {
    pub(super) fn of(
        input: &Input,
        queue: &Queue<'_>,
        options: &SnapshotOptions,
        assumptions: &mut Assumptions,
    ) -> Result<Clock> {
        let told = offset_in(input)?;
        let mut clock = Clock { offset: told.or(options.utc_offset), taken: 0, now: 0, zero: 0 };
        let dated = queue.rows.iter().map(|row| (row.record, row.record.first(&["SubmitTime", "StartTime"])));
        let mut dated = dated.chain(input.all(Kind::Moment).iter().map(|record| (record, "Time")));
        let local = dated.find_map(|(record, key)| Some(stamp(record, key).ok()??.1));
        // Without the zone, local and Unix timestamps may differ by hours, so only use the queue's form.
        let comparable = |record: &Record, key: &str| {
            let (_, form) = stamp(record, key).ok()??;
            clock
                .moment(record, key)
                .ok()?
                .filter(|_| told.is_some() || local.is_none_or(|local| local == form))
        };
        let (mut exact, mut of_jobs, mut of_others, mut youngest) = (None, None, None, None);
        for record in input.all(Kind::Moment).iter().chain(input.all(Kind::Node)) {
            exact = exact.max(comparable(record, "Time"));
            for key in ["NotBefore", "LastBusyTime", "SlurmdStartTime"] {
                of_others = of_others.max(comparable(record, key));
            }
        }
        for row in &queue.rows {
            let past = match row.state {
                State::Waiting => "SuspendTime",
                State::Running | State::Suspended => "StartTime",
                State::Ended => "EndTime",
            };
            for key in ["SubmitTime", "LastSchedEval", past] {
                of_jobs = of_jobs.max(comparable(row.record, key));
            }
            if row.state == State::Running && !row.record.has("SuspendTime") {
                youngest = youngest.max(comparable(row.record, "StartTime").zip(row.elapsed));
            }
        }
        name_files_apart(input, queue, comparable, assumptions);
        let oldest = input.all(Kind::Moment).iter().filter_map(|record| comparable(record, "Written")).min();
        let exact = exact.max(youngest.map(|(start, elapsed)| start + elapsed));
        let (taken, sentence) = match (exact, of_jobs.max(of_others), options.written) {
            (Some(exact), ..) => (exact.max(of_jobs.unwrap_or(0)), None),
            (_, latest, Some(written)) if of_jobs.is_none() => (
                written.max(latest.unwrap_or(0)),
                Some("The files have no timestamp, so the time when they were saved or opened is used"),
            ),
            (_, Some(latest), _) => {
                (latest, Some("The files have no timestamp, so the time of their latest event is used"))
            }
            _ => (
                clock.unix(UNDATED),
                Some("The files have no timestamp, so the clock starts at midnight on January 1, 2000"),
            ),
        };
        clock.now = options.at.map_or(taken, |at| at.min(1000 * YEAR).max(of_jobs.unwrap_or(0)));
        clock.taken = if exact.is_some() { taken } else { clock.now };
        match (options.at, sentence) {
            (None, Some(sentence)) => assumptions.say(sentence),
            (Some(at), _) if at < clock.now => {
                assumptions.say(
                    "The queue has events after the specified time, so the time of the latest event is used",
                );
            }
            _ => {}
        }
        if of_others > Some(taken + SAME_MOMENT) || oldest.is_some_and(|oldest| oldest + SAME_MOMENT < taken)
        {
            assumptions.say(APART);
        }
        if told.is_none() && local == Some(false) {
            assumptions.say(match clock.offset {
                Some(_) => {
                    "The files don't specify the cluster's time zone, so times are in your local time zone"
                }
                None => "The files don't specify the cluster's time zone, so times are in UTC",
            });
        }
        let mut earliest = clock.now;
        for entry in &queue.entries {
            let row = &queue.rows[entry.row];
            earliest = earliest.min(clock.submit_and_start(row)?.0);
            earliest = earliest.min(clock.expected_start(row)?.unwrap_or(earliest));
        }
        let local = earliest.saturating_add_signed(clock.offset.unwrap_or(0).into());
        clock.zero = earliest.saturating_sub(local % DAY);
        Ok(clock)
    }

    fn unix(&self, local: u64) -> u64 {
        local.saturating_add_signed(-i64::from(self.offset.unwrap_or(0)))
    }

    pub(super) fn moment(&self, record: &Record, key: &str) -> Result<Option<u64>> {
        Ok(stamp(record, key)?.map(|(secs, local)| if local { self.unix(secs) } else { secs }))
    }

    pub(super) fn simulated(&self, moment: u64) -> SimTime {
        SimTime::from_secs(moment.saturating_sub(self.zero))
    }

    /// When Slurm expects a pending job to start. An overdue estimate becomes now, unless the job has no submit time: then the
    /// files may be older than the clock says.
    pub(super) fn expected_start(&self, row: &super::queue::Row<'_>) -> Result<Option<u64>> {
        if row.state != State::Waiting {
            return Ok(None);
        }
        let earliest = if row.record.has("SubmitTime") { self.now } else { 0 };
        Ok(self.moment(row.record, "StartTime")?.map(|start| start.max(earliest)))
    }

    /// A job's submit and start times, both capped at now. A pending job's start is now.
    pub(super) fn submit_and_start(&self, row: &super::queue::Row<'_>) -> Result<(u64, u64)> {
        let record = row.record;
        let resumed = self.moment(record, "SuspendTime")?.zip(record.count("SecsPreSuspend")?);
        let by_use = row.elapsed.map(|elapsed| (self.taken, elapsed)).or(resumed);
        let by_use = by_use.map(|(moment, elapsed)| moment.saturating_sub(elapsed));
        let start = match (row.state, self.moment(record, "StartTime")?) {
            (State::Waiting | State::Suspended, _) => None,
            (State::Ended, stamped) => stamped,
            (_, Some(stamped)) if by_use.is_none_or(|by_use| by_use.abs_diff(stamped) < SAME_MOMENT) => {
                Some(stamped)
            }
            // It was suspended for a while, or summer time has begun or ended since.
            _ => by_use,
        };
        let start = start.unwrap_or(self.now).min(self.now);
        Ok((self.moment(record, "SubmitTime")?.unwrap_or(start).min(start), start))
    }
}
