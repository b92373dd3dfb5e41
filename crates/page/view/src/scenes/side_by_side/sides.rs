//! The two clusters at one instant: their names and their counts.

use switchyard_controls::scenes::side_by_side::{LEFT, Pair, RIGHT, SideName};
use switchyard_model::Job;
use switchyard_sim::World;

use crate::scenes::Run;

#[derive(Clone, Debug)]
pub struct SidesView {
    /// The left side, and then the right.
    pub sides: [SideView; 2],
    /// The index of the side that Details describes.
    pub main: usize,
    /// That side's time limit model, if it has its own. Its jobs arrive with those limits, so its world can't tell.
    pub limits: Option<String>,
    /// "GPU", or "CPU" if most jobs use no GPUs.
    pub unit: &'static str,
}

#[derive(Clone, Debug)]
pub struct SideView {
    pub name: SideName,
    /// `None` while the side isn't playing, or is still catching up.
    pub counts: Option<Counts>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counts {
    /// The units on live nodes that no job is running on.
    pub idle: u64,
    pub pending: u64,
}

impl SidesView {
    pub(super) fn of(run: Run<'_>, pair: &Pair) -> SidesView {
        let mut modifiers = pair.sides[pair.main_side].policy.modifiers.iter();
        let limits = modifiers.find(|(key, _)| key == "limits").map(|(_, model)| model.clone());
        SidesView { limits, ..Self::new(run, pair.names(run.source), pair.main_side) }
    }

    /// The sides of a lab, whose own run is on the right.
    pub(in crate::scenes) fn named(run: Run<'_>, names: [&String; 2]) -> SidesView {
        let name =
            |name: &String| SideName { full: name.clone(), short: name.clone(), phrase: format!("({name})") };
        Self::new(run, names.map(name), RIGHT)
    }

    fn new(run: Run<'_>, names: [SideName; 2], main: usize) -> SidesView {
        let counts_gpus = mostly_use_gpus(run.world().jobs());
        let mut view = SidesView {
            limits: None,
            sides: names.map(|name| SideView { name, counts: None }),
            main,
            unit: if counts_gpus { "GPU" } else { "CPU" },
        };
        for (world, side) in view.worlds(run).into_iter().zip(&mut view.sides) {
            side.counts = world.map(|world| Counts::of(world, counts_gpus));
        }
        view
    }

    /// The left and the right world, if they are at the time that is shown.
    pub(super) fn worlds<'a>(&self, run: Run<'a>) -> [Option<&'a World>; 2] {
        let twin = run.twin.filter(|twin| twin.is_level_with(run.time)).map(|twin| twin.time().world());
        if self.main == LEFT { [Some(run.world()), twin] } else { [twin, Some(run.world())] }
    }
}

/// Looks at a sample, because a trace can have a million jobs.
fn mostly_use_gpus(jobs: &[Job]) -> bool {
    let sample = jobs.iter().step_by(1 + jobs.len() / 200);
    sample.len() <= 2 * sample.filter(|job| job.spec.shape.total().gpus > 0).count()
}

impl Counts {
    fn of(world: &World, counts_gpus: bool) -> Counts {
        let mut idle = 0;
        for (agent, node) in
            world.agents().iter().zip(world.fleet().nodes()).filter(|(agent, _)| agent.is_up())
        {
            let all = if counts_gpus { node.capacity.gpus } else { node.capacity.cpus };
            let busy =
                agent.running().map(|part| if counts_gpus { part.share.gpus.len() } else { part.share.cpus });
            idle += u64::from(all.saturating_sub(busy.sum()));
        }
        Counts { idle, pending: world.counts().pending.into() }
    }
}
