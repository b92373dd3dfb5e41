//! The caption and the leading number of the quotas scene.

use switchyard_actions::words::{capitalised, minute};
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::Scene;
use switchyard_drawing::{BarStyle, Color, Swatch};
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::{Command, Op};

use super::loans::{Evictions, Loans};
use crate::captions::{Caption, LabLink, Lifetime, Note, Offer, Tone, Topic, hours};
use crate::cost::Cost;
use crate::scenes::Lead;
use crate::scenes::own_caption::ending;

const LAB: LabLink = LabLink { name: "quotas", title: "Quotas", question: "Can a team get its GPUs back?" };

/// Evictions begin at once, so the caption first explains the rule for this long.
const RULE_SHOWN: SimDuration = SimDuration::from_secs(70);

pub(super) const ABOUT: &str =
    "A quota doesn't reserve particular GPUs, so a job within quota may still wait for room.";

pub(super) fn caption(loans: &Loans<'_>, reclaims: bool) -> Caption {
    let world = loans.world;
    let switched = world.interventions().iter().rfind(|one| matches!(one.command, Command::SetReclaim(_)));
    let since = switched.map_or(world.began(), |one| one.at);
    let mut caption = if !reclaims {
        Caption::new(
            Topic::Lent,
            "A team that lends its GPUs may have to wait to get them back.",
            "Each team has a quota and can borrow what others leave idle. Try Reclaim.",
        )
    } else if world.now() >= since + RULE_SHOWN && Evictions::since(world, since).jobs > 0 {
        let caption = Caption::new(
            Topic::Reclaimed,
            "A team evicted a borrower to get its quota back.",
            "An evicted job loses its progress and starts over.",
        );
        Caption { offers: ending(Scene::Nvl72).into(), ..caption }
    } else {
        let body = "Jobs on borrowed GPUs can be evicted.";
        Caption::new(Topic::Sharing, "With Reclaim, a team can take its quota back.", body)
            .lasting(Lifetime::For((since + RULE_SHOWN).since(world.now())))
    };
    // A commit takes milliseconds, so this is only seen during a pause.
    if world.login().asked().any(|op| matches!(op, Op::SetReclaim(_) | Op::SetQueues(_))) {
        "Your change takes effect as soon as the run continues.".clone_into(&mut caption.body);
        caption.offers = vec![Offer::new("Continue", Intent::Play)];
    }
    for team in &loans.teams {
        let gpus = loans.borrowed_gpus(team);
        if let Some(&gpu) = gpus.iter().max_by_key(|gpu| gpu.node()) {
            let note = Note::at(gpu, Tone::Plain, format!("Borrowed by {}", capitalised(&team.name)));
            caption.focus.notes.push(Note { group: gpus.clone(), ..note });
        }
        caption.focus.outlined.extend(gpus);
    }
    caption
}

pub(super) fn lead(loans: &Loans<'_>) -> Lead {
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
    };
    let mut lead = Lead::new(number, LAB);
    if let Some(job) = unplaced {
        lead.number.label = "Wait despite quota";
        lead.number.about =
            "The age of the oldest job that has been admitted, but whose pods don't all fit on nodes yet.";
        lead.explanation = format!(
            "{} has quota, but too few nodes have room for it.",
            world.names().job_title(job.spec.id)
        );
    }
    lead.footnote = "Assumes jobs never save their progress.";
    let evictions = Evictions::since(world, SimTime::ZERO);
    if evictions.jobs > 0 {
        let lost = format!("{} GPU-hours", hours(evictions.hours));
        lead.parts.push((Swatch::Bar(Color::Failed, BarStyle::Hatched), "Lost", lost));
    }
    lead
}
