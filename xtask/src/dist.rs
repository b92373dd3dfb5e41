//! `cargo xtask dist`: the folder that is published. The scripts of `xtask/publish/` package it.

use std::path::Path;
use std::process::Command;

use crate::problem::Outcome;
use crate::run::{command, run, step};
use crate::{docs, folders, node, paths, size, trunk};

/// Builds and packages the site, then checks its size. `url` is where it will be hosted.
pub(crate) fn dist(url: Option<&str>) -> Outcome {
    // Do this first, so that a failure doesn't waste a long build.
    node::ensure_packages()?;
    trunk::build(true, &paths::site())?;
    package(url.map(|url| format!("--url={url}")).as_deref())?;
    size::size()?;
    pack_for_npm(&paths::site())?;
    println!("\nCopy {} to any static host. See docs/embed/hosting.md for details.", paths::site().display());
    Ok(())
}

/// Packages the development build. It leaves `dist/` as it is, so `serve` can keep running.
pub(crate) fn quick(url: Option<&str>) -> Outcome {
    node::ensure_packages()?;
    let site = paths::target().join("unpackaged");
    trunk::build(false, &site)?;
    let folder = paths::target().join("quick");
    step("Bundling and compressing", || {
        folders::replace(&folder, |next| {
            // Only the full folder has brotli copies, and it is just an intermediate step here.
            run(publish(&site, &next.join("full"))
                .args(["--quick", "--quality=0", "--minimal"])
                .arg(next.join("switchyard"))
                .args(url.map(|url| format!("--url={url}"))))
        })
    })?;
    pack_for_npm(&folder.join("full"))?;
    folders::remove(&folder.join("full"))?;
    println!(
        "\nCopy {} to any static host. See docs/embed/hosting.md for details.",
        folder.join("switchyard").display()
    );
    println!("A full build is smaller and draws faster. To make one, run `cargo xtask dist`.");
    Ok(())
}

fn pack_for_npm(published: &Path) -> Outcome {
    step("Packing the npm package", || {
        run(command("node").arg("xtask/publish/npm.mjs").arg(published).arg(paths::target().join("npm")))
    })
}

/// The command that writes the published form of `site` to a new folder.
fn publish(site: &Path, folder: &Path) -> Command {
    let mut node = command("node");
    node.arg("xtask/publish/main.mjs").arg(site).arg(folder);
    node
}

/// Replaces the site that was just built by its published form. `option` is for `xtask/publish/main.mjs`.
pub(crate) fn package(option: Option<&str>) -> Outcome {
    let site = paths::site();
    // Trunk's hook only warns if the manual fails.
    docs::build(&site.join("manual"))?;
    package_into(&site, option)
}

/// Replaces `folder` by the published form of the built site.
pub(crate) fn package_into(folder: &Path, option: Option<&str>) -> Outcome {
    step("Bundling and compressing", || {
        folders::replace(folder, |next| run(publish(&paths::site(), next).args(option)))
    })
}
