//! `cargo xtask build`: builds the site with cargo and wasm-bindgen.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use crate::page::{self, App};
use crate::problem::Outcome;
use crate::progress::{Event, Progress, compile, compile_reporting};
use crate::run::{Background, cargo, command, low_priority, run, step, wasm_cargo};
use crate::{paths, tools, wrapper};

const BINDGEN_BUILD: [&str; 6] =
    ["build", "--locked", "--package", "switchyard-bindgen", "--profile", "tool"];

/// The modules that run in workers: the file that cargo writes, and the name on the site.
const ENGINE: (&str, &str) = ("switchyard_js.wasm", "full");
const HERO: (&str, &str) = ("switchyard_hero.wasm", "hero");

/// Builds the site, and returns its folder.
pub(crate) fn build(release: bool) -> Outcome<PathBuf> {
    compile_with_bindgen(&mut app_build(release)?, &|_| {})?;
    let app = bind_app(release)?;
    step("Assembling the site", || {
        page::assemble(&paths::root(), &app, &paths::site())?;
        bind_workers(release, &paths::site().join(page::WORKER))
    })?;
    println!("Built the site in {}.", paths::site().display());
    Ok(paths::site())
}

/// Compiles only what the first screen needs. [`worker_modules`] compiles the rest.
pub(crate) fn compile_page(release: bool, report: &dyn Fn(Event)) -> Outcome {
    // All packages stay selected, so the crates that they share get the same features in both builds.
    compile_with_bindgen(app_build(release)?.arg("--bins"), report)
}

fn compile_with_bindgen(app: &mut Command, report: &dyn Fn(Event)) -> Outcome {
    tools::ensure_wasm_target()?;
    // Cargo locks each profile separately, so wasm-bindgen can use the cores that the app leaves idle.
    let bindgen_build = Background::start(low_priority("cargo").args(BINDGEN_BUILD).stderr(Stdio::null()))?;
    step("Compiling the app", || compile_reporting(app, report))?;
    step("Finishing wasm-bindgen", || {
        report(Event::Progress(Progress::Preparing("Almost done: compiling wasm-bindgen".to_owned())));
        // The background build is silent, so a failed one is repeated to show its errors.
        bindgen_build.finish().or_else(|_| compile_reporting(&mut cargo(&BINDGEN_BUILD), report))
    })
}

/// Runs wasm-bindgen on the compiled app.
pub(crate) fn bind_app(release: bool) -> Outcome<App> {
    let module = paths::target().join(tools::WASM).join(profile(release)).join("switchyard-app.wasm");
    let folder = paths::target().join("bindgen").join(profile(release));
    step("Generating the app's bindings", || {
        run(command(bindgen()).arg(format!("--out-dir={}", folder.display())).arg(module))
    })?;
    Ok(App { folder })
}

/// Builds the engine module, and writes `full.js` and `full_bg.wasm` to `folder`.
pub(crate) fn engine_module(release: bool, folder: &Path) -> Outcome {
    compile(&mut app_build(release)?)?;
    bind_library(release, ENGINE, folder)
}

/// Builds the engine module and the hero's into `folder`.
pub(crate) fn worker_modules(release: bool, folder: &Path) -> Outcome {
    compile(&mut app_build(release)?)?;
    bind_workers(release, folder)
}

fn bind_workers(release: bool, folder: &Path) -> Outcome {
    [ENGINE, HERO].into_iter().try_for_each(|library| bind_library(release, library, folder))
}

fn bind_library(release: bool, (file, name): (&str, &str), folder: &Path) -> Outcome {
    let module = paths::target().join(tools::WASM).join(profile(release)).join(file);
    run(command(bindgen())
        .arg(format!("--out-dir={}", folder.display()))
        .arg(format!("--out-name={name}"))
        .arg(module))
}

const fn profile(release: bool) -> &'static str {
    if release { "wasm-published" } else { "wasm-release" }
}

/// The cargo command that compiles the app, the engine module and the hero. In one command, they share every crate.
pub(crate) fn app_build(release: bool) -> Outcome<Command> {
    let mut build = wasm_cargo(&[
        "build",
        "--locked",
        "--package",
        "switchyard-app",
        "--package",
        "switchyard-js",
        "--package",
        "switchyard-hero",
        "--features",
        "switchyard-js/readers",
        "--profile",
        profile(release),
    ]);
    if release {
        wrapper::enable(&mut build)?;
    }
    Ok(build)
}

/// Compiles `xtask/bindgen`.
pub(crate) fn compile_bindgen() -> Outcome {
    step("Compiling wasm-bindgen", || compile(&mut cargo(&BINDGEN_BUILD)))
}

/// The program that [`compile_bindgen`] makes.
pub(crate) fn bindgen() -> PathBuf {
    paths::program(&paths::target().join("tool"), "switchyard-bindgen")
}
