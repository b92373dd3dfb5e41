//! GPU hardware, and how it decides the speed of jobs.
//!
//! A [`Hardware`] describes the nodes and the network of a cluster. A [`Fabric`] is their state during one run: jobs start
//! and end on it, its [`Part`]s fail, and it reports which jobs change speed or abort.
//!
//! ```
//! use switchyard_fabric::{Collective, Hardware};
//!
//! let hardware: Hardware = "dgx-h100".parse()?;
//! let one_node = hardware.collective(Collective::AllReduce, 8 << 30, 1, 8);
//! assert_eq!(one_node.busbw.round(), 483.0);
//! # Ok::<(), switchyard_fabric::HardwareError>(())
//! ```

mod collective;
mod document;
mod fabric;
mod fleet;
mod hardware;
mod layout;
mod links;
mod llm;
mod measure;
mod mig;
mod part;
mod plan;
mod profiles;
mod routes;
mod spec;
mod step;
mod traffic;

pub use collective::{Collective, Limit, Measurement, UnknownCollective};
pub use document::HardwareError;
pub use fabric::{Effect, Fabric};
pub use hardware::Hardware;
pub use llm::{LlmError, LlmRun};
pub use measure::MeasureError;
pub use mig::{Device, MigInstance, MigLayout, MigProfile};
pub use part::{Health, Part, PartError, Rule};
pub use profiles::{Profiles, ProfilesError};
pub use spec::{GpuSpec, HardwareSpec, InterconnectSpec, NetworkSpec, NodeSpec};
pub use step::Step;
pub use switchyard_model::{Parallelism, Profile, ProfileError, format_bytes, parse_bytes};
pub use traffic::{Bottleneck, Cause, NicTraffic, NvLinkTraffic, Traffic, UplinkTraffic};
