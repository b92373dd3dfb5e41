//! A scenario's hardware, job profiles, reliability settings, queues and services.

use std::sync::Arc;

use switchyard_fabric::{Hardware, Profiles};
use switchyard_model::{Price, Reliability, Service};
use switchyard_queues::Queues;

use super::{Scenario, ScenarioError};

impl Scenario {
    /// The hardware of all nodes and of the network between them. Without it, jobs run at the same speed anywhere.
    pub fn hardware(&self) -> Option<&Hardware> {
        self.hardware_settings()?.hardware.as_ref()
    }

    /// The rule that gives profiles to the jobs that have none of their own.
    pub fn profiles(&self) -> Option<&Profiles> {
        self.hardware_settings()?.profiles.as_ref()
    }

    /// Whether other NICs take over from a failed one, as they do by default. Otherwise, the jobs that use it abort.
    pub fn has_nic_failover(&self) -> bool {
        self.hardware_settings().is_none_or(|settings| !settings.aborts_on_nic_failure)
    }

    /// The same scenario with NIC failover on or off. It only takes effect with hardware.
    #[must_use]
    pub fn with_nic_failover(self, is_on: bool) -> Scenario {
        self.with_hardware_settings(|settings| settings.aborts_on_nic_failure = !is_on)
    }

    /// What a GPU-hour costs. It only affects how results are reported.
    pub fn price(&self) -> Option<Price> {
        self.hardware_settings()?.price
    }

    /// The same scenario with this price, or without one.
    #[must_use]
    pub fn with_price(self, price: Option<Price>) -> Scenario {
        self.with_hardware_settings(|settings| settings.price = price)
    }

    /// How nodes fail, and how jobs write checkpoints.
    pub fn reliability(&self) -> Option<&Reliability> {
        self.hardware_settings()?.reliability.as_ref()
    }

    /// The queues that Kueue, Volcano and KAI start with. Without any, one queue holds the whole cluster.
    pub fn queues(&self) -> Option<&Arc<Queues>> {
        self.hardware_settings()?.queues.as_ref()
    }

    /// The same scenario with these queues. The default removes them.
    #[must_use]
    pub fn with_queues(self, mut queues: Queues) -> Scenario {
        // The run must not depend on whether serde_json keeps the order of keys.
        queues.objects.iter_mut().for_each(serde_json::Value::sort_all_objects);
        let queues = (queues != Queues::default()).then(|| Arc::new(queues));
        self.with_hardware_settings(|settings| settings.queues = queues)
    }

    /// The inference services that share the cluster with the jobs.
    pub fn services(&self) -> &[Service] {
        self.hardware_settings().map_or(&[], |settings| &settings.services)
    }

    /// The same scenario with these services.
    #[must_use]
    pub fn with_services(self, services: Vec<Service>) -> Scenario {
        self.with_hardware_settings(|settings| settings.services = services)
    }

    /// The same scenario with its services [on the clock](Service::set_clock) of jobs that begin at `first_submit`.
    #[must_use]
    pub fn on_clock_of(self, first_submit: switchyard_model::SimTime) -> Scenario {
        let mut services = self.services().to_vec();
        services.iter_mut().for_each(|service| service.set_clock(first_submit));
        if services == self.services() { self } else { self.with_services(services) }
    }

    /// The same scenario on `nodes` nodes of this hardware. This replaces its fleet.
    ///
    /// # Errors
    /// When the hardware can't have that many nodes.
    pub fn with_hardware(mut self, hardware: Hardware, nodes: u32) -> Result<Scenario, ScenarioError> {
        self.fleet = Some(hardware.fleet(nodes).map_err(|error| ScenarioError::field("nodes", &error))?);
        Ok(self.on_hardware(Some(hardware)))
    }

    /// The same scenario with this hardware in the nodes of its fleet, or without any.
    #[must_use]
    pub fn on_hardware(self, hardware: Option<Hardware>) -> Scenario {
        self.with_hardware_settings(|settings| settings.hardware = hardware)
    }

    /// The same scenario with this rule for job profiles. It only takes effect with hardware.
    #[must_use]
    pub fn with_profiles(self, profiles: Profiles) -> Scenario {
        self.with_hardware_settings(|settings| {
            settings.profiles = Some(profiles).filter(|rule| !rule.is_default());
        })
    }

    /// The same scenario with these failures and checkpoints. The default removes them.
    #[must_use]
    pub fn with_reliability(self, reliability: Reliability) -> Scenario {
        let reliability = Some(reliability).filter(|settings| *settings != Reliability::default());
        self.with_hardware_settings(|settings| settings.reliability = reliability)
    }

    /// Whether it has hardware, reliability settings or services, so that the progress of every attempt must be followed.
    pub(crate) fn has_conditions(&self) -> bool {
        self.hardware().is_some()
            || !self.services().is_empty()
            || self.reliability().is_some_and(|settings| !settings.is_off())
    }

    /// The number of nodes, if the hardware and that number describe the whole cluster.
    pub(super) fn node_count(&self) -> Option<u32> {
        let fleet = self.fleet.as_ref()?;
        let nodes = fleet.classes.iter().try_fold(0_u32, |sum, class| sum.checked_add(class.count))?;
        (self.hardware()?.fleet(nodes).ok()? == *fleet).then_some(nodes)
    }
}
