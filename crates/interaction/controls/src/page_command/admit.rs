//! The rules that lessons, a script's replay and covered scenes impose on commands.

use super::{Act, FeatureCommand, PageCommand, PlaybackCommand, RunCommand, SceneCommand, ViewCommand};
use crate::intent::{LabIntent, PresentIntent, ScriptIntent, Tab};
use crate::location::{Facts, Location, Navigate, Tool};
use switchyard_actions::intent_error::IntentError;

/// Returns the commands to run in place of this one. There are none if it doesn't apply here.
///
/// # Errors
/// If the visitor should be told why it doesn't apply.
pub fn admit(
    command: PageCommand,
    at: &Location,
    facts: &Facts<'_>,
) -> Result<Vec<PageCommand>, IntentError> {
    use PageCommand::{Feature, Navigate as Go, Playback, Run};
    // Links, labs and exports must only ever see the visitor's own run.
    let leaves_replay = at.is_in_replay() && !only_watches(&command);
    let (is_in_lesson, is_covered) = (at.is_in_lesson(), at.is_covered());
    let command = match command {
        Run(RunCommand::Restart) if at.is_in_replay() => {
            Feature(FeatureCommand::Script(ScriptIntent::Follow))
        }

        Run(RunCommand::Restart) if is_in_lesson => Feature(FeatureCommand::RestartLesson),
        Run(RunCommand::Undo) if is_in_lesson => return Err(IntentError::NoUndoInLab),
        Run(RunCommand::SetNodeTimeout { .. }) if is_in_lesson || is_covered => return Ok(Vec::new()),
        // A lab decides how far its run goes.
        Playback(PlaybackCommand::GoTo { secs }) if is_in_lesson => Playback(PlaybackCommand::Seek { secs }),
        // Waiting for a write would run past a lab's step, or into the later actions of a run that was rewound.
        Run(RunCommand::Act(mut act)) if is_in_lesson || facts.has_later_actions => {
            if let Act::PartitionNetwork { awaits_write } | Act::CutOff { awaits_write, .. } = &mut act {
                *awaits_write = false;
            }
            Run(RunCommand::Act(act))
        }
        Run(RunCommand::Scene(SceneCommand::Raft(intent))) if facts.has_open_board => {
            Feature(FeatureCommand::Lab(LabIntent::Raft(intent)))
        }
        // A lab keeps its own captions and controls, so it only gets the daemons' metrics.
        Go(Navigate::OpenTool(Tool::Operations)) if is_in_lesson => Go(Navigate::OpenDetails(Tab::Charts)),

        _ if is_covered && points_at_cluster(&command) => return Ok(Vec::new()),
        // A scene that covers the cluster clears its own selection.
        Go(Navigate::Dismiss) if is_covered && !at.is_obscured() => Go(Navigate::Select(None)),
        Go(Navigate::Escape) if facts.has_scene_selection && !at.is_obscured() => Go(Navigate::Select(None)),

        Feature(FeatureCommand::Present(_)) if at.presentation().is_none() => return Ok(Vec::new()),
        Run(RunCommand::Undo) if facts.can_undo_restart => Run(RunCommand::UndoRestart),
        other => other,
    };
    Ok(leaves_replay.then_some(Go(Navigate::OpenTool(Tool::Script))).into_iter().chain([command]).collect())
}

/// Whether a command only changes how a script's replay is watched, or finds its own way out of it.
const fn only_watches(command: &PageCommand) -> bool {
    match command {
        PageCommand::Navigate(event) => !matches!(
            event,
            Navigate::OpenScene(_)
                | Navigate::GoHome
                | Navigate::OpenTool(_)
                | Navigate::ShowPage(_)
                | Navigate::ShowBuilder(_)
                | Navigate::ShowReplayCheck(_)
                | Navigate::ToggleSlides
                | Navigate::ShowSettings(_)
                | Navigate::ShowMenu(_)
                | Navigate::TakePen(_)
                | Navigate::ShowForm(_)
        ),
        PageCommand::Playback(command) => !matches!(
            command,
            PlaybackCommand::GoTo { .. }
                | PlaybackCommand::GoToBusiest
                | PlaybackCommand::SwitchBranch(_)
                | PlaybackCommand::BoundHistory { .. }
        ),
        PageCommand::Run(_) | PageCommand::Feature(FeatureCommand::View(ViewCommand::ToggleCaptions)) => {
            false
        }
        PageCommand::Feature(command) => {
            matches!(
                command,
                FeatureCommand::View(_) | FeatureCommand::ColorBy(_) | FeatureCommand::ToggleTheme
            )
        }
    }
}

const fn points_at_cluster(command: &PageCommand) -> bool {
    matches!(
        command,
        PageCommand::Navigate(Navigate::TakePen(Some(_)) | Navigate::OpenNode(Some(_)))
            | PageCommand::Feature(
                FeatureCommand::OpenMenu
                    | FeatureCommand::ExplainNext
                    | FeatureCommand::Present(PresentIntent::Next)
            )
    )
}
