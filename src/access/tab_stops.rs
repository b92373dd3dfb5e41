//! Lets Tab pass over widgets that take the focus but have no name and no use for keys, such as the axes of a plot.

use egui::accesskit::{Action, NodeId, Role, TreeUpdate};
use egui::{Event, Key, Modifiers};

#[derive(Default)]
pub(super) struct TabStops {
    /// The modifiers of the last key, if it was Tab.
    tab: Option<Modifiers>,
    focus: Option<NodeId>,
    skips: bool,
}

impl TabStops {
    pub(super) fn after_pass(&mut self, update: &TreeUpdate) {
        let moved = self.focus.replace(update.focus) != Some(update.focus);
        let focused = update.nodes.iter().find(|(id, _)| *id == update.focus);
        self.skips = moved
            && focused.is_some_and(|(_, node)| {
                node.role() == Role::Unknown && !node.supports_action(Action::Click)
            });
    }

    pub(super) fn before_pass(&mut self, input: &mut Vec<Event>) {
        for event in input.iter() {
            if let Event::Key { key, modifiers, pressed: true, .. } = event {
                self.tab = (*key == Key::Tab).then_some(*modifiers);
            }
        }
        if let (true, Some(modifiers)) = (std::mem::take(&mut self.skips), self.tab) {
            input.extend(super::requests::stroke(Key::Tab, modifiers));
        }
    }

    /// Whether the focus is about to move on.
    pub(super) const fn is_skipping(&self) -> bool {
        self.skips && self.tab.is_some()
    }
}
