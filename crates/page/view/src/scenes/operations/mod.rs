//! What really breaks: four failures, the services that each one travels along, and what an operator's checks show.

mod controls;
mod words;

use std::sync::Arc;

use switchyard_actions::operations::{Check, Failure};
use switchyard_actions::resolve::repairs;
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::Scene;
use switchyard_drawing::Canvas;
use switchyard_model::{SimDuration, SimTime};
use switchyard_scheduler::metrics::Window;
use switchyard_sim::{Command, World};
use switchyard_terminal::checks::{self, Lanes, Recording};

use super::cluster::Cluster;
use super::{Run, SceneModel, SceneView, Strip, StripButton, StripChart, StripPlaces};
use crate::captions::{Caption, Offer};
use crate::situation::Situation;

/// How long the caption describes an action that isn't one of the scene's failures.
const DETOUR: SimDuration = SimDuration::from_secs(120);

#[derive(Debug, Default)]
struct Operations {
    recording: Option<(Subject, Recording)>,
}

/// What a recording is of. It starts over when any of this changes.
#[derive(Debug, PartialEq)]
struct Subject {
    run: u64,
    branch: usize,
    from: SimTime,
    checks: &'static [Check],
    /// If the lanes are about the metrics: when they were lost, whether they still are, and the rule for absent evidence.
    outage: Option<(Option<SimTime>, bool, bool)>,
}

impl Subject {
    fn of(run: Run<'_>) -> Self {
        let world = run.world();
        let outage = Failure::leading(world).filter(|failure| *failure == Failure::Metrics).map(|metrics| {
            (metrics.since(world), metrics.is_active(world), world.operations().acts_on_absent_evidence())
        });
        Subject {
            run: run.number,
            branch: run.time.branch(),
            from: period(run).from,
            checks: Recording::checks(world),
            outage,
        }
    }
}

/// The axis stays put while the visitor seeks back within it.
fn period(run: Run<'_>) -> Window {
    let [shown, newest] = [run.world(), run.time.history().world()].map(checks::period);
    let has_own_past = Failure::leading(run.world()) == Some(Failure::Metrics) && shown.from != newest.from;
    if run.world().now() < newest.from || has_own_past { shown } else { newest }
}

pub(super) fn model() -> impl SceneModel {
    Operations::default()
}

impl SceneModel for Operations {
    fn advance(&mut self, run: Run<'_>) -> bool {
        let (world, subject, history) = (run.world(), Subject::of(run), run.time.history());
        if let Some((_, recording)) = self.recording.as_mut().filter(|(recorded, _)| *recorded == subject) {
            return recording.advance(world);
        }
        // The period keeps moving during a long seek.
        if world.has_hidden_faults() || run.distant_goal().is_some() && subject.outage.is_none() {
            return false;
        }
        let is_early = subject.outage.is_some_and(|(since, ..)| since <= Some(subject.from));
        let earlier =
            if is_early { history.start().clone() } else { history.at(history.copy_before(subject.from)) };
        let recording = Recording::new(earlier, subject.from, world);
        self.recording = Some((subject, recording));
        true
    }

    fn view(&self, run: Run<'_>, now: &Situation, story: Option<&Caption>) -> SceneView {
        let (world, period) = (run.world(), period(run));
        if world.has_hidden_faults() {
            return Cluster.view(run, now, story);
        }
        let recording =
            self.recording.as_ref().filter(|(subject, _)| *subject == Subject::of(run)).map(|(_, it)| it);
        let lanes = match recording {
            Some(recording) => recording.lanes(world, period),
            None => Lanes {
                period,
                now: world.now(),
                known_until: period.from,
                lanes: Vec::new(),
                actions: Vec::new(),
            },
        };
        let failure = Failure::leading(world);
        let caption = (story.is_none() || !is_upstaged(world, now, failure)).then(|| {
            let mut caption = words::caption(world, failure);
            caption.offers.extend(now.changes.can_undo.then(|| Offer::new("Undo", Intent::Undo)));
            caption
        });
        SceneView {
            name: Some(Scene::Operations.title()),
            caption,
            about: words::ABOUT.to_owned(),
            has_daemons: true,
            // The services show the effect of the latest action, even while a worse failure has the caption.
            chain: Some(Failure::latest(world).unwrap_or(Failure::Storage)),
            lead: Some(words::lead(world, failure, recording.and_then(|it| it.other_loss(world)))),
            strip: Some(Strip {
                chart: Arc::new(lanes),
                height: 176.0,
                period: Some(period),
                steppers: Vec::new(),
            }),
            controls: controls::controls(world, failure),
            hides_scheduler: true,
            ..SceneView::default()
        }
    }
}

/// Whether something other than the scene's own failures needs the caption.
fn is_upstaged(world: &World, now: &Situation, failure: Option<Failure>) -> bool {
    let is_news = now.action.last().is_some_and(|last| {
        let is_own =
            Failure::of(&last.command).is_some() || matches!(last.command, Command::ActOnAbsentEvidence(_));
        !is_own && world.now().since(last.at) < DETOUR
    });
    let has_only_other_faults =
        !failure.is_some_and(|failure| failure.is_active(world)) && !repairs(world).is_empty();
    now.is_urgent() || !now.has_leader() || is_news || has_only_other_faults
}

impl StripChart for Lanes {
    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        let (plot, rows) = Lanes::draw(self, canvas);
        let buttons = rows.into_iter().zip(&self.lanes).map(|(rect, lane)| {
            let (action, intent) = match lane.other_rule {
                Some(_) => ("replay the outage", Intent::ReplayOutage),
                None => ("show in the terminal", Intent::ShowCheck(lane.check)),
            };
            StripButton { rect, name: format!("{}: {action}", lane.names()[0]), is_selected: false, intent }
        });
        StripPlaces { plot, buttons: buttons.collect(), ..StripPlaces::default() }
    }

    fn description(&self) -> String {
        Lanes::description(self)
    }
}
