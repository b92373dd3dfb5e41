//! Results as HTML reports, charts and CSV.

#![allow(missing_docs, reason = "internal; many fields need no more than their names")]

pub mod brief;
pub mod chart;
pub mod csv;
pub mod html;
pub mod notebook;
pub mod report;
