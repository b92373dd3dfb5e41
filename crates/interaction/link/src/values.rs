//! The link syntax for lab moves, objects and the camera. Names match the JSON of scenarios
//! and intents.

use glam::Vec3;
use switchyard_actions::camera::{DISTANCE, View};
use switchyard_actions::fragment::{Spelling, act, act_text, moment, moment_text, number, text_of, value_of};
use switchyard_controls::intent::LabIntent;
use switchyard_lessons::lab::Move;
use switchyard_settings::duration;

use super::Camera;

/// Parses an integer exactly if possible. Other numbers are truncated and clamped.
pub(super) fn whole(text: &str) -> Option<u64> {
    text.parse().ok().or_else(|| number(text).map(|number| number as u64))
}

/// Whole seconds, from a number or a duration.
pub(super) fn seconds(text: &str) -> Option<u64> {
    whole(text).or_else(|| Some(duration::parse(text).ok()?.as_micros() / 1_000_000))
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
