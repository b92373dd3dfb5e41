//! What an operator deals with beside the control plane: faults that announce nothing, what can be measured, and daemons that act on it.
//!
//! The rules of the daemons ([`reaper`], [`validator`], [`attribution`]) are plain functions of readings, and can be used without a world.

pub mod attribution;
mod automation;
mod fault;
mod readings;
pub mod reaper;
mod state;
pub mod validator;

pub use automation::{Daemon, Finding, Mode, Tally};
pub use fault::{Fault, FaultKind, Scope, fails_at_random};
pub use readings::{GPU_MEMORY_MIB, GpuReading, PortCounters, Telemetry};
pub(crate) use state::*;
pub use state::{Operations, Outage};
