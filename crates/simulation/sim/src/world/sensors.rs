//! The current readings of the nodes' GPU drivers, fabric ports and telemetry collectors.

use switchyard_fabric::Part;
use switchyard_model::{GpuFault, JobId, NodeId, RunDigest, SimDuration, SimTime};

use super::World;
use crate::agent::Agent;
use crate::faults::Target;
use crate::faults::{Fault, FaultKind, NORMAL_UTILIZATION};
use crate::operations::attribution::{Attribution, attribute};
use crate::operations::validator::Probe;
use crate::operations::{GpuReading, Operations, PortCounters, Telemetry};

/// The age of delayed telemetry samples.
const LATE_BY: SimDuration = SimDuration::from_secs(300);
/// The error rate of a bad port. ib-slurm-exporter's example has 48,221 in five minutes.
const ERRORS_PER_SECOND: u64 = 161;
/// What a port carries in a second without a job across nodes, and with one: 8 MB and 12 GB.
const WORDS_PER_SECOND: (u64, u64) = (2_000_000, 3_000_000_000);

impl World {
    /// The injected faults, and the daemons.
    pub const fn operations(&self) -> &Operations {
        &self.context.operations
    }

    /// The speed of a job's last attempt at time `at`, in thousandths of its normal speed.
    pub fn speed_of(&self, job: JobId, at: SimTime) -> u32 {
        self.slowest_fault(job, at).map_or(1_000, FaultKind::speed)
    }

    fn slowest_fault(&self, job: JobId, at: SimTime) -> Option<FaultKind> {
        let placement = &self.cluster_state().job(job)?.placement;
        let outages = self
            .all_faults()
            .iter()
            .filter(|outage| outage.since <= at && outage.until.is_none_or(|until| at < until));
        outages
            .map(|outage| &outage.fault)
            .filter(|fault| fault.concerns(job, placement))
            .map(|fault| fault.kind)
            .min_by_key(|kind| kind.speed())
    }

    /// What the driver of a node answers for one of its GPUs.
    pub fn probe_gpu(&self, node: NodeId, slot: u32) -> Probe {
        let answers = self.all_faults().since(FaultKind::DriverHang, Some(node)).is_none();
        let Some(agent) = self.agents.get(node.index()).filter(|agent| agent.is_up() && answers) else {
            return Probe::Unreadable;
        };
        let broken = agent.gpus().of(slot);
        let device = self.fabric().and_then(|fabric| fabric.device(node, slot));
        let physical = device.map_or(slot, |device| device.gpu);
        if broken == Some(GpuFault::OffBus)
            || self.all_faults().has(&Fault::on_part(FaultKind::GpuFailed, Part::Gpu(node, physical)))
            || self.fleet().node(node).is_none_or(|node| slot >= node.capacity.gpus)
        {
            return Probe::Absent;
        }
        let mut gpu = self.load_of(agent, node, slot);
        gpu.uncorrectable_dram = (broken == Some(GpuFault::MemoryError)).into();
        let faults = self.all_faults().active().iter().map(|outage| &outage.fault);
        let number = |fault: &Fault| if fault.kind.is_hardware() { physical } else { slot };
        for fault in faults.filter(|fault| fault.target == Target::Gpu(node, number(fault))) {
            (fault.kind.entry().gpu_reading)(&mut gpu);
        }
        gpu.uncorrectable_lifetime = gpu.uncorrectable_sram + gpu.uncorrectable_dram;
        Probe::Read(gpu)
    }

    fn load_of(&self, agent: &Agent, node: NodeId, slot: u32) -> GpuReading {
        let (place, second) = (u64::from(node.0) << 8 | u64::from(slot), self.now().as_micros() / 1_000_000);
        let flicker = |span| self.noise([place, second], span);
        let job = agent.running().find(|part| part.share.gpus.contains(slot)).map(|part| part.job);
        let fault = job.and_then(|job| self.slowest_fault(job, self.now()));
        let range = fault.map_or(Some(NORMAL_UTILIZATION), |kind| kind.entry().utilization.clone());
        let Some((job, range)) = job.zip(range) else {
            let celsius = 28 + self.noise([place, 0], 6);
            return GpuReading { watts: 51 + flicker(6), clock_mhz: 345, celsius, ..GpuReading::default() };
        };
        let utilisation = range.start + flicker(range.end - range.start);
        GpuReading {
            process: Some(job),
            utilisation,
            memory_mib: 38_000 + self.noise([job.0, u64::MAX], 40_000),
            watts: 112 + utilisation * 11 / 2 + flicker(13),
            clock_mhz: 1_980,
            celsius: 33 + utilisation / 3 + self.noise([place, 0], 6),
            ..GpuReading::default()
        }
    }

    /// A number below `span` that depends only on the seed and the key, so that readings don't affect the
    /// run.
    fn noise(&self, key: [u64; 2], span: u32) -> u32 {
        let mut digest = RunDigest::default();
        [self.seed(), key[0], key[1]].iter().for_each(|word| digest.absorb(&word.to_le_bytes()));
        ((digest.0 >> 16) % u64::from(span)) as u32
    }

    /// The counters of a node's fabric port. The cost grows with the jobs that have run.
    pub fn port_counters(&self, node: NodeId) -> PortCounters {
        let secs = |from: SimTime, to: SimTime| to.since(from).as_micros() / 1_000_000;
        let attempts = (0..self.attempts().len()).filter_map(|place| self.attempts().get(place));
        let busy = attempts.filter_map(|attempt| {
            let placement = attempt
                .lost
                .as_deref()
                .or_else(|| Some(&self.cluster_state().job(attempt.job)?.placement))?;
            (placement.0.len() > 1 && placement.share_of(node).is_some())
                .then(|| secs(attempt.from, attempt.until.unwrap_or(self.now())))
        });
        let data_words = (secs(SimTime::ZERO, self.now()).saturating_mul(WORDS_PER_SECOND.0))
            .saturating_add(busy.sum::<u64>().saturating_mul(WORDS_PER_SECOND.1));
        let sequence_errors = self.sequence_errors(node, self.now());
        PortCounters { data_words, sequence_errors, symbol_errors: sequence_errors.div_ceil(9) }
    }

    pub(super) fn sequence_errors(&self, node: NodeId, at: SimTime) -> u64 {
        let here = |fault: &Fault| fault.kind == FaultKind::PortErrors && fault.target == Target::Node(node);
        let outages = self.all_faults().iter().filter(|outage| here(&outage.fault));
        let millis =
            outages.map(|outage| outage.until.unwrap_or(at).min(at).since(outage.since).as_micros() / 1_000);
        millis.sum::<u64>() * ERRORS_PER_SECOND / 1_000
    }

    /// The current sample from a node's collector, if any. A delayed sample has an old timestamp but current values.
    pub fn telemetry(&self, node: NodeId) -> Option<Telemetry> {
        let has = |kind| self.all_faults().since(kind, Some(node)).is_some();
        if has(FaultKind::TelemetryMissing) || !self.agents.get(node.index())?.is_up() {
            return None;
        }
        let is_readable = !has(FaultKind::TelemetryUnreadable);
        let read = |slot| match self.probe_gpu(node, slot) {
            Probe::Read(gpu) if is_readable && has(FaultKind::TelemetryWrong) => {
                Some(GpuReading { utilisation: 0, ..gpu })
            }
            Probe::Read(gpu) if is_readable => Some(gpu),
            _ => None,
        };
        let age = if has(FaultKind::TelemetryLate) { LATE_BY } else { SimDuration::ZERO };
        let at = SimTime::ZERO + self.now().since(SimTime::ZERO + age);
        Some(Telemetry {
            at,
            gpus: (0..self.fleet().node(node)?.capacity.gpus).map(read).collect(),
            sequence_errors: is_readable.then(|| self.sequence_errors(node, at)),
        })
    }

    /// The exporter's attribution of a node's port. Every job on a node has the port open, if only for storage.
    pub fn port_attribution(&self, node: NodeId) -> Attribution {
        let agent = self.agents.get(node.index());
        let users: Vec<JobId> = agent.into_iter().flat_map(Agent::running).map(|part| part.job).collect();
        let is_readable = self.all_faults().since(FaultKind::TelemetryUnreadable, Some(node)).is_none();
        attribute(is_readable.then_some(&users), self.operations().acts_on_absent_evidence())
    }

    /// The job that a node's port is attributed to, and the errors since it became the port's sole user.
    pub fn port_errors_of_job(&self, node: NodeId) -> Option<(JobId, u64)> {
        let (job, before) = self.operations().ports.get(&node).and_then(|port| port.user)?;
        Some((job, self.sequence_errors(node, self.now()) - before))
    }
}
