//! Members of Slurm's JSON as the text that its commands print, whichever release wrote them.

use serde_json::Value;

/// `INFINITE` from `slurm.h`. Old releases print it and `NO_VAL` as plain numbers.
const INFINITE: i64 = 0xffff_ffff;
const NO_VALUE: i64 = 0xffff_fffe;

/// The member at a path like `time.limit`; null if there is none.
pub fn at<'v>(value: &'v Value, path: &str) -> &'v Value {
    let (mut value, mut rest) = (value, path);
    // A large dump needs millions of lookups, and `split` is slow for such short strings.
    while let Some(dot) = rest.bytes().position(|byte| byte == b'.') {
        (value, rest) = (&value[&rest[..dot]], &rest[dot + 1..]);
    }
    &value[rest]
}

/// The entries of the list at a path.
pub fn list<'v>(value: &'v Value, path: &str) -> &'v [Value] {
    at(value, path).as_array().map_or(&[], Vec::as_slice)
}

/// The member at a path as text; empty if it isn't set.
pub fn text(value: &Value, path: &str) -> String {
    plain(at(value, path))
}

/// Lists are joined by commas, and `{set, infinite, number}` is its number or `UNLIMITED`.
pub fn plain(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::Bool(yes) => u8::from(*yes).to_string(),
        Value::String(text) if text == "Infinity" => "UNLIMITED".to_owned(),
        Value::String(text) => text.clone(),
        Value::Number(number) => match number.as_i64() {
            Some(INFINITE) => "UNLIMITED".to_owned(),
            Some(NO_VALUE) => String::new(),
            _ => number.to_string().trim_end_matches(".0").to_owned(),
        },
        Value::Array(all) => all.iter().map(plain).collect::<Vec<_>>().join(","),
        Value::Object(_) if value["infinite"] == true => "UNLIMITED".to_owned(),
        Value::Object(_) if value["set"] == false => String::new(),
        Value::Object(_) => plain(&value["number"]),
    }
}

/// The first error that a document reports.
pub fn failure(document: &Value) -> Option<String> {
    let first = list(document, "errors").first()?;
    ["description", "error"].iter().map(|name| text(first, name)).find(|said| !said.is_empty())
}

/// Whether JSON begins in one of the first lines, possibly after a prompt or a warning.
pub fn is_json(head: &str) -> bool {
    head.lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .take(4)
        .any(|line| line == "[" || line.trim_start_matches(['[', ' ']).starts_with('{'))
}

/// Whether some object in the text has a member of this name.
pub fn has_member(head: &str, name: &str) -> bool {
    head.split(&*format!("\"{name}\"")).skip(1).any(|rest| rest.trim_start().starts_with(':'))
}
