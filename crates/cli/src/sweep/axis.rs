//! A sweep's axes: the varied settings and their values.

use switchyard_settings::values::split_items;
use switchyard_settings::{FrontEnd, Setting, list, table};

/// A parameter and the values that are tried.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Axis {
    /// The setting's key as the user typed it, which is also the column name.
    pub(crate) key: String,
    pub(crate) setting: &'static Setting,
    /// The team or the policy parameter, if the key names one.
    pub(crate) item: Option<String>,
    pub(crate) values: Vec<String>,
}

impl Axis {
    /// Parses a `--vary` argument.
    pub(crate) fn parse(text: &str) -> Result<Axis, String> {
        let wrong = || format!("expected KEY=VALUES, such as bf_window=1440,2880, found \"{text}\"");
        let (key, values) = text.split_once('=').ok_or_else(wrong)?;
        let key = key.trim();
        if key.is_empty() || key.contains(char::is_whitespace) || values.trim().is_empty() {
            return Err(wrong());
        }
        let (setting, item) = Setting::resolve(if key.eq_ignore_ascii_case("seeds") { "seed" } else { key })?;
        setting.check_support(FrontEnd::Vary)?;
        let values = if *setting == table::SERVICE && item.is_none() {
            // Commas also separate the fields of a service, so only `NAME:` begins the next one.
            split_items(values, ',', |part| part.split('=').next().is_some_and(|key| key.contains(':')))
        } else {
            list::values(values)?
        };
        Ok(Axis { key: key.to_owned(), setting, item: item.map(str::to_owned), values })
    }
}

/// All combinations of one value of each axis; the last axis changes fastest.
pub(crate) fn combinations(axes: &[Axis]) -> impl Iterator<Item = Vec<&str>> {
    let count = axes.iter().map(|axis| axis.values.len()).product();
    (0..count).map(move |index: usize| {
        let mut rest = index;
        let mut values: Vec<&str> = Vec::with_capacity(axes.len());
        for axis in axes.iter().rev() {
            let size = axis.values.len().max(1);
            values.extend(axis.values.get(rest % size).map(String::as_str));
            rest /= size;
        }
        values.reverse();
        values
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn the_last_axis_changes_fastest() {
        let axes = [Axis::parse("nodes=1,2").unwrap(), Axis::parse("order=x,y,z").unwrap()];
        let all: Vec<String> = combinations(&axes).map(|values| values.concat()).collect();
        assert_eq!(all, ["1x", "1y", "1z", "2x", "2y", "2z"]);
        assert_eq!(combinations(&[]).count(), 1);
    }

    #[test]
    fn a_service_keeps_its_commas() {
        let axis = Axis::parse("service=a:gpus=1,demand=0h:4,b:gpus=2").unwrap();
        assert_eq!(axis.values, ["a:gpus=1,demand=0h:4", "b:gpus=2"]);
    }

    #[test]
    fn an_invalid_axis_gets_an_error_message() {
        for text in ["bf_window", "=3", "a b=3", "bf_window="] {
            assert!(Axis::parse(text).unwrap_err().starts_with("expected KEY=VALUES"), "{text}");
        }
        assert!(Axis::parse("seed=0..9").unwrap_err().ends_with("--seeds"));
    }
}
