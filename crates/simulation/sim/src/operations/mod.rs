//! Cluster operations: injected [faults](crate::faults), telemetry, and the daemons that act on it.
//!
//! The daemons' rules ([`reaper`], [`validator`], [`attribution`]) are plain functions of readings, so they can be used
//! without a world.
//!
//! # What the daemons cost and save
//!
//! - **Failed jobs:** jobs that exited with an error, or lost a node and were not requeued.
//! - **GPU-hours lost:** failed, interrupted and canceled attempts.
//! - **GPU-hours wasted:** stalls, slowdowns, and the work of jobs that a bad GPU or a daemon killed.
//! - **GPU-hours drained:** unused GPUs on nodes that a daemon drained.
//! - **Healthy jobs affected:** healthy jobs that the reaper canceled, or whose nodes it drained.
//! - **Checks without data:** missing, stale or unreadable readings that a daemon needed.
//!
//! Failed jobs and lost time come from the ledger, whose `down` time includes drained GPUs. Wasted and drained time
//! are sampled every 15 s.

pub mod attribution;
mod automation;
mod readings;
pub mod reaper;
mod state;
pub mod validator;

pub use automation::{Daemon, Finding, Mode, Tally};
pub use readings::{GPU_MEMORY_MIB, GpuReading, PortCounters, Telemetry};
pub use state::Operations;
pub(crate) use state::PortWatch;

pub use crate::faults::{Fault, FaultKind, Outage, Scope, Target, fails_at_random};
