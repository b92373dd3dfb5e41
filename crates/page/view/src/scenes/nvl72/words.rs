//! The caption and the leading number of the NVL72 scene.

use std::cmp::Reverse;

use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, minute};
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::Scene;
use switchyard_controls::scenes::nvl72::RackJob;
use switchyard_drawing::{BarStyle, Color, Swatch};
use switchyard_model::{Outcome, SharedSort};
use switchyard_sim::{JobState, World};

use super::RackUse;
use super::trials::{Trial, minutes};
use crate::captions::{Caption, LabLink, Lifetime, Note, Offer, Tone, Topic};
use crate::cost::Cost;
use crate::scenes::own_caption::ending;
use crate::scenes::{Lead, Prediction};

const LAB: LabLink =
    LabLink { name: "placement", title: "Placement", question: "When does waiting pay off?" };

pub(super) const ABOUT: &str = "We assume a mixture-of-experts job that takes an hour in one rack. A job may span extra racks if it can't be halved, or if its scheduler ignores racks.";

pub(super) fn caption(world: &World, job: RackJob, racks: &[RackUse]) -> Caption {
    let Some(record) = world.cluster_state().job(RackJob::ID) else {
        let title = "NVLink connects all 72 GPUs in each of these racks.";
        return Caption::new(Topic::Racks(JobState::Pending), title, "Your job isn't in the queue yet.");
    };
    let (title, body) = match record.state {
        JobState::Pending => pending(job, racks),
        JobState::Running => running(world, job, racks),
        JobState::Finished(Outcome::Completed) => (
            format!(
                "Your job finished {} min after it was submitted.",
                minutes(record.ended_at.since(record.spec.submit))
            ),
            "Waiting for one rack pays off only if the wait is short.",
        ),
        JobState::Finished(_) => ("Your job ended before its work was done.".to_owned(), ""),
    };
    let mut caption =
        Caption::new(Topic::Racks(record.state), title, body).lasting(Lifetime::Job(RackJob::ID));
    if let JobState::Finished(_) = record.state {
        caption.lifetime = None;
        caption.offers.push(Offer::new("Watch again", Intent::SameStartAgain));
        caption.offers.extend(ending(Scene::Raft));
    }
    // Only the first few notes are drawn.
    let mut racks: Vec<_> = racks.iter().collect();
    racks.shared_sort_by_key(|rack| Reverse((rack.has_failed, rack.yours, rack.idle)));
    for rack in racks {
        let (tone, text) = match record.state {
            _ if rack.has_failed => (Tone::Bad, "NVSwitch failed".to_owned()),
            JobState::Pending => (Tone::Plain, format!("{} idle", rack.idle)),
            _ if rack.yours > 0 => (Tone::Plain, format!("Your job: {}", counted(rack.yours as u64, "node"))),
            _ => continue,
        };
        caption.focus.notes.push(Note::at(Thing::Rack(rack.id), tone, text));
    }
    let reservation = world.plan().and_then(|plan| plan.head_reservation());
    let yours = reservation.filter(|first| first.job == RackJob::ID && record.state == JobState::Pending);
    if let Some(node) = yours.and_then(|first| first.nodes.first()) {
        let place = caption.focus.notes.len().min(2);
        caption.focus.notes.insert(place, Note::at(Thing::Node(*node), Tone::Plain, "Reserved for you"));
    }
    caption
}

fn pending(job: RackJob, racks: &[RackUse]) -> (String, &'static str) {
    let lacks_rack = job.racks == 1 && racks.iter().all(|rack| rack.idle < job.nodes as usize);
    let title = match lacks_rack {
        true => format!("Your job needs {} nodes, but no rack has that many idle.", job.nodes),
        false => format!("Your job is waiting for {} nodes.", job.nodes),
    };
    let body = match racks.iter().any(|rack| rack.has_failed) {
        true => "One failed NVSwitch takes its whole rack out of service.",
        false => "GPUs in one rack talk over fast NVLink. Between racks, the network is much slower.",
    };
    (title, body)
}

fn running(world: &World, job: RackJob, racks: &[RackUse]) -> (String, &'static str) {
    let count = racks.iter().filter(|rack| rack.yours > 0).count();
    if count == 1 {
        let body = match job.racks {
            1 => "All of its traffic stays on NVLink.",
            _ => "One rack had room for all of it, so there was no need to split it.",
        };
        return ("Your job is running in one rack.".to_owned(), body);
    }
    let traffic = world.fabric().and_then(|fabric| fabric.traffic(RackJob::ID));
    let longer = traffic.map(|traffic| 100.0 * (traffic.repaired.total() / traffic.best.total() - 1.0));
    let effect = if longer.is_some_and(|percent| percent >= 1.0) { ", so it runs slower" } else { "" };
    (format!("Your job spans {count} racks{effect}."), "Traffic between racks can't use NVLink.")
}

pub(super) fn lead(world: &World, job: RackJob, results: Option<&[Trial; 2]>) -> Lead {
    let chosen = job.racks as usize - 1;
    let number = Cost {
        label: "Time to finish",
        value: "…".to_owned(),
        unit: String::new(),
        detail: String::new(),
        about: "From your job's submission to its end, according to a simulation of the rest of this run.",
        tone: Tone::Plain,
    };
    let footnote = "Assumes a communication-heavy job.";
    let mut lead = Lead { footnote, ..Lead::new(number, LAB) };
    let Some(results) = results else { return lead };
    let (own, number) = (&results[chosen], &mut lead.number);
    if let Some((total, end)) = own.total().zip(own.end) {
        (number.value, number.unit) = (total.to_string(), "min".to_owned());
        number.detail = format!("From submission until {}", minute(end, world.now()));
        lead.parts = vec![
            (Swatch::Bar(Color::Muted, BarStyle::Planned), "Waiting", format!("{} min", own.wait())),
            (
                Swatch::Bar(Color::Ink, BarStyle::Solid),
                "Running",
                format!("{} min", total.saturating_sub(own.wait())),
            ),
        ];
    } else {
        (number.value, number.detail) = ("–".to_owned(), "It doesn't finish in this run".to_owned());
    }
    lead.prediction = prediction(own, &results[1 - chosen], RackJob { racks: 3 - job.racks, ..job });
    lead
}

/// Compares with the `other` placement, which is that of `job`.
fn prediction(own: &Trial, other: &Trial, job: RackJob) -> Option<Prediction> {
    let (before, after) = (own.total()?, other.total()?);
    let place = match (job.racks, other.racks) {
        (1, 1) => "In one rack".to_owned(),
        (2, 2) => "On two racks".to_owned(),
        (2, racks @ 3..) if !job.has_halves() => format!("On {racks} racks"),
        _ => return None,
    };
    if before == after {
        return None;
    }
    let (held, would_hold) = (before.saturating_sub(own.wait()), after.saturating_sub(other.wait()));
    let (in_queue, on_gpus) = (other.wait().abs_diff(own.wait()), would_hold.abs_diff(held));
    let drawback = match after < before {
        true if would_hold > held => format!("It would wait less, but run {on_gpus} min longer."),
        true if other.wait() > own.wait() => format!("But it would wait {in_queue} min longer."),
        false if would_hold < held => format!("But its runtime would be {on_gpus} min shorter."),
        false if other.wait() < own.wait() => format!("But its wait would be {in_queue} min shorter."),
        _ => String::new(),
    };
    let direction = if after < before { "sooner" } else { "later" };
    Some(Prediction {
        text: format!("{place}, it would finish {} min {direction}.", after.abs_diff(before)),
        drawback,
        intent: RackJob::edit(RackJob::RACKS_KEY, job.racks),
    })
}
