//! No damaged file makes a parser panic: a few thousand for each here, many more with `cargo run --release --example fuzz`.

#[path = "../fuzz/mod.rs"]
mod fuzz;

#[test]
fn no_damaged_file_makes_a_parser_panic() {
    let count = switchyard_test_data::scaled(4_000).into();
    for target in &fuzz::TARGETS {
        assert_eq!(target.run(1, |done| done < count), count, "{}", target.name);
    }
}
