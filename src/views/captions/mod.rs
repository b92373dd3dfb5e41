//! Chooses the one caption that the page shows.

pub(crate) mod explain;
pub(crate) mod seeking;
mod sources;

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use bevy_window::Window;
use switchyard_cluster3d::camera::Orbit;
use switchyard_cluster3d::shapes::Selected;
use switchyard_controls::intent::Tab;
use switchyard_model::SimTime;
use switchyard_panels::TabView;
use switchyard_view::announce;
use switchyard_view::captions::{Caption, Narrator, Shot, Topic, Viewer, choose};
use switchyard_view::raft::bring_replicas_forward;

use self::explain::Explanation;
use self::sources::Sources;
use crate::app::{AppSystems, BeforeSimulate};
use crate::driver::{LastRestart, Simulation, SpeedRequest};
use crate::features::hero::Hero;
use crate::platform::browser::Browser;
use crate::state::display::{CurrentPage, Observed};
use crate::state::messages::{Announce, Interacted, LookedAway, MovedOn, Notice, Picked, TimeJump};
use crate::state::page::Page;
use crate::state::redraw::RedrawState;
use crate::views::situation::EVERY;

pub(crate) use self::explain::TourMessage;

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

/// What the visitor is looking at.
#[derive(SystemParam)]
struct Visit<'w, 's> {
    simulation: Res<'w, Simulation>,
    observed: Res<'w, Observed>,
    page: Res<'w, Page>,
    shown: Res<'w, CurrentPage>,
    orbit: Res<'w, Orbit>,
    window: Single<'w, 's, &'static Window>,
    browser: Res<'w, Browser>,
    last_restart: Res<'w, LastRestart>,
}

impl Visit<'_, '_> {
    fn details(&self) -> Option<&TabView> {
        self.shown.page.as_ref()?.tab.as_ref()
    }

    fn viewer(&self, captions: &Captions) -> Viewer {
        let Visit { simulation, observed, page, orbit, last_restart, .. } = self;
        Viewer {
            controls: page.options.controls,
            wants_words: page.options.captions(),
            is_presenting: page.has_slides(),
            has_looked_away: captions.has_looked_away,
            has_moved_camera: orbit.is_pinned(),
            can_undo_restart: captions.notice.is_some() && last_restart.can_undo(simulation),
            awaits_play: simulation.playback.awaits_play() && !simulation.playback.is_playing(),
            is_rewound: !simulation.timeline().is_live() && !observed.scene.is_precomputed,
        }
    }
}

/// Chooses the caption, and what the camera shows with it.
fn narrate(
    visit: Visit,
    mut sources: Sources,
    mut reactions: Reactions,
    captions: ResMut<Captions>,
    time: Res<Time<Real>>,
    mut last: Local<f64>,
) {
    let Visit { simulation, observed, page, orbit, window, .. } = &visit;
    let captions = captions.into_inner();
    let now = time.elapsed_secs_f64();
    if now - *last < EVERY && !captions.is_interrupted && !observed.is_changed() {
        return;
    }
    let wall_secs = (now - std::mem::replace(&mut *last, now)).min(LONGEST_FRAME);
    let is_selected = visit.browser.is_caption_selected();
    if let Some((_, left)) = captions.notice.as_mut().filter(|_| !is_selected) {
        *left -= wall_secs;
    }
    captions.notice.take_if(|(_, left)| *left <= 0.0);
    let (sources, details) = (sources.collect(&visit, captions, now), visit.details());
    let is_in_lab = sources.lab_step.is_some();
    captions.story = sources.story.clone();
    let mut wanted = choose(sources, visit.viewer(captions), |caption| {
        details.into_iter().for_each(|tab| tab.adjust_offers(caption));
    });
    captions.shows_log = details.is_some_and(|view| view.tab().parent() == Tab::Raft)
        && !is_in_lab
        && page.open_node().is_none()
        && page.layers().pen.is_none()
        && wanted.topic != Topic::Explanation
        && !orbit.is_pinned();
    if captions.shows_log {
        bring_replicas_forward(simulation.world(), &mut wanted.focus);
    }
    wanted.focus.shows_gap |= captions.strip == Some(true);
    wanted.focus.hides_strip =
        page.details().is_some() || !captions.strip.unwrap_or(window.height() >= STRIP_OPENS_FROM);

    let before = captions.shown().clone();
    let interrupts = std::mem::take(&mut captions.is_interrupted);
    let is_new =
        captions.narrator.update(wanted, interrupts, simulation.playback.is_playing().then_some(wall_secs));
    reactions.speed_requests.write(SpeedRequest::Select(is_selected && captions.shown().topic.follows_run()));
    reactions.pace(captions, &before, is_new, simulation, now);
    reactions.announce(&visit, captions.shown(), &before, is_new);
}

/// What follows from the chosen caption.
#[derive(SystemParam)]
struct Reactions<'w> {
    speed_requests: MessageWriter<'w, SpeedRequest>,
    spoken: MessageWriter<'w, Announce>,
    redraw: ResMut<'w, RedrawState>,
}

impl Reactions<'_> {
    /// Asks playback for the time that it takes to read the caption.
    fn pace(
        &mut self,
        captions: &mut Captions,
        before: &Caption,
        is_new: bool,
        simulation: &Simulation,
        now: f64,
    ) {
        let caption = captions.narrator.shown();
        let is_unread = is_new || (&caption.title, &caption.body) != (&before.title, &before.body);
        if is_unread && caption.topic == Topic::YourChoice {
            self.speed_requests.write(SpeedRequest::Decide);
            captions.read_by = None;
        } else if is_unread {
            captions.read_by = Some(now + caption.reading_secs());
        }
        // Finding out how long a caption lasts takes some work, so that waits until the run plays from here.
        let plays = simulation.playback.is_playing() && simulation.playback.seek_target().is_none();
        if let Some(read_by) = captions.read_by.take_if(|_| plays) {
            self.speed_requests
                .write(SpeedRequest::Read { lifetime: caption.lifetime, secs: (read_by - now).max(0.0) });
        }
    }

    /// Announces a changed caption to screen readers, and requests a redraw.
    fn announce(&mut self, visit: &Visit, caption: &Caption, before: &Caption, is_new: bool) {
        let Visit { simulation, observed, page, .. } = visit;
        let is_story = page.options.captions() && caption.topic.is_announced();
        // A script's results and errors all have one topic.
        let is_news = is_new || caption.topic == Topic::Script;
        if is_news
            && is_story
            && caption.title != before.title
            && simulation.playback.fast_forward_target().is_none()
        {
            self.spoken.write(Announce(announce::Topic::Caption, caption.text()));
        }
        if caption != before && !observed.is_changed() {
            self.redraw.wake();
        }
    }
}
