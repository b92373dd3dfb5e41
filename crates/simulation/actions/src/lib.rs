//! What an operator can ask of a running world, and the words that describe it. The page, the terminal, labs and the command line share both.
//!
//! An [`Act`](resolve::Act) becomes commands for the world through [`resolve`](mod@resolve), and a
//! [`Timeline`](timeline::Timeline) plays it. [`events`] and [`words`] say what happened.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

pub mod accounts;
pub mod baseline;
pub mod camera;
pub mod coloring;
pub mod commands;
pub mod daemons;
pub mod entry;
pub mod events;
pub mod fault_display;
pub mod fragment;
pub mod host;
pub mod inference;
pub mod intent_error;
pub mod kubernetes;
pub mod mark;
pub mod message;
pub mod operations;
pub mod pace;
pub mod policy;
pub mod queue;
pub mod quorum;
pub mod requests;
pub mod resolve;
pub mod saved_run;
pub mod selection;
pub mod slots;
pub mod switch;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
pub mod thing;
pub mod timeline;
pub mod twin;
pub mod wires;
pub mod words;
pub mod your_job;
