//! Connects the New cluster form with its web workers, the visitor's files, downloads and the run that it starts.

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use serde_json::{Value, json};
use switchyard_cluster3d::camera::{Aiming, FreeRect, LookAt};
use switchyard_controls::intent::ClusterBuilderIntent;
use switchyard_controls::location::Navigate;
use switchyard_engine::what_if::parallel::{Answerer, Dispatcher, News, worker_count};
use switchyard_link::Link;
use switchyard_model::{Price, SimTime};
use switchyard_panels::cluster_builder_ui;
use switchyard_runs::cluster_builder::Refusal;
use switchyard_runs::question::Question;
use switchyard_runs::run_source::{CalibrationChoice, RunSource};
use switchyard_sim::sizes::FIRST_MOMENT;
use switchyard_view::announce::Topic;
use switchyard_view::cluster_builder::{ClusterBuilder, ClusterBuilderView, Stage};

use crate::app::{AppSystems, Drawing};
use crate::driver::{Purpose, Simulation, StartRun};
use crate::features::Routed;
use crate::features::compare::Comparison;
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::{EguiContexts, EguiPrimaryContextPass};
use crate::platform::worker::Worker;
use crate::state::display::{CurrentPage, PanelIntents};
use crate::state::extras::StateExtras;
use crate::state::link;
use crate::state::messages::{Announce, Notice};
use crate::state::page::{Navigator, Page};
use crate::state::redraw::RedrawState;

/// Workers start once the form has been left alone for this long, so that typing or dragging doesn't start dozens.
const SETTLE_SECS: f64 = 0.3;

/// Preliminary answers appear after this long, so that a quick answer doesn't flicker.
const PRELIMINARY_SECS: f64 = 1.0;

/// The workers that answer one question. Dropping it ends them all.
struct Pool {
    workers: Vec<Worker<Answerer>>,
    dispatcher: Dispatcher,
    /// When the workers started, in seconds.
    started: f64,
}

impl Pool {
    fn start(browser: &Browser, source: &RunSource, question: &Question, now: f64) -> Pool {
        let count = worker_count(source, browser.cores());
        let workers = (0..count).map(|_| Worker::start(browser, source)).collect();
        Pool { workers, dispatcher: Dispatcher::new(question, count), started: now }
    }

    /// Takes all replies, and sends the requests that follow from them.
    fn exchange(&mut self, now: f64) -> Option<News> {
        let mut news = None;
        for reply in self.workers.iter().flat_map(|worker| std::iter::from_fn(|| worker.receive())) {
            news = self.dispatcher.receive(reply).or(news);
            if let Some(News::Done(_)) = news {
                return news;
            }
        }
        for (worker, request) in self.dispatcher.requests(now - self.started >= PRELIMINARY_SECS) {
            self.workers[worker].send(&request);
        }
        news
    }
}

#[derive(Resource, Default)]
pub(crate) struct Planning {
    /// The form's state. It is kept after the form closes, until another run starts.
    form: Option<Form>,
    /// The form's view, while it is open.
    view: Option<ClusterBuilderView>,
    pool: Option<Pool>,
    /// When the next workers start, in seconds.
    due: Option<f64>,
    linked: Option<Question>,
    /// The replay and the calibration of the replay check that the visitor is coming from.
    checked: Option<(RunSource, Option<CalibrationChoice>)>,
    /// The link to the form, as of the last question that was asked.
    link: Option<Link>,
}

struct Form {
    builder: ClusterBuilder,
    run: u64,
    /// The revision of the visitor's files that it has seen.
    files: u32,
    /// The run's price when the form last took it.
    price: Option<Price>,
    /// The revision of the form that is being answered.
    answering: Option<u64>,
}

impl Planning {
    pub(crate) const fn link(&self) -> Option<&Link> {
        self.link.as_ref()
    }

    pub(crate) fn take_link(&mut self, question: Option<Question>) {
        self.linked = question;
    }

    pub(crate) fn take_check(&mut self, source: RunSource, calibration: Option<CalibrationChoice>) {
        self.checked = Some((source, calibration));
    }
}

#[derive(SystemParam)]
struct Outputs<'w, 's> {
    browser: Res<'w, Browser>,
    commands: Commands<'w, 's>,
    comparison: ResMut<'w, Comparison>,
    runs: MessageWriter<'w, StartRun>,
    look: MessageWriter<'w, LookAt>,
    notices: MessageWriter<'w, Notice>,
    announcements: MessageWriter<'w, Announce>,
}

pub(crate) fn plugin(app: &mut App) {
    app.add_message::<Routed<ClusterBuilderIntent>>();
    app.insert_resource(Planning::default());
    let systems = (update.run_if(is_open), close.run_if(not(is_open)));
    // After the camera, which must get `LookAt::Home` in the frame that starts the new run.
    app.add_systems(Update, systems.chain().in_set(AppSystems::Draw).after(Aiming));
    app.add_systems(EguiPrimaryContextPass, draw.after(Drawing));
}

fn is_open(page: Res<Page>) -> bool {
    page.has_builder()
}

fn update(
    planning: ResMut<Planning>,
    mut simulation: ResMut<Simulation>,
    mut intents: MessageReader<Routed<ClusterBuilderIntent>>,
    mut out: Outputs,
    (time, mut redraw, mut extras): (Res<Time<Real>>, ResMut<RedrawState>, ResMut<StateExtras>),
) {
    let planning = planning.into_inner();
    let (run, import) = (simulation.run_id, &simulation.imports.import);
    let price = simulation.source.scenario.price;
    let mut changed = planning.form.take_if(|form| form.run != run).is_some() || planning.view.is_none();
    // A link to an answer keeps the load that it was asked at.
    let open = if planning.linked.is_some() { ClusterBuilder::new } else { ClusterBuilder::for_new_cluster };
    let form = planning.form.get_or_insert_with(|| Form {
        builder: open(&simulation.source, simulation.world().fleet().nodes().len() as u32, import),
        run,
        files: import.revision(),
        price,
        answering: None,
    });
    if std::mem::replace(&mut form.files, import.revision()) != import.revision() {
        form.builder.take_files(import);
        // The form shows what the files filled in, so Your files is only needed for problems.
        if import.is_clean() && planning.view.is_some() {
            simulation.imports.import.close();
        }
    }
    if std::mem::replace(&mut form.price, price) != price {
        form.builder.set_price(price);
    }
    if let Some((source, calibration)) = planning.checked.take() {
        form.builder.take_check(&source, calibration);
    }
    if let Some(question) = planning.linked.take() {
        form.builder.ask(&question.to_string());
    }
    for Routed(intent) in intents.read() {
        if let Err(why) = handle_intent(intent, &mut form.builder, &mut simulation, &mut out) {
            out.notices.write(Notice(why));
        }
        changed = true;
    }

    let (builder, now) = (&mut form.builder, time.elapsed_secs_f64());
    let answered = form.answering.replace(builder.revision());
    if answered != Some(builder.revision()) {
        // A form that has just opened has nothing to wait for.
        let due = now + answered.map_or(0.0, |_| SETTLE_SECS);
        (planning.pool, planning.due, changed) = (None, Some(due), true);
    }
    if planning.due.take_if(|due| *due <= now).is_some()
        && let Some((source, question)) = builder.work()
    {
        planning.link = link::plan_link(&source, &simulation.imports.import, Some(question.clone()));
        planning.pool = Some(Pool::start(&out.browser, &source, &question, now));
    }
    if let Some(pool) = planning.pool.as_mut().filter(|_| builder.is_working()) {
        let (news, share) = (pool.exchange(now), pool.dispatcher.progress());
        builder.progress(share);
        if let Some(ClusterBuilderView { stage: Stage::Working(shown), .. }) = &mut planning.view {
            *shown = share;
        }
        if let Some(news) = news {
            let has_answer = planning.view.as_ref().is_some_and(|view| view.preliminary.is_some());
            take_news(news, has_answer, builder, &mut out);
            changed = true;
        }
    }
    planning.pool.take_if(|_| !builder.is_working());
    if changed {
        planning.view = Some(builder.view());
    }
    if changed || planning.due.is_some() || planning.pool.is_some() {
        redraw.wake();
    }
    extras.set("planner", || exported(builder, planning.view.as_ref()));
}

/// A screen reader gets the first preliminary answer and the final one.
fn take_news(news: News, has_answer: bool, builder: &mut ClusterBuilder, out: &mut Outputs) {
    match news {
        News::Preliminary(preliminary) => {
            if !has_answer {
                let words = format!("{} {}", preliminary.warning(), preliminary.answer.headline);
                out.announcements.write(Announce(Topic::Answer, words));
            }
            builder.receive_preliminary(preliminary);
        }
        News::Done(reply) => {
            let words = reply
                .as_ref()
                .map_or_else(String::clone, |answer| format!("{} {}", answer.headline, answer.detail));
            out.announcements.write(Announce(Topic::Answer, words));
            builder.receive(reply.map(|answer| *answer));
        }
    }
}

fn close(
    mut planning: ResMut<Planning>,
    mut intents: ResMut<Messages<Routed<ClusterBuilderIntent>>>,
    mut extras: ResMut<StateExtras>,
) {
    // These would otherwise apply to a form that is opened later.
    intents.clear();
    extras.set("planner", || Value::Null);
    let Planning { view, pool, due, link, form, .. } = &mut *planning;
    (*view, *pool, *due, *link) = (None, None, None, None);
    form.iter_mut().for_each(|form| form.answering = None);
}

fn handle_intent(
    intent: &ClusterBuilderIntent,
    builder: &mut ClusterBuilder,
    simulation: &mut Simulation,
    out: &mut Outputs,
) -> Result<(), String> {
    let refused = |(_, problem): Refusal| format!("Fix the form first: {problem}.");
    match intent {
        ClusterBuilderIntent::Set(key, text) => builder.set(key, text)?,
        ClusterBuilderIntent::Ask(question) => builder.ask(question),
        ClusterBuilderIntent::Cancel => builder.cancel(),
        ClusterBuilderIntent::Adopt => builder.adopt(),
        ClusterBuilderIntent::Start | ClusterBuilderIntent::SideBySide => {
            let source = builder.scene_source().map_err(refused)?;
            if *intent == ClusterBuilderIntent::SideBySide {
                out.comparison.play_on(&source, builder.sides().ok_or("There is no change to watch yet.")?);
            }
            let at = if source.files().next().is_some() { SimTime::ZERO } else { FIRST_MOMENT };
            out.runs.write(StartRun { source, at, paused: false });
            out.look.write(LookAt::Home);
            out.commands.navigate(Navigate::ShowBuilder(false));
        }
        ClusterBuilderIntent::CopyLink => {
            let source = builder.source().map_err(refused)?;
            if let Some(link) = link::plan_link(&source, &simulation.imports.import, builder.question().ok())
            {
                link::share_plan(&out.browser, &link, &builder.report());
            }
        }
        ClusterBuilderIntent::CopyCommand => {
            let command = builder.command().ok_or("Fix the errors in your settings and question first.")?;
            out.browser.run(Command::Copy(&command));
        }
        ClusterBuilderIntent::Save => {
            let source = builder.scene_source().map_err(refused)?;
            if source.is_large() {
                return Err("This trace is large. Start the cluster, and then choose Export from the menu."
                    .to_owned());
            }
            if source.is_loaded() {
                crate::driver::save_scenario(&out.browser, &source)?;
            } else {
                simulation.imports.request(source, Purpose::Save);
            }
            for (name, text) in builder.command_files() {
                out.browser.run(Command::Save { name, mime: "application/json", bytes: text.as_bytes() });
            }
        }
    }
    Ok(())
}

/// The JSON that `switchyard_state()` reports for this view.
fn exported(builder: &ClusterBuilder, view: Option<&ClusterBuilderView>) -> Value {
    let Some(view) = view else { return Value::Null };
    let (stage, words, answer) = match &view.stage {
        Stage::Working(_) => ("running", "", None),
        Stage::Canceled => ("canceled", "", None),
        Stage::Refused(why) => ("refused", why.as_str(), None),
        Stage::Done(answer) => ("done", answer.headline.as_str(), Some(answer)),
    };
    let preliminary = view.preliminary.as_ref().map(|preliminary| {
        json!({ "runs": preliminary.runs, "total_runs": preliminary.total_runs, "words": preliminary.answer.headline })
    });
    json!({
        "stage": stage, "words": words, "answer": answer, "question": view.questions.current, "cluster": view.totals,
        "command": builder.command(), "preliminary": preliminary,
    })
}

fn draw(
    mut contexts: EguiContexts,
    (planning, simulation, free): (Res<Planning>, Res<Simulation>, Res<FreeRect>),
    (shown, mut intents): (Res<CurrentPage>, ResMut<PanelIntents>),
) -> Result {
    // The dialog of files takes the form's place while it is open.
    if let (Some(view), Some(_), false) = (&planning.view, free.0, simulation.imports.is_shown()) {
        cluster_builder_ui(contexts.ctx_mut()?, view, shown.page.as_ref(), &mut intents.0);
    }
    Ok(())
}
