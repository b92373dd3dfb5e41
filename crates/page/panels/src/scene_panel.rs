//! Draws the scenes that lay out the middle of the page themselves: Your files, the forecast and the script editor.

use egui::{Context, Rect};
use switchyard_controls::intent::Intent;
use switchyard_view::captions::Offer;
use switchyard_view::scenes::ScenePanel;
use switchyard_view::scenes::files::OtherWay;

use crate::control::{Control, Look};
use crate::html::{self, Element, Menu, MenuId, Region, Slot, group, text};
use crate::outbox::Outbox;
use crate::page::{Layout, PageView};
use crate::script::EditorRoom;

impl PageView {
    pub(crate) fn hides_run(&self) -> bool {
        self.scene.panel.as_ref().is_some_and(ScenePanel::hides_run)
    }
}

/// Takes the room for the picture's labels from `free`. Returns the room for the script editor, if that is open.
pub(crate) fn scene_panel_ui(
    ctx: &Context,
    view: &PageView,
    layout: &Layout,
    free: &mut Rect,
    out: &mut Outbox,
) -> Option<EditorRoom> {
    // An embed has no breadcrumb to leave by.
    let exit = |intent| (!layout.has_header()).then_some(intent);
    match view.scene.panel.as_ref()? {
        ScenePanel::Files(files) => {
            bar_ui(ctx, &files.next_step(), &files.other_ways(), exit(Intent::CloseImport));
            crate::files::files_ui(ctx, files, free, out);
        }
        ScenePanel::Forecast(forecast) => crate::forecast::forecast_ui(ctx, forecast, free),
        ScenePanel::Editor => return crate::script::editor_ui(ctx, view, out),
    }
    None
}

/// An opaque region that is filled with HTML.
pub(crate) fn block(ctx: &Context, name: &'static str, slot: Slot, content: Element) {
    Region::Backdrop.show(ctx, name, slot, |ui| html::show(ui, name, group("div.scene-panel", [content])));
}

/// A shell command, with a button that copies it. `name` tells that button from the others.
pub(crate) fn command(name: &str, line: &str) -> Element {
    let copy = text("button.outlined", "Copy").set("aria-label", name).set("data-copies", line);
    group("div.command", [text("code", line), copy])
}

/// The bar of a panel that has no run to play.
fn bar_ui(ctx: &Context, next: &Offer, others: &[OtherWay], exit: Option<Intent>) {
    let main = Control::new(&next.label, if next.is_main { Look::Gold } else { Look::Raised })
        .button(&next.intent, "");
    let exit = exit.map(|intent| Control::new("Close", Look::Quiet).button(&intent, ""));
    let rest = group("div.bar-end", (!others.is_empty()).then(|| other_ways(ctx, others))).with(exit);
    let bar = group("div.next-step", [text("p.muted", "Your files never leave this browser."), main, rest]);
    Region::Panel.show(ctx, "actions", Slot::Bottom, |ui| html::show(ui, "next step", bar));
}

fn other_ways(ctx: &Context, ways: &[OtherWay]) -> Element {
    const NAME: &str = "Other ways to run";
    let item = |way: &OtherWay| {
        let item = group("button.described", [text("b", &way.label), text("span.muted", &way.about)]);
        item.sends(&way.intent).closes_menu()
    };
    let button = Control::new(NAME, Look::Quiet).with_menu().html();
    Menu::new(MenuId::OtherWays, NAME).opened_by(ctx, button, || ways.iter().map(item).collect())
}
