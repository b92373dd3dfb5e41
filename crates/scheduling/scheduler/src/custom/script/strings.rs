//! Functions on strings for scripts, under the names that Rhai's standard library uses.

use rhai::{Array, Dynamic, EvalAltResult, ImmutableString, Module, Position};

use super::Fallible;
use super::limits::{STRING_BYTES, spend_on};
use super::output::describe;
use super::table::{self, Call, Function, Pass, done};

type Text = ImmutableString;

const READERS: &[Function<Text>] = &[
    ("len get$len", "", |text, _| Ok((text.chars().count() as i64).into())),
    ("is_empty get$is_empty", "", |text, _| Ok(text.is_empty().into())),
    ("contains", "string|char", |text, call| Ok(text.contains(part(call, 0).as_str()).into())),
    ("starts_with", "string|char", |text, call| Ok(text.starts_with(part(call, 0).as_str()).into())),
    ("ends_with", "string|char", |text, call| Ok(text.ends_with(part(call, 0).as_str()).into())),
    ("index_of", "string|char|string integer|char integer", |text, call| {
        let start = offset(text, call.position(1, text.chars().count()));
        let found = text[start..].find(part(call, 0).as_str());
        Ok(found.map_or(-1, |at| text[..start + at].chars().count() as i64).into())
    }),
    ("sub_string", "integer|integer integer|range", |text, call| {
        let span = call.span(text.chars().count());
        Ok(text[offset(text, span.start)..offset(text, span.end)].into())
    }),
    ("split", "", |text, _| pieces(&mut text.split_whitespace().map(Into::into))),
    ("split", "string|char|string integer|char integer", |text, call| {
        let separator = part(call, 0);
        pieces(&mut text.splitn(call.count(1).max(1), separator.as_str()).map(Into::into))
    }),
    ("to_chars", "", |text, _| pieces(&mut text.chars().map(Dynamic::from_char))),
    ("to_lower", "", |text, _| Ok(text.to_lowercase().into())),
    ("to_upper", "", |text, _| Ok(text.to_uppercase().into())),
    ("min", "string", |text, call| Ok(part(call, 0).min(text.clone()).into())),
    ("max", "string", |text, call| Ok(part(call, 0).max(text.clone()).into())),
    ("parse_int", "", |text, _| {
        text.trim().parse().map(Dynamic::from_int).or_else(|_| not(text, "an integer"))
    }),
    ("parse_float", "", |text, _| {
        text.trim().parse().map(Dynamic::from_float).or_else(|_| not(text, "a number"))
    }),
    ("+", "integer|float|bool|array|map|job|node|cluster", |text, call| {
        Ok((&*text + describe(&call.args[0], false).as_str()).into())
    }),
];

/// The functions that change a string and return nothing.
pub(super) const CHANGERS: &[Function<Text>] = &[
    ("trim", "", |text, _| set(text.trim().into(), text)),
    ("make_lower", "", |text, _| set(text.to_lowercase().into(), text)),
    ("make_upper", "", |text, _| set(text.to_uppercase().into(), text)),
    ("replace", "string string|string char|char string|char char", |text, call| {
        let (old, new) = (part(call, 0), part(call, 1));
        let mut result = String::new();
        for (at, piece) in text.split(old.as_str()).enumerate() {
            result.extend([if at == 0 { "" } else { new.as_str() }, piece]);
            if result.len() > STRING_BYTES {
                return Err(
                    EvalAltResult::ErrorDataTooLarge("Length of string".into(), Position::NONE).into()
                );
            }
        }
        spend_on(&result.as_str().into())?;
        set(result.into(), text)
    }),
];

pub(super) fn register(library: &mut Module) {
    table::register(library, "string", Pass::ByValue, READERS);
    table::register(library, "string", Pass::ByReference, CHANGERS);
    let prepend: Function<Dynamic> =
        ("+", "string", |value, call| Ok((describe(value, false) + part(call, 0).as_str()).into()));
    table::register(library, "integer float bool job node", Pass::ByValue, &[prepend]);
}

/// An argument that is a string or a character.
fn part(call: &mut Call<'_>, arg: usize) -> Text {
    match call.args[arg].as_char() {
        Ok(letter) => letter.to_string().into(),
        Err(_) => call.take(arg),
    }
}

/// The position in bytes of a character.
fn offset(text: &str, chars: usize) -> usize {
    text.char_indices().nth(chars).map_or(text.len(), |(at, _)| at)
}

fn pieces(pieces: &mut dyn Iterator<Item = Dynamic>) -> Fallible<Dynamic> {
    let array = pieces.collect::<Array>().into();
    spend_on(&array).map(|()| array)
}

fn not(text: &str, wanted: &str) -> Fallible<Dynamic> {
    Err(format!("the string \"{text}\" isn't {wanted}").into())
}

fn set(new: Text, text: &mut Text) -> Fallible<Dynamic> {
    done(std::mem::replace(text, new))
}
