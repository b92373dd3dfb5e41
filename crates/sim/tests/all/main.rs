//! Tests of the simulated world. They share one executable, because compiling and linking one for each file takes minutes.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod break_rules;
mod control_plane;
mod crash_points;
mod daemon_rules;
mod disk_faults;
mod fault_catalog;
mod fault_search;
mod forecasts;
mod gpu_faults;
mod hardware;
mod harness;
mod history;
mod inference;
mod kubernetes;
mod linearizable;
mod members;
mod named_resources;
mod network;
mod orders;
mod policies;
mod processes;
mod public_bugs;
mod rates;
mod reads;
mod replay_equals_world;
mod same_bits;
mod scenario_sites;
mod scenarios;
mod scripts;
mod services;
mod silent_faults;
mod sites;
mod snapshots;
mod timers;
mod workload;
