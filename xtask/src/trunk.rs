//! `cargo xtask serve` and `cargo xtask build`: install what Trunk needs, and run it.

use std::env;
use std::net::TcpListener;
use std::path::Path;
use std::process::Command;

use crate::problem::{Outcome, Problem};
use crate::run::{cargo, command, run, run_instead, step};
use crate::{install, paths, tools, wrapper};

pub(crate) const PORT: u16 = 8080;

/// Serves the site and rebuilds it after each change, until it is interrupted.
pub(crate) fn serve(port: u16, release: bool) -> Outcome {
    // Trunk would only find out after the first build.
    TcpListener::bind(("127.0.0.1", port)).map_err(|error| {
        Problem::new(format!(
            "Failed to listen on port {port}: {error}. Choose another port with `cargo xtask serve --port N`."
        ))
    })?;
    let mut trunk = prepare("serve", release)?;
    // On macOS, copying a file can look like a change to it, which would start another build.
    if cfg!(target_os = "macos") {
        trunk.args(["--poll", "--poll-interval=1s"]);
    }
    println!("\n== Building the site. When that is done, open http://127.0.0.1:{port}/");
    run_instead(trunk.arg(format!("--port={port}")))
}

/// Builds the site into `folder`.
pub(crate) fn build(release: bool, folder: &Path) -> Outcome {
    let mut trunk = prepare("build", release)?;
    step("Building the site", || run(trunk.arg("--dist").arg(folder)))?;
    println!("Built the site in {}.", folder.display());
    Ok(())
}

/// Installs what is missing, and returns Trunk's command.
fn prepare(task: &str, release: bool) -> Outcome<Command> {
    tools::ensure_wasm_target()?;
    let mut trunk = command(install::TRUNK.ensure()?);
    trunk.args([task, "--skip-version-check"]);
    if release {
        wrapper::enable(trunk.arg("--release"))?;
    }
    // Trunk 0.21 rejects the usual NO_COLOR=1.
    if env::var_os("NO_COLOR").is_some() {
        trunk.env("NO_COLOR", "true");
    }
    // Either would turn off incremental compilation, which makes the quick build larger than its size limit.
    trunk.env_remove("CI").env_remove("CARGO_INCREMENTAL");
    // With our wasm-bindgen on its path, Trunk doesn't need GitHub.
    run(cargo(&["build", "--quiet", "--locked"]).args([
        "--package=xtask",
        "--profile=xtask",
        "--bin=wasm-bindgen",
    ]))?;
    trunk.env("PATH", paths::search_first(paths::xtask()?.with_file_name(""))?);
    Ok(trunk)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn everything_that_the_page_includes_is_watched() {
        let read = |name| std::fs::read_to_string(paths::root().join(name)).unwrap();
        let settings = read("Trunk.toml");
        let watched = settings.lines().find(|line| line.starts_with("watch = ")).unwrap();
        for link in read("index.html").split("<link data-trunk").skip(1) {
            let path = link.split('>').next().unwrap().split("href=\"").nth(1).unwrap_or("src/");
            assert!(watched.contains(&format!("{:?}", path.split('/').next().unwrap())), "{path}");
        }
    }

    #[test]
    fn the_error_for_a_busy_port_suggests_the_port_option() {
        let taken = TcpListener::bind(("127.0.0.1", 0)).unwrap();
        let port = taken.local_addr().unwrap().port();
        let said = serve(port, false).unwrap_err().to_string();
        assert!(said.contains(&port.to_string()) && said.contains("--port"), "{said}");
    }
}
