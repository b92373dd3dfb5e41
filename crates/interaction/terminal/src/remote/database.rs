//! `mysqladmin` and `mysql`: show whether the accounting database responds, and what its sessions are doing.

use std::fmt::Write as _;

use switchyard_sim::operations::FaultKind;

use super::Host;
use crate::context::Context;
use crate::options::Options;
use crate::{Printed, refuse};

/// Whether the database process is frozen or stalled.
pub(super) fn is_stopped(context: &Context<'_>) -> bool {
    context.world.accounting().is_frozen() || context.lasted(FaultKind::DatabaseStall, None).is_some()
}

pub(super) fn mysqladmin(context: &Context<'_>, host: Host<'_>, options: &Options<'_>) -> Printed {
    ask(context, host, options.tool, &options.operands)
}

/// Runs `show processlist`. The remote shell splits a statement that was only quoted once, so its last word
/// may be an operand.
pub(super) fn mysql(context: &Context<'_>, host: Host<'_>, options: &Options<'_>) -> Printed {
    let statement = options.operands.last().copied().or(options.value("-e")).unwrap_or_default();
    if !statement.trim_end_matches(';').to_ascii_lowercase().ends_with("processlist") {
        return refuse!("mysql: this terminal only supports: mysql -e 'show processlist'");
    }
    ask(context, host, options.tool, &["processlist"])
}

fn ask(context: &Context<'_>, host: Host<'_>, tool: &str, words: &[&str]) -> Printed {
    if !matches!(host, Host::Database) {
        return crate::misuse!("bash: {tool}: command not found\nThe database runs on the host dbd.");
    }
    match *words {
        ["ping" | "processlist"] if is_stopped(context) => context.hang(),
        ["ping"] => Ok("mysqld is alive\n".to_owned()),
        ["processlist"] => Ok(sessions(context)),
        _ => crate::misuse!("usage: mysqladmin ping|processlist"),
    }
}

fn sessions(context: &Context<'_>) -> String {
    let table = format!("{}_job_table", context.world.fleet().name().replace('|', "_"));
    let insert = format!("insert into {table} ...");
    let mut rows = vec!["Id|User|db|Command|Time|State|Info".to_owned()];
    let (lock, stall) =
        (context.lasted(FaultKind::DatabaseLock, None), context.lasted(FaultKind::StorageStall, None));
    if !context.world.accounting().is_down() {
        rows.push(match (lock, stall) {
            (Some(secs @ 30..), _) => {
                format!("8|slurm|slurm_acct_db|Query|{}|Waiting for table metadata lock|{insert}", secs - 30)
            }
            (_, Some(secs @ 30..)) => format!("8|slurm|slurm_acct_db|Query|{}|Commit|COMMIT", secs - 30),
            _ => "8|slurm|slurm_acct_db|Sleep|2||".to_owned(),
        });
    }
    rows.extend(lock.map(|secs| {
        format!("31|backup|slurm_acct_db|Query|{secs}|User sleep|SELECT SLEEP(3600) /* holds LOCK TABLES */")
    }));
    rows.push("57|root||Query|0|starting|show processlist".to_owned());
    let mut widths = [0; 7];
    for row in &rows {
        row.split('|').zip(&mut widths).for_each(|(cell, width)| *width = cell.len().max(*width));
    }
    let rule = widths.iter().fold("+".to_owned(), |rule, width| rule + &"-".repeat(width + 2) + "+") + "\n";
    let mut out = rule.clone();
    for (place, row) in rows.iter().enumerate() {
        row.split('|').zip(widths).for_each(|(cell, width)| _ = write!(out, "| {cell:width$} "));
        out += "|\n";
        if place == 0 || place + 1 == rows.len() {
            out += &rule;
        }
    }
    out
}
