//! The queue grouped by account or pending reason, and the switch between these views.

use egui::{Align, Label, Layout, Sense, Ui, vec2};
use egui_extras::{Column, TableBuilder};
use switchyard_actions::intent::Intent;
use switchyard_actions::policy::Expected;
use switchyard_actions::queue::QueueFilter;
use switchyard_actions::words::{grouped, span};
use switchyard_view::queue_table::{QueueView, Tally};

use super::{ROW, paint_rule_above, words};
use crate::control::{Control, Look, menu, menu_item};
use crate::focus::scroll_to_if_focused;
use crate::outbox::Outbox;
use crate::overflow::note_overflow;
use crate::panel_layout::MIDDLE;
use crate::ui_colours::UiColours;
use crate::widgets::{paint_swatch, small, strong, swatch};

/// A menu that lists all jobs, or groups them by team or by reason.
pub(crate) fn filter_ui(ui: &mut Ui, view: &QueueView, out: &mut Outbox) {
    let control = Control::new("Group jobs", Look::Quiet).label(view.filter.name()).size(14.0).with_menu();
    let (id, rect) = ui.allocate_space(vec2(control.width(ui), ui.available_height()));
    menu(&control.show(ui, id, rect), |ui| {
        QueueFilter::WAYS.map(|way| menu_item(ui, way.name(), Intent::FilterQueue(way), out)).to_vec()
    });
}

/// A row for each group; a click shows its jobs.
pub(super) fn groups_ui(ui: &mut Ui, view: &QueueView, width: f32, out: &mut Outbox) {
    ui.spacing_mut().item_spacing.y = 0.0;
    let roomy = width >= MIDDLE;
    let exact = |width: f32| Column::exact(width).clip(true);
    let first = if view.filter == QueueFilter::ByAccount { "Team" } else { "Reason" };
    let by_gpus = view.groups().iter().any(|group| group.tally.gpus > 0);
    let mut heads = vec![first, "Jobs", if by_gpus { "GPUs" } else { "CPUs" }, "Longest wait"];
    let name = if roomy { exact(270.0) } else { Column::remainder().clip(true) };
    let mut table = TableBuilder::new(ui)
        .sense(Sense::CLICK)
        .cell_layout(Layout::left_to_right(Align::Center))
        .column(name)
        .column(exact(if roomy { 70.0 } else { 44.0 }))
        .column(exact(if roomy { 80.0 } else { 52.0 }))
        .column(exact(if roomy { 110.0 } else { 76.0 }));
    if roomy {
        table = table.column(exact(90.0)).column(Column::remainder());
        heads.extend(["Next start", "Share of demand"]);
    }
    let units = |tally: &Tally| if by_gpus { tally.gpus } else { tally.cpus };
    let all = view.groups().iter().map(|group| units(&group.tally)).sum::<u64>().max(1);
    let list = table
        .header(ROW, |mut row| {
            for head in heads {
                row.col(|ui| drop(ui.label(small(ui, head))));
            }
        })
        .body(|mut body| {
            let painter = body.ui_mut().painter().clone();
            body.rows(if roomy { ROW } else { 32.0 }, view.groups().len(), |mut row| {
                let Some(group) = view.groups().get(row.index()) else { return };
                let tally = &group.tally;
                let mut named = false;
                row.col(|ui| {
                    if let Some(account) = group.account {
                        swatch(ui, UiColours::of(ui).account(account), 9.0);
                    }
                    let name = Label::new(strong(&*group.name, 12.5)).sense(Sense::click()).selectable(false);
                    named = scroll_to_if_focused(ui.add(name.truncate())).clicked();
                });
                words(&mut row, grouped(tally.jobs as u64));
                words(&mut row, grouped(units(tally)));
                words(&mut row, tally.oldest.map_or_else(String::new, |at| span(view.now.since(at))));
                if roomy {
                    let starts = tally.starts.map(|at| view.start_words(&Expected::At(at)));
                    words(&mut row, starts.as_deref().unwrap_or("unknown"));
                    row.col(|ui| share_ui(ui, units(tally) as f32 / all as f32, group.account));
                }
                paint_rule_above(&painter, &row);
                if named || row.response().clicked() {
                    out.push(Intent::FilterQueue(group.filter));
                }
            });
        });
    note_overflow(ui, &list);
}

/// Draws a bar that fills this fraction of the available width.
fn share_ui(ui: &mut Ui, share: f32, account: Option<u8>) {
    let colours = UiColours::of(ui);
    let (rect, response) = ui.allocate_exact_size(vec2(ui.available_width() - 12.0, 9.0), Sense::hover());
    let bar = egui::Rect::from_min_size(rect.min, vec2((rect.width() * share).max(2.0), rect.height()));
    let fill = account.map_or(colours.muted, |account| colours.account(account));
    paint_swatch(ui, bar, 0, fill);
    response.on_hover_text(format!("{:.0}%", share * 100.0));
}
