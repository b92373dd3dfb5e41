//! Hands egui's AccessKit tree to the page, which mirrors it as HTML for screen readers.

mod requests;

use std::collections::BTreeMap;

use bevy::prelude::*;
use egui::Event;
use serde_json::{Value, json};
use switchyard_actions::operations::chain::Chain;
use switchyard_cluster3d::camera::FreeRect;
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_panels::access::{Item, regions};
use switchyard_view::announce::describe_scene;

use crate::app::AppSystems;
use crate::driver::Simulation;
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::{EguiContext, EguiInput, EguiOutput, EguiPostUpdateSet, EguiPrimaryContextPass};
use crate::state::display::Observed;
use crate::state::messages::Interacted;

/// How often the tree is rebuilt when there is no input, in seconds.
const EVERY_SECS: f64 = 1.0;
/// Number of passes that rebuild the tree after input. The intent, its view and sizing a new area each take one.
const PASSES_AFTER_INPUT: u8 = 5;

#[derive(Resource, Default)]
pub(crate) struct Mirrored {
    at_secs: f64,
    passes_due: u8,
    /// The widget that has taken a click since the last update.
    clicked: Option<egui::Id>,
}

impl Mirrored {
    pub(crate) const fn refresh(&mut self) {
        self.passes_due = PASSES_AFTER_INPUT;
    }
}

/// The system that updates the mirror.
#[derive(SystemSet, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Mirroring;

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Mirrored { passes_due: PASSES_AFTER_INPUT, ..default() });
    app.add_systems(Update, prepare.in_set(AppSystems::ApplyIntents));
    app.add_systems(EguiPrimaryContextPass, record_click);
    app.add_systems(PostUpdate, publish.in_set(Mirroring).after(EguiPostUpdateSet::ProcessOutput));
}

/// Decides whether this frame's pass builds the tree.
fn prepare(
    context: Single<(&mut EguiContext, &mut EguiInput)>,
    mut interactions: MessageReader<Interacted>,
    time: Res<Time<Real>>,
    mut mirrored: ResMut<Mirrored>,
) {
    let (mut context, mut input) = context.into_inner();
    let ctx = context.get_mut();
    requests::deliver(ctx, &mut input.events);
    let acts = |event: &Event| {
        matches!(
            event,
            Event::Key { .. }
                | Event::Text(_)
                | Event::PointerButton { .. }
                | Event::AccessKitActionRequest(_)
        )
    };
    // A drag sends an intent with every frame.
    if (interactions.read().count() > 0 && !ctx.egui_is_using_pointer()) || input.events.iter().any(acts) {
        mirrored.refresh();
    }
    if mirrored.passes_due > 0 || time.elapsed_secs_f64() - mirrored.at_secs >= EVERY_SECS {
        ctx.enable_accesskit();
    }
}

/// A frame can have several passes, and only the first one sees the click.
fn record_click(mut context: Single<&mut EguiContext>, mut mirrored: ResMut<Mirrored>) {
    mirrored.clicked = context.get_mut().interaction_snapshot(|input| input.clicked).or(mirrored.clicked);
}

fn publish(
    context: Single<(&mut EguiContext, &mut EguiOutput)>,
    (observed, current): (Res<Observed>, Res<CurrentScene>),
    (simulation, free, browser): (Res<Simulation>, Res<FreeRect>, Res<Browser>),
    time: Res<Time<Real>>,
    mut mirrored: ResMut<Mirrored>,
) {
    let (mut context, mut output) = context.into_inner();
    let (Some(update), Some(free)) = (output.platform_output.accesskit_update.take(), free.0) else { return };
    let ctx = context.get_mut();
    ctx.disable_accesskit();
    mirrored.at_secs = time.elapsed_secs_f64();
    mirrored.passes_due = mirrored.passes_due.saturating_sub(1);
    let mut regions = regions(ctx, &update);
    regions.extend(
        (!simulation.is_covered())
            .then(|| scene(&simulation, &observed, &current.0.chain, ctx.content_rect(), free)),
    );
    let controls = json!({
        "focus": update.focus.0.to_string(),
        "clicked": mirrored.clicked.take().map(|id| id.value().to_string()),
        "regions": to_json(&regions),
    });
    browser.run(Command::ShowControls(&controls.to_string()));
}

fn scene(simulation: &Simulation, observed: &Observed, chain: &Chain, page: egui::Rect, free: Rect) -> Item {
    let rect = egui::Rect::from_x_y_ranges(free.min.x..=free.max.x, free.min.y..=free.max.y);
    let mut scene = Item::scene(page);
    let lines =
        observed.situation.as_ref().map(|now| describe_scene(simulation.world(), now)).unwrap_or_default();
    let services = (!chain.services.is_empty()).then(|| chain.description());
    let side = observed.scene.sides.as_ref().map(|view| {
        format!(
            "Two clusters run side by side. This describes one of them: {}.",
            view.sides[view.main].name.full
        )
    });
    scene.children = side
        .iter()
        .chain(&lines)
        .chain(&services)
        .zip(1..)
        .map(|(line, id)| Item::new(id, "paragraph", line, rect))
        .collect();
    scene
}

/// Serializes items for `web/shell/mirror.mjs`.
pub(crate) fn to_json(items: &[Item]) -> Value {
    let item = |Item { id, role, name, rect, attributes, children, .. }: &Item| {
        let edges = [rect.left(), rect.top(), rect.width(), rect.height()];
        json!({
            "id": id.to_string(),
            "role": role,
            "name": name,
            "box": edges.map(|length| length.round() as i32),
            "attributes": BTreeMap::from_iter(attributes.clone()),
            "children": to_json(children),
        })
    };
    items.iter().map(item).collect()
}
