//! Which faults a hardware part can have, and which part a fault is in.

use switchyard_fabric::Part;
use switchyard_model::{JobId, NodeId};

use super::{Fault, FaultKind, Target};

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
        Some(match (self.kind, &self.target) {
            (FaultKind::GpuFailed | FaultKind::GpuSlow, &Target::Gpu(node, gpu)) => Part::Gpu(node, gpu),
            (FaultKind::NvLinkFailed | FaultKind::NvLinkReplays, &Target::Gpu(node, gpu)) => {
                Part::NvLink(node, gpu)
            }
            (_, &Target::NvSwitch(node, chip)) => Part::NvSwitch(node, chip),
            (_, &Target::Nic(node, nic)) => Part::Nic(node, nic),
            (_, &Target::Leaf(leaf)) => Part::Leaf(leaf),
            (_, &Target::Spine(spine)) => Part::Spine(spine),
            _ => return None,
        })
    }
}
