//! The caption before anything has been done: it says what the page is.

use switchyard_actions::words::{counted, counted_are, unit};
use switchyard_sim::World;

use super::caption::{Caption, Topic};
use crate::embed::Controls;

/// `has_touch` is for pages that are probably used with a finger.
pub fn headline(world: &World, controls: Controls, has_touch: bool) -> Caption {
    let unit = unit(world.fleet());
    let key = format!("Each shelf is a node. Each lit block is a {unit} running a job.");
    if let Some(initial) = &world.environment().initial {
        let body =
            "Press Play to see one way it could continue. The Forecast view shows the range of start times.";
        if world.now().since(initial.at).as_secs_f64() < 60.0 {
            return Caption::new(Topic::Headline, "This is your cluster at the time of the snapshot.", body);
        }
        let body = "The Forecast view shows the range of start times.";
        return Caption::new(Topic::Headline, "This is one way your cluster could continue.", body);
    }
    if controls == Controls::None {
        let counts = world.counts();
        let running = counted_are(counts.running.into(), "job");
        let title =
            format!("{running} running, with {} in the queue.", counted(counts.pending.into(), "job"));
        return Caption::new(Topic::Headline, title, key);
    }
    let title = format!("Break this simulated {unit} cluster and watch it recover.");
    Caption::new(
        Topic::Headline,
        title,
        format!("{key} {} anything.", if has_touch { "Tap" } else { "Click" }),
    )
}
