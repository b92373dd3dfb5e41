//! Models of [Kueue](https://kueue.sigs.k8s.io), [Volcano](https://volcano.sh) and
//! [KAI Scheduler](https://github.com/kai-scheduler/KAI-Scheduler), which share a Kubernetes cluster among teams.
//!
//! A [`QueueScheduler`] is told about nodes and jobs, and returns its [`Decision`]s one cycle at a time. It knows no
//! runtimes. `docs/models/kubernetes.md` describes what is modeled and how it compares with the real schedulers.
//!
//! # Adding a rule of a Kubernetes scheduler
//!
//! kube-scheduler's plugins are in `crates/scheduling/kube/src/`. Kueue, Volcano and KAI each have a folder in
//! `crates/scheduling/queues/src/` that reads, applies and explains a field. Kueue's `lendingLimit`, for example, is in
//! `crates/scheduling/queues/src/kueue/config/queue.rs`, `crates/scheduling/queues/src/kueue/quota.rs` and
//! `crates/scheduling/queues/src/kueue/wording.rs`. List a job's label or field in `crates/readers/site/src/kubernetes/groups/known.rs`,
//! and the rule in the comment of the scheduler's module. Then regenerate the manual's tables.

mod cluster;
mod decision;
mod draws;
mod dump;
mod engine;
mod job;
mod job_table;
pub mod kai;
pub mod kueue;
mod manifest;
mod node_mismatch;
mod queues;
mod scheduler;
mod search_budget;
mod status;
mod transaction;
mod translation;
mod tree;
mod usage;
pub mod volcano;
mod words;

pub use decision::{Action, Cause, Decision, Step, StepKind, Verdict};
pub use draws::{Draws, Subject};
pub use dump::{DumpedCluster, DumpedGang};
pub use engine::Kind;
pub use job::{Admission, Binding, Job, Pod, PodKey};
pub use manifest::QueueError;
pub use queues::{Queues, Team};
pub use scheduler::QueueScheduler;
pub use search_budget::SearchBudget;
pub use status::{JobState, JobStatus, QueueStatus};
pub use translation::{Limit, LimitKind};
pub use usage::Usage;
