//! Turns Rhai's errors into sentences that say what to change.

use rhai::{Dynamic, EvalAltResult, ParseError, ParseErrorType, Position};

use super::advice;
use super::api::fields_of;
use super::limits::CALL_DEPTH;
use super::output::describe;
use crate::custom::columns::no_such_field;
use crate::{CustomError, JobView, NodeView};

/// A script chooses what it throws, so messages are cut off after this many characters.
const MESSAGE_CHARS: usize = 500;

const DEFAULT: &str = "map[key] ?? 0";
const NOTHING: &str = "() is a missing value, which ?? can replace; it also comes from reduce without an initial \
                       value, and from functions such as sort that work in place";

/// For words that Rhai reserves, what to write instead.
const KEYWORDS: [(&str, &str); 9] = [
    ("this", "use a parameter, as in fn score(job) or |job| job.gpus"),
    ("curry", "use a closure, as in |job| score(job, weight)"),
    ("eval import export", "put all of the code in the script itself"),
    ("?", "use if and else, which have a value"),
    ("var", "use let"),
    ("match case", "use switch"),
    ("null nil", "use ()"),
    ("++ --", "use += 1 or -= 1"),
    ("static", "use const"),
];

pub(super) fn at(position: Position, message: impl AsRef<str>) -> CustomError {
    let visible = message.as_ref().chars().map(|c| if c.is_control() { ' ' } else { c });
    CustomError {
        line: position.line().map(|line| line as u32),
        column: position.position().map(|column| column as u32),
        ..CustomError::new(visible.take(MESSAGE_CHARS).collect::<String>())
    }
}

impl CustomError {
    /// Whether this is the error for reading `field` from a value of the type `owner`, such as `job`.
    pub fn is_unknown_field(&self, owner: &str, field: &str) -> bool {
        // Scripts can catch this error as a string, so it can't carry a type through Rhai.
        fields_of(owner).is_some_and(|fields| self.message == no_such_field(owner, field, &fields))
    }
}

pub(super) fn of_syntax(error: &ParseError, text: &str) -> CustomError {
    let message = match error.err_type() {
        ParseErrorType::ExprTooDeep => {
            "this is nested too deeply; split it into variables or functions".to_owned()
        }
        ParseErrorType::MissingToken(token, _) if token == ")" && is_at_comma(error.position(), text) => {
            "Rhai has no tuples; use an array, as in [a, b]".to_owned()
        }
        other => {
            let message = lowercase_first(&other.to_string());
            let alternative = KEYWORDS.iter().find(|(words, _)| {
                (message.contains("reserved") || message.contains("operator"))
                    && words.split(' ').any(|word| message.contains(&format!("'{word}'")))
            });
            match alternative {
                Some((_, advice)) => format!("{message}; {advice}"),
                None => message,
            }
        }
    };
    let mut error = at(error.position(), message);
    // An unexpected end of the script has no position.
    error.line = error.line.or(Some(text.lines().count().max(1) as u32));
    error
}

fn is_at_comma(position: Position, text: &str) -> bool {
    let found = || text.lines().nth(position.line()? - 1)?.chars().nth(position.position()? - 1);
    found() == Some(',')
}

/// Describes an error in a call of the function `name`. It is reported at `fallback` if Rhai gives no position.
pub(super) fn of_call(
    error: &EvalAltResult,
    (name, operations): (&str, i64),
    fallback: Position,
    mistakes: &[CustomError],
) -> CustomError {
    let position = Some(error.position()).filter(|position| !position.is_none()).unwrap_or(fallback);
    let place = at(position, "");
    let foreseen =
        mistakes.iter().find(|mistake| (mistake.line, mistake.column) == (place.line, place.column));
    let message = match (error, foreseen) {
        (EvalAltResult::ErrorInFunctionCall(_, _, inner, _), _) => {
            return of_call(inner, (name, operations), position, mistakes);
        }
        (
            EvalAltResult::ErrorFunctionNotFound(..) | EvalAltResult::ErrorVariableNotFound(..),
            Some(mistake),
        ) => {
            return mistake.clone();
        }
        (EvalAltResult::ErrorTerminated(..), _) => {
            format!("{name} didn't finish within {operations} operations; look for an endless loop")
        }
        _ => explain(error),
    };
    at(position, message)
}

fn explain(error: &EvalAltResult) -> String {
    match error {
        EvalAltResult::ErrorStackOverflow(_) => {
            format!("functions can call each other at most {CALL_DEPTH} deep; look for endless recursion")
        }
        EvalAltResult::ErrorFunctionNotFound(signature, _) => unknown_function(&readable(signature)),
        EvalAltResult::ErrorDotExpr(message, _) => {
            bad_field(&readable(message)).unwrap_or_else(|| lowercase_first(message))
        }
        EvalAltResult::ErrorPropertyNotFound(key, _) if advice::exists(key, 1) => {
            format!(
                "the map has no key \"{key}\"; for the function, write {key}(), and for a default, {DEFAULT}"
            )
        }
        EvalAltResult::ErrorPropertyNotFound(key, _) => {
            format!("the map has no key \"{key}\"; for a default, write {DEFAULT}")
        }
        EvalAltResult::ErrorMismatchDataType(wanted, found, _) => {
            let (wanted, found) = (readable(wanted), readable(found));
            let advice = match (wanted.as_str(), found.as_str()) {
                (_, "()") => NOTHING,
                ("string", _) => "the keys of a map are strings, so use to_string",
                ("integer", "range") => "for a part of an array, use extract",
                ("integer", "float") => "convert it with to_int",
                ("bool", _) => "a condition needs a comparison, as in job.gpus > 0",
                _ => "check the value with print",
            };
            format!("expected {wanted}, but found {found}; {advice}")
        }
        EvalAltResult::ErrorFor(_) => {
            format!(
                "for needs an array, a range or a string; for a map, use its keys() or values(); {NOTHING}"
            )
        }
        EvalAltResult::ErrorRuntime(thrown, _) => describe(thrown, true),
        other => {
            let message = other.to_string();
            lowercase_first(message.rsplit_once(" (line ").map_or(&message, |(message, _)| message))
        }
    }
}

/// Replaces Rust type names in an error message with script type names, such as `integer` for `i64`.
fn readable(types: &str) -> String {
    let names = [
        ("&str | ImmutableString | String", "string"),
        ("core::ops::range::Range<i64>", "range"),
        ("core::ops::range::RangeInclusive<i64>", "range"),
        ("i64", "integer"),
        ("f64", "float"),
    ];
    names.iter().fold(types.to_owned(), |text, (rust, own)| text.replace(rust, own))
}

fn unknown_function(signature: &str) -> String {
    let (name, types) = signature.split_once(" (").unwrap_or((signature, ")"));
    let types = types.strip_suffix(')').unwrap_or(types).replace("Fn", "closure");
    let receiver = types.split(", ").next().unwrap_or_default();
    if name.contains('$') {
        "this closure has the wrong number of parameters; sort and reduce pass two values, while sort_by_key and most others pass one"
            .to_owned()
    } else if !name.starts_with(char::is_alphabetic) {
        let advice = match name {
            _ if types.contains("()") => format!("; {NOTHING}"),
            ".." | "..=" => "; convert with to_int, or use range(from, to, step)".to_owned(),
            _ => String::new(),
        };
        format!("{name} doesn't work on {}{advice}", types.replace(", ", " and "))
    } else {
        let advice = match receiver {
            "()" => NOTHING.to_owned(),
            "range" if name == "contains" => "a range only has integers, so compare with >= and <".to_owned(),
            "range" => "use a for loop, which can push the numbers to an array".to_owned(),
            _ => advice::for_function(name, receiver, &[]),
        };
        format!("unknown function {name}({types}); {advice}")
    }
}

/// Rewrites Rhai's error for an invalid field access, which quotes the field name and then the type name.
fn bad_field(message: &str) -> Option<String> {
    let mut quoted = message.split('\'').skip(1).step_by(2);
    let (field, type_name) = (quoted.next()?, quoted.next()?);
    let Some(fields) = fields_of(type_name) else {
        let advice = match type_name {
            "()" => NOTHING.to_owned(),
            _ if advice::exists(field, 1) => format!("it is a function, so write {field}()"),
            _ => advice::for_function(field, type_name, &[]),
        };
        return Some(format!("{type_name} has no field \"{field}\"; {advice}"));
    };
    Some(if fields.contains(&field) {
        format!("{type_name}.{field} can't be changed; copy it with let, and change the copy")
    } else if type_name == "job" {
        format!("a job can't be changed, so \"{field}\" can't be set")
    } else {
        no_such_field(type_name, field, &fields)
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
        _ if value.is_int() || value.is_float() => "a number",
        _ if value.is::<JobView>() => "a job",
        _ if value.is::<NodeView>() => "a node",
        _ => "something else",
    }
}

fn lowercase_first(message: &str) -> String {
    let mut chars = message.chars();
    chars.next().map(|first| first.to_ascii_lowercase()).into_iter().chain(chars).collect()
}
