//! Notices when a run that a stranger's link describes is about to fill the memory.

/// A gigabyte, in WebAssembly's pages.
const MOST_PAGES: usize = 16_384;

/// The module's memory never shrinks, so only growth beyond the limit counts: a large trace may have been here before.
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
