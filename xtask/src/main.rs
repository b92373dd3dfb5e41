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
mod dist;
mod docs;
mod folders;
mod install;
mod modules;
mod node;
mod package;
mod paths;
mod post_build;
mod problem;
mod python;
mod real_hosts;
mod run;
mod size;
mod skipped;
mod test;
mod tidy;
mod tools;
mod trunk;
#[cfg(test)]
mod workspace_tests;
mod wrapper;

use std::process::ExitCode;

use args::{Xtask, XtaskCmd as Task};
use problem::Outcome;

fn main() -> ExitCode {
    if let Some(code) = wrapper::run_rustc() {
        return code;
    }
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let outcome = match arguments.split_first() {
        // The suite has options of its own.
        Some((task, rest)) if task == "bench" => bench::bench(rest),
        Some(_) => perform(Xtask::from_env_or_exit().subcommand),
        None => Xtask::from_vec(vec!["--help".into()]).map_or_else(|help| help.exit(), |_| Ok(())),
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(problem) => {
            eprintln!("\nerror: {problem}");
            ExitCode::FAILURE
        }
    }
}

fn perform(task: Task) -> Outcome {
    match task {
        Task::Build(options) => trunk::build(options.release, &paths::site()),
        Task::Serve(options) => trunk::serve(options.port.map_or(trunk::PORT, u16::from), options.release),
        Task::Dist(options) => {
            let url = options.url.as_ref().map(|url| url.0.as_str());
            if options.quick { dist::quick(url) } else { dist::dist(url) }
        }
        Task::Engine(options) => modules::library(options.release),
        Task::PostBuild(_) => post_build::post_build(),
        Task::Docs(_) => docs::docs(),
        Task::Bench(_) => bench::bench(&[]),
        Task::Measure(_) => bench::measure(),
        Task::Size(options) if options.crates => size::crates(),
        Task::Size(_) => size::size(),
        Task::CheckPackage(_) => package::check(),
        Task::CheckPython(_) => python::lint().and_then(|()| python::test()),
        Task::Tidy(_) => tidy::tidy(),
        Task::Test(options) => test::test(&test::Plan::of(options)?),
    }
}
