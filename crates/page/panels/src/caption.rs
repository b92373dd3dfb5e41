//! The caption at the top: a title, a supporting line, and up to three buttons.

use egui::{Context, Id, Ui};
use switchyard_controls::intent::Intent;
use switchyard_view::captions::{Caption, LabLink, Topic};
use switchyard_view::embed::Controls;

use crate::changes::comparison_items;
use crate::html::{self, Element, Menu, MenuId, group, text};
use crate::icons::Icon;
use crate::metrics::lab_link;
use crate::page::PageView;

const ABOUT: &str = "About this model";

/// Whether the caption has to lead out of a close-up, because there is no breadcrumb. A lab aims the camera by itself, so only
/// an open node counts there.
fn offers_zoom_out(view: &PageView) -> bool {
    let is_close_up = view.location.is_close_up() || view.cards.step.is_some();
    let is_covered = view.lab.as_ref().is_some_and(|lab| lab.quiz.is_some());
    view.options.controls == Controls::Minimal
        && !is_covered
        && (view.location.open_node().is_some() || is_close_up && view.lab.is_none())
}

/// The note belongs to the scene's story, so it waits until that has begun, and makes way for a lab, a selection or a reply.
fn has_about(view: &PageView, caption: &Caption) -> bool {
    !view.scene.about.is_empty()
        && view.options.controls != Controls::None
        && view.lab.is_none()
        && caption.topic.follows_run()
}

/// The button whose card has the scene's note, the charts' key and the link to the lab.
fn about_button(ctx: &Context, view: &PageView, lab: Option<LabLink>) -> Element {
    let button = group("button.about", [Icon::Info.html()]).set("aria-label", ABOUT).set("title", ABOUT);
    Menu::card(MenuId::About, ABOUT).opened_by(ctx, button, || {
        let mut parts = Vec::from_iter(lab.map(lab_link));
        if let Some(legend) = &view.metrics.legend {
            let choices = group("div.inline", comparison_items(view));
            parts.extend([text("h3", "The charts"), text("p", legend), choices]);
        }
        parts.extend([text("h3", ABOUT), text("p", &view.scene.about)]);
        parts
    })
}

/// A headline. A sentence that is too long for one gets a smaller style.
fn headline(words: &str) -> Element {
    let length = match words.chars().count() {
        ..=60 => "short",
        61..=76 => "medium",
        _ => "long",
    };
    text("h2", words).set("data-length", length)
}

pub(crate) fn caption_ui(ui: &Ui, view: &PageView, caption: &Caption) {
    let buttons = caption.offers.iter().map(|offer| {
        let button = text(if offer.is_main { "button.gold" } else { "button" }, &offer.label);
        // The key keeps a button that is pressed or focused from turning into another one.
        let button = button.sends(&offer.intent).set("data-key", &offer.label);
        if offer.intent == Intent::Undo { button.repeats() } else { button }
    });
    let has_about = has_about(view, caption);
    let has_way_out = caption.offers.iter().any(|offer| offer.intent == Intent::OpenNode(None));
    let zoom_out = (offers_zoom_out(view) && !has_way_out)
        .then(|| text("button", "Zoom out").sends_all(&[Intent::Select(None), Intent::Home]));
    let offers = group("div.offers", zoom_out).with(buttons).with(
        caption.lab.filter(|_| !has_about && view.scene.lead.is_none()).map(|lab| {
            text("a", "Try the lab")
                .set("title", format!("{}: {}", lab.title, lab.question))
                .lab_link(lab.name)
        }),
    );
    let heading = headline(&caption.title).set_some("data-goal-met", caption.goal_met);
    let title = group("div.title", (!caption.title.is_empty()).then_some(heading));
    let about = has_about.then(|| about_button(ui.ctx(), view, caption.lab));
    let body = group("div.body", [text("p", &caption.body)]).with(about).with([offers]);
    let mut content = group("div.caption", [title, body]).set("data-in-lab", view.lab.is_some());
    if caption.topic != Topic::Headline {
        let step = view.lab.as_ref().map(|lab| &lab.step);
        content = content.keeps_height(Id::new((view.location.run_name(), step)));
    }
    if let Some(lab) = view.lab.as_ref().filter(|_| caption.topic == Topic::LabStep) {
        content = content.in_language_of(lab);
    }
    html::show(ui, "caption", content);
}
