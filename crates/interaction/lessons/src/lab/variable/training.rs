//! The metrics of training jobs: step times on the hardware, checkpoints and failures.

use switchyard_fabric::{Collective, Hardware, Traffic};
use switchyard_model::{Outcome, SimDuration};
use switchyard_sim::{JobState, ProgressStrip, StretchKind};

use super::{Argument, Facts, Read, Unit, job_id, record, records};

/// The size at which a collective's bandwidth has leveled off.
const LARGE_MESSAGE: u64 = 8 << 30;

#[rustfmt::skip]
pub(super) static VARIABLES: [(&str, Argument, Unit, Read); 18] = [
    ("step", Argument::Job, Unit::Step, |f, job| micros(traffic(f, job)?.now.total())),
    ("best_step", Argument::Job, Unit::Step, |f, job| micros(traffic(f, job)?.best.total())),
    ("step_on", Argument::PresetAndJob, Unit::Step, step_on),
    ("slowdown", Argument::Job, Unit::Count, |f, job| traffic(f, job).and_then(|step| percent(step.now.total() / step.best.total() - 1.0))),
    ("busbw", Argument::Preset, Unit::Count, |_, preset| busbw(&Hardware::preset(preset)?)),
    ("done", Argument::Job, Unit::Count, |f, job| percent(strip(f, job)?.done)),
    ("end", Argument::Job, Unit::Moment, end),
    ("ettr", Argument::Job, Unit::Count, |f, job| percent(strip(f, job)?.ettr?)),
    ("interruptions", Argument::Job, Unit::Count, |f, job| Some(strip(f, job)?.interruptions.into())),
    ("checkpoints", Argument::Job, Unit::Count, |f, job| Some(strip(f, job)?.checkpoints.into())),
    ("checkpoint_share", Argument::Job, Unit::Count, |f, job| share(f, job, &[StretchKind::Checkpoint])),
    ("lost_share", Argument::Job, Unit::Count, |f, job| share(f, job, &[StretchKind::Lost, StretchKind::Restart])),
    ("turnaround", Argument::Job, Unit::Duration, turnaround),
    ("delay", Argument::Account, Unit::Duration, delay),
    ("lost_time", Argument::Job, Unit::Duration, lost_time),
    ("lost_hours", Argument::Job, Unit::Count, |f, job| Some(strip(f, job)?.lost.as_hours_f64().round() as u64)),
    ("time_to_failure", Argument::Nodes, Unit::Duration, |f, nodes| Some(time_to_failure(f, nodes)?.as_micros())),
    ("days_to_failure", Argument::Nodes, Unit::Count, |f, nodes| Some((time_to_failure(f, nodes)?.as_secs_f64() / 86_400.0).round() as u64)),
];

fn traffic(facts: Facts<'_>, job: &str) -> Option<Traffic> {
    facts.world.fabric()?.traffic(job_id(job)?)
}

fn strip(facts: Facts<'_>, job: &str) -> Option<ProgressStrip> {
    facts.world.progress_strip(job_id(job)?)
}

/// A job that hangs has no step time.
fn micros(secs: f64) -> Option<u64> {
    secs.is_finite().then(|| (secs * 1e6).round() as u64)
}

fn percent(fraction: f64) -> Option<u64> {
    fraction.is_finite().then(|| (fraction * 100.0).round() as u64)
}

fn step_on(facts: Facts<'_>, argument: &str) -> Option<u64> {
    let (preset, job) = argument.split_once(' ')?;
    let traffic = traffic(facts, job.trim())?;
    micros(Hardware::preset(preset)?.best_step(&traffic.profile, traffic.gpus).total())
}

fn busbw(hardware: &Hardware) -> Option<u64> {
    let busbw = hardware.collective(Collective::AllReduce, LARGE_MESSAGE, 1, hardware.node.gpus).busbw;
    busbw.is_finite().then(|| busbw.round() as u64)
}

fn end(facts: Facts<'_>, job: &str) -> Option<u64> {
    let record = record(facts, job)?;
    let end = match record.state {
        JobState::Pending => return None,
        JobState::Running => {
            strip(facts, job)?.stretches.last().filter(|last| last.kind == StretchKind::Expected)?.until
        }
        JobState::Finished(_) => record.ended_at,
    };
    Some(end.as_micros())
}

fn lost_time(facts: Facts<'_>, job: &str) -> Option<u64> {
    Some(time_in(facts, &strip(facts, job)?, &[StretchKind::Lost]))
}

/// The microseconds that a job has spent in stretches of these kinds so far.
fn time_in(facts: Facts<'_>, strip: &ProgressStrip, kinds: &[StretchKind]) -> u64 {
    let stretches = strip.stretches.iter().filter(|stretch| kinds.contains(&stretch.kind));
    stretches.map(|stretch| stretch.until.min(facts.world.now()).since(stretch.from).as_micros()).sum()
}

/// The percentage of a job's time on nodes that it has spent in stretches of these kinds.
fn share(facts: Facts<'_>, job: &str, kinds: &[StretchKind]) -> Option<u64> {
    use StretchKind::{Checkpoint, Lost, Restart, Saved, Unsaved};
    let strip = strip(facts, job)?;
    let on_nodes = time_in(facts, &strip, &[Checkpoint, Lost, Restart, Saved, Unsaved]);
    percent(time_in(facts, &strip, kinds) as f64 / on_nodes as f64)
}

fn turnaround(facts: Facts<'_>, job: &str) -> Option<u64> {
    let job = record(facts, job).filter(|job| job.state == JobState::Finished(Outcome::Completed))?;
    Some(job.ended_at.since(job.spec.submit).as_micros())
}

fn delay(facts: Facts<'_>, account: &str) -> Option<u64> {
    let jobs = records(facts).filter(|job| account.is_empty() || *job.spec.account == *account);
    let kinds = [StretchKind::Pending, StretchKind::Lost, StretchKind::Restart];
    jobs.map(|job| Some(time_in(facts, &facts.world.progress_strip(job.spec.id)?, &kinds))).sum()
}

fn time_to_failure(facts: Facts<'_>, nodes: &str) -> Option<SimDuration> {
    facts.world.reliability()?.mean_time_to_failure(nodes.parse().ok()?)
}
