//! The rows of the form: a label, a control, and below them whatever is wrong.

use egui::text::LayoutJob;
use egui::{
    Align, Button, FontId, Frame, Id, Key, Margin, Popup, PopupCloseBehavior, Rect, Response, RichText,
    Sense, Stroke, StrokeKind, TextEdit, TextFormat, Ui, UiBuilder, Vec2, WidgetInfo, WidgetType, pos2, vec2,
};
use switchyard_actions::intent::{Intent, PlannerIntent};
use switchyard_view::planner::{Choice, Input, PlannerView, Row};

use super::line;
use super::teams::teams_ui;
use crate::access::{self, Accessible};
use crate::control::{Control, Look, paint_frame, take_left, take_right, text_width, wrapped};
use crate::focus::{KeyboardScroll, slider_key};
use crate::marks::{Icon, paint_icon};
use crate::outbox::Outbox;
use crate::rows::{focus, follow_arrows};
use crate::ui_colours::UiColours;
use crate::widgets::{has_keys, medium_font, rule, scroll_area, show_scroll_bars};

const LABEL_WIDTH: f32 = 112.0;
/// In a narrower column on a phone, a label stands above its control.
const SIDE_BY_SIDE: f32 = 400.0;
const GAP: f32 = 12.0;
const RADIUS: f32 = 6.0;

/// The height of a control, which is greater where fingers are expected.
pub(super) fn control_height(ui: &Ui) -> f32 {
    if has_keys(ui) { 36.0 } else { 44.0 }
}

pub(super) fn form_ui(ui: &mut Ui, view: &PlannerView, out: &mut Outbox) {
    for rows in &view.groups {
        rows.iter().for_each(|row| row_ui(ui, row, out));
        ui.add_space(4.0);
        rule(ui);
        ui.add_space(GAP + 4.0);
    }
    let id = Id::new("more settings");
    let has_problem = view.more.iter().any(|row| row.problem.is_some());
    let was_open = has_problem || ui.data(|data| data.get_temp(id)).unwrap_or(false);
    let (_, mut rect) = ui.allocate_space(vec2(ui.available_width(), control_height(ui) - 6.0));
    let label = if was_open { "Less" } else { "More" };
    let button = Control::new("More settings", Look::Raised).label(label).size(14.0).show(
        ui,
        id,
        take_left(&mut rect, 64.0),
    );
    button.widget_info(|| WidgetInfo::selected(WidgetType::Button, true, was_open, "More settings"));
    let is_open = was_open != button.clicked();
    ui.data_mut(|data| data.insert_temp(id, is_open));
    if button.clicked() && is_open {
        button.scroll_to_me(Some(Align::Min));
    }
    take_left(&mut rect, GAP);
    let summary = "Checkpoint costs, repair time, spares and other settings";
    let (font, color) = (FontId::proportional(13.0), UiColours::of(ui).muted);
    let summary = wrapped(ui, summary, font, color, rect.size() + vec2(0.0, 6.0), Align::Min);
    ui.painter().galley(pos2(rect.left(), rect.center().y - summary.size().y / 2.0).round(), summary, color);
    if is_open || !has_keys(ui) {
        ui.add_space(GAP);
    }
    view.more.iter().filter(|_| is_open).for_each(|row| row_ui(ui, row, out));
}

fn row_ui(ui: &mut Ui, row: &Row, out: &mut Outbox) {
    let (colors, width) = (UiColours::of(ui), ui.available_width());
    let above = (width < SIDE_BY_SIDE && !has_keys(ui)).then(|| ui.allocate_space(vec2(width, 22.0)).1);
    let (_, mut rect) = ui.allocate_space(vec2(width, control_height(ui)));
    let (label_width, size) = if width < 420.0 { (LABEL_WIDTH - 12.0, 14.0) } else { (LABEL_WIDTH, 15.0) };
    let label = above.unwrap_or_else(|| take_left(&mut rect, label_width));
    line(ui, label, row.label, medium_font(size), colors.text, Align::Min)
        .on_hover_text(row.about)
        .reads(String::new);

    let (id, indent) = (Id::new(("new cluster", row.label)), width - rect.width());
    let about = row.problem.as_deref().unwrap_or(row.about);
    let text_ui =
        |ui: &mut Ui, rect| text_ui(ui, id, rect, (row.label, about), &row.text, row.problem.is_some());
    let entered = match &row.input {
        Input::Menu(choices) => menu_ui(ui, id, rect, row, choices),
        Input::Segments(choices) => segments_ui(ui, id, rect, row, choices),
        Input::Slider { stops, value } => {
            let field = take_right(&mut rect, 68.0);
            take_right(&mut rect, 10.0);
            let slid = slider_ui(ui, id.with("slider"), rect, row, stops, *value);
            text_ui(ui, field).or(slid.map(|value| value.to_string()))
        }
        Input::Text(after) => {
            let entered = text_ui(ui, take_left(&mut rect, 92.0));
            take_left(&mut rect, 10.0);
            note_ui(ui, rect, after);
            entered
        }
        Input::WideText => text_ui(ui, rect),
        Input::Teams(table) => teams_ui(ui, id, rect, table),
        Input::Fixed => {
            note_ui(ui, rect, &row.text).reads(|| format!("{}: {}", row.label, row.text));
            None
        }
    };
    out.extend(entered.map(|text| Intent::Planner(PlannerIntent::Set(row.key.clone(), text))));
    if let Some(problem) = &row.problem {
        let margin = Margin { left: indent as i8, top: 4, ..Margin::ZERO };
        Frame::new().inner_margin(margin).show(ui, |ui| ui.label(RichText::new(problem).color(colors.bad)));
    }
    ui.add_space(GAP);
}

pub(super) fn note_ui(ui: &mut Ui, rect: Rect, text: &str) -> Response {
    let text = wrapped(
        ui,
        text,
        FontId::proportional(14.0),
        UiColours::of(ui).muted,
        rect.size() + vec2(0.0, 4.0),
        Align::Min,
    );
    let at = pos2(rect.left(), rect.center().y - text.size().y / 2.0);
    crate::control::put_text(&mut ui.new_child(UiBuilder::new().max_rect(rect)), at, text)
}

/// Returns the text when it has been edited. While the field has the focus, it shows what was typed rather than `text`.
pub(super) fn text_ui(
    ui: &mut Ui,
    id: Id,
    rect: Rect,
    (name, about): (&str, &str),
    text: &str,
    is_wrong: bool,
) -> Option<String> {
    let colors = UiColours::of(ui);
    let has_focus = ui.memory(|memory| memory.has_focus(id));
    let typed = ui.data(|data| data.get_temp::<String>(id.with("typed"))).filter(|_| has_focus);
    let mut typed = typed.unwrap_or_else(|| text.to_owned());
    let edge = match (is_wrong, has_focus) {
        (true, _) => Stroke::new(2.0, colors.bad),
        (false, true) => Stroke::new(2.0, colors.info),
        (false, false) => Stroke::new(1.0, colors.line_strong),
    };
    ui.painter().rect(rect, RADIUS, well(ui), edge, StrokeKind::Inside);
    let field = TextEdit::singleline(&mut typed)
        .id(id)
        .font(medium_font(15.0))
        .frame(Frame::NONE)
        .char_limit(if rect.width() > 120.0 { 400 } else { 24 })
        .horizontal_align(Align::Center)
        .vertical_align(Align::Center);
    let response = ui.new_child(UiBuilder::new().max_rect(rect)).put(rect.shrink2(vec2(4.0, 0.0)), field);
    let response = response.named(|| name.to_owned()).explained(about);
    // A value is usually replaced, not edited.
    if response.gained_focus()
        && let Some(mut state) = TextEdit::load_state(ui.ctx(), id)
    {
        let ends = [0, typed.chars().count()].map(egui::text::CCursor::new);
        state.cursor.set_char_range(Some(egui::text::CCursorRange::two(ends[0], ends[1])));
        state.store(ui.ctx(), id);
    }
    ui.data_mut(|data| data.insert_temp(id.with("typed"), typed.clone()));
    response.changed().then_some(typed)
}

/// The color behind text fields and segments.
fn well(ui: &Ui) -> egui::Color32 {
    if ui.visuals().dark_mode { UiColours::of(ui).backdrop } else { UiColours::of(ui).panel }
}

/// A choice's title, followed by its note.
fn choice_text(ui: &Ui, choice: &Choice, width: f32, rows: usize) -> LayoutJob {
    let colors = UiColours::of(ui);
    let format =
        |font_id, color| TextFormat { font_id, color, valign: Align::Center, ..TextFormat::default() };
    let mut job = LayoutJob::default();
    (job.wrap.max_width, job.wrap.max_rows) = (width, rows);
    job.append(&choice.title, 0.0, format(medium_font(15.0), colors.text));
    let (note, left) =
        (FontId::proportional(14.0), width - text_width(ui, &choice.title, medium_font(15.0)) - 10.0);
    if text_width(ui, &choice.note, note.clone()) <= left {
        job.append(&choice.note, 10.0, format(note, colors.muted));
    } else if rows > 1 {
        job.append(&format!("\n{}", choice.note), 0.0, format(note, colors.muted));
    }
    job
}

fn menu_ui(ui: &Ui, id: Id, rect: Rect, row: &Row, choices: &[Choice]) -> Option<String> {
    let current = choices.iter().find(|choice| choice.value == row.text);
    let button = ui.interact(rect, id, Sense::click());
    let title = current.map_or("", |choice| &choice.title);
    button.widget_info(|| WidgetInfo::labeled(WidgetType::Button, true, format!("{}: {title}", row.label)));
    let button = button.with_node(|node| node.set_description(row.problem.as_deref().unwrap_or(row.about)));
    paint_frame(ui, &button, Look::Raised);
    let colors = UiColours::of(ui);
    if let Some(current) = current {
        let text = ui.painter().layout_job(choice_text(ui, current, rect.width() - 44.0, 1));
        ui.painter().galley(
            pos2(rect.left() + 12.0, rect.center().y - text.size().y / 2.0).round(),
            text,
            colors.text,
        );
    }
    let arrow = Rect::from_center_size(rect.right_center() - vec2(19.0, 0.0), Vec2::splat(11.0));
    paint_icon(ui.painter(), arrow, Icon::Down, colors.text);
    choices_ui(&button, rect.width(), choices, &row.text)
}

/// The list that opens from `button`. Returns the value that was chosen.
pub(super) fn choices_ui(button: &Response, width: f32, choices: &[Choice], current: &str) -> Option<String> {
    let mut chosen = None;
    let popup =
        Popup::menu(button).gap(4.0).width(width).close_behavior(PopupCloseBehavior::CloseOnClickOutside);
    popup.show(|ui| {
        ui.set_width(width - 14.0);
        (ui.spacing_mut().item_spacing.y, ui.spacing_mut().button_padding) = (1.0, vec2(6.0, 6.0));
        let height = (ui.ctx().content_rect().bottom() - button.rect.bottom()).max(button.rect.top()) - 28.0;
        show_scroll_bars(ui);
        scroll_area(height).show_with_keys(ui, |ui| {
            let is_outside = ui.memory(|memory| memory.focused() == Some(button.id)) && ui.is_enabled();
            let first = choices.iter().position(|choice| choice.value == current).unwrap_or(0);
            let mut items = Vec::new();
            for choice in choices {
                let text = choice_text(ui, choice, ui.available_width() - 16.0, 3);
                let item = ui.add(Button::selectable(choice.value == current, text).wrap());
                let item =
                    item.named(|| choice.title.clone()).with_node(|node| node.set_description(&*choice.note));
                if item.clicked() {
                    chosen = Some(choice.value.clone());
                    button.request_focus();
                    ui.close();
                }
                items.push(item);
            }
            items.get(first).filter(|_| is_outside && chosen.is_none()).into_iter().for_each(focus);
            follow_arrows(ui, &items);
        });
    });
    chosen
}

fn segments_ui(ui: &Ui, id: Id, rect: Rect, row: &Row, choices: &[Choice]) -> Option<String> {
    let colors = UiColours::of(ui);
    ui.painter().rect(rect, RADIUS, well(ui), Stroke::new(1.0, colors.line_strong), StrokeKind::Inside);
    let (mut rest, mut chosen) = (rect, None);
    for (index, choice) in choices.iter().enumerate() {
        let cell = take_left(&mut rest, rect.width() / choices.len() as f32);
        let is_chosen = choice.value == row.text;
        if is_chosen {
            ui.painter().rect(
                cell.shrink(3.0),
                RADIUS - 2.0,
                colors.line,
                Stroke::new(1.0, colors.faint),
                StrokeKind::Inside,
            );
        }
        let name = format!("{}: {}", row.label, choice.title);
        let look = if is_chosen { Look::Plain } else { Look::Quiet };
        let response = Control::new(&name, look).label(&choice.title).show(ui, id.with(index), cell);
        response.widget_info(|| WidgetInfo::selected(WidgetType::Button, true, is_chosen, &name));
        if response.with_node(|node| node.set_description(row.about)).clicked() {
            chosen = Some(choice.value.clone());
        }
    }
    chosen
}

fn slider_ui(ui: &Ui, id: Id, rect: Rect, row: &Row, stops: &[u32], value: u32) -> Option<u32> {
    let response = ui.interact(rect, id, Sense::click_and_drag());
    response.widget_info(|| WidgetInfo::slider(true, value.into(), format!("{} slider", row.label)));
    let last = stops.len().checked_sub(1)?;
    // The first stop that is not below the value.
    let index = stops.partition_point(|stop| *stop < value);
    let (from, to, middle) = (rect.left() + 8.0, rect.right() - 8.0, rect.center().y);
    let mut wanted =
        access::slider(&response, index.min(last) as f64, 0.0..=last as f64, || row.text.clone())
            .map(|index| index as usize);
    // On a touch screen, a finger that comes down here may only want to scroll.
    if let Some(at) = response.interact_pointer_pos().filter(|_| response.dragged() || response.clicked()) {
        wanted = Some(((at.x - from) / (to - from) * last as f32).round() as usize);
    }
    match slider_key(ui, &response) {
        Some(Key::ArrowLeft) => wanted = Some(index.saturating_sub(1)),
        Some(Key::ArrowRight) => wanted = Some(stops.partition_point(|stop| *stop <= value)),
        Some(Key::Home) => wanted = Some(0),
        Some(Key::End) => wanted = Some(last),
        _ => {}
    }
    let (colors, x) = (UiColours::of(ui), egui::lerp(from..=to, index.min(last) as f32 / last as f32));
    let track = Rect::from_x_y_ranges(rect.x_range(), middle - 2.0..=middle + 2.0);
    ui.painter().rect_filled(track, 2.0, colors.line_strong);
    ui.painter().rect_filled(track.with_max_x(x), 2.0, colors.info);
    ui.painter().circle_filled(
        pos2(x, middle),
        if response.hovered() || response.dragged() { 9.0 } else { 8.0 },
        colors.text,
    );
    wanted.map(|index| stops[index.min(last)]).filter(|stop| *stop != value)
}
