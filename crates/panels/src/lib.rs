//! Everything flat on the page: the caption, metrics, the action bar, Details, dialogs, and the scene's labels.
//!
//! Plain egui, drawn from the views of `switchyard-view`. A visitor's intents go into an [`Outbox`]; nothing here changes the
//! world, and nothing knows Bevy or the browser, so each panel can be tested alone.
#![allow(missing_docs, reason = "internal to the page: comments stand where a name does not say enough")]

pub mod access;
mod action_bar;
mod annotations;
mod automation;
mod baseline;
mod callouts;
mod caption;
mod cards;
mod charts;
pub mod colours;
pub mod compare;
mod control;
mod details;
mod events;
pub mod export;
mod focus;
mod fonts;
mod forms;
mod gantt;
mod header;
mod help;
mod hover_tag;
mod import;
mod inspector;
mod invariants;
pub mod lab;
mod labels;
mod ledger;
mod legend;
mod marks;
mod menu;
mod message;
mod message_shape;
mod metrics;
mod new_cluster;
mod note_placement;
mod now;
mod outbox;
mod overflow;
mod page;
mod panel_layout;
mod past;
mod pen;
mod policy;
mod present;
mod queue;
mod queues;
mod raft;
mod real_size;
mod replay_check;
mod rows;
mod scene_tools;
mod script;
mod setup;
#[cfg(test)]
mod side_panel_tests;
mod speed;
mod style;
mod tab;
mod tape;
mod terminal;
mod ui_colours;
mod widgets;

pub use action_bar::Enlarge;
pub use annotations::{Annotations, paint_annotations};
pub use callouts::paint_callouts;
pub use egui::Theme;
pub use hover_tag::{HoverTag, hover_tag_ui};
pub use labels::{LabelSpace, ScreenLabel, paint_labels};
pub use new_cluster::new_cluster_ui;
pub use outbox::Outbox;
pub use overflow::take_overflows;
pub use page::{Drawn, PageUi, PageView, Stage};
pub use panel_layout::MIDDLE;
pub use pen::{PenView, pen_ui};
pub use present::paint_roles;
pub use replay_check::replay_check_ui;
pub use script::EditorPlace;
pub use setup::{SetUp, draw_digits};
pub use tab::TabView;
pub use ui_colours::UiColours;
