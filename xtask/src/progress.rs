//! Runs a cargo build and prints its progress every few seconds, with or without a terminal.

use std::fmt;
use std::io::{BufReader, Read};
use std::process::{Command, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::time::{Duration, Instant};

use crate::problem::Outcome;
use crate::run::{spawn, wait};

const INTERVAL: Duration = Duration::from_secs(5);

/// What cargo is doing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    /// Work that has no count, such as downloading crates.
    Preparing(String),
    Compiling {
        done: u32,
        total: u32,
        crates: String,
    },
}

impl fmt::Display for Progress {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Preparing(text) => formatter.write_str(text),
            Self::Compiling { done, total, crates } if crates.is_empty() => {
                write!(formatter, "{done} of {total} done")
            }
            Self::Compiling { done, total, crates } => {
                write!(formatter, "{done} of {total} done, compiling {crates}")
            }
        }
    }
}

/// One line of cargo's output.
pub(crate) enum Event {
    Progress(Progress),
    /// Part of a warning, an error or another message.
    Message(String),
}

/// Runs cargo, printing its progress bar as lines and passing warnings and errors through.
pub(crate) fn compile(cargo: &mut Command) -> Outcome {
    compile_reporting(cargo, &|_| {})
}

/// Like [`compile`], but also passes each line to `report`.
pub(crate) fn compile_reporting(cargo: &mut Command, report: &dyn Fn(Event)) -> Outcome {
    // Force the progress bar, which is the only source of the total unit count.
    cargo.env("CARGO_TERM_PROGRESS_WHEN", "always").env("CARGO_TERM_PROGRESS_WIDTH", "140");
    let mut child = spawn(cargo.env("CARGO_TERM_COLOR", "never").stderr(Stdio::piped()))?;
    let (sender, lines) = mpsc::channel();
    let output = child.stderr.take();
    std::thread::spawn(move || output.map(|output| send_lines(output, &sender)));
    let start = Instant::now();
    let (mut next, mut latest) = (INTERVAL, "Starting cargo".to_owned());
    loop {
        match lines.recv_timeout(next.saturating_sub(start.elapsed())) {
            Ok(line) => match status(&line) {
                Some(status) => {
                    latest = status.to_string();
                    report(Event::Progress(status));
                }
                None if line.trim().is_empty() || line.starts_with("   Compiling ") => {}
                None => {
                    eprintln!("{line}");
                    report(Event::Message(line));
                }
            },
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => return wait(cargo, child),
        }
        if start.elapsed() >= next {
            println!("{:5} s  {latest}", start.elapsed().as_secs());
            next = start.elapsed() + INTERVAL;
        }
    }
}

/// Sends cargo's output line by line, also splitting at the progress bar's carriage returns and removing its
/// erase sequence.
fn send_lines(output: impl Read, lines: &Sender<String>) {
    let mut line = Vec::new();
    for byte in BufReader::new(output).bytes().map_while(Result::ok).chain(*b"\n") {
        if matches!(byte, b'\r' | b'\n') {
            let _ = lines.send(String::from_utf8_lossy(&line).replace("\x1b[K", ""));
            line.clear();
        } else {
            line.push(byte);
        }
    }
}

/// What cargo is doing, if this line says so.
fn status(line: &str) -> Option<Progress> {
    let line = line.trim();
    if ["Blocking ", "Downloading ", "Downloaded ", "Fetch ["].iter().any(|word| line.starts_with(word)) {
        return Some(Progress::Preparing(line.to_owned()));
    }
    let (_, counts) = line.strip_prefix("Building [")?.split_once("] ")?;
    let (done, rest) = counts.trim().split_once('/')?;
    let (total, crates) = rest.split_once(": ").unwrap_or((rest, ""));
    Some(Progress::Compiling {
        done: done.parse().ok()?,
        total: total.parse().ok()?,
        crates: crates.to_owned(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bar_is_read_and_errors_are_kept() {
        let (sender, lines) = mpsc::channel();
        send_lines(&b"    Building [=>  ] 12/300: egui, glam  \r\x1b[Kerror: x"[..], &sender);
        let read: Vec<_> =
            lines.try_iter().map(|line| status(&line).map(|status| status.to_string()).ok_or(line)).collect();
        assert_eq!(read, [Ok("12 of 300 done, compiling egui, glam".into()), Err("error: x".into())]);
    }
}
