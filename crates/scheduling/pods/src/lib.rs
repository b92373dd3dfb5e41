//! The pod runtime: everything that happens to a pod apart from being scheduled. Its names are internal to Switchyard.
//!
//! In a real cluster, controllers create and replace pods, and kubelets run and terminate them. [`Lifecycle`] plays those parts,
//! [`drive`] interleaves its events with a scheduler's decisions, and [`EvictionLoops`] notices when evictions never settle.
//! Replays and forecasts use the same runtime under kube-scheduler, Kueue, Volcano and KAI.
//!
//! ```
//! use switchyard_model::{SimDuration, SimTime};
//! use switchyard_pods::{Event, Lifecycle};
//!
//! // A pod that would run until 600 s is evicted at 100 s, and holds its node for 30 s more.
//! let mut pods = Lifecycle::default();
//! pods.finish_at("worker-0", SimTime::from_secs(600));
//! pods.evict("worker-0", SimTime::from_secs(100), SimDuration::from_secs(30));
//! assert_eq!(pods.pop(), Some((SimTime::from_secs(130), "worker-0", Event::Terminated)));
//! ```

mod drive;
mod lifecycle;
mod loops;

pub use drive::{Limits, Simulation, drive};
pub use lifecycle::{DEFAULT_GRACE, Event, Lifecycle};
pub use loops::EvictionLoops;
