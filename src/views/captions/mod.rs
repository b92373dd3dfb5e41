//! Chooses the one caption that the page shows.

pub(crate) mod explain;
pub(crate) mod seeking;

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use bevy_window::Window;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::Orbit;
use switchyard_cluster3d::shapes::{CurrentScene, Selected};
use switchyard_controls::intent::{FullPage, Tab};
use switchyard_controls::location::Tool;
use switchyard_lessons::lab::{Diagram, LabView};
use switchyard_model::SimTime;
use switchyard_panels::{MIDDLE, TabView};
use switchyard_view::announce;
use switchyard_view::captions::{
    Caption, CaptionSources, Focus, Narrator, Shot, Topic, Viewer, choose, headline, inside_node,
};
use switchyard_view::raft::bring_replicas_forward;

use self::explain::Explanation;
pub(crate) use self::explain::TourMessage;
use crate::app::{AppSystems, BeforeSimulate};
use crate::driver::{LastRestart, Simulation, SpeedRequest};
use crate::features::hero::Hero;
use crate::features::labs::Labs;
use crate::features::present::Presenter;
use crate::features::script::Scripting;
use crate::features::script_replay::Following;
use crate::platform::browser::Browser;
use crate::state::display::{CurrentPage, Observed};
use crate::state::messages::{Announce, Interacted, LookedAway, MovedOn, Notice, Picked, TimeJump};
use crate::state::page::Page;
use crate::state::redraw::RedrawState;
use crate::views::situation::EVERY;

/// A longer gap between frames means the tab was hidden, so it doesn't count as reading time.
const LONGEST_FRAME: f64 = 1.0;
/// On a lower page, an action's strip starts closed, because it would take the queue's room.
const STRIP_OPENS_FROM: f32 = 600.0;

#[derive(Resource, Default)]
pub(crate) struct Captions {
    narrator: Narrator,
    /// The caption for the world as it is, even while something else is shown in the caption band.
    story: Caption,
    /// The reply to the visitor's last request, and for how many more seconds it is shown.
    notice: Option<(Caption, f64)>,
    /// When the visitor will have read the caption, until playback has been told to allow for that.
    read_by: Option<f64>,
    /// Whether the selection is newer than the last action. If so, the caption describes it instead of the action's consequence.
    is_selection_newer: bool,
    /// Whether the visitor has done something that calls for a new caption at once.
    is_interrupted: bool,
    /// Whether the visitor has left the view that the last action brought up.
    pub(crate) has_looked_away: bool,
    /// Whether the visitor has opened or closed the action's strip. Otherwise, it follows the caption.
    strip: Option<bool>,
    /// Whether the Raft tab has brought the replicas forward.
    shows_log: bool,
}

impl Captions {
    pub(crate) const fn shown(&self) -> &Caption {
        self.narrator.shown()
    }

    pub(crate) const fn story(&self) -> &Caption {
        &self.story
    }

    pub(crate) const fn show_strip(&mut self, is_open: bool) {
        (self.strip, self.is_interrupted) = (Some(is_open), true);
    }

    /// Whether an action has brought up a view that stays until the visitor leaves it.
    pub(crate) fn holds_view(&self) -> bool {
        let Caption { topic, focus, .. } = self.shown();
        topic.follows_run()
            && !self.shows_log
            && (focus.has_strip()
                || matches!(topic, Topic::YourJob(_) | Topic::YourChoice)
                || focus.shot != Shot::Cluster)
    }
}

/// Whether this frame is seeking to a time requested by a link or the host page. The seek may finish within the frame.
#[derive(Resource, Default)]
pub(crate) struct Jumping(pub bool);

/// The run's position in a frame.
#[derive(Clone, Copy, PartialEq)]
struct Position {
    /// The run, and its branch.
    course: (u64, usize),
    now: SimTime,
    interventions: usize,
    is_placeholder: bool,
    has_leader: bool,
}

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Captions::default())
        .insert_resource(Explanation::default())
        .insert_resource(Jumping::default());
    app.add_message::<TourMessage>();
    app.add_systems(Update, note_goal.in_set(BeforeSimulate::NoteGoal));
    let systems = (notice_interruptions, explain::answer, explain::hover, narrate).chain();
    app.add_systems(Update, systems.in_set(AppSystems::Narrate).run_if(not(resource_exists::<Hero>)));
}

fn note_goal(simulation: Res<Simulation>, mut jumping: ResMut<Jumping>) {
    jumping.0 = simulation.playback.goal().is_some();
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
        course: (simulation.run_id, simulation.timeline().branch()),
        now: world.now(),
        interventions: world.interventions().len(),
        is_placeholder: simulation.is_placeholder,
        has_leader: world.leader().is_some(),
    };
    let before = before.replace(now).unwrap_or(now);
    let hurries = playback.fast_forward_target().is_some() && now.now != before.now;
    let jumped =
        seeks || before.is_placeholder || hurries || now.course != before.course || now.now < before.now;
    let acted = asked && now.interventions != before.interventions;
    if selects || now.course.0 != before.course.0 {
        captions.is_selection_newer =
            !selected.0.is_empty() || page.open_node().is_some() || page.entry().is_some();
    } else if acted {
        captions.is_selection_newer = false;
    }
    // A refusal may have been about the missing leader, or about the moment that was shown.
    let is_outdated =
        captions.story.topic.follows_run() && (now.has_leader != before.has_leader || now.now < before.now);
    if acted || selects || dismisses || is_outdated {
        captions.notice = None;
    }
    let looks_away = looked_away.read().count() > 0;
    captions.has_looked_away = (captions.has_looked_away || looks_away)
        && now.interventions == before.interventions
        && now.course == before.course;
    // A strip that was closed stays closed, but one that was opened makes way for the next action.
    captions.strip.take_if(|is_open| now.course.0 != before.course.0 || *is_open && (acted || looks_away));
    captions.is_interrupted |= looks_away || jumped || acted || selects || dismisses;
    if let Some(Notice(text)) = notices.read().last() {
        let notice = Caption::of_notice(text);
        let secs = notice.reading_secs().max(4.0);
        (captions.notice, captions.is_interrupted) = (Some((notice, secs)), true);
    }
}

/// The features that may have a caption of their own.
#[derive(SystemParam)]
struct Features<'w> {
    labs: Res<'w, Labs>,
    presenter: Res<'w, Presenter>,
    scripting: Res<'w, Scripting>,
    following: NonSend<'w, Following>,
    explanation: Res<'w, Explanation>,
    last_restart: Res<'w, LastRestart>,
}

fn narrate(
    (simulation, observed, scene): (Res<Simulation>, Res<Observed>, Res<CurrentScene>),
    (page, shown, orbit): (Res<Page>, Res<CurrentPage>, Res<Orbit>),
    (window, browser): (Single<&Window>, Res<Browser>),
    Features { labs, presenter, scripting, following, explanation, last_restart }: Features,
    (time, mut last, mut seeking): (Res<Time<Real>>, Local<f64>, Local<seeking::Seeking>),
    (mut captions, mut redraw): (ResMut<Captions>, ResMut<RedrawState>),
    (mut spoken, mut speed_requests): (MessageWriter<Announce>, MessageWriter<SpeedRequest>),
) {
    let now = time.elapsed_secs_f64();
    if now - *last < EVERY && !captions.is_interrupted && !observed.is_changed() {
        return;
    }
    let wall_secs = (now - std::mem::replace(&mut *last, now)).min(LONGEST_FRAME);
    let (world, playing, controls) =
        (simulation.world(), simulation.playback.is_playing(), page.options.controls);
    let captions = &mut *captions;
    let has_touch = window.width() < MIDDLE || browser.has_touch();
    let headline = match simulation.scene().filter(|scene| scene.covers_cluster()) {
        Some(scene) => Caption::new(Topic::Headline, scene.id.title(), ""),
        None => headline(world, controls, simulation.scene_builder.job_colors().by, has_touch),
    };
    captions.story = observed.story.as_ref().unwrap_or(&headline).clone();
    let is_selected = browser.is_caption_selected();
    if let Some((_, left)) = captions.notice.as_mut().filter(|_| !is_selected) {
        *left -= wall_secs;
    }
    captions.notice.take_if(|(_, left)| *left <= 0.0);
    let inspector = shown.page.as_ref().and_then(|page| page.inspector.as_ref());
    let details = shown.page.as_ref().and_then(|page| page.tab.as_ref());
    let (lab, has_script) = (labs.view(), page.shows(Tool::Script));
    let describes_selection =
        observed.scene.panel.as_ref().is_some_and(|panel| panel.describes(inspector.map(|view| view.thing)));
    let job_on_both_sides = || {
        let Thing::Job(job) = inspector?.thing else { return None };
        observed.scene.sides.as_ref()?.job_caption(simulation.as_run(), job)
    };
    let selection = || {
        job_on_both_sides()
            .or_else(|| inspector.map(|view| Caption::of_selection(view, page.open_node())))
            .or_else(|| Some(inside_node(world, page.open_node()?, has_touch)))
    };
    let sources = CaptionSources {
        files: observed.scene.caption.clone().filter(|_| page.page() == Some(FullPage::Files)),
        notice: captions.notice.as_ref().map(|(notice, _)| notice.clone()),
        seek: seeking.caption(&simulation, now),
        explanation: explanation.caption(&scene.0),
        slide: presenter.caption(world.now()).filter(|_| !captions.is_selection_newer),
        replay: following.caption(&simulation),
        challenge: lab
            .filter(|lab| lab.task.is_some())
            .and_then(|lab| scripting.state.challenge_caption(&lab.text, world, has_script)),
        lab_step: lab.map(|lab| lab_step(lab, world, playing)),
        raft_log: match details {
            Some(TabView::Raft(log)) if captions.is_selection_newer || page.entry().is_none() => {
                log.caption(world)
            }
            _ => None,
        },
        scene_panel: observed
            .scene
            .caption
            .clone()
            .filter(|_| describes_selection && page.open_node().is_none()),
        selection: captions.is_selection_newer.then(selection).flatten(),
        script: scripting.state.caption(world, has_script, playing),
        story: captions.story.clone(),
        headline,
    };
    let viewer = Viewer {
        controls,
        wants_words: page.options.captions(),
        is_presenting: page.has_slides(),
        has_looked_away: captions.has_looked_away,
        has_moved_camera: orbit.is_pinned(),
        can_undo_restart: captions.notice.is_some() && last_restart.can_undo(&simulation),
        awaits_play: simulation.playback.awaits_play() && !playing,
        is_rewound: !simulation.timeline().is_live() && !observed.scene.is_precomputed,
    };
    let mut wanted =
        choose(sources, viewer, |caption| details.into_iter().for_each(|tab| tab.adjust_offers(caption)));
    captions.shows_log = details.is_some_and(|view| view.tab().parent() == Tab::Raft)
        && lab.is_none()
        && page.open_node().is_none()
        && page.layers().pen.is_none()
        && wanted.topic != Topic::Explanation
        && !orbit.is_pinned();
    if captions.shows_log {
        bring_replicas_forward(world, &mut wanted.focus);
    }
    wanted.focus.shows_gap |= captions.strip == Some(true);
    wanted.focus.hides_strip =
        page.details().is_some() || !captions.strip.unwrap_or(window.height() >= STRIP_OPENS_FROM);

    let before = captions.shown().clone();
    let interrupts = std::mem::take(&mut captions.is_interrupted);
    let is_new = captions.narrator.update(wanted, interrupts, playing.then_some(wall_secs));
    let caption = captions.narrator.shown();
    speed_requests.write(SpeedRequest::Select(is_selected && caption.topic.follows_run()));
    let is_unread = is_new || (&caption.title, &caption.body) != (&before.title, &before.body);
    if is_unread && caption.topic == Topic::YourChoice {
        speed_requests.write(SpeedRequest::Decide);
        captions.read_by = None;
    } else if is_unread {
        captions.read_by = Some(now + caption.reading_secs());
    }
    // Finding out how long a caption lasts takes some work, so that waits until the run plays from here.
    let plays = playing && simulation.playback.seek_target().is_none();
    if let Some(read_by) = captions.read_by.take_if(|_| plays) {
        speed_requests
            .write(SpeedRequest::Read { lifetime: caption.lifetime, secs: (read_by - now).max(0.0) });
    }
    let is_story = page.options.captions() && caption.topic.is_announced();
    // A script's results and errors all have one topic.
    let is_news = is_new || caption.topic == Topic::Script;
    if is_news
        && is_story
        && caption.title != before.title
        && simulation.playback.fast_forward_target().is_none()
    {
        spoken.write(Announce(announce::Topic::Caption, caption.text()));
    }
    if *caption != before && !observed.is_changed() {
        redraw.wake();
    }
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
    if lab.sides.is_some() {
        let pinned_job =
            if let Some((Thing::Job(job), _)) = lab.pointers.first() { Some(*job) } else { None };
        return Caption { focus: Focus { pinned_job, ..Focus::default() }, ..Caption::of_lab(lab) };
    }
    let shot = lab.frame.map_or(Shot::Cluster, |(first, last)| Shot::Racks(first, last));
    Caption { focus: Focus { shot, ..Focus::of_pointers(&lab.pointers, !playing) }, ..Caption::of_lab(lab) }
}
