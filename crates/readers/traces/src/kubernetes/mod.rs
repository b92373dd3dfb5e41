//! Kubernetes input: a cluster's nodes and pods as a trace to replay, and a scheduler's configuration.

mod cuts;
mod dump;
mod summary;
mod trace;

pub use dump::Dump;
pub use summary::DumpSummary;
pub use trace::{PODS_MAX, PodJob, PodTrace};
