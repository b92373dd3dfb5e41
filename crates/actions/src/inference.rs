//! Words for model replicas, which the cluster treats as ordinary jobs.

use switchyard_model::JobId;
use switchyard_sim::{Command, Order, World};

/// Whether a job that is being canceled is a model replica that its service no longer needs.
pub fn is_scaled_down(world: &World, job: JobId) -> bool {
    let by_hand = Command::Order(Order::Cancel(job));
    world.is_model_replica(job) && world.interventions().iter().all(|done| done.command != by_hand)
}

/// Replaces "job chat-7" with "model replica chat-7" throughout `text`. Schedulers only know its ID, so that is replaced too.
pub fn name_model_replicas(world: &World, mut text: String) -> String {
    let Some(plan) = world.services() else { return text };
    let is_replica = |name: &str| {
        plan.services().iter().any(|planned| {
            let number = name.strip_prefix(&*planned.service.name).and_then(|rest| rest.strip_prefix('-'));
            number.is_some_and(|number| number.starts_with(|digit: char| digit.is_ascii_digit()))
        })
    };
    for (job, replica) in [("Job ", "Model replica "), ("job ", "model replica ")] {
        let mut parts = text.split(job);
        let mut named = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let rest = part.trim_start_matches(|digit: char| digit.is_ascii_digit());
            let id = part[..part.len() - rest.len()].parse().ok().map(JobId);
            named += &match id.filter(|id| plan.replica(*id).is_some()) {
                _ if is_replica(part) => format!("{replica}{part}"),
                Some(id) => format!("{replica}{}{rest}", world.job_name(id)),
                None => format!("{job}{part}"),
            };
        }
        text = named;
    }
    text
}
