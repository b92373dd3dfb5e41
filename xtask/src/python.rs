//! `cargo xtask check-python`: lints the Python package, builds its wheel, and tests it outside the checkout.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use crate::problem::{Outcome, Problem};
use crate::run::{answer, command, low_priority, run, step};
use crate::{apt, folders, package, paths};

pub(crate) const PYTHON: &str = if cfg!(windows) { "python" } else { "python3" };
const REQUIREMENTS: &str = "crates/python/requirements-check.txt";

pub(crate) fn lint() -> Outcome {
    ensure_tools()?;
    step("Linting Python", || {
        run(tool("ruff").args(["check", "--no-cache"]))?;
        run(tool("ruff").args(["format", "--check", "--no-cache"]))?;
        run(tool("mypy").arg("--cache-dir").arg(paths::target().join("mypy")))
    })
}

/// Installs the package as `pip install` from a git URL would, but unoptimized, and runs its tests and examples.
pub(crate) fn test() -> Outcome {
    test_installed(install_wheel)
}

/// Runs the same tests with a native module that is already built, laid out as in the wheel.
pub(crate) fn test_module(module: &Path) -> Outcome {
    test_installed(|folder| {
        folders::copy(&paths::root().join("crates/python/python"), folder)?;
        folders::copy(module, &folder.join("switchyard/_native.abi3.so"))
    })
}

fn test_installed(install: impl FnOnce(&Path) -> Outcome) -> Outcome {
    ensure_tools()?;
    let outside = env::temp_dir().join(format!("switchyard-wheel-{}", std::process::id()));
    let result = install(&outside).and_then(|()| {
        step("Python tests", || {
            let installed = |module| {
                let mut python = tool(module);
                python.current_dir(&outside).env("PYTHONPATH", &outside);
                python
            };
            run(installed("mypy.stubtest").arg("switchyard._native"))?;
            run(installed("pytest").args(["-q", "-p", "no:cacheprovider"]).args(
                ["crates/python/tests", "tests/compatibility"].map(|folder| paths::root().join(folder)),
            ))
        })
    });
    // A leftover in the temporary folder does no harm.
    let _ = fs::remove_dir_all(&outside);
    result
}

fn install_wheel(folder: &Path) -> Outcome {
    step("Building and installing the wheel", || {
        let mut pip = tool("pip");
        pip.args(["install", "--no-build-isolation", "--no-deps", "--no-index", "--target"])
            .arg(folder)
            .arg(".");
        pip.env("PATH", paths::search_first(programs())?);
        run(package::build_unoptimized(&mut pip).env("MATURIN_PEP517_ARGS", "--profile dev"))
    })
}

/// Creates the virtual environment, unless it has the tools already.
pub(crate) fn ensure_tools() -> Outcome {
    let wanted = fs::read(paths::root().join(REQUIREMENTS))
        .map_err(|error| Problem::new(format!("Failed to read {REQUIREMENTS}: {error}.")))?;
    let stamp = environment().join("installed-requirements");
    if fs::read(&stamp).is_ok_and(|installed| installed == wanted) && interpreter().exists() {
        return Ok(());
    }
    ensure_python()?;
    step("Installing the Python tools", || {
        run(command(PYTHON).args(["-m", "venv", "--clear"]).arg(environment()))?;
        run(tool("pip").args(["install", "--quiet", "--requirement", REQUIREMENTS]))
    })?;
    fs::write(&stamp, wanted)
        .map_err(|error| Problem::new(format!("Failed to write {}: {error}.", stamp.display())))
}

pub(crate) fn ensure_python() -> Outcome {
    let is_ready =
        || answer(PYTHON, &["-c", "import ensurepip, sys; assert sys.version_info >= (3, 10)"]).is_some();
    if !is_ready() && apt::may_be_used() {
        step("Installing Python", || apt::install(&["python3", "python3-venv"]))?;
    }
    if is_ready() {
        return Ok(());
    }
    Err(Problem::new(
        "Python 3.10 or later is required, along with its venv module. Install it with your package manager \
         or from python.org, and try again.",
    ))
}

fn tool(module: &str) -> Command {
    let mut python = low_priority(interpreter());
    python.args(["-B", "-m", module]).env("PIP_DISABLE_PIP_VERSION_CHECK", "1");
    python
}

fn interpreter() -> PathBuf {
    paths::program(&programs(), "python")
}

fn programs() -> PathBuf {
    environment().join(if cfg!(windows) { "Scripts" } else { "bin" })
}

fn environment() -> PathBuf {
    paths::target().join("python")
}
