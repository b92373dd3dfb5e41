//! Tests of the schedulers and replays. They share one executable, because compiling and linking one for each file takes minutes.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod advance_reservations;
mod conditions;
mod eviction_loops;
mod forecasts;
mod futile_preemption;
mod harness;
mod k8s_lab_metrics;
mod k8s_lab_on_slurm;
mod named_resources;
mod parity;
mod placement;
mod pods;
mod predictions;
mod preemptive_scripts;
mod priorities;
mod properties;
mod properties_of_terms;
mod public_reports;
mod published;
mod random_sites;
mod reasons;
mod reasons_beside_room;
mod reasons_of_limits;
mod reservations;
mod reservations_on_terms;
mod script_language;
mod scripts;
mod seed_lab;
mod seed_lab_metrics;
mod seed_lab_slurm;
mod slurm_on_terms;
mod snapshot;
mod terms_in_a_replay;
mod textbook;
mod topology;
