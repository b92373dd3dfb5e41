//! The page's controls: intents, keys, scenes and the visitor's location.
//!
//! A request is an [`Intent`](intent::Intent), which the page converts into a [`PageCommand`](page_command::PageCommand). That
//! changes the visitor's [`Location`](location::Location), the playback, or, through [`resolve`](mod@resolve), the world.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

pub mod findings;
pub mod intent;
pub mod keymap;
pub mod location;
pub mod page_command;
pub mod resolve;
pub mod scenes;
pub mod switch;
