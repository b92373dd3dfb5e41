//! The control plane: replicas that drive Raft over the simulated network and disks, and the leader among them.

mod controller;
mod overwrite;
mod process;
mod replica;

pub use controller::LeaderController;
pub(crate) use controller::launch_order;
pub use overwrite::Overwrite;
pub use replica::Replica;
