//! The packing board: pods arrive one at a time, and the student gives each a node.

use std::sync::Arc;

use switchyard_actions::words::counted;
use switchyard_model::{Fleet, SimDuration};
use switchyard_sim::{Command, JobRecord, JobState, World};

use super::{Choice, NO_SUCH_MOVE, job_for};

/// No pod ends while the student is watching.
const RUNTIME: SimDuration = SimDuration::from_secs(3 * 3_600);

#[derive(Clone, Debug)]
pub(super) struct Packing {
    /// The GPUs of each pod.
    pods: Vec<u32>,
    fleet: Arc<Fleet>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pod {
    pub index: usize,
    pub gpus: u32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PackingView {
    pub gpus_per_node: u32,
    /// Each node's name, pods and free GPUs.
    pub nodes: Vec<(String, Vec<Pod>, u32)>,
    pub next: Option<Pod>,
    /// Whether no node has room for the next pod.
    pub is_stuck: bool,
    pub total: usize,
}

impl Packing {
    pub(super) fn new(pods: &[u32], fleet: Arc<Fleet>) -> Result<Self, String> {
        let packing = Packing { pods: pods.to_vec(), fleet };
        if !(2..=24).contains(&pods.len())
            || pods.iter().any(|gpus| !(1..=packing.gpus_per_node()).contains(gpus))
        {
            return Err("\"packing\" needs 2 to 24 pods that each fit on a node".to_owned());
        }
        Ok(packing)
    }

    fn gpus_per_node(&self) -> u32 {
        self.fleet.nodes()[0].capacity.gpus
    }

    pub(super) fn refusal(&self, choices: &[Choice], (pod, place): Choice) -> Option<String> {
        let view = self.view(choices);
        let node = place.checked_sub(1).and_then(|node| view.nodes.get(node));
        let Some((next, (name, _, free))) = view.next.filter(|next| next.index == pod).zip(node) else {
            return Some(NO_SUCH_MOVE.to_owned());
        };
        (next.gpus > *free).then(|| {
            format!("Job {} needs {}, but {name} has {free} free.", pod + 1, counted(next.gpus.into(), "GPU"))
        })
    }

    /// Submits the placed pods to their nodes, and leaves the next one to the scheduler.
    pub(super) fn commands(&self, choices: &[Choice]) -> Vec<Command> {
        let submit = |(index, gpus): (usize, &u32)| {
            let mut job = job_for(1, RUNTIME);
            job.gpus = Some(*gpus);
            job.features
                .extend(choices.get(index).map(|(_, place)| Arc::clone(&self.fleet.nodes()[place - 1].name)));
            Command::SubmitJob(job)
        };
        self.pods.iter().take(choices.len() + 1).enumerate().map(submit).collect()
    }

    pub(super) fn view(&self, choices: &[Choice]) -> PackingView {
        let pod = |index: usize| Some(Pod { index, gpus: *self.pods.get(index)? });
        let placed: Vec<_> =
            choices.iter().filter_map(|&(index, place)| Some((pod(index)?, place - 1))).collect();
        self.view_of(&placed, pod(choices.len()))
    }

    /// The pods that are running in the cluster, whoever placed them, and the first one that is pending.
    pub(super) fn live_view(&self, world: &World) -> PackingView {
        let pod = |job: &JobRecord| Pod {
            index: job.spec.id.0.saturating_sub(1) as usize,
            gpus: job.spec.shape.parts().1.gpus,
        };
        let jobs = |state| world.cluster_state().jobs().values().filter(move |job| job.state == state);
        let placed: Vec<_> = jobs(JobState::Running)
            .flat_map(|job| job.placement.nodes().map(|node| (pod(job), node.index())))
            .collect();
        self.view_of(&placed, jobs(JobState::Pending).next().map(pod))
    }

    /// `placed` has each pod with the index of its node.
    fn view_of(&self, placed: &[(Pod, usize)], next: Option<Pod>) -> PackingView {
        let nodes = self.fleet.nodes().iter().map(|node| {
            let pods: Vec<Pod> =
                placed.iter().filter(|(_, on)| *on == node.id.index()).map(|(pod, _)| *pod).collect();
            let free = self.gpus_per_node().saturating_sub(pods.iter().map(|pod| pod.gpus).sum());
            (node.name.to_string(), pods, free)
        });
        let nodes: Vec<_> = nodes.collect();
        let is_stuck = next.is_some_and(|pod| nodes.iter().all(|(.., free)| *free < pod.gpus));
        PackingView { gpus_per_node: self.gpus_per_node(), nodes, next, is_stuck, total: self.pods.len() }
    }
}

impl PackingView {
    pub fn free(&self) -> u32 {
        self.nodes.iter().map(|(.., free)| free).sum()
    }

    pub(super) fn headline(&self) -> Option<String> {
        match self.next {
            None => Some(format!("Goal met: all {} jobs have a node.", self.total)),
            Some(pod) if self.is_stuck => Some(format!(
                "Not yet: job {} doesn't fit anywhere, with {} free.",
                pod.index + 1,
                counted(self.free().into(), "GPU")
            )),
            Some(Pod { index: 0, .. }) => None,
            Some(pod) => {
                Some(format!("Job {} needs {} on one node.", pod.index + 1, counted(pod.gpus.into(), "GPU")))
            }
        }
    }
}
