//! The pending jobs in queue order, and why each one is pending. The page, the terminal and the library all read them from here.

mod cause;
mod table_options;
mod waiters;
mod why;

pub use cause::Cause;
pub use table_options::{Column, QueueFilter};
pub use waiters::{Line, Waiter, Waiters};
pub use why::Why;
