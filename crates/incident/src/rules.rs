//! What an incident must keep, so that its score means something: slurm-rca-bench's rules, and this program's limits.

use switchyard_model::{SimDuration, SimTime};

use crate::{Check, Component, Difficulty, Incident};

/// Naming a symptom, or nothing, is worth no more.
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
    let Incident { chain, scoring, distractors, verification, observe, reported, .. } = incident;
    let (cause, credit) = (incident.cause(), |component| incident.credit(component));
    let evidence = chain.iter().flat_map(|hop| &hop.evidence);
    let mut checks = evidence.chain(&incident.confirmed_by).chain(distractors.iter().map(|one| &one.check));
    let is_sound = |check: &Check| !is_blank(&check.run) && check.hangs == (check.shows.is_none() && check.lacks.is_none());
    let is_seen = |at: SimDuration| at.is_zero() || verification.observations.iter().any(|seen| seen.at == at);
    let is_name = (1..=32).contains(&incident.id.len()) && incident.id.bytes().all(|c| c.is_ascii_alphanumeric() || b"-_".contains(&c));
    let rules = [
        (is_name && incident.id.starts_with(char::is_alphabetic), "id: write a letter, then up to 31 letters, digits, - and _"),
        (is_uuid(&incident.canary), "canary: write a new UUID, as uuidgen prints one"),
        (![&incident.title, &incident.symptom, &incident.lesson].into_iter().any(|text| is_blank(text)), "title, symptom and lesson can't be empty"),
        (!incident.blocked.as_deref().is_some_and(is_blank), "blocked: give the reason, or leave the key out"),
        (incident.blocked.is_some() || !incident.injection.is_empty(), "injection: give at least one command"),
        (*observe <= MOST_OBSERVED, "observe: at most 1 h"),
        (incident.burst.max(incident.earlier_burst) <= MOST_IN_A_BURST, "a burst has at most 1000 jobs"),
        (incident.injection.iter().all(|one| one.at <= Some(SimTime::ZERO + *observe)), "injection: a command comes after the report; make observe longer"),
        (chain.first().is_some_and(|hop| hop.at.is_zero()), "chain: its first hop is at 0 s"),
        (chain.is_sorted_by_key(|hop| hop.at), "chain: put the hops in the order of their times"),
        (chain.iter().all(|hop| !hop.evidence.is_empty()), "chain: give each hop evidence"),
        (chain.iter().all(|hop| hop.component != Component::Unknown), "chain: a hop names a component, not \"unknown\""),
        (chain.iter().all(|hop| hop.at <= *observe), "observe: it ends before the last hop; make it longer"),
        (incident.difficulty != Difficulty::MultiLayer || chain.len() >= 3, "difficulty: multi_layer takes at least 3 hops"),
        (!incident.confirmed_by.is_empty(), "confirmed_by: give a line that shows the symptom"),
        (checks.all(is_sound), "a check has \"run\", and either \"hangs\": true or \"shows\" or \"lacks\""),
        (scoring.iter().all(|entry| (0.0..=1.0).contains(&entry.credit)), "scoring: a credit is from 0 to 1"),
        (scoring.iter().all(|entry| incident.entry_for(entry.component).is_some_and(|first| std::ptr::eq(first, entry))), "scoring: name each component once"),
        (scoring.iter().all(|entry| !is_blank(&entry.rationale)), "scoring: give each entry a rationale"),
        (scoring.iter().filter(|entry| entry.credit >= 1.0).count() == 1, "scoring: give exactly one component the credit 1"),
        (credit(cause) >= 1.0, "scoring: the credit 1 goes to the chain's first hop, or to \"unknown\" if it is undiagnosable"),
        (cause == Component::Unknown || credit(Component::Unknown) < SYMPTOM_CREDIT, "scoring: \"unknown\" earns less than 0.2 where there is an answer"),
        (chain.is_sorted_by(|one, next| credit(one.component) >= credit(next.component)), "scoring: credit can't rise along the chain"),
        (*reported == cause || credit(*reported) <= SYMPTOM_CREDIT, "scoring: the reported component earns at most 0.2 unless it is the cause"),
        (distractors.iter().all(|one| one.component != cause && !is_blank(&one.why)), "distractors: each says why, and none is the cause"),
        (!verification.measured || chain.iter().all(|hop| is_seen(hop.at)), "verification: a measured incident has an observation at the time of each hop"),
    ];
    rules.iter().find(|(is_kept, _)| !is_kept).map_or(Ok(()), |(_, problem)| Err((*problem).to_owned()))
}
