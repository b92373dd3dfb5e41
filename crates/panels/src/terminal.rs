//! The terminal: what was printed, and the line that is typed.

use egui::text::{CCursor, CCursorRange};
use egui::{
    Button, Color32, EventFilter, FontId, Id, Key, Label, RichText, ScrollArea, TextEdit, TextStyle, Ui, vec2,
};
use switchyard_actions::intent::{Intent, Tab};
use switchyard_actions::keymap::key_for;
use switchyard_terminal::{PROMPT, TerminalView};

use crate::focus::{KeyboardScroll, is_entered, is_pressed};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{muted, show_scroll_bars};

/// Stands in place of the prompt while a command hangs.
const WAITING: &str = "(waiting; press Enter to cancel) ";

/// The line that is being typed.
#[derive(Clone, Default)]
struct Typed {
    line: String,
    /// The last completion that was taken over.
    completed: u32,
    /// How far back in what was entered; 0 is the line itself.
    back: usize,
    /// When it was last drawn, in passes of egui.
    drawn: u64,
}

/// Lines of output that contain one of the `highlights` stand out.
pub(crate) fn terminal_ui(ui: &mut Ui, view: &TerminalView, highlights: &[String], out: &mut Outbox) {
    let font = FontId::monospace(12.0);
    let row = ui.spacing().interact_size.y;
    // Tables keep their columns instead of wrapping, so a scroll bar has to show that there is more to the right.
    show_scroll_bars(ui);
    ui.spacing_mut().item_spacing.y = 0.0;
    let height = (ui.available_height() - row).max(row);
    let whole = ui.available_rect_before_wrap();
    ScrollArea::both().max_height(height).auto_shrink([false, true]).stick_to_bottom(true).show_with_keys(ui, |ui| {
        if view.transcript.is_empty() {
            ui.label(muted(
                ui,
                "Run commands such as squeue and sinfo against this cluster. Type help for a list. Press Tab to complete a command, or Esc to leave the terminal.",
            ));
        } else {
            transcript_ui(ui, view.transcript.trim_end(), highlights, &font, whole.width() - 10.0);
        }
    });
    ui.horizontal(|ui| {
        ui.spacing_mut().item_spacing.x = 0.0;
        let colours = UiColours::of(ui);
        let (prompt, colour) = if view.is_waiting { (WAITING, colours.warn) } else { (PROMPT, colours.info) };
        ui.label(RichText::new(prompt).font(font.clone()).color(colour));
        // Whoever clicks anywhere in a terminal wants to type.
        let clicked = ui.rect_contains_pointer(whole) && ui.input(|input| input.pointer.primary_clicked());
        line_ui(ui, view, (font, clicked), out);
    });
}

/// Whether a line has columns, which wrapping would scramble. Log lines may pad their timestamps, and no more.
fn is_tabular(line: &str) -> bool {
    line.starts_with(['|', '+', ' '])
        || line.match_indices("   ").any(|(at, _)| !line[..at].trim_end().ends_with('['))
}

/// Wraps long messages and log lines at `width`.
fn transcript_ui(ui: &mut Ui, transcript: &str, highlights: &[String], font: &FontId, width: f32) {
    let columns = (width / ui.fonts_mut(|fonts| fonts.glyph_width(font, 'm'))) as usize;
    let wraps = |line: &str| line.len() > columns && !is_tabular(line);
    let lines: Vec<&str> = transcript.lines().collect();
    let stands_out =
        |line: &str| !line.starts_with(PROMPT) && highlights.iter().any(|text| line.contains(text.as_str()));
    for chunk in lines.chunk_by(|a, b| (wraps(a), stands_out(a)) == (wraps(b), stands_out(b))) {
        let limit = if wraps(chunk[0]) { width } else { f32::INFINITY };
        let text = ui.painter().layout(chunk.join("\n"), font.clone(), ui.visuals().text_color(), limit);
        if stands_out(chunk[0]) {
            let (rect, gold) = (
                egui::Rect::from_min_size(ui.cursor().min, vec2(width.max(text.size().x), text.size().y)),
                UiColours::of(ui).accent,
            );
            ui.painter().rect(rect, 2.0, gold.gamma_multiply(0.22), (1.0, gold), egui::StrokeKind::Inside);
        }
        ui.add(Label::new(text).selectable(true));
    }
}

fn line_ui(ui: &mut Ui, view: &TerminalView, (font, clicked): (FontId, bool), out: &mut Outbox) {
    let id = Id::new("terminal line");
    let mut typed: Typed = ui.data_mut(|data| data.get_temp(id)).unwrap_or_default();
    if typed.completed != view.completed.0 {
        typed.completed = view.completed.0;
        typed.line = view.completed.1.to_string();
        cursor_to_end(ui, id.with("edit"), &typed.line);
    }
    // An empty line has nothing to complete: Tab goes on to the next control. The filter counts from the next frame on.
    let types = ui.input(|input| input.events.iter().any(|event| matches!(event, egui::Event::Text(_))));
    let tab = types || !typed.line.is_empty();
    let filter =
        EventFilter { tab, vertical_arrows: true, horizontal_arrows: true, ..EventFilter::default() };
    let width = ui.available_width();
    let line = TextEdit::singleline(&mut typed.line).id(id.with("edit")).font(font).frame(egui::Frame::NONE);
    let response = ui.add_sized(vec2(width, 20.0), line.margin(vec2(0.0, 2.0)).event_filter(filter));
    response.widget_info(|| egui::WidgetInfo::labeled(egui::WidgetType::TextEdit, true, "Command line"));
    // So does who opens it, but a phone would put its keyboard over the page. After the line was drawn, or the key that opened the
    // tab would stand in it.
    let pass = ui.ctx().cumulative_pass_nr();
    let opened = typed.drawn + 2 < pass && !ui.input(egui::InputState::has_touch_screen);
    typed.drawn = pass;
    // Its key also asks for a terminal that is open already, and shows that there is a keyboard.
    let shortcut = key_for(&Intent::OpenTab(Tab::Terminal)).map(egui::Event::Text);
    let by_key = shortcut.is_some_and(|key| ui.input(|input| input.events.contains(&key)));
    if clicked || opened || (by_key && !response.has_focus()) {
        response.request_focus();
    }
    if is_entered(ui, &response) {
        out.push(Intent::Enter(std::mem::take(&mut typed.line).into()));
        typed.back = 0;
        response.request_focus();
    } else if response.has_focus() {
        if is_pressed(ui, Key::Tab) && !typed.line.is_empty() && !response.gained_focus() {
            out.push(Intent::Complete(typed.line.as_str().into()));
        }
        let back = match (is_pressed(ui, Key::ArrowUp), is_pressed(ui, Key::ArrowDown)) {
            (true, _) => (typed.back + 1).min(view.entered.len()),
            (_, true) => typed.back.saturating_sub(1),
            _ => typed.back,
        };
        if back != typed.back {
            typed.back = back;
            let place = view.entered.len() - back;
            typed.line = view.entered.get(place).map(ToString::to_string).unwrap_or_default();
            cursor_to_end(ui, id.with("edit"), &typed.line);
        }
    }
    ui.data_mut(|data| data.insert_temp(id, typed));
}

fn cursor_to_end(ui: &Ui, field: Id, line: &str) {
    if let Some(mut state) = TextEdit::load_state(ui.ctx(), field) {
        state.cursor.set_char_range(Some(CCursorRange::one(CCursor::new(line.chars().count()))));
        state.store(ui.ctx(), field);
    }
}

/// What a click enters, and a way to take all of it along; from the right.
pub(crate) fn shortcuts_ui(ui: &mut Ui, view: &TerminalView, roomy: bool, out: &mut Outbox) {
    let copy = Button::new("Copy");
    let copied = ui.add_enabled(!view.transcript.is_empty(), copy).on_hover_text("Copy the terminal output");
    if copied.clicked() {
        ui.copy_text(view.transcript.clone());
    }
    // The most useful commands come first, so they are the ones that stay when there is little room.
    let (font, mut room) = (TextStyle::Monospace.resolve(ui.style()), ui.available_width());
    let padding = 2.0 * ui.spacing().button_padding.x + ui.spacing().item_spacing.x;
    let fits = |line: &&&str| {
        room -=
            ui.painter().layout_no_wrap((**line).to_owned(), font.clone(), Color32::WHITE).size().x + padding;
        room >= 0.0
    };
    let shown = view.suggestions.iter().take(if roomy { 5 } else { 3 }).take_while(fits).count();
    for &line in view.suggestions[..shown].iter().rev() {
        if ui.button(RichText::new(line).monospace()).clicked() {
            out.push(Intent::Enter(line.into()));
        }
    }
}
