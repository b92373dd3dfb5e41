//! What xtask does with a WebAssembly module: runs wasm-bindgen on it, or lists its bytes by crate.
//!
//! This is a separate program, so that only page builds compile wasm-bindgen and wasmparser. `cargo bindgen` runs it,
//! and it accepts the arguments that Trunk passes to `wasm-bindgen`.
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
use std::{env, fs};

use wasm_bindgen_cli_support::Bindgen;

const USAGE: &str =
    "expected --out-dir=FOLDER [--out-name=NAME] MODULE.wasm, --sizes MODULE.wasm, or --version";

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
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
        ["--version"] => println!("wasm-bindgen {}", wasm_bindgen_shared::version()),
        ["--sizes", path] => {
            let module = fs::read(path).map_err(|error| format!("{path}: {error}"))?;
            print!("{}", sizes::Sizes::of(&module)?);
        }
        _ => generate(arguments)?,
    }
    Ok(())
}

/// Writes `NAME_bg.wasm` and `NAME.js`, unless they are up to date.
fn generate(arguments: &[&str]) -> Result<(), Box<dyn Error>> {
    let mut bindgen = Bindgen::new();
    let (mut module, mut folder) = (None, None);
    for &argument in arguments {
        match argument.split_once('=').unwrap_or((argument, "")) {
            ("--out-dir", path) => folder = Some(path),
            ("--out-name", name) => _ = bindgen.out_name(name),
            ("--target", "web") | ("--no-typescript" | "--no-demangle", "") => {}
            _ if module.is_none() && !argument.starts_with('-') => module = Some(argument),
            _ => return Err(format!("{argument}: {USAGE}").into()),
        }
    }
    let (module, folder) = module.zip(folder).ok_or(USAGE)?;
    bindgen.input_path(module).typescript(false).demangle(false);
    let (name, program) = (bindgen.stem()?, env::current_exe()?);
    let [written, script, stamp] =
        ["_bg.wasm", ".js", ".stamp"].map(|suffix| Path::new(folder).join(format!("{name}{suffix}")));
    // The outputs count too, because Trunk may have had the real wasm-bindgen write them since.
    let (inputs, outputs) = (describe([&program, Path::new(module)]), || describe([&written, &script]));
    if fs::read_to_string(&stamp).is_ok_and(|stamp| stamp == inputs.clone() + &outputs()) {
        return Ok(());
    }
    let explain = |error| format!("{error:#}");
    bindgen.web(true).and_then(|bindgen| bindgen.generate(folder)).map_err(explain)?;
    fs::write(&written, order::sort_functions(&fs::read(&written)?)?)?;
    Ok(fs::write(stamp, inputs + &outputs())?)
}

/// The size and modification time of each file.
fn describe(files: [&Path; 2]) -> String {
    let state = |file| fs::metadata(file).and_then(|metadata| Ok((metadata.len(), metadata.modified()?)));
    files.iter().map(|file| format!("{:?}\n", state(file).ok())).collect()
}
