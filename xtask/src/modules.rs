//! Builds the WebAssembly modules that load on demand: those of the workers, and those of the JavaScript library.

use std::path::{Path, PathBuf};
use std::{fs, thread};

use crate::problem::{Outcome, Problem};
use crate::run::{cargo, join, output_to, run, step};
use crate::{folders, paths, tools, wrapper};

/// A module, which becomes `NAME.js` and `NAME_bg.wasm`.
pub(crate) struct Module {
    name: &'static str,
    package: &'static str,
    /// The feature of `crates/js` that selects its exports.
    feature: Option<&'static str>,
    /// Whether its release build has the page's profile, rather than one that is only optimized for size.
    is_fast: bool,
}

const FULL: Module =
    Module { name: "full", package: "switchyard-js", feature: Some("readers"), is_fast: true };
const CORE: Module = Module { name: "core", feature: Some("library"), is_fast: false, ..FULL };
const FIGURES: Module = Module { name: "figures", feature: Some("figures"), ..CORE };
const HERO: Module = Module { name: "hero", package: "switchyard-hero", feature: None, is_fast: true };

pub(crate) const ALL: &[Module] = &[FULL, HERO, CORE, FIGURES];
const WORKERS: &[Module] = &[FULL, HERO];
const LIBRARY: &[Module] = &[FULL, CORE, FIGURES];

/// How to compile the modules.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Build {
    Quick,
    /// In Trunk's environment, so with the compiler wrapper only if the page had it too.
    Release,
    ReleaseWithWrapper,
}

/// Adds all modules to `site`.
pub(crate) fn add_all(release: bool, site: &Path) -> Outcome {
    let build = if release { Build::Release } else { Build::Quick };
    make(ALL, build)?;
    copy(WORKERS, build, &site.join("worker"))?;
    copy_library(build, site)
}

/// `cargo xtask engine`: builds the library without the page.
pub(crate) fn library(release: bool) -> Outcome {
    let build = if release { Build::ReleaseWithWrapper } else { Build::Quick };
    make(LIBRARY, build)?;
    copy_library(build, &paths::site())?;
    println!("The JavaScript library is in {}.", paths::site().join("engine").display());
    Ok(())
}

fn make(modules: &[Module], build: Build) -> Outcome {
    tools::ensure_wasm_target()?;
    step("Building the modules that load on demand", || {
        // Cargo compiles in only one process per profile at a time.
        let groups = modules.chunk_by(|one, other| one.profile(build) == other.profile(build));
        thread::scope(|threads| {
            let groups: Vec<_> =
                groups.map(|group| threads.spawn(move || make_in_turn(group, build))).collect();
            groups.into_iter().try_for_each(join)
        })
    })
}

/// Generates each module's bindings while the next one compiles.
fn make_in_turn(modules: &[Module], build: Build) -> Outcome {
    thread::scope(|threads| {
        let mut bindings = Vec::new();
        for module in modules {
            module.compile(build)?;
            bindings.push(threads.spawn(move || module.bind(build)));
        }
        bindings.into_iter().try_for_each(join)
    })
}

fn copy_library(build: Build, site: &Path) -> Outcome {
    folders::replace(&site.join("engine"), |next| {
        folders::copy(&paths::root().join("web/engine"), next)?;
        copy(LIBRARY, build, next)
    })
}

fn copy(modules: &[Module], build: Build, folder: &Path) -> Outcome {
    fs::create_dir_all(folder)
        .map_err(|error| Problem::new(format!("Failed to create {}: {error}.", folder.display())))?;
    for module in modules {
        for file in [format!("{}.js", module.name), format!("{}_bg.wasm", module.name)] {
            folders::copy(&module.output(build).join(&file), &folder.join(&file))?;
        }
    }
    Ok(())
}

impl Module {
    fn compile(&self, build: Build) -> Outcome {
        let mut command = cargo(&["build", "--locked", "--lib", "--target", tools::WASM]);
        command.args(["--profile", self.profile(build)]).args(self.selection(build));
        if !self.is_fast {
            wrapper::disable(&mut command);
        } else if build == Build::ReleaseWithWrapper {
            wrapper::enable(&mut command)?;
        }
        run(output_to(&mut command, &self.target()))
    }

    fn bind(&self, build: Build) -> Outcome {
        let output = self.output(build);
        run(cargo(&["bindgen"])
            .arg(format!("--out-dir={}", output.display()))
            .arg(format!("--out-name={}", self.name))
            .arg(output.join(self.package.replace('-', "_")).with_extension("wasm")))
    }

    /// Each has its own, because Cargo gives the library's three modules the same file name.
    fn target(&self) -> PathBuf {
        paths::target().join("modules").join(self.name)
    }

    fn output(&self, build: Build) -> PathBuf {
        self.target().join(tools::WASM).join(self.profile(build))
    }

    const fn profile(&self, build: Build) -> &'static str {
        match build {
            Build::Quick => "wasm-release",
            _ if self.is_fast => "wasm-published",
            _ => "engine-published",
        }
    }

    /// Cargo's options for the packages and their features.
    pub(crate) fn selection(&self, build: Build) -> Vec<String> {
        let mut options = vec![format!("--package={}", self.package)];
        options.extend(self.feature.map(|feature| format!("--features=switchyard-js/{feature}")));
        if build == Build::Quick || self.is_fast {
            // Selecting the app, which has no library to build, gives every dependency the features that it has in the
            // page, so none is compiled again. The price is that the quick `core` and `figures` link the file readers.
            options.push("--package=switchyard-app".to_owned());
            options.extend(self.feature.map(|_| "--features=switchyard/readers".to_owned()));
        }
        options
    }
}
