//! Numbers, lengths of time, resources and lists of hosts as Slurm's commands print them.

use std::sync::Arc;

use switchyard_model::{GpuSet, NamedResources, SimDuration, slurm_time};

use super::record::Record;
use super::{Result, SnapshotError};
pub(super) use crate::parse::{items, split_outside};
pub(super) use crate::slurm_conf::AMPLE_MIB;

pub(super) const UNLIMITED: u64 = u64::MAX;
pub(super) const DAY: u64 = 86_400;
/// The duration that Slurm's backfill assumes for a job without a time limit.
pub(super) const YEAR: u64 = 365 * DAY;
pub(super) const NODES_MAX: usize = 100_000;
/// The maximum number of names in all host lists together.
const NAMES_MAX: u64 = 2_000_000;
/// The maximum number of resource types that a node or job may have.
const ITEMS_MAX: usize = 256;
const GRES_MAX: u64 = 1 << 50;
const NAME_LENGTH_MAX: usize = 300;

pub(super) fn narrow(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

/// A number times the power of 1024 that its letter stands for; `plain` is the power without a letter.
fn scaled(text: &str, plain: usize) -> Option<f64> {
    let unit = text.chars().next_back().and_then(|last| "KMGTP".find(last.to_ascii_uppercase()));
    let digits = text.get(..text.len() - usize::from(unit.is_some()))?;
    let number: f64 = digits.parse().ok().filter(|_| digits.starts_with(|c: char| c.is_ascii_digit()))?;
    Some(number * (1u64 << (10 * unit.map_or(plain, |unit| unit + 1))) as f64)
}

/// Parses a count below 2^32, such as `12` or `1.50K`. For `2-4` and `16+`, it gives the minimum.
pub(super) fn count(text: &str) -> Option<u64> {
    if matches!(text, "UNLIMITED" | "INFINITE" | "infinite" | "-1") {
        return Some(UNLIMITED);
    }
    let number = scaled(text.split(['-', '+']).next()?, 0)?;
    (number <= f64::from(u32::MAX)).then_some(number as u64)
}

/// Parses a count without an upper limit, as for run-minutes or a GRES that counts bytes.
pub(super) fn large_count(text: &str) -> Option<u64> {
    scaled(text, 0).map(|number| number as u64)
}

/// The minimum and maximum of `2`, `2-4`, `1,5,9` or `1-15:4`. A single number has no maximum.
pub(super) fn count_range(text: &str) -> Option<(u64, Option<u64>)> {
    if !text.contains([',', ':']) {
        let most = text.split_once('-').and_then(|(_, most)| most.parse().ok());
        return Some((count(text)?, most));
    }
    let all = ranges(text)?;
    let least = all.iter().map(|range| range.0).min().filter(|least| *least <= u32::MAX.into())?;
    Some((least, all.iter().map(|range| range.1).max()))
}

pub(super) fn mebibytes(text: &str) -> Option<u64> {
    let mebibytes = (scaled(text.trim_end_matches('+'), 2)? / f64::from(1 << 20)) as u64;
    (mebibytes <= AMPLE_MIB).then_some(mebibytes)
}

/// Parses a duration into seconds. A bare number is minutes, as in JSON.
pub(super) fn seconds(text: &str) -> Option<u64> {
    let length = slurm_time(text)?;
    Some(if length == SimDuration::MAX {
        UNLIMITED
    } else {
        (length.as_micros() / 1_000_000).min(100 * YEAR)
    })
}

/// First, last and step of each part of `1-9:2,12`.
pub(super) fn ranges(text: &str) -> Option<Vec<(u64, u64, u64)>> {
    let range = |item: &str| {
        let (span, step) = item.split_once(':').unwrap_or((item, "1"));
        let (first, last) = span.split_once('-').unwrap_or((span, span));
        let range: (u64, u64, u64) = (first.parse().ok()?, last.parse().ok()?, step.parse().ok()?);
        (range.0 <= range.1 && range.1 - range.0 < 1 << 32 && (1..1 << 32).contains(&range.2))
            .then_some(range)
    };
    text.split(',').map(range).collect()
}

pub(super) fn size_of_ranges(ranges: &[(u64, u64, u64)]) -> u64 {
    ranges.iter().map(|(first, last, step)| (last - first) / step + 1).sum()
}

/// Resources; `None` for those that aren't listed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Tres {
    pub(super) cpus: Option<u64>,
    pub(super) nodes: Option<u64>,
    pub(super) memory: Option<u64>,
    pub(super) gpus: Option<u64>,
    pub(super) models: Vec<Arc<str>>,
    /// The GPUs of `(IDX:0-1)`.
    pub(super) slots: GpuSet,
    /// How many of the GPUs are of each model.
    pub(super) by_model: NamedResources,
    /// Generic resources other than whole GPUs, without their types.
    pub(super) others: NamedResources,
    pub(super) billing: Option<u64>,
}

/// Trackable and generic resources in the spellings of all releases: `cpu=8,gres/gpu=2,gres/gpu:a100=2`, `gpu`, `gpu:2`,
/// `gres:gpu:a100:2`, `gres/gpu:2`, `gpu:a100:4(S:0-1)`, `gpu:(null):2(IDX:0,3)`, `gpu(IDX:0-1)`, `gpu(CNT:2)`.
pub(super) fn tres(text: &str) -> Option<Tres> {
    let mut tres = Tres::default();
    let mut sum = None;
    let mut sums_of_others = NamedResources::new();
    for item in items(&text.replace(":(null)", "")).into_iter().take(ITEMS_MAX) {
        let is_consumed = !item.contains(":no_consume");
        let item = item.replace(":no_consume", "");
        let item = item.as_str();
        let (item, detail) = item.split_once('(').unwrap_or((item, ""));
        let bare = item.trim_start_matches("gres/").trim_start_matches("gres:");
        let (name, rest) = bare.split_once([':', '=']).unwrap_or((bare, ""));
        let finite = |text| count(text).filter(|&count| count != UNLIMITED);
        match name {
            "cpu" => tres.cpus = Some(finite(rest)?),
            "node" => tres.nodes = Some(finite(rest)?),
            "mem" => tres.memory = Some(mebibytes(rest)?),
            "gpu" if bare.starts_with("gpu=") => sum = Some(finite(rest)?),
            "gpu" => {
                let detail = detail.trim_end_matches(')');
                let slots = detail.strip_prefix("IDX:").and_then(ranges).unwrap_or_default();
                for &(first, last, _) in &slots {
                    let through = GpuSet::first(narrow(last).saturating_add(1));
                    tres.slots = tres.slots.union(through.minus(GpuSet::first(narrow(first))));
                }
                let (model, number) = match rest.rsplit_once([':', '=']) {
                    Some((model, number)) => (model, Some(finite(number)?)),
                    None if rest.bytes().all(|byte| byte.is_ascii_digit()) => ("", finite(rest)),
                    None => (rest, None),
                };
                let number = number.or_else(|| finite(detail.strip_prefix("CNT:")?));
                let number = number.unwrap_or(size_of_ranges(&slots).max(1));
                tres.gpus = Some(narrow(tres.gpus.unwrap_or(0) + number).into());
                if !model.is_empty() && number > 0 {
                    tres.models.extend((tres.by_model.get(model) == 0).then(|| model.into()));
                    tres.by_model.add(model, number);
                }
            }
            "billing" => tres.billing = finite(rest),
            // These two are measurements, not requests.
            "gpumem" | "gpuutil" if item.contains('=') => {}
            _ if is_gres_name(name) && (bare.len() < item.len() || !item.contains('=')) => {
                let number = large_count(rest.rsplit([':', '=']).next().unwrap_or_default());
                let number =
                    number.or_else(|| large_count(detail.strip_prefix("CNT:")?.trim_end_matches(')')));
                let is_sum = bare.get(name.len()..).is_some_and(|rest| rest.starts_with('='));
                let all = if is_sum { &mut sums_of_others } else { &mut tres.others };
                all.add(name, if is_consumed { number.unwrap_or(1).min(GRES_MAX) } else { GRES_MAX });
            }
            _ => {}
        }
    }
    // `gres/gpu=` is the sum of the entries with a model.
    tres.gpus = sum.or(tres.gpus);
    sums_of_others.remove_all(&tres.others);
    tres.others.add_all(&sums_of_others);
    Some(tres)
}

/// Whether a name can be stored as a named resource without being mistaken for a built-in one.
fn is_gres_name(name: &str) -> bool {
    let is_plain = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte));
    is_plain && (1..=64).contains(&name.len()) && name != NamedResources::MILLICPU
}

/// Expands lists of hosts, and refuses those that would take too much memory before it does so.
#[derive(Debug, Default)]
pub(super) struct Hosts {
    names: u64,
}

impl Hosts {
    pub(super) fn expand(&mut self, list: &str, record: &Record) -> Result<Vec<String>> {
        self.check(list, record)?;
        crate::slurm_conf::hosts::hosts(list).map_err(|_| malformed(list, record))
    }

    /// Counts a list without expanding it.
    pub(super) fn check(&mut self, list: &str, record: &Record) -> Result<()> {
        let is_closed = list.matches('[').count() == list.matches(']').count();
        let size = size_of_list(list).filter(|_| is_closed).ok_or_else(|| malformed(list, record))?;
        self.names = self.names.saturating_add(size);
        if size > NODES_MAX as u64 || self.names > NAMES_MAX {
            return Err(record.error(&format!(
                "more than {NODES_MAX} nodes in one list, or {NAMES_MAX} across all lists; export one \
                 partition at a time"
            )));
        }
        Ok(())
    }
}

fn malformed(list: &str, record: &Record) -> SnapshotError {
    let found = switchyard_format::shown(list);
    record.error(&format!(
        "expected a list of nodes like n[01-04], found \"{found}\"; if it is truncated, widen its column"
    ))
}

/// How many hosts a list names; `None` if it is malformed.
pub(super) fn size_of_list(list: &str) -> Option<u64> {
    let mut all = 0u64;
    for item in items(list) {
        let (mut size, mut length) = (1u64, 0);
        for (place, part) in item.split(['[', ']']).enumerate() {
            if place % 2 == 1 {
                size = size.saturating_mul(size_of_ranges(&ranges(part)?));
            }
            length += if place % 2 == 1 { part.len().min(20) } else { part.len() };
        }
        all = (length <= NAME_LENGTH_MAX).then_some(all.saturating_add(size))?;
    }
    Some(all)
}
