//! The Details panel: a row of numbers, five tabs, and the view that is open.

use egui::{
    Align, Align2, FontId, Label, Layout, Rect, RichText, Sense, Stroke, Ui, UiBuilder, WidgetInfo,
    WidgetType, pos2, vec2,
};
use switchyard_actions::intent::{Intent, Tab};
use switchyard_actions::mark::Mark;
use switchyard_lessons::lab::LabView;
use switchyard_view::embed::Controls;
use switchyard_view::metrics::MetricsView;
use switchyard_view::raft::RaftView;

use crate::access::{Accessible, group};
use crate::baseline::table_ui;
use crate::charts::charts_ui;
use crate::control::{Control, Look, row_in, take_left, take_right, take_top, text_width};
use crate::copy::copy_ui;
use crate::events::{events_ui, filter_ui};
use crate::gantt::{gantt_legend, gantt_ui, lanes_switch};
use crate::inspector::inspector_ui;
use crate::invariants::invariants_ui;
use crate::ledger::ledger_ui;
use crate::marks::{Icon, paint_mark};
use crate::message::next_ui;
use crate::outbox::Outbox;
use crate::page::{PageView, scrolling};
use crate::panel_layout::MIDDLE;
use crate::queue::{self, queue_ui};
use crate::raft::raft_ui;
use crate::tab::TabView;
use crate::terminal::{shortcuts_ui, terminal_ui};
use crate::ui_colours::UiColours;
use crate::widgets::{has_keys, medium_font, muted, small, tooltip};

/// From this width on, a view's tools fit beside the switch between views.
const ROOMY: f32 = 500.0;
/// Below this height, a lab's view needs the room of the tabs.
const LOW_IN_LAB: f32 = 250.0;
/// Below this height, the script editor and its scoreboard need the room of the tabs.
const LOW_FOR_SCRIPT: f32 = 440.0;
/// From this height on, the script editor and its scoreboard leave room for the row of numbers.
const HIGH_FOR_SCRIPT: f32 = 540.0;

/// An embed shows only the view that its host or its lab asked for. Returns the room for the script editor, if that is open.
pub(crate) fn details_ui(
    ui: &mut Ui,
    page: &PageView,
    view: &TabView,
    controls: Controls,
    out: &mut Outbox,
) -> Option<Rect> {
    let panel = ui.max_rect();
    let mut rest = panel.shrink2(vec2(if panel.width() >= ROOMY { 22.0 } else { 12.0 }, 0.0));
    let row_height = if has_keys(ui) { 30.0 } else { 36.0 };
    let is_cramped = |lab: &LabView| panel.height() < LOW_IN_LAB || lab.is_focused && panel.width() < ROOMY;
    let is_script = matches!(view, TabView::Script);
    if is_script && panel.height() < LOW_FOR_SCRIPT {
        // Even the tabs have to give way. A lab opens and closes the view itself.
        if page.lab.is_none() {
            title_ui(ui, take_top(&mut rest, 32.0), (page, view), controls != Controls::None, out);
            rest.min.y -= 6.0;
        }
    } else if controls == Controls::Full && !page.lab.as_ref().is_some_and(is_cramped) {
        if page.lab.is_none()
            && panel.height() >= if is_script { HIGH_FOR_SCRIPT } else { 440.0 }
            && panel.width() >= ROOMY
        {
            numbers_ui(ui, &page.metrics, take_top(&mut rest, 72.0));
        }
        let mut tabs = take_top(&mut rest, row_height + 8.0);
        ui.painter().hline(panel.x_range(), tabs.bottom(), Stroke::new(1.0, UiColours::of(ui).line));
        let copy = take_right(&mut tabs, 32.0);
        tabs_ui(ui, tabs, view.tab(), page.selected.is_some(), out);
        copy_ui(ui, copy.shrink2(vec2(0.0, 3.0)).translate(vec2(10.0, 0.0)), page, view);
        rest.min.y += 8.0;
        let mut row = views_ui(ui, &mut rest, (view.tab(), &page.hidden_tabs), row_height, out);
        if tools_width(view) > 0.0 {
            if row.is_none_or(|row| row.width() < tools_width(view)) {
                row = Some(take_top(&mut rest, row_height));
            }
            let mut tools = row_in(ui, "tools", row.unwrap_or(rest), Align::Max);
            tools.spacing_mut().item_spacing.x = if matches!(view, TabView::Queue(_)) { 0.0 } else { 4.0 };
            tools.spacing_mut().button_padding.x = 7.0;
            tools_ui(&mut tools, view, page.bar.pace.playing, out);
            if matches!(view, TabView::Queue(_)) && page.lab.is_none() {
                crate::forms::open_buttons_ui(&mut tools, out);
            }
        }
    } else {
        title_ui(ui, take_top(&mut rest, 32.0), (page, view), controls != Controls::None, out);
    }
    // An id for each view, or they would share one scroll position.
    let body = UiBuilder::new()
        .id_salt(view.tab().name())
        .max_rect(rest.shrink2(vec2(0.0, 6.0)).with_max_y(rest.bottom() - 8.0));
    let ui = &mut ui.new_child(body.layout(Layout::top_down(Align::Min)));
    group(ui, || format!("{} panel", view.tab().name()));
    view_ui(ui, page, view, controls, out);
    is_script.then(|| crate::script::room_ui(ui, out))
}

fn view_ui(ui: &mut Ui, page: &PageView, view: &TabView, controls: Controls, out: &mut Outbox) {
    match view {
        TabView::Charts(charts) => {
            let room = ui.available_size();
            scrolling(ui, &mut |ui| {
                charts_ui(ui, charts, room, out);
                if let Some(baseline) = &page.baseline {
                    table_ui(ui, baseline);
                }
                if let Some(ledger) = &page.ledger {
                    ledger_ui(ui, ledger, out);
                }
            });
        }
        TabView::Gantt(gantt) => {
            // In a narrower panel, the chart draws its own legend.
            if ui.available_width() >= MIDDLE {
                ui.horizontal_wrapped(|ui| gantt_legend(ui, gantt));
            }
            gantt_ui(ui, gantt, page.selected, controls == Controls::Full, out);
        }
        TabView::Queue(view) => queue_ui(ui, view, page.selected, out),
        TabView::Queues { view, has_leader } => {
            crate::queues::tab_ui(ui, view.as_ref(), *has_leader, page.selected, out);
        }
        TabView::Inference(view) => {
            // A lab and an embed without controls keep their run.
            let can_restart = page.lab.is_none() && controls != Controls::None;
            crate::inference::inference_ui(ui, view.as_deref(), can_restart, page.scene.name.is_some(), out);
        }
        TabView::Raft(view) => raft_ui(ui, view, out),
        TabView::Terminal(view) => {
            terminal_ui(ui, view, page.lab.as_ref().map_or(&[], |lab| &lab.highlight), out);
        }
        TabView::Events(view) => events_ui(ui, view, out),
        TabView::Invariants(view) => invariants_ui(ui, view, out),
        TabView::Automation(view) => crate::automation::automation_ui(ui, view, out),
        TabView::Compare(view) => crate::compare::compare_ui(ui, view, out),
        TabView::Now(view) => crate::now::now_ui(ui, view, out),
        TabView::Script => {}
        TabView::Policy => {}
        TabView::Selected(Some(view)) => inspector_ui(ui, view, out),
        TabView::Selected(None) => {
            ui.label(muted(ui, "Select a rack, node, replica or job in the scene."));
        }
    }
}

fn numbers_ui(ui: &Ui, view: &MetricsView, mut row: Rect) {
    let (colors, painter, width) = (UiColours::of(ui), ui.painter(), row.width());
    let (holding, all) = view.invariants;
    let (mark, about_invariants) = match &view.sabotage {
        _ if holding < all => {
            (Mark::Cross, "An invariant was violated. The Invariants view has the details.")
        }
        Some(rules) => (Mark::Broken, rules.as_str()),
        None => (Mark::Check, "Safety properties that are checked throughout the run. All of them hold."),
    };
    let (failed, invariants) = (view.failed.to_string(), format!("{holding}/{all}"));
    let [pending, utilization] = [&view.pending, &view.utilization];
    let mut numbers = [
        (0.24, &*pending.label, &pending.value, pending.baseline.as_ref(), &*pending.about, None),
        (
            0.29,
            &*utilization.label,
            &utilization.value,
            utilization.baseline.as_ref(),
            &*utilization.about,
            None,
        ),
        (0.15, "Running", &view.running, None, "Jobs that have started and not yet ended.", None),
        (0.14, "Failed", &failed, None, "Jobs that failed or reached their time limit.", None),
        (0.18, "Invariants", &invariants, None, about_invariants, Some(mark)),
    ];
    // The model replicas come first, in place of the running jobs.
    let replicas = view.model_replicas.as_ref();
    if let Some(replicas) = replicas {
        numbers[..3].rotate_right(1);
        numbers[0] = (0.27, replicas.label, &replicas.value, None, replicas.about, None);
        (numbers[1].0, numbers[2].0, numbers[3].0, numbers[4].0) = (0.2, 0.23, 0.13, 0.17);
    }
    for (share, label, value, baseline, about, mark) in numbers {
        let replicas = replicas.filter(|replicas| replicas.label == label);
        let cell = take_left(&mut row, width * share);
        painter.text(cell.min + vec2(0.0, 13.0), Align2::LEFT_TOP, label, medium_font(13.0), colors.muted);
        let mut at = cell.min + vec2(0.0, 47.0);
        if let Some(mark) = mark {
            paint_mark(painter, Rect::from_center_size(at + vec2(7.0, 0.0), vec2(14.0, 14.0)), mark, colors);
            at.x += 21.0;
        }
        let shown = painter.text(
            at,
            Align2::LEFT_CENTER,
            value,
            medium_font(if value.len() > 5 { 18.0 } else { 24.0 }),
            replicas.map_or(colors.text, |replicas| colors.tone(replicas.tone)),
        );
        let baseline = baseline.map(|baseline| format!("{} {baseline}", view.other));
        let baseline = baseline.or_else(|| Some(replicas?.unit.clone())).unwrap_or_default();
        if shown.right() + 8.0 + text_width(ui, &baseline, FontId::proportional(13.0)) <= cell.right() {
            painter.text(
                pos2(shown.right() + 6.0, at.y + 4.0),
                Align2::LEFT_CENTER,
                &baseline,
                FontId::proportional(13.0),
                if replicas.is_some() { colors.muted } else { colors.info },
            );
        }
        ui.interact(cell, ui.id().with(label), Sense::hover())
            .reads(|| format!("{label}: {value} {baseline}"))
            .explained(about);
    }
}

/// While something is selected, its fields are a sixth tab.
fn tabs_ui(ui: &Ui, row: Rect, open: Tab, has_selection: bool, out: &mut Outbox) {
    let selection = (has_selection || open == Tab::Selected).then_some(("Selection", &[Tab::Selected][..]));
    let tabs: Vec<(&str, &[Tab])> = Tab::GROUPS.into_iter().chain(selection).collect();
    let size = if row.width() >= ROOMY { 15.0 } else { 13.0 };
    let words: f32 = tabs.iter().map(|(name, _)| text_width(ui, name, medium_font(size))).sum();
    let padding = ((row.width() + 6.0 - words) / tabs.len() as f32).clamp(2.0, 30.0);
    let mut row = row.expand2(vec2((padding / 2.0).min(10.0), 0.0));
    for (name, views) in tabs {
        let is_open = views.contains(&open);
        let cell = take_left(&mut row, (text_width(ui, name, medium_font(size)) + padding).ceil());
        let control = Control::new(name, if is_open { Look::Plain } else { Look::Quiet }).size(size);
        let response = control.show(ui, ui.id().with(("tab", name)), cell.shrink2(vec2(0.0, 3.0)));
        response.widget_info(|| WidgetInfo::selected(WidgetType::Button, true, is_open, name));
        if is_open {
            let line = cell.shrink2(vec2(padding / 2.0, 0.0)).with_min_y(cell.bottom() - 2.0);
            ui.painter().rect_filled(line, 0.0, UiColours::of(ui).text);
        }
        if let Some(first) = views.first().filter(|_| response.clicked() && !is_open) {
            out.push(Intent::OpenTab(*first));
        }
    }
}

/// The switch between the views of the open tab, if it has several. Returns what is left of its row.
fn views_ui(
    ui: &Ui,
    rest: &mut Rect,
    (open, hidden): (Tab, &[Tab]),
    height: f32,
    out: &mut Outbox,
) -> Option<Rect> {
    let (_, views) = Tab::GROUPS.into_iter().find(|(_, views)| views.contains(&open))?;
    let views = views.iter().filter(|view| **view == open || !hidden.contains(view));
    let count = Some(views.clone().count()).filter(|count| *count > 1)?;
    let (colors, mut row) = (UiColours::of(ui), take_top(rest, height));
    rest.min.y += 2.0;
    let is_tight = count > 5 && row.width() < 400.0;
    let control = |view: &Tab| {
        let look = if *view == open { Look::Raised } else { Look::Quiet };
        Control::new(view.name(), look).size(if is_tight { 12.0 } else { 14.0 })
    };
    // Four views need less padding, so that their tools still fit beside them. Six need even less to fit on a phone.
    let saved = match count {
        _ if is_tight => 15.0,
        4.. => 10.0,
        _ => 0.0,
    };
    let width = |view: &Tab| control(view).width(ui) - saved;
    let whole = row.with_max_x(row.left() + views.clone().map(width).sum::<f32>());
    ui.painter().rect_filled(whole, 6.0, colors.backdrop);
    for view in views {
        let (intent, cell) = (Intent::OpenTab(*view), take_left(&mut row, width(view)));
        let response = control(view).show(ui, ui.id().with(("view", view.name())), cell);
        response.widget_info(|| WidgetInfo::selected(WidgetType::Button, true, *view == open, view.name()));
        if response.shortcut(&intent).on_hover_text(tooltip(view.name(), &intent)).clicked() {
            out.push(intent);
        }
    }
    Some(row)
}

fn title_ui(
    ui: &mut Ui,
    mut row: Rect,
    (page, view): (&PageView, &TabView),
    can_close: bool,
    out: &mut Outbox,
) {
    if can_close {
        Control::icon_only("Close", Icon::Close, Look::Quiet).sends(
            ui,
            take_right(&mut row, 32.0),
            Intent::ToggleDock,
            "",
            out,
        );
        copy_ui(ui, take_right(&mut row, 32.0), page, view);
    }
    let tab = view.tab();
    let name = if tab == Tab::Raft { "Raft log" } else { tab.name() };
    let title = muted(ui, name).font(medium_font(13.0));
    row_in(ui, "title", row, Align::Min).add(Label::new(title).truncate()).heading();
}

/// About how much room the tools of a view need.
const fn tools_width(view: &TabView) -> f32 {
    match view {
        TabView::Gantt(_) => 150.0,
        TabView::Queue(_) => 228.0,
        TabView::Raft(_) | TabView::Terminal(_) | TabView::Events(_) => 330.0,
        _ => 0.0,
    }
}

/// Draws a view's tools, in a right-to-left layout.
fn tools_ui(ui: &mut Ui, view: &TabView, playing: bool, out: &mut Outbox) {
    match view {
        TabView::Gantt(view) => lanes_switch(ui, view, out),
        TabView::Queue(view) => queue::filter_ui(ui, view, out),
        TabView::Raft(view) => stepping_ui(ui, view, playing, out),
        TabView::Terminal(view) => shortcuts_ui(ui, view, ui.available_width() >= ROOMY, out),
        TabView::Events(view) => filter_ui(ui, view.filter, out),
        _ => debug_assert!(tools_width(view) <= 0.0),
    }
}

/// Steps from message to message, and says so while time is stopped at one.
fn stepping_ui(ui: &mut Ui, view: &RaftView, playing: bool, out: &mut Outbox) {
    next_ui(ui, out);
    if view.message.is_some() && !playing {
        if ui.button("Resume").clicked() {
            out.push(Intent::Play);
        }
        let words = RichText::new("Paused at this message").font(medium_font(12.5));
        ui.add(Label::new(words.color(UiColours::of(ui).accent)).truncate());
    } else {
        ui.add(Label::new(small(ui, &view.traffic)).truncate());
    }
}
