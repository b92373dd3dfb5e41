//! A forecast as JSON.

use serde_json::{Value, json};
use switchyard_experiment::now::{Answer, Change, Line, LiveCluster, Question, Range, Row, Start};

pub(crate) fn page(live: &LiveCluster, question: &Question, answer: &Answer) -> String {
    let option = |Change(kind, text): &Change| format!("{}={text}", kind.flag());
    let changed = |line: &Line, changes: &[Change]| {
        let options: Vec<String> = changes.iter().map(option).collect();
        json!({ "options": options, "shift_secs": line.secs, "sentence": line.words, "detail": line.detail })
    };
    let starved = |line: &Line| {
        let job = line.job.map(|job| live.label(job));
        json!({ "job": job, "wait_secs": line.secs, "sentence": line.words, "detail": line.detail })
    };
    let what_ifs =
        answer.what_ifs.iter().zip(&question.what_ifs).map(|(line, changes)| changed(line, changes));
    let remedies = answer
        .remedies
        .iter()
        .filter(|line| line.change.is_some())
        .map(|line| changed(line, line.change.as_slice()));
    super::json(&json!({
        "version": switchyard_experiment::VERSION,
        "at": live.clock.iso(live.initial.at),
        "utc_offset_secs": live.clock.utc_offset,
        "policy": live.policy.name,
        "seed": question.seed,
        "draws": answer.draws,
        "stopped_at": answer.reached.map(|at| live.clock.iso(at)),
        "approximate_after": answer.approximate_after.map(|at| live.clock.iso(at)),
        "sentence": answer.headline,
        "unknowns": answer.unknowns,
        "spread": answer.spread,
        "cautions": answer.cautions,
        "jobs": answer.rows.iter().map(|row| job(live, row)).collect::<Value>(),
        "what_ifs": what_ifs.collect::<Value>(),
        "starved": answer.starved.iter().map(starved).collect::<Value>(),
        "remedies": remedies.collect::<Value>(),
        "assumptions": live.assumptions,
    }))
}

fn job(live: &LiveCluster, row: &Row) -> Value {
    let said = live.reported(row.job);
    let beside =
        row.beside.iter().map(|(start, secs)| json!({ "start": range(live, start), "shift_secs": secs }));
    json!({
        "id": live.label(row.job),
        "name": said.map(|said| &said.name),
        "user": row.user,
        "place": row.place,
        "why": row.why,
        "reported_reason": said.map(|said| &said.reason),
        "reported_start": said.and_then(|said| said.expected_start).map(|at| live.clock.iso(at)),
        "start": range(live, &row.start),
        "unknowns": row.unknowns,
        "what_ifs": beside.collect::<Value>(),
    })
}

fn range(live: &LiveCluster, range: &Range) -> Value {
    let time = |start: Start| start.at().map(|at| live.clock.iso(at));
    json!({
        "earliest": time(range.earliest),
        "about": time(range.about),
        "latest": time(range.latest),
        "by_limits": time(range.by_limits),
        "never": range.about == Start::Never,
    })
}
