//! `scontrol` and `scancel`: operator commands that change jobs and nodes.

use switchyard_actions::requests::set_priority;
use switchyard_controls::intent::Intent;
use switchyard_model::{JobId, SharedSort, SimDuration, slurm_time};
use switchyard_sim::{Command, Op, Order, OrderError, World};

use super::context::Context;
use super::job::JobRow;
use super::options::{Options, begins_with};
use super::selection::{JobName, filter, named, states};
use super::squeue::FILTERS;
use super::{Complaint, Printed, refuse, reservations, show};

pub(super) const OPTIONS: &str = "-a --all, -d --details, -o --oneliner";
pub(super) const KEYWORDS: &str = "create delete hold ping release requeue show update";
pub(super) const UPDATE_KEYS: &str = "jobid nodename state reason timelimit priority nice";
pub(super) const CANCEL_OPTIONS: &str = "-A --account=ACCOUNTS, --me, -n --name --jobname=NAMES, -p --partition=PARTITIONS, -Q --quiet, \
    -q --qos=QOS, -R --reservation=NAME, -t --state --states=STATES, -u --user=USERS, -v --verbose, -w --nodelist=NODES";

const TIME_FORMATS: &str = "Use MIN, MIN:SEC, H:MIN:SEC or DAYS-H[:MIN[:SEC]]. Prefix the value with + or - to adjust the current limit.";

/// The first keyword in `known` that starts with `typed`, ignoring case.
pub(super) fn keyword(known: &'static str, typed: &str) -> Option<&'static str> {
    known.split(' ').find(|word| begins_with(word, typed)).filter(|_| typed.len() > 1)
}

pub(super) fn scancel(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let names = JobName::list(options, &options.operands)?;
    let states = states(options, "-t")?;
    let filtered =
        FILTERS.iter().map(|(key, _)| *key).chain(["-t", "-u", "--me"]).any(|key| options.has(key));
    if names.is_empty() && !filtered {
        return refuse!("scancel: error: No job identification provided");
    }
    context.controller("scancel: error: Kill job error")?;
    let (mut rows, unknown) = named(context, &names);
    let failed = |job: &str, why: &str| {
        if !options.has("-Q") {
            context.warn(&format!("scancel: error: Kill job error on job id {job}: {why}"));
        }
    };
    unknown.iter().for_each(|job| failed(job, "Invalid job id specified"));
    rows.retain(|row| {
        (row.end.is_none() || !filtered) && states.as_ref().is_none_or(|states| states.contains(&row.state))
    });
    filter(context, options, &FILTERS, &mut rows)?;
    if rows.is_empty() && filtered && !options.has("-Q") {
        return refuse!("scancel: error: No active jobs match ALL job filters");
    }
    for row in &rows {
        let (order, job) = (Order::Cancel(row.spec.id), row.text(context, "JobArrayID"));
        if context.world.cluster_state().order_error(order).is_none() {
            context.send(Intent::Order(order));
            if options.has("-v") {
                context.warn(&format!("scancel: Terminating job {job}"));
            }
        } else if row.spec.terms.array.is_none() || rows.len() == 1 {
            failed(&job, "Job/step already completing or completed");
        }
    }
    Ok(String::new())
}

pub(super) fn scontrol(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let Some((word, rest)) = options.operands.split_first() else {
        return refuse!("scontrol: missing command. Supported commands: {KEYWORDS}");
    };
    let order: fn(JobId) -> Order = match keyword(KEYWORDS, word).filter(|_| !word.eq_ignore_ascii_case("re"))
    {
        Some("show") => return show::show(context, options, rest),
        Some("update") => return update(context, options, rest),
        Some("create") => return reservations::create(context, rest),
        Some("delete") => return reservations::delete(context, rest),
        Some("ping") if rest.is_empty() => return Ok(ping(context.world)),
        Some("ping") => return refuse!("too many arguments for keyword:{word}"),
        Some("hold") => Order::Hold,
        Some("release") => Order::Release,
        Some("requeue") => Order::Requeue,
        _ => return refuse!("invalid keyword: {word}\nSupported commands: {KEYWORDS}"),
    };
    if rest.is_empty() {
        return refuse!("too few arguments for keyword:{word}");
    }
    order_jobs(context, options, rest, &|row| order(row.spec.id))
}

fn order_jobs(
    context: &Context<'_>,
    options: &Options<'_>,
    lists: &[&str],
    order: &dyn Fn(&JobRow<'_>) -> Order,
) -> Printed {
    context.controller("slurm_update error")?;
    let (rows, unknown) = named(context, &JobName::list(options, lists)?);
    unknown.iter().for_each(|job| context.warn(&format!("Invalid job id specified for job {job}")));
    for row in &rows {
        let failed = |why: &str| context.warn(&format!("{why} for job {}", row.text(context, "JobArrayID")));
        match context.world.cluster_state().order_error(order(row)) {
            None => context.send(Intent::Order(order(row))),
            Some(OrderError::IsSo) if has_open_orders(context.world) => {
                failed("No change has been applied yet");
            }
            Some(OrderError::IsSo) => {}
            Some(OrderError::HasEnded(_)) => failed("Job has already finished"),
            Some(OrderError::Runs(_) | OrderError::HasStarted(_)) => {
                failed("Job is no longer pending execution");
            }
            Some(OrderError::Waits(_)) => failed("Job is pending execution"),
            Some(error) => {
                failed("Requested time limit is invalid");
                context.warn(&error.to_string());
            }
        }
    }
    Ok(String::new())
}

/// Whether an operator request is still in flight. Requests can't complete while the run is paused.
pub(super) fn has_open_orders(world: &World) -> bool {
    world.login().asked().any(|op| !matches!(op, Op::Submit(_)))
}

fn update(context: &Context<'_>, options: &Options<'_>, settings: &[&str]) -> Printed {
    let (mut jobs, mut nodes, mut state, mut reason, mut limit) = (None, None, None, None, None);
    let (mut rank, mut words) = (None, settings.iter());
    while let Some(setting) = words.next() {
        // `scontrol update job 7 ...` is common, too.
        let apart = || Some((keyword("jobid nodename", setting)?, *words.next()?));
        let Some((key, value)) = setting.split_once('=').or_else(apart) else {
            return refuse!("Invalid input: {setting}\nRequest aborted\nQuote values that contain spaces.");
        };
        let name = key.trim_end_matches(['+', '-']);
        match keyword(UPDATE_KEYS, name) {
            Some("jobid") => jobs = Some(value),
            Some("nodename") => nodes = Some(value),
            Some("state") => state = Some(value),
            Some("reason") => reason = Some(value),
            Some("timelimit") => limit = Some(format!("{}{value}", &key[name.len()..])),
            Some(key @ ("priority" | "nice")) => rank = Some((key, value)),
            _ => return refuse!("Update of this parameter is not supported: {setting}\nRequest aborted"),
        }
    }
    if let (Some(jobs), Some((key, value)), None) = (jobs, rank, nodes) {
        update_priority(context, options, jobs, key, value)?;
        if limit.is_none() {
            return Ok(String::new());
        }
    }
    match (jobs, limit, nodes, state.or(reason)) {
        (Some(jobs), Some(limit), None, None) => {
            if time_limit(&limit, SimDuration::ZERO).is_none() {
                return refuse!("scontrol: error: Invalid TimeLimit value\n{TIME_FORMATS}");
            }
            order_jobs(context, options, &[jobs], &|row| Order::SetLimit {
                job: row.spec.id,
                limit: time_limit(&limit, row.spec.limit).unwrap_or(row.spec.limit),
            })
        }
        (None, None, Some(nodes), Some(_)) => {
            update_nodes(context, nodes, state, reason.filter(|reason| !reason.is_empty()))
        }
        _ => refuse!(
            "No changes specified\nUse JobId=JOBS with TimeLimit=TIME, Priority=NUMBER or Nice=NUMBER, or NodeName=NODES State=STATE Reason=TEXT"
        ),
    }
}

/// Sets the priority or nice value of jobs. `key` is `priority` or `nice`.
fn update_priority(
    context: &Context<'_>,
    options: &Options<'_>,
    jobs: &str,
    key: &str,
    value: &str,
) -> Printed {
    let is_nice = key == "nice";
    let number = value.parse::<i32>().ok().filter(|number| is_nice || *number >= 0);
    let number = number
        .ok_or_else(|| options.invalid(if is_nice { "Nice value" } else { "Priority value" }, value))?;
    if !is_nice && number == 0 {
        // In Slurm, a held job is one with priority 0.
        return order_jobs(context, options, &[jobs], &|row| Order::Hold(row.spec.id));
    }
    if context.world.policy().order.multifactor().is_none() {
        return refuse!(
            "slurm_update error: Requested operation not supported on this system\n(The scheduling policy doesn't use priorities. Switch to one that does, such as multifactor-easy.)"
        );
    }
    order_jobs(context, options, &[jobs], &|row| {
        let job = row.spec.id;
        match is_nice {
            true => Order::SetNice { job, nice: number },
            // A job without a priority isn't pending, so send a no-op order, which reports that error.
            false => set_priority(context.world, job, number.into())
                .unwrap_or(Order::SetNice { job, nice: row.spec.terms.nice }),
        }
    })
}

fn update_nodes(context: &Context<'_>, list: &str, state: Option<&str>, reason: Option<&str>) -> Printed {
    let known = |typed| match keyword("drain down resume undrain idle", typed) {
        Some(state) => Ok(state),
        None => refuse!(
            "Invalid input: state={typed}\nRequest aborted\nValid states are: DRAIN DOWN RESUME UNDRAIN IDLE"
        ),
    };
    let state = state.map(known).transpose()?;
    context.controller("slurm_update error")?;
    let nodes = context
        .nodes(list)
        .map_err(|name| Complaint::new(format!("slurm_update error: Invalid node name specified: {name}")))?;
    let cluster = context.world.cluster_state();
    let mut refused = Vec::new();
    for node in nodes {
        let is_drained = cluster.node(node).is_some_and(|record| record.drained);
        let is_down = cluster.node_reason(node).is_some_and(|noted| noted.down);
        let drain = |reason: &str, down| {
            context.send(Intent::Do(Command::Drain { node, reason: reason.into(), down }));
        };
        match (state, reason) {
            (Some("down"), None) => {
                return refuse!("You must specify a reason when DOWNING or DRAINING a node. Request denied");
            }
            (Some("down"), Some(reason)) => drain(reason, true),
            (Some("drain"), Some(reason)) => drain(reason, is_down),
            (None, Some(reason)) if is_drained => drain(reason, is_down),
            // Slurm requires a reason here too, but scripts written for this page may omit it.
            (Some("drain"), None) if !is_drained => context.send(Intent::Order(Order::Drain(node))),
            (Some("drain"), None) => {}
            (Some(_), _) if is_drained => context.send(Intent::Order(Order::Resume(node))),
            _ => refused.push(node),
        }
    }
    if !refused.is_empty() {
        context.warn(&format!(
            "slurm_update error: Invalid node state specified\nThese nodes are not drained or down: {}",
            context.hostlist(&refused)
        ));
    }
    Ok(String::new())
}

/// Parses a time limit, rounded up to whole minutes as in Slurm. A leading sign makes it relative to `old`.
fn time_limit(text: &str, old: SimDuration) -> Option<SimDuration> {
    let time = slurm_time(text.strip_prefix(['+', '-']).unwrap_or(text))?;
    let time = SimDuration::from_secs(time.as_micros().div_ceil(60_000_000) * 60);
    Some(match text.chars().next() {
        Some('+') => old + time,
        Some('-') => old - time,
        _ => time,
    })
}

/// Lists whether each replica is up, starting with the leader.
pub(super) fn ping(world: &World) -> String {
    let leader = world.leader().map(|(leader, _)| leader.id());
    let mut replicas: Vec<_> = world.replicas().iter().collect();
    replicas.shared_sort_by_key(|replica| Some(replica.id()) != leader);
    let line = |(place, replica): (usize, &&switchyard_sim::Replica)| {
        let kind = if place == 0 && leader.is_some() { "primary" } else { "backup" };
        let state = if replica.is_up() { "UP" } else { "DOWN" };
        format!("Slurmctld({kind}) at {} is {state}\n", replica.id().letter())
    };
    replicas.iter().enumerate().map(line).collect()
}
