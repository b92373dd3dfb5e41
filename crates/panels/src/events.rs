//! What happened, newest first.

use egui::{Link, RichText, ScrollArea, TextWrapMode, Ui};
use switchyard_view::events::{EventFilter, EventsView};
use switchyard_view::intent::Intent;

use crate::access::Accessible;
use crate::focus::scroll_to_if_focused;
use crate::marks::mark_ui;
use crate::outbox::Outbox;
use crate::overflow::note_overflow;
use crate::widgets::muted;

const ROW: f32 = 22.0;

/// The lines.
pub(crate) fn events_ui(ui: &mut Ui, view: &EventsView, out: &mut Outbox) {
    let rows = view.lines.len() + usize::from(!view.earlier.is_empty());
    if rows == 0 {
        ui.label(muted(ui, "Nothing of that kind has happened yet."));
        return;
    }
    ui.spacing_mut().item_spacing.y = 0.0;
    let list = ScrollArea::vertical().auto_shrink(false).show_rows(ui, ROW, rows, |ui, range| {
        for place in range {
            ui.horizontal(|ui| {
                ui.set_height(ROW);
                ui.style_mut().wrap_mode = Some(TextWrapMode::Truncate);
                let Some(line) = view.lines.get(place) else {
                    ui.label(muted(ui, &view.earlier));
                    return;
                };
                let time = Link::new(muted(ui, &line.at).monospace());
                if scroll_to_if_focused(ui.add(time)).explained("Go to that moment").clicked() {
                    out.send(Intent::Pause);
                    out.send(Intent::Seek { secs: line.secs });
                }
                mark_ui(ui, line.mark);
                match line.thing {
                    Some(thing) => {
                        let words = RichText::new(&line.words).color(ui.visuals().text_color());
                        if scroll_to_if_focused(ui.add(Link::new(words)))
                            .explained("Select what it is about")
                            .clicked()
                        {
                            out.send(Intent::Select(Some(thing)));
                        }
                    }
                    None => {
                        ui.label(&line.words);
                    }
                }
            });
        }
    });
    note_overflow(ui, &list);
}

/// Which events are shown; from the right.
pub(crate) fn filter_ui(ui: &mut Ui, chosen: EventFilter, out: &mut Outbox) {
    for filter in EventFilter::ALL.into_iter().rev() {
        if ui.selectable_label(filter == chosen, filter.name()).clicked() {
            out.send(Intent::FilterEvents(filter));
        }
    }
}
