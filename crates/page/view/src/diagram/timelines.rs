//! How a few jobs have spent their time, and how far each has come. Times are in seconds.

use std::ops::Range;
use switchyard_actions::accounts::Accounts;

use switchyard_actions::words::counted;
use switchyard_lessons::lab::{JobChart, Text};
use switchyard_model::JobId;
use switchyard_sim::{StretchKind, World};

#[derive(Clone, Debug, PartialEq)]
pub struct Timeline {
    pub label: String,
    /// The job's color in the scene.
    pub color: u8,
    /// How the job has spent its time so far. Work that isn't saved yet counts as saved.
    pub stretches: Vec<(StretchKind, Range<f64>)>,
    /// When it was interrupted.
    pub failures: Vec<f64>,
    /// The share of its work that is done, from 0 to 1.
    pub done: f64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TimelinesView {
    pub span: f64,
    pub now: f64,
    pub rows: Vec<Timeline>,
}

impl Timeline {
    fn of(job: JobId, label: &Text, world: &World, accounts: &Accounts) -> Self {
        let (strip, now) = (world.progress_strip(job).unwrap_or_default(), world.now());
        let past = strip.stretches.iter().filter(|stretch| stretch.from < now);
        let stretches = past.map(|stretch| {
            let kind = if stretch.kind == StretchKind::Unsaved { StretchKind::Saved } else { stretch.kind };
            (kind, stretch.from.as_secs_f64()..stretch.until.min(now).as_secs_f64())
        });
        let attempts = (0..world.attempts().len()).filter_map(|index| world.attempts().get(index));
        let lost = attempts.filter(|attempt| attempt.job == job && attempt.lost.is_some());
        Timeline {
            label: label.fill_in(world),
            color: world.job(job).map_or(0, |job| accounts.color_of(&job.spec)),
            stretches: stretches.collect(),
            failures: lost.filter_map(|attempt| Some(attempt.until?.as_secs_f64())).collect(),
            done: strip.done,
        }
    }

    /// The share of its work that was done at the start and at the end of each stretch, assuming a constant speed.
    pub fn progress(&self) -> Vec<(f64, f64)> {
        let work = |(kind, secs): &(StretchKind, Range<f64>)| {
            if *kind == StretchKind::Saved { secs.end - secs.start } else { 0.0 }
        };
        let (total, mut sum) = (self.stretches.iter().map(work).sum::<f64>().max(1.0), 0.0);
        let start = self.stretches.first().map(|(_, secs)| (secs.start, 0.0));
        let ends = self.stretches.iter().map(|stretch| {
            sum += work(stretch);
            (stretch.1.end, self.done * sum / total)
        });
        start.into_iter().chain(ends).collect()
    }
}

impl TimelinesView {
    pub(super) fn of(chart: &JobChart, world: &World, accounts: &Accounts) -> Self {
        TimelinesView {
            span: chart.span.as_secs_f64(),
            now: world.now().as_secs_f64(),
            rows: chart.jobs.iter().map(|(job, label)| Timeline::of(*job, label, world, accounts)).collect(),
        }
    }

    /// The kinds of stretches besides work that are long enough to see, with their names.
    pub fn legend(&self) -> Vec<(StretchKind, &'static str)> {
        let has = |kind: StretchKind| {
            let mut stretches = self.rows.iter().flat_map(|row| &row.stretches);
            stretches.any(|(own, secs)| *own == kind && secs.end - secs.start > self.span / 2_000.0)
        };
        let names = [
            (StretchKind::Checkpoint, "Checkpoint"),
            (StretchKind::Lost, "Lost"),
            (StretchKind::Restart, "Restart"),
            (StretchKind::Pending, "Pending"),
        ];
        names.into_iter().filter(|(kind, _)| has(*kind)).collect()
    }

    /// When the first job overtook the second, and how much of their work was done then.
    pub fn crossing(&self) -> Option<(f64, f64)> {
        let [first, second] = [self.rows.first()?.progress(), self.rows.get(1)?.progress()];
        let segments = |line: &[(f64, f64)]| -> Vec<[f64; 4]> {
            let rising = line.windows(2).filter(|pair| pair[1].1 > pair[0].1);
            rising
                .map(|pair| {
                    [pair[0].0, pair[1].0, pair[0].1, (pair[1].1 - pair[0].1) / (pair[1].0 - pair[0].0)]
                })
                .collect()
        };
        let others = segments(&second);
        segments(&first).into_iter().find_map(|[from, until, done, speed]| {
            others.iter().find_map(|&[other_from, other_until, other_done, other_speed]| {
                let at =
                    from + (other_done + other_speed * (from - other_from) - done) / (speed - other_speed);
                let is_on_both = at > from.max(other_from) && at < until.min(other_until);
                (speed > other_speed && is_on_both).then_some((at, done + speed * (at - from)))
            })
        })
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let rows = self.rows.iter().map(|row| {
            let failures = counted(row.failures.len() as u64, "interruption");
            format!(" {}. {:.0}% done, {failures}.", row.label, 100.0 * row.done)
        });
        "Chart of each job over time.".to_owned() + &rows.collect::<String>()
    }
}
