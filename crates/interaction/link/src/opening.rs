//! Computes a link's run one slice at a time. The page only switches to it at the end, so a link that fails
//! changes nothing.

use std::collections::VecDeque;

use switchyard_actions::baseline::{Swap, visitor_acts};
use switchyard_actions::fragment::SPEED;
use switchyard_actions::timeline::{Timeline, is_flooded};
use switchyard_actions::twin::Twin;
use switchyard_actions::words::span;
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::{OpenScene, Worlds};
use switchyard_engine::compare::Subject;
use switchyard_lessons::lab::{Retrace, Session};
use switchyard_model::SimTime;
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_sim::{Command, Intervention, LateStart};

use super::{Camera, Display, Files, Link, LinkError, Positions, implied_scene};

const FLOODED: LinkError = LinkError::Limit("more than 50,000 messages in flight");

/// In an embed, this replaces "Your job" for a job that the author added.
const AUTHORS_JOB: &str = "Job A";

#[derive(Debug)]
enum Task {
    Act(Intervention),
    Swap,
    Reach(SimTime, Option<u64>),
}

/// A link whose run is being computed.
#[derive(Debug)]
pub struct Opening {
    /// The link. Its display settings are filled in with the lab's choices as the steps replay.
    pub link: Link,
    pub source: RunSource,
    pub time: Timeline,
    pub twin: Option<Twin>,
    pub swap: Option<Swap>,
    pub session: Option<Session>,
    /// The time that Restart returns to.
    pub start: SimTime,
    /// The replay before a late start. `time` is a placeholder until it finishes.
    late_start: Option<LateStart>,
    retrace: Option<Retrace>,
    tasks: VecDeque<Task>,
    /// The latest moment that has to be computed.
    farthest: SimTime,
}

impl Opening {
    /// `source` is that of the link's origin, with its files read.
    ///
    /// # Errors
    /// When its scenario, its lab or its comparison can't be run.
    pub fn new(mut link: Link, mut source: RunSource, files: Files<'_>) -> Result<Self, LinkError> {
        let positions = Positions::of(&link.origin, files, Some(&source));
        positions.reveal(&mut link);
        link.origin.positions = positions;
        if let Some(compared) = &link.compared {
            compared.plan.check(&Subject::of(&source))?;
        }
        let has_steps =
            link.questions || link.origin.policy.is_none() && (link.step.is_some() || !link.path.is_empty());
        let lab = link.origin.lab(files).filter(|_| has_steps && source.from.is_none()).cloned();
        if let Some(lab) = lab.as_ref().filter(|lab| lab.fixed_seed) {
            source.scenario.seed = lab.scenario.seed;
        }
        let scene = link.origin.scene.as_ref().filter(|_| source.from.is_none());
        let Worlds { main: world, twin } = match scene.and_then(|scene| scene.open()?.worlds(&source)) {
            Some(worlds) => worlds?,
            None => RunSource { from: None, ..source.clone() }.loaded_world()?.into(),
        };
        link.find_nodes(world.shared_fleet())?;
        let prepare = |act| {
            let mut act = link.origin.positions.reveal_in(act);
            if let Command::SubmitJob(job) = &mut act.command
                && link.is_embedded
                && job.yours
            {
                job.label.get_or_insert_with(|| AUTHORS_JOB.into());
            }
            act
        };
        link.acts = link.acts.as_ref().map(|acts| acts.iter().map(prepare).collect());
        let retrace = lab.map(|lab| Retrace::new(lab, source.clone(), &link.path, link.step.clone()));
        let mut opening = Opening {
            late_start: source.from.map(|at| source.late_start(at)).transpose()?,
            retrace: retrace.transpose()?,
            start: match source.jobs {
                JobSource::Incident(_, jobs) => jobs.reported_at(),
                _ => link.origin.opens_at(files).max(world.now()),
            },
            time: Timeline::new(world),
            twin: twin.map(Twin::new),
            link,
            source,
            swap: None,
            session: None,
            tasks: VecDeque::new(),
            farthest: SimTime::ZERO,
        };
        if opening.retrace.is_none() {
            opening.plan(&[], opening.start);
        }
        Ok(opening)
    }

    /// Queues the tasks that rebuild the run. `acts` and `at` are the defaults if the link has none.
    fn plan(&mut self, acts: &[Intervention], at: SimTime) {
        let Link { moment, baseline, .. } = self.link;
        let (acts, at) = (self.link.acts.as_deref().unwrap_or(acts), moment.at.unwrap_or(at));
        let end = moment.end.filter(|end| *end > at);
        self.farthest = end.unwrap_or(at).max(acts.last().map_or(at, |act| act.at));
        self.start = self.start.min(at);
        self.tasks.extend(acts.iter().cloned().map(Task::Act));
        let rest = [
            baseline.then_some(Task::Swap),
            end.map(|end| Task::Reach(end, None)),
            Some(Task::Reach(at, moment.event)),
        ];
        self.tasks.extend(rest.into_iter().flatten());
    }

    /// Runs one slice. Returns whether the run is ready.
    ///
    /// # Errors
    /// When an action is rejected, the lab path is invalid, or messages flood the network.
    pub fn advance(&mut self) -> Result<bool, LinkError> {
        if let Some(start) = &mut self.late_start {
            if is_flooded(start.world()) {
                return Err(FLOODED);
            }
            if start.advance().map_err(|error| error.to_string())?
                && let Some(start) = self.late_start.take()
            {
                self.time = Timeline::new(start.finish().map_err(|error| error.to_string())?);
            }
            return Ok(false);
        }
        if let Some(retrace) = &mut self.retrace {
            if retrace.advance()?
                && let Some(retrace) = self.retrace.take()
            {
                self.take_lab(retrace);
            }
            return Ok(false);
        }
        let is_done = match self.tasks.front() {
            None if let Some(twin) = self.twin.as_mut().filter(|twin| !twin.is_level_with(&self.time)) => {
                twin.approach(&self.time, &self.source.scenario, 0.0);
                return if is_flooded(twin.time().world()) { Err(FLOODED) } else { Ok(false) };
            }
            None => {
                self.session.iter_mut().for_each(|session| session.adopt(self.time.world()));
                return Ok(true);
            }
            Some(Task::Act(act)) => {
                let is_due = self.time.approach(act.at, None);
                if is_due && self.link.baseline {
                    self.time.keep_copy();
                }
                if is_due {
                    self.time
                        .apply(act.command.clone(), "")
                        .map_err(|why| LinkError::rejected(act.at, &why.to_string()))?;
                }
                is_due
            }
            Some(Task::Swap) => {
                let at = self.time.world().now();
                self.swap = Swap::toggle(None, &mut self.time, &self.source.scenario, at);
                true
            }
            Some(&Task::Reach(at, event)) => self.time.approach(at, event),
        };
        if is_done {
            self.tasks.pop_front();
        }
        if is_flooded(self.time.world()) { Err(FLOODED) } else { Ok(false) }
    }

    fn take_lab(&mut self, retrace: Retrace) {
        let Retrace { mut session, earlier_intents, .. } = retrace;
        let (display, last) = (&mut self.link.display, session.outbox());
        for intent in earlier_intents.iter().chain(last.iter()).rev() {
            fill(display, intent);
        }
        // Drop `RunTo` as well, since the link sets the time.
        last.retain(|intent| !fill(display, intent) && !matches!(intent, Intent::RunTo(_)));
        self.plan(&visitor_acts(session.world(), &self.source.scenario), session.world().now());
        self.session = self.link.questions.then_some(session);
    }

    /// Whether there is a run to show yet.
    pub const fn can_stop(&self) -> bool {
        self.late_start.is_none()
    }

    /// Stops computing, and leaves the run paused at the time it has reached.
    pub fn stop(&mut self) {
        self.tasks.clear();
        (self.retrace, self.link.paused) = (None, Some(true));
    }

    /// The fraction completed, and a status message.
    pub fn progress(&self) -> (f64, String) {
        if let Some(start) = &self.late_start {
            return (start.progress(), "Scheduling the earlier jobs…".to_owned());
        }
        if self.retrace.is_some() {
            return (0.0, "Replaying the lab's steps…".to_owned());
        }
        let world = self.time.history().world();
        let (done, all) = (world.now().since(world.began()), self.farthest.since(world.began()));
        (
            done.as_secs_f64() / all.as_secs_f64().max(1.0),
            format!("Simulated {} of {}.", span(done), span(all)),
        )
    }

    /// The playback speed, whether the run is playing, and when a lab step stops it.
    pub fn playback(&self) -> (f64, bool, Option<SimTime>) {
        let run = self.session.as_ref().and_then(|session| session.run(self.time.world().now()));
        let paused = self.link.paused.unwrap_or(self.session.is_some() && run.is_none());
        let usual = if self.source.hidden.is_empty() { SPEED } else { 1.0 };
        (self.link.speed.or(run.map(|run| run.0)).unwrap_or(usual), !paused, run.map(|run| run.1))
    }

    /// The scene that the link opens.
    pub fn scene(&self) -> Option<OpenScene> {
        match &self.link.origin.scene {
            // A late start may have changed the run that the scene describes.
            Some(scene) if self.source.from.is_none() => scene.open(),
            _ => implied_scene(&self.source),
        }
    }
}

/// Applies a lab's display intent, unless that setting already has a value. Returns whether it is a display intent.
fn fill(display: &mut Display, intent: &Intent) -> bool {
    match *intent {
        Intent::OpenTab(tab) => display.tab = display.tab.or(Some(Some(tab))),
        Intent::Select(thing) => drop(display.selection.get_or_insert_with(|| thing.into_iter().collect())),
        Intent::Home => display.camera = display.camera.or(Some(Camera::Home)),
        Intent::Show(thing) => display.camera = display.camera.or(Some(Camera::On(thing))),
        Intent::ColourBy(by) => display.colors = display.colors.or(Some(by)),
        Intent::GanttBy(lanes) => display.lanes = display.lanes.or(Some(lanes)),
        _ => return false,
    }
    true
}
