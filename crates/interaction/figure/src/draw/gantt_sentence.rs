//! What a Gantt chart says: when the reader's job starts, and what backfill or a shorter time limit would change.

use switchyard_format::{capital, long_span};
use switchyard_model::{JobId, Outcome, SimTime};
use switchyard_sim::{JobRecord, JobState};

use super::Scene;
use crate::frame::Sentence;
use crate::outlook::{self, attempts};

pub(super) fn sentence(scene: &Scene<'_>, pending: &[JobId]) -> Sentence {
    match scene.yours() {
        Some(job) if job.state == JobState::Pending => waiting(scene, job),
        Some(job) => started(scene, job),
        None => others(scene, pending),
    }
}

fn waiting(scene: &Scene<'_>, job: &JobRecord) -> Sentence {
    let (id, outlook) = (job.spec.id, scene.outlook);
    let (name, start) = (scene.names.job_title(id), scene.next_start(id));
    let headline = reserved(scene, id).unwrap_or_else(|| match start {
        Some(at) => format!("{name} won’t start until {}{}.", scene.clock(at), early_end(scene, at)),
        None => format!("{name} is pending."),
    });
    let detail = with_shorter_limit(scene, id, start)
        .or_else(|| {
            outlook.baseline.as_ref().and_then(|(other, change)| sooner(scene, id, start, other, change))
        })
        .unwrap_or_else(|| scene.reason(id));
    Sentence::new(headline, detail)
}

/// When the job starts in another run, if that is before `start`.
fn sooner(
    scene: &Scene<'_>,
    job: JobId,
    start: Option<SimTime>,
    other: &outlook::Outcome,
    change: &str,
) -> Option<String> {
    let at = other.start(job).filter(|at| start.is_none_or(|own| *at < own))?;
    let verb = if at < scene.world.now() { "would have started" } else { "would start" };
    Some(format!("{}, it {verb} at {}.", capital(change), scene.clock(at)))
}

fn with_shorter_limit(scene: &Scene<'_>, job: JobId, start: Option<SimTime>) -> Option<String> {
    let (limit, other) = scene.outlook.longest_fit.as_ref()?;
    sooner(scene, job, start, other, &format!("with a limit of {}", long_span(*limit)))
}

fn started(scene: &Scene<'_>, job: &JobRecord) -> Sentence {
    let (id, name) = (job.spec.id, scene.names.job_title(job.spec.id));
    if job.state == JobState::Finished(Outcome::TimeLimit) {
        let detail = format!("It needed more than its limit of {}.", long_span(job.spec.limit));
        return Sentence::new(format!("{name} timed out at {}.", scene.clock(job.ended_at)), detail);
    }
    let at = scene.clock(job.started_at);
    let other =
        scene.outlook.baseline.as_ref().and_then(|(other, _)| other.start(id)).filter(|_| job.attempt == 1);
    let headline = match other.map(|other| scene.clock(other)).filter(|other| *other != at) {
        Some(other) => format!("{name} started at {at} instead of {other}."),
        None if job.backfilled => format!("{name} was backfilled at {at}."),
        None => format!("{name} started at {at}."),
    };
    let overtaken = scene.world.passed(id, job.attempt).map(|passed| passed.job);
    let overtaken = overtaken.or_else(|| scene.outlook.overtaken.iter().copied().find(|other| *other != id));
    let wait = job.started_at.since(job.spec.submit);
    let detail = match overtaken.filter(|_| job.backfilled || scene.outlook.baseline.is_some()) {
        Some(other) => start_of(scene, other),
        None if wait.is_zero() => "It didn’t have to wait.".to_owned(),
        None => with_shorter_limit(scene, id, Some(job.started_at))
            .unwrap_or_else(|| format!("It waited {}.", long_span(wait))),
    };
    Sentence::new(headline, detail)
}

/// The sentence to show until the reader's job is submitted, or if there is none.
fn others(scene: &Scene<'_>, pending: &[JobId]) -> Sentence {
    let world = scene.world;
    let overtaking = |attempt: &switchyard_sim::Attempt| {
        Some((attempt.job, world.passed(attempt.job, attempt.number)?.job))
    };
    if let Some((job, overtaken)) = attempts(world).filter_map(overtaking).last() {
        let headline = format!(
            "{} was backfilled ahead of {}.",
            scene.names.job_title(job),
            scene.names.job_phrase(overtaken)
        );
        return Sentence::new(headline, start_of(scene, overtaken));
    }
    let first =
        pending.first().or_else(|| scene.outlook.overtaken.first().filter(|job| scene.job(**job).is_some()));
    Sentence::new(scene.counts(), first.map(|job| start_of(scene, *job)).unwrap_or_default())
}

/// When a job starts, in this run and in the baseline.
fn start_of(scene: &Scene<'_>, job: JobId) -> String {
    if let Some(sentence) = reserved(scene, job) {
        return sentence;
    }
    let first = scene.outlook.own.start(job);
    let Some(start) = (if scene.is_pending(job) { scene.next_start(job) } else { first }) else {
        return String::new();
    };
    let verb = if start <= scene.world.now() { "started" } else { "starts" };
    let own = format!("{} {verb} at {}", scene.names.job_title(job), scene.clock(start));
    let (baseline, after) =
        (scene.outlook.baseline.as_ref().filter(|_| first == Some(start)), early_end(scene, start));
    match baseline.and_then(|(other, change)| Some((scene.clock(other.start(job)?), change))) {
        Some((other, _)) if other == scene.clock(start) => format!("{own} either way{after}."),
        Some((other, change)) => format!("{own}{after}, or {other} {change}."),
        None => format!("{own}{after}."),
    }
}

/// A sentence with the planned and actual start, for a job that doesn't start where its reservation is drawn.
fn reserved(scene: &Scene<'_>, job: JobId) -> Option<String> {
    let at = scene.differing_reservation(job)?;
    let plan = format!("{} is planned for {}", scene.names.job_title(job), scene.clock(at));
    Some(match scene.next_start(job) {
        Some(start) => format!("{plan} but starts at {}{}.", scene.clock(start), early_end(scene, start)),
        None => format!("{plan}."),
    })
}

/// The clause that explains why a job can start on nodes that are drawn as taken. It is empty if there is nothing to explain.
fn early_end(scene: &Scene<'_>, start: SimTime) -> String {
    let clause = |job| format!(", after {} ends early", scene.names.job_phrase(job));
    scene.ends_early_before(start).map(clause).unwrap_or_default()
}
