//! `cargo xtask serve`: the site on this machine's own address, rebuilt when a file changes.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use tiny_http::{Header, Request, Response, Server};

use crate::problem::{Outcome, Problem};
use crate::run::{command, run};
use crate::{build, engine, node, paths};

/// What the page is made from.
const SOURCES: [&str; 8] =
    ["index.html", "Cargo.toml", "Cargo.lock", "src", "crates", "web", "assets", "traces"];
/// How often they are looked at.
const PAUSE: Duration = Duration::from_secs(1);

/// Builds, then serves until it is interrupted.
pub(crate) fn serve(port: u16, release: bool) -> Outcome {
    // Before the long build, not after it.
    let server = Server::http(("127.0.0.1", port)).map_err(|error| {
        Problem::new(format!(
            "Failed to listen on port {port}: {error}. Choose another port with `cargo xtask serve --port N`."
        ))
    })?;
    let mut built = newest(&paths::root());
    build::build(release)?;
    println!("\n== Serving at http://127.0.0.1:{port}/ and watching for changes. Press Ctrl+C to stop.");
    std::thread::spawn(move || answer_all(&server, &paths::site()));
    // Only figures and clips need the rest, so the app is served meanwhile.
    if let Err(problem) = build_extras(release) {
        println!("\nerror: {problem} Serving the app without light figures or clips.");
    }
    loop {
        std::thread::sleep(PAUSE);
        let changed = newest(&paths::root());
        if changed != built {
            built = changed;
            match build::build(release).and_then(|_| build_extras(release)) {
                Ok(()) => println!("\n== Rebuilt. Reload http://127.0.0.1:{port}/ to see the changes."),
                Err(problem) => println!("\nerror: {problem} Still serving the previous build."),
            }
        }
    }
}

/// When a source was last written.
fn newest(root: &Path) -> Option<SystemTime> {
    fn walk(path: &Path) -> Option<SystemTime> {
        let written = path.metadata().and_then(|metadata| metadata.modified()).ok();
        let entries = std::fs::read_dir(path).into_iter().flatten().flatten();
        entries.map(|entry| walk(&entry.path())).fold(written, Option::max)
    }
    SOURCES.iter().map(|source| walk(&root.join(source))).max().flatten()
}

/// A thread for each request, so that a client that is slow, or leaves early, does not concern the others.
fn answer_all(server: &Server, site: &Path) {
    for request in server.incoming_requests() {
        let site = site.to_owned();
        std::thread::spawn(move || answer(request, &site));
    }
}

fn answer(request: Request, site: &Path) -> std::io::Result<()> {
    match file(site, request.url()) {
        Some((path, file)) => {
            let kind = Header::from_bytes("Content-Type", kind(&path)).ok();
            let fresh = Header::from_bytes("Cache-Control", "no-cache").ok();
            // To a sandboxed frame its own files are of another origin.
            let open = Header::from_bytes("Access-Control-Allow-Origin", "*").ok();
            let mut response = Response::from_file(file);
            kind.into_iter().chain(fresh).chain(open).for_each(|header| response.add_header(header));
            request.respond(response)
        }
        None => request.respond(Response::from_string("Not found").with_status_code(404)),
    }
}

/// The file of the site that an address means, never one outside.
fn file(site: &Path, url: &str) -> Option<(PathBuf, File)> {
    let path = url.split(['?', '#']).next()?.trim_start_matches('/');
    let is_plain = path.split('/').all(|part| !part.starts_with('.') && !part.contains(['\\', ':', '%']));
    let path = if path.is_empty() || path.ends_with('/') {
        site.join(path).join("index.html")
    } else {
        site.join(path)
    };
    let file = File::open(&path).ok().filter(|_| is_plain && path.is_file())?;
    Some((path, file))
}

fn kind(path: &Path) -> &'static str {
    match path.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js" | "mjs") => "text/javascript",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("css") => "text/css",
        Some("json") => "application/json",
        Some("png") => "image/png",
        Some("webp") => "image/webp",
        Some("txt" | "ts" | "tsx") => "text/plain; charset=utf-8",
        Some("ttf") => "font/ttf",
        _ => "application/octet-stream",
    }
}

fn build_extras(release: bool) -> Outcome {
    engine::build(release)?;
    // The encoders come from npm, which nothing else here needs.
    let encoders = node::ensure_packages()
        .and_then(|()| run(command("node").arg("xtask/publish/encoders.mjs").arg(paths::site())));
    if let Err(problem) = encoders {
        println!("\nwarning: {problem} Everything but exporting clips works.");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn only_files_of_the_site_are_served() {
        let root = paths::root();
        let found = |url| file(&root, url).map(|(path, _)| path.strip_prefix(&root).unwrap().to_owned());
        assert_eq!(found("/"), Some("index.html".into()));
        assert_eq!(found("/web/page.css?v=1"), Some("web/page.css".into()));
        for refused in
            ["/web", "/nothing", "/../main/index.html", "/web/../index.html", "/%2e%2e/x", "/.gitignore"]
        {
            assert_eq!(found(refused), None, "{refused}");
        }
    }

    #[test]
    fn everything_that_the_page_includes_is_watched_here_and_by_trunk() {
        let read = |name| std::fs::read_to_string(paths::root().join(name)).unwrap();
        for link in read("index.html").split("<link data-trunk").skip(1) {
            let path = link.split('>').next().unwrap().split("href=\"").nth(1).unwrap_or("src/");
            assert!(SOURCES.contains(&path.split('/').next().unwrap()), "{path}");
        }
        assert!(read("Trunk.toml").contains(&format!("watch = {SOURCES:?}")));
    }

    #[test]
    fn a_client_that_stops_reading_blocks_nobody() {
        use std::io::{Read, Write};
        let site = std::env::temp_dir().join(format!("switchyard-serve-{}", std::process::id()));
        std::fs::create_dir_all(&site).unwrap();
        // More than the buffers of a socket hold.
        File::create(site.join("index.html")).unwrap().set_len(1 << 27).unwrap();
        let server = Server::http(("127.0.0.1", 0)).unwrap();
        let (address, served) = (server.server_addr().to_ip().unwrap(), site.clone());
        std::thread::spawn(move || answer_all(&server, &served));
        let first_byte = || {
            let mut client = std::net::TcpStream::connect(address)?;
            client.set_read_timeout(Some(Duration::from_secs(10)))?;
            client.write_all(b"GET / HTTP/1.1\r\nHost: localhost\r\n\r\n")?;
            client.read_exact(&mut [0]).map(|()| client)
        };
        let clients = [first_byte(), first_byte()];
        std::fs::remove_dir_all(site).unwrap();
        assert!(clients.iter().all(Result::is_ok), "{clients:?}");
    }

    #[test]
    fn a_sandboxed_frame_may_read_the_files() {
        use std::io::Write;
        let server = Server::http(("127.0.0.1", 0)).unwrap();
        let mut client = std::net::TcpStream::connect(server.server_addr().to_ip().unwrap()).unwrap();
        std::thread::spawn(move || answer_all(&server, &paths::root()));
        client.write_all(b"GET / HTTP/1.0\r\nOrigin: null\r\n\r\n").unwrap();
        assert!(std::io::read_to_string(client).unwrap().contains("Access-Control-Allow-Origin: *"));
    }

    #[test]
    fn a_busy_port_is_told_with_the_way_out() {
        let taken = std::net::TcpListener::bind(("127.0.0.1", 0)).unwrap();
        let port = taken.local_addr().unwrap().port();
        let said = serve(port, false).unwrap_err().to_string();
        assert!(said.contains(&port.to_string()) && said.contains("--port"), "{said}");
    }
}
