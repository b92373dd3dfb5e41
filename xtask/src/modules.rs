//! Builds the WebAssembly modules that load on demand: those of the workers, and those of the JavaScript library.

use std::path::{Path, PathBuf};
use std::{fs, thread};

use crate::problem::{Outcome, Problem};
use crate::run::{cargo, join, output_to, run, step};
use crate::{folders, paths, tools};

/// A module, which becomes `NAME.js` and `NAME_bg.wasm`.
pub(crate) struct Module {
    name: &'static str,
    package: &'static str,
    /// The feature of `crates/js` that selects its exports.
    feature: Option<&'static str>,
    release_profile: &'static str,
    /// The folders of the site that have a copy.
    folders: &'static [&'static str],
}

/// The page's workers run the library's largest module.
const FULL: Module = Module {
    name: "full",
    package: "switchyard-js",
    feature: Some("readers"),
    release_profile: "wasm-published",
    folders: &["engine", "worker"],
};
const CORE: Module = Module {
    name: "core",
    feature: Some("library"),
    release_profile: "engine-published",
    folders: &["engine"],
    ..FULL
};
const FIGURES: Module = Module { name: "figures", feature: Some("figures"), ..CORE };
const HERO: Module =
    Module { name: "hero", package: "switchyard-hero", feature: None, folders: &["worker"], ..FULL };

pub(crate) const ALL: &[Module] = &[FULL, HERO, CORE, FIGURES];

/// `cargo xtask engine`: builds the library without the page.
pub(crate) fn library(release: bool) -> Outcome {
    add(&[FULL, CORE, FIGURES], release, &paths::site())?;
    println!("The JavaScript library is in {}.", paths::site().join("engine").display());
    Ok(())
}

/// Adds these modules and the library's scripts to `site`.
pub(crate) fn add(modules: &[Module], release: bool, site: &Path) -> Outcome {
    tools::ensure_wasm_target()?;
    folders::copy(&paths::root().join("web/engine"), &site.join("engine"))?;
    step("Building the modules that load on demand", || {
        // Cargo compiles in only one process per profile at a time.
        let groups = modules.chunk_by(|one, other| one.profile(release) == other.profile(release));
        thread::scope(|threads| {
            let builds: Vec<_> =
                groups.map(|group| threads.spawn(|| add_in_turn(group, release, site))).collect();
            builds.into_iter().try_for_each(join)
        })
    })
}

/// Generates each module's bindings while the next one compiles.
fn add_in_turn(modules: &[Module], release: bool, site: &Path) -> Outcome {
    thread::scope(|threads| {
        let mut bindings = Vec::new();
        for module in modules {
            let built = module.compile(release)?;
            bindings.push(threads.spawn(move || module.bind(&built, site)));
        }
        bindings.into_iter().try_for_each(join)
    })
}

impl Module {
    /// Returns the folder with Cargo's output.
    fn compile(&self, release: bool) -> Outcome<PathBuf> {
        let profile = self.profile(release);
        // Cargo gives the library's three modules the same file name.
        let output = paths::target().join("modules").join(self.name);
        let mut build = cargo(&["build", "--locked", "--lib", "--target", tools::WASM, "--profile", profile]);
        run(output_to(build.args(self.selection(release)), &output))?;
        Ok(output.join(tools::WASM).join(profile))
    }

    fn bind(&self, built: &Path, site: &Path) -> Outcome {
        run(cargo(&["bindgen"])
            .arg(format!("--out-dir={}", built.display()))
            .arg(format!("--out-name={}", self.name))
            .arg(built.join(self.package.replace('-', "_")).with_extension("wasm")))?;

        for folder in self.folders.iter().map(|folder| site.join(folder)) {
            fs::create_dir_all(&folder)
                .map_err(|error| Problem::new(format!("Failed to create {}: {error}.", folder.display())))?;
            for file in [format!("{}.js", self.name), format!("{}_bg.wasm", self.name)] {
                folders::copy(&built.join(&file), &folder.join(&file))?;
            }
        }
        Ok(())
    }

    const fn profile(&self, release: bool) -> &'static str {
        if release { self.release_profile } else { "wasm-release" }
    }

    /// Cargo's options for the packages and their features.
    pub(crate) fn selection(&self, release: bool) -> Vec<String> {
        let mut options = vec![format!("--package={}", self.package)];
        options.extend(self.feature.map(|feature| format!("--features=switchyard-js/{feature}")));
        if self.profile(release) != CORE.release_profile {
            // Selecting the app, which has no library to build, gives every dependency the features that it has in the
            // page, so none is compiled again. The price is that the quick `core` and `figures` link the file readers.
            options.push("--package=switchyard-app".to_owned());
            options.extend(self.feature.map(|_| "--features=switchyard/readers".to_owned()));
        }
        options
    }
}
