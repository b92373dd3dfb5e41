//! Batch scheduling for GPU clusters: which jobs start, on which nodes, and why the others stay pending.
//!
//! - A [`Policy`] combines a queue [`Order`], a [`Discipline`] such as EASY backfill, and a [`PlacementRule`].
//! - A [`Scheduler`] runs the policy. Each scheduling pass reads a [`Cluster`] and returns a [`Plan`], which lists
//!   starts, preemptions, reservations and a [`Reason`] for each pending job.
//! - [`replay`](fn@replay) runs a whole trace under a policy, and [`metrics`] measures the result.
//! - [`custom`] runs schedulers that users write, in Rust or Rhai.
//! - [`run_pods`] compares placement policies for pods that share GPUs.
//!
//! Replays and the simulated cluster's leader use the same scheduler. Like a real one, [`Scheduler::plan`] sees
//! requests and time limits, but never true runtimes.
//!
//! This example submits a two-node job and runs one pass:
//!
//! ```
//! use std::sync::Arc;
//! use switchyard_model::{FleetSpec, JobId, JobSpec, Resources, Shape, SimDuration, SimTime};
//! use switchyard_scheduler::{Cluster, Policy, Scheduler};
//!
//! let fleet = Arc::new(FleetSpec::yard().build()?);
//! let mut cluster = Cluster::new(fleet);
//! let shape = Shape::Nodes { nodes: 2, per_node: Resources { cpus: 64, gpus: 8, memory_mib: 0 } };
//! let job = JobSpec::new(JobId(1), SimTime::ZERO, SimDuration::from_secs(3600), shape);
//! cluster.submit(Arc::new(job), SimTime::ZERO)?;
//! let plan = Scheduler::new(Policy::named("easy")?).plan(&cluster, SimTime::ZERO);
//! assert_eq!(plan.starts[0].placement.to_string(), "0-1");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod amount;
mod cluster;
mod consumables;
pub mod custom;
mod domains;
mod forecast;
mod free_tree;
mod limits;
pub mod metrics;
mod old_spellings;
mod order;
mod pass;
mod place;
mod plan;
mod pods;
mod policy;
mod policy_catalog;
mod preempt;
mod profile;
mod queue;
mod reason;
mod releases;
mod replay;
mod request;
mod scheduler;
mod settings;
mod shape_memo;
mod shortcuts;
mod spares;
mod state;
mod timetable;
mod usage;
mod work;

pub use cluster::{Cluster, ClusterError, Machines, NodeSet, NodeState, Pending, Running, cap_limits};
pub use custom::{ClusterView, CustomError, CustomScheduler, Hooks, JobView, NodeView, Script, Textbook};
pub use limits::{Excess, LimitScope, Limited};
pub use metrics::{P95_RULE, SlowdownRule, Summary, SummaryOptions, UtilisationOf};
pub use order::{
    Charge, FairShare, Multifactor, Order, PastAttempt, PriorityBreakdown, PriorityError, PriorityOptions,
    ShareRow, SizeRule, TresWeights, UsageReset, Weights,
};
pub use place::PlacementRule;
pub use plan::{Plan, Preemption, Reservation, Start, Waiting};
pub use pods::{
    Fragments, NodeRoom, PodCluster, PodEnd, PodOptions, PodPoint, PodPolicy, PodReason, PodRun, PodShape,
    PodStep, Refusals, Ties, TypicalPods, UnknownPodPolicy, Verdict, run_pods,
};
pub use policy::{Policy, UnknownPolicy};
pub use policy_catalog::{Family, NamedPolicy};
pub use preempt::{Preempt, PreemptBy, PreemptError, PreemptSetting, PreemptSettingError};
pub use queue::{
    BoundPod, Discipline, FirstFit, Guarantees, ParamProblem, PlanOn, PodOrder, Reserves, SlurmParams,
    check_queues,
};
pub use reason::{
    LimitOf, PassingBy, Predecessor, Reason, ReservationProblem, Shortage, TopologyProblem, Wording,
};
pub use replay::{
    Advice, Conditions, EvictionLoop, Forecast, Overrun, PartFault, Progress, Proposal, ReplayError,
    ReplayOptions, Run, Snapshot, Span, StepwiseReplay, Stopped, abort_cause, replay, replay_until,
    replay_with_ledger,
};
pub use request::Request;
pub use scheduler::Scheduler;
pub use settings::{PartError, SettingError, SettingNote, SlurmSettings};
pub use state::{SchedulerState, StateChange};
pub use switchyard_queues as queues;
pub use usage::Usage;
pub use work::{Throttle, Work};
