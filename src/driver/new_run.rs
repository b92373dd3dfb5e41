//! Starts a run from the default cluster, a saved run or an imported trace, or restarts the current one.

use std::sync::Arc;

use bevy::prelude::*;
use switchyard_actions::baseline::visitor_acts;
use switchyard_actions::intent_error::IntentError;
use switchyard_actions::kubernetes;
use switchyard_actions::saved_run::SavedRun;
use switchyard_actions::timeline::Timeline;
use switchyard_actions::words::moment;
use switchyard_controls::intent::FleetChoice;
use switchyard_controls::location::Navigate;
use switchyard_controls::page_command::NewRun;
use switchyard_controls::scenes::Scene;
use switchyard_lessons::lab::Session;
use switchyard_link::{Link, Opening};
use switchyard_model::{Service, SimTime};
use switchyard_runs::import::Moments;
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_runs::scenario_file;
use switchyard_settings::Setting;
use switchyard_settings::cluster_plan::FIRST_SEED;
use switchyard_sim::sizes::{FIRST_MOMENT, same_jobs_on};
use switchyard_sim::{Command, WorkloadSource, World as SimWorld};
use switchyard_view::summary::RunSummary;

use super::{Purpose, Simulation, StartRun};
use crate::state::messages::Notice;
use crate::state::page::Page;

/// The initial run, advanced so that the first frame already shows a queue.
pub(super) fn first(has_link: bool) -> Result<Simulation, IntentError> {
    let mut first = Simulation::new(RunSource::opening())?.in_scene(Scene::HOME.open());
    if has_link {
        first.is_placeholder = true;
        first.playback.pause();
    } else {
        first.become_first_screen();
        first.is_untouched = true;
    }
    Ok(first)
}

/// How a run is started.
#[derive(Clone, Copy)]
pub(crate) enum Start {
    /// From Your files, optionally running it to the end for the report.
    Files {
        to_end: bool,
        /// Whether it skips a quiet beginning. A script gets the run from its start.
        skips_ahead: bool,
    },
    Scenario,
    /// From a [`StartRun`] message.
    At {
        at: SimTime,
        paused: bool,
    },
}

impl Simulation {
    pub(super) fn started(source: RunSource, world: SimWorld, start: Start) -> Self {
        let mut next = Simulation::of(source, Timeline::new(world));
        match start {
            Start::Files { skips_ahead, .. } => {
                next.playback.set_playing(!next.source.is_snapshot());
                let opening = (skips_ahead && next.playback.is_playing()).then(|| next.moments().opening);
                next.late_start = opening.filter(|at| *at > SimTime::ZERO);
                next.opens_with = Some(Navigate::FilesStarted { is_by_visitor: skips_ahead });
            }
            Start::Scenario => {
                next.is_scenario_file = true;
                next.playback.set_end(scenario_file::end(&next.source.scenario, next.world()));
            }
            Start::At { at, paused } => return next.opening_at(at, paused),
        }
        next
    }

    pub(crate) fn moments(&self) -> Moments {
        Moments::of(self.world().jobs(), self.world().fleet().capacity())
    }

    /// Simulating every heartbeat up to the middle of a long trace would take minutes, so an untouched trace is replayed by the
    /// scheduler alone up to there.
    pub(super) fn go_to_busiest(&mut self) {
        let busiest = self.moments().busiest;
        if matches!(self.source.jobs, JobSource::File(_))
            && !self.is_derived()
            && self.timeline.history().world().interventions().is_empty()
        {
            self.late_start = Some(busiest);
        } else {
            self.go_to(busiest);
        }
    }

    pub(crate) fn become_first_screen(&mut self) {
        self.timeline.run_until(FIRST_MOMENT, u64::MAX, 0.0);
        (self.opened_at, self.is_placeholder) = (FIRST_MOMENT, false);
        self.playback.set_playing(true);
    }

    fn opening_at(mut self, at: SimTime, paused: bool) -> Self {
        self.opened_at = at;
        self.playback.hurry_to(at, paused);
        self
    }

    /// Switches to a link's run, and returns its lab session, if any.
    pub(crate) fn take_link(&mut self, opening: Opening) -> Option<Session> {
        let (speed, playing, stop_at) = opening.playback();
        let scene = opening.scene();
        let mut next = Simulation::of(opening.source, opening.time).in_scene(scene);
        next.twin = opening.twin;
        // Undoing a restart opens a link that has the author's actions and the reader's.
        next.authored = std::mem::take(&mut self.authored);
        (next.swap, next.opened_at, next.is_linked) = (opening.swap, opening.start, true);
        let card = next.scene().and_then(|scene| Link::read(&scene.id.link()).ok()).unwrap_or_default();
        // Restart returns to the moment at which a scene asks its question.
        let question = card.moment.at;
        next.opened_at = question.filter(|at| *at <= next.world().now()).unwrap_or(next.opened_at);
        if opening.link.origin.is_scenario() && opening.session.is_none() && !next.is_derived() {
            next.is_scenario_file = true;
            next.playback.set_end(scenario_file::end(&next.source.scenario, next.world()));
        }
        next.playback.set_playing(playing);
        next.playback.set_stop(stop_at);
        self.replace(next);
        // Any speed but the scene's own was somebody's choice.
        self.playback.request_speed(speed, opening.link.speed.is_some() && opening.link.speed != card.speed);
        self.playback.resume_slow_motion(self.timeline.world());
        opening.session
    }
}

/// Starts the run of the last [`StartRun`] message.
pub(crate) fn start_requested_run(world: &mut World) {
    let request = world.resource_mut::<Messages<StartRun>>().drain().last();
    let page = world.resource::<Page>();
    let is_behind_dialog = page.workspace().is_some() || page.page().is_some();
    let mut notices = Vec::new();
    start(&mut world.resource_mut(), request, is_behind_dialog, &mut notices);
    world.write_message_batch(notices);
}

fn start(
    simulation: &mut Simulation,
    request: Option<StartRun>,
    is_behind_dialog: bool,
    notices: &mut Vec<Notice>,
) {
    // The run skips ahead once the scene is in sight, unless another run is wanted by then.
    if request.is_some() {
        simulation.late_start = None;
    }
    let is_behind_dialog = is_behind_dialog || simulation.opens_with.is_some();
    let late = simulation.late_start.take_if(|_| !is_behind_dialog).map(|at| {
        let time = moment(at, SimTime::ZERO);
        notices.push(Notice(format!("Skipping ahead to {time}, when the cluster is busy.")));
        let mut source = simulation.source.clone();
        source.from = Some(at);
        StartRun { source, at, paused: !simulation.playback.is_playing() }
    });
    let is_late = late.is_some();
    let Some(StartRun { mut source, at, paused }) = request.or(late) else { return };
    // A planned cluster's jobs are fitted to its policy, which the request may have changed.
    source.prepared.take_if(|_| source.planned.is_some() && !is_late);
    if (source.from.is_some() || !source.is_loaded()) && source.files().next().is_some() {
        return simulation.imports.request(source, Purpose::Run(Start::At { at, paused }));
    }
    match Simulation::new(source) {
        Ok(next) => simulation.replace(next.in_implied_scene().opening_at(at, paused)),
        Err(error) => notices.push(Notice(error.to_string())),
    }
}

#[deny(clippy::wildcard_enum_match_arm)]
pub(super) fn requested(run: &NewRun, current: &Simulation) -> Result<Simulation, IntentError> {
    Ok(match run {
        NewRun::Default { seed, nodes } => Simulation::new(RunSource::yard(*nodes, *seed))?,
        NewRun::SameJobsOn { seed, nodes } => {
            Simulation::new(RunSource::new(same_jobs_on(*nodes, *seed), JobSource::Scenario))?
        }
        NewRun::EditService(edit) => {
            rerun(current, current.source.with_service_edit(edit).map_err(IntentError::CannotRun)?)?
        }
        NewRun::Saved(run) => kept(run)?.in_implied_scene(),
        NewRun::Again { seed, .. } if current.is_derived() => {
            current.restarted(source_again(current, *seed))?.in_scene_of(current)
        }
        NewRun::Again { seed, backfill } => again(current, *seed, *backfill)?.in_scene_of(current),
    })
}

pub(super) fn with_setting(current: &Simulation, key: &str, value: &str) -> Result<Simulation, IntentError> {
    rerun(current, edited(&current.source, key, value).map_err(IntentError::CannotRun)?)
}

pub(super) fn restart(current: &Simulation) -> Result<Simulation, IntentError> {
    let playback = &current.playback;
    let has_ended = playback.has_ended() || playback.end() == Some(current.world().now());
    // A paused run that has just restarted plays until it is back at its opening time.
    let paused = !playback.is_playing() && !has_ended || playback.stop_at() == Some(current.opened_at);
    let source = source_again(current, current.source.scenario.seed);
    let next = if current.is_scenario_file {
        scenario_file(current.source.clone())?
    } else if current.world().began() > SimTime::ZERO && !current.is_derived() {
        // Reuse the initial state, since replaying up to a late start can be slow.
        Simulation::of(source, Timeline::new(current.timeline.history().at(SimTime::ZERO)))
    } else {
        current.restarted(source)?
    };
    Ok(next.in_scene_of(current).opening_at(current.opened_at, paused))
}

impl Simulation {
    /// Replaces this run, keeping the user's settings and files.
    pub(super) fn replace(&mut self, mut next: Simulation) {
        self.end_detour();
        next.run_id = self.run_id + 1;
        next.playback.inherit_speed(&self.playback);
        next.imports = std::mem::take(&mut self.imports);
        next.imports.interrupt();
        next.imports.import.run_began();
        next.is_linked |= self.is_linked
            && !matches!(next.source.jobs, JobSource::Yard { .. })
            && next.source.scenario.name == self.source.scenario.name;
        let keeps_demand =
            |new: &Service| self.source.scenario.services.iter().any(|old| old.demand == new.demand);
        next.has_dropped_demand |=
            self.has_dropped_demand && next.source.scenario.services.iter().any(keeps_demand);
        next.scene_builder.color_by(self.scene_builder.job_colors().by);
        next.timeline.inherit_bound(&self.timeline);
        let old = std::mem::replace(self, next);
        self.discard(old);
    }
}

/// Runs a changed source with the visitor's actions, and heads for the moment that is shown.
pub(super) fn rerun(current: &Simulation, source: RunSource) -> Result<Simulation, IntentError> {
    let next = match with_same_jobs(current, &source) {
        Some(world) => Simulation::of(source, Timeline::new(world)),
        None => current.restarted(source)?,
    };
    Ok(catching_up(current, next, |_| true))
}

/// Sends a new run to the moment that is shown, with those of the visitor's actions that it `repeats`.
pub(super) fn catching_up(
    current: &Simulation,
    mut next: Simulation,
    repeats: fn(&Command) -> bool,
) -> Simulation {
    let (world, playback) = (current.world(), &current.playback);
    let (newest, scenario) = (current.timeline.history().world(), &current.source.scenario);
    let mut actions = visitor_acts(newest, scenario);
    // A saved run has the visitor's later actions in its plan.
    let planned = newest.planned().filter(|one| !scenario.interventions.contains(one));
    actions.extend(planned.chain(current.timeline.upcoming()).cloned());
    actions.retain(|action| repeats(&action.command));
    next.timeline.repeat(actions);
    (next.opened_at, next.is_scenario_file) = (current.opened_at, current.is_scenario_file);
    (next.authored, next.excerpt) = (current.authored.clone(), current.excerpt);
    next.playback.set_end(playback.end());
    next.playback.set_playing(playback.is_playing() && playback.stop_at().is_none());
    next.go_to(playback.seek_target().unwrap_or(world.now()));
    next.catches_up_to = next.playback.goal();
    next.in_scene_of(current)
}

/// The start of a run that differs from the current one only in its checkpoints or spares. Generating its mix of jobs
/// again would take much of a frame.
fn with_same_jobs(current: &Simulation, source: &RunSource) -> Option<SimWorld> {
    let other_settings = |source: &RunSource| {
        let is_plain_mix = matches!(source.jobs, JobSource::Mix)
            && source.from.is_none()
            && source.scenario.services.is_empty();
        let mut planned = source.plan().filter(|_| is_plain_mix)?;
        (planned.plan.spec.checkpoint, planned.plan.spec.spares) = (None, None);
        Some(planned)
    };
    if current.is_on_detour()
        || current.is_derived()
        || other_settings(source)? != other_settings(&current.source)?
    {
        return None;
    }
    let start = current.timeline.history().start();
    SimWorld::new(&source.scenario, start.fleet().clone(), start.jobs().to_vec())
        .ok()
        .filter(|_| start.interventions().is_empty())
}

fn edited(source: &RunSource, key: &str, value: &str) -> Result<RunSource, String> {
    let mut plan = source
        .plan()
        .filter(|planned| planned.files.is_empty())
        .ok_or("only a generated cluster's settings can be changed")?
        .plan;
    plan.set(Setting::named(key).ok_or_else(|| format!("there is no setting named {key}"))?, value)?;
    let mut edited = RunSource::planned(&plan, &default()).map_err(|(_, why)| why)?;
    edited.scenario.timing = source.scenario.timing.clone();
    Ok(edited)
}

fn scenario_file(source: RunSource) -> Result<Simulation, IntentError> {
    let world = source.loaded_world().map_err(|error| IntentError::CannotRun(error.to_string()))?;
    Ok(Simulation::started(source, world, Start::Scenario))
}

fn kept(run: &SavedRun) -> Result<Simulation, IntentError> {
    let source = match &run.plan {
        Some(plan) => {
            let mut source =
                RunSource::planned(plan, &default()).map_err(|(_, why)| IntentError::CannotRun(why))?;
            source.scenario.timing.lease_micros =
                run.lease_micros.unwrap_or(source.scenario.timing.lease_micros);
            source.scenario.interventions.clone_from(&run.interventions);
            source
        }
        None => RunSource::new(run.scenario().0, JobSource::Yard { nodes: run.nodes }),
    };
    let mut next = Simulation::new(source)?;
    // The world has already scheduled these. Clear them here so that they count as the user's actions.
    next.source.scenario.interventions.clear();
    if run.plan.is_some() || (run.seed, run.nodes) == (FIRST_SEED, None) {
        next.opened_at = FIRST_MOMENT;
    }
    next.playback.hurry_to(SimTime::from_micros(run.at_micros), run.paused);
    Ok(next)
}

/// Starts a run of the visitor's files: at once if they have been read, and otherwise when a worker has read them.
pub(super) fn imported(
    current: &mut Simulation,
    fleet: FleetChoice,
    start: Start,
) -> Result<(), IntentError> {
    let source =
        current.imports.import.source(fleet, current.world().seed()).ok_or(IntentError::NothingImported)?;
    if matches!(start, Start::Files { to_end: true, .. }) || !source.is_loaded() {
        current.imports.request(source, Purpose::Run(start));
        return Ok(());
    }
    let world = source.loaded_world().map_err(|error| IntentError::CannotRun(error.to_string()));
    let world = world.inspect_err(|error| current.imports.import.show_problem(&error.to_string()))?;
    current.replace(Simulation::started(source, world, start));
    Ok(())
}

/// On a generated cluster, the seed draws the jobs too.
fn source_again(current: &Simulation, seed: u64) -> RunSource {
    if let JobSource::Yard { nodes } = current.source.jobs
        && current.source.from.is_none()
    {
        let mut source = RunSource::yard(nodes, seed);
        source.scenario.policy = Arc::clone(&current.source.scenario.policy);
        source.scenario.timing.lease_micros = current.source.scenario.timing.lease_micros;
        source.scenario.price = current.source.scenario.price;
        return source;
    }
    let mut source = current.source.clone();
    source.scenario.seed = seed;
    if let (Some(_), WorkloadSource::Generate { seed: own, .. }) =
        (&source.planned, &mut source.scenario.workload)
    {
        *own = seed;
    }
    source
}

fn again(current: &Simulation, seed: u64, backfill: bool) -> Result<Simulation, IntentError> {
    let old = current.world();
    let start = if current.is_scenario_file { scenario_file } else { Simulation::new };
    let mut next = start(source_again(current, seed))?;
    // Use commands instead of editing the scenario, so that a saved run includes them. They apply live and
    // need no branch name. Kubernetes has no backfill setting, so toggling it switches to Slurm.
    let to_slurm = kubernetes::is_in_force(old) && backfill != old.setting().backfill;
    let policy =
        if to_slurm { kubernetes::last_policy(old, "Slurm") } else { Arc::clone(&old.setting().policy) };
    if next.world().setting().policy != policy {
        // A script that was set during the old run has no name in the new one.
        let script = old.policy().script().filter(|_| next.world().policies().get(&policy).is_err()).cloned();
        let command =
            script.map_or(Command::SetPolicy(policy), |script| Command::SetScript(script.text().into()));
        next.timeline.apply(command, "")?;
    }
    if let Some(on) = old.queues().reclaim.filter(|_| next.world().queues().reclaim != old.queues().reclaim)
        && !to_slurm
        && old.policy().discipline.queue_kind().is_some()
    {
        next.timeline.apply(Command::SetReclaim(on), "")?;
    }
    if next.world().limits() != old.limits() {
        next.timeline.apply(Command::SetLimits(old.limits().to_string().into()), "")?;
    }
    if next.world().arrival_rate() != old.arrival_rate() {
        next.timeline.apply(Command::SetArrivalRate(old.arrival_rate()), "")?;
    }
    if !to_slurm && next.world().asked_setting().backfill != backfill {
        next.timeline.apply(Command::SetBackfill(backfill), "")?;
    }
    next.previous = RunSummary::of(old, &current.prepared());
    Ok(next)
}
