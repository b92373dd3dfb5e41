//! The two levels of help: `-h` fits on one screen, and `--help` lists every option, more examples and the exit codes.

mod examples;

use clap::{Command, CommandFactory};

use crate::commands::Args;
use crate::exit;

/// The heading of the options that choose what a command prints or writes.
pub(crate) const OUTPUT: &str = "Output";

/// The commands, under their headings.
const GROUPS: [(&str, &[&str]); 5] = [
    ("Schedule a workload", &["replay", "compare", "sweep", "merge", "pods", "policies"]),
    ("Ask about a job", &["now", "explain"]),
    ("Break a cluster", &["run", "check", "lab", "incident", "mcp"]),
    ("Work with files", &["inspect", "convert", "generate", "figure"]),
    ("Set up your shell", &["completions", "man"]),
];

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
    let program = Args::command();
    let groups = GROUPS.map(|(heading, names)| group(&program, heading, names)).join("\n");
    program
        // Without more blank lines or a section for the two options, the commands fit on one screen.
        .help_template(format!(
            "{{about-with-newline}}{{usage-heading}} {{usage}} | --help | --version\n\n{groups}{{after-help}}"
        ))
        .after_help(
            "Run `switchyard <COMMAND> -h` for a summary, or use `--help` for all options and examples.",
        )
        .after_long_help(format!("{}\n\n{PAGE}\n\n{}", examples::OVERVIEW, exit::help()))
        .mut_subcommands(with_help)
}

/// clap has no headings for subcommands, so it lays out each group as the help of a stand-in command.
fn group(program: &Command, heading: &'static str, names: &[&str]) -> String {
    let width = program.get_subcommands().map(|command| command.get_name().len()).max().unwrap_or_default();
    let rows = names.iter().filter_map(|name| {
        let about = program.find_subcommand(name)?.get_about()?.clone();
        // The padding lines up the groups.
        Some(Command::new(&*format!("{name:width$}").leak()).about(about))
    });
    let mut list = Command::new(heading)
        .subcommands(rows)
        .subcommand_help_heading(heading)
        .disable_help_flag(true)
        .disable_help_subcommand(true)
        .help_template("{all-args}");
    list.render_help().ansi().to_string().trim_end().to_owned()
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
