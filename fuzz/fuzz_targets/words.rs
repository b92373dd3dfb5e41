//! Fuzzes the parsers for command-line values.
#![no_main]

#[path = "../../crates/readers/traces/tests/fuzz/rules.rs"]
mod rules;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| rules::words(bytes));
