//! GPU faults on a node, and how its agent handles them.
//!
//! A GPU's processes die as soon as it fails, but the control plane only finds out if the agent is running.

use switchyard_model::{GpuFault, GpuFaults, GpuSet, SimDuration};

use super::{Agent, PartState};
use crate::context::{ScheduledEvent, SimContext};
use crate::endpoint::Endpoint;
use crate::wire::{AttemptId, DeadGpu, Wire};

impl Agent {
    /// The current faults of the node's GPUs.
    pub const fn gpus(&self) -> GpuFaults {
        self.gpus.with_unavailable(self.unavailable)
    }

    /// Sets which GPUs can't take jobs because of failed hardware. This survives a reboot.
    pub(crate) fn set_unavailable(&mut self, gpus: GpuSet, context: &mut SimContext) {
        if std::mem::replace(&mut self.unavailable, gpus) != gpus {
            self.announce_gpus(context);
        }
    }

    /// Aborts the job's processes on this node if they use an unavailable GPU. Returns whether it did.
    pub(crate) fn abort(&mut self, part: AttemptId, context: &mut SimContext) -> bool {
        let Some(PartState::Running { share, .. }) = self.state_of(part) else { return false };
        let Some(slot) = share.gpus.intersection(self.unavailable).slots().next() else { return false };
        self.kill(part, context);
        self.died.push((part, DeadGpu { slot, fault: GpuFault::Unavailable }));
        self.announce_gpus(context);
        true
    }

    pub(crate) fn break_gpu(&mut self, slot: u32, fault: GpuFault, context: &mut SimContext) {
        let there = self.running().filter(|part| part.share.gpus.contains(slot));
        let there: Vec<AttemptId> =
            there.map(|part| AttemptId { job: part.job, attempt: part.attempt }).collect();
        for part in there {
            self.kill(part, context);
            self.died.push((part, DeadGpu { slot, fault }));
        }
        self.set_gpu(slot, Some(fault), context);
    }

    /// Clears a GPU's fault.
    pub(crate) fn reset_gpu(&mut self, slot: u32, context: &mut SimContext) {
        self.set_gpu(slot, None, context);
    }

    fn set_gpu(&mut self, slot: u32, fault: Option<GpuFault>, context: &mut SimContext) {
        self.gpus = self.gpus.set(slot, fault);
        self.announce_gpus(context);
    }

    fn announce_gpus(&self, context: &mut SimContext) {
        context.checker.gpus_are(self.node, self.gpus().all());
        context.after(SimDuration::ZERO, ScheduledEvent::GpusChanged { node: self.node, boot: self.boot });
    }

    /// Reports a change in GPU health to the leader, along with the parts that it killed.
    pub(crate) fn gpus_changed(&mut self, boot: u32, context: &mut SimContext) {
        if !self.up || boot != self.boot {
            return;
        }
        self.report(context);
        for (part, gpu) in std::mem::take(&mut self.died) {
            let stopped = Wire::Stopped { node: self.node, part, with: Some(gpu) };
            context.send(self.endpoint(), Endpoint::Replica(self.leader), stopped);
        }
    }

    /// The first of these GPUs that is broken.
    pub(super) fn dead_gpu_of(&self, gpus: GpuSet) -> Option<DeadGpu> {
        let (slot, fault) = self.gpus().iter().find(|(slot, _)| gpus.contains(*slot))?;
        Some(DeadGpu { slot, fault })
    }
}
