//! Job options, such as Slurm's `--segment`, stored in a job's `features` as `option/NAME=VALUE`.
//!
//! Text formats such as JSON spell them as ordinary keys (`"segment": 8`). To add one, declare a [`JobOption`] constant, list
//! it in [`KEYS`], and give it a field in [`JobOptions`].

use std::marker::PhantomData;
use std::sync::Arc;

use crate::{JobConstraints, JobOptions, SimDuration};

/// The name of an option whose values are of type `T`. [`JobConstraints::option`] reads it.
#[derive(Debug)]
pub struct JobOption<T> {
    key: OptionKey,
    value: PhantomData<T>,
}

// Deriving these would require `T` to be `Copy`, although an option holds no value.
impl<T> Clone for JobOption<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T> Copy for JobOption<T> {}

impl JobOption<u32> {
    /// The job's nodes come in groups of this many, and each group must fit in one block (Slurm: `--segment`).
    pub const SEGMENT: Self = Self::new("segment");
    /// The job prefers to wait rather than span more leaf switches than this (Slurm: `--switches=COUNT`).
    pub const SWITCHES: Self = Self::new("switches");
    /// How much the job counts toward a limit on Slurm's `billing` resource. The default is its number of CPUs.
    pub const BILLING: Self = Self::new("billing");
}

impl JobOption<SimDuration> {
    /// How long the job waits for its [`SWITCHES`](JobOption::SWITCHES) (Slurm: `--switches=COUNT@TIME`).
    pub const SWITCH_WAIT: Self = Self::new("switch_wait_s");
    /// Backfill may lower the job's time limit as far as this, if it can start the job earlier then (Slurm: `--time-min`).
    pub const TIME_MIN: Self = Self::new("time_min_s");
}

impl JobOption<bool> {
    /// No two of the job's segments share a base block (Slurm: `--spread-segments`).
    pub const SPREAD_SEGMENTS: Self = Self::new("spread_segments");
    /// All of the job's segments lie in one larger block (Slurm: `--consolidate-segments`).
    pub const CONSOLIDATE_SEGMENTS: Self = Self::new("consolidate_segments");
    /// The job shares its base blocks or leaf switches with no other job (Slurm: `--exclusive=topo`).
    pub const EXCLUSIVE_TOPOLOGY: Self = Self::new("exclusive_topology");
    /// The job shares its nodes only with jobs of the same user (Slurm: `--exclusive=user`).
    pub const EXCLUSIVE_USER: Self = Self::new("exclusive_user");
    /// The job's tasks only stand for its GPUs. Fitting the job to a cluster replaces them with the fewest nodes that hold them.
    pub const FEWEST_NODES: Self = Self::new("fewest_nodes");
}

impl JobOption<String> {
    /// The name of the heterogeneous job that this is a component of. Components with the same name start together.
    pub const HETEROGENEOUS_JOB: Self = Self::new("heterogeneous_job");
    /// A reservation that the job tries before the rest of the cluster (Slurm: a reservation with `Flags=MAGNETIC`).
    pub const MAGNETIC_RESERVATION: Self = Self::new("magnetic_reservation");
    /// The partitions that the job may run in besides its own, separated by commas (Slurm: `--partition=a,b`).
    pub const MORE_PARTITIONS: Self = Self::new("more_partitions");
}

/// Every option, in the order in which files list them.
pub(super) const KEYS: &[OptionKey] = &[
    JobOption::SEGMENT.key,
    JobOption::SPREAD_SEGMENTS.key,
    JobOption::CONSOLIDATE_SEGMENTS.key,
    JobOption::EXCLUSIVE_TOPOLOGY.key,
    JobOption::SWITCHES.key,
    JobOption::SWITCH_WAIT.key,
    JobOption::TIME_MIN.key,
    JobOption::EXCLUSIVE_USER.key,
    JobOption::HETEROGENEOUS_JOB.key,
    JobOption::MAGNETIC_RESERVATION.key,
    JobOption::MORE_PARTITIONS.key,
    JobOption::BILLING.key,
    JobOption::FEWEST_NODES.key,
];

impl<T: OptionValue> JobOption<T> {
    const fn new(name: &'static str) -> Self {
        JobOption { key: OptionKey { name, kind: T::KIND }, value: PhantomData }
    }

    /// Its key in files.
    pub const fn name(&self) -> &'static str {
        self.key.name
    }
}

/// An option's name, and how files spell its value.
#[derive(Clone, Copy, Debug)]
pub(super) struct OptionKey {
    pub(super) name: &'static str,
    pub(super) kind: ValueKind,
}

/// How files spell a value.
#[derive(Clone, Copy, Debug)]
pub enum ValueKind {
    /// `true` or `false`.
    Flag,
    /// A whole number.
    Count,
    /// A number of seconds, which may have a fraction.
    Seconds,
    /// A string.
    Text,
}

/// A type that options can have: `bool`, `u32`, [`SimDuration`] or `String`. Other crates can't name it.
pub trait OptionValue: Sized {
    /// How files spell it.
    const KIND: ValueKind;
    /// The text to store, or `None` for a value that means the same as leaving the option out.
    fn store(self) -> Option<String>;
    /// The value of a stored text.
    fn load(text: &str) -> Option<Self>;
}

impl OptionValue for bool {
    const KIND: ValueKind = ValueKind::Flag;
    fn store(self) -> Option<String> {
        self.then(|| self.to_string())
    }
    fn load(text: &str) -> Option<Self> {
        text.parse().ok()
    }
}

impl OptionValue for u32 {
    const KIND: ValueKind = ValueKind::Count;
    fn store(self) -> Option<String> {
        Some(self.to_string())
    }
    fn load(text: &str) -> Option<Self> {
        text.parse().ok()
    }
}

impl OptionValue for SimDuration {
    const KIND: ValueKind = ValueKind::Seconds;
    fn store(self) -> Option<String> {
        Some(self.as_micros().to_string())
    }
    fn load(text: &str) -> Option<Self> {
        text.parse().ok().map(SimDuration::from_micros)
    }
}

impl OptionValue for String {
    const KIND: ValueKind = ValueKind::Text;
    fn store(self) -> Option<String> {
        (!self.is_empty()).then_some(self)
    }
    fn load(text: &str) -> Option<Self> {
        Some(text.to_owned())
    }
}

const STORED_PREFIX: &str = "option/";

/// The name and value that a feature stores, or `None` for any other feature.
fn parse_feature(feature: &str) -> Option<(&str, &str)> {
    feature.strip_prefix(STORED_PREFIX)?.split_once('=')
}

impl JobConstraints {
    /// The value of an option, if the job has it.
    pub fn option<T: OptionValue>(&self, option: JobOption<T>) -> Option<T> {
        T::load(self.stored_option(option.key.name)?)
    }

    /// Whether the job has an option that is on or off.
    pub fn flag(&self, option: JobOption<bool>) -> bool {
        self.option(option) == Some(true)
    }

    /// Sets an option. `None`, `false` and an empty string remove it.
    pub fn set_option<T: OptionValue>(&mut self, option: JobOption<T>, value: impl Into<Option<T>>) {
        self.store_option(option.key.name, value.into().and_then(T::store));
    }

    pub(super) fn options(&self) -> JobOptions {
        if !self.has_options() {
            return JobOptions::NONE;
        }
        let names = |list: String| list.split(',').map(|name| name.trim().into()).collect();
        JobOptions {
            segment: self.option(JobOption::SEGMENT),
            spread_segments: self.flag(JobOption::SPREAD_SEGMENTS),
            consolidate_segments: self.flag(JobOption::CONSOLIDATE_SEGMENTS),
            switches: self.option(JobOption::SWITCHES),
            switch_wait: self.option(JobOption::SWITCH_WAIT),
            exclusive_topology: self.flag(JobOption::EXCLUSIVE_TOPOLOGY),
            exclusive_user: self.flag(JobOption::EXCLUSIVE_USER),
            time_min: self.option(JobOption::TIME_MIN),
            heterogeneous_job: self.option(JobOption::HETEROGENEOUS_JOB).map(Arc::from),
            magnetic_reservation: self.option(JobOption::MAGNETIC_RESERVATION).map(Arc::from),
            more_partitions: self.option(JobOption::MORE_PARTITIONS).map(names).unwrap_or_default(),
            billing: self.option(JobOption::BILLING),
        }
    }

    /// Whether the job has any [`JobOption`].
    pub fn has_options(&self) -> bool {
        self.features.iter().any(|feature| Self::is_option(feature))
    }

    /// Whether an entry of `features` stores an option.
    pub fn is_option(feature: &str) -> bool {
        parse_feature(feature).is_some()
    }

    pub(super) fn stored_option(&self, name: &str) -> Option<&str> {
        let mut stored = self.features.iter().filter_map(|feature| parse_feature(feature));
        stored.find_map(|(own, value)| (own == name).then_some(value))
    }

    /// Options come first and are sorted, so that equal jobs compare equal in whatever order they were built.
    pub(super) fn store_option(&mut self, name: &str, value: Option<String>) {
        self.features.retain(|feature| parse_feature(feature).is_none_or(|(own, _)| own != name));
        if let Some(value) = value {
            let stored: Arc<str> = format!("{STORED_PREFIX}{name}={value}").into();
            let before = |feature: &&Arc<str>| Self::is_option(feature) && **feature < stored;
            self.features.insert(self.features.iter().take_while(before).count(), stored);
        }
    }
}
