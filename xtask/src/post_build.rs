//! Trunk's hook, which adds everything that the page loads on demand to the site that is being built.

use std::path::PathBuf;
use std::{env, thread};

use crate::problem::{Outcome, Problem, warn};
use crate::run::join;
use crate::{docs, install, modules, node};

pub(crate) fn post_build() -> Outcome {
    let site = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from).ok_or_else(|| {
        Problem::new("Only Trunk runs this task. Use `cargo xtask build` or `trunk build` instead.")
    })?;
    let release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    let (libraries, mdbook) = thread::scope(|threads| {
        // Compiling mdBook would hold up the page for minutes.
        let downloads = threads.spawn(|| (node::bundle_libraries(&site), install::MDBOOK.prebuilt()));
        modules::add_all(release, &site).map(|()| join(downloads))
    })?;
    let manual = mdbook
        .map_err(|problem| Problem::new(format!("{problem} Run `cargo xtask docs` to compile it.")))
        .and_then(|_| docs::build(&site.join("manual")));
    warn(libraries, "This build can't export clips or open zip files.");
    warn(manual, "This build has no manual.");
    Ok(())
}
