//! The NVL72 scene: should a job wait for room in one rack, or start at once on two?

mod chart;
mod trials;
mod words;

use std::cmp::Reverse;
use std::sync::Arc;

use switchyard_actions::words::counted;
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::nvl72::RackJob;
use switchyard_fabric::{Health, Part};
use switchyard_model::{NodeId, RackId};
use switchyard_sim::faults::{Fault, FaultKind};
use switchyard_sim::{Command, JobState, World};

use self::trials::Trials;
use super::cluster::Cluster;
use super::own_caption::unless_upstaged;
use super::{Button, ButtonIcon, Choice, Run, SceneControl, SceneModel, SceneView, Strip};
use crate::captions::Caption;
use crate::situation::Situation;

const fn placements(job: RackJob) -> [&'static str; 2] {
    ["One rack", if job.has_halves() { "Two racks" } else { "Any rack" }]
}

#[derive(Debug, Default)]
struct Nvl72 {
    trials: Option<Trials>,
}

/// One rack at this instant.
struct RackUse {
    id: RackId,
    first: NodeId,
    /// The number of the rack's nodes that could start a job.
    idle: usize,
    /// The number of the rack's nodes that the visitor's job is running on.
    yours: usize,
    has_failed: bool,
}

pub(super) fn model() -> impl SceneModel {
    Nvl72::default()
}

impl SceneModel for Nvl72 {
    fn advance(&mut self, run: Run<'_>) -> bool {
        let Some(&job) = run.session::<RackJob>() else { return false };
        self.trials.take_if(|trials| !trials.are_for(run, job));
        self.trials.get_or_insert_with(|| Trials::new(run, job)).advance()
    }

    fn view(&self, run: Run<'_>, now: &Situation, story: Option<&Caption>) -> SceneView {
        let world = run.world();
        // A script can add another job of the visitor's, which then takes the name.
        let Some(&job) = run.session::<RackJob>().filter(|_| world.your_job().is_none()) else {
            return Cluster.view(run, now, story);
        };
        let results =
            self.trials.as_ref().filter(|trials| trials.are_for(run, job)).and_then(Trials::results);
        let (racks, chosen) = (racks(world), job.racks as usize - 1);
        let chart = Arc::new(chart::RaceChart {
            now: world.now(),
            names: placements(job),
            chosen,
            results: results.cloned(),
        });
        SceneView {
            name: run.heading(),
            about: words::ABOUT.to_owned(),
            caption: unless_upstaged(words::caption(world, job, &racks), world, now, story, |command| {
                matches!(command, Command::SetPolicy(_) | Command::Repair(_))
            }),
            lead: Some(words::lead(world, job, results)),
            strip: Some(Strip { chart, height: 136.0, period: None, steppers: Vec::new() }),
            controls: controls(job, &racks),
            hides_scheduler: true,
            ..SceneView::default()
        }
    }
}

fn racks(world: &World) -> Vec<RackUse> {
    let Some(fabric) = world.fabric() else { return Vec::new() };
    let running = world.cluster_state().job(RackJob::ID).filter(|job| job.state == JobState::Running);
    let is_yours = |node: &&NodeId| running.is_some_and(|job| job.placement.share_of(**node).is_some());
    let is_idle = |node: &&NodeId| {
        let agent = &world.agents()[node.index()];
        agent.is_up()
            && !agent.is_fenced()
            && agent.running().next().is_none()
            && fabric.unusable(**node).is_empty()
    };
    let racks = world.fleet().racks().iter().filter_map(|rack| {
        let first = *rack.nodes.first()?;
        let mut switches = (0..fabric.hardware().nvswitches()).map(|chip| Part::NvSwitch(first, chip));
        Some(RackUse {
            id: rack.id,
            first,
            idle: rack.nodes.iter().filter(is_idle).count(),
            yours: rack.nodes.iter().filter(is_yours).count(),
            has_failed: switches.any(|switch| fabric.health(switch) == Health::Failed),
        })
    });
    racks.collect()
}

fn controls(job: RackJob, racks: &[RackUse]) -> Vec<SceneControl> {
    let about =
        "Replays the run with your job kept in one rack, or split across racks with Slurm's --segment.";
    let placement = Choice::new("Placement", about, vec![1, 2], job.racks, &|racks| {
        (placements(job)[racks as usize - 1].to_owned(), RackJob::edit(RackJob::RACKS_KEY, racks))
    });
    let about = "Replays the run with a job of this size. A smaller job finds room in one rack sooner.";
    let size = Choice::new("Job size", about, RackJob::SIZES.collect(), job.nodes, &|nodes| {
        (counted(nodes.into(), "node"), RackJob::edit(RackJob::NODES_KEY, nodes))
    });
    let mut controls =
        vec![SceneControl::Segments(Choice { is_main: true, ..placement }), SceneControl::Stepper(size)];
    let target =
        racks.iter().filter(|rack| !rack.has_failed).min_by_key(|rack| Reverse((rack.yours, rack.idle)));
    controls.extend(target.map(|rack| {
        SceneControl::Button(Button {
            name: "Fail an NVSwitch",
            short: "Fail NVSwitch",
            icon: ButtonIcon::Cross,
            about: "Break one switch chip in your job's rack, or in the rack with the most idle nodes",
            intent: Intent::Do(Command::Inject(Fault::on_part(
                FaultKind::NvSwitchFailed,
                Part::NvSwitch(rack.first, 0),
            ))),
            is_main: false,
        })
    }));
    controls
}
