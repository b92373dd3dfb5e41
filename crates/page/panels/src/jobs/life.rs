//! The open row of the job list: the job's life so far, its main actions, and all of its fields.

use egui::{Align, Align2, Color32, FontId, Id, Layout, Pos2, Rect, Sense, Shape, Stroke, Ui, Vec2, vec2};
use switchyard_actions::mark::Mark;
use switchyard_controls::intent::Intent;
use switchyard_sim::{Command, Order};
use switchyard_view::inspector::Act;
use switchyard_view::jobs::{OpenJob, Step, StepKind};

use crate::access::Accessible;
use crate::control::{Control, Look, take_left, text_width};
use crate::icons::paint_mark;
use crate::inspector::{actions_ui, fields_ui};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::painted_inputs::stepper_ui;
use crate::ui_colors::UiColors;
use crate::widgets::{rule, strong_font};

pub(super) fn open_job_ui(ui: &mut Ui, page: &PageView, job: &OpenJob, color: Color32, out: &mut Outbox) {
    life_ui(ui, &job.life, color);
    ui.spacing_mut().item_spacing = Vec2::splat(8.0);
    ui.add_space(8.0);
    // The job that the visitor has just added keeps the controls of its strip, and All fields leads on to the form.
    let steppers = page
        .scene
        .strip
        .as_ref()
        .filter(|_| page.selected.is_none())
        .map_or(&[][..], |strip| &strip.steppers);
    if !steppers.is_empty() {
        let (_, mut row) = ui.allocate_space(vec2(ui.available_width(), 42.0));
        let width = (row.width() + 8.0) / steppers.len() as f32;
        for choice in steppers {
            let cell = take_left(&mut row, width);
            stepper_ui(ui, choice, cell.with_max_x(cell.right() - 8.0), out);
        }
    }
    let (view, id) = (&job.inspector, Id::new("all fields"));
    let is_cancel = |act: &&Act| matches!(act.intent, Intent::Do(Command::Order(Order::Cancel(_))));
    let shows_all = steppers.is_empty() && ui.data(|data| data.get_temp(id)).unwrap_or(false);
    ui.horizontal_wrapped(|ui| {
        let repair = view.repair.iter().map(|act| (&*act.words, page.main_look(), act));
        let cancel = view.acts.iter().find(is_cancel).map(|act| ("Cancel job", Look::Outlined, act));
        for (label, look, act) in repair.chain(cancel) {
            if Control::new(label, look).size(14.0).add(ui).clicked() {
                out.push(act.intent.clone());
            }
        }
        let all = Control::new("All fields", Look::Quiet).size(14.0).with_menu();
        let size = vec2(
            ui.available_size_before_wrap().x.max(all.width(ui)),
            ui.spacing().interact_size.y.max(30.0),
        );
        let button =
            ui.allocate_ui_with_layout(size, Layout::right_to_left(Align::Center), |ui| all.add(ui)).inner;
        match button.with_node(|node| node.set_expanded(shows_all)).clicked() {
            true if steppers.is_empty() => ui.data_mut(|data| *data.get_temp_mut_or_default(id) = !shows_all),
            true => out.push(Intent::ShowSubmitJob(true)),
            false => {}
        }
    });
    if shows_all {
        rule(ui);
        actions_ui(ui, view, |act| !is_cancel(&act), out);
        fields_ui(ui, view, out);
    }
}

fn life_ui(ui: &mut Ui, life: &[Step], job_color: Color32) {
    let (colors, time_font) = (UiColors::of(ui), FontId::proportional(14.0));
    let times =
        life.iter().map(|step| text_width(ui, &step.time, time_font.clone())).fold(0.0, f32::max).ceil();
    // A small card tightens the steps, so that the buttons below them stay in view.
    let (size, margin, rail) =
        if ui.available_width() < 400.0 { (14.0, 2.0, 26.0) } else { (15.0, 6.0, 40.0) };
    let mut previous: Option<(Pos2, Stroke)> = None;
    ui.spacing_mut().item_spacing.y = 0.0;
    for step in life {
        let font = if step.kind == StepKind::Fault { strong_font(size) } else { FontId::proportional(size) };
        let ink = if step.kind == StepKind::Expected { colors.muted } else { colors.text };
        let text = ui.painter().layout(step.text.clone(), font, ink, ui.available_width() - times - rail);
        let (row, response) =
            ui.allocate_exact_size(vec2(ui.available_width(), text.size().y + 2.0 * margin), Sense::hover());
        response.reads(|| format!("{}: {}", step.time, step.text));
        let (painter, dot) = (ui.painter(), row.min + vec2(times + rail / 2.0, margin + 10.0));
        painter.text(
            row.min + vec2(0.0, margin + 10.0),
            Align2::LEFT_CENTER,
            &step.time,
            time_font.clone(),
            colors.muted,
        );
        painter.galley(row.min + vec2(times + rail, margin), text, ink);

        let stroke = match step.kind {
            StepKind::Started => Stroke::new(4.0, job_color),
            StepKind::Fault | StepKind::Delay => Stroke::new(2.0, colors.bad),
            StepKind::Queued | StepKind::Ended | StepKind::Expected => Stroke::new(2.0, colors.faint),
        };
        let clearance = vec2(0.0, if step.kind == StepKind::Fault { 9.0 } else { 4.0 });
        match previous.replace((dot + clearance, stroke)) {
            Some((from, line)) if step.kind == StepKind::Expected => {
                painter.extend(Shape::dashed_line(
                    &[from, dot - clearance],
                    Stroke::new(2.0, line.color),
                    3.0,
                    3.0,
                ));
            }
            Some((from, line)) => drop(painter.line_segment([from, dot - clearance], line)),
            None => {}
        }
        match step.kind {
            StepKind::Fault => {
                paint_mark(painter, Rect::from_center_size(dot, Vec2::splat(12.0)), Mark::Cross, colors);
            }
            StepKind::Expected => drop(painter.circle_stroke(dot, 4.0, Stroke::new(1.5, colors.muted))),
            _ => drop(painter.circle_filled(dot, 4.5, stroke.color)),
        }
    }
}
