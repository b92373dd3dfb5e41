//! The benchmark cases as a WebAssembly module without imports. `benches/wasm.mjs` times them.
#![allow(unsafe_code)] // exported names

#[allow(dead_code)] // the words are for the native side
mod cases;

use std::cell::RefCell;

thread_local! {
    static PREPARED: RefCell<Option<cases::Prepared>> = const { RefCell::new(None) };
}

/// How many cases there are.
#[unsafe(no_mangle)]
pub extern "C" fn cases() -> u32 {
    cases::CASES.len() as u32
}

/// Does the untimed setup for a case.
#[unsafe(no_mangle)]
pub extern "C" fn prepare(case: u32) {
    PREPARED.set(cases::CASES.get(case as usize).copied().map(cases::prepare));
}

/// Runs what was prepared and returns its checksum.
#[unsafe(no_mangle)]
pub extern "C" fn run() -> u32 {
    PREPARED.with_borrow(|prepared| prepared.as_ref().map_or(0, cases::Prepared::run))
}
