//! What xtask does with a WebAssembly module: runs wasm-bindgen on it, or lists its bytes by crate.
//!
//! This is a separate program, so that only page builds compile wasm-bindgen and wasmparser.
#![allow(
    clippy::print_stdout,
    clippy::print_stderr,
    reason = "a build tool talks to the person who started it"
)]

mod functions;
mod order;
mod sizes;

use std::error::Error;
use std::path::Path;
use std::process::ExitCode;

use wasm_bindgen_cli_support::Bindgen;

const USAGE: &str = "expected --out-dir=FOLDER [--out-name=NAME] MODULE.wasm, or --sizes MODULE.wasm";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match perform(&arguments.iter().map(String::as_str).collect::<Vec<_>>()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("switchyard-bindgen: {error}");
            ExitCode::FAILURE
        }
    }
}

fn perform(arguments: &[&str]) -> Result<(), Box<dyn Error>> {
    match arguments {
        ["--sizes", path] => {
            let module = std::fs::read(path).map_err(|error| format!("{path}: {error}"))?;
            print!("{}", sizes::Sizes::of(&module)?);
        }
        _ => generate(arguments)?,
    }
    Ok(())
}

/// Writes `NAME_bg.wasm` and `NAME.js`.
fn generate(arguments: &[&str]) -> Result<(), Box<dyn Error>> {
    let mut bindgen = Bindgen::new();
    let (mut module, mut folder) = (None, None);
    for &argument in arguments {
        match argument.split_once('=').unwrap_or((argument, "")) {
            ("--out-dir", path) => folder = Some(path),
            ("--out-name", name) => _ = bindgen.out_name(name),
            _ if module.is_none() && !argument.starts_with('-') => module = Some(argument),
            _ => return Err(format!("{argument}: {USAGE}").into()),
        }
    }
    let (module, folder) = module.zip(folder).ok_or(USAGE)?;
    bindgen.input_path(module).typescript(false).demangle(false);
    let written = Path::new(folder).join(format!("{}_bg.wasm", bindgen.stem()?));
    let explain = |error| format!("{error:#}");
    bindgen.web(true).and_then(|bindgen| bindgen.generate(folder)).map_err(explain)?;
    let sorted = order::sort_functions(&std::fs::read(&written)?)?;
    Ok(std::fs::write(written, sorted)?)
}
