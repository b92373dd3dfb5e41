//! Reads a Slurm site's past node events and reservations, as `sacctmgr show event` and `sacctmgr show reservation`
//! print them.
//!
//! Both are tables with a header, in parsable or fixed-width form, and with any choice of columns. Timestamps are read as
//! UTC, like those of sacct.
//!
//! A job runs in the reservation that its `Reservation` column names. If it is late in the replay, it can still use
//! those nodes after the reservation ends. If no job names a reservation, an `Accounts` column of the reservations
//! decides instead. Slurm prints `Associations` as IDs, which can't be matched. A job that doesn't fit on its
//! reservation's nodes runs outside it, and is counted.
//!
//! | nodes | what the simulated cluster loses |
//! |---|---|
//! | The names are those of `slurm.conf` or `--fleet` | Those nodes. Other names are skipped and counted. |
//! | No name matches, or the cluster is generated or sized to fit the jobs | The same number of nodes. If the real cluster was larger, judging by the names and the cluster events' `TRES`, it loses the same share. |
//! | No name matches those of `slurm.conf` or `--fleet`, and there are only reservations without a `Cluster` column | Nothing, because they are probably another cluster's |
//! | A reservation has no `NodeNames`, as in the default format | The first unreserved nodes with as many CPUs as its `TRES` |
//! | A reservation has less than half of its nodes' CPUs | That share of its nodes, rounded up |
//!
//! # What each row does
//!
//! The table needs its header, `Start`, `End`, and a single cluster. The trace needs dates.
//!
//! A file of reservations is skipped if its `Cluster` column differs from the `ClusterName` in `slurm.conf`.
//! Without that column, another cluster's reservations can be recognized only by their node names.
//!
//! - **Node event:** No job starts on the node until the event ends, and its idle time counts as down. The
//!   scheduler doesn't see the event coming. Running jobs continue, because the trace already has the jobs that
//!   were killed.
//! - **Reservation:** Other jobs can use its nodes only if their time limits expire first. Each row is a period of
//!   its own, so changed and repeating reservations are followed.
//! - **`End` is `Unknown`:** It lasts until the last job of the trace ends.
//! - **Skipped and counted:** Cluster events, nodes in power saving, reservations without nodes, floating
//!   reservations, and rows outside the period of the trace.
//!
//! In a saved site, an event is a reservation named `outage:NUMBER`, and a past reservation is named
//! `recorded:NAME#NUMBER`.

use std::sync::Arc;

use switchyard_model::SimTime;
use switchyard_site::slurm_conf::expand_hosts;
use switchyard_text::error::{ReadError, wrong_field};
use switchyard_text::sheet::heading::{is_among, key};
use switchyard_text::sheet::{Cells, Dialect, Layout, Role, Sheet};
use switchyard_text::{Source, stamp};
use switchyard_workload::Report;

const START: &str = "start timestart";
const END: &str = "end timeend";
const NODES: &str = "nodename nodenames";
const TIME: &str = "a time such as 2026-01-14T09:30:00";
const WHOLE: &str = "a value that sacctmgr didn't truncate (export the file with --parsable2)";

/// Which command printed a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Table {
    /// `sacctmgr show event`.
    Events,
    /// `sacctmgr show reservation`.
    Reservations,
}

impl Table {
    pub(crate) fn of(head: &str) -> Option<Table> {
        Table::of_names(&layout(head)?.names)
    }

    fn of_names(names: &[String]) -> Option<Table> {
        let has = |words| place(names, words).is_some();
        if !has(START) || has("jobid jobidraw submit submittime runtime elapsed") {
            None
        } else if has("name") {
            (has(NODES) || has("tres unusedwall flags")).then_some(Table::Reservations)
        } else {
            (has(NODES) || has("clusternodes")).then_some(Table::Events)
        }
    }

    /// The command that exports the table with all useful columns.
    pub const fn command(self) -> &'static str {
        match self {
            Table::Events => {
                "sacctmgr --parsable2 show event Start=DATE format=NodeName,Start,End,State,Reason,TRES"
            }
            Table::Reservations => {
                "sacctmgr --parsable2 show reservation Clusters=NAME Start=DATE \
                 format=Cluster,Name,Start,End,NodeNames,TRES,Flags"
            }
        }
    }

    /// What one row is called.
    pub const fn noun(self) -> &'static str {
        match self {
            Table::Events => "node event",
            Table::Reservations => "reservation",
        }
    }
}

/// A period in which nodes were out of service or reserved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Period {
    /// Its line in the file.
    pub line: u64,
    /// The reservation's name, which ends in `+` if sacctmgr truncated it. Empty for an event.
    pub name: Arc<str>,
    /// When it began, as Unix time.
    pub start: SimTime,
    /// When it ended, or `None` if it hadn't ended at the time of the export.
    pub end: Option<SimTime>,
    /// The names of its nodes. A reservation has none if the table has no such column.
    pub nodes: Vec<String>,
    /// The CPUs in its TRES, or 0 if that is unknown.
    pub cpus: u32,
    /// The accounts that could use the reservation, if the table has their names.
    pub accounts: Vec<Arc<str>>,
}

/// The contents of one file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Downtime {
    /// The file's name.
    pub file: String,
    /// Which command printed it.
    pub table: Table,
    /// The cluster that its rows belong to. It is empty without that column, and ends in `+` if sacctmgr truncated it.
    pub cluster: String,
    /// The periods, in the order of the file. A reservation has one for each time that it was changed or repeated.
    pub periods: Vec<Period>,
    /// The most nodes that the whole cluster registered, or 0 if no row says.
    pub cluster_nodes: u32,
    /// The most CPUs that the whole cluster registered, or 0 if no row says.
    pub cluster_cpus: u32,
    /// Sentences about the rows that were skipped.
    pub notes: Vec<String>,
}

fn place(names: &[String], words: &str) -> Option<usize> {
    names.iter().position(|name| is_among(&key(name), words))
}

fn layout(head: &str) -> Option<Layout> {
    Layout::find(head, None, &|names| Table::of_names(names).is_some())
}

fn role(name: &str) -> Role {
    match key(name).as_str() {
        "start" | "timestart" => Role::Submit,
        "end" | "timeend" => Role::End,
        "reason" => Role::FreeText,
        "tres" => Role::List,
        _ => Role::Text,
    }
}

/// One row, with its cells by column name.
struct Row<'a> {
    file: &'a str,
    layout: &'a Layout,
    cells: &'a Cells,
}

impl Row<'_> {
    fn get(&self, column: &str) -> &str {
        place(&self.layout.names, column).map_or("", |place| self.cells.get(place))
    }

    fn wrong(&self, column: &str, expected: &'static str) -> ReadError {
        let place = place(&self.layout.names, column).unwrap_or(0);
        wrong_field(
            self.file,
            self.cells.line,
            place + 1,
            self.layout.name(place),
            expected,
            self.get(column),
        )
    }

    /// A count in the TRES. `cpu=2K` is 2048, and a truncated count is unknown.
    fn tres(&self, name: &str) -> u32 {
        let count = self.get("tres").split(',').find_map(|item| item.strip_prefix(name)?.strip_prefix('='));
        let count = count.unwrap_or_default();
        let (digits, unit) = count.strip_suffix('K').map_or((count, 1), |digits| (digits, 1024));
        digits.parse::<u32>().map_or(0, |count| count.saturating_mul(unit))
    }

    fn period(&self) -> Result<Period, ReadError> {
        let start = stamp(self.get(START)).ok_or_else(|| self.wrong(START, TIME))?;
        let end = match self.get(END) {
            end if end.is_empty() || is_among(end, "unknown none") => None,
            end => Some(stamp(end).ok_or_else(|| self.wrong(END, TIME))?),
        };
        let nodes = match self.get(NODES) {
            list if is_among(list, "(null) none") => Vec::new(),
            list if list.ends_with('+') => return Err(self.wrong(NODES, WHOLE)),
            list => expand_hosts(list).ok_or_else(|| self.wrong(NODES, "a host list such as gpu[01-04]"))?,
        };
        // Slurm prints associations as IDs, which say nothing about a job's account.
        let accounts = self.get("accounts assocs associations").split(',');
        let accounts = accounts.filter(|name| name.starts_with(char::is_alphabetic)).map(Arc::from).collect();
        let (line, name, cpus) = (self.cells.line, self.get("name").into(), self.tres("cpu"));
        Ok(Period { line, name, start, end, nodes, cpus, accounts })
    }

    /// Why the row takes no nodes away, if it doesn't.
    fn reason_to_skip(&self, table: Table, period: &Period) -> Option<&'static str> {
        let state = self.get("state").to_ascii_lowercase();
        let is_off = self.get("reason").eq_ignore_ascii_case("powered down")
            || state.starts_with("idle") && state.ends_with(['~', '%']);
        let has_names = place(&self.layout.names, NODES).is_some();
        Some(match table {
            Table::Events if period.nodes.is_empty() => "an event of the whole cluster, not a node; skipped",
            Table::Events if is_off => "powered down to save energy, but available to jobs; skipped",
            Table::Reservations if period.nodes.is_empty() && (has_names || period.cpus == 0) => {
                "a reservation without nodes, such as one for licenses; skipped"
            }
            _ if self.get("flags").contains("TIME_FLOAT") => "a floating reservation never begins; skipped",
            _ if period.end.is_some_and(|end| end <= period.start) => "doesn't end after it starts; skipped",
            _ => return None,
        })
    }
}

impl Downtime {
    /// Reads either table. `name` is the file name used in messages.
    ///
    /// # Errors
    /// When the file is neither table, or a row is invalid.
    pub fn read(name: &str, text: &str) -> Result<Downtime, ReadError> {
        let refusal = |kind, remedy| ReadError::other_kind(name, (kind, remedy));
        let mut source = Source::of_text(name, text)?.non_empty()?;
        let found = layout(source.head()).and_then(|layout| Some((Table::of_names(&layout.names)?, layout)));
        let (table, layout) = found.ok_or_else(|| {
            refusal(
                "not a table of node events or reservations",
                "export it with sacctmgr --parsable2 show event or show reservation, and keep the header line",
            )
        })?;
        if place(&layout.names, END).is_none() {
            return Err(refusal("a sacctmgr table without an End column", "add End to format="));
        }
        if place(&layout.names, NODES).or(place(&layout.names, "tres clusternodes")).is_none() {
            return Err(refusal("a sacctmgr table without nodes", "add NodeNames and TRES to format="));
        }
        let roles: Vec<Role> = layout.names.iter().map(|name| role(name)).collect();
        let mut sheet = Sheet::open(&mut source, &layout, &roles, Dialect::Slurm)?;
        let (mut periods, mut cluster_nodes, mut cluster_cpus) = (Vec::new(), 0, 0);
        let (mut cells, mut cluster) = (Cells::default(), None);
        while sheet.next(&mut cells)? {
            sheet.check(&cells)?;
            let row = Row { file: name, layout: &layout, cells: &cells };
            if cluster.get_or_insert_with(|| row.get("cluster").to_owned()) != row.get("cluster") {
                return Err(row.wrong("cluster", "a single cluster (export the file with Clusters=NAME)"));
            }
            let period = row.period()?;
            if table == Table::Events && period.nodes.is_empty() {
                cluster_nodes = row.tres("node").max(cluster_nodes);
                cluster_cpus = period.cpus.max(cluster_cpus);
            }
            match row.reason_to_skip(table, &period) {
                Some(reason) => sheet.notes.add(reason, cells.line, row.get(START)),
                None => periods.push(period),
            }
        }
        let mut report = Report::default();
        report.notes.extend(sheet.finish());
        Ok(Downtime {
            file: name.to_owned(),
            table,
            cluster: cluster.unwrap_or_default(),
            periods,
            cluster_nodes,
            cluster_cpus,
            notes: report.notes,
        })
    }
}
