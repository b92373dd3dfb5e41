//! The check of a job's GPUs when it ends, by the rules of epilog-gpu-validator (ec8d24f). A failed epilog drains the node.
//!
//! It fails if a GPU is *degraded* or worse:
//!
//! | severity | finding |
//! |---|---|
//! | fatal | a missing GPU; uncorrectable errors since boot; a failed row remap |
//! | degraded | over 1,000 corrected errors; remapped rows; hardware slowdown; over 5% of memory still held |
//! | transient | errors only before boot; a pending remap; software throttling; 90 °C |
//! | unknown | a degraded PCIe link, since idle links downshift; an unreadable GPU |

use super::{GPU_MEMORY_MIB, GpuReading};

/// The maximum length of a drain reason. Slurm's listings truncate longer ones.
const REASON_CHARS: usize = 200;

/// How bad a finding is. From `Degraded` on, a node is drained.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the names are the tool's")]
pub enum Severity {
    Ok,
    Unknown,
    Transient,
    Degraded,
    Fatal,
}

/// The result of querying one GPU.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Probe {
    /// The GPU's readings.
    Read(GpuReading),
    /// The driver answers that the GPU is gone.
    Absent,
    /// No answer that can be used: the tool is missing, timed out, or printed nonsense.
    Unreadable,
}

/// The result of the epilog check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The highest severity that was found.
    pub severity: Severity,
    /// `ok`, `no-gpus`, `not-checked`, `partially-checked`, `would-drain` or `drained`.
    pub status: &'static str,
    /// The epilog's exit code. 1 drains the node.
    pub exit_code: u8,
    /// The sorted names of the checks with the highest severity.
    pub reason: String,
}

fn checks(gpu: &GpuReading) -> [(bool, Severity, &'static str); 11] {
    let uncorrectable = gpu.uncorrectable_sram + gpu.uncorrectable_dram;
    [
        (uncorrectable > 0, Severity::Fatal, "ecc-uncorrectable"),
        (gpu.remap_failed, Severity::Fatal, "remap-failure"),
        (gpu.corrected > 1_000, Severity::Degraded, "ecc-correctable"),
        (gpu.remapped_rows > 0, Severity::Degraded, "rows-remapped"),
        (gpu.hardware_slowdown, Severity::Degraded, "hw-slowdown"),
        (u64::from(gpu.memory_mib) * 20 > GPU_MEMORY_MIB.into(), Severity::Degraded, "memory-held"),
        (gpu.uncorrectable_lifetime > uncorrectable, Severity::Transient, "ecc-lifetime"),
        (gpu.remap_pending, Severity::Transient, "remap-pending"),
        (gpu.software_slowdown, Severity::Transient, "sw-throttle"),
        (gpu.celsius >= 90, Severity::Transient, "temperature"),
        // Idle PCIe links downshift to save power, so this proves nothing.
        (gpu.narrow_link, Severity::Unknown, "pcie-link"),
    ]
}

/// Validates a job's GPUs, each given with its index in the node. With `acts_on_absent_evidence`, an unreadable GPU
/// counts as missing.
pub fn validate(gpus: &[(u32, Probe)], enforce: bool, acts_on_absent_evidence: bool) -> Report {
    let (mut severity, mut reasons, mut unread) = (Severity::Ok, Vec::new(), 0);
    let mut found = |how_bad: Severity, slot: u32, check: &str| {
        if how_bad > severity {
            (severity, reasons) = (how_bad, Vec::new());
        }
        if how_bad == severity {
            let reason = format!("gpu{slot}:{check}");
            reasons.insert(reasons.partition_point(|other| *other < reason), reason);
        }
    };
    for &(slot, probe) in gpus {
        match probe {
            Probe::Read(gpu) => {
                checks(&gpu).iter().filter(|check| check.0).for_each(|check| found(check.1, slot, check.2));
            }
            Probe::Absent => found(Severity::Fatal, slot, "absent"),
            Probe::Unreadable => {
                unread += 1;
                found(
                    if acts_on_absent_evidence { Severity::Fatal } else { Severity::Unknown },
                    slot,
                    "unreadable",
                );
            }
        }
    }
    let is_unfit = severity >= Severity::Degraded;
    let status = match () {
        () if is_unfit && enforce => "drained",
        () if is_unfit => "would-drain",
        () if gpus.is_empty() => "no-gpus",
        () if unread == gpus.len() => "not-checked",
        () if unread > 0 => "partially-checked",
        () => "ok",
    };
    let mut reason = reasons.join(",");
    reason.truncate(REASON_CHARS);
    Report { severity, status, exit_code: (is_unfit && enforce).into(), reason }
}
