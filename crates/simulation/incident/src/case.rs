//! An incident with a seed, which determines the workload and the target and time of its faults.

use std::sync::Arc;

use rand::RngExt as _;
use switchyard_model::{JobId, NodeId, SimDuration, SimTime, stream};
use switchyard_sim::operations::{Daemon, Mode};
use switchyard_sim::{Command, Intervention, JobState, Scenario, WorkloadSource, World};

use crate::jobs::is_long;
use crate::{Hop, Incident, Jobs, Ticket};

/// Slurm's `SlurmdTimeout`.
const LEASE_MICROS: u64 = 300_000_000;
const SECOND: SimDuration = SimDuration::from_secs(1);

/// The values of an incident's placeholders: a long job across four nodes, one of those nodes, and one of its GPUs.
#[derive(Clone, Debug)]
pub struct Target {
    pub job: JobId,
    pub user: Arc<str>,
    pub account: Arc<str>,
    pub node: NodeId,
    pub node_name: Arc<str>,
    pub gpu: u32,
}

impl Target {
    /// A dummy target, for parsing a file before there is a case.
    pub(crate) fn example() -> Self {
        Target {
            job: JobId(1),
            user: "".into(),
            account: "".into(),
            node: NodeId(0),
            node_name: "".into(),
            gpu: 0,
        }
    }
}

#[derive(Clone, Debug)]
pub struct Case {
    /// The incident, with its placeholders filled in.
    pub incident: Incident,
    pub ticket: Ticket,
    pub target: Target,
    pub jobs: Jobs,
}

impl Case {
    /// # Errors
    /// When the incident is blocked, or injects what this cluster does not have.
    pub fn new(incident: &Incident, seed: u64) -> Result<Case, String> {
        if let Some(reason) = &incident.blocked {
            return Err(format!("it is blocked: {reason}"));
        }
        let mut chance = stream(seed, "incident");
        // Use whole minutes, so that the nodes' health checks run one minute after the fault.
        let fault_at = SimTime::from_secs(60 * u64::from(chance.random_range(14..20_u32)));
        let jobs = Jobs {
            seed,
            fault_at,
            observe: incident.observe,
            burst: incident.burst,
            earlier_burst: incident.earlier_burst,
        };
        let mut world = world_of(&scenario(seed), &jobs)?;
        let long = world
            .jobs()
            .iter()
            .find(|job| is_long(job))
            .map(|job| Arc::clone(&job.spec))
            .ok_or("there are no jobs")?;
        let has_started = |world: &World| {
            world.cluster_state().job(long.id).is_some_and(|job| job.state == JobState::Running)
        };
        while !has_started(&world) && world.now() < fault_at {
            world.run_until(world.now() + SECOND, u64::MAX);
        }
        let place = chance.random_range(0..4_u32) as usize;
        let node = world
            .cluster_state()
            .job(long.id)
            .and_then(|job| world.fleet().node(job.placement.nodes().nth(place)?));
        let node = node.ok_or("its long-running job does not start with this seed; try another seed")?;
        let target = Target {
            job: long.id,
            user: Arc::clone(&long.user),
            account: Arc::clone(&long.account),
            node: node.id,
            node_name: Arc::clone(&node.name),
            gpu: chance.random_range(0..8),
        };
        let case =
            Case { incident: incident.aimed_at(&target)?, ticket: Ticket::of(incident, seed), target, jobs };
        case.open_world().map(|_| case)
    }

    pub const fn fault_at(&self) -> SimTime {
        self.jobs.fault_at
    }

    pub fn reported_at(&self) -> SimTime {
        self.jobs.reported_at()
    }

    /// The time by which a hop's evidence must be visible, one second after the hop.
    pub fn seen_at(&self, hop: &Hop) -> SimTime {
        self.fault_at() + hop.at + SECOND
    }

    /// The cluster without its faults. It is the same for all incidents.
    pub fn scenario(&self) -> Scenario {
        scenario(self.jobs.seed)
    }

    /// The commands to inject, in order.
    pub fn faults(&self) -> Vec<Intervention> {
        let at = |after: SimTime| self.fault_at() + after.since(SimTime::ZERO);
        let injection = self.incident.injection.iter();
        let own = injection
            .map(|one| Intervention { at: one.at.map_or(SimTime::ZERO, at), command: one.command.clone() });
        // The validator runs in every case, so that its presence gives nothing away.
        let validator = Command::SetDaemon { daemon: Daemon::Validator, mode: Mode::Enforce };
        [Intervention { at: SimTime::ZERO, command: validator }].into_iter().chain(own).collect()
    }

    /// The world at its start, with the faults hidden.
    ///
    /// # Errors
    /// Never for a case that [`Case::new`] has made.
    pub fn world(&self) -> Result<World, String> {
        let mut world = self.healthy_world()?;
        world.hide(&self.faults());
        Ok(world)
    }

    /// The world at its start, without any faults.
    ///
    /// # Errors
    /// As [`Case::world`].
    pub fn healthy_world(&self) -> Result<World, String> {
        world_of(&self.scenario(), &self.jobs)
    }

    /// The world at its start, with the faults as ordinary, visible interventions.
    ///
    /// # Errors
    /// As [`Case::world`].
    pub fn open_world(&self) -> Result<World, String> {
        world_of(&Scenario { interventions: self.faults(), ..self.scenario() }, &self.jobs)
    }
}

fn scenario(seed: u64) -> Scenario {
    let workload = WorkloadSource::Trace { file: "incident".into(), as_is: true };
    let mut scenario = Scenario { name: "What broke?".into(), workload, ..Scenario::yard(seed) };
    scenario.timing.lease_micros = LEASE_MICROS;
    scenario
}

fn world_of(scenario: &Scenario, jobs: &Jobs) -> Result<World, String> {
    World::from_scenario(scenario, Some(jobs.workload()))
        .map(|(world, _)| world)
        .map_err(|error| error.to_string())
}
