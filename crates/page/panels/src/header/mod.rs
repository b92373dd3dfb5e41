//! The header of every place: the breadcrumb, then Scenes, Learn, Details and the menu. Present has its demos instead of the first two.

mod breadcrumb;
mod menu;

use egui::Context;
use switchyard_controls::intent::{FullPage, Intent, LabIntent, Tab};
use switchyard_view::embed::Controls;

pub(crate) use self::menu::main_menu_ui;
use crate::html::{self, Element, MenuId, Region, Slot, group, icon, path, text};
use crate::page::{LayoutKind, ONE_ROW, PageView};
use crate::present::demonstrations;
use crate::widgets::tooltip;

/// Whether Learn and Details are in the menu.
fn is_narrow(ctx: &Context) -> bool {
    ctx.content_rect().width() < ONE_ROW
}

pub(crate) fn header_ui(ctx: &Context, view: &PageView) {
    // A desktop's header shares its row with the caption, which paints the background.
    let is_desktop = LayoutKind::of(ctx, Controls::Full) == LayoutKind::Desktop;
    let region = if is_desktop { Region::Clear } else { Region::Backdrop };
    region.show(ctx, "navigation", Slot::Top, |ui| html::show(ui, "header", masthead(ctx, view)));
}

/// The header and headline of a page that covers the scene.
pub(crate) fn page_header(ctx: &Context, view: &PageView, headline: &str) -> Element {
    let escape = text("span", "").sends(&Intent::Escape).set("data-closes", "").set("hidden", "");
    group("div.page-header", [masthead(ctx, view), text("h2", headline), escape])
        .set("data-kind", format_args!("{:?}", LayoutKind::of(ctx, Controls::Full)))
}

fn masthead(ctx: &Context, view: &PageView) -> Element {
    let breadcrumb = breadcrumb::breadcrumb(ctx, view);
    if view.options.controls != Controls::Full {
        return group("div.masthead", [breadcrumb]);
    }
    let present = view.present.as_ref().filter(|_| has_details(view));
    let mut parts = match present {
        Some(present) => vec![demonstrations(ctx, present)],
        None => places(ctx),
    };
    parts.extend((!is_narrow(ctx)).then(|| details_button(view)));
    parts.extend(present.map(|_| text("button", "Exit").sends(&Intent::ToggleProjector)));
    let dots = path("M1 7h.01M7 7h.01M13 7h.01").set("stroke-width", 3.4).set("stroke-linecap", "round");
    parts.push(group("button", [icon([dots])]).toggles_menu(ctx, MenuId::Main).set("aria-label", "Menu"));
    group("div.masthead", [breadcrumb, group("div.header-buttons", parts)])
}

/// The buttons that lead away from the run.
fn places(ctx: &Context) -> Vec<Element> {
    let (scenes, learn) = (Intent::ShowPage(Some(FullPage::Scenes)), Intent::Lab(LabIntent::ShowList));
    let about = tooltip("Short guided labs, and incidents to diagnose", &learn);
    let mut buttons = vec![text("button", "Scenes").sends(&scenes).set("title", "Choose another scene")];
    buttons.extend((!is_narrow(ctx)).then(|| text("button", "Learn").sends(&learn).set("title", about)));
    buttons
}

fn details_button(view: &PageView) -> Element {
    let button = group("button", [icon([path("M1 2h12v10H1zM8.7 2v10")]), text("span", "Details")]);
    if !has_details(view) {
        return button.set("aria-disabled", true);
    }
    let intent = details_intent(view);
    let about = tooltip("Jobs, metrics, the Raft log, events and a terminal", &intent);
    button.sends(&intent).set("title", about).set("aria-pressed", is_details_open(view))
}

fn has_details(view: &PageView) -> bool {
    view.location.page().is_none() && view.location.workspace().is_none()
}

fn is_details_open(view: &PageView) -> bool {
    view.location.details().is_some() && !view.shows_attempts()
}

fn details_intent(view: &PageView) -> Intent {
    // The view that was open last is the script's, which would hide the scene.
    if view.shows_attempts() || view.location.is_in_replay() && !is_details_open(view) {
        Intent::OpenTab(Tab::Queue)
    } else {
        Intent::ToggleDock
    }
}
