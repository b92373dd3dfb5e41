//! What the page shows and what may be done to it, as plain data: views, layout, intents and words; no Bevy, no egui.
//!
//! What a visitor asks for is an [`Intent`](intent::Intent). [`PageState`](page::PageState) applies those that concern the page;
//! [`resolve`](resolve::resolve) turns those for the world or for playback into an [`Action`](resolve::Action). What the page shows
//! of the world is a view: plain data made by a plain function, one file each.
#![allow(missing_docs, reason = "internal to the page: comments stand where a name does not say enough")]

pub mod accounts;
pub mod action_bar;
pub mod announce;
pub mod automation;
pub mod baseline;
pub mod captions;
pub mod charts;
pub mod colouring;
mod commands;
pub mod compare;
pub mod embed;
mod entry;
pub mod events;
pub mod export;
mod faults;
pub mod gantt;
mod glow;
pub mod host;
pub mod import;
pub mod incident;
pub mod input_file;
pub mod inspector;
pub mod intent;
pub mod intent_error;
pub mod invariants;
pub mod kept_run;
pub mod keymap;
pub mod kubernetes;
pub mod lab;
pub mod layout;
pub mod ledger;
pub mod legend;
pub mod link;
pub mod mark;
pub mod menu;
pub mod message;
pub mod metrics;
pub mod now;
pub mod pace;
pub mod page;
pub mod page_scale;
pub mod panel_layout;
pub mod past;
pub mod policy;
pub mod prepared;
pub mod queue;
mod quorum;
pub mod raft;
pub mod resolve;
pub mod run_source;
pub mod scenario_file;
pub mod scene_builder;
pub mod scene_state;
pub mod selection;
mod services;
pub mod sizes;
pub mod slow_motion;
pub mod slurm_conf;
mod status;
pub mod summary;
pub mod switch;
pub mod tape;
pub mod terminal;
pub mod timeline;
pub mod words;

#[cfg(test)]
mod testing;
