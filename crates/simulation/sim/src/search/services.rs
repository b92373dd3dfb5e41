//! Adds an inference service to a run of the search, with a demand that changes while the faults are injected.

use std::sync::Arc;

use rand::RngExt as _;
use switchyard_model::{DemandCurve, Service, SimDuration, Stream, WHOLE_REPLICA};

use crate::scenario::Scenario;

const POINTS: u64 = 8;

pub(super) fn scenario(plain: &Scenario, chance: &mut Stream) -> Scenario {
    let step = SimDuration::from_secs(chance.random_range(5..40));
    let mut service = Service::new("chat");
    // Half a node is shared with training, and a whole one isn't.
    service.gpus = if chance.random_bool(0.5) { 4 } else { 8 };
    (service.min, service.max, service.priority) = (chance.random_range(0..=1), 3, 75);
    (service.load, service.delay) = (SimDuration::from_secs(chance.random_range(0..10)), SimDuration::ZERO);
    service.until = Some(step.saturating_mul(POINTS));
    let point = |index| (step.saturating_mul(index), chance.random_range(0..=3) * WHOLE_REPLICA);
    service.demand = DemandCurve::Points((0..POINTS).map(point).collect());
    let Some(mut queues) = plain.queues.as_ref().map(|queues| Arc::unwrap_or_clone(Arc::clone(queues)))
    else {
        return Scenario { services: vec![service], ..plain.clone() };
    };
    service.queue = queues.teams.first().map(|team| team.name.as_str().into());
    queues.grace_secs = Some(chance.random_range(0..10));
    Scenario { services: vec![service], ..plain.clone() }.with_queues(queues)
}
