//! `cargo xtask build`: the site, by cargo and wasm-bindgen.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::page::{self, App};
use crate::problem::Outcome;
use crate::progress::compile;
use crate::run::{cargo, command, run, step};
use crate::{paths, tools};

/// Builds the site and answers where it lies.
pub(crate) fn build(release: bool) -> Outcome<PathBuf> {
    let profile = profile(release);
    tools::ensure_wasm_target()?;
    // The short step first, so that the count of the long one is all that is left.
    compile_bindgen()?;
    step("Compiling the app", "several minutes the first time, then about one", || {
        compile(&mut app_build(release))
    })?;
    let module = paths::target().join(tools::WASM).join(profile).join("switchyard-app.wasm");
    let app = App { folder: paths::target().join("bindgen").join(profile) };
    step("Assembling the site", "under half a minute", || {
        run(command(bindgen()).arg(format!("--out-dir={}", app.folder.display())).arg(&module))?;
        bind_engine(release, &app.folder.join(page::WORKER))?;
        page::assemble(&paths::root(), &app, &paths::site())
    })?;
    println!("Built the site in {}.", paths::site().display());
    Ok(paths::site())
}

/// Builds the engine module, and writes `full.js` and `full_bg.wasm` to `folder`.
pub(crate) fn engine_module(release: bool, folder: &Path) -> Outcome {
    compile(&mut app_build(release))?;
    bind_engine(release, folder)
}

fn bind_engine(release: bool, folder: &Path) -> Outcome {
    let module = paths::target().join(tools::WASM).join(profile(release)).join("switchyard_js.wasm");
    run(command(bindgen()).arg(format!("--out-dir={}", folder.display())).arg("--out-name=full").arg(module))
}

const fn profile(release: bool) -> &'static str {
    if release { "wasm-published" } else { "wasm-release" }
}

/// The cargo command that compiles the app and the engine module of its workers. In one command, they share every crate.
pub(crate) fn app_build(release: bool) -> Command {
    cargo(&[
        "build",
        "--locked",
        "--package",
        "switchyard-app",
        "--package",
        "switchyard-js",
        "--features",
        "switchyard-js/readers",
        "--target",
        tools::WASM,
        "--profile",
        profile(release),
    ])
}

/// Compiles `xtask/bindgen`.
pub(crate) fn compile_bindgen() -> Outcome {
    step("Compiling wasm-bindgen", "a minute or two the first time", || {
        compile(&mut cargo(&["build", "--locked", "--package", "switchyard-bindgen", "--profile", "tool"]))
    })
}

/// The program that [`compile_bindgen`] makes.
pub(crate) fn bindgen() -> PathBuf {
    paths::program(&paths::target().join("tool"), "switchyard-bindgen")
}
