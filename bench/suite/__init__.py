"""The benchmarks behind `cargo xtask bench`, which write the tables of the performance page."""
