//! `cargo xtask engine`: the JavaScript library, which is `web/engine/` plus three WebAssembly modules of `crates/js`.

use std::path::PathBuf;
use std::process::Stdio;

use crate::problem::{Outcome, Problem};
use crate::progress::compile;
use crate::run::{Background, cargo, command, run, step};
use crate::{build, page, paths, tools};

/// Each module's name, and its features.
const MODULES: [(&str, &str); 3] = [("figures", "figures"), ("core", "library"), ("full", "readers")];

/// Builds the engine into `dist/engine/`.
pub(crate) fn build(release: bool) -> Outcome {
    tools::ensure_wasm_target()?;
    build::compile_bindgen()?;
    let module = paths::target().join(tools::WASM).join(profile(release)).join("switchyard_js.wasm");
    step("Compiling the JavaScript engine", "a few minutes the first time", || {
        page::replace_folder(&built(release), |next| {
            page::copy_folder(&paths::root().join("web/engine"), next)?;
            MODULES.into_iter().try_for_each(|(name, features)| {
                // The published page has this module too, so it is linked only once.
                if release && name == "full" {
                    return build::engine_module(release, next);
                }
                let mut build =
                    cargo(&["build", "--locked", "--package", "switchyard-js", "--features", features]);
                compile(build.args(["--target", tools::WASM, "--profile", profile(release)]))?;
                let options = [format!("--out-dir={}", next.display()), format!("--out-name={name}")];
                run(command(build::bindgen()).args(options).arg(&module))
            })
        })
    })?;
    copy_into_site(release)
}

/// Builds the published engine in another process, since linking it uses only one core.
pub(crate) fn start_build() -> Outcome<Background> {
    let xtask =
        std::env::current_exe().map_err(|error| Problem::new(format!("Failed to find xtask: {error}.")))?;
    Background::start(command(xtask).args(["engine", "--release"]).stdout(Stdio::null()))
}

/// Adds the engine that was last built to the site. Building the app removes it.
pub(crate) fn copy_into_site(release: bool) -> Outcome {
    let folder = paths::site().join("engine");
    page::replace_folder(&folder, |next| page::copy_folder(&built(release), next))?;
    println!("The JavaScript library is in {}.", folder.display());
    Ok(())
}

fn built(release: bool) -> PathBuf {
    paths::target().join("bindgen").join(profile(release))
}

const fn profile(release: bool) -> &'static str {
    if release { "engine-published" } else { "engine" }
}
