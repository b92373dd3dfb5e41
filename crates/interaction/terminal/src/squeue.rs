//! `squeue`: lists pending and running jobs.

use super::context::Context;
use super::options::Options;
use super::selection::{JobName, filter, fold_arrays, is_recent, named, states};
use super::table::{self, Cell, Fields};
use super::{Printed, refuse};

pub(super) const OPTIONS: &str = "-A --account --accounts=ACCOUNTS, -a --all, -h --noheader, -j --jobs=JOBS, -L --licenses=NAMES, -l --long, \
    --me, -n --name=NAMES, -O --Format=NAME[:[.]WIDTH], -o --format=%[.][WIDTH]LETTER, -p --partition --partitions=PARTITIONS, -P --priority, \
    -q --qos=QOS, -R --reservation=NAME, -r --array, -S --sort=[-]LETTER, --start, -t --states=STATES, -u --user --users=USERS, -w --nodelist --nodes=NODES";

pub(super) const FIELDS: Fields = Fields(
    "%a Account ACCOUNT, %b tres-per-node TRES_PER_NODE, %c MinCpus MIN_CPUS, %d MinTmpDisk MIN_TMP_DISK, %e EndTime END_TIME, \
    %f Feature FEATURES, %g GroupName GROUP, %h OverSubscribe OVER_SUBSCRIBE, %i JobArrayID JOBID, %j Name NAME, %k Comment COMMENT, \
    %l TimeLimit TIME_LIMIT, %m MinMemory MIN_MEMORY, %o Command COMMAND, %p Priority PRIORITY, %q QOS QOS, %r Reason REASON, \
    %t StateCompact ST, %u UserName USER, %v Reservation RESERVATION, %y Nice NICE, %z SCT S:C:T, %A JobID JOBID, %B BatchHost EXEC_HOST, \
    %C NumCPUs CPUS, %D NumNodes NODES, %E Dependency DEPENDENCY, %F ArrayJobID ARRAY_JOB_ID, %K ArrayTaskID ARRAY_TASK_ID, \
    %L TimeLeft TIME_LEFT, %M TimeUsed TIME, %N NodeList NODELIST, %P Partition PARTITION, %Q PriorityLong PRIORITY, \
    %R ReasonList NODELIST(REASON), %S StartTime START_TIME, %T State STATE, %U UserID UID, %V SubmitTime SUBMIT_TIME, %W Licenses LICENSES, \
    %n ReqNodeList REQ_NODES, %x ExcNodeList EXC_NODES, \
    %Y SchedNodes SCHEDNODES, %Z WorkDir WORK_DIR, - Cluster CLUSTER, - cpus-per-task CPUS_PER_TASK, - EligibleTime ELIGIBLE_TIME, \
    - gres TRES_PER_NODE, - NumTasks TASKS, - PendingTime PENDING_TIME, - Requeue REQUEUE, - RestartCnt RESTART_COUNT, - tres TRES_ALLOC, \
    - tres-alloc TRES_ALLOC, - tres-per-job TRES_PER_JOB, - tres-per-task TRES_PER_TASK",
);

/// The filters that `scancel` has too.
pub(super) const FILTERS: [(&str, &str); 7] = [
    ("-A", "Account"),
    ("-L", "Licenses"),
    ("-n", "Name"),
    ("-p", "Partition"),
    ("-q", "QOS"),
    ("-R", "Reservation"),
    ("-w", "NodeList"),
];

pub(super) fn squeue(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let start = options.has("--start");
    let (format, order) = match (start, options.has("-l")) {
        (true, _) => ("%.18i %.9P %.8j %.8u %.2t %.19S %.6D %20Y %R", "S"),
        (_, true) => ("%.18i %.9P %.8j %.8u %.8T %.10M %.9l %.6D %R", "P,t,-p"),
        _ => ("%.18i %.9P %.8j %.8u %.2t %.10M %.6D %R", "P,t,-p"),
    };
    let columns = FIELDS.columns(options, format)?;
    let states = states(options, "-t")?;
    let names = JobName::list(options, &options.values("-j"))?;
    context.controller("slurm_load_jobs error")?;
    let (mut rows, _) = named(context, &names);
    rows.retain(|row| is_recent(context, row));
    if names.len() == 1 && rows.is_empty() {
        return refuse!("slurm_load_jobs error: Invalid job id specified");
    }
    rows.retain(|row| match &states {
        Some(states) => states.contains(&row.state),
        None => row.end.is_none() && (row.waits() || !start),
    });
    filter(context, options, &FILTERS, &mut rows)?;
    if !options.has("-r") {
        fold_arrays(&mut rows);
    }
    let values = |row: usize, field: &str| rows[row].value(context, field);
    // Priorities that print the same may differ by a fraction, so break ties by queue position.
    let key = |row: usize, field: &str| match field {
        "Priority" | "PriorityLong" => {
            let place = context.place_in_queue(rows[row].spec.id).unwrap_or(0) as i64;
            Some(Cell { rank: (values(row, "PriorityLong")?.rank << 24) - place, text: String::new() })
        }
        _ => values(row, field),
    };
    table::print(context, options, &columns, &FIELDS.order(options, order, rows.len(), &key)?, &values)
}
