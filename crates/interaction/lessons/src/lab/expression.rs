//! The two kinds of strings in a lab file that use variables: conditions, and text with variables in braces.

use std::cmp::Ordering;

use serde::Deserialize;
use serde::de::value::{Error, StrDeserializer};
use switchyard_sim::{World, scenario_syntax};

use super::variable::{Facts, Unit, Variable};

/// About what fits in a caption: a headline and a supporting line.
const MOST_WORDS: usize = 50;
const MOST_CHARACTERS: usize = 300;

/// Comparisons joined by `and` and `or`, where `and` binds tighter: `replicas_off >= 3 and leaders == 0`.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "condition", with = "String", description = "Comparisons of metrics, joined by `and` and `or`.", extend("pattern" = "[=!]=|[<>]", "examples" = ["time >= 35 min"])))]
#[serde(try_from = "String")]
pub struct Condition(Vec<Vec<Comparison>>);

#[derive(Clone, Debug, PartialEq)]
struct Comparison {
    variable: Variable,
    allowed: &'static [Ordering],
    value: u64,
    /// The value as the author wrote it.
    written: String,
}

impl Condition {
    /// Whether the condition holds in `world`. Outside a step, `visits` is 1.
    pub fn holds_in(&self, world: &World) -> bool {
        self.holds(Facts { world, visits: 1 })
    }

    /// The first value that the condition compares this variable with.
    pub(super) fn limit_of(&self, variable: &Variable) -> Option<u64> {
        self.0.iter().flatten().find(|one| one.variable == *variable).map(|one| one.value)
    }

    /// The value in the first comparison, for a label.
    pub(super) fn limit_in_words(&self) -> Option<String> {
        let Comparison { variable, value, written, .. } = self.0.first()?.first()?;
        Some(if variable.unit == Unit::Moment { variable.unit.words(*value) } else { written.clone() })
    }

    pub(super) fn holds(&self, facts: Facts<'_>) -> bool {
        let holds = |one: &Comparison| {
            one.variable.value(facts).is_some_and(|value| one.allowed.contains(&value.cmp(&one.value)))
        };
        self.0.iter().any(|all| all.iter().all(holds))
    }
}

impl TryFrom<String> for Condition {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        check_length(&text)?;
        let alternatives = text.split(" or ").map(|all| all.split(" and ").map(comparison).collect());
        alternatives.collect::<Result<_, _>>().map(Condition)
    }
}

fn comparison(text: &str) -> Result<Comparison, String> {
    use Ordering::{Equal, Greater, Less};
    const SIGNS: [(&str, &[Ordering]); 6] = [
        ("<=", &[Less, Equal]),
        (">=", &[Greater, Equal]),
        ("==", &[Equal]),
        ("!=", &[Less, Greater]),
        ("<", &[Less]),
        (">", &[Greater]),
    ];
    let split = SIGNS.iter().find_map(|(sign, allowed)| Some((text.split_once(sign)?, *allowed)));
    let ((variable, value), allowed) = split
        .ok_or_else(|| format!("\"{text}\" is not a comparison; expected something like \"waiting == 0\""))?;
    let (variable, value) = (Variable::parse(variable)?, value.trim());
    let word = StrDeserializer::<Error>::new(value);
    let (number, example) = match variable.unit {
        Unit::Count => (value.parse().ok(), "3"),
        Unit::Replica => (scenario_syntax::replica::deserialize(word).ok().map(|id| id.0.into()), "B"),
        Unit::Duration | Unit::Step | Unit::Moment => (
            scenario_syntax::duration::deserialize(word).ok().map(switchyard_model::SimDuration::as_micros),
            "10 min",
        ),
    };
    let written = value.to_owned();
    let value = number.ok_or_else(|| {
        format!("invalid value \"{value}\" in \"{text}\"; expected something like {example}")
    })?;
    Ok(Comparison { variable, allowed, value, written })
}

/// A text template with variables from the run, such as `{waiting} jobs are pending.`
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "text", with = "String", description = "At most 50 words, with metrics in braces.", extend("examples" = ["{waiting} jobs are pending."])))]
#[serde(try_from = "String")]
pub struct Text {
    /// Each variable with the words before it.
    parts: Vec<(String, Variable)>,
    end: String,
}

impl Text {
    /// Fills in the variables from `world`. Outside a step, `visits` is 1.
    pub fn fill_in(&self, world: &World) -> String {
        self.fill(Facts { world, visits: 1 })
    }

    /// The text with an ellipsis in place of each metric.
    pub(super) fn without_values(&self) -> String {
        self.parts.iter().fold(String::new(), |text, (before, _)| text + before + "…") + &self.end
    }

    pub(super) fn says_yes(&self) -> bool {
        switchyard_incident::says_yes(self.parts.first().map_or(&self.end, |(before, _)| before))
    }

    pub(super) fn fill(&self, facts: Facts<'_>) -> String {
        let mut text = String::new();
        for (before, variable) in &self.parts {
            text += before;
            text +=
                &variable.value(facts).map_or_else(|| "none".to_owned(), |value| variable.unit.words(value));
        }
        text + &self.end
    }
}

impl TryFrom<String> for Text {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        check_length(&text)?;
        let (mut parts, mut rest, mut plain) = (Vec::new(), text.as_str(), String::new());
        let mut words = String::new();
        while let Some((before, after)) = rest.split_once('{') {
            words += before;
            plain += before;
            let Some((variable, after)) = metric_at(after)? else {
                words.push('{');
                plain.push('{');
                rest = after.strip_prefix('{').unwrap_or(after);
                continue;
            };
            parts.push((std::mem::take(&mut words), variable));
            plain.push('0');
            rest = after;
        }
        match (plain + rest).split_whitespace().count() {
            0 => Err("the text must not be empty".to_owned()),
            1..=MOST_WORDS => Ok(Text { parts, end: words + rest }),
            words => Err(format!(
                "the text has {words} words; shorten it to {MOST_WORDS}, or split it into two steps"
            )),
        }
    }
}

/// The metric that follows an opening brace, and the text after it. Other braces, as in `{A, B}`, are ordinary text.
fn metric_at(text: &str) -> Result<Option<(Variable, &str)>, String> {
    let name = text.trim_start().split([' ', '}', '.']).next().unwrap_or_default();
    if Variable::names().contains(&name) {
        let (variable, after) =
            text.split_once('}').ok_or("unclosed {; end the metric name with }, or write {{ for a brace")?;
        return Ok(Some((Variable::parse(variable)?, after)));
    }
    if name.len() > 2 && name.chars().all(|letter| letter.is_ascii_lowercase() || letter == '_') {
        return Err(format!("unknown metric \"{name}\"; check its spelling, or write {{{{ for a brace"));
    }
    Ok(None)
}

fn check_length(text: &str) -> Result<(), String> {
    if text.chars().count() > MOST_CHARACTERS {
        return Err(format!("the string is too long; shorten it to {MOST_CHARACTERS} characters"));
    }
    Ok(())
}
