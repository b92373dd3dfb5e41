//! Present: the consequences of an action as slides, each a moment of the run with one sentence.
//!
//! A copy of the world runs ahead to find the moments, so the presenter can move between them in both directions.

mod backfill;
mod election;
mod leases;
#[cfg(test)]
mod tests;

use switchyard_actions::intent::Intent;
use switchyard_actions::thing::Thing;
use switchyard_model::SimTime;
use switchyard_sim::{Progress, Scenario, World};

use crate::captions::{Caption, Context, Focus, Topic, story};

/// Looking ahead happens within one frame, so it gives up after this many events: about an hour on 32 nodes.
const MOST_EVENTS: u64 = 200_000;

/// What Present offers to show, with the action that starts it. Backfill needs none, because the scheduler does it anyway.
pub const DEMONSTRATIONS: [(&str, Option<Intent>); 4] = [
    ("Leader election", Some(Intent::KillLeader)),
    ("Network partition", Some(Intent::PartitionDuringWrite)),
    ("Node failure", Some(Intent::KillNode)),
    ("Backfill", None),
];

#[derive(Clone, Debug, PartialEq)]
pub struct Slide {
    pub at: SimTime,
    /// The name of its step in the bar. Consecutive slides may share one.
    pub phase: &'static str,
    /// The title is the sentence, and the body is the subject above it.
    pub caption: Caption,
}

impl Slide {
    fn new(world: &World, phase: &'static str, subject: &str, sentence: String, focus: Focus) -> Self {
        // Like a lab's step, a slide replaces the last caption at once and keeps its focus.
        let focus = Focus { secs: None, ..focus };
        Slide {
            at: world.now(),
            phase,
            caption: Caption { focus, ..Caption::new(Topic::LabStep, sentence, subject) },
        }
    }
}

/// Slides in order of time, and the current one.
#[derive(Clone, Debug, PartialEq)]
pub struct Slides {
    all: Vec<Slide>,
    index: usize,
}

impl Slides {
    /// The consequences of the action that has just been taken, if it has more than one phase.
    pub fn of_last_action(world: &World, scenario: &Scenario) -> Option<Self> {
        Self::of(election::slides(world).or_else(|| leases::slides(world, scenario))?)
    }

    /// The scheduler's next backfill decision, if it makes one soon.
    pub fn of_next_backfill(world: &World) -> Option<Self> {
        Self::of(backfill::slides(world)?)
    }

    fn of(all: Vec<Slide>) -> Option<Self> {
        (all.len() > 1).then_some(Slides { all, index: 0 })
    }

    pub fn current(&self) -> &Slide {
        &self.all[self.index]
    }

    /// The slide to show at `now`. While the run is on its way to the current one, that is still the one before.
    pub fn shown(&self, now: SimTime) -> &Slide {
        &self.all[self.index.saturating_sub(usize::from(now < self.current().at))]
    }

    /// Moves by one slide, and returns false if there is none in that direction.
    pub fn turn(&mut self, by: isize) -> bool {
        let next = self.index.checked_add_signed(by).filter(|next| *next < self.all.len());
        self.index = next.unwrap_or(self.index);
        next.is_some()
    }

    pub fn view(&self) -> PresentView {
        let phases = |slides: &[Slide]| {
            let mut names: Vec<_> = slides.iter().map(|slide| slide.phase).collect();
            names.dedup();
            names
        };
        PresentView::Slides {
            phases: phases(&self.all),
            current: phases(&self.all[..=self.index]).len() - 1,
            is_last: self.index + 1 == self.all.len(),
        }
    }
}

/// The bar along the bottom of Present.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PresentView {
    /// The choice of [`DEMONSTRATIONS`], with the one that Next starts.
    Choice {
        next: usize,
    },
    Slides {
        phases: Vec<&'static str>,
        current: usize,
        is_last: bool,
    },
}

/// A copy of the world that runs ahead on a budget.
struct Ahead {
    world: World,
    last_event: u64,
}

impl Ahead {
    fn of(world: &World) -> Self {
        Ahead { world: world.clone(), last_event: world.steps() + MOST_EVENTS }
    }

    fn run_until(&mut self, at: SimTime) -> Option<&World> {
        let budget = self.last_event.checked_sub(self.world.steps())?;
        (self.world.run_until(at, budget) == Progress::Reached).then_some(&self.world)
    }

    /// Finishes the next microsecond in which something happens. Playback can stop only there.
    fn next_instant(&mut self) -> Option<&World> {
        self.run_until(self.world.next_at()?)
    }
}

fn story_of(world: &World, scenario: &Scenario) -> Option<Caption> {
    story(world, Context { scenario, baseline: None, previous: None })
}

fn pointing(labels: &[(Thing, String)]) -> Focus {
    Focus::of_pointers(labels, true)
}
