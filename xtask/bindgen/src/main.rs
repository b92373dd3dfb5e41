//! What xtask does with a WebAssembly module: runs wasm-bindgen on it, or lists its bytes by crate.
//!
//! A program of its own, so that only who builds the page compiles wasm-bindgen and wasmparser. It takes the arguments
//! that Trunk gives to the `wasm-bindgen` program, so that the comparison with Trunk downloads nothing.
#![allow(
    clippy::print_stdout,
    clippy::print_stderr,
    reason = "a build tool talks to the person who started it"
)]

mod sizes;

use std::error::Error;
use std::process::ExitCode;

use wasm_bindgen_cli_support::Bindgen;

const USAGE: &str =
    "expected --out-dir=FOLDER [--out-name=NAME] MODULE.wasm, --sizes MODULE.wasm, or --version";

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
        ["--version"] => println!("wasm-bindgen {}", wasm_bindgen_shared::version()),
        ["--sizes", path] => {
            let module = std::fs::read(path).map_err(|error| format!("{path}: {error}"))?;
            print!("{}", sizes::Sizes::of(&module)?);
        }
        _ => generate(arguments)?,
    }
    Ok(())
}

/// Writes `NAME_bg.wasm` and `NAME.js`.
fn generate(arguments: &[&str]) -> Result<(), String> {
    let mut bindgen = Bindgen::new();
    let (mut module, mut folder) = (None, None);
    for &argument in arguments {
        match argument.split_once('=').unwrap_or((argument, "")) {
            ("--out-dir", path) => folder = Some(path),
            ("--out-name", name) => _ = bindgen.out_name(name),
            ("--target", "web") | ("--no-typescript", "") => {}
            _ if module.is_none() && !argument.starts_with('-') => module = Some(argument),
            _ => return Err(format!("{argument}: {USAGE}")),
        }
    }
    let (module, folder) = module.zip(folder).ok_or(USAGE)?;
    bindgen.input_path(module).typescript(false);
    let explain = |error| format!("{error:#}");
    let mut output = bindgen.web(true).and_then(Bindgen::generate_output).map_err(explain)?;
    for function in output.wasm_mut().funcs.iter_mut() {
        function.name = function.name.as_deref().and_then(short_name).map(str::to_owned);
    }
    output.emit(folder).map_err(explain)
}

/// What a stack trace calls a function. Hashes and the names of dependencies' functions would be a tenth of the download.
fn short_name(name: &str) -> Option<&str> {
    let is_hash = |hash: &str| hash.len() == 16 && hash.bytes().all(|digit| digit.is_ascii_hexdigit());
    let path = name.rsplit_once("::h").filter(|(_, hash)| is_hash(hash)).map_or(name, |(path, _)| path);
    path.contains("switchyard").then_some(path)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn our_functions_keep_their_names_without_the_hash() {
        assert_eq!(short_name("switchyard_sim::heal::h0123456789abcdef"), Some("switchyard_sim::heal"));
        assert_eq!(short_name("switchyard_sim::heal"), Some("switchyard_sim::heal"));
        assert_eq!(short_name("egui::Ui::label::h0123456789abcdef"), None);
    }
}
