//! Lessons: plays labs and incidents step by step, on the page and on the command line.
//!
//! # The built-in labs
//!
//! Each lab in the course sets a goal within its first two steps, and states its rule afterward.
//!
//! `cargo test -p switchyard-cli --test command labs::` checks that the commands under `measured` print each row's
//! output, and that its value is rounded from it (`h` converts minutes to hours).
//!
//! The time limit lab's KTH results aren't tested, because they need that trace. To reproduce them, run
//! `switchyard replay KTH-SP2-1996-2.1-cln.swf --policy easy` with and without `--limits exact`.
//!
//! # Adding a lab or an incident
//!
//! Add a lab's file to `traces/labs/`, list it in `traces/labs/index.json`, and add its steps to
//! `tests/browser/harness/labs.mjs`. If it has a board, add moves that win and lose to `crates/interaction/lessons/src/testing.rs`.
//! `crates/interaction/lessons/src/lab/activity.rs` defines what a student can do within a step.
//! Exercises and their rounds are in `crates/interaction/lessons/src/lab/exercise/`.
//! An elective's goal without settings needs ways to miss and meet it in `crates/interaction/lessons/src/lab/experiment/ways.json`.
//! A board's rules are in `crates/interaction/lessons/src/lab/board/`, and its HTML in `crates/page/panels/src/lab/board/`. New terms go
//! in `traces/labs/glossary.json`, and `UPDATE_DOCS=1 cargo test -p switchyard-lessons glossary` copies them to the
//! manual. Add an incident to `crates/simulation/incident/incidents/`, and to the `index.json` there. Update the counts in
//! `README.md`, and for an incident, those in `docs/teach/incidents.md` and `docs/teach/agents.md`.
//!
//! To change a lab's steps, add an edition such as `backfill.2.json`, and list it in `traces/labs/index.json` and
//! `crates/interaction/lessons/src/lab/edition.rs`. After you add a lab or change more than its wording, a test tells you
//! which fingerprint to add to `crates/interaction/classroom/src/built_in_labs.txt`.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

pub mod incident;
pub mod lab;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
