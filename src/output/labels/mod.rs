//! Chooses the labels over the scene, in order of importance, and tells scripts what was drawn.

mod chain;
mod hall;
mod job_letters;
mod labeling;
mod sides;
mod steady;

use bevy::prelude::*;
use serde_json::json;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::{FreeRect, Projection};
use switchyard_cluster3d::shapes::{CurrentScene, Flights, Hovered, Sliding};
use switchyard_lessons::lab::LabView;
use switchyard_panels::{Overlay, hover_tag_ui};
use switchyard_view::captions::{Focus, Note, Shot, Topic, inscribed_bounds, subject_bounds, wire_bounds};
use switchyard_view::embed::Controls;
use switchyard_view::layout::hardware_labels::{callout_obstacles, callouts, close_up_labels, node_names};
use switchyard_view::layout::inscriptions::inscriptions;
use switchyard_view::layout::labels::{self, Label, LabelKind};
use switchyard_view::layout::symbols::SymbolNames;
use switchyard_view::scene_notes::{self, Priority, SceneNote};
use switchyard_view::scene_state::SceneState;

use self::hall::HallOverlay;
use self::job_letters::{job_letters, job_names};
use self::labeling::{Labeling, Placed};
use self::steady::Steady;
use crate::app::{AppSystems, Drawing};
use crate::driver::Simulation;
use crate::driver::capture::Capture;
use crate::features::labs::Labs;
use crate::features::split::Split;
use crate::output::scene::Subjects;
use crate::platform::gui::{EguiContexts, EguiPrimaryContextPass};
use crate::state::extras::StateExtras;
use crate::state::page::Page;
use crate::views::captions::Captions;
use crate::views::captions::explain::Explanation;

/// A lower scene has too little floor for most labels, in logical pixels.
const ROOMY: f32 = 260.0;

/// A longer gap between two passes means that the labels weren't on the screen, in seconds.
const LONGEST_PASS: f32 = 0.5;

#[derive(Resource, Default)]
pub(crate) struct Drawn {
    /// Where the caption is.
    pub(crate) band: Option<egui::Rect>,
    notes: Placed,
    /// What the caption points at, by its label, and where that is if it exists.
    subjects: Placed,
    labels: Placed,
    symbols: SymbolNames,
    symbols_drawn_at: f32,
}

pub(super) fn plugin(app: &mut App) {
    app.insert_resource(Drawn::default());
    app.add_systems(EguiPrimaryContextPass, draw.after(Drawing));
    app.add_systems(Update, publish.in_set(AppSystems::Draw));
}

fn draw(
    (mut contexts, split, hovered): (EguiContexts, Res<Split>, Res<Hovered>),
    (capture, time, simulation): (Option<Res<Capture>>, Res<Time<Real>>, Res<Simulation>),
    (scene, flights, subjects): (Res<CurrentScene>, Res<Flights>, Res<Subjects>),
    (projection, free, page, labs): (Res<Projection>, Res<FreeRect>, Res<Page>, Res<Labs>),
    (captions, explanation, sliding): (Res<Captions>, Res<Explanation>, Res<Sliding>),
    (mut drawn, mut hall, mut steady): (ResMut<Drawn>, HallOverlay, Local<Steady>),
) -> Result {
    let ctx = contexts.ctx_mut()?;
    let Some(free) = free.0.filter(|_| !simulation.is_covered() && page.page().is_none()) else {
        return Ok(());
    };
    if hovered.0.is_some() && page.options.controls != Controls::None {
        ctx.set_cursor_icon(egui::CursorIcon::PointingHand);
    }
    // A lab, a slide or a close-up refers to its labels, so it needs each one as soon as it applies.
    let is_scripted = labs.view().is_some() || captions.shown().topic == Topic::LabStep;
    let plays = simulation.playback.is_playing() && !is_scripted && !captions.shown().topic.is_requested();
    steady.begin(time.elapsed_secs(), captions.shown(), *projection, plays);
    // The caption has the reason for a job that is marked in any other way.
    let wanted = (
        capture.as_ref().is_none_or(|capture| capture.has_captions()),
        matches!(hovered.0, Some(Thing::Job(_))),
    );
    if let Some(notes) = sides::draw(ctx, (&split, &mut steady), (&simulation, &scene.0, &projection), wanted)
    {
        (drawn.notes, drawn.subjects, drawn.labels) = (notes, Vec::new(), Vec::new());
        return Ok(());
    }
    let free = egui::Rect::from_x_y_ranges(free.min.x..=free.max.x, free.min.y..=free.max.y);
    let (scene, focus, lab) = (&scene.0, &captions.shown().focus, labs.view());
    let mut labeling =
        Labeling { overlay: Overlay::new(ctx, free), scene, projection: &projection, steady: &mut steady };
    labeling.overlay.holds_places = labeling.steady.holds_places();
    labeling.overlay.inscriptions(&inscriptions(scene, &projection));
    let close_up = close_up_labels(scene);
    if close_up.is_some() {
        labeling.overlay.scenery = labeling.project(&callout_obstacles(scene));
    } else {
        labeling.protect(&inscribed_bounds(scene));
    }
    let mut marks = Vec::new();
    if close_up.is_none() {
        marks = labeling.marks(labels::partition_labels(scene));
        marks.extend(labeling.pile());
    }
    if capture.as_ref().is_some_and(|capture| !capture.has_captions()) {
        return Ok(());
    }
    let is_on_replicas = focus.shot == Shot::ControlPlane;
    drawn.labels = if is_on_replicas {
        Vec::new()
    } else {
        hall.draw(&mut labeling.overlay, free, scene, &projection, focus.notes.len())
    };
    drawn.labels.extend(marks);
    if close_up.is_none() {
        if scene.scores.is_empty() {
            drawn.labels.extend(labeling.marks(labels::circled_jobs(scene)));
        }
        drawn.labels.extend(labeling.services());
    }
    labeling.protect(&subjects.0);
    labeling.protect(&wire_bounds(scene));
    labeling
        .protect(&subject_bounds(scene, &Vec::from_iter(scene.circled().iter().copied().map(Thing::Job))));
    drawn.caption(&mut labeling, focus, if is_scripted { Priority::Required } else { Priority::Normal });

    let mut obstacles = Vec::new();
    if let Some(names) = close_up {
        // The parts of a node are named once they have arrived.
        if scene.hardware.open.is_none() || sliding.is_out() {
            drawn.close_up(&mut labeling, &names);
            obstacles.extend(labeling.overlay.taken().chain(labeling.overlay.scenery.iter().copied()));
        }
    } else if scene.staging.chain.is_some() {
        drawn.labels.extend(labeling.chain_notes(flights.tag()));
    } else if scene.staging.has_queue_beside {
        drawn.labels =
            labeling.overlay.job_letters(&job_letters(scene, &projection), &job_names(&simulation));
    } else if let Some(lab) = lab {
        drawn.lab(&mut labeling, lab, &flights, free.height() >= ROOMY && !is_on_replicas);
    } else {
        // Slides, exports and a host's figures choose their own notes.
        let explains = page.options.captions()
            && !is_scripted
            && capture.is_none()
            && page.options.controls != Controls::None;
        drawn.labels.extend(labeling.notes(&state_notes(&labeling, focus, explains && !is_on_replicas)));
        if explains && is_on_replicas {
            drawn.labels.extend(labeling.notes(scene_notes::fenced_nodes(scene).as_slice()));
        }
        let is_calm = labeling.overlay.is_empty() && focus.subjects.is_empty() && !is_on_replicas;
        if explains && !is_on_replicas {
            drawn.symbol(&mut labeling, !is_calm, (time.elapsed_secs(), simulation.playback.is_playing()));
        }
        let has_room = (free.height() >= ROOMY || scene.staging.is_low) && page.details().is_none();
        drawn.labels.extend(labeling.names(&names(
            scene,
            is_calm && has_room && !scene.network.is_split(),
            is_on_replicas,
        )));
    }
    if let Some(tag) = &explanation.hover {
        hover_tag_ui(ctx, tag, (free, &obstacles));
    }
    Ok(())
}

/// The notes that follow the caption's own: its other subjects first, and then the faults.
fn state_notes(labeling: &Labeling<'_>, focus: &Focus, explains: bool) -> Vec<SceneNote> {
    let (scene, mut notes) = (labeling.scene, Vec::new());
    if explains && focus.notes.is_empty() {
        notes.extend(scene_notes::selected_job(scene));
        notes.extend(scene_notes::idle_gpus(scene));
        notes.extend(focus.shows_gap.then(|| scene_notes::reserved_nodes(scene)).flatten());
    }
    notes.extend(
        labels::state_callouts(scene, &|at| labeling.shows(at))
            .into_iter()
            .map(|callout| SceneNote::of_callout(callout, Priority::Normal)),
    );
    if explains {
        notes.extend(scene_notes::fenced_nodes(scene));
        if focus.subjects.is_empty() && scene.staging.selected_job.is_none() && !scene.staging.labels_main_job
        {
            notes.extend(scene_notes::stuck_jobs(scene));
        }
    }
    notes
}

/// An overview names the parts of the scene for a newcomer. Otherwise, the crown is enough to mark the leader.
fn names(scene: &SceneState, is_overview: bool, is_on_replicas: bool) -> Vec<Label> {
    let is_overview = is_overview && scene.scores.is_empty();
    let mut names = if is_overview { labels::overview_labels(scene) } else { labels::state_labels(scene) };
    if !is_on_replicas {
        names.retain(|label| is_overview || label.kind != LabelKind::Leader);
        names.extend(node_names(scene));
    }
    if !scene.scores.is_empty() {
        labels::queue_positions(scene, &mut names);
    }
    names
}

impl Drawn {
    fn caption(&mut self, labeling: &mut Labeling<'_>, focus: &Focus, priority: Priority) {
        for &(from, to, tone) in &focus.arrows {
            labeling.arrow(from, to, tone);
        }
        let subject =
            |note: &Note| (note.text.clone(), labeling.find(note.anchor).unwrap_or(egui::Rect::ZERO));
        self.subjects = focus.notes.iter().map(subject).collect();
        self.notes = labeling
            .notes(&Vec::from_iter(focus.notes.iter().map(|note| SceneNote::new(note.clone(), priority))));
    }

    /// The names on the parts can't move, so they go before the callouts.
    fn close_up(&mut self, labeling: &mut Labeling<'_>, names: &[Label]) {
        self.labels.extend(labeling.names(names));
        let notes = callouts(labeling.scene).into_iter().enumerate().map(|(index, callout)| {
            let priority = if index == 0 || callout.is_fault { Priority::Normal } else { Priority::Optional };
            SceneNote::of_callout(callout, priority)
        });
        self.notes.extend(labeling.notes(&Vec::from_iter(notes)));
    }

    /// A lab's text refers to racks and to places in the queue, so they are named where there is room.
    fn lab(&mut self, labeling: &mut Labeling<'_>, lab: &LabView, flights: &Flights, has_room: bool) {
        let scene = labeling.scene;
        // An incident's picture has its own label and pins.
        if lab.investigation.is_some() {
            return;
        }
        if lab.diagram.is_some() {
            let racks = labels::labels(scene).into_iter().filter(|label| label.kind == LabelKind::Rack);
            return self.labels.extend(labeling.names(&Vec::from_iter(racks)));
        }
        let details =
            labels::reservation(scene).into_iter().chain(flights.tag().cloned()).filter(|_| has_room);
        let notes = labels::state_callouts(scene, &|at| labeling.shows(at))
            .into_iter()
            .chain(details)
            .map(|callout| SceneNote::of_callout(callout, Priority::Normal));
        self.labels.extend(labeling.notes(&Vec::from_iter(notes)));
        let names = if has_room { labels::labels(scene) } else { labels::state_labels(scene) };
        self.labels.extend(labeling.names(&[names, node_names(scene)].concat()));
    }

    /// Names a symbol that is new to the visitor. The name stays for as long as the run is paused.
    fn symbol(&mut self, labeling: &mut Labeling<'_>, is_busy: bool, (now, is_playing): (f32, bool)) {
        let callout = self.symbols.callout(labeling.scene, is_busy, &|at| labeling.shows(at));
        let placed = labeling
            .notes(callout.map(|callout| SceneNote::of_callout(callout, Priority::Normal)).as_slice());
        let secs = (now - std::mem::replace(&mut self.symbols_drawn_at, now)).min(LONGEST_PASS);
        if is_playing {
            self.symbols.advance(secs, !placed.is_empty());
        }
        self.labels.extend(placed);
    }
}

fn publish(
    (captions, drawn, explanation): (Res<Captions>, Res<Drawn>, Res<Explanation>),
    (subjects, scene): (Res<Subjects>, Res<CurrentScene>),
    mut extras: ResMut<StateExtras>,
) {
    let edges = |rect: &egui::Rect| [rect.left(), rect.top(), rect.right(), rect.bottom()];
    extras.set("hardware", || {
        let hardware = &scene.0.hardware;
        let network =
            hardware.network.as_ref().map(|shown| json!({ "job": shown.job, "flows": shown.flows.len() }));
        json!({ "open": hardware.open_node(), "network": network })
    });
    extras.set("card", || captions.story().text().into());
    extras.set("captions", || {
        let caption = captions.shown();
        let bubble = |band: &egui::Rect| json!({ "text": caption.text(), "rect": edges(band), "anchor": [band.center().x, band.bottom()] });
        let note = |(text, rect): &(String, egui::Rect)| json!({ "text": text, "rect": edges(rect) });
        json!({
            "title": caption.title,
            "body": caption.body,
            "notes": drawn.notes.iter().map(note).collect::<Vec<_>>(),
            "subjects": drawn.subjects.iter().map(note).collect::<Vec<_>>(),
            "labels": drawn.labels.iter().map(|(text, _)| text).collect::<Vec<_>>(),
            "placed_labels": drawn.labels.iter().map(note).collect::<Vec<_>>(),
            // Whether the caption points at something. Scripts may rely on the name.
            "dimmed": !caption.focus.subjects.is_empty() && !subjects.0.is_empty(),
            "hover": explanation.hover.as_ref().map(|tag| format!("{}: {}", tag.title, tag.about)),
            "ringed": scene.0.circled(),
            // Scripts from the time when captions floated over the scene still read these.
            "bubbles": drawn.band.iter().map(bubble).collect::<Vec<_>>(),
            "panels": [],
            "phase": null,
        })
    });
}
