//! How long a caption will stay true, so that playback can leave time to read it.

use switchyard_model::{JobId, SimDuration};
use switchyard_scheduler::Reason;
use switchyard_sim::{Progress, Scenario, World};

use super::story;
use crate::situation::{Context, SETTLING};

/// A caption that ends sooner isn't worth slowing the clock for. This is also the first step of looking ahead.
const LEAST: SimDuration = SimDuration::from_millis(50);
/// Looking ahead takes part of one frame, so it gives up after this many events.
const MOST_EVENTS: u64 = 40_000;
/// A large cluster doesn't get far with those, so its captions are assumed to last at least this long.
const ASSUMED: SimDuration = SimDuration::from_secs(30);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lifetime {
    /// The caption stays at least this long.
    For(SimDuration),
    /// It stays until the run's [`story`] changes, and is counted on for five minutes at most.
    Story,
    /// It stays until this job starts or stops, or waits for another reservation.
    Job(JobId),
}

impl Lifetime {
    /// A time for which the caption can be counted on, or `None` if it needs no slowing down: it either outlasts the `horizon`, or is
    /// already ending.
    pub fn measure(self, world: &World, scenario: &Scenario, horizon: SimDuration) -> Option<SimDuration> {
        let lasts = match self {
            Lifetime::For(time) => time,
            Lifetime::Story => {
                let text = |world: &World| story(world, Context::of(scenario, None)).map(|told| told.text());
                // The copy can't see a comparison or a scene's own caption take over, which happens minutes after an action.
                unchanged_for(world, horizon.min(SETTLING), &text)
            }
            Lifetime::Job(job) => {
                let state = |world: &World| {
                    let waiting =
                        world.plan().and_then(|plan| plan.waiting.iter().find(|one| one.job == job));
                    let first = waiting.and_then(|one| match one.reason {
                        Reason::WouldDelayReservation { head, .. } => Some(head),
                        _ => None,
                    });
                    (world.cluster_state().job(job).map(|record| (record.state, record.attempt)), first)
                };
                unchanged_for(world, horizon, &state)
            }
        };
        (LEAST..horizon).contains(&lasts).then_some(lasts)
    }
}

/// Runs a copy of the world ahead in growing steps, and returns how far it got before `observe` changed.
fn unchanged_for<T: PartialEq>(
    world: &World,
    horizon: SimDuration,
    observe: &dyn Fn(&World) -> T,
) -> SimDuration {
    let (mut ahead, before, mut known) = (world.clone(), observe(world), SimDuration::ZERO);
    ahead.stop_checking();
    while known < horizon {
        let next = SimDuration::from_micros(known.as_micros() / 4 * 5).max(known + LEAST).min(horizon);
        let budget = MOST_EVENTS.saturating_sub(ahead.steps() - world.steps());
        if ahead.run_until(world.now() + next, budget) == Progress::OutOfBudget {
            return known.max(ASSUMED).min(horizon);
        }
        if observe(&ahead) != before {
            break;
        }
        known = next;
    }
    known
}
