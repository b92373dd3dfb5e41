//! The two levels of help: `-h` fits on one screen, and `--help` lists every option, more examples and the exit codes.

mod examples;

use clap::{Command, CommandFactory};

use crate::commands::Args;
use crate::exit;

/// The heading of the options that choose what a command prints or writes.
pub(crate) const OUTPUT: &str = "Output";

/// The options that `-h` shows, for the commands that have too many for one screen.
const COMMON_OPTIONS: [(&str, &[&str]); 10] = [
    (
        "run",
        &["example", "seed", "until", "baseline", "events", "json", "hardware", "failure-rate", "checkpoint"],
    ),
    ("replay", &["json", "gantt", "generate", "load", "nodes", "cpus", "gpus", "slurm-conf", "policy"]),
    ("explain", &["at", "json", "generate", "slurm-conf", "policy"]),
    ("now", &["example", "job", "user", "all", "json", "script", "drain", "cancel", "policy"]),
    ("compare", &["generate", "policies", "seeds", "slices", "html", "slurm-conf"]),
    ("sweep", &["generate", "vary", "seeds", "output", "slurm-conf", "policy"]),
    ("inspect", &["json"]),
    ("convert", &["output", "to"]),
    ("generate", &["output", "to", "procs"]),
    ("pods", &["nodes", "policy", "demand", "json"]),
];

/// `cargo run` starts this command, so people who wanted the page end up here.
const PAGE: &str = "To open the 3D cluster, run `cargo xtask serve` in a clone of the repository.";

/// The command line with its help. Use this instead of `Args::command()`.
pub(crate) fn command() -> Command {
    Args::command()
        // Without the blank line after the first, the list of commands fits on one screen.
        .help_template("{about-with-newline}{usage-heading} {usage}\n\n{all-args}{after-help}")
        .after_help(
            "Run `switchyard <COMMAND> -h` for a summary, or use `--help` for all options and examples.",
        )
        .after_long_help(format!("{}\n\n{PAGE}\n\n{}", examples::OVERVIEW, exit::help()))
        .mut_subcommands(with_help)
}

fn with_help(mut command: Command) -> Command {
    let name = command.get_name().to_owned();
    let mut sections = Vec::new();
    if let Some((_, all @ [first, ..])) = examples::BY_COMMAND.iter().find(|(of, _)| *of == name) {
        command = command.after_help(format!("Example:\n{}", indented(first)));
        let all: Vec<String> = all.iter().map(indented).collect();
        sections.push(format!("Examples:\n{}", all.join("\n\n")));
    }
    sections.push(exit::help());
    if let Some((_, common)) = COMMON_OPTIONS.iter().find(|(of, _)| *of == name) {
        command = command.mut_args(|arg| {
            let is_advanced = arg.get_long().is_some_and(|long| !common.contains(&long));
            arg.hide_short_help(is_advanced)
        });
    }
    command.after_long_help(sections.join("\n\n"))
}

fn indented((about, commands): &examples::Example) -> String {
    format!("  # {about}\n  {}", commands.replace('\n', "\n  "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tables_name_commands_and_options_that_exist() {
        let program = command();
        for (name, options) in COMMON_OPTIONS {
            let arguments = || program.find_subcommand(name).into_iter().flat_map(Command::get_arguments);
            for option in options {
                assert!(arguments().any(|arg| arg.get_long() == Some(option)), "{name} --{option}");
            }
        }
        for (name, _) in examples::BY_COMMAND {
            assert!(program.find_subcommand(name).is_some(), "{name}");
        }
    }
}
