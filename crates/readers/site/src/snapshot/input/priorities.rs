//! Gives each job one priority, whether `squeue`, `scontrol` or `sprio` printed it.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{CollectTree, SharedSort};

use super::{Input, Kind};
use crate::snapshot::assumptions::Assumptions;
use crate::snapshot::queue::{self, State};
use crate::snapshot::record::Record;

fn priority(record: &Record) -> Option<u64> {
    record.count(record.first(&["Priority", "RoundedPriority"])).ok().flatten()
}

/// The ID under which `sprio` lists the job. The pending tasks of an array share that of the array.
fn id(record: &Record) -> Option<u64> {
    let number = |key| record.count(key).ok().flatten();
    number("JobId")
        .or_else(|| number("ArrayJobId"))
        .or_else(|| Some(number("HetJobId")? + number("HetJobOffset")?))
}

fn is_pending(record: &Record) -> bool {
    let state = record.get("JobState").split(',').find_map(queue::state);
    state.map_or(!record.has("NodeList"), |(state, _)| state == State::Waiting)
}

impl Input {
    pub(super) fn merge_priorities(&mut self, assumptions: &mut Assumptions) {
        let mut sprio = std::mem::take(&mut self.records[Kind::Priority as usize]);
        let jobs = &mut self.records[Kind::Job as usize];
        let lacks_one = |job: &Record| priority(job).is_none() && is_pending(job);
        if self.kubernetes || sprio.is_empty() && !jobs.iter().any(lacks_one) {
            return;
        }
        // A job in several partitions has a priority in each, and the highest counts.
        let mut known = BTreeMap::new();
        // `sprio` doesn't list held jobs, so its 0 has only been rounded.
        for (record, least) in sprio.iter().map(|row| (row, 1)).chain(jobs.iter().map(|job| (job, 0))) {
            if let Some((id, priority)) = id(record).zip(priority(record)) {
                let highest = known.entry(id).or_insert(least);
                *highest = priority.max(*highest);
            }
        }
        let mut levels: Vec<u64> = known.values().copied().collect();
        levels.shared_sort();
        if let Some(&median) = levels.get(levels.len() / 2) {
            let mut partitions = BTreeMap::<String, Vec<usize>>::new();
            // Only the rows of one table say anything about each other's order.
            let tables = jobs.chunk_by(|row, next| row.file == next.file && row.line + 1 == next.line);
            let has_gaps: Vec<bool> =
                tables.flat_map(|rows| std::iter::repeat_n(rows.iter().any(lacks_one), rows.len())).collect();
            for (place, job) in
                jobs.iter_mut().enumerate().filter(|(place, job)| has_gaps[*place] && is_pending(job))
            {
                if let Some(priority) = id(job).and_then(|id| known.get(&id)).filter(|_| lacks_one(job)) {
                    job.add("Priority", &priority.to_string());
                }
                // A held job's priority of 0 says nothing about its neighbors.
                if priority(job) != Some(0) {
                    partitions.entry(job.get("Partition").to_owned()).or_default().push(place);
                }
            }
            for places in partitions.values() {
                keep_listed_order(jobs, places, median, assumptions);
            }
        }
        let ids =
            |job: &Record| [id(job), job.get("ArrayJobId").parse().ok(), job.get("HetJobId").parse().ok()];
        let listed: BTreeSet<u64> = jobs.iter().flat_map(ids).flatten().collect_tree();
        sprio.retain(|row| id(row).is_some_and(|id| !listed.contains(&id)));
        // These jobs are pending too, although `sprio` doesn't say what they request.
        for mut row in sprio {
            if let Some(priority) = id(&row).and_then(|id| known.get(&id)) {
                row.set("Priority", &priority.to_string());
            }
            row.add("OnlyInSprio", "1");
            self.add(Kind::Job, row);
        }
    }
}

/// Ranks the jobs of one partition that still have no priority, as after `sprio -j 7` or `scontrol show job 7`.
/// `squeue` sorts them by priority, so each goes right above the next job that has one, or else below the last.
fn keep_listed_order(jobs: &mut [Record], places: &[usize], median: u64, assumptions: &mut Assumptions) {
    let last =
        (0..).zip(places.iter().rev()).find_map(|(below, &place)| Some((below, priority(&jobs[place])?)));
    let mut level = last.map_or(median, |(below, priority)| priority.saturating_sub(below + 1));
    let mut levels = Vec::new();
    for &place in places.iter().rev() {
        level = priority(&jobs[place]).unwrap_or(level + 1);
        levels.push(level);
    }
    let mut above = u64::MAX;
    for (&place, &level) in places.iter().zip(levels.iter().rev()) {
        if priority(&jobs[place]).is_some() {
            above = level;
        } else {
            jobs[place].add("AssumedPriority", &level.min(above).to_string());
            assumptions
                .say("Only some priorities are listed, so the other pending jobs stay in the order listed");
        }
    }
}
