//! Lessons: plays labs and incidents step by step, on the page and on the command line.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

pub mod incident;
pub mod lab;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
