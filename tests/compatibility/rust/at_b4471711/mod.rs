//! The public names of the stable crates at commit b4471711. It added no struct literal or exhaustive enum.

mod library;
mod scheduler;
mod sim;
mod workload;
