//! Any bytes as a submission, which must get a row in the gradebook without a panic.
#![no_main]

use switchyard_classroom::{Checker, Format, Gradebook, HandIn};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    // A mutated file never has the right checksum, so bare JSON is packed as a pasted submission, which reaches the replay.
    let packed = serde_json::from_slice::<HandIn>(bytes).map(|hand_in| hand_in.as_text());
    let mut book = Gradebook::default();
    book.add(Checker::default().check("submission.html", Ok(packed.as_ref().map_or(bytes, String::as_bytes))));
    assert!(!book.rows().is_empty());
    let _ = (book.csv(), book.summary());
    for class in book.classes() {
        let _ = class.export(Format::Canvas, None);
    }
});
