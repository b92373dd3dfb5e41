//! The public names of the stable crates at commit e6a25588. It added no struct literal or exhaustive enum.

mod model;
mod raft;
mod scheduler;
mod sim;
mod workload;
