//! The public names and struct literals of the stable crates at commit b441148a.

mod kube;
mod library;
mod model;
mod raft;
mod scheduler;
mod sim;
mod workload;
