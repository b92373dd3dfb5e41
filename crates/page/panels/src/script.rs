//! Leaves room for the script editor, which is HTML over the canvas: see `web/shell/script/`.

use egui::{Context, Rect, Sense, WidgetInfo, WidgetType};
use switchyard_controls::intent::{Intent, ScriptIntent};
use switchyard_view::scenes::ScenePanel;

use crate::html::{self, Element, Region, Slot, group, room, text};
use crate::lab::has_worksheet;
use crate::outbox::Outbox;
use crate::page::{ONE_ROW, PageView};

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
pub(crate) fn way_back() -> Element {
    group(
        "div.steps",
        [text("button.gold", "Back to your script").sends(&Intent::Script(ScriptIntent::Edit))],
    )
}

/// Returns the editor's room, once the browser has reported it.
pub(crate) fn editor_ui(ctx: &Context, view: &PageView, out: &mut Outbox) -> Option<EditorRoom> {
    let slot = match ctx.content_rect().width() {
        _ if view.docks_editor() => Slot::Side,
        _ if view.shows_attempts() => Slot::Scene,
        ONE_ROW.. => Slot::Start,
        _ => Slot::Below,
    };
    if slot == Slot::Start {
        Region::Backdrop.show(ctx, "scores", Slot::Below, |ui| html::show(ui, "scores", text("div", "")));
    }
    Region::Backdrop.show(ctx, "editor", slot, |ui| {
        html::show(ui, "editor", text("div", ""));
        // This button lets the keyboard pass from the canvas's controls into the editor.
        let button = ui.interact(ui.max_rect(), ui.id().with("edit"), Sense::click());
        button.widget_info(|| WidgetInfo::labeled(WidgetType::Button, true, "Edit the script"));
        if button.clicked() {
            out.push(Intent::Script(ScriptIntent::Edit));
        }
    });
    let (editor, scores) = (room(ctx, "editor")?, room(ctx, "scores"));
    Some(EditorRoom {
        rect: scores.map_or(editor, |scores| editor.union(scores)),
        corner: scores.and(room(ctx, "scene")).map(|scene| scene.size()),
        has_bar: view.lab.is_none() && view.options.controls != switchyard_view::embed::Controls::None,
    })
}
