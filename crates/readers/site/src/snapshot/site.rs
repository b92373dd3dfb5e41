//! Partitions, reservations and licenses as they were seen, and how they change a configured site.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_format::shown;
use switchyard_model::{AdvanceReservation, NodeId, Partition, PreemptMode, SharedSort, SimDuration, Site};

use super::Result;
use super::assumptions::Assumptions;
use super::clock::Clock;
use super::gaps::Affects;
use super::input::{Input, Kind};
use super::nodes::Nodes;
use super::queue::{Queue, Row, State};
use super::record::Record;
use super::values::{self, DAY, UNLIMITED, YEAR, narrow};

/// How far ahead a recurring reservation is repeated.
const REPEATED: u64 = 14 * DAY;
const PARTITIONS_MAX: usize = 1000;

#[derive(Clone, Debug)]
pub(super) struct SeenPartition {
    name: Box<str>,
    pub(super) record: Record,
    /// The nodes known to be in the partition, or `None` if only jobs mention it.
    pub(super) nodes: Option<Vec<NodeId>>,
}

fn ids(places: &[usize]) -> Vec<NodeId> {
    sorted(places.iter().map(|&place| NodeId(place as u32)).collect())
}

fn sorted(mut nodes: Vec<NodeId>) -> Vec<NodeId> {
    nodes.shared_sort();
    nodes.dedup();
    nodes
}

pub(super) fn length(record: &Record, key: &str) -> Result<Option<SimDuration>> {
    Ok(record.seconds(key)?.filter(|&secs| secs != UNLIMITED).map(SimDuration::from_secs))
}

pub(super) fn preempt_mode(record: &Record) -> Option<PreemptMode> {
    let modes =
        [("REQUEUE", PreemptMode::Requeue), ("CANCEL", PreemptMode::Cancel), ("OFF", PreemptMode::Off)];
    modes.into_iter().find(|(word, _)| record.says("PreemptMode", word)).map(|(_, mode)| mode)
}

impl SeenPartition {
    /// Applies the fields that the record has and leaves the others unchanged.
    fn apply(&self, partition: &mut Partition) -> Result<()> {
        let record = &self.record;
        let small =
            |key| record.count(key).map(|count| u16::try_from(count.unwrap_or(1)).unwrap_or(u16::MAX));
        for (key, _) in record.pairs() {
            match key {
                "Default" => partition.default = record.says(key, "YES"),
                "MaxTime" => partition.max_time = length(record, key)?,
                "DefaultTime" => partition.default_time = length(record, key)?,
                "MaxNodes" => partition.max_nodes = record.count(key)?.map(narrow),
                "PriorityTier" => partition.tier = small(key)?,
                "PriorityJobFactor" => partition.job_factor = small(key)?,
                "GraceTime" => partition.grace = SimDuration::from_secs(record.count(key)?.unwrap_or(0)),
                "PreemptMode" => partition.preempt = preempt_mode(record).or(partition.preempt),
                "OverSubscribe" => partition.exclusive |= record.get(key).starts_with("EXCL"),
                "Exclusive" => partition.exclusive |= record.says(key, "NODE") || record.says(key, "TOPO"),
                // A drained partition refuses new jobs, and still starts those that it has.
                "State" => partition.down = !record.says(key, "UP") && !record.says(key, "DRAIN"),
                _ => {}
            }
        }
        // A list of nodes may be only a part of the cluster.
        partition.nodes = match (partition.nodes.take(), &self.nodes) {
            _ if record.has("Nodes") => self.nodes.clone(),
            (Some(configured), Some(seen)) => Some(sorted([&configured[..], seen].concat())),
            (configured, _) => configured,
        };
        Ok(())
    }
}

/// The partition with this name, or the only one that begins so: `squeue` cuts names off after nine letters.
pub(super) fn find(partitions: &[Partition], name: &str) -> Option<usize> {
    partitions.iter().position(|one| *one.name == *name).or_else(|| {
        let mut longer = (0..partitions.len())
            .filter(|&place| name.len() == 9 && partitions[place].name.starts_with(name));
        longer.next().filter(|_| longer.next().is_none())
    })
}

/// The partition with this name, which is added if it is new. `source` is where the name was found.
fn entry<'a>(seen: &'a mut Vec<SeenPartition>, name: &str, source: &Record) -> Result<&'a mut SeenPartition> {
    let place = seen.iter().position(|known| *known.name == *name).unwrap_or(seen.len());
    if place == PARTITIONS_MAX {
        return Err(source.error(&format!("more than {PARTITIONS_MAX} partitions; export a few at a time")));
    }
    if place == seen.len() {
        let mut record = Record::new(&source.file, source.line);
        record.add("PartitionName", name);
        seen.push(SeenPartition { name: name.into(), record, nodes: None });
    }
    Ok(&mut seen[place])
}

pub(super) fn partitions(
    input: &Input,
    queue: &Queue<'_>,
    nodes: &mut Nodes,
    configured: &Site,
    assumptions: &mut Assumptions,
) -> Result<Vec<SeenPartition>> {
    let mut seen: Vec<SeenPartition> = Vec::new();
    for record in input.all(Kind::Partition).iter().filter(|record| record.has("PartitionName")) {
        let members = ids(&nodes.named(record.get("Nodes"), record)?);
        let partition = entry(&mut seen, record.get("PartitionName"), record)?;
        if !record.has("OmitsNodes") {
            partition.nodes.get_or_insert_default().extend(members);
        }
        partition.record.complete(record);
    }
    let source = input.all(Kind::Node).first().unwrap_or(&input.settings);
    for (place, node) in (0..).zip(&nodes.all) {
        for name in &node.partitions {
            entry(&mut seen, name, source)?.nodes.get_or_insert_default().push(NodeId(place));
        }
    }
    for partition in &mut seen {
        partition.nodes = partition.nodes.take().map(sorted);
        partition.apply(&mut Partition::new("", None))?;
    }
    let mut known = laid_over(&Site::default(), &seen, configured).partitions;
    for row in queue.rows.iter().filter(|row| row.state != State::Ended) {
        let names = values::items(row.record.get("Partition"));
        if let Some(name) = names.first().filter(|_| names.iter().all(|name| find(&known, name).is_none())) {
            assumptions.about("Partitions whose nodes aren't listed in any file include all nodes", name);
            entry(&mut seen, name, row.record)?;
            known.push(Partition::new(name, None));
        }
    }
    Ok(seen)
}

pub(super) fn laid_over(seen: &Site, partitions: &[SeenPartition], configured: &Site) -> Site {
    let mut site = configured.clone();
    for partition in partitions {
        let name = partition.record.get("PartitionName");
        let place = site.partitions.iter().position(|known| *known.name == *name).unwrap_or_else(|| {
            site.partitions.push(Partition::new(name, partition.nodes.clone()));
            site.partitions.len() - 1
        });
        // Its values were checked when it was read.
        partition.apply(&mut site.partitions[place]).ok();
    }
    site.qos.retain(|known| seen.find_qos(&known.name).is_none());
    site.qos.extend(seen.qos.iter().cloned());
    site.quotas = seen.quotas.clone().or(site.quotas.take());
    site.reservations.retain(|known| seen.reservations.iter().all(|one| one.name != known.name));
    site.reservations.extend_from_slice(&seen.reservations);
    if !seen.associations.is_empty() {
        site.associations.clone_from(&seen.associations);
    }
    for (name, &count) in &seen.licences {
        site.licences.insert(Arc::clone(name), count);
    }
    site
}

pub(super) fn add_licences(
    input: &Input,
    queue: &Queue<'_>,
    site: &mut Site,
    assumptions: &mut Assumptions,
) -> Result<()> {
    for item in values::items(input.settings.get("Licenses")) {
        let (name, count) = item.split_once([':', '*']).unwrap_or((item, "1"));
        let count =
            values::count(count).ok_or_else(|| input.settings.wrong("Licenses", "a list of name:count"))?;
        site.licences.insert(name.into(), narrow(count));
    }
    for record in input.all(Kind::Licence) {
        let (name, total) = (record.get("LicenseName"), record.count("Total")?.unwrap_or(0));
        let in_slurm = record.count("Used")?.zip(record.count("Free")?).map(|(used, free)| used + free);
        let outside = record.count("LastDeficit")?.max(in_slurm.map(|count| total.saturating_sub(count)));
        let (outside, reserved) = (outside.unwrap_or(0).min(total), record.count("Reserved")?.unwrap_or(0));
        site.licences.insert(name.into(), narrow(total - outside));
        let requests_it = |row: &&Row<'_>| {
            row.record
                .get("Licenses")
                .split([',', '|'])
                .any(|item| item.split([':', '*', '=']).next() == Some(name))
        };
        for row in queue.rows.iter().filter(|row| (outside > 0 || reserved > 0) && requests_it(row)) {
            if reserved > 0 {
                assumptions.unmodeled(Affects::Job(&row.label), "license reservations");
            } else {
                let sentence = format!(
                    "Of the {total} \"{}\" licenses, {outside} are in use outside Slurm, and are assumed to stay in use",
                    shown(name)
                );
                assumptions.missing(Affects::Job(&row.label), &sentence, "");
            }
        }
    }
    Ok(())
}

pub(super) fn reservations(
    input: &Input,
    queue: &Queue<'_>,
    nodes: &mut Nodes,
    clock: &Clock,
    assumptions: &mut Assumptions,
) -> Result<Vec<AdvanceReservation>> {
    let (mut all, mut names) = (Vec::new(), BTreeSet::new());
    let waits_for_maintenance = |row: &&Row<'_>| row.record.get("Reason").contains("maintenance");
    for row in
        queue.rows.iter().filter(waits_for_maintenance).filter(|_| input.all(Kind::Reservation).is_empty())
    {
        let partition = row.record.get("Partition").split(',').next().filter(|name| !name.is_empty());
        assumptions.missing(
            partition.map_or(Affects::All, Affects::Partition),
            "Nodes are reserved for maintenance, and the files don't say when",
            "scontrol show reservation",
        );
    }
    for record in input.all(Kind::Reservation) {
        let name = record.get("ReservationName");
        if !names.insert(name) {
            continue;
        }
        let members = ids(&nodes.named(record.get("Nodes"), record)?);
        let mut unmodeled_on_nodes = |what: &str| {
            for node in &members {
                assumptions.unmodeled(Affects::Node(&nodes.all[node.index()].name), what);
            }
        };
        let flag = |word: &str| record.says("Flags", word);
        for word in ["TIME_FLOAT", "HOURLY"].into_iter().filter(|word| flag(word)) {
            unmodeled_on_nodes(&format!("reservations with Flags={word}"));
        }
        if flag("MAGNETIC")
            && (record.has("Groups")
                || record.get("Users").starts_with('-')
                || record.get("Accounts").starts_with('-'))
        {
            unmodeled_on_nodes(
                "magnetic reservations for groups, or for everyone except certain users or accounts",
            );
        }
        if record.has("CoreIDs") {
            unmodeled_on_nodes("reservations of individual cores");
        }
        if members.is_empty() || record.has("CoreIDs") {
            assumptions.about("Reservations of cores, licenses or unknown nodes are ignored", name);
            continue;
        }
        let start = clock.moment(record, "StartTime")?.unwrap_or(clock.now);
        let end = clock.moment(record, "EndTime")?.unwrap_or(start + YEAR);
        for word in ["FLEX", "ANY_NODES", "REPLACE"].into_iter().filter(|word| flag(word)) {
            for row in queue.rows.iter().filter(|row| row.record.get("Reservation") == name) {
                assumptions.unmodeled(Affects::Job(&row.label), &format!("reservations with Flags={word}"));
            }
        }
        let admitted = |key| {
            let mut names = record.names(key);
            names.retain(|name| !name.starts_with('-'));
            names
        };
        for days in 0..=REPEATED / DAY {
            // 1970-01-01 was a Thursday.
            let weekend =
                (start.saturating_add_signed(clock.offset.unwrap_or(0).into()) / DAY + days + 3) % 7 >= 5;
            let recurs = flag("DAILY")
                || flag("WEEKLY") && days % 7 == 0
                || flag(if weekend { "WEEKEND" } else { "WEEKDAY" });
            if days > 0 && !recurs || end + days * DAY <= clock.now || end <= start {
                continue;
            }
            if days > 0 {
                assumptions.about(
                    "Recurring reservations block other jobs for the next two weeks. A job that requests such a reservation \
                     runs during its next occurrence",
                    name,
                );
            }
            all.push(AdvanceReservation {
                name: if days == 0 { name.into() } else { format!("{name}+{days}d").into() },
                start: clock.simulated(start + days * DAY),
                end: clock.simulated(end + days * DAY),
                nodes: members.clone(),
                users: admitted("Users"),
                accounts: admitted("Accounts"),
            });
        }
    }
    Ok(all)
}

#[cfg(test)]
mod tests {
    use switchyard_model::Quotas;

    use super::*;

    #[test]
    fn the_quotas_of_a_snapshot_replace_configured_ones() {
        let with_quotas = |qos: &str| {
            let mut quotas = Quotas::default();
            quotas.over_partition.insert(qos.into());
            Site { quotas: Some(quotas), ..Site::default() }
        };
        let (seen, configured) = (with_quotas("new"), with_quotas("old"));
        assert_eq!(laid_over(&seen, &[], &configured), seen);
        assert_eq!(laid_over(&Site::default(), &[], &configured), configured);
    }
}
