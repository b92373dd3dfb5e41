//! Paints the scene's labels and what the caption points at, and tells scripts what was drawn.

use bevy::prelude::*;
use serde_json::json;
use switchyard_actions::thing::Thing;
use switchyard_panels::{
    Annotations, GapPlace, LabelSpace, ScreenLabel, UiColours, hover_tag_ui, paint_annotations,
    paint_callouts, paint_inscriptions, paint_job_letters, paint_labels, paint_node_ties,
};
use switchyard_view::captions::{Anchor, Note, Shot, anchor_bounds, scenery_bounds};
use switchyard_view::embed::Controls;
use switchyard_view::layout::hardware_labels::{callout_obstacles, callouts, close_up_labels, node_names};
use switchyard_view::layout::inscriptions::inscriptions;
use switchyard_view::layout::labels::{Label, LabelKind, labels, overview_labels, state_labels};
use switchyard_view::layout::pick::Bounds;

use super::Captions;
use super::explain::Explanation;
use super::hall::HallOverlay;
use super::job_letters::job_letters;
use super::symbols::SymbolOverlay;
use crate::app::AppSystems;
use crate::camera::{FreeRect, OnPage, Sight};
use crate::driver::Simulation;
use crate::export::Studio;
use crate::gui::{EguiContexts, EguiPrimaryContextPass};
use crate::labs::Labs;
use crate::panels::{Drawing, Page};
use crate::scene::{CurrentScene, Flights, Ringed, Sliding, Subjects};
use crate::web::StateExtras;

/// A lower scene has too little floor for most labels, in logical pixels.
const ROOMY: f32 = 260.0;

/// More of the reserved nodes than this aren't named in the scene.
const MOST_TIES: usize = 16;

#[derive(Resource, Default)]
pub(crate) struct Drawn {
    /// Where the caption is.
    pub(crate) band: Option<egui::Rect>,
    pub(crate) breadcrumb: Option<egui::Rect>,
    pub(crate) gap: Vec<GapPlace>,
    notes: Vec<(String, egui::Rect)>,
    /// What the caption points at, by its label, and where that is if it exists.
    subjects: Vec<(String, egui::Rect)>,
    labels: Vec<(String, egui::Rect)>,
    symbols: SymbolOverlay,
}

pub(super) fn plugin(app: &mut App) {
    app.init_resource::<Drawn>();
    app.add_systems(EguiPrimaryContextPass, draw.after(Drawing));
    app.add_systems(Update, publish.in_set(AppSystems::Present));
}

fn draw(
    mut contexts: EguiContexts,
    (studio, time, simulation): (Option<Res<Studio>>, Res<Time<Real>>, Res<Simulation>),
    (scene, flights, subjects): (Res<CurrentScene>, Res<Flights>, Res<Subjects>),
    (sight, free, page, labs): (Res<Sight>, Res<FreeRect>, Res<Page>, Res<Labs>),
    (captions, explanation, sliding): (Res<Captions>, Res<Explanation>, Res<Sliding>),
    (mut drawn, mut hall): (ResMut<Drawn>, HallOverlay),
) -> Result {
    let ctx = contexts.ctx_mut()?;
    let Some(free) = free.0.filter(|_| !simulation.is_covered()) else { return Ok(()) };
    let free = egui::Rect::from_x_y_ranges(free.min.x..=free.max.x, free.min.y..=free.max.y);
    let painter = ctx.layer_painter(egui::LayerId::background());
    if studio.as_ref().is_some_and(|studio| !studio.has_captions()) {
        paint_inscriptions(&painter, &inscriptions(&scene.0, &sight));
        return Ok(());
    }
    let focus = &captions.shown().focus;
    let seen = |anchor| on_screen(&anchor_bounds(&scene.0, anchor)?, &sight);
    let arrow = |&(from, to, tone)| Some((seen(Anchor::Thing(from))?, seen(Anchor::Thing(to))?, tone));
    let scenery = if focus.notes.is_empty() { Vec::new() } else { scenery_bounds(&scene.0) };
    let (is_election, in_lab) =
        (matches!(focus.shot, Shot::ControlPlane | Shot::Logs), labs.view().is_some());
    paint_inscriptions(&painter, &inscriptions(&scene.0, &sight));
    let mut pins = if is_election { Vec::new() } else { hall.draw(&painter, free, &scene.0, &sight) };
    let ties = drawn.gap.iter().take(MOST_TIES).filter_map(|place| {
        Some((place, seen(Anchor::Thing(Thing::Node(place.node)))?, scene.0.find_node(place.node)?.0 == 0))
    });
    pins.extend(paint_node_ties(&painter, &ties.collect::<Vec<_>>()));
    let annotations = Annotations {
        labels: pins.iter().map(|(_, rect)| *rect).chain(drawn.breadcrumb).collect(),
        notes: focus.notes.iter().filter_map(|note| Some((note, seen(note.anchor)?))).collect(),
        arrows: focus.arrows.iter().filter_map(arrow).collect(),
        subjects: subjects.0.iter().filter_map(|bounds| on_screen(bounds, &sight)).collect(),
        scenery: scenery.iter().filter_map(|bounds| on_screen(bounds, &sight)).collect(),
    };
    let subject = |note: &Note| (note.text.clone(), seen(note.anchor).unwrap_or(egui::Rect::ZERO));
    drawn.subjects = focus.notes.iter().map(subject).collect();
    drawn.notes = paint_annotations(&painter, free, &annotations);
    // The parts of a node are named once they have arrived.
    let is_sliding = scene.0.hardware.open.is_some() && !sliding.is_out();
    let close_up = close_up_labels(&scene.0).map(|labels| if is_sliding { Vec::new() } else { labels });
    let is_close_up = close_up.is_some();
    let obstacles = if is_close_up && !is_sliding {
        explain_hardware(&painter, free, &scene, &sight, &mut drawn)
    } else {
        Vec::new()
    };

    // Beside a diagram, the scene only has room for the names of its racks.
    let has_diagram = labs.view().is_some_and(|lab| lab.diagram.is_some());
    // Racks and queue positions are named only for those who are reading about them, and only where there is room.
    let is_roomy = free.height() >= ROOMY;
    let is_detailed = is_roomy && (in_lab || page.0.open_tab().is_some() && focus.subjects.is_empty());
    let is_plain = focus.subjects.is_empty() && !is_election;
    let labels = close_up.unwrap_or_else(|| {
        // An incident's picture has its own label and pins.
        if labs.view().is_some_and(|lab| lab.investigation.is_some()) {
            return Vec::new();
        }
        let mut labels = if has_diagram {
            labels(&scene.0).into_iter().filter(|label| label.kind == LabelKind::Rack).collect()
        } else if is_detailed && !is_election {
            labels(&scene.0).into_iter().chain(flights.tag().cloned()).collect()
        } else if is_plain && (is_roomy || scene.0.staging.is_low && !in_lab) {
            overview_labels(&scene.0)
        } else {
            state_labels(&scene.0)
        };
        if is_plain {
            labels.extend(node_names(&scene.0));
        }
        labels
    });
    let labels: Vec<ScreenLabel> = labels.iter().filter_map(|label| screen_label(label, &sight)).collect();
    let mut notes: Vec<egui::Rect> =
        drawn.notes.iter().chain(&pins).map(|(_, rect)| *rect).chain(drawn.breadcrumb).collect();
    // Labs, slides, exports and a host's figures choose their own labels.
    let is_directed = in_lab || page.0.projector || studio.is_some() || page.0.controls == Controls::None;
    let has_letters = scene.0.staging.has_queue_beside && !is_close_up;
    if page.0.captions() && !has_letters && !is_directed && !is_close_up {
        drawn.symbols.advance(time.elapsed_secs(), simulation.playback.playing);
        let is_busy = is_detailed || !is_plain || !focus.notes.is_empty();
        let name = drawn.symbols.paint((&painter, free), (&scene.0, &sight), &notes, is_busy);
        notes.extend(name.as_ref().map(|(_, rect)| *rect));
        pins.extend(name);
    }
    let replicas: Vec<egui::Rect> = scene
        .0
        .replicas
        .iter()
        .filter_map(|replica| seen(Anchor::Thing(Thing::Replica(replica.id))))
        .collect();
    let space = LabelSpace { free, notes: &notes, replicas: &replicas, palette: scene.0.palette };
    drawn.labels = if has_letters {
        paint_job_letters(&painter, free, &job_letters(&scene.0, &sight))
    } else {
        paint_labels(&painter, space, &labels, UiColours::of_context(ctx))
    };
    drawn.labels.extend(pins);
    if let Some(tag) = &explanation.hover {
        hover_tag_ui(ctx, tag, (free, &obstacles));
    }
    Ok(())
}

/// Paints the callouts of a close-up, and returns what a tooltip must not cover.
fn explain_hardware(
    painter: &egui::Painter,
    free: egui::Rect,
    scene: &CurrentScene,
    sight: &Sight,
    drawn: &mut Drawn,
) -> Vec<egui::Rect> {
    let mut obstacles: Vec<egui::Rect> =
        callout_obstacles(&scene.0).iter().filter_map(|bounds| on_screen(bounds, sight)).collect();
    obstacles.extend(drawn.breadcrumb);
    let callouts: Vec<_> = callouts(&scene.0)
        .into_iter()
        .filter_map(|callout| Some((sight.on_page(callout.at)?, callout)))
        .collect();
    paint_callouts(painter, (free, &obstacles), &callouts, &mut drawn.notes);
    obstacles.extend(drawn.notes.iter().map(|(_, rect)| *rect));
    obstacles
}

/// The rectangle around a box, as the camera sees it.
pub(super) fn on_screen(bounds: &Bounds, sight: &Sight) -> Option<egui::Rect> {
    let points: Option<Vec<egui::Pos2>> =
        bounds.corners().into_iter().map(|corner| sight.on_page(corner)).collect();
    Some(egui::Rect::from_points(&points?))
}

fn screen_label(label: &Label, sight: &Sight) -> Option<ScreenLabel> {
    let at = sight.on_page(label.at)?;
    let until = label.until.and_then(|until| sight.on_page(until));
    let room = until.map_or(f32::INFINITY, |until| at.distance(until));
    Some(ScreenLabel { at, words: label.text.clone(), kind: label.kind, room, target: until })
}

fn publish(
    (captions, drawn, explanation): (Res<Captions>, Res<Drawn>, Res<Explanation>),
    (rings, subjects, scene): (Res<Ringed>, Res<Subjects>, Res<CurrentScene>),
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
            "ringed": rings.0,
            // Scripts from the time when captions floated over the scene still read these.
            "bubbles": drawn.band.iter().map(bubble).collect::<Vec<_>>(),
            "panels": [],
            "phase": null,
        })
    });
}
