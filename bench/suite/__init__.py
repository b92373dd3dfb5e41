"""The benchmarks behind `cargo xtask bench`, which write their results to Markdown tables."""
