//! `cargo xtask engine`: the JavaScript library, which is `web/engine/` plus the WebAssembly module of `crates/js`.

use std::process::Command;

use crate::problem::Outcome;
use crate::progress::compile;
use crate::run::{cargo, command, run, step};
use crate::{build, page, paths, tools};

/// Builds the engine into `dist/engine/`.
pub(crate) fn build(release: bool) -> Outcome {
    tools::ensure_wasm_target()?;
    build::compile_bindgen()?;
    let folder = paths::site().join("engine");
    let module = paths::target().join(tools::WASM).join(profile(release)).join("switchyard_js.wasm");
    step("Compiling the JavaScript engine", "a few minutes the first time", || {
        page::replace_folder(&folder, |next| {
            page::copy_folder(&paths::root().join("web/engine"), next)?;
            compile(&mut module_build(release))?;
            run(command(build::bindgen())
                .arg(format!("--out-dir={}", next.display()))
                .arg("--out-name=core")
                .arg(&module))
        })
    })?;
    println!("Built the engine in {}.", folder.display());
    Ok(())
}

const fn profile(release: bool) -> &'static str {
    if release { "engine-published" } else { "engine" }
}

fn module_build(release: bool) -> Command {
    let mut build = cargo(&["build", "--locked", "--package", "switchyard-js"]);
    build.args(["--target", tools::WASM, "--profile", profile(release)]);
    build
}
