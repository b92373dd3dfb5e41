//! Sorts out the jobs that can't be read, so that one odd job doesn't make a whole snapshot unreadable.

use super::assumptions::Assumptions;
use super::gaps::{Affects, GapKind};
use super::input::{Input, Kind};
use super::queue::{Row, State};
use super::record::Record;
use super::values::{self, Hosts};
use super::{Result, clock};

/// The rows that can be read.
///
/// # Errors
/// If most can't, because then the format is wrong and not a job.
pub(super) fn rows<'a>(input: &'a Input, assumptions: &mut Assumptions) -> Result<Vec<Row<'a>>> {
    let records = input.all(Kind::Job);
    let lists_nodes = records.iter().any(|record| record.has("NodeList"));
    let (mut rows, mut unreadable) = (Vec::new(), Vec::new());
    // Their format is known, but lacks that column. Pending jobs can still be explained.
    let mut without_nodes = 0;
    for record in records {
        match Row::read(record, assumptions).and_then(checked) {
            Ok(row) if row.state == State::Running && record.get("Reason") == "Prolog" => rows.push(row),
            Ok(row) if row.state == State::Running && !record.has("NodeList") => {
                let error = record
                    .error("the nodes of this running job aren't listed; add %N or %R to the squeue format");
                without_nodes += usize::from(!lists_nodes);
                unreadable.push((record, error));
            }
            Ok(row) => rows.push(row),
            Err(error) => unreadable.push((record, error)),
        }
    }
    let Some((_, first)) = unreadable.first() else { return Ok(rows) };
    // Pods are checked when their records are made.
    if rows.is_empty() || unreadable.len() - without_nodes > rows.len() + without_nodes || input.kubernetes {
        return Err(first.clone());
    }
    let sentence = match unreadable.len() {
        1 => format!("One job can't be read and is left out ({first})"),
        count => format!("{count} jobs can't be read and are left out (the first: {first})"),
    };
    assumptions.unread(&sentence);
    if without_nodes > 0 {
        let sentence = "The queue doesn't show which nodes the running jobs use, because its format lacks %R";
        assumptions.gap(GapKind::Incomplete, Affects::All, sentence, "");
    }
    for (record, _) in &unreadable {
        assumptions
            .about("Jobs that can't be read are left out", &format!("{}:{}", record.file, record.line));
        let partitions = values::items(record.get("Partition"));
        let all = partitions.is_empty().then_some(Affects::All);
        for affects in partitions.into_iter().map(Affects::Partition).chain(all) {
            assumptions.missing(affects, &sentence, "");
        }
    }
    Ok(rows)
}

/// Tries the values that are only read in later steps.
fn checked(row: Row<'_>) -> Result<Row<'_>> {
    let record: &Record = row.record;
    for key in ["SubmitTime", "EligibleTime", "StartTime", "EndTime", "SuspendTime"] {
        clock::stamp(record, key)?;
    }
    record.count("SecsPreSuspend")?;
    for key in ["NodeList", "ReqNodeList", "ExcNodeList"].into_iter().filter(|key| record.has(key)) {
        Hosts::default().check(record.get(key), record)?;
    }
    for [list, _, _, gres] in record.shares() {
        Hosts::default().check(list, record)?;
        values::tres(gres).ok_or_else(|| record.error("expected GPUs like gpu:a100:2(IDX:0-1)"))?;
    }
    row.check_tasks()?;
    Ok(row)
}
