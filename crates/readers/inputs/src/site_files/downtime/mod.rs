//! Adds a site's recorded node events and reservations to the [`Site`] of a replay, on the clock of its trace.
//!
//! An event becomes an [outage](AdvanceReservation::outage), and a reservation a
//! [recorded](AdvanceReservation::recorded) one.

mod jobs;
mod nodes;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use nodes::NodeMap;
use switchyard_format::counted;
use switchyard_model::{AdvanceReservation, Fleet, NodeId, Oracle, SimDuration, SimTime, Site};
use switchyard_settings::reservations::recorded_start;
use switchyard_traces::downtime::{Downtime, Period, Table};
use switchyard_workload::Workload;

use super::SiteError;

/// Adds the periods of `files` that overlap the trace to `site`, and returns sentences about what was used and skipped.
///
/// If the fleet `is_derived` from jobs or options, its node names are made up and can't be matched. `cluster` is the
/// `ClusterName` of the site's `slurm.conf`.
///
/// # Errors
/// When the trace has no dates.
pub fn add_downtime(
    site: &mut Site,
    files: &[Downtime],
    trace: &Workload,
    fleet: &Fleet,
    is_derived: bool,
    cluster: Option<&str>,
) -> Result<Vec<String>, SiteError> {
    let Some(first) = files.first() else { return Ok(Vec::new()) };
    let clock = Clock::of(trace).ok_or_else(|| {
        let problem =
            format!("its times can't be matched, because {} has no dates; use sacct output", trace.name);
        SiteError::new(&first.file, &problem)
    })?;
    let (files, foreign): (Vec<&Downtime>, Vec<_>) =
        files.iter().partition(|file| cluster.is_none_or(|name| may_be_of(file, name)));
    let skipped = |file: &Downtime| {
        format!(
            "{}: skipped, because it is from cluster \"{}\", and slurm.conf is from \"{}\". Export it with {}.",
            file.file,
            file.cluster,
            cluster.unwrap_or_default(),
            file.table.command()
        )
    };
    let mut notes: Vec<String> = foreign.into_iter().map(skipped).collect();
    let mut nodes = NodeMap::new(&files, fleet, is_derived);
    for file in files {
        let mut skipped = Skipped::default();
        let mut periods: BTreeMap<(SimTime, u64), (SimTime, &Period)> = BTreeMap::new();
        for period in &file.periods {
            match clock.window(period) {
                Some((start, end)) => drop(periods.insert((start, period.line), (end, period))),
                None => skipped.add("outside the period of the trace; skipped", period),
            }
        }
        let (before, mut used) = (site.reservations.len(), 0);
        for (&(start, _), &(end, period)) in &periods {
            if site.reservations[..before].iter().any(|own| own.name == period.name) {
                skipped.add("the site file defines a reservation of the same name; skipped", period);
                continue;
            }
            let nodes = nodes.of(period, (start, end), &mut skipped);
            if nodes.is_empty() {
                continue;
            }
            used += 1;
            if period.end.is_none() {
                skipped.add("not over at the time of the export; lasts until the trace ends", period);
            }
            match file.table {
                Table::Events => {
                    let number = site.reservations.len() + 1;
                    site.reservations.push(AdvanceReservation::outage(number, start, end, nodes));
                }
                Table::Reservations => reserve(&mut site.reservations, period, (start, end), nodes, trace),
            }
        }
        let added = &site.reservations[before..];
        let mut sentences = vec![summary(file.table, used, added, fleet, clock.end)];
        if periods.is_empty() {
            let command = file.table.command();
            sentences[0] +=
                &format!(" Without Start=, sacctmgr only goes back one day; export the file with {command}.");
        }
        sentences.extend(file.notes.iter().cloned().chain(skipped.sentences()));
        if file.table == Table::Reservations && file.cluster.is_empty() && !periods.is_empty() {
            sentences.push(format!(
                "Without Clusters=, sacctmgr lists the reservations of every cluster in its database, and this file has \
                 no Cluster column to tell them apart. If you have several clusters, export it with {}.",
                file.table.command()
            ));
        }
        if file.table == Table::Reservations && used > 0 && !jobs::can_be_matched(added, trace) {
            sentences.push(
                "No job names a reservation, so all jobs run outside them. If any ran inside, export the jobs \
                 with sacct's Reservation column."
                    .to_owned(),
            );
        }
        notes.extend(sentences.iter().map(|sentence| format!("{}: {sentence}", file.file)));
    }
    notes.extend(nodes.note());
    Ok(notes)
}

/// Whether a file names this cluster, or none.
fn may_be_of(file: &Downtime, cluster: &str) -> bool {
    let (own, cluster) = (file.cluster.to_ascii_lowercase(), cluster.to_ascii_lowercase());
    own.is_empty() || own == cluster || own.strip_suffix('+').is_some_and(|start| cluster.starts_with(start))
}

/// Moves a site's recorded downtime to the clock of a slice that begins `by` later than its trace.
pub fn shift_downtime(site: &mut Site, by: SimDuration) {
    site.reservations.retain_mut(|one| {
        if !one.is_outage() && one.recorded_name().is_none() {
            return true;
        }
        (one.start, one.end) = (one.start - by, one.end - by);
        one.start < one.end
    });
}

/// The period that a trace covers.
struct Clock {
    /// The Unix time of the first submission.
    zero: SimTime,
    /// When the last job ended, on the trace's clock.
    end: SimTime,
}

impl Clock {
    fn of(trace: &Workload) -> Option<Clock> {
        let zero = trace.origin + SimDuration::from_secs(trace.unix_start?);
        let end = |index| recorded_start(trace, index) + Oracle::new().runtime(&trace.jobs[index].truth);
        Some(Clock { zero, end: (0..trace.jobs.len()).map(end).max().unwrap_or_default() })
    }

    /// The start and end of a period on the trace's clock, if they overlap the trace.
    fn window(&self, period: &Period) -> Option<(SimTime, SimTime)> {
        let on_clock = |at: SimTime| SimTime::ZERO + at.since(self.zero);
        let (start, end) = (on_clock(period.start), period.end.map_or(self.end, on_clock));
        (start < end.min(self.end)).then_some((start, end))
    }
}

/// Adds one row of a reservation. Slurm writes a new row for each change, which replaces the previous one from then on.
fn reserve(
    all: &mut Vec<AdvanceReservation>,
    period: &Period,
    (start, end): (SimTime, SimTime),
    nodes: Vec<NodeId>,
    trace: &Workload,
) {
    let name = jobs::full_name(&period.name, trace);
    if let Some(previous) = all.iter().rposition(|one| one.recorded_name() == Some(name))
        && all[previous].start <= start
        && all[previous].end >= start
    {
        if all[previous].nodes == nodes {
            all[previous].end = end;
            return;
        }
        all[previous].end = start;
        if all[previous].start == start {
            all.remove(previous);
        }
    }
    let number = all.iter().filter(|one| one.recorded_name() == Some(name)).count() + 1;
    let mut reservation = AdvanceReservation::recorded(name, number, start, end, nodes);
    jobs::admit(&mut reservation, period, trace);
    all.push(reservation);
}

fn summary(table: Table, rows: usize, added: &[AdvanceReservation], fleet: &Fleet, end: SimTime) -> String {
    if rows == 0 {
        return format!("No {} applies to this trace.", table.noun());
    }
    let node_secs =
        |one: &AdvanceReservation| one.nodes.len() as f64 * one.end.min(end).since(one.start).as_secs_f64();
    let node_secs: f64 = added.iter().map(node_secs).sum();
    let percent = 100.0 * node_secs / (fleet.nodes().len() as f64 * end.as_secs_f64());
    let (what, hours) = (counted(added.len(), table.noun()), node_secs / 3600.0);
    format!("Using {what}, for {hours:.1} node-hours ({percent:.1}% of the cluster during the trace).")
}

/// Remarks on rows, each with its count and first line.
#[derive(Default)]
struct Skipped(Vec<(&'static str, u64, u64)>);

impl Skipped {
    fn add(&mut self, remark: &'static str, period: &Period) {
        match self.0.iter_mut().find(|(known, ..)| *known == remark) {
            Some((_, count, line)) => (*count, *line) = (*count + 1, period.line.min(*line)),
            None => self.0.push((remark, 1, period.line)),
        }
    }

    fn sentences(&self) -> impl Iterator<Item = String> {
        self.0
            .iter()
            .map(|(remark, count, line)| format!("{}: {remark} (first: line {line}).", counted(count, "row")))
    }
}
