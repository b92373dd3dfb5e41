//! Turns Rhai's errors into sentences that say what to change.

use rhai::{Dynamic, EvalAltResult, ParseError, ParseErrorType, Position};

use super::api::fields_of;
use super::limits::CALL_DEPTH;
use crate::CustomError;

/// A script chooses what it throws, so messages are cut off after this many characters.
const MESSAGE_CHARS: usize = 300;

pub(super) fn at(position: Position, message: impl AsRef<str>) -> CustomError {
    let visible = message.as_ref().chars().map(|c| if c.is_control() { ' ' } else { c });
    CustomError {
        line: position.line().map(|line| line as u32),
        column: position.position().map(|column| column as u32),
        ..CustomError::new(visible.take(MESSAGE_CHARS).collect::<String>())
    }
}

pub(super) fn of_syntax(error: &ParseError, text: &str) -> CustomError {
    let message = match error.err_type() {
        ParseErrorType::ExprTooDeep => {
            "this is nested too deeply; split it into variables or functions".to_owned()
        }
        other => lowercase_first(&other.to_string()),
    };
    let mut error = at(error.position(), message);
    // An unexpected end of the script has no position.
    error.line = error.line.or(Some(text.lines().count().max(1) as u32));
    error
}

/// Describes an error in a call of the function `name`. It is reported at `fallback` if Rhai gives no position.
pub(super) fn of_call(error: &EvalAltResult, name: &str, operations: i64, fallback: Position) -> CustomError {
    let position = Some(error.position()).filter(|position| !position.is_none()).unwrap_or(fallback);
    let message = match error {
        EvalAltResult::ErrorInFunctionCall(_, _, inner, _) => {
            return of_call(inner, name, operations, position);
        }
        EvalAltResult::ErrorTerminated(..) => {
            format!("{name} didn't finish within {operations} operations; look for an endless loop")
        }
        EvalAltResult::ErrorStackOverflow(_) => {
            format!("functions can call each other at most {CALL_DEPTH} deep; look for endless recursion")
        }
        EvalAltResult::ErrorVariableNotFound(variable, _) => {
            format!(
                "unknown variable \"{variable}\"; a helper function or closure only sees its own parameters and variables"
            )
        }
        EvalAltResult::ErrorFunctionNotFound(signature, _) => unknown_function(signature),
        EvalAltResult::ErrorDotExpr(message, _) => {
            bad_field(message).unwrap_or_else(|| lowercase_first(message))
        }
        EvalAltResult::ErrorRuntime(thrown, _) => thrown.to_string(),
        other => {
            let message = other.to_string();
            lowercase_first(message.rsplit_once(" (line ").map_or(&message, |(message, _)| message))
        }
    };
    at(position, message)
}

fn unknown_function(signature: &str) -> String {
    let readable = signature
        .replace("&str | ImmutableString | String", "string")
        .replace("i64", "integer")
        .replace("f64", "float");
    match readable.split_once(" (") {
        Some((operator, types)) if !operator.starts_with(char::is_alphabetic) => {
            format!("{operator} doesn't work on {}", types.trim_end_matches(')').replace(", ", " and "))
        }
        _ => format!("unknown function {}", readable.replacen(" (", "(", 1)),
    }
}

/// Rhai's message quotes the field and then the type.
fn bad_field(message: &str) -> Option<String> {
    let mut quoted = message.split('\'').skip(1).step_by(2);
    let (field, type_name) = (quoted.next()?, quoted.next()?);
    let fields = fields_of(type_name)?;
    Some(if fields.contains(&field) {
        format!("{type_name}.{field} can't be changed")
    } else if type_name == "job" && ["run", "duration"].iter().any(|word| field.contains(word)) {
        format!(
            "a job has no field \"{field}\"; a scheduler can't know a job's real runtime, only its limit_minutes"
        )
    } else {
        format!("a {type_name} has no field \"{field}\"; it has {}", fields.join(", "))
    })
}

/// The type of a value, as in "it returned a string".
pub(super) fn kind_of(value: &Dynamic) -> &'static str {
    match value {
        _ if value.is_unit() => "nothing",
        _ if value.is_bool() => "true or false",
        _ if value.is_string() => "a string",
        _ if value.is_array() => "an array",
        _ if value.is_map() => "a map",
        _ => "something else",
    }
}

fn lowercase_first(message: &str) -> String {
    let mut chars = message.chars();
    chars.next().map(|first| first.to_ascii_lowercase()).into_iter().chain(chars).collect()
}
