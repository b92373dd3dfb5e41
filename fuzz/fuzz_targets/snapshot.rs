//! Any bytes as the files of a snapshot; form feeds separate them. `crates/readers/traces/tests/all/snapshot/files` has seeds.
#![no_main]

#[path = "../../crates/readers/traces/tests/all/snapshot/rules.rs"]
mod rules;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| rules::any(&String::from_utf8_lossy(bytes)));
