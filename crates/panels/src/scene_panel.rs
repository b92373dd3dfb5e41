//! Draws the scenes that lay out the middle of the page themselves: Your files, the forecast and the script editor.

use egui::{Align2, Context, FontId, Frame, Rect, Sense, Ui, vec2};
use switchyard_actions::intent::Intent;
use switchyard_view::captions::Offer;
use switchyard_view::scenes::ScenePanel;
use switchyard_view::scenes::files::OtherWay;

use crate::access::Accessible;
use crate::control::{
    Control, Look, menu_item, menu_with_width, paint_text, take_bottom, take_left, take_right,
};
use crate::html::{self, Element, group, text};
use crate::outbox::Outbox;
use crate::page::{PageView, area, panel};
use crate::panel_layout::PanelLayout;
use crate::script::EditorRoom;
use crate::ui_colors::UiColors;
use crate::widgets::muted;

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
            bar_ui(ctx, &files.next_step(), &files.other_ways(), exit(Intent::CloseImport), free, out);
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
    group("div.command", [text("code", line).set("translate", "no"), copy])
}

/// The bar of a panel that has no run to play.
fn bar_ui(
    ctx: &Context,
    next: &Offer,
    others: &[OtherWay],
    exit: Option<Intent>,
    free: &mut Rect,
    out: &mut Outbox,
) {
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
        let look = if next.is_main { Look::Gold } else { Look::Raised };
        Control::new(&next.label, look).sends(
            ui,
            take_left(&mut row, button_width),
            next.intent.clone(),
            "",
            out,
        );
        if !others.is_empty() {
            other_ways_ui(ui, others, take_left(&mut row, menu_width).translate(vec2(6.0, 0.0)), out);
        }
        if let Some((place, intent)) = exit {
            Control::new("Close", Look::Quiet).sends(ui, place, intent, "", out);
        }
        if is_wide || has_second_row {
            let align = if is_wide { Align2::LEFT_CENTER } else { Align2::CENTER_CENTER };
            let place =
                paint_text(ui, note, align, PRIVACY, FontId::proportional(14.0), UiColors::of(ui).muted);
            ui.interact(place, ui.id().with(PRIVACY), Sense::hover()).reads(|| PRIVACY.to_owned());
        }
    });
}

fn other_ways_ui(ui: &Ui, ways: &[OtherWay], rect: Rect, out: &mut Outbox) {
    let button =
        Control::new("Other ways to run", Look::Quiet).with_menu().show(ui, ui.id().with("other ways"), rect);
    menu_with_width(&button, 290.0, |ui| {
        let item = |way: &OtherWay| {
            let item = menu_item(ui, &way.label, way.intent.clone(), out);
            let margin = egui::Margin { left: 10, right: 10, top: 0, bottom: 8 };
            Frame::new()
                .inner_margin(margin)
                .show(ui, |ui| ui.vertical(|ui| ui.add(egui::Label::new(muted(ui, &way.about)).wrap())));
            item
        };
        ways.iter().map(item).collect()
    });
}
