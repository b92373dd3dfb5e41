//! Identifies a dump's columns from its header, from the user's list, or from a known order.

use memchr::memchr_iter;
use switchyard_site::parse::constraints;

use switchyard_text::ReadError;
use switchyard_text::sheet::heading::{self, is_among};
use switchyard_text::sheet::{Role, date, duration, number};

use super::values;

/// The column orders of the headerless dumps that releases of XDMoD's `slurm-helper` write.
const XDMOD: [[&str; 2]; 5] = [
    ["QOS Account", "ReqTRES AllocTRES"],
    ["Account", "ReqGRES ReqTRES AllocTRES"],
    ["Account", "ReqGRES ReqTRES"],
    ["Account", "ReqTRES AllocTRES"],
    ["Account", "ReqGRES"],
];

/// A column that the reader uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    JobId,
    JobIdRaw,
    Cluster,
    User,
    Account,
    Submit,
    Start,
    Elapsed,
    ElapsedRaw,
    Timelimit,
    TimelimitRaw,
    State,
    NNodes,
    AllocNodes,
    NCpus,
    AllocCpus,
    ReqCpus,
    ReqMem,
    ReqTres,
    AllocTres,
    AllocGres,
    NodeList,
    Partition,
    Qos,
    Eligible,
    SubmitLine,
    Constraints,
    Reservation,
    ReqGres,
    End,
    Suspended,
    ReqNodes,
    SegmentSize,
}

const USED: [(&str, Column); 33] = [
    ("jobid", Column::JobId),
    ("jobidraw", Column::JobIdRaw),
    ("cluster", Column::Cluster),
    ("user", Column::User),
    ("account", Column::Account),
    ("submit", Column::Submit),
    ("start", Column::Start),
    ("elapsed", Column::Elapsed),
    ("elapsedraw", Column::ElapsedRaw),
    ("timelimit", Column::Timelimit),
    ("timelimitraw", Column::TimelimitRaw),
    ("state", Column::State),
    ("nnodes", Column::NNodes),
    ("allocnodes", Column::AllocNodes),
    ("ncpus", Column::NCpus),
    ("alloccpus", Column::AllocCpus),
    ("reqcpus", Column::ReqCpus),
    ("reqmem", Column::ReqMem),
    ("reqtres", Column::ReqTres),
    ("alloctres", Column::AllocTres),
    ("allocgres", Column::AllocGres),
    ("nodelist", Column::NodeList),
    ("partition", Column::Partition),
    ("qos", Column::Qos),
    ("eligible", Column::Eligible),
    ("submitline", Column::SubmitLine),
    ("constraints", Column::Constraints),
    ("reservation", Column::Reservation),
    ("reqgres", Column::ReqGres),
    ("end", Column::End),
    ("suspended", Column::Suspended),
    ("reqnodes", Column::ReqNodes),
    ("segmentsize", Column::SegmentSize),
];

/// The syntax of a column, used to realign a row whose text fields contain the separator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// Arbitrary text.
    Free,
    /// Requested features, which may be joined by the separator.
    Constraints,
    /// A timestamp, `Unknown` or `None`.
    Stamp,
    /// A duration, possibly with fractions.
    Duration,
    /// Digits.
    Number,
    /// Anything that has no separators.
    Other,
}

impl Kind {
    fn allows(self, field: &str) -> bool {
        match self {
            Kind::Free | Kind::Other => true,
            Kind::Constraints => constraints::plausible(field),
            Kind::Stamp => values::is_no_time(field) || values::stamp(field).is_some(),
            Kind::Duration => values::duration(field, true).is_some() || field == "INVALID",
            Kind::Number => number::is_digits(field) || values::count(field).is_some(),
        }
    }
}

fn kind_of(name: &str) -> Kind {
    match name {
        "jobname" | "comment" | "admincomment" | "systemcomment" | "submitline" => Kind::Free,
        "constraints" => Kind::Constraints,
        "submit" | "eligible" | "start" | "end" => Kind::Stamp,
        "elapsed" | "cputime" | "totalcpu" | "usercpu" | "systemcpu" | "suspended" | "reserved"
        | "planned" => Kind::Duration,
        "elapsedraw" | "cputimeraw" | "uid" | "gid" | "ncpus" | "nnodes" | "alloccpus" | "allocnodes"
        | "reqcpus" | "associd" | "dbindex" | "qosraw" => Kind::Number,
        _ => Kind::Other,
    }
}

/// The columns of a dump.
#[derive(Clone, Debug)]
pub(super) struct Columns {
    names: Vec<String>,
    kinds: Vec<Kind>,
    /// The index of each column of [`USED`], in the order of [`Column`].
    places: [Option<usize>; USED.len()],
    separator: String,
    /// Whether each row ends with a separator, as `sacct --parsable` writes it.
    closed: bool,
    /// Whether jobs that still run count.
    keep_running: bool,
}

impl Columns {
    /// The columns of a dump that begins with the line `first`, and whether that is a header.
    pub(super) fn of(
        file: &str,
        first: &str,
        named: Option<&[String]>,
        separator: &str,
        keep_running: bool,
    ) -> Result<(Columns, bool), ReadError> {
        let fields: Vec<&str> = first.trim_end_matches('\r').split(separator).collect();
        let has_header = fields.len() > 1 && fields.iter().any(|name| names_a_job(name));
        let columns = match named {
            Some(named) => Columns::named(named.iter().map(String::as_str)),
            None if has_header => Columns::named(fields.iter().copied()),
            None => {
                let unknown = || ReadError::NoHeader { file: file.to_owned(), found: fields.len() as u64 };
                Columns::named(known_order(&fields).ok_or_else(unknown)?.split(' '))
            }
        };
        columns.check(file)?;
        let closed = first.trim_end().ends_with(separator) && fields.len() == columns.len() + 1;
        Ok((Columns { closed, keep_running, separator: separator.to_owned(), ..columns }, has_header))
    }

    /// The columns of a dump whose rows are split by the caller.
    pub(super) fn of_names(file: &str, names: &[String], keep_running: bool) -> Result<Columns, ReadError> {
        let columns = Columns::named(names.iter().map(String::as_str));
        columns.check(file)?;
        Ok(Columns { keep_running, ..columns })
    }

    pub(super) fn roles(&self) -> Vec<Role> {
        let role = |(place, name): (usize, &String)| match key(name).as_str() {
            "end" => Role::End,
            key if key.contains("tres") => Role::List,
            key if kind_of(key) == Kind::Free => Role::FreeText,
            _ if !self.places.contains(&Some(place)) => Role::Text,
            "jobid" | "jobidraw" => Role::Id,
            "submit" => Role::Submit,
            "start" => Role::Start,
            "eligible" => Role::OtherMoment,
            "elapsed" => Role::Runtime,
            "timelimit" | "suspended" => Role::OtherDuration,
            "timelimitraw" | "reqnodes" | "segmentsize" => Role::Count,
            key if kind_of(key) == Kind::Number => Role::Count,
            _ => Role::Text,
        };
        self.names.iter().enumerate().map(role).collect()
    }

    /// The text in `column`, or an empty string if the dump doesn't have it.
    pub(super) fn field<'r>(&self, fields: &[&'r str], column: Column) -> &'r str {
        self.index(column).and_then(|index| fields.get(index)).map_or("", |field| field.trim_ascii())
    }

    /// Splits a row at every separator.
    pub(super) fn split<'r>(&self, row: &'r str) -> Vec<&'r str> {
        let row = row.trim_end_matches('\r');
        let mut fields = Vec::with_capacity(self.len() + 1);
        if let &[separator] = self.separator.as_bytes() {
            // Fields are short, so one search for all separators is faster than a new search per field.
            let mut from = 0;
            for at in memchr_iter(separator, row.as_bytes()) {
                fields.push(row.get(from..at).unwrap_or_default());
                from = at + 1;
            }
            fields.push(row.get(from..).unwrap_or_default());
        } else {
            fields.extend(row.split(self.separator.as_str()));
        }
        fields
    }

    /// How many fields [`split`](Self::split) would make.
    pub(super) fn count(&self, row: &str) -> usize {
        match self.separator.as_bytes() {
            &[separator] => 1 + memchr_iter(separator, row.as_bytes()).count(),
            _ => row.split(self.separator.as_str()).count(),
        }
    }

    pub(super) fn separator_len(&self) -> usize {
        self.separator.len()
    }

    fn named<'a>(names: impl Iterator<Item = &'a str>) -> Columns {
        // In a format list, a name may be followed by a width: `JobName%40`.
        let bare = |name: &str| name.split('%').next().unwrap_or("").trim().to_owned();
        let mut names: Vec<String> = names.map(bare).collect();
        if names.len() > 1 && names.last().is_some_and(String::is_empty) {
            names.pop();
        }
        let lower: Vec<String> = names.iter().map(|name| key(name)).collect();
        let lacks = |keys| !lower.iter().any(|key| is_among(key, keys));
        // These columns are only used when others are missing.
        let is_needed = |column| match column {
            Column::End => lacks("elapsed elapsedraw") || lacks("state"),
            Column::Suspended => lacks("elapsed elapsedraw"),
            Column::ReqNodes => lacks("nnodes allocnodes alloctres"),
            _ => true,
        };
        let mut places = [None; USED.len()];
        for (name, column) in USED.into_iter().filter(|&(_, column)| is_needed(column)) {
            places[column as usize] = lower.iter().position(|known| known == name);
        }
        let kinds = lower.iter().map(|name| kind_of(name)).collect();
        Columns { kinds, names, places, separator: String::new(), closed: false, keep_running: false }
    }

    fn check(&self, file: &str) -> Result<(), ReadError> {
        let needed: [(&[Column], &str); 5] = [
            (&[Column::JobId, Column::JobIdRaw], "JobID or JobIDRaw"),
            (&[Column::Submit], "Submit"),
            (
                &[Column::Elapsed, Column::ElapsedRaw, Column::Start],
                "Elapsed or ElapsedRaw (or both Start and End)",
            ),
            (&[Column::Elapsed, Column::ElapsedRaw, Column::End], "Elapsed, ElapsedRaw or End"),
            (
                &[Column::NCpus, Column::AllocCpus, Column::ReqCpus, Column::AllocTres, Column::ReqTres],
                "NCPUS, AllocCPUS, ReqCPUS, AllocTRES or ReqTRES",
            ),
        ];
        match needed.iter().find(|(any, _)| any.iter().all(|&column| self.index(column).is_none())) {
            Some((_, missing)) => Err(ReadError::MissingColumn { file: file.to_owned(), missing }),
            None => self.check_repeated(file),
        }
    }

    /// Rejects a header in which a used column occurs twice.
    fn check_repeated(&self, file: &str) -> Result<(), ReadError> {
        let count = |name: &str| self.names.iter().filter(|other| other.eq_ignore_ascii_case(name)).count();
        match self.places.iter().flatten().map(|&index| self.name(index)).find(|name| count(name) > 1) {
            Some(column) => {
                Err(ReadError::RepeatedColumn { file: file.to_owned(), line: 1, column: column.to_owned() })
            }
            None => Ok(()),
        }
    }

    /// Whether each row ends with a separator.
    pub(super) fn closed(&self) -> bool {
        self.closed
    }

    /// Whether jobs that still run count, with their runtime so far.
    pub(super) fn keeps_running(&self) -> bool {
        self.keep_running
    }

    pub(super) fn len(&self) -> usize {
        self.names.len()
    }

    pub(super) fn name(&self, index: usize) -> &str {
        self.names.get(index).map_or("", String::as_str)
    }

    /// The index of `column`, if the dump has it.
    pub(super) fn index(&self, column: Column) -> Option<usize> {
        self.places[column as usize]
    }

    /// The index of the job ID column.
    pub(super) fn id_index(&self) -> usize {
        self.index(Column::JobId).or_else(|| self.index(Column::JobIdRaw)).unwrap_or(0)
    }

    /// The unused columns, with their indexes.
    pub(super) fn unused(&self) -> impl Iterator<Item = (usize, &str)> {
        let used = |index| self.places.contains(&Some(index));
        self.names.iter().map(String::as_str).enumerate().filter(move |&(index, _)| !used(index))
    }

    /// The indexes of the columns that may contain the separator.
    pub(super) fn free_texts(&self) -> impl Iterator<Item = usize> {
        let may = |index: &usize| matches!(self.kinds.get(*index), Some(Kind::Free | Kind::Constraints));
        (0..self.kinds.len()).filter(may)
    }

    /// Whether the last column is free text.
    pub(super) fn ends_in_free_text(&self) -> bool {
        self.kinds.last() == Some(&Kind::Free)
    }

    /// Whether each field has its column's syntax, and `AllocCPUS` equals `NCPUS`.
    pub(super) fn plausible(&self, fields: &[&str]) -> bool {
        let field = |column| Some(*fields.get(self.index(column)?)?);
        let (one, other) = (field(Column::AllocCpus), field(Column::NCpus));
        (one.is_none() || other.is_none() || one == other)
            && fields.iter().zip(&self.kinds).all(|(field, kind)| field.is_empty() || kind.allows(field))
    }
}

/// Normalizes a column name, dropping its unit and any `%` width.
fn key(name: &str) -> String {
    heading::parse(name.split('%').next().unwrap_or("")).0
}

/// Whether these are columns of sacct, though perhaps too few.
pub(super) fn is_header(names: &[String]) -> bool {
    let is_known = |name: &&String| {
        let key = key(name);
        !name.contains('_') && (key == "jobname" || USED.iter().any(|(known, _)| *known == key))
    };
    let known = || names.iter().filter(is_known);
    recognises(names) || known().count() >= 3 && known().any(|name| names_a_job(name))
}

/// Whether these are columns of sacct rather than of any table, so that rows may be steps.
pub(crate) fn recognises(names: &[String]) -> bool {
    let keys: Vec<String> = names.iter().map(|name| key(name)).collect();
    let has = |wanted| keys.iter().any(|key| is_among(key, wanted));
    let is_as_printed = names.iter().any(|name| matches!(name.as_str(), "NCPUS" | "AllocCPUS" | "AllocTRES"));
    has("submit")
        && has("ncpus alloccpus reqcpus alloctres reqtres nnodes allocnodes")
        && (is_as_printed || has("jobid jobidraw"))
        && (is_as_printed
            || !has("runtime duration gpus ngpus numgpus procs cores limit walltime status queue"))
}

/// Whether a header has names that PBS, LSF or Grid Engine use, and none that only Slurm does.
pub(crate) fn is_from_other_scheduler(names: &[String]) -> bool {
    let has = |wanted| names.iter().any(|name| is_among(&key(name), wanted));
    has("queue qname ngpus walltime slots stat qtime ctime")
        && !has("partition alloctres reqtres alloccpus timelimit jobidraw")
}

/// Whether sacct could have printed this header, so that the advice to export it again makes sense.
pub(crate) fn resembles(names: &[String]) -> bool {
    names.iter().any(|name| is_among(&key(name), "jobid jobidraw jobname elapsed alloccpus alloctres maxrss"))
        && !names.iter().any(|name| name.contains([' ', '_']))
        && !is_from_other_scheduler(names)
}

pub(crate) fn names_a_job(name: &str) -> bool {
    is_among(&key(name), "jobid jobidraw")
}

/// The names of the columns, separated by blanks, if the row fits one of XDMoD's orders.
pub(super) fn known_order(fields: &[&str]) -> Option<String> {
    let fits = |(name, &text): (&str, &&str)| match name {
        "JobID" => values::is_job_id(text),
        "Submit" => date::parse(text).is_some() || number::any(text).is_some(),
        "State" => text.starts_with(char::is_alphabetic),
        "Elapsed" => duration::parse(text).is_some() || number::any(text).is_some(),
        "ReqGRES" | "Timelimit" => !text.contains('='),
        "ReqTRES" | "AllocTRES" => text.is_empty() || text.contains('='),
        _ => true,
    };
    let mut orders = XDMOD.iter().map(|[account, resources]| {
        format!(
            "JobID JobIDRaw Cluster Partition {account} Group GID User UID Submit Eligible Start End Elapsed ExitCode State \
             NNodes NCPUS ReqCPUS ReqMem {resources} Timelimit NodeList JobName"
        )
    });
    orders.find(|order| order.split(' ').count() <= fields.len() && order.split(' ').zip(fields).all(fits))
}
