//! What scripts print, and how their values look as text.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::fmt::Write;

use rhai::{Dynamic, Engine, Module};

use super::api::{name_of, values_of};
use super::limits::{spend, spend_on};
use super::table::{self, Function, Pass};
use crate::CustomError;

/// The number of printed lines to keep from the start of the output, and again from its end.
const LINES: usize = 100;
const LINES_BEFORE_ERROR: usize = 20;
const LINE_CHARS: usize = 500;
/// A list of jobs ends after this many bytes, so that printing a long queue never exceeds the limit on strings.
const LIST_BYTES: usize = 400;

#[derive(Default)]
struct Log {
    warnings: Vec<CustomError>,
    first: Vec<String>,
    skipped: u64,
    last: VecDeque<String>,
}

thread_local! {
    /// The output of this thread's scripts. A run stays on one thread, so runs that share a script don't mix their output.
    static LOG: RefCell<Option<Log>> = const { RefCell::new(None) };
}

/// Calls `run`, and also returns notes about the scripts that it ran: their warnings, and what they printed.
///
/// Script output is only captured on the calling thread, and is discarded outside this function.
pub fn with_script_notes<T>(run: impl FnOnce() -> T) -> (T, Vec<String>) {
    let outer = LOG.replace(Some(Log::default()));
    let result = run();
    (result, LOG.replace(outer).map(Log::into_notes).unwrap_or_default())
}

impl Log {
    fn into_notes(mut self) -> Vec<String> {
        let mut notes: Vec<_> =
            self.warnings.iter().map(|warning| format!("Your script, {warning}")).collect();
        if self.skipped > 0 {
            self.first.push(format!("… ({} more)", self.skipped));
        }
        self.first.extend(self.last);
        if !self.first.is_empty() {
            notes.push(format!("Your script printed:\n{}", self.first.join("\n")));
        }
        notes
    }
}

fn print(text: &str) {
    LOG.with_borrow_mut(|log| {
        let Some(log) = log else { return };
        // Control characters could take over a terminal.
        let mut chars = text.chars().map(|c| if c.is_control() && c != '\n' { ' ' } else { c });
        let mut line: String = chars.by_ref().take(LINE_CHARS).collect();
        line.extend(chars.next().map(|_| '…'));
        if log.first.len() < LINES {
            return log.first.push(line);
        }
        log.last.push_back(line);
        if log.last.len() > LINES {
            log.last.pop_front();
            log.skipped += 1;
        }
    });
}

/// Adds the warnings of a script that is running, unless they are there already.
pub(super) fn warn(warnings: &[CustomError]) {
    let Some(first) = warnings.first() else { return };
    LOG.with_borrow_mut(|log| {
        if let Some(log) = log.as_mut().filter(|log| !log.warnings.contains(first)) {
            log.warnings.extend_from_slice(warnings);
        }
    });
}

/// The last lines that were printed, which go with an error.
pub(crate) fn last_lines() -> String {
    LOG.with_borrow(|log| {
        let lines: Vec<&str> =
            log.iter().flat_map(|log| log.first.iter().chain(&log.last)).map(String::as_str).collect();
        lines[lines.len().saturating_sub(LINES_BEFORE_ERROR)..].join("\n")
    })
}

pub(super) fn apply(engine: &mut Engine) {
    engine.on_print(print);
    engine.on_debug(|text, _, position| print(&format!("line {}: {text}", position.line().unwrap_or(1))));
}

pub(super) fn register(library: &mut Module) {
    let functions: [Function<Dynamic>; 2] = [
        ("print debug", "", |value, _| Ok(describe(value, true).into())),
        ("to_string to_debug", "", |value, _| Ok(describe(value, false).into())),
    ];
    table::register(library, "array map job columns node cluster", Pass::ByReference, &functions);
}

/// Formats a script value, truncating long arrays of jobs or nodes. If `only_shown` is set, all long arrays are truncated.
pub(super) fn describe(value: &Dynamic, only_shown: bool) -> String {
    if !(value.is_array() || value.is_map() || value.is_variant()) {
        return value.to_string();
    }
    let mut text = String::new();
    write_value(&mut text, value, only_shown);
    if let Some(fields) = values_of(value) {
        write_fields(&mut text, &fields);
    }
    // Ignore the error here. If the budget is exhausted, the script's next operation fails.
    drop(spend(text.len() as i64 / 8));
    text
}

fn write_fields(text: &mut String, fields: &[(&str, Dynamic)]) {
    let is_shown = |value: &Dynamic| {
        !value.is_variant() || super::columns::as_map(value).is_some_and(|map| !map.is_empty())
    };
    let shown = fields.iter().filter(|(name, value)| *name != "id" && is_shown(value));
    for (at, (name, value)) in shown.enumerate() {
        text.extend([if at == 0 { " (" } else { ", " }, name, ": "]);
        let shorter = if let Ok(items) = value.as_array_ref() {
            drop(spend_on(value));
            Some((items.len() as i64).into())
        } else {
            value.as_float().ok().map(|number| (libm::round(number * 100.0) / 100.0).into())
        };
        write_value(text, shorter.as_ref().unwrap_or(value), true);
    }
    text.push(')');
}

/// Like Rhai's `to_debug`, except that a job or a node is its kind and its ID.
fn write_value(text: &mut String, value: &Dynamic, only_shown: bool) {
    if let Ok(array) = value.as_array_ref() {
        text.push('[');
        for (at, item) in array.iter().enumerate() {
            text.push_str(if at == 0 { "" } else { ", " });
            if text.len() > LIST_BYTES && (only_shown || item.is_variant()) {
                _ = write!(text, "… ({} more)", array.len() - at);
                break;
            }
            write_value(text, item, only_shown);
        }
        text.push(']');
    } else if let Ok(map) = value.as_map_ref() {
        text.push_str("#{");
        for (at, (key, item)) in map.iter().enumerate() {
            _ = write!(text, "{}{key:?}: ", if at == 0 { "" } else { ", " });
            write_value(text, item, only_shown);
        }
        text.push('}');
    } else if let Some(map) = super::columns::as_map(value) {
        write_value(text, &map.into(), only_shown);
    } else if let Some(name) = name_of(value) {
        text.push_str(&name);
    } else if value.is_fnptr() {
        text.push_str("closure");
    } else {
        _ = write!(text, "{value:?}");
    }
}
