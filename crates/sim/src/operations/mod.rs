//! Cluster operations: injected [faults](crate::faults), telemetry, and the daemons that act on it.
//!
//! The daemons' rules ([`reaper`], [`validator`], [`attribution`]) are plain functions of readings, so they can be used
//! without a world.

pub mod attribution;
mod automation;
mod readings;
pub mod reaper;
mod state;
pub mod validator;

pub use automation::{Daemon, Finding, Mode, Tally};
pub use readings::{GPU_MEMORY_MIB, GpuReading, PortCounters, Telemetry};
pub(crate) use state::PortWatch;
pub use state::{Operations, Outage};

pub use crate::faults::{Fault, FaultKind, Scope, fails_at_random};
