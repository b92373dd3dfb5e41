//! Fuzzes the Slurm JSON parser, with a prefix that selects that format.
#![no_main]

#[path = "../../crates/readers/traces/tests/fuzz/rules.rs"]
mod rules;

use switchyard_workload::Format;

const EMPTY: &[u8] = b"{\"meta\":{\"plugin\":{}},\"errors\":[],\"jobs\":[]}\n";

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| rules::jobs(&[EMPTY, bytes].concat(), Format::Sacct));
