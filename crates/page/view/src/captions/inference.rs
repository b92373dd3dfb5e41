//! The caption while a service has fewer model replicas ready than it needs.

use switchyard_actions::words::{counted, span};
use switchyard_controls::intent::Intent;
use switchyard_controls::switch::SwitchView;
use switchyard_model::{SimDuration, SimTime, with_cost};
use switchyard_queues::Kind;
use switchyard_sim::{Command, World};

use super::caption::{Caption, Focus, Note, Offer, Topic};
use crate::inference::{Status, day_of, scale_up_early};

/// The caption of a cluster with a service, while there is nothing else to say.
pub(crate) fn sharing() -> Caption {
    let body = "White circles are GPUs that answer users' requests. Training borrows the rest.";
    Caption::new(Topic::Headline, "Inference and training share this cluster.", body)
}

pub(super) fn shortfall(world: &World, services: usize, status: &Status) -> Caption {
    let subject =
        if services > 1 { format!("The service {}", status.service.name) } else { "Inference".to_owned() };
    let title = format!("{subject} can't keep up with demand.");
    let (body, offer) = why(world, status);
    let caption =
        Caption { offers: offer.into_iter().collect(), ..Caption::new(Topic::Inference, title, body) };
    caption.pointing(Focus { notes: notes(world, status), ..Focus::default() })
}

fn why(world: &World, status: &Status) -> (String, Option<Offer>) {
    let service = &status.service;
    if status.ready >= service.max.into() {
        return (
            format!("The service is limited to {}.", counted(service.max.into(), "model replica")),
            None,
        );
    }
    if status.stopped > 0 {
        return ("It lost a node, and the scheduler waits before it replaces a silent one.".to_owned(), None);
    }
    let is_blocked = status.pending > 0 && status.evicting_nodes.is_empty();
    if let Some(advice) = is_blocked.then(|| advice(world)).flatten() {
        return advice;
    }
    if is_blocked && status.loading_nodes.is_empty() {
        return ("There is no room for it, and no training job is being evicted.".to_owned(), None);
    }
    let (lead, takes) = (status.grace + service.load, scale_up_takes(status));
    let cost = extra_gpu_hours(world, status, lead - service.early);
    if cost <= 0.0 {
        return (takes, None);
    }
    let cost = with_cost(&counted(cost.ceil() as u64, "GPU-hour"), cost.ceil(), world.price());
    let offer = Offer::main("Scale up early", scale_up_early(service, lead));
    (format!("{takes} Starting that early costs about {cost} a day."), Some(offer))
}

/// A sentence on how long a new model replica takes to become ready.
pub(crate) fn scale_up_takes(status: &Status) -> String {
    let steps = match (status.grace.is_zero(), status.service.load.is_zero()) {
        (true, true) => return "The scheduler is starting more.".to_owned(),
        (true, false) => "Loading the model",
        (false, true) => "Freeing GPUs",
        (false, false) => "Freeing GPUs and loading the model",
    };
    format!("{steps} takes {}.", span(status.grace + status.service.load))
}

/// What it costs to submit each of today's new model replicas this much earlier.
fn extra_gpu_hours(world: &World, status: &Status, earlier: SimDuration) -> f64 {
    let (day, replicas) = (day_of(world), world.services().map_or(&[][..], |plan| plan.replicas()));
    let of_service = replicas.iter().filter(|replica| replica.service == status.index);
    let submits =
        of_service.map(|replica| replica.job.spec.submit).filter(|at| (day.from..day.to).contains(at));
    let secs: f64 = submits.map(|at| earlier.min(at.since(SimTime::ZERO)).as_secs_f64()).sum();
    secs / 3_600.0 * f64::from(status.service.gpus)
}

/// How to make the scheduler evict training, if it can't. Unlike the command's advice, it names the page's controls.
fn advice(world: &World) -> Option<(String, Option<Offer>)> {
    let (policy, switch) = (world.policy(), SwitchView::of(world));
    let reclaims = matches!(switch.intent, Intent::Do(Command::SetReclaim(_)));
    match policy.discipline.queue_kind() {
        Some(_) if reclaims && !switch.on => {
            let body = "Reclaim is off, so the service waits for training jobs to finish.";
            Some((body.to_owned(), switch.asked.is_none().then(|| Offer::main(switch.act, switch.intent))))
        }
        Some(_) if reclaims => None,
        Some(Kind::Kai) => None,
        None if policy.preempt.is_some() => None,
        _ => {
            let body = "This scheduler doesn't evict training, so the service waits for jobs to finish. KAI evicts by priority.";
            Some((
                body.to_owned(),
                Some(Offer::main("Switch to KAI", Intent::SetPolicy(Kind::Kai.policy_name().into()))),
            ))
        }
    }
}

impl Focus {
    /// Labels the nodes on which the first service is serving, loading and evicting.
    pub fn of_service(world: &World) -> Self {
        let notes = Status::of_all(world).first().map(|status| notes(world, status));
        Focus { notes: notes.unwrap_or_default(), ..Focus::default() }
    }
}

fn notes(world: &World, status: &Status) -> Vec<Note> {
    let groups = [
        (&status.serving_nodes, "Serving requests"),
        (&status.loading_nodes, "Loading the model"),
        (&status.evicting_nodes, "Evicting training"),
    ];
    let notes = groups.map(|(nodes, doing)| Note::on_nodes(world, nodes.iter().copied(), doing));
    notes.into_iter().flatten().collect()
}
