//! The dialogs that submit a job and create a reservation.

use egui::Context;
use switchyard_controls::intent::Intent;
use switchyard_view::forms::{FormView, JobForm, Request, ReservationForm, SizeUnit};

use crate::html::ControlId;
use crate::html::{self, Dialog, Element, group, text};
use crate::outbox::Outbox;

pub(crate) fn form_ui(ctx: &Context, view: &FormView, out: &mut Outbox) {
    let (title, close, parts) = match view {
        FormView::Job(form) => ("Add a job", Intent::ShowSubmitJob(false), job(ctx, form, out)),
        FormView::Reservation(form) => {
            ("Reserve nodes", Intent::ShowNewReservation(false), reservation(ctx, form, out))
        }
    };
    Dialog::new("form", title, close).show(ctx, vec![group("div.scroller", parts).set("data-key", title)]);
}

fn job(ctx: &Context, form: &JobForm, out: &mut Outbox) -> Vec<Element> {
    let mut draft = form.draft();
    let size = Field::read(ctx, ControlId::JobSize, "Size", &mut draft.size);
    let duration = Field::read(ctx, ControlId::JobDuration, "Duration", &mut draft.duration);
    let units = if form.has_gpus() {
        choice(
            ctx,
            ControlId::JobUnit,
            &mut draft.unit,
            &[(SizeUnit::Gpus, "GPUs", ""), (SizeUnit::Nodes, "Nodes", "")],
        )
    } else {
        vec![text("span", "nodes")]
    };
    let profiles = Vec::from_iter(form.profiles.iter().map(|one| (one.profile, one.label, one.about)));
    let profiles = choice(ctx, ControlId::JobProfile, &mut draft.profile, &profiles);
    let mut reservations = vec![(None, "None", "")];
    reservations.extend(form.reservations().map(|name| (Some(name.clone()), &**name, "")));
    let reservations = choice(ctx, ControlId::JobReservation, &mut draft.reservation, &reservations);

    let problems = form.request(&draft).err().unwrap_or_default();
    let mut parts = vec![size.row(units, problems.size), duration.row(Vec::new(), problems.duration)];
    if let Some(chosen) = form.profiles.iter().find(|choice| choice.profile == draft.profile) {
        parts.push(row("Profile", profiles).with([text("p.small", chosen.about)]));
    }
    parts.extend((reservations.len() > 1).then(|| row("Reservation", reservations)));
    parts.push(submit(ctx, "Submit", form.request(&draft).ok(), out));
    parts
}

fn reservation(ctx: &Context, form: &ReservationForm, out: &mut Outbox) -> Vec<Element> {
    let mut draft = form.draft();
    let name = Field::read(ctx, ControlId::ReservationName, "Name", &mut draft.name);
    let nodes = Field::read(ctx, ControlId::ReservationNodes, "Nodes", &mut draft.nodes);
    let starts_in = Field::read(ctx, ControlId::ReservationStart, "Starts in", &mut draft.starts_in);
    let duration = Field::read(ctx, ControlId::ReservationDuration, "Duration", &mut draft.duration);
    let purposes = [
        (false, "My jobs", "Only jobs that you submit to this reservation can start on its nodes"),
        (true, "Maintenance", "The nodes are kept empty"),
    ];
    let purposes = choice(ctx, ControlId::ReservationPurpose, &mut draft.is_maintenance, &purposes);

    let problems = form.request(&draft).err().unwrap_or_default();
    let mut parts = vec![
        name.row(Vec::new(), problems.name),
        nodes.row(Vec::new(), problems.nodes),
        starts_in.row(Vec::new(), problems.starts_in),
        duration.row(Vec::new(), problems.duration),
        row("For", purposes),
        submit(ctx, "Reserve", form.request(&draft).ok(), out),
    ];
    parts.extend((!form.existing.is_empty()).then(|| text("hr", "")));
    parts.extend(form.existing.iter().map(|(about, delete)| {
        let button = text("button", "Delete").set("aria-label", format!("Delete {about}")).sends(delete);
        group("div.inline", [button, text("p", about)])
    }));
    parts
}

fn row(label: &str, controls: impl IntoIterator<Item = Element>) -> Element {
    group("div.labeled", [text("span.muted", label), group("div.inline", controls)])
}

struct Field {
    label: &'static str,
    input: Element,
}

impl Field {
    /// Replaces `value` with what the visitor has typed, if anything.
    fn read(ctx: &Context, id: ControlId<'_>, label: &'static str, value: &mut String) -> Self {
        if let Some(typed) = html::value(ctx, id) {
            *value = typed;
        }
        Field { label, input: html::input(id, label, value).set("maxlength", 80) }
    }

    fn row(self, units: Vec<Element>, problem: Option<String>) -> Element {
        let input = self.input.set_some("aria-description", problem.as_ref());
        row(self.label, [input].into_iter().chain(units)).with(problem.map(|why| text("p.warning", why)))
    }
}

/// Returns a button for each value, label and tooltip, and replaces `chosen` with the visitor's choice, if any.
fn choice<T: Clone + PartialEq>(
    ctx: &Context,
    id: ControlId<'_>,
    chosen: &mut T,
    options: &[(T, &str, &str)],
) -> Vec<Element> {
    if let Some((value, ..)) = html::number(ctx, id).and_then(|index| options.get(index)) {
        chosen.clone_from(value);
    }
    let buttons = options.iter().enumerate().map(|(index, (value, label, about))| {
        text("button", *label).sets(id, index).set("title", about).set("aria-pressed", value == chosen)
    });
    buttons.collect()
}

/// The button, and below it what it will do. It carries no intents, because those could be a keystroke behind the fields.
fn submit(ctx: &Context, label: &str, request: Option<Request>, out: &mut Outbox) -> Element {
    let button = text("button.gold", label).sets(ControlId::SubmitForm, "").set("type", "submit");
    let Some(Request { summary, command_line, intents }) = request else {
        return group("div.stack", [button.set("aria-disabled", true)]);
    };
    if html::was_set(ctx, ControlId::SubmitForm) {
        out.extend(intents);
    }
    let hint = text("p.small", "In the terminal, you would run:");
    group("div.stack", [button, text("p", summary), hint, text("code", command_line)])
}
