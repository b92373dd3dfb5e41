//! The 2D icons shown next to text for objects and events. The scene has matching 3D icons.

use switchyard_model::GpuFault;

/// An icon. Each has a distinct shape, so none relies on color alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// Leader: a crown.
    Crown,
    /// Down: a cross.
    Cross,
    /// Suspect: a diamond with a question mark.
    Suspect,
    /// Fenced: a padlock.
    Fence,
    /// Draining, while jobs still run there: the outline of a cone.
    Draining,
    /// Drained: a cone.
    Drained,
    /// A network partition: a broken line.
    Cut,
    /// Healed or restarted: a plus sign.
    Mended,
    /// A setting changed: a diamond.
    Switch,
    /// An election: the flag of a candidate.
    Election,
    /// Healthy: a check mark.
    Check,
    /// A job was submitted, started or ended: a block.
    Job,
    /// A job was backfilled: a double chevron.
    Backfilled,
    /// An invariant broke: a hexagon with an exclamation mark.
    Broken,
    /// A job was requeued: a curved arrow.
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
    pub const fn of_fault(fault: GpuFault) -> Mark {
        match fault {
            GpuFault::MemoryError => Mark::MemoryError,
            GpuFault::OffBus | GpuFault::Unavailable => Mark::OffBus,
        }
    }
}
