//! Parses the command line, and adds tips for mistakes that clap's messages don't explain.

use std::io::{self, Write};
use std::path::Path;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, FromArgMatches};
use switchyard_format::quoted;

use crate::commands::Args;
use crate::failure::Failure;
use crate::help;

/// Exits after a usage error, or after printing the help or the version. Fails if those can't be written.
pub(crate) fn parse() -> Result<Args, Failure> {
    let matches = help::command().try_get_matches();
    matches.and_then(|matches| Args::from_arg_matches(&matches)).or_else(|mut error| {
        let words: Vec<String> =
            std::env::args_os().map(|word| word.to_string_lossy().into_owned()).collect();
        if let Some(tip) = dash_tip(&error, &words).or_else(|| comma_tip(&error, &words)) {
            error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
        }
        match error.print().and_then(|()| io::stdout().flush()) {
            Err(problem) if !error.use_stderr() && problem.kind() != io::ErrorKind::BrokenPipe => {
                Err(problem.into())
            }
            _ => std::process::exit(error.exit_code()),
        }
    })
}

/// A tip for a list with spaces in place of commas, whose second item clap takes for a trace.
fn comma_tip(error: &clap::Error, words: &[String]) -> Option<String> {
    let command = help::command();
    let subcommand =
        command.find_subcommand(words.get(1)?).filter(|_| error.kind() == ErrorKind::ArgumentConflict)?;
    let mut lists = subcommand.get_arguments().filter(|arg| arg.get_value_delimiter() == Some(','));
    lists.find_map(|list| {
        let option = format!("--{}", list.get_long()?);
        let after = words.iter().skip_while(|word| **word != option).skip(1);
        let items = after.take_while(|word| !word.starts_with('-') && !Path::new(word).is_file());
        let items: Vec<&str> = items.map(|item| item.trim_matches(',')).collect();
        (items.len() > 1)
            .then(|| format!("separate the values with commas, as in {option} {}", quoted(&items.join(","))))
    })
}

/// A tip for option values that start with a dash. clap's own tip, `-- -1`, only works for positional arguments.
fn dash_tip(error: &clap::Error, words: &[String]) -> Option<String> {
    let found = error
        .get(ContextKind::InvalidArg)
        .filter(|_| error.kind() == ErrorKind::UnknownArgument)?
        .to_string();
    let [option, value] =
        words.array_windows().find(|[_, word]| word.starts_with('-') && word.starts_with(&found))?;
    let is_option = |arg: &&Arg| {
        let names = [
            arg.get_long().map(|long| format!("--{long}")),
            arg.get_short().map(|short| format!("-{short}")),
        ];
        names.iter().flatten().any(|name| name == option)
    };
    let command = help::command();
    let arg = command.find_subcommand(words.get(1)?)?.get_arguments().find(is_option)?;
    arg.get_action()
        .takes_values()
        .then(|| format!("to pass it as the value of {option}, use {option}={}", quoted(value)))
}
