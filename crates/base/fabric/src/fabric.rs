//! The live state of the hardware in one run: which jobs are where, which parts are faulty, and how fast each job goes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{Fleet, GpuSet, JobId, JobSpec, NodeId, Parallelism, Placement, Profile, Rate};

use crate::collective::Speeds;
use crate::layout::Layout;
use crate::links::{Loads, Network, Tracking, fair_share};
use crate::part::Faults;
use crate::plan::{Phase, Plan, ranks};
use crate::routes::Rank;
use crate::step::{Step, Work};
use crate::{Device, Hardware, HardwareError, Health, Part, PartError, Rule};

/// What the hardware does to a running job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// The job runs at this rate. At [`Rate::ZERO`] it has no network path, and hangs until a repair.
    Rate(Rate),
    /// The job aborts because this part failed. The driver has to [end](Fabric::end) it.
    Abort(Part),
}

/// The hardware of one run. Every answer depends only on the running jobs and the faults, not on the order of calls.
#[derive(Clone, Debug)]
pub struct Fabric {
    pub(crate) layout: Arc<Layout>,
    faults: Faults,
    has_nic_failover: bool,
    tracking: Tracking,
    pub(crate) jobs: BTreeMap<JobId, Running>,
    pub(crate) loads: Loads,
    /// The jobs whose effect may differ from the one last reported.
    stale: BTreeSet<JobId>,
}

#[derive(Clone, Debug)]
pub(crate) struct Running {
    pub(crate) ranks: Vec<Rank>,
    communicates: bool,
    pub(crate) model: Option<Arc<JobModel>>,
    reported: Effect,
}

/// What decides the speed of a job that has a profile.
#[derive(Debug)]
pub(crate) struct JobModel {
    pub(crate) profile: Profile,
    pub(crate) work: Work,
    pub(crate) best: Step,
    /// The GPUs of its largest node.
    pub(crate) gpus_per_node: u32,
    pub(crate) plan: Plan,
}

impl Fabric {
    /// Healthy, idle hardware for a cluster from [`Hardware::fleet`] or [`Hardware::apply`].
    ///
    /// # Errors
    /// When the cluster's nodes or racks can't be this hardware.
    pub fn new(hardware: &Hardware, fleet: &Fleet) -> Result<Fabric, HardwareError> {
        let (layout, faults) = (Layout::new(hardware, fleet)?, Faults::default());
        Ok(Fabric {
            tracking: Network { layout: &layout, faults: &faults }.bottlenecks(),
            loads: Loads::new(&layout),
            layout: Arc::new(layout),
            faults,
            has_nic_failover: true,
            jobs: BTreeMap::new(),
            stale: BTreeSet::new(),
        })
    }

    /// Chooses what a failed NIC or leaf does, before any job starts. With failover, which is the default here, other NICs
    /// carry its traffic. Without it, as in standard NCCL, the jobs that use it abort and its GPUs are out of service.
    #[must_use]
    pub const fn with_nic_failover(mut self, is_on: bool) -> Fabric {
        self.has_nic_failover = is_on;
        self
    }

    /// What a part does on this hardware when it is healthy, or what its fault does to jobs.
    pub const fn rule(&self, part: Part, health: Health) -> Rule {
        let text = match (part, health, self.has_nic_failover) {
            (Part::Nic(..), Health::Failed, false) => {
                "NIC failover is off, so a job that uses this NIC aborts, and its GPUs are out of service."
            }
            (Part::Leaf(_), Health::Failed, false) => {
                "NIC failover is off, so jobs that use this leaf abort, and the GPUs on it are out of service."
            }
            _ => return part.rule(health),
        };
        Rule { text, assumed: false }
    }

    /// The failed NIC or leaf that cuts a GPU off from the network, unless failover makes up for it.
    fn lost_link(&self, node: NodeId, gpu: u32) -> Option<Part> {
        if self.has_nic_failover || !self.faults.affect_nics() {
            return None;
        }
        let nic = self.hardware().nic_of(gpu);
        let parts = [Part::Nic(node, nic), Part::Leaf(self.leaf_of(node, nic)?)];
        parts.into_iter().find(|part| self.faults.health(*part) == Health::Failed)
    }

    /// The failed part that aborts a job, if there is one.
    fn fatal_part(&self, job: &Running) -> Option<Part> {
        self.network().fatal_part(&job.ranks, job.communicates).or_else(|| {
            let uses_network = job.communicates && job.ranks.first()?.domain != job.ranks.last()?.domain;
            let senders = if uses_network && self.faults.affect_nics() { &job.ranks[..] } else { &[] };
            senders.iter().find_map(|rank| self.lost_link(rank.node, rank.gpu))
        })
    }

    /// Starts a job, in place of an earlier attempt that is still running. A job without GPUs is ignored.
    ///
    /// A job without a profile keeps its speed, but a failed part can still abort it.
    pub fn start(&mut self, spec: &JobSpec, profile: Option<Profile>, placement: &Placement) {
        self.end(spec.id);
        let ranks = ranks(&self.layout, placement);
        let Some(gpus_per_node) = self.gpus_per_node(placement) else { return };
        let slices = self.smallest_instance(placement);
        let model = profile.map(|profile| {
            // NCCL doesn't run on MIG instances, so such a job only computes.
            let members = ranks.get(..1).filter(|_| slices.is_some()).unwrap_or(&ranks);
            let (mut work, best) = Work::placed(self.hardware(), &profile, members, gpus_per_node);
            if let Some(slices) = slices.filter(|_| spec.terms.gpu_models.is_empty()) {
                // The job didn't ask for an instance, so its runtime is that on a whole GPU.
                work.compute *= f64::from(self.hardware().mig_slices()) / f64::from(slices);
            }
            let plan = Plan::new(self.network(), &work, &ranks, self.tracking);
            Arc::new(JobModel { profile, work, best, gpus_per_node, plan })
        });
        let communicates =
            slices.is_none() && profile.is_none_or(|own| own.parallelism() != Parallelism::None);
        self.insert(spec.id, Running { ranks, communicates, model, reported: Effect::Rate(Rate::NOMINAL) });
    }

    /// Ends a job, if it is running.
    pub fn end(&mut self, id: JobId) {
        let Some(model) = self.jobs.remove(&id).and_then(|job| job.model) else { return };
        let network = Network { layout: &self.layout, faults: &self.faults };
        for &(link, load) in &model.plan.links {
            let users = self.loads.users_mut(link);
            users.jobs.retain(|&other| other != id);
            if fair_share(network.capacity(link), users.load) < 1.0 {
                self.stale.extend(&users.jobs);
            }
            users.load -= load;
        }
    }

    fn insert(&mut self, id: JobId, job: Running) {
        let network = Network { layout: &self.layout, faults: &self.faults };
        for &(link, load) in job.model.iter().flat_map(|model| &model.plan.links) {
            let users = self.loads.users_mut(link);
            users.load += load;
            if fair_share(network.capacity(link), users.load) < 1.0 {
                self.stale.extend(&users.jobs);
            }
            users.jobs.push(id);
        }
        self.stale.insert(id);
        self.jobs.insert(id, job);
    }

    /// Breaks, degrades, or repairs a part.
    ///
    /// # Errors
    /// When the part doesn't exist, or the percentage is out of range. Nothing changes then.
    pub fn set_health(&mut self, part: Part, health: Health) -> Result<(), PartError> {
        let part = self.check(part)?;
        match health {
            Health::Degraded(percent @ (0 | 100..)) => return Err(PartError::Percent(percent)),
            _ if health == self.faults.health(part) => return Ok(()),
            Health::Healthy => self.faults.0.remove(&part),
            _ => self.faults.0.insert(part, health),
        };
        // Faults are rare next to starts and ends, and can reroute any job, so all plans are made again.
        self.tracking = self.network().bottlenecks();
        self.loads = Loads::new(&self.layout);
        for (id, mut job) in std::mem::take(&mut self.jobs) {
            job.model = job.model.map(|model| {
                let plan = Plan::new(self.network(), &model.work, &job.ranks, self.tracking);
                Arc::new(JobModel { plan, ..*model })
            });
            self.insert(id, job);
        }
        Ok(())
    }

    /// The next job whose effect has changed, in order of ID. Call this until it returns `None` after any batch of changes.
    ///
    /// A job that has just started counts as running at [`Rate::NOMINAL`] until something else is reported.
    pub fn next_change(&mut self) -> Option<(JobId, Effect)> {
        while let Some(id) = self.stale.pop_first() {
            if let Some(effect) = self.effect(id)
                && let Some(job) = self.jobs.get_mut(&id)
                && job.reported != effect
            {
                job.reported = effect;
                return Some((id, effect));
            }
        }
        None
    }

    /// What the hardware does to a job now, or `None` if the job holds no GPUs.
    pub fn effect(&self, id: JobId) -> Option<Effect> {
        let job = self.jobs.get(&id)?;
        Some(match (self.fatal_part(job), &job.model) {
            (Some(part), _) => Effect::Abort(part),
            (None, Some(model)) => Effect::Rate(self.step(&model.plan).rate(&model.best)),
            (None, None) => Effect::Rate(Rate::NOMINAL),
        })
    }

    /// The current speed of a job: its step time in the best placement, divided by its step time now.
    pub fn rate(&self, id: JobId) -> Rate {
        match self.effect(id) {
            Some(Effect::Rate(rate)) => rate,
            Some(Effect::Abort(_)) => Rate::ZERO,
            None => Rate::NOMINAL,
        }
    }

    /// The profile of a running job.
    pub fn profile(&self, id: JobId) -> Option<Profile> {
        Some(self.jobs.get(&id)?.model.as_ref()?.profile)
    }

    pub(crate) fn step(&self, plan: &Plan) -> Step {
        plan.step(self.hardware(), plan.gpu.speed, |phase| self.current_speeds(phase))
    }

    pub(crate) fn current_speeds(&self, phase: &Phase) -> Speeds {
        phase.speeds(self.network(), |link| self.loads.load(link))
    }

    pub(crate) fn network(&self) -> Network<'_> {
        Network { layout: &self.layout, faults: &self.faults }
    }

    fn gpus_per_node(&self, placement: &Placement) -> Option<u32> {
        let with_gpus = placement.0.iter().filter(|share| !share.gpus.is_empty());
        with_gpus.filter_map(|share| Some(self.layout.node(share.node)?.gpus)).max()
    }

    /// The compute slices of the smallest MIG instance in a placement.
    pub(crate) fn smallest_instance(&self, placement: &Placement) -> Option<u32> {
        if self.hardware().mig.is_empty() {
            return None;
        }
        let units = placement.0.iter().flat_map(|share| share.gpus.slots().map(|unit| (share.node, unit)));
        units.filter_map(|(node, unit)| Some(self.device(node, unit)?.mig?.profile.slices)).min()
    }

    /// The schedulable GPUs of a node on which no job may start, because of a failed GPU, NVLink, or NVSwitch, or a
    /// failed NIC or leaf without failover.
    pub fn unusable(&self, node: NodeId) -> GpuSet {
        let no_nvlink = self.network().failed_nvswitch(node).is_some();
        let failed = |part| self.faults.health(part) == Health::Failed;
        self.units(node, |gpu| {
            no_nvlink
                || failed(Part::Gpu(node, gpu))
                || failed(Part::NvLink(node, gpu))
                || self.lost_link(node, gpu).is_some()
        })
    }

    /// The schedulable GPUs that lie on one physical GPU.
    pub fn units_of(&self, node: NodeId, gpu: u32) -> GpuSet {
        self.units(node, |own| own == gpu)
    }

    fn units(&self, node: NodeId, on_gpu: impl Fn(u32) -> bool) -> GpuSet {
        let units = self.devices(node).iter().enumerate().filter(|(_, device)| on_gpu(device.gpu));
        GpuSet(units.map(|(unit, _)| 1 << unit).sum())
    }

    /// The description of the hardware.
    pub fn hardware(&self) -> &Hardware {
        &self.layout.hardware
    }

    /// The number of leaf switches.
    pub fn leaves(&self) -> u32 {
        self.layout.leaves()
    }

    /// The number of spine switches.
    pub fn spines(&self) -> u32 {
        self.hardware().network.spines
    }

    /// The leaf that a NIC connects to, or `None` if there is no such NIC.
    pub fn leaf_of(&self, node: NodeId, nic: u32) -> Option<u32> {
        (nic < self.layout.nics(node)).then(|| self.layout.leaf(node, nic))
    }

    /// The nodes of the NVLink domain that a node is in, including itself.
    pub fn domain_nodes(&self, node: NodeId) -> impl Iterator<Item = NodeId> {
        self.layout.domain_nodes(node).iter().copied()
    }

    /// The nodes that a part serves: its own, those of an NVSwitch's domain, or those on a leaf.
    pub fn nodes_of(&self, part: Part) -> Vec<NodeId> {
        match part {
            Part::NvSwitch(node, _) => self.domain_nodes(node).collect(),
            Part::Leaf(leaf) => {
                let nodes = (0..).map(NodeId).take_while(|node| self.layout.node(*node).is_some());
                nodes
                    .filter(|&node| {
                        (0..self.layout.nics(node)).any(|nic| self.layout.leaf(node, nic) == leaf)
                    })
                    .collect()
            }
            _ => part.node().into_iter().collect(),
        }
    }

    /// The schedulable GPUs of a node, in the order in which placements number them.
    pub fn devices(&self, node: NodeId) -> &[Device] {
        self.layout.devices(node)
    }

    /// The physical GPU and MIG instance behind a schedulable GPU.
    pub fn device(&self, node: NodeId, unit: u32) -> Option<Device> {
        self.devices(node).get(unit as usize).copied()
    }

    /// The part under its canonical name, in which an NVSwitch belongs to the first node of its domain.
    ///
    /// # Errors
    /// When the part doesn't exist.
    pub fn check(&self, part: Part) -> Result<Part, PartError> {
        self.layout.check_part(part)
    }

    /// The health of a part.
    pub fn health(&self, part: Part) -> Health {
        self.faults.health(match part {
            Part::NvSwitch(node, chip) => self.layout.nvswitch(node, chip),
            _ => part,
        })
    }

    /// All parts that are not healthy.
    pub fn faults(&self) -> impl Iterator<Item = (Part, Health)> {
        self.faults.0.iter().map(|(&part, &health)| (part, health))
    }

    /// The name of a part on a label, such as "NIC 5 on n23".
    pub fn part_name(&self, part: Part) -> String {
        self.layout.part_name(part)
    }
}
