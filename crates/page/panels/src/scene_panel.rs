//! Draws the scenes that lay out the middle of the page themselves: Your files, the forecast and the script editor.

use egui::{Align, Context, Frame, Rect, vec2};
use switchyard_controls::intent::Intent;
use switchyard_view::captions::Offer;
use switchyard_view::scenes::ScenePanel;
use switchyard_view::scenes::files::OtherWay;

use crate::control::{Control, Look, take_bottom, take_left, take_right};
use crate::html::{self, Cells, Element, Menu, group, text};
use crate::outbox::Outbox;
use crate::page::{PageView, area, panel};
use crate::panel_layout::PanelLayout;
use crate::script::EditorRoom;
use crate::ui_colors::UiColors;

impl PageView {
    pub(crate) fn hides_run(&self) -> bool {
        self.scene.panel.as_ref().is_some_and(ScenePanel::hides_run)
    }
}

/// Takes the panel's room from `free`. Returns the room for the script editor, if that is open.
pub(crate) fn scene_panel_ui(
    ctx: &Context,
    view: &PageView,
    layout: &PanelLayout,
    free: &mut Rect,
    out: &mut Outbox,
) -> Option<EditorRoom> {
    // An embed has no breadcrumb to leave by.
    let exit = |intent| layout.header.is_none().then_some(intent);
    match view.scene.panel.as_ref()? {
        ScenePanel::Files(files) => {
            bar_ui(ctx, &files.next_step(), &files.other_ways(), exit(Intent::CloseImport), free);
            crate::files::files_ui(ctx, files, free, out);
        }
        ScenePanel::Forecast(forecast) => crate::forecast::forecast_ui(ctx, forecast, free),
        ScenePanel::Editor => return Some(crate::script::editor_ui(ctx, view, layout.details, free, out)),
    }
    None
}

/// An opaque area that is filled with HTML.
pub(crate) fn block(ctx: &Context, name: &'static str, room: Rect, content: Element) {
    area(ctx, name, room, Frame::new().fill(UiColors::of_context(ctx).backdrop), |ui| {
        // The timeline reaches a little above the bar.
        html::show(ui, name, room.with_max_y(room.bottom() - 10.0), group("div.scene-panel", [content]));
    });
}

/// A shell command, with a button that copies it. `name` tells that button from the others.
pub(crate) fn command(name: &str, line: &str) -> Element {
    let copy = text("button.outlined", "Copy").set("aria-label", name).set("data-copies", line);
    group("div.command", [text("code", line), copy])
}

/// The bar of a panel that has no run to play.
fn bar_ui(ctx: &Context, next: &Offer, others: &[OtherWay], exit: Option<Intent>, free: &mut Rect) {
    const PRIVACY: &str = "Your files never leave this browser.";
    let (width, page) = (free.width(), ctx.content_rect());
    free.max.y = page.bottom();
    let (is_wide, is_low) = (width >= 760.0, page.height() < 560.0);
    let has_second_row = !is_wide && !is_low;
    let bar = take_bottom(
        free,
        if has_second_row {
            90.0
        } else if is_low {
            56.0
        } else {
            72.0
        },
    );
    panel(ctx, "actions", bar, |ui| {
        let mut row = bar.shrink2(vec2(if is_wide { 24.0 } else { 12.0 }, 0.0));
        let note = if has_second_row { take_bottom(&mut row, 26.0).translate(vec2(0.0, -4.0)) } else { row };
        row =
            Rect::from_center_size(row.center(), vec2(row.width(), if has_second_row { 44.0 } else { 40.0 }));
        let exit = exit.map(|intent| (take_right(&mut row, 56.0), intent));
        let menu_width = if others.is_empty() { 0.0 } else { 160.0_f32.min(row.width() / 2.0) };
        let button_width = (row.width() - menu_width).min(190.0);
        row.min.x = (bar.center().x - button_width / 2.0)
            .min(row.right() - menu_width - button_width)
            .max(row.left());
        let mut cells = Cells::new(ui);
        if has_second_row {
            cells.note(note, Align::Center, PRIVACY);
        } else if is_wide {
            cells.note(Rect::from_x_y_ranges(note.left()..=row.left(), row.y_range()), Align::Min, PRIVACY);
        }
        let look = if next.is_main { Look::Gold } else { Look::Raised };
        cells.button(take_left(&mut row, button_width), Control::new(&next.label, look), &next.intent, "");
        if !others.is_empty() {
            take_left(&mut row, 6.0);
            add_other_ways(&mut cells, others, take_left(&mut row, menu_width - 6.0));
        }
        if let Some((place, intent)) = exit {
            cells.button(place, Control::new("Close", Look::Quiet), &intent, "");
        }
        cells.show("next step");
    });
}

fn add_other_ways(cells: &mut Cells<'_>, ways: &[OtherWay], rect: Rect) {
    const NAME: &str = "Other ways to run";
    let item = |way: &OtherWay| {
        let item = group("button.described", [text("b", &way.label), text("span.muted", &way.about)]);
        item.sends(&way.intent).closes_menu()
    };
    let menu = Menu { name: NAME, width: Menu::WIDE, items: &mut || ways.iter().map(item).collect() };
    cells.menu_button(rect, Control::new(NAME, Look::Quiet).with_menu(), "", menu);
}
