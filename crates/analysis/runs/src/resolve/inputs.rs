//! What the resolver asks of a request's files.

use std::sync::Arc;

use switchyard_inputs::site_files::SiteError;
use switchyard_inputs::{Error, Session, refuse};
use switchyard_model::{Fleet, FleetSpec, Names, Site};
use switchyard_queues::Queues;
use switchyard_scheduler::{Conditions, Policy};
use switchyard_settings::RunSpec;
use switchyard_sim::Scenario;
use switchyard_site::slurm_conf::SlurmConf;
use switchyard_traces::downtime::Downtime;
use switchyard_traces::kubernetes::PodTrace;
use switchyard_workload::Workload;

use crate::RunRequest;
use crate::unused::PriorityColumn;

/// The jobs of a file, with everything else that it records.
#[derive(Debug)]
pub struct Trace {
    pub workload: Arc<Workload>,
    /// The pods that the jobs came from. Their nodes are the cluster.
    pub pods: Option<PodTrace>,
    /// What the jobs of a dump are called.
    pub names: Names,
    pub priorities: PriorityColumn,
    /// The recorded node events and reservations.
    pub downtime: Vec<Downtime>,
}

impl Trace {
    pub fn of(workload: Workload) -> Trace {
        Trace {
            workload: Arc::new(workload),
            pods: None,
            names: Names::default(),
            priorities: PriorityColumn::Absent,
            downtime: Vec::new(),
        }
    }
}

/// The contents of a request's files. [`Files`](super::Files) reads them, and [`Parsed`] has them already, so that the page
/// and the figures can resolve a request without downloading any reader.
pub trait Inputs {
    fn scenario(&self) -> Option<&Scenario>;

    fn conf(&self) -> Option<&Arc<SlurmConf>>;

    /// The scheduler of the `slurm.conf`, with notes about what isn't modeled.
    fn conf_policy(&self) -> Result<Option<(Policy, Vec<String>)>, Error>;

    /// Gives the policy the profile of `--scheduler-config`, and returns notes about that file.
    fn apply_scheduler_config(
        &self,
        policy: &mut Policy,
        request: &RunRequest,
        session: &Session,
    ) -> Result<Vec<String>, Error>;

    /// The nodes of the `fleet` setting or the `slurm.conf`.
    fn fleet(&self, spec: &RunSpec, session: &Session) -> Result<Option<FleetSpec>, Error>;

    /// The trace, if there is one. Pods are read for `fleet`, and the queues in the files are added to `queues`.
    fn trace(
        &mut self,
        request: &RunRequest,
        fleet: Option<&FleetSpec>,
        queues: Option<&mut Queues>,
        session: &mut Session,
    ) -> Result<Option<Arc<Trace>>, Error>;

    /// The site on these nodes, if a file other than the scenario describes one.
    fn site(&self, spec: &RunSpec, fleet: &Fleet, session: &mut Session) -> Result<Option<Site>, Error>;

    /// Adds the fault trace and the services' demand files.
    fn read_faults_and_demand(
        &self,
        conditions: &mut Conditions,
        spec: &RunSpec,
        fleet: &Fleet,
        session: &mut Session,
    ) -> Result<(), Error>;
}

/// Gives the site on these nodes, with notes about what doesn't fit them.
pub type SiteBuilder<'a> = &'a dyn Fn(&Fleet) -> Result<(Site, Vec<String>), SiteError>;

/// Inputs that are in memory already.
#[derive(Default)]
pub struct Parsed<'a> {
    pub scenario: Option<&'a Scenario>,
    pub conf: Option<Arc<SlurmConf>>,
    pub conf_policy: Option<&'a Policy>,
    pub site: Option<SiteBuilder<'a>>,
    pub fleet: Option<&'a FleetSpec>,
    pub trace: Option<Arc<Trace>>,
    pub queues: Option<&'a Queues>,
}

impl Inputs for Parsed<'_> {
    fn scenario(&self) -> Option<&Scenario> {
        self.scenario
    }

    fn conf(&self) -> Option<&Arc<SlurmConf>> {
        self.conf.as_ref()
    }

    fn conf_policy(&self) -> Result<Option<(Policy, Vec<String>)>, Error> {
        Ok(self.conf_policy.cloned().map(|policy| (policy, Vec::new())))
    }

    fn apply_scheduler_config(
        &self,
        policy: &mut Policy,
        _: &RunRequest,
        _: &Session,
    ) -> Result<Vec<String>, Error> {
        refuse!("{} needs --scheduler-config, so it only runs on the command line", policy.name)
    }

    fn fleet(&self, _: &RunSpec, _: &Session) -> Result<Option<FleetSpec>, Error> {
        Ok(self.fleet.cloned())
    }

    fn trace(
        &mut self,
        _: &RunRequest,
        _: Option<&FleetSpec>,
        queues: Option<&mut Queues>,
        _: &mut Session,
    ) -> Result<Option<Arc<Trace>>, Error> {
        if let Some((queues, own)) = queues.zip(self.queues) {
            queues.clone_from(own);
        }
        Ok(self.trace.clone())
    }

    fn site(&self, _: &RunSpec, fleet: &Fleet, session: &mut Session) -> Result<Option<Site>, Error> {
        let Some(build_site) = self.site else { return Ok(None) };
        let (site, notes) = build_site(fleet)?;
        session.say_all(notes);
        Ok(Some(site))
    }

    fn read_faults_and_demand(
        &self,
        _: &mut Conditions,
        spec: &RunSpec,
        _: &Fleet,
        _: &mut Session,
    ) -> Result<(), Error> {
        if spec.fault_trace.is_some() { Err(Error::NoReaders) } else { Ok(()) }
    }
}
