//! Tests of the command. They share one executable, because compiling and linking one for each file takes minutes.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod check;
mod common;
mod compare;
mod compare_page;
#[path = "../../../../tests/compatibility/mod.rs"]
mod compatibility;
mod convert;
mod defaults;
mod docs;
mod documented;
mod downtime;
mod explain;
mod figure;
mod fleets;
mod forecasts;
mod headlines;
mod incidents;
mod inspect;
mod interruptions;
mod lab_comparison;
mod labs;
mod library;
mod manual;
mod merge;
mod now;
mod outputs;
mod parts;
mod pictures;
mod pods;
mod price;
mod readme;
mod recorded;
mod refusals;
mod replay;
mod run;
mod scripts;
mod services;
mod settings;
mod sites;
mod slurm;
mod sweep;
mod tables;
mod usage;
mod what_if;
