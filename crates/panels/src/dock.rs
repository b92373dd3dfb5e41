//! The dock: tabs, and the panel of the one that is open. On a narrow page it is a sheet.

use egui::{Align, CornerRadius, Label, Layout, Rect, RichText, ScrollArea, Sense, Stroke, Ui, pos2, vec2};
use switchyard_view::intent::{Intent, Tab};
use switchyard_view::keymap::key_for;
use switchyard_view::mark::Mark;
use switchyard_view::panel_layout::MIDDLE;
use switchyard_view::raft::RaftView;
use switchyard_view::scene_state::Thing;
use switchyard_view::topbar::TopbarView;

use crate::access::{Accessible, group};
use crate::charts::charts_ui;
use crate::events::{events_ui, filter_ui};
use crate::focus::KeyboardScroll;
use crate::gantt::{gantt_legend, gantt_ui, lanes_switch};
use crate::inspector::inspector_ui;
use crate::invariants::invariants_ui;
use crate::marks::{Icon, paint_mark};
use crate::message::next_ui;
use crate::outbox::Outbox;
use crate::queue::{self, queue_ui};
use crate::raft::raft_ui;
use crate::tab::TabView;
use crate::terminal::{shortcuts_ui, terminal_ui};
use crate::ui_colours::UiColours;
use crate::widgets::{icon_button, medium_font, muted, small, tooltip};

/// From this width on, the tools of a tab have all the room that they want beside the tabs.
const ROOMY: f32 = 1_210.0;
/// From this width on they stand beside the tabs at all. The tabs move closer together up to `ROOMY`.
const BESIDE: f32 = 790.0;
/// Below this width the tools leave no room for the last tab, which the menu of the top bar opens too.
const ALL_TABS: f32 = 900.0;

/// The dock. `view` is none while it is folded.
pub(crate) fn dock_ui(
    ui: &mut Ui,
    (tabs, height): (&[Tab], f32),
    view: Option<&TabView>,
    topbar: &TopbarView,
    selected: Option<Thing>,
    out: &mut Outbox,
) {
    let bar = Rect::from_min_size(ui.max_rect().min, vec2(ui.max_rect().width(), height));
    ui.scope_builder(egui::UiBuilder::new().max_rect(bar), |ui| tab_bar(ui, tabs, view, topbar, out));
    let Some(view) = view else { return };
    let colours = UiColours::of(ui);
    ui.painter().hline(bar.x_range(), bar.bottom(), Stroke::new(1.0, colours.line));
    let body =
        Rect::from_min_max(pos2(bar.left() + 14.0, bar.bottom() + 6.0), ui.max_rect().max - vec2(10.0, 4.0));
    // An id for each tab, or they would share one scroll position.
    let scope = egui::UiBuilder::new().id_salt(view.tab().name()).max_rect(body);
    ui.scope_builder(scope.layout(Layout::top_down(Align::Min)), |ui| {
        group(ui, || format!("{} panel", view.tab().name()));
        let has_tools = !matches!(
            view,
            TabView::Charts(_)
                | TabView::Automation(_)
                | TabView::Compare(_)
                | TabView::Invariants(_)
                | TabView::Selected(_)
                | TabView::Now(_)
        );
        if bar.width() < BESIDE && has_tools {
            // The tabs take the whole bar there.
            let row = vec2(ui.available_width(), ui.spacing().interact_size.y);
            ui.allocate_ui_with_layout(row, Layout::right_to_left(Align::Center), |ui| {
                ui.spacing_mut().item_spacing.x = 6.0;
                tools_ui(ui, view, topbar.pace.playing, false, out);
            });
        }
        tab_ui(ui, view, selected, out);
    });
}

pub(crate) fn tab_ui(ui: &mut Ui, view: &TabView, selected: Option<Thing>, out: &mut Outbox) {
    match view {
        TabView::Charts(view) => charts_ui(ui, view, out),
        TabView::Gantt(view) => gantt_ui(ui, view, selected, true, out),
        TabView::Queue(view) => queue_ui(ui, view, selected, out),
        TabView::Raft(view) => raft_ui(ui, view, out),
        TabView::Terminal(view) => terminal_ui(ui, view, out),
        TabView::Events(view) => events_ui(ui, view, out),
        TabView::Invariants(view) => invariants_ui(ui, view, out),
        TabView::Automation(view) => crate::automation::automation_ui(ui, view, out),
        TabView::Compare(view) => crate::compare::compare_ui(ui, view, out),
        TabView::Now(view) => crate::now::now_ui(ui, view, out),
        TabView::Selected(Some(view)) => inspector_ui(ui, view, out),
        TabView::Selected(None) => {
            ui.label(muted(ui, "Tap a rack, a node, a replica or a job to read what it is."));
        }
    }
}

fn tab_bar(ui: &mut Ui, tabs: &[Tab], view: Option<&TabView>, topbar: &TopbarView, out: &mut Outbox) {
    ui.spacing_mut().item_spacing.x = 0.0;
    let width = ui.max_rect().width();
    ui.horizontal_centered(|ui| {
        ui.add_space(8.0);
        let (wide, roomy) = (ui.max_rect().width() >= BESIDE, ui.available_width() >= ROOMY);
        let room = ui.available_width() - 40.0;
        ScrollArea::horizontal().max_width(room).auto_shrink([true, false]).show_with_keys(ui, |ui| {
            ui.horizontal_centered(|ui| {
                let is_open = |tab: Tab| view.is_some_and(|view| view.tab() == tab);
                let has_room =
                    |tab: Tab| tab != Tab::Automation || is_open(tab) || !(BESIDE..ALL_TABS).contains(&width);
                for tab in tabs.iter().filter(|tab| has_room(**tab)) {
                    tab_button(ui, (*tab, is_open(*tab)), width, topbar, out);
                }
            });
        });
        ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
            ui.add_space(6.0);
            let icon = if view.is_some() { Icon::Down } else { Icon::Up };
            let words = if view.is_some() { "Fold the dock" } else { "Open the dock" };
            if icon_button(ui, icon, false, &tooltip(words, &Intent::ToggleDock)).clicked() {
                out.send(Intent::ToggleDock);
            }
            ui.add_space(8.0);
            ui.spacing_mut().item_spacing.x = 6.0;
            if let Some(view) = view.filter(|_| wide) {
                tools_ui(ui, view, topbar.pace.playing, roomy, out);
            }
        });
    });
}

/// What belongs to the open tab as a whole; from the right. The legend and more shortcuts need a `roomy` page.
fn tools_ui(ui: &mut Ui, view: &TabView, playing: bool, roomy: bool, out: &mut Outbox) {
    match view {
        TabView::Gantt(view) => {
            lanes_switch(ui, view, out);
            if roomy {
                ui.add_space(8.0);
                gantt_legend(ui, view);
            }
        }
        TabView::Queue(view) => {
            queue::filter_ui(ui, view, out);
            ui.add_space(8.0);
            ui.add(Label::new(small(ui, &view.summary)).truncate());
        }
        TabView::Now(view) => {
            if let Some(live) = &view.live {
                ui.add(Label::new(small(ui, live.summary())).truncate());
            }
        }
        TabView::Raft(view) => frozen_ui(ui, view, playing, out),
        TabView::Terminal(view) => shortcuts_ui(ui, view, roomy, out),
        TabView::Events(view) => filter_ui(ui, view.filter, out),
        TabView::Invariants(view) if roomy => drop(ui.add(Label::new(small(ui, &view.summary)).truncate())),
        TabView::Charts(_)
        | TabView::Compare(_)
        | TabView::Invariants(_)
        | TabView::Automation(_)
        | TabView::Selected(_) => {}
    }
}

/// Says that time stands still on a message, and how to go on.
fn frozen_ui(ui: &mut Ui, view: &RaftView, playing: bool, out: &mut Outbox) {
    next_ui(ui, out);
    if view.message.is_some() && !playing {
        if ui.button("Go on").clicked() {
            out.send(Intent::Play);
        }
        let words = RichText::new("time is frozen on this message").font(medium_font(12.5));
        ui.add(Label::new(words.color(UiColours::of(ui).accent)).truncate());
    } else {
        ui.add(Label::new(small(ui, &view.traffic)).truncate());
    }
}

fn tab_button(ui: &mut Ui, (tab, open): (Tab, bool), width: f32, topbar: &TopbarView, out: &mut Outbox) {
    let colours = UiColours::of(ui);
    let colour = if open { colours.text } else { colours.muted };
    let galley = ui.painter().layout_no_wrap(tab.name().to_owned(), medium_font(13.0), colour);
    let pending = &topbar.pending.value;
    let count = (tab == Tab::Queue && pending != "0")
        .then(|| ui.painter().layout_no_wrap(pending.clone(), medium_font(11.0), colours.muted));
    let sabotaged = tab == Tab::Invariants && topbar.sabotage.is_some();
    let badge = count.as_ref().map_or(if sabotaged { 19.0 } else { 0.0 }, |count| count.size().x + 18.0);
    let padding = if (MIDDLE..ROOMY).contains(&width) { 7.0 } else { 11.0 };
    let size = vec2(galley.size().x + badge + 2.0 * padding, ui.available_height());
    let (rect, response) = ui.allocate_exact_size(size, Sense::click());
    response.widget_info(|| egui::WidgetInfo::selected(egui::WidgetType::Button, true, open, tab.name()));
    if response.hovered() || response.has_focus() {
        ui.painter().rect_filled(rect.shrink2(vec2(2.0, 3.0)), CornerRadius::same(4), colours.panel_alt);
    }
    let at = pos2(rect.left() + padding, rect.center().y - galley.size().y / 2.0);
    let right = at.x + galley.size().x;
    ui.painter().galley(at, galley, colour);
    if let Some(count) = count {
        let pill =
            Rect::from_min_size(pos2(right + 6.0, rect.center().y - 8.0), vec2(count.size().x + 12.0, 16.0));
        ui.painter().rect_filled(pill, CornerRadius::same(8), colours.raised);
        ui.painter().galley(pill.center() - count.size() / 2.0, count, colours.muted);
    }
    if sabotaged {
        let mark = Rect::from_center_size(pos2(right + 12.0, rect.center().y), vec2(13.0, 13.0));
        paint_mark(ui.painter(), mark, Mark::Broken, colours);
    }
    if open {
        // On a narrow page it may have been opened from elsewhere, and lie out of sight.
        let (id, place) = (egui::Id::new("tab in sight"), (tab, ui.ctx().content_rect().width() as u32));
        if ui.data_mut(|data| std::mem::replace(data.get_temp_mut_or_default(id), place)) != place {
            response.scroll_to_me(None);
        }
        let line = Rect::from_min_max(
            pos2(rect.left() + 8.0, rect.bottom() - 2.0),
            rect.right_bottom() - vec2(8.0, 0.0),
        );
        ui.painter().rect_filled(line, CornerRadius::ZERO, colours.text);
    }
    let words = RichText::new(tooltip(tab.name(), &Intent::OpenTab(tab)));
    let response = response.shortcut(key_for(&Intent::OpenTab(tab)).as_deref());
    if response.on_hover_text(words).clicked() {
        out.send(if open { Intent::ToggleDock } else { Intent::OpenTab(tab) });
    }
}
