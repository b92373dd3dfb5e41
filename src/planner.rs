//! Connects the New cluster form with its web worker, the visitor's files, downloads and the run that it starts.

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use serde_json::{Value, json};
use switchyard_actions::intent::{File, Intent, PlannerIntent};
use switchyard_actions::sizes::FIRST_MOMENT;
use switchyard_model::{Price, SimTime};
use switchyard_panels::new_cluster_ui;
use switchyard_run::planner::{Answer, Planner, PlannerView, Question, Refusal, Stage, answer};
use switchyard_run::run_source::{CalibrationChoice, RunSource};
use switchyard_view::announce::Topic;
use switchyard_view::export::Export;

use crate::access::Announce;
use crate::app::AppSystems;
use crate::browser::{Browser, Command};
use crate::camera::{Aiming, FreeRect, LookAt};
use crate::driver::{Notice, Simulation, StartRun};
use crate::gui::{EguiContexts, EguiPrimaryContextPass};
use crate::intents::Routed;
use crate::modes::{NewClusterForm, SwitchState};
use crate::panels::{Drawing, Page, PanelIntents};
use crate::redraw::RedrawState;
use crate::web::StateExtras;
use crate::worker::{Interim, Post, Service, Worker};

/// A worker starts once the form has been left alone for this long, so that typing or dragging doesn't start dozens.
const SETTLE_SECS: f64 = 0.3;

/// The worker's end.
pub(crate) struct WhatIf(RunSource);

impl Service for WhatIf {
    const NAME: &str = "what-if";
    type Request = String;
    type Reply = Answer;

    fn for_run(source: RunSource) -> Result<Self, String> {
        Ok(WhatIf(source))
    }

    fn reply(&mut self, question: String, post: Post<'_>) -> Result<Answer, String> {
        answer(&self.0, &question.parse()?, &mut |share| post(Interim::Progress(share)))
    }
}

#[derive(Resource, Default)]
pub(crate) struct Planning {
    /// It outlasts closing the form, until another run starts.
    form: Option<Form>,
    /// While the form is open.
    view: Option<PlannerView>,
    worker: Option<Worker<WhatIf>>,
    /// When the next worker starts, in seconds.
    due: Option<f64>,
    linked: Option<Question>,
    /// The replay and the calibration of the replay check that the visitor is coming from.
    checked: Option<(RunSource, Option<CalibrationChoice>)>,
    /// The run that the form has paused.
    paused: Option<u64>,
}

struct Form {
    planner: Planner,
    run: u64,
    /// The revision of the visitor's files that it has seen.
    files: u32,
    /// The run's price when the form last took it.
    price: Option<Price>,
    /// The revision of the form that is being answered.
    answering: Option<u64>,
}

impl Planning {
    pub(crate) fn take_link(&mut self, question: Option<Question>) {
        self.linked = question;
    }

    pub(crate) fn take_check(&mut self, source: RunSource, calibration: Option<CalibrationChoice>) {
        self.checked = Some((source, calibration));
    }
}

#[derive(SystemParam)]
struct Outputs<'w> {
    browser: Res<'w, Browser>,
    page: ResMut<'w, Page>,
    runs: MessageWriter<'w, StartRun>,
    look: MessageWriter<'w, LookAt>,
    notices: MessageWriter<'w, Notice>,
    announcements: MessageWriter<'w, Announce>,
}

pub(crate) fn plugin(app: &mut App) {
    app.init_resource::<Planning>();
    app.add_systems(OnExit(NewClusterForm::Open), close);
    let systems = (
        update_mode,
        update.run_if(in_state(NewClusterForm::Open)),
        idle.run_if(in_state(NewClusterForm::Closed)),
    );
    // After the camera, which must get `LookAt::Home` in the frame that starts the new run.
    app.add_systems(Update, systems.chain().in_set(AppSystems::Present).after(Aiming));
    app.add_systems(EguiPrimaryContextPass, draw.after(Drawing));
}

fn update_mode(page: Res<Page>, mut commands: Commands) {
    commands.switch_to(if page.0.new_cluster { NewClusterForm::Open } else { NewClusterForm::Closed });
}

/// Discards intents, which would otherwise apply to a form that is opened later.
fn idle(mut intents: ResMut<Messages<Routed<PlannerIntent>>>, mut extras: ResMut<StateExtras>) {
    intents.clear();
    extras.set("planner", || Value::Null);
}

fn update(
    planning: ResMut<Planning>,
    mut simulation: ResMut<Simulation>,
    mut intents: MessageReader<Routed<PlannerIntent>>,
    mut out: Outputs,
    (time, mut redraw, mut extras): (Res<Time<Real>>, ResMut<RedrawState>, ResMut<StateExtras>),
) {
    let planning = planning.into_inner();
    if simulation.playback.playing {
        (planning.paused, simulation.playback.playing) = (Some(simulation.run), false);
    }
    let (run, import) = (simulation.run, &simulation.intake.import);
    let price = simulation.source.scenario.price();
    let mut changed = planning.form.take_if(|form| form.run != run).is_some() || planning.view.is_none();
    // A link to an answer keeps the load that it was asked at.
    let open = if planning.linked.is_some() { Planner::new } else { Planner::for_new_cluster };
    let form = planning.form.get_or_insert_with(|| Form {
        planner: open(&simulation.source, simulation.world().fleet().nodes().len() as u32, import),
        run,
        files: import.revision(),
        price,
        answering: None,
    });
    if std::mem::replace(&mut form.files, import.revision()) != import.revision() {
        form.planner.take_files(import);
        // The form shows what the files filled in, so their dialog is only needed for problems.
        if import.is_clean() && planning.view.is_some() {
            simulation.intake.import.close();
        }
    }
    if std::mem::replace(&mut form.price, price) != price {
        form.planner.set_price(price);
    }
    if let Some((source, calibration)) = planning.checked.take() {
        form.planner.take_check(&source, calibration);
    }
    if let Some(question) = planning.linked.take() {
        form.planner.ask(&question.to_string());
    }
    for Routed(intent) in intents.read() {
        if let Err(why) = carry_out(intent, &mut form.planner, &mut out) {
            out.notices.write(Notice(why));
        }
        changed = true;
    }

    let (planner, now) = (&mut form.planner, time.elapsed_secs_f64());
    if form.answering.replace(planner.revision()) != Some(planner.revision()) {
        (planning.worker, planning.due, changed) = (None, Some(now + SETTLE_SECS), true);
    }
    if planning.due.take_if(|due| *due <= now).is_some()
        && let Some((source, question)) = planner.work()
    {
        planning.worker.insert(Worker::start(&out.browser, &source)).send(&question.to_string());
    }
    if let Some(share) = planning.worker.as_ref().and_then(Worker::progress) {
        planner.progress(share);
        if let Some(PlannerView { stage: Stage::Working(shown), .. }) = &mut planning.view {
            *shown = share;
        }
    }
    if let Some(reply) = planning.worker.as_ref().and_then(Worker::receive) {
        let words = reply
            .as_ref()
            .map_or_else(String::clone, |answer| format!("{} {}", answer.headline, answer.detail));
        out.announcements.write(Announce(Topic::Answer, words));
        planner.receive(reply);
        changed = true;
    }
    planning.worker.take_if(|_| !planner.is_working());
    if changed {
        planning.view = Some(planner.view());
    }
    if changed || planning.due.is_some() || planning.worker.is_some() {
        redraw.wake();
    }
    extras.set("planner", || exported(planner, planning.view.as_ref()));
}

fn close(mut planning: ResMut<Planning>, mut simulation: ResMut<Simulation>) {
    planning.view = None;
    planning.worker = None;
    planning.due = None;
    if let Some(form) = &mut planning.form {
        form.answering = None;
    }
    if planning.paused.take() == Some(simulation.run) {
        simulation.playback.playing = true;
    }
}

fn carry_out(intent: &PlannerIntent, planner: &mut Planner, out: &mut Outputs) -> Result<(), String> {
    let refused = |(_, problem): Refusal| format!("Fix the form first: {problem}.");
    match intent {
        PlannerIntent::Set(key, text) => planner.set(key, text)?,
        PlannerIntent::Ask(question) => planner.ask(question),
        PlannerIntent::Cancel => planner.cancel(),
        PlannerIntent::Adopt => planner.adopt(),
        PlannerIntent::Start => {
            let source = planner.scene_source().map_err(refused)?;
            let at = if source.files().next().is_some() { SimTime::ZERO } else { FIRST_MOMENT };
            out.runs.write(StartRun { source, at, paused: false });
            out.look.write(LookAt::Home);
            out.page.0.apply(&Intent::ShowNewCluster(false));
        }
        PlannerIntent::CopyLink => {
            let source = planner.source().map_err(refused)?;
            crate::link::share_plan(&out.browser, &source, planner.question().ok(), &planner.report());
        }
        PlannerIntent::CopyCommand => {
            let command = planner.command().ok_or("Fix the errors in your settings and question first.")?;
            out.browser.run(Command::Copy(&command));
        }
        PlannerIntent::Save => {
            let source = planner.scene_source().map_err(refused)?;
            if source.is_large() {
                return Err("This trace is large. Start the cluster, and then choose Export from the menu."
                    .to_owned());
            }
            let source = source.prepared()?;
            let export = Export::of(&source, &source.world()?);
            let offered = export.rows(false).into_iter().flat_map(|row| row.files);
            for file in offered.filter(|file| matches!(file, File::Scenario | File::Jobs)) {
                let bytes = &export.bytes(*file, None)?;
                out.browser.run(Command::Save { name: &export.name(*file), mime: file.format().1, bytes });
            }
            for (name, text) in planner.command_files() {
                out.browser.run(Command::Save { name, mime: "application/json", bytes: text.as_bytes() });
            }
        }
    }
    Ok(())
}

/// For `switchyard_state()`.
fn exported(planner: &Planner, view: Option<&PlannerView>) -> Value {
    let Some(view) = view else { return Value::Null };
    let (stage, words, answer) = match &view.stage {
        Stage::Working(_) => ("running", "", None),
        Stage::Canceled => ("canceled", "", None),
        Stage::Refused(why) => ("refused", why.as_str(), None),
        Stage::Done(answer) => ("done", answer.headline.as_str(), Some(answer)),
    };
    json!({
        "stage": stage, "words": words, "answer": answer, "question": view.questions.current, "cluster": view.totals,
        "command": planner.command(),
    })
}

fn draw(
    mut contexts: EguiContexts,
    (planning, simulation, free): (Res<Planning>, Res<Simulation>, Res<FreeRect>),
    mut intents: ResMut<PanelIntents>,
) -> Result {
    // The dialog of files takes the form's place while it is open.
    if let (Some(view), Some(_), None) = (&planning.view, free.0, simulation.intake.dialog()) {
        new_cluster_ui(contexts.ctx_mut()?, view, &mut intents.0);
    }
    Ok(())
}
