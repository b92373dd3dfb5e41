//! Metrics of a schedule, each with a formula, a unit and a source.
//!
//! [`Summary`] has the common metrics and needs only the run. [`Metrics`] has all of them, and also needs the cluster
//! and the jobs. [`definition`] holds the descriptions that the manual, exports and the web page show.

mod amounts;
mod attempts;
mod completion;
mod cut_off;
pub mod definition;
mod fragmentation;
mod goodput;
mod groups;
mod horizon;
mod ledger;
mod paired;
mod report;
mod response;
mod rows;
mod series;
mod serving;
mod sizes;
mod slowdown;
mod specs;
mod statistics;
mod summary;
mod sweep;
mod tiers;
mod usage_ledger;
mod utilisation;

#[cfg(test)]
mod properties;
#[cfg(test)]
mod testing;

pub use amounts::{Resource, ResourceTime};
pub use completion::CompletionTimes;
pub use cut_off::CutOff;
pub use definition::{Definition, Unit};
pub use fragmentation::{Counted, Fragmentation, Stranded, Structural};
pub use goodput::{AttemptGroup, AttemptUsage, Goodput, GoodputTally, TimeSplit};
pub use groups::{Demand, Group, fairness};
pub use horizon::{Horizon, Window};
pub use ledger::{Ledger, Ledgers};
pub use paired::{Better, INTERVAL_RULE, Interval, Paired, SIGN_TEST_RULE, Sample, Verdict};
pub use report::{Counts, Metrics, MetricsOptions, Waits};
pub use rows::Row;
pub use series::{Curves, Series, Step};
pub use serving::{GpuHold, GpuSplit, ServiceEviction, ServiceResult, Serving, Shortfall};
pub use sizes::{Bucket, SizeOf, Sizes};
pub use slowdown::SlowdownRule;
pub use statistics::{NEAREST_RANK_RULE, P95_RULE, TimeStats};
pub use summary::{Summary, SummaryOptions};
pub use tiers::{ASSUMED_PENALTY_TENTHS, Placements};
pub use usage_ledger::{OutcomeCounts, UsageLedger};
pub use utilisation::UtilisationOf;
