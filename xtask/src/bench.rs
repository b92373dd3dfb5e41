//! `cargo xtask bench`: runs `bench/suite`, which is in Python because that can read a child process's CPU time and memory.

use crate::problem::Outcome;
use crate::run::{command, run};
use crate::{node, paths, python, tools};

/// The suite reads its own arguments, and builds what the chosen sections need.
pub(crate) fn bench(arguments: &[String]) -> Outcome {
    python::ensure_python()?;
    let mut suite = command(python::PYTHON);
    run(suite.args(["-B", "-m", "bench.suite"]).args(arguments).env("CARGO_TARGET_DIR", paths::target()))
}

/// `cargo xtask measure` prints the table of one section, and installs what it needs.
pub(crate) fn measure() -> Outcome {
    tools::ensure_wasm_target()?;
    node::ensure_node()?;
    bench(&["wasm".to_owned(), "--print".to_owned()])
}
