//! `cargo xtask engine`: the JavaScript library, which is `web/engine/` plus three WebAssembly modules of `crates/js`.

use std::path::{Path, PathBuf};
use std::process::Stdio;

use crate::problem::{Outcome, Problem};
use crate::progress::compile;
use crate::run::{Background, command, output_to, run, step, wasm_cargo};
use crate::{build, page, paths, tools};

/// Each module's name, and its features. `full` is last, so that the page's next build finds it up to date.
const MODULES: [(&str, &str); 3] = [("figures", "figures"), ("core", "library"), ("full", "readers")];

/// Builds the engine into `dist/engine/`.
pub(crate) fn build(release: bool) -> Outcome {
    build_into(release, &paths::site())
}

/// Builds the engine into `engine/` of this site.
pub(crate) fn build_into(release: bool, site: &Path) -> Outcome {
    tools::ensure_wasm_target()?;
    build::compile_bindgen()?;
    step("Compiling the JavaScript engine", || {
        page::replace_folder(&built(release), |next| {
            page::copy_folder(&paths::root().join("web/engine"), next)?;
            MODULES.into_iter().try_for_each(|(name, features)| {
                // The published page has this module too, so it is linked only once.
                if release && name == "full" {
                    return build::engine_module(release, next);
                }
                let module = compile_module(features, release)?;
                let options = [format!("--out-dir={}", next.display()), format!("--out-name={name}")];
                run(command(build::bindgen()).args(options).arg(&module))
            })
        })
    })?;
    copy_into_site(release, site)
}

/// Returns the path of the module.
fn compile_module(features: &str, release: bool) -> Outcome<PathBuf> {
    let profile = if release { "engine-published" } else { "wasm-release" };
    let mut build = wasm_cargo(&["build", "--locked", "--lib", "--package", "switchyard-js"]);
    build.arg(format!("--features=switchyard-js/{features}"));
    build.args(["--profile", profile]);
    if !release {
        // Selecting the app, which has no library to build, gives every dependency the features that it has in the
        // page, so none is compiled again. The price is that `core` and `figures` link the file readers too.
        build.args(["--package", "switchyard-app", "--features=switchyard/readers"]);
    }
    // All three modules have the same file name, and `serve` may be reading the page's copy.
    let folder = paths::target().join("library");
    compile(output_to(&mut build, &folder))?;
    Ok(folder.join(tools::WASM).join(profile).join("switchyard_js.wasm"))
}

/// Builds the engine in another process, without progress lines.
pub(crate) fn start_build(release: bool) -> Outcome<Background> {
    let xtask =
        std::env::current_exe().map_err(|error| Problem::new(format!("Failed to find xtask: {error}.")))?;
    Background::start(command(xtask).arg("engine").args(release.then_some("--release")).stdout(Stdio::null()))
}

/// Adds the engine that was last built to the site. Building the app removes it.
pub(crate) fn copy_into_site(release: bool, site: &Path) -> Outcome {
    let folder = site.join("engine");
    page::replace_folder(&folder, |next| page::copy_folder(&built(release), next))?;
    println!("The JavaScript library is in {}.", folder.display());
    Ok(())
}

fn built(release: bool) -> PathBuf {
    paths::target().join("bindgen").join(if release { "engine-published" } else { "engine" })
}
