//! Inference beside training: how early a service should scale up, and what that costs training.
//!
//! Each step of the slider is replayed in the background, so a move shows its day at once while the world catches up.
//! A replay may not evict the same jobs as the world, so its numbers are called forecasts, and are rounded.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_actions::resolve::repairs;
use switchyard_actions::words::{counted, grouped, minute, span};
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::Scene;
use switchyard_controls::switch::SwitchView;
use switchyard_drawing::{BarStyle, Color, Swatch};
use switchyard_model::{Service, SimDuration, SimTime, WHOLE_REPLICA};
use switchyard_scheduler::metrics::{Serving, Window};
use switchyard_sim::{Scenario, World};

use super::{Button, Lead, Prediction, Run, SceneControl, SceneModel, SceneView, Strip};
use crate::captions::{Caption, Focus, LabLink, Lifetime, Note, Offer, Tone, Topic, scale_up_takes, sharing};
use crate::cost::Cost;
use crate::inference::{
    DayChart, InferenceView, Outlook, Status, day_at, day_of, early_slider, early_steps, running_jobs,
    scale_up_early, served, value_at,
};
use crate::scenes::own_caption::ending;
use crate::situation::{Fact, Situation};

const LAB: LabLink =
    LabLink { name: "inference", title: "Inference beside training", question: "How early is early enough?" };
/// The share of demand that a replay has to serve for its setting to be advised.
const NEARLY_ALL: f64 = 0.998;
const NOON: SimDuration = SimDuration::from_secs(12 * 3_600);

#[derive(Debug, Default)]
struct Inference {
    /// What the trials were computed for: the seed, and the services without their early start. Moving the slider changes neither.
    made_for: (u64, Vec<Service>),
    day: Window,
    trials: Vec<Trial>,
}

/// The run with one setting of the slider.
#[derive(Debug)]
struct Trial {
    early: SimDuration,
    outlook: Outlook,
    is_done: bool,
    result: Option<Serving>,
}

impl Inference {
    fn trial(&self, early: SimDuration) -> Option<&Trial> {
        self.trials.iter().find(|trial| trial.early == early)
    }

    /// The GPU-hours that the services hold in the day, beyond what they would without scaling up early.
    fn cost(&self, serving: &Serving) -> Option<u64> {
        let held = |serving: &Serving| serving.gpu_time.serving + serving.gpu_time.loading;
        let extra = held(serving).as_hours_f64()
            - held(self.trial(SimDuration::ZERO)?.result.as_ref()?).as_hours_f64();
        Some((extra / 10.0).round() as u64 * 10)
    }

    /// Advises the first step that is known to serve nearly all demand.
    fn prediction(&self, service: &Service) -> Option<Prediction> {
        for early in early_steps(service) {
            let trial = self.trial(early).filter(|trial| trial.outlook.has_every_action());
            if let Some(result) = trial.and_then(|trial| trial.result.as_ref())
                && result.served_share() >= NEARLY_ALL
            {
                let cost = self.cost(result).filter(|_| early != service.early && !early.is_zero())?;
                let also = if early < service.early { "still " } else { "" };
                return Some(Prediction {
                    text: format!("Scaling up {} early would {also}serve nearly every request.", span(early)),
                    drawback: format!("It would cost training about {} today.", counted(cost, "GPU-hour")),
                    intent: scale_up_early(service, early),
                });
            }
        }
        None
    }

    /// The share of the day's demand that is served, and what that costs training, as soon as each is known.
    fn totals(&self, view: &InferenceView, service: &Service) -> [Option<String>; 2] {
        let day = view.missing.is_none().then_some(&view.serving);
        let cost = if service.early.is_zero() { Some(0) } else { day.and_then(|day| self.cost(day)) };
        [day.map(|day| served(day.served_share())), cost.map(grouped)]
    }

    /// Both sides of the trade-off, and the shortage at this moment.
    fn lead(&self, world: &World, view: &InferenceView, service: &Service, now: Option<&Status>) -> Lead {
        let [share, cost] = self.totals(view, service).map(|text| text.unwrap_or("…".to_owned()));
        let detail = if view.simulated_until < view.day.to {
            "Forecast for the whole day"
        } else {
            "Over the whole day"
        };
        let number = |label, value: &str, unit: &str, about| Cost {
            label,
            value: value.to_owned(),
            unit: unit.to_owned(),
            detail: detail.to_owned(),
            about,
            tone: Tone::Plain,
        };
        let shortage = now.zip(world.services()).map(|(status, plan)| {
            let demand = value_at(&plan.services()[status.index].demand, world.now()).0;
            let percent = match demand.saturating_sub(status.ready * WHOLE_REPLICA) {
                0 => 0,
                missing => ((100 * missing + demand / 2) / demand).max(1),
            };
            (Swatch::Bar(Color::Failed, BarStyle::Solid), "Not served right now", format!("{percent}%"))
        });
        let about = "The GPU time that inference holds today, beyond what it holds in a replay that doesn't scale up early. It is rounded to tens. Forecasts come from a quick replay, so today's totals can still change.";
        let second = number("Cost to training today", &cost, "GPU-hours", about);
        let about = "The share of the day's demand for which a model replica is ready. Forecasts come from a quick replay, so today's totals can still change.";
        let number = Cost { detail: String::new(), ..number("Demand served today", &share, "", about) };
        Lead {
            second: Some(second),
            dots: now.map(|status| (status.ready, status.needed)),
            parts: Vec::from_iter(shortage),
            prediction: self.prediction(service),
            footnote: "These totals are estimates. Scaling up early assumes a perfect demand forecast.",
            ..Lead::new(number, LAB)
        }
    }
}

pub(super) fn model() -> impl SceneModel {
    Inference::default()
}

impl SceneModel for Inference {
    fn advance(&mut self, run: Run<'_>) -> bool {
        let (scenario, newest, actions) =
            (&run.source.scenario, run.time.history().world(), run.time.course());
        let Some(service) = scenario.services.first() else { return false };
        let with_early = |early| {
            let mut services = scenario.services.clone();
            services[0].early = early;
            services
        };
        let made_for = (scenario.seed, with_early(SimDuration::ZERO));
        if self.made_for != made_for
            || self.trials.first().is_some_and(|trial| !trial.outlook.fits(newest, &actions))
        {
            *self = Inference { made_for, ..Inference::default() };
        }
        let day = day_at(newest, run.distant_goal().unwrap_or(run.world().now()));
        if std::mem::replace(&mut self.day, day) != day {
            self.trials.iter_mut().for_each(|trial| (trial.is_done, trial.result) = (false, None));
        }
        // The step that covers the time to scale up is usually the one to advise, so it comes early.
        let likely =
            early_steps(service).into_iter().find(|early| *early >= service.load + newest.queues().grace());
        let mut wanted = [service.early, SimDuration::ZERO]
            .into_iter()
            .chain(likely)
            .chain(early_steps(service).into_iter().rev());
        let Some(early) = wanted.find(|early| self.trial(*early).is_none_or(|trial| !trial.is_done)) else {
            return false;
        };
        if let Some(trial) = self.trials.iter_mut().find(|trial| trial.early == early) {
            if !trial.outlook.advance_through(day) {
                (trial.is_done, trial.result) = (true, trial.outlook.serving_in(day));
            }
        } else {
            let outlook =
                Outlook::new(&Scenario { services: with_early(early), ..scenario.clone() }, newest, &actions);
            self.trials.push(Trial { early, outlook, is_done: false, result: None });
        }
        true
    }

    fn view(&self, run: Run<'_>, now: &Situation, story: Option<&Caption>) -> SceneView {
        let (world, goal) = (run.world(), run.distant_goal());
        let Some(status @ Status { service, .. }) = now.services.first() else { return SceneView::default() };
        let outlook = self.trial(service.early).map(|trial| &trial.outlook);
        let Some(view) = InferenceView::on(self.day, world, run.time.history().world(), outlook) else {
            return SceneView::default();
        };
        let chart = view.chart(0);
        let worst = chart.as_ref().and_then(DayChart::worst);
        let mut caption = match (goal, &now.lead) {
            (Some(goal), _) => {
                let body = "Until the simulation gets there, the chart shows a forecast from a quick replay.";
                Some(Caption::new(
                    Topic::Today,
                    format!("Simulating the day up to {}…", minute(goal, goal)),
                    body,
                ))
            }
            (_, Some(Fact::Shortfall(short))) if is_impaired(world) && is_within(worst, world.now()) => {
                story.map(|story| pointing_to_slider(story.clone(), short))
            }
            (_, lead)
                if now.is_calm(world) || matches!(lead, Some(Fact::Reclaim(_) | Fact::Shortfall(_))) =>
            {
                let mut caption = own_caption(world, status, worst);
                let kept = story.iter().flat_map(|story| story.minor_offers()).filter(Offer::reverts);
                caption.offers.splice(..0, kept);
                if !service.early.is_zero() || world.now().since(view.day.from) >= NOON {
                    caption.offers.extend(ending(Scene::Quotas));
                }
                Some(caption)
            }
            _ => None,
        };
        if let Some(caption) = caption.as_mut().filter(|_| goal.is_none()) {
            caption.focus.notes = notes(world, status);
        }
        let lead = self.lead(world, &view, service, goal.is_none().then_some(status));
        SceneView {
            name: run.heading(),
            caption,
            controls: vec![
                SceneControl::Slider(early_slider(service).main(lead.prediction.as_ref())),
                SceneControl::Switch { switch: SwitchView::of(world), is_main: false },
                SceneControl::Button(Button {
                    about: "Crash a node that is serving the model",
                    intent: Intent::KillServingNode,
                    ..Button::KILL_NODE
                }),
            ],
            lead: Some(lead),
            strip: chart.map(|chart| Strip {
                chart: Arc::new(chart),
                height: 196.0,
                period: Some(view.day),
                steppers: Vec::new(),
            }),
            hides_scheduler: true,
            ..SceneView::default()
        }
    }
}

/// The slider and the prediction take the place of the caption's own button and estimate.
fn pointing_to_slider(mut caption: Caption, status: &Status) -> Caption {
    let is_slider = |offer: &Offer| status.index == 0 && matches!(offer.intent, Intent::EditService(_));
    if caption.offers.iter().any(is_slider) {
        caption.offers.retain(|offer| !is_slider(offer));
        caption.body = advice(status);
    }
    caption
}

fn advice(status: &Status) -> String {
    format!("{} Try scaling up earlier.", scale_up_takes(status))
}

/// Whether a fault or another action, even one that is over, could be what left the service short today.
fn is_impaired(world: &World) -> bool {
    world.queues().reclaim == Some(false)
        || !repairs(world).is_empty()
        || world.interventions().last().is_some_and(|last| last.at >= day_of(world).from)
}

fn is_within(period: Option<Window>, at: SimTime) -> bool {
    period.is_some_and(|period| (period.from..period.to).contains(&at))
}

/// Demand briefly outruns the service many times a day, so only the day's `worst` shortfall is a beat of the story.
fn own_caption(world: &World, status: &Status, worst: Option<Window>) -> Caption {
    let (early, begins) = (status.service.early, worst.map(|worst| worst.from));
    let mut caption = if !early.is_zero() {
        Caption::new(
            Topic::Today,
            format!("Inference now asks for GPUs {} before it needs them.", span(early)),
            "A head start can serve more requests, but it takes GPU time from training.",
        )
    } else if begins.is_some_and(|begins| begins <= world.now()) && !is_impaired(world) {
        Caption::new(Topic::Today, "Demand rose faster than inference could scale up.", advice(status))
    } else {
        Caption { topic: Topic::Today, ..sharing() }
    };
    if world.queues().reclaim == Some(false) {
        "With Reclaim off, inference has to wait for training jobs to finish.".clone_into(&mut caption.body);
    }
    let coming = begins.filter(|begins| *begins > world.now());
    Caption { lifetime: coming.map(|begins| Lifetime::For(begins.since(world.now()))), ..caption }
}

fn notes(world: &World, status: &Status) -> Vec<Note> {
    let mut training = BTreeSet::new();
    for job in running_jobs(world).filter(|job| !world.is_model_replica(job.spec.id)) {
        training.extend(job.placement.nodes().filter(|node| !status.evicting_nodes.contains(node)));
    }
    let mut notes = Focus::of_service(world).notes;
    notes.splice(..0, Note::on_nodes(world, training.iter().copied(), "Training"));
    notes
}
