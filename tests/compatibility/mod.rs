//! Programs, scripts and files written against earlier releases, which every later version must run unchanged.
//!
//! docs/compatibility.md says what is promised. Add to this folder; do not adapt it to a change.
//! It is a module of the tests of `switchyard-cli`.

mod compare;
mod grades;
mod session;
