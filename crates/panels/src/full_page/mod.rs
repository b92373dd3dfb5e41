//! The pages that cover the cluster: Learn, the glossary, Scenes, and Your own files.

mod files;
mod learn;
mod scenes;

use egui::Context;
use switchyard_actions::intent::{FullPage, Intent};
use switchyard_actions::scenes::Scene;

pub use self::learn::LearnView;
use crate::html::{self, Element, group, picture, text};
use crate::page::PageView;

#[derive(Clone, Copy, Debug)]
pub struct FullPageView<'a> {
    pub page: FullPage,
    /// What the page covers.
    pub behind: &'a PageView,
    pub scene: Option<Scene>,
    pub learn: LearnView<'a>,
}

/// The parts that are specific to one of the full-size pages.
struct Contents {
    title: &'static str,
    subtitle: Element,
    body: Element,
    footer: Vec<Element>,
}

pub fn full_page_ui(ctx: &Context, view: FullPageView<'_>) {
    let brand = group("a.brand", [picture("logo"), text("span", "Switchyard").set("translate", "no")]);
    let brand = brand.sends(&Intent::ShowPage(None)).set("href", "index.html");
    let back = if view.behind.lab.is_some() { "Back to the lab" } else { "Back to the cluster" };
    let back = text("button.quiet.close", back).sends(&Intent::ShowPage(None)).set("data-closes", "");
    let Contents { title, subtitle, body, footer } = match view.page {
        FullPage::Learn => learn::course(view.learn, view.behind),
        FullPage::Glossary => learn::glossary(view.learn),
        FullPage::Scenes => scenes::scenes(ctx, view.scene, view.behind),
        FullPage::Files => files::files(),
    };

    let header = group("div.header", [brand, back, text("h2", title), subtitle]);
    let page =
        group("div.page", [header, body, group("div.footer", footer)]).set("data-key", view.page.link());
    html::show_overlay(ctx, "page", view.page.title(), true, page);
}

/// A control that closes the page, so that the effect of its intent can be seen.
fn leaves(element: Element, intent: Intent) -> Element {
    element.sends_all(&[Intent::ShowPage(None), intent])
}
