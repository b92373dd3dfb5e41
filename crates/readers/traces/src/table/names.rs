//! What a column can mean, and what such columns are called.
//!
//! # Adding a trace column or format
//!
//! Name a column in this file and `crates/readers/traces/src/table/columns.rs`, and read it in
//! `crates/readers/traces/src/table/job.rs`. Those of `sacct` are in `crates/readers/traces/src/sacct/`. Columns that the reader
//! doesn't use reach custom schedulers, unless `crates/readers/traces/src/input_rows.rs` hides them. A format needs its own module,
//! entries in `crates/readers/traces/src/lib.rs`, `crates/readers/traces/src/detect.rs` and `crates/readers/traces/src/kind/mod.rs`, and a
//! target in `fuzz/fuzz_targets/` and `fuzz/Cargo.toml`. A format that only the command reads, such as Parquet, goes in
//! `crates/readers/inputs/src/decode/` instead. Describe either in `docs/reference/formats.md`.

use std::sync::LazyLock;

use super::textbook::Textbook;
use switchyard_text::sheet::Role;
use switchyard_text::sheet::heading::{self, Unit};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    Id,
    Submit,
    Runtime,
    Start,
    End,
    LimitMinutes,
    Limit,
    Nodes,
    Tasks,
    Cpus,
    Procs,
    Gpus,
    MemoryMib,
    Tres,
    Gang,
    Priority,
    User,
    Account,
    Partition,
    Qos,
    QosFactor,
    Status,
    Wait,
    Profile,
    Segment,
    Switches,
    FewestNodes,
}

/// Each meaning with its standard names, of which the first is its own, and the keys of other usual names. Earlier ones are preferred.
#[rustfmt::skip]
pub(super) const MEANINGS: [(Meaning, Role, &str, &str); 27] = [
    (Meaning::Id, Role::Id, "id job_id jobid", "idjob jobnumber jobno jid cobaltjobid job"),
    (Meaning::Submit, Role::Submit, "submit submit_time submit_s timestamp",
        "submissiontime submission submitted submittedtime submittedat submitdate submissiondate submittimestamp timesubmit subtime \
         arrival arrivaltime queuedtimestamp queuedat qtime createdat created creationtime createtime qsubtime qdate ctime queued"),
    (Meaning::Runtime, Role::Runtime, "runtime duration duration_s run_time runtime_s",
        "elapsed elapsedtime elapsedraw executiontime exectime runningtime jobduration wallclockused walltimeused usedwalltime \
         resourcesusedwalltime ruwallclock remotewallclocktime elap"),
    (Meaning::Start, Role::Start, "",
        "start starttime started startedat jobcurrentstartdate startdate starttimestamp timestart startingtime begintime begin stime \
         began dispatch dispatched launch launched"),
    (Meaning::End, Role::End, "",
        "end endtime ended endedat enddate endtimestamp timeend finish finishtime finished finishedat completiontime completedat \
         completed completion stop stopped done obittime comptime"),
    (Meaning::LimitMinutes, Role::Number, "limit_minutes", "timelimitraw"),
    (Meaning::Limit, Role::OtherDuration, "limit limit_s time_limit walltime",
        "requestedtime requestedwalltime reqwalltime walltimereq wallclockreq wallclocklimit walllimit resourcelistwalltime hrt wall"),
    (Meaning::Nodes, Role::Count, "nodes",
        "nnodes numnodes nodenum nodecount numberofnodes numhosts nodesalloc numnodesalloc allocnodes nodesused nodesreq reqnodes \
         numnodesreq nodesrequested requestednodes resourcelistnodect nodect nexechost"),
    (Meaning::Tasks, Role::Count, "tasks n_tasks", "numtasks"),
    (Meaning::Cpus, Role::Count, "cpus", "cpuspernode corespernode procspernode ppn cpuspertask"),
    (Meaning::Procs, Role::Count, "procs",
        "processors nprocs nproc numprocs numprocessors numberofprocessors cores ncores numcores corecount cpucores numberofcores ncpus \
         numcpus numcpu cpunum cpucount numberofcpus totalcpus cpustotal totalcores alloccpus cpusalloc numcoresalloc coresused \
         allocatedprocessors reqcpus cpusreq reqprocs numcoresreq coresrequested processorsreq requestedprocessors requestedcpus \
         requestednumberofresources resourcelistncpus requestcpus slots nslots nallocslot nreqslot cpu"),
    (Meaning::Gpus, Role::Count, "gpus num_gpus gpus_per_node",
        "ngpus numgpu gpunum gpucount numberofgpus totalgpus gpustotal numgpusalloc allocgpus numgpusreq reqgpus gpusreq gpusrequested \
         requestedgpus requestgpus resourcelistngpus gpuspertask gresused gresalloc gpu allocgres reqgres gresreq \
         trespernode gres tresperjob"),
    (Meaning::MemoryMib, Role::Memory, "memory_mib mem_mib",
        "memorypernode mempernode totalmemory memorytotal memtotal reqmem memreq requestedmemory requestmemory resourcelistmem rmem ram"),
    (Meaning::Tres, Role::List, "", "tres tresalloc alloctres tresreq reqtres select resourcelistselect resourcelistnodes neednodes resourcelist resources"),
    (Meaning::Gang, Role::Count, "gang gang_size", ""),
    (Meaning::Priority, Role::Text, "priority", ""),
    (Meaning::User, Role::Text, "user", "username userid iduser uid owner usr usernamegenid"),
    (Meaning::Account, Role::Text, "account", "accountname project projectname projectnamegenid projname group groupid vc"),
    (Meaning::Partition, Role::Text, "partition", "partitionname queuename qname queue"),
    (Meaning::Qos, Role::Text, "qos", ""),
    (Meaning::QosFactor, Role::Number, "qos_factor", ""),
    (Meaning::Status, Role::Text, "status state", "jobstatus jobstate finalstate stat"),
    (Meaning::Wait, Role::Wait, "wait wait_s", "waittime waitingtime queuewait"),
    (Meaning::Profile, Role::Text, "profile", ""),
    (Meaning::Segment, Role::Text, "segment segment_size", ""),
    (Meaning::Switches, Role::Text, "switches", ""),
    (Meaning::FewestNodes, Role::Text, "fewest_nodes", ""),
];

/// The keys of all known names, to quickly reject cells that aren't column names.
static KEYS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let names = MEANINGS
        .iter()
        .flat_map(|(.., standard, usual)| standard.split_whitespace().chain(usual.split_whitespace()));
    names.flat_map(|name| [heading::parse(name).0, heading::key(name)]).collect()
});

/// How well a name fits a meaning, best first; with the place in the list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fit {
    Standard(usize),
    /// A standard name in other spelling, or with another unit.
    Respelled(usize),
    Usual(usize),
}

impl Meaning {
    pub(super) fn all() -> impl Iterator<Item = Meaning> {
        MEANINGS.iter().map(|(meaning, ..)| *meaning)
    }

    pub(super) fn name(self) -> &'static str {
        let (.., standard, usual) = MEANINGS[self as usize];
        if standard.is_empty() { usual } else { standard }.split(' ').next().unwrap_or("")
    }

    pub(super) fn role(self) -> Role {
        MEANINGS[self as usize].1
    }

    pub(super) fn is_size(self) -> bool {
        self.counts_cpus() || matches!(self, Meaning::Nodes | Meaning::Gpus | Meaning::Gang | Meaning::Tres)
    }

    pub(super) fn counts_cpus(self) -> bool {
        matches!(self, Meaning::Procs | Meaning::Cpus | Meaning::Tasks)
    }

    /// Whether a column with this meaning can have this unit. For example, `cpu_hours` isn't a CPU count.
    fn takes(self, unit: Unit) -> bool {
        let role = self.role();
        let is_time = role.is_moment() || role.is_duration();
        match unit {
            Unit::None => true,
            Unit::Mebibytes(_) => role == Role::Memory,
            Unit::Unknown => !role.is_duration() && !matches!(role, Role::Memory | Role::Number),
            _ => is_time,
        }
    }
}

/// What a column of this name means.
pub(super) fn meaning_of(name: &str) -> Option<(Meaning, Fit)> {
    let (key, unit) = heading::parse(name);
    if name.contains('%') {
        return None;
    }
    if !KEYS.contains(&key) {
        return with_affix(&key)
            .filter(|meaning| meaning.takes(unit))
            .map(|meaning| (meaning, Fit::Usual(usize::MAX)));
    }
    let has_key =
        |known: &str| known.trim_end_matches("_mib").bytes().filter(|&byte| byte != b'_').eq(key.bytes());
    MEANINGS.iter().find_map(|&(meaning, _, standard, usual)| {
        let place = |names: &str, is: &dyn Fn(&str) -> bool| names.split(' ').position(is);
        let other = || {
            place(standard, &has_key)
                .map(Fit::Respelled)
                .or_else(|| place(usual, &|known| known == key).map(Fit::Usual))
        };
        let exact = place(standard, &|known| known.eq_ignore_ascii_case(name)).map(Fit::Standard);
        Some((
            meaning,
            exact.or_else(|| {
                other()
                    .filter(|_| meaning.takes(unit) || meaning.role() == Role::Count && name.contains("(s)"))
            })?,
        ))
    })
}

/// Whether a column of this name says when a job ran, for how long, or how it ended.
pub(crate) fn is_outcome(name: &str) -> bool {
    use Meaning::{End, Runtime, Start, Status, Wait};
    matches!(meaning_of(name), Some((Runtime | Start | End | Wait | Status, _)))
}

/// The meaning of a known name with a word added, as in `Job Submit`, `start_ts` or `Used CPUs`.
fn with_affix(key: &str) -> Option<Meaning> {
    let known = |rest: &str| Some(meaning_of(KEYS.iter().find(|known| *known == rest)?)?.0);
    let of_job = key.strip_prefix("job").and_then(known).filter(|meaning| meaning.role().is_numeric());
    let count = || {
        let mut words = "used alloc allocated req requested".split(' ');
        let rest = words.find_map(|word| key.strip_prefix(word).or_else(|| key.strip_suffix(word)))?;
        match rest {
            "nodes" => Some(Meaning::Nodes),
            "cpus" | "ncpus" | "cores" | "procs" | "processors" => Some(Meaning::Procs),
            "gpus" | "ngpus" => Some(Meaning::Gpus),
            _ => None,
        }
    };
    of_job.or_else(count).or_else(|| {
        let endings = "time date datetime timestamp ts dt epoch unix at on".split(' ');
        endings
            .filter_map(|ending| known(key.strip_suffix(ending)?))
            .find(|meaning| meaning.role().is_moment())
    })
}

/// The first required meaning that the table lacks.
pub(super) fn missing(has: &dyn Fn(Meaning) -> bool) -> Option<Meaning> {
    let needs = [
        (Meaning::Submit, has(Meaning::Submit)),
        (Meaning::Runtime, has(Meaning::Runtime) || has(Meaning::Start) && has(Meaning::End)),
        (Meaning::Procs, Meaning::all().filter(|meaning| meaning.is_size()).any(has)),
    ];
    needs.into_iter().find(|(_, is_met)| !is_met).map(|(meaning, _)| meaning)
}

fn meanings(names: &[String]) -> Vec<(Meaning, Fit)> {
    names.iter().filter_map(|name| meaning_of(name)).collect()
}

/// Whether all required columns have standard names.
pub(crate) fn is_standard(names: &[String]) -> bool {
    let found = meanings(names);
    missing(&|wanted| {
        found.iter().any(|(meaning, fit)| *meaning == wanted && matches!(fit, Fit::Standard(_)))
    })
    .is_none()
}

/// Whether the header has the columns needed to read jobs.
pub(crate) fn recognises(names: &[String]) -> bool {
    is_complete(names) || Textbook::of(names).is_some()
}

/// Whether the names give each job a submit time, a runtime and a size.
pub(super) fn is_complete(names: &[String]) -> bool {
    let found = meanings(names);
    is_simulators(names) || missing(&|wanted| found.iter().any(|(meaning, _)| *meaning == wanted)).is_none()
}

/// Whether enough of the names are known to say which is missing.
pub(crate) fn resembles(names: &[String]) -> bool {
    meanings(names).iter().filter(|(meaning, _)| meaning.role().is_numeric()).count() >= 2
}

/// Whether this is the input format of ubccr's Slurm simulator.
pub(super) fn is_simulators(names: &[String]) -> bool {
    has_all(names, "dt wall_time wall_limit n_tasks")
}

pub(super) fn has_all(names: &[String], wanted: &str) -> bool {
    wanted.split(' ').all(|wanted| names.iter().any(|name| name == wanted))
}
