//! Resolves the intents that act on the cluster.

use switchyard_actions::intent_error::IntentError;
use switchyard_actions::pace;
use switchyard_actions::resolve::{Action, IntentContext};

use crate::intent::Intent;
use crate::page_command::{PageCommand, PlaybackCommand, RunCommand};

/// Resolves an intent into an action, or `None` if it isn't an action on the cluster.
///
/// # Errors
/// Returns an error that says why the intent is invalid in the current state.
pub fn resolve(intent: &Intent, now: &IntentContext<'_>) -> Result<Option<Action>, IntentError> {
    match intent.clone().into() {
        PageCommand::Run(RunCommand::Act(act)) => act.resolve(now).map(Some),
        PageCommand::Playback(PlaybackCommand::SetSpeed(speed)) => pace::checked(speed).map(|_| None),
        _ => Ok(None),
    }
}

/// Whether an intent is allowed while faults are hidden, such as submitting a test job.
pub fn only_looks(intent: &Intent) -> bool {
    match intent.clone().into() {
        PageCommand::Run(RunCommand::Act(act)) => act.only_looks(),
        command => matches!(command, PageCommand::Playback(PlaybackCommand::SetSpeed(_))),
    }
}

#[cfg(test)]
mod tests;
