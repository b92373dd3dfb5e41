//! Wraps rustc, to give single targets the options that a Cargo profile can only give to whole packages.

use std::ffi::OsString;
use std::path::Path;
use std::process::{Command, ExitCode};
use std::{env, fs};

use crate::paths;
use crate::problem::Outcome;

/// Unlike `RUSTC_WORKSPACE_WRAPPER`, this variable yields to the aliases in `.cargo/config.toml`.
const VARIABLE: &str = "CARGO_BUILD_RUSTC_WORKSPACE_WRAPPER";

/// Makes Cargo compile the workspace's crates through xtask, in this command and in those that it starts.
pub(crate) fn enable(command: &mut Command) -> Outcome {
    command.env(VARIABLE, paths::xtask()?).env_remove("RUSTC_WORKSPACE_WRAPPER");
    Ok(())
}

/// Keeps this command from inheriting the wrapper.
pub(crate) fn disable(command: &mut Command) {
    command.env_remove(VARIABLE);
}

/// Runs rustc if this process is the wrapper, and otherwise returns `None`.
pub(crate) fn run_rustc() -> Option<ExitCode> {
    let mut arguments = env::args_os().skip(1);
    let rustc =
        arguments.next().filter(|program| Path::new(program).file_stem() == Some("rustc".as_ref()))?;
    let arguments: Vec<_> = arguments.collect();
    match Command::new(rustc).args(&arguments).args(added_option(&arguments)).status() {
        Ok(status) if status.success() => return Some(ExitCode::SUCCESS),
        Ok(status) if status.code().is_some() => {}
        Ok(status) => eprintln!("error: rustc was killed ({status})."),
        Err(error) => eprintln!("error: Failed to start rustc: {error}."),
    }
    Some(ExitCode::FAILURE)
}

fn added_option(arguments: &[OsString]) -> Option<&'static str> {
    // Cargo passes `@FILE`, with one argument per line, if the command line is too long for the system, as on Windows.
    let file =
        arguments.iter().find_map(|argument| fs::read_to_string(argument.to_str()?.strip_prefix('@')?).ok());
    let has = |wanted: &str| {
        arguments.contains(&wanted.into())
            || file.iter().flat_map(|text| text.lines()).any(|line| line == wanted)
    };
    if has("--test") {
        // The tests of `sim` and `scheduler` alone compile in 33 CPU-seconds instead of 189, which saves 7% of the short
        // check. Of several levels, rustc uses the last.
        Some("-Copt-level=0")
    } else if has("lto=fat") {
        // Even at level "z", link-time optimization inlines freely into the crates that were compiled for speed. This is
        // LLVM's threshold for that level. Without it, the published site exceeds three of its four size limits.
        Some("-Cllvm-args=-inline-threshold=5")
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn tests_and_link_time_optimization_get_an_option_even_from_a_file() {
        let file = env::temp_dir().join(format!("switchyard-arguments-{}", std::process::id()));
        for (line, expected) in [
            ("lib.rs -C lto=off -Copt-level=s", None),
            ("-C lto=fat", Some("-Cllvm-args=-inline-threshold=5")),
            ("--test -Copt-level=s", Some("-Copt-level=0")),
        ] {
            assert_eq!(added_option(&Vec::from_iter(line.split(' ').map(Into::into))), expected, "{line}");
            fs::write(&file, line.replace(' ', "\n")).unwrap();
            assert_eq!(added_option(&[format!("@{}", file.display()).into()]), expected, "{line} in a file");
        }
        fs::remove_file(file).unwrap();
    }
}
