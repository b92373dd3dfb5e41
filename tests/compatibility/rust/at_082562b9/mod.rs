//! The public names that the library crates gained between 0.2.0 and commit 082562b9.

mod kube;
mod model;
mod scheduler;
mod sim;
mod workload;
