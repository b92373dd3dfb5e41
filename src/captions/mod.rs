//! Chooses the one caption that the page shows, by the wall clock.

mod draw;
mod explain;
mod hall;

use bevy::prelude::*;
use bevy_window::Window;
use switchyard_actions::intent::{Intent, Tab};
use switchyard_lessons::lab::{Diagram, LabView};
use switchyard_model::SimTime;
use switchyard_panels::MIDDLE;
use switchyard_view::announce;
use switchyard_view::captions::{
    Anchor, Caption, Context, Focus, Narrator, Offer, Reader, Shot, Topic, headline, inside_node, ringed,
    story,
};
use switchyard_view::cost::Cost;
use switchyard_view::embed::Controls;

pub(crate) use self::draw::Drawn;
use self::explain::Explanation;
pub(crate) use self::explain::TourMessage;
use crate::access::Announce;
use crate::app::{AppSystems, BeforeSimulate};
use crate::baseline::Baseline;
use crate::browser::Browser;
use crate::camera::Orbit;
use crate::driver::{Notice, Simulation};
use crate::follow::Following;
use crate::hero::Hero;
use crate::intents::reactions::{Interacted, LookedAway, MovedOn, Picked, TimeJump};
use crate::labs::Labs;
use crate::panels::{Page, Shown};
use crate::present::Presenter;
use crate::redraw::RedrawState;
use crate::scene::{CurrentScene, Ringed, Selected};
use crate::script::Scripting;

/// The world is looked at this often, in seconds.
const EVERY: f64 = 0.1;
/// A longer time between two frames was not spent reading: the tab was hidden.
const LONGEST_FRAME: f64 = 1.0;

/// The time, the position in the run, and the baseline that a story was made of.
type StoryInputs = (SimTime, u64, Option<(SimTime, bool)>);

#[derive(Resource, Default)]
pub(crate) struct Captions {
    narrator: Narrator,
    /// The caption for the world as it is, even while the narrator holds an older one or something else has the band.
    story: Caption,
    told_of: Option<StoryInputs>,
    /// The reply to the visitor's last request, and for how many more seconds it is shown.
    notice: Option<(Caption, f64)>,
    /// A selection takes the band until the visitor acts; then the consequence matters more.
    is_selection_newer: bool,
    /// Whether the visitor has done something that calls for a new caption at once.
    is_interrupted: bool,
    /// Whether the visitor has left the view that the last action brought up.
    has_looked_away: bool,
}

impl Captions {
    pub(crate) const fn shown(&self) -> &Caption {
        self.narrator.shown()
    }

    pub(crate) const fn story(&self) -> &Caption {
        &self.story
    }

    /// Whether an action has brought up a view that stays until the visitor leaves it.
    pub(crate) fn holds_view(&self) -> bool {
        let Caption { topic, focus, .. } = self.shown();
        topic.is_timed() && (focus.shows_gap || focus.shot != Shot::Cluster)
    }

    pub(crate) const fn cost(&self) -> Option<&Cost> {
        self.story.cost.as_ref()
    }
}

/// Whether this frame is on its way to a moment that a link or a host has asked for. It may arrive within the frame.
#[derive(Resource, Default)]
pub(crate) struct Jumping(pub bool);

/// Where the run stood in a frame.
#[derive(Clone, Copy, PartialEq)]
struct Position {
    /// The run, and its branch.
    course: (u64, usize),
    now: SimTime,
    interventions: usize,
    is_placeholder: bool,
}

pub(crate) fn plugin(app: &mut App) {
    app.init_resource::<Captions>().init_resource::<Explanation>().init_resource::<Jumping>();
    app.add_message::<TourMessage>().add_plugins(draw::plugin);
    app.add_systems(Update, note_goal.in_set(BeforeSimulate::NoteGoal));
    let systems = (notice_interruptions, explain::answer, explain::hover, narrate).chain();
    app.add_systems(Update, systems.in_set(AppSystems::Narrate).run_if(not(resource_exists::<Hero>)));
}

fn note_goal(simulation: Res<Simulation>, mut jumping: ResMut<Jumping>) {
    jumping.0 = simulation.playback.goal.is_some();
}

/// A caption doesn't outlive a jump in time, and makes way for whatever the visitor does.
fn notice_interruptions(
    (simulation, jumping, selected, page): (Res<Simulation>, Res<Jumping>, Res<Selected>, Res<Page>),
    (mut interactions, mut moved_on): (MessageReader<Interacted>, MessageReader<MovedOn>),
    (mut jumps, mut picks): (MessageReader<TimeJump>, MessageReader<Picked>),
    (mut notices, mut looked_away): (MessageReader<Notice>, MessageReader<LookedAway>),
    mut before: Local<Option<Position>>,
    mut captions: ResMut<Captions>,
) {
    let (world, playback) = (simulation.world(), &simulation.playback);
    let asked = interactions.read().count() > 0;
    let is_seek =
        |jump: &&TimeJump| matches!(jump, TimeJump::Seek | TimeJump::RunTo | TimeJump::SwapBaseline);
    let seeks = jumps.read().filter(is_seek).count() > 0 || jumping.0;
    let selects = picks.read().count() > 0;
    let dismisses = moved_on.read().count() > 0;
    let now = Position {
        course: (simulation.run, simulation.time().history().current()),
        now: world.now(),
        interventions: world.interventions().len(),
        is_placeholder: simulation.is_placeholder,
    };
    let before = before.replace(now).unwrap_or(now);
    let hurries = playback.seek.is_some() && now.now != before.now;
    let jumped =
        seeks || before.is_placeholder || hurries || now.course != before.course || now.now < before.now;
    let acted = asked && now.interventions != before.interventions;
    if selects || now.course.0 != before.course.0 {
        captions.is_selection_newer = !selected.0.is_empty() || page.0.open_node.is_some();
    } else if acted {
        captions.is_selection_newer = false;
    }
    if acted || selects || dismisses {
        captions.notice = None;
    }
    let looks_away = looked_away.read().count() > 0;
    captions.has_looked_away = (captions.has_looked_away || looks_away)
        && now.interventions == before.interventions
        && now.course == before.course;
    captions.is_interrupted |= looks_away || jumped || acted || selects || dismisses;
    if let Some(Notice(text)) = notices.read().last() {
        let notice = Caption::of_text(Topic::Notice, text);
        let secs = notice.reading_secs().max(4.0);
        (captions.notice, captions.is_interrupted) = (Some((notice, secs)), true);
    }
}

fn narrate(
    (simulation, scene, baseline, labs): (Res<Simulation>, Res<CurrentScene>, Res<Baseline>, Res<Labs>),
    (page, shown, explanation, presenter): (Res<Page>, Res<Shown>, Res<Explanation>, Res<Presenter>),
    (window, scripting, orbit, browser): (Single<&Window>, Res<Scripting>, Res<Orbit>, Res<Browser>),
    following: NonSend<Following>,
    (time, mut last): (Res<Time<Real>>, Local<f64>),
    mut captions: ResMut<Captions>,
    (mut rings, mut redraw): (ResMut<Ringed>, ResMut<RedrawState>),
    mut spoken: MessageWriter<Announce>,
) {
    let now = time.elapsed_secs_f64();
    let is_first = captions.story.title.is_empty() && captions.story.body.is_empty();
    if now - *last < EVERY && !captions.is_interrupted && !is_first {
        return;
    }
    let wall_secs = (now - std::mem::replace(&mut *last, now)).min(LONGEST_FRAME);
    let (world, playing, controls) = (simulation.world(), simulation.playback.playing, page.0.controls);
    let started_there = baseline.view().map(|view| ringed(&scene.0, &view.started_there));
    let rings_changed = rings.set_if_neq(Ringed(started_there.unwrap_or_default()));

    let captions = &mut *captions;
    let headline = headline(world, controls, window.width() < MIDDLE);
    // Summing up a long run takes a while, so the story is told again only when something has changed.
    let source = (
        world.now(),
        simulation.time().position(),
        baseline.view().map(|view| (view.difference.at, view.swapped)),
    );
    if captions.told_of.replace(source) != Some(source)
        || captions.is_interrupted
        || captions.story.topic == Topic::Headline
    {
        captions.story = consequences(&simulation, &baseline).unwrap_or_else(|| headline.clone());
    }
    let hovering = browser.is_caption_selected();
    if let Some((_, left)) = captions.notice.as_mut().filter(|_| !hovering) {
        *left -= wall_secs;
    }
    captions.notice.take_if(|(_, left)| *left <= 0.0);
    let inspector = shown.page.as_ref().and_then(|page| page.inspector.as_ref());
    // A notice keeps Heal and Undo, so that several actions can be undone in a row.
    let undo = captions
        .story
        .offers
        .iter()
        .filter(|offer| matches!(offer.intent, Intent::Undo | Intent::Heal) && labs.view().is_none());
    let mut wanted = (captions.notice.as_ref())
        .map(|(notice, _)| Caption { offers: undo.cloned().collect(), ..notice.clone() })
        .or_else(|| explanation.caption(&scene.0))
        .or_else(|| presenter.caption(world.now()))
        .or_else(|| following.caption(&simulation))
        .or_else(|| {
            let lab = labs.view().filter(|lab| lab.task.is_some())?;
            scripting.state.challenge_caption(&lab.text, world, page.0.open_tab() == Some(Tab::Script))
        })
        .or_else(|| labs.view().map(|lab| lab_step(lab, world, playing)))
        .or_else(|| {
            let selection = inspector.map(|view| Caption::of_selection(view, page.0.open_node));
            let inside = || Some(inside_node(world, page.0.open_node?, window.width() < MIDDLE));
            selection.or_else(inside).filter(|_| captions.is_selection_newer)
        })
        .or_else(|| scripting.state.caption(world, page.0.open_tab() == Some(Tab::Script), playing))
        .unwrap_or_else(|| {
            if page.0.captions() { captions.story.clone() } else { without_words(&captions.story, headline) }
        });
    if wanted.topic.is_timed() {
        wanted.focus.shows_gap &= !captions.has_looked_away;
        if captions.has_looked_away || orbit.is_pinned() {
            wanted.focus.shot = Shot::Cluster;
            wanted.focus.notes.retain(|note| !matches!(note.anchor, Anchor::Entry(..)));
        }
        if page.0.open_node.is_some() && wanted.offers.len() < 3 {
            wanted.offers.insert(0, Offer::new("Zoom out", Intent::Home));
        }
    }
    if controls == Controls::None {
        wanted.offers.clear();
    } else if !simulation.time().is_live()
        && wanted.offers.len() < 3
        && labs.view().is_none()
        && wanted.topic != Topic::Baseline
    {
        wanted.offers.push(Offer::new("Return to the present", Intent::GoLive));
    }

    let before = captions.shown().clone();
    // Only the consequences of an action wait their turn. What the visitor asked for comes and goes at once.

    let changes_hands =
        before.topic != wanted.topic && (before.topic.is_requested() || wanted.topic.is_requested());
    let is_of_script = [before.topic, wanted.topic].contains(&Topic::Script) && before.title != wanted.title;
    let interrupts = std::mem::take(&mut captions.is_interrupted) || changes_hands || is_of_script;
    let is_new = captions.narrator.update(wanted, Reader { playing, hovering, interrupts }, wall_secs);
    let caption = captions.shown();
    // Screen readers are told the others where they arise.
    let is_story = page.0.captions() && !caption.topic.is_requested() && caption.topic != Topic::Headline;
    if is_new && is_story && caption.title != before.title && simulation.playback.seek.is_none() {
        spoken.write(Announce(announce::Topic::Caption, caption.text()));
    }
    if *caption != before || rings_changed {
        redraw.wake();
    }
}

/// With captions turned off, the scene still turns to the subject of the story.
fn without_words(story: &Caption, headline: Caption) -> Caption {
    let Focus { shot, shows_gap, secs, .. } = story.focus;
    Caption {
        topic: story.topic,
        offers: story.offers.clone(),
        lab: story.lab,
        focus: Focus { shot, shows_gap, secs, ..Focus::default() },
        ..headline
    }
}

/// A dropped scenario speaks for itself until something happens in it, and again at its end.
fn consequences(simulation: &Simulation, baseline: &Baseline) -> Option<Caption> {
    let (world, scenario) = (simulation.world(), &simulation.source.scenario);
    let of_the_file = simulation
        .is_scenario_file
        .then(|| switchyard_view::captions::scenario_caption(scenario, world))
        .flatten();
    let context = Context { scenario, baseline: baseline.view(), previous: simulation.previous.as_ref() };
    of_the_file.or_else(|| story(world, context))
}

/// While a step plays, the whole scene is worth watching, so nothing is outlined.
fn lab_step(lab: &LabView, world: &switchyard_sim::World, playing: bool) -> Caption {
    if let Some(Diagram::Demand(_)) = lab.diagram {
        return Caption { focus: Focus::of_service(world), ..Caption::of_lab(lab) };
    }
    if let Some((thing, _)) = lab.investigation.as_ref().and_then(|view| view.subject.as_ref()) {
        let focus = Focus { shot: Shot::Close(*thing), subjects: vec![*thing], ..Focus::default() };
        return Caption { focus, ..Caption::of_lab(lab) };
    }
    let shot = lab.frame.map_or(Shot::Cluster, |(first, last)| Shot::Racks(first, last));
    Caption { focus: Focus { shot, ..Focus::of_pointers(&lab.pointers, !playing) }, ..Caption::of_lab(lab) }
}
