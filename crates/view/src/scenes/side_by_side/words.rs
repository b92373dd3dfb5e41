//! The captions and labels that describe both clusters at one instant.

use switchyard_actions::intent::{Intent, Tab};
use switchyard_actions::queue::Waiters;
use switchyard_actions::scenes::side_by_side::Pair;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{capitalised, counted, counted_are, grouped, node_name, span};
use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_scheduler::Reason;
use switchyard_sim::{Agent, Command, JobState, World};

use super::divergence::Divergence;
use super::{Counts, SidesView};
use crate::captions::{Caption, Note, Offer, Tone, Topic};
use crate::scenes::Run;
use crate::situation::Situation;

/// How long the headline reports a killed node.
const NEWS: SimDuration = SimDuration::from_secs(1_200);
const SAME_JOBS: &str = "Both clusters get the same jobs at the same time.";

pub(super) fn caption(
    view: &SidesView,
    run: Run<'_>,
    first: Option<Divergence>,
    now: &Situation,
    story: Option<&Caption>,
) -> Caption {
    if let Some(first) = first.filter(|first| first.at == run.world().now()) {
        return view.divergence_caption(run, first);
    }
    let mut caption = match story {
        Some(story) if !now.has_leader() || story.topic == Topic::Violation => {
            Caption::new(story.topic, &story.title, &story.body)
        }
        _ => view.kill_caption(run, now).unwrap_or_else(|| view.counts_caption(run)),
    };
    caption.offers = story.map(Caption::minor_offers).unwrap_or_default();
    caption.offers.retain(Offer::reverts);
    caption.offers.extend(first.map(|first| Offer::new("First difference", Pair::pause_at(first.at))));
    caption
}

impl SidesView {
    fn counts_caption(&self, run: Run<'_>) -> Caption {
        let counts = [self.sides[0].counts, self.sides[1].counts];
        let worse = match counts {
            [Some(left), Some(right)] => usize::from(right.pending > left.pending),
            _ => self.main,
        };
        let Counts { idle, pending } = counts[worse].unwrap_or(Counts { idle: 0, pending: 0 });
        let (side, jobs) = (capitalised(&self.sides[worse].name.phrase), counted_are(pending, "job"));
        let is_done = self.worlds(run).iter().all(|world| world.is_some_and(World::is_done));
        let title = match counts[1 - worse] {
            // The counts change too fast to read, and the twin's are missing whenever it lags.
            _ if run.twin.is_some() && run.goal.is_some_and(|goal| goal > run.world().now()) => {
                "Replaying both clusters…".to_owned()
            }
            _ if is_done => "Both clusters have reached the end of the workload.".to_owned(),
            Some(_) if pending == 0 => "No jobs are pending on either side.".to_owned(),
            Some(other) if other.pending == pending => format!("{jobs} pending on each side."),
            _ if idle > 0 && pending > 0 => {
                let verb = if idle == 1 { "sits" } else { "sit" };
                format!("{side}, {} {verb} idle while {jobs} pending.", counted(idle, self.unit))
            }
            Some(other) => format!("{side}, {jobs} pending instead of {}.", grouped(other.pending)),
            None => format!("{side}, {jobs} pending."),
        };
        let body = match run.twin {
            None => "This run is too large to play twice, so you see one side at a time.",
            Some(twin) if last_arrival(twin.time().world()) != last_arrival(run.world()) => {
                "Both clusters get the same jobs, but at different times."
            }
            Some(_) => SAME_JOBS,
        };
        Caption::new(Topic::Today, title, body)
    }

    fn kill_caption(&self, run: Run<'_>, now: &Situation) -> Option<Caption> {
        let last = now.action.last().filter(|last| run.world().now().since(last.at) < NEWS)?;
        let (&Command::CrashNode(node), [Some(left), Some(right)]) = (&last.command, self.worlds(run)) else {
            return None;
        };
        let name = node_name(run.world().fleet(), node);
        let title = match [left, right].map(|world| world.agents().get(node.index()).map(Agent::is_up)) {
            [Some(false), Some(false)] => format!("Node {name} is down on both sides."),
            [Some(false), None] | [None, Some(false)] => {
                format!("Node {name} is down. Only one side has that node.")
            }
            _ => return None,
        };
        let [one, other] = [&self.sides[0].name.phrase, &self.sides[1].name.phrase];
        let body = match [left, right].map(|world| world.stalls().count() as u64) {
            [0, 0] => "No job is stuck now. Both clusters carry on without it.".to_owned(),
            [left, right] => format!("{} stuck {one}, and {right} {other}.", counted_are(left, "job")),
        };
        Some(Caption::new(Topic::Change, title, body))
    }

    fn divergence_caption(&self, run: Run<'_>, Divergence { job, is_on_main, .. }: Divergence) -> Caption {
        let side = if is_on_main { self.main } else { 1 - self.main };
        let (name, phrase) = (run.world().job_name(job), &self.sides[side].name.phrase);
        let title = format!("The first difference: job {name} starts sooner {phrase}.");
        let mut caption = Caption::new(Topic::Compared, title, self.job_sentences(run, job, 1 - side));
        caption.focus.pinned_job = Some(job);
        caption
    }

    /// Compares what has become of the selected job, if both sides are playing.
    pub fn job_caption(&self, run: Run<'_>, job: JobId) -> Option<Caption> {
        let [left, right] = self.worlds(run);
        let worlds = [left?, right?];
        // The side on which it waits goes last, because the reason needs the room of the supporting line.
        let first = usize::from(reason(worlds[0], job).is_some());
        let (name, phrase) = (run.world().names().job_title(job), &self.sides[first].name.phrase);
        let title = format!("{name} {} {phrase}.", state(worlds[first], job));
        Some(Caption {
            offers: vec![Offer::new("More info", Intent::OpenTab(Tab::Selected))],
            ..Caption::new(Topic::Selection, title, self.job_sentences(run, job, 1 - first))
        })
    }

    fn job_sentences(&self, run: Run<'_>, job: JobId, side: usize) -> String {
        let Some(world) = self.worlds(run)[side] else { return String::new() };
        let sentence = format!("{}, it {}.", capitalised(&self.sides[side].name.phrase), state(world, job));
        reason(world, job).map(|reason| format!("{sentence} {reason}")).unwrap_or(sentence)
    }
}

fn last_arrival(world: &World) -> Option<SimTime> {
    world.jobs().iter().rfind(|job| !world.is_model_replica(job.spec.id)).map(|job| job.spec.submit)
}

/// The predicate of a sentence about a job.
fn state(world: &World, job: JobId) -> String {
    let Some(record) = world.cluster_state().job(job) else { return "hasn't arrived".to_owned() };
    let (verb, at) = match record.state {
        JobState::Pending => return "is still pending".to_owned(),
        JobState::Running => ("started", record.started_at),
        JobState::Finished(_) => ("ended", record.ended_at),
    };
    match world.now().since(at) {
        time if time < SimDuration::from_secs(1) => format!("has just {verb}"),
        time if time < SimDuration::from_secs(60) => format!("{verb} {} ago", span(time)),
        // Seconds would change the label's width in every frame.
        time => format!("{verb} {} ago", span(SimDuration::from_secs(time.as_micros() / 60_000_000 * 60))),
    }
}

fn reason(world: &World, job: JobId) -> Option<String> {
    world.cluster_state().job(job).filter(|record| record.state == JobState::Pending)?;
    let waiters = Waiters::of(world);
    Some(waiters.get(waiters.place_of(job)?)?.reason())
}

/// The label of the marked job on one side. A job that has ended or hasn't arrived is labeled at the scheduler.
pub fn job_note(world: &World, job: JobId, has_reason: bool) -> Note {
    let text = format!("{} {}", world.names().job_title(job), state(world, job));
    let reason = has_reason.then(|| reason(world, job)).flatten();
    let record =
        world.cluster_state().job(job).filter(|record| !matches!(record.state, JobState::Finished(_)));
    let thing = record.map_or(Thing::Signal, |_| Thing::Job(job));
    Note::at(thing, Tone::Plain, reason.map(|reason| format!("{text}. {reason}")).unwrap_or(text))
}

/// Labels the first job in the queue, if no other may pass it.
pub fn blocker_note(world: &World) -> Option<Note> {
    let waiting = &world.plan().filter(|_| !world.setting().backfill)?.waiting;
    waiting.get(1).filter(|next| matches!(next.reason, Reason::BehindHead { .. }))?;
    let spec = &world.cluster_state().job(waiting.first()?.job)?.spec;
    let needs = match spec.shape.total() {
        total if total.gpus > 0 => counted(total.gpus.into(), "GPU"),
        total => counted(total.cpus.into(), "CPU"),
    };
    Some(Note::at(Thing::Job(spec.id), Tone::Plain, format!("Needs {needs} and blocks the rest")))
}
