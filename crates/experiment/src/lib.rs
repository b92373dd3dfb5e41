//! Policies on the same workloads: figures, paired differences, charts and reports. The page and the command both call this,
//! so that they agree to the digit. Its names are internal to Switchyard.
#![allow(missing_docs, reason = "internal; many fields need no more than their names")]

mod attempts;
pub mod chart;
pub mod comparison;
pub mod cost;
pub mod csv;
pub mod difference;
pub mod digest;
pub mod figure;
pub mod form;
pub mod html;
pub mod legacy;
pub mod metric;
mod overload;
pub mod pods;
pub mod quotas;
pub mod recorded;
pub mod replay;
pub mod replicate;
pub mod report;
pub mod services;
pub mod settings;
pub mod site_files;
pub mod teams;
pub mod text;
pub mod trial;
pub mod waits;
pub mod what_if;

/// The version of this build with its commit, as in `0.3.0+1a2b3c4`. The commit is left out if it isn't known.
pub const VERSION: &str = env!("SWITCHYARD_VERSION");
