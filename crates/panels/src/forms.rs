//! The dialogs that submit a job and create a reservation.

use egui::{Align, Button, Context, FontId, Frame, Id, Label, Modal, Response, RichText, TextEdit, Ui, vec2};
use switchyard_actions::intent::Intent;
use switchyard_view::forms::{
    FormView, JobDraft, JobForm, Request, ReservationDraft, ReservationForm, SizeUnit,
};

use crate::access::Accessible;
use crate::control::{Control, Look};
use crate::focus::is_entered;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{dialog, gold_button, muted, rule, small};

const WIDTH: f32 = 440.0;
const LABEL_WIDTH: f32 = 84.0;

/// What the visitor has entered in the open form.
#[derive(Debug, Default)]
pub(crate) struct Forms {
    job: Option<JobDraft>,
    reservation: Option<ReservationDraft>,
}

impl Forms {
    pub(crate) fn ui(&mut self, ctx: &Context, view: Option<&FormView>, out: &mut Outbox) {
        match view {
            Some(FormView::Job(form)) => {
                let draft = self.job.get_or_insert_with(|| form.draft());
                if modal(ctx, "Submit a job", &mut |ui| job_ui(ui, form, draft, out)) {
                    out.push(Intent::ShowSubmitJob(false));
                }
            }
            Some(FormView::Reservation(form)) => {
                let draft = self.reservation.get_or_insert_with(|| form.draft());
                if modal(ctx, "Reserve nodes", &mut |ui| reservation_ui(ui, form, draft, out)) {
                    out.push(Intent::ShowNewReservation(false));
                }
            }
            None => *self = Forms::default(),
        }
    }
}

/// The buttons that open the forms, in the room that is left in a row laid out from the right.
pub(crate) fn open_buttons_ui(ui: &mut Ui, out: &mut Outbox) {
    for (label, name, intent) in [
        ("Reserve", "Reserve nodes", Intent::ShowNewReservation(true)),
        ("Submit", "Submit a job", Intent::ShowSubmitJob(true)),
    ] {
        let control = Control::new(name, Look::Quiet).label(label).size(14.0);
        // The menu has both, so a narrow panel can do without.
        if ui.available_width() >= control.width(ui) {
            let (_, rect) = ui.allocate_space(vec2(control.width(ui), ui.available_height()));
            control.sends(ui, rect, intent, name, out);
        }
    }
}

/// Returns whether the visitor closed it.
fn modal(ctx: &Context, title: &str, contents: &mut dyn FnMut(&mut Ui)) -> bool {
    let modal = Modal::new(Id::new(title)).frame(Frame::NONE).show(ctx, |ui| {
        dialog(ui, title, WIDTH, &mut |ui| {
            ui.spacing_mut().item_spacing.y = 8.0;
            contents(ui);
        })
    });
    modal.inner || modal.should_close()
}

fn job_ui(ui: &mut Ui, form: &JobForm, draft: &mut JobDraft, out: &mut Outbox) {
    let problems = form.request(draft).err().unwrap_or_default();
    let mut entered = row(ui, "Size", |ui, label| {
        let entered = text_field(ui, label, &mut draft.size, problems.size.as_deref());
        if form.has_gpus() {
            ui.selectable_value(&mut draft.unit, SizeUnit::Gpus, "GPUs");
            ui.selectable_value(&mut draft.unit, SizeUnit::Nodes, "Nodes");
        } else {
            ui.label("nodes");
        }
        entered
    });
    problem_ui(ui, problems.size.as_deref());
    entered |= field(ui, "Duration", &mut draft.duration, problems.duration.as_deref());
    if let Some(chosen) = form.profiles.iter().find(|choice| choice.profile == draft.profile) {
        row(ui, "Profile", |ui, _| {
            for choice in form.profiles {
                ui.selectable_value(&mut draft.profile, choice.profile, choice.label).explained(choice.about);
            }
        });
        ui.label(small(ui, chosen.about));
    }
    if form.reservations().next().is_some() {
        row(ui, "Reservation", |ui, _| {
            ui.selectable_value(&mut draft.reservation, None, "None");
            for name in form.reservations() {
                ui.selectable_value(&mut draft.reservation, Some(name.clone()), &**name);
            }
        });
    }
    request_ui(ui, "Submit", form.request(draft).ok(), entered, out);
}

fn reservation_ui(ui: &mut Ui, form: &ReservationForm, draft: &mut ReservationDraft, out: &mut Outbox) {
    let problems = form.request(draft).err().unwrap_or_default();
    let mut entered = field(ui, "Name", &mut draft.name, problems.name.as_deref());
    entered |= field(ui, "Nodes", &mut draft.nodes, problems.nodes.as_deref());
    entered |= field(ui, "Starts in", &mut draft.starts_in, problems.starts_in.as_deref());
    entered |= field(ui, "Duration", &mut draft.duration, problems.duration.as_deref());
    row(ui, "For", |ui, _| {
        ui.selectable_value(&mut draft.is_maintenance, false, "My jobs")
            .explained("Only jobs that you submit to this reservation can start on its nodes");
        ui.selectable_value(&mut draft.is_maintenance, true, "Maintenance")
            .explained("The nodes are kept empty");
    });
    request_ui(ui, "Reserve", form.request(draft).ok(), entered, out);
    if !form.existing.is_empty() {
        rule(ui);
    }
    for (text, delete) in &form.existing {
        ui.horizontal_wrapped(|ui| {
            if ui.button("Delete").named(|| format!("Delete {text}")).clicked() {
                out.push(delete.clone());
            }
            ui.label(text);
        });
    }
}

/// A label, and controls beside it that wrap within their own column.
fn row<R>(ui: &mut Ui, label: &str, controls: impl FnOnce(&mut Ui, Id) -> R) -> R {
    let row = ui.horizontal_top(|ui| {
        let label = ui.horizontal(|ui| {
            ui.set_min_width(LABEL_WIDTH);
            ui.label(muted(ui, label))
        });
        ui.horizontal_wrapped(|ui| controls(ui, label.inner.id)).inner
    });
    row.inner
}

/// A row with one text field, and its problem below. Returns whether Enter was pressed in it.
fn field(ui: &mut Ui, label: &str, text: &mut String, problem: Option<&str>) -> bool {
    let entered = row(ui, label, |ui, label| text_field(ui, label, text, problem));
    problem_ui(ui, problem);
    entered
}

fn text_field(ui: &mut Ui, label: Id, text: &mut String, problem: Option<&str>) -> bool {
    let edit = TextEdit::singleline(text).char_limit(80).vertical_align(Align::Center);
    let response: Response = ui.add_sized([96.0, ui.spacing().interact_size.y], edit).labelled_by(label);
    let response =
        response.with_node(|node| problem.into_iter().for_each(|problem| node.set_description(problem)));
    is_entered(ui, &response)
}

/// It takes one of the parent's automatic IDs with or without a problem, so the fields below keep theirs, and the focus.
fn problem_ui(ui: &mut Ui, problem: Option<&str>) {
    match problem {
        Some(problem) => drop(ui.label(RichText::new(problem).color(UiColours::of(ui).warn))),
        None => ui.skip_ahead_auto_ids(1),
    }
}

/// The button, and below it what it will do. The button comes first so that it stays in place when that text changes.
fn request_ui(ui: &mut Ui, label: &str, request: Option<Request>, entered: bool, out: &mut Outbox) {
    let Some(Request { summary, command_line, mut intents }) = request else {
        ui.add_enabled(false, Button::new(label));
        return;
    };
    let first = intents.remove(0);
    let is_clicked = gold_button(ui, label, first.clone(), out).clicked();
    if entered && !is_clicked {
        out.push(first);
    }
    if entered || is_clicked {
        out.extend(intents);
    }
    ui.label(summary);
    ui.label(small(ui, "In the terminal, you would run:"));
    ui.add(Label::new(RichText::new(command_line).font(FontId::monospace(12.0))).wrap().selectable(true));
}
