//! Keeps the open scene with its run, offers it each command, and plays its steps.

use bevy::prelude::*;
use switchyard_actions::intent_error::IntentError;
use switchyard_controls::page_command::PageCommand;
use switchyard_controls::scenes::{
    Driver, JobPalette, OpenScene, Response, Scene, SceneRun, SceneSession, Steps, Worlds,
};
use switchyard_link::implied_scene;
use switchyard_model::SimTime;
use switchyard_runs::run_source::RunSource;
use switchyard_sim::{Command, World as SimWorld};

use super::{Simulation, new_run};
use crate::state::messages::Notice;

impl Simulation {
    pub(crate) const fn scene(&self) -> Option<&OpenScene> {
        self.scene.as_ref()
    }

    fn session(&self) -> Option<&dyn SceneSession> {
        self.scene()?.session.as_deref()
    }

    /// See [`SceneSession::revision`].
    pub(crate) fn scene_revision(&self) -> u64 {
        self.session().map_or(0, SceneSession::revision)
    }

    /// Whether the open scene covers the cluster, which then stands still.
    pub(crate) fn is_covered(&self) -> bool {
        self.scene().is_some_and(OpenScene::covers_cluster)
    }

    /// What plays in place of a covered cluster.
    pub(crate) fn steps(&self) -> Option<&dyn Steps> {
        self.session()?.steps()
    }

    /// Puts a new run in a scene.
    pub(super) fn in_scene(mut self, scene: Option<OpenScene>) -> Self {
        match scene.as_ref().map(|scene| scene.id.definition().palette) {
            None | Some(JobPalette::Standard) => {}
            Some(JobPalette::Highlight(job)) => self.scene_builder.color_as_added(self.timeline.world(), job),
            Some(JobPalette::ByRow) => self.scene_builder.color_by_row(self.timeline.world()),
        }
        Simulation { scene, ..self }
    }

    /// Keeps a new run in the scene of the run that it repeats. Changing a setting back returns to the scene.
    pub(super) fn in_scene_of(self, earlier: &Simulation) -> Self {
        let scene = earlier.scene().and_then(|scene| scene.repeated_on(&self.source));
        if scene.is_some() { self.in_scene(scene) } else { self.in_implied_scene() }
    }

    /// Puts a run from a file or a form in the scene that its link would open, so that reloading changes nothing.
    pub(super) fn in_implied_scene(self) -> Self {
        let scene = implied_scene(&self.source);
        self.in_scene(scene)
    }

    /// Lets the open scene carry out a command, if that has a meaning of its own there.
    pub(crate) fn offer_to_scene(&mut self, command: &PageCommand) -> Response {
        // The scene is set aside meanwhile, because it may replace this run.
        let entered = Scene::ALL.into_iter().find_map(|scene| match scene.definition().run {
            SceneRun::Derived { enter } if self.scene().is_none_or(|open| open.id != scene) => enter(command),
            _ => None,
        });
        let (run, is_entering) = (self.run_id, entered.is_some());
        let Some(mut scene) = entered.or_else(|| self.scene.take()) else { return Response::Ignored };
        let mut driver = PageDriver { id: scene.id, simulation: self };
        let response = scene.session.as_mut().map(|session| session.handle(command, &mut driver));
        // A scene that refused to open leaves the visitor where they were.
        if !is_entering || self.run_id != run {
            self.scene = Some(scene);
        }
        response.unwrap_or(Response::Ignored)
    }
}

struct PageDriver<'a> {
    id: Scene,
    simulation: &'a mut Simulation,
}

impl PageDriver<'_> {
    fn replace(&mut self, next: Simulation) {
        // `offer_to_scene` puts the session back.
        let next = next.in_scene(Some(OpenScene { id: self.id, session: None }));
        self.simulation.replace(next);
    }
}

impl Driver for PageDriver<'_> {
    fn source(&self) -> &RunSource {
        &self.simulation.source
    }

    fn world(&self) -> &SimWorld {
        self.simulation.world()
    }

    fn now(&self) -> SimTime {
        self.simulation.playback.goal().unwrap_or(self.world().now())
    }

    fn pause(&mut self) {
        self.simulation.playback.pause();
    }

    fn go_to(&mut self, at: SimTime) {
        self.simulation.go_to(at);
    }

    fn start(&mut self, source: RunSource, at: SimTime) -> Result<(), IntentError> {
        let mut next = Simulation::new(source)?;
        next.playback.pause();
        next.go_to(at);
        self.replace(next);
        Ok(())
    }

    fn rerun(&mut self, source: RunSource) -> Result<(), IntentError> {
        self.replace(new_run::rerun(self.simulation, source)?);
        Ok(())
    }

    fn rerun_from(&mut self, source: RunSource, worlds: Worlds) {
        // The session has chosen each world's scheduler, so the visitor's earlier choices no longer apply.
        let repeats = |command: &Command| {
            !matches!(
                command,
                Command::SetLimits(_)
                    | Command::SetPolicy(_)
                    | Command::SetBackfill(_)
                    | Command::SetScript(_)
            )
        };
        let mut next = new_run::catching_up(self.simulation, Simulation::of_worlds(source, worlds), repeats);
        next.is_scenario_file = false;
        next.playback.set_end(None);
        self.replace(next);
    }
}

pub(super) fn is_covered(simulation: Res<Simulation>) -> bool {
    simulation.is_covered()
}

pub(super) fn play_steps(
    mut simulation: ResMut<Simulation>,
    time: Res<Time<Real>>,
    mut notices: MessageWriter<Notice>,
    mut wait: Local<f64>,
) {
    let Simulation { scene, playback, .. } = &mut *simulation;
    let Some(steps) = scene.as_mut().and_then(|scene| scene.session.as_mut()?.steps_mut()) else { return };
    // A host page seeks in seconds, which stand for steps here.
    if let Some(goal) = playback.cancel_goal() {
        steps.seek_to(goal.as_secs_f64() as usize);
    }
    playback.keep_up();
    *wait = if playback.is_playing() { *wait - time.delta_secs_f64() * playback.speed() } else { 0.0 };
    if *wait < 0.0 {
        match steps.play_next() {
            Ok(Some(secs)) => *wait = secs,
            stopped => {
                playback.pause();
                notices.write_batch(stopped.err().map(Notice));
            }
        }
    }
}
