//! Helpers that run the command and capture its output.
#![allow(dead_code, clippy::unwrap_used, clippy::expect_used, clippy::panic)]

use std::io::Write;
use std::path::{MAIN_SEPARATOR, PathBuf};
use std::process::{Command, Stdio};

/// The command's exit code and output.
pub(crate) struct Said {
    pub(crate) out: String,
    pub(crate) err: String,
    pub(crate) code: i32,
}

impl Said {
    /// The error message, after checking the exit code.
    #[track_caller]
    pub(crate) fn error(&self, code: i32) -> String {
        assert_eq!(self.code, code, "{}", self.err);
        error_in(&self.err)
    }
}

/// The error message in a standard error stream, for a snapshot. It leaves out earlier notes and the usage text.
#[track_caller]
pub(crate) fn error_in(stderr: &str) -> String {
    let lines = stderr.lines().skip_while(|line| !line.starts_with("error: "));
    excerpt(lines.take_while(|line| !line.is_empty()), stderr)
}

/// The lines that contain `key`, for a snapshot. A good key is a name or a number, which survives rewording.
#[track_caller]
pub(crate) fn lines_with(text: &str, key: &str) -> String {
    excerpt(text.lines().filter(|line| line.contains(key)), text)
}

/// The sentences that contain `key`, however they are wrapped, for a snapshot.
#[track_caller]
pub(crate) fn sentences_with(text: &str, key: &str) -> String {
    let unwrapped = |paragraph: &str| paragraph.split_whitespace().collect::<Vec<_>>().join(" ");
    let paragraphs: Vec<String> = text.replace("\n- ", "\n\n").split("\n\n").map(unwrapped).collect();
    let sentences = paragraphs.iter().flat_map(|paragraph| paragraph.split_inclusive(". "));
    excerpt(sentences.filter(|sentence| sentence.contains(key)), text)
}

/// Joins parts of `text`, without the temporary folder. There must be at least one, so that no snapshot is empty.
#[track_caller]
fn excerpt<'a>(parts: impl Iterator<Item = &'a str>, text: &str) -> String {
    let parts: Vec<&str> = parts.map(str::trim_end).collect();
    assert!(!parts.is_empty(), "nothing matches in:\n{text}");
    parts.join("\n").replace(&format!("{}{MAIN_SEPARATOR}", env!("CARGO_TARGET_TMPDIR")), "")
}

/// Runs `switchyard` with these arguments, and `input` as its standard input.
pub(crate) fn switchyard_with(args: &[&str], input: &str) -> Said {
    let mut command = Command::new(env!("CARGO_BIN_EXE_switchyard"));
    command.args(args).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    Said {
        out: String::from_utf8(output.stdout).unwrap(),
        err: String::from_utf8(output.stderr).unwrap(),
        code: output.status.code().unwrap(),
    }
}

pub(crate) fn switchyard(args: &[&str]) -> Said {
    switchyard_with(args, "")
}

/// Runs the command with `--json` and parses the output.
pub(crate) fn figures(args: &[&str]) -> serde_json::Value {
    let said = switchyard(&[args, &["--json"]].concat());
    assert_eq!(said.code, 0, "{}", said.err);
    serde_json::from_str(&said.out).unwrap()
}

/// A path in the tests' temporary folder.
pub(crate) fn scratch(name: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR"));
    std::fs::create_dir_all(&folder).unwrap();
    folder.join(name)
}

/// Writes a temporary file and returns its path.
pub(crate) fn file(name: &str, content: &str) -> String {
    let path = scratch(name);
    std::fs::write(&path, content).unwrap();
    path.to_str().unwrap().to_owned()
}
