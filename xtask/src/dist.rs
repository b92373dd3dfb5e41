//! `cargo xtask dist`: the folder that is published. The scripts of `xtask/publish/` package it.

use std::path::Path;

use crate::problem::Outcome;
use crate::run::{command, run, step};
use crate::{build, docs, engine, node, page, paths, size};

/// Builds and packages the site, then checks its size. `url` is where it will be hosted.
pub(crate) fn dist(url: Option<&str>) -> Outcome {
    // Do this first, so that a failure doesn't waste a long build.
    node::ensure_packages()?;
    build::build(true)?;
    engine::build(true)?;
    package(url.map(|url| format!("--url={url}")).as_deref())?;
    size::size()?;
    step("Packing the npm package", || {
        run(command("node").arg("xtask/publish/npm.mjs").arg(paths::site()).arg(paths::target().join("npm")))
    })?;
    println!("\nCopy {} to any static host. See docs/embed/hosting.md for details.", paths::site().display());
    Ok(())
}

/// Replaces the site that was just built by its published form. `option` is for `xtask/publish/main.mjs`.
pub(crate) fn package(option: Option<&str>) -> Outcome {
    let site = paths::site();
    docs::build(&site.join("manual"))?;
    package_into(&site, option)
}

/// Replaces `folder` by the published form of the built site.
pub(crate) fn package_into(folder: &Path, option: Option<&str>) -> Outcome {
    step("Bundling and compressing", || {
        page::replace_folder(folder, |next| {
            run(command("node").arg("xtask/publish/main.mjs").arg(paths::site()).arg(next).args(option))
        })
    })
}
