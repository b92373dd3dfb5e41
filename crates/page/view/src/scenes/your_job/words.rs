//! The caption and the leading number of the visitor's job.

use switchyard_actions::queue::{Cause, Why};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{minute, unit};
use switchyard_actions::your_job::{self, JobSize, minutes};
use switchyard_controls::intent::{Intent, JobIntent};
use switchyard_controls::scenes::Scene;
use switchyard_model::{Outcome, SimDuration};
use switchyard_scheduler::Wording;
use switchyard_sim::{StretchKind, World};

use super::advice::{Advice, Change};
use super::{EPILOGUE, Stage, Status};
use crate::captions::{Caption, Focus, LabLink, Lifetime, Note, Offer, Shot, Tone, Topic, whole_minutes};
use crate::cost::Cost;
use crate::scenes::own_caption::ending;
use crate::scenes::{Lead, Prediction};

const LAB: LabLink =
    LabLink { name: "time-limits", title: "Time limits", question: "Why ask for less time?" };

/// For this long after the job is added, any advice is worth slowing down for.
const NEW_FOR: SimDuration = SimDuration::from_secs(25);

/// A gap is rounded down, so that a limit of its stated length fits.
pub(super) fn gap_minutes(gap: SimDuration) -> u64 {
    gap.as_micros() / 60_000_000
}

pub(super) fn without_leader(world: &World, story: &Caption) -> Caption {
    let mut caption = story.clone();
    if your_job::record(world).is_none() {
        "The new job can't be accepted until a leader is elected.".clone_into(&mut caption.body);
    }
    caption
}

pub(super) fn caption(status: &Status<'_>, advice: Option<&Advice>) -> Caption {
    let cancel = Offer::new("Cancel job", Intent::YourJob(JobIntent::Cancel));
    let ((title, body), mut offers) = match &status.stage {
        Stage::Pending { why, .. } => {
            (pending(status, why, advice), advice.map(offer).into_iter().chain([cancel]).collect())
        }
        Stage::Running => (running(status), vec![cancel]),
        Stage::Ended(outcome) => (
            ended(status, *outcome),
            [Offer::new("Done", Intent::Home)].into_iter().chain(ending(Scene::Llama3)).collect(),
        ),
    };
    let lifetime = match status.stage {
        Stage::Ended(_) => Lifetime::For(EPILOGUE),
        _ => Lifetime::Job(status.job.spec.id),
    };
    // A smaller job fits most of the time, so that is only worth slowing down for at first.
    let is_new = status.world.now().since(status.job.spec.submit) < NEW_FOR;
    let is_choice = advice.is_some_and(|advice| is_new || matches!(advice.change, Change::Shorten(_)));
    if offers.len() == 1 {
        offers.insert(0, Offer::new("Stop following", Intent::Home));
    }
    if matches!(status.stage, Stage::Pending { .. }) {
        offers.push(Offer::new("All fields", Intent::ShowSubmitJob(true)));
    }
    offers.push(Offer::new("Undo", Intent::Undo));
    Caption {
        offers,
        lifetime: Some(lifetime),
        focus: focus(status, advice),
        ..Caption::new(
            if is_choice { Topic::YourChoice } else { Topic::YourJob(status.job.state) },
            title,
            body,
        )
    }
}

fn offer(advice: &Advice) -> Offer {
    let label = match advice.change {
        Change::Shorten(limit) => format!("Shorten to {limit} min"),
        Change::Shrink(size) => format!("Shrink to {}", size.words()),
    };
    Offer::main(label, Intent::YourJob(advice.change.intent()))
}

fn pending(status: &Status<'_>, why: &Why, advice: Option<&Advice>) -> (String, String) {
    let (world, unit) = (status.world, unit(status.world.fleet()));
    if let Some(gap) =
        status.gap.filter(|_| advice.is_some_and(|one| matches!(one.change, Change::Shorten(_))))
    {
        let first = world.names().job_phrase(gap.reserved_for);
        return (
            format!("With a shorter time limit, {} could skip ahead.", status.phrase()),
            format!("Some {unit}s are idle, but only until {first} needs them."),
        );
    }
    let state = match Cause::of(why) {
        Cause::Busy | Cause::Scattered | Cause::Priority | Cause::Undecided => "waiting in the queue",
        Cause::Limit => "waiting because it would exceed a quota or limit",
        Cause::NodesAway => "waiting for nodes that are unavailable",
        Cause::HalfStarted => "only partly scheduled",
        Cause::Never => "unable to run on this cluster",
        Cause::Dependency | Cause::Held => "not eligible to start yet",
    };
    let size = JobSize::of(world, &status.job.spec).words();
    (
        format!("{} is {state}.", status.title()),
        format!("It asked for {size} for up to {} min.", status.limit_minutes()),
    )
}

fn running(status: &Status<'_>) -> (String, String) {
    let Status { world, job, runtime, .. } = *status;
    let title = match world.passed(job.spec.id, job.attempt) {
        Some(passed) => {
            format!("{} started ahead of {}.", status.title(), world.names().job_phrase(passed.job))
        }
        None => format!("{} is running.", status.title()),
    };
    let (needs, end) = (whole_minutes(runtime), minute(job.started_at + job.spec.limit, world.now()));
    let body = match job.spec.limit < runtime && job.attempt == 1 {
        true => format!("It has {needs} of work, so it will time out at {end}."),
        false => format!("It has {needs} of work, but the scheduler only knows its time limit."),
    };
    (title, body)
}

fn ended(status: &Status<'_>, outcome: Outcome) -> (String, String) {
    let (ran, limit) =
        (whole_minutes(status.job.ended_at.since(status.job.started_at)), status.limit_minutes());
    let (what, body) = match outcome {
        Outcome::Completed => ("completed.", format!("It used {ran} of its {limit} min limit.")),
        Outcome::TimeLimit => (
            "timed out before it could finish.",
            format!("It had {} of work, but its limit was {limit} min.", whole_minutes(status.runtime)),
        ),
        Outcome::Preempted => ("was preempted.", String::new()),
        Outcome::Cancelled => ("was canceled.", String::new()),
        Outcome::Failed | Outcome::NodeFail => ("failed.", String::new()),
    };
    (format!("{} {what}", status.title()), body)
}

fn focus(status: &Status<'_>, advice: Option<&Advice>) -> Focus {
    let (world, job) = (status.world, status.job.spec.id);
    if matches!(status.stage, Stage::Ended(_)) {
        return Focus::default();
    }
    let mut notes = vec![Note::at(Thing::Job(job), Tone::Plain, status.title())];
    let room = advice.map_or(&[][..], |advice| &advice.nodes);
    notes.extend(status.gap.map(|gap| {
        Note::at(Thing::Job(gap.reserved_for), Tone::Plain, world.names().job_title(gap.reserved_for))
    }));
    let subjects = room.iter().copied().map(Thing::Node).chain([Thing::Job(job)]).collect();
    let node = if matches!(status.stage, Stage::Running) {
        status.job.placement.nodes().next()
    } else {
        room.last().copied()
    };
    let shot = node.map_or(Shot::Cluster, |node| Shot::Job(job, node));
    Focus { shot, subjects, notes, pinned_job: Some(job), spotlight: Some(job), ..Focus::default() }
}

pub(super) fn lead(status: &Status<'_>, advice: Option<&Advice>) -> Lead {
    let (job, now) = (status.job, status.world.now());
    let stretches = status.world.progress_strip(job.spec.id).unwrap_or_default().stretches;
    let pending = stretches.iter().filter(|stretch| stretch.kind == StretchKind::Pending);
    let waited = pending.fold(SimDuration::ZERO, |sum, stretch| sum + stretch.until.since(stretch.from));
    let (label, detail) = match status.stage {
        Stage::Pending { expected_start: Some(start), .. } => {
            ("Wait so far", format!("{} more if jobs use their full limits", whole_minutes(start.since(now))))
        }
        Stage::Pending { .. } => ("Wait so far", "No estimated start time".to_owned()),
        _ => ("The job waited", String::new()),
    };
    let (value, unit) = match waited.as_secs_f64() {
        secs @ ..59.5 => (secs, "s"),
        secs @ ..36_000.0 => (secs / 60.0, "min"),
        secs => (secs / 3_600.0, "h"),
    };
    let about = "The time in the queue. The scheduler can only plan with time limits, because it doesn't know how long jobs will really run. Most jobs end before their limit, so the real wait is often shorter than its estimate.";
    let number =
        Cost { label, value: format!("{value:.0}"), unit: unit.to_owned(), detail, about, tone: Tone::Plain };
    let explanation = match &status.stage {
        Stage::Pending { why, .. } if let Why::Reason(reason) = &**why => {
            Wording::new(status.world.names(), now).sentence_with_subject(reason)
        }
        _ => String::new(),
    };
    Lead {
        explanation,
        prediction: advice.map(|advice| prediction(status, advice)),
        ..Lead::new(number, LAB)
    }
}

fn prediction(status: &Status<'_>, advice: &Advice) -> Prediction {
    let (change, limit) = match advice.change {
        Change::Shorten(limit) => (format!("a limit of {limit} min"), minutes(limit)),
        Change::Shrink(size) => (size.words(), status.job.spec.limit),
    };
    Prediction {
        text: format!(
            "With {change}, {} would start {}.",
            status.phrase(),
            if advice.is_delayed { "within a minute" } else { "now" }
        ),
        drawback: if limit < status.runtime { "But it would time out.".to_owned() } else { String::new() },
        intent: Intent::YourJob(advice.change.intent()),
    }
}
