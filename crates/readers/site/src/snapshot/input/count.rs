//! Refuses lists that are too long before they are parsed, which would take many seconds.

use super::columns::Header;
use super::{Kind, pairs};
use crate::parse::json::is_json;
use crate::snapshot::queue::JOBS_MAX;
use crate::snapshot::{Result, SnapshotError};

/// The maximum number of node rows. `sinfo -N` lists a node once for each of its partitions.
const NODE_ROWS_MAX: usize = 500_000;

pub(super) fn check(files: &[(&str, &str)]) -> Result<()> {
    let (mut jobs, mut nodes) = (0, 0);
    for &(name, text) in files {
        let mut count = |kind: Kind| {
            jobs += u64::from(kind == Kind::Job);
            nodes += usize::from(kind == Kind::Node);
            let problem = if jobs > JOBS_MAX {
                format!("{JOBS_MAX} jobs; export one partition at a time (squeue -p)")
            } else if nodes > NODE_ROWS_MAX {
                format!("{NODE_ROWS_MAX} node rows; export one partition at a time (sinfo -p)")
            } else {
                return Ok(());
            };
            Err(SnapshotError(format!("{name}: more than {problem}")))
        };
        if is_json(text) {
            text.matches("\"job_state\"").try_for_each(|_| count(Kind::Job))?;
        } else {
            rows(text).try_for_each(count)?;
        }
    }
    Ok(())
}

/// What each row of a table and each record of `scontrol` is about.
fn rows(text: &str) -> impl Iterator<Item = Kind> {
    let mut table = None;
    text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#')).filter_map(
        move |line| {
            let record = pairs::begins(line);
            if record.is_some() || line.starts_with('[') {
                table = None;
            } else if let Some(header) = Header::of(line) {
                table = Some(header.kind);
                return None;
            }
            record.or(table)
        },
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headers_further_lines_and_history_do_not_count() {
        let text =
            "JOBID ST\n1 PD\n\nNodeName=n1\n CPUTot=1\nJOBID ST\n2 PD\n[history]\nJobIDRaw|State\n3|FAILED\n";
        assert_eq!(rows(text).collect::<Vec<_>>(), [Kind::Job, Kind::Node, Kind::Job]);
    }
}
