//! What the page shows, as plain data: views, captions and layout, without Bevy or egui.
//!
//! Each view is made from the world by a plain function, one file each.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

pub mod action_bar;
pub mod announce;
pub mod backfill_gap;
pub mod breadcrumb;
pub mod captions;
pub mod cards;
pub mod changes;
pub mod charts;
pub mod clues;
pub mod cluster_builder;
pub mod compare;
#[cfg(test)]
mod consequence_tests;
pub mod cost;
pub mod daemons;
mod day;
pub mod diagram;
pub mod embed;
pub mod export;
pub mod forecast;
pub mod forms;
pub mod gantt;
#[cfg(test)]
mod hardware_tests;
mod hardware_words;
pub mod host;
pub mod import;
pub mod inference;
pub mod inspector;
pub mod invariants;
pub mod jobs;
pub mod ledger;
pub mod menu;
pub mod metrics;
pub mod node_timeout;
pub mod options;
pub mod page_scale;
pub mod present;
pub mod queue_table;
pub mod queues;
pub mod raft;
pub mod replay_check;
pub mod scene_notes;
pub mod scenes;
pub mod script;
pub mod situation;
pub mod staging;
mod status;
pub mod summary;
pub mod timeline;

// The views are written in these terms, so the panels need no other crate to read them.
pub use switchyard_cluster3d::{
    job_colors, layout, legend, log_conflict, scene_builder, scene_hardware, scene_state,
};

#[cfg(test)]
mod incident_tests;
