//! The hardware in a running world: how it sets the speed of jobs, and what its faults do.

use switchyard_fabric::{Effect, Fabric, Health, Part, Profiles};
use switchyard_model::{FailureCause, JobId, NodeId};
use switchyard_scheduler::abort_cause;

use super::World;
use crate::command_error::CommandError;
use crate::faults::{Component, Fault, LogLine, When};
use crate::operations::Outage;
use crate::wire;

impl World {
    /// The hardware, the health of its parts and the traffic on it, if the scenario has `hardware`.
    pub fn fabric(&self) -> Option<&Fabric> {
        self.context.hardware.as_ref().map(|hardware| &hardware.fabric)
    }

    /// The rule that gives jobs their profiles, if the scenario has `hardware`.
    pub fn profiles(&self) -> Option<&Profiles> {
        self.context.hardware.as_ref().map(|hardware| &hardware.profiles)
    }

    /// The worst active fault of a part.
    pub(crate) fn fault_of(&self, part: Part) -> Option<&Outage> {
        let part = self.fabric()?.check(part).ok()?;
        let faults =
            self.all_faults().active().iter().filter(|outage| self.part_of(&outage.fault) == Some(part));
        faults.min_by_key(|outage| outage.fault.kind.entry().health != Some(Health::Failed))
    }

    /// The lines that past and present hardware faults write to a node's logs, with their placeholders filled in.
    pub fn fault_logs(&self, node: NodeId) -> impl Iterator<Item = (&Outage, &'static LogLine, String)> {
        self.all_faults().iter().flat_map(move |outage| {
            let number = self.number_on_node(&outage.fault, node);
            let aborted = self
                .context
                .hardware
                .as_ref()
                .is_some_and(|live| live.aborts.contains(&(node, outage.since)));
            let lines = outage.fault.kind.entry().logs.iter().filter(move |line| {
                line.host == Component::Node && (aborted || !matches!(line.when, When::OnAbort))
            });
            lines.filter_map(move |line| {
                Some((outage, line, line.text_on(self.fabric()?.hardware(), number?)))
            })
        })
    }

    /// The number of the GPU, NVSwitch or NIC through which a node sees a hardware fault, if it sees it.
    fn number_on_node(&self, fault: &Fault, node: NodeId) -> Option<u32> {
        let fabric = self.fabric()?;
        match fault.part()? {
            Part::NvSwitch(other, chip) => fabric.domain_nodes(other).any(|own| own == node).then_some(chip),
            Part::Gpu(own, number) | Part::NvLink(own, number) | Part::Nic(own, number) => {
                (own == node).then_some(number)
            }
            Part::Leaf(leaf) => {
                (0..fabric.hardware().network.nics).find(|nic| fabric.leaf_of(node, *nic) == Some(leaf))
            }
            _ => None,
        }
    }

    /// The part that a hardware fault is in. Any node of an NVL72 rack can name one of the rack's NVSwitches.
    fn part_of(&self, fault: &Fault) -> Option<Part> {
        self.fabric()?.check(fault.part()?).ok()
    }

    /// The active fault that is the same as this one, however it names its part.
    pub(crate) fn active_twin(&self, fault: &Fault) -> Option<&Fault> {
        let part = self.part_of(fault);
        let is_same = |other: &&Fault| {
            *other == fault || part.is_some() && other.kind == fault.kind && self.part_of(other) == part
        };
        self.all_faults().active().iter().map(|outage| &outage.fault).find(is_same)
    }

    pub(super) fn check_part(&self, fault: &Fault) -> Result<(), CommandError> {
        let Some(part) = fault.part() else { return Ok(()) };
        let fabric = self.fabric().ok_or(CommandError::NoHardware(fault.kind))?;
        if let Some(node) = part.node().filter(|node| node.index() >= self.agents.len()) {
            return Err(CommandError::NoSuchNode { node, nodes: self.agents.len() });
        }
        fabric.check(part).map(drop).map_err(|error| CommandError::Part(error.to_string()))
    }

    /// Gives a part the health that its active faults leave it, after one of them began or ended.
    pub(crate) fn update_part(&mut self, fault: &Fault) -> Result<(), CommandError> {
        let part = fault.part().ok_or(CommandError::FaultTarget(fault.kind))?;
        let health =
            self.fault_of(part).and_then(|outage| outage.fault.kind.entry().health).unwrap_or_default();
        let fabric = &mut self.context.hardware.as_mut().ok_or(CommandError::NoHardware(fault.kind))?.fabric;
        fabric.set_health(part, health).map_err(|error| CommandError::Part(error.to_string()))?;
        let nodes = fabric.nodes_of(part).into_iter();
        for (node, gpus) in nodes.map(|node| (node, fabric.unusable(node))).collect::<Vec<_>>() {
            self.with_agent(node, |agent, context| agent.set_unavailable(gpus, context));
        }
        self.follow_fabric();
        // Replay runs the scheduler at this point too. Once a slowed job is overdue, an extra pass can change what backfill starts.
        for leader in self.replicas.iter_mut().filter_map(|replica| replica.controller_mut()) {
            leader.site_changed(&mut self.context);
        }
        Ok(())
    }

    /// Passes on to the nodes what the latest starts, ends and faults do to running jobs.
    pub(super) fn follow_fabric(&mut self) {
        while let Some((job, effect)) =
            self.context.hardware.as_mut().and_then(|live| live.fabric.next_change())
        {
            match effect {
                Effect::Rate(rate) => drop(self.set_rate(job, rate)),
                Effect::Abort(part) => self.abort(job, abort_cause(part)),
            }
        }
    }

    /// The job's processes on failed hardware die. The leader then stops the others, and requeues the job.
    fn abort(&mut self, job: JobId, cause: FailureCause) {
        let Some(record) = self.cluster_state().job(job) else { return };
        let (part, now) = (wire::AttemptId::of(record), self.now());
        let nodes: Vec<NodeId> = record.placement.nodes().collect();
        self.context.progress.blame(part, cause);
        for node in nodes {
            if self.agents.get_mut(node.index()).is_some_and(|agent| agent.abort(part, &mut self.context))
                && let Some(hardware) = &mut self.context.hardware
            {
                hardware.aborts.insert((node, now));
            }
        }
    }
}
