//! `switchyard explain` without `--at`: a job at the time of a snapshot or dump, as `switchyard now` sees it.

use std::sync::Arc;

use serde_json::json;
use switchyard_engine::snapshot;
use switchyard_engine::snapshot::json as now_json;
use switchyard_forecast::{Answer, Forecaster, LiveCluster, NO_NEW_JOBS, Question, Row};

use super::ExplainArgs;
use crate::failure::{Failure, refuse};
use crate::{session, show};

pub(super) fn page(args: &ExplainArgs) -> Result<String, Failure> {
    let session = session::new();
    let files = snapshot::files_at(&args.input.trace, &session)?;
    if !files.iter().any(switchyard_traces::Document::is_snapshot) {
        return refuse!(
            "a trace needs --at TIME and --policy NAME; only a snapshot or a kubectl dump can be explained without them"
        );
    }
    let live = Arc::new(snapshot::read_files(&args.input.trace, files, &args.input.slurm, None, &session)?);
    let asked = snapshot::find_job(&live, &args.job).map_err(Failure::Question)?;
    let found = asked.first().copied();
    // Under a queue manager, the headline also warns of eviction loops that begin after the job has started.
    let only = found.filter(|_| asked.len() == 1 && live.queue_manager().is_none());
    let question = Question { find: args.job.clone(), only, rows: usize::MAX, ..Question::default() };
    let answer = Forecaster::new(Arc::clone(&live))?.answer(&question)?;
    // For a job array, this is the task that starts first.
    let row = answer.rows.iter().find(|row| Some(row.job) == answer.job);
    let ended = live.ended_job(&args.job);
    let name = row.map(|row| row.job).or(found).map(|job| live.label(job)).unwrap_or_default();
    let (name, state) = match &ended {
        Some(job) => (job.id.clone(), &*job.state),
        None if row.is_some() || found.is_some_and(|job| live.is_starting(job)) => (name, "pending"),
        None => (name, "running"),
    };
    Ok(if args.json {
        as_json(&live, (&name, state), &answer, row)
    } else {
        as_text(&live, (name, state), &answer, row)
    })
}

fn as_text(
    live: &LiveCluster,
    (name, state): (String, &str),
    answer: &Answer,
    pending: Option<&Row>,
) -> String {
    let mut rows = vec![
        ("job", name),
        ("at", live.clock.long(live.initial.at)),
        ("policy", live.policy_name().to_owned()),
        ("state", state.to_owned()),
    ];
    if let Some(Row { asks, why, start, calibrated, .. }) = pending {
        let condition = start.latest.at().map(|_| format!(" {NO_NEW_JOBS}")).unwrap_or_default();
        rows.extend([
            ("asks for", asks.clone()),
            ("reason", why.clone()),
            ("expected start", start.about.words(live)),
            ("latest start", start.latest_words(live) + &condition),
            ("limit-based start", start.by_limits.words(live)),
        ]);
        if let Some(range) = calibrated {
            let [_, bound] = range.ends(live);
            rows.extend([("80% range", range.words(live)), ("90% bound", bound)]);
        }
    }
    rows.retain(|(_, value)| !value.is_empty());
    let mut parts = vec![show::table(&rows), show::wrapped(&answer.headline), show::wrapped(&answer.why)];
    parts.extend(pending.map(|_| show::wrapped(&answer.calibration)));
    parts.extend(show::now_page::steps(answer));
    parts.retain(|part| !part.is_empty());
    parts.join("\n\n")
}

/// A pending job also has the keys that it has in the JSON of `now`.
fn as_json(
    live: &LiveCluster,
    (name, state): (&str, &str),
    answer: &Answer,
    pending: Option<&Row>,
) -> String {
    let mut page = pending.map_or_else(|| json!({ "id": name }), |row| now_json::job(live, row));
    page["at"] = json!(live.clock.iso(live.initial.at));
    page["policy"] = json!(live.policy_name());
    page["state"] = json!(state);
    page["sentence"] = json!(answer.headline);
    page["calibration"] = now_json::calibration(answer);
    show::json(&page)
}
