//! A scene's controls in the action bar, and Add a job beside the queue.

use egui::{Context, Rect};
use switchyard_actions::operations::Failure;
use switchyard_actions::thing::Thing;
use switchyard_actions::wires::{Tap, Wire};
use switchyard_controls::intent::{Cut, CutDirection, Intent};
use switchyard_view::layout::home::corner_button;
use switchyard_view::menu::SHOW_GPU_NETWORK;
use switchyard_view::scenes::{self, Button, ButtonIcon, Choice, SceneControl, SceneView};

use super::inputs::{menu_button, scene_slider, segments, stepper, switch};
use crate::control::{Control, Look};
use crate::html::{self, Element, Menu, MenuId, Region, Slot, group, menu_item, text};
use crate::icons::Icon;
use crate::outbox::Outbox;
use crate::page::{ActionsPlace, FEW_ACTIONS, ONE_ROW};

/// A single row on a narrower page has short labels, and leaves the [`menu_sliders`] to the cluster's settings.
const ROOMY: f32 = 800.0;
/// The ordinary cluster needs more, because its row also has the speed.
const ROOMY_FOR_CLUSTER: f32 = 1_000.0;
/// On a narrower page, more than three segments become a menu.
const MANY_SEGMENTS: f32 = 1_000.0;
/// In two rows, a longer label is replaced by its short form.
const LONGEST_IN_TWO_ROWS: usize = 21;

/// The sliders that a small page may have no room for.
pub(crate) fn menu_sliders(controls: &[SceneControl]) -> impl Iterator<Item = &Choice> {
    controls.iter().filter_map(minor_slider)
}

const fn minor_slider(control: &SceneControl) -> Option<&Choice> {
    match control {
        SceneControl::Slider(choice) if !choice.is_main => Some(choice),
        _ => None,
    }
}

/// The number of the ordinary cluster's controls.
const CLUSTER_ACTIONS: usize = 5;

/// In two rows, a main control that comes first has a row to itself.
pub(crate) fn controls(ctx: &Context, scene: &SceneView, place: ActionsPlace, out: &mut Outbox) -> Element {
    let has_two_rows = place == ActionsPlace::TwoRowsAbove;
    let is_cluster = scene.name.is_none();
    let (width, count) = (ctx.content_rect().width(), scene.controls.len());
    let is_tight = !has_two_rows
        && width
            < match (is_cluster, count) {
                (true, ..=FEW_ACTIONS) => ONE_ROW,
                (true, _) => ROOMY_FOR_CLUSTER,
                (false, _) => ROOMY,
            };
    let has_room = !(is_tight || is_cluster && has_two_rows);
    // An embed's author may have left out another action to make room for the slider.
    let has_sliders = has_room || is_cluster && count < CLUSTER_ACTIONS;
    let shown = scene
        .controls
        .iter()
        .enumerate()
        .filter(|(_, control)| has_sliders || minor_slider(control).is_none());
    let mut elements = Vec::from_iter(shown.map(|(index, control)| match control {
        SceneControl::Button(view) if view.icon == ButtonIcon::Partition && scene.cover.is_none() => {
            partition(ctx, view, is_tight || has_two_rows)
        }
        SceneControl::Button(view) => {
            button(view, is_tight || has_two_rows && view.name.len() > LONGEST_IN_TWO_ROWS)
        }
        SceneControl::Switch { switch: view, is_main } => switch(view, *is_main),
        SceneControl::Slider(choice) => scene_slider(ctx, index, choice, out),
        SceneControl::Stepper(choice) => stepper(choice, true),
        SceneControl::Segments(choice)
            if choice.options.len() > 3 && ctx.content_rect().width() < MANY_SEGMENTS =>
        {
            let menu = scenes::Menu {
                label: choice.value().to_owned(),
                about: choice.about,
                items: choice.options.clone(),
            };
            menu_button(ctx, MenuId::SceneControl(index), &menu, Look::Raised)
        }
        SceneControl::Segments(choice) => segments(choice),
        SceneControl::Menu(menu) => menu_button(ctx, MenuId::SceneControl(index), menu, Look::Raised),
        SceneControl::GroupedMenu(menu) => grouped_menu(ctx, MenuId::SceneControl(index), menu),
    }));
    let second_row = has_two_rows.then(|| {
        elements.split_off(match scene.controls.first() {
            Some(SceneControl::Button(_) | SceneControl::GroupedMenu(_)) | None => elements.len().div_ceil(2),
            Some(_) => elements.len().min(1),
        })
    });
    group("div.actions", [elements].into_iter().chain(second_row).map(|row| group("div.action-row", row)))
}

fn grouped_menu(ctx: &Context, id: MenuId<'_>, view: &scenes::GroupedMenu) -> Element {
    let look = if view.is_main { Look::Gold } else { Look::Raised };
    let button = Control::new(view.label, look).icon(Some(Icon::Plus)).html().set("title", view.about);
    let groups = view.groups.iter().flat_map(|(title, items)| {
        let heading = if title.is_empty() { text("hr", "") } else { text("h2", *title) };
        [heading].into_iter().chain(items.iter().map(|(label, intent)| menu_item(label, intent)))
    });
    Menu::new(id, view.label).opened_by(ctx, button, || groups.collect())
}

const fn full_button(button: &Button, look: Look) -> Control<'static> {
    Control::new(button.name, look).icon(Some(match button.icon {
        ButtonIcon::None => return Control::new(button.name, look),
        ButtonIcon::Cross => Icon::Close,
        ButtonIcon::Crown => Icon::Crown,
        ButtonIcon::Partition => Icon::Partition,
        ButtonIcon::Plus => Icon::Plus,
        ButtonIcon::Next => Icon::Step,
        ButtonIcon::Failure { is_active: true, .. } => Icon::Again,
        ButtonIcon::Failure { failure: Failure::Storage, .. } => Icon::Pause,
        ButtonIcon::Failure { failure: Failure::StateDirectory, .. } => Icon::Lock,
        ButtonIcon::Failure { failure: Failure::Key, .. } => Icon::Key,
        ButtonIcon::Failure { failure: Failure::Metrics, .. } => Icon::NoData,
    }))
}

fn button(view: &Button, is_short: bool) -> Element {
    let look = if view.is_main { Look::Gold } else { Look::Raised };
    // Voice control needs the name to be what the button shows.
    let control = if is_short { Control::new(view.short, look) } else { full_button(view, look) };
    // These buttons change their labels, which must not move the other controls.
    let changes = match view.icon {
        ButtonIcon::Next => Some("next"),
        ButtonIcon::Partition => Some("partition"),
        ButtonIcon::Failure { .. } => Some("failure"),
        _ => None,
    };
    let button = control.button(&view.intent, view.about).set_some("data-changes", changes);
    if view.icon == ButtonIcon::Next { button.repeats() } else { button }
}

/// Partition the network, with an arrow that lists the cuts.
fn partition(ctx: &Context, view: &Button, is_short: bool) -> Element {
    const NAME: &str = "More ways to partition";
    const ABOUT: &str = "Draw a line between hosts, or circle a group of them, to cut them off from the rest";
    let items = || {
        let cuts = [
            (Cut::Leader, "Cut off the leader", "Can the others carry on?"),
            (Cut::Rack, "Cut off a rack", "What happens to its jobs?"),
            (Cut::AllNodes, "Cut off every node", "How long can they run alone?"),
        ];
        let cuts = cuts.map(|(cut, name, question)| {
            let item = group("button.described", [text("b", name), text("span.muted", question)]);
            item.sends(&Intent::CutOff(cut))
                .closes_menu()
                .set("aria-label", name)
                .set("aria-description", question)
        });
        let wire = Intent::Select(Some(Thing::Wire(Wire::Drop(Tap::Racks(0)))));
        let others = [
            menu_item("Choose a wire to cut", &wire).set("title", "You can also click any wire"),
            menu_item("Draw a partition", &Intent::TakePen(Some(CutDirection::Both))).set("title", ABOUT),
        ];
        cuts.into_iter().chain(others).collect()
    };
    let arrow = Control::icon_only(NAME, Icon::Down, Look::Plain).html().set("title", NAME);
    let main =
        Control::new(if is_short { view.short } else { view.name }, Look::Plain).icon(Some(Icon::Partition));
    let parts = [
        main.button(&view.intent, view.about),
        Menu::new(MenuId::Partition, NAME).opened_by(ctx, arrow, items),
    ];
    group("div.split-button", parts)
}

/// Shows Add a job in the corner of the scene, where the camera leaves room for it.
pub(crate) fn add_job_ui(ctx: &Context, free: Rect) {
    let [size, margin] = corner_button(free.width());
    let corner = group("div.corner", [button(&Button::ADD_JOB, size.x < 100.0)]).length("--height", size.y);
    Region::Clear.show(ctx, "add job", Slot::Scene, |ui| {
        html::show(ui, "add job", corner.length("--left", margin.x).length("--bottom", margin.y));
    });
}

/// Shows GPU network and Reset view in the other corner.
pub(crate) fn camera_buttons_ui(ctx: &Context, free: Rect, has_network: bool, can_reset: bool) {
    let buttons = [
        (can_reset, "Reset view", Intent::Home, "Show the whole cluster again"),
        (
            has_network,
            "GPU network",
            SHOW_GPU_NETWORK,
            "Show the leaves and spines that carry the traffic between GPUs",
        ),
    ];
    let shown = buttons.into_iter().filter(|(is_shown, ..)| *is_shown);
    let buttons: Vec<_> = shown
        .map(|(_, name, intent, about)| Control::new(name, Look::Raised).button(&intent, about))
        .collect();
    if !buttons.is_empty() {
        let [size, margin] = corner_button(free.width());
        let corner = group("div.corner.right", buttons).length("--height", size.y);
        Region::Clear.show(ctx, "camera", Slot::Scene, |ui| {
            html::show(ui, "camera", corner.length("--left", margin.x).length("--bottom", margin.y));
        });
    }
}
