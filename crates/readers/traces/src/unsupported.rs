//! Files of kinds that aren't read as jobs: what each is, and what to do with it.

use switchyard_text::binary::{ORIGINAL, SAVE, TABLE};
use switchyard_text::error::Description;

use crate::sacct::values::is_job_id;
use switchyard_text::sheet::heading::{is_among, key};

const SACCT: &str = "export the jobs with sacct --allusers --parsable2 --format=ALL";
const FROM_PBS: &str = "convert the output of qstat -fx to CSV with the columns ctime, stime, resources_used.walltime and \
     Resource_List.ncpus";
const FROM_LSF: &str = "export the jobs with bjobs -a -u all -o \"jobid user stat queue submit_time start_time \
     finish_time nalloc_slot delimiter=','\"";
const FROM_GRID_ENGINE: &str =
    "convert the output of qacct -j to CSV with the columns qsub_time, start_time, end_time and slots";
const FROM_CONDOR: &str = "export the jobs with condor_history -af:h ClusterId Owner QDate JobCurrentStartDate \
     CompletionDate RequestCpus RequestGpus RequestMemory";

const RECORDS: &str =
    "if it has one object per job, convert it to CSV with switchyard convert FILE -o jobs.csv";

const PBS: Description = (
    "a PBS or Torque accounting log",
    "convert its E records to CSV with the columns qtime, start, end and ncpus",
);
const GRID_ENGINE: Description = (
    "a Grid Engine (SGE) accounting file",
    "convert it to CSV with the columns submission_time, start_time, end_time and slots",
);

/// JSON formats, each recognized by strings that must all occur.
const JSON: [(&[&str], Description); 6] = [
    (
        &["\"subtime\"", "\"req_ops\""],
        (
            "an IRMaSim workload, which has operation counts instead of runtimes and lacks Batsim's \
             profiles, res and profile keys",
            "use the log it was created from, or a table with the columns submit, runtime and procs",
        ),
    ),
    (&["\"pbs_version\""], ("JSON output from PBS qstat", FROM_PBS)),
    (&["\"COMMAND\"", "\"RECORDS\""], ("JSON output from LSF bjobs", FROM_LSF)),
    (
        &["\"apiVersion\""],
        (
            "a Kubernetes object",
            "pass the output of kubectl get nodes,pods -A -o json to switchyard now or switchyard compare",
        ),
    ),
    (&["\"cell_type\""], ("a Jupyter notebook", ORIGINAL)),
    (&["\"traceEvents\""], ("a Perfetto trace", ORIGINAL)),
];
const TEXT: [(&[&str], Description); 23] = [
    (&[";E;", "qtime="], PBS),
    (&[";S;", "qtime="], PBS),
    (&[";Q;", ";queue="], PBS),
    (&["Job Id: ", "job_state = "], ("output from PBS qstat -f", FROM_PBS)),
    (&["Time Use", "Queue"], ("output from PBS qstat", FROM_PBS)),
    (&["Req'd", "SessID"], ("output from PBS qstat", FROM_PBS)),
    (
        &["Job ID ", " NCPUs ", " Elap"],
        ("a qhist listing without submit times", "export the jobs with qhist --csv"),
    ),
    (&["\"JOB_FINISH"], ("an LSF accounting log (lsb.acct)", TABLE)),
    (&["\"JOB_NEW\""], ("an LSF event log (lsb.events)", TABLE)),
    (&["Job <", "User <"], ("output from LSF bacct or bhist", FROM_LSF)),
    (&["JOBID", "PSUSP", "UNKWN"], ("output from LSF bhist", FROM_LSF)),
    (&["FROM_HOST", "EXEC_HOST"], ("output from LSF bjobs", FROM_LSF)),
    (&["qname ", "\njobnumber "], ("output from Grid Engine (SGE) qacct -j", FROM_GRID_ENGINE)),
    (&["job-ID", "submit/start at"], ("output from Grid Engine (SGE) qstat", FROM_GRID_ENGINE)),
    (&["WALLCLOCK ", " UTIME ", " IOW"], ("a summary from Grid Engine (SGE) qacct", FROM_GRID_ENGINE)),
    (&["ClusterId = ", "QDate = "], ("an HTCondor history file", FROM_CONDOR)),
    (&["OWNER ", " SUBMITTED ", " RUN_TIME "], ("output from HTCondor without job sizes", FROM_CONDOR)),
    (&["OWNER ", " BATCH_NAME "], ("output from HTCondor condor_q", FROM_CONDOR)),
    (&["JobId=", "JobState=", "ProcCnt="], ("a Slurm job completion log (jobcomp)", SACCT)),
    (&["] ", "_slurm_rpc_"], ("a slurmctld log", SACCT)),
    (&["#SBATCH"], ("a batch script", SACCT)),
    (&["INSERT INTO "], ("an SQL dump", TABLE)),
    (&["<?xml", "spreadsheet"], ("an XML spreadsheet", SAVE)),
];

fn by_marks(head: &str, kinds: &[(&[&str], Description)]) -> Option<Description> {
    kinds.iter().find(|(marks, _)| marks.iter().all(|mark| head.contains(mark))).map(|(_, kind)| *kind)
}

pub(crate) fn is_json_lines(head: &str) -> bool {
    let is_object = |line: &&str| line.starts_with('{') && line.trim_end().ends_with('}');
    head.lines().take(2).filter(is_object).count() == 2
}

/// Identifies a text that begins with `{` or `[`.
pub(crate) fn json(head: &str) -> Option<Description> {
    if is_json_lines(head) {
        return Some((
            "JSON Lines",
            "convert it to CSV, for example with switchyard convert FILE -o jobs.csv or pandas.read_json(FILE, lines=True).to_csv('jobs.csv')",
        ));
    }
    by_marks(head, &JSON).or(head.starts_with('[').then_some(("a JSON array", RECORDS)))
}

/// The fallback for unrecognized JSON.
pub(crate) const OTHER_JSON: Description = (
    "JSON, but not sacct --json output, a Switchyard job file, or a Batsim workload with jobs and profiles",
    TABLE,
);

pub(crate) fn text(head: &str) -> Option<Description> {
    let first =
        head.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with('#')).unwrap_or("");
    let words = || first.split_whitespace();
    let is_state = |word| {
        is_among(
            word,
            "completed failed timeout cancelled cancelled+ running pending node_fail out_of_me+ preempted",
        )
    };
    let has_row = |name| head.lines().take(20).any(|line| key(line).starts_with(name));
    by_marks(head, &TEXT).or(if first.contains('|') && !has_row("burst") {
        None
    } else if words().any(is_job_id) && words().any(is_state) {
        Some((
            "sacct or squeue output without a header",
            "include the header, or export the jobs with sacct --parsable2",
        ))
    } else if first.matches(':').count() >= 42 {
        Some(GRID_ENGINE)
    } else if has_row("arrival") && has_row("burst") {
        Some(("a table with one column for each process", "transpose it, so that each process has a row"))
    } else if first.starts_with("<?xml") && !head.contains("<html") {
        Some(("XML", TABLE))
    } else {
        None
    })
}
