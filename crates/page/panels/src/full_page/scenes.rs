//! Scenes: a card for each place, in three groups.

use egui::{Context, Theme};
use switchyard_controls::intent::{FullPage, Intent};
use switchyard_controls::scenes::{Picture, Scene};

use super::Contents;
use crate::html::{Element, group, picture, text};
use crate::page::PageView;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Card {
    Scene(Scene),
    Files,
}

const GROUPS: [(&str, [Card; 4]); 3] = [
    (
        "Break things",
        [
            Card::Scene(Scene::Cluster),
            Card::Scene(Scene::Llama3),
            Card::Scene(Scene::Operations),
            Card::Scene(Scene::Raft),
        ],
    ),
    (
        "Share the GPUs",
        [
            Card::Scene(Scene::Jobs),
            Card::Scene(Scene::Quotas),
            Card::Scene(Scene::Inference),
            Card::Scene(Scene::Nvl72),
        ],
    ),
    (
        "Ask your own questions",
        [
            Card::Files,
            Card::Scene(Scene::Forecast),
            Card::Scene(Scene::Compare),
            Card::Scene(Scene::Scheduler),
        ],
    ),
];

/// The card of the place that the page covers.
fn current_card(scene: Option<Scene>, behind: &PageView) -> Option<Card> {
    scene.map(Card::Scene).filter(|_| behind.lab.is_none())
}

pub(super) fn has_current_card(scene: Option<Scene>, behind: &PageView) -> bool {
    current_card(scene, behind).is_some()
}

pub(super) fn scenes(ctx: &Context, scene: Option<Scene>, behind: &PageView) -> Contents {
    let current = current_card(scene, behind);
    let paused = format!("Paused at {}", behind.bar.clock.to_lowercase());
    let mut body = Vec::new();
    for (title, cards) in GROUPS {
        body.push(text("h3.muted", title));
        body.extend(cards.map(|card| card.element(ctx, (Some(card) == current).then_some(&paused))));
    }
    Contents {
        title: "Choose a scene.",
        subtitle: text("p", "Each one is a live simulation that you can pause and change."),
        body: group("div.scenes", body),
        footer: Vec::new(),
    }
}

impl Card {
    /// `paused` says where its run stands, if that is the one behind the page.
    fn element(self, ctx: &Context, paused: Option<&str>) -> Element {
        let (picture, title, about, link, intent) = match self {
            Card::Scene(scene) => (
                scene_picture(ctx, scene),
                scene.title(),
                scene.definition().about,
                scene.link(),
                Intent::OpenScene(scene),
            ),
            Card::Files => {
                let (page, about) = (FullPage::Files, "Replay your cluster's job history.");
                (picture("files"), page.title(), about, page.link().to_owned(), Intent::ShowPage(Some(page)))
            }
        };
        let words = group("div", [text("b", title), text("p.muted", paused.unwrap_or(about))])
            .with(paused.map(|_| text("span.button.gold", "Resume")));
        let card = group("a.tile", [picture, words]);
        match paused {
            Some(_) => card.link(&link, &Intent::ShowPage(None)).set("aria-current", true),
            None => card.link(&link, &intent),
        }
    }
}

fn scene_picture(ctx: &Context, scene: Scene) -> Element {
    let theme = if ctx.theme() == Theme::Dark { "dark" } else { "light" };
    match scene.definition().picture {
        Picture::Screenshot => {
            text("img.picture", "").set("src", format!("scenes/{}-{theme}.webp", scene.name())).set("alt", "")
        }
        Picture::Drawing => picture(scene.name()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_scene_has_a_card() {
        for scene in Scene::ALL {
            assert!(GROUPS.iter().any(|(_, cards)| cards.contains(&Card::Scene(scene))), "{scene:?}");
        }
    }
}
