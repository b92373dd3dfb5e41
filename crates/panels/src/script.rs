//! Leaves room for the Scheduler view, which is HTML over the canvas: see `web/shell/script/`.

use egui::{Context, Order, Rect, Sense, Ui, WidgetInfo, WidgetType, vec2};
use switchyard_actions::intent::{Intent, ScriptIntent};

use crate::outbox::Outbox;

/// What the canvas paints over the editor's room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EditorPlace {
    /// The bounds of the menus, dialogs and tooltips that must show through it.
    pub hole: Option<Rect>,
    /// Whether a dialog has all the input.
    pub is_blocked: bool,
}

impl EditorPlace {
    /// As of the pass that has just ended.
    pub fn of(ctx: &Context, room: Rect) -> Self {
        ctx.memory(|memory| {
            let above = memory.layer_ids().filter(|layer| layer.order >= Order::Foreground);
            let rects = above
                .filter(|layer| memory.areas().is_visible(layer))
                .filter_map(|layer| memory.area_rect(layer.id));
            EditorPlace {
                // The timeline's layer touches the bottom edge.
                hole: rects.filter(|rect| rect.intersects(room.shrink(4.0))).reduce(Rect::union),
                is_blocked: memory.top_modal_layer().is_some(),
            }
        })
    }
}

/// Returns the room. The button under it lets the keyboard pass from the canvas's controls into the editor.
pub(crate) fn room_ui(ui: &Ui, out: &mut Outbox) -> Rect {
    let room = ui.max_rect().expand2(vec2(8.0, 2.0));
    let button = ui.interact(room, ui.id().with("edit"), Sense::click());
    button.widget_info(|| WidgetInfo::labeled(WidgetType::Button, true, "Edit the script"));
    if button.clicked() {
        out.push(Intent::Script(ScriptIntent::Edit));
    }
    room
}
