//! What can be measured on a node. The values are those of an H100 SXM and a 400 Gb/s port: plausible round numbers, not recordings.

use switchyard_model::{JobId, SimTime};

/// The memory of every GPU.
pub const GPU_MEMORY_MIB: u32 = 81_559;

/// One GPU as its driver sees it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct GpuReading {
    /// The job that has a process on it.
    pub process: Option<JobId>,
    /// GPU utilization, in percent.
    pub utilisation: u32,
    /// Allocated GPU memory, in MiB.
    pub memory_mib: u32,
    /// Power draw, in watts.
    pub watts: u32,
    /// The SM clock, in MHz.
    pub clock_mhz: u32,
    /// The temperature, in degrees Celsius.
    pub celsius: u32,
    /// Corrected memory errors since the boot.
    pub corrected: u32,
    /// Uncorrectable errors of its SRAM since the boot.
    pub uncorrectable_sram: u32,
    /// Uncorrectable DRAM errors since boot.
    pub uncorrectable_dram: u32,
    /// Uncorrectable errors over the GPU's lifetime.
    pub uncorrectable_lifetime: u32,
    /// Rows that were remapped for uncorrectable errors.
    pub remapped_rows: u32,
    /// Whether a row remap is waiting for the next reset.
    pub remap_pending: bool,
    /// Whether a row remap has failed.
    pub remap_failed: bool,
    /// Whether the hardware is throttling the clock, because of heat or power.
    pub hardware_slowdown: bool,
    /// Whether the driver is throttling the clock.
    pub software_slowdown: bool,
    /// Whether the PCIe link is running below its maximum width.
    pub narrow_link: bool,
}

/// The counters of a node's fabric port, since the run began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PortCounters {
    /// The data sent, in InfiniBand's four-byte words. The same amount was received.
    pub data_words: u64,
    /// `symbol_error`.
    pub symbol_errors: u64,
    /// `packet_seq_err`: packets out of sequence, each of which is sent again.
    pub sequence_errors: u64,
}

/// What the collector on a node delivers. It may differ from what the driver sees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Telemetry {
    /// The sample's timestamp.
    pub at: SimTime,
    /// The readings by GPU index. `None` for a GPU whose values read `[N/A]`.
    pub gpus: Vec<Option<GpuReading>>,
    /// The fabric port's sequence errors. `None` if the counter can't be read.
    pub sequence_errors: Option<u64>,
}
