//! Which faults a hardware part can have, and which part a fault is in.

use switchyard_fabric::Part;
use switchyard_model::{JobId, NodeId};

use super::{Fault, FaultKind};

impl FaultKind {
    /// Every kind that `inject` accepts: [`ALL`](Self::ALL), then [`HARDWARE`](Self::HARDWARE).
    pub fn injectable() -> impl Iterator<Item = FaultKind> {
        FaultKind::ALL.iter().chain(FaultKind::HARDWARE).copied()
    }

    /// Whether it is a fault of a part, which needs a cluster with modeled hardware.
    pub const fn is_hardware(self) -> bool {
        self.entry().health.is_some()
    }

    /// The faults that this part can have. The first is its complete failure.
    pub const fn for_part(part: Part) -> &'static [FaultKind] {
        match part {
            Part::Gpu(..) => &[FaultKind::GpuFailed, FaultKind::GpuSlow],
            Part::NvSwitch(..) => &[FaultKind::NvSwitchFailed],
            Part::NvLink(..) => &[FaultKind::NvLinkFailed, FaultKind::NvLinkReplays],
            Part::Nic(..) => &[FaultKind::NicFailed, FaultKind::NicSlow],
            Part::Leaf(_) => &[FaultKind::RailLeafFailed],
            Part::Spine(_) => &[FaultKind::SpineFailed],
        }
    }
}

impl Fault {
    /// A fault in this part. `kind` must be one of [`FaultKind::for_part`].
    pub fn on_part(kind: FaultKind, part: Part) -> Fault {
        debug_assert!(FaultKind::for_part(part).contains(&kind), "{part:?} can't have {kind:?}");
        match part {
            Part::Gpu(node, number)
            | Part::NvSwitch(node, number)
            | Part::NvLink(node, number)
            | Part::Nic(node, number) => Fault::on(kind, node, number, JobId(0), ""),
            Part::Leaf(number) | Part::Spine(number) => Fault::on(kind, NodeId(0), number, JobId(0), ""),
        }
    }

    /// The part that a hardware fault is in. Other faults have none.
    pub fn part(&self) -> Option<Part> {
        Some(match self.kind {
            FaultKind::GpuFailed | FaultKind::GpuSlow => Part::Gpu(self.node?, self.gpu?),
            FaultKind::NvSwitchFailed => Part::NvSwitch(self.node?, self.nvswitch?),
            FaultKind::NvLinkFailed | FaultKind::NvLinkReplays => Part::NvLink(self.node?, self.gpu?),
            FaultKind::NicFailed | FaultKind::NicSlow => Part::Nic(self.node?, self.nic?),
            FaultKind::RailLeafFailed => Part::Leaf(self.leaf?),
            FaultKind::SpineFailed => Part::Spine(self.spine?),
            _ => return None,
        })
    }
}
