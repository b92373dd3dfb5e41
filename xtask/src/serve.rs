//! `cargo xtask serve`: serves the site on localhost while it builds, and rebuilds it when a file changes.

mod connection;
mod http;
mod status;

use std::net::TcpListener;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use crate::problem::{Outcome, Problem, warn};
use crate::run::step;
use crate::{build, docs, engine, node, page, paths};
use status::{Stage, Status};

pub(crate) const PORT: u16 = 8080;
/// The page's source files and folders.
const SOURCES: [&str; 8] =
    ["index.html", "Cargo.toml", "Cargo.lock", "src", "crates", "web", "assets", "traces"];
/// How often the sources are checked for changes.
const PAUSE: Duration = Duration::from_secs(1);

/// Serves and builds until it is interrupted.
pub(crate) fn serve(port: u16, release: bool) -> Outcome {
    let server = TcpListener::bind(("127.0.0.1", port)).map_err(|error| {
        Problem::new(format!(
            "Failed to listen on port {port}: {error}. Choose another port with `cargo xtask serve --port N`."
        ))
    })?;
    let url = format!("http://127.0.0.1:{}/", server.local_addr().map_or(port, |address| address.port()));
    let status = Arc::new(Status::default());
    let shared = Arc::clone(&status);
    std::thread::spawn(move || http::answer_all(&server, &paths::site(), &shared));
    println!("\n== Open {url} to follow the build. The app opens there when it is ready.");
    loop {
        let built = newest(&paths::root());
        build_site(release, &url, &status);
        while newest(&paths::root()) == built {
            std::thread::sleep(PAUSE);
        }
    }
}

fn build_site(release: bool, url: &str, status: &Status) {
    let is_rebuild = status.is_ready();
    if let Err(problem) = build_page(release, status) {
        let next = if is_rebuild {
            "Still serving the previous build."
        } else {
            "The build restarts when you save a source file."
        };
        eprintln!("\nerror: {problem} {next}");
        status.finish(Err(problem));
        return;
    }
    status.enter(Stage::Worker);
    if is_rebuild {
        println!("\n== Rebuilt. Reload {url} to see the changes.");
    } else {
        println!("\n== Serving at {url} and watching for changes. Press Ctrl+C to stop.");
    }
    warn(build_worker(release), "Opening files and comparing runs won't work.");
    status.enter(Stage::Library);
    warn(engine::build(release), "Light figures and the JavaScript library won't work.");
    status.enter(Stage::Encoders);
    warn(node::bundle_libraries(&paths::site()), "Exporting clips and opening zips won't work.");
    status.enter(Stage::Manual);
    warn(docs::docs(), "Links to the manual won't work.");
    status.finish(Ok(()));
    println!("\n== The build has finished. The app is at {url}");
}

fn build_page(release: bool, status: &Status) -> Outcome {
    status.enter(Stage::Compile);
    build::compile_page(release, &|event| status.record(event))?;
    status.enter(Stage::Bind);
    let app = build::bind_app(release)?;
    status.enter(Stage::Assemble);
    page::assemble(&paths::root(), &app, &paths::site())
}

fn build_worker(release: bool) -> Outcome {
    step("Compiling the engine module and the hero", || {
        build::worker_modules(release, &paths::site().join(page::WORKER))
    })
}

/// The latest modification time of any source.
pub(crate) fn newest(root: &Path) -> Option<SystemTime> {
    fn walk(path: &Path) -> Option<SystemTime> {
        let written = path.metadata().and_then(|metadata| metadata.modified()).ok();
        let entries = std::fs::read_dir(path).into_iter().flatten().flatten();
        entries.map(|entry| walk(&entry.path())).fold(written, Option::max)
    }
    SOURCES.iter().map(|source| walk(&root.join(source))).max().flatten()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn everything_that_the_page_includes_is_watched() {
        let read = |name| std::fs::read_to_string(paths::root().join(name)).unwrap();
        for link in read("index.html").split("<link data-asset").skip(1) {
            let path = link.split('>').next().unwrap().split("href=\"").nth(1).unwrap_or("src/");
            assert!(SOURCES.contains(&path.split('/').next().unwrap()), "{path}");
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
