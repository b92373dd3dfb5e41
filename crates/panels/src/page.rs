//! The whole page: which panels there are, in areas of their own, so that each owns the pointer over it.
//!
//! Plain egui: views in, intents out, and what is left to the scene.

use egui::style::ScrollStyle;
use egui::{Area, Context, Frame, Id, Margin, Order, Pos2, Rect, ScrollArea, Stroke, Ui, pos2, vec2};
use switchyard_view::card::CardView;
use switchyard_view::import::Dialog;
use switchyard_view::inspector::InspectorView;
use switchyard_view::intent::Tab;
use switchyard_view::lab::LabView;
use switchyard_view::legend::LegendView;
use switchyard_view::menu::MenuView;
use switchyard_view::panel_layout::{self, Contents, PanelLayout, Width, places};
use switchyard_view::scene_state::Thing;
use switchyard_view::tape::TapeView;
use switchyard_view::topbar::TopbarView;

use crate::card::{card_ui, coach_ui, strip_ui};
use crate::dock::dock_ui;
use crate::focus::{KeyboardScroll, paint_focus_ring};
use crate::help::help_ui;
use crate::import::import_ui;
use crate::inspector::inspector_ui;
use crate::lab::lab_ui;
use crate::legend::{colouring_ui, legend_size, paint_legend};
use crate::menu::menu_ui;
use crate::outbox::Outbox;
use crate::policy::policy_ui;
use crate::summary::summary_ui;
use crate::tab::TabView;
use crate::tape::tape_ui;
use crate::toast::{Toast, toast_ui};
use crate::topbar::topbar_ui;
use crate::ui_colours::UiColours;
use crate::widgets::card;

/// All that the page shows.
#[derive(Debug)]
pub struct PageView {
    /// The bar on top.
    pub topbar: TopbarView,
    /// What happened when.
    pub tape: TapeView,
    /// The card beside the scene.
    pub card: CardView,
    /// The lab that takes its place.
    pub lab: Option<LabView>,
    /// What the colours of jobs stand for.
    pub legend: LegendView,
    pub selected: Option<Thing>,
    /// The same, explained.
    pub inspector: Option<InspectorView>,
    /// The open tab; none while the dock is folded.
    pub tab: Option<TabView>,
    /// The visitor's files.
    pub import: Option<Dialog>,
    /// Whether keys and marks are shown.
    pub help: bool,
    /// Whether the policies to choose from are shown.
    pub policies: bool,
    /// What can be done to a thing, while that is asked.
    pub menu: Option<MenuView>,
}

/// Draws the page at `now`, the page's time in seconds; returns what is left to the scene. `toast` is what just happened, `crown`
/// where the leader's crown is seen.
pub fn page_ui(
    ctx: &Context,
    view: &PageView,
    (toast, crown): (&Toast, Option<Pos2>),
    now: f64,
    out: &mut Outbox,
) -> Rect {
    let page = plain(ctx.content_rect());
    // The Now tab tells about a job itself; where room is scarce, the inspector would lie on that.
    let is_now = matches!(view.tab, Some(TabView::Now(_)));
    let has_answer = matches!(&view.tab, Some(TabView::Now(now)) if now.answer.is_some());
    let is_told =
        has_answer && matches!(view.selected, Some(Thing::Job(_))) && Width::of(page.width()) != Width::Wide;
    let places = places(
        page,
        Contents {
            tab: view.tab.as_ref().map(TabView::tab),
            inspecting: view.inspector.is_some() && !is_told,
            lab: view.lab.is_some(),
            large_terminal: view.lab.as_ref().is_some_and(|lab| lab.needs_terminal),
        },
    );
    let free = rect(places.free);
    let asks =
        view.card.asks() && view.lab.is_none() && view.inspector.is_none() && places.width != Width::Narrow;
    let crown = crown.filter(|at| asks && !is_now && free.contains(*at));
    // In the order in which Tab goes through them.
    card_area(ctx, view, (&places, crown.is_some()), out);
    if let Some(crown) = crown {
        coach_ui(ctx, crown, out);
    }
    bars(ctx, view, &places, out);
    let inspector = places.inspector.map(rect).zip(view.inspector.as_ref());
    let inspector = inspector
        .map(|(rect, inspector)| floating(ctx, "inspector", rect, |ui| inspector_ui(ui, inspector, out)));
    let legend = legend_size(&view.legend, free.width());
    let corner = match places.width {
        // Beside the lane, not on it: as far right as the inspector lets it.
        Width::Wide => {
            let (right, bottom) = (ctx.content_rect().right(), free.bottom() - 10.0);
            let top = bottom - legend.y - 12.0;
            let is_free = inspector.is_none_or(|inspector| inspector.bottom() < top);
            Some(pos2(if is_free { right - 14.0 } else { free.right() - 2.0 }, bottom))
        }
        Width::Middle if places.card.is_none() => Some(free.right_bottom() - vec2(8.0, 6.0)),
        // There its menu has the legend.
        Width::Middle | Width::Narrow => None,
    };
    if let Some(corner) = corner {
        // Above the words of the scene, which may come to lie there when the camera moves.
        let painter = ctx.layer_painter(egui::LayerId::new(Order::Middle, Id::new("legend")));
        paint_legend(&painter, corner, (&view.legend, free.width()), UiColours::of_context(ctx));
    }
    // At the end no job is left to colour, and the summary may lie there.
    if view.card.summary.is_none() {
        let chip =
            Area::new(Id::new("colouring")).order(Order::Middle).fixed_pos(free.min + vec2(12.0, 12.0));
        chip.fade_in(false).show(ctx, |ui| colouring_ui(ui, &view.legend, out));
    }
    // The import report says by itself what the toast would say, and the toast would lie on it.
    if toast.is_shown(now) && view.import.is_none() {
        // Where neither the queue, the legend nor the strip of buttons is.
        let (at, pivot) = match places.width {
            Width::Wide | Width::Middle if view.inspector.is_none() => {
                (pos2(ctx.content_rect().right() - 12.0, free.top() + 12.0), egui::Align2::RIGHT_TOP)
            }
            Width::Wide => (free.center_bottom() - vec2(0.0, 52.0), egui::Align2::CENTER_BOTTOM),
            Width::Middle => (free.center_top() + vec2(0.0, 8.0), egui::Align2::CENTER_TOP),
            Width::Narrow if view.card.summary.is_some() => (free.center_bottom(), egui::Align2::CENTER_TOP),
            // Below the choice of colours.
            Width::Narrow => (free.center_top() + vec2(0.0, 46.0), egui::Align2::CENTER_TOP),
        };
        toast_area(ctx, toast, at, pivot);
    }
    dialogs(ctx, view, out);
    free
}

pub(crate) fn toast_area(ctx: &Context, toast: &Toast, at: Pos2, pivot: egui::Align2) {
    let area = Area::new(toast.id()).order(Order::Foreground).pivot(pivot).fixed_pos(at);
    area.interactable(false).show(ctx, |ui| toast_ui(ui, toast));
}

/// What lies over all panels.
pub(crate) fn dialogs(ctx: &Context, view: &PageView, out: &mut Outbox) {
    Area::new(Id::new("dialogs")).order(Order::Background).fixed_pos(Pos2::ZERO).interactable(false).show(
        ctx,
        |ui| {
            if view.help {
                help_ui(ui, out);
            }
            if let Some(import) = &view.import {
                import_ui(ui, import, out);
            }
        },
    );
    if let Some(menu) = &view.menu {
        menu_ui(ctx, menu, out);
    }
    paint_focus_ring(ctx);
}

fn bars(ctx: &Context, view: &PageView, places: &PanelLayout, out: &mut Outbox) {
    let colours = UiColours::of_context(ctx);
    let bar = Frame::new().fill(colours.panel);
    let (top, dock) = (rect(places.top), rect(places.dock));
    area(ctx, "top", top, bar.inner_margin(Margin::symmetric(12, 0)), |ui| {
        topbar_ui(ui, &view.topbar, out);
    });
    area(ctx, "dock", dock, bar, |ui| {
        let tabs: &[Tab] = match places.width {
            Width::Narrow => &Tab::NARROW,
            Width::Wide | Width::Middle => &Tab::WIDE,
        };
        dock_ui(ui, (tabs, places.tabs), view.tab.as_ref(), &view.topbar, view.selected, out);
    });
    area(ctx, "tape", rect(places.tape), bar, |ui| tape_ui(ui, &view.tape, out));
    let edges = ctx.layer_painter(egui::LayerId::new(Order::Middle, Id::new("tape")));
    edges.hline(dock.x_range(), dock.bottom(), Stroke::new(1.0, colours.line));
    let edges = ctx.layer_painter(egui::LayerId::new(Order::Middle, Id::new("dock")));
    let line = Stroke::new(1.0, colours.line);
    edges.hline(dock.x_range(), dock.top(), line);
    let edges = ctx.layer_painter(egui::LayerId::new(Order::Middle, Id::new("top")));
    edges.hline(top.x_range(), top.bottom() - 0.5, line);
}

/// The lab, the summary or the card: beside the scene, or in the strip below it.
fn card_area(ctx: &Context, view: &PageView, (places, coached): (&PanelLayout, bool), out: &mut Outbox) {
    let summary = view.card.summary.as_ref();
    let contents = |ui: &mut Ui| {
        scrolling(ui, &mut |ui| match (&view.lab, summary) {
            (Some(lab), _) => lab_ui(ui, lab, view.card.baseline.as_ref(), false, out),
            (None, Some(summary)) => summary_ui(ui, summary, view.card.previous.as_ref(), out),
            (None, None) if places.card.is_some() => card_ui(ui, (&view.card, coached), view.policies, out),
            (None, None) => strip_ui(ui, (&view.card, coached), view.policies, out),
        });
    };
    if let Some(card) = summary.map_or(places.card, |_| Some(places.summary)) {
        floating(ctx, "card", rect(card), contents);
    } else if let Some(strip) = places.strip {
        let frame =
            Frame::new().fill(UiColours::of_context(ctx).panel).inner_margin(Margin::symmetric(12, 6));
        area(ctx, "strip", rect(strip), frame, contents);
    }
    // The open list has the keyboard, so it must be seen even where no card has its button.
    let has_button = view.lab.is_none() && summary.is_none() && places.card.or(places.strip).is_some();
    if view.policies && !has_button {
        lone_policies(ctx, view, rect(places.free), out);
    }
}

pub(crate) fn lone_policies(ctx: &Context, view: &PageView, free: Rect, out: &mut Outbox) {
    let chooser =
        Area::new(Id::new("policy")).order(Order::Foreground).fixed_pos(free.min + vec2(12.0, 12.0));
    chooser.fade_in(false).show(ctx, |ui| policy_ui(ui, &view.card.policy, true, 180.0, out));
}

/// A card's contents may be longer than their room; a bar in sight says so.
pub(crate) fn scrolling(ui: &mut Ui, add: &mut dyn FnMut(&mut Ui)) {
    ui.spacing_mut().scroll = ScrollStyle { foreground_color: true, bar_width: 4.0, ..ScrollStyle::solid() };
    let scroll = ScrollArea::vertical().auto_shrink([false, true]).min_scrolled_height(0.0);
    scroll.max_height(ui.available_height()).show_with_keys(ui, add);
}

/// A plain rectangle, as egui has it.
pub(crate) fn rect(of: panel_layout::Rect) -> Rect {
    Rect::from_min_max(pos2(of.left, of.top), pos2(of.right, of.bottom))
}

/// A rectangle of egui's, plain.
pub fn plain(of: Rect) -> panel_layout::Rect {
    panel_layout::Rect { left: of.left(), top: of.top(), right: of.right(), bottom: of.bottom() }
}

/// A panel that fills its rectangle.
pub(crate) fn area(ctx: &Context, name: &str, rect: Rect, frame: Frame, add: impl FnOnce(&mut Ui)) {
    let area =
        Area::new(Id::new(name)).order(Order::Middle).fixed_pos(rect.min).movable(false).constrain(false);
    area.fade_in(false).show(ctx, |ui| {
        ui.set_clip_rect(rect);
        ui.set_min_size(rect.size());
        ui.set_max_size(rect.size());
        let margin = frame.inner_margin.sum();
        frame.show(ui, |ui| {
            ui.set_min_size(rect.size() - margin);
            ui.set_max_size(rect.size() - margin);
            add(ui);
        });
    });
}

/// A card that is as high as it needs to be, within its rectangle. Tells where it lies.
fn floating(ctx: &Context, name: &str, rect: Rect, add: impl FnOnce(&mut Ui)) -> Rect {
    let area =
        Area::new(Id::new(name)).order(Order::Middle).fixed_pos(rect.min).movable(false).constrain(false);
    let shown = area.fade_in(false).show(ctx, |ui| {
        let frame = card(ui);
        let inner = rect.size() - frame.inner_margin.sum();
        frame.show(ui, |ui| {
            ui.set_width(inner.x);
            ui.set_max_height(inner.y);
            add(ui);
        });
    });
    shown.response.rect
}
