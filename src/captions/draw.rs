//! Hands the captions to egui where the camera sees their anchors, and tells tests what was drawn.

use bevy::prelude::*;
use bevy_egui::{EguiContexts, EguiPrimaryContextPass, egui};
use serde_json::json;
use switchyard_panels::captions::{
    CaptionsView, DrawnBubble, DrawnCaptions, captions_ui, hover_tag_ui, more_position, room_for,
};
use switchyard_view::captions::Topic;
use switchyard_view::captions::placement::{anchor_point, label_parts, scene_parts};
use switchyard_view::layout::labels::LabelKind;

use super::Captions;
use super::explain::Explanation;
use crate::app::AppSystems;
use crate::camera::{FreeRect, Sight};
use crate::panels::Drawing;
use crate::scene::{CurrentScene, Labels, Ringed};
use crate::web::StateExtras;

/// In logical pixels.
const LOW_SCENE: f32 = 300.0;

#[derive(Resource, Default)]
pub(crate) struct Drawn(pub(crate) DrawnCaptions);

pub(super) fn plugin(app: &mut App) {
    app.init_resource::<Drawn>();
    app.add_systems(EguiPrimaryContextPass, draw.after(Drawing));
    app.add_systems(Update, publish.in_set(AppSystems::Present));
}

fn draw(
    mut contexts: EguiContexts,
    (scene, labels, sight, free): (Res<CurrentScene>, Res<Labels>, Res<Sight>, Res<FreeRect>),
    explanation: Res<Explanation>,
    mut captions: ResMut<Captions>,
    mut drawn: ResMut<Drawn>,
) -> Result {
    let ctx = contexts.ctx_mut()?;
    let Some(free) = free.0 else { return Ok(()) };
    let corner = |px: Vec2| egui::pos2(px.x, px.y);
    let free = egui::Rect::from_min_max(corner(free.min), corner(free.max));
    captions.room = room_for(free);
    if let Some(tag) = &explanation.hover {
        hover_tag_ui(ctx, tag);
    }
    if captions.shown.is_empty() {
        drawn.0 = DrawnCaptions::default();
        return Ok(());
    }
    let more = labels.0.iter().find(|label| label.kind == LabelKind::More).map(|label| label.at);
    let project = |at: Vec3| {
        let seen = corner(sight.point(at)?);
        let seen = if more == Some(at) { more_position(ctx, free, seen) } else { seen };
        Some(Vec2::new(seen.x, seen.y))
    };
    // A line to those words ends just above them.
    let tip = |at: Vec3| Some(project(at)? - Vec2::Y * if more == Some(at) { 12.0 } else { 0.0 });
    // In a low scene, what a lab points at leaves no room for more.
    let is_full = free.height() < LOW_SCENE && captions.shown.iter().any(|one| one.topic <= Topic::Pointer);
    let shown = captions.shown.iter().filter(|one| !is_full || one.topic <= Topic::Pointer);
    let seen = shown.filter_map(|one| Some((one, tip(anchor_point(&scene.0, one.anchor)?)?)));
    let mut parts = scene_parts(&scene.0, &project);
    parts.extend(label_parts(&labels.0, &project));
    let view =
        CaptionsView { free, captions: seen.collect(), phases: captions.narrator.phases(), scene: parts };
    captions_ui(ctx, view, &mut drawn.0);
    Ok(())
}

fn publish(
    (captions, drawn, explanation, rings): (Res<Captions>, Res<Drawn>, Res<Explanation>, Res<Ringed>),
    mut extras: ResMut<StateExtras>,
) {
    let edges = |rect: &egui::Rect| vec![rect.left(), rect.top(), rect.right(), rect.bottom()];
    let bubble = |one: &DrawnBubble| json!({ "text": one.text, "rect": edges(&one.rect), "anchor": [one.anchor.x, one.anchor.y] });
    extras.set("captions", || {
        json!({
            "bubbles": drawn.0.bubbles.iter().map(bubble).collect::<Vec<_>>(),
            "panels": drawn.0.panels.iter().map(edges).collect::<Vec<_>>(),
            "phase": captions.narrator.phases().and_then(|phases| phases.names.get(phases.current)),
            "hover": explanation.hover.as_ref().map(|tag| format!("{}: {}", tag.title, tag.about)),
            "ringed": rings.0,
        })
    });
}
