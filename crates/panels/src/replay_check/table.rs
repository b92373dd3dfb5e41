//! The waits by job size, and what the history doesn't record.

use egui::{Align, Align2, FontId, Frame, Label, Margin, Rect, Sense, Stroke, Ui, UiBuilder, vec2};
use switchyard_actions::intent::{CheckIntent, FleetChoice, ImportIntent, Intent};
use switchyard_view::replay_check::{CheckView, Remedy, Results, Row};

use super::line;
use crate::access::Accessible;
use crate::control::{Control, Look, paint_text, take_left, take_right};
use crate::outbox::Outbox;
use crate::real_size::real_size_ui;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, muted, strong_font, toggle};

const INSET: f32 = 10.0;
const GAP_TITLE_WIDTH: f32 = 68.0;
const ERROR: &str =
    "The error is how much longer or shorter the replayed mean wait is than the recorded one.";
const CALIBRATION: &str = "Calibration adds the outages that the jobs suggest, and delays like those of jobs that \
     were pending while nodes were idle. It is used only if it improves the fit.";

fn next_row(ui: &mut Ui, height: f32) -> Rect {
    ui.allocate_space(vec2(ui.available_width(), height)).1.shrink2(vec2(INSET, 0.0))
}

/// The label's cell, and those under [`Row::HEADINGS`].
fn cells(mut row: Rect) -> [Rect; 5] {
    let width = row.width();
    [0.33, 0.13, 0.195, 0.195, 0.15].map(|share| take_left(&mut row, share * width))
}

pub(super) fn sizes_ui(ui: &mut Ui, results: &Results, height: f32) {
    let colors = UiColours::of(ui);
    let title = next_row(ui, 30.0);
    line(ui, title, "Mean wait by job size", strong_font(16.0), colors.text, Align::Min).heading();
    let head = next_row(ui, 28.0);
    let inks = [colors.muted, colors.info, colors.text, colors.muted];
    for ((heading, cell), ink) in Row::HEADINGS.into_iter().zip(cells(head).into_iter().skip(1)).zip(inks) {
        paint_text(ui, cell, Align2::RIGHT_CENTER, heading, medium_font(13.0), ink);
    }
    let size = if head.width() < 340.0 { 13.0 } else { 15.0 };
    for (index, row) in results.sizes.iter().enumerate() {
        let (rect, words) = (next_row(ui, height), row.cells());
        let (is_total, is_off) = (index + 1 == results.sizes.len(), !row.matches());
        ui.painter().hline(
            rect.x_range(),
            rect.top(),
            Stroke::new(1.0, if is_total { colors.line_strong } else { colors.line }),
        );
        if is_off {
            ui.painter().rect_filled(rect.expand2(vec2(INSET, -2.0)), 6, colors.bad.gamma_multiply(0.12));
        }
        let mark = if is_off { colors.bad } else { colors.text };
        let plain = || FontId::proportional(size);
        let total = || if is_total { strong_font(size) } else { plain() };
        let styles = [
            (if is_off { strong_font(size) } else { total() }, mark),
            (plain(), colors.muted),
            (total(), colors.info),
            (total(), colors.text),
            (strong_font(size), mark),
        ];
        for (column, ((text, cell), (font, ink))) in words.iter().zip(cells(rect)).zip(styles).enumerate() {
            paint_text(
                ui,
                cell,
                if column == 0 { Align2::LEFT_CENTER } else { Align2::RIGHT_CENTER },
                text,
                font,
                ink,
            );
        }
        ui.interact(rect, ui.id().with(("size", index)), Sense::hover()).on_hover_text(ERROR).reads(|| {
            let values = Row::HEADINGS
                .iter()
                .zip(words.iter().skip(1))
                .map(|(heading, value)| format!("{heading} {value}"));
            let off = if is_off { ", off by more than 20%" } else { "" };
            format!("{}: {}{off}", row.label, values.collect::<Vec<_>>().join(", "))
        });
    }
}

pub(super) fn gaps_ui(ui: &mut Ui, view: &CheckView, results: &Results, out: &mut Outbox) {
    let colors = UiColours::of(ui);
    ui.add_space(10.0);
    let mut title = next_row(ui, 32.0);
    // A narrow page has no room for the switch beside the title.
    let mut switch = if title.width() < 340.0 { next_row(ui, 32.0) } else { take_right(&mut title, 104.0) };
    line(ui, title, "What the history doesn't record", strong_font(16.0), colors.text, Align::Min).heading();
    paint_text(
        ui,
        take_left(&mut switch, 68.0),
        Align2::LEFT_CENTER,
        "Calibrate",
        medium_font(14.0),
        colors.text,
    );
    let place = UiBuilder::new().id_salt("calibrate").max_rect(switch.shrink2(vec2(0.0, 6.0)));
    if toggle(&mut ui.new_child(place), view.calibrates, "Calibrate", colors.info)
        .explained(CALIBRATION)
        .clicked()
    {
        out.push(Intent::Check(CheckIntent::Calibrate(!view.calibrates)));
    }
    Frame::new().inner_margin(Margin::symmetric(INSET as i8, 2)).show(ui, |ui| {
        ui.spacing_mut().item_spacing.y = 6.0;
        if let Some(nodes) = view.size.and_then(|size| real_size_ui(ui, &size, "Replay")) {
            out.extend(
                [ImportIntent::SetNodes(nodes), ImportIntent::Run(FleetChoice::Derived)].map(Intent::Import),
            );
        }
        for gap in &results.gaps {
            ui.horizontal_top(|ui| {
                let (_, title) = ui.allocate_space(vec2(GAP_TITLE_WIDTH - 8.0, 18.0));
                paint_text(ui, title, Align2::LEFT_TOP, gap.title, medium_font(14.0), colors.text);
                ui.add(Label::new(muted(ui, &gap.text).size(14.0)).wrap())
                    .reads(|| format!("{}: {}", gap.title, gap.text));
            });
        }
        let (_, mut row) = ui.allocate_space(vec2(ui.available_width(), ui.spacing().interact_size.y));
        take_left(&mut row, GAP_TITLE_WIDTH - 12.0);
        let other = results.remedy.filter(|remedy| !remedy.asks_size && *remedy != Remedy::OUTAGES);
        for remedy in [Remedy::OUTAGES].into_iter().chain(other) {
            let link = Control::new(remedy.label, Look::Link).size(14.0);
            let place = take_left(&mut row, link.width(ui));
            if link.show(ui, ui.id().with(remedy.label), place).explained(remedy.about).clicked() {
                out.push(Intent::OpenFilePicker);
            }
        }
        if let Some(note) = &results.calibration {
            ui.label(muted(ui, note));
        }
    });
}
