//! The `Key=value` lines of `scontrol show`. Nothing is quoted there, so users' text may look like further pairs.

use super::Kind;
use crate::snapshot::record::Record;
use crate::snapshot::{Result, values};

/// Each record's prefix, and a key that distinguishes it from a line of a configuration file.
const BEGINNINGS: [(&str, &str, Kind); 8] = [
    ("JobId=", "JobState=", Kind::Job),
    ("NodeName=", "CPUTot=", Kind::Node),
    ("PartitionName=", "TotalNodes=", Kind::Partition),
    ("ReservationName=", "StartTime=", Kind::Reservation),
    ("LicenseName=", "Total=", Kind::Licence),
    ("SwitchName=", "Level=", Kind::Switch),
    ("BlockName=", "BlockIndex=", Kind::Switch),
    ("AggregatedBlock=", "BlockIndex=", Kind::Switch),
];
/// Keys that Slurm prints after text that users wrote, besides those about TRES.
const AFTER_FREE_TEXT: [&str; 5] =
    ["SegmentSize", "SpreadSegments", "ConsolidateSegments", "Switches", "Topology"];
/// The maximum number of keys in a record, not counting a job's per-node details.
const KEYS_MAX: usize = 1000;

pub(super) fn begins(line: &str) -> Option<Kind> {
    let &(_, _, kind) = BEGINNINGS.iter().find(|(first, ..)| line.starts_with(first))?;
    let belongs_to_another = match kind {
        // A reservation of cores has a line for each of its nodes.
        Kind::Node => line.contains(" CoreIDs="),
        // Since 23.02, a reserved node has a line with nothing but this name.
        Kind::Reservation => !line.contains(' '),
        _ => false,
    };
    (!belongs_to_another).then_some(kind)
}

/// The kind of record that this line starts, if `text` is `scontrol` output.
pub(super) fn printed(line: &str, text: &str) -> Option<Kind> {
    let has = |key| {
        text.lines().any(|line| {
            !line.starts_with('#') && line.split(" #").next().is_some_and(|line| line.contains(key))
        })
    };
    let &(_, key, kind) = BEGINNINGS.iter().find(|(first, ..)| line.starts_with(first))?;
    // The log of `jobcomp/filetxt` looks much like a queue.
    let is = if kind == Kind::Job { text.contains(key) && !line.contains(" ProcCnt=") } else { has(key) };
    is.then_some(kind)
}

/// Whether the text's last record lacks a key that Slurm prints for all, and that the one before it has.
pub(super) fn is_cut_off(kind: Kind, text: &str) -> bool {
    let (first, keys) = match kind {
        Kind::Job => ("\nJobId=", ["JobState=", "NumNodes=", "TRES=", "WorkDir="]),
        Kind::Node => ("\nNodeName=", ["CPUTot=", "State=", "CfgTRES=", "AllocTRES="]),
        _ => return false,
    };
    let mut records = text.rsplit(first);
    let (Some(last), Some(before)) = (records.next(), records.next()) else { return false };
    keys.iter().any(|key| before.contains(key) && !last.contains(key))
}

/// Adds the pairs of a line.
pub(super) fn add(kind: Kind, line: &str, record: &mut Record) -> Result<()> {
    let mut rest = line;
    let mut in_free_text = false;
    while !rest.is_empty() {
        let (word, after) = rest.split_once(' ').unwrap_or((rest, ""));
        let (key, value) = word.split_once('=').unwrap_or_default();
        let from_value = rest.get(key.len() + 1..).unwrap_or_default();
        let first = rest.len() == line.len();
        rest = after;
        match key {
            "" => {}
            "Command" | "WorkDir" | "Comment" | "AdminComment" | "SystemComment" | "StdErr" | "StdIn"
            | "StdOut" | "SubmitLine" | "Extra" => {
                if first {
                    break;
                }
                in_free_text = true;
            }
            _ if in_free_text && !key.contains("Tres") && !AFTER_FREE_TEXT.contains(&key) => {}
            "JobName" | "Name" => {
                let (name, after) = from_value.split_at(end_of_name(from_value));
                let unique_id = name.split_once(" SLUID=").and_then(|(_, rest)| rest.split(' ').next());
                record.add("SLUID", unique_id.unwrap_or_default());
                let name = name.split(" HetJobIdSet=").next().unwrap_or(name);
                record.add("JobName", name.split(" SLUID=").next().unwrap_or(name));
                rest = after;
            }
            "Reason" if kind == Kind::Node => {
                let (from_value, topology) = from_value.split_once(" Topology=").unwrap_or((from_value, ""));
                record.add("Topology", topology.split(' ').next().unwrap_or_default());
                let reason = from_value.split(" Comment=").next().unwrap_or_default();
                let signed = reason.rsplit_once(" [").filter(|(_, who)| who.contains('@'));
                record.add(key, signed.map_or(reason, |(reason, _)| reason));
                break;
            }
            "Nodes" if after.starts_with("CPU_IDs=") => {
                let mut words = after.split(' ').map(|word| word.split_once('=').unwrap_or_default());
                let mut next =
                    |key| words.next().filter(|pair| pair.0.starts_with(key)).unwrap_or_default().1;
                let cpus = values::size_of_ranges(&values::ranges(next("CPU_IDs")).unwrap_or_default());
                record.add("Share", &format!("{value} {cpus} {} {}", next("Mem"), next("GRES")));
            }
            "CPU_IDs" | "Mem" | "GRES" | "GRES_IDX" => {}
            "NumCPUs" => {
                record.add(key, value);
                record.add("TellsGpus", "1");
            }
            _ if record.len() > KEYS_MAX && !matches!(kind, Kind::Job | Kind::Reservation) => {
                return Err(record.error("this entry is incomplete; expected the output of scontrol show"));
            }
            _ => record.add(key, value),
        }
    }
    Ok(())
}

/// The end of a job's name: the end of the line, or the `UserId` key with `--oneliner`.
fn end_of_name(text: &str) -> usize {
    let before_group = text.split(") GroupId=").next().unwrap_or(text);
    let one_line = text.contains(" JobState=");
    before_group
        .rfind(" UserId=")
        .or_else(|| text.find(" JobState="))
        .filter(|_| one_line)
        .unwrap_or(text.len())
}
