//! Splits a table into its series, and adds up those that measure demand.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{CollectTree, SharedSort};
use switchyard_text::sheet::heading::{is_among, key};

use super::header::is_date;
use super::names::{self, listed};
use super::related::{self, Values};
use super::rows::{Column, Table};
use super::{HOUR, MINUTE, PER_SECOND, REPLICAS, SECOND, Sample, curve, usual_step};

/// How long a sample stands in for missing ones, as in Prometheus.
const STALENESS: u64 = 5 * MINUTE;
/// With fewer rows, values that never fall may just be a ramp.
const MIN_COUNTER_STEPS: usize = 11;

struct Series<'a> {
    column: &'a Column,
    metric: String,
    labels: &'a [String],
    /// The samples in order of time, without missing values.
    samples: Vec<Sample>,
    gaps: usize,
}

/// The total demand in order of time, and its unit.
pub(super) fn total(
    table: &Table,
    is_from_cloudwatch: bool,
    notes: &mut Vec<String>,
) -> Result<(Vec<Sample>, String), String> {
    if table.columns.is_empty() {
        let example = table.first_text.as_ref().map(|text| format!(" ({text})")).unwrap_or_default();
        return Err(format!(
            "found times, but no column of numbers{example}; add a column named requests or replicas"
        ));
    }
    let mut all = split(table)?;
    let metrics: BTreeSet<String> = all.iter().map(|series| series.metric.clone()).collect_tree();
    let metrics: Vec<&str> = metrics.iter().map(String::as_str).collect();
    let mut columns: BTreeMap<&str, Values> = BTreeMap::new();
    for Series { metric, column, samples, .. } in &all {
        columns.entry(metric).or_default().add(samples, column.per.is_some());
    }
    let chosen = related::series_among(&names::choose(&metrics)?, &columns)?;
    let is_chosen: BTreeSet<&str> = chosen.iter().copied().collect_tree();
    let ignored: Vec<&str> = metrics.iter().copied().filter(|metric| !is_chosen.contains(metric)).collect();
    if !ignored.is_empty() {
        notes.push(format!(
            "The demand is read from {}, and not from {}.",
            listed(&chosen),
            listed(&ignored)
        ));
    } else if let [metric] = chosen[..]
        && !is_among(&key(metric), "requests replicas value")
    {
        notes.push(format!("The demand is read from {}.", listed(&chosen)));
    }
    all.retain(|series| is_chosen.contains(&*series.metric));
    let is_total = |series: &Series<'_>| series.labels.iter().any(|label| names::is_total(label));
    if all.iter().any(is_total) && !all.iter().all(is_total) {
        notes.push("The file has rows with totals, so the other rows are ignored.".to_owned());
        all.retain(is_total);
    }
    if let Some(problem) = all.iter().find_map(|series| series.column.problem.clone()) {
        return Err(problem);
    }
    let periods: BTreeSet<&str> = all.iter().filter_map(|series| series.column.per).collect_tree();
    if periods.len() > 1 {
        return Err(format!("{} have different units; export them all per second", listed(&chosen)));
    }
    let mut gaps: usize = all.iter().map(|series| series.gaps).sum();
    let mut parts = without_repeats(all.into_iter().map(|series| series.samples).collect(), notes)?;
    parts.retain(|samples| !samples.is_empty());

    let mut unit = periods.first().map_or("requests".to_owned(), |per| format!("requests per {per}"));
    if periods.is_empty() && chosen.iter().all(|metric| names::counts_replicas(metric)) {
        REPLICAS.clone_into(&mut unit);
    } else if periods.is_empty() && are_counters(&chosen, &parts, notes)? {
        PER_SECOND.clone_into(&mut unit);
        parts = parts.iter().map(|samples| rates(samples)).collect();
    } else if chosen.iter().all(|metric| names::is_cloudwatch_count(metric, is_from_cloudwatch)) {
        curve::fill_with_zeros(&mut parts, notes);
        gaps = 0;
    }
    if parts.len() > 1 {
        let (count, names) =
            (parts.len(), if chosen.len() > 1 { format!(": {}", listed(&chosen)) } else { String::new() });
        notes.push(format!("The demand is the sum of {count} series{names}."));
    } else if gaps > 0 {
        let rows = switchyard_workload::report::rows(gaps as u64);
        notes.push(format!("{rows}: no value, so the previous value holds."));
    }
    Ok((sum(&parts, notes), unit))
}

/// One series for each column of numbers and each combination of labels.
fn split(table: &Table) -> Result<Vec<Series<'_>>, String> {
    let varies = |label: usize| {
        table.groups.keys().map(|values| &values[label]).collect_tree::<BTreeSet<_>>().len() > 1
    };
    let varying: Vec<&str> = table
        .label_names
        .iter()
        .enumerate()
        .filter(|(label, _)| varies(*label))
        .map(|(_, name)| &**name)
        .collect();
    let has_repeats = table.times.iter().collect_tree::<BTreeSet<_>>().len() < table.times.len();
    if varying.iter().any(|name| is_among(name, "le quantile")) {
        return Err("this is a histogram, with a series for each bucket or quantile; export the rate of its _count instead".to_owned());
    } else if has_repeats && varying.iter().any(|name| is_among(&key(name), "day weekday dayofweek dow date"))
    {
        return Err(
            "the days have no dates; write each time with its date, as in 2026-03-10 07:30".to_owned()
        );
    }
    // Other texts, such as comments, don't make series.
    let is_grouped = !table.groups.is_empty()
        && (varying.is_empty()
            || 2 * table.groups.len() <= table.times.len()
                && (has_repeats || varying.iter().any(|name| names::is_label(name))));
    let all_rows: Vec<usize> = (0..table.times.len()).collect();
    let groups: Vec<(&[String], &Vec<usize>)> = match is_grouped {
        true => table.groups.iter().map(|(labels, rows)| (&labels[..], rows)).collect(),
        false => vec![(&[], &all_rows)],
    };
    let mut all = Vec::new();
    for column in &table.columns {
        for &(labels, rows) in &groups {
            let named = table.label_names.iter().zip(labels).filter(|(name, _)| names::names_metrics(name));
            let mut words: Vec<&str> =
                named.map(|(_, value)| &**value).filter(|value| !value.is_empty()).collect();
            if words.is_empty() || key(&column.name) != "value" {
                words.push(&column.name);
            }
            let samples = rows.iter().map(|&row| (table.times[row], column.values[row]));
            let mut samples: Vec<Sample> = samples.filter(|(_, value)| !value.is_nan()).collect();
            samples.shared_sort_by_key(|(at, _)| *at);
            all.push(Series {
                column,
                metric: words.join(" "),
                labels,
                gaps: rows.len() - samples.len(),
                samples,
            });
        }
    }
    Ok(all)
}

/// Where many times repeat, the rows belong to several series without labels. A few repeats are duplicates.
fn without_repeats(all: Vec<Vec<Sample>>, notes: &mut Vec<String>) -> Result<Vec<Vec<Sample>>, String> {
    let (mut parts, mut duplicates) = (Vec::new(), 0);
    for samples in all {
        let mut layers: Vec<Vec<Sample>> = Vec::new();
        for repeats in samples.chunk_by(|one, other| one.0 == other.0) {
            layers.resize(layers.len().max(repeats.len()), Vec::new());
            layers.iter_mut().zip(repeats).for_each(|(layer, sample)| layer.push(*sample));
        }
        let repeats = samples.len() - layers.first().map_or(0, Vec::len);
        if repeats < 2 || 4 * repeats < samples.len() {
            duplicates += repeats;
            layers.truncate(1);
        } else if samples.iter().any(|(at, _)| !is_date(*at)) {
            return Err("many times repeat; if the rows are from different days, add their dates, and if they are from different \
                        series, add a column named pod or model"
                .to_owned());
        } else {
            notes.push("Rows with the same time are read as different series.".to_owned());
        }
        parts.append(&mut layers);
    }
    if duplicates > 0 {
        notes.push(format!(
            "{}: the same time as an earlier row; skipped.",
            switchyard_workload::report::rows(duplicates as u64)
        ));
    }
    notes.dedup();
    Ok(parts)
}

/// Whether the values are running totals, judging by their names and by how rarely they fall.
fn are_counters(metrics: &[&str], parts: &[Vec<Sample>], notes: &mut Vec<String>) -> Result<bool, String> {
    let steps = || parts.iter().flat_map(|samples| samples.array_windows()).map(|[from, to]| to.1 - from.1);
    let (count, rises, falls) = (
        steps().count(),
        steps().filter(|step| *step > 0.0).count(),
        steps().filter(|step| *step < 0.0).count(),
    );
    let times = || parts.iter().flatten().map(|(at, _)| *at);
    let span = times().max().unwrap_or(0) - times().min().unwrap_or(0);
    let keeps_rising = count >= 3 && 4 * rises >= 3 * count && 20 * falls <= count && times().all(is_date);
    let is_counter = if metrics.iter().any(|metric| names::is_rate(metric)) {
        false
    } else if metrics.iter().all(|metric| names::is_counter(metric)) {
        if rises <= 2 * falls {
            notes.push(
                "The name suggests a counter, but the values don't keep rising, so they are read as rates."
                    .to_owned(),
            );
        }
        rises > 2 * falls
    } else if keeps_rising && count >= MIN_COUNTER_STEPS && (span >= 20 * HOUR || metrics != ["requests"]) {
        true
    } else if keeps_rising && parts.iter().any(|samples| samples.len() > 3) {
        return Err("the values keep rising, so they could be a rate or a running total; rename the column to \"rate\" or \
                    \"requests_total\""
            .to_owned());
    } else {
        false
    };
    if is_counter {
        let resets = if falls > 0 { " Where it falls, the previous rate holds." } else { "" };
        notes.push(format!(
            "The values are read as a running total, so the demand is its increase per second.{resets} To use the values as they \
             are, rename the column to rate."
        ));
    }
    Ok(is_counter)
}

/// The increase per second of a counter. What happened around a reset is unknown.
fn rates(samples: &[Sample]) -> Vec<Sample> {
    let mut rate = None;
    let step = |[(from, before), (to, after)]: &[Sample; 2]| {
        if after >= before {
            rate = Some((after - before) * SECOND as f64 / (to - from) as f64);
        }
        Some((*from, rate?))
    };
    samples.array_windows().filter_map(step).collect()
}

/// Adds up series at each time at which one of them has a sample. If they were sampled at a fixed rate, a series counts as zero
/// while it has no samples, as when its pod is gone.
fn sum(parts: &[Vec<Sample>], notes: &mut Vec<String>) -> Vec<Sample> {
    if let [only] = parts {
        return only.clone();
    }
    let step = usual_step(
        parts.iter().flat_map(|samples| samples.array_windows()).map(|[from, to]| to.0 - from.0).collect(),
    );
    // The change at each time, and whether any series has a sample then.
    let mut changes: BTreeMap<u64, (f64, bool)> = BTreeMap::new();
    let last = parts.iter().filter_map(|samples| Some(samples.last()?.0)).max().unwrap_or(0);
    let mut has_gaps = false;
    for samples in parts {
        for (index, &(at, value)) in samples.iter().enumerate() {
            let next = samples.get(index + 1).map(|(next, _)| *next);
            let end = match step {
                Some(step)
                    if next.is_none_or(|next| next - at > STALENESS.max(step.saturating_add(step / 2))) =>
                {
                    has_gaps |= at.saturating_add(step) <= last;
                    Some(at.saturating_add(step))
                }
                _ => next,
            };
            let change = changes.entry(at).or_default();
            *change = (change.0 + value, true);
            end.into_iter().for_each(|end| changes.entry(end).or_default().0 -= value);
        }
    }
    if has_gaps {
        notes.push("A series counts as zero where it has no values but others do.".to_owned());
    }
    let mut level = 0.0;
    let total = |(at, (change, is_sampled)): (u64, (f64, bool))| {
        level += change;
        is_sampled.then_some((at, level.max(0.0)))
    };
    changes.into_iter().filter_map(total).collect()
}
