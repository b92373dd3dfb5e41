//! Everything flat on the page: bars, cards, the dock, dialogs, and the scene's words.
//!
//! Plain egui, drawn from the views of `switchyard-view`. A visitor's intents go into an [`Outbox`]; nothing here changes the
//! world, and nothing knows Bevy or the browser, so each panel can be tested alone.
#![allow(missing_docs, reason = "internal to the page: comments stand where a name does not say enough")]

pub mod access;
mod automation;
mod baseline;
pub mod captions;
mod card;
mod charts;
pub mod colours;
pub mod compare;
mod dock;
pub mod embed;
mod events;
pub mod export;
mod focus;
mod fonts;
mod gantt;
mod help;
mod import;
mod inspector;
mod invariants;
pub mod lab;
mod labels;
mod legend;
mod marks;
mod menu;
mod message;
mod message_shape;
mod now;
mod outbox;
mod overflow;
mod page;
mod past;
mod pen;
mod policy;
mod queue;
mod raft;
mod rows;
mod setup;
mod speed;
mod style;
mod summary;
mod tab;
mod tape;
mod terminal;
mod theme;
mod toast;
mod topbar;
mod ui_colours;
mod widgets;

pub use labels::{ScreenLabel, paint_labels};
pub use outbox::Outbox;
pub use overflow::take_overflows;
pub use page::{PageView, page_ui, plain};
pub use pen::{PenView, pen_ui};
pub use setup::{SetUp, draw_digits};
pub use tab::TabView;
pub use theme::Theme;
pub use toast::Toast;
pub use ui_colours::UiColours;
