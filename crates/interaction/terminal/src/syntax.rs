//! Parses a line without running it, for callers that decide which lines to allow.

use super::commands::Program;
use super::options::Options;
use super::{Complaint, remote, shell};

/// Where a command runs. Some names, such as `date`, exist in both places.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    LoginHost,
    /// On another host, after `ssh` or `pdsh`.
    OtherHost,
}

/// What follows a command's name.
#[derive(Debug)]
pub struct Arguments<'a> {
    /// Each option under the first of its names, however it was spelled.
    pub options: Vec<&'static str>,
    pub operands: Vec<&'a str>,
}

/// The words of each command in a pipeline.
///
/// # Errors
/// With the shell's message, if the terminal doesn't support the line's syntax.
pub fn pipeline(line: &str) -> Result<Vec<Vec<String>>, String> {
    shell::pipeline(line, &|| "root".to_owned()).map_err(|Complaint(text, _)| text)
}

fn known_options(name: &str, place: Place) -> &'static str {
    let remote = remote::COMMANDS.iter().find(|command| place == Place::OtherHost && command.0 == name);
    remote
        .map(|command| command.1)
        .or(Program::named(name).map(|program| program.options))
        .unwrap_or_default()
}

/// A command's options, as in `-u --user=USERS`.
pub fn options_of(name: &str, place: Place) -> impl Iterator<Item = &'static str> + use<> {
    known_options(name, place).split(", ").filter(|entry| !entry.is_empty())
}

/// Separates a command's options from its operands.
///
/// # Errors
/// With the command's message, if an option is unknown or lacks its value.
pub fn arguments<'a>(name: &'a str, words: &[&'a str], place: Place) -> Result<Arguments<'a>, String> {
    let options =
        Options::parse(name, known_options(name, place), words).map_err(|Complaint(text, _)| text)?;
    Ok(Arguments { options: options.keys().collect(), operands: options.operands })
}
