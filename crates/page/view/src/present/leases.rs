//! The slides about nodes that were killed or cut off. They are the page's usual captions, one at a time.

use switchyard_actions::words::span;
use switchyard_model::SimDuration;
use switchyard_sim::{Command, Scenario, World};

use super::{Ahead, Slide, story_of};
use crate::captions::Topic;

/// How often the caption is looked at.
const EVERY: SimDuration = SimDuration::from_secs(1);

pub(super) fn slides(world: &World, scenario: &Scenario) -> Option<Vec<Slide>> {
    let first = story_of(world, scenario).filter(|caption| caption.topic == Topic::Waiting)?;
    let lease = world.timing().lease();
    let is_dead = matches!(world.interventions().last()?.command, Command::CrashNode(_));
    let (subject, phase, wait) = if is_dead {
        ("Node failure", "Node fails", "An unresponsive node might still be running, so the scheduler waits")
    } else {
        ("Network partition", "Partition", "A node that is cut off from the leader may keep running jobs for")
    };
    let mut slides = vec![Slide::new(world, phase, subject, first.title.clone(), first.focus.clone())];
    let (mut ahead, mut last) = (Ahead::of(world), first);
    let (halfway, end) =
        (world.now() + SimDuration::from_micros(lease.as_micros() / 2), world.now() + lease + lease);
    while let Some(world) = ahead.run_until(ahead.world.now() + EVERY).filter(|world| world.now() < end) {
        let Some(caption) = story_of(world, scenario) else { break };
        let is_halfway = slides.len() == 1 && world.now() >= halfway;
        let (phase, sentence) = match caption.topic {
            Topic::Waiting if is_halfway => ("Lease", format!("{wait} {}.", span(lease))),
            topic if topic == last.topic => continue,
            Topic::Requeued => ("Requeue", caption.body.clone()),
            Topic::Reloading | Topic::Restarted => ("Restart", caption.title.clone()),
            Topic::Violation => ("Violation", caption.title.clone()),
            _ => break,
        };
        if !is_dead && last.topic == Topic::Waiting && caption.topic == Topic::Requeued {
            slides.push(Slide::new(
                world,
                "Lease expires",
                subject,
                caption.title.clone(),
                last.focus.clone(),
            ));
        }
        slides.push(Slide::new(world, phase, subject, sentence, caption.focus.clone()));
        if matches!(caption.topic, Topic::Reloading | Topic::Restarted | Topic::Violation) {
            break;
        }
        last = caption;
    }
    Some(slides)
}
