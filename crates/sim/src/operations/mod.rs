//! What an operator deals with beside the control plane: injected [faults](crate::faults), what can be measured, and daemons that act on it.
//!
//! The rules of the daemons ([`reaper`], [`validator`], [`attribution`]) are plain functions of readings, and can be used without a world.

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
