//! The Metrics tab: one metric over time, followed by the tables that account for the whole run.

use egui::{Align2, Id, Rect, Sense, Ui, vec2};
use switchyard_controls::intent::{Intent, Tab};
use switchyard_view::charts::ChartsView;
use switchyard_view::metrics::MetricsView;

use crate::access::Accessible;
use crate::baseline::{daemons_ui, table_ui};
use crate::charts::chart_ui;
use crate::control::{Control, Look, paint_note, paint_text, take_left};
use crate::details::summary_ui;
use crate::ledger::ledger_ui;
use crate::outbox::Outbox;
use crate::page::{PageView, scrolling};
use crate::painted_menu::{menu, menu_choice, menu_item};
use crate::ui_colors::UiColors;
use crate::widgets::{rule, strong_font};

fn chosen(ui: &Ui) -> usize {
    ui.data(|data| data.get_temp(Id::new("metric"))).unwrap_or(ChartsView::WAIT)
}

/// The view that the tab opens with. With two sides, that is the report that compares them.
pub(crate) fn first_view(page: &PageView) -> Tab {
    if page.scene.lead.as_ref().is_some_and(|lead| lead.pair.is_some()) { Tab::Compare } else { Tab::Charts }
}

/// The menu of metrics. `view` is `None` while the `open` view is another one than the charts.
pub(crate) fn tools_ui(
    ui: &Ui,
    mut row: Rect,
    page: &PageView,
    open: Tab,
    view: Option<&ChartsView>,
    out: &mut Outbox,
) {
    let (charts, chosen) = (view.map_or(&[][..], |view| &view.charts), chosen(ui));
    let label = charts.get(chosen).map_or(open.name(), |chart| chart.title);
    let control = Control::new("Choose a metric", Look::Outlined).label(label).size(14.0).with_menu();
    menu(ui, &control.show(ui, ui.id().with("metric"), take_left(&mut row, control.width(ui))), |ui| {
        let mut items = Vec::from_iter(
            charts.iter().enumerate().map(|(index, chart)| menu_choice(ui, chart.title, index == chosen)),
        );
        if let Some(index) = items.iter().position(egui::Response::clicked) {
            ui.data_mut(|data| data.insert_temp(Id::new("metric"), index));
        }
        if view.is_none() {
            items.push(menu_item(ui, "Jobs and utilization", Intent::OpenTab(Tab::Charts), out));
        }
        for tab in [Tab::Inference, Tab::Compare] {
            if tab != open && !page.hidden_tabs.contains(&tab) {
                items.push(menu_item(ui, tab.name(), Intent::OpenTab(tab), out));
            }
        }
        items
    });
}

/// Without the menu, the tab shows one chart after another.
pub(crate) fn metrics_tab_ui(
    ui: &mut Ui,
    page: &PageView,
    view: &ChartsView,
    has_menu: bool,
    out: &mut Outbox,
) {
    let (height, chosen) = (ui.available_height(), chosen(ui));
    scrolling(ui, &mut |ui| {
        for (index, chart) in
            view.charts.iter().enumerate().filter(|(index, _)| !has_menu || *index == chosen)
        {
            summary_ui(ui, &chart.answer).explained(chart.about);
            ui.push_id(index, |ui| chart_ui(ui, view, chart, (0.46 * height).clamp(130.0, 320.0), out));
        }
        rule(ui);
        numbers_ui(ui, &page.metrics);
        rule(ui);
        if let Some(report) = page.ledger.as_ref().and_then(|ledger| ledger.daemons.as_ref()) {
            daemons_ui(ui, report);
            rule(ui);
        }
        if let Some(baseline) = &page.baseline {
            table_ui(ui, baseline);
        }
        if let Some(ledger) = &page.ledger {
            ledger_ui(ui, ledger, out);
        }
    });
}

fn numbers_ui(ui: &mut Ui, view: &MetricsView) {
    let mut numbers = vec![
        ("Running", view.running.clone(), "Jobs that have started and not yet ended.", 0.25),
        ("Failed", view.failed.to_string(), "Jobs that failed or reached their time limit.", 0.2),
    ];
    if let Some(cost) = view.cost.as_ref().or(view.model_replicas.as_ref()) {
        numbers.push((cost.label, format!("{} {}", cost.value, cost.unit), cost.about, 0.55));
    }
    let width = ui.available_width();
    let (_, mut row) = ui.allocate_space(vec2(width, 48.0));
    for (label, value, about, share) in numbers {
        let cell = take_left(&mut row, share * width);
        paint_note(ui, cell, Align2::LEFT_TOP, label);
        paint_text(ui, cell, Align2::LEFT_BOTTOM, &value, strong_font(20.0), UiColors::of(ui).text);
        ui.interact(cell, ui.id().with(label), Sense::hover())
            .reads(|| format!("{label}: {value}"))
            .explained(about);
    }
}
