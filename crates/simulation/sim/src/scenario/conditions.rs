//! Methods that set a scenario's hardware, failures, queues and services.

use std::sync::Arc;

use switchyard_fabric::Hardware;
use switchyard_model::{Reliability, SimTime};
use switchyard_queues::Queues;

use super::{Scenario, ScenarioError};
use crate::Environment;

impl Scenario {
    /// Whether its environment differs from the default.
    pub fn has_environment(&self) -> bool {
        self.environment != Environment::default()
    }

    /// The same scenario with these queues. The default removes them.
    #[must_use]
    pub fn with_queues(self, mut queues: Queues) -> Scenario {
        // The run must not depend on whether serde_json keeps the order of keys.
        queues.objects.iter_mut().for_each(serde_json::Value::sort_all_objects);
        Scenario { queues: (queues != Queues::default()).then(|| Arc::new(queues)), ..self }
    }

    /// The same scenario with these failures and checkpoints. The default removes them.
    #[must_use]
    pub fn with_reliability(self, reliability: Reliability) -> Scenario {
        Scenario { reliability: (reliability != Reliability::default()).then_some(reliability), ..self }
    }

    /// The same scenario with its services [on the clock](switchyard_model::Service::set_clock) of jobs that begin at
    /// `first_submit`.
    #[must_use]
    pub fn on_clock_of(mut self, first_submit: SimTime) -> Scenario {
        self.services.iter_mut().for_each(|service| service.set_clock(first_submit));
        self
    }

    /// The same scenario on `nodes` nodes of this hardware. This replaces its fleet.
    ///
    /// # Errors
    /// When the hardware can't have that many nodes.
    pub fn with_hardware(self, hardware: Hardware, nodes: u32) -> Result<Scenario, ScenarioError> {
        let fleet = hardware.fleet(nodes).map_err(|error| ScenarioError::field("nodes", &error))?;
        Ok(Scenario { fleet: Some(fleet), hardware: Some(hardware), ..self })
    }

    /// Whether it has hardware, reliability settings or services, so that the progress of every attempt must be followed.
    pub(crate) fn has_conditions(&self) -> bool {
        self.hardware.is_some()
            || !self.services.is_empty()
            || self.reliability.as_ref().is_some_and(|settings| !settings.is_off())
    }

    /// The number of nodes, if the hardware and that number describe the whole cluster.
    pub(super) fn node_count(&self) -> Option<u32> {
        let fleet = self.fleet.as_ref()?;
        let nodes = fleet.classes.iter().try_fold(0_u32, |sum, class| sum.checked_add(class.count))?;
        (self.hardware.as_ref()?.fleet(nodes).ok()? == *fleet).then_some(nodes)
    }
}
