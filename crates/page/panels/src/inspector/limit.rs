//! The field in which a job's time limit is changed.

use egui::{Align, Id, Ui};
use switchyard_view::inspector::limit::LimitView;

use crate::access::Accessible;
use crate::control::{Control, Look};
use crate::focus::is_entered;
use crate::icons::Icon;
use crate::outbox::Outbox;
use crate::widgets::{muted, small, text_field};

pub(super) fn limit_ui(ui: &mut Ui, view: &LimitView, out: &mut Outbox) {
    // What was typed is kept until another job or another limit is shown.
    let (id, about) = (Id::new("time limit"), Id::new((view.job.0, view.limit.as_micros())));
    let draft = ui.data(|data| data.get_temp::<(Id, String)>(id)).filter(|(of, _)| *of == about);
    let mut text = draft.map_or_else(|| view.text(), |(_, text)| text);
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing.x = 4.0;
        ui.label(muted(ui, "Time limit"));
        step_ui(ui, view, &mut text, false);
        let field = text_field(&mut text, "").id(id).char_limit(16).horizontal_align(Align::Center);
        let field = ui
            .add_sized([64.0, ui.spacing().interact_size.y], field)
            .named(|| "Time limit in minutes".into());
        let entered = is_entered(ui, &field);
        step_ui(ui, view, &mut text, true);
        ui.label(muted(ui, "min"));
        let intent = view.intent(&text);
        let set = Control::new("Set time limit", look(intent.is_some())).label("Set").size(14.0).add(ui);
        if let Some(intent) = intent.filter(|_| entered || set.clicked()) {
            out.push(intent);
        }
    });
    if let Some(note) = view.note(&text) {
        ui.label(small(ui, note));
    }
    ui.data_mut(|data| data.insert_temp(id, (about, text)));
}

fn step_ui(ui: &mut Ui, view: &LimitView, text: &mut String, longer: bool) {
    let (icon, name) =
        if longer { (Icon::Plus, "Increase time limit") } else { (Icon::Minus, "Decrease time limit") };
    let next = view.step(text, longer);
    if Control::icon_only(name, icon, look(next.is_some())).add(ui).clicked()
        && let Some(next) = next
    {
        *text = next;
    }
}

const fn look(is_enabled: bool) -> Look {
    if is_enabled { Look::Outlined } else { Look::Disabled }
}
