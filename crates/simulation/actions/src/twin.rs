//! A second world that shares the clock and the visitor's actions with the main run.

use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::{Intervention, Progress, Scenario, World};

use crate::baseline::visitor_acts;
use crate::timeline::Timeline;

/// The number of events in one slice of work.
const SLICE: u64 = 64;
/// A longer step forward is a seek, which can start from a checkpoint.
const LONGEST_STEP: SimDuration = SimDuration::from_secs(1_800);

#[derive(Debug)]
pub struct Twin {
    time: Timeline,
    /// The visitor's actions on the main run's branch.
    actions: Vec<Intervention>,
    /// That branch, and how many interventions it had.
    course: (usize, usize),
    /// The time up to which every event and action has happened.
    reached: Option<SimTime>,
    is_baseline: bool,
}

fn course_of(main: &Timeline) -> (usize, usize) {
    (main.branch(), main.history().world().interventions().len())
}

impl Twin {
    pub fn new(world: World) -> Twin {
        Twin {
            time: Timeline::new(world),
            actions: Vec::new(),
            course: (0, 0),
            reached: None,
            is_baseline: false,
        }
    }

    /// The main run without any actions. It only shares the clock.
    pub fn baseline_of(main: &Timeline) -> Twin {
        Twin { is_baseline: true, ..Twin::new(main.history().start().clone()) }
    }

    pub const fn is_baseline(&self) -> bool {
        self.is_baseline
    }

    pub const fn time(&self) -> &Timeline {
        &self.time
    }

    pub fn into_time(self) -> Timeline {
        self.time
    }

    /// Whether it shows the same instant as the main run, after the same actions.
    pub fn is_level_with(&self, main: &Timeline) -> bool {
        self.reached == Some(main.world().now()) && self.course == course_of(main)
    }

    /// Does one slice of the work of catching up. `speed` is the playback speed.
    pub fn approach(&mut self, main: &Timeline, scenario: &Scenario, speed: f64) {
        if std::mem::replace(&mut self.course, course_of(main)) != self.course && !self.is_baseline {
            self.adopt(visitor_acts(main.history().world(), scenario));
        }
        let (now, goal) = (self.time.world().now(), main.world().now());
        let has_arrived = if (now..now + LONGEST_STEP).contains(&goal) {
            self.time.run_until(goal, SLICE, speed) == Progress::Reached
        } else {
            self.time.approach(goal, None)
        };
        self.reached = has_arrived.then_some(goal);
    }

    /// It keeps only one branch, so an action in its past or an undo starts it over.
    fn adopt(&mut self, actions: Vec<Intervention>) {
        let newest = self.time.history().world().now();
        match actions.strip_prefix(&self.actions[..]) {
            Some(added) if added.iter().all(|action| action.at >= newest) => {
                self.time.repeat(self.time.upcoming().chain(added).cloned().collect());
            }
            _ => {
                self.time = Timeline::new(self.time.history().start().clone());
                self.time.repeat(actions.clone());
            }
        }
        self.actions = actions;
    }
}
