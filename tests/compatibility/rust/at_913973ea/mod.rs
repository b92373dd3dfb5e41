//! The public names, struct literals and exhaustive enums of the stable crates at commit 913973ea.

mod library;
mod model;
mod scheduler;
mod sim;
mod workload;
