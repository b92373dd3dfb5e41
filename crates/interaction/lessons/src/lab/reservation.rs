//! Tests whether a script backfills around a reservation. Waits alone can't show that, because aging shortens them too.

use switchyard_scheduler::Script;
use switchyard_sim::Policies;

use super::small_runs::{SmallJob, schedule};

/// The lengths of the backfill gaps to test, in minutes. No fixed cutoff for a job's limit or wait suits both gaps.
const GAPS: [u32; 2] = [30, 300];

/// What the script does wrong on four jobs, as part of a sentence.
pub(super) fn mistake(script: &Script) -> Option<String> {
    GAPS.into_iter().find_map(|gap| {
        mistake_with(script, gap)
            .unwrap_or_else(|error| Some(format!("a test with four jobs failed ({error})")))
    })
}

fn mistake_with(script: &Script, gap: u32) -> Result<Option<String>, String> {
    let policy = Policies::new(&[], &"fcfs".into())
        .and_then(|policies| policies.for_script(script.text(), false))
        .map_err(|error| error.to_string())?;
    // The blocked job is the oldest and the shortest pending one, so it comes first in either order.
    let jobs = [
        SmallJob::new(0, 24, gap),
        SmallJob::new(1, 32, 2),
        SmallJob::new(2, 8, gap + 10),
        SmallJob::new(3, 8, gap - 10),
    ];
    let spans = schedule(32, &policy, &jobs)?;
    let (gap_ends, blocked, short) = (spans[0].end, &spans[1], &spans[3]);
    Ok(if blocked.start > gap_ends {
        Some("your script lets a later job delay the first one in the queue".to_owned())
    } else {
        (short.start >= gap_ends)
            .then(|| format!("your script doesn't backfill a {}-minute job that fits its gap", gap - 10))
    })
}
