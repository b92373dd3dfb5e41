//! Keeps the panels' textures for a restored context, because egui sends each one only once.

use egui::TexturesDelta;

#[derive(Default)]
pub(super) struct TextureCopies {
    all: TexturesDelta,
    /// Whether all textures must be uploaded again, because the context has none of them.
    pub(super) are_needed: bool,
}

impl TextureCopies {
    /// Notes a frame's changes, and adds all earlier ones to them if those are needed.
    pub(super) fn update(&mut self, changes: &mut TexturesDelta) {
        self.all.append(changes.clone());
        for id in self.all.free.drain() {
            self.all.set.remove(&id);
        }
        if std::mem::take(&mut self.are_needed) {
            changes.set = self.all.set.clone();
        }
    }
}
