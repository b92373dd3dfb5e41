//! The `switchyard` command, which replays traces and runs the simulated cluster headlessly.
#![cfg_attr(test, allow(clippy::disallowed_methods))]

mod builtin;
mod commands;
mod date;
mod exit;
mod failure;
mod hand_ins;
mod help;
mod incident;
mod interrupt;
mod lesson;
mod open;
mod options;
mod output;
mod picture;
#[cfg(test)]
mod reference;
mod session;
mod show;
mod store;
mod sweep;
mod usage;

use std::ffi::OsString;
use std::path::PathBuf;
use std::process::ExitCode;

use commands::Command;
use output::Output;
use switchyard_format::quoted;
use switchyard_inputs::input_file::with_base_names;
use switchyard_report::report::Source;

fn main() -> ExitCode {
    interrupt::survive_file_size_limit();
    let result = usage::parse().and_then(|args| match args.command {
        Command::Replay(args) => commands::replay::run(&args),
        Command::Explain(args) => commands::explain::run(&args),
        Command::Now(args) => commands::now::run(&args),
        Command::Compare(args) => commands::compare::run(&args),
        Command::Sweep(args) => commands::sweep::run(&args),
        Command::Merge(args) => commands::merge::run(&args),
        Command::Policies => commands::policies::run(),
        Command::Run(args) => commands::run::run(&args),
        Command::Check(args) => commands::check::run(&args),
        Command::Lab(args) => commands::lab::run(&args),
        Command::Incident(args) => commands::incident::run(&args),
        Command::Mcp(args) => commands::mcp::run(&args),
        Command::Inspect(args) => commands::inspect::run(&args),
        Command::Convert(args) => commands::convert::run(&args),
        Command::Generate(args) => commands::generate::run(&args),
        Command::Figure(args) => commands::figure::run(&args),
        Command::Completions(args) => commands::completions::run(&args),
        Command::Man(args) => commands::man::run(&args),
        Command::Pods(args) => commands::pods::run(&args),
    });
    let exit = result.unwrap_or_else(|failure| {
        show::say(&format!("error: {failure}"));
        failure.exit()
    });
    ExitCode::from(exit as u8)
}

/// This call, as a report shows it.
fn report_source(report: &Output) -> Source {
    let files = session::files_read();
    let paths = files.iter().map(PathBuf::as_path).chain([report.path()]);
    let paths: Vec<String> = paths.map(|path| path.display().to_string()).collect();
    let argument = |argument: OsString| quoted(&with_base_names(&argument.to_string_lossy(), &paths));
    let arguments: Vec<String> = std::env::args_os().skip(1).map(argument).collect();
    Source { command: format!("switchyard {}", arguments.join(" ")), paths }
}
