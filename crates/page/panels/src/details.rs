//! The Details card: one row of tabs, the open tab's tools, and its view.

use egui::{Align, Align2, Layout, Rect, Response, Sense, Ui, UiBuilder, WidgetInfo, WidgetType, vec2};
use switchyard_controls::intent::{Intent, Tab};
use switchyard_lessons::lab::LabView;
use switchyard_view::embed::Controls;

use crate::access::{Accessible, group};
use crate::control::{Control, Look, paint_text, row_in, take_left, take_right, take_top, text_width};
use crate::copy::{copy_ui, has_tables};
use crate::html::{self, Element, room};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::tab::TabView;
use crate::table::{ROOMY, paint_divider};
use crate::tooltip::HasTooltip;
use crate::ui_colors::UiColors;
use crate::widgets::{close_button_at, has_keys, medium_font, muted, strong, strong_font, tooltip};
use crate::{events, gantt, inspector, invariants, jobs, metrics_tab, raft, terminal};

/// Below this height, a lab's view needs the room of the tabs.
const LOW_IN_LAB: f32 = 250.0;
/// From this height on, the card has generous spacing.
const HIGH: f32 = 400.0;
const ICON_BUTTON: f32 = 32.0;

impl PageView {
    /// The look of a view's main button. In a lab, the step's own button is the gold one.
    pub(crate) const fn main_look(&self) -> Look {
        if self.lab.is_some() { Look::Raised } else { Look::Gold }
    }
}

/// An embed shows only the view that its host or its lab asked for.
pub(crate) fn details_ui(ui: &mut Ui, page: &PageView, view: &TabView, controls: Controls, out: &mut Outbox) {
    let card = ui.max_rect();
    let (is_wide, is_high) = (card.width() >= ROOMY + 40.0, card.height() >= HIGH);
    let is_cramped = |lab: &LabView| card.height() < LOW_IN_LAB || lab.is_focused && !is_wide;
    let has_tabs = controls == Controls::Full && !page.lab.as_ref().is_some_and(is_cramped);
    let (mut rest, gap) =
        (card.shrink2(vec2(if is_wide { 20.0 } else { 12.0 }, 0.0)), if is_high { 12.0 } else { 6.0 });

    let mut top = take_top(
        &mut rest,
        if is_high {
            46.0
        } else if has_tabs {
            38.0
        } else {
            32.0
        },
    );
    paint_divider(ui, card.with_max_y(top.bottom()));
    rest.min.y += gap;
    let mut tools = has_tabs.then(|| take_top(&mut rest, if has_keys(ui) { 32.0 } else { 38.0 }));
    top.max.x += 10.0;
    let square = |cell: Rect| Rect::from_center_size(cell.center(), vec2(cell.width(), ICON_BUTTON));
    let close = (controls != Controls::None)
        .then(|| square(take_right(&mut top, if card.width() < 340.0 { 24.0 } else { ICON_BUTTON })));
    // The tabs keep their places whether or not the view has something to copy.
    let copy = match &mut tools {
        Some(tools) if !is_wide => {
            has_tables(page, view).then(|| take_right(tools, ICON_BUTTON - 4.0).translate(vec2(6.0, 0.0)))
        }
        _ => close.map(|_| take_right(&mut top, ICON_BUTTON)),
    };
    if has_tabs {
        tabs_ui(ui, top, page, view.tab().parent(), out);
    } else {
        title_ui(ui, top, view);
    }
    if let Some(place) = copy {
        copy_ui(ui, square(place), page, view);
    }
    if close.is_some_and(|place| close_button_at(ui, place, "Close").clicked()) {
        out.push(Intent::ToggleDock);
    }
    if let Some(row) = tools {
        tools_ui(ui, row, page, view, out);
        rest.min.y += gap - 4.0;
    }

    // An id for each view, or they would share one scroll position.
    let ui = &mut column_in(ui, view.tab().name(), rest.with_max_y((rest.bottom() - 6.0).max(rest.top())));
    group(ui, || format!("{} panel", view.tab().name()));
    if let Some(summary) = summary(view).filter(|_| card.height() >= 300.0 && page.lab.is_none()) {
        summary_ui(ui, summary);
    }
    view_ui(ui, page, view, (controls, has_tabs), out);
}

pub(crate) fn column_in(ui: &mut Ui, name: &str, rect: Rect) -> Ui {
    ui.new_child(UiBuilder::new().id_salt(name).max_rect(rect).layout(Layout::top_down(Align::Min)))
}

/// Places HTML in a part of the card, which it scrolls within.
pub(crate) fn scrolling_html(ui: &Ui, rect: Rect, name: &str, content: Element) -> Element {
    let corner = rect.min - room(ui.ctx(), "details").unwrap_or(rect).min;
    let scroller =
        html::group("div.output-room.scroller", [content]).set("role", "group").set("aria-label", name);
    let placed = scroller.length("--left", corner.x).length("--top", corner.y);
    placed.length("--width", rect.width()).length("--height", rect.height())
}

fn summary(view: &TabView) -> Option<&str> {
    match view {
        TabView::Gantt(view) => Some(&view.answer),
        TabView::Events(view) => Some(&view.summary),
        _ => None,
    }
}

/// The sentence above a view.
pub(crate) fn summary_ui(ui: &mut Ui, sentence: &str) -> Response {
    ui.label(strong(sentence, if ui.available_width() >= ROOMY { 17.0 } else { 15.0 }))
}

fn view_ui(
    ui: &mut Ui,
    page: &PageView,
    view: &TabView,
    (controls, has_tools): (Controls, bool),
    out: &mut Outbox,
) {
    match view {
        TabView::Jobs(view) => jobs::jobs_ui(ui, page, view, out),
        TabView::Queues { view, has_leader } => {
            crate::queues::tab_ui(ui, view.as_ref(), *has_leader, page.selected, out);
        }
        TabView::Gantt(view) => gantt::gantt_ui(ui, view, page.selected, out),
        TabView::Raft(view) => raft::raft_ui(ui, view, out),
        TabView::Invariants(view) => invariants::invariants_ui(ui, view, out),
        // A lab's text may refer to any of the charts.
        TabView::Charts(view) => {
            metrics_tab::metrics_tab_ui(ui, page, view, has_tools && page.lab.is_none(), out);
        }
        TabView::Inference(view) => {
            // A lab and an embed without controls keep their run.
            let can_restart = page.lab.is_none() && controls != Controls::None;
            crate::inference::inference_ui(ui, view.as_deref(), can_restart, page.scene.name.is_some(), out);
        }
        TabView::Events(view) => events::events_ui(ui, view),
        TabView::Terminal(view) => {
            terminal::terminal_ui(ui, view, page.lab.as_ref().map_or(&[], |lab| &lab.highlight), out);
        }
        TabView::Compare(view) => crate::compare::compare_ui(ui, view, out),
        TabView::Selected(Some(view)) => inspector::inspector_ui(ui, view, page.lab.is_some(), out),
        TabView::Selected(None) => {
            ui.label(muted(ui, "Select a rack, node, replica or job in the scene."));
        }
    }
}

/// A view that isn't part of any tab has its title here instead.
fn tools_ui(ui: &mut Ui, mut row: Rect, page: &PageView, view: &TabView, out: &mut Outbox) {
    match view {
        TabView::Jobs(view) => jobs::tools_ui(ui, row, page, Some(view.queue.filter), out),
        TabView::Queues { .. } => jobs::tools_ui(ui, row, page, None, out),
        TabView::Gantt(view) => gantt::tools_ui(ui, row, view, page.lab.is_none(), out),
        TabView::Raft(_) => raft::tools_ui(ui, row, page, false, out),
        TabView::Invariants(_) => raft::tools_ui(ui, row, page, true, out),
        TabView::Charts(view) if page.lab.is_none() => {
            metrics_tab::tools_ui(ui, row, page, Tab::Charts, Some(view), out);
        }
        TabView::Inference(_) | TabView::Compare(_) => {
            metrics_tab::tools_ui(ui, row, page, view.tab(), None, out);
        }
        TabView::Events(view) => events::filter_ui(&mut column_in(ui, "tools", row), view.filter, out),
        TabView::Terminal(view) => {
            terminal::shortcuts_ui(&mut row_in(ui, "tools", row, Align::Min), view, out);
        }
        TabView::Selected(Some(_)) => {
            let clear = Control::new("Deselect", Look::Quiet).size(14.0);
            let place = take_right(&mut row, clear.width(ui));
            title_ui(ui, row, view);
            clear.sends(ui, place, Intent::Select(None), "", out);
        }
        _ => title_ui(ui, row, view),
    }
}

fn tabs_ui(ui: &Ui, mut row: Rect, page: &PageView, open: Tab, out: &mut Outbox) {
    let size = if row.width() >= 400.0 { 16.0 } else { 14.0 };
    let width = |tab: Tab| text_width(ui, tab.name(), medium_font(size)).ceil();
    let padding = ((row.width() + 3.0 - Tab::ROW.into_iter().map(width).sum::<f32>()) / 6.0).clamp(6.0, 28.0);
    row.min.x -= padding / 2.0;
    for tab in Tab::ROW {
        let view = if tab == Tab::Charts { metrics_tab::first_view(page) } else { tab };
        let (cell, intent) = (take_left(&mut row, width(tab) + padding), Intent::OpenTab(view));
        let control =
            Control::new(tab.name(), if tab == open { Look::Plain } else { Look::Quiet }).size(size);
        let response = control.show(ui, ui.id().with(("tab", tab.name())), cell.shrink2(vec2(0.0, 4.0)));
        response.widget_info(|| WidgetInfo::selected(WidgetType::Button, true, tab == open, tab.name()));
        if tab == open {
            let line = cell.shrink2(vec2(padding / 2.0 - 1.0, 0.0)).with_min_y(cell.bottom() - 2.0);
            ui.painter().rect_filled(line, 0.0, UiColors::of(ui).text);
        }
        if response.shortcut(&intent).tooltip(tooltip(tab.name(), &intent)).clicked() {
            out.push(intent);
        }
    }
}

fn title_ui(ui: &Ui, row: Rect, view: &TabView) {
    let title = if let TabView::Selected(Some(view)) = view { &view.title } else { view.tab().name() };
    let text = paint_text(ui, row, Align2::LEFT_CENTER, title, strong_font(17.0), UiColors::of(ui).text);
    let response = ui.interact(text, ui.id().with("title"), Sense::hover());
    response.widget_info(|| WidgetInfo::labeled(WidgetType::Label, true, title));
    response.heading();
}
