//! The `switchyard` command, which replays traces and runs the simulated cluster headlessly.

mod builtin;
mod commands;
mod date;
mod exit;
mod failure;
mod hand_ins;
mod help;
mod incident;
mod interrupt;
mod legacy;
mod lesson;
mod open;
mod options;
mod output;
mod paths;
mod picture;
#[cfg(test)]
mod reference;
mod session;
mod show;
mod store;
mod sweep;
mod usage;

use std::process::ExitCode;

use commands::Command;
use switchyard_format::quoted;

fn main() -> ExitCode {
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

/// The current command line, quoted for a shell.
fn command_line() -> String {
    let arguments = std::env::args_os().skip(1);
    let arguments: Vec<String> = arguments.map(|argument| quoted(&argument.to_string_lossy())).collect();
    format!("switchyard {}", arguments.join(" "))
}
