//! Answers requests with the site's files, or with the waiting page until they have been built.

use std::net::TcpListener;
use std::path::{Path, PathBuf};

use super::connection::{Response, respond};
use super::status::{Stage, Status};
use crate::{page, paths};

/// Where the waiting page finds its own files. No file of the site starts with a dot.
const PREFIX: &str = ".build/";
/// The folders of the repository that it uses, by their path after [`PREFIX`].
const FOLDERS: [(&str, &str); 4] = [
    ("web/fonts/", "crates/page/panels/fonts"),
    ("web/", "web"),
    ("images/", "docs/images"),
    ("icons/", "assets/icons"),
];
/// The parts of the site that are served from these folders during a build. The library's scripts wait for its modules,
/// and the essays show still pictures.
const NEEDS_NO_BUILD: [(&str, &str); 3] =
    [("engine/", "web"), ("essay/", "web"), ("poster.svg", "assets/poster")];
/// The header that tells the site's scripts to ask again.
const BUILDING: &str = "Switchyard-Building";
const WAITING_PAGE: &str = include_str!("../../../web/building/index.html");
const ESSAY_NOTICE: &str = include_str!("../../../web/building/notice.html");

/// Each connection gets a thread, so that a slow one doesn't hold up the others.
pub(super) fn answer_all(server: &TcpListener, site: &Path, status: &Status) {
    std::thread::scope(|scope| {
        for stream in server.incoming().flatten() {
            scope.spawn(|| respond(stream, |url| answer(url, site, status)));
        }
    });
}

fn answer(url: &str, site: &Path, status: &Status) -> Response {
    let path = path_of(url);
    let mut response = match path.strip_prefix(PREFIX) {
        Some(path) if let Some(page) = path.strip_prefix("status") => {
            Response::ok("application/json", status.to_json(stage_of(path_of(page))).to_string())
        }
        Some(path) => file_response(
            FOLDERS
                .iter()
                .find_map(|(prefix, folder)| file(&paths::root().join(folder), path.strip_prefix(prefix)?)),
        ),
        None => status.if_built(stage_of(path), || built(site, url)).unwrap_or_else(|| pending(path)),
    };
    response.headers.push(("Cache-Control", "no-cache"));
    // A sandboxed frame loads the site from another origin. Other origins have no need for the compiler's output.
    if !path.starts_with(PREFIX) {
        response.headers.push(("Access-Control-Allow-Origin", "*"));
    }
    response
}

/// The answer from the built site. As on a static host, a folder's address gets a slash, which its relative links need.
fn built(site: &Path, url: &str) -> Response {
    let path = path_of(url);
    let found = file(site, path);
    if found.is_none() && file(site, &format!("{path}/")).is_some() {
        let query = url.find('?').map_or("", |start| &url[start..]);
        return Response::redirect(format!("/{path}/{query}"));
    }
    file_response(found)
}

/// The answer for a file that isn't built yet. Holding the request instead would make Safari give up after a minute.
fn pending(path: &str) -> Response {
    let source = NEEDS_NO_BUILD.iter().find(|(prefix, _)| path.starts_with(prefix));
    if let Some((found, mut bytes)) = source.and_then(|(_, folder)| file(&paths::root().join(folder), path)) {
        if found.ends_with("index.html") {
            bytes.extend(ESSAY_NOTICE.bytes());
        }
        return file_response(Some((found, bytes)));
    }
    let mut response = Response::ok("text/html; charset=utf-8", WAITING_PAGE);
    response.headers.extend([
        ("Retry-After", "5"),
        (BUILDING, "1"),
        ("Access-Control-Expose-Headers", BUILDING),
    ]);
    Response { status: "503 Service Unavailable", ..response }
}

fn path_of(url: &str) -> &str {
    url.split(['?', '#']).next().unwrap_or_default().trim_start_matches('/')
}

/// The stage that writes this file of the site.
fn stage_of(path: &str) -> Stage {
    match path.split('/').next() {
        Some(page::WORKER) => Stage::Worker,
        Some("engine") => Stage::Library,
        Some("encoders.js" | "unzip.js") => Stage::Encoders,
        Some("manual") => Stage::Manual,
        _ => Stage::Assemble,
    }
}

fn file_response(found: Option<(PathBuf, Vec<u8>)>) -> Response {
    match found {
        Some((path, bytes)) => Response::ok(kind(&path), bytes),
        None => Response { status: "404 Not Found", ..Response::ok("text/plain", "Not found") },
    }
}

/// Reads a file in `folder`, and never one outside it.
fn file(folder: &Path, path: &str) -> Option<(PathBuf, Vec<u8>)> {
    let is_plain = !path.starts_with('/')
        && path.split('/').all(|part| !part.starts_with('.') && !part.contains(['\\', ':', '%']));
    let path = if path.is_empty() || path.ends_with('/') {
        folder.join(path).join("index.html")
    } else {
        folder.join(path)
    };
    let bytes = is_plain.then(|| std::fs::read(&path))?.ok()?;
    Some((path, bytes))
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
        let server = TcpListener::bind(("127.0.0.1", 0)).unwrap();
        let address = server.local_addr().unwrap();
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
    fn both_essays_can_be_read_with_their_pictures_during_the_first_build() {
        let address = start(paths::root(), Stage::Compile);
        let essays = ["/essay/", "/essay/beliefs/"];
        assert!(essays.iter().all(|url| WAITING_PAGE.contains(&format!("href={url:?}"))));
        for url in essays.into_iter().chain(["/essay/essay.css", "/essay/stills/stall.svg", "/poster.svg"]) {
            assert!(get(address, url).starts_with("HTTP/1.0 200"), "{url}");
        }
        assert!(essays.iter().all(|url| get(address, url).ends_with(ESSAY_NOTICE)));
        // The element would replace the still pictures with figures that can't run yet.
        assert!(get(address, "/embed.js").starts_with("HTTP/1.0 503"));
    }

    #[test]
    fn each_file_waits_for_the_stage_that_writes_it() {
        assert_eq!(
            ["shell/engine.mjs", "worker/full_bg.wasm", "engine/index.js", "encoders.js"].map(stage_of),
            [Stage::Assemble, Stage::Worker, Stage::Library, Stage::Encoders]
        );
    }

    #[test]
    fn a_part_that_is_still_to_be_built_says_so() {
        let address = start(paths::root(), Stage::Library);
        for url in ["/engine/core_bg.wasm", "/encoders.js", "/manual/index.html"] {
            let response = get(address, url);
            assert!(response.starts_with("HTTP/1.0 503") && response.contains(BUILDING), "{url}");
            assert!(get(address, &format!("/.build/status{url}")).contains(r#""state":"building""#), "{url}");
        }
        assert!(get(address, "/engine/load.js").starts_with("HTTP/1.0 200"));
        assert!(get(address, "/.build/status/").contains(r#""state":"ready""#));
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
    fn a_folder_without_its_slash_is_redirected() {
        let address = start(paths::root().join("web"), Stage::Worker);
        let response = get(address, "/essay/beliefs?a=1");
        assert!(
            response.starts_with("HTTP/1.0 302") && response.contains("Location: /essay/beliefs/?a=1\r\n")
        );
        assert!(get(address, "/shell").starts_with("HTTP/1.0 404"), "it has no index.html");
    }

    #[test]
    fn a_client_that_stops_reading_blocks_nobody() {
        let site = std::env::temp_dir().join(format!("switchyard-serve-{}", std::process::id()));
        std::fs::create_dir_all(&site).unwrap();
        // Make the file larger than the socket buffers.
        std::fs::File::create(site.join("index.html")).unwrap().set_len(1 << 27).unwrap();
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
    fn idle_connections_block_no_others() {
        let address = start(paths::root(), Stage::Worker);
        let mut clients = [(); 24].map(|()| TcpStream::connect(address).unwrap());
        for client in clients.iter_mut().rev() {
            client.set_read_timeout(Some(Duration::from_secs(30))).unwrap();
            client.write_all(b"HEAD / HTTP/1.1\r\nHost: localhost\r\n\r\n").unwrap();
            let response = std::io::read_to_string(client).unwrap();
            assert!(response.starts_with("HTTP/1.0 200") && response.ends_with("\r\n\r\n"), "{response}");
        }
    }

    #[test]
    fn a_sandboxed_frame_may_read_the_files() {
        let response = get(start(paths::root(), Stage::Worker), "/");
        assert!(response.starts_with("HTTP/1.0 200") && response.contains("Access-Control-Allow-Origin: *"));
    }
}
