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
        r"C:\Program Files\Google\Chrome\Application\chrome.exe",
    ],
    debian_packages: &["chromium"],
};

/// Chromium without its own user interface, which costs about a second of CPU time per test.
const HEADLESS_SHELL: Requirement = Requirement {
    name: "Chromium's headless shell",
    programs: &["chromium-headless-shell", "chrome-headless-shell"],
    debian_packages: &["chromium-headless-shell"],
    ..CHROMIUM
};

const REQUIREMENTS: [Requirement; 5] = [
    CHROMIUM,
    Requirement {
        name: "unzip",
        used_by: &["chromium"],
        variable: None,
        programs: &["unzip", "unzip.exe"],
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

/// Ubuntu has these browsers only as snaps.
const NOT_ON_UBUNTU: [&str; 2] = ["chromium", "firefox-esr"];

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

/// The browsers that the release check tests in, separated by commas. Firefox and WebKit are only driven on Linux.
pub(crate) fn chosen() -> String {
    let default = if cfg!(target_os = "linux") { BROWSERS.join(",") } else { "chromium".to_owned() };
    env::var("BROWSERS").ok().filter(|list| !list.is_empty()).unwrap_or(default)
}

/// Installs what a comma-separated list of browsers needs, where that is possible, and returns the path of Chromium.
pub(crate) fn ensure(list: &str) -> Outcome<PathBuf> {
    let (required, is_ubuntu) = (required(list)?, apt::is_ubuntu());
    let missing = || required.iter().copied().filter(|one| one.find().is_none()).collect::<Vec<_>>();
    let packages = packages(&missing(), is_ubuntu);
    if !packages.is_empty() && apt::may_be_used() {
        step("Installing browsers", || apt::install(&packages))?;
    }
    let missing = missing();
    CHROMIUM.find().filter(|_| missing.is_empty()).ok_or_else(|| explain(&missing, is_ubuntu))
}

/// Installs the headless shell where that is possible. The tests are only slower without it.
pub(crate) fn install_headless_shell() {
    if HEADLESS_SHELL.find().is_some() || !apt::may_be_used() || apt::is_ubuntu() {
        return;
    }
    let what = format!("Installing {}", HEADLESS_SHELL.name);
    if let Err(problem) = step(&what, || apt::install(HEADLESS_SHELL.debian_packages)) {
        println!("{problem} The tests will use the full browser.");
    }
}

/// The Chromium to test in. A release is tested in the full browser.
pub(crate) fn chromium(release: bool) -> Outcome<PathBuf> {
    HEADLESS_SHELL.find().filter(|_| !release).map_or_else(|| ensure("chromium"), Ok)
}

/// What the tests need for a comma-separated list of browsers.
fn required(list: &str) -> Outcome<Vec<&'static Requirement>> {
    let chosen: Vec<_> = list.split(',').collect();
    if let Some(unknown) = chosen.iter().find(|name| !BROWSERS.contains(name)) {
        let valid = BROWSERS.join(", ");
        return Err(Problem::new(format!("Unknown browser {unknown:?} in BROWSERS. Valid values: {valid}.")));
    }
    let is_used = |browser: &&str| *browser == "chromium" || chosen.contains(browser);
    Ok(REQUIREMENTS.iter().filter(|one| one.used_by.iter().any(is_used)).collect())
}

fn packages(missing: &[&Requirement], is_ubuntu: bool) -> Vec<&'static str> {
    let needs_mesa = missing.iter().any(|one| one.used_by != ["chromium"]);
    let mesa = MESA_PACKAGES.iter().filter(|_| needs_mesa);
    let packages = missing.iter().flat_map(|one| one.debian_packages).chain(mesa).copied();
    packages.filter(|name| !(is_ubuntu && NOT_ON_UBUNTU.contains(name))).collect()
}

fn explain(missing: &[&Requirement], is_ubuntu: bool) -> Problem {
    let names: Vec<_> = missing.iter().map(|one| one.name).collect();
    let mut lines =
        vec![format!("The browser tests need programs that aren't installed: {}.", names.join(", "))];
    let available = packages(missing, is_ubuntu);
    if !available.is_empty() {
        let system = if is_ubuntu { "Ubuntu" } else { "Debian" };
        lines.push(format!("On {system}, run: sudo apt-get install {}", available.join(" ")));
    }
    if available != packages(missing, false) {
        lines.push(
            "Ubuntu's browsers are snaps, so get Chrome from google.com/chrome and Firefox from mozilla.org."
                .into(),
        );
    }
    lines.push("Set CHROMIUM or FIREFOX to use a browser that isn't on your PATH.".into());
    if missing.iter().any(|one| one.used_by != ["chromium"]) {
        lines.push("Set BROWSERS=chromium to leave out Firefox and WebKit.".into());
    }
    Problem::new(lines.join("\n"))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn only_the_chosen_browsers_are_required() {
        let names = |list| required(list).unwrap().iter().map(|one| one.name).collect::<Vec<_>>();
        assert_eq!(names("chromium,firefox,webkit").len(), REQUIREMENTS.len());
        assert_eq!(names("chromium"), ["Chromium", "unzip"]);
        assert_eq!(names("firefox"), ["Chromium", "unzip", "Firefox", "Xvfb"]);
        assert!(required("chromium,safari").is_err_and(|problem| problem.to_string().contains("safari")));
    }

    #[test]
    fn ubuntu_is_only_offered_packages_that_it_has() {
        let said = explain(&required("firefox").unwrap(), true).to_string();
        assert!(said.contains("install unzip xvfb libgl1") && said.contains("mozilla.org"), "{said}");
    }

    #[test]
    fn missing_programs_are_listed_with_their_packages() {
        let said = explain(&required("webkit").unwrap()[2..], false).to_string();
        for part in
            ["WebKitGTK's WebDriver, Xvfb.", "install webkit2gtk-driver xvfb libgl1", "BROWSERS=chromium"]
        {
            assert!(said.contains(part), "{said}");
        }
    }
}
