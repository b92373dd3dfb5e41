//! The hook that Trunk runs, and `cargo xtask check-trunk`, which checks that Trunk and xtask give the same page.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

use crate::problem::{Outcome, Problem, warn};
use crate::run::{answer, command, run, step};
use crate::{build, docs, engine, node, page, paths};

/// The environment variable that limits the hook to what `cargo xtask build` makes.
const PAGE_ONLY: &str = "SWITCHYARD_PAGE_ONLY";

/// The files of a site by their relative paths.
type Site = BTreeMap<PathBuf, Vec<u8>>;

/// Adds everything that loads on demand to the site that Trunk is building.
pub(crate) fn hook() -> Outcome {
    let site = env::var_os("TRUNK_STAGING_DIR").ok_or_else(|| {
        Problem::new("Only Trunk runs this task. Use `trunk build` or `cargo xtask build`.")
    })?;
    let release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    build::compile_bindgen()?;
    let site = Path::new(&site);
    build::worker_modules(release, &site.join(page::WORKER))?;
    if env::var_os(PAGE_ONLY).is_none() {
        engine::build_into(release, site)?;
        warn(node::bundle_libraries(site), "Exporting clips and opening zips won't work.");
        warn(docs::build(&site.join("manual")), "Links to the manual won't work.");
    }
    Ok(())
}

pub(crate) fn is_installed() -> bool {
    answer("trunk", &["--version"]).is_some()
}

/// Compares Trunk's output with the site just built. It uses the same profile, so nothing is recompiled.
pub(crate) fn check(release: bool) -> Outcome {
    if !is_installed() {
        println!("\n== Skipping the comparison with Trunk, because Trunk isn't installed.");
        return Ok(());
    }
    step("Comparing with Trunk", || {
        let folder = paths::target().join("trunk");
        let problem =
            |error| Problem::new(format!("The comparison in {} failed: {error}.", folder.display()));
        fs::create_dir_all(&folder).map_err(problem)?;
        fs::copy(build::bindgen(), paths::program(&folder, "wasm-bindgen")).map_err(problem)?;
        let path = env::var_os("PATH").unwrap_or_default();
        let path = env::join_paths([folder.clone()].into_iter().chain(env::split_paths(&path)));
        let site = folder.join("dist");
        let mut trunk = command("trunk");
        // Trunk refuses the usual NO_COLOR=1.
        trunk.env("PATH", path.map_err(io::Error::other).map_err(problem)?).env_remove("NO_COLOR");
        trunk.args(["build", "--skip-version-check", "--offline=true"]).args(release.then_some("--release"));
        run(trunk.env(PAGE_ONLY, "1").arg("--dist").arg(&site))?;
        match difference(&read(&paths::site()).map_err(problem)?, &read(&site).map_err(problem)?) {
            None => Ok(()),
            Some(file) => {
                Err(Problem::new(format!("{} differs between dist and {}.", file.display(), site.display())))
            }
        }
    })
}

fn read(folder: &Path) -> io::Result<Site> {
    let mut site = Site::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = PathBuf::from(entry.file_name());
        if entry.path().is_dir() {
            site.extend(read(&entry.path())?.into_iter().map(|(path, bytes)| (name.join(path), bytes)));
        } else {
            site.insert(name, fs::read(entry.path())?);
        }
    }
    Ok(site)
}

/// The first file that one site has and the other lacks. Only Trunk needs `web/loader.mjs`.
fn difference<'a>(ours: &'a Site, trunks: &'a Site) -> Option<&'a PathBuf> {
    let has = |site: &Site, path: &Path, bytes: &Vec<u8>| match site.get(path) {
        Some(other) if path == "index.html" => markup(other) == markup(bytes),
        Some(other) => other == bytes,
        // Top-level names contain a hash that differs between the tools, so match by content.
        None => path.components().count() == 1 && site.values().any(|other| other == bytes),
    };
    let mut both_need = trunks.iter().filter(|(path, _)| !path.to_string_lossy().contains("loader"));
    let only_ours = ours.iter().find(|(path, bytes)| !has(trunks, path, bytes));
    only_ours.or_else(|| both_need.find(|(path, bytes)| !has(ours, path, bytes))).map(|(path, _)| path)
}

/// A page without white space, and without the elements that load the files with hashed names.
fn markup(page: &[u8]) -> String {
    let mut page: String = String::from_utf8_lossy(page).split_whitespace().collect();
    for (open, close, mark) in [("<link", ">", ""), ("<script", "</script>", "switchyard-app")] {
        let elements =
            page.match_indices(open).filter_map(|(at, _)| page[at..].split_inclusive(close).next());
        page = elements
            .filter(|text| text.contains(mark))
            .fold(page.clone(), |page, text| page.replace(text, ""));
    }
    page
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_hashes_and_the_start_of_the_app_may_differ() {
        let site =
            |files: [(&str, &str); 2]| Site::from(files.map(|(path, text)| (path.into(), text.into())));
        let ours = site([("index.html", "<link a><p>"), ("a-1.wasm", "x")]);
        let same = site([("index.html", "<script>switchyard-app</script> <p>"), ("a-2.wasm", "x")]);
        assert_eq!(difference(&ours, &same), None);
        for (path, text) in [("index.html", "<script></script><p>"), ("a-2.wasm", "y"), ("shell/b", "x")] {
            let mut other = same.clone();
            other.insert(path.into(), text.into());
            assert!(difference(&ours, &other).is_some(), "{path}");
        }
    }
}
