//! Tells a service's own scaling apart from an operator's commands.

use switchyard_model::JobId;
use switchyard_sim::{Command, Order, World};

/// Whether a job that is being canceled is a model replica that its service no longer needs.
pub fn is_scaled_down(world: &World, job: JobId) -> bool {
    let by_hand = Command::Order(Order::Cancel(job));
    world.is_model_replica(job) && world.interventions().iter().all(|done| done.command != by_hand)
}
