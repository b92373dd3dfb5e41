//! The flat marks that say in words' company what a thing is or what happened; the picture has the same in 3D.

use switchyard_model::GpuFault;

/// A mark. Each has a shape of its own, so that none rests on its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// Leader: a crown.
    Crown,
    /// Down: a cross.
    Cross,
    /// Suspect: a diamond with a question mark.
    Suspect,
    /// Fenced: a railing.
    Fence,
    /// Draining, while jobs still run there: the outline of a cone.
    Draining,
    /// Drained: a cone.
    Drained,
    /// A cut in the network: a broken line.
    Cut,
    /// Cuts mended, or a thing that came back: a plus.
    Mended,
    /// A switch was thrown: a hollow square.
    Switch,
    /// An election: the flag of a candidate.
    Election,
    /// All is well: a check.
    Check,
    /// A job came in, started or ended: a block.
    Job,
    /// A job was started past one that waits before it: a double chevron.
    Backfilled,
    /// An invariant broke: a hexagon with an exclamation mark.
    Broken,
    /// A job went back to the queue: an arrow that turns.
    Requeued,
    /// A GPU with a memory error: a triangle with a bar.
    MemoryError,
    /// A GPU that is off the bus: a dashed square.
    OffBus,
    /// Pods that hold GPUs and wait for the rest of their job: the two bars of a pause.
    HalfStarted,
    /// A model replica that is ready: a disk.
    Serving,
    /// A model replica that is loading its model: a disk that is half full.
    Loading,
    /// A job in its grace period: a dim block in a dashed outline.
    Evicting,
}

impl Mark {
    /// The mark of a GPU with this fault.
    pub const fn of_fault(fault: GpuFault) -> Mark {
        match fault {
            GpuFault::MemoryError => Mark::MemoryError,
            GpuFault::OffBus | GpuFault::Unavailable => Mark::OffBus,
        }
    }
}
