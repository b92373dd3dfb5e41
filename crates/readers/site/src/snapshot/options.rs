//! A job's options beyond its size, and the requests and settings that the simulation doesn't follow.

use std::sync::Arc;

use switchyard_model::{JobSpec, SimDuration, SimTime, Site};

use super::access::PartitionAccess;
use super::assumptions::Assumptions;
use super::gaps::Affects;
use super::input::{Input, Kind};
use super::node_needs::SmallestNode;
use super::queue::Row;
use super::record::Record;
use super::request::Exclusion;
use super::site::SeenPartition;
use super::topology::Topologies;
use super::values::{self, UNLIMITED, narrow};
use crate::slurm_conf::is_neutral;

/// What the cluster as a whole adds to its jobs' options.
pub(super) struct Options<'a> {
    partitions: &'a [SeenPartition],
    /// The indexes of the site's reservations that have `Flags=MAGNETIC`.
    magnetic: Vec<usize>,
    site: &'a Site,
    smallest_node: SmallestNode,
    /// The time of the snapshot.
    now: SimTime,
    limits_billing: bool,
    topologies: &'a Topologies,
    pub(super) one_task_per_core: bool,
}

/// `--time-min`, in seconds.
pub(super) fn time_min(record: &Record) -> Option<u64> {
    record.seconds("TimeMin").ok().flatten().filter(|secs| (1..UNLIMITED).contains(secs))
}

impl<'a> Options<'a> {
    pub(super) fn of(
        input: &'a Input,
        partitions: &'a [SeenPartition],
        site: &'a Site,
        now: SimTime,
        topologies: &'a Topologies,
    ) -> Self {
        let is_magnetic = |name: &str| {
            let mut records = input.all(Kind::Reservation).iter();
            records.any(|one| one.get("ReservationName") == name && one.says("Flags", "MAGNETIC"))
        };
        let quotas = site.quotas.clone().unwrap_or_default();
        Options {
            partitions,
            magnetic: (0..site.reservations.len())
                .filter(|&place| is_magnetic(&site.reservations[place].name))
                .collect(),
            site,
            smallest_node: SmallestNode::of(input),
            now,
            limits_billing: quotas.limits.iter().any(|quota| &*quota.resource == "billing"),
            topologies,
            one_task_per_core: input
                .settings
                .get("SelectTypeParameters")
                .to_ascii_uppercase()
                .contains("ONE_TASK_PER_CORE"),
        }
    }

    pub(super) fn partition_of(&self, spec: &JobSpec) -> Option<&SeenPartition> {
        let name = spec.terms.partition.as_deref()?;
        self.partitions.iter().find(|one| one.record.get("PartitionName") == name)
    }

    /// The job's exclusivity setting, or else its partition's.
    fn exclusion(&self, row: &Row<'_>, spec: &JobSpec) -> Exclusion {
        match (Exclusion::of(row.record), self.partition_of(spec)) {
            (Exclusion::Nobody, Some(partition)) => Exclusion::of(&partition.record),
            (own, _) => own,
        }
    }

    /// Whether the job's partition doesn't allow its account or QOS. That takes a listing that shows both.
    pub(super) fn is_denied(&self, row: &Row<'_>, spec: &JobSpec) -> bool {
        row.record.has("Account")
            && row.record.has("QOS")
            && self
                .partition_of(spec)
                .is_some_and(|own| PartitionAccess::of(&own.record).denies(spec, self.site))
    }

    /// Sets the options that still matter while a job runs. Its `features` must be final.
    pub(super) fn set_lasting(&self, row: &Row<'_>, spec: &mut JobSpec) {
        if matches!(self.exclusion(row, spec), Exclusion::OtherUsers | Exclusion::OtherGroups) {
            spec.terms.options.exclusive_user = true;
        }
        if let Some(billing) = row.request.billing.filter(|_| self.limits_billing) {
            spec.terms.options.billing = Some(narrow(billing));
        }
    }

    /// Sets all options of a pending job.
    pub(super) fn set_pending(&self, row: &Row<'_>, spec: &mut JobSpec, assumptions: &mut Assumptions) {
        self.set_lasting(row, spec);
        self.set_topology(row, spec, assumptions);
        let (record, job) = (row.record, Affects::Job(&row.label));
        if let Some(least) = time_min(record).map(SimDuration::from_secs).filter(|least| *least < spec.limit)
        {
            spec.terms.options.time_min = Some(least);
        }
        if let Some((leader, _)) = row.label.split_once('+').filter(|_| record.has("HetJobId")) {
            spec.terms.options.heterogeneous_job = Some(leader.into());
        }
        let mut magnetic = self.magnetic.iter().map(|&place| &self.site.reservations[place]);
        if let Some(reservation) = magnetic.find(|one| spec.terms.reservation.is_none() && one.admits(spec)) {
            spec.terms.options.magnetic_reservation = Some(Arc::clone(&reservation.name));
        }
        for option in self.smallest_node.unmet(record) {
            assumptions.unmodeled(job, &format!("{option}, which may rule out some nodes"));
        }
        let own =
            self.site.reservations.iter().find(|one| spec.terms.reservation.as_ref() == Some(&one.name));
        let outlasts =
            own.is_some_and(|one| self.now < one.end && one.end < one.start.max(self.now) + spec.limit);
        let is_set = |key| !matches!(record.get(key), "" | "0" | "UNLIMITED" | "65534" | "32766");
        for (applies, what) in [
            (
                self.exclusion(row, spec) == Exclusion::OtherGroups,
                "--exclusive=mcs, so it is treated as --exclusive=user",
            ),
            (is_set("Contiguous") && row.request.nodes > 1, "--contiguous"),
            (is_set("Deadline"), "--deadline, after which Slurm cancels the job"),
            (is_set("CoreSpec") || is_set("ThreadSpec"), "--core-spec or --thread-spec"),
            (is_set("BurstBuffer"), "burst buffers"),
            (record.says("GresEnforceBind", "YES"), "--gres-flags=enforce-binding"),
            (outlasts, "a job that outlasts its reservation, which Slurm may start and then cancel"),
            (record.get("QOS").contains(','), "jobs with multiple QOS values, so the first one is used"),
        ] {
            if applies {
                assumptions.unmodeled(job, what);
            }
        }
    }

    fn set_topology(&self, row: &Row<'_>, spec: &mut JobSpec, assumptions: &mut Assumptions) {
        let record = row.record;
        let positive = |text| values::count(text).filter(|count| (1..UNLIMITED).contains(count)).map(narrow);
        let (switches, wait) = record.get("Switches").split_once('@').unwrap_or((record.get("Switches"), ""));
        let (segment, switches) = (positive(record.get("SegmentSize")), positive(switches));
        let is_exclusive = self.exclusion(row, spec) == Exclusion::Topology;
        if row.request.nodes > 1 {
            let name = self.partition_of(spec).map_or("", |partition| partition.record.get("Topology"));
            self.topologies.check(name, Affects::Job(&row.label), assumptions);
        }
        if !self.topologies.are_described() {
            if segment.or(switches).is_some() || is_exclusive {
                let sentence = "The job's options depend on the topology, which these files don't describe";
                assumptions.missing(Affects::Job(&row.label), sentence, "scontrol show topology");
            }
            return;
        }
        spec.terms.options.segment = segment;
        spec.terms.options.spread_segments = record.says("SpreadSegments", "Yes");
        spec.terms.options.consolidate_segments = record.says("ConsolidateSegments", "Yes");
        spec.terms.options.switches = switches;
        let wait = values::seconds(wait).filter(|secs| switches.is_some() && (1..UNLIMITED).contains(secs));
        spec.terms.options.switch_wait = wait.map(SimDuration::from_secs);
        spec.terms.options.exclusive_topology = is_exclusive;
    }
}

/// Notes that the preemption rules are unknown. Partitions show that jobs can be preempted, but only the configuration
/// says by whom.
pub(super) fn name_unknown_preemption(
    input: &Input,
    partitions: &[SeenPartition],
    assumptions: &mut Assumptions,
) {
    let tier = |one: &SeenPartition| one.record.count("PriorityTier").ok().flatten();
    let is_preemptible =
        |one: &&SeenPartition| ["REQUEUE", "CANCEL"].iter().any(|mode| one.record.says("PreemptMode", mode));
    let lowest = partitions.iter().filter(is_preemptible).map(tier).min();
    let Some(lowest) =
        lowest.filter(|_| !input.settings.has("PreemptType") && !input.settings.has("PreemptMode"))
    else {
        return;
    };
    let has_higher_tier = partitions.iter().any(|one| tier(one) > lowest);
    for one in partitions.iter().filter(|one| !has_higher_tier || tier(one) > lowest) {
        let sentence =
            "The job may be able to preempt others, but these files don't include the preemption rules";
        let affects = Affects::Partition(one.record.get("PartitionName"));
        assumptions.missing(affects, sentence, "scontrol show config");
    }
}

/// Notes the settings of the cluster and its partitions that change start times and aren't simulated.
pub(super) fn name_unmodeled(
    input: &Input,
    partitions: &[SeenPartition],
    topologies: &Topologies,
    assumptions: &mut Assumptions,
) {
    let of_partitions =
        partitions.iter().map(|one| (&one.record, Affects::Partition(one.record.get("PartitionName"))));
    for (record, affects) in of_partitions.chain([(&input.settings, Affects::All)]) {
        for key in ["MaxCPUsPerNode", "MaxCPUsPerSocket", "OverTimeLimit"] {
            if record.has(key) && record.get(key) != "0" && !is_neutral(key, record.get(key)) {
                assumptions
                    .unmodeled(affects, &format!("{key}={}", switchyard_format::shown(record.get(key))));
            }
        }
        // SUSPEND requires GANG, so naming both would add nothing.
        if let Some(mode) = ["SUSPEND", "GANG"].into_iter().find(|mode| record.says("PreemptMode", mode)) {
            assumptions.unmodeled(affects, &format!("PreemptMode={mode}"));
        }
    }
    for kind in
        ["ring", "torus3d"].into_iter().filter(|kind| input.settings.get("TopologyPlugin").ends_with(kind))
    {
        assumptions.unmodeled(Affects::All, &format!("topology/{kind}"));
    }
    if input.settings.get("TopologyPlugin").ends_with("block") && !topologies.are_described() {
        let sentence = "The cluster uses topology/block, and these files don't describe its blocks";
        assumptions.missing(Affects::All, sentence, "scontrol show topology");
    }
}
