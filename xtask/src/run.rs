//! Runs external programs, and prints each command and how long each step took.

use std::ffi::OsStr;
use std::io::{BufRead, BufReader, ErrorKind};
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::{Mutex, PoisonError};
use std::thread::ScopedJoinHandle;
use std::time::Instant;

use crate::paths;
use crate::problem::{Outcome, Problem};

/// The completed steps and their durations in seconds.
static STEPS: Mutex<Vec<(String, u64)>> = Mutex::new(Vec::new());

/// Announces a piece of work, does it, and says how long it took.
pub(crate) fn step<T>(what: &str, work: impl FnOnce() -> Outcome<T>) -> Outcome<T> {
    println!("\n== {what}");
    let start = Instant::now();
    let result = work();
    let seconds = start.elapsed().as_secs();
    STEPS.lock().unwrap_or_else(PoisonError::into_inner).push((what.to_owned(), seconds));
    result.inspect(|_| println!("== {what}: done in {seconds} s"))
}

/// A Markdown table of the steps so far, and of all the time since `start`. Steps may overlap.
pub(crate) fn step_table(start: Instant) -> String {
    let mut steps = STEPS.lock().unwrap_or_else(PoisonError::into_inner).clone();
    steps.push(("Total".to_owned(), start.elapsed().as_secs()));
    let width = steps.iter().map(|(what, _)| what.len()).max().unwrap_or(0);
    let rows: Vec<_> =
        steps.iter().map(|(what, seconds)| format!("| {what:width$} | {seconds:7} |")).collect();
    format!("| {:width$} | seconds |\n| {:-<width$} | ------: |\n{}", "step", "", rows.join("\n"))
}

/// A command that runs in the workspace.
pub(crate) fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    command.current_dir(paths::root()).stdin(Stdio::null());
    command
}

/// `cargo` with these arguments.
pub(crate) fn cargo(arguments: &[&str]) -> Command {
    let mut command = command("cargo");
    command.args(arguments);
    command
}

/// A command that leaves the CPU to other steps while they need it.
pub(crate) fn low_priority(program: impl AsRef<OsStr>) -> Command {
    if cfg!(windows) {
        return command(program);
    }
    let mut nice = command("nice");
    nice.arg(program);
    nice
}

/// Sets up a native build of the check. They all use the same settings, so that they share their dependencies.
pub(crate) fn for_check(command: &mut Command) -> &mut Command {
    // Splitting a crate into codegen units adds work, which pays off only when cores are idle.
    if std::thread::available_parallelism().is_ok_and(|cores| cores.get() <= 4) {
        command.env("CARGO_PROFILE_DEV_CODEGEN_UNITS", "1");
    }
    // Both slow down the first build, and take gigabytes of disk.
    command.env("CARGO_INCREMENTAL", "0").env("CARGO_PROFILE_DEV_DEBUG", "false")
}

/// Makes Cargo put its final artifacts in `folder`, while it shares intermediate ones with other builds.
pub(crate) fn output_to<'a>(command: &'a mut Command, folder: &Path) -> &'a mut Command {
    if std::env::var_os("CARGO_BUILD_BUILD_DIR").is_none() {
        command.env("CARGO_BUILD_BUILD_DIR", paths::target());
    }
    command.env("CARGO_TARGET_DIR", folder)
}

/// Runs a command to completion with inherited output.
pub(crate) fn run(command: &mut Command) -> Outcome {
    let child = spawn(command)?;
    wait(command, child)
}

/// Replaces this process with the command where the system can, so that stopping xtask stops the command too.
pub(crate) fn run_instead(command: &mut Command) -> Outcome {
    cfg_select! {
        unix => {
            println!("$ {}", spelled(command));
            let error = std::os::unix::process::CommandExt::exec(command);
            Err(not_run(command, &error))
        }
        _ => run(command),
    }
}

/// Runs a command to completion, printing each line of standard output and passing it to `read`.
pub(crate) fn run_reading(command: &mut Command, mut read: impl FnMut(&str)) -> Outcome {
    let mut child = spawn(command.stdout(Stdio::piped()))?;
    if let Some(output) = child.stdout.take() {
        for line in BufReader::new(output).split(b'\n').map_while(Result::ok) {
            let line = String::from_utf8_lossy(&line);
            println!("{line}");
            read(&line);
        }
    }
    wait(command, child)
}

/// Prints the command and starts it.
pub(crate) fn spawn(command: &mut Command) -> Outcome<Child> {
    println!("$ {}", spelled(command));
    command.spawn().map_err(|error| not_run(command, &error))
}

/// Waits for the process of this command, which must succeed.
pub(crate) fn wait(command: &Command, mut child: Child) -> Outcome {
    let status = child.wait().map_err(|error| not_run(command, &error))?;
    if status.success() {
        return Ok(());
    }
    Err(failed(command, status))
}

/// Waits for a thread, and passes on its panic.
pub(crate) fn join<T>(thread: ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

/// A program's trimmed output, or `None` if it is missing or fails.
pub(crate) fn answer(program: &str, arguments: &[&str]) -> Option<String> {
    let output = command(program).args(arguments).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

fn spelled(command: &Command) -> String {
    let mut words = vec![command.get_program().to_string_lossy().into_owned()];
    words.extend(command.get_args().map(|argument| argument.to_string_lossy().into_owned()));
    words.join(" ")
}

fn failed(command: &Command, status: ExitStatus) -> Problem {
    let command = spelled(command);
    match status.code() {
        Some(_) => Problem::new(format!("`{command}` failed. See its output above.")),
        None => {
            Problem::new(format!("`{command}` was killed ({status}). The system may have run out of memory."))
        }
    }
}

fn not_run(command: &Command, error: &std::io::Error) -> Problem {
    let program = command.get_program().to_string_lossy();
    if error.kind() == ErrorKind::NotFound {
        Problem::new(format!("`{program}` was not found. Install it and try again."))
    } else {
        Problem::new(format!("Failed to start `{program}`: {error}."))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_step_is_in_the_table() {
        assert!(step::<()>("Format", || Err(Problem::new("no"))).is_err());
        let table = step_table(Instant::now());
        let names: Vec<_> = table.lines().filter_map(|row| row.split('|').nth(1)).collect();
        assert_eq!(names, [" step   ", " ------ ", " Format ", " Total  "]);
    }
}
