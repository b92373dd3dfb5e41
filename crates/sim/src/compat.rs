//! Encodes and decodes what the released [`Scenario`] has no field for, and the released `Command` no variant.
//!
//! A new field would break the struct literals in other people's code, so the environment and the hardware settings are stored
//! as wrappers around `Scenario::workload`: `InEnvironment` on the outside, then `OnHardware`, then the source of the jobs.
//! This is the only module that knows that. A [`World`](crate::World) copies the parts into its own fields when it is created.

use std::sync::Arc;

use switchyard_fabric::{Hardware, Profiles};
use switchyard_model::{InputTable, Price, Reliability, Service};
use switchyard_queues::Queues;

use crate::{Environment, Scenario, WorkloadSource};

/// The `hardware`, `profiles`, `nic_failover`, `reliability`, `queues` and `services` of a [`Scenario`], which has a getter and a setter for each.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HardwareSettings {
    pub(crate) hardware: Option<Hardware>,
    pub(crate) profiles: Option<Profiles>,
    pub(crate) aborts_on_nic_failure: bool,
    pub(crate) price: Option<Price>,
    pub(crate) reliability: Option<Reliability>,
    pub(crate) queues: Option<Arc<Queues>>,
    pub(crate) services: Vec<Service>,
    pub(crate) input_table: InputTable,
}

impl WorkloadSource {
    /// The source of the jobs, inside all wrappers.
    pub(crate) fn unwrapped(&self) -> &WorkloadSource {
        match self {
            WorkloadSource::InEnvironment { jobs, .. } | WorkloadSource::OnHardware { jobs, .. } => {
                jobs.unwrapped()
            }
            jobs => jobs,
        }
    }

    fn unwrapped_mut(&mut self) -> &mut WorkloadSource {
        match self {
            WorkloadSource::InEnvironment { jobs, .. } | WorkloadSource::OnHardware { jobs, .. } => {
                jobs.unwrapped_mut()
            }
            jobs => jobs,
        }
    }
}

impl Scenario {
    /// Where the jobs come from. This is never [`WorkloadSource::InEnvironment`] or [`WorkloadSource::OnHardware`].
    pub fn jobs(&self) -> &WorkloadSource {
        self.workload.unwrapped()
    }

    /// Changes where the jobs come from. Unlike an assignment to `workload`, this keeps the environment, hardware, profiles,
    /// reliability settings and queues.
    pub fn jobs_mut(&mut self) -> &mut WorkloadSource {
        self.workload.unwrapped_mut()
    }

    /// The site, the date and the initial state.
    pub fn environment(&self) -> Environment {
        match &self.workload {
            WorkloadSource::InEnvironment { environment, .. } => environment.clone(),
            _ => Environment::default(),
        }
    }

    /// Whether its environment differs from the default.
    pub const fn has_environment(&self) -> bool {
        matches!(self.workload, WorkloadSource::InEnvironment { .. })
    }

    /// The same scenario in another environment.
    #[must_use]
    pub fn with_environment(mut self, environment: Environment) -> Scenario {
        self.workload = std::mem::take(self.without_environment_mut());
        if environment != Environment::default() {
            self.workload = WorkloadSource::InEnvironment { jobs: Box::new(self.workload), environment };
        }
        self
    }

    /// The same scenario, in which custom schedulers find the extra columns of jobs in this table. Like the jobs of a trace,
    /// the table isn't written to the scenario's file.
    #[must_use]
    pub fn with_input_table(self, table: InputTable) -> Scenario {
        self.with_hardware_settings(|settings| settings.input_table = table)
    }

    pub(crate) fn input_table(&self) -> InputTable {
        self.hardware_settings().map(|settings| settings.input_table.clone()).unwrap_or_default()
    }

    pub(crate) fn hardware_settings(&self) -> Option<&HardwareSettings> {
        match self.without_environment() {
            WorkloadSource::OnHardware { settings, .. } => Some(settings),
            _ => None,
        }
    }

    pub(crate) fn with_hardware_settings(mut self, change: impl FnOnce(&mut HardwareSettings)) -> Scenario {
        let mut settings = self.hardware_settings().cloned().unwrap_or_default();
        change(&mut settings);
        let jobs = std::mem::take(self.jobs_mut());
        *self.without_environment_mut() = if settings == HardwareSettings::default() {
            jobs
        } else {
            WorkloadSource::OnHardware { jobs: Box::new(jobs), settings: Box::new(settings) }
        };
        self
    }

    fn without_environment(&self) -> &WorkloadSource {
        match &self.workload {
            WorkloadSource::InEnvironment { jobs, .. } => jobs,
            jobs => jobs,
        }
    }

    fn without_environment_mut(&mut self) -> &mut WorkloadSource {
        match &mut self.workload {
            WorkloadSource::InEnvironment { jobs, .. } => jobs,
            jobs => jobs,
        }
    }
}
