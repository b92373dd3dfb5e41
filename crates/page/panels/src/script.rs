//! Leaves room for the script editor, which is HTML over the canvas: see `web/shell/script/`.

use egui::{Context, Frame, Rect, Sense, Ui, WidgetInfo, WidgetType};
use switchyard_controls::intent::{Intent, ScriptIntent};
use switchyard_view::scenes::ScenePanel;

use crate::control::{take_bottom, take_left};
use crate::html::{self, group, holes, text};
use crate::lab::has_worksheet;
use crate::outbox::Outbox;
use crate::page::{PageView, area, layer};
use crate::ui_colors::UiColors;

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
            hole: holes(ctx, layer("editor"), room).into_iter().reduce(Rect::union),
            is_blocked: ctx.memory(|memory| memory.top_modal_layer().is_some()),
        }
    }
}

/// The room for the editor and its scores.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct EditorRoom {
    pub rect: Rect,
    /// The size of the upper right corner, if the cluster shows there.
    pub corner: Option<egui::Vec2>,
    /// Whether the action bar has Run and the other controls, so that the editor needs none.
    pub has_bar: bool,
}

impl PageView {
    const fn has_editor(&self) -> bool {
        matches!(self.scene.panel, Some(ScenePanel::Editor))
    }

    /// Whether the editor takes the place of Details, because a lab's step needs the rest of the page.
    pub(crate) fn docks_editor(&self) -> bool {
        self.has_editor()
            && (self.diagram.is_some() || self.lab.as_ref().is_some_and(|lab| has_worksheet(lab, false)))
    }

    /// Whether a lab's challenge has the whole page for its editor and its attempts.
    pub(crate) fn shows_attempts(&self) -> bool {
        self.has_editor() && !self.docks_editor() && self.lab.as_ref().is_some_and(|lab| lab.task.is_some())
    }
}

/// Replaces the actions while the scene follows a job.
pub(crate) fn way_back_ui(ui: &Ui, room: Rect) {
    let back = text("button.gold", "Back to your script").sends(&Intent::Script(ScriptIntent::Edit));
    html::show(ui, "steps", room, group("div.steps", [back]));
}

/// Takes the editor's room from `free`, unless it is `docked`.
pub(crate) fn editor_ui(
    ctx: &Context,
    view: &PageView,
    docked: Option<Rect>,
    free: &mut Rect,
    out: &mut Outbox,
) -> EditorRoom {
    let (size, frame) = (free.size(), Frame::new().fill(UiColors::of_context(ctx).backdrop));
    let has_bar = view.lab.is_none() && view.options.controls != switchyard_view::embed::Controls::None;
    let mut room = EditorRoom { rect: docked.unwrap_or(*free), corner: None, has_bar };
    let mut covered = room.rect;
    if docked.is_none() && !view.shows_attempts() {
        if size.x >= 600.0 {
            covered = take_left(free, (0.465 * size.x).round());
            let height = (0.47 * size.y).clamp(230.0, 400.0).min(0.7 * size.y).round();
            area(ctx, "strip", take_bottom(free, height), frame, |_| {});
            room.corner = Some(free.size());
        } else {
            // The scores and the line to edit have to be in view together, so the racks get a single row.
            let share = if size.y >= 560.0 && has_bar { 0.64 } else { 0.72 };
            covered = take_bottom(free, (share * size.y).round());
            room.rect = covered;
        }
    }
    // This button lets the keyboard pass from the canvas's controls into the editor.
    area(ctx, "editor", covered, frame, |ui| {
        let button = ui.interact(covered, ui.id().with("edit"), Sense::click());
        button.widget_info(|| WidgetInfo::labeled(WidgetType::Button, true, "Edit the script"));
        if button.clicked() {
            out.push(Intent::Script(ScriptIntent::Edit));
        }
    });
    room
}
