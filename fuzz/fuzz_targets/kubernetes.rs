//! Any bytes as a dump of `kubectl` and as a scheduler's configuration.
#![no_main]

#[path = "../../crates/workload/tests/fuzz/rules.rs"]
mod rules;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| rules::kubernetes(bytes));
