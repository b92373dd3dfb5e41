//! One description of a run, and the table of settings that every front end reads.
//!
//! A [`RunSpec`] holds what the user has set. Each [`Setting`] in the [`table`] knows how to parse and print one of its fields.
//! Command-line flags, `sweep --vary`, `compare --what-if`, the New cluster form and links have no parsers of their own.
//!
//! ```
//! use switchyard_settings::{FrontEnd, RunSpec, table};
//!
//! let mut spec = RunSpec::default();
//! spec.assign(FrontEnd::Replay, "checkpoint", "1:30:00")?;
//! assert_eq!(spec.get(&table::CHECKPOINT).as_deref(), Some("90min"));
//! # Ok::<(), String>(())
//! ```
//!
//! To add a setting, add a field to [`RunSpec`] and a row to the table. The row holds its default and its [`Effect`].
//!
//! # Adding a setting
//!
//! Add its field to this file, and its row to a file in `crates/simulation/settings/src/table/`. The row holds its parser, its
//! defaults, its effect, and when it has none. Append it to `ALL` in that folder's `mod.rs`, because links depend on
//! that order. Every front end then accepts and applies it. For its own field in the form, edit
//! `crates/page/view/src/cluster_builder/rows.rs` and `crates/page/view/src/cluster_builder/other.rs`, and list its key in `docs/reference/links.md`.
//! Then regenerate the manual's tables.

#![allow(missing_docs, reason = "internal; many fields need no more than their names")]

mod apply;
pub mod cluster_plan;
mod defaults;
pub mod duration;
pub mod job_changes;
pub mod list;
pub mod mix;
mod per_hardware;
mod policy;
pub mod pool;
pub mod quotas;
pub mod reservations;
mod setting;
pub mod table;
#[cfg(test)]
mod tests;
mod unused;
pub mod values;

pub use defaults::Defaults;
pub use per_hardware::{PerHardware, Prices, Speedup};
pub use policy::{CONFIGURED_POLICY, PolicySpec, Variant, modify_policy};
pub use setting::{Effect, FrontEnd, Group, PolicyStep, Setting, Source};
use switchyard_fabric::{Hardware, Profiles};
use switchyard_model::{Repair, SimDuration};
use switchyard_queues::Team;
use switchyard_scheduler::Script;
use switchyard_workload::{LimitModel, LoadScale, Shake};
pub use table::DEFAULT_POLICY;
pub use unused::{JobOrigin, Unused, Usage};
pub use values::Lemons;

use crate::mix::MixKind;

/// The settings of a run. `None` means that the user didn't set it, so the input files or the front end's defaults decide.
///
/// The [`table`] describes each field.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RunSpec {
    /// `Some(None)` is a cluster without a hardware model.
    pub hardware: Option<Option<Hardware>>,
    pub profiles: Option<Profiles>,
    pub nic_failover: Option<bool>,
    pub speedup: Option<Speedup>,
    pub nodes: Option<u32>,
    pub cpus: Option<u32>,
    pub gpus: Option<u32>,
    pub procs: Option<u32>,
    pub fleet: Option<String>,
    pub site: Option<String>,
    pub price: Option<Prices>,

    pub policy: Option<PolicySpec>,
    pub order: Option<String>,
    pub discipline: Option<String>,
    pub placement: Option<String>,
    pub preempt: Option<String>,
    pub params: Option<Vec<(String, String)>>,
    pub weight_age: Option<u32>,
    pub weight_fairshare: Option<u32>,
    pub weight_size: Option<u32>,
    pub backfill: Option<bool>,
    pub script: Option<Script>,

    pub mix: Option<MixKind>,
    pub load: Option<LoadScale>,
    pub run_nodes: Option<u32>,
    pub run_days: Option<u32>,
    pub limits: Option<LimitModel>,
    pub shake: Option<Shake>,

    pub failure_rate: Option<f64>,
    pub fault_trace: Option<String>,
    /// `Some(None)` turns checkpoints off.
    pub checkpoint: Option<Option<SimDuration>>,
    pub checkpoint_write: Option<SimDuration>,
    pub restart: Option<SimDuration>,
    pub repair: Option<Repair>,
    pub lemons: Option<Lemons>,
    pub spares: Option<u32>,
    pub failure_seed: Option<u64>,
    pub stop_after: Option<SimDuration>,
    pub seed: Option<u64>,

    pub queues: Option<Vec<String>>,
    pub teams: Option<Vec<Team>>,
    pub quotas: Option<Vec<(String, u32)>>,
    /// Each team's borrowing limit. `None` is unlimited.
    pub borrowing: Option<Vec<(String, Option<u32>)>>,
    pub reclaim: Option<bool>,
    pub grace: Option<SimDuration>,

    /// Each is `NAME:FIELD=VALUE,...`, which adds a service or changes the one with that name.
    pub services: Option<Vec<String>>,
}

// The parsers reject NaN, the only value that isn't equal to itself.
impl Eq for RunSpec {}

impl RunSpec {
    /// Parses `text` as the new value of a setting.
    ///
    /// # Errors
    /// Says what was expected. The spec is unchanged.
    pub fn set(&mut self, setting: &Setting, text: &str) -> Result<(), String> {
        // Errors in a file give line numbers, so its first lines must stay.
        (setting.field.parse)(self, if setting.source == Source::Contents { text } else { text.trim() })
    }

    /// The value of a setting in a form that [`set`](Self::set) reads, if it has one.
    pub fn get(&self, setting: &Setting) -> Option<String> {
        (setting.field.print)(self)
    }

    pub fn has(&self, setting: &Setting) -> bool {
        (setting.field.is_set)(self)
    }

    pub fn clear(&mut self, setting: &Setting) {
        (setting.field.clear)(self);
    }

    /// Takes every value that `other` sets. Policy parameters are added to those that are set already.
    pub fn extend(&mut self, other: &RunSpec) {
        let earlier = self.params.take_if(|_| other.params.is_some());
        other.given().for_each(|setting| (setting.field.copy)(self, other));
        if let Some((params, earlier)) = self.params.as_mut().zip(earlier) {
            params.splice(..0, earlier);
        }
    }

    /// Clears every setting for which `is_dropped` is true.
    pub fn clear_if(&mut self, is_dropped: impl Fn(&Setting) -> bool) {
        Setting::all().filter(|setting| is_dropped(setting)).for_each(|setting| self.clear(setting));
    }

    /// The settings that have a value, in the order of the table.
    pub fn given(&self) -> impl Iterator<Item = &'static Setting> {
        Setting::all().filter(|setting| self.has(setting))
    }

    /// Applies `KEY=VALUE` as a user wrote it, and returns the setting that changed.
    ///
    /// The key can also name one item of a list, as `quota:research`, `service:chat:early` and `bf_window` do. That item is added to the list.
    ///
    /// # Errors
    /// When the key is unknown, the front end doesn't support it, or the value is invalid.
    pub fn assign(&mut self, front_end: FrontEnd, key: &str, text: &str) -> Result<&'static Setting, String> {
        let (setting, item) = Setting::resolve(key)?;
        setting.check_support(front_end)?;
        match item.zip(setting.separator) {
            Some((item, separator)) => {
                let earlier = self.get(setting).map(|list| format!("{list}{separator}")).unwrap_or_default();
                self.set(setting, &format!("{earlier}{item}={text}"))?;
            }
            None => self.set(setting, text)?,
        }
        Ok(setting)
    }
}

/// The largest cluster that a question may ask for.
pub const MOST_NODES: u32 = 16_384;

/// The name of the policy read from a `slurm.conf`.
pub const OF_CONF: &str = "slurm-conf";
