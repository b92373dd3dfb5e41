//! Parses the arguments of `cargo xtask`.

use crate::problem::{Outcome, Problem};
use crate::test::Plan;

/// The output of `cargo xtask help`.
pub(crate) const HELP: &str = "\
Build, serve, and test Switchyard

Usage: cargo xtask <TASK> [OPTIONS]

Tasks:
  serve [--port N] [--release]  Build and serve the site, and rebuild it when files change
  build [--release]             Build the site into dist/
  engine [--release]            Build the JavaScript library into dist/engine/
  dist [--url URL]              Build the site for publishing, and the npm package (needs Node.js)
  dist --quick [--url URL]      Package the build of `serve` instead, as the minimal folder and the npm package (needs Node.js)
  docs                          Build the manual into dist/manual/ and check its links
  test                          Test the simulation and the app (needs only rustup and a C compiler)
  test --gate                   Run what every change must pass (also needs Node.js, Python and Chromium)
  test --all                    Run the full check, with all browser tests and longer random searches
  test --release                Run the full check on the fully optimized site, plus installs, site builders and real processes
  test <PART>...                Run only these parts: lint, rust, package, python, browser or hosts [default: with --all]
  check-package                 Package the crates, then install and run the command-line tool
  check-python                  Lint the Python package, then build, install and test its wheel
  check-trunk [--release]       Check that Trunk builds the same site
  trunk-hook                    Add the on-demand parts to Trunk's build (Trunk runs this)
  bench [SECTION]... [--print]  Run the benchmarks and update the performance page (see `bench --help`)
  measure                       Same as `bench wasm --print`
  size [--crates]               Report the download size of a first visit
  tidy                          Check the repository's conventions
  help                          Print this help

Options:
  --release     Optimize the WebAssembly module as for publishing (slower to build, but smaller and faster)
  --port N      Port to serve on at 127.0.0.1 [default: 8080]
  --url URL     URL that the site will be published at, for link previews
  --crates      Break the size down by crate
  --skip-short  With --gate, leave out the tests that a plain `test` runs

The first build takes several minutes. Set CARGO_TARGET_DIR to choose where build artifacts are kept.";

/// The default port for serving the site.
const PORT: u16 = 8080;

/// One thing that `cargo xtask` can do.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Task {
    /// Print the help text.
    Help,
    /// Build the site.
    Build {
        /// Use the release build.
        release: bool,
    },
    /// Build the site and serve it.
    Serve {
        /// The port on 127.0.0.1.
        port: u16,
        /// Use the release build.
        release: bool,
    },
    /// Make the folder that is published.
    Dist {
        /// The URL where the site will be hosted.
        url: Option<String>,
        /// Package the development build.
        quick: bool,
    },
    /// Build the JavaScript library.
    Engine {
        /// Use the release build.
        release: bool,
    },
    /// Add the on-demand parts to the site that Trunk is building.
    TrunkHook,
    /// Build the manual.
    Docs,
    /// Run the benchmarks.
    Bench {
        /// The sections and options, which the suite checks.
        arguments: Vec<String>,
    },
    /// Benchmark the scheduler and the simulation in wasm and natively.
    Measure,
    /// Measure the built site's size.
    Size {
        /// Break the size down by crate.
        crates: bool,
    },
    /// Package the crates and install the command.
    CheckPackage,
    /// Lint, build and test the Python package.
    CheckPython,
    /// Compare the site with what Trunk builds.
    CheckTrunk {
        /// Use the release build.
        release: bool,
    },
    /// Check the repository's conventions.
    Tidy,
    /// Run the tests and other checks.
    Test(Plan),
}

/// Reads the arguments after `cargo xtask`.
pub(crate) fn parse(mut arguments: impl Iterator<Item = String>) -> Outcome<Task> {
    let task = arguments.next().unwrap_or_else(|| "help".to_owned());
    if task == "bench" {
        return Ok(Task::Bench { arguments: arguments.collect() });
    }
    if task == "test" {
        return Plan::parse(arguments).map(Task::Test);
    }
    let mut release = false;
    let mut crates = false;
    let mut quick = false;
    let mut port = PORT;
    let mut url = None;
    let takes_release = matches!(task.as_str(), "build" | "engine" | "serve" | "check-trunk");
    while let Some(argument) = arguments.next() {
        match argument.as_str() {
            "--release" if takes_release => release = true,
            "--crates" if task == "size" => crates = true,
            "--quick" if task == "dist" => quick = true,
            "--url" if task == "dist" => url = Some(parse_url(arguments.next())?),
            "--port" if task == "serve" => port = parse_port(arguments.next())?,
            _ => {
                return Err(Problem::new(format!(
                    "Unexpected argument {argument:?} for `cargo xtask {task}`."
                )));
            }
        }
    }
    match task.as_str() {
        "help" | "--help" | "-h" => Ok(Task::Help),
        "build" => Ok(Task::Build { release }),
        "serve" => Ok(Task::Serve { port, release }),
        "dist" => Ok(Task::Dist { url, quick }),
        "engine" => Ok(Task::Engine { release }),
        "trunk-hook" => Ok(Task::TrunkHook),
        "docs" => Ok(Task::Docs),
        "measure" => Ok(Task::Measure),
        "size" => Ok(Task::Size { crates }),
        "check-package" => Ok(Task::CheckPackage),
        "check-python" => Ok(Task::CheckPython),
        "check-trunk" => Ok(Task::CheckTrunk { release }),
        "tidy" => Ok(Task::Tidy),
        _ => Err(Problem::new(format!("Unknown task {task:?}."))),
    }
}

fn parse_port(value: Option<String>) -> Outcome<u16> {
    let value = value.unwrap_or_default();
    match value.parse() {
        Ok(port) if port > 0 => Ok(port),
        _ => Err(Problem::new(format!(
            "Invalid value {value:?} for --port. Expected a number from 1 to 65535."
        ))),
    }
}

fn parse_url(value: Option<String>) -> Outcome<String> {
    let value = value.unwrap_or_default();
    match value.split_once("://") {
        Some(("http" | "https", rest)) if !rest.is_empty() && !rest.contains(['?', '#', ' ']) => Ok(value),
        _ => Err(Problem::new(format!(
            "Invalid value {value:?} for --url. Expected a folder URL, such as https://example.org/switchyard/."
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
        assert_eq!(parsed("build --release").unwrap(), Task::Build { release: true });
        let url = Some("https://example.org/a".to_owned());
        assert_eq!(parsed("dist --url https://example.org/a").unwrap(), Task::Dist { url, quick: false });
        assert_eq!(parsed("dist --quick").unwrap(), Task::Dist { url: None, quick: true });
        let arguments = vec!["replay".to_owned(), "--print".to_owned()];
        assert_eq!(parsed("bench replay --print").unwrap(), Task::Bench { arguments });
        let serve = Task::Serve { port: 9000, release: false };
        assert_eq!(parsed("serve --port 9000").unwrap(), serve);
    }

    #[test]
    fn mistakes_are_named() {
        for (line, named) in [
            ("dist --url example.org", "https://"),
            ("dist --url https://example.org/#a", "#a"),
            ("bild", "bild"),
            ("test --skip-short", "requires --all"),
            ("test browsers", "browsers"),
            ("tidy --release", "--release"),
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
