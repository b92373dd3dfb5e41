//! Detects the kind of a snapshot file, and converts all its forms to records.

mod cells;
mod columns;
mod count;
mod headings;
mod implied;
mod json;
mod kubernetes;
mod limits;
mod outdated;
mod pairs;
mod paste;
mod priorities;
mod settings;
mod text;
mod unread;
mod wrapped;

use std::sync::Arc;

use super::assumptions::Assumptions;
use super::exact::Exact;
use super::record::Record;
use super::{Part, Result, SnapshotError};
use crate::kubernetes::{ClusterState, has_tiers, yaml};
use crate::parse::entries;
use crate::parse::json::{failure, has_member, is_json};
use crate::snapshot::cautions;

const FILE_MAX_MIB: usize = 1024;

/// What a record is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Job,
    Node,
    Partition,
    Reservation,
    Licence,
    Switch,
    Qos,
    Association,
    /// A row of `sprio`.
    Priority,
    /// When a file was written: `Time` with `Zone`, or `NotBefore`.
    Moment,
}

impl Kind {
    fn part(self) -> Part {
        match self {
            Kind::Job | Kind::Priority => Part::Queue,
            Kind::Node => Part::Nodes,
            Kind::Partition => Part::Partitions,
            Kind::Reservation => Part::Reservations,
            Kind::Licence => Part::Licences,
            Kind::Switch | Kind::Moment => Part::Configuration,
            Kind::Qos | Kind::Association => Part::Limits,
        }
    }
}

/// The parsed contents of all input files.
#[derive(Debug, Default)]
pub(super) struct Input {
    records: [Vec<Record>; Kind::Moment as usize + 1],
    /// `scontrol show config`.
    pub(super) printed_settings: Record,
    /// The cluster's settings, whether they were printed or come from a `slurm.conf`.
    pub(super) settings: Record,
    pub(super) history: Option<(String, String)>,
    /// `scontrol show topoconf`, in a bundle.
    pub(super) topology_yaml: String,
    /// Whether the files include a queue, even an empty one.
    pub(super) has_queue: bool,
    pub(super) kubernetes: bool,
    /// The sets of nodes that jobs may use, indexed by a job's `NodeSet`.
    pub(super) node_sets: Vec<Vec<String>>,
    pub(super) exact: Exact,
    pub(super) pods: Option<ClusterState>,
    bundle: Option<Arc<str>>,
    /// The lines that look like jobs, but aren't part of a list.
    unread: Vec<Record>,
    /// The lists that `scontrol` said are empty.
    empty_lists: Vec<Part>,
    /// The columns of the tables of limits. Records leave out empty values.
    limit_columns: Vec<(Kind, String)>,
}

impl Input {
    pub(super) fn read(files: &[(&str, &str)], assumptions: &mut Assumptions) -> Result<Input> {
        count::check(files)?;
        let mut input = Input::default();
        let mut objects = kubernetes::Objects::default();
        for &(name, text) in files {
            if outdated::is_older_snapshot(text, files) {
                assumptions.about(outdated::REPLACED, name);
                continue;
            }
            let file = Arc::from(name);
            let refuse = |problem: &str| Err(SnapshotError(format!("{name} {problem}")));
            if text.len() > FILE_MAX_MIB << 20 {
                return refuse("is larger than 1 GiB; the snapshot script writes a much smaller file");
            }
            let Some(part) = part_of(text) else {
                return refuse(
                    "is not output from squeue, sinfo, scontrol show, sacctmgr show or kubectl get -o json or yaml; \
                     tables must include their header",
                );
            };
            input.has_queue |= matches!(part, Part::Queue | Part::Bundle);
            if part == Part::Kubernetes {
                objects.begin_file(name);
            }
            if part == Part::Kubernetes && (yaml::is_yaml(text) || !is_json(text)) {
                let read = yaml::each(name, text, &mut |entry, line| {
                    objects
                        .add(entry, Record::new(&file, line), &mut input, assumptions)
                        .map_err(|error| error.to_string())
                });
                read.map_err(|error| SnapshotError(error.to_string()))?;
                continue;
            }
            if !is_json(text) {
                text::read(&file, text, &mut input, assumptions)?;
                continue;
            }
            let (mut reported, mut count) = (None, 0);
            let read = entries::each(name, &mut text.as_bytes(), &mut |entry, line| {
                count += 1;
                reported = reported.take().or_else(|| failure(entry));
                match part {
                    Part::Kubernetes => objects
                        .add(entry, Record::new(&file, line), &mut input, assumptions)
                        .map_err(|error| error.to_string())?,
                    _ => input.add_json(entry, Record::new(&file, line)),
                }
                Ok(())
            });
            read.map_err(|error| SnapshotError(error.to_string()))?;
            match reported.map(|failure| switchyard_format::shown(&failure)) {
                Some(failure) if count == 1 => {
                    return refuse(&format!(
                        "contains only the Slurm error \"{failure}\"; run the command again"
                    ));
                }
                Some(failure) => {
                    assumptions.about(cautions::SLURM_ERROR, &failure);
                }
                None => {}
            }
        }
        objects.finish(&mut input, assumptions)?;
        input.report_unread(assumptions);
        input.drop_outdated(assumptions);
        input.merge_priorities(assumptions);
        input.interpret_over_subscribe();
        Ok(input)
    }

    /// Whether any list has a place for the names of nodes, even if it is empty.
    pub(super) fn names_nodes(&self) -> bool {
        !self.all(Kind::Node).is_empty() || self.all(Kind::Partition).iter().any(|one| !one.has("OmitsNodes"))
    }

    /// Whether the list of QOS or associations would show a setting with one of these names, if it were set.
    pub(super) fn could_show(&self, kind: Kind, keys: &[String]) -> bool {
        let mut columns = self.limit_columns.iter().filter(|column| column.0 == kind);
        !self.all(kind).is_empty() && (keys.is_empty() || columns.any(|(_, name)| keys.contains(name)))
    }

    /// Commands whose whole output is known to be in the files.
    pub(super) fn given_commands(&self) -> Vec<&'static str> {
        let has = |kind: Kind| !self.all(kind).is_empty() || self.empty_lists.contains(&kind.part());
        let has_nodes = has(Kind::Node) && self.all(Kind::Node).iter().all(|node| node.has("CPUAlloc"));
        let commands = [
            ("scontrol show licenses", has(Kind::Licence)),
            ("scontrol show reservation", has(Kind::Reservation) || self.is_bundle()),
            ("scontrol show node", has_nodes),
            ("scontrol -d show node", self.is_bundle()),
            ("scontrol show job", self.is_bundle()),
            ("scontrol -a show job", self.is_bundle()),
            ("scontrol -a -d show job", self.is_bundle()),
        ];
        commands.into_iter().filter(|(_, is_given)| *is_given).map(|(command, _)| command).collect()
    }

    /// Whether the snapshot script wrote the files.
    pub(super) const fn is_bundle(&self) -> bool {
        self.bundle.is_some()
    }

    /// In squeue's column, `NO` meant exclusive while ordinary jobs had `OK`. Since 26.05, ordinary jobs have `NO` too.
    fn interpret_over_subscribe(&mut self) {
        let release = self
            .printed_settings
            .get("SLURM_VERSION")
            .split('.')
            .next()
            .and_then(|year| year.parse::<u32>().ok());
        let jobs = &mut self.records[Kind::Job as usize];
        let is_older =
            release.map_or_else(|| jobs.iter().any(|job| job.get("OverSubscribe") == "OK"), |year| year < 26);
        for job in jobs.iter_mut().filter(|job| !is_older && job.has("ColumnSaysNo") && !job.has("Exclusive"))
        {
            job.add("Exclusive", "NO");
            job.add("MayBeExclusive", "1");
        }
    }

    pub(super) fn all(&self, kind: Kind) -> &[Record] {
        &self.records[kind as usize]
    }

    fn add(&mut self, kind: Kind, record: Record) {
        self.has_queue |= kind == Kind::Job;
        self.records[kind as usize].push(record);
    }
}

/// The part of a snapshot that a file contains, detected from its start. `None` for traces and for a `slurm.conf`.
pub fn part_of(head: &str) -> Option<Part> {
    let head = switchyard_text::head_of(head);
    if yaml::is_yaml(head) || has_tiers(head) {
        return Some(Part::Kubernetes);
    }
    if !is_json(head) {
        return text::part_of(head);
    }
    let signs = [
        ("submission", None),
        ("subtime", None),
        ("job_id job_state", Some(Part::Queue)),
        ("sinfo", Some(Part::Nodes)),
        ("name real_memory", Some(Part::Nodes)),
        ("nodes alloc_cpus", Some(Part::Nodes)),
        ("partitions maximums", Some(Part::Partitions)),
        ("partitions max_time_limit", Some(Part::Partitions)),
        ("reservations node_list", Some(Part::Reservations)),
        ("reservations meta", Some(Part::Reservations)),
        ("LicenseName", Some(Part::Licences)),
        ("jobs last_backfill", Some(Part::Queue)),
        ("metadata allocatable", Some(Part::Kubernetes)),
        ("metadata status capacity", Some(Part::Kubernetes)),
        ("metadata containers", Some(Part::Kubernetes)),
        ("apiVersion items", Some(Part::Kubernetes)),
        ("apiVersion kind", Some(Part::Kubernetes)),
        ("apiVersion metadata", Some(Part::Kubernetes)),
        ("items kind", Some(Part::Kubernetes)),
        ("items metadata", Some(Part::Kubernetes)),
        ("name limits max", Some(Part::Limits)),
        ("account user parent_account", Some(Part::Limits)),
        ("associations account max", Some(Part::Limits)),
    ];
    match signs.into_iter().find(|(members, _)| members.split(' ').all(|name| has_member(head, name))) {
        Some((_, part)) => part,
        // An empty queue of 21.08 or 22.05; accounting's plugin is `openapi/dbv0`.
        None => (has_member(head, "jobs") && head.contains("Slurm OpenAPI v0")).then_some(Part::Queue),
    }
}
