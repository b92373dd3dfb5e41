//! The terminal: what was printed, and the line that is typed.

use egui::text::{CCursor, CCursorRange};
use egui::{EventFilter, FontId, Id, Key, RichText, TextEdit, Ui, vec2};
use switchyard_controls::intent::{Intent, Tab};
use switchyard_terminal::{PROMPT, TerminalView};

use crate::access::Accessible;
use crate::control::{Control, Look, take_right};
use crate::details::{column_in, scrolling_html};
use crate::focus::{is_entered, is_key_pressed_for, is_pressed};
use crate::html::{self, ControlId, Element, group, room, text};
use crate::outbox::Outbox;
use crate::ui_colors::UiColors;

const INTRODUCTION: &str = "Run commands such as squeue and sinfo against this cluster. Type help for a list. \
    Press Tab to complete a command, or Esc to leave the terminal.";
/// Replaces the prompt while a command is blocked.
const WAITING: &str = "(waiting; press Enter to cancel) ";

/// The line that is being typed.
#[derive(Clone, Default)]
struct Typed {
    line: String,
    /// The number of the last completion applied.
    completed: u32,
    /// The offset into the command history, where 0 is the current line.
    back: usize,
    /// The egui pass in which the line was last drawn.
    drawn: u64,
}

/// Lines of output that contain one of the `highlights` stand out.
pub(crate) fn terminal_ui(ui: &mut Ui, view: &TerminalView, highlights: &[String], out: &mut Outbox) {
    let (font, screen) = (FontId::monospace(14.0), ui.available_rect_before_wrap().expand2(vec2(8.0, 0.0)));
    let screen = if screen.height() > 250.0 { screen.with_max_y(screen.bottom() - 6.0) } else { screen };
    ui.painter().rect_filled(screen, 6.0, UiColors::of(ui).backdrop);
    let ui = &mut column_in(ui, "screen", screen.shrink2(vec2(8.0, 5.0)));
    let row = ui.spacing().interact_size.y;
    ui.spacing_mut().item_spacing.y = 0.0;
    let whole = ui.available_rect_before_wrap();
    let most = (whole.height() - row).max(row);
    // The command line follows the output until that fills the panel.
    let height = room(ui.ctx(), "terminal").map_or(row, |output| output.height().min(most));
    let rect = ui.allocate_space(vec2(whole.width(), height)).1;
    let output = transcript(view.transcript.trim_end(), highlights).sets(ControlId::Terminal, "");
    let output = scrolling_html(ui, rect.with_max_y(rect.top() + most), "Terminal output", output);
    html::show(ui, "terminal", output.reported_as("terminal"));
    ui.horizontal(|ui| {
        ui.spacing_mut().item_spacing.x = 0.0;
        let colors = UiColors::of(ui);
        let (prompt, color) = if view.is_waiting { (WAITING, colors.warn) } else { (PROMPT, colors.info) };
        ui.label(RichText::new(prompt).font(font.clone()).color(color));
        // A click anywhere in the terminal focuses the input.
        let clicked = html::was_set(ui.ctx(), ControlId::Terminal)
            || ui.rect_contains_pointer(whole) && ui.input(|input| input.pointer.primary_clicked());
        line_ui(ui, view, LineStyle { font, height: 20.0, placeholder: "", takes_focus: true }, clicked, out);
    });
}

/// Whether a line has columns, which wrapping would scramble. Log lines may pad their timestamps, and no more.
fn is_tabular(line: &str) -> bool {
    line.starts_with(['|', '+', ' '])
        || line.match_indices("   ").any(|(at, _)| !line[..at].trim_end().ends_with('['))
}

/// Messages and log lines wrap, but tables keep their columns.
fn transcript(transcript: &str, highlights: &[String]) -> Element {
    if transcript.is_empty() {
        return group("div.terminal", [text("p.muted", INTRODUCTION)]);
    }
    // Each of these decides how a line is shown: whether it is a command, a table row, and highlighted.
    let kind = |line: &str| {
        let is_command = line.starts_with(PROMPT);
        (
            is_command,
            is_tabular(line),
            !is_command && highlights.iter().any(|text| line.contains(text.as_str())),
        )
    };
    let mut lines: Vec<_> = transcript.lines().map(|line| (kind(line), line.to_owned())).collect();
    lines.split_mut(|((is_command, ..), _)| *is_command).for_each(narrow_gaps);
    let chunks = lines.chunk_by(|a, b| a.0 == b.0).map(|chunk| {
        let (is_command, is_table, stands_out) = chunk[0].0;
        text(
            if is_table { "div.columns" } else { "div" },
            String::from_iter(chunk.iter().flat_map(|(_, line)| [line, "\n"])),
        )
        .set_some("translate", (is_command || is_table).then_some("no"))
        .set_some("data-highlight", stands_out.then_some(""))
    });
    group("div.terminal", chunks)
}

/// squeue pads its columns so much that the last one wouldn't fit. So where every line of an output is blank, only one space stays.
fn narrow_gaps<T>(output: &mut [(T, String)]) {
    let mut is_used = Vec::new();
    for (_, line) in &*output {
        is_used.resize(is_used.len().max(line.chars().count()), false);
        is_used.iter_mut().zip(line.chars()).for_each(|(is_used, letter)| *is_used |= letter != ' ');
    }
    let is_kept = |column: usize| is_used[column] || column > 0 && is_used[column - 1];
    for (_, line) in output {
        *line = line
            .chars()
            .enumerate()
            .filter(|(column, _)| is_kept(*column))
            .map(|(_, letter)| letter)
            .collect();
    }
}

pub(crate) struct LineStyle {
    pub font: FontId,
    pub height: f32,
    pub placeholder: &'static str,
    /// Whether the line gets the focus when it appears.
    pub takes_focus: bool,
}

/// The command line, with its history and completion.
pub(crate) fn line_ui(ui: &mut Ui, view: &TerminalView, style: LineStyle, clicked: bool, out: &mut Outbox) {
    let id = Id::new("terminal line");
    let mut typed: Typed = ui.data_mut(|data| data.get_temp(id)).unwrap_or_default();
    if typed.completed != view.completed.0 {
        typed.completed = view.completed.0;
        typed.line = view.completed.1.to_string();
        cursor_to_end(ui, id.with("edit"), &typed.line);
    }
    // On an empty line, Tab moves to the next control instead of completing. The filter takes effect next frame.
    let types = ui.input(|input| input.events.iter().any(|event| matches!(event, egui::Event::Text(_))));
    let tab = types || !typed.line.is_empty();
    let filter =
        EventFilter { tab, vertical_arrows: true, horizontal_arrows: true, ..EventFilter::default() };
    let width = ui.available_width();
    let line =
        TextEdit::singleline(&mut typed.line).id(id.with("edit")).font(style.font).frame(egui::Frame::NONE);
    let placeholder =
        RichText::new(style.placeholder).font(FontId::proportional(14.0)).color(UiColors::of(ui).muted);
    let line = line.hint_text(placeholder).vertical_align(egui::Align::Center);
    let response = ui.add_sized(vec2(width, style.height), line.margin(vec2(0.0, 2.0)).event_filter(filter));
    response.widget_info(|| egui::WidgetInfo::labeled(egui::WidgetType::TextEdit, true, "Command line"));
    let response = response.with_node(|node| node.set_auto_complete(egui::accesskit::AutoComplete::Inline));
    // Opening the terminal also focuses the input, except on touch screens, where the keyboard would cover
    // the page. Do this after drawing the input, or the shortcut key would be typed into it.
    let pass = ui.ctx().cumulative_pass_nr();
    let opened = style.takes_focus && typed.drawn + 2 < pass && !ui.input(egui::InputState::has_touch_screen);
    if style.takes_focus {
        typed.drawn = pass;
    }
    // The shortcut focuses the input even if the terminal is already open, and implies a physical keyboard.
    let by_key = is_key_pressed_for(ui, &Intent::OpenTab(Tab::Terminal));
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

/// Buttons for common commands, and Copy. The most useful commands come first, so they stay when there is little room.
pub(crate) fn shortcuts_ui(ui: &mut Ui, view: &TerminalView, out: &mut Outbox) {
    let copy = Control::new("Copy", Look::Quiet).size(14.0);
    for &line in view.suggestions.iter() {
        let command = Control::new(line, Look::Outlined).size(14.0);
        if command.width(ui) + copy.width(ui) > ui.available_width() {
            break;
        }
        if command.add(ui).clicked() {
            out.push(Intent::Enter(line.into()));
        }
    }
    let place = take_right(&mut ui.max_rect(), copy.width(ui));
    if !view.transcript.is_empty()
        && copy
            .show(ui, ui.id().with("copy"), place)
            .explained("Copy the terminal output")
            .will_copy()
            .clicked()
    {
        ui.copy_text(view.transcript.clone());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn narrowed_columns_stay_aligned() {
        let mut output = ["   JOBID    NAME  ST", "       7   naïve   R"].map(|line| ((), line.to_owned()));
        narrow_gaps(&mut output);
        assert_eq!(output.map(|((), line)| line), ["JOBID  NAME ST", "    7 naïve  R"]);
    }
}
