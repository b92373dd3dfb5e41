//! A dialog that fills the page, and the parts that such dialogs share. `web/workspace.css` lays them out.

use egui::Context;
use switchyard_controls::location;

use super::{Element, Modality, group, show_overlay, text};
use crate::header::page_header;
use crate::page::PageView;

pub(crate) struct Workspace<'a> {
    /// The name of the dialog's HTML block.
    pub name: &'static str,
    pub headline: &'a str,
    pub body: Vec<Element>,
    pub footer: Vec<Element>,
}

impl Workspace<'_> {
    /// `behind` is the page that it covers, which provides the header.
    pub(crate) fn show(self, ctx: &Context, behind: Option<&PageView>) {
        let title = behind.and_then(|view| view.location.workspace()).map(location::Workspace::title);
        let header = behind.filter(|_| title.is_some()).map(|view| page_header(ctx, view, self.headline));
        let parts = [group("div.panes.scroller", self.body), group("div.bottom", self.footer)];
        show_overlay(
            ctx,
            self.name,
            title.unwrap_or(self.headline),
            Modality::Page,
            group("div.overlay.workspace", header).with(parts),
        );
    }
}

pub(crate) fn pane(name: &str, parts: Vec<Element>) -> Element {
    group("div.pane.scroller", parts).set("role", "group").set("aria-label", name)
}

/// A progress bar. The share is rounded, because each change sends the whole dialog to the browser.
pub(crate) fn progress(label: &str, share: f32) -> Element {
    text("progress", "").set("value", format!("{share:.2}")).set("aria-label", label)
}

pub(crate) fn table(headings: &[String], rows: Vec<Element>) -> Element {
    let headings = group("tr", headings.iter().map(|heading| text("th", heading).set("scope", "col")));
    group("table", [group("thead", [headings]), group("tbody", rows)])
}

/// The first cell is the row's heading.
pub(crate) fn table_row(cells: &[String]) -> Element {
    group("tr", cells.first().map(|heading| text("th", heading).set("scope", "row")))
        .with(cells.iter().skip(1).map(|cell| text("td", cell)))
}
