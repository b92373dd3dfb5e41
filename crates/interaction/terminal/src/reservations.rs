//! `scontrol create reservation` and `scontrol delete`.
//!
//! A reservation needs `StartTime`, either `Duration` or `EndTime`, either `Nodes` or `NodeCnt`, and `Users` or
//! `Accounts`. `NodeCnt` picks the nodes that will be free first. If a running job's time limit extends past the start,
//! the request is refused unless it has `Flags=IGNORE_JOBS` or `MAINT`. Those jobs keep running. Reservations can't
//! overlap, and one that a job still needs can't be deleted.

use std::sync::Arc;

use switchyard_actions::requests::Availability;
use switchyard_model::{AdvanceReservation, NodeId, SharedSort, SimDuration, SimTime, slurm_time};
use switchyard_sim::Command;

use super::context::Context;
use super::options::items;
use super::scontrol::keyword;
use super::{Complaint, Printed, refuse};

pub(super) const KEYS: &str =
    "Accounts= Duration= EndTime= Flags= NodeCnt= Nodes= ReservationName= StartTime= Users=";
pub(super) const KNOWN: &str =
    "accounts duration endtime flags nodes nodecnt reservationname starttime users";
const FAILED: &str = "Error creating the reservation";
/// Slurm's meaning of an unlimited duration.
const YEAR: SimDuration = SimDuration::from_secs(365 * 86_400);

pub(super) fn create(context: &Context<'_>, words: &[&str]) -> Printed {
    let mut settings = Vec::new();
    for word in words.iter().filter(|word| keyword("reservation", word).is_none()) {
        let setting = word.split_once('=').and_then(|(key, value)| Some((keyword(KNOWN, key)?, value)));
        settings.push(setting.ok_or_else(|| {
            Complaint::new(format!(
                "scontrol: error: Unknown parameter {word}.  No reservation created.\nSupported: {KEYS}"
            ))
        })?);
    }
    let value = |key: &str| settings.iter().rev().find(|(other, _)| *other == key).map(|(_, value)| *value);
    let refusal =
        |problem: &str| Complaint::new(format!("scontrol: error: {problem}.  No reservation created."));
    let moment =
        |text: &str| context.future_moment(text).ok_or_else(|| refusal(&format!("Invalid time {text}")));
    let start = moment(value("starttime").ok_or_else(|| refusal("A start time must be given"))?)?;
    let end = match (value("endtime"), value("duration")) {
        (Some(text), None) => moment(text)?,
        (None, Some(text)) => {
            start + slurm_time(text).ok_or_else(|| refusal(&format!("Invalid duration {text}")))?.min(YEAR)
        }
        _ => return Err(refusal("Either an end time or a duration must be given")),
    };
    let names = |key| items(value(key).unwrap_or_default()).into_iter().map(Arc::from).collect::<Vec<_>>();
    let (users, accounts) = (names("users"), names("accounts"));
    if users.is_empty() && accounts.is_empty() {
        return Err(refusal("Either Users/Groups and/or Accounts must be specified"));
    }
    let mut ignores_jobs = false;
    for flag in items(value("flags").unwrap_or_default()) {
        if keyword("ignore_jobs maintenance", flag).is_none() {
            return refuse!(
                "scontrol: this terminal supports the flags IGNORE_JOBS and MAINT, but not {flag}"
            );
        }
        ignores_jobs = true;
    }
    context.controller(FAILED)?;
    let nodes = match (value("nodes"), value("nodecnt")) {
        (Some(list), None) => listed_nodes(context, list, start..end, ignores_jobs)?,
        (None, Some(count)) => {
            let count = count
                .parse()
                .ok()
                .filter(|count| *count > 0)
                .ok_or_else(|| refusal(&format!("Invalid node count {count}")))?;
            any_nodes(context, count, start..end, ignores_jobs)?
        }
        _ => return Err(refusal("Either Nodes or NodeCnt must be given")),
    };
    let name = value("reservationname")
        .map_or_else(|| unused_name(context, users.first().or(accounts.first())), Arc::from);
    let reservation = AdvanceReservation { name: Arc::clone(&name), start, end, nodes, users, accounts };
    give(context, Command::CreateReservation(Box::new(reservation)), FAILED)?;
    Ok(format!("Reservation created: {name}\n"))
}

fn busy<T>() -> Result<T, Complaint> {
    refuse!(
        "{FAILED}: Requested nodes are busy\n(Jobs may still be running on those nodes at that time. Start later, or add Flags=IGNORE_JOBS.)"
    )
}

fn listed_nodes(
    context: &Context<'_>,
    list: &str,
    period: std::ops::Range<SimTime>,
    ignores_jobs: bool,
) -> Result<Vec<NodeId>, Complaint> {
    let nodes = match list.eq_ignore_ascii_case("all") {
        true => context.world.fleet().nodes().iter().map(|node| node.id).collect(),
        false => context
            .nodes(list)
            .map_err(|_| Complaint::new(format!("{FAILED}: Invalid node name specified")))?,
    };
    let availability = Availability::of(context.world);
    let mut free = availability.during(period.start, period.end);
    if !ignores_jobs && free.any(|(busy_until, node)| busy_until > period.start && nodes.contains(&node)) {
        return busy();
    }
    Ok(nodes)
}

/// The nodes that become free first.
fn any_nodes(
    context: &Context<'_>,
    count: usize,
    period: std::ops::Range<SimTime>,
    ignores_jobs: bool,
) -> Result<Vec<NodeId>, Complaint> {
    let chosen: Vec<_> =
        Availability::of(context.world).during(period.start, period.end).take(count).collect();
    if chosen.len() < count {
        return refuse!(
            "{FAILED}: Requested node configuration is not available\n(Nodes available for that period: {}.)",
            chosen.len()
        );
    }
    if !ignores_jobs && chosen.iter().any(|(busy_until, _)| *busy_until > period.start) {
        return busy();
    }
    let mut nodes: Vec<NodeId> = chosen.into_iter().map(|(_, node)| node).collect();
    nodes.shared_sort();
    Ok(nodes)
}

/// Slurm names a reservation after its first user or account.
fn unused_name(context: &Context<'_>, owner: Option<&Arc<str>>) -> Arc<str> {
    let taken = &context.world.site().reservations;
    let mut names =
        (1..=taken.len() + 1).map(|number| format!("{}_{number}", owner.map_or("", |owner| owner)));
    names.find(|name| taken.iter().all(|other| *other.name != **name)).unwrap_or_default().into()
}

pub(super) fn delete(context: &Context<'_>, words: &[&str]) -> Printed {
    let setting = match *words {
        [word] => word.split_once('='),
        [key, name] => Some((key, name)),
        _ => None,
    };
    let Some((_, name)) = setting.filter(|(key, _)| keyword("reservationname", key).is_some()) else {
        return crate::misuse!("usage: scontrol delete ReservationName=NAME");
    };
    let failed = format!("delete_reservation ReservationName={name}");
    context.controller(&failed)?;
    let exists = context.world.site().reservations.iter().any(|reservation| *reservation.name == *name);
    let problem = if exists { "Requested reservation is in use" } else { "Requested reservation is invalid" };
    give(context, Command::DeleteReservation(name.into()), &format!("{failed}: {problem}"))?;
    Ok(String::new())
}

fn give(context: &Context<'_>, command: Command, failed: &str) -> Result<(), Complaint> {
    context.give(command).map_err(|why| Complaint::new(format!("{failed}\n({why})")))
}
