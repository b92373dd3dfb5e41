//! The four drawings and their sentences.

mod chart;
mod gantt;
mod gantt_sentence;
mod nodes;
mod nodes_sentence;
mod plan;
mod progress;
mod raft;
mod raft_sentence;
mod teams;

use switchyard_actions::operations::Failure;
use switchyard_actions::queue::Waiters;
use switchyard_actions::words::{counted_are, node_name};
use switchyard_drawing::{Canvas, Color, Label, Plot};
use switchyard_model::{JobId, Names, NodeId, SimTime};
use switchyard_sim::{Command, Event, JobRecord, NodeState, World};

use crate::description::{Kind, Series};
use crate::frame::{Frame, Size};
use crate::outlook::Outlook;
use crate::words::Window;

/// What a drawing is made from.
#[derive(Debug)]
pub(crate) struct Scene<'a> {
    pub(crate) world: &'a World,
    pub(crate) outlook: &'a Outlook,
    pub(crate) names: &'a Names,
    pub(crate) window: Window,
}

pub(crate) fn frame(kind: Kind, scene: &Scene<'_>, size: Size) -> Frame {
    let mut canvas = size.canvas();
    let frame = match kind {
        Kind::Nodes => nodes::draw(scene, &mut canvas),
        Kind::Gantt => gantt::draw(scene, &mut canvas),
        Kind::Chart(Series::Progress) => progress::draw(scene, &mut canvas),
        Kind::Chart(series) => chart::draw(scene, series, &mut canvas),
        Kind::Raft => raft::draw(scene, &mut canvas),
    };
    Frame { shapes: canvas.finish(), clock: scene.clock(scene.world.now()), ..frame }
}

impl Scene<'_> {
    fn clock(&self, at: SimTime) -> String {
        self.window.clock(at)
    }

    /// The label above the line that marks the present.
    fn now_label(&self, canvas: &mut Canvas, plot: &Plot) {
        let label = Label::middle(plot.x(self.world.now().as_secs_f64()), plot.area.top - 15.0);
        canvas.label("now", label.nudged().bold("now", Color::Leader));
    }

    fn job(&self, job: JobId) -> Option<&JobRecord> {
        self.world.cluster_state().job(job)
    }

    /// The reader's job, once the cluster has accepted it.
    fn yours(&self) -> Option<&JobRecord> {
        self.job(self.names.yours?)
    }

    fn is_yours(&self, job: JobId) -> bool {
        self.names.yours == Some(job)
    }

    fn node_name(&self, node: NodeId) -> String {
        node_name(self.world.fleet(), node)
    }

    /// Whether the node has lost power, even if the scheduler doesn't know yet.
    fn is_down(&self, node: NodeId) -> bool {
        self.world.agents().get(node.index()).is_some_and(|agent| !agent.is_up())
    }

    /// Why a node can't take jobs, in a word or two.
    fn node_problem(&self, node: NodeId) -> Option<&'static str> {
        let record = self.world.cluster_state().node(node)?;
        match record.state {
            _ if self.is_down(node) => Some("down"),
            _ if Failure::Key.is_active(self.world) => Some("locked out"),
            NodeState::Suspect | NodeState::Down => Some("silent"),
            _ => record.drained.then_some("drained"),
        }
    }

    /// When each node failed or was killed, latest first.
    fn failures(&self) -> impl Iterator<Item = (SimTime, NodeId)> {
        self.world.events().iter().rev().filter_map(|record| match &record.event {
            Event::NodeFailed { node, .. } | Event::Intervened(Command::CrashNode(node)) => {
                Some((record.at, *node))
            }
            _ => None,
        })
    }

    /// Why a job is pending, in the app's words.
    fn reason(&self, job: JobId) -> String {
        let waiters = Waiters::of(self.world);
        waiters
            .place_of(job)
            .and_then(|place| waiters.get(place))
            .map(|waiter| waiter.reason())
            .unwrap_or_default()
    }

    /// The job counts as a sentence, such as "2 jobs are running, and 1 is pending."
    fn counts(&self) -> String {
        let counts = self.world.counts();
        let pending = match counts.pending {
            0 => "none are".to_owned(),
            1 => "1 is".to_owned(),
            count => format!("{count} are"),
        };
        match (counts.running, counts.pending) {
            (0, 0) if counts.finished > 0 => "All jobs have ended.".to_owned(),
            (0, 0) => "The cluster is idle.".to_owned(),
            (running, _) => format!("{} running, and {pending} pending.", counted_are(running.into(), "job")),
        }
    }
}

/// The words that highlight a shape of `job`.
fn tags(color: Color, job: JobId) -> String {
    format!("{} job-{}", color.name(), job.0)
}
