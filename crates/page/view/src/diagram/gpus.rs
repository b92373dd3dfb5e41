//! Every GPU of a small cluster, and which of the free ones each definition of fragmentation counts.

use switchyard_actions::accounts::Accounts;
use switchyard_actions::kubernetes::held_on;
use switchyard_actions::words::node_name;
use switchyard_lessons::lab::Fragmentation;
use switchyard_model::{JobId, NodeShare};
use switchyard_sim::{JobState, World};

/// A job's GPUs on one node, or all GPUs of a pending job's pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pod {
    pub job: JobId,
    pub color: u8,
    pub gpus: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeRow {
    pub name: String,
    /// The job on each GPU, and its color.
    pub gpus: Vec<Option<(JobId, u8)>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Measure {
    pub definition: &'static str,
    pub percent: u64,
    /// For each node, whether its free GPUs count as fragmented.
    pub marked: Vec<bool>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GpusView {
    pub nodes: Vec<NodeRow>,
    pub measures: Vec<Measure>,
    pub pending: Vec<Pod>,
}

impl GpusView {
    pub(super) fn of(definitions: &[Fragmentation], world: &World, accounts: &Accounts) -> Self {
        let row = |node: &switchyard_model::Node| NodeRow {
            name: node_name(world.fleet(), node.id),
            gpus: vec![None; node.capacity.gpus as usize],
        };
        let mut nodes: Vec<NodeRow> = world.fleet().nodes().iter().map(row).collect();
        let mut occupy = |job: JobId, share: &NodeShare| {
            let color = world.cluster_state().job(job).map_or(0, |job| accounts.color_of(&job.spec));
            for (gpu, index) in nodes[share.node.index()].gpus.iter_mut().zip(0..) {
                if share.gpus.contains(index) {
                    *gpu = Some((job, color));
                }
            }
        };
        for job in world.cluster_state().jobs().values().filter(|job| job.state == JobState::Running) {
            job.placement.0.iter().for_each(|share| occupy(job.spec.id, share));
        }
        for node in world.fleet().nodes() {
            held_on(world, node.id).for_each(|(job, share)| occupy(job, &share));
        }
        let measure = |definition: &Fragmentation| Measure {
            definition: match definition {
                Fragmentation::PendingPod => "Too few for any pending pod",
                Fragmentation::LargestPod => "Too few for the largest pod",
                Fragmentation::PartlyUsed => "On a partly used node",
            },
            percent: definition.percent(world),
            marked: definition.per_node(world).into_iter().map(|gpus| gpus > 0).collect(),
        };
        let pods = super::pending(world).into_iter().map(|job| Pod {
            job: job.spec.id,
            color: accounts.color_of(&job.spec),
            gpus: job.spec.shape.parts().1.gpus,
        });
        GpusView { nodes, measures: definitions.iter().map(measure).collect(), pending: pods.collect() }
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let mut text = "Free GPUs on each node.".to_owned();
        for node in &self.nodes {
            text += &format!(" {}: {}.", node.name, node.gpus.iter().filter(|gpu| gpu.is_none()).count());
        }
        for measure in &self.measures {
            text += &format!(" {}: {}%.", measure.definition, measure.percent);
        }
        text + &format!(" Pending jobs: {}.", self.pending.len())
    }
}
