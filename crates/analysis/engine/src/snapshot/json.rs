//! A forecast as JSON.

use serde_json::{Value, json};
use switchyard_forecast::{
    Answer, CalibratedRange, Change, Eviction, Line, LiveCluster, Question, QueueChart, REQUIRED_FORECASTS,
    Range, Row, Start,
};
use switchyard_model::LocalClock;
use switchyard_queues::{QueueStatus, Step};

pub fn forecast(live: &LiveCluster, question: &Question, answer: &Answer) -> Value {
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
    let mut page = json!({
        "version": crate::VERSION,
        "at": live.clock.iso(live.initial.at),
        "utc_offset_secs": live.clock.utc_offset,
        "policy": live.policy_name(),
        "seed": question.seed,
        "draws": answer.draws,
        "stopped_at": answer.reached.map(|at| live.clock.iso(at)),
        "approximate_after": answer.approximate_after.map(|at| live.clock.iso(at)),
        "sentence": answer.headline,
        "unknowns": answer.unknowns,
        "spread": answer.spread,
        "calibration": calibration(answer),
        "cautions": answer.cautions,
        "jobs": answer.rows.iter().map(|row| job(live, row)).collect::<Value>(),
        "what_ifs": what_ifs.collect::<Value>(),
        "starved": answer.starved.iter().map(starved).collect::<Value>(),
        "remedies": remedies.collect::<Value>(),
        "assumptions": live.assumptions,
    });
    if let Some(job) = live.ended_job(question.find.trim()) {
        page["ended_job"] = json!({ "id": job.id, "state": job.state });
    }
    let outages = live
        .outages()
        .map(|(node, outage)| json!({ "name": node.name, "state": outage.state, "reason": outage.reason }));
    let outages: Vec<Value> = outages.collect();
    if !outages.is_empty() {
        page["unavailable_nodes"] = outages.into();
    }
    add_queues(live, answer, &mut page);
    page
}

/// The keys that only a dump of Kueue, Volcano or KAI has.
fn add_queues(live: &LiveCluster, answer: &Answer, page: &mut Value) {
    let Some(QueueChart { queues, steps, .. }) = answer.queues.as_ref().map(|report| &report.now) else {
        return;
    };
    let queue = |queue: &QueueStatus| {
        json!({
            "name": queue.name,
            "parent": queue.parent.map(|parent| &queues[parent].name),
            "quota_gpus": queue.quota,
            "limit_gpus": queue.limit,
            "used_gpus": queue.used,
            "reclaims": queue.reclaims,
            "jobs": queue.jobs.iter().map(|job| &*job.name).collect::<Value>(),
        })
    };
    let step =
        |step: &Step| json!({ "job": live.label(step.job), "sentence": step.text, "detail": step.detail });
    let eviction = |eviction: &Eviction| {
        json!({
            "for": live.label(eviction.job),
            "victims": eviction.victims.iter().map(|job| live.label(*job)).collect::<Value>(),
            "steps": eviction.steps.iter().map(step).collect::<Value>(),
        })
    };
    page["queues"] = queues.iter().map(queue).collect();
    for (place, row) in answer.rows.iter().enumerate() {
        page["jobs"][place]["steps"] = steps.get(&row.job).into_iter().flatten().map(step).collect();
    }
    for place in 0..answer.what_ifs.len() {
        if let Some(costs) = answer.team_costs(place) {
            page["what_ifs"][place]["summary"] = json!(costs.summary);
            page["what_ifs"][place]["teams"] = json!(costs.teams);
            page["what_ifs"][place]["evictions"] = costs.after.evictions.iter().map(eviction).collect();
        }
    }
}

pub fn job(live: &LiveCluster, row: &Row) -> Value {
    let reported = live.reported(row.job);
    let beside =
        row.beside.iter().map(|(start, secs)| json!({ "start": range(live, start), "shift_secs": secs }));
    json!({
        "id": live.label(row.job),
        "name": reported.map(|reported| &reported.name),
        "user": row.user,
        "place": row.place,
        "why": row.why,
        "next_step": live.next_step(row.job, row.start.about),
        "reported_reason": reported.map(|reported| &reported.reason),
        "reported_start": reported.and_then(|reported| reported.expected_start).map(|at| live.clock.iso(at)),
        "start": range(live, &row.start),
        "calibrated": calibrated(live.clock, row.calibrated),
        "unknowns": row.unknowns,
        "what_ifs": beside.collect::<Value>(),
    })
}

/// The forecast's calibration as JSON, or null without a job history.
pub fn calibration(answer: &Answer) -> Value {
    json!(answer.scored_forecasts.map(|scored| {
        json!({ "scored_forecasts": scored, "required_forecasts": REQUIRED_FORECASTS, "sentence": answer.calibration })
    }))
}

pub fn calibrated(clock: LocalClock, range: Option<CalibratedRange>) -> Value {
    json!(range.map(|range| json!({ "p10": clock.iso(range.p10), "p90": clock.iso(range.p90) })))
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
