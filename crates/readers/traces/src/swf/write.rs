//! Writes jobs in the Standard Workload Format 2.2.
//!
//! If the jobs came from an SWF trace, its comments and extra fields are kept where they still apply. Names
//! become numbers, with a header comment for each.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::sync::Arc;

use switchyard_model::{CollectTree, Job, JobSpec, Oracle, SharedSort, SimDuration};
use switchyard_workload::{Recorded, Status, SwfFields, Workload};

use crate::write::{Lost, WriteReport, given_limit, seconds};

/// The header labels that are regenerated.
const OWN_LABELS: [&str; 2] = ["maxjobs", "maxrecords"];
const UNKNOWN: &str = "-1";
/// The start of the comment that tells our files from the traces that they were converted from.
const CONVERSION: &str = " Conversion: switchyard, from ";

pub(crate) fn is_written(head: &str) -> bool {
    head.lines().map_while(|line| line.strip_prefix(';')).any(|comment| comment.starts_with(CONVERSION))
}

pub(crate) fn write(workload: &Workload, out: &mut dyn Write) -> io::Result<WriteReport> {
    let numbers = Numbers::of(workload);
    header(workload, &numbers, out)?;
    let mut report = WriteReport::default();
    for (index, job) in workload.jobs.iter().enumerate() {
        out.write_all(row(workload, index, job, &numbers).as_bytes())?;
        report.count(job, &LOST);
    }
    Ok(report)
}

/// What the format can't store.
const LOST: [Lost; 5] = [Lost::Gpus, Lost::Nodes, Lost::QosFactor, Lost::OtherTerms, Lost::Profile];

fn header(workload: &Workload, numbers: &Numbers, out: &mut dyn Write) -> io::Result<()> {
    let jobs = workload.jobs.len();
    let comments = workload.swf.as_ref().map_or(&[][..], |rest| &rest.comments);
    let labels: BTreeSet<String> = comments.iter().filter_map(|comment| label(comment)).collect_tree();
    for comment in comments.iter().filter(|comment| !is_own(comment)) {
        writeln!(out, ";{comment}")?;
    }
    if !labels.contains("version") {
        writeln!(out, "; Version: 2.2")?;
    }
    if !comments.iter().any(|comment| comment.starts_with(CONVERSION)) {
        writeln!(out, ";{CONVERSION}{}", workload.name.replace(char::is_control, " "))?;
    }
    let mut say = |name: &str, value: &str| {
        if labels.contains(&name.to_ascii_lowercase()) && !OWN_LABELS.contains(&&*name.to_ascii_lowercase()) {
            return Ok(());
        }
        writeln!(out, "; {name}: {value}")
    };
    say("MaxJobs", &jobs.to_string())?;
    say("MaxRecords", &jobs.to_string())?;
    if let Some(unix_start) = workload.unix_start {
        say("UnixStartTime", &(unix_start + offset(workload).as_micros() / 1_000_000).to_string())?;
    }
    if let Some(procs) = workload.declared_procs {
        say("MaxNodes", &procs.to_string())?;
        say("MaxProcs", &procs.to_string())?;
    }
    for (name, list) in [
        ("Partition", &numbers.partitions),
        ("QOS", &numbers.qos),
        ("User", &numbers.users),
        ("Group", &numbers.groups),
    ] {
        for (named, number) in list.named() {
            writeln!(out, "; {name}: {number} {}", named.replace(char::is_control, " "))?;
        }
    }
    Ok(())
}

fn label(comment: &str) -> Option<String> {
    Some(comment.split_once(':')?.0.trim().to_ascii_lowercase())
}

fn is_own(comment: &str) -> bool {
    label(comment).is_some_and(|label| OWN_LABELS.contains(&&*label))
}

/// The offset to subtract from times: the first submission if they are Unix times, and otherwise zero.
fn offset(workload: &Workload) -> SimDuration {
    if workload.unix_start == Some(0) {
        SimDuration::from_micros(workload.origin.as_micros())
    } else {
        SimDuration::ZERO
    }
}

fn row(workload: &Workload, index: usize, job: &Job, numbers: &Numbers) -> String {
    let spec = &job.spec;
    let recorded = workload.recorded(index);
    let rest = workload.swf_fields(index);
    let origin =
        SimDuration::from_micros(workload.origin.as_micros().saturating_sub(offset(workload).as_micros()));
    let runtime = Oracle::new().runtime(&job.truth);
    let (allocated, requested) = procs(spec, rest);
    let partition = or_unknown(numbers.partitions.number(spec.terms.partition.as_ref()));
    let queue = or_unknown(numbers.qos.number(spec.terms.qos.as_ref()));
    let fields = [
        spec.id.0.to_string(),
        seconds((spec.submit + origin).as_micros()),
        or_unknown(recorded.wait.map(|wait| seconds(wait.as_micros()))),
        seconds(runtime.as_micros()),
        allocated,
        or_unknown(rest.map(|rest| rest.cpu_secs)),
        or_unknown(rest.map(|rest| rest.used_memory)),
        requested,
        or_unknown(given_limit(spec, recorded, runtime)),
        rest.map_or_else(|| memory(spec), |rest| rest.memory.to_string()),
        status(recorded).to_owned(),
        or_unknown(numbers.users.number(Some(&spec.user))),
        or_unknown(numbers.groups.number(Some(&spec.account))),
        or_unknown(rest.map(|rest| rest.executable)),
        rest.map(|rest| rest.queue).filter(|_| queue == UNKNOWN).map_or(queue, |queue| queue.to_string()),
        rest.map(|rest| rest.partition)
            .filter(|_| partition == UNKNOWN)
            .map_or(partition, |partition| partition.to_string()),
        or_unknown(rest.map(|rest| rest.preceding)),
        or_unknown(rest.map(|rest| rest.think_secs)),
    ];
    fields.join(" ") + "\n"
}

fn or_unknown(value: Option<impl ToString>) -> String {
    value.map_or_else(|| UNKNOWN.to_owned(), |value| value.to_string())
}

/// The allocated and requested processors. The original values are kept if they still match the job.
fn procs(spec: &JobSpec, rest: Option<&SwfFields>) -> (String, String) {
    let total = spec.shape.total().cpus;
    let both = || (total.to_string(), total.to_string());
    let Some(rest) = rest else { return both() };
    let read = if rest.requested > 0.0 { rest.requested } else { rest.allocated };
    let read = if read > 0.0 { read } else { 1.0 };
    if read.to_bits() == f64::from(total).to_bits() {
        (rest.allocated.to_string(), rest.requested.to_string())
    } else {
        both()
    }
}

/// Memory in KB per processor.
fn memory(spec: &JobSpec) -> String {
    let total = spec.shape.total();
    if total.memory_mib == 0 || total.cpus == 0 {
        return UNKNOWN.to_owned();
    }
    (total.memory_mib.saturating_mul(1024) / u64::from(total.cpus)).to_string()
}

const fn status(recorded: Recorded) -> &'static str {
    match recorded.status {
        Status::Unknown => UNKNOWN,
        Status::Completed => "1",
        Status::Cancelled => "5",
        Status::Failed | Status::TimedOut | Status::NodeFailed | Status::Preempted | Status::OutOfMemory => {
            "0"
        }
    }
}

/// The numbers of all names.
#[derive(Debug)]
struct Numbers {
    users: List,
    groups: List,
    partitions: List,
    qos: List,
}

impl Numbers {
    fn of(workload: &Workload) -> Numbers {
        let jobs = || workload.jobs.iter().enumerate();
        let known =
            |index, field: fn(&SwfFields) -> f64| workload.swf_fields(index).map(field).filter(|&n| n >= 0.0);
        Numbers {
            users: List::of(Some('u'), jobs().map(|(_, job)| (Some(&job.spec.user), None))),
            groups: List::of(Some('g'), jobs().map(|(_, job)| (Some(&job.spec.account), None))),
            partitions: List::of(
                None,
                jobs().map(|(index, job)| {
                    (job.spec.terms.partition.as_ref(), known(index, |rest| rest.partition))
                }),
            ),
            qos: List::of(
                None,
                jobs().map(|(index, job)| (job.spec.terms.qos.as_ref(), known(index, |rest| rest.queue))),
            ),
        }
    }
}

/// Numbers of the names of one kind.
#[derive(Debug)]
struct List {
    /// The prefix of generated names, such as the `u` of `u12`.
    letter: Option<char>,
    numbers: BTreeMap<Arc<str>, u64>,
}

impl List {
    /// Numbers the names. A name such as `u12` keeps its number, and so does one that had a number in the trace. The
    /// others get unused numbers, in order of appearance.
    fn of<'a>(
        letter: Option<char>,
        names: impl Iterator<Item = (Option<&'a Arc<str>>, Option<f64>)>,
    ) -> List {
        let (mut taken, mut others, mut seen) = (BTreeSet::new(), Vec::new(), BTreeSet::new());
        let mut numbers = BTreeMap::new();
        for (name, known) in names {
            let known = known.map(|known| known as u64);
            taken.extend(known);
            let Some(name) = name.filter(|name| !is_unknown(name)) else { continue };
            match (own_number(letter, name), known) {
                (Some(number), _) => drop(taken.insert(number)),
                (None, Some(number)) => drop(numbers.insert(Arc::clone(name), number)),
                (None, None) => {
                    if seen.insert(Arc::clone(name)) {
                        others.push(Arc::clone(name));
                    }
                }
            }
        }
        let free = (1u64..).filter(|number| !taken.contains(number));
        let others = others.into_iter().filter(|name| !numbers.contains_key(name)).collect::<Vec<_>>();
        numbers.extend(others.into_iter().zip(free));
        List { letter, numbers }
    }

    fn number(&self, name: Option<&Arc<str>>) -> Option<u64> {
        let name = name.filter(|name| !is_unknown(name))?;
        self.numbers.get(name).copied().or_else(|| own_number(self.letter, name))
    }

    /// The names that can't be derived from their number, sorted by number.
    fn named(&self) -> Vec<(&str, u64)> {
        let mut named: Vec<(&str, u64)> =
            self.numbers.iter().map(|(name, &number)| (&**name, number)).collect();
        named.shared_sort_by_key(|&(_, number)| number);
        named
    }
}

fn is_unknown(name: &str) -> bool {
    name.is_empty() || name == "unknown"
}

/// The 12 of `u12`, if formatting that number gives the same name again.
fn own_number(letter: Option<char>, name: &str) -> Option<u64> {
    let digits = name.strip_prefix(letter?)?;
    let number: u64 = digits.parse().ok()?;
    // Up to 2^53 a reader's float holds every whole number.
    (number <= 1 << 53 && number.to_string() == digits).then_some(number)
}
