//! Turns files and settings into runs. The command and the library both call this, so that they give the same numbers.
//! Its names are internal to Switchyard.
#![allow(missing_docs, reason = "internal; many fields need no more than their names")]

pub mod conditions;
pub mod conf;
#[cfg(not(target_family = "wasm"))]
mod decode;
mod downtime;
mod error;
pub mod experiment;
mod fault_trace;
pub mod fleet;
pub mod list;
pub mod load;
pub mod notes;
pub mod open;
pub mod options;
pub mod pod_input;
pub mod policy;
pub mod queues;
pub mod scenario;
pub mod services;
mod session;
pub mod setting;
pub mod site;
pub mod snapshot;
pub mod unused;
pub mod values;

pub use error::{Cause, Error};
pub use session::{Session, StopCheck};
