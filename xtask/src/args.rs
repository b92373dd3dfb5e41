//! The arguments of `cargo xtask`.

#![allow(unreachable_pub, reason = "xflags makes its items public")]

use std::num::NonZeroU16;
use std::str::FromStr;

use crate::test::Part;

xflags::xflags! {
    /// Build, serve and test Switchyard.
    /// Set CARGO_TARGET_DIR to choose where build artifacts are kept.
    cmd xtask {
        /// Build and serve the site with Trunk, and rebuild it when files change
        cmd serve {
            /// Port to serve on at 127.0.0.1 [default: 8080]
            optional --port number: NonZeroU16
            /// Optimize as for publishing (slower to build, but smaller and faster)
            optional --release
        }
        /// Build the site into dist/ with Trunk
        cmd build {
            /// Optimize as for publishing
            optional --release
        }
        /// Build only the JavaScript library, into dist/engine/
        cmd engine {
            /// Optimize as for publishing
            optional --release
        }
        /// Build the site for publishing, and the npm package (needs Node.js)
        cmd dist {
            /// URL that the site will be published at, for link previews
            optional --url url: FolderUrl
            /// Package a development build instead, as the minimal folder and the npm package
            optional --quick
        }
        /// Build the manual into dist/manual/ and check its links
        cmd docs {}
        /// Test the simulation and the app (needs only rustup and a C compiler)
        cmd test {
            /// Run only these parts, by default with --gate: lint, rust, package, python, browser or hosts
            repeated parts: Part
            /// Run what every change must pass (also needs Node.js, Python and Chromium)
            optional --gate
            /// Run everything: longer random searches, all browser tests on the fully optimized site, and installs
            optional --release
            /// With --gate, leave out the tests that a plain `test` runs
            optional --skip-short
        }
        /// Package the crates, then install and run the command-line tool
        cmd check-package {}
        /// Lint the Python package, then build, install and test its wheel
        cmd check-python {}
        /// Run the benchmarks and update their published results (see `bench --help`)
        cmd bench {}
        /// Same as `bench wasm --print`
        cmd measure {}
        /// Report the download size of a first visit
        cmd size {
            /// Break the size down by crate
            optional --crates
        }
        /// Check the repository's conventions
        cmd tidy {}
        /// Add the parts that load on demand to the site (run by Trunk)
        cmd post-build {}
    }
}

/// The address of a folder on the web.
#[derive(Debug)]
pub struct FolderUrl(pub(crate) String);

impl FromStr for FolderUrl {
    type Err = String;

    fn from_str(url: &str) -> Result<Self, String> {
        match url.split_once("://") {
            Some(("http" | "https", rest)) if !rest.is_empty() && !rest.contains(['?', '#', ' ']) => {
                Ok(FolderUrl(url.to_owned()))
            }
            _ => Err("expected a folder URL, such as https://example.org/switchyard/".to_owned()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_url_names_a_folder() {
        let urls = ["https://example.org/a", "example.org", "https://example.org/#a"];
        assert_eq!(urls.map(|url| url.parse::<FolderUrl>().is_ok()), [true, false, false]);
    }
}
