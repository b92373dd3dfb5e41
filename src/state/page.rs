//! Where the visitor is, and how the layers below `navigation` ask to go somewhere else.

use bevy::prelude::*;
use switchyard_controls::location::{Layers, Location, Navigate};
use switchyard_view::options::ViewOptions;

/// Where the visitor is, and how the views are set up. Only `navigation` changes the location.
#[derive(Resource, Deref)]
pub(crate) struct Page {
    #[deref]
    pub(crate) location: Location,
    pub(crate) options: ViewOptions,
    /// The run that the location refers to.
    pub(crate) run_id: u64,
}

/// Carries out a move. `navigation` provides this, because a move's effects reach into every feature.
#[derive(Resource)]
pub(crate) struct Navigation(pub(crate) fn(&mut World, Navigate));

pub(crate) trait Navigator {
    fn navigate(&mut self, event: Navigate);
}

impl Navigator for World {
    fn navigate(&mut self, event: Navigate) {
        (self.resource::<Navigation>().0)(self, event);
    }
}

/// The location changes before the systems that are ordered after this one.
impl Navigator for Commands<'_, '_> {
    fn navigate(&mut self, event: Navigate) {
        self.queue(|world: &mut World| world.navigate(event));
    }
}

pub(crate) fn has_dialog(ctx: &egui::Context, page: &Page) -> bool {
    let Layers { help, legend, settings, menu, .. } = *page.layers();
    help || legend
        || settings
        || menu.is_some()
        || page.workspace().is_some()
        || egui::Popup::is_any_open(ctx)
        || ctx.memory(|memory| memory.top_modal_layer().is_some())
}
