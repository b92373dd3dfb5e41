//! Recognizes what surrounds Slurm's output in text that was copied from a terminal.
//!
//! # What a paste may contain
//!
//! Other output and remarks between the tables are skipped. Rows of `squeue` need no header if they follow
//! their command, or if the file starts with them and they are in a standard format. Columns can be aligned with spaces, tabs or both.
//!
//! If a skipped line looks like a pending or running job, the headline quotes it. It says that no jobs are pending
//! only if the files have a queue and all of it was read.

use std::borrow::Cow;

use crate::snapshot::queue;

const COMMANDS: [&str; 6] = ["squeue", "sinfo", "scontrol", "sacctmgr", "sprio", "sshare"];
const PROMPT_ENDS: [char; 5] = ['$', '#', '%', '>', '❯'];
/// The maximum number of words in a shell prompt.
const PROMPT_WORDS: usize = 6;

/// Replaces the no-break spaces with which web pages align columns.
pub(super) fn with_plain_spaces(text: &str) -> Cow<'_, str> {
    if text.contains('\u{a0}') { text.replace('\u{a0}', " ").into() } else { text.into() }
}

/// The line as a terminal shows it, with a tab stop every eight columns.
pub(super) fn expand_tabs(line: &str) -> Cow<'_, str> {
    if !line.contains('\t') {
        return line.into();
    }
    let pad = |part: &str| match part.strip_suffix('\t') {
        Some(text) => text.to_owned() + &" ".repeat(8 - text.chars().count() % 8),
        None => part.to_owned(),
    };
    line.split_inclusive('\t').map(pad).collect()
}

/// The Slurm command that a line runs, with or without a prompt.
pub(super) fn command(line: &str) -> Option<&'static str> {
    let mut is_after_prompt = true;
    for word in line.split_whitespace().take(PROMPT_WORDS) {
        let bare = word.rsplit(PROMPT_ENDS).next().unwrap_or(word);
        let found = COMMANDS.into_iter().find(|name| *name == bare);
        if found.is_some() && (is_after_prompt || bare.len() < word.len()) {
            return found;
        }
        if word.contains('=') {
            return None;
        }
        // This theme of zsh has its mark before the directory.
        is_after_prompt = word.ends_with(PROMPT_ENDS) || line.starts_with('➜');
    }
    None
}

/// Whether the line runs `sshare` or is the header of its output.
pub(super) fn is_sshare(line: &str) -> bool {
    line.starts_with("Account") && line.contains("RawShares") || command(line) == Some("sshare")
}

/// Whether the line is a shell's prompt or a Markdown fence.
pub(super) fn is_prompt(line: &str) -> bool {
    let prompt = line.split_once(PROMPT_ENDS).map(|(prompt, _)| prompt);
    // `bash-4.2$ ls` has no user and host.
    let is_bare = line.split_whitespace().next().is_some_and(|first| first.ends_with(['$', '>', '%']));
    let short = |prompt: &str| prompt.split(' ').count() <= 3 && !prompt.contains(['|', '=', ',']);
    line.starts_with("```")
        || is_bare && !line.starts_with(char::is_numeric) && prompt.is_some_and(short)
        || prompt.is_some_and(|prompt| prompt.is_empty() || prompt.contains('@') && short(prompt))
}

/// Whether a line that isn't a row of the table above it is the header of another table.
pub(super) fn is_header(line: &str, next: &str) -> bool {
    let is_capitals = line.contains(char::is_uppercase) && !line.contains(char::is_lowercase);
    is_remark(line) && (is_capitals || next.trim_start().starts_with("---"))
}

/// Whether a line that isn't a row of the table above it is something that a person wrote, rather than a damaged row.
pub(super) fn is_remark(line: &str) -> bool {
    let mut words = line.split([' ', '\t', '|', ',', ';']);
    line.starts_with(char::is_alphabetic)
        && !words.clone().next().is_some_and(|first| first.contains(char::is_numeric))
        && words.all(|word| word == "TIME" || queue::state(word).is_none() && !word.contains(['[', '*']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_follows_any_usual_prompt() {
        for prompt in
            ["", "$ ", "(base) [ann@login1 my dir]$ ", "-bash-4.2$ ", "login1:~> ", "➜  ~ ", "~$", "❯ "]
        {
            assert_eq!(command(&format!("{prompt}squeue -u ann")), Some("squeue"), "{prompt}");
        }
        for line in ["7 gpu squeue ann PD 0:00 1 (Priority)", "SubmitLine=sbatch > squeue", "$ ls"] {
            assert_eq!(command(line), None, "{line}");
        }
    }
}
