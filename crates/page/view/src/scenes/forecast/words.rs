//! The forecast's headline and its leading number.

use switchyard_actions::words::counted_are;
use switchyard_format::{count, grouped};
use switchyard_model::SimDuration;
use switchyard_sim::World;

use crate::captions::{Caption, Topic};
use crate::forecast::{Answer, Change, ChangeKind, ForecastView, Line, LiveCluster, Range, Row, Start};

/// A job that may start within this time gets no caption in between, since that would leave before it could be read.
const SOON: SimDuration = SimDuration::from_secs(15 * 60);

/// The leading number, and how far to trust it.
#[derive(Debug)]
pub struct Summary {
    pub label: &'static str,
    pub value: String,
    pub note: String,
    /// A short warning, and its reason.
    pub caveat: [&'static str; 2],
    /// Whether the explanation says more than the chart, because the times are guesses or missing.
    pub leads_with_reason: bool,
}

/// Whether the files say enough for the job's start to be the headline.
fn has_reliable_time(answer: &Answer, row: &Row) -> bool {
    row.unknowns.is_empty() && answer.queues.is_none() && row.start.about.at().is_some()
}

/// A calibrated range allows for new jobs and the simulated start doesn't, so that start may even lie outside it.
pub(super) const fn start_label(row: &Row) -> &'static str {
    if row.calibrated.is_some() && row.beside.is_empty() { "Simulated start" } else { "Likely start" }
}

impl Summary {
    pub(super) fn of(view: &ForecastView, live: &LiveCluster) -> Option<Summary> {
        let answer = view.answer.as_deref()?;
        let later = [
            "It could be later.",
            "Real queues keep getting new jobs, and in tests about half of the jobs started after their range.",
        ];
        let Some(row) = view.row() else {
            return Some(Summary {
                label: if view.find.is_empty() { "Pending jobs" } else { "Matching pending jobs" },
                value: grouped(answer.found as u64),
                note: format!("In the snapshot at {}", live.time(live.initial.at)),
                caveat: ["Jobs could start later.", "Real queues keep getting new jobs."],
                leads_with_reason: !answer.unknowns.is_empty(),
            });
        };
        let (is_reliable, changed) = (has_reliable_time(answer, row), row.beside.first());
        let start = changed.map_or(row.start.about, |(range, _)| range.about);
        Some(Summary {
            label: if is_reliable { start_label(row) } else { "Start" },
            value: switchyard_format::capital(&start.words(live)),
            note: match start {
                _ if changed.is_some() => format!("Without your changes: {}", row.start.about.words(live)),
                Start::Never => "Unless something changes".to_owned(),
                Start::At(_) if is_reliable => "If no other job is submitted".to_owned(),
                Start::At(_) => "This is only a guess".to_owned(),
                Start::After(_) | Start::Unknown => "There is no reliable estimate".to_owned(),
            },
            caveat: match row.calibrated {
                _ if !is_reliable => ["", ""],
                Some(_) if changed.is_none() => [
                    "This range is calibrated.",
                    "It is based on your cluster's history, so it allows for new jobs.",
                ],
                _ => later,
            },
            leads_with_reason: !is_reliable,
        })
    }
}

pub(super) fn caption(view: &ForecastView, live: &LiveCluster) -> Caption {
    // A snapshot opens with two questions, and the answer about the whole queue would only flash before the one about a job.
    let Some(answer) = view.answer.as_deref().filter(|_| !(view.is_stale && view.is_about_queue)) else {
        return match &view.problem {
            Some(problem) => Caption::new(Topic::Headline, "The forecast failed.", problem),
            None => Caption::new(Topic::Headline, "Computing the forecast…", live.summary()),
        };
    };
    // The card below the cluster has the whole headline.
    let [first, second] = &answer.summary;
    let Some(row) = view.row() else {
        if view.is_about_queue && answer.queues.is_none() && answer.found > 0 {
            return Caption::new(
                Topic::Headline,
                format!("{} pending.", counted_are(answer.found as u64, "job")),
                first,
            );
        }
        return Caption::of_parts(Topic::Headline, first, second);
    };
    let job = live.label(row.job);
    if let Some((changed, _)) = row.beside.first() {
        let is_reliable = has_reliable_time(answer, row);
        let before = if is_reliable {
            format!("Without them, it {}.", when(&row.start, live))
        } else {
            format!("Without them: {first}")
        };
        return Caption::of_parts(
            Topic::Headline,
            &format!("With your changes, job {job} {}.", when(changed, live)),
            &before,
        );
    }
    if !has_reliable_time(answer, row) {
        let whole = Caption::of_parts(Topic::Headline, first, second);
        let leads_with_times =
            answer.queues.is_none() && row.calibrated.is_none() && row.start.latest.at().is_some();
        // If the time, its condition and the doubt don't fit in a title, the condition is left to the card.
        if leads_with_times && whole.title.is_empty() {
            let verb = if row.is_suspended { "resume" } else { "start" };
            let title = format!("Job {job} might {verb} around {}.", row.start.about.words(live));
            return Caption::of_parts(Topic::Headline, &title, second);
        }
        return whole;
    }
    let start = match row.calibrated.map(|range| range.ends(live)) {
        Some([from, to]) => format!("has an 80% chance of starting between {from} and {to}"),
        None => when(&row.start, live),
    };
    let reason = view.blockers().filter(|_| row.lacks_room).map_or_else(
        || row.reason.clone(),
        |blockers| {
            let nodes = count(blockers.nodes.len() as u64, "node");
            format!("It needs room on {nodes}, so its start depends on when other jobs finish.")
        },
    );
    Caption::of_parts(Topic::Headline, &format!("Job {job} {start}."), &reason)
}

/// The caption once the scene plays. The scene is one sampled run, which leaves out the changes under What if.
pub(super) fn in_this_run(view: &ForecastView, live: &LiveCluster, world: &World) -> Option<Caption> {
    let (answer, row) = (view.answer.as_deref()?, view.row()?);
    if world.now() == live.initial.at || row.is_suspended || !view.changes.is_empty() {
        return None;
    }
    let (job, record) = (live.label(row.job), world.cluster_state().job(row.job)?);
    let is_reliable = has_reliable_time(answer, row);
    let title = if record.attempt > 0 {
        format!("In this run, job {job} started at {}.", live.time(record.started_at))
    } else if is_reliable && row.beside.is_empty() && row.start.earliest.bound() > live.initial.at + SOON {
        "This is one way the queue could play out.".to_owned()
    } else {
        return None;
    };
    let range = row.beside.first().map_or(row.start, |(range, _)| *range);
    let ends = row.calibrated.filter(|_| row.beside.is_empty()).map(|calibrated| calibrated.ends(live));
    let body = match (ends, range.about) {
        (Some([from, to]), _) if is_reliable => {
            format!("Job {job} was forecast to start between {from} and {to}.")
        }
        (_, Start::At(at)) if is_reliable => {
            format!("Job {job} was forecast to start around {}.", live.time(at))
        }
        _ => "The forecast had no reliable start time for it.".to_owned(),
    };
    Some(Caption::of_parts(Topic::Headline, &title, &body))
}

/// `snapshot` is the world at the time of the snapshot.
pub(super) fn reservation_note(view: &ForecastView, live: &LiveCluster, snapshot: &World) -> Option<String> {
    let row = view.row().filter(|row| row.unknowns.is_empty())?;
    let reservation = snapshot.plan()?.reservations.iter().find(|planned| planned.job == row.job)?;
    let (job, time) = (live.label(row.job), live.time(reservation.at));
    Some(format!("Job {job}'s {time} reservation can slip when the scheduler replans."))
}

/// A remedy with a single time. What if has its whole sentence.
pub fn advice(line: &Line, live: &LiveCluster) -> String {
    match (&line.change, line.start) {
        (Some(change), Some(at)) => format!("With {change}, it would start around {}.", live.time(at)),
        _ => line.words.clone(),
    }
}

/// The rest of a sentence that starts with "Job 4711".
fn when(range: &Range, live: &LiveCluster) -> String {
    match range.latest {
        Start::At(latest)
            if latest.since(live.initial.at).as_secs_f64() > 60.0 && range.about.at().is_some() =>
        {
            format!("should start around {}", range.about.words(live))
        }
        _ => range.sentence(live),
    }
}

/// The label of the button that tries a remedy.
pub const fn try_label(change: &Change) -> &'static str {
    match change.0 {
        ChangeKind::Resume => "Try resuming the nodes",
        ChangeKind::Release => "Try releasing the hold",
        ChangeKind::Top => "Try top priority",
        ChangeKind::Limit => "Try this time limit",
        ChangeKind::Move => "Try this partition",
        ChangeKind::Reclaim => "Try reclaim",
        ChangeKind::Policy | ChangeKind::Drain | ChangeKind::Cancel | ChangeKind::Hold => "Try this change",
    }
}

/// What follows a remedy's start time on the timeline.
pub(super) const fn with_remedy(change: &Change) -> &'static str {
    match change.0 {
        ChangeKind::Resume => "with the nodes resumed",
        ChangeKind::Top => "with top priority",
        ChangeKind::Limit => "with a shorter limit",
        ChangeKind::Move => "in the other partition",
        _ => "with the suggested change",
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::sync::Arc;

    use switchyard_controls::intent::ForecastIntent;
    use switchyard_forecast::Forecaster;

    use super::*;
    use crate::forecast::ForecastState;

    fn caption_for_ann(queue: &[u8]) -> Caption {
        let live = Arc::new(LiveCluster::read(&[("queue.txt", queue)]).unwrap());
        let mut worker = Forecaster::new(Arc::clone(&live)).unwrap();
        let mut state = ForecastState::new(Some(Arc::clone(&live)));
        state.apply(&ForecastIntent::Find("ann".into()));
        while let Some(question) = state.request() {
            let reply = worker.step(question).unwrap();
            state.receive(Ok(reply));
        }
        caption(&state.view(), &live)
    }

    #[test]
    fn the_headline_gives_a_dependency_as_the_reason() {
        let caption = caption_for_ann(
            b"Tue Mar 10 12:00:00 UTC 2026\nNODELIST PARTITION STATE CPUS\ng1 gpu* allocated 16\n\
              JOBID PARTITION USER STATE TIME TIME_LIMIT NODES CPUS DEPENDENCY NODELIST(REASON)\n\
              1 gpu bob RUNNING 4:00:00 6:00:00 1 16 (null) g1\n2 gpu ann PENDING 0:00 1:00:00 1 16 afterok:1 (Dependency)\n",
        );
        assert!(caption.body.contains("job 1 to succeed"), "{caption:?}");
    }

    #[test]
    fn an_uncertain_start_has_a_short_title() {
        let caption = caption_for_ann(
            b"Tue Mar 10 12:00:00 UTC 2026\nNODELIST PARTITION STATE CPUS\ng1 gpu* allocated 16\n\
              JOBID PARTITION USER STATE TIME TIME_LIMIT NODES CPUS NODELIST(REASON)\n\
              1 gpu bob RUNNING 4:00:00 6:00:00 1 16 g1\n2 gpu ann PENDING 0:00 1:00:00 1 16 (Resources)\n\
              PreemptType = preempt/partition_prio\nPreemptMode = SUSPEND,GANG\n",
        );
        assert!(caption.title.contains("start around") && caption.title.contains("uncertain"), "{caption:?}");
        assert!(caption.body.contains("SUSPEND"), "{caption:?}");
    }

    #[test]
    fn a_period_within_a_sentence_does_not_end_the_caption() {
        let queue =
            b"JOBID PARTITION NAME USER ST TIME NODES NODELIST(REASON)\n2 b x ann PD 0:00 1 (Ask Dr. Lee)\n";
        let expected = Caption::new(
            Topic::Headline,
            "Your job 2 has no reliable start time.",
            "Slurm reports \"Ask Dr. Lee\".",
        );
        assert_eq!(caption_for_ann(queue), expected);
    }
}
