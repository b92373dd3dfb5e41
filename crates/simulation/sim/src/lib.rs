//! A deterministic simulation of a whole cluster: a Raft-replicated control plane, its scheduler, the network, disks
//! and compute nodes.
//!
//! - A [`Scenario`] describes a run, and [`World::from_scenario`] or [`World::new`] sets it up.
//! - [`World::run_until`] advances simulated time.
//! - [`World::apply`] applies a [`Command`], such as a fault or an operator's request.
//! - Queries such as [`World::cluster_state`], [`World::events`] and [`World::violations`] show what happened.
//! - [`History`] rewinds and branches a run, and [`search`] runs randomized fault injection.
//!
//! The same scenario, seed and commands produce the same [`World::digest`] on every platform, regardless of how the run
//! is divided into steps.
//!
//! This example kills the leader, and checks that the remaining replicas elect a new one:
//!
//! ```
//! use switchyard_model::SimTime;
//! use switchyard_sim::{Command, Scenario, World};
//!
//! let (mut world, _) = World::from_scenario(&Scenario::yard(5), None)?;
//! world.run_until(SimTime::from_secs(60), u64::MAX);
//! let (leader, term) = world.leader().ok_or("no leader")?;
//!
//! world.apply(Command::CrashReplica(leader.id()))?;
//! world.run_until(SimTime::from_secs(90), u64::MAX);
//! assert!(world.leader().is_some_and(|(_, new_term)| new_term > term));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod accounting;
mod agent;
mod attempts;
mod check;
mod checkpoints;
mod client;
mod cluster_state;
mod command;
mod command_error;
mod context;
mod control;
mod decisions;
mod disk;
mod endpoint;
mod environment;
mod event;
mod event_queue;
mod expect;
pub mod faults;
mod goodput;
mod hardware;
mod history;
mod hosts;
mod idle_nodes;
mod load;
mod net;
pub mod operations;
mod policies;
mod queue_log;
mod random_partitions;
mod record;
mod sabotage;
mod scenario;
pub mod scenario_syntax;
#[cfg(feature = "schemars")]
pub mod schema;
pub mod search;
mod services;
pub mod sizes;
mod state_machine;
mod stranding;
mod timing;
mod usage_totals;
mod wire;
mod world;

pub use accounting::Accounting;
pub use agent::{Agent, RunningPart};
pub use attempts::{Attempt, Attempts, PendingQueue};
pub use check::{Invariant, RaftChecker, Violation};
pub use client::{Login, ReadConsistency};
pub use cluster_state::{
    AccountingRecord, Applied, Cause, Change, ClusterState, Entry, Eviction, Evidence, HostAssignment,
    JobRecord, JobState, Jobs, NodeReason, NodeRecord, NodeState, Op, Order, OrderError, Preempted,
    Preemptor, Reply, Request, Roster, Stop, peer_id, replica_of,
};
pub use command::{Command, Intervention};
pub use command_error::CommandError;
pub use context::Loss;
pub use control::{LeaderController, Overwrite, Replica};
pub use decisions::DecisionRecord;
pub use disk::{Damage, Disk, DiskFault, DiskRule, WriteError};
pub use endpoint::Endpoint;
pub use environment::Environment;
pub use event::{Event, Record};
pub use expect::{Expectation, Expected, Unmet};
pub use history::{Branch, ForkPoint, History};
pub use hosts::Hosts;
pub use load::Load;
pub use net::{Flight, LinkConditions, LinkParameter, MessageClass, MessageFilter, Network, Topology};
pub use policies::{Policies, PolicyProblem, Setting};
pub use random_partitions::{Split, swizzle};
pub use record::{Counts, OvertakenJob, Sample, Usage};
pub use sabotage::{Layer, Sabotage};
pub use scenario::{
    ListedJob, RequiredRules, SCENARIO_VERSION, Scenario, ScenarioError, WorkloadSource, node_names,
};
pub use scenario_syntax::{End, Link, SpellingError};
pub use state_machine::StateMachine;
pub use stranding::Stranded;
pub use switchyard_scheduler::metrics::{CutOff, Goodput, OutcomeCounts, ResourceTime, UsageLedger};
pub use timing::Timing;
pub use wire::MessageKind;
pub use world::{
    Interruption, LateStart, NodeFailure, Progress, ProgressStrip, Stall, StallCause, Stretch, StretchKind,
    StuckUnits, World,
};
