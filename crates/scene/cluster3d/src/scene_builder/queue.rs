//! The pending jobs that the scene draws.

use switchyard_model::JobId;
use switchyard_sim::{JobRecord, JobState, World};

use super::{SceneBuilder, footprint};
use crate::layout::lane::{Lane, MOST_JOBS, MOST_PALLETS};
use crate::scene_state::{SceneState, Waiting};

impl SceneBuilder {
    /// The jobs in the order of the leader's plan, followed by those that it hasn't considered yet.
    pub(super) fn queue(&self, world: &World) -> Vec<Waiting> {
        let planned = world.plan().into_iter().flat_map(|plan| &plan.waiting).map(|waiting| waiting.job);
        let is_starting =
            |job| world.plan().is_some_and(|plan| plan.starts.iter().any(|start| start.job == job));
        let mut queue: Vec<Waiting> = Vec::new();
        for job in planned.chain(world.pending_queue().iter().filter(|job| !is_starting(*job))) {
            if queue.len() == MOST_JOBS {
                break;
            }
            if queue.iter().all(|other| other.job != job) {
                queue.extend(self.waiting(world, job));
            }
        }
        queue
    }

    fn waiting(&self, world: &World, job: JobId) -> Option<Waiting> {
        let is_pending = |record: &&JobRecord| record.state == JobState::Pending;
        let record = world.cluster_state().job(job).filter(is_pending)?;
        Some(footprint::waiting(world, &record.spec, self.color_of(world, record)))
    }

    /// Gives the last pallets to the pinned job and the circled ones, if they would be in the pile.
    pub(super) fn pin_jobs(&self, world: &World, scene: &mut SceneState) {
        let (places, pinned) =
            (Lane::of(scene).places, [scene.circled(), self.staging.pinned_job.as_slice()].concat());
        for job in pinned.iter().filter_map(|job| self.waiting(world, *job)) {
            if scene.queue.iter().take(places).all(|other| other.job != job.job) {
                scene.queue.retain(|other| other.job != job.job);
                // The last of the other jobs on a pallet makes way.
                let evicted = scene.queue.iter().take(places).rposition(|other| !pinned.contains(&other.job));
                let evicted =
                    evicted.filter(|_| scene.queue.len() >= places).map(|index| scene.queue.remove(index));
                let at = scene.queue.len().min(places - 1);
                scene.queue.splice(at..at, [job].into_iter().chain(evicted));
            }
        }
    }

    pub(super) fn unsubmitted(&self, world: &World) -> Vec<Waiting> {
        let jobs = world.unaccepted().take(MOST_PALLETS);
        jobs.map(|job| footprint::waiting(world, job, self.accounts().color_of(job))).collect()
    }
}

/// The script's priority for each job on a pallet as of the last scheduling pass, so that they match the queue's order.
pub(super) fn scores(world: &World, queue: &[Waiting]) -> Vec<(JobId, f64)> {
    let Some(leader) = world.leader().and_then(|(leader, _)| leader.controller()) else { return Vec::new() };
    let score = |one: &Waiting| Some((one.job, leader.score_of(one.job, leader.planned_at())?));
    queue.iter().take(MOST_PALLETS).filter_map(score).collect()
}
