//! The list of labs, over everything else.

use egui::text::LayoutJob;
use egui::{Button, Context, Frame, Id, Modal, RichText, TextFormat, Ui, vec2};
use switchyard_actions::intent::{Intent, LabIntent};
use switchyard_lessons::lab::{LabList, ListEntry};

use crate::focus::scroll_to_if_focused;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{dialog, muted, small, strong_font};

/// The labs to choose from. `problem` is why a lab or the list can't be had.
pub fn list_ui(ctx: &Context, list: &LabList, is_loading: bool, problem: Option<&str>, out: &mut Outbox) {
    let colours = UiColours::of_context(ctx);
    let modal = Modal::new(Id::new("labs")).frame(Frame::NONE).show(ctx, |ui| {
        dialog(ui, "Learn", 680.0, &mut |ui| {
            ui.label(match problem {
                Some(problem) => RichText::new(problem).color(colours.bad),
                None if is_loading => muted(ui, "Loading\u{2026}"),
                None => muted(ui, "Each lab teaches one idea in about three minutes. You make a prediction, try it, and see the result."),
            });
            let count = if ui.available_width() < 560.0 { 1 } else { 2 };
            ui.columns(count, |columns| {
                for (index, entry) in list.0.iter().enumerate() {
                    entry_ui(&mut columns[index * count / list.0.len()], index + 1, entry, out);
                }
            });
            let about = "Something is wrong with the cluster. Find the cause with an operator's tools. You get a different incident each time.";
            if scroll_to_if_focused(ui.add(entry_button(ui, "What broke?", false, about))).clicked() {
                out.push(Intent::Lab(LabIntent::Incident));
            }
            if list.0.is_empty() && !is_loading && ui.button("Try again").clicked() {
                out.push(Intent::Lab(LabIntent::ShowList));
            }
            let tour = entry_button(ui, "Guided tour", false, "What each object in the scene stands for.");
            if scroll_to_if_focused(ui.add(tour)).clicked() {
                out.push(Intent::Lab(LabIntent::CloseList));
                out.push(Intent::ExplainNext);
            }
            ui.label(small(ui, "A lab is a single JSON file. Drop your own on the page to run it."));
        })
    });
    if modal.inner || modal.should_close() {
        out.push(Intent::Lab(LabIntent::CloseList));
    }
}

fn entry_ui(ui: &mut Ui, number: usize, entry: &ListEntry, out: &mut Outbox) {
    let button = entry_button(ui, &format!("{number}. {}", entry.title), entry.is_done, &entry.about);
    if scroll_to_if_focused(ui.add(button)).clicked() {
        out.push(Intent::Lab(LabIntent::Open(entry.name.clone())));
    }
}

fn entry_button(ui: &Ui, title: &str, is_done: bool, about: &str) -> Button<'static> {
    let colours = UiColours::of(ui);
    let mut text = LayoutJob::default();
    text.append(title, 0.0, TextFormat::simple(strong_font(14.5), colours.text));
    if is_done {
        text.append(" done", 4.0, TextFormat::simple(strong_font(12.0), colours.ok));
    }
    text.append(
        &format!("\n{about}"),
        0.0,
        TextFormat::simple(egui::FontId::proportional(13.0), colours.muted),
    );
    Button::new(text).right_text("").wrap().min_size(vec2(ui.available_width(), 52.0))
}
