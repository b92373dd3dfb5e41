//! A figure's run, and what the reader does to it.

use std::ops::RangeInclusive;

use switchyard_link::Link;
use switchyard_model::{Names, SimDuration, SimTime};
use switchyard_sim::{Command, CommandError, Intervention, Scenario, ScenarioError, World};
use switchyard_workload::{LimitModel, Workload};

use crate::description::{Attributes, Control, Description, FigureError, Kind, LONGEST, Series, Variable};
use crate::draw::{self, Scene};
use crate::frame::{Frame, Size};
use crate::outlook::{Outcome, Outlook, Run, attempts};
use crate::scenario;
use crate::words::Window;

/// How many seconds a figure takes to play, unless it plays in real time.
const PLAYING_SECS: f64 = 15.0;
/// How many copies of its run a figure keeps, so that scrubbing replays only a short part of it.
const SNAPSHOTS: u64 = 12;
/// The default length of a Raft figure.
pub(crate) const RAFT_LENGTH: SimDuration = SimDuration::from_secs(20);

/// Writes the link to a shared run. It is a pointer so that figures without one don't link the code.
pub(crate) type LinkWriter = fn(&Link, SimTime, &[Intervention]) -> Option<String>;

/// Where a figure's run comes from.
#[derive(Debug)]
pub(crate) enum Source {
    Described(Box<Description>, Box<Scenario>),
    Shared(Box<Link>, LinkWriter),
}

/// One figure on a page.
#[derive(Debug)]
pub struct Figure {
    source: Source,
    kind: Kind,
    names: Names,
    /// The option that each control is set to.
    chosen: Vec<usize>,
    /// The window before any action of the reader's made it longer.
    planned: Window,
    window: Window,
    pictured: SimTime,
    /// The author's events.
    script: Vec<Intervention>,
    /// The actions to play: the author's events until the reader acts, and the reader's from then on.
    actions: Vec<Intervention>,
    start: World,
    run: Run,
    /// The run at evenly spaced times from the start of the window, as far as it has been played.
    snapshots: Vec<Run>,
    outlook: Outlook,
    /// The options of the time limit's slider that let the job start early and finish.
    fitting: Option<RangeInclusive<usize>>,
}

impl Figure {
    /// The figure that these attributes describe.
    ///
    /// # Errors
    /// Names the attribute that is invalid.
    pub fn new(attributes: &Attributes) -> Result<Figure, FigureError> {
        let description = Description::read(attributes)?;
        let chosen: Vec<usize> = description.controls.iter().map(|control| control.initial).collect();
        let until = match description.until {
            Some(until) => until,
            None => natural_end(&description, &chosen)?,
        };
        let window = Window { from: description.from, until };
        let (scenario, start) = build(&adjusted(&description, &chosen)?, until)?;
        let (kind, script, pictured) = (description.kind, description.events.clone(), description.pictured);
        let source = Source::Described(Box::new(description), Box::new(scenario));
        let mut figure = Figure::of_world(source, kind, start, window, script);
        figure.chosen = chosen;
        figure.pictured = pictured.unwrap_or(figure.pictured);
        figure.compare()?;
        Ok(figure)
    }

    pub(crate) fn of_world(
        source: Source,
        kind: Kind,
        mut start: World,
        window: Window,
        script: Vec<Intervention>,
    ) -> Figure {
        start.stop_checking();
        let names = start.names().clone();
        let own = Outcome::of(start.clone(), &script, window, kind, names.yours);
        Figure {
            source,
            kind,
            names,
            chosen: Vec::new(),
            planned: window,
            window,
            pictured: if matches!(kind, Kind::Chart(_)) { window.until } else { window.part(1, 3) },
            actions: script.clone(),
            script,
            run: Run::new(start.clone()),
            snapshots: Vec::new(),
            start,
            outlook: Outlook::new(own, None),
            fitting: None,
        }
    }

    /// The simulated time at which playback starts.
    pub const fn from(&self) -> SimTime {
        self.window.from
    }

    /// The simulated time at which playback stops.
    pub const fn until(&self) -> SimTime {
        self.window.until
    }

    /// The simulated time to show in a still picture.
    pub const fn pictured(&self) -> SimTime {
        self.pictured
    }

    pub(crate) const fn picture(&mut self, at: SimTime) {
        self.pictured = at;
    }

    /// Simulated seconds per second.
    pub fn speed(&self) -> f64 {
        if self.kind == Kind::Raft { 1.0 } else { self.planned.length().as_secs_f64() / PLAYING_SECS }
    }

    /// How long it takes until an action has had its effect. A paused figure skips ahead by this much.
    pub fn settling_time(&self) -> SimDuration {
        let timing = self.start.timing();
        match self.kind {
            Kind::Raft => timing.election_timeout_max().saturating_mul(2),
            _ => timing.lease() + SimDuration::from_micros(timing.report_micros.saturating_mul(2)),
        }
    }

    /// What the reader can change.
    pub fn controls(&self) -> &[Control] {
        match &self.source {
            Source::Described(description, _) => &description.controls,
            Source::Shared(..) => &[],
        }
    }

    /// The option that a control is set to.
    pub fn chosen(&self, control: usize) -> usize {
        self.chosen.get(control).copied().unwrap_or(0)
    }

    /// For the slider of a time limit, the options with which the job starts early and doesn't time out.
    pub fn fitting_options(&self, control: usize) -> Option<RangeInclusive<usize>> {
        self.fitting.clone().filter(|_| self.limit_control() == Some(control))
    }

    /// Sets a control, and computes the run again.
    ///
    /// # Errors
    /// When that option doesn't exist, or doesn't work with the other settings. The figure then stays as it was.
    pub fn choose(&mut self, control: usize, option: usize) -> Result<(), FigureError> {
        let Source::Described(description, scenario) = &mut self.source else { return Ok(()) };
        let mut chosen = self.chosen.clone();
        *chosen
            .get_mut(control)
            .ok_or_else(|| FigureError::new("controls", &"there is no such control"))? = option;
        (**scenario, self.start) = build(&adjusted(description, &chosen)?, self.planned.until)?;
        self.chosen = chosen;
        self.look_ahead();
        if self.limit_control() == Some(control) && self.chosen.len() == 1 {
            return Ok(());
        }
        self.compare()
    }

    /// Does something to the cluster at the time `at`. The author's later events no longer happen.
    ///
    /// # Errors
    /// When the command is impossible then.
    pub fn act(&mut self, at: SimTime, command: Command) -> Result<(), CommandError> {
        let at = self.seek(at).now();
        self.run.world.clone().apply(command.clone())?;
        self.actions.retain(|action| action.at <= at);
        self.actions.push(Intervention { at, command });
        let aftermath = self.planned.part(1, 2).since(self.planned.from).max(self.settling_time());
        self.window.until = self.window.until.max(at + aftermath);
        self.look_ahead();
        Ok(())
    }

    /// Forgets the reader's actions, but keeps the controls as they are.
    pub fn reset(&mut self) {
        if self.actions != self.script {
            self.actions.clone_from(&self.script);
            self.window = self.planned;
            self.look_ahead();
        }
    }

    /// The cluster at the time `at`, or at the nearest time that the figure covers.
    pub fn seek(&mut self, at: SimTime) -> &World {
        let at = at.clamp(self.window.from, self.window.until);
        let now = self.run.world.now();
        let nearest = self.snapshots.iter().rfind(|run| run.world.now() <= at);
        if let Some(run) = nearest.filter(|run| at < now || now < run.world.now()) {
            self.run = run.clone();
        }
        let due = (self.snapshots.len() as u64..SNAPSHOTS).map(|index| self.window.part(index, SNAPSHOTS));
        for time in due.take_while(|time| *time <= at) {
            self.run.advance(time, &self.actions);
            self.snapshots.push(self.run.clone());
        }
        self.run.advance(at, &self.actions);
        &self.run.world
    }

    /// Lays out the figure at the time `at`.
    pub fn frame(&mut self, at: SimTime, size: Size) -> Frame {
        self.seek(at);
        let mut window = self.window;
        // The moment of a link is easier to understand with what led up to it.
        if self.kind == Kind::Gantt && matches!(self.source, Source::Shared(..)) {
            window.from = SimTime::ZERO + window.from.since(SimTime::from_secs(1_800));
        }
        let scene = Scene { world: &self.run.world, outlook: &self.outlook, names: &self.names, window };
        draw::frame(self.kind, &scene, size)
    }

    /// The fragment of the link that opens the 3D app at the time `at`, paused. `None` if the run doesn't fit in a link.
    pub fn link(&mut self, at: SimTime) -> Option<String> {
        let world = self.seek(at);
        let (at, applied) = (world.now(), world.interventions().len());
        let scenario = match &self.source {
            Source::Shared(link, write) => return write(link, at, &self.actions),
            Source::Described(_, scenario) => scenario,
        };
        let mut scenario = Scenario::clone(scenario);
        let is_scripted = self.actions == self.script;
        scenario.interventions.extend(self.actions.iter().cloned());
        let last = self.run.world.interventions().get(applied.wrapping_sub(1)).filter(|_| !is_scripted);
        let selection = match (last.map(|action| &action.command), self.names.yours) {
            (Some(Command::CrashNode(node)), _) => format!("&sel=node:{}", node.0),
            (Some(Command::CrashReplica(replica)), _) => format!("&sel=replica:{}", replica.0),
            (_, Some(job)) if self.run.world.cluster_state().job(job).is_some() => {
                format!("&sel=job:{}", job.0)
            }
            _ => String::new(),
        };
        let tab = match self.kind {
            Kind::Nodes => "",
            Kind::Gantt => "&tab=gantt",
            Kind::Chart(Series::Position) => "&tab=queue",
            Kind::Chart(_) => "&tab=charts",
            Kind::Raft => "&tab=raft",
        };
        let text = format!("scenario={}", percent_encoded(&serde_json::to_string(&scenario).ok()?));
        let packed = switchyard_link::pack("z", &text).ok()?;
        let (secs, speed) = (at.as_secs_f64(), self.speed().max(1.0) as u64);
        Some(format!("t={secs:.6}&paused=1&speed={speed}&color=account{selection}{tab}&{packed}"))
    }

    fn look_ahead(&mut self) {
        self.run = Run::new(self.start.clone());
        self.snapshots.clear();
        self.outlook.own = self.outcome(self.start.clone());
    }

    fn outcome(&self, start: World) -> Outcome {
        Outcome::of(start, &self.actions, self.window, self.kind, self.names.yours)
    }

    /// The slider for the time limit of the reader's job, in a Gantt chart.
    fn limit_control(&self) -> Option<usize> {
        let yours = Variable::Job(self.names.yours?.0 as usize - 1, "limit".to_owned());
        self.controls()
            .iter()
            .position(|control| control.variable == yours)
            .filter(|_| self.kind == Kind::Gantt)
    }

    /// Computes the other runs that the drawing refers to.
    fn compare(&mut self) -> Result<(), FigureError> {
        let Source::Described(description, _) = &self.source else { return Ok(()) };
        let current = adjusted(description, &self.chosen)?;
        let has_switch = description.controls.iter().any(|control| control.sets("backfill"));
        let change = match (self.kind, self.start.policy().has_backfill()) {
            (Kind::Chart(Series::Position), _) => Some(("order", "fifo", "in arrival order")),
            (Kind::Nodes | Kind::Raft | Kind::Chart(Series::Progress), _) => None,
            (_, true) => has_switch.then_some(("backfill", "off", "without backfill")),
            (_, false) => has_switch.then_some(("backfill", "on", "with backfill")),
        };
        // Not every policy can be changed in this way, and the figure works without a baseline.
        let baseline = change.and_then(|(key, value, name)| {
            let mut changed = current.clone();
            changed.set(key, value).ok()?;
            Some((self.outcome(build(&changed, self.planned.until).ok()?.1), name))
        });
        let initial = Vec::from_iter(description.controls.iter().map(|control| control.initial));
        let baseline = match baseline {
            None if self.kind == Kind::Chart(Series::Wait) && initial != self.chosen => Some((
                self.outcome(build(&adjusted(description, &initial)?, self.planned.until)?.1),
                "unchanged",
            )),
            other => other,
        };
        let fit = self.longest_fit(&current);
        self.outlook = Outlook::new(self.outlook.own.clone(), baseline);
        self.fitting = None;
        if let Some((options, limit, outcome)) = fit {
            self.outlook.overtaken.extend(outcome.overtaken());
            self.outlook.longest_fit = Some((limit, outcome));
            self.fitting = Some(options).filter(|options| !options.is_empty());
        }
        Ok(())
    }

    /// Bisects the time limit's slider for the longest limit with which the job starts as early as with the shortest.
    fn longest_fit(&self, current: &Description) -> Option<(RangeInclusive<usize>, SimDuration, Outcome)> {
        let (control, yours, index) =
            (self.controls().get(self.limit_control()?)?, self.names.yours?, current.yours()?);
        let with = |option: usize| {
            let mut changed = current.clone();
            control.apply(option, &mut changed).ok().map(|()| changed)
        };
        let run = |option| Some(self.outcome(build(&with(option)?, self.planned.until).ok()?.1));
        let options: Vec<usize> = (0..control.values.len()).collect();
        let earliest = run(0)?.start(yours)?;
        let early =
            options.partition_point(|option| run(*option).and_then(|run| run.start(yours)) == Some(earliest));
        let last = early.checked_sub(1).filter(|_| early < options.len())?;
        let job = |option| with(option)?.jobs.get(index).cloned();
        let first = options.partition_point(|option| job(*option).is_some_and(|job| job.limit() < job.runs));
        Some((first..=last, job(last)?.limit(), run(last)?))
    }
}

/// The description with its controls set to these options.
fn adjusted(description: &Description, chosen: &[usize]) -> Result<Description, FigureError> {
    let mut changed = description.clone();
    for (control, option) in description.controls.iter().zip(chosen) {
        control.apply(*option, &mut changed).map_err(|problem| FigureError::new("controls", &problem))?;
    }
    changed.check()?;
    apply_limit_model(&mut changed)?;
    Ok(changed)
}

/// Replaces the `limits` setting with the time limit that it gives each job, because a scenario can only list those.
fn apply_limit_model(description: &mut Description) -> Result<(), FigureError> {
    let Some(index) = description.settings.iter().position(|(key, _)| key == "limits") else { return Ok(()) };
    let (_, value) = description.settings.remove(index);
    let model = value.parse::<LimitModel>().map_err(|error| FigureError::new("settings, limits", &error))?;
    let (_, world) = build(description, SimTime::ZERO)?;
    let mut workload = Workload::new("figure", world.jobs().to_vec());
    model.apply(&mut workload);
    for job in &workload.jobs {
        description.jobs[job.spec.id.0 as usize - 1].limit = Some(job.spec.limit.min(LONGEST));
    }
    Ok(())
}

fn build(description: &Description, until: SimTime) -> Result<(Scenario, World), FigureError> {
    let scenario = scenario::build(description, until)?;
    // A figure's author never sees the scenario, so errors don't mention it.
    let refuse = |error| {
        let problem = match error {
            ScenarioError::Field { field, problem, .. } => format!("{field}: {problem}"),
            ScenarioError::Intervention { at, refusal } => format!("the intervention at {at}: {refusal}"),
            error => std::error::Error::source(&error).unwrap_or(&error).to_string(),
        };
        FigureError::new("settings", &problem)
    };
    let (mut world, _) = World::from_scenario(&scenario, None).map_err(refuse)?;
    world.stop_checking();
    Ok((scenario, world))
}

/// A little after the last job ends, with each control at either end, so that the time axis never has to change.
fn natural_end(description: &Description, chosen: &[usize]) -> Result<SimTime, FigureError> {
    let last_event = description.events.last().map(|event| event.at);
    let mut end = description.from.max(last_event.max(description.pictured).unwrap_or_default());
    if description.kind == Kind::Raft {
        return Ok((end + SimDuration::from_secs(10))
            .max(description.from + RAFT_LENGTH)
            .min(SimTime::from_secs(320)));
    }
    let mut variants = vec![chosen.to_vec()];
    for (index, control) in description.controls.iter().enumerate() {
        for option in [0, control.values.len() - 1].into_iter().filter(|option| *option != control.initial) {
            let mut variant = chosen.to_vec();
            variant[index] = option;
            variants.push(variant);
        }
    }
    for variant in variants {
        let changed = adjusted(description, &variant)?;
        // Even one job at a time, with as much again for checkpoints and restarts, would be done by then.
        let last = changed.jobs.iter().map(|job| job.at).max().unwrap_or_default().max(end);
        let bound = changed.jobs.iter().fold(last, |at, job| at + job.limit().saturating_mul(2));
        let bound = bound.min(SimTime::ZERO + LONGEST);
        let mut run = Run::new(build(&changed, bound)?.1);
        run.advance(bound, &description.events);
        let limit = |job| run.world.job(job).map_or(SimDuration::ZERO, |job| job.spec.limit);
        let shown_until = |attempt: &switchyard_sim::Attempt| match description.kind {
            Kind::Gantt => attempt.until.max(Some(attempt.from + limit(attempt.job))),
            _ => attempt.until,
        };
        end = attempts(&run.world).filter_map(shown_until).fold(end, SimTime::max);
    }
    let length = end.since(description.from).max(SimDuration::from_secs(1));
    Ok(description.from + length + SimDuration::from_micros(length.as_micros() / 25))
}

/// Escapes what would end or change a value in a query string.
fn percent_encoded(text: &str) -> String {
    ["%", "&", "+", "#"]
        .iter()
        .fold(text.to_owned(), |text, sign| text.replace(sign, &format!("%{:02X}", sign.as_bytes()[0])))
}
