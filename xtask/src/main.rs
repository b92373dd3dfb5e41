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
        Task::Build(options) => build::build(options.release).map(|_| ()),
        Task::Serve(options) => serve::serve(options.port.map_or(serve::PORT, u16::from), options.release),
        Task::Dist(options) => {
            let url = options.url.as_ref().map(|url| url.0.as_str());
            if options.quick { dist::quick(url) } else { dist::dist(url) }
        }
        Task::Engine(options) => engine::build(options.release),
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
