//! Parses and validates requests from the host page.

use switchyard_actions::intent_error::IntentError;
use switchyard_actions::policy::policy_wanted;
use switchyard_actions::resolve::{Action, IntentContext};
use switchyard_actions::selection;
use switchyard_actions::switch::backfill_wanted;
use switchyard_controls::intent::Intent;
use switchyard_controls::resolve::resolve;
use switchyard_model::SimTime;
use switchyard_sim::{Command, World};

/// A request to carry out before replying to the host page.
#[derive(Clone, Debug, PartialEq)]
pub enum Request<'a> {
    /// Only report the current state.
    State,
    Seek(SimTime),
    /// Open the link with this fragment.
    Open(&'a str),
    Act(Intent),
    /// Show or hide the captions.
    Captions(bool),
}

/// The payload of an `error`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub code: &'static str,
    pub message: String,
    /// The time of the action that keeps a link from opening, and why it was rejected if it could be read.
    pub action: Option<(SimTime, Option<String>)>,
}

impl Refusal {
    pub fn new(code: &'static str, message: &str) -> Self {
        Refusal { code, message: message.to_owned(), action: None }
    }
}

impl<'a> Request<'a> {
    /// Reads `state`, `seek MICROSECONDS`, `open FRAGMENT`, `captions BOOL` or `act INTENT`. `world` is none if the run is private.
    ///
    /// # Errors
    /// When the driver or the world would refuse it.
    pub fn admit(line: &'a str, world: Option<&World>) -> Result<Self, Refusal> {
        let request =
            Self::read(line).ok_or_else(|| Refusal::new("invalid", "The request could not be parsed."))?;
        match (&request, world) {
            (
                Self::State | Self::Open(_) | Self::Act(Intent::Play | Intent::Pause | Intent::SetSpeed(_)),
                _,
            )
            | (Self::Seek(_) | Self::Captions(_), Some(_)) => Ok(request),
            // Even an error message would reveal which jobs and nodes the file has.
            (_, None) => Err(Refusal::new(
                "private",
                "This run uses the visitor's own files, so it is private. Call setState to replace it.",
            )),
            (Self::Act(intent), Some(world)) if stands(intent, world) => Ok(Self::State),
            (Self::Act(intent), Some(world)) => match dry_run(intent, world) {
                Ok(()) => Ok(request),
                Err(error) => Err(Refusal::new("refused", &error.to_string())),
            },
        }
    }

    /// Parses a request like `admit`, but doesn't check whether it would be accepted.
    pub fn read(line: &'a str) -> Option<Self> {
        match line.split_once(' ').unwrap_or((line, "")) {
            ("state", _) => Some(Self::State),
            ("seek", micros) => Some(Self::Seek(SimTime::from_micros(micros.parse().ok()?))),
            ("open", link) => Some(Self::Open(link.trim_start_matches('#'))),
            ("captions", on) => Some(Self::Captions(on == "true")),
            ("act", intent) => serde_json::from_str(intent).ok().map(Self::Act),
            _ => None,
        }
    }
}

fn stands(intent: &Intent, world: &World) -> bool {
    match intent {
        Intent::SetPolicy(name) => *name == policy_wanted(world),
        Intent::Do(Command::SetBackfill(on)) => *on == backfill_wanted(world),
        Intent::Do(Command::SetReclaim(on)) => world.asked_queues().reclaim == Some(*on),
        _ => false,
    }
}

/// Tries an intent on a copy of the world, so that errors go to the host page instead of the user.
fn dry_run(intent: &Intent, world: &World) -> Result<(), IntentError> {
    if let Intent::Select(thing) = intent {
        selection::only(world, *thing)?;
    }
    if let Intent::LookAt(Some(thing)) = intent {
        selection::visible(world, *thing)?;
    }
    let situation = IntentContext { world, selection: &[] };
    if let Some(Action::Apply(commands) | Action::ApplyAt(_, commands)) = resolve(intent, &situation)? {
        let mut copy = world.clone();
        for command in commands {
            copy.apply(command)?;
        }
    }
    Ok(())
}
