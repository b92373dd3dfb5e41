//! What the command line of `cargo xtask` means.

use crate::problem::{Outcome, Problem};

/// The answer to `cargo xtask help`.
pub(crate) const HELP: &str = "\
cargo xtask serve [--port N] [--release]   build the site, serve it on http://127.0.0.1:8080, rebuild on change
cargo xtask build [--release]              build the site into dist/
cargo xtask dist [--url ADDRESS]           make dist/ the folder to publish: bundled, compressed, with the manual (needs Node.js)
cargo xtask docs                           build the manual into dist/manual/, and check its links
cargo xtask test                           everything: format, lints, tests, tidy, packaging, the site, browser tests
cargo xtask check-package                  package the crates, install the command into the target directory, run it
cargo xtask check-trunk [--release]        build the site, and compare it with what Trunk builds
cargo xtask measure                        scheduler and world in WebAssembly beside native (needs Node.js)
cargo xtask size [--crates]                what a first visit weighs, and whose the bytes are
cargo xtask tidy                           the house rules that a machine can watch
cargo xtask help                           this text

--release   the module as it is published: optimised as a whole, a third of the bytes
--port N    serve on another port
--url       where the folder will lie; link previews need the full address of their picture

The first build compiles Bevy's core and wasm-bindgen, which takes some minutes. CARGO_TARGET_DIR chooses where they are kept.";

/// The port on which the site is served unless the visitor says otherwise.
const PORT: u16 = 8080;

/// One thing that `cargo xtask` can do.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Task {
    /// Print the help text.
    Help,
    /// Build the site.
    Build {
        /// As it is published.
        release: bool,
    },
    /// Build the site and serve it.
    Serve {
        /// The port on 127.0.0.1.
        port: u16,
        /// As it is published.
        release: bool,
    },
    /// Make the folder that is published.
    Dist {
        /// Where it will lie.
        url: Option<String>,
    },
    /// Build the manual.
    Docs,
    /// Time scheduler and world in WebAssembly beside native.
    Measure,
    /// Weigh the built site.
    Size {
        /// Tell whose the bytes are.
        crates: bool,
    },
    /// Package the crates and install the command.
    CheckPackage,
    /// Compare the site with what Trunk builds.
    CheckTrunk {
        /// As it is published.
        release: bool,
    },
    /// Check the house rules.
    Tidy,
    /// Check everything.
    Test,
}

/// Reads the arguments after `cargo xtask`.
pub(crate) fn parse(mut arguments: impl Iterator<Item = String>) -> Outcome<Task> {
    let task = arguments.next().unwrap_or_else(|| "help".to_owned());
    let mut release = false;
    let mut crates = false;
    let mut port = PORT;
    let mut url = None;
    let takes_release = matches!(task.as_str(), "build" | "serve" | "check-trunk");
    while let Some(argument) = arguments.next() {
        match argument.as_str() {
            "--release" if takes_release => release = true,
            "--crates" if task == "size" => crates = true,
            "--url" if task == "dist" => url = Some(parse_url(arguments.next())?),
            "--port" if task == "serve" => port = parse_port(arguments.next())?,
            _ => {
                return Err(Problem::new(format!("`cargo xtask {task}` doesn't know {argument:?}.")));
            }
        }
    }
    match task.as_str() {
        "help" | "--help" | "-h" => Ok(Task::Help),
        "build" => Ok(Task::Build { release }),
        "serve" => Ok(Task::Serve { port, release }),
        "dist" => Ok(Task::Dist { url }),
        "docs" => Ok(Task::Docs),
        "measure" => Ok(Task::Measure),
        "size" => Ok(Task::Size { crates }),
        "check-package" => Ok(Task::CheckPackage),
        "check-trunk" => Ok(Task::CheckTrunk { release }),
        "tidy" => Ok(Task::Tidy),
        "test" => Ok(Task::Test),
        _ => Err(Problem::new(format!("There is no task {task:?}."))),
    }
}

fn parse_port(value: Option<String>) -> Outcome<u16> {
    let value = value.unwrap_or_default();
    match value.parse() {
        Ok(port) if port > 0 => Ok(port),
        _ => Err(Problem::new(format!("--port wants a number from 1 to 65535, not {value:?}."))),
    }
}

fn parse_url(value: Option<String>) -> Outcome<String> {
    let value = value.unwrap_or_default();
    match value.split_once("://") {
        Some(("http" | "https", rest)) if !rest.is_empty() && !rest.contains(['?', '#', ' ']) => Ok(value),
        _ => Err(Problem::new(format!(
            "--url wants the address of a folder, such as https://example.org/switchyard/, not {value:?}."
        ))),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn parsed(line: &str) -> Outcome<Task> {
        parse(line.split_whitespace().map(str::to_owned))
    }

    #[test]
    fn tasks_and_their_options() {
        assert_eq!(parsed("").unwrap(), Task::Help);
        assert_eq!(parsed("test").unwrap(), Task::Test);
        assert_eq!(parsed("build --release").unwrap(), Task::Build { release: true });
        let url = Some("https://example.org/a".to_owned());
        assert_eq!(parsed("dist --url https://example.org/a").unwrap(), Task::Dist { url });
        let serve = Task::Serve { port: 9000, release: false };
        assert_eq!(parsed("serve --port 9000").unwrap(), serve);
    }

    #[test]
    fn mistakes_are_named() {
        for (line, named) in [
            ("dist --url example.org", "https://"),
            ("dist --url https://example.org/#a", "#a"),
            ("bild", "bild"),
            ("test --release", "--release"),
            ("serve --port", "--port"),
            ("serve --port 70000", "70000"),
            ("build --port 1", "--port"),
            ("build --crates", "--crates"),
        ] {
            let said = parsed(line).unwrap_err().to_string();
            assert!(said.contains(named), "{line}: {said}");
        }
    }
}
