//! Assembles the site from `index.html` and the assets in its `<link data-asset>` elements.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use crate::problem::{Outcome, Problem};

/// The app's build output from cargo and wasm-bindgen.
pub(crate) struct App {
    /// The folder with `switchyard-app.js` and `switchyard-app_bg.wasm`.
    pub(crate) folder: PathBuf,
}

/// The folder of the modules that workers load.
pub(crate) const WORKER: &str = "worker";
const BINDINGS: &str = "switchyard-app.js";
const MODULE: &str = "switchyard-app_bg.wasm";

/// Writes the site into `site`, except for [`WORKER`].
pub(crate) fn assemble(root: &Path, app: &App, site: &Path) -> Outcome {
    replace_folder(site, |next| {
        fs::create_dir_all(next).map_err(|error| problem(next, &error))?;
        let page = read(&root.join("index.html"))?;
        let page = replace_links(&page, |link| element(root, app, next, link))?;
        write(&next.join("index.html"), page.as_bytes())
    })
}

/// Replaces `site` with the folder that `make` creates, so that a running server never sees a partial build.
pub(crate) fn replace_folder(site: &Path, make: impl FnOnce(&Path) -> Outcome) -> Outcome {
    let next = site.with_extension("next");
    remove(&next)?;
    make(&next)?;
    remove(site)?;
    retry_while_locked(|| fs::rename(&next, site)).map_err(|error| problem(site, &error))
}

/// On Windows, a virus scanner locks new files for a moment. This keeps trying for about ten seconds.
fn retry_while_locked(mut attempt: impl FnMut() -> io::Result<()>) -> io::Result<()> {
    const SHARING_VIOLATION: i32 = 32;
    let is_locked = |error: &io::Error| {
        error.kind() == io::ErrorKind::PermissionDenied
            || (cfg!(windows) && error.raw_os_error() == Some(SHARING_VIOLATION))
    };
    for doublings in 0..10 {
        match attempt() {
            Err(error) if is_locked(&error) => std::thread::sleep(Duration::from_millis(10 << doublings)),
            outcome => return outcome,
        }
    }
    attempt()
}

/// Copies a link's assets and returns the HTML that replaces it in the built page.
fn element(root: &Path, app: &App, site: &Path, link: &Link<'_>) -> Outcome<String> {
    let source = |name| Ok::<_, Problem>(root.join(link.attribute(name)?));
    match link.attribute("rel")? {
        "icon" => {
            let name = copy_hashed(&source("href")?, site)?;
            Ok(format!(r#"<link rel="icon" href="./{name}">"#))
        }
        "inline" => {
            let path = source("href")?;
            let text = read(&path)?;
            let is_style = path.extension().is_some_and(|extension| extension == "css");
            Ok(if is_style { format!("<style>{text}</style>") } else { text })
        }
        "copy-dir" => {
            let from = source("href")?;
            let to = site.join(from.file_name().unwrap_or_default());
            copy_folder(&from, &to)?;
            Ok(String::new())
        }
        "copy-file" => {
            let from = source("href")?;
            let folder = site.join(link.attribute("data-folder").unwrap_or_default());
            fs::create_dir_all(&folder).map_err(|error| problem(&folder, &error))?;
            let to = folder.join(from.file_name().unwrap_or_default());
            fs::copy(&from, to).map_err(|error| problem(&from, &error))?;
            Ok(String::new())
        }
        "rust" => {
            let module = app.folder.join(MODULE);
            let bytes = fs::metadata(&module).map_err(|error| problem(&module, &error))?.len();
            let bindings = copy_hashed(&app.folder.join(BINDINGS), site)?;
            let module = copy_hashed(&module, site)?;
            Ok(format!(
                "<link rel=\"modulepreload\" href=\"./{bindings}\">\n  \
                 <script type=\"module\" src=\"./shell/start.mjs\" id=\"app\" \
                 data-bindings=\"./{bindings}\" data-module=\"./{module}\" data-bytes=\"{bytes}\"></script>"
            ))
        }
        other => Err(Problem::new(format!(
            "index.html has <link data-asset rel=\"{other}\">, which xtask/src/page.rs doesn't support."
        ))),
    }
}

/// One `<link data-asset …>`: its text between the brackets.
struct Link<'a>(&'a str);

impl<'a> Link<'a> {
    fn attribute(&self, name: &str) -> Outcome<&'a str> {
        let key = format!(" {name}=\"");
        let value = self.0.split_once(&key).and_then(|(_, rest)| rest.split_once('"'));
        value.map(|(value, _)| value).ok_or_else(|| {
            Problem::new(format!("index.html: <link{}> is missing the {name} attribute.", self.0))
        })
    }
}

fn replace_links(page: &str, mut element: impl FnMut(&Link<'_>) -> Outcome<String>) -> Outcome<String> {
    let mut parts = page.split("<link data-asset");
    let mut built = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (link, rest) = part
            .split_once('>')
            .ok_or_else(|| Problem::new("index.html: a <link data-asset> tag is not closed."))?;
        built += &element(&Link(link))?;
        built += rest;
    }
    Ok(built)
}

/// Copies a file under a name that changes with its content, so that browsers never mix two builds.
fn copy_hashed(from: &Path, site: &Path) -> Outcome<String> {
    let bytes = fs::read(from).map_err(|error| problem(from, &error))?;
    let part = |part: Option<&std::ffi::OsStr>| part.unwrap_or_default().to_string_lossy().into_owned();
    let name = format!("{}-{:016x}.{}", part(from.file_stem()), fingerprint(&bytes), part(from.extension()));
    write(&site.join(&name), &bytes)?;
    Ok(name)
}

/// An FNV-1a hash, which is stable across machines and compilers.
fn fingerprint(bytes: &[u8]) -> u64 {
    bytes
        .iter()
        .fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3))
}

pub(crate) fn copy_folder(from: &Path, to: &Path) -> Outcome {
    fs::create_dir_all(to).map_err(|error| problem(to, &error))?;
    for entry in fs::read_dir(from).map_err(|error| problem(from, &error))? {
        let entry = entry.map_err(|error| problem(from, &error))?;
        let target = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy_folder(&entry.path(), &target)?;
        } else {
            fs::copy(entry.path(), &target).map_err(|error| problem(&entry.path(), &error))?;
        }
    }
    Ok(())
}

pub(crate) fn remove(folder: &Path) -> Outcome {
    match retry_while_locked(|| fs::remove_dir_all(folder)) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(problem(folder, &error)),
        _ => Ok(()),
    }
}

fn read(path: &Path) -> Outcome<String> {
    fs::read_to_string(path).map_err(|error| problem(path, &error))
}

fn write(path: &Path, bytes: &[u8]) -> Outcome {
    fs::write(path, bytes).map_err(|error| problem(path, &error))
}

fn problem(path: &Path, error: &io::Error) -> Problem {
    Problem::new(format!("{}: {error}.", path.display()))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn links_are_replaced_and_all_else_stays() {
        let page = "<a>\n<link data-asset rel=\"x\" href=\"web/y\">\n<link rel=\"icon\"><b>";
        let built = replace_links(page, |link| Ok(link.attribute("href")?.to_owned())).unwrap();
        assert_eq!(built, "<a>\nweb/y\n<link rel=\"icon\"><b>");
        let said =
            replace_links(page, |link| Ok(link.attribute("title")?.to_owned())).unwrap_err().to_string();
        assert!(said.contains("title") && said.contains("web/y"), "{said}");
    }

    #[test]
    fn only_a_locked_folder_is_tried_again() {
        let succeeds_after = |kind: io::ErrorKind| {
            let mut outcomes = [Err(kind.into()), Err(kind.into()), Ok(())].into_iter();
            retry_while_locked(|| outcomes.next().unwrap()).is_ok()
        };
        assert!(succeeds_after(io::ErrorKind::PermissionDenied));
        assert!(!succeeds_after(io::ErrorKind::NotFound));
    }

    #[test]
    fn names_follow_the_content() {
        assert_eq!(fingerprint(b""), 0xcbf2_9ce4_8422_2325);
        assert_ne!(fingerprint(b"a"), fingerprint(b"b"));
    }
}
