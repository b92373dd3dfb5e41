//! Parses the command line, with a tip that works where an option's value begins with a dash.

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, FromArgMatches};
use switchyard_format::quoted;

use crate::commands::Args;
use crate::help;

pub(crate) fn parse() -> Args {
    let matches = help::command().try_get_matches();
    matches.and_then(|matches| Args::from_arg_matches(&matches)).unwrap_or_else(|mut error| {
        if let Some(tip) = tip(&error) {
            error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
        }
        error.exit()
    })
}

/// A tip for option values that start with a dash. clap's own tip, `-- -1`, only works for positional arguments.
fn tip(error: &clap::Error) -> Option<String> {
    let found = error
        .get(ContextKind::InvalidArg)
        .filter(|_| error.kind() == ErrorKind::UnknownArgument)?
        .to_string();
    let words: Vec<String> = std::env::args_os().map(|word| word.to_string_lossy().into_owned()).collect();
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
