//! The slides about nodes that were killed or cut off. They are the page's usual captions, one at a time.

use switchyard_actions::words::span;
use switchyard_model::SimDuration;
use switchyard_sim::faults::Silence;
use switchyard_sim::{Scenario, World};

use super::{Ahead, Phase, Slide};
use crate::captions::{Caption, Topic, describe};
use crate::situation::{Context, Fact, Situation, Trouble};

/// How often the caption is looked at.
const EVERY: SimDuration = SimDuration::from_secs(1);
const WAITING: Phase = Phase("Waiting", "This wait is called the node timeout.");

pub(super) fn slides(world: &World, scenario: &Scenario, silence: Silence) -> Option<Vec<Slide>> {
    let (trouble, phase, wait) = match silence {
        Silence::Killed => (
            Trouble::Down,
            "Node fails",
            "An unresponsive node might still be running, so the scheduler waits",
        ),
        Silence::CutOff => {
            (Trouble::CutOff, "Partition", "A node that is cut off from the leader may keep running jobs for")
        }
    };
    let first = story(world, scenario, trouble).filter(|caption| caption.topic == Topic::Waiting)?;
    let (lease, mut last) = (world.timing().lease(), first.topic);
    let (mut slides, mut ahead) = (vec![Slide::new(world, phase, first)], Ahead::of(world));
    let (halfway, end) =
        (world.now() + SimDuration::from_micros(lease.as_micros() / 2), world.now() + lease + lease);
    while let Some(world) = ahead.run_until(ahead.world.now() + EVERY).filter(|world| world.now() < end) {
        let Some(caption) = story(world, scenario, trouble) else { break };
        let (topic, is_halfway) = (caption.topic, slides.len() == 1 && world.now() >= halfway);
        slides.push(match topic {
            Topic::Waiting if is_halfway => {
                Slide::of_phase(world, WAITING, format!("{wait} {}.", span(lease)), caption.focus)
            }
            _ if topic == last => continue,
            Topic::Requeued => Slide::new(world, "Requeue", caption),
            Topic::Reloading | Topic::Restarted => Slide::new(world, "Restart", caption),
            Topic::Violation => Slide::new(world, "Violation", caption),
            _ => break,
        });
        if matches!(topic, Topic::Reloading | Topic::Restarted | Topic::Violation) {
            break;
        }
        last = topic;
    }
    Some(slides)
}

/// The page's caption, unless nodes with another kind of trouble have taken it over.
fn story(world: &World, scenario: &Scenario, trouble: Trouble) -> Option<Caption> {
    let context = Context::of(scenario, None);
    let now = Situation::of(world, context);
    match now.lead {
        Some(Fact::Nodes(other) | Fact::Recovering(_, _, Some(other))) if other != trouble => None,
        _ => describe(world, &now, context),
    }
}
