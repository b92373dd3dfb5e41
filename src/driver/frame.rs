//! What a frame costs the processor: the simulation gets what the rest of the page leaves.

use bevy::platform::time::Instant;
use bevy::prelude::*;

use crate::render::Painting;

/// What a frame may cost: enough is left of a sixtieth of a second for the browser, the graphics driver and slower machines.
const FRAME_SECS: f64 = 0.0035;
/// The same on a large cluster, and for fast playback under Kueue, Volcano or KAI.
const HEAVY_FRAME_SECS: f64 = 0.0075;
/// The simulation gets this much in any case.
const LEAST_SECS: f64 = 0.000_6;
/// While the visitor waits for a moment to be reached, smoothness counts less.
const HASTE_SECS: f64 = 0.04;
/// A machine that draws more slowly than this has time to compute meanwhile: half of what it takes longer, up to a limit.
const SLOW_SECS: f64 = 0.025;
const SLOW_MOST_SECS: f64 = 0.3;
/// The cost of the page follows the last so many frames.
const FRAMES: f64 = 30.0;

/// What the last frames cost, in seconds.
#[derive(Resource)]
pub(crate) struct FrameCost {
    began: Instant,
    /// The simulation's part of this frame, and of the one before.
    simulated: f64,
    before: f64,
    due: f64,
    /// What it took beyond that so far: a scheduling pass of a large cluster can't be split. It is made up for later.
    owed: f64,
    /// How much unused time it may save up for such a pass, which makes `owed` negative.
    most_saved: f64,
    /// All the rest, on average.
    page: f64,
    /// The whole of this frame up to its painting, which may have to wait for the graphics hardware.
    computed: f64,
}

impl FrameCost {
    pub(crate) const fn computed_secs(&self) -> f64 {
        self.computed
    }

    /// What the simulation may take of a frame that comes `interval` after the last one.
    pub(super) fn budget(&mut self, interval: f64, is_heavy: bool, in_haste: bool) -> f64 {
        let frame = if is_heavy { HEAVY_FRAME_SECS } else { FRAME_SECS };
        let meanwhile = ((interval - self.before - SLOW_SECS) / 2.0).min(SLOW_MOST_SECS);
        self.due = (frame - self.page).max(meanwhile).max(LEAST_SECS);
        self.most_saved = if is_heavy { HEAVY_FRAME_SECS } else { 0.0 };
        (self.due - self.owed).max(if in_haste { HASTE_SECS } else { LEAST_SECS })
    }

    /// The simulation took so much of this frame.
    pub(super) fn simulated(&mut self, secs: f64) {
        self.simulated = secs;
        self.owed = (self.owed + secs - self.due).clamp(-self.most_saved, HEAVY_FRAME_SECS);
    }
}

pub(super) fn plugin(app: &mut App) {
    let page = FRAME_SECS / 2.0;
    app.insert_resource(FrameCost {
        began: Instant::now(),
        simulated: 0.0,
        before: 0.0,
        due: 0.0,
        owed: 0.0,
        most_saved: 0.0,
        page,
        computed: 0.0,
    });
    app.add_systems(First, |mut cost: ResMut<FrameCost>| {
        (cost.began, cost.before, cost.simulated) = (Instant::now(), cost.simulated, 0.0);
    });
    app.add_systems(
        Last,
        (|mut cost: ResMut<FrameCost>| cost.computed = cost.began.elapsed().as_secs_f64()).before(Painting),
    );
    app.add_systems(Last, end.after(Painting));
}

fn end(mut cost: ResMut<FrameCost>) {
    let page = cost.began.elapsed().as_secs_f64() - cost.simulated;
    cost.page += (page.min(SLOW_SECS) - cost.page) / FRAMES;
}
