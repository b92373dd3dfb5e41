//! Tests of the trace readers and writers. They share one executable, because compiling and linking one for each file takes minutes.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod batsim;
mod collection;
mod common;
mod damaged_files;
mod demand;
mod downtime;
mod dumps;
mod exports;
mod fault_trace;
mod fleet;
mod openb;
mod properties;
mod public_reports;
mod sacct;
mod sacct_arrays;
mod sacct_terms;
mod saved;
mod snapshot;
mod swf;
mod table;
mod traces;
mod transform;
mod units;
mod write;
