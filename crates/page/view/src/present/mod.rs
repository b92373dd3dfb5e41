//! Present: the consequences of an action as slides, each a moment of the run with a caption.
//!
//! A copy of the world runs ahead to find the moments, so the presenter can move between them in both directions.

mod backfill;
mod backfill_chart;
mod election;
mod heal;
mod leases;
mod quorums;
#[cfg(test)]
mod tests;

use switchyard_controls::intent::Intent;
use switchyard_model::SimTime;
use switchyard_sim::{Command, Progress, Scenario, World};

pub use self::backfill::{Placed, Schedule, ScheduledJob};
pub use self::quorums::ReplicaRow;
use crate::captions::{Caption, Focus, Topic};
use crate::node_timeout;
use crate::situation::ControlPlane;

/// Looking ahead happens within one frame, so it gives up after this many events: about an hour on 32 nodes.
const MOST_EVENTS: u64 = 200_000;

pub const DEMONSTRATIONS: [(&str, Demonstration); 5] = [
    ("Leader election", Demonstration::Action(Intent::KillLeader)),
    ("Network partition", Demonstration::Action(Intent::PartitionDuringWrite)),
    ("Node failure", Demonstration::Action(Intent::KillNode)),
    ("Backfill", Demonstration::Figures(|world| Slides::of(backfill::slides(world)?))),
    ("Quorums", Demonstration::Figures(|world| Slides::of(quorums::slides(world)))),
];

#[derive(Debug)]
pub enum Demonstration {
    /// The consequences of this action in the run on screen.
    Action(Intent),
    /// An example from a worksheet, which leaves the run as it is.
    Figures(fn(&World) -> Option<Slides>),
}

/// What a slide shows in place of the scene.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Figure {
    Schedule(Schedule),
    Replicas(Vec<ReplicaRow>),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Slide {
    pub at: SimTime,
    /// The name of its step in the bar. Consecutive slides may share one.
    pub phase: &'static str,
    pub caption: Caption,
    pub figure: Option<Figure>,
    /// What is done to the run when this slide is first reached.
    pub command: Option<Command>,
}

impl Slide {
    fn of_figure(world: &World, phase: &'static str, sentence: &str, figure: Figure) -> Self {
        Slide { figure: Some(figure), ..Slide::new(world, phase, Caption::new(Topic::LabStep, sentence, "")) }
    }

    /// Like a lab's step, a slide replaces the last caption at once and keeps its focus.
    fn new(world: &World, phase: &'static str, caption: Caption) -> Self {
        let focus = Focus { secs: None, ..caption.focus };
        let caption = Caption {
            topic: Topic::LabStep,
            focus,
            offers: Vec::new(),
            lab: None,
            lifetime: None,
            ..caption
        };
        Slide { at: world.now(), phase, caption, figure: None, command: None }
    }

    fn of_phase(world: &World, Phase(name, line): Phase, sentence: String, focus: Focus) -> Self {
        Slide::new(world, name, Caption { focus, ..Caption::new(Topic::LabStep, sentence, line) })
    }
}

/// A phase's name, and the supporting line of its slides.
#[derive(Clone, Copy)]
struct Phase(&'static str, &'static str);

/// Slides in order of time, and the current one.
#[derive(Clone, Debug, PartialEq)]
pub struct Slides {
    all: Vec<Slide>,
    index: usize,
}

impl Slides {
    /// The consequences of the action that has just been taken, if it has more than one phase. With `heals`, they go on to repair a partition.
    pub fn of_last_action(world: &World, scenario: &Scenario, heals: bool) -> Option<Self> {
        // An earlier fault may still be unfolding, so the story depends on what this action did to the world.
        let action = world.interventions().last()?;
        let deposed = ControlPlane::of(world).outage_after(world, action).and_then(|outage| outage.before);
        Self::of(match (deposed, action.command.silence()) {
            (Some(leader), _) => election::slides(world, leader, heals)?,
            (None, Some(silence)) if node_timeout::applies_to(world, action) => {
                leases::slides(world, scenario, silence)?
            }
            (None, _) => return None,
        })
    }

    fn of(all: Vec<Slide>) -> Option<Self> {
        (all.len() > 1).then_some(Slides { all, index: 0 })
    }

    pub fn began(&self) -> SimTime {
        self.all[0].at
    }

    pub fn current(&self) -> &Slide {
        &self.all[self.index]
    }

    /// The slide to show at `now`. While the run is on its way to the current one, that is still the one before.
    pub fn shown(&self, now: SimTime) -> &Slide {
        &self.all[self.index.saturating_sub(usize::from(now < self.current().at))]
    }

    pub const fn index(&self) -> usize {
        self.index
    }

    pub fn first_of_phase(&self, phase: usize) -> usize {
        self.all.chunk_by(|one, next| one.phase == next.phase).take(phase).map(<[Slide]>::len).sum()
    }

    /// The direction of the slide with this index, unless the current one is as close as any.
    pub fn step_toward(&self, index: usize) -> Option<isize> {
        let order = index.min(self.all.len() - 1).cmp(&self.index);
        order.is_ne().then_some(order as isize)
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
            figure: self.current().figure.clone(),
        }
    }
}

/// What Present adds to the page.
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
        figure: Option<Figure>,
    },
}

impl PresentView {
    pub const fn figure(&self) -> Option<&Figure> {
        if let PresentView::Slides { figure, .. } = self { figure.as_ref() } else { None }
    }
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
