//! What an operator can ask of a running world, and the words that describe it. The page, the terminal, labs and the command line share both.
//!
//! A request is an [`Intent`](intent::Intent), which the page converts into a [`PageCommand`](page_command::PageCommand). That
//! changes the visitor's [`Location`](location::Location), the playback of the [`Timeline`](timeline::Timeline), or, through
//! [`resolve`](mod@resolve), the world. [`events`] and [`words`] say what happened.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

pub mod accounts;
pub mod baseline;
pub mod camera;
pub mod commands;

pub mod daemons;
pub mod entry;
pub mod events;
pub mod fault_display;
pub mod findings;
pub mod inference;
pub mod intent;
pub mod intent_error;
pub mod job_table;
pub mod keymap;
pub mod kubernetes;
pub mod location;
pub mod mark;
pub mod message;
pub mod names;
pub mod operations;
pub mod pace;
pub mod page_command;
pub mod policy;
pub mod queue;
pub mod quorum;
pub mod raft_by_hand;
pub mod requests;
pub mod resolve;
pub mod saved_run;
pub mod scenes;
pub mod selection;

pub mod slots;
pub mod switch;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
pub mod thing;
pub mod timeline;
pub mod twin;
pub mod words;
pub mod your_job;
