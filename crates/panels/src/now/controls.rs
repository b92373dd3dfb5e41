//! The search field, and the changes of the what-if.

use egui::{Align, Button, Id, Response, RichText, Stroke, TextEdit, TextWrapMode, Ui, vec2};
use switchyard_actions::intent::{Intent, NowIntent};
use switchyard_actions::thing::Thing;
use switchyard_view::now::{
    CHANGES, Change, ChangeKind, NowView, POLICIES, QUEUE_POLICIES, host_list_example,
};

use crate::access::Accessible;
use crate::compare::controls::{choice, dropdown};
use crate::focus::is_entered;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::muted;

pub(super) fn find_ui(ui: &mut Ui, view: &NowView, out: &mut Outbox) {
    let id = Id::new("now find");
    // The view lags keyboard input by one frame.
    let is_typing = ui.memory(|memory| memory.has_focus(id));
    let mut text =
        ui.data(|data| data.get_temp(id)).filter(|_| is_typing).unwrap_or_else(|| view.find.clone());
    let has_queues = view.live.as_ref().is_some_and(|live| live.queue_manager().is_some());
    let name = if has_queues { "Find a job or queue" } else { "Find a job or user" };
    let field = field_ui(ui, id, &mut text, (name, name));
    if text != view.find {
        out.push(Intent::Now(NowIntent::Find(text.clone())));
    }
    let job = view.answer.as_ref().and_then(|answer| answer.job);
    if is_entered(ui, &field) && !view.is_stale {
        out.push(Intent::Select(job.map(Thing::Job)));
    }
    if ui.add_enabled(job.is_some() || !text.is_empty(), Button::new("Whole queue")).clicked() {
        text.clear();
        out.push(Intent::Now(NowIntent::Find(String::new())));
        out.push(Intent::Select(None));
    }
    ui.data_mut(|data| data.insert_temp(id, text));
}

pub(super) fn what_if_ui(ui: &mut Ui, view: &NowView, out: &mut Outbox) {
    let id = Id::new("now change");
    let mut chosen: usize = ui.data(|data| data.get_temp(id)).unwrap_or(0);
    let mut text: String = ui.data(|data| data.get_temp(id)).unwrap_or_default();
    let (kind, verb, hint) = CHANGES[chosen];
    let own = view
        .live
        .as_ref()
        .filter(|_| kind == ChangeKind::Drain)
        .and_then(|live| host_list_example(&live.fleet.nodes().first()?.name));
    let hint = own.as_deref().unwrap_or(hint);
    dropdown(ui, "now change", &format!("What if I {verb}"), &mut |ui| {
        for (place, (_, verb, _)) in CHANGES.iter().enumerate() {
            if choice(ui, place == chosen, verb) {
                (chosen, text) = (place, String::new());
            }
        }
    });
    let field = field_ui(ui, id, &mut text, (&format!("What to {verb}"), hint));
    let is_filled = !text.trim().is_empty();
    if ui.add_enabled(is_filled, Button::new("Try")).clicked() || is_filled && is_entered(ui, &field) {
        out.push(Intent::Now(NowIntent::Try(Change(kind, text.trim().to_owned()))));
    }
    ui.data_mut(|data| {
        data.insert_temp(id, chosen);
        data.insert_temp(id, text);
    });
    dropdown(ui, "now policy", "Try another policy", &mut |ui| {
        let policies = if view.queues.is_some() { &QUEUE_POLICIES[..] } else { &POLICIES };
        for &(name, text) in policies {
            let change = Change(ChangeKind::Policy, text.to_owned());
            if choice(ui, view.changes.contains(&change), name) {
                out.push(Intent::Now(NowIntent::Try(change)));
            }
        }
    });
    let info = UiColours::of(ui).info;
    for (place, change) in view.changes.iter().enumerate() {
        let chip =
            Button::new(RichText::new(format!("{change}  ×")).color(info)).stroke(Stroke::new(1.0, info));
        let chip = ui.add(chip.corner_radius(14).wrap_mode(TextWrapMode::Wrap));
        if chip.named(|| format!("Undo {change}")).clicked() {
            out.push(Intent::Now(NowIntent::Undo(place)));
        }
    }
}

fn field_ui(ui: &mut Ui, id: Id, text: &mut String, (name, hint): (&str, &str)) -> Response {
    let field = TextEdit::singleline(text).id(id).hint_text(muted(ui, hint)).char_limit(2_000);
    let size = vec2(160.0, ui.spacing().interact_size.y);
    ui.add_sized(size, field.vertical_align(Align::Center).margin(vec2(8.0, 2.0))).named(|| name.to_owned())
}
