//! The link syntax for times, actions, lab moves, objects and the camera. Names match the JSON of scenarios
//! and intents.

use glam::Vec3;
use serde::de::DeserializeOwned;
use switchyard_actions::camera::{DISTANCE, View};
use switchyard_controls::intent::LabIntent;
use switchyard_lessons::lab::Move;
use switchyard_model::SimTime;
use switchyard_settings::duration;
use switchyard_sim::Intervention;

use super::nodes::Spelling;
use super::{Camera, LAST_MOMENT};

/// The keywords that are followed by a list, as in `partition:A.B.n7`.
const LISTS: [&str; 9] =
    ["partition", "mute", "heal_side", "slot", "mig", "nvswitch", "nvlink", "nic", "link"];
/// The maximum nesting depth of a command.
const MOST_WORDS: usize = 4;

pub(super) fn number(text: &str) -> Option<f64> {
    text.parse().ok().filter(|number: &f64| !number.is_nan())
}

/// Parses an integer exactly if possible. Other numbers are truncated and clamped.
pub(super) fn whole(text: &str) -> Option<u64> {
    text.parse().ok().or_else(|| number(text).map(|number| number as u64))
}

pub(super) fn moment(text: &str) -> Option<SimTime> {
    let in_seconds = number(text).map(|secs| SimTime::from_micros((secs * 1e6).round() as u64));
    Some(in_seconds.or_else(|| duration::parse_time(text).ok())?.min(LAST_MOMENT))
}

/// Whole seconds, from a number or a duration.
pub(super) fn seconds(text: &str) -> Option<u64> {
    whole(text).or_else(|| Some(duration::parse(text).ok()?.as_micros() / 1_000_000))
}

pub(super) fn moment_text(at: SimTime) -> String {
    (at.as_micros() as f64 / 1e6).to_string()
}

/// The parts between commas. Commas inside JSON do not split.
pub(super) fn items(text: &str) -> Vec<&str> {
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
pub(super) fn to_json(text: &str) -> String {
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
pub(super) fn text_of(value: &impl serde::Serialize) -> String {
    shortest(serde_json::to_string(value).unwrap_or_default())
}

pub(super) fn shortest(json: String) -> String {
    let short = json.replace(['{', '}', '[', ']', '"'], "").replace(',', ".");
    if is_plain(&short) && to_json(&short) == json { short } else { json }
}

/// Whether the text needs no escaping in a URL, and survives chat apps.
pub(super) fn is_plain(text: &str) -> bool {
    text.bytes().all(|c| c.is_ascii_alphanumeric() || b"_-.,:".contains(&c))
}

/// Reads what [`text_of`] writes.
pub(super) fn value_of<T: DeserializeOwned>(text: &str) -> Option<T> {
    serde_json::from_str(&to_json(text)).ok()
}

pub(super) fn act(text: &str, spelling: Spelling<'_>) -> Option<Intervention> {
    let (at, command) = text.split_once(':')?;
    Some(Intervention { at: moment(at)?, command: spelling.read(command)? })
}

pub(super) fn act_text(act: &Intervention, spelling: Spelling<'_>) -> String {
    format!("{}:{}", moment_text(act.at), spelling.write(&act.command))
}

pub(super) fn lab_move(text: &str, spelling: Spelling<'_>) -> Option<Move> {
    Some(match text.split_at_checked(1)? {
        ("n", "") => Move::Press(LabIntent::Next),
        ("a", number) => Move::Press(LabIntent::Answer(number.parse().ok()?)),
        ("b", number) => Move::Press(LabIntent::Press(number.parse().ok()?)),
        ("s", both) => {
            let (setting, option) = both.split_once('.')?;
            Move::Press(LabIntent::Set(setting.parse().ok()?, option.parse().ok()?))
        }
        ("x", json) => match serde_json::from_str(json).ok()? {
            script @ LabIntent::Script(_) => Move::Press(script),
            _ => return None,
        },
        ("e", "") => Move::EndStep,
        ("r", "") => Move::Restart,
        ("t", at) => Move::Wait(moment(at)?),
        _ => Move::Act(act(text, spelling)?),
    })
}

pub(super) fn move_text(one: &Move, spelling: Spelling<'_>) -> String {
    match one {
        Move::Press(LabIntent::Answer(number)) => format!("a{number}"),
        Move::Press(LabIntent::Press(number)) => format!("b{number}"),
        Move::Press(LabIntent::Set(setting, option)) => format!("s{setting}.{option}"),
        Move::Press(script @ LabIntent::Script(_)) => {
            format!("x{}", serde_json::to_string(script).unwrap_or_default())
        }
        Move::Press(_) => "n".to_owned(),
        Move::EndStep => "e".to_owned(),
        Move::Restart => "r".to_owned(),
        Move::Wait(at) => format!("t{}", moment_text(*at)),
        Move::Act(act) => act_text(act, spelling),
    }
}

/// The version of the scene's floor plan, which a camera's coordinates refer to.
const FLOOR_PLAN: f32 = 2.0;

/// Parses a camera position. The camera later clamps the angles, distance and target to its own tighter
/// bounds.
pub(super) fn camera(text: &str) -> Option<Camera> {
    let numbers: Option<Vec<f32>> =
        text.split(',').map(|part| Some(number(part)?.clamp(-1e3, 1e3) as f32)).collect();
    match numbers.as_deref() {
        Some(&[yaw_deg, pitch_deg, distance, x, y, z, ref plan @ ..]) => {
            let distance = distance.clamp(1.0, DISTANCE.1);
            let view = View { target: Vec3::new(x, y, z), yaw_deg, pitch_deg, distance };
            match plan {
                [] => Some(Camera::Legacy(view)),
                [FLOOR_PLAN] => Some(Camera::At(view)),
                _ => None,
            }
        }
        _ if text == "home" => Some(Camera::Home),
        _ => value_of(text).map(Camera::On),
    }
}

pub(super) fn camera_text(camera: Camera) -> String {
    match camera {
        Camera::Home => "home".to_owned(),
        Camera::On(thing) => text_of(&thing),
        Camera::At(view) => format!("{},{FLOOR_PLAN}", view_text(view)),
        Camera::Legacy(view) => view_text(view),
    }
}

fn view_text(View { target, yaw_deg, pitch_deg, distance }: View) -> String {
    // Adding zero turns -0 into 0.
    let rounded = |number: f32| ((f64::from(number) * 100.0).round() / 100.0 + 0.0).to_string();
    [yaw_deg, pitch_deg, distance, target.x, target.y, target.z].map(rounded).join(",")
}
