//! Files of kinds that aren't read as jobs: what each is, and what to do with it.

use crate::error::ReadError;
use crate::sacct::values::is_job_id;
use crate::sheet::heading::is_among;

/// What a file is, and the remedy.
pub(crate) type Foreign = (&'static str, &'static str);

const SAVE: &str = "save the sheet with the jobs as CSV";
const UNPACK: &str = "unpack it, and give the file with the jobs";
const ORIGINAL: &str = "give the jobs as text: a table in CSV, or what sacct --parsable2 prints";
const SACCT: &str = "write the jobs with sacct --allusers --parsable2 --format=ALL";
const TABLE: &str =
    "make a table in CSV of it, with the columns submit, runtime (or start and end) and procs";

/// By the bytes that they begin with.
const BINARY: [(&[u8], Foreign); 14] = [
    (b"PK\x03\x04", ("a zip archive", UNPACK)),
    (b"7z\xbc\xaf", ("a 7z archive", UNPACK)),
    (b"Rar!\x1a", ("a RAR archive", UNPACK)),
    (b"\xd0\xcf\x11\xe0", ("an Excel workbook (xls) or another Office document", SAVE)),
    (b"PAR1", ("a Parquet file", "write it as CSV, as with pandas.read_parquet(FILE).to_csv('jobs.csv')")),
    (
        b"ARROW1",
        ("an Arrow (Feather) file", "write it as CSV, as with pandas.read_feather(FILE).to_csv('jobs.csv')"),
    ),
    (
        b"SQLite format 3",
        (
            "an SQLite database",
            "write its jobs as CSV, as with sqlite3 -header -csv FILE 'select * from TABLE'",
        ),
    ),
    (b"\x89HDF", ("an HDF5 file", TABLE)),
    (b"%PDF-", ("a PDF document", ORIGINAL)),
    (b"{\\rtf", ("a document in rich text (RTF)", "save it as plain text")),
    (b"\x89PNG", ("a picture (PNG)", ORIGINAL)),
    (b"\xff\xd8\xff", ("a picture (JPEG)", ORIGINAL)),
    (b"\xff\xfe\0\0", ("text in UTF-32", "save it as UTF-8")),
    (b"version https://git-lfs", ("a pointer of Git LFS", "fetch the file itself with git lfs pull")),
];

/// By the name of a member.
const ZIPPED: [(&str, Foreign); 4] = [
    ("opendocument.spreadsheet", ("an OpenDocument spreadsheet (ods)", SAVE)),
    ("xl/work", ("an Excel workbook (xlsx)", SAVE)),
    ("Index/Document.iwa", ("a document of Numbers", SAVE)),
    ("word/document", ("a Word document", ORIGINAL)),
];

const PBS: Foreign = (
    "an accounting log of PBS or Torque",
    "make a table in CSV of its E records, with the columns qtime, start, end and ncpus",
);
const GRID_ENGINE: Foreign = (
    "accounting of Grid Engine (SGE)",
    "make a table in CSV of it, with the columns submission_time, start_time, end_time and slots",
);
const SITE: Foreign = ("a site file", "give it beside a file of jobs, on the command line with --site");
const SCENARIO: Foreign = ("a scenario", "play it with switchyard run");

/// By texts that all stand in them.
const JSON: [(&[&str], Foreign); 15] = [
    (&["\"steps\"", "\"scenario\""], ("a lab", "play it with switchyard lab")),
    (&["\"version\"", "\"interventions\""], SCENARIO),
    (&["\"version\"", "\"workload\""], SCENARIO),
    (&["\"version\"", "\"replicas\""], SCENARIO),
    (
        &["\"subtime\"", "\"req_ops\""],
        (
            "a workload of IRMaSim: it lacks Batsim's members profiles, res and profile, and has operations in place of runtimes",
            "give the log that it was made from, or a table with the columns submit, runtime and procs",
        ),
    ),
    (&["\"pbs_version\""], ("the output of PBS's qstat in JSON", TABLE)),
    (&["\"COMMAND\"", "\"RECORDS\""], ("the output of LSF's bjobs in JSON", TABLE)),
    (
        &["\"apiVersion\""],
        (
            "an object of Kubernetes",
            "give the output of kubectl get nodes,pods -A -o json to switchyard now or switchyard lab",
        ),
    ),
    (&["\"cell_type\""], ("a Jupyter notebook", ORIGINAL)),
    (&["\"traceEvents\""], ("a trace for Perfetto", ORIGINAL)),
    (&["\"partitions\"", "\"name\""], SITE),
    (&["\"associations\""], SITE),
    (&["\"reservations\""], SITE),
    (&["\"licences\""], SITE),
    (&["\"qos\": ["], SITE),
];
const TEXT: [(&[&str], Foreign); 16] = [
    (&[";E;", "qtime="], PBS),
    (&[";S;", "qtime="], PBS),
    (&[";Q;", ";queue="], PBS),
    (&["Job Id: ", "job_state = "], ("the output of PBS's qstat -f", TABLE)),
    (&["Time Use", "Queue"], ("the output of PBS's qstat", TABLE)),
    (&["\"JOB_FINISH"], ("an accounting log of LSF (lsb.acct)", TABLE)),
    (&["\"JOB_NEW\""], ("an event log of LSF (lsb.events)", TABLE)),
    (&["Job <", "User <"], ("the output of LSF's bacct or bhist", TABLE)),
    (&["FROM_HOST", "EXEC_HOST"], ("the output of LSF's bjobs", TABLE)),
    (&["\nqname ", "\njobnumber "], GRID_ENGINE),
    (&["ClusterId = ", "QDate = "], ("a history of HTCondor", TABLE)),
    (&["JobId=", "JobState=", "ProcCnt="], ("Slurm's log of completed jobs (jobcomp)", SACCT)),
    (&["] ", "_slurm_rpc_"], ("a log of slurmctld", SACCT)),
    (&["#SBATCH"], ("a batch script", SACCT)),
    (&["INSERT INTO "], ("an SQL dump", TABLE)),
    (&["<?xml", "spreadsheet"], ("a spreadsheet in XML", SAVE)),
];

pub(crate) fn refusal(file: &str, (kind, remedy): Foreign) -> ReadError {
    ReadError::OtherKind { file: file.to_owned(), kind, remedy }
}

pub(crate) fn binary(head: &[u8]) -> Option<Foreign> {
    let has_member = |name: &str| {
        head.starts_with(b"PK\x03\x04") && head.windows(name.len()).any(|part| part == name.as_bytes())
    };
    match head {
        [0x80, 4 | 5, 0x95, ..] => Some(("a pickle of Python", TABLE)),
        _ if head.get(257..262) == Some(b"ustar") && head.contains(&0) => Some(("a tar archive", UNPACK)),
        _ => ZIPPED
            .iter()
            .find(|(name, _)| has_member(name))
            .map(|(_, kind)| *kind)
            .or_else(|| binary_by_start(head)),
    }
}

fn binary_by_start(head: &[u8]) -> Option<Foreign> {
    BINARY.iter().find(|(start, _)| head.starts_with(start)).map(|(_, kind)| *kind)
}

fn by_marks(head: &str, kinds: &[(&[&str], Foreign)]) -> Option<Foreign> {
    kinds.iter().find(|(marks, _)| marks.iter().all(|mark| head.contains(mark))).map(|(_, kind)| *kind)
}

/// For a text that begins with `{` or `[`.
pub(crate) fn json(head: &str) -> Option<Foreign> {
    let is_object = |line: &&str| line.starts_with('{') && line.trim_end().ends_with('}');
    if head.lines().take(2).filter(is_object).count() == 2 {
        return Some((
            "JSON Lines",
            "write it as CSV, as with pandas.read_json(FILE, lines=True).to_csv('jobs.csv')",
        ));
    }
    by_marks(head, &JSON).or(head.starts_with('[').then_some(("a list in JSON", TABLE)))
}

/// JSON that is nothing else.
pub(crate) const OTHER_JSON: Foreign = (
    "JSON, but neither from sacct --json, nor jobs that switchyard wrote, nor a workload with Batsim's members jobs and profiles",
    TABLE,
);

pub(crate) fn text(head: &str) -> Option<Foreign> {
    let first =
        head.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with('#')).unwrap_or("");
    let words = || first.split_whitespace();
    let is_state = |word| {
        is_among(
            word,
            "completed failed timeout cancelled cancelled+ running pending node_fail out_of_me+ preempted",
        )
    };
    by_marks(head, &TEXT).or(if first.contains('|') {
        None
    } else if words().any(is_job_id) && words().any(is_state) {
        Some(("the output of sacct without --parsable2 and without a header", "write it with sacct --parsable2, or add a line with the names of its columns, as JobID Submit Start End NCPUS"))
    } else if first.matches(':').count() >= 42 {
        Some(GRID_ENGINE)
    } else if first.starts_with("<?xml") && !head.contains("<html") {
        Some(("XML", TABLE))
    } else {
        None
    })
}
