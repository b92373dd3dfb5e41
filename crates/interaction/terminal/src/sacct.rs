//! `sacct`: lists jobs from the accounting database. Jobs have no steps, so `-X` is always in effect.

use switchyard_model::{JobId, SharedSort};
use switchyard_sim::{AccountingRecord, Attempt, Cause, Change, Event, JobState};

use super::context::Context;
use super::job::{JobRow, ended_as};
use super::options::Options;
use super::selection::{JobName, filter, fold_arrays, named, states};
use super::table::Cell;
use super::times::second;
use super::{Complaint, Printed, refuse, report};

pub(super) const OPTIONS: &str = "-A --accounts=ACCOUNTS, -a --allusers, -b --brief, -D --duplicates, --delimiter=TEXT, -E --endtime=TIME, \
    -e --helpformat, -j --jobs=JOBS, -l --long, --me, -N --nodelist=NODES, -n --noheader, --name=NAMES, -o --format --fields=NAME[%WIDTH], -P --parsable2, \
    -p --parsable, -q --qos=QOS, -r --partition=PARTITIONS, -S --starttime=TIME, -s --state=STATES, -T --truncate, -u --user --uid=USERS, -X --allocations";

pub(super) const FIELDS: &str = "Account%10, AllocCPUS%10, AllocNodes%10, AllocTRES%10, AveCPU%10, AveRSS%10, AveVMSize%10, Cluster%10, Comment%14, \
    Constraints%19, CPUTime%10, CPUTimeRAW%10, DerivedExitCode%15, Elapsed%10, ElapsedRaw%10, Eligible%19, End%19, ExitCode%8, Group%9, JobID%-12, JobIDRaw%-12, \
    JobName%10, MaxDiskRead%12, MaxDiskWrite%12, MaxRSS%10, MaxVMSize%10, NCPUS%10, NNodes%8, NodeList%15, NTasks%8, Partition%10, Planned%10, Priority%10, QOS%10, Reason%22, \
    ReqCPUS%8, ReqMem%10, ReqNodes%8, ReqTRES%10, Reservation%20, Reserved%10, Start%19, State%10, Submit%19, SystemCPU%10, Timelimit%10, \
    TimelimitRaw%10, TotalCPU%10, UID%6, User%9, UserCPU%10, WorkDir%20";

const FILTERS: [(&str, &str); 5] =
    [("-A", "Account"), ("-N", "NodeList"), ("--name", "Name"), ("-q", "QOS"), ("-r", "Partition")];

/// The error when slurmdbd is down.
const REFUSED: &str = "sacct: error: slurm_persist_conn_open_without_init: failed to open persistent connection to \
                       host:dbd:6819: Connection refused\n\
                       sacct: error: Sending PersistInit msg: Connection refused\n\
                       sacct: error: Problem talking to the database: Connection refused";

/// Connects to slurmdbd. Fails if it is down, and makes the command hang if it is stalled.
pub(super) fn connect(context: &Context<'_>, tool: &str) -> Result<(), Complaint> {
    let world = context.world;
    if world.accounting().is_down() {
        return Err(Complaint::new(REFUSED.replace("sacct", tool)));
    }
    context.aside.borrow_mut().hangs |=
        world.accounting().is_frozen() || world.operations().accounting_is_stalled(world.now());
    Ok(())
}

/// The time range to query. See "DEFAULT TIME WINDOW" in `sacct(1)`.
fn window(context: &Context<'_>, options: &Options<'_>) -> Result<(i64, i64), Complaint> {
    let (calendar, now) = (context.calendar, context.now);
    let time = |key, default| match options.value(key).map(|text| calendar.parse(text, now).ok_or(text)) {
        None => Ok(default),
        Some(Ok(at)) => Ok(at),
        Some(Err(text)) => {
            let date = if calendar.0.is_some() {
                "YYYY-MM-DD[THH:MM[:SS]]"
            } else {
                "day2[THH:MM] (this run has no calendar dates)"
            };
            refuse!("Invalid time specification: {text}\nUse HH:MM[:SS], today, now-2hours or {date}.")
        }
    };
    let usual = if options.has("-s") { now } else { calendar.midnight(now) };
    let from = time("-S", if options.has("-j") { 0 } else { usual })?;
    let to = time("-E", if options.has("-s") && options.has("-S") { from } else { now })?;
    if from > to {
        return refuse!(
            "sacct: error: Start time ({}) requested is after end time ({}).",
            calendar.moment(from),
            calendar.moment(to)
        );
    }
    Ok((from, to))
}

/// A row for each of these jobs' attempts in the database, and one for each pending job.
fn attempts<'a>(context: &Context<'a>, jobs: &[JobRow<'a>]) -> Vec<JobRow<'a>> {
    let world = context.world;
    let mut known: Vec<(Vec<&AccountingRecord>, Vec<&Attempt>)> = vec![Default::default(); jobs.len()];
    let place = |job: JobId| jobs.binary_search_by_key(&job, |row| row.spec.id);
    for record in world.accounting().records() {
        if let Ok(place) = place(record.job) {
            known[place].0.push(record);
        }
    }
    for attempt in (0..world.attempts().len()).filter_map(|place| world.attempts().get(place)) {
        if let (Some(_), Ok(place)) = (&attempt.lost, place(attempt.job)) {
            known[place].1.push(attempt);
        }
    }
    let lost = world.events().iter().filter_map(|record| match record.event {
        Event::JobRequeued { job, attempt, cause: Cause::Lost { .. }, .. } => Some((job, attempt)),
        _ => None,
    });
    let (lost, mut rows) = (lost.collect::<Vec<_>>(), Vec::new());
    for (job, (records, requeued)) in jobs.iter().zip(&known) {
        let mut row = JobRow::waiting(job.record);
        for record in records {
            let at = second(record.at);
            match record.change {
                Change::Started => {
                    let earlier = requeued.iter().find(|attempt| attempt.number == record.attempt);
                    row.placement = earlier.and_then(|attempt| attempt.lost.as_deref()).or(job.placement);
                    (row.state, row.start) = ("RUNNING", Some(at));
                }
                Change::Ended(outcome) => (row.state, row.end) = (ended_as(outcome), Some(at)),
                Change::Requeued => {
                    let preempted = world.cluster_state().preemption(record.job, record.attempt).is_some();
                    rows.push(JobRow {
                        state: match preempted {
                            true => "PREEMPTED",
                            false if lost.contains(&(record.job, record.attempt)) => "NODE_FAIL",
                            false => "REQUEUED",
                        },
                        end: Some(at),
                        ..row
                    });
                    row = JobRow { submit: at, ..JobRow::waiting(job.record) };
                }
            }
        }
        if !records.is_empty() || job.record.state == JobState::Pending {
            rows.push(row);
        }
    }
    rows
}

/// Whether the job was in this state at any time in the window.
fn was(row: &JobRow<'_>, state: &str, (from, to): (i64, i64)) -> bool {
    match state {
        "PENDING" => {
            row.eligible() <= to && row.start.or(row.end).is_none_or(|left| left > from.max(row.eligible()))
        }
        "RUNNING" => row.start.is_some_and(|start| start <= to) && row.end.is_none_or(|end| end >= from),
        _ => row.state == state && row.end.is_some_and(|end| (from..=to).contains(&end)),
    }
}

pub(super) fn sacct(context: &Context<'_>, options: &Options<'_>) -> Printed {
    if options.has("-e") {
        return Ok(FIELDS.replace(", ", "\n") + "\n");
    }
    let names = JobName::list(options, &options.values("-j"))?;
    let (states, (from, to)) = (states(options, "-s")?, window(context, options)?);
    connect(context, "sacct")?;
    let mut rows = attempts(context, &named(context, &names).0);
    rows.retain(|row| match &states {
        Some(states) => states.iter().any(|state| was(row, state, (from, to))),
        None => row.submit <= to && row.end.is_none_or(|end| end >= from),
    });
    filter(context, options, &FILTERS, &mut rows)?;
    if rows.is_empty() && states.is_some() && from == to {
        context.warn(
            "(As in Slurm, -s matches a single point in time unless you give both -S and -E. Try -S today -E now.)",
        );
    }
    if !options.has("-D") {
        rows.reverse();
        rows.dedup_by_key(|row| row.spec.id);
        rows.reverse();
    }
    fold_arrays(&mut rows);
    for row in rows.iter_mut().filter(|row| options.has("-T") && row.start.is_some()) {
        row.start = row.start.map(|start| start.clamp(from, to));
        row.end = Some(row.end.unwrap_or(context.now).clamp(from, to));
    }
    let default = match (options.has("-b"), options.has("-l")) {
        (true, _) => "JobID,State,ExitCode",
        (_, true) => {
            context.not_simulated("the columns for measured resource usage");
            "JobID,JobIDRaw,JobName,Partition,AllocCPUS,Elapsed,State,ExitCode,ReqMem,ReqTRES,AllocTRES"
        }
        _ => "JobID,JobName,Partition,Account,AllocCPUS,State,ExitCode",
    };
    rows.shared_sort_by_key(JobRow::rank);
    report::print(context, options, (FIELDS, default), rows.len(), &|row, field| {
        let row = &rows[row];
        match (field, row.start) {
            ("JobID", _) => row.value(context, "JobArrayID"),
            ("Priority", _) => row.value(context, "PriorityLong"),
            ("AllocCPUS" | "AllocNodes", None) => Some(Cell::number(0)),
            ("AllocTRES", None) | ("NTasks", _) => Some(Cell::default()),
            ("NodeList", None) => Some(Cell::text("None assigned")),
            _ => row
                .value(context, field)
                .map(|cell| if cell.text == "(null)" { Cell::default() } else { cell }),
        }
    })
}
