//! What can be measured on a node. The values are those of an H100 SXM and a 400 Gb/s port: plausible round numbers, not recordings.

use switchyard_model::{JobId, SimTime};

/// The memory of every GPU.
pub const GPU_MEMORY_MIB: u32 = 81_559;

/// One GPU as its driver sees it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct GpuReading {
    /// The job that has a process on it.
    pub process: Option<JobId>,
    /// In percent.
    pub utilisation: u32,
    /// Memory that is held.
    pub memory_mib: u32,
    /// Power draw.
    pub watts: u32,
    /// The clock of its multiprocessors.
    pub clock_mhz: u32,
    /// Its temperature.
    pub celsius: u32,
    /// Corrected memory errors since the boot.
    pub corrected: u32,
    /// Uncorrectable errors of its SRAM since the boot.
    pub uncorrectable_sram: u32,
    /// The same of its DRAM.
    pub uncorrectable_dram: u32,
    /// Uncorrectable errors in its whole life.
    pub uncorrectable_lifetime: u32,
    /// Rows that were remapped for uncorrectable errors.
    pub remapped_rows: u32,
    /// A remap waits for the next reset.
    pub remap_pending: bool,
    /// A remap has failed.
    pub remap_failed: bool,
    /// The hardware slows it down, for heat or power.
    pub hardware_slowdown: bool,
    /// The driver does.
    pub software_slowdown: bool,
    /// Its PCIe link has fewer lanes than it could.
    pub narrow_link: bool,
}

/// The counters of a node's fabric port, since the run began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct PortCounters {
    /// Data sent, and as much received, in words of four bytes as InfiniBand counts them.
    pub data_words: u64,
    /// `symbol_error`.
    pub symbol_errors: u64,
    /// `packet_seq_err`: packets out of sequence, each of which is sent again.
    pub sequence_errors: u64,
}

/// What the collector on a node delivers. It may differ from what the driver sees.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Telemetry {
    /// When it says that it was taken.
    pub at: SimTime,
    /// By place; `None` for one whose values read `[N/A]`.
    pub gpus: Vec<Option<GpuReading>>,
    /// Of the port; `None` if it can't be read.
    pub sequence_errors: Option<u64>,
}
