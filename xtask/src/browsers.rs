//! The browsers and other system programs that the browser tests need.

use std::env;
use std::path::PathBuf;

use crate::apt;
use crate::problem::{Outcome, Problem};
use crate::run::step;

/// A program that must be installed.
struct Requirement {
    name: &'static str,
    /// The browsers whose tests use it. Chromium stands for the whole suite.
    used_by: &'static [&'static str],
    /// An environment variable that overrides `programs`.
    variable: Option<&'static str>,
    /// Names on the `PATH`, or absolute paths. Any one is enough.
    programs: &'static [&'static str],
    debian_packages: &'static [&'static str],
}

/// The values that the `BROWSERS` environment variable may list.
const BROWSERS: [&str; 3] = ["chromium", "firefox", "webkit"];

const CHROMIUM: Requirement = Requirement {
    name: "Chromium",
    used_by: &["chromium"],
    variable: Some("CHROMIUM"),
    programs: &[
        "chromium",
        "chromium-browser",
        "google-chrome-stable",
        "google-chrome",
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    ],
    debian_packages: &["chromium"],
};

const REQUIREMENTS: [Requirement; 5] = [
    CHROMIUM,
    Requirement {
        name: "unzip",
        used_by: &["chromium"],
        variable: None,
        programs: &["unzip"],
        debian_packages: &["unzip"],
    },
    Requirement {
        name: "Firefox",
        used_by: &["firefox"],
        variable: Some("FIREFOX"),
        programs: &["firefox-esr", "firefox"],
        debian_packages: &["firefox-esr"],
    },
    Requirement {
        name: "WebKitGTK's WebDriver",
        used_by: &["webkit"],
        variable: None,
        programs: &["WebKitWebDriver"],
        debian_packages: &["webkit2gtk-driver"],
    },
    // Without a graphics card, these two browsers get WebGL2 only from Mesa on an X server.
    Requirement {
        name: "Xvfb",
        used_by: &["firefox", "webkit"],
        variable: None,
        programs: &["Xvfb"],
        debian_packages: &["xvfb"],
    },
];

/// Libraries, so their absence can't be seen on the `PATH`. The browsers' packages don't depend on all of them.
const MESA_PACKAGES: [&str; 5] = ["libgl1", "libegl1", "libgles2", "libgl1-mesa-dri", "libegl-mesa0"];

impl Requirement {
    fn find(&self) -> Option<PathBuf> {
        if let Some(chosen) = self.variable.and_then(env::var_os) {
            return Some(chosen.into());
        }
        let folders: Vec<_> = env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect();
        let mut places =
            self.programs.iter().flat_map(|name| folders.iter().map(move |path| path.join(name)));
        places.find(|path| path.is_file())
    }
}

/// Installs what is missing where that is possible, and returns the path of Chromium.
pub(crate) fn ensure() -> Outcome<PathBuf> {
    let required = required(&env::var("BROWSERS").unwrap_or_default())?;
    let missing = || required.iter().copied().filter(|one| one.find().is_none()).collect::<Vec<_>>();
    if !missing().is_empty() && apt::may_be_used() {
        step("Installing browsers", "about three minutes", || apt::install(&packages(&missing())))?;
    }
    let missing = missing();
    CHROMIUM.find().filter(|_| missing.is_empty()).ok_or_else(|| explain(&missing))
}

/// What the tests need for a comma-separated list of browsers. An empty list means all of them.
fn required(list: &str) -> Outcome<Vec<&'static Requirement>> {
    let chosen = if list.is_empty() { BROWSERS.to_vec() } else { list.split(',').collect() };
    if let Some(unknown) = chosen.iter().find(|name| !BROWSERS.contains(name)) {
        let valid = BROWSERS.join(", ");
        return Err(Problem::new(format!("Unknown browser {unknown:?} in BROWSERS. Valid values: {valid}.")));
    }
    let is_used = |browser: &&str| *browser == "chromium" || chosen.contains(browser);
    Ok(REQUIREMENTS.iter().filter(|one| one.used_by.iter().any(is_used)).collect())
}

fn packages(missing: &[&Requirement]) -> Vec<&'static str> {
    let needs_mesa = missing.iter().any(|one| one.used_by != ["chromium"]);
    let mesa = MESA_PACKAGES.iter().filter(|_| needs_mesa);
    missing.iter().flat_map(|one| one.debian_packages).chain(mesa).copied().collect()
}

fn explain(missing: &[&Requirement]) -> Problem {
    let names: Vec<_> = missing.iter().map(|one| one.name).collect();
    Problem::new(format!(
        "The browser tests need programs that aren't installed: {}.\n\
         On Debian, run: sudo apt-get install {}\n\
         Set CHROMIUM or FIREFOX to use a browser that isn't on your PATH. \
         Firefox and WebKit are tested on Linux only; set BROWSERS=chromium to leave them out.",
        names.join(", "),
        packages(missing).join(" "),
    ))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn only_the_chosen_browsers_are_required() {
        let names = |list| required(list).unwrap().iter().map(|one| one.name).collect::<Vec<_>>();
        assert_eq!(names("").len(), REQUIREMENTS.len());
        assert_eq!(names("chromium"), ["Chromium", "unzip"]);
        assert_eq!(names("firefox"), ["Chromium", "unzip", "Firefox", "Xvfb"]);
        assert!(required("chromium,safari").is_err_and(|problem| problem.to_string().contains("safari")));
    }

    #[test]
    fn missing_programs_are_listed_with_their_packages() {
        let said = explain(&required("webkit").unwrap()[2..]).to_string();
        for part in
            ["WebKitGTK's WebDriver, Xvfb.", "install webkit2gtk-driver xvfb libgl1", "BROWSERS=chromium"]
        {
            assert!(said.contains(part), "{said}");
        }
    }
}
