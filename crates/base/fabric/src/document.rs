//! Reads the fields of a JSON document so that every error names its field.

use std::fmt::Display;
use std::ops::RangeInclusive;

use serde_json::{Map, Value};
use thiserror::Error;

/// Why a description of hardware is invalid, or doesn't match a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "the messages say it")]
pub enum HardwareError {
    #[error("unknown hardware preset \"{0}\"; expected one of {all}", all = crate::Hardware::PRESETS.join(", "))]
    UnknownPreset(String),
    #[error("invalid hardware: {0}")]
    Syntax(String),
    #[error("invalid hardware: \"{field}\" {problem}")]
    Field { field: String, problem: String },
    #[error("hardware \"{hardware}\" doesn't match the cluster: {problem}")]
    Mismatch { hardware: String, problem: String },
}

/// A field with an invalid value.
pub(crate) struct Invalid {
    pub(crate) field: String,
    pub(crate) problem: String,
}

impl From<Invalid> for HardwareError {
    fn from(Invalid { field, problem }: Invalid) -> Self {
        HardwareError::Field { field, problem }
    }
}

/// The start of a user's value, for a message.
pub(crate) fn excerpt(value: impl Display) -> String {
    let text = value.to_string().replace(char::is_control, " ");
    text.char_indices().nth(40).map_or_else(|| text.clone(), |(end, _)| format!("{}...", &text[..end]))
}

pub(crate) fn parse_json(text: &str) -> Result<Value, String> {
    serde_json::from_str(text).map_err(|error| error.to_string())
}

/// A value and the path that leads to it. A missing key reads as `null`.
pub(crate) struct Field<'a> {
    path: String,
    value: &'a Value,
}

impl<'a> Field<'a> {
    pub(crate) fn new(path: &str, value: &'a Value) -> Self {
        Field { path: path.to_owned(), value }
    }

    pub(crate) fn invalid(&self, problem: impl Display) -> Invalid {
        Invalid { field: self.path.clone(), problem: problem.to_string() }
    }

    pub(crate) fn expected(&self, what: impl Display) -> Invalid {
        match self.value {
            Value::Null => self.invalid(format!("is missing; it must be {what}")),
            value => self.invalid(format!("must be {what}, but is {}", excerpt(value))),
        }
    }

    pub(crate) fn get(&self, key: &str) -> Field<'a> {
        let dot = if self.path.is_empty() { "" } else { "." };
        Field { path: format!("{}{dot}{}", self.path, excerpt(key)), value: &self.value[key] }
    }

    pub(crate) fn optional(self) -> Option<Self> {
        (!self.value.is_null()).then_some(self)
    }

    /// Checks that this is an object with no other keys than these.
    pub(crate) fn object(&self, keys: &[&str]) -> Result<(), Invalid> {
        let object: &Map<_, _> = self.value.as_object().ok_or_else(|| self.expected("an object"))?;
        match object.keys().find(|key| !keys.contains(&key.as_str())) {
            Some(key) => {
                Err(self.get(key).invalid(format!("is not a known key; expected {}", keys.join(", "))))
            }
            None => Ok(()),
        }
    }

    /// Reads each item of a list. A missing list is empty.
    pub(crate) fn list<T>(
        &self,
        most: usize,
        mut read: impl FnMut(Field<'a>) -> Result<T, Invalid>,
    ) -> Result<Vec<T>, Invalid> {
        let items = match self.value {
            Value::Null => &[][..],
            Value::Array(items) if items.len() <= most => items,
            _ => return Err(self.expected(format!("a list of at most {most} items"))),
        };
        let item = |(index, value)| read(Field { path: format!("{}[{index}]", self.path), value });
        items.iter().enumerate().map(item).collect()
    }

    pub(crate) fn number(&self, range: RangeInclusive<f64>) -> Result<f64, Invalid> {
        let number = self.value.as_f64().filter(|number| range.contains(number));
        number.ok_or_else(|| self.expected(format!("a number from {} to {}", range.start(), range.end())))
    }

    pub(crate) fn count(&self, range: RangeInclusive<u32>) -> Result<u32, Invalid> {
        let (least, most) = range.into_inner();
        let fits =
            |number: &f64| number.fract() == 0.0 && (f64::from(least)..=f64::from(most)).contains(number);
        let count = self.value.as_f64().filter(fits).map(|number| number as u32);
        count.ok_or_else(|| self.expected(format!("a whole number from {least} to {most}")))
    }

    pub(crate) fn flag(&self) -> Result<bool, Invalid> {
        self.value.as_bool().ok_or_else(|| self.expected("true or false"))
    }

    pub(crate) fn text(&self) -> Result<&'a str, Invalid> {
        let fits = |text: &&str| (1..=200).contains(&text.len()) && !text.contains(char::is_control);
        self.value.as_str().filter(fits).ok_or_else(|| self.expected("one line of text, up to 200 bytes"))
    }

    /// Text that can appear in a Slurm request or on a command line without quoting.
    pub(crate) fn word(&self) -> Result<String, Invalid> {
        let plain =
            |word: &&str| word.chars().all(|letter| letter.is_alphanumeric() || "-_.".contains(letter));
        let word = self.text().ok().filter(plain).map(str::to_owned);
        word.ok_or_else(|| self.expected("a name made of letters, digits, dashes, underscores, and dots"))
    }
}

/// Serializes a document as it is, or as JSON text in binary formats, which can't hold values of unknown shape.
pub(crate) fn serialize<S: serde::Serializer>(value: &Value, serializer: S) -> Result<S::Ok, S::Error> {
    if serializer.is_human_readable() {
        serde::Serialize::serialize(value, serializer)
    } else {
        serializer.serialize_str(&value.to_string())
    }
}

/// The inverse of [`serialize`].
pub(crate) fn deserialize<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<Value, D::Error> {
    use serde::Deserialize;
    if deserializer.is_human_readable() {
        Value::deserialize(deserializer)
    } else {
        parse_json(&String::deserialize(deserializer)?).map_err(serde::de::Error::custom)
    }
}
