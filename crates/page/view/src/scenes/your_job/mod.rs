//! Follows the job that the visitor added, until it ends or they do something else.

mod advice;
mod chart;
#[cfg(test)]
mod tests;
mod words;

use std::sync::Arc;

use switchyard_actions::queue::{Waiters, Why};
use switchyard_actions::your_job::{self, JobSize, LIMITS, is_last_action};
use switchyard_controls::intent::{Intent, JobIntent};
use switchyard_model::{JobId, Outcome, SimDuration, SimTime};
use switchyard_scheduler::Reason;
use switchyard_sim::{Command, JobRecord, JobState, World};

use self::advice::Advice;
use super::{Choice, Run, SceneView, Strip};
use crate::captions::{Caption, Offer};
use crate::situation::{Fact, Situation};

/// After the job ends, its strip and leading number stay for this long. Its result stays unless the scene has a story of its own.
const EPILOGUE: SimDuration = SimDuration::from_secs(600);

/// The status of the visitor's job.
struct Status<'a> {
    world: &'a World,
    job: &'a JobRecord,
    stage: Stage,
    /// The reservation that keeps it waiting, or that it was backfilled in front of.
    gap: Option<GapEnd>,
    /// How long it really runs.
    runtime: SimDuration,
}

enum Stage {
    Pending { why: Box<Why>, expected_start: Option<SimTime> },
    Running,
    Ended(Outcome),
}

#[derive(Clone, Copy, Debug)]
struct GapEnd {
    reserved_for: JobId,
    at: SimTime,
}

/// Keeps the advice between updates, because finding it takes several trial runs.
#[derive(Debug, Default)]
pub(super) struct Follower {
    advice: Option<Advice>,
    advised_at: Option<advice::Moment>,
}

impl Follower {
    pub(super) fn follow(
        &mut self,
        view: &mut SceneView,
        run: Run<'_>,
        now: &Situation,
        story: Option<&Caption>,
    ) {
        let world = run.world();
        if now.is_urgent()
            || matches!(now.lead, Some(Fact::Finished(_)))
            || !now.is_visitors
            || !is_last_action(world)
        {
            return;
        }
        if !now.has_leader() {
            view.caption = story.map(|story| words::without_leader(world, story));
            return;
        }
        let Some(status) = Status::of(world) else { return };
        if matches!(status.stage, Stage::Ended(_)) && world.now().since(status.job.ended_at) >= EPILOGUE {
            if view.lead.is_none() {
                view.caption = Some(words::caption(&status, None));
            }
            return;
        }
        let moment = advice::Moment::of(run);
        if self.advised_at.replace(moment) != Some(moment) {
            self.advice = Advice::of(&status, self.advice.as_ref());
        }
        view.caption = Some(words::caption(&status, self.advice.as_ref()));
        view.lead = Some(words::lead(&status, self.advice.as_ref()));
        view.hides_scheduler = false;
        let chart = Arc::new(chart::JobChart::of(&status, run.colors));
        view.strip = Some(Strip { chart, height: 146.0, period: None, steppers: status.steppers() });
    }
}

/// Adds the way back to a job that the visitor has stopped following.
pub(super) fn offer_to_follow(view: &mut SceneView, world: &World, story: Option<&Caption>) {
    let is_active = your_job::record(world).is_some_and(|job| !matches!(job.state, JobState::Finished(_)));
    if is_active
        && is_last_action(world)
        && let Some(mut caption) =
            view.caption.as_ref().or(story).filter(|caption| caption.offers.len() < 3).cloned()
    {
        caption.offers.insert(0, Offer::new("Follow the job", Intent::YourJob(JobIntent::Follow)));
        view.caption = Some(caption);
    }
}

impl<'a> Status<'a> {
    /// `Your job`, unless an embed's author added it.
    fn title(&self) -> String {
        self.world.names().job_title(self.job.spec.id)
    }

    fn phrase(&self) -> String {
        self.world.names().job_phrase(self.job.spec.id)
    }

    /// `None` if the job never ran, or is stuck, which the usual caption explains.
    fn of(world: &'a World) -> Option<Self> {
        let job =
            your_job::record(world).filter(|job| world.stalls().all(|stall| stall.job != job.spec.id))?;
        let id = job.spec.id;
        let (stage, gap) = match job.state {
            JobState::Pending => {
                let waiters = Waiters::of(world);
                let why = waiters.get(waiters.place_of(id)?)?.why;
                let gap = match why {
                    Why::Reason(Reason::WouldDelayReservation { head, until, .. })
                        if until > world.now() && until < world.now() + job.spec.limit =>
                    {
                        Some(GapEnd { reserved_for: head, at: until })
                    }
                    _ => None,
                };
                (
                    Stage::Pending {
                        why: why.into(),
                        expected_start: world.quick_forecast().get(&id).copied(),
                    },
                    gap,
                )
            }
            JobState::Running => (Stage::Running, filled_gap(world, job)),
            JobState::Finished(outcome) if job.attempt > 0 => (Stage::Ended(outcome), None),
            JobState::Finished(_) => return None,
        };
        let runtime = world.interventions().iter().rev().find_map(|one| match &one.command {
            Command::SubmitJob(job) if job.yours => Some(job.runs),
            _ => None,
        })?;
        Some(Status { world, job, stage, gap, runtime })
    }

    fn limit_minutes(&self) -> u32 {
        (self.job.spec.limit.as_secs_f64() / 60.0).round() as u32
    }

    fn steppers(&self) -> Vec<Choice> {
        if matches!(self.stage, Stage::Ended(_)) {
            return Vec::new();
        }
        let about = "Changing the size submits the job again, at the back of the queue.";
        let size = Choice::new(
            "Size",
            about,
            JobSize::all(self.world),
            JobSize::of(self.world, &self.job.spec),
            &|size| (size.words(), Intent::YourJob(JobIntent::Resize(size))),
        );
        let about = "The scheduler plans with this limit, and stops the job when it is reached.";
        let limit = Choice::new("Time limit", about, LIMITS.into(), self.limit_minutes(), &|limit| {
            (format!("{limit} min"), Intent::YourJob(JobIntent::SetLimit(limit)))
        });
        vec![size, limit]
    }
}

/// The reservation that a running job skipped, if that still stands and the job will be gone by then.
fn filled_gap(world: &World, job: &JobRecord) -> Option<GapEnd> {
    let (passed, first) = (world.passed(job.spec.id, job.attempt)?, world.plan()?.head_reservation()?);
    (first.job == passed.job && job.started_at + job.spec.limit <= first.at)
        .then_some(GapEnd { reserved_for: first.job, at: first.at })
}
