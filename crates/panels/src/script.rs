//! Leaves room for the Script view, which is HTML over the canvas: see `web/shell/script/`.

use egui::{Context, Rect, Sense, Ui, WidgetInfo, WidgetType, vec2};
use switchyard_actions::intent::{Intent, ScriptIntent};

use crate::html::{self, group, holes, text};
use crate::lab::has_worksheet;
use crate::outbox::Outbox;
use crate::page::{PageView, layer};
use crate::tab::TabView;

/// What the canvas paints over the editor's room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EditorPlace {
    /// The bounds of the menus, dialogs and tooltips that must show through it.
    pub hole: Option<Rect>,
    /// Whether a dialog has all the input.
    pub is_blocked: bool,
}

impl EditorPlace {
    /// Finds what covers the editor's `room` in the egui pass that has just ended.
    pub fn of(ctx: &Context, room: Rect) -> Self {
        EditorPlace {
            hole: holes(ctx, layer("details"), room).into_iter().reduce(Rect::union),
            is_blocked: ctx.memory(|memory| memory.top_modal_layer().is_some()),
        }
    }
}

impl PageView {
    /// Whether a lab's challenge has the whole page for its editor and its attempts.
    pub(crate) fn shows_attempts(&self) -> bool {
        matches!(self.tab, Some(TabView::Script))
            && self.lab.as_ref().is_some_and(|lab| lab.task.is_some() && !has_worksheet(lab, false))
            && self.diagram.is_none()
    }
}

/// Replaces the actions while the scene follows a job.
pub(crate) fn way_back_ui(ui: &Ui, room: Rect) {
    let back = text("button.gold", "Back to your script").sends(&Intent::Script(ScriptIntent::Edit));
    html::show(ui, "steps", room, group("div.steps", [back]));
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
