//! The bar along the bottom: playback, and which cluster is running.

use switchyard_actions::pace::Pace;
use switchyard_actions::policy::PolicyView;
use switchyard_actions::words::{clock, clock_millis, counted, day};
use switchyard_sim::World;

use crate::daemons::DaemonSettings;
use crate::node_timeout;
use crate::scenes::Choice;

/// From this share of the requested speed on, the actual speed isn't worth mentioning.
const KEEPS_UP: f64 = 0.85;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slowdown {
    /// For an election, or to leave time for a caption.
    Deliberate,
    Computer,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ActionBarView {
    pub pace: Pace,
    /// The time of day. It always has seconds, so that hours and minutes can't be read as minutes and seconds.
    pub clock: String,
    /// The day's label. It is set only from the second day on, or when the run has a calendar.
    pub day: Option<String>,
    /// Why the run is slower than the requested speed, if it is.
    pub slowdown: Option<Slowdown>,
    /// Whether the cluster has leaves and spines to show.
    pub has_gpu_network: bool,
    pub policy: PolicyView,
    pub node_timeout: Option<Choice>,
    pub daemons: DaemonSettings,
    /// The cluster's label, such as `32 nodes, Slurm`.
    pub cluster: String,
    /// Whether the run's trace has recorded waits, so that the replay check is offered.
    pub can_check: bool,
    /// Whether an embed has played to the end that its author chose.
    pub offers_replay: bool,
}

impl ActionBarView {
    pub fn of(world: &World, pace: Pace) -> Self {
        let nodes = world.fleet().nodes().len() as u64;
        let scheduler = switchyard_actions::kubernetes::scheduler_wanted(world);
        let mut view = ActionBarView {
            pace,
            can_check: false,
            offers_replay: false,
            clock: String::new(),
            day: None,
            slowdown: None,
            has_gpu_network: world.fabric().is_some() && !world.has_hidden_faults(),
            policy: PolicyView::of(world),
            node_timeout: node_timeout::choice(world),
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
        self.clock = if pace.allowed < 1.0 { clock_millis(now) } else { clock(now) };
        self.day = (day(now) > 1).then(|| format!("day {}", day(now)));
        let lags = pace.playing && pace.reached > 0.0 && pace.reached < pace.allowed * KEEPS_UP;
        self.slowdown = match pace.allowed < pace.speed {
            true => Some(Slowdown::Deliberate),
            false => lags.then_some(Slowdown::Computer),
        };
    }
}
