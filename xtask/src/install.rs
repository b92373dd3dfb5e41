//! Finds Trunk and mdBook, or installs them into the target directory.

use std::env::consts::{ARCH, OS};
use std::path::{Path, PathBuf};

use crate::problem::{Outcome, Problem};
use crate::run::{answer, cargo, command, run, step};
use crate::{folders, paths};

/// A program that is written in Rust.
pub(crate) struct Tool {
    /// The name of the program, its crate and its package on conda-forge.
    name: &'static str,
    /// The version to download from GitHub or to compile.
    version: &'static str,
    /// The oldest version that works. It is the one on conda-forge.
    oldest: &'static str,
    allows_newer: bool,
    /// The URL of a release's archive, up to the target triple. `VERSION` stands for the version.
    archive: &'static str,
    /// The only feature that it is compiled with.
    feature: &'static str,
    /// How long compiling it takes on two cores.
    minutes: u8,
}

pub(crate) const TRUNK: Tool = Tool {
    name: "trunk",
    version: "0.22.1",
    oldest: "0.21.14",
    allows_newer: true,
    archive: "https://github.com/trunk-rs/trunk/releases/download/vVERSION/trunk",
    // It doesn't compile without a TLS library.
    feature: "rustls",
    minutes: 10,
};

pub(crate) const MDBOOK: Tool = Tool {
    name: "mdbook",
    version: "0.5.2",
    oldest: "0.5.2",
    // `docs/theme` and `docs/html.rs` rely on this version's markup.
    allows_newer: false,
    archive: "https://github.com/rust-lang/mdBook/releases/download/vVERSION/mdbook-vVERSION",
    feature: "search",
    minutes: 2,
};

impl Tool {
    /// Returns the program, and compiles it only if there is no prebuilt one.
    pub(crate) fn ensure(&self) -> Outcome<PathBuf> {
        self.prebuilt().or_else(|problem| {
            let Self { name, oldest, minutes, .. } = self;
            let later = if self.allows_newer { " or later" } else { "" };
            let advice = format!("install {name} {oldest}{later} with your package manager");
            println!("\n{problem} Compiling it takes about {minutes} minutes on two cores.");
            println!("To skip that, press Ctrl+C, {advice}, and try again.");
            step(&format!("Compiling {name}"), || self.compile())
                .map_err(|problem| Problem::new(format!("{problem} You can also {advice}.")))?;
            Ok(self.installed())
        })
    }

    /// Returns the program on the path, the one that was installed earlier, or a new download.
    pub(crate) fn prebuilt(&self) -> Outcome<PathBuf> {
        let find = || [self.name.into(), self.installed()].into_iter().find(|program| self.works(program));
        if let Some(program) = find() {
            return Ok(program);
        }
        step(&format!("Installing {}", self.name), || {
            for download in [Self::download_from_conda, Self::download_from_github] {
                folders::remove(&self.prefix())?;
                if let Err(problem) = download(self) {
                    println!("{problem}");
                }
                if let Some(program) = find() {
                    return Ok(program);
                }
            }
            Err(Problem::new(format!("Couldn't download {}.", self.name)))
        })
    }

    fn works(&self, program: &Path) -> bool {
        answer(&program.to_string_lossy(), &["--version"]).is_some_and(|line| self.is_supported(&line))
    }

    /// Reads `trunk 0.22.1` or `mdbook v0.5.2`.
    fn is_supported(&self, line: &str) -> bool {
        let numbers =
            |version: &str| version.split('.').map(|n| n.parse().ok()).collect::<Option<Vec<u32>>>();
        let found =
            line.strip_prefix(self.name).and_then(|rest| numbers(rest.trim_start_matches([' ', 'v'])));
        let oldest = numbers(self.oldest);
        found == oldest || (self.allows_newer && found > oldest)
    }

    fn prefix(&self) -> PathBuf {
        paths::target().join("tools").join(self.name)
    }

    fn installed(&self) -> PathBuf {
        paths::program(&self.prefix().join("bin"), self.name)
    }

    fn download_from_conda(&self) -> Outcome {
        if answer("micromamba", &["--version"]).is_none() {
            return Err(Problem::new("Skipping conda-forge, because micromamba isn't installed."));
        }
        run(command("micromamba")
            .args(["create", "--yes", "--quiet", "--override-channels", "--channel=conda-forge", "--prefix"])
            .arg(self.prefix())
            .arg(format!("{}={}", self.name, self.oldest)))
    }

    /// curl and tar come with macOS, Windows and nearly every Linux.
    fn download_from_github(&self) -> Outcome {
        let system = match OS {
            "macos" => "apple-darwin.tar.gz",
            "windows" => "pc-windows-msvc.zip",
            _ => "unknown-linux-musl.tar.gz",
        };
        let url = format!("{}-{ARCH}-{system}", self.archive.replace("VERSION", self.version));
        let folder = self.prefix().join("bin");
        run(command("curl")
            .args(["--fail", "--location", "--proto", "=https", "--silent", "--show-error"])
            .args(["--connect-timeout", "10", "--speed-time", "30", "--create-dirs", "--output"])
            .arg(folder.join("archive"))
            .arg(url))?;
        run(command("tar").args(["-xf", "archive"]).current_dir(folder))
    }

    /// Doesn't optimize it, since that would take far longer than it ever runs.
    fn compile(&self) -> Outcome {
        run(cargo(&["install", self.name, "--locked", "--force", "--debug", "--version", self.version])
            .args(["--no-default-features", "--features", self.feature, "--root"])
            .arg(self.prefix())
            .env("CARGO_PROFILE_DEV_DEBUG", "false")
            .env_remove("CARGO_TARGET_DIR"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_supported_versions_are_used() {
        // The last one is another program with the same name.
        let trunks = ["trunk 0.21.14", "trunk 0.22.1", "trunk 1.0.0", "trunk 0.21.9", "1.25.0"];
        assert_eq!(trunks.map(|line| TRUNK.is_supported(line)), [true, true, true, false, false]);
        let books = ["mdbook v0.5.2", "mdbook v0.5.4", "mdbook v0.4.52"];
        assert_eq!(books.map(|line| MDBOOK.is_supported(line)), [true, false, false]);
    }
}
