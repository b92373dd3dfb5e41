//! Reads the fields of Kubernetes objects, with errors that name the object and the field.

use serde_json::Value;
use switchyard_model::SharedSort;

/// The name of the resource for whole GPUs.
pub(crate) const GPU: &str = "nvidia.com/gpu";

/// The units of durations, in seconds.
const UNITS: [(&str, f64); 9] = [
    ("ns", 1e-9),
    ("us", 1e-6),
    ("µs", 1e-6),
    ("ms", 1e-3),
    ("s", 1.0),
    ("m", 60.0),
    ("h", 3600.0),
    ("d", 86_400.0),
    ("w", 604_800.0),
];

/// Why a set of queues or a job can't be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct QueueError {
    message: String,
    object: Option<(String, String)>,
}

impl QueueError {
    /// An error with this message.
    pub const fn new(message: String) -> QueueError {
        QueueError { message, object: None }
    }

    /// An error in one field of an object.
    pub fn in_field(kind: &str, name: &str, field: &str, problem: &str) -> QueueError {
        let message = format!("{}: {problem}.", location(kind, name, field));
        QueueError { message, object: Some((kind.to_owned(), name.to_owned())) }
    }

    /// The kind and name of the object that is at fault, if there is one.
    pub fn object(&self) -> Option<(&str, &str)> {
        self.object.as_ref().map(|(kind, name)| (&**kind, &**name))
    }
}

fn location(kind: &str, name: &str, field: &str) -> String {
    if name.is_empty() { format!("{kind}, {field}") } else { format!("{kind} \"{name}\", {field}") }
}

/// An object or one of its fields, which may be missing.
#[derive(Clone)]
pub(crate) struct Field<'a> {
    object: &'a Value,
    pub(crate) value: &'a Value,
    path: String,
}

impl<'a> Field<'a> {
    /// A whole object.
    pub(crate) const fn of(object: &'a Value) -> Field<'a> {
        Field { object, value: object, path: String::new() }
    }

    /// The objects of one kind whose API group ends like this, oldest first.
    pub(crate) fn objects(objects: &'a [Value], group: &str, kind: &str) -> Vec<Field<'a>> {
        let matching =
            objects.iter().filter(|object| object["kind"] == kind && api_group(object).ends_with(group));
        let mut fields: Vec<Field<'a>> = matching.map(Field::of).collect();
        // An object that hasn't been applied has no creation time, and comes last.
        fields.shared_sort_by_key(|field| {
            field.object["metadata"]["creationTimestamp"].as_str().unwrap_or("~")
        });
        fields
    }

    /// The object's `metadata.name`.
    pub(crate) fn name(&self) -> &'a str {
        self.object["metadata"]["name"].as_str().unwrap_or_default()
    }

    /// A field below this one. `path` has keys separated by dots.
    pub(crate) fn get(&self, path: &str) -> Field<'a> {
        path.split('.').fold(self.clone(), |field, key| field.key(key))
    }

    /// A member whose key may contain dots, such as `nvidia.com/gpu`.
    pub(crate) fn key(&self, key: &str) -> Field<'a> {
        let path = if self.path.is_empty() { key.to_owned() } else { format!("{}.{key}", self.path) };
        Field { object: self.object, value: &self.value[key], path }
    }

    pub(crate) fn is_set(&self) -> bool {
        !self.value.is_null()
    }

    /// The items of a list, or none if it is missing.
    pub(crate) fn items(&self) -> Result<Vec<Field<'a>>, QueueError> {
        let items = self.read("a list", Value::as_array)?.into_iter().flatten().enumerate();
        let field =
            |(index, value)| Field { object: self.object, value, path: format!("{}[{index}]", self.path) };
        Ok(items.map(field).collect())
    }

    /// The members of a mapping, or none if it is missing.
    pub(crate) fn members(&self) -> Result<Vec<(&'a str, Field<'a>)>, QueueError> {
        let members = self.read("a mapping", Value::as_object)?.into_iter().flatten();
        Ok(members.map(|(key, _)| (key.as_str(), self.key(key))).collect())
    }

    /// An empty string counts as missing, as it does in Kubernetes.
    pub(crate) fn text(&self) -> Result<Option<&'a str>, QueueError> {
        Ok(self.read("text", Value::as_str)?.filter(|text| !text.is_empty()))
    }

    /// Text that must be there. `problem` is the error if it isn't.
    pub(crate) fn required(&self, problem: &str) -> Result<&'a str, QueueError> {
        self.text()?.ok_or_else(|| self.error(problem))
    }

    pub(crate) fn flag(&self) -> Result<Option<bool>, QueueError> {
        self.read("true or false", |value| value.as_bool().or_else(|| value.as_str()?.parse().ok()))
    }

    /// A number or a quantity, such as `8`, `"500m"` or `"64Gi"`.
    pub(crate) fn number(&self) -> Result<Option<f64>, QueueError> {
        self.read("a number or quantity", |value| {
            let text = |text: &str| match text.trim().strip_prefix('-') {
                Some(magnitude) => switchyard_kube::quantity(magnitude).map(|number| -number),
                None => switchyard_kube::quantity(text),
            };
            value.as_f64().or_else(|| text(value.as_str()?))
        })
    }

    pub(crate) fn non_negative(&self) -> Result<Option<f64>, QueueError> {
        match self.number()? {
            Some(number) if number < 0.0 => Err(self.error("it can't be negative")),
            number => Ok(number),
        }
    }

    /// The value that goes with the word in this field.
    pub(crate) fn choice<T: Copy>(&self, options: &[(&str, T)]) -> Result<Option<T>, QueueError> {
        let Some(word) = self.text()? else { return Ok(None) };
        let found = options.iter().find(|(option, _)| *option == word).map(|(_, value)| Some(*value));
        found.ok_or_else(|| {
            let words: Vec<&str> = options.iter().map(|(option, _)| *option).collect();
            self.error(&format!("expected one of {}, found \"{word}\"", words.join(", ")))
        })
    }

    /// Names the object and the field.
    pub(crate) fn location(&self) -> String {
        location(self.object["kind"].as_str().unwrap_or("Object"), self.name(), &self.path)
    }

    pub(crate) fn error(&self, problem: &str) -> QueueError {
        QueueError::in_field(
            self.object["kind"].as_str().unwrap_or("Object"),
            self.name(),
            &self.path,
            problem,
        )
    }

    fn read<T>(
        &self,
        expected: &str,
        convert: impl Fn(&'a Value) -> Option<T>,
    ) -> Result<Option<T>, QueueError> {
        if !self.is_set() {
            return Ok(None);
        }
        convert(self.value).map(Some).ok_or_else(|| {
            let found: String = self.value.to_string().chars().take(40).collect();
            self.error(&format!("expected {expected}, found {found}"))
        })
    }
}

/// The part of `apiVersion` before the slash.
pub(crate) fn api_group(object: &Value) -> &str {
    let version = object["apiVersion"].as_str().unwrap_or_default();
    version.split_once('/').map_or("", |(group, _)| group)
}

/// The names in a list such as `enqueue, allocate`.
pub(crate) fn comma_separated(text: &str) -> impl Iterator<Item = &str> {
    text.split(',').map(str::trim).filter(|name| !name.is_empty())
}

/// The seconds of a duration in Go's syntax, such as `1h30m`, if `allows` accepts all its units.
pub(crate) fn go_seconds(mut text: &str, allows: fn(&str) -> bool) -> Option<f64> {
    let mut seconds = 0.0;
    while !text.is_empty() {
        let (number, rest) = text.split_at(text.find(char::is_alphabetic)?);
        let (unit, length) = UNITS.into_iter().find(|(unit, _)| rest.starts_with(unit) && allows(unit))?;
        seconds += number.parse::<f64>().ok()? * length;
        text = &rest[unit.len()..];
    }
    Some(seconds)
}
