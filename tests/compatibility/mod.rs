//! Stored files, and programs that follow the manual, as recorded from earlier releases.
//!
//! docs/compatibility.md says what is promised, and the README here says when a case may be recorded again.
//! This is a module of the tests of `switchyard-cli`.

mod compare;
mod grades;
mod session;
