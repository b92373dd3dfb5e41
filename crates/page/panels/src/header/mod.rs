//! The header of every place: the breadcrumb, then Scenes, Learn, Details and the menu.

mod breadcrumb;
mod menu;

use egui::{Context, Rangef, Rect, Ui, pos2, vec2};
use switchyard_controls::intent::{FullPage, Intent, LabIntent, Tab};
use switchyard_view::embed::Controls;

pub(crate) use self::breadcrumb::home_link;
pub(crate) use self::menu::main_menu_ui;
use crate::html::{self, Element, group, icon, path, text};
use crate::page::PageView;
use crate::panel_layout::LayoutKind;
use crate::widgets::tooltip;

const SCENES: f32 = 70.0;
const LEARN: f32 = 62.0;
const DETAILS: f32 = 94.0;
const MENU: f32 = 42.0;
/// The breadcrumb folds rather than leave less than this to a headline in its row.
const HEADLINE_WIDTH: f32 = 560.0;

/// Where the header's parts are. This depends only on the page's size, so they stay put from place to place.
#[derive(Clone, Copy)]
pub(crate) struct HeaderPlaces {
    kind: LayoutKind,
    row: Rect,
    pub(crate) buttons: Rect,
    /// Whether Learn and Details are in the menu.
    is_narrow: bool,
}

impl HeaderPlaces {
    pub(crate) fn of(ctx: &Context) -> Self {
        let page = ctx.content_rect();
        let kind = LayoutKind::of(page, Controls::Full);
        let (left, right, height) = match kind {
            LayoutKind::Desktop => (24.0, 16.0, 34.0),
            LayoutKind::Compact => (14.0, 4.0, 30.0),
            LayoutKind::Tablet | LayoutKind::Phone => (14.0, 4.0, 44.0),
        };
        let corner = pos2(left, (kind.header_height() - height) / 2.0);
        let row = Rect::from_min_size(corner, vec2(page.width() - left - right, height));
        let is_narrow = page.width() < 600.0;
        let width = SCENES + MENU + if is_narrow { 0.0 } else { LEARN + DETAILS };
        HeaderPlaces { kind, row, buttons: row.with_min_x(row.right() - width), is_narrow }
    }

    fn breadcrumb_room(self) -> f32 {
        let room = self.buttons.left() - self.row.left();
        if self.kind == LayoutKind::Desktop { (room - HEADLINE_WIDTH).max(310.0) } else { room }
    }

    /// What the breadcrumb and the buttons leave to a desktop's headline.
    pub(crate) fn headline_range(self, ctx: &Context, view: &PageView) -> Rangef {
        let width = breadcrumb::Folding::of(ctx, &view.breadcrumb, self.breadcrumb_room()).width;
        Rangef::new(self.row.left() + width + 20.0, self.buttons.left() - 8.0)
    }
}

pub(crate) fn header_ui(ui: &Ui, view: &PageView) {
    let places = HeaderPlaces::of(ui.ctx());
    html::show(ui, "header", places.row, masthead(ui.ctx(), view, places));
}

/// The header and headline of a page that covers the scene.
pub(crate) fn page_header(ctx: &Context, view: &PageView, headline: &str) -> Element {
    let places = HeaderPlaces::of(ctx);
    let (row, right) = (places.row, ctx.content_rect().right() - places.row.right());
    let escape = text("span", "").sends(&Intent::Escape).set("data-closes", "").set("hidden", "");
    let tag = if places.kind == LayoutKind::Desktop { "div.page-header.one-row" } else { "div.page-header" };
    let range = places.headline_range(ctx, view);
    let headline = group("div.headline", [text("h2", headline)])
        .set("--left", format!("{}px", range.min))
        .set("--right", format!("{}px", ctx.content_rect().right() - range.max));
    group(tag, [masthead(ctx, view, places), headline, escape])
        .set("--inset", format!("{0}px {right}px {0}px {1}px", row.top(), row.left()))
        .set("--row", format!("{}px", row.height()))
}

fn masthead(ctx: &Context, view: &PageView, places: HeaderPlaces) -> Element {
    let mut parts = vec![breadcrumb::breadcrumb(ctx, view, places.breadcrumb_room())];
    if view.options.controls != Controls::Full {
        return group("div.masthead", parts);
    }
    let button = |label, width: f32| text("button", label).set("--width", format!("{width}px"));
    let scenes = Intent::ShowPage(Some(FullPage::Scenes));
    parts.push(button("Scenes", SCENES).sends(&scenes).set("title", "Choose another scene"));
    if !places.is_narrow {
        let learn = Intent::Lab(LabIntent::ShowList);
        let about = tooltip("Short guided labs, and incidents to diagnose", &learn);
        parts.push(button("Learn", LEARN).sends(&learn).set("title", about));
        let details =
            button("", DETAILS).with([icon([path("M1 2h12v10H1zM8.7 2v10")]), text("span", "Details")]);
        parts.push(if has_details(view) {
            let intent = details_intent(view);
            let about = tooltip("Jobs, metrics, the Raft log, events and a terminal", &intent);
            details.sends(&intent).set("title", about).set("aria-pressed", is_details_open(view))
        } else {
            details.set("aria-disabled", true)
        });
    }
    let dots = path("M1 7h.01M7 7h.01M13 7h.01").set("stroke-width", 3.4).set("stroke-linecap", "round");
    let (menu, _) = button("", MENU).with([icon([dots])]).disclosure(ctx, menu::IS_OPEN);
    parts.push(menu.set("aria-label", "Menu"));
    group("div.masthead", parts)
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
