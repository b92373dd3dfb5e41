//! The pages that cover the cluster: Learn, the glossary and Scenes.

mod learn;
mod scenes;

use egui::Context;
use switchyard_controls::intent::{FullPage, Intent};

pub use self::learn::LearnView;
use crate::header::page_header;
use crate::html::{self, Element, group, text};
use crate::page::PageView;

#[derive(Clone, Copy, Debug)]
pub struct FullPageView<'a> {
    pub page: FullPage,
    /// What the page covers.
    pub behind: &'a PageView,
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
    let Contents { title, subtitle, body, footer } = match view.page {
        FullPage::Learn => learn::course(view.learn, view.behind),
        FullPage::Glossary => learn::glossary(view.learn),
        FullPage::Scenes => scenes::scenes(ctx, view.behind.location.scene(), view.behind),
        // It has the frame of a scene.
        FullPage::Files => return,
    };

    let has_card =
        view.page == FullPage::Scenes && scenes::has_current_card(view.behind.location.scene(), view.behind);
    let resume = (!has_card).then(|| {
        text("button", format!("Resume {}", view.behind.location.run_name())).sends(&Intent::ShowPage(None))
    });
    let parts = [page_header(ctx, view.behind, title), group("div.subtitle", [subtitle]).with(resume), body];
    let page = group("div.page", parts)
        .with((!footer.is_empty()).then(|| group("div.footer", footer)))
        .set("data-key", view.page.link());
    html::show_overlay(ctx, "page", view.page.title(), html::Modality::Page, page);
}

/// A control that closes the page, so that the effect of its intent can be seen.
fn leaves(element: Element, intent: Intent) -> Element {
    element.sends_all(&[Intent::ShowPage(None), intent])
}
