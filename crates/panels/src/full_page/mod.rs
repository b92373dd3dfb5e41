//! The pages that cover the cluster: Learn, the glossary, Scenes, and Your own files.

mod files;
mod learn;
mod scenes;

use egui::{Context, Frame, Id, Modal};
use switchyard_actions::intent::{FullPage, Intent};
use switchyard_actions::scenes::Scene;

pub use self::learn::LearnView;
use crate::html::{Element, Html, group, picture, text};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::ui_colours::UiColours;

#[derive(Clone, Copy, Debug)]
pub struct FullPageView<'a> {
    pub page: FullPage,
    /// What the page covers.
    pub behind: &'a PageView,
    pub scene: Option<Scene>,
    pub learn: LearnView<'a>,
}

/// What differs from page to page.
struct Contents {
    title: &'static str,
    subtitle: Element,
    body: Element,
    footer: Vec<Element>,
}

pub fn full_page_ui(ctx: &Context, view: FullPageView<'_>, out: &mut Outbox) {
    let (id, rect) = (Id::new("full page"), ctx.content_rect());
    // The accessibility tree names the layer after its page.
    ctx.data_mut(|data| data.insert_temp(id, view.page));
    let modal = Modal::new(id).frame(Frame::NONE).backdrop_color(UiColours::of_context(ctx).backdrop);
    let modal = modal.show(ctx, |ui| {
        ui.allocate_space(rect.size());
        let mut html = Html::new(ui, id.with(view.page.title()), out);
        let brand = group("a.brand", [picture("logo"), text("span", "Switchyard").set("translate", "no")]);
        let brand = html.sends(brand, &Intent::ShowPage(None)).set("href", "index.html");
        let back = if view.behind.lab.is_some() { "Back to the lab" } else { "Back to the cluster" };
        let back = html.sends(text("button.quiet.close", back), &Intent::ShowPage(None));
        let Contents { title, subtitle, body, footer } = match view.page {
            FullPage::Learn => learn::course(&mut html, view.learn, view.behind),
            FullPage::Glossary => learn::glossary(&mut html, view.learn),
            FullPage::Scenes => scenes::scenes(&mut html, view.scene, view.behind),
            FullPage::Files => files::files(&mut html),
        };

        let header = group("div.header", [brand, back, text("h2", title), subtitle]);
        html.show("page", rect, group("div.page", [header, body, group("div.footer", footer)]));
    });
    if modal.should_close() {
        out.push(Intent::ShowPage(None));
    }
}

/// A control that closes the page, so that the effect of its intent can be seen.
fn leaves(html: &mut Html<'_>, element: Element, intent: Intent) -> Element {
    let (element, is_pressed) = html.control(element, &format!("{intent:?}"));
    if is_pressed {
        html.out.extend([Intent::ShowPage(None), intent]);
    }
    element
}
