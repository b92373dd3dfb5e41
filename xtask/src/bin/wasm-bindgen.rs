//! The `wasm-bindgen` that xtask puts on Trunk's path, so that Trunk doesn't download one from GitHub.
//!
//! It runs `xtask/bindgen` through Cargo, which waits if that is still being compiled.

use std::process::{Command, ExitCode};
use std::{env, io};

fn main() -> io::Result<ExitCode> {
    let status = Command::new("cargo").arg("bindgen").args(env::args_os().skip(1)).status()?;
    Ok(if status.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
