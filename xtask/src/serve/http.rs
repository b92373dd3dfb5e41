//! Answers requests with the site's files, or with the waiting page until the app has been built.

use std::fs::File;
use std::path::{Path, PathBuf};

use tiny_http::{Header, Request, Response, ResponseBox, Server};

use super::status::{Stage, Status};
use crate::{page, paths};

/// Where the waiting page finds its own files. No file of the site starts with a dot.
const PREFIX: &str = ".build/";
/// The folders of the repository that it uses, by their path after [`PREFIX`].
const FOLDERS: [(&str, &str); 4] = [
    ("web/fonts/", "crates/panels/fonts"),
    ("web/", "web"),
    ("images/", "docs/images"),
    ("icons/", "assets/icons"),
];
const WAITING_PAGE: &str = include_str!("../../../web/building/index.html");

/// Each request gets a thread, so that one that is slow or waits for the build doesn't hold up the others.
pub(super) fn answer_all(server: &Server, site: &Path, status: &Status) {
    std::thread::scope(|scope| {
        for request in server.incoming_requests() {
            scope.spawn(|| answer(request, site, status));
        }
    });
}

fn answer(request: Request, site: &Path, status: &Status) -> std::io::Result<()> {
    let path = path_of(request.url());
    let mut response = match path.strip_prefix(PREFIX) {
        Some("status") => text_response(status.to_json().to_string(), "application/json"),
        Some(path) => file_response(
            FOLDERS
                .iter()
                .find_map(|(prefix, folder)| file(&paths::root().join(folder), path.strip_prefix(prefix)?)),
        ),
        None if status.is_ready() => file_response(status.when_built(stage_of(path), || file(site, path))),
        None => {
            let mut response = text_response(WAITING_PAGE.to_owned(), "text/html; charset=utf-8");
            set_header(&mut response, "Retry-After", "5");
            response.with_status_code(503)
        }
    };
    set_header(&mut response, "Cache-Control", "no-cache");
    // A sandboxed frame loads the site from another origin. Other origins have no need for the compiler's output.
    if !path.starts_with(PREFIX) {
        set_header(&mut response, "Access-Control-Allow-Origin", "*");
    }
    request.respond(response)
}

fn path_of(url: &str) -> &str {
    url.split(['?', '#']).next().unwrap_or_default().trim_start_matches('/')
}

/// The stage that writes this file of the site.
fn stage_of(path: &str) -> Stage {
    match path.split('/').next() {
        Some(page::WORKER) => Stage::Worker,
        Some("engine") => Stage::Library,
        Some("encoders.js") => Stage::Encoders,
        _ => Stage::Assemble,
    }
}

fn text_response(text: String, content_type: &str) -> ResponseBox {
    let mut response = Response::from_data(text).boxed();
    set_header(&mut response, "Content-Type", content_type);
    response
}

fn file_response(found: Option<(PathBuf, File)>) -> ResponseBox {
    let Some((path, file)) = found else {
        return Response::from_string("Not found").with_status_code(404).boxed();
    };
    let mut response = Response::from_file(file).boxed();
    set_header(&mut response, "Content-Type", kind(&path));
    response
}

fn set_header(response: &mut ResponseBox, name: &str, value: &str) {
    if let Ok(header) = Header::from_bytes(name, value) {
        response.add_header(header);
    }
}

/// Opens a file in `folder`, and never one outside it.
fn file(folder: &Path, path: &str) -> Option<(PathBuf, File)> {
    let is_plain = !path.starts_with('/')
        && path.split('/').all(|part| !part.starts_with('.') && !part.contains(['\\', ':', '%']));
    let path = if path.is_empty() || path.ends_with('/') {
        folder.join(path).join("index.html")
    } else {
        folder.join(path)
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

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::io::{Read, Write};
    use std::net::{SocketAddr, TcpStream};
    use std::time::Duration;

    use super::*;

    fn start(site: PathBuf, stage: Stage) -> SocketAddr {
        let server = Server::http(("127.0.0.1", 0)).unwrap();
        let address = server.server_addr().to_ip().unwrap();
        let status = Status::default();
        status.enter(stage);
        std::thread::spawn(move || answer_all(&server, &site, &status));
        address
    }

    fn get(address: SocketAddr, url: &str) -> String {
        let mut client = TcpStream::connect(address).unwrap();
        write!(client, "GET {url} HTTP/1.0\r\nOrigin: null\r\n\r\n").unwrap();
        let mut response = Vec::new();
        client.read_to_end(&mut response).unwrap();
        String::from_utf8_lossy(&response).into_owned()
    }

    #[test]
    fn existing_files_are_not_served_until_the_app_is_built() {
        let address = start(paths::root(), Stage::Assemble);
        for url in ["/", "/index.html?a=1", "/web/page.css", "/worker/full.js"] {
            let response = get(address, url);
            assert!(response.starts_with("HTTP/1.0 503") && response.contains("Retry-After: 5"), "{url}");
            assert!(response.ends_with(WAITING_PAGE), "{url}");
        }
    }

    #[test]
    fn the_waiting_page_gets_its_files_and_no_others() {
        let address = start(paths::root(), Stage::Compile);
        let linked = WAITING_PAGE.split('"').filter(|value| value.contains(PREFIX));
        for url in linked.chain(["/.build/status", "/.build/web/fonts/mono-400.ttf"]) {
            let response = get(address, url);
            assert!(response.starts_with("HTTP/1.0 200") && !response.contains("Allow-Origin"), "{url}");
        }
        for url in ["/.build/Cargo.toml", "/.build/web/../Cargo.toml"] {
            assert!(get(address, url).starts_with("HTTP/1.0 404"), "{url}");
        }
        let absolute = paths::root().join("Cargo.toml");
        assert!(file(&paths::root().join("web"), absolute.to_str().unwrap()).is_none());
    }

    #[test]
    fn the_waiting_page_shows_the_clip_of_the_readme() {
        let readme = std::fs::read_to_string(paths::root().join("README.md")).unwrap();
        let clip = readme.split("](docs/images/").nth(1).unwrap().split(')').next().unwrap();
        assert!(WAITING_PAGE.contains(clip), "{clip}");
    }

    #[test]
    fn each_file_waits_for_the_stage_that_writes_it() {
        assert_eq!(
            ["shell/engine.mjs", "worker/full_bg.wasm", "engine/index.js", "encoders.js"].map(stage_of),
            [Stage::Assemble, Stage::Worker, Stage::Library, Stage::Encoders]
        );
    }

    #[test]
    fn only_files_of_the_site_are_served() {
        let root = paths::root();
        let found =
            |url| file(&root, path_of(url)).map(|(path, _)| path.strip_prefix(&root).unwrap().to_owned());
        assert_eq!(found("/"), Some("index.html".into()));
        assert_eq!(found("/web/page.css?v=1"), Some("web/page.css".into()));
        for refused in
            ["/web", "/nothing", "/../main/index.html", "/web/../index.html", "/%2e%2e/x", "/.gitignore"]
        {
            assert_eq!(found(refused), None, "{refused}");
        }
    }

    #[test]
    fn a_client_that_stops_reading_blocks_nobody() {
        let site = std::env::temp_dir().join(format!("switchyard-serve-{}", std::process::id()));
        std::fs::create_dir_all(&site).unwrap();
        // More than the buffers of a socket hold.
        File::create(site.join("index.html")).unwrap().set_len(1 << 27).unwrap();
        let address = start(site.clone(), Stage::Worker);
        let first_byte = || {
            let mut client = TcpStream::connect(address)?;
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
        let response = get(start(paths::root(), Stage::Worker), "/");
        assert!(response.starts_with("HTTP/1.0 200") && response.contains("Access-Control-Allow-Origin: *"));
    }
}
