//! Two classroom exercises that are played by hand: a table of jobs, and a Raft group whose messages the student delivers.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

pub mod job_table;
pub mod names;
pub mod raft_by_hand;
