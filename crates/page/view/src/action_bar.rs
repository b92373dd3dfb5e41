//! The bar along the bottom: playback, and which cluster is running.

use switchyard_actions::pace::{self, Pace};
use switchyard_actions::policy::PolicyView;
use switchyard_actions::words::{clock, clock_millis, counted, day};
use switchyard_sim::World;

use crate::daemons::DaemonSettings;

/// From this share of the requested speed on, the actual speed isn't worth mentioning.
const KEEPS_UP: f64 = 0.85;

#[derive(Clone, Debug, PartialEq)]
pub struct ActionBarView {
    pub pace: Pace,
    /// The time of day. It always has seconds, so that hours and minutes can't be read as minutes and seconds.
    pub clock: String,
    /// The day's label. It is set only from the second day on, or when the run has a calendar.
    pub day: Option<String>,
    /// The actual speed, if this computer can't keep up with the requested one.
    pub actual_speed: Option<String>,
    pub policy: PolicyView,
    pub daemons: DaemonSettings,
    /// The cluster's label, such as `32 nodes, Slurm`.
    pub cluster: String,
    /// Whether the run's trace has recorded waits, so that the replay check is offered.
    pub can_check: bool,
}

impl ActionBarView {
    pub fn of(world: &World, pace: Pace) -> Self {
        let nodes = world.fleet().nodes().len() as u64;
        let scheduler = switchyard_actions::kubernetes::scheduler_wanted(world);
        let mut view = ActionBarView {
            pace,
            can_check: false,
            clock: String::new(),
            day: None,
            actual_speed: None,
            policy: PolicyView::of(world),
            daemons: DaemonSettings::of(world),
            cluster: format!("{}, {scheduler}", counted(nodes, "node")),
        };
        view.follow(world, pace);
        view
    }

    /// Updates what changes with every frame.
    pub fn follow(&mut self, world: &World, pace: Pace) {
        let now = world.now();
        self.pace = pace;
        self.clock = if pace.speed < 1.0 { clock_millis(now) } else { clock(now) };
        self.day = (day(now) > 1).then(|| format!("day {}", day(now)));
        let lags = pace.playing && pace.reached > 0.0 && pace.reached < pace.speed * KEEPS_UP;
        self.actual_speed = lags.then(|| pace::words(pace.reached));
    }
}
