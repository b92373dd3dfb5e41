//! Detects when a run from an untrusted link is about to exhaust memory.

/// A gigabyte, in WebAssembly's pages.
const MOST_PAGES: usize = 16_384;

/// Detects memory growth beyond the limit. Size alone isn't enough, because memory never shrinks after a large trace.
pub(crate) struct MemoryWatch(usize);

impl MemoryWatch {
    pub(crate) fn new() -> Self {
        MemoryWatch(pages_in_use().max(MOST_PAGES))
    }

    pub(crate) fn is_exceeded(&self) -> bool {
        pages_in_use() > self.0
    }
}

#[cfg(target_arch = "wasm32")]
fn pages_in_use() -> usize {
    std::arch::wasm32::memory_size::<0>()
}

/// Native tests have no memory limit.
#[cfg(not(target_arch = "wasm32"))]
const fn pages_in_use() -> usize {
    0
}
