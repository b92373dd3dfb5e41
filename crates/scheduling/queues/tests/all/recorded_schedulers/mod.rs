//! Drives Kueue, Volcano and KAI through recordings of the real schedulers, step by step.
//!
//! `SWITCHYARD_RECORDINGS` names another folder to use instead of `tests/data/schedulers`, whose README gives the layout.
#![allow(clippy::print_stdout)]

mod case;
mod dumps;
mod kai;
mod kueue;
mod recordings;
mod volcano;
