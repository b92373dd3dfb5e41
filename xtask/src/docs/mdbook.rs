//! Finds mdBook, or installs it into the target directory.

use std::path::{Path, PathBuf};

use crate::paths;
use crate::problem::{Outcome, Problem};
use crate::run::{answer, cargo, command, run, step};

/// `docs/theme` and [`super::html`] rely on the markup of this version.
const VERSION: &str = "0.5.2";

/// The program.
pub(crate) fn ensure() -> Outcome<PathBuf> {
    let prefix = paths::target().join(format!("mdbook-{VERSION}"));
    let installed = paths::program(&prefix.join("bin"), "mdbook");
    if let Some(found) = [&installed, Path::new("mdbook")].into_iter().find(|program| is_pinned(program)) {
        return Ok(found.to_owned());
    }
    step("Installing mdBook", || {
        if answer("micromamba", &["--version"]).is_some()
            && download(&prefix).is_ok()
            && is_pinned(&installed)
        {
            return Ok(());
        }
        compile(&prefix).map_err(|problem| {
            Problem::new(format!("{problem} Put mdBook {VERSION} on your PATH, and try again."))
        })
    })?;
    Ok(installed)
}

fn is_pinned(program: &Path) -> bool {
    answer(&program.to_string_lossy(), &["--version"]) == Some(format!("mdbook v{VERSION}"))
}

fn download(prefix: &Path) -> Outcome {
    let create =
        ["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge", "--prefix"];
    run(command("micromamba").args(create).arg(prefix).arg(format!("mdbook={VERSION}")))
}

/// Installs `mdbook` without optimizations or its server, since compiling takes far longer than running it.
fn compile(prefix: &Path) -> Outcome {
    run(cargo(&["install", "mdbook", "--locked", "--force", "--debug", "--version", VERSION])
        .args(["--no-default-features", "--features", "search", "--root"])
        .arg(prefix)
        .env("CARGO_PROFILE_DEV_DEBUG", "false")
        .env_remove("CARGO_TARGET_DIR"))
}
