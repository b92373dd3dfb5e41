//! `cargo xtask docs`: the manual, from `docs/` by mdBook.

mod html;
mod links;

use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io};

use crate::problem::{Outcome, Problem};
use crate::run::{command, run, step};
use crate::{folders, install, paths};

/// Builds the manual beside the page.
pub(crate) fn docs() -> Outcome {
    let folder = paths::site().join("manual");
    build(&folder)?;
    println!("Built the manual. Open {} to read it.", folder.join("index.html").display());
    Ok(())
}

/// Builds the manual into `folder`, replacing it. The manual links to the app if that is in the parent folder.
pub(crate) fn build(folder: &Path) -> Outcome {
    let mdbook = install::MDBOOK.ensure()?;
    let failed =
        |error| Problem::new(format!("Failed to build the manual in {}: {error}.", folder.display()));
    step("Building the manual", || {
        let source = paths::target().join("manual-source");
        gather(&paths::root(), &source)?;
        run(command(mdbook).arg("build").arg(&source).arg("--dest-dir").arg(folder))?;
        let pages = finish(folder).map_err(failed)?;
        let dead = links::dead(&pages, |path| folder.join(path).exists());
        if dead.is_empty() {
            return Ok(());
        }
        Err(Problem::new(format!("Found broken links in docs/:\n{}", dead.join("\n"))))
    })
}

/// Copies the docs and the page's fonts and icon into the single source folder that `mdbook` needs.
fn gather(root: &Path, source: &Path) -> Outcome {
    folders::remove(source)?;
    for (from, to) in [
        ("docs", "docs"),
        ("docs/theme", "theme"),
        ("crates/page/panels/fonts", "theme/fonts"),
        ("assets/icons/icon.svg", "theme/favicon.svg"),
        ("book.toml", "book.toml"),
    ] {
        folders::copy(&root.join(from), &source.join(to))?;
    }
    folders::remove(&source.join("docs/theme"))
}

/// Postprocesses the generated pages and returns them by name.
fn finish(folder: &Path) -> io::Result<BTreeMap<String, String>> {
    let in_site = |path: &str| folder.join("..").join(path).is_file();
    let in_repository = |path: &str| paths::root().join(path).exists();
    let mut pages = BTreeMap::new();
    let mut files = BTreeMap::new();
    for name in page_names(folder)? {
        let site = "../".repeat(name.split('/').count());
        let page = html::with_captions(&fs::read_to_string(folder.join(&name))?);
        let page = html::without_inline_scripts(&html::without_inline_styles(&page), &site, &mut files);
        let page = html::without_repository_links(&page, &site, in_site, in_repository);
        let page =
            if in_site("embed.js") { html::with_live_examples(&page, &site, &mut files) } else { page };
        pages.insert(name, if in_site("index.html") { html::with_link_to_app(&page, &site) } else { page });
    }
    pages.iter().chain(&files).try_for_each(|(name, text)| fs::write(folder.join(name), text))?;
    Ok(pages)
}

/// The paths of the HTML files below `folder`.
fn page_names(folder: &Path) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if name.ends_with(".html") {
            names.push(name);
        } else if folder.join(&name).is_dir() {
            names.extend(page_names(&folder.join(&name))?.iter().map(|page| format!("{name}/{page}")));
        }
    }
    Ok(names)
}
