//! The captions and labels of both clusters. They state settings and finished results, and leave live counts to the sides.

use switchyard_actions::queue::Waiters;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{capitalised, counted, minute, node_name};
use switchyard_controls::findings::Verdict;
use switchyard_controls::intent::{Intent, Tab};
use switchyard_controls::scenes::side_by_side::Pair;
use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_sim::{Agent, Command, JobState, World};

use super::SidesView;
use super::divergence::Divergence;
use super::results::{Results, durations};
use crate::captions::{Caption, Lifetime, Note, Offer, Tone, Topic};
use crate::scenes::Run;
use crate::situation::Situation;

/// How long the headline reports a killed node.
const NEWS: SimDuration = SimDuration::from_secs(1_200);

pub(super) fn caption(
    view: &SidesView,
    run: Run<'_>,
    results: &Results<'_>,
    first: Option<Divergence>,
    now: &Situation,
    story: Option<&Caption>,
) -> Caption {
    if let Some(first) = first.filter(|first| first.at == run.world().now() && !run.is_playing) {
        return view.divergence_caption(run, first);
    }
    let mut caption = match story {
        Some(story) if !now.has_leader() || story.topic == Topic::Violation => {
            Caption::new(story.topic, &story.title, &story.body)
        }
        _ => view.kill_caption(run, now).unwrap_or_else(|| view.result_caption(run, results)),
    };
    caption.offers = story.map(Caption::minor_offers).unwrap_or_default();
    caption.offers.retain(Offer::reverts);
    caption.offers.extend(first.map(|first| Offer::new("First difference", Pair::pause_at(first.at))));
    caption
}

impl SidesView {
    fn result_caption(&self, run: Run<'_>, results: &Results<'_>) -> Caption {
        let pair = results.pair;
        let may_answer = run.surveys.is_some_and(|surveys| !surveys.is_question_unread);
        let title = self
            .answer(results)
            .filter(|_| may_answer)
            .unwrap_or_else(|| "Which side waits less?".to_owned());
        let body = match run.twin {
            None => "This run is too large to play twice, so you see one side at a time.",
            Some(_) if pair.rows(run.source).len() > 1 => {
                "Both clusters get the same jobs. Choose a row to watch it."
            }
            Some(twin) if last_arrival(twin.time().world()) != last_arrival(run.world()) => {
                "Both clusters get the same jobs, but at different times."
            }
            Some(_) if pair.differs_only_in_backfill() => {
                "Both clusters get the same jobs. Backfill lets later jobs fill the gaps."
            }
            Some(_) => "Both clusters get the same jobs.",
        };
        Caption::new(Topic::Today, title, body)
    }

    /// Which side waits less, if the finished replays tell. They leave out faults, so they don't describe a run with any.
    fn answer(&self, results: &Results<'_>) -> Option<String> {
        let (_, row) = results.playing.filter(|_| !results.has_actions)?;
        match row.verdict? {
            Verdict::Better | Verdict::Worse => {
                let waits = row.workloads.get(results.pair.workload as usize)?;
                // A wait of "0 min" would claim that no job waits.
                let needs_row = |[left, right]: &[String; 2]| {
                    left != right && !left.starts_with("0 ") && !right.starts_with("0 ")
                };
                let mut rounded = [0, 1].map(|decimals| durations(waits.secs, decimals)).into_iter();
                let [left, right] = rounded.find(needs_row).filter(|_| waits.is_comparable)?;
                let side = capitalised(&self.sides[1].name.phrase);
                Some(format!("{side}, these jobs wait {right} on average, not {left}."))
            }
            Verdict::Identical => Some("The average wait is exactly the same on both sides.".to_owned()),
            Verdict::NoClearDifference => {
                Some("These runs show no clear difference in average wait.".to_owned())
            }
            _ => None,
        }
    }

    fn kill_caption(&self, run: Run<'_>, now: &Situation) -> Option<Caption> {
        let last = now.action.last().filter(|last| run.world().now().since(last.at) < NEWS)?;
        let (&Command::CrashNode(node), Some(twin)) = (&last.command, run.twin) else { return None };
        let is_up = |world: &World| world.agents().get(node.index()).map(Agent::is_up);
        // A twin that lags is about to lose the node too, and the caption shouldn't blink meanwhile.
        let is_twin_up = is_up(twin.time().world()).map(|is_up| is_up && twin.is_level_with(run.time));
        let name = node_name(run.world().fleet(), node);
        let (title, body) = match [is_up(run.world()), is_twin_up] {
            [Some(false), Some(false)] => {
                (format!("Node {name} is down on both sides."), "Both clusters carry on without it.")
            }
            [Some(false), None] | [None, Some(false)] => {
                (format!("Node {name} is down."), "Only one side has that node.")
            }
            _ => return None,
        };
        Some(Caption::new(Topic::Change, title, body).lasting(Lifetime::For(NEWS)))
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
    format!("{verb} at {}", minute(at, world.now()))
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

/// Labels a scheduler without backfill. The first job in the queue changes too often to carry a label itself.
pub fn order_note(world: &World) -> Option<Note> {
    if world.setting().backfill {
        return None;
    }
    let policy = world.policy();
    let is_strict =
        !policy.discipline.binds_pods() && !policy.hooks().schedule && policy.textbook().is_none();
    is_strict.then(|| Note::at(Thing::Signal, Tone::Plain, "Jobs start strictly in order"))
}

/// Marks the nodes that one side has and the `other` lacks.
pub fn added_note(world: &World, other: &World) -> Option<Note> {
    let added = world.fleet().nodes().get(other.fleet().nodes().len()..)?;
    let text = counted(added.len() as u64, "added node");
    Some(Note::at(Thing::Node(added.last()?.id), Tone::Good, text))
}
