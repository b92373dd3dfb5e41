//! The table of keyboard shortcuts, used for input handling, tooltips and the help page.

use crate::intent::{Cut, CutDirection, Intent, LabIntent, Tab};
use crate::page_command::PageCommand;
use crate::scenes::Scene;
use switchyard_actions::timeline::StopCondition;

/// A logical key, independent of its position on the keyboard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Key {
    /// A character key, in lowercase.
    Char(char),
    /// The space bar.
    Space,
    Escape,
    Home,
}

/// A key and what it does.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub key: Key,
    pub intent: Intent,
    pub words: &'static str,
}

const fn row(key: Key, intent: Intent, words: &'static str) -> Row {
    Row { key, intent, words }
}

/// All keys, in the order of the help page.
pub static ROWS: [Row; 42] = [
    row(Key::Space, Intent::PlayPause, "Play or pause"),
    row(Key::Char('.'), Intent::RunTo(StopCondition::Event), "Step to the next event"),
    row(Key::Char('m'), Intent::RunTo(StopCondition::Message), "Jump to the next message"),
    row(Key::Char(','), Intent::RunTo(StopCondition::Pass), "Jump to the next scheduling pass"),
    row(Key::Char('j'), Intent::RunTo(StopCondition::Start), "Jump to the next job start"),
    row(Key::Char('e'), Intent::RunTo(StopCondition::Election), "Jump to the next election"),
    row(Key::Char('t'), Intent::RunTo(StopCondition::Trouble), "Jump to the next fault"),
    row(Key::Char('l'), Intent::GoLive, "Return to the present"),
    row(Key::Char(']'), Intent::Faster, "Faster"),
    row(Key::Char('['), Intent::Slower, "Slower"),
    row(Key::Char('v'), Intent::KillNode, "Kill a node"),
    row(Key::Char('k'), Intent::KillLeader, "Kill the leader"),
    row(Key::Char('a'), Intent::OpenMenu, "Open the actions menu for the selection"),
    row(Key::Char('x'), Intent::KillOrRestartSelected, "Kill or repair the selection"),
    row(
        Key::Char('p'),
        Intent::PartitionDuringWrite,
        "Cut off the selection, or the leader if nothing is selected",
    ),
    row(Key::Char('c'), Intent::TakePen(Some(CutDirection::Both)), "Draw a network partition"),
    row(Key::Char('h'), Intent::Heal, "Repair the network"),
    row(Key::Char('b'), Intent::ToggleBackfill, "Turn backfill on or off"),
    row(Key::Char('s'), Intent::ShowPolicies(true), "Choose the scheduler and policy"),
    row(Key::Char('u'), Intent::Undo, "Undo your last action"),
    row(Key::Char('w'), Intent::SwapBaseline, "Switch between your run and the baseline"),
    row(Key::Char('r'), Intent::SameStartAgain, "Restart"),
    row(Key::Char('g'), Intent::Lab(LabIntent::ShowList), "Learn: labs and incidents"),
    row(Key::Char('n'), Intent::ToggleCaptions, "Turn captions on or off"),
    row(Key::Char('i'), Intent::ExplainNext, "Guided tour: explain the next object"),
    row(Key::Char('z'), Intent::ToggleProjector, "Start or stop presenting"),
    row(Key::Home, Intent::Home, "Reset view"),
    row(Key::Char('f'), Intent::Frame, "Zoom to the selection"),
    row(Key::Char('o'), Intent::OpenFilePicker, "Open a trace, scenario or lab"),
    row(Key::Char('1'), Intent::OpenTab(Tab::ROW[0]), Tab::ROW[0].name()),
    row(Key::Char('2'), Intent::OpenTab(Tab::ROW[1]), Tab::ROW[1].name()),
    row(Key::Char('3'), Intent::OpenTab(Tab::ROW[2]), Tab::ROW[2].name()),
    row(Key::Char('4'), Intent::OpenTab(Tab::ROW[3]), Tab::ROW[3].name()),
    row(Key::Char('5'), Intent::OpenTab(Tab::ROW[4]), Tab::ROW[4].name()),
    row(Key::Char('6'), Intent::OpenTab(Tab::ROW[5]), Tab::ROW[5].name()),
    row(Key::Char('7'), Intent::OpenTab(Tab::Invariants), "Invariants"),
    row(Key::Char('8'), Intent::OpenTab(Tab::Compare), "Report"),
    row(Key::Char('9'), Intent::OpenScene(Scene::Forecast), "When will my job start?"),
    row(Key::Char('0'), Intent::OpenTab(Tab::Automation), "What really breaks"),
    row(Key::Char('d'), Intent::ToggleDock, "Open or close Details"),
    row(Key::Char('?'), Intent::ToggleHelp, "Show these shortcuts"),
    row(Key::Escape, Intent::Escape, "Close a menu, go up one level, or leave the scene"),
];

/// Help text for the camera's keyboard, pointer and touch controls. The scene handles this input itself.
pub const CAMERA: [(&str, &str); 11] = [
    ("Y, Shift + Y", "Next or previous node"),
    ("Q, Shift + Q", "Next or previous part"),
    ("; and :", "Next or previous wire"),
    ("Arrows", "Orbit"),
    ("+ and \u{2212}", "Zoom"),
    ("Drag", "Orbit; Shift + drag or right-drag to pan"),
    ("Shift + click", "Add to the selection"),
    ("Right-click, long press", "Open the actions menu"),
    ("Wheel, pinch", "Zoom (embedded: Ctrl + wheel)"),
    ("Click", "Open a node, cut a wire, or select another object"),
    ("Double-click", "Zoom to an object"),
];

/// Help text for keyboard navigation in panels. egui handles these keys itself.
pub const PANELS: [(&str, &str); 6] = [
    ("Tab, Shift + Tab", "Move to the next or previous control"),
    ("Enter, Space", "Activate the control"),
    ("Arrow keys on the timeline", "Move backward and forward in time"),
    ("Page Up, Page Down", "Scroll"),
    ("Up, Down", "Move between menu items"),
    ("Esc", "Return to the scene"),
];

impl Key {
    /// The label printed on the key.
    pub fn label(self) -> String {
        match self {
            Key::Char(c) => c.to_uppercase().collect(),
            Key::Space => "Space".to_owned(),
            Key::Escape => "Esc".to_owned(),
            Key::Home => "Home".to_owned(),
        }
    }

    /// Its name in `aria-keyshortcuts`.
    pub fn aria_name(self) -> String {
        if self == Key::Escape { "Escape".to_owned() } else { self.label() }
    }
}

/// The intent bound to a key.
pub fn intent_of(key: Key) -> Option<Intent> {
    ROWS.iter().find(|row| row.key == key).map(|row| row.intent.clone())
}

/// The label of the key for this intent.
pub fn key_for(intent: &Intent) -> Option<String> {
    key_of(intent).map(Key::label)
}

/// The label of the key that sends this command.
pub fn key_for_command(command: &PageCommand) -> Option<String> {
    ROWS.iter().find(|row| PageCommand::from(row.intent.clone()) == *command).map(|row| row.key.label())
}

/// The key for this intent.
pub fn key_of(intent: &Intent) -> Option<Key> {
    // One key does either of these, depending on the selection.
    let is_cut = matches!(intent, Intent::CutSelected | Intent::CutOff(Cut::Leader));
    let intent = if is_cut { &Intent::PartitionDuringWrite } else { intent };
    ROWS.iter().find(|row| row.intent == *intent).map(|row| row.key)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_rows_share_a_key_or_an_intent() {
        for (place, row) in ROWS.iter().enumerate() {
            for other in ROWS.iter().skip(place + 1) {
                assert_ne!(row.key, other.key, "{} and {} clash", row.words, other.words);
                assert_ne!(row.intent, other.intent, "{} has two keys", row.words);
            }
        }
    }

    #[test]
    fn camera_keys_are_not_bound_to_intents() {
        let written = |key| matches!(key, Key::Char('q' | 'y' | '+' | '-' | '\u{2212}'));
        assert!(!ROWS.iter().any(|row| written(row.key)));
    }

    #[test]
    fn keys_and_intents_map_both_ways() {
        assert_eq!(intent_of(Key::Char('k')), Some(Intent::KillLeader));
        assert_eq!(intent_of(Key::Char('q')), None);
        assert_eq!(key_for(&Intent::ToggleBackfill).as_deref(), Some("B"));
        assert!(ROWS.iter().all(|row| !matches!(row.key, Key::Char(c) if c.is_uppercase())));
    }
}
