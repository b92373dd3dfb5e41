//! The part of the link format that the hero shares with the page: its keys, times and actions. `switchyard-link` has the rest.

mod simple;

use serde::de::DeserializeOwned;
use switchyard_model::{Fleet, SimTime};
use switchyard_settings::duration;
use switchyard_sim::{Command, Intervention, node_names};

pub use self::simple::SimpleLink;

/// The default playback speed. Like all defaults here, it is part of the link format, and doesn't follow the
/// page's default.
pub const SPEED: f64 = 60.0;

/// The format that is written. Format 1 only differs in how it spells nodes.
pub const FORMAT: u64 = 2;

// The link format's defaults for the sample cluster. They must not change with the first screen.
pub const SEED: u64 = 56;
pub const YARD_OPENS_AT: SimTime = SimTime::from_secs(600);

pub const MOST_CHARS: usize = 32_000;
/// Ten years: longer than any trace, and still exact to the microsecond as a number of seconds.
pub const LAST_MOMENT: SimTime = SimTime::from_secs(3_650 * 86_400);

/// Key-value pairs in their original order.
pub type Pairs = Vec<(String, String)>;

pub fn pairs(text: &str) -> Pairs {
    form_urlencoded::parse(text.as_bytes()).into_owned().collect()
}

/// The keywords that are followed by a list, as in `partition:A.B.n7`.
const LISTS: [&str; 9] =
    ["partition", "mute", "heal_side", "slot", "mig", "nvswitch", "nvlink", "nic", "link"];
/// The maximum nesting depth of a command.
const MOST_WORDS: usize = 4;

pub fn number(text: &str) -> Option<f64> {
    text.parse().ok().filter(|number: &f64| !number.is_nan())
}

pub fn moment(text: &str) -> Option<SimTime> {
    let in_seconds = number(text).map(|secs| SimTime::from_micros((secs * 1e6).round() as u64));
    Some(in_seconds.or_else(|| duration::parse_time(text).ok())?.min(LAST_MOMENT))
}

pub fn moment_text(at: SimTime) -> String {
    (at.as_micros() as f64 / 1e6).to_string()
}

/// The parts between commas. Commas inside JSON do not split.
pub fn items(text: &str) -> Vec<&str> {
    let (mut depth, mut quoted, mut escaped) = (0, false, false);
    let parts = text.split(|c| {
        match c {
            _ if escaped => escaped = false,
            '\\' => escaped = true,
            '"' => quoted = !quoted,
            '{' if !quoted => depth += 1,
            '}' if !quoted => depth -= 1,
            _ => {}
        }
        c == ',' && depth == 0
    });
    parts.filter(|part| !["", "none"].contains(part)).collect()
}

/// Expands the short syntax, so that `order:hold:7` becomes `{"order":{"hold":7}}`. JSON is returned
/// unchanged.
pub fn to_json(text: &str) -> String {
    if text.starts_with('{') {
        return text.to_owned();
    }
    let scalar = |word: &str| match word {
        _ if ["true", "false"].contains(&word) || word.parse::<u64>().is_ok() => word.to_owned(),
        _ => format!("\"{word}\""),
    };
    let mut words: Vec<&str> = text.splitn(MOST_WORDS, ':').collect();
    let last = words.pop().unwrap_or_default();
    let inner = match words.last() {
        Some(word) if LISTS.contains(word) => {
            format!("[{}]", last.split('.').map(scalar).collect::<Vec<_>>().join(","))
        }
        _ => scalar(last),
    };
    words.iter().rev().fold(inner, |inner, word| format!("{{\"{word}\":{inner}}}"))
}

/// A value in the short syntax if that round-trips, and otherwise as JSON.
pub fn text_of(value: &impl serde::Serialize) -> String {
    shortest(serde_json::to_string(value).unwrap_or_default())
}

fn shortest(json: String) -> String {
    let short = json.replace(['{', '}', '[', ']', '"'], "").replace(',', ".");
    if is_plain(&short) && to_json(&short) == json { short } else { json }
}

/// Whether the text needs no escaping in a URL, and survives chat apps.
pub fn is_plain(text: &str) -> bool {
    text.bytes().all(|c| c.is_ascii_alphanumeric() || b"_-.,:".contains(&c))
}

/// Reads what [`text_of`] writes.
pub fn value_of<T: DeserializeOwned>(text: &str) -> Option<T> {
    serde_json::from_str(&to_json(text)).ok()
}

pub fn act(text: &str, spelling: Spelling<'_>) -> Option<Intervention> {
    let (at, command) = text.split_once(':')?;
    Some(Intervention { at: moment(at)?, command: spelling.read(command)? })
}

pub fn act_text(act: &Intervention, spelling: Spelling<'_>) -> String {
    format!("{}:{}", moment_text(act.at), spelling.write(&act.command))
}

#[derive(Clone, Copy, Debug)]
pub enum Spelling<'a> {
    /// `n` followed by the node's index, as in format 1 and in submissions.
    Stored,
    /// The node's name, or its plain index if the cluster is unknown.
    Names(Option<&'a Fleet>),
}

impl Spelling<'_> {
    pub fn read(self, text: &str) -> Option<Command> {
        match self {
            Spelling::Stored => value_of(text),
            Spelling::Names(fleet) => {
                serde_json::from_str(&node_names::with_indexes(&to_json(text), fleet).ok()?).ok()
            }
        }
    }

    pub fn write(self, command: &Command) -> String {
        match self {
            Spelling::Stored => text_of(command),
            Spelling::Names(fleet) => {
                shortest(node_names::with_names(&serde_json::to_string(command).unwrap_or_default(), fleet))
            }
        }
    }
}
