//! Present: stops at the phases of a demonstration, or of an action in a pause, and moves the run from slide to slide, with buttons or a clicker's keys.

use bevy::input::keyboard::{Key, KeyboardInput};
use bevy::prelude::*;
use switchyard_actions::pace;
use switchyard_controls::intent::{Intent, LabIntent, PresentIntent};
use switchyard_controls::location::Navigate;
use switchyard_controls::scenes::Scene;
use switchyard_link::Presentation;
use switchyard_model::SimTime;
use switchyard_view::announce::Topic;
use switchyard_view::captions::Caption;
use switchyard_view::present::{DEMONSTRATIONS, Demonstration, PresentView, Slides};

use crate::app::{BeforeSimulate, InputSource, Lessons};
use crate::driver::Simulation;
use crate::features::Routed;
use crate::features::labs::Labs;
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::EguiContext;
use crate::state::display::Observed;
use crate::state::link::Opener;
use crate::state::messages::{Announce, IntentMessage, Notice};
use crate::state::page::{Navigator, Page};

/// How long the way to the next slide takes on the wall clock, in seconds.
const TRANSITION_SECS: f64 = 1.2;
const NO_PHASES: &str = "This demo can't run from the current state. Restart the run and try again.";

#[derive(Resource, Default)]
pub(crate) struct Presenter {
    talk: Option<Talk>,
    /// Where a link or the browser's history has asked to go.
    requested: Option<Presentation>,
    /// The index of the slide that a link or a click on a phase has asked for.
    wanted_slide: Option<usize>,
    /// The demonstration that Next starts.
    next: usize,
    /// The number of interventions before the latest intents were carried out.
    actions_before: usize,
    /// The demonstration that starts in this frame.
    starting: Option<usize>,
    /// The title of the last slide that screen readers were told.
    announced: String,
}

struct Talk {
    slides: Slides,
    run: u64,
    /// The speed to return to.
    speed: f64,
    /// A demonstration's actions are undone at its end, so that the next one starts with a healthy cluster.
    undoes: bool,
    demonstration: Option<usize>,
    /// The index of the slide that the address leads to.
    linked_slide: usize,
}

impl Presenter {
    pub(crate) fn caption(&self, now: SimTime) -> Option<Caption> {
        Some(self.talk.as_ref()?.slides.shown(now).caption.clone())
    }

    pub(crate) fn view(&self) -> PresentView {
        self.talk.as_ref().map_or(PresentView::Choice { next: self.next }, |talk| talk.slides.view())
    }

    pub(crate) const fn request(&mut self, presentation: Presentation, slide: Option<usize>) {
        (self.requested, self.wanted_slide) = (Some(presentation), slide);
    }

    pub(crate) const fn has_request(&self) -> bool {
        self.requested.is_some()
    }

    fn presentation(&self) -> Presentation {
        self.talk
            .as_ref()
            .and_then(|talk| talk.demonstration)
            .map_or(Presentation::Menu, Presentation::Demonstration)
    }

    fn begin(&mut self, slides: Slides, simulation: &mut Simulation, undoes: bool) {
        simulation.playback.pause();
        let speed = simulation.playback.speed();
        simulation.playback.set_speed(speed);
        if slides.current().at != simulation.world().now() {
            simulation.go_to(slides.current().at);
        }
        self.talk = Some(Talk {
            slides,
            run: simulation.run_id,
            speed,
            undoes,
            demonstration: self.starting,
            linked_slide: 0,
        });
    }

    /// Leaves the slides, and the run where it is.
    fn end(&mut self, simulation: &mut Simulation) -> Option<Talk> {
        let talk = self.talk.take()?;
        simulation.playback.set_stop(None);
        simulation.playback.set_speed(talk.speed);
        Some(talk)
    }

    /// Leaves the slides, undoes a demonstration, and lets the run go on.
    fn finish(&mut self, simulation: &mut Simulation) {
        let Some(talk) = self.end(simulation).filter(|talk| talk.run == simulation.run_id) else { return };
        let began = talk.slides.began();
        let has_action = |simulation: &Simulation| {
            simulation.baseline_request().0.acts.last().is_some_and(|action| action.at >= began)
        };
        while talk.undoes && has_action(simulation) && simulation.undo() {}
        simulation.playback.set_playing(true);
        simulation.playback.cancel_goal();
    }

    fn turn(&mut self, by: isize, simulation: &mut Simulation) -> Result<(), Notice> {
        let Some(talk) = &mut self.talk else { return Ok(()) };
        if !talk.slides.turn(by) {
            self.finish(simulation);
            return Ok(());
        }

        if let Some(command) = &talk.slides.current().command {
            simulation.apply_once(talk.slides.current().at, command)?;
        }
        let (at, now) = (talk.slides.current().at, simulation.world().now());
        let playback = &mut simulation.playback;
        // A second press during a transition skips it.
        if at > now && !playback.is_playing() && playback.goal().is_none() {
            playback.set_speed(pace::clamp(at.since(now).as_secs_f64() / TRANSITION_SECS));
            playback.play_until(at);
        } else if at != now || playback.is_playing() || playback.goal().is_some() {
            playback.halt();
            simulation.go_to(at);
        }
        Ok(())
    }
}

pub(crate) fn plugin(app: &mut App) {
    app.add_message::<Routed<PresentIntent>>();
    app.insert_resource(Presenter::default());
    app.add_systems(Update, read_clicker.in_set(InputSource::Clicker));
    app.add_systems(PreUpdate, count_actions);
    app.add_systems(Lessons, (start_or_end_slides, approach_slide, steer).chain().run_if(is_presenting));
    app.add_systems(Update, start_or_end_slides.in_set(BeforeSimulate::FollowSlides).run_if(is_presenting));
    app.add_systems(Update, end_talk.in_set(BeforeSimulate::FollowSlides).run_if(not(is_presenting)));
}

fn is_presenting(page: Res<Page>) -> bool {
    page.presentation().is_some()
}

fn count_actions(mut presenter: ResMut<Presenter>, simulation: Res<Simulation>) {
    presenter.actions_before = simulation.world().interventions().len();
}

fn end_talk(mut presenter: ResMut<Presenter>, mut simulation: ResMut<Simulation>) {
    presenter.end(&mut simulation);
    presenter.announced.clear();
}

/// Clickers send Page Down and Page Up, or arrow keys.
fn read_clicker(
    mut keyboard: MessageReader<KeyboardInput>,
    (page, labs, observed): (Res<Page>, Res<Labs>, Res<Observed>),
    mut context: Single<&mut EguiContext>,
    mut intents: MessageWriter<IntentMessage>,
) {
    for input in
        keyboard.read().filter(|input| page.has_slides() && input.state.is_pressed() && !input.repeat)
    {
        let is_forward = match input.logical_key {
            Key::PageDown | Key::ArrowRight | Key::ArrowDown => true,
            Key::PageUp | Key::ArrowLeft | Key::ArrowUp => false,
            _ => continue,
        };
        let ctx = context.get_mut();
        if page.is_blank() || ctx.text_edit_focused() || crate::state::page::has_dialog(ctx, &page) {
            continue;
        }
        let intent = match (labs.view(), is_forward) {
            (Some(lab), true) => lab.clicked().map(|button| button.intent.clone()),
            (Some(_), false) => Some(Intent::Lab(LabIntent::Back)),
            (None, _) if let Some(clicker) = &observed.scene.clicker => {
                Some(if is_forward { &clicker.next } else { &clicker.back }.clone())
            }
            (None, true) => Some(Intent::Present(PresentIntent::Next)),
            (None, false) => Some(Intent::Present(PresentIntent::Back)),
        };
        intents.write_batch(intent.map(IntentMessage));
    }
}

/// Turns one slide at a time toward the wanted one, because a slide on the way may act on the run.
fn approach_slide(
    mut presenter: ResMut<Presenter>,
    mut simulation: ResMut<Simulation>,
    browser: Res<Browser>,
) {
    if presenter.has_request() || simulation.playback.goal().is_some() {
        return;
    }
    let wanted = presenter.wanted_slide.take();
    let Some(talk) = &mut presenter.talk else { return };
    let index = talk.slides.index();
    if let Some(by) = wanted.and_then(|wanted| talk.slides.step_toward(wanted)) {
        presenter.wanted_slide = presenter.turn(by, &mut simulation).ok().and(wanted);
    } else if std::mem::replace(&mut talk.linked_slide, index) != index && talk.demonstration.is_some() {
        browser.run(Command::SetSlide(index));
    }
}

fn steer(
    mut requests: MessageReader<Routed<PresentIntent>>,
    mut presenter: ResMut<Presenter>,
    mut simulation: ResMut<Simulation>,
    mut notices: MessageWriter<Notice>,
    (mut intents, mut opener): (MessageWriter<IntentMessage>, NonSendMut<Opener>),
) {
    let requested = presenter.requested.take();
    if requested.is_some() {
        presenter.finish(&mut simulation);
    }
    let linked = if let Some(Presentation::Demonstration(index)) = requested {
        Some(PresentIntent::Start(index))
    } else {
        None
    };
    for intent in linked.iter().chain(requests.read().map(|Routed(intent)| intent)) {
        // A selection has the caption until the talk goes on, and a demonstration's action would apply to it.
        intents.write(IntentMessage(Intent::Select(None)));
        let index = match intent {
            PresentIntent::Start(index) => *index,
            PresentIntent::Phase(phase) => {
                presenter.wanted_slide =
                    presenter.talk.as_ref().map(|talk| talk.slides.first_of_phase(*phase));
                continue;
            }
            PresentIntent::Next if presenter.talk.is_none() => presenter.next,
            direction => {
                let by = if *direction == PresentIntent::Next { 1 } else { -1 };
                notices.write_batch(presenter.turn(by, &mut simulation).err());
                continue;
            }
        };
        let Some((_, demonstration)) = DEMONSTRATIONS.get(index) else { continue };
        if simulation.is_covered() {
            // Figure 8 has no cluster, so the demonstration starts on the first screen.
            let link =
                format!("{}&present={}", Scene::HOME.link(), Presentation::Demonstration(index).name());
            notices.write_batch(opener.open(&link).err().map(|refusal| Notice(refusal.message)));
            continue;
        }
        presenter.end(&mut simulation);
        (presenter.next, presenter.starting) = ((index + 1) % DEMONSTRATIONS.len(), Some(index));
        match demonstration {
            Demonstration::Action(action) => {
                simulation.begin_separate_action();
                intents.write(IntentMessage(action.clone()));
            }
            Demonstration::Figures(slides) => match slides(simulation.world()) {
                Some(slides) => presenter.begin(slides, &mut simulation, false),
                None => drop(notices.write(Notice(NO_PHASES.to_owned()))),
            },
        }
    }
    presenter.actions_before = simulation.world().interventions().len();
}

/// A demonstration or an action in a pause starts its slides, and anything else that moves the run ends them.
fn start_or_end_slides(
    mut presenter: ResMut<Presenter>,
    mut simulation: ResMut<Simulation>,
    (mut announce, mut notices): (MessageWriter<Announce>, MessageWriter<Notice>),
    (page, mut commands): (Res<Page>, Commands),
) {
    let (world, playback) = (simulation.world(), &simulation.playback);
    let actions = world.interventions();
    let has_acted =
        actions.len() > presenter.actions_before && actions.last().is_some_and(|last| last.at == world.now());
    let has_left = presenter.talk.as_ref().is_some_and(|talk| {
        let at = Some(talk.slides.current().at);
        let is_there = if playback.is_playing() {
            playback.stop_at() == at
        } else {
            playback.goal().or(Some(world.now())) == at
        };
        !is_there || talk.run != simulation.run_id || actions.len() < presenter.actions_before
    });
    let wants_slides = presenter.starting.is_some() || !playback.is_playing();
    if has_acted || has_left {
        presenter.end(&mut simulation);
    }
    if has_acted && wants_slides {
        let undoes = presenter.starting.is_some();
        match Slides::of_last_action(simulation.world(), &simulation.source.scenario, undoes) {
            Some(slides) => presenter.begin(slides, &mut simulation, undoes),
            None if undoes => {
                simulation.undo();
                notices.write(Notice(NO_PHASES.to_owned()));
            }
            None => {}
        }
    }
    presenter.starting = None;
    if !presenter.has_request() && page.presentation() != Some(presenter.presentation()) {
        commands.navigate(Navigate::Presenting(Some(presenter.presentation())));
    }
    let Presenter { talk, announced, .. } = &mut *presenter;
    let sentence = talk.as_ref().map_or("", |talk| &talk.slides.current().caption.title);
    if *announced != sentence {
        sentence.clone_into(announced);
        announce.write_batch((!sentence.is_empty()).then(|| Announce(Topic::Caption, sentence.to_owned())));
    }
}
