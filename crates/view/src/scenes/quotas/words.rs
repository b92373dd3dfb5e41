//! The caption and the leading number of the quotas scene.

use switchyard_actions::intent::Intent;
use switchyard_actions::scenes::Scene;
use switchyard_actions::words::{capitalised, counted, minute};
use switchyard_drawing::{BarStyle, Color, Swatch};
use switchyard_model::SimTime;
use switchyard_sim::{Command, Op};

use super::loans::{Evictions, Loans, RECENT};
use crate::captions::{Caption, LabLink, Note, Offer, Tone, Topic, hours};
use crate::cost::Cost;
use crate::queues::QueueRow;
use crate::scenes::own_caption::ending;
use crate::scenes::{Lead, Prediction};

const LAB: LabLink = LabLink { name: "quotas", title: "Quotas", question: "Can a team get its GPUs back?" };

pub(super) fn caption(loans: &Loans<'_>, reclaims: bool) -> Caption {
    let rule = match reclaims {
        true => "Teams borrow each other's idle GPUs. With Reclaim, the owner can evict their jobs.",
        false => "Teams borrow each other's idle GPUs. Without Reclaim, the owner can't take them back.",
    };
    let evictions = Evictions::since(loans.world, SimTime::ZERO);
    let mut caption = if let Some((team, _)) = loans.waiting() {
        Caption::new(
            Topic::Lent,
            format!("The {} team is waiting for GPUs that it lent.", capitalised(&team.name)),
            rule,
        )
    } else if let Some(job) = loans.reclaimer().filter(|_| reclaims) {
        let title =
            format!("The {} team was below its quota and took GPUs back.", capitalised(&job.spec.account));
        let body = match &evictions {
            Evictions { jobs: 0, .. } => "No running job has been evicted so far.".to_owned(),
            all => format!(
                "So far, {} cost the borrowers {} GPU-hours of work.",
                counted(all.jobs, "eviction"),
                hours(all.hours)
            ),
        };
        Caption { lifetime: Some(RECENT), ..Caption::new(Topic::Reclaimed, title, body) }
    } else if reclaims && evictions.jobs > 0 {
        let title = format!(
            "Reclaim has cost {} GPU-hours in {}.",
            hours(evictions.hours),
            counted(evictions.jobs, "eviction")
        );
        Caption::new(Topic::Sharing, title, "No job is waiting for lent quota right now.")
    } else if loans.teams.iter().any(|team| team.borrowed() > 0.0) {
        Caption::new(Topic::Sharing, "No job is waiting for lent quota right now.", rule)
    } else {
        Caption::new(Topic::Sharing, "Every team is within its quota.", rule)
    };
    // A commit takes milliseconds, so this is only seen during a pause.
    if loans.world.login().asked().any(|op| matches!(op, Op::SetReclaim(_) | Op::SetQueues(_))) {
        "Your change takes effect as soon as the run continues.".clone_into(&mut caption.body);
        caption.offers.push(Offer::new("Continue", Intent::Play));
    } else if reclaims && (evictions.jobs > 0 || caption.topic == Topic::Sharing) {
        caption.offers.extend(ending(Scene::Nvl72));
    }
    for team in &loans.teams {
        let gpus = loans.borrowed_gpus(team);
        let text =
            format!("{} runs on {}", capitalised(&team.name), counted(gpus.len() as u64, "borrowed GPU"));
        if let Some(&gpu) = gpus.iter().max_by_key(|gpu| gpu.node()) {
            caption.focus.notes.push(Note::at(gpu, Tone::Plain, text));
            caption.focus.subjects.push(gpu);
        }
        caption.focus.outlined.extend(gpus);
    }
    caption
}

pub(super) fn lead(loans: &Loans<'_>, may_advise: bool) -> Lead {
    let (world, waiting) = (loans.world, loans.waiting());
    let unplaced = loans.unplaced().filter(|_| waiting.is_none());
    let (secs, detail, tone) = match waiting.map(|(_, job)| job).or(unplaced) {
        Some(job) => {
            let (name, at) = (world.names().job_title(job.spec.id), job.spec.submit);
            (
                world.now().since(at).as_secs_f64(),
                format!("{name}, submitted at {}", minute(at, world.now())),
                Tone::Bad,
            )
        }
        None => (0.0, "No job needs lent GPUs".to_owned(), Tone::Plain),
    };
    let number = Cost {
        label: "The lender's wait",
        value: format!("{:.0}", secs / 60.0),
        unit: "min".to_owned(),
        detail,
        about: "The age of the oldest pending job that fits in its team's quota, but needs GPUs that other teams have borrowed. It may have waited for other reasons before.",
        tone,
        chart: None,
    };
    let mut lead = Lead::new(number, LAB);
    if let Some(job) = unplaced {
        lead.number.label = "An admitted job's wait";
        lead.number.about =
            "The age of the oldest job that has been admitted, but whose pods don't all fit on nodes yet.";
        lead.explanation = format!(
            "{} has quota for {}, but too few nodes have room for its pods. Quota doesn't ensure that free GPUs share a node.",
            world.names().job_title(job.spec.id),
            counted(job.spec.shape.total().gpus.into(), "GPU")
        );
    }
    lead.prediction = waiting.filter(|_| may_advise).and_then(|(team, _)| prediction(loans, team));
    lead.footnote = "These jobs have no checkpoints, so an evicted job starts over.";
    let evictions = Evictions::since(world, SimTime::ZERO);
    if evictions.jobs > 0 {
        let lost = format!("{} GPU-hours", hours(evictions.hours));
        lead.parts.push((Swatch::Bar(Color::Failed, BarStyle::Hatched), "Lost", lost));
    }
    lead
}

fn prediction(loans: &Loans<'_>, team: &QueueRow) -> Option<Prediction> {
    let (gained, working, evictions) = loans.try_reclaim(team)?;
    let usable = match working as u64 {
        0 => ", but couldn't use them yet".to_owned(),
        gpus if working < gained => format!(", but could use only {gpus} now"),
        _ => " now".to_owned(),
    };
    Some(Prediction {
        text: format!(
            "With Reclaim, {} would get {} of quota back{usable}.",
            capitalised(&team.name),
            counted(gained as u64, "GPU")
        ),
        drawback: match evictions.jobs {
            0 => "Borrowers would wait instead.".to_owned(),
            jobs => {
                format!("{} would lose {} GPU-hours.", counted(jobs, "job"), hours(evictions.hours))
            }
        },
        intent: Intent::Do(Command::SetReclaim(true)),
    })
}
