//! Decides between a scene's own caption and the news of a fault or another action, and ends its story.

use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::Scene;
use switchyard_model::SimDuration;
use switchyard_sim::{Command, World};

use crate::captions::{Caption, Offer};
use crate::situation::{Fact, Situation};

/// After an action that the scene doesn't describe itself, its caption returns this much later.
const DETOUR: SimDuration = SimDuration::from_secs(600);

/// The scene's caption with the `story`'s repairs and Undo, unless the story matters more.
pub(super) fn unless_upstaged(
    mut own: Caption,
    world: &World,
    now: &Situation,
    story: Option<&Caption>,
    describes: fn(&Command) -> bool,
) -> Option<Caption> {
    let Some(story) = story else { return Some(own) };
    let is_news = !matches!(now.lead, Some(Fact::Compared))
        && now
            .action
            .last()
            .is_some_and(|last| !describes(&last.command) && world.now().since(last.at) < DETOUR);
    if now.is_urgent() || is_news || !now.has_leader() || world.stalls().next().is_some() {
        return None;
    }
    let kept = story.offers.iter().filter(|offer| offer.reverts());
    own.offers.extend(kept.map(|offer| Offer { is_main: false, ..offer.clone() }));
    Some(own)
}

/// The buttons of a caption that states a story's result.
pub(crate) fn ending(next: Scene) -> [Offer; 2] {
    [
        Offer::new("Share", Intent::Share),
        Offer::new(format!("Next: {}", next.title()), Intent::OpenScene(next)),
    ]
}
