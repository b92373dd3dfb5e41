//! Reports starvation: the users whose jobs wait longest, and the jobs that never start.
//!
//! The forecast lists the five users with the longest single wait, from submit or begin time to likely start, ignoring
//! jobs behind a dependency, begin time or array throttle. Jobs that never start are grouped by reason and ranked by
//! wait, with user holds and dependencies last.

use std::collections::BTreeMap;

use switchyard_model::{Resources, SimDuration};
use switchyard_scheduler::Reason;

use super::answer::Findings;
use super::forecaster::Queued;
use super::paragraph::Paragraph;
use super::slurm::diagnosis;
use super::words::{counted, grouped, size, span, why};
use super::{Line, Start};

/// The maximum number of users to list.
const NAMED: usize = 5;

pub(super) fn lines(findings: &Findings<'_>) -> Vec<Line> {
    let live = findings.live;
    let abouts: Vec<(&Queued, Start)> =
        findings.queue.iter().map(|one| (one, findings.range(one.spec.id).about)).collect();
    // The values of both maps are queue positions.
    let (mut by_user, mut stuck) = (BTreeMap::<&str, Vec<usize>>::new(), BTreeMap::<&str, Vec<usize>>::new());
    for (place, (Queued { spec, reason }, about)) in abouts.iter().enumerate() {
        match reason {
            _ if *about == Start::Unknown => {}
            Some(Reason::Held) => stuck.entry(live.reported_reason(spec.id)).or_default().push(place),
            Some(reason) if *about == Start::Never => {
                stuck.entry(reason.slurm_code()).or_default().push(place);
            }
            // These jobs wait at their users' request, so they aren't starved.
            None
            | Some(Reason::Dependency { .. } | Reason::BeginTime { .. } | Reason::ArrayTaskLimit { .. }) => {}
            Some(_) => by_user.entry(&spec.user).or_default().push(place),
        }
    }
    let mut worst: Vec<_> = by_user
        .values()
        .filter_map(|places| places.iter().map(|place| abouts[*place]).max_by_key(wait))
        .collect();
    let mut lines = Vec::new();
    while lines.len() < NAMED
        && let Some(place) = (0..worst.len()).max_by_key(|place| wait(&worst[*place]))
    {
        lines.push(user_line(findings, worst.swap_remove(place), &abouts));
    }
    let so_far = |one: &&Queued| wait(&(one, Start::At(live.initial.at)));
    for (code, places) in &stuck {
        let Some(longest) = places.iter().rev().map(|place| abouts[*place].0).max_by_key(so_far) else {
            continue;
        };
        let (Queued { spec, reason }, waited) = (longest, so_far(&longest));
        let is_own_wish = matches!(*code, "" | "JobHeldUser" | "Dependency" | "BeginTime");
        let secs = (!is_own_wish).then_some(waited.as_secs_f64() as i64);
        let since = secs
            .filter(|secs| *secs >= 60 && !diagnosis::is_suspended(live, spec.id))
            .map(|_| format!(" It has been pending for {}.", span(waited)))
            .unwrap_or_default();
        let more = if places.len() > 1 {
            format!(" and {} more for the same reason", grouped(places.len() - 1))
        } else {
            String::new()
        };
        let line = Line {
            words: format!(
                "Not expected to start: job {} (user {}){more}.{since}",
                live.label(spec.id),
                spec.user
            ),
            detail: diagnosis::with_next_step(
                live,
                spec.id,
                Start::Never,
                Paragraph::new(why(live, spec.id, reason.as_ref(), false))
                    .and(diagnosis::root_cause(live, longest))
                    .text(),
            ),
            job: Some(spec.id),
            secs,
            ..Line::default()
        };
        lines.insert(lines.partition_point(|other| other.secs >= secs), line);
    }
    lines
}

/// The time between a job becoming eligible and its start.
fn wait((one, about): &(&Queued, Start)) -> SimDuration {
    about.bound().since(one.spec.submit.max(one.spec.terms.begin))
}

fn user_line(findings: &Findings<'_>, worst: (&Queued, Start), abouts: &[(&Queued, Start)]) -> Line {
    let (live, (Queued { spec, .. }, about)) = (findings.live, worst);
    let passes = |(other, start): &&(&Queued, Start)| {
        let is_rival = other.spec.user != spec.user && other.spec.terms.partition == spec.terms.partition;
        is_rival && other.spec.submit > spec.submit && start.at().is_some_and(|at| at < about.bound())
    };
    let running =
        live.jobs.iter().filter(|job| job.spec.user == spec.user && live.started(job.spec.id).is_some());
    let held = running.fold(Resources::default(), |sum, job| sum.plus(&job.spec.shape.total()));
    let (held, unit) = if spec.shape.total().gpus > 0 { (held.gpus, "GPU") } else { (held.cpus, "CPU") };
    let passed = match abouts.iter().filter(passes).count() {
        0 => String::new(),
        jobs => format!(" and is passed over in favor of {} from other users", counted(jobs, "newer job")),
    };
    let how = if about.at().is_some() { "about" } else { "more than" };
    Line {
        words: format!(
            "{}: job {} will have waited {how} {} in total.",
            spec.user,
            live.label(spec.id),
            span(wait(&worst))
        ),
        detail: format!(
            "It requests {}{passed}. The user has {} pending and {} in use.",
            size(spec),
            counted(abouts.iter().filter(|(other, _)| other.spec.user == spec.user).count(), "job"),
            counted(held as usize, unit)
        ),
        secs: Some(wait(&worst).as_secs_f64() as i64),
        job: Some(spec.id),
        ..Line::default()
    }
}
