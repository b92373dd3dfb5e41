//! The results of inference services as values, tables and sentences, for every front end.

use serde_json::{Map, Value, json};
use switchyard_model::Service;
use switchyard_scheduler::metrics::{ServiceResult, Serving};
use switchyard_scheduler::{Discipline, Policy};

use crate::metric::{Metric, Place};

/// The share of demand that a service is usually expected to serve.
pub const SERVED_TARGET: f64 = 0.999;

impl Metric {
    /// The value of one of the metrics [of services](Place::Services), in a replay or in the live cluster.
    pub fn of_serving(self, serving: &Serving) -> Option<f64> {
        Some(match self {
            Metric::Served => serving.served_share(),
            Metric::MinutesShort => serving.time_short.as_secs_f64() / 60.0,
            Metric::ServingTime => serving.gpu_time.serving.as_hours_f64(),
            Metric::LoadingTime => serving.gpu_time.loading.as_hours_f64(),
            Metric::GainedByTraining => serving.training_gained.as_hours_f64(),
            Metric::LostByTraining => serving.training_lost.as_hours_f64(),
            Metric::ServiceEvictions => serving.evictions as f64,
            _ => return None,
        })
    }
}

/// The metrics of services by their IDs.
pub fn metrics(serving: &Serving) -> Map<String, Value> {
    let value = |metric: Metric| Some((metric.id().to_owned(), metric.of_serving(serving)?.into()));
    Metric::shown_in(Place::Services).into_iter().filter_map(value).collect()
}

/// The period, where its GPU-hours went, and the results of each service.
pub fn details(serving: &Serving) -> Value {
    let service = |result: &ServiceResult| {
        json!({
            "name": result.name,
            "served_share": result.served_share(),
            "short_min": result.time_short().as_secs_f64() / 60.0,
            "most_replicas_short": most_short(result),
            "unserved_gpu_h": result.unserved_gpu_hours(),
        })
    };
    let hours = serving.gpu_time.parts().map(|(key, _, time)| (key.to_owned(), time.as_hours_f64().into()));
    json!({
        "period_s": serving.period.length().as_secs_f64(),
        "gpu_hours": Map::from_iter(hours),
        "services": serving.services.iter().map(service).collect::<Vec<_>>(),
    })
}

/// The most replicas that a service was missing at once.
pub fn most_short(result: &ServiceResult) -> u64 {
    result.shortfalls.iter().map(|shortfall| shortfall.replicas).max().unwrap_or(0)
}

/// Says so if a service's demand exceeds its maximum, or the `gpus` of the whole cluster.
pub fn size_warning(service: &Service, result: &ServiceResult, gpus: u32) -> Option<String> {
    let (needed, room) = (result.most_needed, gpus / service.gpus.max(1));
    let limit = if room < service.max {
        format!("the cluster only has room for {room}")
    } else {
        format!("its max is {}", service.max)
    };
    (needed > room.min(service.max).into()).then(|| {
        format!("The service \"{}\" needs up to {needed} model replicas, but {limit}.", service.name)
    })
}

/// If demand went unserved while model replicas waited for GPUs and nothing was evicted for them, says how to make the scheduler evict.
pub fn eviction_advice(serving: &Serving, policy: &Policy) -> Option<String> {
    if serving.evictions > 0
        || !serving.has_waited
        || serving.served_share() >= SERVED_TARGET
        || serving.gpu_time.training.as_micros() == 0
    {
        return None;
    }
    let how = match &policy.discipline {
        Discipline::Queues(_) => {
            "To let a service take GPUs back, give it and each account a queue with --team, and add --reclaim=on"
        }
        Discipline::Slurm(_) if policy.preempt.is_some() => return None,
        Discipline::Slurm(_) => "To let a service preempt it, add --preempt=qos",
        _ => "This policy never preempts; try kai, or slurm with --preempt=qos",
    };
    Some(format!("Training was never evicted for a model replica. {how}."))
}
