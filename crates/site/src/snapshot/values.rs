//! Numbers, lengths of time, resources and lists of hosts as Slurm's commands print them.

use std::sync::Arc;

use switchyard_model::{GpuSet, SimDuration, slurm_time};

use super::Result;
use super::record::Record;
pub(super) use crate::parse::{items, split_outside};

pub(super) const UNLIMITED: u64 = u64::MAX;
pub(super) const DAY: u64 = 86_400;
/// Slurm's backfill plans a job without a limit for so long.
pub(super) const YEAR: u64 = 365 * DAY;
/// Memory that no job uses up; what the reader of `slurm.conf` gives nodes whose memory isn't counted.
pub(super) const AMPLE_MIB: u64 = 1 << 40;
pub(super) const NODES_MAX: usize = 100_000;
/// The names in all lists of hosts together.
const NAMES_MAX: u64 = 2_000_000;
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

/// `12` or `1.50K`, below 2^32. Of `2-4` and `16+` the least.
pub(super) fn count(text: &str) -> Option<u64> {
    if matches!(text, "UNLIMITED" | "INFINITE" | "infinite" | "-1") {
        return Some(UNLIMITED);
    }
    let number = scaled(text.split(['-', '+']).next()?, 0)?;
    (number <= f64::from(u32::MAX)).then_some(number as u64)
}

pub(super) fn mebibytes(text: &str) -> Option<u64> {
    let mebibytes = (scaled(text.trim_end_matches('+'), 2)? / f64::from(1 << 20)) as u64;
    (mebibytes <= AMPLE_MIB).then_some(mebibytes)
}

/// A bare number is minutes, as in JSON.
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
    /// Whether it has generic resources other than whole GPUs.
    pub(super) others: bool,
}

/// Trackable and generic resources in the spellings of all releases: `cpu=8,gres/gpu=2,gres/gpu:a100=2`, `gpu`, `gpu:2`,
/// `gres:gpu:a100:2`, `gres/gpu:2`, `gpu:a100:4(S:0-1)`, `gpu:(null):2(IDX:0,3)`, `gpu(IDX:0-1)`, `gpu(CNT:2)`.
pub(super) fn tres(text: &str) -> Option<Tres> {
    let mut tres = Tres::default();
    let mut sum = None;
    for item in items(&text.replace(":(null)", "").replace(":no_consume", "")) {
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
                if !model.is_empty() && number > 0 && tres.models.last().is_none_or(|last| **last != *model) {
                    tres.models.push(model.into());
                }
            }
            _ => tres.others |= bare.len() < item.len() || !item.contains('='),
        }
    }
    // `gres/gpu=` is the sum of the entries with a model.
    tres.gpus = sum.or(tres.gpus);
    Some(tres)
}

/// Expands lists of hosts, and refuses those that would take too much memory before it does so.
#[derive(Debug, Default)]
pub(super) struct Hosts {
    names: u64,
}

impl Hosts {
    pub(super) fn expand(&mut self, list: &str, record: &Record) -> Result<Vec<String>> {
        let malformed = || {
            let found = crate::parse::shown(list);
            record.error(&format!(
                "expected a list of nodes like n[01-04], found \"{found}\"; if it is truncated, widen its column"
            ))
        };
        let size = size_of_list(list).ok_or_else(malformed)?;
        self.names = self.names.saturating_add(size);
        if size > NODES_MAX as u64 || self.names > NAMES_MAX {
            return Err(record.error(&format!(
                "more than {NODES_MAX} nodes in one list, or {NAMES_MAX} across all lists; export one \
                 partition at a time"
            )));
        }
        crate::slurm_conf::hosts::hosts(list).map_err(|_| malformed())
    }
}

fn size_of_list(list: &str) -> Option<u64> {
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
