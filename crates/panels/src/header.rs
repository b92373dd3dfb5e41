//! The logo and the navigation: Scenes, Learn, Details and the menu.

use egui::{Context, Rect, Ui, pos2, vec2};
use switchyard_actions::intent::{
    CutDirection, ExportIntent, FullPage, ImportIntent, Intent, LabIntent, Tab, TeachIntent,
};
use switchyard_actions::pace;
use switchyard_actions::thing::Thing;
use switchyard_model::NodeId;
use switchyard_view::action_bar::ActionBarView;
use switchyard_view::scenes::{Choice, Cover};

use crate::html::{self, Element, group, icon, path, text};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::panel_layout::{LayoutKind, MIDDLE};
use crate::scene_layout::menu_sliders;
use crate::scene_tools::{baseline_items, jump_items};
use crate::ui_colours::UiColours;
use crate::widgets::tooltip;

const SCENES: f32 = 64.0;
const LEARN: f32 = 58.0;
const MENU: f32 = 44.0;
/// The width of `.popup` in `web/dialogs.css`.
const POPUP: f32 = 258.0;
const IS_MENU_OPEN: &str = "menu";

/// Which of Learn and Details have buttons of their own, and how wide Details is.
fn details_width(kind: LayoutKind, page_width: f32) -> Option<f32> {
    match kind {
        LayoutKind::Compact if page_width < MIDDLE => None,
        LayoutKind::Desktop | LayoutKind::Tablet => Some(90.0),
        LayoutKind::Phone | LayoutKind::Compact => Some(66.0),
    }
}

pub(crate) fn navigation_rect(header: Rect, kind: LayoutKind) -> Rect {
    let (margin, height) = match kind {
        LayoutKind::Desktop => (14.0, 34.0),
        LayoutKind::Compact => (4.0, 32.0),
        LayoutKind::Tablet | LayoutKind::Phone => (4.0, 44.0),
    };
    let width = navigation_width(kind, header.width());
    Rect::from_center_size(
        pos2(header.right() - margin - width / 2.0, header.center().y),
        vec2(width, height),
    )
}

fn navigation_width(kind: LayoutKind, page_width: f32) -> f32 {
    details_width(kind, page_width).map_or(MENU, |details| LEARN + details + MENU)
        + if has_scenes(kind, page_width) { SCENES } else { 0.0 }
}

/// Whether Scenes has a button of its own. On a short page, the title needs that room.
fn has_scenes(kind: LayoutKind, page_width: f32) -> bool {
    page_width >= if kind == LayoutKind::Compact { 800.0 } else { 370.0 }
}

/// The name of the scene, if there is room for it beside the logo.
pub(crate) fn scene_name(view: &PageView, page_width: f32) -> Option<&'static str> {
    view.scene.name.filter(|_| page_width >= 1_240.0)
}

pub(crate) fn logo() -> Element {
    let tracks = [path("M0 8h9l4-5.8h11M9 8l4 5.8h11"), path("M9 8h15")];
    group("svg.icon.tracks", tracks).set("viewBox", "0 0 24 16").set("aria-hidden", true)
}

/// The navigation fills `ui`, and the logo is to its left.
pub(crate) fn header_ui(ui: &Ui, view: &PageView, kind: LayoutKind, out: &mut Outbox) {
    let (ctx, is_desktop) = (ui.ctx(), kind == LayoutKind::Desktop);
    // A low page has no room for the logo. On a phone or a tablet, a lab's title takes the place of the name.
    let name = match view.lab.as_ref().filter(|_| !is_desktop) {
        Some(lab) => text("b", &lab.title),
        None => text("b", "Switchyard").set("translate", "no"),
    };
    let scene = scene_name(view, ctx.content_rect().width()).map(|name| text("span.scene.muted", name));
    let mut parts =
        vec![group("div", [logo(), name].into_iter().chain(scene).filter(|_| kind != LayoutKind::Compact))];
    let button = |label, width: f32| text("button", label).set("--width", format!("{width}px"));
    let details_width = details_width(kind, ctx.content_rect().width());
    let learn = Intent::Lab(LabIntent::ShowList);
    let (scenes, about_scenes) =
        (Intent::ShowPage(Some(FullPage::Scenes)), "Choose another cluster or scheduler");
    // On a phone, a lab's title needs the room.
    let has_scenes =
        has_scenes(kind, ctx.content_rect().width()) && (kind != LayoutKind::Phone || view.lab.is_none());
    parts.extend(has_scenes.then(|| button("Scenes", SCENES).sends(&scenes).set("title", about_scenes)));
    if let Some(width) = details_width {
        let about = tooltip("Short guided labs, and incidents to diagnose", &learn);
        parts.push(button("Learn", LEARN).sends(&learn).set("title", about));
        let is_open = view.state.open_tab().is_some() && !view.shows_attempts();
        // The view that was open last is the script's, which would hide the scene.
        let intent = if view.shows_attempts() || view.state.is_following && !is_open {
            Intent::OpenTab(Tab::Queue)
        } else {
            Intent::ToggleDock
        };
        let about = tooltip("Jobs, metrics, the Raft log, events and a terminal", &intent);
        let panel = (width > 80.0).then(|| icon([path("M1 2h12v10H1zM8.7 2v10")]));
        let details = button("", width).with(panel).with([text("span", "Details")]);
        parts.push(details.sends(&intent).set("title", about).set("aria-pressed", is_open));
    }
    let dots = path("M2 7h.01M7 7h.01M12 7h.01").set("stroke-width", 3.2).set("stroke-linecap", "round");
    let (menu, is_open) = button("", MENU).with([icon([dots])]).disclosure(ctx, IS_MENU_OPEN);
    parts.push(menu.set("aria-label", "Menu"));
    let row = ui.max_rect().with_min_x(if is_desktop { 24.0 } else { 16.0 });
    html::show(ui, "header", row, group("div.masthead", parts));
    if is_open {
        let mut items = Vec::new();
        items.extend((!has_scenes).then(|| item("Scenes", &scenes, about_scenes)));
        if details_width.is_none() {
            items.extend([item("Learn", &learn, ""), item("Details", &Intent::ToggleDock, "")]);
        }
        items.extend(main_items(view));
        if !is_desktop {
            items.extend(run_items(ctx, view, out));
        }
        let backdrop = text("div.backdrop", "").sets(IS_MENU_OPEN, false);
        let popup = html::popup(row.right_bottom() + vec2(-POPUP, 4.0), backdrop, items);
        html::show_overlay(ctx, "menu", "Menu", false, popup);
    }
}

/// `about` is its tooltip, and may be empty.
fn item(label: &str, intent: &Intent, about: &str) -> Element {
    let about = (!about.is_empty()).then_some(about);
    text("button", label).sends(intent).sets(IS_MENU_OPEN, false).set_some("title", about)
}

fn switch(label: &str, is_on: bool, intent: &Intent, about: &str) -> Element {
    let item = item(&format!("{label}: {}", if is_on { "on" } else { "off" }), intent, about);
    item.set("role", "switch").set("aria-label", label).set("aria-checked", is_on)
}

fn main_items(view: &PageView) -> Vec<Element> {
    let node = Intent::OpenNode(Some(view.selected.and_then(Thing::node).unwrap_or(NodeId(0))));
    let plan = Intent::ShowNewCluster(true);
    let mut items = vec![
        item("Look inside a node", &node, "Pull the selected node, or the first one, out of its rack"),
        item("New cluster", &plan, "Describe your own cluster, and see what a change would do"),
        item("Share", &Intent::Share, "Get a link to this run, or HTML to embed it"),
        item("Export", &Intent::Export(ExportIntent::Open), "Save metrics, charts or the scenario"),
        item(
            "Open a file",
            &Intent::OpenFilePicker,
            "A job trace, slurm.conf, snapshot, scenario, lab or incident",
        ),
        item("Your files", &Intent::Import(ImportIntent::Show), "The files that you have opened"),
    ];
    if let Some(Cover { menu_item: (label, intent, about), .. }) = &view.scene.cover {
        // There is no node to look into.
        items[0] = item(label, intent, about);
    }
    if view.lab.as_ref().is_some_and(|lab| lab.step_number.is_some()) {
        items.insert(
            0,
            item(
                "Copy and edit this lab",
                &Intent::Teach(TeachIntent::CopyLab),
                "Reword it, translate it or add exercises",
            ),
        );
    }
    if view.bar.can_check {
        let about = "Compare the replay's waits with those that your trace recorded";
        items.push(item("Replay check", &Intent::ShowReplayCheck(true), about));
    }
    let about = "Show the scene with a large caption, one step at a time";
    items.extend([
        text("hr", ""),
        switch("Captions", view.state.captions(), &Intent::ToggleCaptions, ""),
        switch("Presenter view", view.state.projector, &Intent::ToggleProjector, about),
        item("Switch theme", &Intent::ToggleTheme, ""),
        item("Shortcuts and legend", &Intent::ToggleHelp, ""),
    ]);
    items.extend(view.has_essay.then(|| item("Essay: Why is my job pending?", &Intent::OpenEssay, "")));
    items.extend(view.has_manual.then(|| item("Manual", &Intent::OpenManual, "")));
    items
}

/// What a desktop has in the action bar, on the timeline and in the corners of the scene.
fn run_items(ctx: &Context, view: &PageView, out: &mut Outbox) -> Vec<Element> {
    let mut items = vec![text("hr", ""), speed_slider(ctx, &view.bar, out)];
    items.extend(
        view.scene.size.iter().flat_map(|menu| &menu.items).map(|(label, intent)| item(label, intent, "")),
    );
    if view.scene.cover.is_some() {
        return items;
    }
    items.push(item("Draw a partition", &Intent::TakePen(Some(CutDirection::Both)), ""));
    items.extend(menu_sliders(&view.scene.controls).filter(|_| view.lab.is_none()).map(choice_buttons));
    items.extend(baseline_items(view).iter().map(|(label, intent, about)| item(label, intent, about)));
    items.extend((!view.tape.live).then(|| item("Return to the present", &Intent::GoLive, "")));
    for (branch, name) in view.tape.branches.iter().enumerate() {
        if branch != view.tape.branch {
            items.push(item(&format!("Timeline {}: {name}", branch + 1), &Intent::SwitchBranch(branch), ""));
        }
    }
    items.push(text("hr", ""));
    items.extend(jump_items().map(|(label, intent)| item(&label, &intent, "")));
    items.extend([text("hr", ""), crate::legend::color_choice(&view.legend, UiColours::of_context(ctx))]);
    items
}

/// A slider of the action bar as two buttons, so that each step is one action.
fn choice_buttons(choice: &Choice) -> Element {
    let step = |sign, verb, index| {
        let button = text("button", sign).set("aria-label", format!("{verb} {}", choice.name.to_lowercase()));
        match choice.pick(index) {
            Some(intent) => button.sends(&intent).repeats(),
            None => button.set("aria-disabled", true),
        }
    };
    let value = text("span", format!("{}: {}", choice.name, choice.value()));
    group(
        "div.stepper",
        [
            value,
            step("−", "Decrease", choice.current.wrapping_sub(1)),
            step("+", "Increase", choice.current + 1),
        ],
    )
}

fn speed_slider(ctx: &Context, view: &ActionBarView, out: &mut Outbox) -> Element {
    const NAME: &str = "Speed";
    let chosen = html::number(ctx, NAME).filter(|_| html::was_set(ctx, NAME));
    out.extend(chosen.and_then(|tick| pace::STEPS.get(tick)).map(|speed| Intent::SetSpeed(*speed)));
    let speed = pace::words(view.pace.speed);
    let actual = view.actual_speed.as_ref().map(|actual| format!("Actual speed: {actual}"));
    let slider = html::input(NAME, chosen.unwrap_or_else(|| crate::speed::tick(view.pace.speed)));
    let slider = slider.set("type", "range").set("max", pace::STEPS.len() - 1).set("aria-valuetext", &speed);
    let actual = text("span.muted", actual.unwrap_or_default());
    group("div.speed", [text("span", format!("Speed: {speed}")), actual, slider])
}
