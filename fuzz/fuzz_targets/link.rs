//! Any text as a link. One that can be read must be readable after it is written again, and must start opening without a panic.
#![no_main]

use switchyard_link::{Files, Link, Opening, Writer};

libfuzzer_sys::fuzz_target!(|text: &str| {
    let Ok(link) = Link::read(text) else { return };
    if let Ok(written) = Writer::default().write(&link) {
        assert_eq!(Link::read(&written).err(), None, "{written}");
    }
    let Ok(source) = link.origin.source(Files::default()) else { return };
    let Ok(mut opening) = Opening::new(link, source, Files::default()) else { return };
    for _ in 0..4 {
        if opening.advance() != Ok(false) {
            break;
        }
    }
});
