//! The tools in the corners of the scene while Details is open.

use egui::{Context, Frame, Rect, vec2};
use switchyard_actions::intent::{CutDirection, Intent};
use switchyard_actions::timeline::StopCondition;

use crate::access::Accessible;
use crate::control::{Control, Look, menu, menu_item, take_left, take_right};
use crate::legend::color_items;
use crate::marks::Icon;
use crate::outbox::Outbox;
use crate::page::{PageView, area};

const HEIGHT: f32 = 30.0;
const GAP: f32 = 6.0;

/// Draws the tools, and returns the part of `free` that they leave uncovered.
pub(crate) fn scene_tools_ui(ctx: &Context, view: &PageView, free: Rect, out: &mut Outbox) -> Rect {
    let inner = free.shrink2(vec2(12.0, 10.0));
    let tool = |name| Control::new(name, Look::Raised).size(14.0);
    area(ctx, "scene top", inner.with_max_y(inner.top() + HEIGHT), Frame::NONE, |ui| {
        let mut row = ui.max_rect();
        let label = format!("Color by {}", view.legend.by.name());
        let colors = Control::new(&label, Look::Raised).size(14.0).with_menu();
        let colors = colors.show(
            ui,
            ui.id().with("colors"),
            take_left(&mut row, colors.width(ui).min(inner.width() / 3.0)),
        );
        menu(&colors, |ui| color_items(ui, &view.legend, out));
        let pen = tool("Draw a partition");
        let pen_rect = take_right(&mut row, pen.width(ui).min(inner.width() / 3.0));
        row = row.shrink2(vec2(GAP, 0.0));
        if view.baseline.is_some() || view.baseline_progress.is_some() {
            let label = view
                .baseline_progress
                .map_or("Baseline".to_owned(), |percent| format!("Baseline {percent}%"));
            let baseline = Control::new(&label, Look::Raised).size(14.0).with_menu();
            let rect = row.with_min_x((row.right() - baseline.width(ui)).max(row.left()));
            menu(&baseline.show(ui, ui.id().with("baseline"), rect), |ui| {
                let items = baseline_items(view).into_iter();
                items
                    .map(|(label, intent, about)| menu_item(ui, label, intent, out).explained(&about))
                    .collect()
            });
        }
        let about = "Draw a line between hosts, or circle a group of them, to cut them off from the rest";
        pen.sends(ui, pen_rect, Intent::TakePen(Some(CutDirection::Both)), about, out);
    });
    let bottom = Rect::from_min_size(inner.left_bottom() - vec2(0.0, HEIGHT), vec2(176.0 + GAP, HEIGHT));
    area(ctx, "scene bottom", bottom, Frame::NONE, |ui| {
        let mut row = ui.max_rect();
        let step = tool("Step").icon(Some(Icon::Step));
        step.sends(
            ui,
            take_left(&mut row, 78.0),
            Intent::RunTo(StopCondition::Event),
            "Step to the next event",
            out,
        );
        let jump =
            tool("Jump to").with_menu().show(ui, ui.id().with("jump"), row.with_min_x(row.left() + GAP));
        menu(&jump.explained("Run until the next event of the type you choose, then pause"), |ui| {
            jump_items().map(|(label, intent)| menu_item(ui, &label, intent, out)).collect()
        });
    });
    free.with_min_y(inner.top() + HEIGHT).with_max_y(inner.bottom() - HEIGHT)
}

pub(crate) fn jump_items() -> impl Iterator<Item = (String, Intent)> {
    let next = StopCondition::ALL.map(|moment| (format!("Next {}", moment.words()), Intent::RunTo(moment)));
    next.into_iter().chain([("Busiest moment".to_owned(), Intent::GoToBusiest)])
}

/// The label, intent and tooltip of each item.
pub(crate) fn baseline_items(view: &PageView) -> Vec<(&'static str, Intent, String)> {
    let mut items = Vec::new();
    if let Some(baseline) = &view.baseline {
        let label = if baseline.swapped { "Show your run" } else { "Show baseline" };
        items.push((label, Intent::SwapBaseline, format!("The same jobs {}", baseline.label)));
    }
    if view.baseline.is_some() || view.baseline_progress.is_some() {
        items.push(("Stop comparing", Intent::CloseBaseline, "Close the baseline".to_owned()));
    }
    items
}
