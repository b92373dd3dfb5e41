//! Validates an incident against slurm-rca-bench's rules and our own limits, so that its score is meaningful.

use switchyard_model::{SimDuration, SimTime};

use crate::{Check, Component, Difficulty, Incident, Repair};

/// The maximum credit for naming a symptom or abstaining.
const SYMPTOM_CREDIT: f64 = 0.2;
const MOST_OBSERVED: SimDuration = SimDuration::from_secs(3_600);
const MOST_IN_A_BURST: u32 = 1_000;

fn is_blank(text: &str) -> bool {
    text.trim().is_empty()
}

fn is_uuid(text: &str) -> bool {
    text.split('-').map(str::len).eq([8, 4, 4, 4, 12])
        && text.bytes().all(|c| c.is_ascii_hexdigit() || c == b'-')
}

/// The first rule that is broken, with its remedy.
#[rustfmt::skip]
pub(crate) fn check(incident: &Incident) -> Result<(), String> {
    let Incident { chain, scoring, distractors, verification, observe, reported, repairs, .. } = incident;
    let (cause, credit) = (incident.cause(), |component| incident.credit(component));
    let evidence = chain.iter().flat_map(|hop| hop.evidence.iter().chain(&hop.clues));
    let mut checks = evidence.chain(&incident.confirmed_by).chain(distractors.iter().map(|one| &one.check)).chain(repairs.iter().map(|all| &all.check));
    let is_sound = |check: &Check| !is_blank(&check.run) && check.hangs == (check.shows.is_none() && check.lacks.is_none());
    let is_seen = |at: SimDuration| at.is_zero() || verification.observations.iter().any(|seen| seen.at == at);
    let is_name = (1..=32).contains(&incident.id.len()) && incident.id.bytes().all(|c| c.is_ascii_alphanumeric() || b"-_".contains(&c));
    let rules = [
        (is_name && incident.id.starts_with(char::is_alphabetic), "id: must be a letter followed by up to 31 letters, digits, - or _"),
        (is_uuid(&incident.canary), "canary: must be a new UUID, such as one from uuidgen"),
        (![&incident.title, &incident.symptom, &incident.lesson].into_iter().any(|text| is_blank(text)), "title, symptom and lesson can't be empty"),
        (!incident.blocked.as_deref().is_some_and(is_blank), "blocked: must state a reason, or be omitted"),
        (incident.blocked.is_some() || !incident.injection.is_empty(), "injection: must have at least one command"),
        (*observe <= MOST_OBSERVED, "observe: must be at most 1 h"),
        (incident.burst.max(incident.earlier_burst) <= MOST_IN_A_BURST, "a burst can have at most 1000 jobs"),
        (incident.injection.iter().all(|one| one.at <= Some(SimTime::ZERO + *observe)), "injection: a command runs after the report; increase observe"),
        (chain.first().is_some_and(|hop| hop.at.is_zero()), "chain: the first hop must be at 0 s"),
        (chain.is_sorted_by_key(|hop| hop.at), "chain: hops must be in chronological order"),
        (chain.iter().all(|hop| !hop.evidence.is_empty()), "chain: every hop must have evidence"),
        (chain.iter().all(|hop| hop.component != Component::Unknown), "chain: a hop must name a component, not \"unknown\""),
        (chain.iter().all(|hop| hop.at <= *observe), "observe: ends before the last hop; increase it"),
        (incident.difficulty != Difficulty::MultiLayer || chain.len() >= 3, "difficulty: multi_layer requires at least 3 hops"),
        (!incident.confirmed_by.is_empty(), "confirmed_by: must have a command that shows the symptom"),
        (checks.all(is_sound), "a check must have \"run\", plus \"shows\", \"lacks\" or \"hangs\": true"),
        (scoring.iter().all(|entry| (0.0..=1.0).contains(&entry.credit)), "scoring: each credit must be from 0 to 1"),
        (scoring.iter().all(|entry| incident.entry_for(entry.component).is_some_and(|first| std::ptr::eq(first, entry))), "scoring: each component can appear only once"),
        (scoring.iter().all(|entry| !is_blank(&entry.rationale)), "scoring: every entry must have a rationale"),
        (scoring.iter().filter(|entry| entry.credit >= 1.0).count() == 1, "scoring: exactly one component must have a credit of 1"),
        (credit(cause) >= 1.0, "scoring: the credit of 1 must go to the first hop of the chain, or to \"unknown\" if the incident is undiagnosable"),
        (cause == Component::Unknown || credit(Component::Unknown) < SYMPTOM_CREDIT, "scoring: \"unknown\" must score less than 0.2 if the incident has an answer"),
        (chain.is_sorted_by(|one, next| credit(one.component) >= credit(next.component)), "scoring: credit can't increase along the chain"),
        (*reported == cause || credit(*reported) <= SYMPTOM_CREDIT, "scoring: the reported component can score at most 0.2 unless it is the cause"),
        (distractors.iter().all(|one| one.component != cause && !is_blank(&one.why)), "distractors: each one must have a \"why\", and none can be the cause"),
        (repairs.iter().all(|all| all.options.iter().any(Repair::works)), "repairs: at least one option must have a reply that starts with \"Yes\""),
        (!verification.measured || chain.iter().all(|hop| is_seen(hop.at)), "verification: a measured incident must have an observation at the time of each hop"),
    ];
    rules.iter().find(|(is_kept, _)| !is_kept).map_or(Ok(()), |(_, problem)| Err((*problem).to_owned()))
}
