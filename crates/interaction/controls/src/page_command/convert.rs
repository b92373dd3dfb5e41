//! Converts an intent into its command. The match has no wildcard, so a new intent doesn't compile until it has an owner.

use switchyard_actions::resolve::Act;
use switchyard_sim::Command;
use switchyard_sim::faults::FaultKind;

use super::{
    FeatureCommand, NewRun, PageCommand, PlaybackCommand, RunCommand, SceneCommand, TerminalCommand,
    ViewCommand,
};
use crate::intent::{Intent, PresentIntent, Tab};
use crate::location::{FormKind, Navigate, Tool};

impl From<Intent> for PageCommand {
    #[deny(clippy::wildcard_enum_match_arm)]
    fn from(intent: Intent) -> Self {
        use PageCommand::{Feature, Navigate as Go, Playback, Run};
        let act = |act| Run(RunCommand::Act(act));
        let start = |run| Run(RunCommand::Start(run));
        let in_scene = |command| Run(RunCommand::Scene(command));
        let terminal = |command| Feature(FeatureCommand::Terminal(command));
        let view = |command| Feature(FeatureCommand::View(command));
        match intent {
            Intent::OpenScene(scene) => Go(Navigate::OpenScene(scene)),
            Intent::GoHome => Go(Navigate::GoHome),
            Intent::ShowPage(page) => Go(Navigate::ShowPage(page)),
            Intent::ShowReplayCheck(is_shown) => Go(Navigate::ShowReplayCheck(is_shown)),
            Intent::ShowClusterBuilder(is_shown) => Go(Navigate::ShowBuilder(is_shown)),
            Intent::ToggleProjector => Go(Navigate::ToggleSlides),
            Intent::Present(PresentIntent::ToggleBlank) => Go(Navigate::ToggleBlank),
            Intent::OpenTab(Tab::Policy) => Go(Navigate::ShowSettings(true)),
            Intent::OpenTab(tab) => {
                Go(Tool::of_tab(tab).map_or(Navigate::OpenDetails(tab), Navigate::OpenTool))
            }
            Intent::ToggleDock => Go(Navigate::ToggleDetails),
            Intent::ShowPolicies(is_shown) => Go(Navigate::ShowSettings(is_shown)),
            Intent::ShowSubmitJob(is_shown) => Go(Navigate::ShowForm(is_shown.then_some(FormKind::Job))),
            Intent::ShowNewReservation(is_shown) => {
                Go(Navigate::ShowForm(is_shown.then_some(FormKind::Reservation)))
            }
            Intent::Home => Go(Navigate::ResetCamera),
            Intent::Frame => Go(Navigate::FrameSelection),
            Intent::CloseDetails => Go(Navigate::CloseDetails),
            Intent::ToggleHelp => Go(Navigate::ToggleHelp),
            Intent::ShowLegend(is_shown) => Go(Navigate::ShowLegend(is_shown)),
            Intent::ShowMenu(place) => Go(Navigate::ShowMenu(place)),
            Intent::TakePen(direction) => Go(Navigate::TakePen(direction)),
            Intent::Select(thing) => Go(Navigate::Select(thing)),
            Intent::SelectAlso(thing) => Go(Navigate::SelectAlso(thing)),
            Intent::SelectEntry(entry) => Go(Navigate::SelectEntry(entry)),
            Intent::OpenNode(node) => Go(Navigate::OpenNode(node)),
            Intent::Show(thing) => Go(Navigate::Show(thing)),
            Intent::ShowPod(pod) => Go(Navigate::ShowPod(pod)),
            Intent::ShowNextDown => Go(Navigate::ShowNextDown),
            Intent::LookAt(thing) => Go(Navigate::LookAt(thing)),
            Intent::OpenLevel(index) => Go(Navigate::OpenLevel(index)),
            Intent::Dismiss => Go(Navigate::Dismiss),
            Intent::Escape => Go(Navigate::Escape),

            Intent::PlayPause => Playback(PlaybackCommand::PlayPause),
            Intent::Play => Playback(PlaybackCommand::Play),
            Intent::Pause => Playback(PlaybackCommand::Pause),
            Intent::RunTo(condition) => Playback(PlaybackCommand::RunTo(condition)),
            Intent::Seek { secs } => Playback(PlaybackCommand::Seek { secs }),
            Intent::GoTo { secs } => Playback(PlaybackCommand::GoTo { secs }),
            Intent::GoToBusiest => Playback(PlaybackCommand::GoToBusiest),
            Intent::GoLive => Playback(PlaybackCommand::GoLive),
            Intent::SwitchBranch(branch) => Playback(PlaybackCommand::SwitchBranch(branch)),
            Intent::BoundHistory { mb } => Playback(PlaybackCommand::BoundHistory { mb }),
            Intent::SetSpeed(speed) => Playback(PlaybackCommand::SetSpeed(speed)),
            Intent::Faster => Playback(PlaybackCommand::Faster),
            Intent::Slower => Playback(PlaybackCommand::Slower),

            Intent::KillNode => act(Act::Inject { kind: FaultKind::NodeDown, prefers_serving: false }),
            Intent::KillServingNode => act(Act::Inject { kind: FaultKind::NodeDown, prefers_serving: true }),
            Intent::Inject(kind) => act(Act::Inject { kind, prefers_serving: false }),
            Intent::KillLeader => act(Act::KillLeader),
            Intent::Kill(thing) => act(Act::Kill(thing)),
            Intent::Restart(thing) => act(Act::Restart(thing)),
            Intent::KillOrRestartSelected => act(Act::KillOrRestartSelected),
            Intent::PartitionNetwork => act(Act::PartitionNetwork { awaits_write: false }),
            Intent::PartitionDuringWrite => act(Act::PartitionNetwork { awaits_write: true }),
            Intent::CutOff(cut) => act(Act::CutOff { cut, awaits_write: true }),
            Intent::Partition(side) => act(Act::Partition(side)),
            Intent::CutSelected => act(Act::CutSelected),
            Intent::Heal => act(Act::Heal),
            Intent::RepairAll => act(Act::RepairAll),
            Intent::ToggleFailure(failure) => act(Act::ToggleFailure(failure)),
            Intent::YourJob(change) => act(Act::YourJob(change)),
            Intent::ToggleBackfill => act(Act::ToggleBackfill),
            Intent::SetPolicy(name) => act(Act::SetPolicy(name)),
            Intent::Do(command) => act(Act::Do(command)),
            Intent::Order(order) => act(Act::Do(Command::Order(order))),
            Intent::BreakRule(rule) => act(Act::Do(Command::BreakRule(rule))),
            Intent::MendRule(rule) => act(Act::Do(Command::MendRule(rule))),

            Intent::Undo => Run(RunCommand::Undo),
            Intent::SwapBaseline => Run(RunCommand::SwapBaseline),
            Intent::ReplayOutage => Run(RunCommand::ReplayOutage),
            Intent::SetPrice(price) => Run(RunCommand::SetPrice(price)),
            Intent::SetNodeTimeout { secs } => Run(RunCommand::SetNodeTimeout { secs }),
            Intent::EditSetting { key, value } => Run(RunCommand::EditSetting { key, value }),
            Intent::Import(intent) => Run(RunCommand::Import(intent)),
            Intent::CloseImport => Run(RunCommand::CloseImport),
            Intent::SameStartAgain => Run(RunCommand::Restart),
            Intent::RunImported { fleet } => Run(RunCommand::RunImported(fleet)),
            Intent::NewRun { seed, nodes } => start(NewRun::Default { seed, nodes }),
            Intent::SameJobsOn { seed, nodes } => start(NewRun::SameJobsOn { seed, nodes }),
            Intent::RunAgain { seed, backfill } => start(NewRun::Again { seed, backfill }),
            Intent::TakeUp(run) => start(NewRun::Saved(Box::new(run))),
            Intent::EditService(edit) => start(NewRun::EditService(edit)),
            Intent::SideBySide(left, right) => in_scene(SceneCommand::SideBySide(left, right)),
            Intent::JobTable(intent) => in_scene(SceneCommand::JobTable(intent)),
            Intent::Raft(intent) => in_scene(SceneCommand::Raft(intent)),

            Intent::Lab(intent) => Feature(FeatureCommand::Lab(intent)),
            Intent::Present(intent) => Feature(FeatureCommand::Present(intent)),
            Intent::Script(intent) => Feature(FeatureCommand::Script(intent)),
            Intent::Teach(intent) => Feature(FeatureCommand::Teach(intent)),
            Intent::Compare(intent) => Feature(FeatureCommand::Compare(intent)),
            Intent::Export(intent) => Feature(FeatureCommand::Export(intent)),
            Intent::ClusterBuilder(intent) => Feature(FeatureCommand::Builder(intent)),
            Intent::Check(intent) => Feature(FeatureCommand::ReplayCheck(intent)),
            Intent::Forecast(intent) => Feature(FeatureCommand::Forecast(intent)),
            Intent::ColourBy(by) => Feature(FeatureCommand::ColorBy(by)),
            Intent::ToggleTheme => Feature(FeatureCommand::ToggleTheme),
            Intent::ShowStrip(is_shown) => Feature(FeatureCommand::ShowStrip(is_shown)),
            Intent::ExplainNext => Feature(FeatureCommand::ExplainNext),
            Intent::OpenMenu => Feature(FeatureCommand::OpenMenu),
            Intent::CloseBaseline => Feature(FeatureCommand::CloseBaseline),
            Intent::CompareWithout(reference) => Feature(FeatureCommand::CompareWithout(reference)),
            Intent::OpenFilePicker => Feature(FeatureCommand::OpenFilePicker),
            Intent::OpenSampleFiles => Feature(FeatureCommand::OpenSampleFiles),
            Intent::OpenManual => Feature(FeatureCommand::OpenManual),
            Intent::Share => Feature(FeatureCommand::Share),
            Intent::ShareEmbed => Feature(FeatureCommand::ShareEmbed),
            Intent::Enter(line) => terminal(TerminalCommand::Enter(line)),
            Intent::Complete(line) => terminal(TerminalCommand::Complete(line)),
            Intent::ShowCheck(check) => terminal(TerminalCommand::ShowCheck(check)),
            Intent::ToggleCaptions => view(ViewCommand::ToggleCaptions),
            Intent::ReadMessage(number) => view(ViewCommand::ReadMessage(number)),
            Intent::FilterEvents(filter) => view(ViewCommand::FilterEvents(filter)),
            Intent::GanttBy(lanes) => view(ViewCommand::GanttBy(lanes)),
            Intent::SortQueue(column) => view(ViewCommand::SortQueue(column)),
            Intent::FilterQueue(filter) => view(ViewCommand::FilterQueue(filter)),
            Intent::FindJobs(text) => view(ViewCommand::FindJobs(text)),
        }
    }
}
