//! The nouns of Switchyard: time, identifiers, resources, jobs, fleets. Data and arithmetic, no policy.
//!
//! Everything else is said in these words: the scheduler decides about [`JobSpec`]s on a [`Fleet`], the world runs
//! them for as long as their [`Truth`] says, and a decision is a [`Placement`].

pub mod calendar;
mod checkpoints;
mod compat;
mod constraints;
mod deprecated;
mod failures;
mod fleet;
mod fleets;
mod gpu_health;
mod ids;
mod initial_state;
mod job;
mod job_extras;
mod named;
mod placement;
mod pods;
mod profile;
mod progress;
mod racks;
mod reliability;
mod resources;
mod run_digest;
mod site;
mod slurm_time;
mod slurm_topology;
mod spares;
mod stream;
mod time;
mod topology;
mod truth;

pub use checkpoints::{AttemptTime, Stretch, StretchKind};
pub use compat::JobOption;
pub use constraints::{ArrayTask, Dependency, DependencyKind, JobConstraints, LicenceAsk};
pub use deprecated::*;
pub use failures::{FailureCause, FailureSource, NodeEvent};
pub use fleet::{Domains, Fleet, FleetError, FleetSpec, Naming, Node, NodeClass, Rack};
pub use gpu_health::{GpuFault, GpuFaults};
pub use ids::{GpuId, JobId, NodeId, RackId, ReplicaId};
pub use initial_state::{InitialState, StartedJob, UnavailableNode};
pub use job::{Job, JobSpec, Outcome, PerMille, Shape};
pub use job_extras::{JobExtras, JobOptions};
pub use named::{NamedResourceError, NamedResources};
pub use placement::{CompactPlacement, GpuSet, NodeShare, Placement};
pub use pods::{PodNode, PodPlacement, PodRecord, WHOLE_GPU};
pub use profile::{Parallelism, Profile, ProfileError, format_bytes, parse_bytes};
pub use progress::{Progress, Rate};
pub use racks::RackSpec;
pub use reliability::{RecordedFault, Reliability, ReliabilityError, Repair};
pub use resources::Resources;
pub use run_digest::RunDigest;
pub use site::{
    AdvanceReservation, Association, Destination, Limits, Partition, PreemptMode, Qos, QosTable, Quota,
    QuotaHolder, QuotaScope, Quotas, ResourceCap, Site,
};
pub use slurm_time::slurm_time;
pub use slurm_topology::{Topology, TopologyRow, TopologyUnit};
pub use spares::SparePool;
pub use stream::{Stream, stream};
pub use time::{SimDuration, SimTime};
pub use topology::{DomainId, DomainSpan, Tier};
pub use truth::{Oracle, Truth};
