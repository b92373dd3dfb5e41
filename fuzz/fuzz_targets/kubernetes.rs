//! Any bytes as a dump of `kubectl` and as a scheduler's configuration.
#![no_main]

use switchyard_workload::kubernetes::{Dump, read_scheduler_configuration};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    drop(read_scheduler_configuration("fuzz", &String::from_utf8_lossy(bytes), ""));
    let mut dump = Dump::default();
    if dump.add("fuzz", Box::new(bytes)).is_ok() {
        let nodes = dump.nodes();
        drop(dump.trace(nodes));
    }
});
