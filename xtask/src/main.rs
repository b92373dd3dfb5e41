//! Build, serve and test Switchyard for people who have only cargo: one file per task.
#![allow(
    clippy::print_stdout,
    clippy::print_stderr,
    reason = "a build tool talks to the person who started it"
)]

mod apt;
mod args;
mod bench;
mod browsers;
mod build;
mod dist;
mod docs;
mod engine;
mod node;
mod package;
mod page;
mod paths;
mod problem;
mod progress;
mod python;
mod real_hosts;
mod run;
mod serve;
mod size;
mod skipped;
mod test;
mod tidy;
mod tools;
mod trunk;
#[cfg(test)]
mod workspace_tests;

use std::process::ExitCode;

use args::Task;
use problem::Outcome;

fn main() -> ExitCode {
    if let Some(code) = test::wrapper::run_rustc() {
        return code;
    }
    let task = match args::parse(std::env::args().skip(1)) {
        Ok(task) => task,
        Err(problem) => {
            eprintln!("error: {problem}\n\n{}", args::HELP);
            return ExitCode::from(2);
        }
    };
    match perform(&task) {
        Ok(()) => ExitCode::SUCCESS,
        Err(problem) => {
            eprintln!("\nerror: {problem}");
            ExitCode::FAILURE
        }
    }
}

fn perform(task: &Task) -> Outcome {
    match *task {
        Task::Help => {
            println!("{}", args::HELP);
            Ok(())
        }
        Task::Build { release } => build::build(release).map(|_| ()),
        Task::Serve { port, release } => serve::serve(port, release),
        Task::Dist { ref url, quick: true } => dist::quick(url.as_deref()),
        Task::Dist { ref url, quick: false } => dist::dist(url.as_deref()),
        Task::Engine { release } => engine::build(release),
        Task::TrunkHook => trunk::hook(),
        Task::Docs => docs::docs(),
        Task::Bench { ref arguments } => bench::bench(arguments),
        Task::Measure => bench::measure(),
        Task::Size { crates: false } => size::size(),
        Task::Size { crates: true } => size::crates(),
        Task::CheckPackage => package::check(),
        Task::CheckPython => python::lint().and_then(|()| python::test()),
        Task::CheckTrunk { release } => build::build(release).and_then(|_| trunk::check(release)),
        Task::Tidy => tidy::tidy(),
        Task::Test(ref plan) => test::test(plan),
    }
}
