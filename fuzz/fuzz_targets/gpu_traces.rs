//! Any bytes as public GPU traces. It is the `csv` target with seeds of its own.
#![no_main]

#[path = "../../crates/readers/traces/tests/fuzz/rules.rs"]
mod rules;

use switchyard_workload::Format;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| rules::jobs(bytes, Format::Csv));
